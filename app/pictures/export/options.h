// What is to be exported, and how.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "app/pictures/export/format.h"
#include "app/pictures/scene/theme.h"
#include "app/simulation/session/session.h"

namespace exporter {

struct Options {
  Format format = Format::kHtml;
  View view = View::kRing;
  // The moment of a picture, or where a page stands when it is opened; else the end.
  std::optional<session::Target> at;
  // The part of a run that the others show; else all of it.
  std::optional<session::Target> from, to;
  int width = 0, height = 0;               // pixels; 0: as the format likes it
  const scene::Theme* theme = nullptr;     // null: as the format likes it
  std::uint64_t fps = 25;                  // of films
  std::uint64_t millis_per_second = 1000;  // of a tick, in a second of film or page
};

// What does not fit together. Errors: kInvalidArgument, a sentence that names the option.
Status check(const Options& options);

// The positions that options speak of.
struct Range {
  sim::Position from, to, at;
  bool contains(const sim::Position& position) const {
    return !session::is_before(position, from) && !session::is_before(to, position);
  }
};
// The session stands at `to` then. Errors: those of Session::seek(); kInvalidArgument if `from`
// lies behind `to`.
Result<Range> find_range(session::Session& session, const Options& options,
                         const session::Progress& progress);

}  // namespace exporter
