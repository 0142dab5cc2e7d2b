#include "app/front_ends/web/kept_lectures.h"

#include <filesystem>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "app/front_ends/web/browser.h"
#include "app/front_ends/window/actions/lecture_editor.h"
#include "app/front_ends/window/app.h"
#include "app/simulation/own_core/base64.h"
#include "app/support/characters/lines.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"

namespace web {
namespace {

constexpr const char* kLectureFiles = "lecture-files";

// Each file has two lines in base64: its path, and its bytes.
class KeptFiles {
 public:
  // Returns false if the file has no room.
  bool add(const std::string& path) {
    if (!paths_.insert(path).second) return true;
    const Result<std::string> bytes = files::read_file(path, room_);
    if (!bytes) return false;
    room_ -= bytes->size();
    text_ += own::base64(path) + "\n" + own::base64(*bytes) + "\n";
    return true;
  }
  const std::string& text() const { return text_; }

 private:
  std::size_t room_ = 3U << 19U;  // the learner's progress needs the rest of the browser's storage
  std::set<std::string> paths_;
  std::string text_;
};

}  // namespace

void restore_lecture_files() {
  const std::string text = kept(kLectureFiles);
  const std::vector<std::string_view> lines = characters::lines_of(text);
  for (std::size_t i = 0; i + 1 < lines.size(); i += 2) {
    const auto path = own::from_base64(lines[i]), bytes = own::from_base64(lines[i + 1]);
    std::error_code ignored;
    if (!path || !bytes || std::filesystem::exists(*path, ignored)) continue;
    std::filesystem::create_directories(std::filesystem::path(*path).parent_path(), ignored);
    (void)files::write_file(*path, *bytes);
  }
}

void keep_lecture_files(ui::App& app) {
  ui::LectureEditor& editor = app.lecture_editor();
  std::vector<std::string> playlists = app.state().lectures;
  std::set<std::string> marks(playlists.begin(), playlists.end());
  marks.insert(editor.file().origin().saved);
  for (const presenting::DraftScene& one : editor.draft().scenes()) marks.insert(one.own_file);
  static std::set<std::string> before = marks;
  if (marks == before) return;
  before = std::move(marks);

  KeptFiles all;
  for (const std::string& playlist : playlists) all.add(playlist);
  for (const std::string& file : editor.draft().own_files()) {
    if (!all.add(file) && editor.file().is_unsaved())
      app.state().notice =
          words::tr("The browser cannot keep {1} for your next visit. Save downloads it",
                    ui::split_path(file).rest);
  }
  for (const ui::Spare& spare : editor.file().spares())
    playlists.insert(playlists.begin(), spare.path);
  for (const std::string& playlist : playlists) {
    const Result<std::string> text = files::read_text_file(playlist, 4 * lesson::kMaxPlaylistBytes);
    const auto draft = presenting::LectureDraft::read(text ? *text : "", playlist);
    if (!draft) continue;
    for (const std::string& file : draft->own_files()) all.add(file);
  }
  keep(kLectureFiles, all.text());
}

}  // namespace web
