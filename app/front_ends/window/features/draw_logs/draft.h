// The drawing that the mode Draw logs edits, with its answers and its undo history.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "app/checking/drawn/answers.h"
#include "app/checking/drawn/edit.h"
#include "raft/result.h"

namespace ui {

class Draft {
 public:
  struct Judged {
    drawn::Drawing drawing;
    drawn::Answers answers;
  };

  // Begins with five empty logs.
  Draft();

  const drawn::Drawing& drawing() const { return now_.drawing; }
  const drawn::Answers& answers() const { return now_.answers; }
  // What the drawing was started from, such as "8c". It is empty once it has been edited.
  const std::string& origin() const { return origin_; }
  // Forgets all that was drawn before. REQUIRES: set_option() takes each of the options.
  void begin(drawn::Drawing drawing, std::map<std::string, std::string> options);
  // Each of these can be undone.
  void replace(drawn::Drawing drawing, std::string origin = "");
  void edit(const drawn::Edit& edit) { replace(drawn::edited(drawing(), edit)); }
  void switch_down(std::size_t place);
  bool can_undo() const { return !past_.empty(); }
  bool can_redo() const { return !undone_.empty(); }
  void undo();
  void redo();

  // Returns what the edit would lead to. The result is valid until the drawing changes.
  const Judged& after(const drawn::Edit& edit) const;

  // Raft's options, for all nodes. On an error nothing changes.
  Status set_option(const std::string& key, const std::string& value);
  std::string option(const std::string& key) const;
  // Only those that were set.
  const std::map<std::string, std::string>& options() const { return options_; }
  // The scenario that starts a run from here.
  std::string scenario() const;

  // These always lie within the drawing. The cursor may be on the entry after a log's end.
  std::optional<drawn::Cell> cursor;
  std::optional<std::size_t> selected;  // the node whose votes the ring shows
  bool choosing = false;                // the values for the cursor's cell are offered
  std::optional<drawn::Edit> offered;   // the edit that the mouse points at, or drags
  bool dragging = false;
  std::size_t first_index = 1;          // the first that is in sight
  bool follows_cursor = false;          // scroll to it in the next frame
  std::optional<drawn::Entry> pointed;  // the mouse is on its answer
  bool hidden = false;                  // the class must not see the answers yet
  std::vector<words::Phrase> remarks;   // on the pasted text, until the drawing changes

 private:
  void show(drawn::Drawing drawing);

  Judged now_;
  std::string origin_ = "empty";
  std::vector<drawn::Drawing> past_, undone_;
  std::map<std::string, std::string> options_;
  mutable std::map<std::tuple<std::size_t, drawn::Cell::Kind, std::size_t, std::uint64_t>, Judged>
      tried_;
};

// Handles the keys that edit the drawing. Returns true if one was pressed.
bool edit_by_keys(Draft& draft);

}  // namespace ui
