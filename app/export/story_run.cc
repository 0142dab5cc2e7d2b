#include "app/export/story_run.h"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "app/presenting/scene_script.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/files/text_file.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/outline/played.h"
#include "app/teaching/lesson/outline/wall_check.h"
#include "app/teaching/story/drafting/draft.h"

namespace exporter {
namespace {

using session::Exit;

StoryRun play_parsed(lesson::Parsed parsed, const session::DiskImages& images,
                     const lesson::Scene* in_lecture) {
  if (!parsed.lesson) return {Exit::kUsage, parsed.errors};
  Result<story::Played> played = story::play(*std::move(parsed.lesson), images);
  if (!played) return {Exit::kFile, {played.error().message}};
  if (lesson::Checked& checked = played->checked; !checked.errors.empty()) {
    for (const std::string& note : checked.notes) checked.errors.push_back("note: " + note);
    return {Exit::kFailed, checked.errors};
  }
  StoryRun run;
  for (const std::string& problem : story::picture_problems(played->lesson))
    run.messages.push_back("note: " + problem);
  run.outline = std::make_shared<story::Outline>(
      in_lecture == nullptr
          ? story::outline_of(*played)
          : story::outline_for_class(*played, std::max<std::size_t>(in_lecture->step, 1) - 1,
                                     in_lecture->omitted, in_lecture->unasked));
  run.session = std::move(played->session);
  return run;
}

StoryRun with_first_message(const std::string& message, StoryRun run) {
  if (!message.empty()) run.messages.insert(run.messages.begin(), message);
  return run;
}

StoryRun play_recording_file(const std::string& path) {
  const Result<session::LoadedRecording> loaded = session::read_recording(path);
  if (!loaded) return {Exit::kFile, {loaded.error().message}};
  const auto replayed = session::Session::replay(loaded->recording, session::AtEnd{});
  if (replayed) return with_first_message(loaded->note, play_draft_of(replayed->recording(), path));
  const Error& error = replayed.error();
  const bool unreadable = error.code == Code::kVersion || error.code == Code::kIo;
  return {unreadable ? Exit::kFile : Exit::kReplay, {path + ": " + error.message}};
}

// A run that violates a property is worth showing, but one that stops early is not.
StoryRun play_scenario_file(const std::string& path) {
  const session::RunOutcome outcome = session::run_scenario(path, {});
  if (!outcome.session || outcome.exit == Exit::kFailed) return {outcome.exit, {outcome.message}};
  return with_first_message(outcome.message, play_draft_of(outcome.session->recording(), path));
}

}  // namespace

StoryRun play_lesson_file(const std::string& path, const lesson::Scene* in_lecture) {
  lesson::Loaded loaded = lesson::load_lesson(path);
  if (loaded.error) return {Exit::kFile, {loaded.error->message}};
  return play_parsed(std::move(loaded.parsed), {}, in_lecture);
}

StoryRun play_draft_of(const session::Recording& recording, const std::string& file) {
  const Result<std::string> text =
      story::draft(recording, {.name = std::filesystem::path(file).stem().string()});
  if (!text) return {Exit::kFile, {file + ": " + text.error().message}};
  return play_parsed(lesson::parse_lesson(*text, file), recording.disk_images, nullptr);
}

StoryRun play_scene_of(const lesson::Playlist& playlist, std::size_t number) {
  const lesson::Scene& scene = playlist.scenes[number];
  const std::string path = scene.file.empty() ? "" : lesson::path_of(playlist, scene);
  if (files::names_lesson(path)) return play_lesson_file(path, &scene);
  if (files::ending_of(path) == ".raftrec") return play_recording_file(path);
  StoryRun drafted = files::ending_of(path) == ".scenario" ? play_scenario_file(path) : StoryRun();
  if (drafted.session) return drafted;
  const Result<story::Outline> outline = scene.is_picture() || !scene.text.empty()
                                             ? presenting::slide_outline(playlist, number)
                                             : story::Outline{.title = scene.title};
  if (!outline) return {Exit::kFile, {outline.error().message}};
  Result<session::Session> fresh = session::Session::start({});
  if (!fresh) return {Exit::kFailed, {fresh.error().message}};
  return {Exit::kOk, drafted.messages, *std::move(fresh),
          std::make_shared<story::Outline>(*outline)};
}

}  // namespace exporter
