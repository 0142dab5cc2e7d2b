// Runs work in a child process, so that the window can keep drawing. The child starts with a copy
// of the program's memory and reports its results line by line.
#pragma once

#include <sys/types.h>

#include <functional>
#include <string>
#include <vector>

#include "app/support/files/descriptor.h"
#include "raft/result.h"

namespace session {

class Child {
 public:
  // The child uses this to send a line (without '\n'), and to ask whether it should continue.
  struct Parent {
    std::function<void(const std::string&)> tell;
    std::function<bool()> wants_more;
  };
  // Starts a child that runs `work` and then exits. Errors: kIo.
  static Result<Child> start(const std::function<void(const Parent&)>& work);
  Child(Child&& other) noexcept;
  Child& operator=(Child&& other) noexcept;
  // Asks a running child to stop, and waits until it has exited.
  ~Child();

  // Returns the lines sent since the last call. Sets `runs` to false once the child has exited.
  std::vector<std::string> poll(bool& runs);

 private:
  Child() = default;

  [[maybe_unused]] pid_t process_ = -1;  // unused in the browser build (child_within.cc)
  files::Descriptor pipe_;
  std::string received_;  // the bytes that poll() has not returned yet
};

}  // namespace session
