// What a room for phones adds to a lecture. The add-on room implements it. By itself, this class
// stands for no room, where the lecturer can only type a show of hands.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/presenting/board.h"
#include "app/presenting/sight.h"

namespace ui {

class Column;
class Common;
class Lecture;
struct PanelContext;

class Phones {
 public:
  virtual ~Phones() = default;

  // `where` is HOST:PORT on this computer, or the lecturer's address of a room elsewhere. If it is
  // another address of the open room, the QR code gets that address. On an error nothing changes.
  virtual Status open(const std::string& where) = 0;

  // Call these two once per frame: play() after time has passed, and show() after the keys. While
  // the wall is `hidden`, the phones keep what they have.
  virtual void play(double /*seconds*/) {}
  virtual void show(double /*seconds*/, const sim::ClusterView& /*view*/,
                    const presenting::Board& /*board*/, const presenting::Sight& /*sight*/,
                    bool /*hidden*/) {}
  // While this is true, Show::kGame is open, and a lesson does not look for its goal.
  virtual bool plays() const { return false; }
  // True while a game moves the run. It then has this speed.
  virtual bool busy() const { return false; }
  virtual double ticks_per_second() const { return 0; }

  // What has the wall. Only draw_code() draws a QR code.
  enum class Wall : std::uint8_t { kLecture, kCode, kGame };
  virtual Wall wall() const { return Wall::kLecture; }
  bool covers() const { return wall() != Wall::kLecture; }
  virtual void draw_code(const scene::Pen& /*pen*/, const scene::Box& /*box*/) const {}
  // Gives the wall back to the lecture. Returns false if the lecture had it already.
  virtual bool put_away() { return false; }
  // Without a second window, makes this one the wall.
  virtual void turn_to_class() {}
  // Returns false if no run was on its way to the phones.
  virtual bool cancel_home() { return false; }

  // `hands` are those that the lecturer has counted and shows. The phones' votes show only once the
  // question is `decided`.
  using Hands = std::vector<std::uint64_t>;
  virtual void add_to(presenting::Sight& sight, const Hands& hands, bool /*decided*/) const {
    sight.words.tallied = presenting::set_shares(sight.words.options, hands);
  }
  // The same for a later sight. It has the votes only if it `answers` the present question.
  virtual void add_to_preview(presenting::Sight& sight, const Hands& hands, bool answers) const {
    if (answers) add_to(sight, hands, true);
  }
  // The votes on the shown question, for each option. `earlier` is empty in the first round.
  struct Votes {
    Hands now, earlier;
    std::uint64_t voters = 0, phones = 0;
  };
  virtual std::optional<Votes> votes() const { return std::nullopt; }
  // Adds the room's buttons below the lecturer's notes.
  virtual void add_controls(PanelContext& /*c*/, Column& /*column*/) const {}

  // A browser keeps this text over a reload. It is empty if there is nothing to keep. Call recall()
  // after the room is open again.
  virtual std::string memory() const { return ""; }
  virtual void recall(const std::string& /*memory*/) {}
};

// The add-on room defines this. The arguments must outlive the result.
std::unique_ptr<Phones> make_phones(Common& app, Lecture& lecture);

}  // namespace ui
