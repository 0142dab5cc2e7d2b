// The verdict in the header: how the scenario ends, or which property a run has violated.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "app/front_ends/window/common/panels.h"

namespace picture {
struct Table;
}

namespace ui {

struct ShownVerdict {
  enum class Kind : std::uint8_t { kNone, kPasses, kFails, kOpen };
  Kind kind = Kind::kNone;
  bool is_old = false;                     // it is drawn dashed
  std::string words{}, brief{}, detail{};  // "Line 12 fails", "Fails", and the tooltip
  std::optional<Request> go_there{};
  bool opens_result = false;
};
// True if the text or an own core has changed since the shown run.
bool is_verdict_old(const PanelContext& c);
// True if the text has run, but has no statement. It would mislead to say that it passes.
bool is_scenario_empty(const PanelContext& c);
ShownVerdict shown_verdict(const PanelContext& c);

// The width that it needs for all its words.
float verdict_width(Surface& s, const ShownVerdict& verdict);
// Draws it so that it ends at `right`, in as many words as fit.
void draw_verdict(PanelContext& c, Surface& s, const ShownVerdict& verdict, float right,
                  float room);

// At the failed line, frames each value in the rows that is not as the line expects.
void frame_wrong_values(const PanelContext& c, Surface& s, const picture::Table& rows);

}  // namespace ui
