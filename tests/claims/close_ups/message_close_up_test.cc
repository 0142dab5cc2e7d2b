// The verdict of a message's close-up is compared with the message's real arrival in untidy runs.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "app/explaining/step/rules.h"
#include "app/simulation/cluster/watchers.h"
#include "app/support/words/tr.h"
#include "tests/claims/close_ups/opened.h"

namespace close_up_claims {
namespace {

using picture::MessageCheck;
using sim::NodeState;
using sim::RoleName;

// The cluster's next event, which is an arrival. Afterwards the receiver's disk finishes its
// writes.
class RealArrival final : public sim::FactSink {
 public:
  RealArrival(const sim::Cluster& cluster, std::uint64_t id)
      : before_(cluster.clone()),
        after_(cluster.clone()),
        synced_(cluster.clone()),
        view_(before_.view()),
        flight_(*std::find_if(view_.messages.begin(), view_.messages.end(),
                              [id](const auto& one) { return one.id == id; })) {
    if (flight_.message != nullptr) sent_ = *flight_.message;
    if (flight_.snapshot != nullptr) {
      sent_.index = flight_.snapshot->index;
      sent_.log_term = flight_.snapshot->term;
    }
    after_.step();
    synced_.set_fact_sink(this);
    synced_.step();
    for (int writes = 0; writes < 100 && synced_.execute(sim::Sync{flight_.to.node});) ++writes;
  }

  void on_fact(const sim::Fact& fact) override {
    if (fact.message == flight_.id && fact.kind == sim::FactKind::kDrop) lost_ = true;
    if ((fact.message == flight_.id && fact.kind == sim::FactKind::kReceive) ||
        caused_.contains(fact.cause))
      caused_.insert(fact.id);
    if (!reply_ && caused_.contains(fact.id) && fact.kind == sim::FactKind::kSend &&
        fact.to == flight_.from && fact.content && raft::is_reply(fact.content->type) &&
        !raft::is_reply(sent_.type))
      reply_ = fact.content;
  }

  void check(const Opened& close_up) const {
    const std::string& headline = close_up.words.headline;
    const std::size_t colon = headline.find(": ");
    expect_claim(deeds(), headline.substr(0, colon));
    if (colon != std::string::npos) expect_claim(reasons(), headline.substr(colon + 2));
    const picture::MessageCloseUp& shown = close_up.message();
    for (const MessageCheck& one : shown.checks) {
      EXPECT_TRUE(one.sign != MessageCheck::Sign::kFailed || &one == &shown.checks.back() || lost_);
      // tests/step checks the rules that keep their own words.
      const auto quotes = [&](const step::RuleInfo& rule) {
        return one.text.starts_with(words::tr(rule.text));
      };
      if (one.sign == MessageCheck::Sign::kMistake) {
        EXPECT_FALSE(was().mistakes.list().empty());
      } else if (std::none_of(decisions::rule_table().begin(), decisions::rule_table().end(),
                              quotes)) {
        std::vector<Claim> all = checks();
        for (const Claim& claim : log_checks()) all.push_back(claim);
        expect_claim(all, one.text);
      }
    }
    check_what_decides(shown);
    for (const picture::MessageField& field : shown.fields) {
      if (field.name != "result") expect_claim(labels(), field.name + " " + field.value);
    }
    if (flight_.message != nullptr) {
      EXPECT_EQ(shown.answer.heading.empty(), reply_ == nullptr) << headline;
    }
    if (!shown.answer.heading.empty()) expect_claim(labels(), shown.answer.field);
  }

 private:
  void check_what_decides(const picture::MessageCloseUp& shown) const {
    const bool deposes = was().role == RoleName::kLeader && flight_.term > was().term;
    const bool voted = was().vote != raft::kNoNode && was().vote != sent_.from && !says_yes();
    bool by_field = false;
    for (const picture::MessageField& field : shown.fields) {
      if (!field.decides) continue;
      by_field = shown.sender.pointed + shown.receiver.pointed == 0;
      expect_claim({{"term", [&](Numbers) { return deposes || flight_.term < was().term; }},
                    {"candidateId", [&](Numbers) { return voted; }}},
                   field.name);
    }
    const auto are_terms = [this](Numbers n) {
      return n[0] == flight_.term.value && n[1] == was().term.value;
    };
    const std::vector<Claim> of_fields{
        {"term # < term #", [&](Numbers n) { return are_terms(n) && n[0] < n[1]; }},
        {"term # > term #", [&](Numbers n) { return are_terms(n) && n[0] > n[1]; }},
        {"n#'s votedFor is n#",
         [this](Numbers n) { return n[0] == was().id.value && n[1] == was().vote.value; }}};
    if (!shown.comparison.empty()) expect_claim(by_field ? of_fields : labels(), shown.comparison);
  }

  const sim::NodeView& was() const { return *view_.node(flight_.to.node); }
  const sim::NodeView& is() const { return *after_.nodes_view().node(flight_.to.node); }
  const sim::NodeView& later() const { return *synced_.nodes_view().node(flight_.to.node); }
  raft::Progress of_sender(const sim::NodeView& leader) const {
    for (const sim::ProgressView& row : leader.progress) {
      if (row.node == flight_.from.node) return row.progress;
    }
    return {};
  }
  std::uint64_t last_term() const { return term_of(was(), was().last.value); }
  bool same_log() const {
    return is().last == was().last && term_of(is(), is().last.value) == last_term();
  }
  bool says_yes() const { return reply_ && !reply_->reject && reply_->term <= flight_.term; }
  // A faulty disk may keep the reply from leaving.
  bool agrees() const {
    return reply_ ? says_yes() : was().disk_fault != sim::DiskFaultKind::kOk || was().trap;
  }
  bool is_behind() const {
    return std::pair(sent_.log_term.value, sent_.index) < std::pair(last_term(), was().last);
  }
  bool stands(const sim::NodeView& node) const {
    return node.role == RoleName::kCandidate || node.role == RoleName::kPreCandidate;
  }
  bool has_added(std::uint64_t first, std::uint64_t last) const {
    return term_of(was(), first) != term_of(is(), first) && is().last.value == last;
  }
  // The leader's own copy counts once it is on its disk.
  bool is_confirmed(std::uint64_t index) const {
    const auto in_most = [&](const std::vector<raft::NodeId>& voters) {
      std::size_t have = 0;
      for (const raft::NodeId voter : voters) {
        have += voter == is().id && is().durable.value >= index ? 1U : 0U;
        for (const sim::ProgressView& row : is().progress)
          have += row.node == voter && row.progress.match.value >= index ? 1U : 0U;
      }
      return voters.empty() || 2 * have > voters.size();
    };
    return in_most(was().config.voters) && in_most(was().config.outgoing);
  }

  std::vector<Claim> deeds() const {
    return {
        {"The message will be lost|The message is lost", [this](Numbers) { return lost_; }},
        {"The message has to wait", [this](Numbers) { return !lost_ && caused_.empty(); }},
        {"n# will receive the message|n# receives the message",
         [this](Numbers) { return !caused_.empty(); }},
        {"n# will refuse|n# refuses", [this](Numbers) { return !says_yes() && same_log(); }},
        {"n# will ignore it|n# ignores it",
         [this](Numbers) {
           return !reply_ && same_log() && is().term == was().term && is().commit == was().commit;
         }},
        {"n# will halt|n# halts", [this](Numbers) { return is().state == NodeState::kHalted; }},
        {"n# will crash|n# crashes", [this](Numbers) { return is().state == NodeState::kDown; }},
        {"n# will take term #|n# takes term #",
         [this](Numbers n) { return is().term.value == n[1] && was().term < is().term; }},
        {"n# will step down|n# steps down",
         [this](Numbers) {
           return was().role == RoleName::kLeader && is().role != RoleName::kLeader;
         }},
        {"n# will follow n#|n# follows n#",
         [this](Numbers n) { return is().leader.value == n[1]; }},
        {"n# will vote for n#|n# votes for n#",
         [this](Numbers n) { return is().vote.value == n[1] && agrees(); }},
        {"n# will grant n# a pre-vote|n# grants n# a pre-vote",
         [this](Numbers) { return agrees() && is().vote == was().vote; }},
        {"n# will still lack a majority|n# still lacks a majority",
         [this](Numbers) { return stands(is()) && is().role == was().role; }},
        {"n# will win the election|n# wins the election",
         [this](Numbers) { return stands(was()) && is().role == RoleName::kLeader; }},
        {"n# will become a follower again|n# becomes a follower again",
         [this](Numbers) { return stands(was()) && is().role == RoleName::kFollower; }},
        {"n# will start an election|n# starts an election",
         [this](Numbers) { return is().term > was().term && is().vote == is().id; }},
        {"n# will accept, and add nothing|n# accepts, and adds nothing",
         [this](Numbers) { return agrees() && same_log(); }},
        {"n# will add entry # to its log|n# adds entry # to its log|n# will add entries #–# to its "
         "log|n# adds entries #–# to its log",
         [this](Numbers n) { return was().last.value + 1 == n[1] && is().last.value == n.back(); }},
        {"n# will replace its log from entry # on|n# replaces its log from entry # on",
         [this](Numbers n) { return n[1] <= was().last.value && !same_log(); }},
        {"n# will cut off its log at entry #|n# cuts off its log at entry #",
         [this](Numbers n) { return is().last.value + 1 == n[1] && is().last < was().last; }},
        {"n# will commit up to entry #|n# commits up to entry #",
         [this](Numbers n) { return was().commit.value < n[1] && is().commit.value == n[1]; }},
        {"n# will reset its election timer|n# resets its election timer",
         [this](Numbers) { return is().timer->elapsed == 0; }},
        {"n# will raise n#'s matchIndex|n# raises n#'s matchIndex",
         [this](Numbers) { return of_sender(is()).match > of_sender(was()).match; }},
        {"n# will try again from entry #|n# tries again from entry #",
         [this](Numbers n) { return of_sender(is()).next.value == n[1]; }},
        {"n# will hear that n# still follows|n# hears that n# still follows",
         [this](Numbers) { return was().role == RoleName::kLeader && flight_.term == was().term; }},
        {"n# will have to send a snapshot|n# has to send a snapshot",
         [this](Numbers) { return of_sender(is()).match < is().snapshot_index; }},
        {"n# will store this chunk of the snapshot|n# stores this chunk of the snapshot",
         [this](Numbers) { return later().staged_chunks > 0; }},
        {"n# will have to wait for its disk|n# has to wait for its disk",
         [this](Numbers) { return is().waits_for_room; }},
        {"n# will report that it has lost entries|n# reports that it has lost entries",
         [this](Numbers) { return was().damage && reply_; }},
        {"n# will skip the snapshot|n# skips the snapshot",
         [this](Numbers) { return later().last == was().last; }},
        {"n# will install the snapshot|n# installs the snapshot", [this](Numbers) {
           return later().snapshot_index == sent_.index && later().last == sent_.index;
         }}};
  }

  std::vector<Claim> reasons() const {
    return {
        {"the link from n# to n# is cut",
         [this](Numbers n) {
           return std::any_of(
               view_.links.begin(), view_.links.end(), [&](const sim::LinkView& link) {
                 return link.cut && link.from.node.value == n[0] && link.to.node.value == n[1];
               });
         }},
        {"the network drops it", [this](Numbers) { return flight_.fate == sim::Fate::kLostOnWay; }},
        {"n# is down", [this](Numbers n) { return view_.node({n[0]})->state == NodeState::kDown; }},
        {"n# has halted",
         [this](Numbers n) { return view_.node({n[0]})->state == NodeState::kHalted; }},
        {"n# is paused",
         [this](Numbers n) { return view_.node({n[0]})->state == NodeState::kPaused; }},
        {"the message's term is over", [this](Numbers) { return flight_.term < was().term; }},
        {"the message has a newer term", [this](Numbers) { return flight_.term > was().term; }},
        {"it is the leader", [this](Numbers) { return was().role == RoleName::kLeader; }},
        {"it is not the leader", [this](Numbers) { return was().role != RoleName::kLeader; }},
        {"a leader may still be at work", [this](Numbers) { return was().options.check_quorum; }},
        {"it has voted already",
         [this](Numbers) { return was().vote != raft::kNoNode && was().term == flight_.term; }},
        {"this term has a leader", [this](Numbers) { return was().leader != raft::kNoNode; }},
        {"n#'s log is behind", [this](Numbers) { return is_behind() || was().damage; }},
        {"the answer comes too late", [this](Numbers) { return is().votes == was().votes; }},
        {"it has no entry #", [this](Numbers n) { return was().last.value < n[0]; }},
        {"its entry # has another term",
         [this](Numbers n) {
           return n[0] <= was().last.value && term_of(was(), n[0]) != sent_.log_term.value;
         }},
        {"it brings nothing new", [this](Numbers) { return sent_.index <= was().commit; }}};
  }

  std::vector<Claim> checks() const {
    return {
        {"n# does not get it, and n# is not told.", [this](Numbers) { return lost_; }},
        {"A delivery by hand would still reach n#.",
         [this](Numbers) { return was().state == NodeState::kUp; }},
        {"The message's term # is not older than n#'s.",
         [this](Numbers n) { return n[0] >= was().term.value; }},
        {"The message's term # is older than n#'s term #.",
         [this](Numbers n) { return n[0] < n[2] && n[2] == was().term.value; }},
        {"The message's term # is newer, so n# takes it.",
         [this](Numbers n) {
           return n[0] > was().term.value && (n[0] <= is().term.value || was().trap);
         }},
        {"With check-quorum, n# protects a leader that was active lately.",
         [this](Numbers) { return was().options.check_quorum && !reply_; }},
        {"It is only a pre-vote, so n# does not take its term.",
         [this](Numbers) { return is().term == was().term; }},
        {"n# has voted for nobody else in term #.",
         [this](Numbers n) {
           return was().term.value < n[1] || was().vote == raft::kNoNode ||
                  was().vote == sent_.from;
         }},
        {"n# has voted for n# in term #.",
         [this](Numbers n) { return was().vote.value == n[1] && was().term.value == n[2]; }},
        {"n# follows n# in term #.", [this](Numbers n) { return was().leader.value == n[1]; }},
        {"n#'s log is at least as up-to-date as n#'s.", [this](Numbers) { return !is_behind(); }},
        {"n#'s log is less up-to-date than n#'s.", [this](Numbers) { return is_behind(); }},
        {"n#'s log is damaged, so it compares with the log that it had.",
         [this](Numbers) { return was().damage.has_value(); }},
        {"n# has a yes from # of # voters, and needs #.",
         [this](Numbers n) {
           const bool waits = is().role == was().role;
           return n[2] == was().config.voters.size() && n[3] == n[2] / 2 + 1 &&
                  (!waits || (n[1] == is().votes.granted.size() && n[1] < n[3]));
         }},
        {"n# needs a majority of the old and of the new voters.",
         [this](Numbers) { return !was().config.outgoing.empty(); }},
        {"n# no longer waits for this answer.",
         [this](Numbers) {
           return is().commit == was().commit &&
                  is().votes.granted.size() <= was().votes.granted.size();
         }},
        {"Too many voters have refused, so n# cannot win.|This term has a leader, so n# stops "
         "asking for votes.",
         [this](Numbers) { return stands(was()) && !stands(is()); }}};
  }

  std::vector<Claim> log_checks() const {
    return {
        {"It starts at the beginning of the log, so nothing has to match.",
         [this](Numbers) { return sent_.index.value == 0; }},
        {"n# has entry # of term #, so the logs match up to there.",
         [this](Numbers n) { return term_of(was(), n[1]) == n[2]; }},
        {"n# has no entry # of term #, so it stores nothing.",
         [this](Numbers n) { return term_of(was(), n[1]) != n[2] && same_log(); }},
        {"n# removes what conflicts, and adds entry #.|n# removes what conflicts, and adds entries "
         "#–#.",
         [this](Numbers n) { return has_added(n[1], n.back()); }},
        {"n# has committed up to entry # already.",
         [this](Numbers n) { return was().commit.value >= n[1]; }},
        {"leaderCommit lets n# raise its commitIndex to #.",
         [this](Numbers n) {
           return (is().commit.value == n[1] || was().trap) && sent_.commit.value >= n[1];
         }},
        {"The snapshot's last entry is new to n#, so its log and store are replaced.",
         [this](Numbers) { return term_of(was(), sent_.index.value) != sent_.log_term.value; }},
        {"n# has the snapshot's last entry, so it keeps its log.",
         [this](Numbers) { return term_of(was(), sent_.index.value) == sent_.log_term.value; }},
        {"n# confirms the log up to entry #.",
         [this](Numbers n) { return !sent_.reject && sent_.index.value == n[1]; }},
        {"n# confirms nothing new, so its matchIndex stays.",
         [this](Numbers) { return of_sender(is()).match == of_sender(was()).match; }},
        {"A majority has confirmed entry #.",
         [this](Numbers n) { return is_confirmed(n[0]) || is().commit.value >= n[0]; }},
        {"No majority has confirmed entry # yet.",
         [this](Numbers n) { return !is_confirmed(n[0]) && is().commit.value < n[0]; }},
        {"Entry # is of an older term, so its copies do not commit it.",
         [this](Numbers n) {
           return term_of(was(), n[0]) < was().term.value && is().commit == was().commit;
         }},
        {"Entry # is of the current term.",
         [this](Numbers n) { return term_of(was(), n[0]) == was().term.value; }},
        {"n# has refused, so its nextIndex becomes #.",
         [this](Numbers n) { return sent_.reject && n[1] <= of_sender(was()).next.value; }},
        {"n#'s disk is full, so it cannot store anything new.",
         [this](Numbers) { return is().waits_for_room; }},
        {"leaderCommit is #. n#'s log ends at #.",
         [this](Numbers n) { return n[0] == sent_.commit.value && n[2] == was().last.value; }},
        {"n# first has to write it to its disk, which takes time.",
         [this](Numbers) {
           return is().pending_epochs > 0 || !was().disk_faults.empty() || was().trap;
         }},
        {"n# may lack entries.",
         [this](Numbers) {
           return of_sender(was()).match < was().last ||
                  of_sender(was()).state == raft::ProgressState::kProbe;
         }},
        {"n# has confirmed the whole log.",
         [this](Numbers) { return of_sender(was()).match == was().last; }},
        {"Unlike the paper's heartbeat, this one names no previous entry to check.",
         [this](Numbers) { return flight_.type == "heartbeat" && sent_.index.value == 0; }},
        {"n#'s nextIndex is #, and n# has compacted that entry.", [this](Numbers n) {
           return n[1] < is().first.value && n[1] > of_sender(is()).match.value;
         }}};
  }

  std::vector<Claim> labels() const {
    const auto equals = [](std::uint64_t value) {
      return [value](Numbers n) { return n[0] == value; };
    };
    const std::pair terms(sent_.log_term.value, flight_.type == "append"
                                                    ? term_of(was(), sent_.index.value)
                                                    : last_term());
    const std::pair ends(sent_.index.value, was().last.value);
    const auto are = [](auto both, auto relation) {
      return [=](Numbers n) { return std::pair(n[0], n[1]) == both && relation(n[0], n[1]); };
    };
    return {
        {"term #", equals(flight_.term.value)},
        {"leaderId n#|candidateId n#", equals(flight_.from.node.value)},
        {"term none", [this](Numbers) { return flight_.term.value == 0; }},
        {"target n#", equals(sent_.from.value)},
        {"prevLogIndex #|lastLogIndex #|matchIndex #|lastIncludedIndex #|readIndex #",
         equals(sent_.index.value)},
        {"prevLogTerm #|lastLogTerm #|conflictTerm #|lastIncludedTerm #",
         equals(sent_.log_term.value)},
        {"conflictIndex #", equals(sent_.reject_hint.value)},
        {"leaderCommit #", equals(sent_.commit.value)},
        {"chunk #|chunk # of #", equals(flight_.chunk)},
        {"entries[] #", equals(sent_.entries.size())},
        {"entries[] none", [this](Numbers) { return sent_.entries.empty(); }},
        {"entries[] entry #|entries[] entries #–#",
         [this](Numbers n) {
           return n[0] == sent_.index.value + 1 &&
                  n.back() == sent_.index.value + sent_.entries.size();
         }},
        {"success true|voteGranted true", [this](Numbers) { return !sent_.reject; }},
        {"success false|voteGranted false", [this](Numbers) { return sent_.reject; }},
        {"success: true|voteGranted: true", [this](Numbers) { return says_yes(); }},
        {"success: false|voteGranted: false", [this](Numbers) { return reply_ && reply_->reject; }},
        {"term: #", [this](Numbers n) { return reply_ && reply_->term.value == n[0]; }},
        {"missing", [this](Numbers) { return sent_.index > was().last; }},
        {"term # = term #", are(terms, std::equal_to())},
        {"term # ≠ term #", are(terms, std::not_equal_to())},
        {"term # < term #", are(terms, std::less())},
        {"term # > term #", are(terms, std::greater())},
        {"entry # = entry #", are(ends, std::equal_to())},
        {"entry # < entry #", are(ends, std::less())},
        {"entry # > entry #", are(ends, std::greater())}};
  }

  sim::Cluster before_, after_, synced_;
  sim::ClusterView view_;
  sim::MessageView flight_;
  raft::Message sent_;
  std::set<std::uint64_t> caused_;
  std::shared_ptr<const raft::Message> reply_;
  bool lost_ = false;
};

// Returns null unless the run's next event is the arrival of a message between nodes.
const sim::MessageView* next_arrival(session::Session& session) {
  const sim::Cluster& cluster = session.cluster();
  if (session.command_at(session.position().events + 1) != nullptr || !cluster.has_next() ||
      cluster.due().phase != sim::Phase::kDelivery)
    return nullptr;
  for (const sim::MessageView& message : session.view().messages) {
    if (message.id == cluster.due().subject && message.from.client == 0 && message.to.client == 0)
      return &message;
  }
  return nullptr;
}

// Most arrivals are alike, so only a few of each sort are tried.
std::string sort_of(const sim::MessageView& message, const sim::NodeView& to) {
  std::string sort = std::string(message.type) + std::string(sim::role_name(to.role)) +
                     std::string(sim::node_state_name(to.state));
  const raft::Message sent = message.message == nullptr ? raft::Message{} : *message.message;
  for (const bool flag :
       {message.refusal, (message.term < to.term), (message.term > to.term), (sent.index < to.last),
        (sent.index > to.commit), term_of(to, sent.index.value) == sent.log_term.value,
        to.votes.granted.size() > 1, to.mistakes.list().empty(), to.disk_faults.empty(),
        (to.hears & sim::node_bit(message.from.node)) == 0})
    sort += flag ? '1' : '0';
  return sort;
}

TEST(MessageCloseUp, EachVerdictEqualsTheRealArrivalInUntidyRuns) {
  std::map<std::string, std::size_t> sorts;
  std::size_t tried = 0, runs = 0;
  for (const std::uint64_t seed : claims::seeds_to_play(40)) {
    const claims::Run run = varied_run(seed);
    claims::keep_scenario(run, seed);
    session::Session session = *session::Session::replay(run.recording, session::AtEvent{0});
    for (++runs; session.position().events < session.tip().events;) {
      const sim::MessageView* next = next_arrival(session);
      std::size_t* count =
          next == nullptr ? nullptr : &sorts[sort_of(*next, *session.view().node(next->to.node))];
      if (count == nullptr || *count > runs / 12) {
        ASSERT_TRUE(session.step_event());
        continue;
      }
      ++*count;
      const presenting::CloseUpOf what{.message = next->id};
      SCOPED_TRACE("seed " + std::to_string(seed) +
                   " --at event:" + std::to_string(session.position().events) + " --close-up m" +
                   std::to_string(next->id));
      const RealArrival real(session.cluster(), next->id);
      const Opened before = opened(session, what);
      real.check(before);
      EXPECT_EQ(before.flaws(++tried), "");
      ASSERT_TRUE(session.step_event());
      real.check(opened(session, what));
      const words::LanguageScope chinese(words::Language::kChinese);
      EXPECT_EQ(opened(session, what).flaws(tried + 1), "");
    }
  }
  EXPECT_GT(tried, runs);
}

}  // namespace
}  // namespace close_up_claims
