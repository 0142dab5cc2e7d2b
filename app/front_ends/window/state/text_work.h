// Work whose file is a text: a scenario, a story, a drawing or a lecture. Until the user saves, a
// spare copy follows each edit.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "app/front_ends/window/state/work.h"

namespace ui {

class TextWork : public Work {
 public:
  // Where the text comes from.
  struct Origin {
    std::string source{};  // the file that was read or written last, if any
    bool writable = false;
    std::string saved{};  // the text that needs no saving
    std::string bytes{};  // that text as it was read
  };

  // `ending` is that of the spare copies, with its dot.
  TextWork(UiState& state, Leaving& leaving, Writing kind, std::string ending);

  // Without a folder there are no spare copies.
  void keep_in(std::string folder) { folder_ = std::move(folder); }
  // If set, it gets each new text of the spare copy, and an empty one when the copy is dropped.
  std::function<void(const std::string&)> on_spare;

  // Empty if there is nothing yet.
  virtual std::string text() const = 0;
  // Switches to the mode that edits it.
  virtual void show() = 0;
  // Replaces the work without a question. After an error nothing has changed.
  Status open(const std::string& path);
  // The same, with a text that the browser has kept. It has no file, and replaces the spare copies
  // that have this text.
  Status restore(const std::string& text, const std::string& source, bool unsaved);
  // Call it after the work has been replaced in another way.
  void begin(Origin origin);
  void begin_without_file() { begin({.saved = text(), .bytes = text()}); }
  const Origin& origin() const { return origin_; }
  // Call it after each edit. It writes or drops the spare copy.
  void keep();
  bool is_unsaved() const { return unsaved_; }

  // Empty also for a file that comes with the program.
  std::string path() const override { return origin_.writable ? origin_.source : ""; }
  bool would_be_lost() const override { return unsaved_; }
  void give_up() override;
  // A text that was not edited gets the very bytes that were read.
  Status save(const std::string& path) override;
  std::vector<Spare> spares() const override;
  Status recover(const std::string& spare) override;
  void delete_spare(const std::string& spare) override;

 protected:
  // Replaces the work with the text of this file. After an error nothing has changed.
  virtual Status take(const std::string& text, const std::string& file) = 0;
  virtual Status write(const std::string& path, const std::string& bytes) const = 0;
  const std::string& folder() const { return folder_; }
  // UTF-16 takes twice the bytes of the longest drawing, which has 1 MiB.
  virtual std::uint64_t most_bytes() const { return (2U << 20) + 2; }

 private:
  void drop_spare();

  std::string ending_, folder_;
  std::string spare_, in_spare_;  // the copy's path, and its text
  Origin origin_;
  bool unsaved_ = false;
};

}  // namespace ui
