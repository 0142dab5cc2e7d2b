#include "app/presenting/scene_script.h"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <utility>

#include "app/explaining/step/open_trace.h"
#include "app/pictures/class_picture/exhibit.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/files/image.h"
#include "app/support/files/text_file.h"
#include "app/support/os/paths.h"
#include "app/support/words/server_names.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lecturer_notes.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/node_names.h"
#include "app/teaching/lesson/older_rules.h"
#include "app/teaching/lesson/outline/long_prose.h"
#include "app/teaching/lesson/outline/played.h"
#include "app/teaching/lesson/slide_text.h"
#include "app/teaching/lesson/verdict.h"

namespace presenting {
namespace {

// A long run has thousands of turning points. Only some of them get a press then.
constexpr std::size_t kMostLandmarks = 200;

void add_press(SceneScript& script, Press press) {
  press.sight.words.progress.reset();
  const Sight* before = script.presses.empty() ? nullptr : &script.presses.back().sight;
  if (before == nullptr || before->content != press.sight.content ||
      before->words != press.sight.words)
    script.presses.push_back(std::move(press));
}

const lesson::Predict* predict_of(const SceneScript& script, const story::Scene& scene) {
  if (!script.lesson || scene.kind == story::SceneKind::kStep) return nullptr;
  for (const lesson::Predict* predict : lesson::parts_of<lesson::Predict>(script.lesson->steps)) {
    if (predict->index == scene.question) return predict;
  }
  return nullptr;
}

Status add_deck(SceneScript& script, story::Outline outline, session::Session& session) {
  RAFT_TRY_ASSIGN(Deck made,
                  Deck::of(std::make_shared<story::Outline>(std::move(outline)), session));
  const auto deck = std::make_shared<const Deck>(std::move(made));
  for (std::size_t i = 0; i < deck->size(); ++i) {
    const story::Scene& scene = deck->outline().scenes[i];
    Sight sight{deck->scene().content(i), deck->words(i), deck, i};
    const lesson::Predict* predict = predict_of(script, scene);
    if (predict != nullptr && scene.kind == story::SceneKind::kAnswer) {
      if (std::string remark = lesson::contradiction(*predict); !remark.empty())
        sight.words.text.push_back({{std::move(remark), true}});
    }
    add_press(script, {session::AtPosition{scene.at}, std::move(sight)});
  }
  return ok();
}

void use_class_names(lesson::Lesson& read) {
  const auto rename = [&read](lesson::Text& text) {
    for (lesson::Span& span : text) {
      // A command in the notes is meant to be typed.
      if (!span.code) span.text = lesson::with_names(span.text, read.names);
    }
  };
  for (lesson::Step& step : read.steps) {
    for (lesson::Block& block : step.notes) rename(block.text);
    for (lesson::Part& part : step.parts) {
      if (auto* prose = std::get_if<lesson::Prose>(&part)) {
        for (lesson::Block& block : prose->blocks) rename(block.text);
      }
      auto* predict = std::get_if<lesson::Predict>(&part);
      if (predict == nullptr) continue;
      rename(predict->question);
      for (lesson::Choice& choice : predict->choices) {
        rename(choice.text);
        rename(choice.comment);
      }
    }
  }
}

// Free play on a slide has the Raft of the lesson before it, or else of the first one after it.
raft::Dialect dialect_of_slide(const lesson::Playlist& playlist, std::size_t number) {
  const lesson::Scene* nearest = nullptr;
  for (std::size_t i = 0; i < playlist.scenes.size() && (i < number || nearest == nullptr); ++i) {
    if (files::names_lesson(playlist.scenes[i].file)) nearest = &playlist.scenes[i];
  }
  if (nearest == nullptr) return raft::Dialect::kEtcd;
  const lesson::Loaded loaded = lesson::load_lesson(lesson::path_of(playlist, *nearest));
  return loaded.parsed.lesson ? loaded.parsed.lesson->config.dialect() : raft::Dialect::kEtcd;
}

Result<OpenedScene> open_slide(const lesson::Playlist& playlist, std::size_t number) {
  const lesson::Scene& scene = playlist.scenes[number];
  // While this is kept, the file is not decoded again.
  [[maybe_unused]] const auto image =
      scene.is_picture() ? files::read_image(lesson::path_of(playlist, scene)) : Error{};
  RAFT_TRY_ASSIGN(story::Outline outline, slide_outline(playlist, number));
  OpenedScene opened;
  opened.script.slide_notes = lesson::blocks_of_slide_text(scene.notes);
  RAFT_TRY_ASSIGN(opened.run.session, session::Session::start(sim::with_dialect(
                                          {}, dialect_of_slide(playlist, number))));
  session::Session& fresh = *opened.run.session;
  outline.scenes.front().at = fresh.position();
  RAFT_TRY(add_deck(opened.script, std::move(outline), fresh));
  return opened;
}

void thin_out(std::vector<session::Target>& landmarks) {
  if (landmarks.size() <= kMostLandmarks) return;
  std::vector<session::Target> kept;
  for (std::size_t i = 0; i < kMostLandmarks; ++i)
    kept.push_back(landmarks[i * (landmarks.size() - 1) / (kMostLandmarks - 1)]);
  landmarks = std::move(kept);
}

Sight still_of(const Stage& stage, const session::Session* session) {
  FreePlay::Setting setting;
  add_marks(stage, session, setting);
  return LiveSight().show(stage, setting);
}

void add_remark(Press& press, const words::Phrase& remark) {
  if (!remark.empty()) press.sight.words.text.push_back({{remark.text(), true}});
}

// Sets `early_end` if the run is a scenario that stops before its last line.
Result<session::Session> read_run(const std::string& path, words::Phrase& early_end) {
  if (files::ending_of(path) != ".scenario") {
    RAFT_TRY_ASSIGN(const session::LoadedRecording loaded, session::read_recording(path));
    auto opened = session::Session::replay_what_agrees(loaded.recording);
    if (!opened) return Error{opened.error().code, path + ": " + opened.error().message};
    return std::move(opened->session);
  }
  session::RunOutcome outcome = session::run_scenario(path, {});
  if (!outcome.session) return Error{Code::kInvalidArgument, outcome.message};
  if (outcome.failed) {
    early_end = words::phrase(
        "The scene stops here, because line {1} of its scenario fails. A scenario for an earlier "
        "version needs the line “rules N”.",
        outcome.failed->place.line);
  }
  return *std::move(outcome.session);
}

Result<OpenedScene> open_recorded(const std::string& path, const session::Target& start) {
  OpenedScene opened{{}, {.file = path}};
  words::Phrase early_end;
  RAFT_TRY_ASSIGN(opened.run.session, read_run(path, early_end));
  session::Session& run = *opened.run.session;
  const bool by_bookmarks = landmark_of(run) == session::Landmark::kBookmark;
  RAFT_TRY(run.seek(start));
  std::vector<session::Target> landmarks = {session::AtPosition{run.position()}};
  // In a busy run, writes and then elections give way, so that no crash or new leader is thinned
  // out.
  std::size_t moments = 2, elections = 0, writes = 0;  // the start and the end count, too
  for (const session::Milestone& one : run.milestones()) {
    if (session::is_moment(one.kind)) ++moments;
    if (one.kind == session::MilestoneKind::kElection) ++elections;
    if (one.kind == session::MilestoneKind::kWrite) ++writes;
  }
  bool ends_with_command = false;
  for (const session::Milestone& one : run.milestones()) {
    using Kind = session::MilestoneKind;
    if (one.kind == Kind::kWrite && moments + elections + writes > kMostLandmarks) continue;
    if (one.kind == Kind::kElection && moments + elections > kMostLandmarks) continue;
    const bool command =
        one.kind == Kind::kWrite || one.kind == Kind::kCut || one.kind == Kind::kHeal;
    const bool turns = command || one.kind == Kind::kElection || session::is_moment(one.kind);
    // A command's milestone stands just before it, where the class would not see it yet.
    const sim::Position at{one.at.at, one.at.events + (command ? 1 : 0)};
    if (!(by_bookmarks ? one.kind == Kind::kBookmark : turns) ||
        !session::is_before(run.position(), at))
      continue;
    landmarks.emplace_back(session::AtPosition{at});
    ends_with_command = command;
  }
  if (ends_with_command) landmarks.emplace_back(session::AtPosition{run.tip()});
  thin_out(landmarks);
  for (const session::Target& target : landmarks) {
    RAFT_TRY(run.seek(target));
    check_answers(run);
    Stage stage;
    stage.show(run);
    add_press(opened.script, {target, still_of(stage, &run)});
  }
  add_remark(opened.script.presses.back(), early_end);
  return opened;
}

Result<OpenedScene> open_traced(const std::string& path, const session::Target& start) {
  OpenedScene opened{{}, {.file = path}};
  RAFT_TRY_ASSIGN(opened.run.trace, explain::open_trace(path));
  explain::Trace& trace = *opened.run.trace;
  const words::ServerNumbers numbers(trace.first_server());
  // A trace knows only the milestones that it has passed.
  const std::vector<session::Milestone> all = trace.milestones();
  RAFT_TRY(trace.go_to(start));
  std::vector<session::Target> landmarks = {start};
  for (const session::Milestone& one : all) {
    const sim::Instant after = std::min(trace.end(), {one.at.at.millis + 1});
    if ((session::is_moment(one.kind) || one.kind == session::MilestoneKind::kElection) &&
        after > trace.now())
      landmarks.emplace_back(session::AtTick{after});
  }
  thin_out(landmarks);
  for (const session::Target& target : landmarks) {
    RAFT_TRY(trace.go_to(target));
    Stage stage;
    stage.show(trace);
    add_press(opened.script, {target, still_of(stage, nullptr)});
  }
  return opened;
}

// A lesson that cannot be played to its end would stop the lecture. If older rules play it, the
// scene takes those, and names them to the class.
Result<OpenedScene> open_stored_lesson(const lesson::Lesson& read, const lesson::Scene& scene) {
  Result<OpenedScene> opened = open_lesson(read, scene);
  if (const auto outdated = opened ? std::nullopt : lesson::find_outdated(read, false))
    opened = open_lesson(lesson::with_rules(read, outdated->rules), scene);
  if (opened) {
    add_remark(opened->script.presses.front(),
               lesson::old_rules_words(opened->script.lesson->config.rules));
  }
  return opened;
}

Result<OpenedScene> open_with_run(const std::string& path, const lesson::Scene& scene) {
  if (files::names_lesson(path)) {
    lesson::Loaded loaded = lesson::load_lesson(path);
    if (loaded.error) return *loaded.error;
    if (!loaded.parsed.lesson) return Error{Code::kInvalidArgument, loaded.parsed.errors.front()};
    return open_stored_lesson(*loaded.parsed.lesson, scene);
  }
  session::Target start = session::AtTick{};
  if (!scene.at.empty()) {
    RAFT_TRY_ASSIGN(start, session::parse_target(scene.at));
  }
  return files::ending_of(path) == ".jsonl" ? open_traced(path, start) : open_recorded(path, start);
}

// Returns the first step from `step` on that the scene shows. Both count from 1.
std::size_t next_kept_step(const lesson::Scene& scene, std::size_t step) {
  step = std::max(step, scene.step);
  while (std::count(scene.omitted.begin(), scene.omitted.end(), step) > 0) ++step;
  return step;
}

// True if both scenes show one lesson, and the later begins after the earlier one's last step. Any
// other scene with the same file takes the run back, so it counts as a new run.
bool continues_lesson(const lesson::Playlist& playlist, const lesson::Scene& scene,
                      const lesson::Scene& earlier) {
  const std::size_t first = next_kept_step(scene, 1), shown = next_kept_step(earlier, first);
  if (scene.file != earlier.file || shown == first) return false;
  const lesson::Loaded loaded = lesson::load_lesson(lesson::path_of(playlist, scene));
  return loaded.parsed.lesson && shown > loaded.parsed.lesson->steps.size();
}

}  // namespace

const story::Scene* Press::in_outline() const {
  return sight.deck == nullptr ? nullptr : &sight.deck->outline().scenes[sight.press];
}

story::SceneKind Press::kind() const {
  return is_card || in_outline() == nullptr ? story::SceneKind::kStep : in_outline()->kind;
}

ClassQuestion SceneScript::question_at(std::size_t press, bool revealed) const {
  for (std::size_t i = press + 1; i-- > 0;) {
    if (presses[i].kind() == story::SceneKind::kStep) continue;
    const story::Scene& scene = *presses[i].in_outline();
    const lesson::Predict* predict = predict_of(*this, scene);
    if (scene.kind == story::SceneKind::kQuestion)
      return i == press && !revealed ? ClassQuestion{} : ClassQuestion{predict, i == press};
    if (scene.step != presses[press].in_outline()->step) break;
    return {predict, false, i < press || revealed};
  }
  return {};
}

std::vector<lesson::Block> SceneScript::notes_at(std::size_t press) const {
  if (!lesson) return slide_notes;
  const story::Scene& scene = *presses[press].in_outline();
  return lesson::notes_of(lesson->steps[scene.step], scene.id);
}

Result<OpenedScene> open_lesson(lesson::Lesson lesson, const lesson::Scene& scene) {
  const std::string file = lesson.file;
  RAFT_TRY_ASSIGN(story::Played played, story::play(std::move(lesson)));
  if (!played.is_whole()) return Error{Code::kInvalidArgument, played.checked.errors.back()};
  // The run decides which options are right, also against the author's key.
  for (const lesson::Predict* predict : lesson::parts_of<lesson::Predict>(played.lesson.steps)) {
    const auto judged = played.judged.find(predict->index);
    if (judged == played.judged.end()) continue;
    RAFT_TRY(played.session.seek(session::AtPosition{judged->second}));
    lesson::judge(played.lesson, *predict, played.session);
  }
  story::Outline outline =
      story::outline_for_class(played, std::max<std::size_t>(scene.step, 1) - 1, scene.omitted,
                               scene.unasked, story::Presses::kBeats);
  if (lesson::comes_along(file)) story::split_long_prose(outline);
  if (outline.scenes.empty())
    return Error{
        Code::kInvalidArgument,
        words::tr("{1}: no step is left to show. Check step and omit in the lecture", file)};
  OpenedScene opened{{.lesson = std::move(played.lesson)}, {std::move(played.session), {}, file}};
  use_class_names(*opened.script.lesson);
  RAFT_TRY(add_deck(opened.script, std::move(outline), *opened.run.session));
  RAFT_TRY(opened.run.session->seek(session::AtEnd{}));
  return opened;
}

picture::SharedExhibit card_before(const lesson::Playlist& playlist, std::size_t number) {
  picture::NewRunCard card;
  const lesson::Scene* before = nullptr;
  for (std::size_t i = 0; i < playlist.scenes.size(); ++i) {
    const lesson::Scene& scene = playlist.scenes[i];
    if (scene.is_slide()) continue;
    const lesson::Scene* const last = std::exchange(before, &scene);
    if (last != nullptr && continues_lesson(playlist, scene, *last)) continue;
    if (i == number) card.now = card.scenes.size();
    card.scenes.push_back(scene.title);
  }
  if (card.now == 0) return {};
  return picture::SharedExhibit(picture::Exhibit{std::move(card)});
}

Result<story::Outline> slide_outline(const lesson::Playlist& playlist, std::size_t number) {
  const lesson::Scene& scene = playlist.scenes[number];
  story::Outline outline{.title = scene.title,
                         .scenes = {{.title = scene.title, .slide_text = scene.text}}};
  if (scene.file.empty()) return outline;
  const std::string path = lesson::path_of(playlist, scene);
  const auto image = files::read_image(path);
  if (!image && image.error().code != files::kOtherPictureFormat) return image.error();
  lesson::Block picture;
  picture.kind = lesson::BlockKind::kPicture;
  picture.code = os::text_of(std::filesystem::path(path).filename());
  picture.text = {{.text = scene.title}};
  // A file's name is no headline.
  if (scene.title == lesson::name_of(path)) outline.scenes.front().title.clear();
  outline.scenes.front().figure = picture;
  outline.file = path;
  return outline;
}

Result<OpenedScene> open_scene(const lesson::Playlist& playlist, std::size_t number) {
  const lesson::Scene& scene = playlist.scenes[number];
  if (scene.is_slide()) return open_slide(playlist, number);
  RAFT_TRY_ASSIGN(OpenedScene opened, open_with_run(lesson::path_of(playlist, scene), scene));
  if (const picture::SharedExhibit card = card_before(playlist, number)) {
    std::vector<Press>& presses = opened.script.presses;
    Press first = presses.front();
    first.is_card = true;
    first.sight.content = {};
    first.sight.content.exhibit = card;
    first.sight.words = {};
    presses.insert(presses.begin(), std::move(first));
  }
  return opened;
}

session::Landmark landmark_of(const session::Session& session) {
  const auto& marks = session.milestones();
  const bool known = std::any_of(marks.begin(), marks.end(), [](const session::Milestone& one) {
    return one.kind == session::MilestoneKind::kBookmark;
  });
  const auto kind = session::Landmark::kBookmark;
  return known || session.next(kind) ? kind : session::Landmark::kMoment;
}

}  // namespace presenting
