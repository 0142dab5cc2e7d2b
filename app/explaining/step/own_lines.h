// The student's own source with the lines that ran in one event (docs/own-core.md). Source files
// are read for the screen only, and are stored nowhere.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/simulation/session/session.h"
#include "app/support/words/phrase.h"

namespace step {

struct ListedLine {
  enum class Kind : std::uint8_t {
    kHead,  // the first line of a function. It begins a new block
    kRan,
    kIdle,     // it did not run, or that is not known
    kFold,     // it stands for `folded`, and has only a remark: "11 more lines ran here"
    kChecked,  // only in the built-in core: it has checked a rule, and has the `answer`
  };
  Kind kind = Kind::kIdle;
  std::size_t number = 0;
  std::string text{};                // without the indentation of its function
  words::Phrase remark{};            // "step() ended here"
  std::vector<ListedLine> folded{};  // they may have heads
  std::string file{};                // for a head: its file, below the chosen folder
  std::optional<bool> answer{};
  std::vector<std::string> calls{};  // functions that can be opened, such as "Raft::send_snapshot"
};

struct RanFunction {
  std::string file{};
  std::string name{};
  std::size_t line = 0;            // its head
  std::vector<std::size_t> ran{};  // ascending
};

struct Listing {
  std::string file{};       // below the chosen folder: "my_raft.py"
  words::Phrase caption{};  // "The lit lines ran in this event"
  std::vector<ListedLine> lines{};
  std::vector<RanFunction> functions{};  // all that are listed, folded or not
  bool complete = true;                  // false: more lines may have run than are lit
};

// Why an event has no listing.
enum class NoLines : std::uint8_t {
  kHasLines,
  kNeedsCommand,  // the run is a recording, and the user has not given the program's command
  kNeedsFolder,   // the lines lie outside the chosen folder, or none is chosen
  kNone,          // no call in this event, or the core names no lines
};

struct OwnLines {
  NoLines lack = NoLines::kNone;
  words::Phrase why{};   // a sentence about the lack
  std::string folder{};  // for kNeedsFolder: the folder to offer; may be empty
  Listing listing{};
  bool pending = false;  // with kNone: the time of wait_at_most() was too short, so ask again
};

// What is wrong in an event. If anything is, the listing begins with the deciding function, and
// folds no line that ran.
enum class Blame : std::uint8_t {
  kNone,
  kDecision,
  kProgress,  // a leader's `match` or `next`
  kTerm,      // it acts on a message of the wrong term
  kStorage,   // it replies before it has stored what the reply promises
};

// The add-on own_raft defines this class. It may keep a process of the user's program between
// calls. Always use it with the same run.
class LineFinder {
 public:
  LineFinder();
  LineFinder(LineFinder&&) noexcept;
  LineFinder& operator=(LineFinder&&) noexcept;
  ~LineFinder();

  // This is about the latest event. It reads only files below `folder`, and folds the listing to
  // about `rows` lines. It starts a process only if the user has given its command.
  OwnLines latest(const session::Session& session, raft::NodeId node, const std::string& folder,
                  std::size_t rows, Blame blame = Blame::kNone);

  // The first lines of a node take as long as repeating its calls. A window should therefore call
  // look_ahead() in each frame, and draw another frame while it returns true. It does not wait, and
  // lets the program repeat the whole run meanwhile.
  bool look_ahead(const session::Session& session);
  // Limits how long latest() waits for the program. See OwnLines::pending.
  void wait_at_most(std::chrono::milliseconds most);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace step
