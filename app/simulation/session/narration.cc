#include "app/simulation/session/narration.h"

#include "app/simulation/analysis/changes.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/text.h"
#include "app/simulation/teller/narrate.h"

namespace session {
namespace {

// The narration has the major changes and the answers, but not single messages. It also has each
// node that is told to follow, and each fault of the user's program.
bool is_narrated(const sim::Fact& fact) {
  if (const auto* note = std::get_if<kv::Note>(&fact.detail);
      note != nullptr &&
      (note->kind == kv::NoteKind::kNotRepeated || note->kind == kv::NoteKind::kAppliesAgain))
    return true;
  const analysis::Change change = analysis::change_of(fact);
  if (change == analysis::Change::kFollows)
    return fact.core.reason == raft::Reason::kHigherTermSeen ||
           fact.core.reason == raft::Reason::kVoterSaid;
  if (fact.kind == sim::FactKind::kCommand) return fact.node != raft::kNoNode;  // a disk fault
  return is_major(change) || fact.kind == sim::FactKind::kRequest;
}

std::string padded_time(sim::Instant at) {
  constexpr std::size_t kWidth = 10;
  const std::string text = sim::screen_text(at);
  return std::string(text.size() < kWidth ? kWidth - text.size() : 0, ' ') + text;
}

}  // namespace

void Narrator::line(sim::Instant at, std::string_view mark, std::string_view text) {
  out_(padded_time(at) + "  " + std::string(mark) + scenario::printable(text));
}

void Narrator::on_fact(const sim::Fact& fact) {
  if (!is_narrated(fact)) return;
  line(fact.at, "  ", words::sentence_of(fact).english());
}

void Narrator::on_request(const sim::Fact& fact, const sim::RequestView& request) {
  line(fact.at, "  ", words::sentence_of(fact, &request).english());
}

void Narrator::on_begin(const scenario::Statement& statement, const sim::Position& at) {
  if (const auto* say = std::get_if<scenario::Say>(&statement.what)) {
    out_("");
    out_(scenario::printable(say->text));
  } else if (const auto* bookmark = std::get_if<scenario::Bookmark>(&statement.what)) {
    line(at.at, "= ", "bookmark: " + bookmark->text);
  } else if (std::holds_alternative<sim::Command>(statement.what)) {
    line(at.at, "> ", scenario::print(statement));
  }
}

void Narrator::on_violation(const check::Violation& violation) {
  line(violation.at, "!! ", "violated: " + violation_text(violation));
}

void Narrator::on_done(const scenario::Statement& statement, const sim::Position& at, bool done) {
  const bool expectation = scenario::is_expectation(statement) ||
                           scenario::is_statement_of<scenario::Until, scenario::Never>(statement);
  if (done && expectation) line(at.at, "ok ", scenario::print(statement));
  if (!done) line(at.at, "FAILED ", scenario::print(statement));
}

}  // namespace session
