#include "app/simulation/analysis/request_state.h"

#include <algorithm>
#include <cstdint>
#include <optional>

#include "app/simulation/analysis/clients.h"
#include "app/simulation/analysis/messages.h"

namespace analysis {

bool is_attempt_lost(const ClusterView& view, const sim::RequestView& request) {
  if (request.outcome != sim::Outcome::kPending || request.backing_off ||
      request.passage == sim::Passage::kSent || request.passage == sim::Passage::kArrived)
    return false;
  // The network may have made a copy.
  const sim::Endpoint client{{}, request.client}, node{request.asked};
  return std::none_of(view.messages.begin(), view.messages.end(), [&](const sim::MessageView& one) {
    return (one.from == client && one.to == node) || (one.from == node && one.to == client);
  });
}

bool has_reply_coming(const ClusterView& view, const sim::RequestView& request) {
  return std::any_of(view.messages.begin(), view.messages.end(), [&](const sim::MessageView& one) {
    return one.to.client == request.client && one.from.node == request.asked &&
           one.sent > request.called && course_of(view, one) == Course::kArrives;
  });
}

float waited_share(const ClusterView& view, const sim::RequestView& request) {
  const std::optional<Wait> wait = wait_of(view, request);
  if (!wait || wait->until <= view.position.at) return 1;
  std::uint64_t whole = (request.backing_off ? sim::ticks(1) : view.config.client_timeout).millis;
  if (request.request.via != raft::kNoNode) whole = wait->until.millis - request.called.millis;
  const std::uint64_t left = wait->until.millis - view.position.at.millis;
  return 1 - static_cast<float>(left) / static_cast<float>(std::max(whole, left));
}

}  // namespace analysis
