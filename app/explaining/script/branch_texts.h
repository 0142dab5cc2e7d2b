// The texts of all branches of a run, and the older runs that edits have set aside.
#pragma once

#include <cstddef>
#include <cstdint>
#include <list>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/script/branch_text.h"

namespace script {

class BranchTexts {
 public:
  struct Entry {
    BranchText text;
    std::uint32_t id = 0;  // the first text has 0
    // A branch can be renamed, and its number changes when another one is deleted.
    std::string name{};
    std::size_t number = 0;
    sim::Position fork{};
  };

  // `first` belongs to the active branch.
  BranchTexts(BranchText first, const session::Session& session);

  // Notices new, renamed and deleted branches. Returns true if another one has become active.
  bool follow(const session::Session& session);
  Entry& active() { return entries_.front(); }
  // The active branch comes first. A branch that was never active has no entry.
  std::list<Entry>& all() { return entries_; }

  // Makes `run`, the run of the active text, the active branch of `session`, and returns nullopt.
  // If other branches depend on what has changed, it sets the session aside, and returns the one
  // that the caller must show instead. A session comes back once a run fits its branches again.
  std::optional<session::Session> place(session::Session run, session::Session& session);

 private:
  struct SetAside {
    session::Session session;
    std::list<Entry> others;
    std::string text;                  // of its active branch
    std::vector<session::Mark> marks;  // that this text has made
  };
  BranchText text_for_new_branch(const session::Session& session);

  std::list<Entry> entries_;
  std::list<SetAside> aside_;  // newest first
  std::uint32_t last_id_ = 0;
  std::size_t branches_ = 0;
};

}  // namespace script
