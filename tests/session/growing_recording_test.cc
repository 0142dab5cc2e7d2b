// A recording that is there while its run goes on.
#include "app/simulation/session/growing_recording.h"

#include <sys/resource.h>
#include <unistd.h>

#include <csignal>
#include <filesystem>

#include "app/support/files/whole_file.h"
#include "tests/session/session_test.h"

namespace session {
namespace {

class GrowingRecordingTest : public testing::Test {
 protected:
  GrowingRecordingTest()
      : folder_(testing::TempDir() + "/raftarium_growing_" + std::to_string(::getpid())),
        path_(folder_ + "/r.raftrec"),
        before_(folder_ + "/r.before.raftrec") {
    std::filesystem::remove_all(folder_);
    std::filesystem::create_directories(folder_);
  }
  ~GrowingRecordingTest() override { std::filesystem::remove_all(folder_); }

  // What was told is checked at once against what a reader finds.
  std::unique_ptr<GrowingRecording> begin() {
    auto growing = GrowingRecording::begin(path_, {[] { return true; },
                                                   [this](const std::string& problem) {
                                                     ++told_;
                                                     problem_ = problem;
                                                   }});
    EXPECT_TRUE(growing.has_value()) << growing.error().message;
    return *std::move(growing);
  }
  void play(Session& session, std::initializer_list<const char*> lines) {
    for (const char* line : lines) {
      const Status done = session.execute(statement(line));
      ASSERT_TRUE(done.has_value()) << done.error().message;
    }
  }
  std::size_t files() const {
    return static_cast<std::size_t>(std::distance(std::filesystem::directory_iterator(folder_),
                                                  std::filesystem::directory_iterator()));
  }

  std::string folder_, path_, before_;
  std::uint64_t told_ = 0;
  std::string problem_;
};

TEST_F(GrowingRecordingTest, WhatWasToldOpensWhileTheRunGoesOn) {
  auto growing = begin();
  EXPECT_FALSE(std::filesystem::exists(path_));
  auto session = Session::start({});
  ASSERT_TRUE(growing->follow(*session).has_value());
  play(*session, {"until leader any within 300", "put x 1", "tick 20", "bookmark \"here\""});
  play(*session, {"crash n2", "tick 5"});
  EXPECT_GT(told_, 100u);
  session->pulse();  // time that has passed since the last event
  growing->tell();
  EXPECT_EQ(problem_, "");
  const auto loaded = read_recording(path_);
  ASSERT_TRUE(loaded.has_value()) << loaded.error().message;
  EXPECT_NE(loaded->note.find("its run was stopped"), std::string::npos) << loaded->note;
  EXPECT_EQ(loaded->recording.main.commands, session->recording().main.commands);
  EXPECT_EQ(loaded->recording.main.marks, session->recording().main.marks);
  const auto again = Session::replay(loaded->recording);
  ASSERT_TRUE(again.has_value()) << again.error().message;
  EXPECT_EQ(again->position().events, session->position().events);
  EXPECT_EQ(again->cluster().digest(), session->cluster().digest());

  // In the end it is the file that it would be without all this.
  ASSERT_TRUE(growing->finish(*session).has_value());
  EXPECT_EQ(*files::read_file(path_, 1 << 20), *encode_storable(session->recording()));
  EXPECT_EQ(files(), 1u);
}

TEST_F(GrowingRecordingTest, WithoutARunNothingChanges) {
  ASSERT_TRUE(files::write_file(path_, "old").has_value());
  begin();
  EXPECT_EQ(*files::read_file(path_, 10), "old");
  EXPECT_EQ(files(), 1u);
}

TEST_F(GrowingRecordingTest, WhatWasThereStaysUntilTheNewOneIsWhole) {
  ASSERT_TRUE(files::write_file(path_, "old").has_value());
  {
    const auto killed = begin();
    auto session = Session::start({});
    ASSERT_TRUE(killed->follow(*session).has_value());
    play(*session, {"tick 5"});
    EXPECT_EQ(*files::read_file(before_, 10), "old");
    session->set_journal(nullptr);
  }
  // A second run replaces the part of the first, and leaves alone what neither has finished.
  const auto growing = begin();
  auto session = Session::start({});
  ASSERT_TRUE(growing->follow(*session).has_value());
  EXPECT_EQ(files(), 2u);
  ASSERT_TRUE(growing->finish(*session).has_value());
  EXPECT_EQ(read_recording(path_)->note, "");
  EXPECT_EQ(*files::read_file(before_, 10), "old");
  // Now a whole one is there: it goes once the next is whole.
  const auto last = begin();
  ASSERT_TRUE(last->follow(*session).has_value());
  EXPECT_EQ(files(), 3u);
  ASSERT_TRUE(last->finish(*session).has_value());
  EXPECT_EQ(files(), 2u);
}

TEST_F(GrowingRecordingTest, AllNamesOfAFileHaveTheNewOne) {
  ASSERT_TRUE(files::write_file(path_, "old").has_value());
  std::filesystem::create_hard_link(path_, folder_ + "/other");
  const auto growing = begin();
  auto session = Session::start({});
  ASSERT_TRUE(growing->follow(*session).has_value());
  ASSERT_TRUE(growing->finish(*session).has_value());
  EXPECT_EQ(*files::read_file(folder_ + "/other", 1 << 20), *encode_storable(session->recording()));
  EXPECT_EQ(files(), 2u);
}

// No file grows beyond so many bytes, as on a disk that is full.
class GrowingOnAFullDisk : public GrowingRecordingTest {
 protected:
  GrowingOnAFullDisk() {
    std::signal(SIGXFSZ, SIG_IGN);
    EXPECT_EQ(::getrlimit(RLIMIT_FSIZE, &limit_), 0);
  }
  ~GrowingOnAFullDisk() override { allow(limit_.rlim_cur); }
  void allow(rlim_t bytes) const {
    const rlimit now{bytes, limit_.rlim_max};
    EXPECT_EQ(::setrlimit(RLIMIT_FSIZE, &now), 0);
  }
  rlimit limit_{};
};

TEST_F(GrowingOnAFullDisk, WhatWasThereComesBack) {
  ASSERT_TRUE(files::write_file(path_, "old").has_value());
  const auto growing = begin();
  auto session = Session::start({});
  ASSERT_TRUE(growing->follow(*session).has_value());
  allow(std::filesystem::file_size(path_) + 10);
  play(*session, {"crash n1", "tick 5"});
  EXPECT_NE(problem_, "");
  const Status finished = growing->finish(*session);
  allow(limit_.rlim_cur);
  ASSERT_FALSE(finished.has_value());
  EXPECT_NE(finished.error().message.find("nothing was changed"), std::string::npos);
  EXPECT_EQ(*files::read_file(path_, 10), "old");
  EXPECT_EQ(files(), 1u);
}

TEST_F(GrowingOnAFullDisk, TheBeginningOfTheRunStaysIfNothingWasThere) {
  const auto growing = begin();
  auto session = Session::start({});
  ASSERT_TRUE(growing->follow(*session).has_value());
  play(*session, {"crash n1", "tick 5"});
  allow(std::filesystem::file_size(path_) + 10);
  for (int i = 0; i < 10; ++i) {
    play(*session, {("put x " + std::string(5000, 'x')).c_str()});
  }
  const Status finished = growing->finish(*session);
  allow(limit_.rlim_cur);
  ASSERT_FALSE(finished.has_value());
  EXPECT_NE(finished.error().message.find("it holds the beginning of the run"), std::string::npos);
  EXPECT_EQ(read_recording(path_)->recording.main.commands.size(), 1u);
}

TEST_F(GrowingOnAFullDisk, ARunThatCannotBeKeptDoesNotBegin) {
  ASSERT_TRUE(files::write_file(path_, "old").has_value());
  const auto growing = begin();
  auto session = Session::start({});
  allow(10);
  const Status follows = growing->follow(*session);
  allow(limit_.rlim_cur);
  ASSERT_FALSE(follows.has_value());
  EXPECT_EQ(*files::read_file(path_, 10), "old");
}

}  // namespace
}  // namespace session
