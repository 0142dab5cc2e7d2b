#include "app/checking/drawn/larger_cluster.h"

#include <algorithm>

#include "app/checking/drawn/edit.h"
#include "app/checking/drawn/open_terms.h"
#include "app/simulation/cluster/config.h"

namespace drawn {
namespace {

std::size_t most_up_to_date(const Drawing& drawing) {
  const auto behind = [](const Node& a, const Node& b) { return rank_of(a.log) < rank_of(b.log); };
  return static_cast<std::size_t>(std::max_element(drawing.begin(), drawing.end(), behind) -
                                  drawing.begin());
}

}  // namespace

std::optional<Drawing> larger_cluster(const Drawing& drawing) {
  if (!logs_fit_together(drawing)) return std::nullopt;
  const auto commits = [](const Node& node) { return node.commit.value != 0; };
  for (std::size_t size = drawing.size() + 1; size <= sim::kMaxNodes; ++size) {
    Drawing larger = with_nodes(drawing, size);
    if (surely_occurs(larger)) return larger;
    // A committed entry needs copies, and not only votes.
    if (std::none_of(drawing.begin(), drawing.end(), commits)) continue;
    for (std::size_t place = drawing.size(); place < size; ++place)
      larger[place].log = drawing[most_up_to_date(drawing)].log;
    larger = with_lowest_terms(std::move(larger));
    if (surely_occurs(larger)) return larger;
  }
  return std::nullopt;
}

words::Phrase larger_cluster_words(const Drawing& drawing, const Drawing& larger) {
  using words::phrase;
  Places added;
  for (std::size_t place = drawing.size(); place < larger.size(); ++place) added.push_back(place);
  const words::Phrase log = larger.back().log.empty()
                                ? phrase("an empty log")
                                : phrase("the log of {1}", id_of(most_up_to_date(drawing)));
  const bool open = drawing == all_terms_open(drawing);
  return phrase(
      "{1} cannot occur as a whole cluster, but they can as part of a larger one: add {2} with "
      "{3}. "
      "Here is why the drawn nodes are not enough.",
      open ? phrase("These logs") : phrase("In the given terms, these logs"), listed(added), log);
}

}  // namespace drawn
