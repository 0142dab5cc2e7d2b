// What can be done to the chosen message, as commands, and walking through what is on its way.
#pragma once

#include <string>

#include "app/front_ends/window/actions/actions.h"
#include "app/pictures/scene/target.h"
#include "app/simulation/cluster/command.h"
#include "app/simulation/cluster/view.h"

namespace ui {

// Null: it is none on a message.
const OnMessage* on_message(Action action);

// --- Commands of the table of actions.
sim::MessageSelector only(const sim::MessageView& message);
template <class Command>
sim::Command to_message(const sim::MessageView& message, const sim::ClusterView&) {
  return Command{only(message)};
}
sim::Command delay(const sim::MessageView& message, const sim::ClusterView& view);
sim::Command hold_or_release(const sim::MessageView& message, const sim::ClusterView& view);

// Null: none is chosen, or it is not on its way any more.
const sim::MessageView* chosen_message(const scene::Target& chosen, const sim::ClusterView& view);
// The message so many places behind the chosen one in the order of arrival, the first if none is
// chosen; nothing if none is on its way.
scene::Target message_after(const sim::ClusterView& view, const scene::Target& chosen, int by);

}  // namespace ui
