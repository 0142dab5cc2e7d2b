// Builds commands for the selected message, and moves the selection through the messages in flight.
#pragma once

#include <cstdint>

#include "app/pictures/scene/target.h"
#include "app/simulation/cluster/command.h"
#include "app/simulation/cluster/view.h"

namespace ui {

// --- Commands for the action table.
sim::MessageSelector only(const sim::MessageView& message);
template <class Command>
sim::Command to_message(const sim::MessageView& message, const sim::ClusterView&) {
  return Command{only(message)};
}
sim::Command delay(const sim::MessageView& message, const sim::ClusterView& view);
sim::Command hold_or_release(const sim::MessageView& message, const sim::ClusterView& view);

// Returns null if the message is no longer in flight.
const sim::MessageView* find_message(const sim::ClusterView& view, std::uint64_t id);
// Returns null if no message is selected, or if it is no longer in flight.
const sim::MessageView* chosen_message(const scene::Target& chosen, const sim::ClusterView& view);
// Returns the message `by` places after the selected one, in order of arrival. Without a selection,
// returns the first message, or the last if `by` is negative. Returns an empty target if no message
// is in flight.
scene::Target message_after(const sim::ClusterView& view, const scene::Target& chosen, int by);

}  // namespace ui
