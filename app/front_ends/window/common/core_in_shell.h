// What the shell and the platform ask of the user's own core. The add-on own_raft implements it,
// and offers it as a part.
#pragma once

#include <cstdint>
#include <string>

#include "raft/result.h"

namespace ui {

class CoreInShell {
 public:
  virtual ~CoreInShell() = default;

  // Starts a new run of this program, without asking about unsaved changes.
  virtual Status start(const std::string& command, std::uint64_t seed, std::uint64_t nodes) = 0;
  // From now on, the checks of a core begin without a click.
  virtual void check_by_itself() {}
  // True if it waits for a file or a build, so that an idle window must look again soon.
  virtual bool is_busy() const { return false; }
  // Returns the folder in which the source of this program probably lies.
  virtual std::string source_folder(const std::string& /*command*/) const { return ""; }
};

}  // namespace ui
