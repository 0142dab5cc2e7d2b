#include "app/addons/own_raft/explaining/own_calls.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "app/addons/own_raft/explaining/debugger_way.h"
#include "app/addons/own_raft/process/line_report.h"
#include "app/simulation/own_core/call_watch.h"
#include "app/support/words/tr.h"
#include "raft/node_name.h"

namespace step {
namespace {

int weight_of_call(const own::Step* call) {
  const std::string_view kind = own::kind_of_call(*call);
  if (!call->failure.empty()) return 5;
  if (kind == "step") return 4;
  if (kind == "tick") return 2;
  if (kind == "apply_change" || kind == "compact") return 1;
  return kind == "advance" ? 0 : 3;
}

// The nodes boot before anything else is called, each with `start`.
Calls calls_at_boot(const own::Program& program) {
  Calls calls;
  for (const own::Step& call : program.steps()) {
    if (call.before != nullptr) continue;
    if (!calls.empty() && call.node <= calls.back()->node) break;
    calls.push_back(&call);
  }
  return calls;
}

}  // namespace

Result<Calls> CallFinder::latest(const session::Session& session, raft::NodeId node) {
  constexpr std::size_t kMostRemembered = 100'000;
  const auto& program = session.cluster().config().program;
  if (program == nullptr) return Calls{};
  const std::uint64_t event = session.position().events;
  if (active_branch(session) != branch_ || by_event_.size() > kMostRemembered) by_event_.clear();
  branch_ = active_branch(session);
  if (event == 0) by_event_[0] = calls_at_boot(*program);
  if (!by_event_.contains(event)) {
    // A step back is likely, so remember some events before this one, too.
    constexpr std::uint64_t kEarlier = 200;
    const sim::Cluster* const kept = session.checkpoint(event - 1);
    std::uint64_t from = event - 1;
    if (kept != nullptr && !by_event_.contains(from))
      from -= std::min(kEarlier, from - kept->position().events);
    RAFT_TRY(rerun_.go_to(session, from));
    own::CallWatch watch;
    while (from < event) {
      if (!play_next(session, rerun_.cluster())) {
        return Error{Code::kCorruption,
                     words::tr("the run cannot be played again up to event {1}", event)};
      }
      by_event_[++from] = watch.take();
    }
  }
  Calls calls = by_event_[event];
  std::erase_if(calls, [node](const own::Step* call) {
    return call->not_repeated || (node != raft::kNoNode && call->node != node);
  });
  return calls;
}

const own::Step& main_call(const Calls& calls) {
  const auto lighter = [](const own::Step* a, const own::Step* b) {
    return weight_of_call(a) < weight_of_call(b);
  };
  return **std::max_element(calls.rbegin(), calls.rend(), lighter);
}

Result<std::vector<raft::NodeId>> nodes_called(const session::Session& session) {
  RAFT_TRY_ASSIGN(const Calls calls, CallFinder().latest(session, raft::kNoNode));
  std::vector<raft::NodeId> nodes;
  for (const own::Step* call : calls) {
    if (std::find(nodes.begin(), nodes.end(), call->node) == nodes.end())
      nodes.push_back(call->node);
  }
  return nodes;
}

Result<std::string> calls_until_latest(const session::Session& session, raft::NodeId node) {
  RAFT_TRY_ASSIGN(const Calls calls, CallFinder().latest(session, node));
  if (calls.empty() || node == raft::kNoNode) {
    return Error{Code::kNotFound, words::tr("event {1} makes no call to the program of {2}",
                                            session.position().events, raft::node_name(node))};
  }
  const own::Step& last = main_call(calls);
  Calls earlier;
  for (const own::Step* call = last.before; call != nullptr; call = call->before)
    earlier.push_back(call);
  std::string text;
  for (auto call = earlier.rbegin(); call != earlier.rend(); ++call) text += (*call)->call + "\n";
  return text + own::call_with(last.call, "stop") + "\n";
}

}  // namespace step
