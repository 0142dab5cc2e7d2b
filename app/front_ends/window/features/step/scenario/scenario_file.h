// The scenario's text as a file: it opens and saves the text that Scripting owns, keeps a spare
// copy of it, and notices when another program changes the file.
#pragma once

#include <cstdint>
#include <list>
#include <optional>
#include <string>
#include <vector>

#include "app/front_ends/window/state/run_text.h"
#include "app/front_ends/window/state/text_work.h"
#include "app/support/files/file_stamp.h"

namespace ui {

class Files;
class Scripting;

class ScenarioFile final : public TextWork, public RunText {
 public:
  // The references must outlive this object.
  ScenarioFile(UiState& state, Files& files, Scripting& scripting);

  // Call it each frame. It updates the spare copy and ScenarioFileState.
  void follow(double seconds);
  // True if follow() has work for one of the next frames.
  bool busy() const;
  bool watches() const;
  // Looks at the file now, and returns true if it has changed. follow() then reads it.
  bool look();
  // Load it, or Keep mine.
  void answer(bool load);

  // The unsaved text that an earlier window has left for the opened file.
  struct Offer {
    std::string spare{};
    bool file_has_changed = false;
  };
  // Null if there is none, or if the user has answered.
  const Offer* offer() const;
  // The restored text is an edit that can be undone. Otherwise it stays for File > Recover.
  void answer_offer(bool restore);

  Status begin_empty();
  // From now on the editor's text is compared with this origin.
  void adopt(Origin origin);
  void choose_shown_branch() override { asked_for_shown_ = true; }
  // Puts the text that a browser has kept on the run that it has kept. The origin needs no `saved`.
  Status resume(const std::string& text, const std::string& name, Origin origin, bool unsaved);
  // The unsaved texts that are not in the editor. After a reload, File > Recover offers them again.
  std::vector<std::string> other_texts() const;
  void offer_again(const std::vector<std::string>& texts);

  Status open_file(const std::string& path, const session::Target& at,
                   const std::string& core) override;
  void adopt_played() override;
  bool is_open() const override;
  bool has_file() const override;
  bool has_unsaved_text() const override;
  bool lacks_marks() const override;
  void allow_loss(bool allowed) override { may_lose_ = allowed; }
  void close() override;

  std::string name() const override;
  // The text of another branch has no file, also after it is recovered.
  std::string path() const override { return of_file_ ? TextWork::path() : ""; }
  std::string text() const override { return text_; }
  void show() override;
  void catch_up() override;
  void leave(std::function<Status()> next) override;
  Status save(const std::string& path) override;
  std::string objection_to(const std::string& path) override;
  std::vector<Spare> spares() const override;
  Status recover(const std::string& spare) override;
  void delete_spare(const std::string& spare) override;

 private:
  static constexpr const char* kScenarioEnding = ".scenario";

  // The spare copy of unsaved text that is no longer in the editor.
  struct Parked {
    std::string path{}, text{};
    NoteWriter note{};
  };

  std::string first_file_name() const override;
  Status take(const std::string& text, const std::string& file) override;
  Status write(const std::string& path, const std::string& bytes) const override;
  std::string encoded(const std::string& text) const;
  std::uint64_t most_bytes() const override { return session::kMaxFileBytes; }

  Status open_text(const std::string& text, const std::string& name, const session::Target& at,
                   const std::string& core);
  std::string core_in_use() const;
  bool is_in_editor() const;
  bool saves_shown_text() const;
  bool would_lose_text() const;
  void take_edits();
  void follow_opening(double seconds);
  void find_offer();
  void park(const std::string& text);
  static Result<Origin> read_scenario(const std::string& path);
  void read_changed_file();
  void load();

  Files& files_;
  Scripting& scripting_;
  std::string name_;         // of a text without a file, such as an example
  std::string opened_with_;  // the command of an own core, or empty
  // These follow Scripting, except while another run is visited.
  std::string text_, branch_;
  std::uint64_t text_id_ = 0, revision_ = 0, edits_ = 0;
  bool open_ = false;
  bool of_file_ = false;  // the text is that of the branch that was opened, or saved last
  bool unkept_ = false;   // the spare copy lacks an edit
  bool may_lose_ = false;
  bool asked_for_shown_ = false;
  double keep_in_ = 0, look_in_ = 0;   // seconds
  files::FileStamp known_, seen_;      // the file when it was last read, and at the last look
  std::optional<double> opening_for_;  // the seconds that a file has run since it was opened
  std::list<Parked> parked_;
  std::optional<Offer> offer_;
};

}  // namespace ui
