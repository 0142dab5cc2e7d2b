#include "app/front_ends/window/actions/commands.h"

#include <algorithm>

#include "app/front_ends/window/actions/actions.h"
#include "app/front_ends/window/actions/asking.h"
#include "app/front_ends/window/actions/own_cores.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/simulation/analysis/changes.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/support/characters/meant.h"

namespace ui {

using words::tr;

namespace {

std::uint64_t newest_fact(const ShownRun& run) {
  return run.facts().empty() ? 0 : run.facts().back().id;
}

// If the line is `compact` or `compact to N`, which name no node, inserts the leader's name.
// Returns nullopt if the line needs a leader and there is none.
std::optional<std::string> with_leader_named(const std::string& line,
                                             const sim::ClusterView& view) {
  constexpr std::string_view kCompact = "compact";
  const std::string words = characters::as_meant(characters::shown_part(line));
  if (words != kCompact && !words.starts_with("compact to ")) return line;
  if (view.leader == raft::kNoNode) return std::nullopt;
  return scenario::print(sim::Compact{view.leader}) + words.substr(kCompact.size());
}

}  // namespace

// Returns the text of a node's latest refusal after the fact with id `before`, if any. A node may
// refuse a valid command. That is not an error, but the user should see it.
std::string Commands::refusal_since(std::uint64_t before) const {
  const ShownRun& run = playback_.run();
  for (auto fact = run.facts().rbegin(); fact != run.facts().rend(); ++fact) {
    if (fact->id <= before) break;
    if (!analysis::is_refusal(*fact)) continue;
    const words::Narration words = run.words(*fact);
    return words.reason.empty() ? words.what.text()
                                : words.what.text() + ": " + words.reason.text();
  }
  return "";
}

std::string Commands::why_not() const {
  if (std::string why = state_.shown.why_not(Use::kCommand); !why.empty()) return why;
  return playback_.run().why_not(Needs::kActing);
}

void Commands::act(const sim::Command& command) {
  state_.notice = why_not();
  if (!state_.notice.empty()) return;
  playback_.make_way();
  if (before_) before_();
  Run& run = playback_.run();
  Changes& changes = playback_.readings().changes;
  changes.remember(run.view());
  const std::uint64_t before = newest_fact(run);
  const Status done = run.act(command);
  state_.console.echo = scenario::print(command);
  state_.console.error = done ? "" : done.error().message;
  if (!done) {
    state_.core.asked = lacks_program(run.session());
    return;
  }
  state_.notice = refusal_since(before);
  changes.note(run.view());
  state_.welcome_open = false;
}

void Commands::run(const std::vector<std::string>& lines) {
  for (const std::string& line : lines) {
    run_line(line);
    if (state_.console.error.empty()) continue;
    // If several lines were pasted, leave the failed one in the field.
    if (lines.size() > 1) state_.console.put = line;
    state_.console.select_all = lines.size() > 1 || line == state_.console.text;
    return;
  }
}

void Commands::run_line(const std::string& line) {
  ConsoleState& console = state_.console;
  state_.notice.clear();
  console.error.clear();
  console.echo.clear();
  if (line.find_first_not_of(" \t") == std::string::npos) return;
  if (console.history.empty() || console.history.back() != line) console.history.push_back(line);
  console.recalled = console.history.size();
  if (go_back(line) || ask(line)) return;
  if (line == "help" || line == "?") {
    state_.dialog.open = Dialog::kKeys;
    state_.dialog.fresh = true;
    state_.console.text.clear();
    return;
  }
  const std::optional<std::string> whole = with_leader_named(line, playback_.run().view());
  if (!whole) {
    console.error = tr("there is no leader that could compact: name a node, as in compact n1");
    return;
  }
  const scenario::ParsedLine parsed = scenario::parse_line(*whole, "console");
  if (parsed.error) {
    console.error = tr("column {1}: {2}", parsed.error->column, parsed.error->message);
    return;
  }
  if (!parsed.statement) return;
  console.error = why_not();
  if (!console.error.empty()) return;
  playback_.make_way();
  if (before_) before_();
  Run& run = playback_.run();
  Changes& changes = playback_.readings().changes;
  changes.remember(run.view());
  const std::uint64_t before = newest_fact(run);
  // Pause, so that the user sees the moment at which `until` stops.
  if (std::holds_alternative<scenario::Until>(parsed.statement->what)) state_.playing = false;
  const Status done = run.execute(*parsed.statement);
  if (!done) {
    console.error = done.error().message;
    // The prefix "console:1:1: " is useless in the console.
    const std::string place = parsed.statement->place.text() + ": ";
    if (console.error.starts_with(place)) console.error.erase(0, place.size());
    state_.core.asked = lacks_program(run.session());
    return;
  }
  changes.note(run.view());
  // After `tick` or `until`, a refusal may have nothing to do with this line.
  if (std::holds_alternative<sim::Command>(parsed.statement->what))
    state_.notice = refusal_since(before);
  console.echo = *whole;
  console.text.clear();
  state_.welcome_open = false;
}

bool Commands::ask(const std::string& line) {
  const scenario::LexedLine words = scenario::lex(line);
  if (!scenario::Cursor(words).next_is("why")) return false;
  const Result<why::Question> question = why::parse_question(line);
  const Status asked = question ? asking_.ask(*question) : question.error();
  if (!asked) {
    state_.console.error = asked.error().message;
    return true;
  }
  state_.console.echo = line;
  state_.console.text.clear();
  return true;
}

bool Commands::go_back(const std::string& line) {
  const std::size_t word = line.find_first_not_of(" \t");
  if (word == std::string::npos || line.compare(word, 4, "back") != 0) return false;
  std::string count = line.substr(word + 4);
  if (!count.empty() && count[0] != ' ' && count[0] != '\t') return false;
  count.erase(0, count.find_first_not_of(" \t"));
  count.erase(count.find_last_not_of(" \t") + 1);
  const auto events = count.empty() ? std::optional<std::uint64_t>(1) : scenario::to_number(count);
  if (!events) {
    state_.console.error =
        tr("column {1}: {2}", 6, "expected a number of events, found '" + count + "'");
    return true;
  }
  const std::uint64_t now = playback_.run().view().position.events;
  playback_.go_to(session::AtEvent{now - std::min(now, *events)});
  state_.console.echo = line;
  state_.console.text.clear();
  return true;
}

}  // namespace ui
