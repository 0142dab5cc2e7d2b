// What is to be exported, and how.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "app/export/format.h"
#include "app/pictures/scene/theme.h"
#include "app/simulation/session/session.h"

namespace story {
struct Outline;
}

namespace exporter {

// Names one slide. Both numbers count from 1.
struct SlideName {
  std::size_t step = 0;    // 0: `number` counts all slides of the deck
  std::size_t number = 0;  // 0: no slide is named
  explicit operator bool() const { return number != 0; }
};

struct Options {
  Format format = Format::kHtml;
  View view = View::kRing;
  bool all_messages = false;  // the sequence also shows those that do not matter
  // The class picture shows this node, message or link from close up: "n3", "m12" or "n2->n1".
  std::optional<std::string> close_up{};
  // The moment that a picture shows (default: the end), or at which a page opens.
  std::optional<session::Target> at;
  // The part of the run to export (default: all of it).
  std::optional<session::Target> from, to;
  int width = 0, height = 0;               // in pixels; 0: the format's default
  const scene::Theme* theme = nullptr;     // null: the format's default
  std::uint64_t fps = 25;                  // frames per second, for films
  std::uint64_t millis_per_second = 1000;  // thousandths of a tick per second of playback
  // A story's film keeps exactly that speed. Otherwise it fits the words, and the speed is a
  // factor.
  bool even_speed = false;
  std::string name;  // the title of a page whose run has none
  // The lesson that the run belongs to, or null. Slides need one. A film or a page follows it,
  // unless it shows only a part of the run.
  std::shared_ptr<const story::Outline> story;
  SlideName slide{};            // a picture shows this slide, and not a moment
  bool handout = false;         // the slides have each question only once, with its answer
  bool hides_mistakes = false;  // a lesson or a puzzle has not revealed them yet
  bool needs_slides() const { return format == Format::kSlides || slide; }
  bool follows_story() const { return story != nullptr && !from && !to; }
};

// Returns the options of a film that is small enough for a chat or a slide. It shows the last key
// moments before the session's position, in ten seconds at most.
Options short_film(const session::Session& session, Options options);

// Keeps the steps that are named as in "3-7", "3-", "-7" or "3". Errors: kInvalidArgument.
Result<std::shared_ptr<const story::Outline>> part_of(const story::Outline& story,
                                                      std::string_view steps);

// Checks that the options fit together. Errors: kInvalidArgument, naming the option.
Status check(const Options& options);

struct Range {
  sim::Position from, to, at;
  bool contains(const sim::Position& position) const {
    return !session::is_before(position, from) && !session::is_before(to, position);
  }
};
// Finds the positions in the run that the options name, and leaves the session at `to`. Errors:
// those of Session::seek(); kInvalidArgument if `from` lies after `to`, or `at` is not between
// them.
Result<Range> find_range(session::Session& session, const Options& options,
                         const session::Progress& progress);

}  // namespace exporter
