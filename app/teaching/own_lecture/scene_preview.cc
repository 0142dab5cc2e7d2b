#include "app/teaching/own_lecture/scene_preview.h"

#include <cstdint>
#include <optional>
#include <utility>

#include "app/presenting/slide_check.h"
#include "app/simulation/session/line.h"
#include "app/simulation/session/scenario_run.h"
#include "app/support/files/text_file.h"
#include "app/teaching/lesson/library.h"

namespace own_lecture {
namespace {

// A run within these limits plays in a fraction of a second.
constexpr std::uint64_t kMostPreviewEvents = 10'000, kMostPreviewBytes = 2U << 20U;

Result<scenario::Script> script_to_preview(const std::string& path) {
  RAFT_TRY_ASSIGN(const std::string text, files::read_text_file(path, kMostPreviewBytes));
  if (!files::names_lesson(path)) return scenario::parse_script(text, path);
  const lesson::Parsed parsed = lesson::parse_lesson(text, path);
  if (!parsed.lesson) return Error{Code::kInvalidArgument, parsed.errors.front()};
  scenario::Script script;
  script.config = parsed.lesson->config;
  script.nodes_given = parsed.lesson->nodes_given;
  script.disk_images = parsed.lesson->disk_images;
  for (const lesson::Commands* block : lesson::parts_of<lesson::Commands>(parsed.lesson->steps))
    script.statements.insert(script.statements.end(), block->statements.begin(),
                             block->statements.end());
  return script;
}

// Returns nullopt if the run is short, or if it fails early.
std::optional<session::Session> beginning_of_long_run(const std::string& path) {
  if (files::ending_of(path) == ".jsonl") return std::nullopt;
  if (files::ending_of(path) == ".raftrec") {
    const Result<session::LoadedRecording> read = session::read_recording(path);
    if (!read ||
        session::Line(read->recording, read->recording.active).end().events <= kMostPreviewEvents)
      return std::nullopt;
    auto begun = session::Session::replay(read->recording, session::AtEvent{kMostPreviewEvents});
    return begun ? std::optional(*std::move(begun)) : std::nullopt;
  }
  Result<scenario::Script> script = script_to_preview(path);
  if (!script) return std::nullopt;
  session::ScenarioRun run(*std::move(script), path, {});
  if (run.is_refused()) return std::nullopt;
  run.boot();
  std::optional<session::Session>& played = run.outcome().session;
  const auto is_short = [&] { return !played || played->position().events <= kMostPreviewEvents; };
  while (played && run.next() && is_short()) run.run_next(is_short);
  return is_short() ? std::nullopt : std::move(played);
}

// Returns the scene without what its pictures do not depend on.
lesson::Scene scene_to_preview(const DraftScene& one) {
  lesson::Scene scene = one.scene;
  scene.line = 0;
  scene.minutes = 0;
  scene.optional = false;
  scene.file = one.facts->path;
  scene.notes.clear();
  scene.title = scene.is_slide() ? one.title() : one.facts->title;
  return scene;
}

}  // namespace

ScenePreview::ScenePreview(const DraftScene& one)
    : facts_(one.facts), scene_(scene_to_preview(one)), problem_(facts_->problem) {
  if (!problem_.empty()) return;
  if (facts_->kind == SceneFacts::Kind::kRun || facts_->kind == SceneFacts::Kind::kStory) {
    if (facts_->stamp.size > kMostPreviewBytes) return;
    if (std::optional<session::Session> begun = beginning_of_long_run(facts_->path)) {
      presenting::Stage stage;
      stage.show(*begun);
      presses_.push_back(
          {session::AtPosition{begun->position()}, presenting::LiveSight().show(stage, {})});
      return;
    }
  }
  Result<presenting::OpenedScene> opened = presenting::open_scene({"", "", {scene_}}, 0);
  if (opened) {
    presses_ = std::move(opened->script.presses);
    std::erase_if(presses_, [](const presenting::Press& press) { return press.is_card; });
  } else {
    problem_ = opened.error().message;
  }
}

bool ScenePreview::is_of(const DraftScene& one) const {
  return one.facts->path == facts_->path && one.facts->stamp == facts_->stamp &&
         one.facts->problem == facts_->problem && scene_to_preview(one) == scene_;
}

bool ScenePreview::has_too_much_text(const scene::TextMeasure& measure) const {
  if (!scene_.is_slide() || presses_.empty()) return false;
  if (!crowded_) crowded_ = presenting::has_too_much_text(presses_.front().sight, measure);
  return *crowded_;
}

const presenting::Sight* ScenePreview::thumbnail() const {
  if (presses_.empty()) return nullptr;
  std::vector<const presenting::Sight*> kept;
  for (const presenting::Press& press : presses_) {
    const story::Scene* part = press.in_outline();
    if (part != nullptr && part->kind == story::SceneKind::kStep) kept.push_back(&press.sight);
  }
  return kept.empty() ? &presses_.back().sight : kept[kept.size() / 2];
}

const presenting::Sight* ScenePreview::of_step(std::size_t step) const {
  if (facts_->steps.empty()) return step < size() ? &presses_[step].sight : thumbnail();
  const presenting::Sight* found = nullptr;
  for (const presenting::Press& press : presses_) {
    if (press.in_outline() == nullptr || press.in_outline()->step != step) continue;
    found = &press.sight;
    if (press.kind() == story::SceneKind::kQuestion) break;
  }
  return found;
}

}  // namespace own_lecture
