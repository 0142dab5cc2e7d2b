#include "os/process.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>

namespace os {
namespace {

TEST(Process, NoProgramInheritsWhatIsMadeHere) {
  const Pipe plain = *make_pipe(), quiet = *make_quiet_pipe();
  for (const int file : {plain.read, plain.write, quiet.read, quiet.write, scratch_file()}) {
    EXPECT_EQ(::fcntl(file, F_GETFD), FD_CLOEXEC);
    ::close(file);
  }
}

TEST(Process, AQuietPipeNeitherWaitsNorRaisesASignal) {
  const Pipe pipe = *make_quiet_pipe();
  const std::string much(1 << 24, 'x');
  EXPECT_LT(send_some(pipe.write, much), static_cast<ssize_t>(much.size()));
  ::close(pipe.read);
  EXPECT_EQ(send_some(pipe.write, "x"), -1);
  ::close(pipe.write);
}

TEST(Process, AProgramWritesWhereItIsTold) {
  const int out = scratch_file();
  const Result<pid_t> child = spawn({"sh", "-c", "cat; printf \"$0\"", "a b"}, {.out = out});
  ASSERT_TRUE(child);
  ::waitpid(*child, nullptr, 0);
  std::string text(8, '\0');
  text.resize(static_cast<std::size_t>(::pread(out, text.data(), text.size(), 0)));
  EXPECT_EQ(text, "a b");
  ::close(out);
  EXPECT_EQ(spawn({"raftarium-no-such-program"}, {}).error().code, Code::kNotFound);
}

TEST(Process, AForkedChildWritesLinesToItsPipeAndEnds) {
  const Result<Forked> forked = fork_with_pipe([](int to) {
    if (::write(to, "one\n\ntw", 7) != 7) ::_exit(1);
  });
  ASSERT_TRUE(forked);
  wait_for(forked->child);
  EXPECT_EQ(::waitpid(forked->child, nullptr, WNOHANG), -1);
  std::string buffer(16, '\0');
  buffer.resize(static_cast<std::size_t>(::read(forked->read, buffer.data(), buffer.size())));
  ::close(forked->read);
  std::vector<std::string> lines;
  take_lines(buffer, lines);
  EXPECT_EQ(lines, (std::vector<std::string>{"one", ""}));
  EXPECT_EQ(buffer, "tw");
}

}  // namespace
}  // namespace os
