// Lines of code with their values: those of the built-in core, of an own core, and of a trace.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "app/explaining/step/own_lines.h"
#include "app/front_ends/window/widgets/column.h"

namespace ui {

scene::Style code_style(scene::Color color);
// `name` begins the names of its widgets. `opened` has the open folds and functions.
void draw_code(Column& page, const std::vector<step::ListedLine>& lines, const std::string& name,
               std::set<std::string>& opened);
// Opens the fold if it is closed, and closes it otherwise.
void toggle_fold(std::set<std::string>& opened, const std::string& fold);

}  // namespace ui
