#include "app/export/walk.h"

#include "app/simulation/analysis/facts.h"

namespace exporter {

Status same_run(const session::Session& session) {
  if (session.difference().empty()) return ok();
  return Error{Code::kCorruption, session.difference()};
}

Status approach(session::Session& session, const sim::Position& at, sim::Instant since) {
  const sim::Instant begin = std::min(since, at.at);
  // A few ticks are simply played. A seek could overshoot `at`, and going back is slow.
  const sim::Position now = session.position();
  const bool is_near =
      !session::is_before(at, now) && now.at <= begin && begin - now.at <= sim::ticks(10);
  if (!is_near) RAFT_TRY(session.seek(session::AtTick{begin}));
  // The seek may have passed `at`, by running a later command of the same instant.
  if (session::is_before(at, session.position())) RAFT_TRY(session.seek(session::AtPosition{at}));
  while (session.position().events < at.events && session.step_event()) {
  }
  if (session.position().at < at.at) session.run_until(at.at);
  return same_run(session);
}

Status run_on(session::Session& session, sim::Instant at, const sim::Position& to, bool all) {
  while (session.position().events < to.events) {
    const auto next = session.next_instant();
    if (!all && (!next || *next >= at)) break;
    if (!session.step_event()) break;
  }
  if (session.position().at < at) session.run_until(at);
  return same_run(session);
}

Status walk(session::Session& session, const Range& range, const session::Progress& progress,
            const std::function<void(const std::deque<sim::Fact>&)>& each) {
  const sim::Position &from = range.from, &to = range.to;
  RAFT_TRY(session.seek(session::AtPosition{from}));
  std::uint64_t last = 0;
  const auto new_facts = [&] {
    std::deque<sim::Fact> fresh(analysis::fact_after(session.facts(), last), session.facts().end());
    if (!fresh.empty()) last = fresh.back().id;
    return fresh;
  };
  std::deque<sim::Fact> first = new_facts();
  if (from.events != 0) first.clear();
  each(first);
  const std::uint64_t all = std::max<std::uint64_t>(1, to.events - from.events);
  for (std::uint64_t done = 0; session.position().events < to.events; ++done) {
    if (!session.step_event()) break;
    RAFT_TRY(same_run(session));
    each(new_facts());
    if (done % 64 == 0 && progress && !progress(done * 1000 / all))
      return Error{Code::kUnavailable, "cancelled"};
  }
  if (session.position().at < to.at) session.run_until(to.at);
  return same_run(session);
}

}  // namespace exporter
