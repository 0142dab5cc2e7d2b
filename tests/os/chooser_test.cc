// The desktop's file dialogs that are programs, played by scripts. tests/ui_smoke has the portal.
#include "app/support/os/chooser.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <iterator>

namespace os {
namespace {

using Kind = FileAnswer::Kind;

class ChooserTest : public testing::Test {
 protected:
  ChooserTest() {
    std::filesystem::remove_all(folder_);
    std::filesystem::create_directories(folder_);
    ::setenv("PATH", folder_.c_str(), 1);
    for (const char* name : {"DBUS_SESSION_BUS_ADDRESS", "XDG_RUNTIME_DIR", "XDG_CURRENT_DESKTOP",
                             "RAFTARIUM_CHOOSER"})
      ::unsetenv(name);
  }
  ~ChooserTest() override { ::setenv("PATH", path_.c_str(), 1); }

  // It notes its arguments, each in brackets, and then does `rest`.
  void install(const std::string& name, const std::string& rest) const {
    std::ofstream(folder_ + name) << "#!/bin/sh\nprintf '[%s]' \"$@\" >" << folder_ << "asked\n"
                                  << rest << "\n";
    std::filesystem::permissions(folder_ + name, std::filesystem::perms::owner_all);
  }
  std::string text_of(const std::string& name) const {
    std::ifstream in(folder_ + name);
    return {std::istreambuf_iterator<char>(in), {}};
  }
  FileAnswer answer() const {
    const auto chooser = ask_desktop(question_);
    for (int i = 0; i < 6000; ++i, ::usleep(10'000)) {
      if (FileAnswer now = chooser->poll(); now.kind != Kind::kNotYet) return now;
    }
    return {};
  }

  const std::string path_ = std::getenv("PATH"), folder_ = testing::TempDir() + "choosers/";
  const FileQuestion question_{true,   "Save",      "/my runs/", "a\" & $(b).raftrec",
                               "Runs", {"raftrec"}, "All"};
};

TEST_F(ChooserTest, WithoutAProgramThereIsNone) {
  EXPECT_FALSE(desktop_has_chooser());
  EXPECT_EQ(answer().kind, Kind::kFailed);
}

TEST_F(ChooserTest, EachProgramGetsTheNameAsItIs) {
  const std::pair<const char*, const char*> cases[] = {
      {"zenity", "[--filename=/my runs/a\" & $(b).raftrec]"},
      {"kdialog", "[--getsavefilename][/my runs/a\" & $(b).raftrec]"},
      {"osascript", "[end run][/my runs/][Save][a\" & $(b).raftrec]"}};
  for (const auto& [name, words] : cases) {
    install(name, "echo 'a warning' >&2; echo '/far away/李.raftrec '");
    ::setenv("RAFTARIUM_CHOOSER", name, 1);
    EXPECT_TRUE(desktop_has_chooser());
    EXPECT_EQ(answer().path, "/far away/李.raftrec ") << name;
    EXPECT_NE(text_of("asked").find(words), std::string::npos) << text_of("asked");
  }
  ::setenv("RAFTARIUM_CHOOSER", "none", 1);
  EXPECT_FALSE(desktop_has_chooser());
}

TEST_F(ChooserTest, CancelIsToldFromFailure) {
  install("osascript", "echo 'execution error: User canceled. (-128)' >&2; exit 1");
  EXPECT_EQ(answer().kind, Kind::kCancelled);
  install("osascript", "echo 'No user interaction allowed. (-1713)' >&2; exit 1");
  EXPECT_EQ(answer().kind, Kind::kFailed);
}

#ifndef __APPLE__
TEST_F(ChooserTest, TheNextIsAskedAfterAFailureButNotAfterCancel) {
  install("kdialog", "echo /second");
  for (const char* fails :
       {"kill -9 $$", "exit 255", "echo", "echo 'cannot open display' >&2; exit 1"}) {
    install("zenity", fails);
    EXPECT_EQ(answer().path, "/second") << fails;
  }
  install("zenity", "exit 1");
  EXPECT_EQ(answer().kind, Kind::kCancelled);
  ::setenv("XDG_CURRENT_DESKTOP", "KDE", 1);
  EXPECT_EQ(answer().path, "/second");
}
#endif

TEST_F(ChooserTest, GivingUpEndsTheProgram) {
  install("osascript", "echo $$ >" + folder_ + "pid; exec /bin/sleep 600");
  auto chooser = ask_desktop(question_);
  for (int i = 0; i < 6000 && !text_of("pid").ends_with('\n'); ++i, ::usleep(10'000))
    ASSERT_EQ(chooser->poll().kind, Kind::kNotYet);
  const pid_t process = std::stoi(text_of("pid"));
  ASSERT_EQ(::kill(process, 0), 0);
  chooser.reset();
  EXPECT_NE(::kill(process, 0), 0);
}

}  // namespace
}  // namespace os
