// Decides which screen the lecturer and the class get, while screens come and go. It knows no
// window system: hall_windows.h carries out its plan.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "app/front_ends/window/features/lectures/projector.h"

namespace ui {

// A rectangle of the desktop, in the window system's units.
struct DesktopArea {
  int x = 0, y = 0, w = 0, h = 0;
  bool operator==(const DesktopArea&) const = default;
};

// Returns `window` if it hardly sticks out of `screen`. Otherwise centres it
// there, and shrinks it to fit with its title bar.
DesktopArea brought_onto(const DesktopArea& window, const DesktopArea& screen);

struct Monitor {
  std::uintptr_t id = 0;  // above 0; a screen that is plugged in later gets a higher one
  DesktopArea area{};
  bool built_in = false;
  bool operator==(const Monitor&) const = default;
};

// True for the names that Linux and macOS give to a laptop's own screen.
bool names_built_in_screen(std::string_view name);

class Seating {
 public:
  // What the user has open. The plan may change it.
  struct Open {
    bool notes = false, wall = false, demo = false;
    bool operator==(const Open&) const = default;
  };
  struct Desktop {
    std::vector<Monitor> monitors{};  // the primary one is first
    // The main window. Under Wayland we know no positions, and cannot move a window.
    std::optional<DesktopArea> window{};
  };
  struct Plan {
    Open open{};
    Projector projector = Projector::kNone;
    Monitor lecturer{};
    bool fills = false;             // the main window fills the lecturer's screen
    bool moves = false;             // it must be brought onto that screen
    std::optional<Monitor> wall{};  // the screen that the class's window fills

    bool shows_wall() const { return open.wall && (wall || projector == Projector::kNone); }
  };

  // With `swap`, the class gets the next screen. If that is the lecturer's, they change places.
  // REQUIRES: there is a monitor.
  Plan plan(const Desktop& desktop, Open open, bool swap = false);

 private:
  const Monitor* find(std::uintptr_t id) const;
  bool mirrors_lecturer(const Monitor& monitor) const;
  const Monitor* best_for_class() const;
  const Monitor& under_window() const;
  void seat_lecturer(bool rearranged, bool fills);
  void seat_class(std::uintptr_t newest_before);
  void swap_seats();
  Projector projector() const;

  Desktop desktop_;
  Plan last_;
  std::uintptr_t lecturer_ = 0, class_ = 0;  // their screens, which may be gone; 0: none yet
  bool covers_notes_ = false;                // the plan has opened demo mode, and will close it
  bool demo_waits_ = false;                  // demo mode has lost its screen
};

}  // namespace ui
