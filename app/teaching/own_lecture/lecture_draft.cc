#include "app/teaching/own_lecture/lecture_draft.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>

#include "app/support/characters/meant.h"
#include "app/support/files/new_file.h"
#include "app/support/files/text_file.h"
#include "app/support/os/paths.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/contents.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/own_lecture/scene_files.h"

namespace own_lecture {
namespace {

using PlaylistKind = lesson::PlaylistLine::Kind;

std::string as_playlist_title(std::string_view typed) {
  std::string line = characters::with_plain_blanks(typed);
  std::replace_if(
      line.begin(), line.end(), [](unsigned char c) { return c < ' '; }, ' ');
  return std::string(lesson::trimmed(line));
}

bool is_same_scene_line(lesson::Scene one, const lesson::Scene& other) {
  one.line = other.line;
  one.shipped = other.shipped;
  return one == other;
}

std::string omit_words(const lesson::Scene& scene) {
  std::multimap<std::size_t, const char*> marks;
  for (const std::size_t step : scene.omitted) marks.emplace(step, "");
  for (const std::size_t step : scene.unasked) marks.emplace(step, "?");
  std::string list;
  for (const auto& [step, mark] : marks)
    list += (list.empty() ? " omit " : ",") + std::to_string(step) + mark;
  return list;
}

std::string first_lines_of_scene(const lesson::Scene& scene, const std::string& playlist) {
  std::string line = std::to_string(scene.minutes) + (scene.optional ? "? " : "  ");
  if (!scene.file.empty()) line += written_file_name(scene.file);
  if (scene.step > 0) line += " step " + std::to_string(scene.step);
  line += omit_words(scene);
  if (!scene.at.empty()) line += " at " + scene.at;
  if (scene.title.empty()) return line + "\n";
  const std::string whole = line + (scene.file.empty() ? "" : "  ") + scene.title + "\n";
  const Result<lesson::Playlist> back = lesson::parse_playlist(whole, playlist);
  if (back && back->scenes.front().title == scene.title && !lesson::looks_like_file(scene.title))
    return whole;
  // In the scene's own line, a title such as "fig.png" or "step 2" would mean something else.
  return std::string(lesson::trimmed(line)) + "\n   heading: " + scene.title + "\n";
}

std::string labelled_lines(const std::string& label, const std::string& text) {
  if (text.empty()) return "";
  const std::string whole = text + "\n";
  std::string lines;
  for (const std::string_view line : lesson::lines_of(whole))
    lines += "   " + label + (line.empty() ? ":" : ": ") + std::string(line) + "\n";
  return lines;
}

std::string lines_of_scene(const lesson::Scene& scene, const std::string& playlist) {
  return first_lines_of_scene(scene, playlist) + labelled_lines("text", scene.text) +
         labelled_lines("notes", scene.notes);
}

// A carriage return would end a line of the playlist, and leave the rest without its label.
std::string as_slide_text(std::string_view typed) {
  std::string text = lesson::normalised(typed);
  std::replace(text.begin(), text.end(), '\r', '\n');
  std::replace_if(
      text.begin(), text.end(), [](unsigned char c) { return c < ' ' && c != '\n' && c != '\t'; },
      ' ');
  return text;
}

void toggle_step_number(std::vector<std::size_t>& steps, std::size_t number) {
  if (std::erase(steps, number) == 0) steps.push_back(number);
  std::sort(steps.begin(), steps.end());
}

// Returns the numbers that these steps have in the edited lesson. A step whose title has changed
// keeps its number, unless steps were added or removed.
std::vector<std::size_t> renumbered(const std::vector<std::size_t>& numbers, const SceneFacts& old,
                                    const SceneFacts& edited) {
  std::vector<std::size_t> moved;
  for (const std::size_t number : numbers) {
    if (number == 0 || number > old.steps.size()) continue;
    const auto has_title = [&](const SceneFacts::Step& step) {
      return step.title == old.steps[number - 1].title;
    };
    auto same_before = std::count_if(
        old.steps.begin(), old.steps.begin() + static_cast<std::ptrdiff_t>(number - 1), has_title);
    std::size_t found = old.steps.size() == edited.steps.size() ? number : 0;
    for (std::size_t i = 0; i < edited.steps.size(); ++i) {
      if (has_title(edited.steps[i]) && same_before-- == 0) found = i + 1;
    }
    if (found != 0) moved.push_back(found);
  }
  std::sort(moved.begin(), moved.end());
  moved.erase(std::unique(moved.begin(), moved.end()), moved.end());
  return moved;
}

std::uint64_t paced_minutes(const DraftScene& one) {
  if (one.pace_weight == 0) return one.scene.minutes;
  const std::uint64_t weight = kept_parts(one.scene, *one.facts).weight();
  return std::clamp<std::uint64_t>(
      (one.pace_minutes * weight + one.pace_weight / 2) / one.pace_weight, 1,
      lesson::kMostSceneMinutes);
}

void take_pace_of_lesson(DraftScene& one) {
  one.pace_minutes = one.facts->minutes;
  one.pace_weight = kept_parts({}, *one.facts).weight();
}

std::vector<lesson::Scene> scenes_of_shipped_lectures() {
  std::vector<lesson::Scene> all;
  for (const std::string name : lesson::kPlaylists) {
    const Result<std::string> text =
        files::read_text_file(lesson::shipped_file(name + ".playlist"), lesson::kMaxPlaylistBytes);
    if (const auto list = lesson::parse_playlist(text ? *text : "", ""))
      all.insert(all.end(), list->scenes.begin(), list->scenes.end());
  }
  return all;
}

// A playlist does not say which minutes were typed. They count as typed unless they fit the pace
// that a shipped lecture has for this lesson, or the lesson's own pace.
void recognise_pace(DraftScene& one, const std::vector<lesson::Scene>& shipped) {
  for (const lesson::Scene& model : shipped) {
    if (model.file != one.scene.file) continue;
    one.pace_minutes = model.minutes;
    one.pace_weight = kept_parts(model, *one.facts).weight();
    if (paced_minutes(one) == one.scene.minutes) return;
  }
  take_pace_of_lesson(one);
  if (paced_minutes(one) != one.scene.minutes) one.pace_weight = 0;
}

}  // namespace

Result<LectureDraft> LectureDraft::read(std::string_view text, const std::string& file) {
  RAFT_TRY_ASSIGN(const std::vector<lesson::PlaylistLine> lines,
                  lesson::read_playlist_lines(text, file));
  const std::vector<lesson::Scene> shipped = scenes_of_shipped_lectures();
  LectureDraft draft;
  draft.file_ = file.empty() ? "" : os::absolute(file);
  draft.planned_ = 0;
  for (const lesson::PlaylistLine& line : lines) {
    if (line.kind == PlaylistKind::kScene) {
      DraftScene one{.scene = line.scene, .above = std::exchange(draft.tail_, ""), .read = line};
      draft.find_file(one);
      recognise_pace(one, shipped);
      draft.scenes_.push_back(std::move(one));
    } else if (line.kind == PlaylistKind::kTitle || line.kind == PlaylistKind::kMinutes) {
      if (line.kind == PlaylistKind::kTitle) draft.title_ = line.scene.title;
      if (line.kind == PlaylistKind::kMinutes) draft.planned_ = line.scene.minutes;
      draft.head_.push_back({.written = std::exchange(draft.tail_, "")});
      draft.head_.push_back(line);
    } else {
      draft.tail_ += line.written;
      // An empty line ends the comments that are about the whole lecture.
      if (draft.scenes_.empty() && lesson::trimmed(line.written).empty())
        draft.head_.push_back({.written = std::exchange(draft.tail_, "")});
    }
  }
  if (draft.planned_ == 0) draft.planned_ = draft.scenes_.empty() ? kUsualMinutes : draft.minutes();
  return draft;
}

Result<LectureDraft> LectureDraft::copy_of(const std::string& shipped) {
  RAFT_TRY_ASSIGN(const std::string text,
                  files::read_text_file(shipped, lesson::kMaxPlaylistBytes));
  RAFT_TRY_ASSIGN(LectureDraft draft, read(text, shipped));
  draft.head_.clear();
  draft.tail_.clear();
  for (DraftScene& one : draft.scenes_) {
    one.above.clear();
    if (!lesson::shipped_file(one.scene.file).empty()) one.own_file.clear();
  }
  draft.belong_to("");
  return draft;
}

std::string LectureDraft::text() const {
  const std::string title = "title: " + title_ + "\n";
  const std::string planned = "minutes: " + std::to_string(planned_) + "\n";
  bool lacks_title = !title_.empty(), lacks_minutes = planned_ != minutes();
  std::string out;
  for (const lesson::PlaylistLine& line : head_) {
    if (line.kind == PlaylistKind::kTitle) {
      out += line.scene.title == title_ ? line.written : title;
      lacks_title = false;
    } else if (line.kind == PlaylistKind::kMinutes) {
      out += line.scene.minutes == planned_ ? line.written : planned;
      lacks_minutes = false;
    } else {
      out += line.written;
    }
  }
  if (lacks_title) out += title;
  if (lacks_minutes) out += planned;
  for (const DraftScene& one : scenes_) {
    out += one.above;
    out += is_same_scene_line(one.scene, one.read.scene) ? one.read.written
                                                         : lines_of_scene(one.scene, file_);
  }
  return out + tail_;
}

std::optional<lesson::PlaylistLine> LectureDraft::unknown_line() const {
  const auto lines = lesson::read_playlist_lines(text(), file_);
  if (!lines) return std::nullopt;
  for (const lesson::PlaylistLine& line : *lines) {
    if (line.kind == PlaylistKind::kUnknown) return line;
  }
  return std::nullopt;
}

void LectureDraft::comment_out_unknown() {
  const auto comment_out = [](std::string& text) {
    const auto lines = lesson::read_playlist_lines(text, "");
    if (!lines) return;
    text.clear();
    for (const lesson::PlaylistLine& line : *lines) {
      for (const std::string_view part : lesson::lines_of(line.written))
        text += (line.kind == PlaylistKind::kUnknown ? "# " : "") + std::string(part) + "\n";
    }
  };
  for (lesson::PlaylistLine& line : head_) comment_out(line.written);
  for (DraftScene& one : scenes_) comment_out(one.above);
  comment_out(tail_);
}

std::uint64_t LectureDraft::minutes(bool with_optional) const {
  std::uint64_t sum = 0;
  for (const DraftScene& one : scenes_) {
    if (with_optional || !one.scene.optional) sum += one.scene.minutes;
  }
  return sum;
}

std::set<std::string> LectureDraft::own_files() const {
  std::set<std::string> all;
  for (const DraftScene& one : scenes_) {
    if (!files::stamp_of_file(one.own_file).exists) continue;
    for (const SceneFile& file : files_of_scene(one.own_file)) all.insert(file.path);
  }
  return all;
}

void LectureDraft::set_title(std::string_view title) { title_ = as_playlist_title(title); }

void LectureDraft::plan_minutes(std::uint64_t minutes) {
  if (minutes > 0) planned_ = std::min(minutes, lesson::kMostLectureMinutes);
}

Status LectureDraft::insert(std::size_t place, const std::string& file, std::string_view title) {
  if (scenes_.size() >= lesson::kMostScenes)
    return Error{Code::kInvalidArgument,
                 words::tr("A lecture has at most {1} scenes", lesson::kMostScenes)};
  if (!file.empty() && written_file_name(file).empty()) {
    return Error{Code::kInvalidArgument,
                 words::tr("{1} cannot be a scene. Choose a run, a story, or a PNG or JPEG picture",
                           std::filesystem::path(file).filename().string())};
  }
  DraftScene one;
  one.scene.file = file;
  find_file(one);
  if (!one.facts->problem.empty()) return Error{Code::kInvalidArgument, one.facts->problem};
  one.scene.minutes = one.facts->minutes;
  take_pace_of_lesson(one);
  place = std::min(place, scenes_.size());
  scenes_.insert(scenes_.begin() + static_cast<std::ptrdiff_t>(place), std::move(one));
  rename(place, title);
  return ok();
}

std::optional<std::size_t> LectureDraft::supply(const std::string& path) {
  std::optional<std::size_t> supplied;
  for (std::size_t i = 0; i < scenes_.size(); ++i) {
    DraftScene& one = scenes_[i];
    if (one.facts->stamp.exists ||
        std::filesystem::path(one.scene.file).filename() != std::filesystem::path(path).filename())
      continue;
    one.scene.file = path;
    find_file(one);
    supplied = i;
  }
  return supplied;
}

void LectureDraft::follow_lesson(const std::string& old, const std::string& edited) {
  for (DraftScene& one : scenes_) {
    if (one.facts->path != old) continue;
    const std::shared_ptr<const SceneFacts> before = std::exchange(one.facts, nullptr);
    if (edited != old) one.scene.file = edited;
    find_file(one);
    // A lesson with errors has no steps, but it will have them again.
    if (before->steps.empty() || one.facts->steps.empty()) continue;
    const std::vector<std::size_t> first = renumbered({one.scene.step}, *before, *one.facts);
    one.scene.step = first.empty() ? std::min(one.scene.step, one.facts->steps.size()) : first[0];
    one.scene.omitted = renumbered(one.scene.omitted, *before, *one.facts);
    one.scene.unasked = renumbered(one.scene.unasked, *before, *one.facts);
  }
}

void LectureDraft::remove(std::size_t scene) {
  (scene + 1 < scenes_.size() ? scenes_[scene + 1].above : tail_).insert(0, scenes_[scene].above);
  scenes_.erase(scenes_.begin() + static_cast<std::ptrdiff_t>(scene));
}

void LectureDraft::move(std::size_t scene, std::size_t place) {
  for (; scene > place; --scene) std::swap(scenes_[scene], scenes_[scene - 1]);
  for (; scene < place && scene + 1 < scenes_.size(); ++scene)
    std::swap(scenes_[scene], scenes_[scene + 1]);
}

void LectureDraft::rename(std::size_t scene, std::string_view title) {
  DraftScene& one = scenes_[scene];
  one.scene.title = as_playlist_title(title);
  if (one.title().empty()) one.scene.title = words::tr("Untitled");
}

void LectureDraft::set_text(std::size_t scene, std::string_view text) {
  if (scenes_[scene].scene.is_slide()) scenes_[scene].scene.text = as_slide_text(text);
}

void LectureDraft::set_notes(std::size_t scene, std::string_view notes) {
  if (scenes_[scene].scene.is_slide()) scenes_[scene].scene.notes = as_slide_text(notes);
}

Status LectureDraft::set_picture(std::size_t scene, const std::string& file) {
  DraftScene& one = scenes_[scene];
  if (!one.scene.is_slide()) return ok();
  if (!file.empty() && !lesson::names_picture(file)) {
    return Error{Code::kInvalidArgument,
                 words::tr("{1} is no PNG or JPEG picture",
                           std::filesystem::path(file).filename().string())};
  }
  one.scene.file = file;
  one.scene.shipped.clear();
  find_file(one);
  rename(scene, std::string(one.scene.title));
  return ok();
}

void LectureDraft::toggle_optional(std::size_t scene) {
  scenes_[scene].scene.optional = !scenes_[scene].scene.optional;
}

void LectureDraft::set_minutes(std::size_t scene, std::uint64_t minutes) {
  DraftScene& one = scenes_[scene];
  take_pace_of_lesson(one);
  if (minutes > 0) one.pace_weight = 0;
  one.scene.minutes =
      minutes > 0 ? std::min(minutes, lesson::kMostSceneMinutes) : paced_minutes(one);
}

Status LectureDraft::toggle_step(std::size_t scene, std::size_t step) {
  DraftScene& one = scenes_[scene];
  if (shows_step(one.scene, step) && kept_parts(one.scene, *one.facts).steps <= 1)
    return Error{Code::kInvalidArgument,
                 words::tr("A scene needs one step. Remove the scene instead")};
  std::vector<std::size_t> omitted;
  for (std::size_t i = 0; i < one.facts->steps.size(); ++i) {
    if (!shows_step(one.scene, i)) omitted.push_back(i + 1);
  }
  toggle_step_number(omitted, step + 1);
  one.scene.step = 0;
  one.scene.omitted = std::move(omitted);
  one.scene.minutes = paced_minutes(one);
  return ok();
}

void LectureDraft::toggle_questions(std::size_t scene, std::size_t step) {
  DraftScene& one = scenes_[scene];
  toggle_step_number(one.scene.unasked, step + 1);
  one.scene.minutes = paced_minutes(one);
}

void LectureDraft::find_file(DraftScene& one) const {
  one.own_file.clear();
  std::string path;
  if (!one.scene.file.empty()) {
    const Result<std::string> found = lesson::locate_scene(file_, one.scene);
    if (!found) {
      one.facts = std::make_shared<SceneFacts>(SceneFacts{.kind = SceneFacts::Kind::kRun,
                                                          .title = one.scene.file,
                                                          .problem = found.error().message});
      return;
    }
    path = os::normal(os::absolute(*found));
    if (one.scene.shipped.empty()) one.own_file = path;
  }
  if (one.facts == nullptr || one.facts->path != path || !one.facts->problem.empty() ||
      one.facts->stamp != files::stamp_of_file(path))
    one.facts = std::make_shared<SceneFacts>(facts_of_scene(path));
}

void LectureDraft::refresh() {
  for (DraftScene& one : scenes_) find_file(one);
}

void LectureDraft::belong_to(const std::string& file) {
  file_ = file.empty() ? "" : os::absolute(file);
  for (DraftScene& one : scenes_) {
    if (one.own_file.empty()) continue;
    if (os::normal(os::beside(file_, one.scene.file)) != one.own_file)
      one.scene.file = one.own_file;
  }
  refresh();
}

Status LectureDraft::gather_beside(const std::string& file) {
  RAFT_TRY(files::check_can_write(file));
  const std::string playlist = os::absolute(file);
  const std::string folder = os::text_of(std::filesystem::path(playlist).parent_path());
  for (DraftScene& one : scenes_) {
    const bool is_found = !std::filesystem::path(one.scene.file).has_root_path() &&
                          os::normal(os::beside(playlist, one.scene.file)) == one.own_file;
    if (one.own_file.empty() || is_found) continue;
    RAFT_TRY_ASSIGN(one.scene.file, copy_scene_into(folder, one.own_file));
    // A run without a title goes by its file's name, and the copy may have another name.
    if (one.facts->kind == SceneFacts::Kind::kRun &&
        lesson::name_of(one.scene.file) != one.facts->title)
      one.scene.title = one.title();
  }
  file_ = playlist;
  refresh();
  return ok();
}

}  // namespace own_lecture
