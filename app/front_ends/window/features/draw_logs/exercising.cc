#include "app/front_ends/window/features/draw_logs/exercising.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <utility>

#include "app/export/exercise_files.h"
#include "app/front_ends/window/state/file_dialog.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/paths.h"
#include "app/teaching/exercises/own_logs.h"
#include "app/teaching/exercises/sheets.h"

namespace ui {
namespace {

struct ExerciseWriter {
  const char* ending;
  Result<std::string> (*write)(const exporter::ExerciseSet& set);
};

const ExerciseWriter& writer_of(ExerciseFormat format) {
  static constexpr std::array<ExerciseWriter, 5> kWriters = {{{".pdf", exporter::exercises_pdf},
                                                              {".html", exporter::exercises_html},
                                                              {".xml", exporter::exercises_moodle},
                                                              {".zip", exporter::exercises_qti},
                                                              {".json", exporter::exercises_json}}};
  return kWriters[static_cast<std::size_t>(format)];
}

}  // namespace

void Exercising::begin(std::optional<drawn::Drawing> logs) {
  logs_ = std::move(logs);
  first_origin_.clear();
  shows_key = false;
  if (needs_desktop()) format = ExerciseFormat::kHtml;
}

bool Exercising::is_for_paper() const {
  return format == ExerciseFormat::kPdf || format == ExerciseFormat::kHtml;
}

bool Exercising::needs_desktop() const {
  return state_.in_browser && format == ExerciseFormat::kPdf;
}

Result<std::vector<exercises::Problem>> Exercising::problems(bool first_sheet) const {
  if (!logs_) {
    exercises::Order wanted = order;
    if (first_sheet)
      wanted.count = std::min<std::uint64_t>(order.count, exercises::kProblemsOnSheet);
    return exercises::make_problems(wanted);
  }
  auto all = exercises::problems_about(*logs_, order.kinds, order.seed);
  if (all && (first_sheet || one_sheet))
    all->resize(std::min(all->size(), exercises::kProblemsOnSheet));
  return all;
}

std::string Exercising::origin() const {
  return logs_ ? exercises::own_origin(order.seed) : exercises::command_for(order);
}

const Result<std::vector<exercises::Problem>>& Exercising::first_problems() {
  if (std::exchange(first_origin_, origin()) != origin()) first_ = problems(true);
  return first_;
}

scene::DisplayList Exercising::preview(const scene::TextMeasure& measure) {
  scene::DisplayList first(measure);
  if (!first_problems()) return first;
  const auto take = [&first](const scene::DisplayList& page) {
    if (first.shapes().empty()) first = page;
  };
  if (shows_key) {
    exercises::draw_key(measure, *first_, origin(), take);
  } else {
    exercises::draw_sheets(measure, *first_, take);
  }
  return first;
}

void Exercising::ask_where() {
  ask_where_to_write(state_, Writing::kExercises,
                     std::string("exercises") + writer_of(format).ending);
}

void Exercising::ask_where_for_key(const std::string& sheets) {
  const std::string name = os::text_of(std::filesystem::path(sheets).replace_extension());
  ask_where_to_write(state_, Writing::kKey, name + "-key" + writer_of(format).ending);
}

Status Exercising::write(const std::string& path) const { return write_pages(path, false); }
Status Exercising::write_key(const std::string& path) const { return write_pages(path, true); }

Status Exercising::write_pages(const std::string& path, bool key) const {
  RAFT_TRY_ASSIGN(const auto all, problems(false));
  exporter::ExerciseSet set{.problems = all, .origin = origin(), .pictures = !state_.in_browser};
  if (writes_key_apart()) set.pages = key ? exporter::Pages::kKey : exporter::Pages::kSheets;
  RAFT_TRY_ASSIGN(const std::string bytes, writer_of(format).write(set));
  RAFT_TRY(files::write_file(path, bytes));
  hand_over(path);
  return ok();
}

}  // namespace ui
