#include "app/front_ends/window/common/commands.h"

#include <algorithm>

#include "app/front_ends/window/common/actions.h"
#include "app/front_ends/window/common/scripted_run.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/program.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/presenting/live/wall_names.h"
#include "app/simulation/decisions/weight.h"
#include "app/simulation/scenario/advice.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/text.h"
#include "app/support/characters/shortened.h"
#include "app/support/words/error.h"

namespace ui {

using words::tr;

namespace {

std::uint64_t newest_fact(const ShownRun& run) {
  return run.facts().empty() ? 0 : run.facts().back().id;
}

// `put x, 1` and `get x?` are valid, but their keys may not be the ones that the user meant.
std::string odd_key_remark(const sim::Command& command) {
  const auto* const request = std::get_if<sim::Request>(&command);
  if (request == nullptr || request->key.find_first_of(",=?") == std::string::npos) return "";
  return tr("The key is {1}, with its punctuation",
            scenario::in_quotes(characters::shortened(request->key, 40)));
}

// Makes the statements lines of the scenario. The past stays as it is, and so does the selection.
Status insert_statements(const std::vector<scenario::Statement>& statements, ScriptedRun& scripting,
                         Playback& playback, UiState& state) {
  std::vector<std::string> lines;
  sim::Cluster ahead = playback.run().session()->cluster().clone();
  for (const scenario::Statement& statement : statements) {
    // An impossible command would end the scenario.
    if (const auto* command = std::get_if<sim::Command>(&statement.what))
      RAFT_TRY(ahead.execute(*command));
    lines.push_back(scenario::print(statement));
  }
  const scene::Target selected = state.selected;
  const Changes changes = playback.readings().changes;
  RAFT_TRY(scripting.insert(lines));
  state.selected = selected;
  playback.readings().changes = changes;
  return ok();
}

bool are_all_statements(const std::vector<std::string>& lines) {
  return std::none_of(lines.begin(), lines.end(), [](const std::string& line) {
    return scenario::parse_words(line, nullptr).error.has_value();
  });
}

}  // namespace

// Returns the text of a node's latest refusal after the fact with id `before`, if any. A node may
// refuse a valid command. That is not an error, but the user should see it.
std::string Commands::refusal_since(std::uint64_t before) const {
  const ShownRun& run = playback_.run();
  for (auto fact = run.facts().rbegin(); fact != run.facts().rend(); ++fact) {
    if (fact->id <= before) break;
    const auto* note = std::get_if<kv::Note>(&fact->detail);
    if (decisions::weight_of(*fact) != decisions::Weight::kRefusal &&
        (note == nullptr || !note->repeated))
      continue;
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
  const Result<bool> inserts = scripting_->prepare_for({command, {}});
  if (!inserts) {
    state_.notice = words::sentence_of(inserts.error()).text();
    return;
  }
  if (before_ && !*inserts) before_();
  Run& run = playback_.run();
  Changes& changes = playback_.readings().changes;
  changes.remember(run.view());
  const std::uint64_t before = newest_fact(run);
  const Status done = *inserts ? insert_statements({{command, {}}}, *scripting_, playback_, state_)
                               : run.act(command);
  state_.console.echo = scenario::print(command);
  state_.console.offer.clear();
  state_.console.error = done ? "" : words::sentence_of(done.error()).text();
  if (!done) {
    state_.needs_program = lacks_program(run.session());
    return;
  }
  if (state_.notice.empty()) state_.notice = refusal_since(before);
  changes.note();
  state_.welcome_open = false;
}

void Commands::run(const std::vector<std::string>& lines) {
  // In Step, several lines are one edit with one rerun.
  if (lines.size() > 1 && state_.shown.has(Show::kStep) && why_not().empty() &&
      scripting_->why_read_only().empty() && are_all_statements(lines)) {
    const Status done = scripting_->insert(lines);
    state_.console.error = done ? "" : words::sentence_of(done.error()).text();
    if (done) state_.console.text.clear();
    return;
  }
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
  console.offer.clear();
  console.echo.clear();
  if (line.find_first_not_of(" \t") == std::string::npos) return;
  if (console.history.empty() || console.history.back() != line) console.history.push_back(line);
  console.recalled = console.history.size();
  const std::string plain = names_ ? presenting::without_wall_names(line, names_()) : line;
  if (!take_words_(plain)) run_statements(plain);
  if (console.error.empty()) console.text.clear();
}

void Commands::run_statements(const std::string& line) {
  ConsoleState& console = state_.console;
  Run& run = playback_.run();
  const auto refuse = [&](std::string why) {
    console.error = std::move(why);
    // A puzzle allows only its own moves.
    if (why_not().empty() && !state_.shown.has(Show::kPuzzle))
      console.offer = scenario::offer_for(line, &run.view());
  };
  scenario::ParsedWords parsed = scenario::parse_words(line, &run.view());
  if (parsed.error)
    return refuse(tr("column {1}: {2}", parsed.error->column, parsed.error->message.text()));
  if (parsed.statements.empty()) return;
  console.error = why_not();
  if (!console.error.empty()) return;
  playback_.make_way();
  const Result<bool> inserts = scripting_->prepare_for(parsed.statements.front());
  if (!inserts) {
    console.error = words::sentence_of(inserts.error()).text();
    return;
  }
  if (before_ && !*inserts) before_();
  Changes& changes = playback_.readings().changes;
  changes.remember(run.view());
  const std::uint64_t before = newest_fact(run);
  for (scenario::Statement& statement : parsed.statements) {
    auto* const command = std::get_if<sim::Command>(&statement.what);
    auto* const compact = std::get_if<sim::Compact>(command);
    if (compact != nullptr && compact->node == raft::kNoNode && !run.view().config.is_figure_2()) {
      compact->node = run.view().leader;
      if (compact->node == raft::kNoNode)
        return refuse(tr("there is no leader that could compact: name a node, as in compact n1"));
    }
    // Pause, so that the user sees the moment at which `until` stops.
    if (std::holds_alternative<scenario::Until>(statement.what)) state_.playing = false;
    const std::string usual = scenario::print(statement);
    Status done = *inserts ? ok() : run.execute(statement);
    // The statements of one line are inserted together, so that one undo takes them back.
    if (*inserts && &statement == &parsed.statements.back())
      done = insert_statements(parsed.statements, *scripting_, playback_, state_);
    if (!done) {
      const std::string why = words::sentence_of(done.error()).text();
      state_.needs_program = lacks_program(run.session());
      refuse(scenario::parse_as_written(line).statement ? why : usual + ": " + why);
      if (std::holds_alternative<scenario::Seed>(statement.what) ||
          std::holds_alternative<scenario::Nodes>(statement.what))
        console.offer = "new";
      return;
    }
    console.echo += (console.echo.empty() ? "" : " · ") + usual;
    // After `tick` or `until`, a refusal may have nothing to do with this line.
    if (command == nullptr) continue;
    if (state_.notice.empty()) state_.notice = refusal_since(before);
    if (state_.notice.empty()) state_.notice = odd_key_remark(*command);
  }
  changes.note();
  state_.welcome_open = false;
}

}  // namespace ui
