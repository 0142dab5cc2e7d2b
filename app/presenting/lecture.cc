#include "app/presenting/lecture.h"

#include <algorithm>

#include "app/presenting/branches.h"
#include "app/presenting/for_class/wall_words.h"
#include "app/presenting/live/fresh_start.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"

namespace presenting {
namespace {

using story::SceneKind;
using words::tr;

constexpr std::uint64_t kSecondsOfMinute = 60;

// The bar at the bottom edge gives each scene its planned minutes.
void set_progress(const lesson::Playlist& playlist, std::size_t scene, SceneScript& script) {
  std::uint64_t before = 0;
  for (std::size_t i = 0; i < scene; ++i) before += playlist.scenes[i].minutes;
  const std::size_t presses = script.presses.size();
  for (std::size_t i = 0; i < presses; ++i) {
    script.presses[i].sight.words.progress =
        static_cast<float>(before * presses + playlist.scenes[scene].minutes * (i + 1)) /
        static_cast<float>(std::max<std::uint64_t>(1, playlist.minutes()) * presses);
  }
}

std::size_t step_of_press(const Press& press) {
  return press.in_outline() == nullptr ? 0 : press.in_outline()->step;
}

bool speaks_of_holding(const lesson::Focus& focus) {
  return subject_of(focus, picture::Form::kRows).held;
}

void keep_layout(const Sight& slide, Sight& free_play) {
  const bool fits = slide.needs().form != picture::Form::kRing ||
                    free_play.content.nodes.size() <= picture::kMostOnRing;
  if (!fits || slide.content.exhibit || slide.content.nodes.empty()) return;
  // A ring has no room for a bracket.
  for (const picture::Reason& reason : free_play.content.reasons) {
    for (picture::Node& node : free_play.content.nodes) {
      if (slide.needs().form == picture::Form::kRing &&
          std::count(reason.nodes.begin(), reason.nodes.end(), node.id) > 0)
        node.note = {words::Phrase::as_is(reason.words), reason.refuses};
    }
  }
  free_play.left_deck = slide.deck;
  free_play.press = slide.press;
}

}  // namespace

Result<Lecture> Lecture::begin(lesson::Playlist playlist, Venue& venue) {
  Lecture lecture(std::move(playlist), venue);
  RAFT_TRY(lecture.open({}));
  return lecture;
}

Result<Lecture> Lecture::begin(const lesson::Walkthrough& walk, Venue& venue) {
  const lesson::Lesson& taught = walk.lesson();
  lesson::Scene only;
  only.minutes = taught.minutes;
  only.title = taught.title;
  Lecture lecture({taught.file, taught.title, {only}}, venue);
  RAFT_TRY_ASSIGN(OpenedScene opened, open_lesson(taught));
  lecture.borrows_run_ = true;
  lecture.script_ = std::move(opened.script);
  set_progress(lecture.playlist_, 0, lecture.script_);
  RAFT_TRY(lecture.play_on_branch());
  const std::vector<Press>& presses = lecture.script_.presses;
  const auto first = std::find_if(presses.begin(), presses.end() - 1, [&walk](const Press& one) {
    const story::Scene& scene = *one.in_outline();
    if (walk.asked() == nullptr) return scene.step >= walk.step();
    return scene.kind == SceneKind::kQuestion && scene.question == walk.asked()->index;
  });
  RAFT_TRY(lecture.stand_at(static_cast<std::size_t>(first - presses.begin())));
  return lecture;
}

// The learner's own way through the lesson stays on its branch.
Status Lecture::play_on_branch() {
  session::Session* const session = venue_->session();
  if (session == nullptr || !script_.lesson)
    return Error{Code::kUnavailable, tr("No lesson is open")};
  RAFT_TRY(session->open_branch(0, session::AtPosition{}));
  RAFT_TRY_ASSIGN(const std::size_t number, fork_as(*session, "lecture"));
  branch_ = session->branch(number).name;
  run_ = venue_->runs();
  lesson::Walkthrough walk(*script_.lesson);
  RAFT_TRY(walk.begin(*session));
  while (!walk.finished()) RAFT_TRY(walk.go_on(*session));
  return ok();
}

const std::vector<std::string>& Lecture::names() const {
  static const std::vector<std::string> kUsual;
  return script_.lesson && venue_->runs() == run_ ? script_.lesson->names : kUsual;
}

lesson::Moment Lecture::here() const {
  if (const session::Session* session = venue_->session()) return lesson::moment_of(*session);
  return {"", venue_->trace()->view().position};
}

bool Lecture::improvises() const { return venue_->runs() != run_ || here() != left_at_; }

bool Lecture::hides_mistakes() const {
  const story::Scene* scene = venue_->runs() == run_ ? press().in_outline() : nullptr;
  return scene != nullptr && scene->hides_mistakes;
}

bool Lecture::owns_run() const { return venue_->runs() == run_ || venue_->runs() == healthy_run_; }

Result<OpenedScene> Lecture::read(std::size_t scene) const {
  RAFT_TRY_ASSIGN(OpenedScene opened, open_scene(playlist_, scene));
  set_progress(playlist_, scene, opened.script);
  return opened;
}

Status Lecture::open(Place place) {
  std::optional<Result<OpenedScene>> opened = std::exchange(ahead_, std::nullopt);
  if (!opened || !*opened || place.scene != place_.scene + 1) opened = read(place.scene);
  if (!*opened) return opened->error();
  RAFT_TRY(venue_->take(std::move((*opened)->run)));
  script_ = std::move((*opened)->script);
  ++jumps_;
  place_ = {place.scene, 0};
  run_ = venue_->runs();
  branch_ = here().branch;
  return stand_at(place.press);
}

Status Lecture::move_run(const std::string& branch, const session::Target& target) {
  stage_.arrive();
  session::Session* const session = venue_->session();
  if (session == nullptr) return venue_->trace()->go_to(target);
  const std::size_t number = branch_called(*session, branch).value_or(session->active_branch());
  return number == session->active_branch() ? session->seek(target)
                                            : session->open_branch(number, target);
}

void Lecture::note_arrival() {
  left_at_ = here();
  live_.reset();
  before_actions_.clear();
  headlines_.clear();
}

Status Lecture::stand_at(std::size_t press) {
  motion_.reset();
  const session::Session* const session = venue_->session();
  // The lecturer may have opened another run, or deleted the script's branch.
  if (venue_->runs() != run_ || (session != nullptr && !branch_called(*session, branch_))) {
    if (!borrows_run_) return open({place_.scene, press});
    RAFT_TRY(play_on_branch());
  }
  press = std::min(press, script_.presses.size() - 1);
  RAFT_TRY(move_run(branch_, script_.presses[press].target));
  place_.press = press;
  const bool is_last = press + 1 == script_.presses.size();
  if (press == 0 || !is_last) begun_.insert(place_.scene);
  if (is_last && begun_.contains(place_.scene)) shown_.insert(place_.scene);
  note_arrival();
  return ok();
}

Status Lecture::play_to(std::size_t press) {
  sim::Position from = here().at;
  const auto deck = script_.presses[press].sight.deck;
  const std::vector<story::Span> trims =
      deck ? deck->outline().trimmed : std::vector<story::Span>();
  // Omitted steps run unseen, so the motion begins after them.
  for (const story::Span& trimmed : trims) {
    if (trimmed.from == from) from = trimmed.to;
  }
  RAFT_TRY(stand_at(press));
  session::Session* const session = venue_->session();
  if (session == nullptr || !session::is_before(from, session->position())) return ok();
  explain::Pace pace(session->facts(), from, session->position());
  for (const story::Span& trimmed : trims) pace.skip(trimmed.from, trimmed.to);
  if (pace.seconds() == 0) return ok();
  RAFT_TRY(session->seek(session::AtPosition{from}));
  motion_.emplace(std::move(pace));
  left_at_ = here();
  return ok();
}

void Lecture::arrive() {
  if (!motion_) return;
  if (improvises()) return motion_.reset();
  // The run has been there before, so it gets there again.
  (void)stand_at(place_.press);
}

void Lecture::pass(double seconds) {
  if (motion_ && improvises()) motion_.reset();
  if (!motion_) return;
  // A slow frame must not skip a part of the motion.
  constexpr double kLongestFrame = 0.15;
  motion_->pass(*venue_->session(), std::min(seconds, kLongestFrame));
  left_at_ = here();
  if (motion_->over()) arrive();
}

Status Lecture::next(bool moves) {
  if (improvises()) {
    ++jumps_;
    return stand_at(place_.press);
  }
  if (motion_) return stand_at(place_.press);
  if (press().kind() == SceneKind::kQuestion) passed_.insert(place_);
  if (const std::size_t following = place_.press + 1; following < script_.presses.size())
    return moves ? play_to(following) : stand_at(following);
  return place_.scene + 1 < playlist_.scenes.size() ? open({place_.scene + 1, 0}) : ok();
}

Status Lecture::back() {
  ++jumps_;
  if (!improvises()) {
    if (place_.press > 0) return stand_at(place_.press - 1);
    return place_.scene > 0 ? open({place_.scene - 1, SIZE_MAX}) : ok();
  }
  while (!before_actions_.empty() && before_actions_.back() == here()) before_actions_.pop_back();
  if (before_actions_.size() < 2 || !owns_run()) return stand_at(place_.press);
  const lesson::Moment before = std::move(before_actions_.back());
  before_actions_.pop_back();
  return move_run(before.branch, session::AtPosition{before.at});
}

Status Lecture::go_to(Place place) {
  if (place.scene >= playlist_.scenes.size()) return ok();
  ++jumps_;
  RAFT_TRY(place.scene == place_.scene ? stand_at(place.press) : open(place));
  std::erase_if(passed_, [this](const Place& one) {
    return one.scene == place_.scene && one.press >= place_.press;
  });
  return ok();
}

Status Lecture::go_to_step(std::size_t step) {
  const std::vector<Press>& presses = script_.presses;
  const auto first = std::find_if(presses.begin(), presses.end(),
                                  [step](const Press& one) { return step_of_press(one) >= step; });
  return go_to({place_.scene, static_cast<std::size_t>(first - presses.begin())});
}

Status Lecture::step_from_start() {
  std::size_t first = place_.press;
  while (first > 0 && step_of_press(script_.presses[first - 1]) == step_of_press(press())) --first;
  return go_to({place_.scene, first});
}

Status Lecture::retell(lesson::Playlist playlist) {
  if (borrows_run_ || playlist.scenes.size() != playlist_.scenes.size()) return ok();
  playlist_ = std::move(playlist);
  return open(place_);
}

Status Lecture::before_action() {
  arrive();
  session::Session* const session = venue_->session();
  if (session == nullptr || !owns_run()) return ok();
  if (!improvises()) note_arrival();
  // The first entry stands for the script, also if arrow keys have moved the run since.
  if (before_actions_.empty() && improvises()) before_actions_.push_back(left_at_);
  before_actions_.push_back(here());
  // A recording may play on. A command in its past starts a branch by itself.
  const story::Scene* scene = press().in_outline();
  const bool leaves = venue_->runs() == run_ && here().branch == branch_;
  if (leaves ? scene == nullptr : !session->in_past()) return ok();
  RAFT_TRY(fork_as(*session, "free-play"));
  if (!leaves) return ok();
  RAFT_TRY(fit_client_timeout(*session));
  return speaks_of_holding(scene->focus) ? ok() : release_held_links(*session);
}

Status Lecture::as_one_action(const std::function<Status()>& action) {
  RAFT_TRY(before_action());
  const std::size_t actions = before_actions_.size();
  Status done = action();
  before_actions_.resize(std::min(actions, before_actions_.size()));
  return done;
}

Status Lecture::start_healthy() {
  if (!borrows_run_) return start_anew(stage_.view().config.dialect());
  ++jumps_;
  RAFT_TRY(as_one_action([this] { return branch_off_healthy(*venue_->session()); }));
  begin_free_play();
  return ok();
}

Status Lecture::start_anew(raft::Dialect dialect) {
  ++jumps_;
  arrive();
  SceneRun run;
  RAFT_TRY_ASSIGN(run.session, session::Session::start(sim::with_dialect({}, dialect)));
  RAFT_TRY(make_healthy(*run.session));
  RAFT_TRY(venue_->take(std::move(run)));
  healthy_run_ = venue_->runs();
  before_actions_.clear();
  begin_free_play();
  return ok();
}

void Lecture::begin_free_play() {
  stage_.arrive();
  live_.reset();
  headlines_.clear();
}

void Lecture::show_stage(const lesson::Covers& covers) {
  session::Session* const session = venue_->session();
  if (session == nullptr) return stage_.show(*venue_->trace());
  check_answers(*session);
  stage_.show(*session, covers);
}

Sight Lecture::show_live(const Pacing& pacing) {
  constexpr std::size_t kMostHeadlines = 5;
  show_stage({});
  const story::Scene* scene = venue_->runs() == run_ ? press().in_outline() : nullptr;
  FreePlay::Setting setting{.seconds = pacing.seconds, .ticks_per_second = pacing.ticks_per_second};
  if (!pacing.game) setting.names = names();
  session::Session* const session = setting.session = venue_->session();
  const auto script = session != nullptr && venue_->runs() == run_
                          ? branch_called(*session, branch_)
                          : std::nullopt;
  if (scene == nullptr) {
    // A bookmark names what the recording does, and not what the lecturer does instead.
    if (!script || *script == session->active_branch()) add_marks(stage_, session, setting);
  } else {
    setting.untold_until = scene->at.events;
    if (script)
      setting.untold_until = std::min(setting.untold_until, session->shared_with(*script).events);
    setting.hides_mistakes = scene->hides_mistakes && setting.untold_until > 0;
    // Step back shows how the slide has come about.
    if (stage_.view().position.events < setting.untold_until && !setting.hides_mistakes)
      setting.untold_until = 0;
  }
  if (!live_) live_.emplace();
  Sight sight = live_->show(stage_, setting);
  // A healthy cluster shares no events with the script, and so has nothing to keep.
  if (scene != nullptr && setting.untold_until == scene->at.events && !pacing.game)
    keep_layout(press().sight, sight);
  const std::uint64_t event = live_->play().event();
  std::erase_if(headlines_, [&](const auto& one) {
    return one.first == event || one.first > stage_.view().position.events;
  });
  if (event > 0 && setting.title.empty()) headlines_.emplace_back(event, sight.words.headline);
  if (headlines_.size() > kMostHeadlines) headlines_.erase(headlines_.begin());
  return sight;
}

Sight Lecture::show(const Pacing& pacing) {
  if (improvises()) return show_live(pacing);
  const story::Scene* scene = press().in_outline();
  if (motion_ && scene == nullptr) {
    Sight passing = show_live({pacing.seconds, 1});
    passing.words.progress = press().sight.words.progress;
    return passing;
  }
  live_.reset();
  Sight sight = press().sight;
  if (!motion_) {
    show_stage(scene == nullptr ? lesson::Covers() : scene->covers);
    return sight;
  }
  sight.content = sight.deck->scene().on_the_way(sight.press, *venue_->session(), stage_);
  sight.fleeting = true;
  hold_back_words(*sight.deck, sight.press, sight.words);
  return sight;
}

Board Lecture::board() const {
  if (!script_.lesson) return {playlist_.title};
  Board board{script_.lesson->title, lesson::name_of(script_.lesson->file),
              script_.question_at(place_.press, !motion_)};
  board.question.revisited = passed_.contains(place_);
  return board;
}

Lecture::Upcoming Lecture::upcoming(bool covered) {
  if (covered)
    return {&press().sight, press().kind() == SceneKind::kAnswer, tr("Back to the lecture")};
  if (improvises())
    return {&press().sight, false, tr("Return to the script"),
            tr("Your free play is kept as a branch.")};
  if (motion_)
    return {&press().sight, press().kind() == SceneKind::kAnswer, tr("Finish the animation")};
  if (place_.press + 1 < script_.presses.size()) {
    const Press& following = script_.presses[place_.press + 1];
    switch (following.kind()) {
      case SceneKind::kQuestion:
        return {&following.sight, false, tr("Ask the question"), tr("A question for the class.")};
      case SceneKind::kAnswer:
        return {&following.sight, true, tr("Show the answer"), tr("The run gives the answer.")};
      case SceneKind::kStep:
        break;
    }
    return {&following.sight, false, tr("Next step")};
  }
  if (place_.scene + 1 == playlist_.scenes.size())
    return {nullptr, false, "", tr("This was the last step")};
  if (!ahead_) ahead_ = read(place_.scene + 1);
  if (!*ahead_) return {nullptr, false, tr("Next scene"), ahead_->error().message};
  return {&(*ahead_)->script.presses.front().sight, false, tr("Next scene"),
          playlist_.scenes[place_.scene + 1].file.empty()
              ? ""
              : playlist_.scenes[place_.scene + 1].title};
}

std::vector<std::string> Lecture::since_leaving() const {
  std::vector<std::string> texts;
  texts.reserve(headlines_.size());
  for (const auto& [event, text] : headlines_) texts.push_back(text);
  return texts;
}

std::uint64_t Lecture::planned_seconds() const {
  std::uint64_t minutes = 0;
  for (std::size_t i = 0; i <= place_.scene; ++i) minutes += playlist_.scenes[i].minutes;
  return kSecondsOfMinute * minutes;
}

std::uint64_t Lecture::minutes_left(std::uint64_t seconds) const {
  const std::uint64_t left = planned_seconds() - std::min(seconds, planned_seconds());
  return std::min(playlist_.scenes[place_.scene].minutes,
                  (left + kSecondsOfMinute - 1) / kSecondsOfMinute);
}

std::string Lecture::timing(std::uint64_t seconds) const {
  const std::uint64_t late = (seconds - std::min(seconds, planned_seconds())) / kSecondsOfMinute;
  // A lecturer is on time anywhere between the planned start and end of the scene.
  const std::uint64_t start =
      planned_seconds() - kSecondsOfMinute * playlist_.scenes[place_.scene].minutes;
  const std::uint64_t ahead = (start - std::min(start, seconds)) / kSecondsOfMinute;
  constexpr std::uint64_t kFarAhead = 10;
  if (ahead >= kFarAhead) return tr("far ahead, by {1} min", ahead);
  if (ahead > 0) return tr("{1} min ahead", ahead);
  if (late == 0) return tr("on time");
  std::string text = tr("{1} min late.", late);
  for (std::size_t i = place_.scene + 1; i < playlist_.scenes.size(); ++i) {
    if (playlist_.scenes[i].optional)
      return text + " " + tr("Leave out “{1}”", playlist_.scenes[i].title);
  }
  return text;
}

std::string short_title(const lesson::Playlist& playlist, std::size_t scene) {
  constexpr std::size_t kMostColumns = 32;
  const lesson::Scene& wanted = playlist.scenes[scene];
  if (!wanted.file.empty() || characters::columns_of(wanted.title) <= kMostColumns)
    return wanted.title;
  if (scene == 0) return tr("Opening");
  return scene + 1 == playlist.scenes.size() ? tr("Closing") : tr("Scene {1}", scene + 1);
}

}  // namespace presenting
