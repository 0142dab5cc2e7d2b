#include "app/front_ends/window/features/watch/console_words.h"

#include <algorithm>
#include <utility>

#include "app/explaining/explain/sentences.h"
#include "app/front_ends/window/common/actions.h"
#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/front_ends/window/features/watch/asking.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/presenting/offers.h"
#include "app/simulation/scenario/advice.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/other_words.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/spelling.h"
#include "app/support/characters/meant.h"
#include "app/support/words/error.h"
#include "raft/node_name.h"

namespace ui {
namespace {

using scenario::is_listed;
using scenario::LineWords;
using words::tr;

// The first of each row's words is the usual one.
constexpr std::pair<std::string_view, Action> kTypedActions[] = {
    {"undo", action::kUndo},
    {"redo", action::kRedo},
    {"new reset", action::kNewRun},
    {"save", action::kSave},
    {"open load", action::kOpen},
    {"share export", action::kExport},
    {"quit exit", action::kQuit},
    {"faster", action::kFaster},
    {"slower", action::kSlower},
    {"ring", action::kRing},
    {"sequence messages", action::kSequence},
    {"both", action::kBoth},
    {"history", action::kHistory},
    {"options config", action::kOptions},
    {"faults", action::kFaults}};

bool typed_go_back(Common& app, const LineWords& typed) {
  ConsoleState& console = app.state().console;
  const std::string count = scenario::line_of_words(typed, 1);
  if (is_listed(typed[0], "tick step go") && (count.starts_with('-') || count == "back")) {
    console.error = tr("back takes events back, and the key Down takes a tick back");
    console.offer = "back 1";
    return true;
  }
  if (!is_listed(typed[0], "back rewind prev previous")) return false;
  const auto events = scenario::to_number(count.empty() ? "1" : count);
  if (!events) {
    console.error = tr("column {1}: {2}", typed[0].size() + 2,
                       tr("expected a number of events, found '{1}'", count));
    console.offer = "back 1";
    return true;
  }
  const std::uint64_t now = app.playback().run().view().position.events;
  app.playback().go_to(session::AtEvent{now - std::min(now, *events)});
  console.echo = "back " + std::to_string(*events);
  return true;
}

bool typed_ask(Common& app, const std::string& line, const LineWords& typed) {
  if (typed[0] != "why") return false;
  if (why::asks_why_failed(line)) {
    if (!app.state().shown.has(Show::kStep)) app.perform(action::kStepMode);
    app.part<Asking>().close();
    app.state().signals.pane_wanted.send("result");
    app.state().console.echo = "why failed";
    return true;
  }
  const sim::ClusterView& view = app.playback().run().view();
  const std::string example =
      view.leader == raft::kNoNode ? "why no leader" : "why commit " + raft::node_name(view.leader);
  const Result<why::Question> question = why::parse_typed_question(line, view.leader);
  const Status asked = question ? app.part<Asking>().ask(*question) : question.error();
  if (asked) {
    app.state().console.echo = "why " + why::print(*question);
  } else {
    app.state().console.error = words::sentence_of(asked.error()).text();
    app.state().console.offer = example;
  }
  return true;
}

bool typed_follow(Common& app, const LineWords& typed) {
  if (typed[0] != "follow") return false;
  const std::string what =
      scenario::line_of_words(typed, typed.size() > 2 && typed[1] == "entry" ? 2 : 1);
  if (const Result<decisions::Thread> thread = decisions::parse_thread(what)) {
    app.part<StepInWatch>().follow(*thread);
    app.state().console.echo = "follow " + what;
  } else {
    app.state().console.error = words::sentence_of(thread.error()).text();
  }
  return true;
}

bool typed_help(Common& app, const LineWords& typed) {
  if (!is_listed(typed[0], "help ? man commands")) return false;
  const sim::ClusterView& view = app.playback().run().view();
  const LineWords usual = scenario::usual_spelling(scenario::line_of_words(typed, 1), &view).lines;
  for (const scenario::CommandHelp& row : scenario::command_help()) {
    if (usual.empty() || row.word != usual[0].substr(0, usual[0].find(' '))) continue;
    app.state().notice = tr("{1}: {2}. Example: {3}", std::string(row.usage), tr(row.what),
                            scenario::example_of(row.word, &view));
    return true;
  }
  app.state().dialog.open = Dialog::kKeys;
  app.state().dialog.fresh = true;
  return true;
}

bool typed_press(Common& app, const LineWords& typed) {
  const std::string word = scenario::line_of_words(typed, typed[0] == "show" ? 1 : 0);
  for (const auto& [names, action] : kTypedActions) {
    if (!is_listed(word, names)) continue;
    app.state().console.echo = names.substr(0, names.find(' '));
    app.perform(action);
    return true;
  }
  if (typed.size() > 1) return false;
  if (const bool plays = is_listed(word, "play run go start continue");
      plays || is_listed(word, "pause stop")) {
    if (plays != app.state().playing) app.perform(action::kPlayPause);
    app.state().console.echo = plays ? "play" : "pause";
    return true;
  }
  const sim::ClusterView& view = app.playback().run().view();
  if (view.nodes.empty()) return false;
  // The label of a button does what the button does. Partition cuts off the leader.
  const presenting::BarOffers bar = presenting::bar_offers(view, raft::kNoNode);
  for (const presenting::QuickOffer* offer : {&bar.write, &bar.read, &bar.partition}) {
    if (word != offer->name || !offer->command) continue;
    app.commands().act(*offer->command);
    return true;
  }
  return false;
}

bool typed_show(Common& app, const LineWords& typed) {
  const sim::ClusterView& view = app.playback().run().view();
  raft::NodeId node;
  bool logs = false;
  for (const std::string& word : typed) {
    if (const auto named = scenario::to_node_loosely(word); named && typed[0] != "leader") {
      node = *named;
    } else if (is_listed(word, "log logs store stores kv entries commit")) {
      logs = true;
    } else if (!is_listed(word,
                          "show print inspect select dump list ls state status info who who's what "
                          "is the of all current leader leads term cluster node nodes")) {
      return false;
    }
  }
  if (typed.back() == "leader" && is_listed(typed[0], "show inspect select")) node = view.leader;
  ConsoleState& console = app.state().console;
  if (node != raft::kNoNode && view.node(node) == nullptr) {
    console.error = tr("That node does not exist");
    console.offer = "show n1";
  } else if (node != raft::kNoNode) {
    app.state().selected = scene::Target::of_node(node);
    show_selection(app.state());
    console.echo = "show " + raft::node_name(node);
  } else if (logs) {
    app.state().logs_open = app.state().own<WatchState>().logs.wanted = true;
    console.echo = "show logs";
  } else if (app.playback().run().covers().any()) {
    app.state().notice = tr("hidden until you answer");
  } else {
    // The notice stays while time passes, so it names its moment.
    app.state().notice = tr("At tick {1}: {2}", sim::short_text({view.position.at.millis}),
                            explain::cluster_sentence(view));
  }
  return true;
}

}  // namespace

bool run_console_words(Common& app, const std::string& line) {
  if (scenario::parse_as_written(line).statement) return false;
  std::string plain = characters::as_meant(line);
  if (plain == "?") plain = "help";
  plain.erase(plain.find_last_not_of("? \t") + 1);
  const LineWords typed = scenario::words_of_line(plain);
  return !typed.empty() &&
         (typed_go_back(app, typed) || typed_ask(app, line, typed) || typed_follow(app, typed) ||
          typed_help(app, typed) || typed_press(app, typed) || typed_show(app, typed));
}

}  // namespace ui
