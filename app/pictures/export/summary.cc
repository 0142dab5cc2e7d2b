#include "app/pictures/export/summary.h"

#include "app/pictures/scene/leadership.h"

namespace exporter {

std::string summary_of(const sim::ClusterView& view) {
  const std::string leader =
      view.leader == raft::kNoNode ? "no leader" : "leader " + scene::leader_words(view).english();
  return "term " + std::to_string(view.term.value) + " · " + leader + " · commit " +
         std::to_string(view.commit.value);
}

}  // namespace exporter
