// One frame of the window as a reader sees it. Widgets are found by their texts, never by name.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "tests/ui/harness.h"
#include "tests/ui/tutorials/page.h"

namespace tutorial {

class Screen {
 public:
  // Draws a frame. While a dialog is open, only its texts count. The lecturer's preview never
  // counts, or else a page could be one press short.
  explicit Screen(ui::Harness& window);

  std::set<std::string> panes_with(const Phrase& phrase) const;
  // Fails unless exactly one enabled widget has the label, or `beside` chooses one.
  Result<ImVec2> button(const Phrase& label, const Phrase& beside) const;
  // Returns the nearest text field.
  Result<ImVec2> field(const Phrase& beside) const;
  // All texts, with a line for each pane.
  std::string listing() const;

 private:
  using Text = ui::Fonts::Drawn;

  // Returns the texts in which the phrase begins. It may go on in the next ones, as a wrapped
  // sentence does.
  std::vector<Text> find(const Phrase& phrase) const;
  bool begins_at(const Phrase& phrase, std::size_t text, std::size_t letter) const;

  std::vector<Text> texts_;
  std::vector<ui::WidgetRegistry::Place> widgets_;  // the enabled ones
};

}  // namespace tutorial
