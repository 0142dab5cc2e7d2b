#include "app/front_ends/window/features/watch/experimenting.h"

#include <functional>
#include <utility>

#include "app/checking/experiment/replay.h"
#include "app/checking/experiment/same_course.h"
#include "app/explaining/why/needs.h"
#include "app/front_ends/window/state/playback.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/decisions/follow.h"
#include "app/support/words/tr.h"

namespace ui {
namespace {

using experiment::Replay;

struct NoOutcome final : experiment::Outcome {
  experiment::Seen look(Replay& /*replay*/) override { return experiment::Seen::kNotYet; }
};

// Returns the number that a request of `before` has in `after`, or 0 if it is not sent there.
std::uint64_t same_request(const Replay& before, Replay& after, std::uint64_t request) {
  const experiment::Step* sent = before.step_of(request);
  if (sent == nullptr) return request;
  for (std::uint64_t id = 1; id <= after.session().cluster().request_count(); ++id) {
    const experiment::Step* step = after.step_of(id);
    if (step != nullptr && step->given == sent->given) return id;
  }
  return 0;
}

// Returns where the other run has the entry of the same request, or nullopt if it has none. An
// entry without a request keeps its place.
std::optional<analysis::EntryId> same_entry(Replay& before, Replay& after, analysis::EntryId id) {
  const sim::ClusterView view = before.session().view();
  raft::EntryPtr entry;
  for (const sim::NodeView& node : view.nodes) {
    if (!entry || node.id == view.leader) {
      const raft::EntryPtr there = analysis::entry_at(node, id.index);
      if (there && (id.term.value == 0 || there->term == id.term)) entry = there;
    }
  }
  std::uint64_t request = entry ? view.requests.size() : 0;
  while (request > 0 && !decisions::is_entry_of(*entry, view.requests[request - 1])) --request;
  if (request == 0) return id;
  request = same_request(before, after, request);
  const sim::ClusterView& other = after.session().view();
  if (request == 0 || request > other.requests.size()) return std::nullopt;
  for (const sim::NodeView& node : other.nodes) {
    for (std::uint64_t index = node.last.value; index >= node.first.value && index > 0; --index) {
      const raft::EntryPtr there = analysis::entry_at(node, {index});
      if (there && decisions::is_entry_of(*there, other.requests[request - 1]))
        return analysis::EntryId{there->index, there->term};
    }
  }
  return std::nullopt;
}

}  // namespace

Result<why::Answer> answer_without(const session::Session& session, const sim::Position& end,
                                   std::uint64_t event, why::Question question,
                                   const session::Progress& progress) {
  constexpr std::uint64_t kThird = 333;
  NoOutcome outcome;
  const auto play = [&](experiment::Script script,
                        std::uint64_t done) -> Result<std::unique_ptr<Replay>> {
    RAFT_TRY_ASSIGN(auto replay,
                    Replay::start(std::move(script), outcome, {.skips_impossible = true}));
    const bool has_ended = replay->go_on([&] {
      return progress(done + kThird * replay->session().position().at.millis / (end.at.millis + 1));
    });
    if (!has_ended) return Error{Code::kUnavailable, words::tr("cancelled")};
    return replay;
  };
  RAFT_TRY_ASSIGN(experiment::Script whole, experiment::script_of(session.recording(), end));
  RAFT_TRY_ASSIGN(const auto original, play(std::move(whole), 0));
  experiment::Script fewer = original->played();
  std::erase_if(fewer.steps,
                [event](const experiment::Step& step) { return step.given.events + 1 == event; });
  RAFT_TRY_ASSIGN(const auto changed, play(std::move(fewer), kThird));
  if (question.request != 0) {
    question.request = same_request(*original, *changed, question.request);
    if (question.request == 0) return Error{Code::kNotFound, "the request is not sent"};
  }
  if (why::asks_for_missing_thing(question) && question.entry.index.value != 0) {
    const auto entry = same_entry(*original, *changed, question.entry);
    if (!entry) return Error{Code::kNotFound, "the entry is not appended"};
    question.entry = *entry;
  }
  // An experiment keeps no facts, and an answer needs them.
  RAFT_TRY_ASSIGN(session::Session other,
                  session::Session::replay(
                      changed->session().recording(), session::AtEnd{},
                      [&](std::uint64_t permille) { return progress(2 * kThird + permille / 3); }));
  return why::answer_without_chain(other, question, {});
}

Experimenting::Experimenting(session::Session& session, const Playback& playback, Wait wait)
    : session_(session), playback_(playback), wait_(std::move(wait)) {}

Experimenting::~Experimenting() = default;

Experimenting::Past Experimenting::shown_past() const {
  const session::Branch& branch = session_.branch(session_.active_branch());
  return {playback_.runs(), branch.name, branch.fork ? branch.fork->at : sim::Position{}};
}

void Experimenting::forget_other_past() {
  Past now = shown_past();
  if (now == past_) return;
  past_ = std::move(now);
  needs_search_.reset();
  mistakes_search_.reset();
  found_.reset();
  acting_.reset();
}

void Experimenting::find_needs(const check::Violation& violation) {
  forget_other_past();
  violation_ = violation;
  found_.reset();
  const auto patience = [this] {
    return std::chrono::steady_clock::now() < slice_began_ + std::chrono::seconds(1) ||
           wait_({words::tr("Searching for a run"), words::tr("Press Esc to cancel"), "",
                  needs_search_->finding().permille});
  };
  needs_search_ = why::search_for_needs(session_, violation, {.patience = patience});
}

void Experimenting::cancel() {
  if (!needs_search_) return;
  needs_search_->stop();
  keep_finding();
}

// This also ends the search's processes of an own core.
void Experimenting::keep_finding() {
  found_ = std::make_unique<experiment::Finding>(needs_search_->finding());
  needs_search_.reset();
}

const experiment::Finding* Experimenting::needs_of(const check::Violation& violation) const {
  if (violation.event != violation_.event || violation.property != violation_.property ||
      past_ != shown_past())
    return nullptr;
  return needs_search_ ? &needs_search_->finding() : found_.get();
}

const check::Violation* Experimenting::searched() const {
  return needs_of(violation_) != nullptr ? &violation_ : nullptr;
}

std::optional<raft::MistakeSet> Experimenting::acting_mistakes() const {
  if (past_ != shown_past() || session_.position().events > tested_events_) return std::nullopt;
  return acting_;
}

void Experimenting::work() {
  forget_other_past();
  if (!busy()) return;
  slice_began_ = std::chrono::steady_clock::now();
  const std::function<bool()> more = frame_share();
  if (needs_search_ && needs_search_->go_on(more)) keep_finding();
  if (!mistakes_search_ && std::exchange(tests_mistakes_, false)) {
    mistakes_search_ =
        experiment::search_for_acting_mistakes(session_.recording(), session_.position());
    acting_.reset();
    tested_events_ = session_.position().events;
  }
  if (!mistakes_search_ || !mistakes_search_->go_on(more)) return;
  acting_ = experiment::acting_mistakes(mistakes_search_->finding());
  mistakes_search_.reset();
}

bool Experimenting::busy() const { return needs_search_ || mistakes_search_ || tests_mistakes_; }

}  // namespace ui
