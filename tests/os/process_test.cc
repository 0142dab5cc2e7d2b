#include "app/support/os/process.h"

#include <gtest/gtest.h>

#include <csignal>

namespace os {
namespace {

constexpr std::chrono::milliseconds kMoment{50};

std::string all_of(Process& process, Stream stream) {
  std::string text;
  while (process.receive(stream, text)) process.wait(kMoment, false);
  return text;
}

TEST(Process, AProgramGetsItsWordsAndItsInput) {
  Process process = *Process::start({"sh", "-c", "cat; printf \"$0\" >&2; exit 3", "a b"});
  EXPECT_EQ(process.send_some("one\n\ntw"), 7U);
  EXPECT_FALSE(process.ending());
  process.close_input();
  std::string output = all_of(process, Stream::kOutput);
  EXPECT_EQ(all_of(process, Stream::kErrors), "a b");
  EXPECT_EQ(process.wait_for_end().text, "it ended with exit status 3");
  std::vector<std::string> lines;
  take_lines(output, lines);
  EXPECT_EQ(lines, (std::vector<std::string>{"one", ""}));
  EXPECT_EQ(output, "tw");
  EXPECT_EQ(Process::start({"raftarium-no-such-program"}).error().code, Code::kNotFound);
}

// Otherwise the first would never see the end of its input.
TEST(Process, NoProgramInheritsThePipesOfAnother) {
  Process first = *Process::start({"cat"});
  const Process second = *Process::start({"cat"});
  first.close_input();
  EXPECT_EQ(first.wait_for_end().status, 0);
}

TEST(Process, SendingNeitherWaitsNorRaisesASignal) {
  const std::string much(1U << 24U, 'x');
  EXPECT_LT(Process::start({"sleep", "600"})->send_some(much), much.size());
  Process killed = *Process::start({"sh", "-c", "kill -9 $$"});
  EXPECT_EQ(killed.wait_for_end().signal, SIGKILL);
  EXPECT_EQ(killed.send_some("x"), std::nullopt);
}

}  // namespace
}  // namespace os
