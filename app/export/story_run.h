// Plays what an export shows in steps: a lesson, the draft of a run, or a scene of a playlist.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/simulation/session/run_scenario.h"
#include "app/teaching/lesson/outline/outline.h"
#include "app/teaching/lesson/playlist.h"

namespace exporter {

struct StoryRun {
  session::Exit exit = session::Exit::kOk;
  std::vector<std::string> messages{};  // notes, and then the errors
  // Both are set if `exit` is kOk.
  std::optional<session::Session> session{};
  std::shared_ptr<const story::Outline> outline{};
};

// A lesson whose check fails is refused. With `in_lecture`, the outline is for that scene.
StoryRun play_lesson_file(const std::string& path, const lesson::Scene* in_lecture = nullptr);
// `file` names the run in messages.
StoryRun play_draft_of(const session::Recording& recording, const std::string& file);
// A slide without text or picture, a trace and a scenario that gives no draft have only their
// title.
StoryRun play_scene_of(const lesson::Playlist& playlist, std::size_t number);

}  // namespace exporter
