#include "app/explaining/script/renumber.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/explaining/script/line_map.h"
#include "app/explaining/step/rerun.h"
#include "app/simulation/cluster/message_pattern.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/session/replace_branch.h"
#include "app/support/characters/unicode.h"

namespace script {
namespace {

struct NumberMention {
  std::size_t offset = 0, size = 0;  // of the digits
  std::uint64_t number = 0;
};

// A quick test that spares most lines the parser.
bool has_letter_and_digit(std::string_view line, std::string_view letters) {
  for (std::size_t at = 1; at < line.size(); ++at) {
    if (line[at] >= '0' && line[at] <= '9' && letters.find(line[at - 1]) != std::string_view::npos)
      return true;
  }
  return false;
}

// Returns the last mention first. A key, a value or a comment that reads "r2" is no mention.
std::vector<NumberMention> mentioned_requests(const WrittenLine& line) {
  std::vector<NumberMention> found;
  if (line.was == 0 || !has_letter_and_digit(line.text, "rR")) return found;
  const auto statement = first_statement(line.text);
  if (!statement || !(std::holds_alternative<scenario::Expect>(statement->what) ||
                      std::holds_alternative<scenario::Until>(statement->what) ||
                      std::holds_alternative<scenario::Never>(statement->what)))
    return found;
  const WrittenWords written(line.text);
  for (std::size_t i = written.words.size(); i-- > 1;) {
    const std::string_view word = written.words[i].substr(0, written.words[i].find(','));
    const auto number = scenario::to_numbered('r', characters::in_small_letters(word));
    if (number && characters::in_small_letters(written.words[i - 1]) == "result")
      found.push_back({written.offset_of(word) + 1, word.size() - 1, *number});
  }
  return found;
}

const Line& line_in_old_run(const Played& played, const WrittenLine& line) {
  static const Line kNone;
  return line.was == 0 || line.was > played.lines.size() ? kNone : played.lines[line.was - 1];
}

// The requests of `clients` take numbers, too, and after an edit there may be more or fewer of
// them. So this plays the edited lines, to see which numbers their own requests get.
class NumberingRun {
 public:
  NumberingRun(const Played& played, const sim::Position& from) : played_(played), from_(from) {}

  // Returns false if the line fails, or if the run would keep the user waiting.
  bool play(const std::string& line) {
    if (!run_ && !begin()) return false;
    const scenario::ParsedWords parsed = scenario::parse_words(line, &run_->view());
    return std::all_of(parsed.statements.begin(), parsed.statements.end(),
                       [this](const scenario::Statement& one) { return execute(one); });
  }
  std::uint64_t requests() const { return run_->cluster().request_count(); }

 private:
  static constexpr std::uint64_t kMostEvents = 50'000;

  bool begin() {
    const session::Session* const old = played_.session;
    if (old == nullptr || old->cluster().config().program || old->checkpoint(0) == nullptr)
      return false;
    run_ = session::copy_of(*old);
    return run_->seek(session::AtPosition{from_}) && run_->fork();
  }

  bool wait(sim::Duration time, const scenario::Predicate* goal = nullptr) {
    run_->breakpoints().clear();
    if (goal != nullptr && run_->holds(*goal)) return true;
    if (goal != nullptr) run_->breakpoints().push_back(*goal);
    run_->run(run_->position().at + time, [this] { return has_room_for(0); });
    return has_room_for(0);
  }
  bool has_room_for(std::uint64_t events) const {
    return run_->position().events + events < from_.events + kMostEvents;
  }

  // It goes on after a check that fails, because the user may mend that line next.
  bool execute(const scenario::Statement& statement) {
    const auto& what = statement.what;
    if (const auto* tick = std::get_if<scenario::Tick>(&what)) return wait(tick->by);
    if (const auto* never = std::get_if<scenario::Never>(&what)) return wait(never->lasting);
    if (const auto* until = std::get_if<scenario::Until>(&what))
      return wait(until->within, &until->predicate);
    if (const auto* steps = std::get_if<scenario::Step>(&what))
      return has_room_for(steps->items) && run_->execute(statement);
    return !std::holds_alternative<sim::Command>(what) ||
           (has_room_for(1) && run_->execute(statement));
  }

  const Played& played_;
  sim::Position from_;
  std::optional<session::Session> run_;
};

bool has_workload_line(const WrittenLines& lines, const Played& played) {
  std::uint64_t by_lines = 0;
  for (const Line& line : played.lines) {
    if (line.from && line.requests_before > by_lines) return true;
    by_lines += line.requests.size();
  }
  return std::any_of(lines.begin(), lines.end(), [](const WrittenLine& line) {
    const auto statement = first_statement(line.was == 0 ? line.text : "");
    return statement && std::get_if<sim::Workload>(std::get_if<sim::Command>(&statement->what));
  });
}

// Returns 999, or more nines if the run has many requests.
std::uint64_t unused_request_number(const Played& played) {
  std::uint64_t most = played.lines.size(), number = 999;
  for (const Line& line : played.lines) most = std::max(most, line.requests_before);
  while (number < most * 10) number = number * 10 + 9;
  return number;
}

// Returns the line with its message named by type and link, or nullopt if that is not possible.
std::optional<std::string> with_message_link(const WrittenWords& written, std::uint64_t id,
                                             const sim::ClusterView& view) {
  const auto message = std::find_if(view.messages.begin(), view.messages.end(),
                                    [id](const sim::MessageView& one) { return one.id == id; });
  if (message == view.messages.end()) return std::nullopt;
  const sim::MessagePattern pattern{message->type, message->from, message->to};
  const auto earlier = std::count_if(view.messages.begin(), message, [&](const auto& one) {
    return pattern.matches(one.type, one.from, one.to);
  });
  const WrittenWords code(written.code);
  const std::string named =
      code.with(code.words[1], std::string(message->type) + " " + scenario::print(message->from) +
                                   "->" + scenario::print(message->to)) +
      (earlier == 0 ? "" : " nth=" + std::to_string(earlier + 1));
  if (!first_statement(named)) return std::nullopt;
  return written.with(written.code, named);
}

// Returns the new number of an old line, also if it was moved past others. 0 means that it is gone.
std::size_t line_after_edit(const WrittenLine& old, const LineMap& map, const WrittenLines& lines) {
  if (map.now(old.was) != 0) return map.now(old.was);
  const auto moved = std::find_if(lines.begin(), lines.end(), [&](const WrittenLine& line) {
    return map.was(line.was) == 0 && line.text == old.text;
  });
  return moved == lines.end() ? 0 : moved->was;
}

}  // namespace

std::size_t renumber_requests(WrittenLines& lines, std::size_t first, const Played& played,
                              const RequestShift& shift) {
  std::size_t end = lines.size(), orphan = 0;
  while (end > first && mentioned_requests(lines[end - 1]).empty()) --end;
  const std::uint64_t unused = unused_request_number(played);
  NumberingRun run(played, shift.at);
  bool plays = end > first && has_workload_line(lines, played);
  std::map<std::uint64_t, std::uint64_t> seen;  // the new number for each old one
  for (std::size_t i = first; i < end; ++i) {
    for (const auto& [offset, size, old] : mentioned_requests(lines[i])) {
      if (old <= shift.made) continue;
      std::uint64_t number = seen.contains(old) ? seen[old] : old + shift.added - shift.omitted;
      if (old <= shift.made + shift.omitted) {
        number = unused;
        if (orphan == 0) orphan = lines[i].was;
      }
      if (number != old && number != 0) lines[i].text.replace(offset, size, std::to_string(number));
    }
    plays = plays && run.play(lines[i].text);
    if (!plays) continue;
    const std::vector<std::uint64_t>& own = line_in_old_run(played, lines[i]).requests;
    for (const std::uint64_t old : own) seen[old] = run.requests() - (own.back() - old);
  }
  return orphan;
}

void name_messages_by_link(WrittenLines& lines, std::size_t first, const Played& played) {
  step::Rerun rerun;
  for (std::size_t i = first; i < lines.size(); ++i) {
    const std::optional<sim::Position>& from = line_in_old_run(played, lines[i]).from;
    if (!from || !has_letter_and_digit(lines[i].text, "mM")) continue;
    const auto statement = first_statement(lines[i].text);
    const auto* const command = statement ? std::get_if<sim::Command>(&statement->what) : nullptr;
    if (command == nullptr ||
        !sim::is_one_of<sim::Deliver, sim::Drop, sim::Duplicate, sim::DelayBy>(*command))
      continue;
    const WrittenWords written(lines[i].text);
    const auto id = scenario::to_numbered('m', characters::in_small_letters(written.words[1]));
    if (!id || !rerun.go_to(*played.session, from->events)) continue;
    if (auto named = with_message_link(written, *id, rerun.cluster().view()))
      lines[i].text = *std::move(named);
  }
}

void RequestWatch::follow(const Outcome& ran) {
  const std::vector<Line>& results = ran.run.lines;
  std::map<std::uint64_t, Maker> makers;
  for (std::size_t i = 0; i < results.size(); ++i) {
    for (std::size_t nth = 0; nth < results[i].requests.size(); ++nth)
      makers[results[i].requests[nth]] = {i + 1, nth};
  }
  shifted_.clear();
  const WrittenLines old = written_lines(text_), lines = written_lines(ran.text);
  const LineMap map(text_, ran.text);
  const std::uint64_t unused = unused_request_number({results, nullptr});
  bool is_undecided = false;
  for (const WrittenLine& line : lines) {
    const std::size_t was = map.was(line.was);
    if (was == 0 || was > old.size() || old[was - 1].text != line.text) continue;
    for (const auto& [offset, size, number] : mentioned_requests(line)) {
      const auto maker = makers_.find(number);
      if (maker == makers_.end()) continue;
      const std::size_t now = line_after_edit(old[maker->second.line - 1], map, lines);
      const Line none, &made = now == 0 || now > results.size() ? none : results[now - 1];
      if (made.state == LineState::kNotReached || made.state == LineState::kFailed) {
        is_undecided = true;
      } else if (maker->second.nth >= made.requests.size()) {
        if (makers.contains(number)) shifted_.push_back({line.was, offset, size, number, unused});
      } else if (made.requests[maker->second.nth] != number) {
        shifted_.push_back({line.was, offset, size, number, made.requests[maker->second.nth]});
      }
    }
  }
  if (is_undecided || !shifted_.empty()) return;
  text_ = ran.text;
  makers_ = std::move(makers);
}

std::string RequestWatch::renumbered(std::string_view text) const {
  WrittenLines lines = written_lines(text);
  for (const Shifted& one : shifted_)
    lines[one.line - 1].text.replace(one.offset, one.size, std::to_string(one.meant));
  return joined_like(text, lines);
}

}  // namespace script
