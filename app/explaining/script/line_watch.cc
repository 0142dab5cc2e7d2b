#include "app/explaining/script/line_watch.h"

#include <algorithm>
#include <string>
#include <variant>

#include "app/explaining/why/question.h"
#include "app/simulation/analysis/changes.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/teller/deeds.h"
#include "app/simulation/teller/labels.h"
#include "app/simulation/teller/requests.h"
#include "app/support/words/error.h"

namespace script {

using words::phrase;
using words::Phrase;

namespace {

using scenario::is_statement_of;

Phrase requests_result(const Line& line, const sim::Cluster& cluster) {
  Phrase all;
  for (const std::uint64_t id : line.requests) {
    const Phrase one = words::result_label(*cluster.request(id));
    all = all.empty() ? one : phrase("{1}, {2}", all, one);
  }
  return all;
}

std::string index_and_term(const raft::Entry& entry) {
  return why::print(analysis::EntryId{entry.index, entry.term});
}

// A write that its client sends again is not lost. Only its entry is.
Phrase loss_result(const raft::Entry& entry, const sim::Cluster& cluster) {
  const Phrase label = words::whole_or(words::entry_label(entry), {});
  if (!label.empty() && analysis::is_lost_for_good(cluster.view().requests, entry))
    return phrase("{1} is lost", label);
  return phrase("{1} is removed", index_and_term(entry));
}

Phrase change_result(const analysis::BiggestChange& change, const sim::Cluster& cluster) {
  using enum analysis::BiggestChange::Kind;
  constexpr std::size_t kMostNames = 2;
  const bool one = change.nodes.size() == 1;
  const Phrase who = change.nodes.size() <= kMostNames ? Phrase::as_is(words::names(change.nodes))
                                                       : phrase("{1} nodes", change.nodes.size());
  const std::uint64_t number = change.number;
  const auto does = [&](const words::Deed& deed) {
    return phrase("{1} {2}", who, one ? deed.one : deed.many);
  };
  switch (change.kind) {
    case kNothing:
      break;
    case kAnswer:
      return words::result_label(*cluster.request(number));
    case kStores:
      return phrase("{1}: stored {2}", who, number);
    case kApplies:
      return phrase("{1}: applied {2}", who, number);
    case kNodeTerm:
      return phrase("{1}: term {2}", who, number);
    case kVotes:
      return phrase("{1}: vote for {2}", who, raft::NodeId{number});
    case kAppends:
      return phrase("{1}: entry {2}", who, index_and_term(*change.entry));
    case kLearns:
      return phrase("{1}: commit {2}", who, number);
    case kTerm:
      return phrase("term {1}", number);
    case kCandidate:
      return one ? phrase("{1} campaigns", who) : phrase("{1} campaign", who);
    case kCommit:
      return phrase("commit {1}", number);
    case kCompacts:
      return one ? phrase("{1} compacts", who) : phrase("{1} compact", who);
    case kSnapshot:
      return phrase("snapshot to {1}", who);
    case kStepsDown:
      return does(words::deed::steps_down());
    case kLeads:
      return phrase("{1} leads", who);
    case kLost:
      return loss_result(*change.entry, cluster);
    case kUp:
      return one ? phrase("{1} is up", who) : phrase("{1} are up", who);
    case kPaused:
      return does(words::deed::is_paused());
    case kDown:
      return one ? phrase("{1} is down", who) : phrase("{1} are down", who);
    case kHalted:
      return does(words::deed::halts());
  }
  return {};
}

// Says what is so, with the value early enough for a narrow column.
Phrase part_result(const explain::LinePart& part, const sim::ClusterView& view) {
  using namespace scenario;
  const AnyPredicate& what = part.predicate.what;
  if (const auto* asked = std::get_if<ResultIs>(&what);
      asked && asked->request <= view.requests.size())
    return words::result_label(view.requests[asked->request - 1]);
  if (const auto* role = std::get_if<RoleIs>(&what); role && view.node(role->node))
    return analysis::is_up(*view.node(role->node)) ? phrase("{1}: {2}", role->node, part.actual)
                                                   : part.found;
  if (const auto* is = std::get_if<NumberIs>(&what); is && view.node(is->node)) {
    if (is->number == Number::kTerm) return phrase("{1}: term {2}", is->node, part.actual);
    if (is->number == Number::kCommit) return phrase("{1}: commit {2}", is->node, part.actual);
    if (is->number == Number::kApplied) return phrase("{1}: applied {2}", is->node, part.actual);
  }
  if (std::holds_alternative<LeaderIs>(what) || std::holds_alternative<NoLeader>(what)) {
    const auto leaders = std::count_if(view.nodes.begin(), view.nodes.end(), analysis::leads);
    if (leaders == 0) return phrase("no leader");
    return leaders == 1 ? phrase("{1} leads", view.leader) : part.found;
  }
  const bool ends_with_value = part.found.arguments() == std::vector{part.subject, part.actual};
  if (!ends_with_value || std::holds_alternative<ValueIs>(what)) return part.found;
  return phrase("{1} ({2})", part.actual, part.subject);
}

// Names what an `until` has waited for. `converged` is about everything, so it gives no words.
Phrase goal_result(const scenario::Statement& until, const sim::ClusterView& view) {
  if (!until.unresolved.empty()) return phrase("holds");
  for (const explain::LinePart& part : explain::parts_of(until, view)) {
    if (part.holds && !std::holds_alternative<scenario::Converged>(part.predicate.what))
      return part_result(part, view);
  }
  return {};
}

bool has_cut_off_leader(const sim::Cluster& cluster) {
  const sim::ClusterView view = cluster.view();
  const sim::NodeView* leader = view.node(view.leader);
  return leader != nullptr && analysis::is_up(*leader) && analysis::is_cut_off(view, *leader);
}

}  // namespace

Line begun_line(const sim::Cluster& cluster) {
  return {LineState::kRunning, cluster.position(), cluster.position(), {}, cluster.request_count()};
}

void end_line(Line& line, const scenario::Statement& statement, const sim::Cluster& cluster) {
  const bool checks = !is_statement_of<sim::Command, scenario::Tick, scenario::Step, scenario::Say,
                                       scenario::Bookmark>(statement);
  line.state = checks ? LineState::kHeld : LineState::kDone;
  line.to = cluster.position();
  if (std::get_if<sim::Request>(std::get_if<sim::Command>(&statement.what)) == nullptr) return;
  for (std::uint64_t id = line.requests_before; id < cluster.request_count();)
    line.requests.push_back(++id);
}

LineWatch::LineWatch(const sim::Cluster& cluster, const scenario::Statement* coming)
    : changes_(cluster.nodes_view()) {
  const auto* command = coming == nullptr ? nullptr : std::get_if<sim::Command>(&coming->what);
  if (coming == nullptr ||
      (command != nullptr && analysis::intent_of(*command) == analysis::Intent::kCut))
    leader_was_cut_off_ = has_cut_off_leader(cluster);
}

Phrase LineWatch::result_of_command(const sim::Command& command,
                                    const sim::Cluster& cluster) const {
  using enum analysis::BiggestChange::Kind;
  if (analysis::intent_of(command) == analysis::Intent::kCut) {
    if (leader_was_cut_off_ || !has_cut_off_leader(cluster)) return {};
    return phrase("{1}: no majority", cluster.nodes_view().leader);
  }
  const analysis::BiggestChange change = changes_.biggest(cluster.nodes_view());
  if (sim::is_one_of<sim::Campaign>(command) && change.kind == kCandidate &&
      change.nodes.size() == 1) {
    const bool pre_vote =
        cluster.nodes_view().node(change.nodes.front())->role == sim::RoleName::kPreCandidate;
    return words::deed::asks_for_votes(pre_vote, {}).one;
  }
  // A change of members that is refused still appends a no-op.
  const bool asks_raft =
      sim::is_one_of<sim::Campaign, sim::Transfer, sim::ForgetLeader, sim::Change, sim::Compact>(
          command);
  if (asks_raft && changes_.saw_refusal() && change.kind <= kAppends) return phrase("refused");
  if (sim::is_one_of<sim::Crash>(command) &&
      std::get<sim::Crash>(command).at != sim::CrashPoint::kNow && change.kind == kNothing)
    return phrase("trap is set");
  return change_result(change, cluster);
}

Phrase LineWatch::result(const Line& line, const scenario::Statement& statement,
                         const sim::Cluster& cluster, const Violations& violations) const {
  for (const check::Violation& violation : violations) {
    if (violation.event > line.from->events) return explain::failure_of(violation).brief;
  }
  if (const auto* command = std::get_if<sim::Command>(&statement.what))
    return result_of_command(*command, cluster);
  if (is_statement_of<scenario::Never>(statement)) return phrase("never true");
  if (is_statement_of<scenario::Until>(statement)) {
    if (line.from == line.to) return phrase("at once");
    if (Phrase goal = goal_result(statement, cluster.view()); !goal.empty()) return goal;
  }
  if (Phrase change = change_result(changes_.biggest(cluster.nodes_view()), cluster);
      !change.empty())
    return change;
  return line.state == LineState::kHeld ? phrase("holds") : Phrase();
}

Phrase result_of_failure(const scenario::Statement& statement,
                         const std::vector<explain::LinePart>& parts, session::Session& session,
                         const Error& error) {
  if (const explain::LinePart* part = explain::first_to_blame(parts))
    return part_result(*part, session.view());
  if (Phrase brief = words::brief_of(error); !brief.empty()) return brief;
  if (is_statement_of<sim::Command>(statement))
    return phrase("not possible: {1}", words::sentence_of(error));
  const Violations& violations = session.violations();
  if (is_statement_of<scenario::ExpectLinearizable>(statement)) return phrase("not linearizable");
  if (!is_statement_of<scenario::ExpectNoViolations, scenario::ExpectViolation>(statement))
    return phrase("fails: {1}", words::sentence_of(error));
  return violations.empty() ? phrase("no violation")
                            : explain::failure_of(violations.front()).brief;
}

void OpenRequests::add(std::vector<Line>& lines, std::size_t place, const sim::Cluster& cluster) {
  if (lines[place].requests.empty() || lines[place].requests.back() > cluster.request_count())
    return;
  lines[place].result = requests_result(lines[place], cluster);
  places_.push_back(place);
}

void OpenRequests::update(std::vector<Line>& lines, const sim::Cluster& cluster) {
  const auto is_pending = [&cluster](std::uint64_t id) {
    return cluster.request(id)->outcome == sim::Outcome::kPending;
  };
  std::erase_if(places_, [&](std::size_t place) {
    Line& line = lines[place];
    if (std::all_of(line.requests.begin(), line.requests.end(), is_pending)) return false;
    line.result = requests_result(line, cluster);
    return std::none_of(line.requests.begin(), line.requests.end(), is_pending);
  });
}

}  // namespace script
