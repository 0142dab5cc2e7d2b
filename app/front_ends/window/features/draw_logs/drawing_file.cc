#include "app/front_ends/window/features/draw_logs/drawing_file.h"

#include <algorithm>
#include <utility>

#include "app/checking/drawn/starts.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/support/files/whole_file.h"

namespace ui {
namespace {

// True if one click, or the run's own `boot` lines, would bring the drawing back.
bool is_ready_made(const Draft& draft) {
  const std::vector<std::string_view> figures = drawn::figure_names();
  const std::string& origin = draft.origin();
  return draft.options().empty() &&
         (origin == "empty" || origin == "run" ||
          std::find(figures.begin(), figures.end(), origin) != figures.end());
}

}  // namespace

DrawingFile::DrawingFile(UiState& state, Leaving& leaving, SettingUp& setting_up)
    : TextWork(state, leaving, Writing::kDrawing, std::string(drawn::kSavedEnding)),
      setting_up_(setting_up),
      seen_{setting_up.draft().drawing(), {}} {
  begin_without_file();
}

void DrawingFile::catch_up() {
  const Draft& draft = setting_up_.draft();
  if (draft.drawing() == seen_.drawing && draft.options() == seen_.options) return;
  seen_ = {draft.drawing(), draft.options()};
  if (is_ready_made(draft) && !is_unsaved() && path().empty()) return begin_without_file();
  keep();
}

std::string DrawingFile::name() const { return split_path(origin().source).rest; }

std::string DrawingFile::text() const {
  return drawn::print_saved({setting_up_.draft().drawing(), setting_up_.draft().options()});
}

void DrawingFile::show() { setting_up_.show_drawing(); }

std::string DrawingFile::first_file_name() const {
  return "drawing" + std::string(drawn::kSavedEnding);
}

Status DrawingFile::take(const std::string& text, const std::string& file) {
  std::vector<words::Phrase> remarks;
  RAFT_TRY_ASSIGN(drawn::Saved saved, drawn::read_saved(text, file, &remarks));
  seen_ = saved;
  setting_up_.draft().begin(std::move(saved.drawing), std::move(saved.options));
  setting_up_.draft().remarks = std::move(remarks);
  return ok();
}

Status DrawingFile::write(const std::string& path, const std::string& bytes) const {
  return files::write_file(path, bytes);
}

}  // namespace ui
