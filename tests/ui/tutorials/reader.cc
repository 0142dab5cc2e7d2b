#include "tests/ui/tutorials/reader.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <map>
#include <thread>

#include "app/explaining/explain/first_start.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/sharing/export_state.h"
#include "app/front_ends/window/features/step/scenario/diagnosing.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/step/stepping.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/platform/png.h"
#include "tests/ui/harness.h"
#include "tests/ui/tutorials/screen.h"

namespace tutorial {
namespace {

namespace fs = std::filesystem;

// An empty current folder, for as long as the object lives.
class EmptyFolder {
 public:
  EmptyFolder() {
    fs::remove_all(path_);
    fs::create_directory(path_);
    fs::current_path(path_);
  }
  ~EmptyFolder() { fs::current_path(before_); }
  EmptyFolder(const EmptyFolder&) = delete;
  EmptyFolder& operator=(const EmptyFolder&) = delete;

 private:
  fs::path before_ = fs::current_path(), path_ = fs::temp_directory_path() / "reader";
};

Result<int> code_of_key(const std::string& name) {
  namespace key = ui::key;
  if (name.size() == 1) return int{name[0]};
  const std::map<std::string, int> codes = {
      {"Enter", key::kEnter},    {"Esc", key::kEscape},         {"Space", key::kSpace},
      {"Left", key::kLeft},      {"Right", key::kRight},        {"Up", key::kUp},
      {"Down", key::kDown},      {"Home", key::kHome},          {"End", key::kEnd},
      {"Page Up", key::kPageUp}, {"Page Down", key::kPageDown}, {"Tab", key::kTab}};
  if (codes.contains(name)) return codes.at(name);
  for (int code = key::kF1; code <= key::kF11; ++code) {
    if (name == "F" + std::to_string(code - key::kF1 + 1)) return code;
  }
  return Error{Code::kNotFound, "the test knows no key " + name};
}

class Reader {
 public:
  explicit Reader(const Desk& desk)
      : desk_(desk), window_(*explain::start_new_run(), desk.width, desk.height) {
    ui::App& app = window_.app();
    app.part<ui::Guide>().set_moves(true);           // as in a real window
    app.part<ui::Diagnosing>().set_allowance(1000);  // a busy machine must get the same results
    app.begin_first_start();
    window_.frame(2);
  }

  Status follow(const Passage& passage) {
    const Screen before(window_);
    bool has_news = false;
    for (const Instruction& instruction : passage.instructions) {
      RAFT_TRY(carry_out(instruction));
      if (instruction.is_action()) RAFT_TRY(wait());
      has_news = has_news || instruction.verb == Verb::kFindFile ||
                 (instruction.verb == Verb::kSee && has_appeared(instruction.what, before));
    }
    if (has_news || !passage.is_step) return ok();
    return Error{Code::kInvalidArgument, "all that the step promises was in sight before it"};
  }

  std::string listing() { return Screen(window_).listing(); }

  Status draw(const fs::path& file) {
    if (desk_.pictures.empty()) return ok();
    window_.paint_glyphs();
    window_.frame(2);
    // The lecturer's clock shows real time, which would change the picture from run to run.
    if (window_.state().shown.has(ui::Show::kNotes))
      window_.app().part<ui::Lecture>().start_clock();
    return ui::write_png(window_.picture(), (desk_.pictures / file.filename()).string());
  }

 private:
  Status carry_out(const Instruction& instruction) {
    const Phrase& what = instruction.what;
    switch (instruction.verb) {
      case Verb::kClick:
        return click(Screen(window_).button(what, instruction.beside));
      case Verb::kClickField:
        return click(Screen(window_).field(what));
      case Verb::kScroll:
        return scroll_to(what);
      case Verb::kPress:
        return press(what.text);
      case Verb::kReplace:
        window_.key('A', true);
        return type(what.text);
      case Verb::kType:
        return type(what.text);
      case Verb::kSee:
        if (!Screen(window_).panes_with(what).empty()) return ok();
        return Error{Code::kNotFound, "the window does not show \"" + what.text + "\""};
      case Verb::kFindFile:
        if (fs::exists(what.text) && !fs::is_empty(what.text)) return ok();
        return Error{Code::kNotFound, "there is no file " + what.text};
      case Verb::kDrawPicture:
        return draw(what.text);
    }
    return ok();
  }

  Status click(const Result<ImVec2>& at) {
    if (!at) return at.error();
    window_.click_at(*at);
    clicked_ = *at;
    ui::imgui::add_pointer({-1, -1});  // so that no tooltip counts as seen, or covers a picture
    return ok();
  }

  // Turns the wheel a little below the last click, which may have been on a pane's tab.
  Status scroll_to(const Phrase& what) {
    constexpr int kMostTurns = 30;
    constexpr float kBelow = 100;
    for (int turn = 0; turn < kMostTurns; ++turn) {
      if (!Screen(window_).panes_with(what).empty()) return ok();
      ui::imgui::add_pointer({clicked_.x, clicked_.y + kBelow});
      window_.frame();
      ui::imgui::add_wheel({0, -1});
      window_.frame(2);
      ui::imgui::add_pointer({-1, -1});
    }
    return Error{Code::kNotFound, "scrolling does not lead to \"" + what.text + "\""};
  }

  Status press(const std::string& name) {
    constexpr std::string_view kControl = "Ctrl+";
    const bool control = name.starts_with(kControl);
    RAFT_TRY_ASSIGN(const int code, code_of_key(name.substr(control ? kControl.size() : 0)));
    window_.key(code, control);
    return ok();
  }

  Status type(std::string text) {
    if (!ImGui::GetIO().WantTextInput) return Error{Code::kNotFound, "no field takes the text"};
    for (auto end = text.find('\n'); end != std::string::npos; end = text.find('\n')) {
      window_.type(text.substr(0, end));
      window_.key(ui::key::kEnter);
      text.erase(0, end + 1);
    }
    window_.type(text);
    return ok();
  }

  // True during work whose number of frames depends on the machine.
  bool computes() {
    ui::App& app = window_.app();
    if (app.state().own<ui::ExportState>().running) return true;
    return app.state().dialog.open == ui::Dialog::kNone &&
           (app.session().seeking() || app.part<ui::Scripting>().busy() ||
            app.part<ui::Stepping>().busy() || app.part<ui::Diagnosing>().busy() ||
            app.part<ui::Storytelling>().busy());
  }

  // Lets a second pass, and then waits until the window stands still. A live cluster never does.
  Status wait() {
    constexpr int kFramesPerSecond = 5, kMostFrames = 60 * kFramesPerSecond;
    ui::App& app = window_.app();
    for (int frames = 0; frames < kMostFrames;) {
      RAFT_TRY(app.prepare(desk_.width, desk_.height));
      app.frame(1.0 / kFramesPerSecond);
      if (app.state().own<ui::ExportState>().running)
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
      if (computes()) continue;
      const bool is_live = app.state().playing && !app.playback().moves();
      if (++frames >= kFramesPerSecond && (is_live || !app.moving())) break;
    }
    return ok();
  }

  bool has_appeared(const Phrase& phrase, const Screen& before) {
    const auto then = before.panes_with(phrase), now = Screen(window_).panes_with(phrase);
    return !std::includes(then.begin(), then.end(), now.begin(), now.end());
  }

  Desk desk_;
  ImVec2 clicked_;
  EmptyFolder folder_;
  ui::Harness window_;
};

}  // namespace

Status follow(const Page& page, const Desk& desk) {
  Reader reader(desk);
  for (const Passage& passage : page.passages) {
    const Status followed = reader.follow(passage);
    if (followed) continue;
    RAFT_TRY(reader.draw(page.file + ".failed.png"));
    return Error{followed.error().code, page.file + ":" + std::to_string(passage.line) + ": " +
                                            followed.error().message + reader.listing()};
  }
  return ok();
}

}  // namespace tutorial
