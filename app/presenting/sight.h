// All that a class sees at one moment. The second window, a room's wall and its phones draw it, and
// need no run for that.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>

#include "app/presenting/for_class/deck.h"
#include "app/presenting/for_class/free_play.h"

namespace presenting {

struct Sight {
  picture::Content content{};
  picture::Words words{};
  // A press of a deck has that deck's layout, and any other sight keeps `room`.
  std::shared_ptr<const Deck> deck{};
  std::size_t press = 0;
  picture::Needs room{.form = picture::Form::kFreePlay, .counts = 1};
  bool fleeting = false;  // time passes, so the messages are soon elsewhere
  // Free play keeps the layout of the press that it has left. That is `press` of this deck.
  std::shared_ptr<const Deck> left_deck{};
  bool operator==(const Sight&) const = default;

  picture::Needs needs() const;
  picture::Marks draw(const scene::Pen& pen, const picture::Frame& frame,
                      picture::Glide* glide = nullptr) const;
};

// The sight of a run without a script.
class LiveSight {
 public:
  // Call before each picture. REQUIRES: the run has not moved since Stage::show().
  Sight show(const Stage& stage, const FreePlay::Setting& setting);
  const FreePlay& play() const { return play_; }

 private:
  FreePlay play_;
  sim::Position shown_;
};

// Makes the last bookmark the title. The last `say` is the caption, until something notable
// happens. `session` is null for a trace.
void add_marks(const Stage& stage, const session::Session* session, FreePlay::Setting& setting);

}  // namespace presenting
