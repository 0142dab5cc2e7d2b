// What a class sees of the window's work: a lecture, drawn logs, a proof, or the run as it is. The
// second window, demo mode, the lecturer's screen and a room's phones all show this.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/front_ends/window/features/lectures/phones.h"
#include "app/presenting/drawn_board.h"

namespace ui {

class Acting;
class Guide;
class Lecture;
class Look;
class Playback;
struct UiState;

class Audience {
 public:
  // The arguments must outlive this object.
  Audience(UiState& state, Playback& playback, Look& look, Guide& guide, Lecture& lecture,
           Phones& phones);
  ~Audience();

  // Call once per frame, before the panels are drawn. `drawn` is what Draw logs shows, and `proof`
  // the title of its run; that may be null. `names` are the paper's names for the nodes of both.
  void follow(double seconds, std::optional<presenting::DrawnBoard> drawn, const std::string* proof,
              const std::vector<std::string>& names);
  const presenting::Sight& sight() const { return sight_; }
  // The result is valid during this frame.
  const presenting::Board& board() const { return board_; }
  // False while drawn logs or a proof cover the lecture, or if there is none.
  bool sees_lecture() const { return sees_lecture_; }
  // The hands that the lecturer has typed. It is empty unless the class sees them.
  Phones::Hands shown_hands() const;
  Acting& acting() const { return *acting_; }

  // Each place keeps its last picture, because most frames show the same again.
  enum class Place : std::uint8_t { kThisWindow, kSecondWindow, kNextPress };
  const picture::Marks& draw(Place place, const scene::Pen& pen, const scene::Box& box,
                             const presenting::Sight& sight);
  bool moving() const { return moving_; }

 private:
  struct Kept {
    presenting::Sight sight{};
    scene::Box box{};
    const scene::Theme* theme = nullptr;
    words::Language language{};
    std::uint64_t fonts = 0, jumps = 0, frame = 0;
    picture::Glide glide{};
    std::optional<scene::DisplayList> list{};
    picture::Marks marks{};
  };
  double ticks_per_second() const;
  void show_run(double seconds, const std::string* proof, const std::vector<std::string>& names);
  void follow_question();

  UiState& state_;
  Playback& playback_;
  Look& look_;
  Guide& guide_;
  Lecture& lecture_;
  Phones& phones_;
  std::unique_ptr<Acting> acting_;
  presenting::LiveSight live_;
  std::uint64_t run_ = 0;  // Playback::runs() at the last look
  std::optional<presenting::DrawnBoard> drawn_;
  presenting::Sight sight_;
  presenting::Board board_;
  bool sees_lecture_ = false, moving_ = false;
  double seconds_ = 0;
  std::uint64_t jumps_ = 0, frame_ = 1;
  std::array<Kept, 3> kept_;
  // The typed hands of each question, and whether the class sees them. Going back finds them again.
  using Question = std::pair<std::string, std::size_t>;
  std::optional<Question> asked_;
  std::map<Question, std::pair<std::string, bool>> hands_;
};

}  // namespace ui
