#include "app/addons/own_raft/trace_run/trace_run.h"

#include <algorithm>

#include "app/addons/own_raft/readers/trace_runs.h"
#include "app/addons/own_raft/trace_checks/trace_differences.h"
#include "app/addons/own_raft/trace_run/trace_facts.h"
#include "app/addons/own_raft/trace_run/trace_words.h"
#include "app/explaining/explain/violation_lines.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/decisions/recorder.h"
#include "app/simulation/session/milestones.h"
#include "app/support/files/text_file.h"

namespace explain {
namespace {

using check::TraceRecord;
using sim::FactKind;

// The number of evenly spaced copies of the state. A seek replays from the nearest copy.
constexpr std::size_t kCheckpoints = 16;

// The state after so many lines.
struct Checkpoint {
  std::size_t done = 0;
  TraceNodes nodes;
  sim::CommittedTerms committed;
  std::map<std::uint64_t, std::size_t> flying;
};

// True if in this line the node starts an election, or gives up its lead without a newer term.
bool is_alarm(const TraceNode& before, const TraceRecord& record) {
  if (!record.role) return false;
  const raft::Role role = core_role(*record.role);
  const bool led = before.role == sim::RoleName::kLeader, rises = record.term > before.term;
  if (role == raft::Role::kFollower) return led && !rises;
  if (role == raft::Role::kLeader) return !led && rises;
  return rises || record.known == FactKind::kRole;
}

}  // namespace

struct TraceRun::State {
  std::string name;
  std::vector<TraceRecord> records;
  std::vector<std::uint64_t> causes;                   // each record's cause, as a fact id, or 0
  std::vector<session::Milestone> milestones, passed;  // `passed` has only those up to `now`
  check::TraceReport report;
  std::vector<check::Difference> differences;
  std::size_t every = 1;  // lines between checkpoints
  std::vector<Checkpoint> checkpoints;
  // The highest commit index so far, by the number of lines after which it has risen.
  std::map<std::size_t, raft::Index> commits{{0, {}}};
  bool reports_crashes = false;                   // a tester or a simulator has written the trace
  bool vote_replies_arrive = false;               // the trace has receive lines for vote replies
  std::map<std::uint64_t, std::size_t> arrivals;  // message id -> its receive or drop record
  std::map<std::uint64_t, std::size_t> sends;     // message id -> its send record
  std::map<std::size_t, const check::TraceCuts*> cuts;  // by the record that states them
  std::optional<std::uint64_t> first_server;
  decisions::Record decided;     // filled when it is first read
  std::vector<LineLinks> links;  // found when they are first needed

  std::size_t done = 0;
  sim::Instant now;
  TraceNodes nodes;
  sim::CommittedTerms committed;
  std::map<std::uint64_t, std::size_t> flying;  // message id -> its send record
  std::optional<Checkpoint> recent;  // shortly before the last seek back, since steps back repeat
  std::deque<sim::Fact> facts;
  std::optional<sim::ClusterView> view;
  std::map<std::uint64_t, raft::Message> contents;  // the view's messages, rebuilt from records
  std::map<std::uint64_t, Forecast> forecasts;      // cached by message id
  std::map<std::uint64_t, sim::Fact> old_facts;     // those that fact() was asked for
  std::optional<std::pair<std::uint64_t, MessageKnowledge>> knowledge;  // cached, with its message

  sim::Fact fact_of(std::size_t place) const { return fact_of_line(records, place, causes[place]); }
  TraceNodes nodes_after(std::size_t lines) const;
  decisions::Segment decisions_of(decisions::Span lines) const;
  void find_links();
  void find_milestones();
  void add_actions_of_tester();
  Knowledge known_before(std::size_t place, raft::NodeId id) const;
  void name_facts();
  void apply(std::size_t place);
  void keep_facts();
  std::uint64_t votes_arrived(raft::NodeId leader) const;
  void build_view();
};

// Links each record to its cause. The trace uses its own ids, while our ids are record numbers. A
// receive or drop record without a cause is linked to the send record with the same message number.
void TraceRun::State::find_links() {
  std::map<std::uint64_t, std::size_t> told;
  for (std::size_t i = 0; i < records.size(); ++i) {
    const TraceRecord& record = records[i];
    reports_crashes =
        reports_crashes || record.of_tester || record.event || record.known == FactKind::kCrash;
    if (record.cuts) cuts.emplace(i, &*record.cuts);
    if (record.known == FactKind::kReceive && record.type == "vote-reply") {
      vote_replies_arrive = true;
    }
    if (record.id) told.try_emplace(*record.id, i);
    std::uint64_t cause = 0;
    if (record.cause) {
      const auto found = told.find(*record.cause);
      if (found != told.end() && found->second < i) cause = found->second + 1;
    }
    if (record.message && record.known) {
      if (record.known == FactKind::kSend) sends.try_emplace(*record.message, i);
      if (record.known == FactKind::kReceive || record.known == FactKind::kDrop) {
        const auto send = sends.find(*record.message);
        if (send != sends.end()) {
          if (cause == 0) cause = send->second + 1;
          arrivals.try_emplace(*record.message, i);
        }
      }
    }
    causes.push_back(cause);
  }
}

TraceNodes TraceRun::State::nodes_after(std::size_t lines) const {
  const Checkpoint& from = checkpoints.at(lines / every);
  TraceNodes known = from.nodes;
  for (std::size_t i = from.done; i < lines; ++i) {
    if (records[i].node != raft::kNoNode) known[records[i].node].take(records[i]);
  }
  return known;
}

decisions::Segment TraceRun::State::decisions_of(decisions::Span lines) const {
  decisions::Segment all;
  decisions::Recorder recorder;
  const std::uint64_t first = std::max<std::uint64_t>(lines.low, 1);
  TraceNodes known = nodes_after(static_cast<std::size_t>(first - 1));
  const auto whole_fact = [&](std::size_t place) {
    const auto& message = records[place].message;
    const auto send = message ? sends.find(*message) : sends.end();
    return fact_for_record(records, place, causes[place],
                           send != sends.end() ? send->second : place, known[records[place].node]);
  };
  for (std::uint64_t line = first; line <= lines.high; ++line) {
    const auto place = static_cast<std::size_t>(line - 1);
    const TraceRecord& record = records[place];
    TraceNode& node = known[record.node];
    const raft::Term term_before = node.term;
    if (record.node != raft::kNoNode) node.take(record);
    if (!record.known || (record.known == FactKind::kRole && !record.role)) continue;
    const sim::Fact fact = whole_fact(place);
    // A trace does not say which request a client sends.
    if (fact.kind == FactKind::kSend && fact.from.client != 0) continue;
    recorder.begin();
    // A message and its effect are lines of their own.
    if (const auto cause = static_cast<std::size_t>(fact.cause);
        cause != 0 && records[cause - 1].known == FactKind::kReceive)
      recorder.note_arrival(whole_fact(cause - 1));
    // A trace may have no lines of kind "term".
    if (node.term > term_before && fact.kind != FactKind::kTerm && fact.kind != FactKind::kStart &&
        fact.kind != FactKind::kRestart) {
      sim::Fact risen = fact;
      risen.kind = FactKind::kTerm;
      risen.entries.clear();
      recorder.on_fact(risen);
    }
    recorder.on_fact(fact);
    recorder.end({fact.at, line}, nullptr);
    all.append(recorder.event());
  }
  return all;
}

void TraceRun::State::find_milestones() {
  session::MilestoneFinder finder;
  raft::Term highest;
  std::map<raft::NodeId, raft::Role> roles;
  for (std::size_t i = 0; i < records.size(); ++i) {
    sim::Fact fact = fact_of(i);
    if (!records[i].known || fact.node.value == 0) continue;
    // A trace may have no lines of kind "term", so any line with a higher term starts that term.
    if (fact.term > highest && fact.kind != FactKind::kTerm) {
      sim::Fact risen = fact;
      risen.kind = FactKind::kTerm;
      finder.see(risen);
    }
    highest = std::max(highest, fact.term);
    if (fact.kind == FactKind::kRole && !records[i].role) continue;
    // Few traces repeat the role in every line. Keep the last known role, because it is needed to
    // find the milestone of a leader's first commit.
    raft::Role& role = roles[fact.node];
    if (records[i].role) role = fact.role;
    fact.role = role;
    finder.see(fact);
    if (!decisions::shown_by(fact).refuses) continue;
    decisions::Recorder recorder;
    recorder.on_fact(fact);
    recorder.end({fact.at, i + 1}, nullptr);
    finder.see_refusals(recorder.event());
  }
  for (const check::Violation& violation : report.violations) finder.see(violation);
  milestones = finder.list();
  add_actions_of_tester();
}

void TraceRun::State::add_actions_of_tester() {
  using session::MilestoneKind;
  const auto of_servers = static_cast<std::ptrdiff_t>(milestones.size());
  std::set<check::TraceCuts::value_type> cut;
  for (std::size_t i = 0; i < records.size(); ++i) {
    const TraceRecord& record = records[i];
    if (!record.of_tester) continue;
    MilestoneKind kind = record.bookmark ? MilestoneKind::kBookmark : MilestoneKind::kWrite;
    if (const auto& now_cut = record.cuts) {
      const bool more = std::any_of(now_cut->begin(), now_cut->end(),
                                    [&cut](const auto& link) { return !cut.contains(link); });
      kind = more ? MilestoneKind::kCut : MilestoneKind::kHeal;
      cut = {now_cut->begin(), now_cut->end()};
    }
    milestones.push_back({kind, {record.at, i + 1}, {}, {}, record.reason});
    if (kind == MilestoneKind::kHeal && !cut.empty())
      milestones.back().repair = analysis::Repair::kRestoredSome;
  }
  std::inplace_merge(milestones.begin(), milestones.begin() + of_servers, milestones.end(),
                     [](const auto& a, const auto& b) { return session::is_before(a.at, b.at); });
}

Knowledge TraceRun::State::known_before(std::size_t place, raft::NodeId id) const {
  const std::size_t checkpoint = place / every;
  TraceNode node = checkpoints[checkpoint].nodes.at(id);
  for (std::size_t i = checkpoint * every; i < place; ++i) {
    if (records[i].node == id) node.take(records[i]);
  }
  return node.knowledge(id);
}

void TraceRun::State::name_facts() {
  std::map<std::uint64_t, std::uint64_t> ours;
  for (std::size_t i = 0; i < records.size(); ++i)
    ours.try_emplace(records[i].id.value_or(records[i].line), i + 1);
  const auto name_of = [&](check::FactNote& note) {
    const auto found = ours.find(note.id);
    note.id = found == ours.end() ? 0 : found->second;
  };
  ViolationLines lines(report.violations);
  for (const TraceRecord& record : records) lines.see(record);
  for (std::size_t i = 0; i < report.violations.size(); ++i) {
    check::Violation& violation = report.violations[i];
    name_of(violation.earlier);
    violation.event = lines.of(i).event;
    if (violation.later.id != 0) violation.later.id = violation.event;
  }
  std::stable_sort(report.violations.begin(), report.violations.end(),
                   [](const auto& a, const auto& b) { return a.event < b.event; });
}

void TraceRun::State::apply(std::size_t place) {
  const TraceRecord& record = records[place];
  now = std::max(now, record.at);
  if (record.node.value != 0) {
    TraceNode& node = nodes[record.node];
    node.last_line = place + 1;
    if (is_alarm(node, record)) node.last_alarm = place + 1;
    node.take(record);
    if (node.commit && *node.commit > commits.rbegin()->second.value)
      commits[place + 1] = {*node.commit};
    if (node.commit && !node.log.empty()) {
      committed.learn(node.log, {node.log.first()}, {std::min(*node.commit, node.log.last())});
    }
  }
  if (!record.message || !record.known) return;
  if (record.known == FactKind::kSend && arrivals.count(*record.message) > 0 &&
      arrivals.at(*record.message) > place)
    flying[*record.message] = place;
  if (record.known == FactKind::kReceive || record.known == FactKind::kDrop)
    flying.erase(*record.message);
}

// Updates `facts` to hold the latest facts up to the current position.
void TraceRun::State::keep_facts() {
  const std::size_t first = done > session::kFactWindow ? done - session::kFactWindow : 0;
  if (!facts.empty() && (facts.back().id < first + 1 || facts.front().id > done)) facts.clear();
  while (!facts.empty() && facts.back().id > done) facts.pop_back();
  while (!facts.empty() && facts.front().id < first + 1) facts.pop_front();
  if (!facts.empty() && facts.front().id > first + 1) {
    for (std::size_t i = static_cast<std::size_t>(facts.front().id) - 1; i-- > first;)
      facts.push_front(fact_of(i));
  }
  for (std::size_t i = facts.empty() ? first : static_cast<std::size_t>(facts.back().id); i < done;
       ++i)
    facts.push_back(fact_of(i));
}

// Counts the votes that have reached the leader. If the trace never reports that a vote reply was
// received, all granted votes count.
std::uint64_t TraceRun::State::votes_arrived(raft::NodeId leader) const {
  const TraceNode& elected = nodes.at(leader);
  std::uint64_t votes = 1;  // the leader's own vote
  if (!elected.has_term) return votes;
  for (const auto& [id, voter] : nodes) {
    const bool arrived = !vote_replies_arrive || elected.answered.contains(id);
    if (id != leader && arrived && voter.term == elected.term && voter.vote == leader) ++votes;
  }
  return votes;
}

void TraceRun::State::build_view() {
  contents.clear();
  forecasts.clear();
  sim::ClusterView out;
  out.position = {now, done};
  // A server that is killed prints nothing. So after an alarm, only a new line shows that it runs.
  std::uint64_t alarm = 0;
  for (const auto& [id, node] : nodes) alarm = std::max(alarm, node.last_alarm);
  for (auto& [id, node] : nodes) {
    out.nodes.push_back(node.view(id));
    sim::NodeView& made = out.nodes.back();
    made.committed = &committed;
    made.unknown.running = !reports_crashes && node.last_line < alarm;
    if (made.role == sim::RoleName::kLeader) made.votes_arrived = votes_arrived(id);
    const bool runs = made.state == sim::NodeState::kUp || made.state == sim::NodeState::kPaused;
    out.term = std::max(out.term, made.term);
    if (runs) out.commit = std::max(out.commit, made.commit);
    if (!runs || made.role != sim::RoleName::kLeader) continue;
    const sim::NodeView* before = out.node(out.leader);
    // If a term is unknown, the leader that was elected later counts.
    const bool newer = before == nullptr || (before->unknown.term || made.unknown.term
                                                 ? before->role_since < made.role_since
                                                 : before->term < made.term);
    if (newer) out.leader = id;
  }
  // `committed` remembers a commit only if the trace reports its entry.
  if (const raft::Index highest = std::prev(commits.upper_bound(done))->second;
      highest > committed.last())
    out.commit = highest;
  if (const auto later = cuts.lower_bound(done); later != cuts.begin()) {
    for (const auto& [from, to] : *std::prev(later)->second) {
      if (from == to || !nodes.contains(from) || !nodes.contains(to)) continue;
      out.links.push_back({{from, 0}, {to, 0}, true, false, {}});
    }
  }
  for (const auto& [message, place] : flying) {
    sim::Fact sent = fact_of(place);
    const TraceRecord& end = records[arrivals.at(message)];
    if (sent.to == sim::Endpoint{} && end.known == FactKind::kReceive) sent.to = {end.node, 0};
    sim::MessageView flight;
    flight.id = message;
    flight.type = sent.message_type;
    flight.from = sent.from;
    flight.to = sent.to;
    flight.term = sent.core.term;
    flight.sent = sent.at;
    flight.due = end.at;
    flight.cause = sent.id;
    flight.refusal = !sent.core.granted;
    flight.answer_unknown = analysis::is_reply_type(flight.type) && !sent.has_core;
    if (flight.answer_unknown) flight.text = "its answer is not told";
    if (end.known == FactKind::kDrop) flight.fate = sim::Fate::kLostOnWay;
    if (auto content = whole_request(records[place], sent))
      flight.message = &contents.insert_or_assign(message, *std::move(content)).first->second;
    out.messages.push_back(flight);
  }
  view = std::move(out);
}

Result<TraceRun> TraceRun::open(const std::string& path) {
  RAFT_TRY_ASSIGN(const std::string text, files::read_text_file(path, session::kMaxFileBytes));
  return read(text, path);
}

Result<TraceRun> TraceRun::read(std::string_view text, const std::string& name) {
  RAFT_TRY_ASSIGN(auto runs, check::read_traces({{name, std::string(text)}}));
  if (runs.empty()) return Error{Code::kCorruption, name + ": there is no line in this trace"};
  check::ToldRun& run = runs.back();
  auto state = std::make_unique<State>();
  state->name = name;
  state->report = check::check_trace(run.records, state->differences);
  state->records = std::move(run.records);
  state->first_server = check::first_server_of(state->records);
  auto& remarks = state->report.remarks;
  remarks.insert(remarks.begin(), run.remarks.begin(), run.remarks.end());
  if (runs.size() > 1) {
    remarks.insert(remarks.begin(), "this is the last of " + std::to_string(runs.size()) +
                                        " runs; raftarium view --run N shows another");
  }
  state->find_links();
  state->name_facts();
  state->find_milestones();
  // Show every node from the start, although nothing is known about it before its first line.
  for (const TraceRecord& record : state->records) {
    if (record.node.value != 0) state->nodes[record.node];
    for (const auto& end : {record.from, record.to}) {
      if (end && end->node.value != 0) state->nodes[end->node];
    }
  }
  const std::size_t lines = state->records.size();
  state->every = std::max<std::size_t>(1000, lines / kCheckpoints + 1);
  for (std::size_t i = 0; i < lines; ++i) {
    if (i % state->every == 0)
      state->checkpoints.push_back({i, state->nodes, state->committed, state->flying});
    state->apply(i);
    ++state->done;
  }
  state->keep_facts();
  return TraceRun(std::move(state));
}

TraceRun::TraceRun(std::unique_ptr<State> state) : state_(std::move(state)) {}
TraceRun::TraceRun(TraceRun&&) noexcept = default;
TraceRun& TraceRun::operator=(TraceRun&&) noexcept = default;
TraceRun::~TraceRun() = default;

std::size_t TraceRun::lines() const { return state_->records.size(); }
std::size_t TraceRun::position() const { return state_->done; }
sim::Instant TraceRun::now() const { return state_->now; }

sim::Instant TraceRun::end() const {
  sim::Instant end;
  for (const TraceRecord& record : state_->records) end = std::max(end, record.at);
  return end;
}

void TraceRun::seek(std::size_t lines) {
  State& s = *state_;
  lines = std::min(lines, s.records.size());
  s.view.reset();
  if (lines < s.done || lines / s.every > s.done / s.every) {
    constexpr std::size_t kRecentLines = 200;
    const Checkpoint* from = &s.checkpoints[std::min(lines / s.every, s.checkpoints.size() - 1)];
    if (s.recent && s.recent->done > from->done && s.recent->done <= lines) from = &*s.recent;
    s.done = from->done;
    s.nodes = from->nodes;
    s.committed = from->committed;
    s.flying = from->flying;
    if (lines > s.done + 2 * kRecentLines) {
      for (; s.done + kRecentLines < lines; ++s.done) s.apply(s.done);
      s.recent = {s.done, s.nodes, s.committed, s.flying};
    }
  }
  // run_until() may have stopped between two lines. Go back to the time of the last played line.
  s.now = {};
  if (s.done > 0) s.now = s.records[s.done - 1].at;
  for (; s.done < lines; ++s.done) s.apply(s.done);
  s.keep_facts();
}

void TraceRun::run_until(sim::Instant at) {
  State& s = *state_;
  s.view.reset();
  while (s.done < s.records.size() && s.records[s.done].at < at) {
    s.apply(s.done);
    ++s.done;
  }
  if (s.done < s.records.size()) s.now = std::max(s.now, at);
  s.keep_facts();
}

Status TraceRun::go_to(const session::Target& target) {
  const auto no = [&](const std::string& why) {
    return Error{Code::kInvalidArgument, state_->name + ": " + why};
  };
  if (const auto* tick = std::get_if<session::AtTick>(&target)) {
    if (tick->at > end()) return no("the trace ends at tick " + sim::short_text({end().millis}));
    seek(0);
    run_until(tick->at);
  } else if (const auto* line = std::get_if<session::AtEvent>(&target)) {
    if (line->event > lines()) return no("the trace has " + std::to_string(lines()) + " lines");
    seek(static_cast<std::size_t>(line->event));
  } else if (const auto* place = std::get_if<session::AtPosition>(&target)) {
    seek(static_cast<std::size_t>(place->at.events));
    state_->now = std::max(state_->now, place->at.at);
  } else if (const auto* bookmark = std::get_if<session::AtBookmark>(&target)) {
    const auto& records = state_->records;
    const auto found = std::find_if(records.begin(), records.end(), [&](const TraceRecord& one) {
      return one.bookmark && one.reason.starts_with(bookmark->text);
    });
    if (found == records.end()) return no("no bookmark begins with '" + bookmark->text + "'");
    seek(static_cast<std::size_t>(found - records.begin()) + 1);
  } else {
    seek(lines());
  }
  return ok();
}

const std::deque<sim::Fact>& TraceRun::facts() const { return state_->facts; }
std::optional<std::uint64_t> TraceRun::first_server() const { return state_->first_server; }

const sim::Fact* TraceRun::fact(std::uint64_t id) const {
  State& s = *state_;
  if (id == 0 || id > s.done) return nullptr;
  const auto [place, added] = s.old_facts.try_emplace(id);
  if (added) place->second = s.fact_of(static_cast<std::size_t>(id - 1));
  return &place->second;
}

const TraceRecord& TraceRun::line(std::size_t number) const {
  return state_->records.at(number - 1);
}

TraceNodes TraceRun::nodes_after(std::size_t lines) const { return state_->nodes_after(lines); }

const LineLinks& TraceRun::links(std::size_t number) const {
  State& s = *state_;
  if (s.links.empty()) s.links = link_lines(s.records, s.causes);
  return s.links.at(number - 1);
}

const MessageKnowledge* TraceRun::knowledge(std::uint64_t message) const {
  State& s = *state_;
  const auto send = s.sends.find(message), end = s.arrivals.find(message);
  if (send == s.sends.end() || send->second >= s.done) return nullptr;
  const bool arrived = end != s.arrivals.end() && end->second < s.done &&
                       s.records[end->second].known == FactKind::kReceive;
  if (s.knowledge && s.knowledge->first == message && s.knowledge->second.arrived == arrived) {
    return &s.knowledge->second;
  }
  const TraceRecord& sent = s.records[send->second];
  const raft::NodeId to =
      arrived ? s.records[end->second].node : sent.to.value_or(sim::Endpoint{}).node;
  if (sent.node == raft::kNoNode || to == raft::kNoNode) return nullptr;
  MessageKnowledge known{sent.source, s.known_before(send->second, sent.node),
                         s.known_before(arrived ? end->second : send->second, to), arrived};
  return &s.knowledge.emplace(message, std::move(known)).second;
}

decisions::Reader TraceRun::decisions() const {
  State* const state = state_.get();
  return {state->decided, lines(),
          [state](decisions::Span lines) { return state->decisions_of(lines); }};
}

const std::vector<session::Milestone>& TraceRun::milestones() const {
  const auto& all = state_->milestones;
  const auto end = std::find_if(all.begin(), all.end(), [&](const session::Milestone& milestone) {
    return milestone.at.at > state_->now;
  });
  state_->passed.assign(all.begin(), end);
  return state_->passed;
}
const check::TraceReport& TraceRun::report() const { return state_->report; }
const std::vector<check::Difference>& TraceRun::differences() const { return state_->differences; }
const std::string& TraceRun::name() const { return state_->name; }

const sim::ClusterView& TraceRun::view() const {
  if (!state_->view) state_->build_view();
  return *state_->view;
}

const Forecast& TraceRun::forecast(const sim::MessageView& message) const {
  auto& known = state_->forecasts;
  const auto found = known.find(message.id);
  if (found != known.end()) return found->second;
  return known.emplace(message.id, explain::forecast(view(), message)).first->second;
}

words::Narration TraceRun::words(const sim::Fact& fact) const {
  if (fact.id == 0 || fact.id > state_->records.size()) return words::narrate(fact);
  return trace_words(state_->records[static_cast<std::size_t>(fact.id) - 1], fact);
}

}  // namespace explain
