// Work in a process of its own, so that a window goes on drawing meanwhile. The child begins with
// all that the program has in memory, and tells what it comes to line by line.
#pragma once

#include <sys/types.h>

#include <functional>
#include <string>
#include <vector>

#include "raft/result.h"

namespace session {

class Child {
 public:
  // What the child is handed: it tells a line (without its end), and asks whether it shall go on.
  struct Parent {
    std::function<void(const std::string&)> tell;
    std::function<bool()> wants_more;
  };
  // Begins `work`; the child ends with it. Errors: kIo if no process can be made.
  static Result<Child> start(const std::function<void(const Parent&)>& work);
  Child(Child&& other) noexcept;
  Child& operator=(Child&& other) noexcept;
  // Ends it if it still runs, and waits for that.
  ~Child();

  // The lines that it has told since. `runs` becomes false once it has ended.
  std::vector<std::string> poll(bool& runs);

 private:
  Child() = default;
  void end();

  // Not where the work is done at once (child_within.cc).
  [[maybe_unused]] pid_t process_ = -1;
  [[maybe_unused]] int told_ = -1;
  std::string heard_;
};

}  // namespace session
