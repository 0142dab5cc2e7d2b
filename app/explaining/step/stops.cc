#include "app/explaining/step/stops.h"

#include <algorithm>
#include <array>

#include "app/pictures/scene/ring.h"
#include "app/simulation/scenario/impossible.h"
#include "app/support/words/tr.h"

namespace step {
namespace {

using sim::Fact;
using sim::FactKind;
using words::tr_later;

bool is_core(const Fact& fact, raft::EventKind kind) {
  return fact.has_core && fact.core.kind == kind;
}

bool becomes(const Fact& fact, raft::Role role) {
  return fact.kind == FactKind::kRole && fact.role == role;
}

bool is_note(const Fact& fact, kv::NoteKind kind) {
  const auto* const note = std::get_if<kv::Note>(&fact.detail);
  return note != nullptr && note->kind == kind;
}

// An own core reports no refusals, so those are found among its messages.
bool sends_refusal(const Fact& fact, raft::MessageType type) {
  return fact.kind == FactKind::kSend && fact.content && fact.content->type == type &&
         fact.content->reject;
}

// clang-format off
constexpr std::array<StopKind, kStopKinds> kKinds = {{
    {"append-refused", tr_later("an append is refused"), tr_later("{1} refuses"),
     [](const Fact& fact) { return is_core(fact, raft::EventKind::kAppendRefused); }},
    {"entries-removed", tr_later("entries are removed"), tr_later("{1} removes entries"),
     [](const Fact& fact) { return fact.kind == FactKind::kTruncate; }},
    {"election", tr_later("an election starts"), tr_later("{1} campaigns"),
     [](const Fact& fact) { return becomes(fact, raft::Role::kCandidate); }},
    {"leader", tr_later("a leader is elected"), tr_later("{1} wins"),
     [](const Fact& fact) { return becomes(fact, raft::Role::kLeader); }},
    {"snapshot", tr_later("a snapshot arrives"), tr_later("{1} installs"),
     [](const Fact& fact) { return is_note(fact, kv::NoteKind::kPlacedSnapshot); }},
    {"vote-refused", tr_later("a vote is refused"), tr_later("{1} refuses a vote"),
     [](const Fact& fact) { return is_core(fact, raft::EventKind::kVoteRefused); }},
    {"refusal-sent", tr_later("a refusal is sent"), tr_later("{1} sends a refusal"),
     [](const Fact& fact) { return sends_refusal(fact, raft::MessageType::kAppendReply) || sends_refusal(fact, raft::MessageType::kVoteReply); }},
    {"term", tr_later("a term rises"), tr_later("{1}'s term rises"),
     [](const Fact& fact) { return fact.kind == FactKind::kTerm; }},
    {"commit", tr_later("a leader commits"), tr_later("{1} commits"),
     [](const Fact& fact) { return fact.kind == FactKind::kCommit && fact.role == raft::Role::kLeader; }},
    {"commit-held", tr_later("a leader may not commit"), tr_later("{1} holds back"),
     [](const Fact& fact) { return is_core(fact, raft::EventKind::kCommitHeld); }},
    {"message-lost", tr_later("a message is lost"), tr_later("lost on the way to {1}"),
     [](const Fact& fact) { return fact.kind == FactKind::kDrop && !scene::is_heartbeat_type(fact.message_type); }},
    {"node-stops", tr_later("a node crashes or halts"), tr_later("{1} stops"),
     [](const Fact& fact) { return fact.kind == FactKind::kCrash || fact.kind == FactKind::kHalt; }},
    {"violation", tr_later("a property is violated"), tr_later("a property is violated"),
     [](const Fact&) { return false; }},
    {"difference", tr_later("a core differs from Raft's rules"), tr_later("{1} differs"),
     [](const Fact&) { return false; }},
}};
// clang-format on

// A lost message belongs to its receiver, or to its sender if it was meant for a client.
raft::NodeId node_of(const Fact& fact) {
  if (fact.kind != FactKind::kDrop) return fact.node;
  return fact.to.node != raft::kNoNode ? fact.to.node : fact.from.node;
}

// Adds at most one hit for each event, kind and node.
void add_hits(const Fact& fact, std::vector<Hit>& hits) {
  for (std::size_t stop = 0; stop < kStopKinds; ++stop) {
    if (!kKinds[stop].matches(fact)) continue;
    const Hit hit{{fact.at, fact.event}, stop, node_of(fact)};
    bool known = false;
    for (auto one = hits.rbegin(); one != hits.rend() && one->at == hit.at; ++one)
      known = known || (one->stop == stop && one->node == hit.node);
    if (!known) hits.push_back(hit);
  }
}

struct HitSink final : sim::FactSink {
  explicit HitSink(std::vector<Hit>& into) : hits(into) {}
  void on_fact(const Fact& fact) override { add_hits(fact, hits); }
  std::vector<Hit>& hits;
};

// True if `test` holds for a fact of this event.
template <class Test>
bool any_fact(const session::Session& session, std::uint64_t event, const Test& test) {
  const std::deque<Fact>& facts = session.facts();
  for (auto fact = facts.rbegin(); fact != facts.rend() && fact->event >= event; ++fact) {
    if (fact->event == event && test(*fact)) return true;
  }
  return false;
}

}  // namespace

std::span<const StopKind, kStopKinds> stop_kinds() { return kKinds; }

Result<NamedStop> find_stop(std::string_view text) {
  NamedStop stop;
  for (std::size_t i = 0; i < kStopKinds; ++i) stop.stops.kinds[i] = kKinds[i].name == text;
  if (stop.stops.kinds.any()) return stop;
  RAFT_TRY_ASSIGN(stop.predicates.emplace_back(), scenario::parse_goal(text));
  return stop;
}

bool Hit::counts_for(const Stops& stops) const {
  if (stop >= kStopKinds) return true;
  return stops.kinds[stop] && (stops.node == raft::kNoNode || stops.node == node);
}

void HitFinder::start(const session::Session& session) {
  hits_.clear();
  held_.clear();
  copy_.reset();
  const sim::Cluster* const boot = session.checkpoint(0);
  failed_ = boot == nullptr;
  if (failed_) return;
  copy_ = boot->clone();
  for (const scenario::Predicate& predicate : predicates_)
    held_.push_back(scenario::evaluate(predicate, copy_->view()));
}

bool HitFinder::search_event(const session::Session& session, sim::Cluster& copy,
                             std::vector<bool>& held, std::vector<Hit>& hits) const {
  HitSink sink(hits);
  copy.set_fact_sink(&sink);
  const bool played = play_next(session, copy);
  copy.set_fact_sink(nullptr);
  if (!played || predicates_.empty()) return played;
  const sim::ClusterView view = copy.view();
  for (std::size_t i = 0; i < predicates_.size(); ++i) {
    const bool holds = scenario::evaluate(predicates_[i], view);
    if (holds && !held[i]) hits.push_back({copy.position(), kStopKinds + i, {}});
    held[i] = holds;
  }
  return true;
}

void HitFinder::follow(const session::Session& session,
                       const std::vector<scenario::Predicate>& predicates,
                       const std::function<bool()>& more) {
  constexpr std::uint64_t kEventsPerAsk = 32;
  std::vector<std::string> texts;
  for (const scenario::Predicate& predicate : predicates)
    texts.push_back(scenario::print(predicate));
  const BranchId branch = active_branch(session);
  const std::uint64_t end = session.tip().events;
  if ((!copy_ && !failed_) || branch != branch_ || texts != texts_ ||
      (copy_ && copy_->position().events > end)) {
    branch_ = branch;
    texts_ = std::move(texts);
    predicates_ = predicates;
    start(session);
  }
  while (!failed_ && copy_->position().events < end) {
    failed_ = !search_event(session, *copy_, held_, hits_);
    if (copy_->position().events % kEventsPerAsk == 0 && !more()) break;
  }
  permille_ = failed_ || end == 0 ? 1000 : copy_->position().events * 1000 / end;
}

std::size_t HitFinder::count(std::size_t stop, raft::NodeId node) const {
  return static_cast<std::size_t>(std::count_if(hits_.begin(), hits_.end(), [&](const Hit& hit) {
    return hit.stop == stop && (node == raft::kNoNode || hit.node == node || stop >= kStopKinds);
  }));
}

std::string HitFinder::words(const Hit& hit) const {
  if (hit.stop >= kStopKinds) return texts_[hit.stop - kStopKinds];
  return words::tr(kKinds[hit.stop].mark, scene::node_label(hit.node));
}

std::optional<Hit> HitFinder::previous(const Stops& stops, std::uint64_t event) const {
  for (auto hit = hits_.rbegin(); hit != hits_.rend(); ++hit) {
    if (hit->at.events < event && hit->counts_for(stops)) return *hit;
  }
  return std::nullopt;
}

std::optional<Hit> HitFinder::next(const Stops& stops, std::uint64_t event) const {
  for (const Hit& hit : hits_) {
    if (hit.at.events > event && hit.counts_for(stops)) return hit;
  }
  return std::nullopt;
}

std::optional<Hit> HitFinder::after_end(const session::Session& session, const Stops& stops) const {
  // A workload has many events in a tick. This limit keeps the search well below a second.
  constexpr int kMostEvents = 20'000;
  if (failed_) return std::nullopt;
  sim::Cluster copy = copy_->clone();
  std::vector<bool> held = held_;
  const sim::Instant until = session.tip().at + kLookedAhead;
  for (int i = 0; i < kMostEvents && copy.position().at < until && may_play_next(session, copy);
       ++i) {
    std::vector<Hit> hits;
    if (!search_event(session, copy, held, hits)) break;
    for (const Hit& hit : hits) {
      if (hit.counts_for(stops)) return hit;
    }
  }
  return std::nullopt;
}

std::optional<words::Phrase> run_to_stop(session::Session& session, const Stops& stops,
                                         sim::Instant at) {
  const std::vector<scenario::Predicate>& predicates = session.breakpoints();
  const auto typed = [&](std::size_t i) {
    return words::Phrase::as_is(scenario::print(predicates[i]));
  };
  if (stops.kinds.none()) {
    const std::optional<std::size_t> hit = session.run(at);
    return hit ? std::optional(typed(*hit)) : std::nullopt;
  }
  std::vector<bool> held;
  for (const scenario::Predicate& predicate : predicates) held.push_back(session.holds(predicate));
  for (auto next = session.next_instant(); next && *next < at; next = session.next_instant()) {
    if (!session.step_event()) return std::nullopt;
    std::vector<Hit> hits;
    any_fact(session, session.position().events, [&](const Fact& fact) {
      add_hits(fact, hits);
      return false;
    });
    for (const Hit& hit : hits) {
      if (hit.counts_for(stops)) return words::Phrase::of_key(kKinds[hit.stop].text);
    }
    for (std::size_t i = 0; i < predicates.size(); ++i) {
      const bool before = held[i];
      held[i] = session.holds(predicates[i]);
      if (held[i] && !before) return typed(i);
    }
  }
  session.run_until(at);
  return std::nullopt;
}

bool changes_something(const session::Session& session, std::uint64_t event) {
  return session.command_at(event) != nullptr || any_fact(session, event, [](const Fact& fact) {
           return fact.kind != FactKind::kReceive || fact.message_type != "heartbeat-reply";
         });
}

bool happens_at(const session::Session& session, raft::NodeId node) {
  const std::uint64_t event = session.position().events;
  return changes_something(session, event) &&
         any_fact(session, event, [node](const Fact& fact) { return fact.node == node; });
}

}  // namespace step
