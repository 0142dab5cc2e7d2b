// What the ring view gets besides the cluster's state, and the functions that lay it out and draw
// it.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/pictures/desk_picture/ring.h"
#include "app/pictures/scene/answer_sign.h"

namespace scene {

// What the checks have against an answer that a client has heard.
struct Objection {
  AnswerSign sign = AnswerSign::kWarning;
  Color color;
  std::string words;
};

struct RingInput {
  Box stage;
  // The layout to use while nodes move to new places. If null, layout_ring() computes it.
  const RingLayout* layout = nullptr;
  bool small = false;  // use the sizes for a window narrower than 70 em
  Target selected, hovered;
  bool keyboard_focus = false;  // the selection was made with the keyboard
  bool show_heartbeat_replies = false;
  std::uint64_t request = 0;  // its client gets a line; 0: the one that has waited longest does
  bool skipping = false;      // idle time is skipped, so heartbeats are still arrows
  std::function<std::optional<Objection>(const sim::RequestView&)> objection;  // may be empty
  std::vector<NodeId> led;  // nodes that are down, and were the leaders of their terms
  bool inbox = false;       // messages wait beside their receivers instead of flying
  bool all_held = false;    // all links are held, so none gets a pause sign
  // How far each held message has flown towards the place where it waits, from 0 to 1.
  std::map<std::uint64_t, float> departed;
  std::vector<LostMessage> lost;
  // For each node, the fraction of a tick that has passed since its last tick. It lets the arcs of
  // the election timers move smoothly.
  std::map<NodeId, float> tick_share;
  bool labels = true;
  bool clients = false;           // a ring without cards shows the clients and what they hear
  bool jumps = false;             // reduced motion: messages and timers move in steps
  std::vector<NodeId> broken;     // the nodes involved in a violation
  std::vector<NodeId> differing;  // nodes that differ from another run
  NodeId differs_first;           // the node where the runs first differ
  // What a lesson points at. A link is its sender and its receiver.
  std::vector<NodeId> pointed_nodes;
  std::vector<std::pair<NodeId, NodeId>> pointed_links;
};

struct RingRoom {
  Box stage;
  bool small = false;
  Box headline{};         // at the top left; it must not follow the text, or the nodes would jump
  bool controls = false;  // in the upper corners
};
// Finds room for the clients, and for the largest nodes that fit beside them.
RingLayout layout_ring(const sim::ClusterView& view, const RingRoom& room);
// A ring without cards, with a row of clients below it.
RingLayout layout_phone_ring(const sim::ClusterView& view, Box stage, bool islands);

RingTexts build_ring(const sim::ClusterView& view, const RingInput& input, const Theme& theme,
                     DisplayList& list, std::vector<HitRegion>& hits);

}  // namespace scene
