// Makes a run ready to be taken home. A child process does the work, so the lecture goes on.
// Destroying this object cancels it.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "app/addons/room/room/slide.h"
#include "app/simulation/session/child.h"
#include "app/simulation/session/session.h"

namespace host {

class Packing {
 public:
  // Fills in the `run` of `souvenir`, and its `page` if that is wanted. Errors: the run is too long
  // for a link, or no process can start.
  static Result<Packing> start(const session::Session& session, room::Souvenir souvenir,
                               bool with_page);

  // Returns nullopt while the work goes on. Errors: the run is too long for a room, or those of
  // exporter::page(). REQUIRES: it has returned only nullopt so far.
  std::optional<Result<room::Souvenir>> poll();
  std::uint64_t percent() const { return percent_; }

 private:
  Packing(session::Child child, room::Souvenir souvenir)
      : child_(std::move(child)), souvenir_(std::move(souvenir)) {}

  session::Child child_;
  room::Souvenir souvenir_;
  std::uint64_t percent_ = 0;
};

}  // namespace host
