#include "app/front_ends/window/platform/seating.h"

#include <algorithm>
#include <array>
#include <utility>

namespace ui {
namespace {

// A maximised window's border may reach this far into the next screen.
constexpr int kWindowBorder = 16;

DesktopArea common_area(const DesktopArea& a, const DesktopArea& b) {
  const int x = std::max(a.x, b.x), y = std::max(a.y, b.y);
  return {x, y, std::max(0, std::min(a.x + a.w, b.x + b.w) - x),
          std::max(0, std::min(a.y + a.h, b.y + b.h) - y)};
}

bool reaches_onto(const DesktopArea& window, const DesktopArea& screen) {
  const DesktopArea common = common_area(window, screen);
  return common.w > kWindowBorder && common.h > kWindowBorder;
}

std::uintptr_t newest_monitor(const std::vector<Monitor>& monitors) {
  std::uintptr_t newest = 0;
  for (const Monitor& monitor : monitors) newest = std::max(newest, monitor.id);
  return newest;
}

}  // namespace

DesktopArea brought_onto(const DesktopArea& window, const DesktopArea& screen) {
  constexpr int kTitleBar = 40;
  const DesktopArea common = common_area(window, screen);
  if (common.w >= window.w - kWindowBorder && common.h >= window.h - kWindowBorder) return window;
  const int w = std::min(window.w, screen.w - kWindowBorder);
  const int h = std::min(window.h, screen.h - 2 * kTitleBar);
  return {screen.x + (screen.w - w) / 2, screen.y + (screen.h - h) / 2, w, h};
}

bool names_built_in_screen(std::string_view name) {
  constexpr std::array kStarts = {"eDP", "LVDS", "DSI"};
  return std::any_of(kStarts.begin(), kStarts.end(),
                     [name](const char* start) { return name.starts_with(start); });
}

const Monitor* Seating::find(std::uintptr_t id) const {
  for (const Monitor& monitor : desktop_.monitors) {
    if (monitor.id == id) return &monitor;
  }
  return nullptr;
}

bool Seating::mirrors_lecturer(const Monitor& monitor) const {
  return desktop_.window && monitor.id != lecturer_ &&
         reaches_onto(monitor.area, find(lecturer_)->area);
}

// The projector is most likely the external screen that was plugged in last.
const Monitor* Seating::best_for_class() const {
  const Monitor* best = nullptr;
  const auto rank = [](const Monitor& one) { return std::pair(!one.built_in, one.id); };
  for (const Monitor& monitor : desktop_.monitors) {
    if (monitor.id == lecturer_ || mirrors_lecturer(monitor)) continue;
    if (best == nullptr || rank(monitor) > rank(*best)) best = &monitor;
  }
  return best;
}

const Monitor& Seating::under_window() const {
  const auto rank = [this](const Monitor& one) {
    const DesktopArea common = common_area(desktop_.window.value_or(DesktopArea{}), one.area);
    return std::pair(common.w * common.h, one.built_in);
  };
  return *std::max_element(desktop_.monitors.begin(), desktop_.monitors.end(),
                           [&](const Monitor& a, const Monitor& b) { return rank(a) < rank(b); });
}

void Seating::seat_lecturer(bool rearranged, bool fills) {
  const Monitor& under = under_window();
  // When screens are rearranged, the window may land on another one without the user's doing.
  const bool may_be_dragged = desktop_.window && !rearranged && !fills;
  if (find(lecturer_) == nullptr ||
      (may_be_dragged && under.id != class_ && !mirrors_lecturer(under)))
    lecturer_ = under.id;
  // The lecturer shares the class's screen only while there is no other.
  if (const Monitor* other = best_for_class(); other != nullptr && lecturer_ == class_)
    lecturer_ = other->id;
}

void Seating::seat_class(std::uintptr_t newest_before) {
  const Monitor* const best = best_for_class();
  if (best == nullptr) return;
  const Monitor* const now = find(class_);
  const bool arrived = best->id > newest_before;
  if (now != nullptr && !mirrors_lecturer(*now) && !arrived) return;
  if (best->built_in && !find(lecturer_)->built_in) {
    // Do not give the laptop to the class. At first, the notes may have opened on the projector.
    if (class_ == 0) class_ = std::exchange(lecturer_, best->id);
    return;
  }
  class_ = best->id;
}

void Seating::swap_seats() {
  const std::vector<Monitor>& all = desktop_.monitors;
  const Monitor& before = *find(class_);
  auto next = static_cast<std::size_t>(&before - all.data());
  const auto is_copy = [&](const Monitor& one) {
    return mirrors_lecturer(one) || (desktop_.window && reaches_onto(one.area, before.area));
  };
  do {
    next = (next + 1) % all.size();
  } while (all[next].id != lecturer_ && is_copy(all[next]));
  class_ = all[next].id;
  if (class_ == lecturer_) lecturer_ = before.id;
}

Projector Seating::projector() const {
  if (const Monitor* const wall = find(class_))
    return class_ == lecturer_ || mirrors_lecturer(*wall) ? Projector::kShared
                                                          : Projector::kSeparate;
  if (class_ == 0 && best_for_class() != nullptr) return Projector::kSeparate;
  for (const Monitor& monitor : desktop_.monitors) {
    if (mirrors_lecturer(monitor)) return Projector::kShared;
  }
  return class_ == 0 ? Projector::kNone : Projector::kLost;
}

Seating::Plan Seating::plan(const Desktop& desktop, Open open, bool swap) {
  const std::vector<Monitor> before = std::exchange(desktop_, desktop).monitors;
  const bool rearranged = !before.empty() && before != desktop.monitors;
  const std::uintptr_t newest = newest_monitor(desktop.monitors);
  const bool arrived = rearranged && newest > newest_monitor(before);
  if (!open.wall) class_ = 0;

  // Demo mode that has filled the projector returns there.
  demo_waits_ =
      open.demo && !open.wall && (demo_waits_ || (last_.fills && find(lecturer_) == nullptr));
  const bool demo_returns = arrived && std::exchange(demo_waits_, false);
  if (demo_returns) lecturer_ = newest;
  seat_lecturer(rearranged, last_.fills);

  // A projector that is plugged in during a lecture gets the picture without a click.
  const bool extended = arrived || (rearranged && last_.projector != Projector::kSeparate);
  if (extended && open.notes && !demo_returns && best_for_class() != nullptr) open.wall = true;
  if (open.wall) seat_class(newest_monitor(before));
  const Projector now = projector();
  const bool projects = open.wall && now == Projector::kSeparate;
  if (swap && projects) swap_seats();

  // When the class comes to see the lecturer's screen, demo mode covers the notes. It does so only
  // once, so the lecturer can still leave it.
  const bool exposed = (rearranged && last_.projector != now && (open.notes || open.wall)) ||
                       (open.wall && !last_.open.wall);
  covers_notes_ = covers_notes_ && open.demo;
  if (now != Projector::kShared) {
    if (std::exchange(covers_notes_, false)) open.demo = false;
  } else if (exposed && !open.demo) {
    open.demo = covers_notes_ = true;
  }

  last_ = {.open = open, .projector = now, .lecturer = *find(lecturer_)};
  // Where a window cannot be moved, only full screen keeps the notes off the projector.
  last_.fills = open.demo || (projects && !desktop.window);
  if (projects) last_.wall = *find(class_);
  if (desktop.window && !last_.fills) {
    last_.moves = (projects && reaches_onto(*desktop.window, last_.wall->area)) ||
                  (rearranged && !reaches_onto(*desktop.window, last_.lecturer.area));
  }
  return last_;
}

}  // namespace ui
