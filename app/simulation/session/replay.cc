// Replays a recording up to a target, and compares digests on the way.
#include "app/simulation/session/position_text.h"
#include "app/simulation/session/session_state.h"

namespace session {
namespace {

// Returns the active branch up to `at` as a recording without forks.
Recording cut_off(const Recording& recording, const sim::Position& at) {
  Recording out;
  out.config = recording.config;
  out.disk_images = recording.disk_images;
  out.title = recording.title;
  out.author = recording.author;
  const Line line(recording, recording.active);
  for (std::size_t i = 0; i < line.commands_before(at.events); ++i) {
    out.main.commands.push_back(line.command(i));
  }
  for (std::size_t i = 0; i < line.digests_up_to(at); ++i) {
    out.main.digests.push_back(line.digest(i));
  }
  for (const Mark& mark : line.marks()) {
    if (!is_before(at, mark.at)) out.main.marks.push_back(mark);
  }
  out.main.reached = at;
  return out;
}

// Returns a branch that has the bookmark, preferably the active one. If none has it, returns the
// active branch.
std::size_t branch_with(const Recording& recording, const std::string& text) {
  const auto has = [&](std::size_t branch) {
    for (const Mark& mark : Line(recording, branch).marks()) {
      if (mark.kind == MarkKind::kBookmark && mark.text == text) return true;
    }
    return false;
  };
  if (has(recording.active)) return recording.active;
  for (std::size_t i = 0; i < recording.branches(); ++i) {
    if (has(i)) return i;
  }
  return recording.active;
}

}  // namespace

Result<Session> Session::replay(const Recording& recording, const Target& target,
                                const Progress& progress) {
  const std::string recorded =
      "was recorded with model version " + std::to_string(recording.config.rules);
  const std::string ours = "this is version " + std::to_string(sim::kModelVersion);
  if (recording.config.rules > sim::kModelVersion) {
    return Error{Code::kVersion, recorded + "; " + ours + ", which would not repeat it"};
  }
  auto booted = start(recording.config, recording.disk_images);
  // Report a failed boot as a bad file (kIo), not as a replay that differs.
  if (!booted) return Error{Code::kIo, booted.error().message};
  Session session = *std::move(booted);
  State& state = *session.state_;
  Recording& log = state.log.edit();
  log = recording;
  if (const auto* bookmark = std::get_if<AtBookmark>(&target)) {
    log.active = branch_with(recording, bookmark->text);
  }
  state.walk->change_line(state.line(log.active));
  state.finder_of(state.walk->line());
  const Status played = session.seek(target, progress);
  if (played) return session;
  const bool other_model = recording.config.rules < sim::kOldestModel;
  if (other_model && played.error().code == Code::kCorruption) {
    return Error{Code::kCorruption, recorded + ", " + ours + ": " + played.error().message};
  }
  return played.error();
}

Result<Opened> Session::replay_what_agrees(const Recording& recording, const Target& target) {
  auto whole = replay(recording, target);
  if (whole) return Opened{*std::move(whole), ""};
  const Error error = whole.error();
  if (error.code != Code::kCorruption) return error;
  // Replay once more on a copy, to find the last position that matches.
  RAFT_TRY_ASSIGN(Session probe, start(recording.config, recording.disk_images));
  RecordLog copy;
  copy.edit() = recording;
  Walk walk(copy, Line(copy.get(), recording.active), probe.state_->walk->world().clone());
  while (!walk.at_tip() && walk.step()) {
  }
  const sim::Position agreed = walk.agreed().value_or(sim::Position{});
  RAFT_TRY_ASSIGN(Session session, replay(cut_off(recording, agreed)));
  return Opened{std::move(session),
                error.message + "; what lies before is open, up to " + position_text(agreed)};
}

Result<Session> Session::open(const std::string& path, const Target& target) {
  RAFT_TRY_ASSIGN(const LoadedRecording loaded, read_recording(path));
  auto session = replay(loaded.recording, target);
  if (!session) return Error{session.error().code, path + ": " + session.error().message};
  return session;
}

}  // namespace session
