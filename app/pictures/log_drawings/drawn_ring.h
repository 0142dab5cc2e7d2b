// The nodes of a drawing on a ring, with the votes that one of them would get.
#pragma once

#include <optional>
#include <vector>

#include "app/checking/drawn/fates.h"
#include "app/pictures/scene/glyphs.h"

namespace log_drawings {

// `ballots` has one for each node, or is empty while they are hidden. Returns the box of each node.
std::vector<scene::Box> draw_drawn_ring(const scene::Pen& pen, const scene::Box& box,
                                        const drawn::Drawing& drawing,
                                        const std::vector<drawn::Ballot>& ballots,
                                        std::optional<std::size_t> selected);

}  // namespace log_drawings
