#include "app/front_ends/web/start_page.h"

#include "app/front_ends/pages/free_play.h"

namespace web {

Result<std::unique_ptr<pages::Live>> begin_start_page(const scene::TextMeasure& measure,
                                                      const progress::Memory& memory) {
  RAFT_TRY_ASSIGN(std::unique_ptr<pages::Live> play, pages::FreePlay::begin(measure, memory));
  return play;
}

}  // namespace web
