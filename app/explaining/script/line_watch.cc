#include "app/explaining/script/line_watch.h"

#include <algorithm>
#include <functional>
#include <string>
#include <variant>

#include "app/explaining/why/question.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/idle_commands.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/decisions/follow.h"
#include "app/simulation/scenario/node_number.h"
#include "app/simulation/teller/deeds.h"
#include "app/simulation/teller/labels.h"
#include "app/simulation/teller/requests.h"
#include "app/support/words/error.h"
#include "kv/command.h"

namespace script {

using words::phrase;
using words::Phrase;

namespace {

using decisions::ValueKind;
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

bool is_write_of_user(const raft::EntryPtr& entry) {
  if (!entry || entry->type != raft::EntryType::kNormal || entry->data.empty()) return false;
  const auto command = kv::decode(entry->data);
  return command && !kv::is_read(command->op) && command->client != 0 &&
         command->client < sim::kFirstWorkloadClient;
}

// A write that its client sends again is not lost. Only its entry is.
Phrase loss_result(const raft::Entry& entry, const sim::Requests& requests) {
  const Phrase label = words::whole_or(words::entry_label(entry), {});
  for (const sim::RequestView& request : requests) {
    const bool is_over =
        request.outcome == sim::Outcome::kRefused ||
        (request.request.via != raft::kNoNode && request.outcome != sim::Outcome::kOk);
    if (is_over && !label.empty() && decisions::is_entry_of(entry, request))
      return phrase("{1} is lost", label);
  }
  return phrase("{1} is removed", index_and_term(entry));
}

// A role, a vote and the end of a log are other ones in each term.
constexpr std::uint64_t kPerTerm = std::uint64_t{1} << 32U;

std::uint64_t number_of(const sim::NodeView& node, ValueKind kind) {
  using enum ValueKind;
  if (kind == kRunning) return static_cast<std::uint64_t>(node.state);
  if (kind == kRole) return node.term.value * kPerTerm + static_cast<std::uint64_t>(node.role);
  if (kind == kVote) return node.term.value * kPerTerm + node.vote.value;
  if (kind == kLog)
    return analysis::term_in_log(node, node.last).value * kPerTerm + node.last.value;
  if (kind == kFirst) return node.first.value;
  if (kind == kCommit) return node.commit.value;
  if (kind == kTerm) return node.term.value;
  return kind == kApplied ? node.applied.value : node.durable.value;
}

// Some nodes that have changed alike, and their new value.
struct Changed {
  std::vector<raft::NodeId> nodes;
  std::uint64_t now = 0;

  explicit operator bool() const { return !nodes.empty(); }
  Phrase who() const {
    return nodes.size() <= 2 ? Phrase::as_is(words::names(nodes))
                             : phrase("{1} nodes", nodes.size());
  }
  Phrase does(const words::Deed& deed) const {
    return phrase("{1} {2}", who(), nodes.size() == 1 ? deed.one : deed.many);
  }
};

Phrase state_result(const Changed& changed) {
  const bool one = changed.nodes.size() == 1;
  const auto state = static_cast<sim::NodeState>(changed.now);
  if (state == sim::NodeState::kUp)
    return one ? phrase("{1} is up", changed.who()) : phrase("{1} are up", changed.who());
  if (state == sim::NodeState::kDown)
    return one ? phrase("{1} is down", changed.who()) : phrase("{1} are down", changed.who());
  return changed.does(state == sim::NodeState::kPaused ? words::deed::is_paused()
                                                       : words::deed::halts());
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
    const auto left = number_of(view, is->own()), right = compared_number(view, *is);
    if (is->other && left && right)
      return Phrase::as_is(std::to_string(*left) +
                           (left < right   ? " < "
                            : left > right ? " > "
                                           : " = ") +
                           std::to_string(*right));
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
    : term_(cluster.nodes_view().term),
      committed_(analysis::committed_index(cluster.nodes_view())) {
  using enum ValueKind;
  for (const sim::NodeView& node : cluster.nodes_view().nodes) {
    for (const ValueKind kind :
         {kRunning, kRole, kVote, kLog, kFirst, kCommit, kTerm, kApplied, kStored})
      before_[{node.id, kind}] = number_of(node, kind);
  }
  for (const analysis::OpenEntry& open : analysis::open_entries(cluster.nodes_view())) {
    if (is_write_of_user(open.entry)) open_.push_back(open.entry);
  }
  const auto* command = coming == nullptr ? nullptr : std::get_if<sim::Command>(&coming->what);
  if (coming == nullptr ||
      (command != nullptr && analysis::intent_of(*command) == analysis::Intent::kCut))
    leader_was_cut_off_ = has_cut_off_leader(cluster);
}

void LineWatch::see(const decisions::Segment& of_event) {
  for (const decisions::Decision& one : of_event.decisions) {
    const bool writes_log = one.write_of(ValueKind::kLog) && !one.write_of(ValueKind::kRunning);
    if (writes_log && one.seen.role == raft::Role::kLeader)
      std::copy_if(one.entries.begin(), one.entries.end(), std::back_inserter(open_),
                   is_write_of_user);
    if (writes_log && one.write_of(ValueKind::kFirst)) replaced_logs_.insert(one.who.node);
    if (one.write_of(ValueKind::kAnswer)) answered_ = one.request;
    const decisions::Outcome outcome = one.effect().outcome;
    saw_refusal_ = saw_refusal_ || outcome == decisions::Outcome::kRefuses;
  }
}

Phrase LineWatch::lost_write(const sim::Cluster& cluster) const {
  const sim::ClusterView& now = cluster.nodes_view();
  const raft::Term newest = analysis::committed_term(now, analysis::committed_index(now));
  for (const raft::EntryPtr& entry : open_) {
    if (newest <= entry->term || analysis::committed_term(now, entry->index) == entry->term)
      continue;
    const analysis::Holders holders = analysis::holders_of(now, {entry->index, entry->term});
    if (holders.all.empty() && holders.not_known.empty())
      return loss_result(*entry, cluster.view().requests);
  }
  return {};
}

Phrase LineWatch::change(const sim::Cluster& cluster) const {
  using enum ValueKind;
  using Node = const sim::NodeView&;
  const sim::ClusterView& view = cluster.nodes_view();
  // Of the nodes that fit and whose value has risen, it returns those with the highest value.
  const auto changed = [&](ValueKind kind, const std::function<bool(Node)>& fits = {}) {
    Changed found;
    for (Node node : view.nodes) {
      const auto before = before_.find({node.id, kind});
      if (before == before_.end() || (fits && !fits(node))) continue;
      const std::uint64_t now = number_of(node, kind);
      const bool is_news =
          kind == kRunning || kind == kRole ? now != before->second : now > before->second;
      const std::uint64_t rank = kind == kRole || kind == kFirst ? 0 : now;
      if (!is_news || (found && rank < found.now)) continue;
      if (rank > found.now) found = {{}, rank};
      found.nodes.push_back(node.id);
    }
    return found;
  };
  const auto has_led = [this](Node node) {
    return !analysis::leads(node) && before_.at({node.id, kRole}) % kPerTerm ==
                                         static_cast<std::uint64_t>(sim::RoleName::kLeader);
  };
  if (const Changed c = changed(kRunning)) return state_result(c);
  if (Phrase lost = lost_write(cluster); !lost.empty()) return lost;
  if (const Changed c = changed(kRole, [&](Node n) { return n.id == view.leader; }))
    return phrase("{1} leads", c.who());
  if (const Changed c = changed(kRole, has_led)) return c.does(words::deed::steps_down());
  if (const Changed c = changed(kFirst, [this](Node n) { return replaced_logs_.contains(n.id); }))
    return phrase("snapshot to {1}", c.who());
  if (const Changed c = changed(kFirst))
    return c.nodes.size() == 1 ? phrase("{1} compacts", c.who()) : phrase("{1} compact", c.who());
  if (const raft::Index index = analysis::committed_index(view); index > committed_)
    return phrase("commit {1}", index);
  if (const Changed c = changed(kRole, analysis::is_candidate))
    return c.nodes.size() == 1 ? phrase("{1} campaigns", c.who()) : phrase("{1} campaign", c.who());
  if (view.term > term_) return phrase("term {1}", view.term);
  if (const Changed c = changed(kCommit)) return phrase("{1}: commit {2}", c.who(), c.now);
  if (const Changed c = changed(kLog, [](Node n) { return n.first <= n.last; }))
    return phrase("{1}: entry {2}", c.who(),
                  why::print(analysis::EntryId{{c.now % kPerTerm}, {c.now / kPerTerm}}));
  if (const Changed c = changed(kVote, [](Node n) { return n.vote != raft::kNoNode; }))
    return phrase("{1}: vote for {2}", c.who(), raft::NodeId{c.now % kPerTerm});
  if (const Changed c = changed(kTerm)) return phrase("{1}: term {2}", c.who(), c.now);
  if (const Changed c = changed(kApplied)) return phrase("{1}: applied {2}", c.who(), c.now);
  if (const Changed c = changed(kStored, [](Node n) { return !n.disk_lies; }))
    return phrase("{1}: stored {2}", c.who(), c.now);
  return answered_ != 0 ? words::result_label(*cluster.request(answered_)) : Phrase();
}

Phrase LineWatch::result_of_command(const sim::Command& command,
                                    const sim::Cluster& cluster) const {
  if (analysis::intent_of(command) == analysis::Intent::kCut) {
    if (leader_was_cut_off_ || !has_cut_off_leader(cluster)) return {};
    return phrase("{1}: no majority", cluster.nodes_view().leader);
  }
  // A change of members that is refused still appends a no-op.
  if (saw_refusal_ &&
      sim::is_one_of<sim::Campaign, sim::Transfer, sim::ForgetLeader, sim::Change, sim::Compact>(
          command))
    return phrase("refused");
  if (const auto* campaign = std::get_if<sim::Campaign>(&command)) {
    const sim::NodeView& node = *cluster.nodes_view().node(campaign->node);
    if (analysis::is_candidate(node) &&
        number_of(node, ValueKind::kRole) != before_.at({node.id, ValueKind::kRole}))
      return words::deed::asks_for_votes(node.role == sim::RoleName::kPreCandidate, {}).one;
  }
  const auto* crash = std::get_if<sim::Crash>(&command);
  const Phrase changed = change(cluster);
  return changed.empty() && crash != nullptr && crash->at != sim::CrashPoint::kNow
             ? phrase("trap is set")
             : changed;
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
  if (Phrase changed = change(cluster); !changed.empty()) return changed;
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
