// Impress puts a gap between Chinese and other letters, and a deck cannot turn that off. A
// paragraph is laid out word by word, which does not see these gaps, so it is measured once more
// here.
#pragma once

#include "app/pictures/scene/parts.h"

namespace exporter::pptx {

// Makes the letters smaller if the gaps would need a line that the box has no room for.
scene::Prose fitted_with_gaps(scene::Prose prose);

}  // namespace exporter::pptx
