#include "app/front_ends/window/features/lectures/audience.h"

#include <algorithm>

#include "app/front_ends/window/features/lectures/acting.h"
#include "app/front_ends/window/features/lectures/hall_state.h"
#include "app/front_ends/window/features/lectures/hands.h"
#include "app/front_ends/window/features/lectures/lecture.h"
#include "app/front_ends/window/features/lectures/phones.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/state/look.h"
#include "app/front_ends/window/state/playback.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/presenting/proof.h"

namespace ui {

Audience::Audience(UiState& state, Playback& playback, Look& look, Guide& guide, Lecture& lecture,
                   Phones& phones)
    : state_(state),
      playback_(playback),
      look_(look),
      guide_(guide),
      lecture_(lecture),
      phones_(phones),
      acting_(std::make_unique<Acting>(state, playback, lecture, phones)) {}

Audience::~Audience() = default;

double Audience::ticks_per_second() const {
  if (phones_.busy() && phones_.plays()) return phones_.ticks_per_second();
  if (playback_.busy() || playback_.moves()) return 1;
  if (acting_->holds_time()) return 0;
  if (!state_.playing) return acting_->controls().ticks_per_second();
  const double chosen = kTicksPerSecond * kSpeeds[static_cast<std::size_t>(state_.speed)].factor;
  const Readings& readings = playback_.readings();
  return std::max(readings.pace.ticks_per_second(chosen), readings.skip.ticks_per_second());
}

void Audience::show_run(double seconds, const std::string* proof,
                        const std::vector<std::string>& names) {
  Run& run = playback_.run();
  if (run.session() != nullptr) presenting::check_answers(*run.session());
  const presenting::Stage& stage = playback_.stage();
  presenting::FreePlay::Setting setting{
      .seconds = seconds, .ticks_per_second = ticks_per_second(), .secrets = {run.covers()}};
  setting.session = run.session();
  if (const LessonRun* lesson = guide_.lesson(); lesson != nullptr && lesson->hides_mistakes()) {
    setting.secrets.unfinished = &lesson->walk();
    setting.hides_mistakes = true;
  }
  // A puzzle asks which mistake is on.
  setting.hides_mistakes = setting.hides_mistakes || state_.shown.has(Show::kPuzzle);
  if (proof == nullptr) {
    presenting::add_marks(stage, run.session(), setting);
  } else {
    setting.names = names;
    setting.proves_drawing = true;
    setting.title = *proof;
    setting.caption = presenting::latest_caption(*run.session());
  }
  if (std::exchange(run_, playback_.runs()) != run_) live_ = {};
  sight_ = live_.show(stage, setting);
  acting_->show(stage, sight_);
  if (live_.play().meets_violation() && !playback_.moves()) state_.playing = false;
}

void Audience::follow_question() {
  std::optional<Question> now;
  if (const lesson::Predict* predict = board_.question.predict)
    now = {board_.lesson, predict->index};
  if (now == asked_) return;
  auto& hall = state_.own<HallState>();
  if (asked_) hands_[*asked_] = {hall.hands, hall.bars};
  asked_ = now;
  const auto counted = now ? hands_[*now] : std::pair<std::string, bool>();
  hall.hands = counted.first;
  hall.bars = counted.second;
}

Phones::Hands Audience::shown_hands() const {
  const auto& hall = state_.own<HallState>();
  if (!hall.bars || board_.question.predict == nullptr) return {};
  const Hands hands = count_hands(hall.hands, board_.question.predict->choices.size());
  return hands.refusal.empty() ? hands.of : Phones::Hands();
}

void Audience::follow(double seconds, std::optional<presenting::DrawnBoard> drawn,
                      const std::string* proof, const std::vector<std::string>& names) {
  ++frame_;
  seconds_ = seconds;
  moving_ = false;
  drawn_ = std::move(drawn);
  presenting::Lecture* const lecture = lecture_.now();
  const bool shows_logs = drawn_ && state_.shown.sets_up();
  sees_lecture_ = lecture != nullptr && !shows_logs && proof == nullptr;
  board_ = {};
  if (!has_audience(state_)) {
    live_ = {};
    return;
  }
  if (sees_lecture_) {
    sight_ = lecture->show({seconds, ticks_per_second(), phones_.plays()});
    acting_->show(lecture->stage(), sight_);
    board_ = lecture->board();
    jumps_ = lecture->jumps();
    if (lecture->meets_violation()) state_.playing = false;
  } else if (shows_logs) {
    sight_ = drawn_->sight();
  } else {
    show_run(seconds, proof, names);
  }
  if (drawn_) board_ = drawn_->board();
  follow_question();
  const auto& hall = state_.own<HallState>();
  phones_.show(seconds, sees_lecture_ ? lecture->stage().view() : playback_.run().view(), board_,
               sight_, hall.frozen || hall.black);
  phones_.add_to(sight_, shown_hands(), board_.question.decided);
}

const picture::Marks& Audience::draw(Place place, const scene::Pen& pen, const scene::Box& box,
                                     const presenting::Sight& sight) {
  Kept& kept = kept_[static_cast<std::size_t>(place)];
  const bool glides = place != Place::kNextPress && guide_.moves() && !state_.reduced_motion;
  const bool same_place = kept.list && kept.box == box && kept.fonts == look_.atlas_version() &&
                          &kept.list->measure() == &pen.list.measure();
  const bool unseen = std::exchange(kept.frame, frame_) + 1 < frame_;
  if (std::exchange(kept.jumps, jumps_) != jumps_ || !same_place || unseen || !glides) {
    if (kept.glide.moving() || glides) kept.list.reset();
    kept.glide.jump();
  }
  if (same_place && kept.list && !kept.glide.moving() && kept.theme == &pen.t &&
      kept.language == words::language() && kept.sight == sight) {
    pen.list = *kept.list;
    return kept.marks;
  }
  pen.list.clear();
  kept.glide.pass(seconds_);
  kept.marks = sight.draw(pen, picture::slide_frame(box), glides ? &kept.glide : nullptr);
  moving_ = moving_ || kept.glide.moving();
  kept.sight = sight;
  kept.box = box;
  kept.theme = &pen.t;
  kept.language = words::language();
  kept.fonts = look_.atlas_version();
  kept.list = pen.list;
  return kept.marks;
}

}  // namespace ui
