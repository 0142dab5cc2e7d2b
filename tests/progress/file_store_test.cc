// The file: private, whole or not at all, and written by several programs at one time.
#include "app/teaching/progress/file_store.h"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <thread>

#include "app/teaching/progress/memory.h"

namespace progress {
namespace {

namespace fs = std::filesystem;

class FileStoreTest : public testing::Test {
 protected:
  void SetUp() override {
    folder = testing::TempDir() + "raftarium_memory_" +
             testing::UnitTest::GetInstance()->current_test_info()->name();
    fs::remove_all(folder);
    path = folder + "/state/learning.jsonl";
  }
  void TearDown() override { fs::remove_all(folder); }
  Memory window() const {
    Memory memory;
    memory.keep_in(std::make_unique<FileStore>(path));
    return memory;
  }
  static std::string text_of(const std::string& file) {
    std::ifstream in(file);
    return {std::istreambuf_iterator<char>(in), {}};
  }

  std::string folder, path;
};

TEST_F(FileStoreTest, LiesInTheUsersStateFolder) {
  ::setenv("XDG_STATE_HOME", "/tmp/x", 1);
  EXPECT_EQ(learning_path(), "/tmp/x/raftarium/learning.jsonl");
  ::unsetenv("XDG_STATE_HOME");
}

TEST_F(FileStoreTest, NobodyElseMayReadIt) {
  window().remember_solved("p", 1);
  struct stat there {};
  ASSERT_EQ(::stat(path.c_str(), &there), 0);
  EXPECT_EQ(there.st_mode & 0777, 0600u);
  ASSERT_EQ(::chmod(path.c_str(), 0644), 0);
  window().remember_solved("q", 1);
  ASSERT_EQ(::stat(path.c_str(), &there), 0);
  EXPECT_EQ(there.st_mode & 0777, 0600u);
}

TEST_F(FileStoreTest, ProgramsThatWriteAtOneTimeLoseNothing) {
  constexpr int kPrograms = 4, kEntries = 12;
  std::vector<std::thread> programs;
  for (int program = 0; program < kPrograms; ++program) {
    programs.emplace_back([this, program] {
      Memory memory = window();
      for (int i = 0; i < kEntries; ++i)
        memory.remember_solved(std::to_string(program) + "-" + std::to_string(i), 1);
    });
  }
  for (std::thread& program : programs) program.join();
  EXPECT_EQ(window().learnt().puzzles.size(), static_cast<std::size_t>(kPrograms * kEntries));
}

TEST_F(FileStoreTest, DamagedOnesLieBesideIt) {
  window().remember_solved("p", 1);
  for (const char* tail : {"{\"one", "{\"two", "{\"two"}) {
    std::ofstream(path, std::ios::app) << tail;
    const std::string damaged = text_of(path);
    Memory memory = window();
    memory.remember_solved("q", 1);
    EXPECT_TRUE(memory.solved("p"));
    const bool first = std::string(tail) == "{\"one";
    EXPECT_EQ(text_of(folder + (first ? "/state/learning.damaged.jsonl"
                                      : "/state/learning.damaged-2.jsonl")),
              damaged);
  }
  EXPECT_FALSE(fs::exists(folder + "/state/learning.damaged-3.jsonl")) << "the same one once";
  Memory memory = window();
  ASSERT_TRUE(memory.forget());
  for (const auto& entry : fs::directory_iterator(folder + "/state"))
    EXPECT_EQ(entry.path().filename(), "learning.jsonl.lock");
}

TEST_F(FileStoreTest, WhereNothingCanBeWrittenItSaysSo) {
  fs::create_directories(path);  // a folder has its place
  Memory memory = window();
  memory.remember_solved("p", 1);
  EXPECT_NE(memory.take_problem().find(path), std::string::npos);
  EXPECT_TRUE(memory.solved("p"));
}

}  // namespace
}  // namespace progress
