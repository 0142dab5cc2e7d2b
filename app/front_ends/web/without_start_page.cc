#include "app/front_ends/web/start_page.h"

namespace web {

Result<std::unique_ptr<pages::Live>> begin_start_page(const scene::TextMeasure& /*measure*/,
                                                      const progress::Memory& /*memory*/) {
  return Error{Code::kUnavailable, "this page has no lesson or puzzle; open index.html instead"};
}

}  // namespace web
