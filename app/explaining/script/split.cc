#include "app/explaining/script/split.h"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"

namespace script {
namespace {

using AnyLine = scenario::Statement::What;

std::string usual_line(const AnyLine& what) { return scenario::print({what, {}}); }

// Makes the line say `what`. If only its last number has to change, the rest keeps its spelling.
std::string reworded_line(const std::string& line, const AnyLine& what) {
  const WrittenWords written(line);
  const std::string usual = usual_line(what), number = usual.substr(usual.rfind(' ') + 1),
                    code(written.code);
  if (std::holds_alternative<sim::Command>(what)) return written.with(written.code, usual);
  for (const std::string& attempt : {line, written.with(written.words.back(), number),
                                     written.with(written.code, code + " within " + number)}) {
    const auto statement = scenario::parse_line(attempt).statement;
    if (statement && scenario::print(*statement) == usual) return attempt;
  }
  return written.with(written.code, usual);
}

// The statements that take the place of one line.
struct LineHalves {
  std::vector<AnyLine> parts{};
  std::size_t before = 0;  // so many of them run up to the position
};

class LineSplitter {
 public:
  LineSplitter(WrittenLines& lines, const Played& played, const sim::Position& at)
      : lines_(lines), played_(played), at_(at) {}

  Seam split(std::size_t after) {
    std::size_t last = 0;  // the last line that has passed by the position
    for (std::size_t i = 0; i < std::min(lines_.size(), played_.lines.size()); ++i) {
      const Line& line = played_.lines[i];
      if (line.state == LineState::kNothing || line.state == LineState::kLeftOut) continue;
      if (has_passed(line) && line.to && !session::is_before(at_, *line.to)) {
        last = i + 1;
        if (last == after && *line.to == at_) return {last};
      } else if (line.from && session::is_before(*line.from, at_)) {
        return {split_line(i)};
      } else {
        return wait_after(last, i);
      }
    }
    return wait_after(last, lines_.size());
  }

 private:
  // Returns the `tick` and the `step` that lead to the position. Either may be missing.
  std::vector<AnyLine> waits_from(const sim::Position& from) const {
    std::vector<AnyLine> waits;
    if (from.at < at_.at) waits.emplace_back(scenario::Tick{at_.at - from.at});
    const std::uint64_t done = tick_end(played_, from, at_.at).events;
    if (done < at_.events) waits.emplace_back(scenario::Step{at_.events - done});
    return waits;
  }

  template <class Wait>
  bool is_wait(std::size_t number) const {
    const auto statement = first_statement(number == 0 ? "" : lines_[number - 1].text);
    return statement && std::holds_alternative<Wait>(statement->what);
  }

  WrittenLines::iterator place(std::size_t index) {
    return lines_.begin() + static_cast<std::ptrdiff_t>(index);
  }

  // `next` is the index of the next statement. The comments above it stay with it.
  Seam wait_after(std::size_t last, std::size_t next) {
    const sim::Position end = last == 0 ? sim::Position{} : *played_.lines[last - 1].to;
    if (session::is_before(end, at_)) {
      // A `step` that only follows a `tick` into its last instant becomes part of a longer `tick`.
      if (is_wait<scenario::Step>(last) && is_wait<scenario::Tick>(last - 1) &&
          played_.lines[last - 1].from->at == end.at &&
          lines_[last - 1].text.find('#') == std::string::npos)
        lines_.erase(place(--last));
      if (is_wait<scenario::Tick>(last)) {
        const std::vector<AnyLine> waits = waits_from(*played_.lines[last - 1].from);
        return {replace(last - 1, {waits, waits.size()}, 0)};
      }
    }
    std::size_t seam = next;
    while (seam > 0 && WrittenWords(lines_[seam - 1].text).words.empty()) --seam;
    if (seam == 0) seam = next;
    const std::vector<AnyLine> waits = waits_from(end);
    for (const AnyLine& wait : waits) lines_.insert(place(seam++), {usual_line(wait)});
    return {seam, last == 0 && waits.empty()};
  }

  // Words such as `leader` keep the meaning that they had when the line began.
  std::vector<scenario::Statement> statements_of(std::size_t index) const {
    auto statements = scenario::parse_words(lines_[index].text, nullptr).statements;
    if (statements.empty() || statements.front().unresolved.empty()) return statements;
    const auto cluster = cluster_at(played_, *played_.lines[index].from);
    if (!cluster) return {};
    const sim::ClusterView view = cluster->view();
    return scenario::parse_words(lines_[index].text, &view).statements;
  }

  LineHalves halves_of_wait(AnyLine wait, const Line& line) const {
    const sim::Position from = *line.from, to = line.to.value_or(from);
    const sim::Duration spent = at_.at - from.at;
    // A failed wait that has no time left begins anew, so that the action can still help it.
    const auto shorten = [spent](sim::Duration& time) {
      if (spent < time) time.millis -= spent.millis;
    };
    std::vector<AnyLine> parts = waits_from(from);
    if (auto* tick = std::get_if<scenario::Tick>(&wait)) {
      shorten(tick->by);
    } else if (auto* until = std::get_if<scenario::Until>(&wait)) {
      shorten(until->within);
    } else if (auto* never = std::get_if<scenario::Never>(&wait)) {
      if (spent.millis > 0 && at_.at <= to.at)
        parts.front() = scenario::Never{never->predicate, spent};
      // A `step` checks nothing, and the action may hide what its last event has done.
      if (std::holds_alternative<scenario::Step>(parts.back()) && session::is_before(at_, to))
        parts.emplace_back(scenario::Never{never->predicate, {}});
      shorten(never->lasting);
    } else if (auto* steps = std::get_if<scenario::Step>(&wait)) {
      const std::uint64_t events = at_.events - from.events;
      if (std::holds_alternative<scenario::Step>(parts.back())) parts = {scenario::Step{events}};
      if (events < steps->items) steps->items -= events;
    }
    parts.push_back(std::move(wait));
    return {parts, parts.size() - 1};
  }

  // A line such as `crash n1, n2` has one event for each command.
  LineHalves halves_of_commands(const std::vector<scenario::Statement>& commands,
                                const Line& line) const {
    const sim::Position reached = session::is_before(at_, *line.to) ? at_ : *line.to;
    const std::uint64_t done = reached.events - line.from->events;
    LineHalves halves;
    for (std::size_t i = 0; i <= commands.size(); ++i) {
      if (i == done) {
        for (const AnyLine& wait : waits_from(reached)) halves.parts.push_back(wait);
        halves.before = halves.parts.size();
      }
      if (i < commands.size()) halves.parts.push_back(commands[i].what);
    }
    return halves;
  }

  std::size_t split_line(std::size_t index) {
    const Line& line = played_.lines[index];
    const std::vector<scenario::Statement> statements = statements_of(index);
    if (statements.empty() || !line.to || line.from == line.to) {
      // The line has failed at once, and time has passed since.
      std::size_t last = index;
      while (last > 0 && !played_.lines[last - 1].to) --last;
      return wait_after(last, index).lines;
    }
    const AnyLine& what = statements.front().what;
    if (std::holds_alternative<sim::Command>(what)) {
      lines_[index].was = 0;
      return replace(index, halves_of_commands(statements, line), 0);
    }
    const LineHalves halves = halves_of_wait(what, line);
    return replace(index, halves, halves.parts.front().index() == what.index() ? 0 : halves.before);
  }

  // All parts get the line's indentation, and the part `heir` gets its comment. Returns the number
  // of lines up to the position.
  std::size_t replace(std::size_t index, const LineHalves& halves, std::size_t heir) {
    const WrittenLine old = lines_[index];
    const WrittenWords written(old.text);
    const std::string bare =
        old.text.substr(0, written.offset_of(written.code) + written.code.size());
    lines_.insert(place(index), halves.parts.size() - 1, old);
    for (std::size_t i = 0; i < halves.parts.size(); ++i)
      lines_[index + i].text = reworded_line(i == heir ? old.text : bare, halves.parts[i]);
    return index + halves.before;
  }

  WrittenLines& lines_;
  const Played& played_;
  sim::Position at_;
};

}  // namespace

Seam split_at(WrittenLines& lines, const Played& played, const sim::Position& at,
              std::size_t after) {
  return LineSplitter(lines, played, at).split(after);
}

}  // namespace script
