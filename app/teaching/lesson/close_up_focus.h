// Which focus opens a close-up for a class, and what a node's close-up hides.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "app/teaching/lesson/cover.h"

namespace lesson {

// True for `panel disk`, unless the focus also names a log or a link.
inline bool opens_node(const Focus& focus) {
  bool disk = false;
  for (const FocusItem& item : focus.items) {
    if (item.kind == FocusKind::kLink || item.kind == FocusKind::kLog || item.panel == "logs")
      return false;
    disk = disk || item.panel == "disk";
  }
  return disk;
}

inline bool opens_message(const Focus& focus) {
  return std::any_of(focus.items.begin(), focus.items.end(),
                     [](const FocusItem& item) { return item.panel == "message"; });
}

// Returns the id in `show message m12`, or 0. Such a close-up looks back at the message's arrival.
inline std::uint64_t recalled_message(const Focus& focus) {
  for (const FocusItem& item : focus.items) {
    if (item.message != 0) return item.message;
  }
  return 0;
}

// A playlist may leave out the question whose message an answer shows. The index of `show message`
// is then the event of that question. Returns 0 otherwise.
inline std::uint64_t event_of_opened_message(const Focus& focus) {
  for (const FocusItem& item : focus.items) {
    if (item.panel == "message") return item.index;
  }
  return 0;
}

// Returns the event in `show decision 995`, and 0 for `show decision` alone.
inline std::optional<std::uint64_t> shown_decision(const Focus& focus) {
  for (const FocusItem& item : focus.items) {
    if (item.panel == "decision") return item.index;
  }
  return std::nullopt;
}

// Like covers_at(), but a question that follows at once is no reason to hide the forecasts. They
// include what a crash would keep, which is the subject of a node's close-up.
Covers covers_of_opened_node(const Lesson& lesson, std::size_t step, std::size_t part);

}  // namespace lesson
