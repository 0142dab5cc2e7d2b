// The parts of the tab Result and of the folds below the editor that need coordinates.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/explaining/script/trials.h"
#include "app/front_ends/window/widgets/column.h"

namespace ui::result_marks {

// If the title begins with `start`, and that ends with the word `wrong`, the word is drawn in red.
void draw_title(Column& page, const std::string& title, const std::string& start = "",
                const std::string& wrong = "");
// The style of the sentences below a title.
scene::Style lead_style(const Column& page);

// Draws a tile for each seed, and frames that of `shown`. The tile of seed 0 stays empty. Returns
// the seed that was clicked, or 0.
std::uint64_t draw_seed_tiles(Column& page, const std::vector<script::Trial>& seeds,
                              std::uint64_t shown);

}  // namespace ui::result_marks
