// Edits a scenario at random with keys and clicks, undoes, reloads and saves. After each step, the
// window must have the verdict and the digest of `raftarium run` on its text.
// RAFTARIUM_SEEDS sets the number of seeds, RAFTARIUM_FIRST_SEED the first one.
#include <gtest/gtest.h>

#include <filesystem>
#include <map>

#include "app/front_ends/window/features/step/requests.h"
#include "app/front_ends/window/features/step/scenario/diagnosing.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/support/files/whole_file.h"
#include "raft/rng.h"
#include "tests/script/wrong_belief.h"
#include "tests/ui/same_moment.h"
#include "tests/ui/scripted.h"

namespace ui {
namespace {

// How often each kind of step has had an effect.
using ScriptEffects = std::map<std::string, int>;

class RandomDebugger {
 public:
  RandomDebugger(std::uint64_t seed, ScriptEffects& effects)
      : rng_(seed, 0), effects_(effects), hurries_(seed % 2 == 0) {
    h_.state().reduced_motion = true;
    h_.app().part<Diagnosing>().set_allowance(0);
    if (hurries_) s_.set_patience({.at_once = 0, .slow = 1000});
    std::filesystem::remove(path_);
    if (seed % 3 != 0) {
      EXPECT_TRUE(files::write_file(path_, seed % 3 == 1 ? wrong_belief() : some_text()));
      EXPECT_TRUE(h_.app().open_file(path_));
    }
    h_.key('2', true);
    wait_for_script(h_);
  }

  // Returns what is wrong, with the steps that led there, or "".
  std::string work(std::uint64_t steps) {
    for (std::uint64_t i = 0; i < steps && wrong_.empty(); ++i) {
      const std::uint64_t revision = s_.revision();
      const std::string kind = take_step();
      if (hurries_) interrupt_run();
      wait_for_script(h_);
      if (revision != s_.revision()) ++effects_[kind];
      if (wrong_.empty()) wrong_ = misfit_of_script(h_);
      if (wrong_.empty() && rng_.below(4) == 0) wrong_ = stale_readings();
    }
    return wrong_.empty() ? "" : wrong_ + "\nafter: " + done_;
  }

 private:
  template <class T>
  T pick(const std::vector<T>& all) {
    return all[rng_.below(all.size())];
  }
  void note(const std::string& what) { done_ += what + ", "; }

  std::string some_line() {
    return pick<std::string>({"put x 3",
                              "get x",
                              "tick 2.5",
                              "tick 7 # wait",
                              "step 3",
                              "crash n2",
                              "restart all",
                              "kill leader",
                              "isolate n1",
                              "heal",
                              "until leader any within 30",
                              "until converged within 15",
                              "never halted n1 for 4",
                              "expect result r1 = ok",
                              "expect no violations",
                              "say \"look\"",
                              "bookmark \"here\"",
                              "set pre-vote on",
                              "network lossy",
                              "clients 1",
                              "# a comment",
                              "campaign n3"});
  }

  std::string some_text() {
    std::string text = "seed " + std::to_string(rng_.below(99)) + "\nnodes 3\nuntil leader any\n";
    for (std::uint64_t lines = rng_.below(6); lines > 0; --lines) text += some_line() + "\n";
    return text + "tick 3";
  }

  std::string take_step() {
    const bool is_stuck = s_.progress() == Scripting::Progress::kErrors && rng_.below(2) == 0;
    std::string kind =
        is_stuck ? "undo"
                 : pick<std::string>({"type", "type", "type", "click", "click", "console", "expect",
                                      "move", "move", "move", "try", "watch", "undo", "redo",
                                      "reload", "save", "lines", "replace", "letter"});
    note(kind);
    if (kind == "type") type();
    if (kind == "lines") edit_lines();
    if (kind == "replace") replace();
    if (kind == "letter") press_letter();
    if (kind == "click") press_button();
    if (kind == "console") use_console();
    if (kind == "expect") expect_role();
    if (kind == "move") move();
    if (kind == "try") try_another_run();
    if (kind == "watch") act_in_watch();
    if (kind == "undo" || kind == "redo") h_.key(kind == "undo" ? 'Z' : 'Y', true);
    if (kind == "reload") reload();
    if (kind == "save") save();
    return kind;
  }

  // No frame lies between these, so the second one meets a run that has only begun.
  void interrupt_run() {
    if (rng_.below(3) != 0) return;
    const auto action = pick<Action>(
        {action::kUndo, action::kBookmark, action::kOneTick, action::kNextBranch, action::kEscape});
    note("interrupt by " + std::string(action.name));
    s_.type(s_.text().size(), 0, "\ntick 2\n");
    s_.catch_up();
    h_.app().perform(action);
    h_.frame();
    if (s_.progress() == Scripting::Progress::kHeld) h_.key(key::kEnter, true);
  }

  void click_any(const std::string& start) {
    std::vector<std::string> names;
    for (const auto& [name, place] : h_.app().gui().widgets.all()) {
      if (name.starts_with(start) && place.enabled) names.push_back(name);
    }
    if (names.empty()) return;
    const std::string name = pick(names);
    note(name);
    h_.click(name);
  }

  void leave_field() {
    for (int i = 0; i < 3 && ImGui::GetIO().WantTextInput; ++i) h_.key(key::kEscape);
  }

  // Returns true if the editor has got the keyboard.
  bool click_into_text() {
    const auto field = h_.app().gui().widgets.find("script.text").value();
    const float share = static_cast<float>(5 + rng_.below(90)) / 100;
    h_.click_at({field.min.x + 80, field.min.y + share * (field.max.y - field.min.y)});
    return ImGui::GetIO().WantTextInput;
  }

  void edit_lines() {
    if (!click_into_text()) return;
    const auto [code, mods] = pick<std::pair<int, int>>({{key::kUp, mod::kAlt},
                                                         {key::kDown, mod::kAlt},
                                                         {'D', mod::kControl},
                                                         {'K', mod::kControl | mod::kShift},
                                                         {key::kF9, 0}});
    note("key " + std::to_string(code));
    give({.down = true, .code = code, .mods = mods});
    h_.frame();
    give({.code = code});
    wait_for_script(h_);
    leave_field();
    click_any(pick<std::string>({"script.renumber", "script.leave"}));
  }

  void replace() {
    h_.key('F', true);
    h_.replace(pick<std::string>({"n1", "n2", "3"}));
    h_.key('H', true);
    h_.replace(pick<std::string>({"n3", "2"}));
    click_any("find.");
    if (h_.has("find.close")) h_.click("find.close");
    leave_field();
  }

  void press_letter() {
    const std::string text = s_.text();
    const std::uint64_t shown = s_.text_id();
    const bool is_file = s_.is_scenario() && !s_.trial();
    const int code = pick<int>({'C', 'E', 'H', 'M', 'T', 'X'});
    note("key " + std::to_string(code));
    h_.key('2');
    h_.key(code);
    wait_for_script(h_);
    if (is_file && s_.text_id() == shown && s_.text() != text)
      wrong_ = "a letter has changed the text";
  }

  void type() {
    if (!click_into_text()) return;
    h_.key(key::kEnd);
    const std::uint64_t how = rng_.below(6);
    if (how == 0) h_.key(key::kHome, false, true);
    if (how < 2) {
      h_.key(key::kBackspace);
    } else {
      const std::string line = some_line();
      note(line);
      h_.key(key::kEnter);
      h_.type(line);
    }
    leave_field();
    // The rerun is still waiting for its pause.
    if (rng_.below(4) == 0) press_button();
  }

  void press_button() {
    const auto name =
        pick<std::string>({"quick.write", "quick.read", "quick.crash", "quick.partition", "M"});
    note(name);
    if (name == "M") return h_.app().perform(action::kBookmark);
    h_.click(name);
    h_.click("cut.leader");
    if (h_.app().gui().menu_open) h_.key(key::kEscape);
  }

  void expect_role() {
    h_.right_click("node:n" + std::to_string(1 + rng_.below(3)));
    h_.click("menu.expect");
    if (h_.app().gui().menu_open) h_.key(key::kEscape);
  }

  void use_console() {
    const std::string line = some_line();
    note(line);
    h_.key('/');
    h_.frames_until(5, [] { return ImGui::GetIO().WantTextInput; });
    h_.replace(line);
    h_.key(key::kEnter);
    h_.frame(3);  // the console takes the keys again
    leave_field();
  }

  void move() {
    const std::uint64_t how = rng_.below(8);
    if (how < 2) return click_any(how == 0 ? "script.stop:" : "script:");
    if (how < 4) {
      const sim::Instant at{rng_.below(h_.session().tip().at.millis + 1)};
      note("to " + sim::short_text({at.millis}));
      return h_.app().playback().go_to(session::AtTick{at});
    }
    const int code = pick<int>({'T', 'T', 'N', key::kEnd, key::kRight, key::kLeft, key::kF5});
    note("key " + std::to_string(code));
    h_.key(code);
  }

  // The buttons for trials appear only after many replays, so this sends their requests.
  void try_another_run() {
    if (s_.trial()) return click_any(rng_.below(2) == 0 ? "script.apply" : "script.back");
    const std::string text = s_.text();
    s_.carry_out({pick<InScript::What>({InScript::What::kTryWithout, InScript::What::kTrySeed}),
                  1 + rng_.below(s_.line_count() + 1)});
    if (s_.trial()) ++effects_["try"];
    if (s_.text() != text) wrong_ = "a trial has changed the text";
  }

  void act_in_watch() {
    h_.key('1', true);
    move();
    wait_for_script(h_);
    press_button();
    if (rng_.below(2) == 0) use_console();
    if (rng_.below(4) == 0) h_.key('Z', true);
    h_.key('2', true);
  }

  void reload() {
    if (!std::filesystem::exists(path_)) return;
    // Each version has another size, because the file's time may be too coarse to show the change.
    const std::string text = some_text() + "\n#" + std::string(++reloads_, '-') + "\n";
    EXPECT_TRUE(files::write_file(path_, text));
    h_.frames_until(120, [&] { return s_.text() == text || h_.has("script.load"); });
    h_.click("script.load");
    if (s_.text() != text)
      wrong_ = "the file has\n" + text + "but the editor has\n" + s_.text() + h_.state().notice;
  }

  void save() {
    if (!s_.is_scenario()) return;
    h_.key('S', true);
    if (h_.state().dialog.open == Dialog::kSave) {
      h_.frame(2);
      h_.replace(path_);
      h_.key(key::kEnter);
    }
    if (h_.state().dialog.open == Dialog::kOverwrite) h_.click("dialog.yes");
    const Result<std::string> saved = files::read_file(path_, session::kMaxFileBytes);
    if (!saved || *saved != s_.text()) wrong_ = "the file does not have the text";
    ++effects_["save"];
  }

  // A window that opens the same moment afresh has nothing left from earlier runs.
  std::string stale_readings() {
    const Contents shown = contents_of(h_);
    auto replayed = session::Session::replay(h_.session().recording(),
                                             session::AtPosition{h_.session().position()});
    if (!replayed) return replayed.error().message;
    other_.app().files().begin(*std::move(replayed));
    return difference(shown, contents_of(other_));
  }

  raft::Rng rng_;
  ScriptEffects& effects_;
  bool hurries_;  // acts again while the text still runs
  Harness other_{started(), 1440, 900};
  Harness h_{with_leader(1, 3), 1440, 900};
  Scripting& s_ = h_.app().part<Scripting>();
  const std::string path_ = testing::TempDir() + "random-edits.scenario";
  std::size_t reloads_ = 0;
  std::string done_, wrong_;
};

TEST(RandomActionsOnAScenario, KeepTheVerdictAndDigestOfItsText) {
  constexpr std::uint64_t kSteps = 60, kUsualSeeds = 3;
  const std::uint64_t seeds = amount("RAFTARIUM_SEEDS", kUsualSeeds);
  ScriptEffects effects;
  const std::uint64_t first = amount("RAFTARIUM_FIRST_SEED", 1);
  for (std::uint64_t seed = first; seed < first + seeds; ++seed)
    EXPECT_EQ(RandomDebugger(seed, effects).work(kSteps), "") << "RAFTARIUM_FIRST_SEED=" << seed;
  if (seeds < kUsualSeeds) return;  // too few steps to have each kind
  for (const char* kind :
       {"type", "click", "console", "expect", "try", "watch", "undo", "reload", "save", "lines"})
    EXPECT_GT(effects[kind], 0) << kind;
}

}  // namespace
}  // namespace ui
