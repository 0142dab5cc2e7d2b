// Manages the window's language, fonts, scale and theme, and converts them to and from Settings.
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
  // The arguments must outlive this object.
  Look(UiState& state, Gui& gui);
  ~Look();

  // Switches to the selected language. Returns true if the language changed.
  bool speak();
  // Reloads fonts and style if they do not suit a window of this size in pixels. Errors: fonts are
  // missing.
  Status prepare(float width, float height);
  // Makes the next prepare() load the fonts again.
  void reload_fonts() { loaded_scale_ = 0; }
  // Returns true once prepare() has succeeded.
  bool ready() const { return fonts_ != nullptr; }
  // Returns true if a frame used characters that the fonts have not loaded yet.
  bool waits() const;
  // Increases whenever the font atlas is rebuilt. The display must then upload it again.
  std::uint64_t atlas_version() const { return atlas_version_; }
  // Loads the characters of `text` before the next frame, so that they never appear as boxes.
  void expect_drawn(std::string_view text);

  // adopt() applies saved settings, and settings() returns the ones to save.
  void adopt(const Settings& settings);
  Settings settings() const;
  // From now on, settings() says that the program starts without the welcome screen.
  void skip_welcome() { settings_.welcomed = true; }
  // Sets the language until the program exits, without changing the saved setting.
  void lend_language(words::Language language);
  // Returns why Chinese is unavailable, or an empty string if it is available.
  std::string why_no_chinese();

  // Records the screen's own scale, in per cent. It is the default until the user chooses a scale.
  void set_natural_scale(int percent) { natural_scale_ = percent; }
  // Like set_natural_scale(), but also applies the scale unless the user has chosen one.
  void follow_screen(int percent);
  // Increases the scale by one visible step. Shows a notice if the window is too small for that.
  void larger();
  // Decreases the scale by one visible step, starting from the scale that is actually shown.
  void smaller();
  // The second window's scale and fonts. REQUIRES: that window was open during prepare().
  float wall_scale() const { return wall_scale_; }
  const Fonts* wall_fonts() const { return wall_fonts_.get(); }
  // The width of the window, in 1/16 em.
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
  std::set<std::uint16_t> characters_;  // characters beyond Latin-1 that the fonts must load
  float loaded_scale_ = 0;
  std::unique_ptr<Fonts> wall_fonts_;
  float wall_scale_ = 0;
  const scene::Theme* styled_ = nullptr;
  double scaled_ = 0;  // the previous frame's scale
  Settings settings_;
  int natural_scale_ = 100;
  words::Language spoken_ = words::Language::kEnglish;
  std::optional<words::Language> lent_;
  // Caches the search for the Chinese font, which need not run in every frame.
  bool han_there_ = false;
  std::optional<std::chrono::steady_clock::time_point> han_looked_;
};

}  // namespace ui
