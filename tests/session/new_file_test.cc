// What becomes of the file that was there.
#include "app/support/files/new_file.h"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>

#include "app/support/files/whole_file.h"
#include "tests/session/session_test.h"

namespace session {
namespace {

namespace fs = std::filesystem;

class NewFileTest : public testing::Test {
 protected:
  NewFileTest() : folder_(testing::TempDir() + "/raftarium_new_" + std::to_string(::getpid())) {
    fs::remove_all(folder_);
    fs::create_directories(folder_ + "/there");
  }
  ~NewFileTest() override { fs::remove_all(folder_); }

  std::size_t files() const {
    return static_cast<std::size_t>(
        std::distance(fs::directory_iterator(folder_), fs::directory_iterator()));
  }
  void save(const std::string& path, std::string_view bytes) const {
    const Status saved = files::write_file(path, bytes);
    ASSERT_TRUE(saved.has_value()) << saved.error().message;
  }
  static mode_t mode_of(const std::string& path) {
    struct stat status {};
    EXPECT_EQ(::stat(path.c_str(), &status), 0);
    return status.st_mode & 07777;
  }

  std::string folder_;
};

TEST_F(NewFileTest, ALinkStaysOneAndItsTargetIsWritten) {
  save(folder_ + "/there/f", "old");
  fs::create_symlink("there/f", folder_ + "/link");
  fs::create_symlink(folder_ + "/link", folder_ + "/second");
  save(folder_ + "/second", "new");
  EXPECT_EQ(*files::read_file(folder_ + "/there/f", 10), "new");
  EXPECT_TRUE(fs::is_symlink(folder_ + "/link"));
  EXPECT_TRUE(fs::is_symlink(folder_ + "/second"));
  // One that leads to nothing yet.
  fs::create_symlink("there/later", folder_ + "/early");
  save(folder_ + "/early", "made");
  EXPECT_EQ(*files::read_file(folder_ + "/there/later", 10), "made");
  EXPECT_TRUE(fs::is_symlink(folder_ + "/early"));
}

TEST_F(NewFileTest, AllNamesOfAFileHaveWhatWasSaved) {
  save(folder_ + "/f", "a long text that was there");
  fs::create_hard_link(folder_ + "/f", folder_ + "/there/g");
  for (const std::string& text : {std::string("short"), std::string(200000, 'x')}) {
    save(folder_ + "/f", text);
    EXPECT_EQ(*files::read_file(folder_ + "/there/g", 1 << 20), text);
  }
  EXPECT_EQ(fs::hard_link_count(folder_ + "/f"), 2u);
  EXPECT_EQ(files(), 2u);
}

TEST_F(NewFileTest, ARingOfLinksIsRefusedAndStays) {
  fs::create_symlink("b", folder_ + "/a");
  fs::create_symlink("a", folder_ + "/b");
  EXPECT_FALSE(files::write_file(folder_ + "/a", "x").has_value());
  EXPECT_TRUE(fs::is_symlink(folder_ + "/a"));
  EXPECT_EQ(files(), 3u);
}

TEST_F(NewFileTest, PermissionsStay) {
  const std::string path = folder_ + "/f";
  const mode_t before = ::umask(027);
  save(path, "old");
  EXPECT_EQ(mode_of(path), 0640u);
  for (const mode_t mode : {0600u, 0664u, 0755u}) {
    ASSERT_EQ(::chmod(path.c_str(), mode), 0);
    save(path, "new");
    EXPECT_EQ(mode_of(path), mode);
  }
  ::umask(before);
}

TEST_F(NewFileTest, ANameMayBeAsLongAsTheFileSystemAllows) {
  // Two bytes a character, so that a cut could fall into one.
  std::string name;
  while (name.size() < 254) name += "ä";
  for (const std::string& long_name : {name + "x", "x" + name}) {
    save(folder_ + "/" + long_name, "1");
    save(folder_ + "/" + long_name, "2");
    EXPECT_EQ(*files::read_file(folder_ + "/" + long_name, 10), "2");
  }
  EXPECT_EQ(files(), 3u);
  EXPECT_LE(files::with_mark(name + ".raftrec", ".before").size(), 255u);
}

TEST_F(NewFileTest, NamesBesideAnother) {
  EXPECT_EQ(files::with_tail("a.b/c.raftrec", ".tmp"), "a.b/c.raftrec.tmp");
  EXPECT_EQ(files::with_mark("a.b/c.raftrec", ".before"), "a.b/c.before.raftrec");
  EXPECT_EQ(files::with_mark("a.b/c", ".before"), "a.b/c.before");
  EXPECT_EQ(files::with_mark("a.b/.c", ".before"), "a.b/.c.before");
}

TEST_F(NewFileTest, WhatCannotBeWrittenIsKnownBeforeThereIsAnythingToWrite) {
  EXPECT_TRUE(files::check_can_write(folder_ + "/f").has_value());
  EXPECT_EQ(files::check_can_write(folder_ + "/no/f").error().code, Code::kNotFound);
  EXPECT_FALSE(files::check_can_write(folder_).has_value());
  save(folder_ + "/f", "x");
  EXPECT_FALSE(files::check_can_write(folder_ + "/f/g").has_value());
  EXPECT_EQ(files(), 2u);
  if (::geteuid() == 0) GTEST_SKIP() << "root may write everywhere";
  ASSERT_EQ(::chmod((folder_ + "/f").c_str(), 0444), 0);
  const Status refused = files::check_can_write(folder_ + "/f");
  ASSERT_FALSE(refused.has_value());
  EXPECT_EQ(refused.error().message, folder_ + "/f: is read-only; nothing was written");
}

TEST_F(NewFileTest, PrivateFoldersAreForTheUserAlone) {
  const mode_t before = ::umask(0);
  ASSERT_TRUE(files::make_private_folder(folder_ + "/state/raftarium/sessions").has_value());
  ::umask(before);
  EXPECT_EQ(mode_of(folder_ + "/state"), 0700u);
  EXPECT_EQ(mode_of(folder_ + "/state/raftarium/sessions"), 0700u);
  ASSERT_EQ(::chmod((folder_ + "/state").c_str(), 0755), 0);
  ASSERT_TRUE(files::make_private_folder(folder_ + "/state").has_value());
  EXPECT_EQ(mode_of(folder_ + "/state"), 0755u) << "what is there is the user's";
  save(folder_ + "/f", "x");
  EXPECT_FALSE(files::make_private_folder(folder_ + "/f/g").has_value());
}

}  // namespace
}  // namespace session
