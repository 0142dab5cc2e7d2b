#include "app/explaining/why/other_run.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "app/checking/experiment/replay.h"
#include "app/explaining/why/past.h"
#include "app/simulation/decisions/follow.h"
#include "app/support/words/tr.h"

namespace why {
namespace {

using experiment::Replay;

struct NoOutcome final : experiment::Outcome {
  experiment::Seen look(Replay& /*replay*/) override { return experiment::Seen::kNotYet; }
};

// Returns the number that a request of `before` has in `after`, or 0 if it is not sent there.
std::uint64_t same_request(const Replay& before, Replay& after, std::uint64_t request) {
  const experiment::Step* sent = before.step_of(request);
  const std::uint64_t requests = after.session().cluster().request_count();
  if (sent == nullptr) return request <= requests ? request : 0;
  for (std::uint64_t id = 1; id <= requests; ++id) {
    const experiment::Step* step = after.step_of(id);
    if (step != nullptr && step->given == sent->given) return id;
  }
  return 0;
}

// Returns the request that an entry comes from, or 0. No log need have that entry any more.
std::uint64_t request_of_entry(decisions::Reader reader, const sim::ClusterView& view, EntryId id) {
  const raft::EntryPtr entry =
      Past(reader, decisions::after_event(view.position.events)).last_copy(id).entry;
  std::uint64_t request = entry ? view.requests.size() : 0;
  while (request > 0 && !decisions::is_entry_of(*entry, view.requests[request - 1])) --request;
  return request;
}

}  // namespace

Result<Answer> answer_in_other_run(session::Session& session, const sim::Position& end,
                                   const OtherRun& change, Question question,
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
  experiment::Script script = original->played();
  const auto step = std::find_if(script.steps.begin(), script.steps.end(), [&](const auto& one) {
    return one.given.events + 1 == change.event;
  });
  if (step == script.steps.end())
    return Error{Code::kInvalidArgument, "there is no command in that event"};
  if (change.option.empty()) {
    script.steps.erase(step);
  } else {
    script.steps.insert(step, {step->given, step->when, sim::SetOption{{}, change.option, "on"}});
  }
  RAFT_TRY_ASSIGN(const auto changed, play(std::move(script), kThird));
  // An experiment keeps no facts, and an answer needs them.
  RAFT_TRY_ASSIGN(session::Session other,
                  session::Session::replay(
                      changed->session().recording(), session::AtEnd{},
                      [&](std::uint64_t permille) { return progress(2 * kThird + permille / 3); }));

  // Requests and their entries may have other numbers there. Other entries keep their places.
  const bool names_entry = asks_for_missing_thing(question) && question.entry.index.value != 0;
  const std::uint64_t asked =
      names_entry
          ? request_of_entry(session.decisions(), original->session().view(), question.entry)
          : question.request;
  if (asked == 0) return answer_without_chain(other, question, {});
  const std::uint64_t request = same_request(*original, *changed, asked);
  if (request == 0) return Error{Code::kNotFound, "the request is not sent"};
  if (names_entry) {
    decisions::Reader reader = other.decisions();
    const auto is_it = [sent = other.view().requests[request - 1]](const raft::Entry& one) {
      return decisions::is_entry_of(one, sent);
    };
    const Cell cell = Past(reader, decisions::after_event(reader.end())).source_entry(is_it);
    if (!cell.entry) return Error{Code::kNotFound, "the entry is not appended"};
    question.entry = {cell.entry->index, cell.entry->term};
  } else {
    question.request = request;
  }
  return answer_without_chain(other, question, {});
}

}  // namespace why
