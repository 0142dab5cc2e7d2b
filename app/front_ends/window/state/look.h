// How the window speaks and how large it is: language, fonts, scale, theme, and what of it is kept
// for the next start.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "app/front_ends/window/state/settings.h"
#include "app/support/words/tr.h"
#include "raft/result.h"

namespace scene {
struct Theme;
}

namespace ui {

class Fonts;
class Pictures;
struct Gui;
struct UiState;

class Look {
 public:
  // Both must outlive it.
  Look(UiState& state, Gui& gui);
  ~Look();

  // Speaks the chosen language from here on. True: it is another one than before.
  bool speak();
  // Loads fonts and style for a window of so many pixels, if what is there does not fit. Errors:
  // fonts missing.
  Status prepare(float width, float height);
  // Whether it was prepared once.
  bool ready() const { return fonts_ != nullptr; }
  // Characters were drawn that the fonts have not loaded yet.
  bool waits() const;
  // Counts up whenever the font atlas was built anew: the display must upload it again.
  std::uint64_t atlas_version() const { return atlas_version_; }
  // The atlas has these characters from the next frame on, instead of after a frame of boxes.
  void expect_drawn(std::string_view text);

  // What a person chose about the window, from the last start and for the next.
  void adopt(const Settings& settings);
  Settings settings() const;
  // A language for this time; it is kept for the next start only if somebody chooses another.
  void lend_language(words::Language language);
  // Why there can be no Chinese; empty: there can.
  std::string why_no_chinese();

  // The scale that the screen asks for, in per cent; it holds as long as nobody chose another.
  void set_natural_scale(int percent) { natural_scale_ = percent; }
  // The same, and the window takes that scale unless somebody has chosen one.
  void follow_screen(int percent);
  // The next step that can be seen; where the window has no room for one it says so.
  void larger();
  // From what is seen, should that be less than what was asked for.
  void smaller();
  // Of the second window: pixels in a unit, and its fonts. REQUIRES: it was there in prepare().
  float wall_scale() const { return wall_scale_; }
  const Fonts* wall_fonts() const { return wall_fonts_.get(); }
  // The width of the window in units.
  float units_wide() const;

 private:
  double scale_with_room(float width, float height) const;
  float shown_scale(double chosen, float width, float height) const;
  float shown_scale() const;

  UiState& state_;
  Gui& gui_;
  std::unique_ptr<Pictures> pictures_;
  std::unique_ptr<Fonts> fonts_;
  std::uint64_t atlas_version_ = 0;
  std::set<std::uint16_t> characters_;  // beyond Latin-1, that the fonts shall have
  float loaded_scale_ = 0;
  std::unique_ptr<Fonts> wall_fonts_;
  float wall_scale_ = 0;
  const scene::Theme* styled_ = nullptr;
  double scaled_ = 0;  // the scale of the frame before
  Settings settings_;
  int natural_scale_ = 100;
  words::Language spoken_ = words::Language::kEnglish;
  std::optional<words::Language> lent_;
  // The face for Chinese is looked for now and then, not in each frame.
  bool han_there_ = false;
  std::optional<std::chrono::steady_clock::time_point> han_looked_;
};

}  // namespace ui
