#include "app/explaining/explain/timer_words.h"

#include "app/explaining/explain/request_situation.h"
#include "app/simulation/analysis/clients.h"

namespace explain {

using words::phrase;

words::Phrase timer_words(const sim::ClusterView& view, const analysis::AwaitedTimer& timer) {
  using enum analysis::AwaitedTimer::Kind;
  const raft::NodeId node = timer.owner.node;
  if (timer.kind == kElection) return phrase("{1} times out", node);
  if (timer.kind == kHeartbeat && view.config.program == nullptr)
    return phrase("{1}'s heartbeat", node);
  if (timer.kind == kLeaderCheck) return phrase("{1}'s timer", node);
  if (timer.kind == kDisk) return phrase("{1}'s disk is done", node);
  if (timer.kind == kApply) return phrase("{1} applies", node);
  if (timer.kind != kClient) return {};
  const sim::RequestView& request = view.requests[timer.request - 1];
  return analysis::wait_of(view, request)->tries_again
             ? phrase("{1} tries {2}", client_in_headline(request), request.next)
             : phrase("{1} gives up", client_in_headline(request));
}

}  // namespace explain
