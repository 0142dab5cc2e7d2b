#include "app/explaining/why/way_on.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "app/explaining/why/logs.h"
#include "app/explaining/why/own_search.h"
#include "app/explaining/why/repairs.h"
#include "app/explaining/why/requests.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/checks/history_watch.h"
#include "app/simulation/session/own_program.h"
#include "raft/quorum.h"

namespace why {
namespace {

// One try lasts at most this many election timeouts, and this many events.
constexpr std::uint64_t kTimeoutsOfTry = 30;
constexpr std::uint64_t kEventsOfTry = 200000;
// An event of an own core is far slower, and one that answers each refusal floods the network.
constexpr std::uint64_t kEventsOfOwnTry = 20000;
constexpr std::uint64_t kEventsBetweenProgress = 256;
// A node with an old term needs one election to learn the new term, and another to win. Later
// elections are further apart, so that slow links and leases do not spoil them.
constexpr std::uint64_t kQuickElections = 3;
constexpr std::uint64_t kMostElections = 8;
constexpr sim::Duration kShortPause = sim::ticks(2);
// The length of a way is its time, and this much for each thing that the user has to do.
constexpr sim::Duration kLengthOfDeed = sim::ticks(5);
constexpr sim::Duration kAnyLength{UINT64_MAX};

// What a try does: first its repairs, and then, if `favourite` is set, it puts that node in the
// lead.
struct Plan {
  std::vector<Repair> repairs{};
  NodeId favourite{};
  bool by_transfer = false;
  bool writes = false;  // a leader without an entry of its term gets one. etcd has a no-op for that
};

struct Found {
  WayOn way;
  sim::Duration length;
};

// Returns the plans that steer elections, the mildest first.
std::vector<Plan> steered_plans(const sim::ClusterView& view, const Question& question,
                                const std::vector<Repair>& repairs) {
  const bool is_figure_2 = view.config.is_figure_2();
  if (question.asks == Asks::kNotLeader && is_figure_2)
    return {{repairs, question.node}, {repairs, question.node, false, true}};
  if (question.asks == Asks::kNotLeader)
    return {{repairs, question.node, true}, {repairs, question.node, false}};
  std::vector<Plan> plans, sheltered;
  if (is_figure_2) plans.push_back({.repairs = repairs, .writes = true});
  if (question.entry.term.value == 0) return plans;
  const std::deque<Fact> no_facts;
  const Moment moment{view, no_facts};
  for (const NodeView& node : view.nodes) {
    if (!has_entry(moment, node, question.entry)) continue;
    plans.push_back({repairs, node.id, false, is_figure_2});
    const auto shelter = shelter_for(moment, node);
    if (!shelter) continue;
    sheltered.push_back(plans.back());
    sheltered.back().repairs.insert(sheltered.back().repairs.end(), shelter->begin(),
                                    shelter->end());
  }
  plans.insert(plans.end(), sheltered.begin(), sheltered.end());
  return plans;
}

// Plays one possible future on a copy of the cluster, and writes down its statements.
class Try {
 public:
  // `goes_on` returns false once the user has cancelled.
  Try(const session::Session& start, const Answer& answer, std::function<bool()> goes_on)
      : cluster_(start.cluster().clone()),
        held_at_boot_(start.held_at_boot()),
        answer_(answer),
        goes_on_(std::move(goes_on)),
        most_events_(session::program_of(start) ? kEventsOfOwnTry : kEventsOfTry),
        began_(cluster_.position()),
        noted_(began_.at),
        first_leader_(start.cluster().nodes_view().leader),
        first_term_(start.cluster().nodes_view().led_term()) {
    for (const NodeView& node : start.cluster().nodes_view().nodes)
      timeout_ = std::max(timeout_, node.options.election_tick);
  }

  // Returns nullopt if the goal was not reached on a way of at most this length.
  std::optional<Found> run(const Plan& plan, sim::Duration longest) {
    for (const Repair& repair : plan.repairs) {
      for (const sim::Command& command : repair.commands) act(command);
      mention(repair.text);
    }
    const sim::Instant end = began_.at + std::min(longest, sim::ticks(kTimeoutsOfTry * timeout_));
    while (!is_reached()) {
      if (now() >= end || is_over()) return std::nullopt;
      if (plan.writes) write_at_new_leader();
      sim::Instant next = plan.writes ? std::min(end, now() + kShortPause) : end;
      if (plan.favourite != raft::kNoNode) next = std::min(end, now() + steer(plan));
      wait_until(next);
    }
    const sim::Duration length{(now() - began_.at).millis + deeds_.size() * kLengthOfDeed.millis};
    if (length > longest) return std::nullopt;
    // A scenario fails if a trap expires.
    for (const sim::ArmedTrap& trap : cluster_.traps()) {
      if (trap.deadline >= began_.at && trap.deadline < now()) return std::nullopt;
    }
    const sim::Duration within = sim::ticks((now() - noted_).millis / 1000 + 1);
    steps_.push_back({scenario::Until{*answer_.goal, within}, {}});
    return Found{{true, std::move(steps_), summary()}, length};
  }

 private:
  sim::Instant now() const { return cluster_.position().at; }

  bool is_reached() const {
    // The view of the nodes is cheap, but has no requests.
    if (const sim::RequestView* request = cluster_.request(answer_.question.request))
      return is_answered(*request);
    return scenario::evaluate(*answer_.goal, cluster_.nodes_view());
  }

  bool is_over() const {
    if (cancelled_ || cluster_.position().events > began_.events + most_events_) return true;
    if (const sim::RequestView* request = cluster_.request(answer_.question.request))
      return request->outcome == sim::Outcome::kUnknown;
    const EntryId entry = answer_.question.entry;
    if (entry.term.value == 0) return false;
    const raft::Term committed = analysis::committed_term(cluster_.nodes_view(), entry.index);
    return committed.value != 0 && committed != entry.term;
  }

  void wait_until(sim::Instant end) {
    while (!is_reached() && !is_over()) {
      if (!cluster_.has_next() || cluster_.next_instant() >= end)
        return cluster_.advance_clock(end);
      cluster_.step();
      if (cluster_.position().events % kEventsBetweenProgress == 0) cancelled_ = !goes_on_();
    }
  }

  bool act(const sim::Command& command) {
    if (!cluster_.execute(command)) return false;
    if (noted_ < now()) steps_.push_back({scenario::Tick{now() - noted_}, {}});
    noted_ = now();
    steps_.push_back({command, {}});
    return true;
  }

  void write_at_new_leader() {
    const NodeView* leader = cluster_.nodes_view().node(cluster_.nodes_view().leader);
    if (leader == nullptr || analysis::term_in_log(*leader, leader->last) == leader->term ||
        std::exchange(written_in_, leader->term) == leader->term)
      return;
    sim::Request put;
    put.key = put.value = "new";
    put.via = leader->id;
    if (act(put)) mention(phrase("write a value at {1}", put.via));
  }

  // Does the next thing that brings the favourite into the lead. Returns how long to wait then.
  sim::Duration steer(const Plan& plan) {
    const sim::ClusterView& view = cluster_.nodes_view();
    const NodeId node = plan.favourite;
    if (view.leader == node) return end_shelter();
    if (!plan.by_transfer) return start_election(node);
    const NodeView* leader = view.node(view.leader);
    if (leader == nullptr) return kShortPause;
    if (raft::is_learner(leader->config, node)) {
      if (std::exchange(promoted_in_, leader->term) == leader->term) return kShortPause;
      const raft::ConfChange promotion{{}, {{raft::ConfChangeType::kAddNode, node}}, {}};
      if (act(sim::Change{promotion})) mention(phrase("promote {1} to a voter", node));
      return kShortPause;
    }
    // Both must know that the node is a voter. And a leader that has not committed yet may be
    // waiting for the lease of the last one.
    const bool refused = !raft::is_voter(view.node(node)->config, node) ||
                         !raft::is_voter(leader->config, node) ||
                         (leader->options.check_quorum &&
                          analysis::committed_term(view, leader->commit) != leader->term);
    if (refused) return kShortPause;
    if (act(sim::Transfer{node})) mention(phrase("transfer the leadership to {1}", node));
    return sim::ticks(2 * timeout_);
  }

  // The node that has to apply the entry may be among those that were cut off.
  sim::Duration end_shelter() {
    const Question& question = answer_.question;
    const bool committed =
        analysis::committed_term(cluster_.nodes_view(), question.entry.index).value != 0;
    if (!committed || question.asks != Asks::kNotApplied) return kShortPause;
    const std::vector<std::vector<NodeId>> groups = cluster_.view().partition;
    const auto has_both = [&](const std::vector<NodeId>& group) {
      return std::count(group.begin(), group.end(), question.node) != 0 &&
             std::count(group.begin(), group.end(), cluster_.nodes_view().leader) != 0;
    };
    if (!groups.empty() && std::none_of(groups.begin(), groups.end(), has_both) && act(sim::Heal{}))
      mention(phrase("restore all links"));
    return kShortPause;
  }

  sim::Duration start_election(NodeId node) {
    if (elections_ < kMostElections && act(sim::Campaign{node}))
      mention(phrase("start an election at {1}", node));
    return ++elections_ < kQuickElections ? kShortPause : sim::ticks(timeout_ / 2 + 1);
  }

  // A deed without a tick is done at once. A repeated deed gets all its ticks.
  void mention(const Phrase& deed) {
    const std::string tick = tick_text(now());
    if (deed != last_deed_) {
      repeats_.clear();
      deeds_.push_back(now() == began_.at ? deed : phrase("{1} at tick {2}", deed, tick));
    } else if (repeats_.empty()) {
      repeats_ = tick;
      deeds_.push_back(phrase("repeat that at tick {1}", tick));
    } else {
      repeats_ += ", " + tick;
      deeds_.back() = phrase("repeat that at the ticks {1}", repeats_);
    }
    last_deed_ = deed;
  }

  // An answer to a request need not be the one that its client hopes for.
  Phrase what_happens() const {
    const sim::RequestView* request = cluster_.request(answer_.question.request);
    const std::string tick = tick_text(now());
    if (request == nullptr || request->outcome == sim::Outcome::kOk)
      return phrase("it happens at tick {1}", tick);
    if (request->outcome == sim::Outcome::kDropped)
      return phrase("the node drops r{1}: that answer comes at tick {2}", request->id, tick);
    return phrase("the answer is a refusal ({1}): it comes at tick {2}", request->reason, tick);
  }

  // Returns an empty phrase if no election was won on the way, or if that was the question.
  Phrase new_leader() const {
    const sim::ClusterView& view = cluster_.nodes_view();
    const Asks asks = answer_.question.asks;
    if (asks == Asks::kNoLeader || asks == Asks::kNotLeader || view.leader == raft::kNoNode)
      return {};
    const bool had_one = first_leader_ != raft::kNoNode;
    if (had_one && view.led_term() <= first_term_) return {};
    const bool has_committed_it = asks == Asks::kNotCommitted &&
                                  view.node(view.leader)->commit >= answer_.question.entry.index;
    if (had_one && view.leader != first_leader_ && has_committed_it)
      return phrase("another leader does the work: {1}, in term {2}", view.leader, view.led_term());
    return phrase("before that, {1} is elected in term {2}", view.leader, view.led_term());
  }

  // True if the request that was asked about is a read, and no order of the requests explains it.
  bool is_answer_wrong() const {
    const sim::RequestView* request = cluster_.request(answer_.question.request);
    if (request == nullptr || !sim::is_read(request->request.operation)) return false;
    check::HistoryWatch watch(held_at_boot_);
    watch.follow(cluster_.view().requests, cluster_.position().events,
                 check::kLinearizabilitySteps);
    return std::any_of(watch.unexplained().begin(), watch.unexplained().end(),
                       [&](const check::Unexplained& one) {
                         return one.request == request->id && one.holds_at(watch.upto());
                       });
  }

  Phrase summary() const {
    Phrase list = deeds_.empty() ? phrase("only wait") : deeds_.front();
    for (std::size_t i = 1; i < deeds_.size(); ++i) {
      list = i + 1 < deeds_.size() ? phrase("{1}, {2}", list, deeds_[i])
                                   : phrase("{1}, and then {2}", list, deeds_[i]);
    }
    Phrase way = sentence(phrase("{1} if you {2}", what_happens(), list));
    if (is_answer_wrong())
      way = phrase("{1} {2}", way, sentence(phrase("that answer violates linearizability")));
    const Phrase leader = new_leader();
    return leader.empty() ? way : phrase("{1} {2}", way, sentence(leader));
  }

  sim::Cluster cluster_;
  const std::vector<check::Operation>& held_at_boot_;
  const Answer& answer_;
  std::function<bool()> goes_on_;
  std::uint64_t most_events_;
  bool cancelled_ = false;
  sim::Position began_;
  sim::Instant noted_;  // steps_ lead up to here
  NodeId first_leader_;
  raft::Term first_term_;
  std::uint64_t timeout_ = 1;  // the longest election timeout, in ticks
  std::uint64_t elections_ = 0;
  raft::Term promoted_in_, written_in_;
  std::vector<scenario::Statement> steps_;
  std::vector<Phrase> deeds_;
  Phrase last_deed_;
  std::string repeats_;  // the ticks at which it was repeated
};

std::optional<Found> search(const session::Session& session, const Answer& answer,
                            const session::Progress& progress) {
  const sim::ClusterView view = session.cluster().view();
  const std::vector<Repair> repairs = repairs_for(view, answer.question.asks == Asks::kNotAnswered);
  const std::vector<Plan> steered = steered_plans(view, answer.question, repairs);
  const std::uint64_t most = 4 + steered.size() + repairs.size() + view.nodes.size();
  std::uint64_t tried = 0;
  bool cancelled = false;
  std::optional<Found> best;
  Plan best_plan;
  const auto goes_on = [&] {
    cancelled = cancelled || (progress && !progress(1000 * tried / most));
    return !cancelled;
  };
  const auto attempt = [&](const Plan& plan, sim::Duration longest) {
    if (!goes_on()) return;
    std::optional<Found> found =
        Try(session, answer, goes_on).run(plan, best ? best->length : longest);
    ++tried;
    if (!found) return;
    best = std::move(found);
    best_plan = plan;
  };
  // No way with a deed can be shorter than this one.
  attempt({}, kLengthOfDeed);
  if (best) return best;
  // Tries the plan, and leaves out each repair that does not make the way shorter.
  const auto attempt_and_trim = [&](const Plan& plan) {
    attempt(plan, kAnyLength);
    for (std::size_t i = best_plan.repairs.size(); i-- > 0;) {
      Plan fewer = best_plan;
      fewer.repairs.erase(fewer.repairs.begin() + static_cast<std::ptrdiff_t>(i));
      attempt(fewer, kAnyLength);
    }
  };
  if (!repairs.empty()) attempt_and_trim({repairs});
  attempt({}, kAnyLength);
  for (auto plan = steered.begin(); !best && plan != steered.end(); ++plan) attempt_and_trim(*plan);
  return best;
}

WayOn way_of(std::optional<Found> found) {
  if (found) return std::move(found->way);
  return {{}, {}, phrase("The search gave up. There may still be a run in which it happens.")};
}

WayOn search_with_own_core(const session::Session& session, const Answer& answer,
                           const session::Progress& progress) {
  if (!session::program_of(session)->may_run()) {
    return {{},
            {},
            phrase("A recording starts no program. To search for such a run, give the command of "
                   "your core.")};
  }
  const Result<OwnSearch> copy = OwnSearch::of(session, progress);
  if (!copy) return way_of(std::nullopt);
  std::optional<Found> found = search(copy->session(), answer, progress);
  // A node that does not repeat itself restarts, so what was found is a way of another program.
  const own::Step* failed = copy->failure();
  if (failed == nullptr || (found && !failed->not_repeated)) return way_of(std::move(found));
  if (failed->not_repeated)
    return {{},
            {},
            phrase("Your core no longer gives the answers of this run, so no search is possible. "
                   "If you have changed it, play the run again ({1}).",
                   failed->failure)};
  return {{},
          {},
          phrase("The search stopped, because your core failed at {1}: {2}", failed->node,
                 failed->failure)};
}

}  // namespace

WayOn find_way_on(const session::Session& session, const Answer& answer,
                  const session::Progress& progress) {
  if (!asks_for_missing_thing(answer.question)) return {};
  if (!answer.holds) return {true, {}, {}};
  if (!answer.goal) return {};
  if (answer.never) return {false, {}, {}};
  if (session::program_of(session)) return search_with_own_core(session, answer, progress);
  return way_of(search(session, answer, progress));
}

WayOn way_on_in_trace(const Answer& answer) {
  if (!asks_for_missing_thing(answer.question) || !answer.reported) return {};
  if (!answer.holds) return {true, {}, {}};
  return {{}, {}, phrase("A trace cannot go on, so there is no search for such a run.")};
}

Status play(session::Session& session, const WayOn& way) {
  RAFT_TRY(session.fork());
  for (const scenario::Statement& step : way.steps) RAFT_TRY(session.execute(step));
  return ok();
}

}  // namespace why
