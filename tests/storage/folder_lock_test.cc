// Two programs and one folder of databases.
#include "storage/folder_lock.h"

#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <thread>
#include <utility>

namespace storage {
namespace {

class FolderLockTest : public testing::Test {
 protected:
  void SetUp() override {
    folder_ = testing::TempDir() + "raftariumXXXXXX";
    ASSERT_NE(mkdtemp(folder_.data()), nullptr);
  }
  void TearDown() override { std::filesystem::remove_all(folder_); }
  std::string folder_;
};

TEST_F(FolderLockTest, ASecondWriterAndWhoLooksAreRefusedAtOnce) {
  auto first = FolderLock::hold(folder_);
  ASSERT_TRUE(first) << first.error().message;
  const auto second = FolderLock::hold(folder_);
  ASSERT_FALSE(second);
  EXPECT_EQ(second.error().code, Code::kUnavailable);
  EXPECT_EQ(second.error().message,
            folder_ +
                ": is in use: another run keeps its databases there; wait until it has ended, or "
                "name another folder");
  // By another name it is the same folder.
  EXPECT_FALSE(
      FolderLock::look(folder_ + "/../" + std::filesystem::path(folder_).filename().string()));
  { const FolderLock moved = *std::move(first); }
  EXPECT_TRUE(FolderLock::hold(folder_));
  EXPECT_TRUE(std::filesystem::is_empty(folder_));
}

TEST_F(FolderLockTest, AWriterWaitsForThoseWhoOnlyLook) {
  auto looking = FolderLock::look(folder_);
  ASSERT_TRUE(looking);
  EXPECT_TRUE(FolderLock::look(folder_)) << "two may look";
  std::atomic<bool> released = false;
  std::thread reader([&] {
    const auto lock = std::move(looking);
    ::usleep(100'000);  // the writer probably waits by then; the test also passes if it is late
    released = true;
  });
  EXPECT_TRUE(FolderLock::hold(folder_));
  EXPECT_TRUE(released);
  reader.join();
}

TEST_F(FolderLockTest, WhoWasKilledLeavesItFree) {
  const pid_t other = ::fork();
  ASSERT_GE(other, 0);
  if (other == 0) {
    const auto held = FolderLock::hold(folder_);
    std::filesystem::create_directory(folder_ + "/held");
    while (held) ::pause();
    ::_exit(1);
  }
  while (!std::filesystem::exists(folder_ + "/held")) ::usleep(1000);
  EXPECT_FALSE(FolderLock::hold(folder_));
  ::kill(other, SIGKILL);
  ::waitpid(other, nullptr, 0);
  EXPECT_TRUE(FolderLock::hold(folder_));
}

TEST_F(FolderLockTest, AFolderThatIsNoneIsNamed) {
  const auto missing = FolderLock::look(folder_ + "/none");
  ASSERT_FALSE(missing);
  EXPECT_EQ(missing.error().code, Code::kNotFound);
  EXPECT_EQ(missing.error().message.rfind(folder_ + "/none: ", 0), 0U);
}

}  // namespace
}  // namespace storage
