// Types into stories and edits drawings at random. Between any two keys it may save, change the
// mode, quit, or kill the program. All that was on the screen must be there afterwards.
// RAFTARIUM_SEEDS sets the number of seeds, RAFTARIUM_FIRST_SEED the first one.
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>

#include "app/front_ends/window/features/draw_logs/actions.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/story/actions.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/support/files/whole_file.h"
#include "raft/rng.h"
#include "tests/source_tree.h"
#include "tests/ui/restartable.h"
#include "tests/ui/same_moment.h"

namespace ui {
namespace {

class RandomAuthor {
 public:
  explicit RandomAuthor(std::uint64_t seed) : rng_(seed, 0) {}

  // Returns what is wrong, with the actions that led there, or "".
  std::string work(std::uint64_t actions) {
    begin_story();
    for (std::uint64_t i = 0; i < actions && wrong_.empty(); ++i) {
      const std::uint64_t kind = rng_.below(20);
      if (kind < 8) {
        type_word();
      } else if (kind < 15) {
        edit_story();
      } else if (kind < 19) {
        edit_drawing();
      } else {
        begin_story();
      }
      expect_sound_story();
    }
    if (wrong_.empty() && typed_ == 0) wrong_ = "nothing was typed";
    return wrong_.empty() ? "" : wrong_ + "\nafter: " + done_;
  }

 private:
  // What must not get lost.
  struct Seen {
    std::vector<std::string> words;
    drawn::Saved drawing;
    bool drawn = true;  // false if the drawing only shows a run's `boot` lines
  };

  template <class T>
  T any_of(const std::vector<T>& all) {
    return all[rng_.below(all.size())];
  }
  void note(const std::string& what) { done_ += what + ", "; }
  void fail(const std::string& what) { wrong_ = wrong_.empty() ? what : wrong_; }
  Dialog dialog() { return w_.state().dialog.open; }
  Storytelling& story() { return w_.app().part<Storytelling>(); }
  Draft& draft() { return w_.app().part<SettingUp>().draft(); }

  void press(int code, bool control = false) {
    w_.key(code, control);
    w_.play();
  }

  // Says yes to every question, and gives each new file a name of its own.
  void save_all() {
    for (int i = 0; i < 10 && dialog() != Dialog::kNone && !w_.state().quit; ++i) {
      if (dialog() == Dialog::kOverwrite) return fail("it asks: " + w_.state().dialog.error);
      if (dialog() == Dialog::kSave) w_.type("file" + std::to_string(++files_));
      press(key::kEnter);
    }
    if (dialog() != Dialog::kNone) fail("it cannot save: " + w_.state().dialog.error);
  }

  void go_to(Action mode) {
    w_.app().perform(mode);
    w_.play();
    save_all();
    if (story().start() == nullptr) return;
    if (rng_.below(2) == 0) w_.h().draft_everything();
    if (dialog() == Dialog::kNone) story().draft_chosen();
    w_.h().settle();
    save_all();
  }

  // A lesson that comes with the program, or a draft of an example.
  void begin_story() {
    std::vector<std::string> paths;
    const bool shipped = rng_.below(3) != 0;
    for (const auto& entry : std::filesystem::directory_iterator(
             in_source_tree(shipped ? "lessons" : "assets/examples"))) {
      if (entry.path().extension() == (shipped ? ".md" : ".scenario") &&
          entry.path().stem() != "README")
        paths.push_back(entry.path().string());
    }
    std::sort(paths.begin(), paths.end());
    const std::filesystem::path path = any_of(paths);
    note(path.filename().string());
    // Ctrl+S would write to a scenario's file, so the example is opened without it.
    const Status opened = shipped ? w_.app().open_file(path.string())
                                  : w_.app().files().play_scenario(
                                        *files::read_file(path.string(), 99'999), "example");
    if (!opened) return fail("it does not open");
    go_to(action::kStoryMode);
    if (shipped && !story().file().path().empty()) return fail("Ctrl+S would change the original");
    if (shipped) return;
    story().draft_again();
    go_to(action::kStoryMode);
  }

  std::vector<std::string> widgets_of_story(bool fields) {
    static const std::vector<std::string> kFields = {
        "story.title", "story.goal",     "story.step_title", "story.text",       "story.readers",
        "story.notes", "story.headline", "story.way_in",     "story.slide_notes"};
    std::vector<std::string> names;
    for (const auto& [name, place] : w_.app().gui().widgets.all()) {
      const std::string kind = name.substr(0, name.find(':'));
      const bool field = std::find(kFields.begin(), kFields.end(), kind) != kFields.end();
      if ((name.starts_with("story.") || kind == "node" || kind == "message") && field == fields &&
          place.enabled)
        names.push_back(name);
    }
    return names;
  }

  void type_word() {
    go_to(action::kStoryMode);
    const std::string field = any_of(widgets_of_story(true));
    note("click " + field);
    w_.click(field);
    w_.play();
    // A field may be scrolled out of sight.
    if (!ImGui::GetIO().WantTextInput) return;
    press(key::kEnd);
    std::string word = "qz" + std::to_string(++typed_) + "x";
    w_.type(" " + word);
    for (bool goes_on = true; goes_on && rng_.below(4) != 0;) {
      if (rng_.below(3) == 0) goes_on = interrupt(word);
      if (!goes_on) break;
      word += any_of<char>({'a', 'a', 'd', 'm'});
      w_.type(word.substr(word.size() - 1));
    }
    note("type " + word);
    words_.push_back(word);
    w_.click("mode:Watch");
    w_.play();
    expect_there({{word}, drawing()});
  }

  void edit_story() {
    go_to(action::kStoryMode);
    if (rng_.below(4) == 0) {
      const int code = any_of<int>({'M', 'Z', 'Y', key::kLeft, key::kPageDown});
      note("key " + std::to_string(code));
      return press(code, code == 'Z' || code == 'Y');
    }
    const std::string name = any_of(widgets_of_story(false));
    note("click " + name);
    w_.click(name);
    w_.play();
    save_all();
    if (w_.state().shown.has(Show::kWatch) && !w_.state().shown.has(Show::kTrial)) {
      const auto line = any_of<std::string>({"crash n1", "put x 9", "heal"});
      note("'" + line + "'");
      w_.app().commands().run({line, "tick 5"});
    }
    go_to(action::kStoryMode);
    if (rng_.below(4) == 0) interrupt("");
  }

  void edit_drawing() {
    go_to(action::kSetUpMode);
    for (std::uint64_t keys = 1 + rng_.below(6); keys > 0; --keys) {
      const int code = any_of<int>({'1', '2', '3', 'C', key::kLeft, key::kLeft, key::kDown,
                                    key::kEnter, key::kBackspace, key::kEqual});
      note("key " + std::to_string(code));
      w_.key(code);
      if (rng_.below(8) == 0) w_.click("start.pre-vote");
      if (rng_.below(5) == 0 && !interrupt("")) break;
    }
    w_.play();
  }

  drawn::Saved drawing() { return {draft().drawing(), draft().options()}; }

  // Returns true if the next key goes where the last one went. `typing` stands in a field.
  bool interrupt(const std::string& typing) {
    const auto what = any_of<std::string>({"save", "mode", "quit", "close", "kill", "kill"});
    note(what);
    // These do not wait for the keys before them.
    if (what == "save") w_.key('S', true);
    if (what == "mode") w_.key(any_of<int>({'1', '2'}), true);
    if (what == "quit") w_.key('Q', true);
    if (what == "close") w_.close_window();
    w_.wait_a_second();
    Seen seen{{typing}, drawing(), draft().origin() != "run"};
    for (const std::string& word : words_) {
      if (story().document()->text().find(word) != std::string::npos) seen.words.push_back(word);
    }
    const bool stays = what == "save" && dialog() == Dialog::kNone;
    save_all();
    if (what == "save" || what == "mode") {
      if (!stays) expect_there(seen);
      return stays;
    }
    if (w_.state().quit == (what == "kill")) fail("it has not quit");
    come_back();
    expect_there(seen);
    return false;
  }

  // Recovers what is offered, and opens the files of the rest.
  void come_back() {
    const std::string lesson = story().file().origin().source,
                      logs = w_.app().part<SettingUp>().file().path();
    w_.restart();
    for (int i = 0; i < 3 && dialog() == Dialog::kRecover; ++i) press(key::kEnter);
    if (dialog() != Dialog::kNone) return fail("it offers too much: " + w_.state().dialog.error);
    if (!w_.app().part<SettingUp>().file().is_unsaved() && !logs.empty())
      w_.app().open_by_hand(logs);
    if (story().document() == nullptr && !lesson.empty() && story().open(lesson)) story().show();
    if (story().document() == nullptr) go_to(action::kStoryMode);
    // Or else a run with `boot` lines would offer its own drawing.
    w_.app().part<SettingUp>().file().show();
    story().show();
    w_.play();
  }

  void expect_there(const Seen& seen) {
    for (const std::string& word : seen.words) {
      if (story().file().text().find(word) == std::string::npos) fail(word + " is lost");
    }
    if (seen.drawn && drawing() != seen.drawing)
      fail("this drawing is lost:\n" + drawn::print_saved(seen.drawing));
  }

  void expect_sound_story() {
    if (story().document() == nullptr) return fail("there is no story: " + w_.state().notice);
    for (const story::Problem& problem : story().document()->problems()) {
      if (!problem.warning) fail("the lesson has an error: " + problem.text);
    }
  }

  raft::Rng rng_;
  Restartable w_{"random-keeping"};
  std::vector<std::string> words_;
  std::size_t typed_ = 0, files_ = 0;
  std::string done_, wrong_;
};

TEST(RandomActionsOfAnAuthor, LoseNothingThatWasTypedOrDrawn) {
  constexpr std::uint64_t kActions = 40;
  const std::uint64_t first = amount("RAFTARIUM_FIRST_SEED", 1);
  for (std::uint64_t seed = first; seed < first + amount("RAFTARIUM_SEEDS", 3); ++seed)
    EXPECT_EQ(RandomAuthor(seed).work(kActions), "") << "RAFTARIUM_FIRST_SEED=" << seed;
}

}  // namespace
}  // namespace ui
