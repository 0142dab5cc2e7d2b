// A window with a scenario's file, which the user and other programs change.
#pragma once

#include <gtest/gtest.h>

#include <string>

#include "app/front_ends/window/common/action_names.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/support/files/whole_file.h"
#include "tests/ui/restartable.h"

namespace ui {

class ScenarioWindow : public testing::Test {
 protected:
  // It renames a new file, as many editors do.
  void write(const std::string& name, const std::string& bytes) {
    ASSERT_TRUE(files::write_file(w.folder() + name, bytes));
  }
  std::string bytes_of(const std::string& name) {
    const auto bytes = files::read_file(w.folder() + name, 99'999'999);
    return bytes ? *bytes : "no file";
  }
  static std::string replaced(std::string text, const std::string& old, const std::string& with) {
    const std::size_t at = text.find(old);
    EXPECT_NE(at, std::string::npos) << old;
    return at == std::string::npos ? text : text.replace(at, old.size(), with);
  }
  void open(const std::string& bytes, const std::string& core = "") {
    write("a.scenario", bytes);
    const Status opened = w.app().open_file(w.folder() + "a.scenario", session::AtEnd{}, core);
    ASSERT_TRUE(opened) << opened.error().message;
    perform(action::kStepMode);
  }
  void edit(const std::string& old, const std::string& with) {
    const std::size_t at = scripting().whole_text().find(old);
    ASSERT_NE(at, std::string::npos) << old << " in " << scripting().text();
    scripting().type(at, old.size(), with);
    rest();
  }
  void perform(Action action) {
    w.app().perform(action);
    rest();
  }
  void press(int code, bool control = false) {
    w.key(code, control);
    w.play();
  }
  // Lets the window notice changed files, and finish its run.
  void rest() {
    for (int i = 0; i < 3 && !w.state().quit; ++i) {
      if (i == 2) scripting().finish();
      w.app().frame(0.5);
    }
  }
  Scripting& scripting() { return w.app().part<Scripting>(); }
  Dialog dialog() { return w.state().dialog.open; }
  sim::Digest digest() { return w.app().session().cluster().digest(); }

  Restartable w{testing::UnitTest::GetInstance()->current_test_info()->name()};
};

}  // namespace ui
