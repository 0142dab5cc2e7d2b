#include "app/simulation/session/narration.h"

#include <algorithm>

#include "app/simulation/decisions/words.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/text.h"
#include "app/simulation/teller/narrate.h"

namespace session {
namespace {

using decisions::Decision;
using decisions::Rank;

constexpr sim::Duration kWaitForEquals = sim::ticks(3);

bool is_narrated(const Decision& decision, const decisions::Segment& of_event) {
  // A command has its own line. Only a fault of a disk has more to say.
  if (decision.command) return decision.fact != 0;
  if (decision.rank() != Rank::kRefusal) {
    const bool is_call = decision.rule == decisions::AnyRule(decisions::WorldRule::kCalls);
    return decision.rank() >= Rank::kTurn || is_call ||
           decision.write_of(decisions::ValueKind::kAnswer) != nullptr;
  }
  // One refusal may pass through several rules. Those with a fact say the most, or else the first.
  const auto says_more = [&decision](const Decision& other) {
    return other.who == decision.who && other.rank() == Rank::kRefusal &&
           (other.fact != 0 || other.id < decision.id);
  };
  return decision.fact != 0 ||
         std::none_of(of_event.decisions.begin(), of_event.decisions.end(), says_more);
}

// The narration is the same, however a wait is split into lines.
bool only_waits(const scenario::Statement& statement) {
  return scenario::is_statement_of<scenario::Tick, scenario::Step>(statement);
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
  if (!facts_.empty() && facts_.back().event != fact.event) {
    facts_.clear();
    requests_.clear();
  }
  while (!waiting_.empty() && waiting_.front().merged.first.at + kWaitForEquals < fact.at)
    print_oldest();
  // No decision is told by a message that simply leaves or arrives.
  if (fact.message_type.empty() || fact.detail.index() != 0) facts_.push_back(fact);
}

void Narrator::on_request(const sim::Fact& fact, const sim::RequestView& request) {
  on_fact(fact);
  requests_[fact.id] = request;
}

void Narrator::on_decisions(const decisions::Segment& of_event) {
  for (const Decision& decision : of_event.decisions) {
    if (is_narrated(decision, of_event)) add(decision);
  }
  while (!waiting_.empty() && waiting_.front().merged.first.rank() != Rank::kRefusal)
    print_oldest();
}

void Narrator::add(const Decision& decision) {
  for (Waiting& earlier : waiting_) {
    const Decision& first = earlier.merged.first;
    if (decision.rank() == Rank::kRefusal && first.letter.id != 0 &&
        first.letter.head.term == decision.letter.head.term && is_equal(first, decision))
      return earlier.merged.add(decision);
  }
  const auto fact = std::find_if(facts_.begin(), facts_.end(),
                                 [&](const sim::Fact& one) { return one.id == decision.fact; });
  const auto request = requests_.find(decision.fact);
  waiting_.push_back(
      {decisions::Merged(decision),
       fact == facts_.end()
           ? words::Phrase()
           : words::sentence_of(*fact, request != requests_.end() ? &request->second : nullptr)});
}

void Narrator::print_oldest() {
  const auto& [merged, alone] = waiting_.front();
  const words::Phrase text = merged.count == 1 && !alone.empty()
                                 ? alone
                                 : decisions::with_source(merged.clause(), merged.first);
  line(merged.first.at, "  ", text.english());
  waiting_.pop_front();
}

void Narrator::flush() {
  while (!waiting_.empty()) print_oldest();
}

void Narrator::on_begin(const scenario::Statement& statement, const sim::Position& at) {
  if (!only_waits(statement)) flush();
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
  flush();
  line(violation.at, "!! ", "violated: " + violation_text(violation));
}

void Narrator::on_done(const scenario::Statement& statement, const sim::Position& at, bool done) {
  if (!done || !only_waits(statement)) flush();
  const bool expectation = scenario::is_expectation(statement) ||
                           scenario::is_statement_of<scenario::Until, scenario::Never>(statement);
  if (done && expectation) line(at.at, "ok ", scenario::print(statement));
  if (!done) line(at.at, "FAILED ", scenario::print(statement));
}

}  // namespace session
