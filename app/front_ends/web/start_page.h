// Only the whole program runs the start page. The lessons' program links without_start_page.cc
// instead, which keeps free play out of it.
#pragma once

#include <memory>

#include "app/front_ends/pages/live.h"
#include "app/teaching/progress/memory.h"

namespace web {

// `measure` and `memory` must outlive the result.
Result<std::unique_ptr<pages::Live>> begin_start_page(const scene::TextMeasure& measure,
                                                      const progress::Memory& memory);

}  // namespace web
