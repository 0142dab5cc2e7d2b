// The pages of the manual that are built into the program, split into sections.
#pragma once

#include <string>
#include <vector>

#include "app/teaching/lesson/markdown.h"

namespace ui {

struct ManualSection {
  std::string title;
  std::vector<lesson::Block> blocks;
};
using ManualPage = std::vector<ManualSection>;

const std::vector<ManualPage>& manual_pages();

}  // namespace ui
