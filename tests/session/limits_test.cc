// What is written can be read: a recording at each limit of the reader comes back as it was, and
// one beyond is refused before it replaces anything.
#include <sys/mman.h>
#include <unistd.h>

#include <filesystem>

#include "app/simulation/session/journal.h"
#include "app/simulation/session/records.h"
#include "app/support/files/whole_file.h"
#include "tests/session/session_test.h"

namespace session {
namespace {

// In memory where there is such a place: a disk takes a minute to store hundreds of megabytes.
std::string scratch() {
  const std::string memory = "/dev/shm";
  return ::access(memory.c_str(), W_OK) == 0 ? memory : testing::TempDir();
}

class LimitsTest : public testing::Test {
 protected:
  LimitsTest() : folder_(scratch() + "/raftarium_limits_" + std::to_string(::getpid())) {
    std::filesystem::create_directories(folder_);
  }
  ~LimitsTest() override { std::filesystem::remove_all(folder_); }

  void expect_kept(const Recording& recording) {
    const Status written = write_recording(path_, recording);
    ASSERT_TRUE(written.has_value()) << written.error().message;
    const auto read = read_recording(path_);
    ASSERT_TRUE(read.has_value()) << read.error().message;
    EXPECT_TRUE(read->recording == recording) << "it reads back as something else";
    EXPECT_EQ(read->note, "");
  }

  void expect_refused(const Recording& recording, const std::string& words) {
    ASSERT_TRUE(files::write_file(path_, "what was there").has_value());
    const Status written = write_recording(path_, recording);
    ASSERT_FALSE(written.has_value());
    EXPECT_EQ(written.error().message.rfind(path_ + ": was not written: ", 0), 0u)
        << written.error().message;
    EXPECT_NE(written.error().message.find(words), std::string::npos) << written.error().message;
    EXPECT_EQ(*files::read_file(path_, 100), "what was there");
    const std::filesystem::directory_iterator all(folder_);
    EXPECT_EQ(std::distance(begin(all), end(all)), 1) << "something was left beside it";
  }

  std::string folder_;
  std::string path_ = folder_ + "/run.raftrec";
  Recording recording_ = finished_run().recording();
};

Branch fork_of_main(const std::string& name) {
  Branch branch;
  branch.name = name;
  branch.fork = Fork{};
  return branch;
}

TEST_F(LimitsTest, Branches) {
  while (recording_.branches() < kMaxBranches) {
    recording_.forks.push_back(fork_of_main("b" + std::to_string(recording_.branches())));
  }
  expect_kept(recording_);
  recording_.forks.push_back(fork_of_main("one more"));
  expect_refused(recording_,
                 "the run has 1001 branches, and a recording holds at most 1000; delete");
}

TEST_F(LimitsTest, Names) {
  recording_.forks.push_back(fork_of_main(std::string(kMaxNameBytes, 'n')));
  recording_.title = std::string(kMaxTitleBytes, 't');
  recording_.author = std::string(kMaxTitleBytes, 'a');
  expect_kept(recording_);
  Recording longer = recording_;
  longer.forks[0].name += 'n';
  expect_refused(longer, "impossible name");
  longer = recording_;
  longer.title += 't';
  expect_refused(longer, "1001 bytes");
  longer = recording_;
  longer.author += 'a';
  expect_refused(longer, "1001 bytes");
}

TEST_F(LimitsTest, Instants) {
  recording_.main.end->at.at.millis = kMaxInstantMillis;
  expect_kept(recording_);
  ++recording_.main.end->at.at.millis;
  expect_refused(recording_, "at most 1000000000; begin a new one");
}

TEST_F(LimitsTest, DatabasesThatItBootedFrom) {
  recording_.disk_images.assign(recording_.config.nodes, std::string(1000, 'd'));
  recording_.disk_images[2].resize(kMaxImagesBytes - 1000 * (recording_.config.nodes - 1), 'd');
  expect_kept(recording_);
  recording_.disk_images[2] += 'd';
  expect_refused(recording_, "134217729 bytes");
}

// What surrounds the text of a note in its record.
std::size_t around_text(const Mark& mark) {
  return encode(mark).size() - kRecordHeaderBytes - kRecordTrailerBytes - mark.text.size();
}

TEST_F(LimitsTest, OneRecord) {
  Mark mark{MarkKind::kNote, end_position(recording_.main), std::string(kMaxMarkBytes, 'x')};
  mark.text.resize(kMaxRecordBytes - around_text(mark), 'x');
  EXPECT_GE(mark.text.size(), kMaxMarkBytes);
  recording_.main.marks.push_back(mark);
  expect_kept(recording_);
  recording_.main.marks.back().text += 'x';
  expect_refused(recording_, "10485761 bytes");
}

// Zeros that take no memory before they are written to: a record of type 0 without a body each.
class Zeros {
 public:
  explicit Zeros(std::size_t size)
      : size_(size),
        at_(::mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0)) {}
  ~Zeros() { ::munmap(at_, size_); }
  Zeros(const Zeros&) = delete;
  Zeros& operator=(const Zeros&) = delete;
  char* bytes() { return static_cast<char*>(at_); }
  std::string_view first(std::size_t count) { return {bytes(), count}; }

 private:
  std::size_t size_;
  void* at_;
};

// The reader's limit is that of read_file().
TEST_F(LimitsTest, TheWholeFile) {
  Zeros file(kMaxFileBytes + 1);
  constexpr std::size_t kAround = kRecordHeaderBytes + kRecordTrailerBytes;
  for (std::size_t at = kPreambleBytes; at < kMaxFileBytes;) {
    const std::size_t length = std::min(kMaxRecordBytes, kMaxFileBytes - at - kAround);
    for (std::size_t i = 0; i < 4; ++i)
      file.bytes()[at + 1 + i] = static_cast<char>(length >> (8 * i) & 0xFF);
    at += length + kAround;
  }
  EXPECT_TRUE(count_records(file.first(kMaxFileBytes)).has_value());
  const auto longer = count_records(file.first(kMaxFileBytes + 1));
  ASSERT_FALSE(longer.has_value());
  EXPECT_NE(longer.error().message.find("268435457 bytes"), std::string::npos);
}

TEST_F(LimitsTest, TheNumberOfRecords) {
  constexpr std::size_t kEach = kRecordHeaderBytes + kRecordTrailerBytes;
  constexpr std::size_t kMost = kPreambleBytes + (1 + kMaxRecords) * kEach;  // with the header
  Zeros file(kMost + kEach);
  const auto most = count_records(file.first(kMost));
  ASSERT_TRUE(most.has_value()) << most.error().message;
  EXPECT_EQ(*most, kMaxRecords);
  const auto more = count_records(file.first(kMost + kEach));
  ASSERT_FALSE(more.has_value());
  EXPECT_NE(more.error().message.find("10000001 commands"), std::string::npos);
}

// What could not be saved is refused when it is done, and changes nothing.
TEST_F(LimitsTest, ActingInThePastNeedsRoomForABranch) {
  Session session = finished_run();
  while (session.branches() < kMaxBranches) ASSERT_TRUE(session.fork().has_value());
  ASSERT_TRUE(session.open_branch(0).has_value());
  ASSERT_TRUE(session.act(sim::Heal{}).has_value()) << "at the tip no branch begins";
  ASSERT_TRUE(session.back().has_value());
  const Recording before = session.recording();
  for (const Status& refused :
       {session.act(sim::Heal{}), session.undo(), session.execute(statement("put x 1"))}) {
    ASSERT_FALSE(refused.has_value());
    EXPECT_NE(refused.error().message.find("1000"), std::string::npos) << refused.error().message;
    EXPECT_NE(refused.error().message.find("delete one first"), std::string::npos);
  }
  EXPECT_FALSE(session.fork().has_value());
  EXPECT_TRUE(session.recording() == before);
  expect_kept(before);
  ASSERT_TRUE(session.delete_branch(7).has_value());
  EXPECT_TRUE(session.act(sim::Heal{}).has_value());
  expect_kept(session.recording());
}

TEST_F(LimitsTest, ATextThatIsTooLongAndATimeThatIsTooLateAreRefused) {
  Session session = finished_run();
  const std::string text(kMaxMarkBytes, 'x');
  EXPECT_TRUE(session.execute(statement("say \"" + text + "\"")).has_value());
  EXPECT_FALSE(session.execute(statement("say \"" + text + "x\"")).has_value());
  EXPECT_FALSE(session.execute(statement("bookmark \"" + text + "x\"")).has_value());
  for (int node = 1; node <= 5; ++node) {
    (void)session.execute(statement("crash n" + std::to_string(node)));
  }
  const sim::Position before = session.position();
  const Status late = session.execute(statement("tick 1000000000"));
  ASSERT_FALSE(late.has_value());
  EXPECT_NE(late.error().message.find("a run has at most 1000000000 ticks"), std::string::npos);
  EXPECT_EQ(session.position(), before);
  expect_kept(session.recording());
}

// A run that is too long for any file is kept as far as it fitted, and from where it fits again.
// Takes a gigabyte and up to a minute: --gtest_also_run_disabled_tests.
TEST_F(LimitsTest, DISABLED_AJournalStaysOneThatCanBeRead) {
  double now = 0;
  const auto journal = Journal::create(folder_, [&now] { return now; });
  ASSERT_TRUE(journal.has_value()) << journal.error().message;
  Session session = finished_run();
  session.set_journal(journal->get());
  ASSERT_TRUE(session.fork("large").has_value());
  session.tick(sim::ticks(1));  // at the fork notes are the parent's
  const std::size_t fitting = kMaxFileBytes / kMaxRecordBytes;
  const std::string text(kMaxMarkBytes, 'x');
  for (std::size_t i = 0; i < fitting; ++i) session.note(text);
  EXPECT_EQ((*journal)->problem(), "");
  session.note(text);
  EXPECT_NE((*journal)->problem().find("at most 268435456"), std::string::npos);
  const auto kept = read_recording((*journal)->path());
  ASSERT_TRUE(kept.has_value()) << kept.error().message;
  EXPECT_EQ(kept->recording.branch(1).marks.size(), fitting);

  ASSERT_TRUE(session.open_branch(0).has_value());
  ASSERT_TRUE(session.delete_branch(1).has_value());
  now += 60;
  session.bookmark("later");
  EXPECT_EQ((*journal)->problem(), "");
  const auto shorter = read_recording((*journal)->path());
  ASSERT_TRUE(shorter.has_value()) << shorter.error().message;
  EXPECT_EQ(shorter->recording.branches(), 1u);
  EXPECT_EQ(shorter->recording.main.marks.back().text, "later");
}

}  // namespace
}  // namespace session
