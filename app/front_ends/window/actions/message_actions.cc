#include "app/front_ends/window/actions/message_actions.h"

#include <algorithm>

#include "app/pictures/scene/ring.h"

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

const sim::MessageView* chosen_message(const scene::Target& chosen, const sim::ClusterView& view) {
  if (chosen.kind != scene::Target::Kind::kMessage) return nullptr;
  const auto found =
      std::find_if(view.messages.begin(), view.messages.end(),
                   [&](const sim::MessageView& message) { return message.id == chosen.message; });
  return found == view.messages.end() ? nullptr : &*found;
}

scene::Target message_after(const sim::ClusterView& view, const scene::Target& chosen, int by) {
  const auto order = scene::in_order_of_arrival(view);
  if (order.empty()) return {};
  const auto found = std::find_if(order.begin(), order.end(), [&](const auto* message) {
    return chosen.kind == scene::Target::Kind::kMessage && message->id == chosen.message;
  });
  const int last = static_cast<int>(order.size()) - 1;
  const int at = found == order.end()
                     ? (by < 0 ? last : 0)
                     : std::clamp(static_cast<int>(found - order.begin()) + by, 0, last);
  scene::Target target;
  target.kind = scene::Target::Kind::kMessage;
  target.message = order[static_cast<std::size_t>(at)]->id;
  return target;
}

}  // namespace ui
