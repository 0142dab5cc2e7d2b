// The tabs of the right pane, with the button at their right.
#pragma once

#include <string>
#include <vector>

#include "app/front_ends/window/common/panels.h"

namespace ui {

struct PageTab {
  const char* title = "";  // in English: it is translated
  std::string name{};      // of its widget
  bool chosen = false;
  Callback choose{};
  bool has_verdict = false;  // the mark of the checks follows its title
};

// The tabs wrap into two rows if needed. If `room` is too short for two rows, the font shrinks.
class TabBar {
 public:
  TabBar(PanelContext& c, std::vector<PageTab> all, const scene::Box& room);

  float height() const;
  // The cross clears `pane_open`. `aside` stands before the cross, if it has room there.
  void draw(const scene::Box& box, bool& pane_open, const Piece* aside = nullptr) const;

 private:
  // The widest gap with which the tabs fit into one row.
  float gap_for(const std::vector<PageTab>& row) const;

  PanelContext& c_;
  float width_;
  float size_;  // font size
  std::vector<std::vector<PageTab>> rows_;
};

}  // namespace ui
