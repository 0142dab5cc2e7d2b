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
    std::string headline = close_up.words.headline;
    if (const std::string before = "On arrival, "; headline.starts_with(before))
      headline.erase(0, before.size());
    const std::size_t colon =
        headline.starts_with("The ") ? headline.find(": ") : std::string::npos;
    expect_claim(deeds(), headline.substr(0, colon));
    if (colon != std::string::npos) expect_claim(reasons(), headline.substr(colon + 2));
    const picture::MessageCloseUp& shown = close_up.message();
    for (const MessageCheck& one : shown.checks) {
      EXPECT_TRUE(one.sign != MessageCheck::Sign::kFailed || &one == &shown.checks.back() || lost_);
      // tests/step checks the rules that keep their own words.
      const auto quotes = [&](const step::RuleInfo& rule) {
        return one.text.starts_with(words::tr(rule.text)) ||
               (rule.differs != nullptr && one.text == rule.differs);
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
    const bool deposes =
        (was().role == RoleName::kLeader || stands(was())) && flight_.term > was().term;
    const bool voted = was().vote != raft::kNoNode && was().vote != sent_.from && !says_yes();
    bool by_field = false;
    for (const picture::MessageField& field : shown.fields) {
      if (!field.decides) continue;
      by_field = true;
      expect_claim(
          {{"term", [&](Numbers) { return deposes || flight_.term < was().term; }},
           {"candidateId", [&](Numbers) { return !says_yes() || !was().mistakes.empty(); }},
           {"entries[]", [&](Numbers) { return !same_log(); }}},
          field.name);
    }
    const auto are_terms = [this](Numbers n) {
      return n[0] == flight_.term.value && n[1] == was().term.value;
    };
    const std::vector<Claim> of_fields{
        {"term # < term #", [&](Numbers n) { return are_terms(n) && n[0] < n[1]; }},
        {"term # > term #", [&](Numbers n) { return are_terms(n) && n[0] > n[1]; }},
        {"term # ≠ term #",
         [&](Numbers n) {
           const std::uint64_t at = shown.receiver.pointed;
           return n[1] == term_of(was(), at) && n[0] == term_of(is(), at) && n[0] != n[1];
         }},
        {"I have voted for myself", [&](Numbers) { return voted && was().vote == was().id; }},
        {"I have voted for n#|I have voted for n#, but I vote again",
         [&](Numbers n) { return n[0] == was().vote.value; }},
        {"I follow n# already", [&](Numbers n) { return n[0] == was().leader.value; }},
        {"I still lead", [&](Numbers) { return was().role == RoleName::kLeader; }},
        {"A leader may still be alive", [&](Numbers) { return was().options.check_quorum; }}};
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
    return {{"The message will be lost|The message is lost", [this](Numbers) { return lost_; }},
            {"The message has to wait", [this](Numbers) { return !lost_ && caused_.empty(); }},
            {"n# receives the message", [this](Numbers) { return !caused_.empty(); }},
            {"n# refuses n# its vote, because it has voted for itself",
             [this](Numbers) { return !says_yes() && is().vote == is().id; }},
            {"n# refuses n# its vote, because it has voted for n#",
             [this](Numbers n) { return !says_yes() && is().vote.value == n[2]; }},
            {"n# refuses n# its vote, because it follows n#",
             [this](Numbers n) { return !says_yes() && is().leader.value == n[2]; }},
            {"n# refuses n# its vote, because n#'s log is older|n# refuses n# its pre-vote, "
             "because n#'s log is older",
             [this](Numbers) { return !says_yes() && (is_behind() || was().damage); }},
            {"n# refuses n#'s append, because their logs do not match before it",
             [this](Numbers) {
               return !says_yes() && same_log() &&
                      term_of(was(), sent_.index.value) != sent_.log_term.value;
             }},
            {"n# refuses a…", [this](Numbers) { return !says_yes() && same_log(); }},
            {"n# ignores…",
             [this](Numbers) {
               return !reply_ && same_log() && is().term == was().term &&
                      is().commit == was().commit;
             }},
            {"n# halts", [this](Numbers) { return is().state == NodeState::kHalted; }},
            {"n# crashes…", [this](Numbers) { return is().state == NodeState::kDown; }},
            {"n# takes n#'s higher term #",
             [this](Numbers n) { return is().term.value == n[2] && was().term < is().term; }},
            {"n# sees n#'s higher term # and steps down",
             [this](Numbers) {
               return was().role == RoleName::kLeader && is().role != RoleName::kLeader;
             }},
            {"n# follows n#|n# gives up its election and follows n#",
             [this](Numbers n) { return is().leader.value == n[1]; }},
            {"n# grants n# its vote",
             [this](Numbers n) { return is().vote.value == n[1] && agrees(); }},
            {"n# grants n# its pre-vote",
             [this](Numbers) { return agrees() && is().vote == was().vote; }},
            {"n# counts its votes: # so far, which is no majority|n# counts its pre-votes: # so "
             "far, which is no majority",
             [this](Numbers n) { return stands(is()) && is().votes.granted.size() == n[1]; }},
            {"n# leads term #",
             [this](Numbers) { return stands(was()) && is().role == RoleName::kLeader; }},
            {"n# has a majority of the pre-votes",
             [this](Numbers) {
               return was().role == RoleName::kPreCandidate && is().term > was().term;
             }},
            {"n# can no longer win, and follows again",
             [this](Numbers) { return stands(was()) && is().role == RoleName::kFollower; }},
            {"n# asks for votes in term #|n# is told by n# to take over",
             [this](Numbers) { return is().term > was().term && is().vote == is().id; }},
            {"n# accepts, and adds nothing", [this](Numbers) { return agrees() && same_log(); }},
            {"n# appends entry #…",
             [this](Numbers n) { return was().last.value + 1 == n[1] && is().last.value == n[1]; }},
            {"n# appends entries #–#",
             [this](Numbers n) { return was().last.value + 1 == n[1] && is().last.value == n[2]; }},
            {"n# removes its entries from # on",
             [this](Numbers n) { return n[1] <= was().last.value && !same_log(); }},
            {"n# marks entr…",
             [this](Numbers n) { return was().commit.value < n[1] && is().commit.value >= n[1]; }},
            {"n# commits…",
             [this](Numbers n) { return was().commit.value < n[1] && is().commit.value >= n[1]; }},
            {"n# does not commit entry # by counting its copies, because it is of an older term",
             [this](Numbers n) {
               return term_of(was(), n[1]) < was().term.value && is().commit == was().commit;
             }},
            {"n# resets its election timer", [this](Numbers) { return is().timer->elapsed == 0; }},
            {"n# knows that n# holds #",
             [this](Numbers n) {
               return of_sender(is()).match.value == n[2] && of_sender(was()).match.value != n[2];
             }},
            {"n# goes back with n#: next is #",
             [this](Numbers n) { return sent_.reject && of_sender(is()).next.value == n[2]; }},
            {"n# hears that n# still follows",
             [this](Numbers n) {
               return was().role == RoleName::kLeader && flight_.term == was().term &&
                      n[1] == flight_.from.node.value;
             }},
            {"n# has compacted the entries that n# needs",
             [this](Numbers) { return of_sender(is()).match < is().snapshot_index; }},
            {"n# stores…", [this](Numbers) { return later().staged_chunks > 0; }},
            {"n# finds no room on its disk", [this](Numbers) { return is().waits_for_room; }},
            {"n# is told to commit entries that its log lacks",
             [this](Numbers) { return sent_.commit > was().last; }},
            {"n# skips a snapshot that it does not need|n# keeps its log, which has the snapshot's "
             "last entry",
             [this](Numbers) { return later().last == was().last; }},
            {"n# installs a snapshot up to entry #", [this](Numbers n) {
               return later().snapshot_index == sent_.index && later().last.value == n[1];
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
         [this](Numbers n) { return view_.node({n[0]})->state == NodeState::kPaused; }}};
  }

  std::vector<Claim> checks() const {
    return {
        {"n# does not get it, and n# is not told.", [this](Numbers) { return lost_; }},
        {"A delivery by hand would still reach n#.",
         [this](Numbers) { return was().state == NodeState::kUp; }},
        {"The message has term #. n# has term #.",
         [this](Numbers n) { return n[0] == flight_.term.value && n[2] == was().term.value; }},
        {"n#'s timer was reset # ticks ago, and the election timeout is #.",
         [this](Numbers n) {
           return was().options.check_quorum && n[1] == was().timer->elapsed && n[1] < n[2];
         }},
        {"n# knows no leader, but assumes one for an election timeout after a restart.",
         [this](Numbers) { return was().options.check_quorum && was().leader == raft::kNoNode; }},
        {"A pre-vote for a later term binds nobody.",
         [this](Numbers) { return is().term == was().term; }},
        {"n# has not voted in term #.",
         [this](Numbers n) { return was().term.value < n[1] || was().vote == raft::kNoNode; }},
        {"n# has voted for n# in term #.",
         [this](Numbers n) { return was().vote.value == n[1] && was().term.value == n[2]; }},
        {"n# follows n# in term #.",
         [this](Numbers n) { return is().leader.value == n[1] || was().trap; }},
        {"n#'s log ends with index #, term #. n#'s ends with index #, term #.",
         [this](Numbers n) {
           return n[1] == sent_.index.value && n[2] == sent_.log_term.value &&
                  n[4] == was().last.value && n[5] == last_term();
         }},
        {"n#'s log is damaged, so it compares with the log that it had.",
         [this](Numbers) { return was().damage.has_value(); }},
        {"The vote goes to n#, for term #.",
         [this](Numbers n) {
           return n[0] == flight_.from.node.value && n[1] == flight_.term.value && agrees();
         }},
        {"Votes:…", [this](Numbers) { return stands(was()); }},
        {"Refusals:…", [this](Numbers) { return stands(was()) && !stands(is()); }},
        {"No vote counts yet.", [this](Numbers) { return was().votes.granted.empty(); }},
        {"The election is for term #.",
         [this](Numbers n) { return n[0] == was().term.value + 1; }}};
  }

  std::vector<Claim> log_checks() const {
    return {
        {"The append starts at the beginning of the log.",
         [this](Numbers) { return sent_.index.value == 0; }},
        {"n# expects term # at index #. n# has term # there.",
         [this](Numbers n) {
           return n[1] == sent_.log_term.value && term_of(was(), n[2]) == n[4];
         }},
        {"n# expects term # at index #. n#'s log ends at #.",
         [this](Numbers n) {
           return n[2] == sent_.index.value && n[4] == was().last.value && n[4] < n[2];
         }},
        {"prevLogIndex is #. n#'s commit index is #.",
         [this](Numbers n) { return n[0] == sent_.index.value && n[2] == was().commit.value; }},
        {"Entry # has term # on n#, but term # on n#.",
         [this](Numbers n) { return term_of(was(), n[0]) == n[1] && term_of(is(), n[0]) == n[3]; }},
        {"Entry # is new.|Entries # to # are new.",
         [this](Numbers n) { return has_added(n[0], n.back()) || was().trap; }},
        {"The append has no entries.", [this](Numbers) { return sent_.entries.empty(); }},
        {"n# has all of them.", [this](Numbers) { return same_log() || !was().mistakes.empty(); }},
        {"The logs match up to #.",
         [this](Numbers n) { return n[0] == sent_.index.value + sent_.entries.size(); }},
        {"The message allows commits up to #. n#'s commit index is #.",
         [this](Numbers n) {
           return n[2] == was().commit.value &&
                  (n[0] <= sent_.commit.value || !was().mistakes.empty());
         }},
        {"It becomes entry #, of term #.",
         [this](Numbers n) { return term_of(is(), n[0]) == n[1] || was().trap; }},
        {"The snapshot ends with index #, term #. n#'s log ends at #.",
         [this](Numbers n) {
           return n[0] == sent_.index.value && n[1] == sent_.log_term.value &&
                  n[3] == was().last.value;
         }},
        {"The snapshot ends at #. n#'s commit index is #.",
         [this](Numbers n) { return n[0] == sent_.index.value && n[2] == was().commit.value; }},
        {"It is chunk # of #.",
         [this](Numbers n) { return n[0] == flight_.chunk && n[1] == flight_.chunks; }},
        {"n# holds the log up to #. Its matchIndex is #.",
         [this](Numbers n) { return n[2] == of_sender(was()).match.value; }},
        // The last two numbers are the majority's index and the commit index.
        {"matchIndex:…",
         [this](Numbers n) {
           const std::uint64_t held = n[n.size() - 2];
           return n.back() == was().commit.value && !is_confirmed(held + 1) &&
                  (is_confirmed(held) || is().commit.value >= held || held == 0);
         }},
        {"Entry # has term #. The current term is #.",
         [this](Numbers n) { return term_of(was(), n[0]) == n[1] && n[2] == was().term.value; }},
        {"n# has refused the append after entry #. Its nextIndex is now #.",
         [this](Numbers n) {
           return sent_.reject && n[1] == sent_.index.value && n[2] <= of_sender(was()).next.value;
         }},
        {"leaderCommit is #. n#'s log ends at #.",
         [this](Numbers n) { return n[0] == sent_.commit.value && n[2] == was().last.value; }},
        {"n#'s matchIndex is #. The log ends at #.",
         [this](Numbers n) {
           return n[1] == of_sender(is()).match.value && n[2] == was().last.value;
         }},
        {"A later reply of n# causes the next try.",
         [this](Numbers) { return of_sender(is()).match < is().snapshot_index; }},
        {"n#'s next is #, but the log begins at #.", [this](Numbers n) {
           return n[2] == is().first.value && n[1] < n[2] && n[1] > of_sender(is()).match.value;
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
        {"I have no entry #",
         [this](Numbers n) { return n[0] == sent_.index.value && sent_.index > was().last; }},
        {"My damaged log may have been newer",
         [this](Numbers) { return was().damage.has_value(); }},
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
