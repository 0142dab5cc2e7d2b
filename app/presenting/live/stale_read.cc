#include "app/presenting/live/stale_read.h"

#include <string>

#include "app/presenting/for_class/content_parts.h"
#include "app/simulation/session/history_known.h"

namespace presenting {

words::Phrase StaleRead::sentence() const {
  const std::string missed = if_short(write->request.key + "=" + write->request.value);
  if (missed.empty()) return {};
  return words::phrase("the write {1} was done before this read began, but {2} answered without it",
                       missed, read->answered);
}

std::optional<StaleRead> newest_stale_read(const Stage& stage) {
  const sim::ClusterView& view = stage.view();
  const session::HistoryKnown* history = stage.marks().history;
  if (history == nullptr || stage.covers().any()) return std::nullopt;
  for (const check::Unexplained& one : history->unexplained) {
    if (one.request != view.requests.size() || one.newer == 0 ||
        !one.holds_at(view.position.events))
      continue;
    const StaleRead found{&view.requests[one.newer - 1], &view.requests.back()};
    if (found.write->request.operation == sim::Operation::kPut &&
        found.read->request.operation == sim::Operation::kGet)
      return found;
  }
  return std::nullopt;
}

}  // namespace presenting
