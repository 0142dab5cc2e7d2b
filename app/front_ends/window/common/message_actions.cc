#include "app/front_ends/window/common/message_actions.h"

#include <algorithm>

#include "app/pictures/scene/target.h"
#include "app/simulation/analysis/messages.h"

namespace ui {

sim::MessageSelector only(const sim::MessageView& message) {
  sim::MessageSelector selector;
  selector.id = message.id;
  return selector;
}

sim::Command delay(const sim::MessageView& message, const sim::ClusterView&) {
  return sim::DelayBy{only(message), sim::ticks(5)};
}

sim::Command hold_or_release(const sim::MessageView& message, const sim::ClusterView& view) {
  const bool held = std::any_of(view.links.begin(), view.links.end(), [&](const auto& link) {
    return link.held && link.from == message.from && link.to == message.to;
  });
  if (held || (!message.due && !message.unwritten)) return sim::Release{message.from, message.to};
  return sim::Hold{message.from, message.to};
}

const sim::MessageView* find_message(const sim::ClusterView& view, std::uint64_t id) {
  for (const sim::MessageView& message : view.messages) {
    if (message.id == id) return &message;
  }
  return nullptr;
}

const sim::MessageView* chosen_message(const scene::Target& chosen, const sim::ClusterView& view) {
  return chosen.kind == scene::Target::Kind::kMessage ? find_message(view, chosen.message)
                                                      : nullptr;
}

scene::Target message_after(const sim::ClusterView& view, const scene::Target& chosen, int by) {
  const auto order = analysis::in_order_of_arrival(view);
  if (order.empty()) return {};
  const auto found = std::find(order.begin(), order.end(), chosen_message(chosen, view));
  const int last = static_cast<int>(order.size()) - 1;
  const int at = found == order.end()
                     ? (by < 0 ? last : 0)
                     : std::clamp(static_cast<int>(found - order.begin()) + by, 0, last);
  return scene::Target::of_message(order[static_cast<std::size_t>(at)]->id);
}

}  // namespace ui
