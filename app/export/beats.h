// Cuts a part of a run into short beats, and says what a viewer sees in each. A film gives its time
// to the beats that show something.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "app/pictures/signs/content.h"
#include "app/simulation/decisions/weight.h"
#include "app/simulation/session/session.h"
#include "app/teaching/lesson/outline/span.h"

namespace exporter {

// How two pictures differ. The least difference comes first.
enum class Stir : std::uint8_t {
  kNone,
  kRoutine,   // only timers and heartbeats move
  kTravel,    // messages that matter move
  kMessages,  // such a message is sent, delivered or lost
  kState,     // a node, a log, a client or the network changes
};
Stir stir_between(picture::Content before, picture::Content after);

struct Beat {
  story::Span span{};
  Stir stir = Stir::kNone;
  decisions::Weight change = decisions::Weight::kNothing;  // of the event that ends it
  bool trimmed = false;
  double seconds = 0;  // in the film

  double ticks() const { return static_cast<double>((span.to.at - span.from.at).millis) / 1000; }
};

// Plays the span. `look` returns the picture of the session's moment. The result ends before the
// first beat that stirs more than `most`. Errors: those of approach().
Result<std::vector<Beat>> beats_of(session::Session& session, const story::Span& span,
                                   const std::vector<story::Span>& trimmed,
                                   const std::function<picture::Content()>& look,
                                   Stir most = Stir::kState);

// Gives the beats their seconds. The action begins at once, and is spread over the `wanted` seconds
// as far as it still looks like motion.
void spread_beats(std::vector<Beat>& beats, double wanted);
// Keeps as many of the first beats as play calmly in that time, and gives them their seconds.
// Returns the sum, which may be less.
double fit_calm_beats(std::vector<Beat>& beats, double seconds);

// Returns the run's position in each frame.
std::vector<sim::Position> way_through(const std::vector<Beat>& beats, double frames_in_second);

}  // namespace exporter
