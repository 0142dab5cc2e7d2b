// The questions about a point that the teacher has chosen.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/teaching/lesson/outline/shortened.h"
#include "app/teaching/story/points/point.h"
#include "app/teaching/story/questions/asker.h"
#include "app/teaching/story/telling/wording.h"
#include "raft/node_name.h"

namespace story {
namespace {

using raft::node_name;
using words::phrase;
using words::Phrase;

class PointAsker {
 public:
  PointAsker(Asker& asker, const Point& point)
      : asker_(asker),
        passage_(asker.passage()),
        point_(point),
        node_(node_name(point.node)),
        index_(std::to_string(point.index.value)),
        result_("result r" + std::to_string(point.request) + " = ") {}

  void ask() {
    using enum PointKind;
    if (point_.kind == kBlackout || point_.kind == kRestart) return what_a_crash_keeps();
    if (point_.kind == kLostWrite || point_.kind == kLostMajorityEntry || point_.kind == kLogRepair)
      return which_entry_wins();
    if (point_.kind == kNoMajority || point_.kind == kPreVote) return what_a_timeout_brings();
    if (point_.kind == kCatchUp) return who_fills_the_gap();
    if (!passage_.span.has(point_.turns.empty() ? point_.seen : point_.turns.front())) return;
    switch (point_.kind) {
      case kCutLink:
        return whether_one_cut_is_enough();
      case kWalkBack:
        return what_a_refusal_brings();
      case kLease:
        return what_a_lease_allows();
      case kElection:
      case kNewLeader:
        return how_many_votes();
      case kKeptWrite:
        if (request() != nullptr)
          ask_if_the_winner_has(asker_, point_.winner, point_.index, *request());
        return;
      case kTwoLeaders:
      case kDisruption:
      case kCheckQuorum:
        return what_the_leader_does();
      case kSplitVote:
      case kRefusedCandidate:
        return who_wins();
      case kReplication:
      case kMinorityFails:
      case kBusyClients:
        return how_many_copies();
      case kRead:
        return what_a_read_needs();
      case kCompaction:
        return what_compaction_keeps();
      case kRedirect:
        return what_a_follower_answers();
      case kRetry:
        return how_often_it_counts();
      case kJointChange:
        return who_decides();
      case kHalt:
        return whether_it_goes_on();
      default:
        return;
    }
  }

 private:
  // The reasons assume that the first choice is right, so nothing is asked unless the run agrees.
  void add(Topic topic, const Phrase& question, std::vector<Choice> choices, bool leads_in = true) {
    constexpr int kWorth = 10;
    const Result<scenario::Predicate> first = scenario::parse_predicate(choices.front().holds);
    if (!first || !passage_.played.session.holds(*first)) return;
    asker_.shuffle(choices);
    if (leads_in) {
      asker_.add(topic, kWorth, question, std::move(choices));
    } else {
      asker_.add({topic, kWorth, question, std::move(choices)});
    }
  }

  const sim::RequestView* request() const {
    const sim::Requests& all = passage_.after.view.requests;
    return point_.request == 0 || point_.request > all.size()
               ? nullptr
               : &all[static_cast<std::size_t>(point_.request - 1)];
  }

  // Offers a majority, too few, and all nodes. `counted` is the number with which a node has
  // decided in this run. The condition `enough` tests that so many nodes have done their part.
  void add_numbers(Topic topic, const Phrase& question, std::size_t counted,
                   const std::string& enough) {
    const std::size_t need = passage_.after.majority, all = passage_.after.view.nodes.size();
    if (need < 2 || need == all || counted != need) return;
    add(topic, question,
        {{phrase("{1} of the {2} nodes", need, all),
          phrase("That is a majority, and any two majorities share a node."), enough},
         {phrase("{1} of the {2} nodes", need - 1, all),
          phrase("Half of the voters, or fewer, are no majority."), "not (" + enough + ")"},
         {phrase("All {1} nodes", all), phrase("Then a single crash would stop the cluster.")}});
  }

  void how_many_votes() {
    const std::vector<const Decided*> wins = passage_.all(decisions::is_victory);
    if (wins.empty()) return;
    const decisions::Seen& win = wins.back()->seen;
    std::string enough = "leader " + node_name(win.node);
    for (const sim::NodeView& node : passage_.after.view.nodes) {
      if (node.vote == win.node)
        enough += " and vote " + node_name(node.id) + " = " + node_name(win.node);
    }
    add_numbers(Topic::kLeader, phrase("How many nodes must vote for the next leader?"),
                decisions::nodes_in(win.granted).size(), enough);
  }

  void how_many_copies() {
    const raft::Event* fewest = nullptr;
    for (const sim::Fact& fact : passage_.played.session.facts()) {
      if (fact.event > passage_.span.from.events &&
          fact.core.reason == raft::Reason::kHeldByMajority &&
          (fewest == nullptr || fact.core.members.size() <= fewest->members.size()))
        fewest = &fact.core;
    }
    if (fewest == nullptr) return;
    const std::string entry = std::to_string(fewest->index.value);
    add_numbers(Topic::kClient, phrase("How many nodes must store a write before it counts?"),
                fewest->members.size(),
                "committed " + entry + " and disks " + entry +
                    " >= " + std::to_string(passage_.after.majority));
  }

  void what_the_leader_does() {
    const raft::NodeId leader = point_.kind == PointKind::kDisruption ? point_.other : point_.node;
    const sim::NodeView* old = passage_.before.view.node(leader);
    if (old == nullptr || old->role != sim::RoleName::kLeader) return;
    const std::string leads = "leader " + node_name(leader);
    if (point_.kind == PointKind::kTwoLeaders) {
      return add(
          Topic::kLeader, phrase("The others elect a new leader. What does {1} do?", leader),
          {{phrase("It keeps its role"),
            phrase("Raft allows two leaders at once, as long as their terms differ."), leads},
           {phrase("It becomes a follower"),
            phrase("A node learns of a new term only from a message."), "not " + leads}});
    }
    const bool checks = point_.kind == PointKind::kCheckQuorum;
    add(Topic::kReturn,
        checks ? phrase("Check-quorum is on, and no majority answers {1}. What does it do?", leader)
               : phrase("The term of {1} rises, and the leader {2} hears of it. What does {2} do?",
                        point_.node, leader),
        {{phrase("It becomes a follower"),
          checks ? phrase("After an election timeout without a majority, it gives up by itself.")
                 : phrase("A leader that sees a higher term becomes a follower."),
          "not " + leads},
         {phrase("It keeps its role"),
          checks ? phrase("A leader does that only without check-quorum.")
                 : phrase("Even a leader with a majority gives way to a higher term."),
          leads}});
  }

  void whether_one_cut_is_enough() {
    const std::string leads = "leader " + node_name(point_.winner);
    add(Topic::kLeader,
        phrase("Check-quorum is off, and only {1} cannot hear the leader {2}. Can {1} win an "
               "election?",
               point_.winner, point_.node),
        {{phrase("It wins"),
          phrase("By §6 of the paper the voters would ignore it, but here they do that only with "
                 "check-quorum."),
          leads},
         {phrase("It loses"),
          phrase("That is the answer by §6 of the paper. Here its newer term gets the votes."),
          "not " + leads}});
  }

  void what_a_refusal_brings() {
    const std::string goes_on = "leader " + node_name(point_.winner);
    add(Topic::kEntry,
        phrase("An append of {1} does not fit the log of {2}. What does {1} do?", point_.winner,
               point_.node),
        {{phrase("It tries again, further back"),
          phrase("A leader keeps trying until each follower has its log."), goes_on},
         {phrase("It takes the follower's log"),
          phrase("Entries flow only from the leader to its followers.")},
         {phrase("It gives up leading"), phrase("A log that differs does not end a leader's term."),
          "not " + goes_on}});
  }

  // The step ends while the answer is on its way, so no condition can look at the client.
  void what_a_lease_allows() {
    const auto trusts_lease = [this](const Decided& one) {
      return one.who.node == point_.node &&
             one.rule == decisions::AnyRule(raft::Rule::kLeaseHolds) && one.answer;
    };
    if (!passage_.has(trusts_lease)) return;
    add(Topic::kClient,
        phrase("This read may use the lease of {1}. What does {1} do?", point_.node),
        {{phrase("It answers at once"),
          phrase("While its lease lasts, no other leader can commit a write."), "leader " + node_},
         {phrase("It first asks a majority"),
          phrase("A leader needs that only without a lease.")}});
  }

  void what_a_timeout_brings() {
    if (!point_.write.empty()) return whether_it_commits();
    const std::vector<const Decided*> starts = passage_.all(decisions::is_candidacy);
    if (starts.empty()) return;
    if (has_timed_out(passage_, *starts.back())) return ask_about_a_timeout(asker_, *starts.back());
    const raft::NodeId candidate = starts.back()->who.node;
    if (!analysis::is_cut_off(passage_.after.view, *passage_.after.view.node(candidate))) return;
    const std::string leads = "leader " + node_name(candidate);
    add(Topic::kLeader, phrase("{1} asks for votes. Does it win?", candidate),
        {{phrase("It loses"), phrase("A candidate needs the votes of a majority."), "not " + leads},
         {phrase("It wins"),
          phrase("A majority counts all voters, also those that a node cannot reach."), leads}},
        false);
  }

  void whether_it_commits() {
    add(Topic::kClient, phrase("Can {1} commit the write?", point_.node),
        {{phrase("No, it has to wait"),
          phrase("An entry in the leader's log is not enough: a majority must store it."),
          "commit " + node_ + " < " + index_},
         {phrase("Yes, it is the leader"),
          phrase("A majority counts all voters, also those that a node cannot reach."),
          "commit " + node_ + " >= " + index_}});
  }

  void what_a_read_needs() {
    const sim::NodeView* leader = passage_.before.view.node(point_.winner);
    // Figure 2 has no other way to read.
    if (leader == nullptr || leader->options.is_figure_2()) return;
    const std::string same =
        "last " + node_name(leader->id) + " = " + std::to_string(leader->last.value);
    add(Topic::kClient, phrase("Does the read get an entry in the log?"),
        {{phrase("No, the log stays as it is"),
          phrase("A read changes nothing. The leader only makes sure that it still leads."), same},
         {phrase("Yes, like a write"),
          phrase("That would be safe, too, but each read would cost a write to the disks."),
          "not " + same}});
  }

  void who_wins() {
    if (point_.kind == PointKind::kRefusedCandidate) {
      const auto refuses = [this](const Decided& one) {
        return one.rank() == decisions::Rank::kRefusal && one.letter.from.node == point_.node;
      };
      if (!passage_.has(refuses)) return;
      return add(
          Topic::kLeader, phrase("{1} asks for votes. Does it win?", point_.node),
          {{phrase("It loses"), phrase("A node refuses a candidate whose log is behind its own."),
            "not leader " + node_},
           {phrase("It wins"),
            phrase("A new term is not enough: the voter also compares the logs."),
            "leader " + node_}});
    }
    std::string leads;
    for (const raft::NodeId id : point_.nodes)
      leads += (leads.empty() ? "leader " : " or leader ") + node_name(id);
    add(Topic::kLeader,
        phrase("{1} ask for votes in the same term. Must one of them win it?",
               all_of(point_.nodes)),
        {{phrase("No, all can lose"),
          phrase("A term has at most one leader, but it need not have one."),
          "not (" + leads + ")"},
         {phrase("Yes, the one with the most votes"),
          phrase("A candidate needs the votes of a majority."), leads}},
        false);
  }

  void who_fills_the_gap() {
    const sim::NodeView* old = passage_.before.view.node(point_.node);
    if (old == nullptr || old->last >= point_.index) return;
    const sim::NodeView* leader = passage_.before.view.node(point_.winner);
    add(Topic::kSnapshot,
        leader == nullptr || leader->commit < point_.index
            ? phrase("What happens if {1} misses entry {2}?", point_.node, point_.index)
            : phrase("{1} has missed entry {2}. What happens?", point_.node, point_.index),
        {{phrase("The leader sends it again"),
          phrase("A leader keeps trying until each follower has its log."),
          "last " + node_ + " >= " + index_},
         {phrase("Its log keeps a gap"),
          phrase("A log has no gaps: each entry follows the one before it."),
          "last " + node_ + " < " + index_},
         {phrase("The client must repeat it"),
          phrase("A client talks only to the leader, which has the entry.")}});
  }

  void whether_the_write_counts() {
    if (point_.kind != PointKind::kLostWrite || request() == nullptr ||
        !passage_.span.has(point_.seen))
      return;
    const std::string committed = "committed " + index_ + ":" + std::to_string(point_.term.value);
    add(Topic::kEntry, phrase("Will “{1}” be committed?", request_name(*request())),
        {{phrase("No, it is lost"), phrase("A leader commits only entries of its own log."),
          "not " + committed},
         {phrase("Yes, a leader has taken it"),
          phrase("An entry in the leader's log is not enough: a majority must store it."),
          committed}});
  }

  void which_entry_wins() {
    const std::vector<const Decided*> cuts = passage_.all(decisions::is_removal);
    if (cuts.empty() || passage_.before.open.empty()) return whether_the_write_counts();
    const decisions::Seen& cut = cuts.front()->seen;
    for (const OpenEntry& open : passage_.before.open) {
      if (open.entry->index != cut.fresh || !analysis::lists(open.holders, cut.node)) continue;
      const std::string fewer = "disks " + id_of(open) + " < " + std::to_string(open.disks);
      return add(
          Topic::kEntry, phrase("What does {1} do with its entry {2}?", cut.node, cut.fresh),
          {{phrase("It takes the leader's instead"),
            phrase("A follower does not keep an entry that conflicts with its leader's log."),
            fewer},
           {phrase("It keeps its own"), phrase("Raft protects only committed entries."),
            "not " + fewer},
           {phrase("It passes it to the leader"),
            phrase("Entries flow only from the leader to its followers.")}});
    }
    whether_the_write_counts();
  }

  // A picture shows the log of a node that is down, so this is asked before the crash.
  void what_a_crash_keeps() {
    if (!passage_.has(decisions::command_of<sim::Crash>) || point_.index.value == 0) return;
    const bool all = point_.kind == PointKind::kBlackout;
    const auto& nodes = passage_.after.view.nodes;
    const auto runs = [&](const sim::NodeView& one) {
      return one.state != sim::NodeState::kDown && (all || one.id == point_.node);
    };
    if (std::any_of(nodes.begin(), nodes.end(), runs)) return;
    const std::string kept = all ? "disks " + index_ + " > 0" : "last " + node_ + " >= " + index_;
    add(Topic::kSurvival,
        all ? phrase("All nodes lose power. What happens to entry {1}?", point_.index)
            : phrase("What happens to entry {1} at {2}?", point_.index, point_.node),
        {{phrase("It survives on disk"),
          phrase("A node writes an entry to its disk before it confirms it."), kept},
         {phrase("It is lost with the memory"),
          phrase("A crash takes the role and the timers, but the log is on the disk."),
          "not " + kept}},
        !all);
  }

  static std::string value_is(raft::NodeId node, const std::string& key, const std::string& value) {
    return scenario::print(scenario::Predicate{scenario::ValueIs{node, key, value}});
  }

  void what_compaction_keeps() {
    const sim::NodeView* leader = passage_.played.session.view().node(point_.winner);
    if (leader == nullptr || leader->rows->empty()) return;
    const auto& [key, row] = *leader->rows->begin();
    const std::string kept = value_is(leader->id, key, row.value);
    add(Topic::kSnapshot,
        phrase("The nodes drop old entries. What happens to the value of {1}?", shortened(key)),
        {{phrase("It stays in the store"),
          phrase("Compaction loses nothing: the store holds the result of the dropped entries."),
          kept},
         {phrase("It goes with its entry"),
          phrase("A node drops only entries that it has applied."), "not " + kept}},
        false);
  }

  void what_a_follower_answers() {
    add(Topic::kClient, phrase("{1} does not lead. What does it do with the write?", point_.node),
        {{phrase("It refuses the write"),
          phrase("Only a leader appends new entries, so the client has to ask the leader."),
          result_ + "refused not-leader"},
         {phrase("It commits the write"),
          phrase("Entries flow only from the leader to its followers."), result_ + "ok"}});
  }

  void how_often_it_counts() {
    const sim::RequestView* write = request();
    const sim::ClusterView& view = passage_.played.session.view();
    const sim::NodeView* leader = view.node(view.leader);
    if (write == nullptr || leader == nullptr) return;
    const auto row = leader->rows->find(write->request.key);
    if (row == leader->rows->end()) return;
    const bool appends = write->request.operation == sim::Operation::kAppend;
    add(Topic::kEntry,
        phrase("The client sends “{1}” again. How often does it take effect?",
               request_name(*write)),
        {{phrase("Once"), phrase("Each request has a number, so the nodes recognise the repeat."),
          value_is(leader->id, row->first, row->second.value)},
         {phrase("Twice"), phrase("The log may have it twice, but the store skips the repeat."),
          appends ? value_is(leader->id, row->first, row->second.value + write->request.value)
                  : ""}},
        false);
  }

  // The condition tests that the joint phase has begun. No run can try the other two options.
  void who_decides() {
    const sim::NodeView* leader = passage_.after.view.node(passage_.after.view.leader);
    if (leader == nullptr || leader->config.outgoing.empty() || !leader->mistakes.empty()) return;
    add(Topic::kMembers, phrase("Whose majority counts during the change?"),
        {{phrase("That of both lists"),
          phrase("So the old voters and the new voters can never decide separately."),
          "voters = {" + words::names(leader->config.voters) + "}"},
         {phrase("That of the old voters"),
          phrase("A node that has switched already would count other voters.")},
         {phrase("That of the new voters"),
          phrase("A node that has not switched yet would count other voters.")}});
  }

  void whether_it_goes_on() {
    add(Topic::kRestart, phrase("What does {1} do next?", point_.node),
        {{phrase("It stops itself"),
          phrase("Raft tolerates a node that stops, but not one that goes on with wrong data."),
          "halted " + node_},
         {phrase("It goes on as usual"), phrase("The others rely on what a node has confirmed."),
          "not halted " + node_}});
  }

  Asker& asker_;
  const Passage& passage_;
  const Point& point_;
  std::string node_, index_, result_;  // as predicates name them
};

}  // namespace

void ask_about_a_point(Asker& asker, const Point& point) { PointAsker(asker, point).ask(); }

}  // namespace story
