#include "tests/claims/live/lecturer.h"

#include <gtest/gtest.h>

#include "app/presenting/play.h"
#include "tests/source_tree.h"

namespace claims {

void Lecturer::open_playlist(const std::string& name) {
  const auto playlist = lesson::load_playlist(in_source_tree("lessons/" + name + ".playlist"));
  ASSERT_TRUE(playlist) << playlist.error().message;
  auto begun = presenting::Lecture::begin(*playlist, venue);
  ASSERT_TRUE(begun) << begun.error().message;
  lecture = *std::move(begun);
  frame(0);
}

void Lecturer::open_run(const session::Recording& recording, const session::Target& at) {
  ASSERT_TRUE(venue.take({*session::Session::replay(recording, at)}));
  frame(0);
}

bool Lecturer::turn() {
  playing = false;
  skip_ = {};
  const bool goes_on = lecture->upcoming().sight != nullptr && lecture->next(false);
  frame(0);
  transcript.clear();
  return goes_on;
}

bool Lecturer::press(const std::string& button) {
  ++clicks;
  for (const presenting::Button& one : controls.more(context())) clicks += one.name == button;
  const Status done = controls.press(context(), button);
  transcript += "[" + button + "] " + (done ? "" : done.error().message) + "\n";
  frame(0);
  return static_cast<bool>(done);
}

void Lecturer::click(raft::NodeId node) {
  ++clicks;
  controls.choose(node);
}

void Lecturer::frame(double seconds) {
  controls.pass(context(), seconds);
  const double speed = playing
                           ? presenting::play_frame(run(), pace_, skip_,
                                                    {presenting::PlayStyle::kForClass, seconds, 1})
                           : controls.ticks_per_second();
  const std::string before = sight.words.headline;
  if (lecture) {
    sight = lecture->show({seconds, speed});
  } else {
    presenting::check_answers(run());
    stage_.show(run());
    sight = live_.show(stage_, {.seconds = seconds, .ticks_per_second = speed, .session = &run()});
  }
  controls.show(context(), lecture ? lecture->stage() : stage_, sight);
  if (sight.words.headline != before)
    transcript += sim::short_text({run().position().at.millis}) + " " + words() + "\n";
}

bool Lecturer::wait(double seconds, const std::function<bool()>& done) {
  constexpr double kFrame = 0.125;
  for (double spent = 0; spent < seconds && !done();) {
    frame(kFrame);
    spent += kFrame * (playing && !skip_.is_on() ? pace_.ticks_per_second(1) : 1);
  }
  return done();
}

bool Lecturer::reads_within(double seconds, const std::string& wanted) {
  return wait(seconds, [&] { return words().find(wanted) != std::string::npos; });
}

bool Lecturer::what_happens_next() {
  return press("next") && wait(2, [this] { return !controls.moving(); });
}

std::string Lecturer::words() const {
  std::string text = sight.words.headline + ".";
  for (const picture::Paragraph& paragraph : sight.words.text) {
    for (const picture::Run& part : paragraph) text += " " + part.text;
  }
  return text;
}

}  // namespace claims
