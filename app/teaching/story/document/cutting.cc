#include "app/teaching/story/document/cutting.h"

#include <algorithm>
#include <map>
#include <utility>

#include "app/simulation/scenario/print.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/outline/moving.h"
#include "app/teaching/lesson/outline/turns.h"
#include "app/teaching/lesson/trims.h"

namespace story {
namespace {

std::string line_of(scenario::Statement::What what) {
  return scenario::print(scenario::Statement{std::move(what), {}});
}

// REQUIRES: no command runs in between.
Status add_moves(Lines& lines, session::Session& session, sim::Position from,
                 const sim::Position& to) {
  if (from.at < to.at) {
    lines.push_back(line_of(scenario::Tick{to.at - from.at}));
    RAFT_TRY(move_session(session, to.at));
    from = session.position();
  }
  if (from.events < to.events) lines.push_back(line_of(scenario::Step{to.events - from.events}));
  return ok();
}

// Returns what is left of the statement at `from`.
std::string rest_of(const PlayedStatement& played, const sim::Position& from, std::string line) {
  const scenario::Statement::What& what = played.statement.what;
  const sim::Duration left = played.span.to.at - from.at;
  if (from == played.span.from) return line;
  if (std::holds_alternative<scenario::Tick>(what)) return line_of(scenario::Tick{left});
  if (std::holds_alternative<scenario::Step>(what))
    return line_of(scenario::Step{played.span.to.events - from.events});
  if (const auto* never = std::get_if<scenario::Never>(&what))
    return line_of(scenario::Never{never->predicate, left});
  return line;
}

}  // namespace

const PlayedStatement* statement_at(const Played& played, const sim::Position& at, bool begins) {
  for (const auto& [line, one] : played.statements) {
    const sim::Position& edge = begins ? one.span.from : one.span.to;
    if (one.span.surrounds(at) || (at == edge && one.span.from != one.span.to))
      return one.doing == lesson::Doing::kShown ? &one : nullptr;
  }
  return nullptr;
}

Result<std::vector<Change>> insert_lines(Played& played, const Source& source,
                                         std::vector<Insertion> insertions) {
  std::stable_sort(insertions.begin(), insertions.end(),
                   [](const Insertion& a, const Insertion& b) { return is_before(a.at, b.at); });
  std::map<std::size_t, std::vector<const Insertion*>> by_line;
  for (const Insertion& one : insertions) {
    const PlayedStatement* statement = statement_at(played, one.at, one.begins);
    if (statement == nullptr) {
      return Error{Code::kInvalidArgument,
                   words::tr("Tick {1} lies in a task, in a hidden block or outside the story. "
                             "Choose another moment.",
                             sim::screen_text(one.at.at))};
    }
    by_line[static_cast<std::size_t>(statement->statement.place.line)].push_back(&one);
  }
  std::vector<Change> changes;
  for (const auto& [line, all] : by_line) {
    const PlayedStatement& statement = played.statements.at(line);
    Change change{line, line + 1};
    sim::Position at = statement.span.from;
    const auto finish = [&, number = line] {
      if (at == statement.span.to) return;
      change.lines.push_back(rest_of(statement, at, source.lines(number, number + 1).front()));
      at = statement.span.to;
    };
    for (const Insertion* one : all) {
      if (one->at == statement.span.to) finish();
      RAFT_TRY(add_moves(change.lines, played.session, at, one->at));
      at = one->at;
      change.lines.insert(change.lines.end(), one->lines.begin(), one->lines.end());
    }
    finish();
    changes.push_back(std::move(change));
  }
  return changes;
}

std::vector<Insertion> trim_marks(const Span& span) {
  return {{span.from, {std::string(lesson::kTrimBegins)}, true},
          {span.to, {std::string(lesson::kTrimEnds)}}};
}

std::vector<Insertion> skip_marks(const Span& span) {
  std::vector<Insertion> marks = trim_marks(span);
  marks.back().lines.emplace_back(lesson::kKeepsSlide);
  return marks;
}

Result<std::vector<Insertion>> lull_marks(Played& played, const Span& span) {
  std::vector<Insertion> marks;
  constexpr sim::Duration kLull{4000}, kMargin{1000};
  std::vector<sim::Position> stirs = stirs_in(played, span);
  stirs.push_back(span.to);
  sim::Instant last = span.from.at;
  for (const sim::Position& stir : stirs) {
    const sim::Instant from = std::exchange(last, stir.at);
    if (stir.at - from < kLull) continue;
    Span lull;
    RAFT_TRY(move_session(played.session, from + kMargin));
    lull.from = played.session.position();
    RAFT_TRY(move_session(played.session, sim::Instant{stir.at.millis - kMargin.millis}));
    lull.to = played.session.position();
    const bool known =
        std::any_of(played.trimmed.begin(), played.trimmed.end(), [&](const Span& old) {
          return is_before(old.from, lull.to) && is_before(lull.from, old.to);
        });
    if (known || statement_at(played, lull.from, true) == nullptr ||
        statement_at(played, lull.to, false) == nullptr)
      continue;
    for (Insertion& mark : trim_marks(lull)) marks.push_back(std::move(mark));
  }
  return marks;
}

}  // namespace story
