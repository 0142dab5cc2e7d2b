#include "app/pictures/scene/sequence_model.h"

#include <algorithm>
#include <utility>

#include "app/pictures/scene/fact_sign.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/analysis/messages.h"

namespace scene {
namespace {

using sim::FactKind;

// The axis folds (compresses) a time span in which nothing happens, except for kRim at each end. It
// does so only if the part in between is longer than kQuiet.
constexpr std::uint64_t kQuiet = 4000, kRim = 1000;  // thousandths of a tick

bool is_folded(sim::Instant from, sim::Instant to) {
  return to.millis > from.millis + kQuiet + 2 * kRim;
}

// True if the fact gets a mark on its node's line. Sending and receiving get none, because the
// arrows show them.
bool is_mark(const sim::Fact& fact) {
  switch (fact.kind) {
    case FactKind::kNote:
      return fact.has_core && fact.node.value != 0 &&
             (fact.core.kind == raft::EventKind::kAppendRefused ||
              fact.core.kind == raft::EventKind::kProposalDropped ||
              fact.core.kind == raft::EventKind::kCommitHeld);
    case FactKind::kTerm:
    case FactKind::kSend:
    case FactKind::kReceive:
    case FactKind::kDrop:
    case FactKind::kDuplicate:
    case FactKind::kCommand:
    case FactKind::kRequest:
      return false;
    case FactKind::kStart:
    case FactKind::kCrash:
    case FactKind::kRestart:
    case FactKind::kPause:
    case FactKind::kResume:
    case FactKind::kHalt:
    case FactKind::kRole:
    case FactKind::kVote:
    case FactKind::kAppend:
    case FactKind::kApply:
    case FactKind::kTruncate:
    case FactKind::kCommit:
    case FactKind::kDurable:
    case FactKind::kSnapshot:
    case FactKind::kConfig:
      break;
  }
  return fact.node.value != 0;
}

}  // namespace

MessageGlyph Arrow::glyph(float r) const {
  return {.type = type, .term = term, .sender_term = term, .answer = says, .label = label, .r = r};
}

void SequenceModel::take_message(const sim::Fact& fact) {
  if (fact.kind == FactKind::kSend) {
    Arrow arrow;
    arrow.message = fact.message;
    arrow.send = fact.id;
    arrow.from = fact.from.node;
    arrow.to = fact.to.node;
    arrow.sent = arrow.ended = fact.at;
    arrow.term = fact.content ? fact.content->term : fact.core.term;
    arrow.heartbeat = analysis::is_heartbeat_type(fact.message_type);
    arrow.answer = is_reply_type(fact.message_type);
    const MessageGlyph glyph = message_glyph(fact, 1);
    arrow.type = glyph.type;
    arrow.says = glyph.answer;
    arrow.label = glyph.label;
    arrows_.push_back(arrow);
    if (fact.message != 0) flying_[fact.message] = arrows_gone_ + arrows_.size() - 1;
    return;
  }
  if (fact.kind != FactKind::kReceive && fact.kind != FactKind::kDrop) return;
  const auto found = flying_.find(fact.message);
  if (found == flying_.end() || found->second < arrows_gone_ + arrows_old_) return;
  Arrow& arrow = arrows_[static_cast<std::size_t>(found->second - arrows_gone_)];
  flying_.erase(found);
  arrow.end = fact.id;
  arrow.ended = std::max(arrow.sent, fact.at);
  arrow.lost = fact.kind == FactKind::kDrop;
  if (arrow.to.value == 0 && fact.kind == FactKind::kReceive) arrow.to = fact.node;
  longest_ = std::max(longest_, arrow.ended - arrow.sent);
}

void SequenceModel::take(const sim::Fact& fact) {
  take_message(fact);
  if (fact.kind == FactKind::kCommand) commands_.push_back({fact.id, fact.at, {}, fact.kind});
  if (is_mark(fact)) marks_.push_back({fact.id, fact.at, fact.node, fact.kind});
  const bool quiet = analysis::is_heartbeat_type(fact.message_type) ||
                     (fact.kind == FactKind::kNote && !is_mark(fact)) ||
                     fact.kind == FactKind::kDuplicate;
  if (!quiet && (busy_.empty() || busy_.back() < fact.at)) {
    if (!busy_.empty() && is_folded(busy_.back(), fact.at))
      gaps_.push_back({busy_.back(), fact.at});
    busy_.push_back(fact.at);
  }
  if (fact.node.value == 0) return;
  // A lost message does not say whether its node runs.
  if (fact.kind == FactKind::kDrop && !lines_.contains(fact.node)) return;

  std::vector<LineState>& line = lines_[fact.node];
  // The node has stopped before the oldest fact, and now continues.
  if (line.empty() && fact.kind == FactKind::kRestart)
    line.push_back({first_, fact.term, fact.role, sim::NodeState::kDown});
  if (line.empty() && fact.kind == FactKind::kResume)
    line.push_back({first_, fact.term, fact.role, sim::NodeState::kPaused});
  LineState now = line.empty() ? LineState{} : line.back();
  // If older facts were dropped, a node that only sends or receives was in this state before.
  const bool as_before = line.empty() && first_.millis > 0 && fact.term.value > 0 &&
                         (fact.kind == FactKind::kSend || fact.kind == FactKind::kReceive);
  now.from = as_before ? first_ : fact.at;
  now.term = std::max(now.term, fact.term);
  switch (fact.kind) {
    case FactKind::kCrash:
      now.state = sim::NodeState::kDown;
      break;
    case FactKind::kHalt:
      now.state = sim::NodeState::kHalted;
      break;
    case FactKind::kPause:
      now.state = sim::NodeState::kPaused;
      break;
    case FactKind::kStart:
    case FactKind::kRestart:
      now.role = raft::Role::kFollower;
      now.term = fact.term;
      [[fallthrough]];
    case FactKind::kResume:
      now.state = sim::NodeState::kUp;
      break;
    case FactKind::kRole:
      now.role = fact.core.role;
      // A trace may not give the term of an election. The node's previous term is over all the
      // same.
      if (fact.term.value == 0) now.term = {};
      break;
    default:
      // Older facts may have been dropped, so take the role from the first one that is kept.
      if (line.empty()) now.role = fact.role;
      break;
  }
  const bool same = !line.empty() && line.back().term == now.term && line.back().role == now.role &&
                    line.back().state == now.state;
  if (same) return;
  if (!line.empty() && line.back().from == now.from) {
    line.back() = now;
  } else {
    line.push_back(now);
  }
}

void SequenceModel::forget(const std::deque<sim::Fact>& facts) {
  const std::uint64_t front = facts.front().id;
  for (; arrows_old_ < arrows_.size() && arrows_[arrows_old_].send < front; ++arrows_old_)
    flying_.erase(arrows_[arrows_old_].message);
  if (2 * arrows_old_ > arrows_.size()) {
    arrows_.erase(arrows_.begin(), arrows_.begin() + static_cast<std::ptrdiff_t>(arrows_old_));
    arrows_gone_ += arrows_old_;
    arrows_old_ = 0;
  }
  while (!marks_.empty() && marks_.front().fact < front) marks_.pop_front();
  while (!commands_.empty() && commands_.front().fact < front) commands_.pop_front();
  while (!busy_.empty() && busy_.front() < first_) busy_.pop_front();
  while (!gaps_.empty() && gaps_.front().from < first_) gaps_.pop_front();
  for (auto& [node, line] : lines_) {
    // Drop old states, but keep the one that is current at the oldest remaining fact.
    auto keep = std::find_if(line.begin(), line.end(),
                             [&](const LineState& state) { return state.from > first_; });
    if (keep == line.begin()) continue;
    line.erase(line.begin(), keep - 1);
    line.front().from = first_;
  }
}

void SequenceModel::update(const std::deque<sim::Fact>& facts) {
  if (facts.empty() || facts.back().id < last_ || facts.front().id > last_ + 1) *this = {};
  for (auto& [node, line] : std::exchange(replaced_, {})) {
    lines_.erase(node);
    if (!line.empty()) lines_.emplace(node, std::move(line));
  }
  if (facts.empty()) return;
  first_ = facts.front().at;
  for (auto fact = analysis::fact_after(facts, last_); fact != facts.end(); ++fact) take(*fact);
  last_ = facts.back().id;
  forget(facts);
}

void SequenceModel::add_stopped_nodes(const sim::ClusterView& view) {
  for (const sim::NodeView& node : view.nodes) {
    if (node.state == sim::NodeState::kUp) continue;
    // A fact about a stopped node's disk may have started a line, as if the node ran.
    std::vector<LineState>& line = lines_[node.id];
    if (!line.empty() && line.back().state != sim::NodeState::kUp) continue;
    const bool leads = node.role == sim::RoleName::kLeader;
    replaced_.emplace(node.id, line);
    line = {{first_, node.term, leads ? raft::Role::kLeader : raft::Role::kFollower, node.state}};
  }
}

TimeAxis::TimeAxis(const SequenceModel& model, sim::Instant now, bool fold) {
  if (!fold) return;
  double saved = 0;
  const auto look = [&](sim::Instant from, sim::Instant to) {
    if (!is_folded(from, to)) return;
    Fold folded{{from.millis + kRim}, {to.millis - kRim}, 0};
    folded.place = static_cast<double>(folded.from.millis) / 1000 - saved;
    saved += static_cast<double>(folded.to.millis - folded.from.millis) / 1000 - kFoldTicks;
    folds_.push_back(folded);
  };
  const std::deque<sim::Instant>& busy = model.busy();
  const auto later = std::upper_bound(busy.begin(), busy.end(), now);
  if (later == busy.begin()) {
    look(model.first(), now);
    return;
  }
  look(model.first(), busy.front());
  for (const SequenceModel::Gap& gap : model.gaps()) {
    if (gap.to > now) break;
    look(gap.from, gap.to);
  }
  look(*std::prev(later), now);
}

double TimeAxis::place_of(sim::Instant at) const {
  const auto ticks = [](std::uint64_t millis) { return static_cast<double>(millis) / 1000; };
  auto fold =
      std::upper_bound(folds_.begin(), folds_.end(), at,
                       [](sim::Instant when, const Fold& folded) { return when < folded.from; });
  if (fold == folds_.begin()) return ticks(at.millis);
  --fold;
  if (at >= fold->to) return fold->place + kFoldTicks + ticks((at - fold->to).millis);
  const double share = ticks((at - fold->from).millis) / ticks((fold->to - fold->from).millis);
  return fold->place + share * kFoldTicks;
}

sim::Instant TimeAxis::instant_at(double place) const {
  const auto instant = [](double ticks) {
    return sim::Instant{static_cast<std::uint64_t>(std::max(0.0, ticks * 1000 + 0.5))};
  };
  auto fold = std::upper_bound(folds_.begin(), folds_.end(), place,
                               [](double at, const Fold& folded) { return at < folded.place; });
  if (fold == folds_.begin()) return instant(place);
  --fold;
  const double inside = place - fold->place;
  if (inside >= kFoldTicks) return fold->to + sim::Duration{instant(inside - kFoldTicks).millis};
  const double whole = static_cast<double>((fold->to - fold->from).millis);
  return fold->from + sim::Duration{static_cast<std::uint64_t>(whole * inside / kFoldTicks)};
}

}  // namespace scene
