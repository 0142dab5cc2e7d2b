#include "app/front_ends/window/state/lesson_run.h"

#include <algorithm>
#include <utility>

#include "app/presenting/for_student/sections.h"
#include "app/support/os/paths.h"
#include "app/support/words/lists.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/close_up_focus.h"
#include "app/teaching/lesson/contents.h"
#include "app/teaching/lesson/front_matter.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/play.h"
#include "app/teaching/lesson/playlist.h"
#include "app/teaching/lesson/verdict.h"

namespace ui {
namespace {

std::filesystem::file_time_type time_of(const std::string& path) {
  std::error_code error;
  const auto time = std::filesystem::last_write_time(path, error);
  return error ? std::filesystem::file_time_type{} : time;
}

std::string next_in_chapter(const std::string& path) {
  return lesson::comes_along(path) && lesson::ends_chapter(path) ? "" : lesson::next_beside(path);
}

void add_lectures(bool chinese, std::vector<LessonEntry>& out) {
  const std::filesystem::path folder(lesson::lessons_folder());
  for (const std::string name : lesson::kPlaylists) {
    const std::string file = name + ".playlist";
    const auto playlist =
        lesson::load_playlist(os::text_of(chinese ? folder / "zh" / file : folder / file));
    if (!playlist) continue;
    words::Phrase titles;
    for (const lesson::Scene& scene : playlist->scenes) {
      if (!scene.is_slide()) titles = words::with_item(titles, words::Phrase::as_is(scene.title));
    }
    out.push_back(
        {playlist->file, name, "", playlist->title, titles.text(), playlist->minutes(), true});
  }
}

}  // namespace

std::size_t LessonRun::parts_in_sight() const {
  return movement ? std::min(movement->parts, walk_.shown_parts()) : walk_.shown_parts();
}

bool LessonRun::tells_verdict(const lesson::Predict& predict) const {
  // The learner has tried until the answer was right, and the next beat may be what shows it.
  if (walk_.sentence() != nullptr && !movement && walk_.answer_to(predict)) return true;
  if (!walk_.decided(predict)) return false;
  const lesson::Part* by = lesson::decides(walk_.shown_step(), predict);
  if (!movement || by == nullptr) return true;
  return by - walk_.shown_step().parts.data() < static_cast<std::ptrdiff_t>(movement->done);
}

bool LessonRun::allows_another_try(std::size_t choice) const {
  if (walk_.sentence() == nullptr || walk_.asked() == nullptr || sections_ == nullptr) return false;
  // The author's run has judged these questions already.
  const auto judged = lesson::parts_of<lesson::Predict>(sections_->lesson.steps);
  return lesson::allows_another_try(*judged[walk_.asked()->index], choice);
}

bool LessonRun::has_reached_goal() const {
  return walk_.goal_reached() ||
         (walk_.attempt() != nullptr && walk_.attempt()->has_reached_goal());
}

bool LessonRun::focuses_on(std::string_view panel) const {
  return walk_.focus() != nullptr && presenting::names_panel(*walk_.focus(), panel);
}

std::optional<Page> LessonRun::focused_page() const {
  std::optional<Page> page;
  const lesson::Focus* focus = walk_.focus();
  if (focus == nullptr) return page;
  for (const lesson::FocusItem& item : focus->items) {
    if (item.kind != lesson::FocusKind::kPanel) continue;
    if (item.panel == "store" || (item.panel == "disk" && lesson::opens_node(*focus))) continue;
    if (item.panel == "faults") page = Page::kFaults;
    if (const auto named = page_named(item.panel)) page = named;
  }
  return page;
}

std::vector<LessonEntry> lesson_entries(words::Language language) {
  std::vector<LessonEntry> out;
  const bool chinese = language == words::Language::kChinese;
  const auto paths = lesson::lessons_in(lesson::lessons_folder(), chinese);
  if (!paths) return out;
  for (const std::string& path : *paths) {
    // List a broken lesson too. Its errors are reported when it is opened.
    const lesson::FrontMatter read = lesson::front_matter_of(path);
    const auto number = lesson::number_of(path);
    out.push_back({path, lesson::name_of(path), number ? std::to_string(*number) : "",
                   read.title.empty() ? lesson::name_of(path) : read.title, read.goal,
                   read.minutes});
  }
  add_lectures(chinese, out);
  return out;
}

LessonRun::LessonRun(std::string path, lesson::Lesson lesson)
    : path_(std::move(path)),
      next_path_(next_in_chapter(path_)),
      walk_(std::move(lesson)),
      written_(time_of(path_)) {
  play_for_pictures();
}

void LessonRun::play_for_pictures() {
  lesson::Lesson for_pictures = walk_.lesson();
  for_pictures.opening.reset();
  if (auto played = presenting::in_sections(std::move(for_pictures)))
    sections_ = *std::move(played);
}

Result<LessonRun::Opened> LessonRun::open(const std::string& path, std::uint64_t rules) {
  lesson::Loaded loaded = lesson::load_lesson(path);
  if (loaded.error) return *loaded.error;
  if (!loaded.parsed.lesson) return Error{Code::kInvalidArgument, loaded.parsed.errors.front()};
  lesson::Lesson& read = *loaded.parsed.lesson;
  if (rules != 0) read = lesson::with_rules(std::move(read), rules);
  RAFT_TRY_ASSIGN(session::Session session, lesson::boot(read));
  auto run = std::unique_ptr<LessonRun>(new LessonRun(path, std::move(read)));
  run->rules_ = rules;
  if (!lesson::comes_along(path)) run->outdated = lesson::find_outdated(run->walk_.lesson(), false);
  return Opened{std::move(run), std::move(session)};
}

void LessonRun::put_on_trial() {
  on_trial_ = true;
  next_path_.clear();
}

std::string LessonRun::number() const {
  const auto number = lesson::number_of(path_);
  return number ? words::tr("Lesson {1}", *number) : words::tr("Lesson");
}

bool LessonRun::speak(words::Language language) {
  const bool chinese = language == words::Language::kChinese;
  play_for_pictures();  // close-ups hold words
  if (lesson::is_translation(path_) == chinese) return true;
  const std::string twin = chinese ? lesson::translation_path(path_) : lesson::original_path(path_);
  lesson::Loaded loaded = lesson::load_lesson(twin);
  std::optional<lesson::Lesson>& read = loaded.parsed.lesson;
  if (read && rules_ != 0) read = lesson::with_rules(*std::move(read), rules_);
  if (!read || !walk_.retell(*std::move(read))) return false;
  path_ = twin;
  next_path_ = next_in_chapter(path_);
  written_ = time_of(path_);
  focus_line = walk_.focus() ? walk_.focus()->line : 0;
  return true;
}

bool LessonRun::changed_on_disk() const {
  const auto now = time_of(path_);
  return now != std::filesystem::file_time_type{} && now != written_;
}

void LessonRun::read_again_later() { written_ = time_of(path_); }

}  // namespace ui
