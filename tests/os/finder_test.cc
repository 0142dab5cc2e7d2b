#include "app/support/os/posix/finder.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "app/support/os/paths.h"
#include "app/support/os/posix/variables.h"

namespace os {
namespace {

class Finder : public testing::Test {
 protected:
  static void set(const char* name, const std::string& value) {
    ::setenv(name, value.c_str(), 1);  // NOLINT(concurrency-mt-unsafe): the test has one thread
  }
  void SetUp() override {
    std::filesystem::create_directory(home_);
    set("HOME", home_);
  }
  void TearDown() override {
    set("HOME", old_home_);
    set("PATH", old_path_);
    std::filesystem::current_path(old_folder_);
    std::filesystem::remove_all(home_);
  }

  const std::string home_ =
      resolved(testing::TempDir() + "finder-" + std::to_string(secret_number()));

 private:
  const std::string old_home_{variable("HOME")}, old_path_{variable("PATH")},
      old_folder_ = current_folder();
};

TEST_F(Finder, AnAppFindsHomebrewAndStartsInAFolderThatItCanWrite) {
  set("PATH", "/usr/bin:/usr/local/bin");
  std::filesystem::current_path("/");
  std::vector<std::string> arguments{"-psn_0_12345", "a.raftrec"};
  settle_after_finder(arguments);
  EXPECT_EQ(arguments, std::vector<std::string>{"a.raftrec"});
  EXPECT_EQ(current_folder(), home_);
  EXPECT_EQ(variable("PATH"),
            "/opt/homebrew/bin:/opt/local/bin:/usr/local/go/bin:/usr/bin:/usr/local/bin");
  std::filesystem::current_path("/usr");
  settle_after_finder(arguments);
  EXPECT_EQ(current_folder(), "/usr");
}

TEST_F(Finder, AnAlertsTextIsNoPartOfItsScript) {
  std::ofstream(home_ + "/osascript") << "#!/bin/sh\nprintf '%s\\n' \"$@\" >\"$HOME/said\"\n";
  std::filesystem::permissions(home_ + "/osascript", std::filesystem::perms::owner_all);
  set("PATH", home_);
  show_alert("--room: \"x\" is no address");
  std::ostringstream said;
  said << std::ifstream(home_ + "/said").rdbuf();
  EXPECT_TRUE(said.str().ends_with("\nend run\nRaftarium\n--room: \"x\" is no address\n"))
      << said.str();
}

}  // namespace
}  // namespace os
