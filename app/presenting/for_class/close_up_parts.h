// The parts of CloseUps::show(). Their texts name the nodes as the content does.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/pictures/class_picture/exhibit.h"
#include "app/presenting/stage.h"

namespace explain {
class NodeDatabase;
}
namespace step {
class Delivery;
}  // namespace step

namespace presenting {

struct CloseUp {
  picture::Exhibit exhibit;
  picture::Words words;
};

// --- node_inside.cc
struct NodeSources {
  const Stage& stage;
  const picture::Content& content;
  const sim::NodeView& node;
  explain::NodeDatabase* database = nullptr;  // null in a trace
  // Of a node that is down. Both are null if they are not known.
  const sim::Fact* crash = nullptr;
  const sim::NodeView* before_crash = nullptr;
};
CloseUp node_close_up(const NodeSources& from);

// --- node_inside_words.cc
picture::Words inside_words(const NodeSources& from, const picture::NodeCloseUp& inside);

// --- message_inside.cc
struct MessageSources {
  const Stage& stage;
  const picture::Content& content;
  const session::Session* session = nullptr;  // null in a trace
  std::uint64_t id = 0;
  const sim::Fact* end = nullptr;          // its arrival or loss; null while it is in flight
  const sim::Cluster* before = nullptr;    // the last state that has it in flight; null: not known
  const sim::Cluster* recalled = nullptr;  // if set, the two nodes are shown as they are here
};
// Returns nullopt if the message or one of its nodes is not known.
std::optional<CloseUp> message_close_up(MessageSources from);

// --- message_verdict.cc
struct VerdictSetting {
  bool done = false;  // the receiver has acted already
  bool names_mistakes = true;
  std::vector<std::string> names{};  // of n1, n2 and so on
};
// Sets the checks and the comparison, marks what decides, and returns the headline.
// REQUIRES: the message has reached its receiver in the delivery.
std::string add_verdict(step::Delivery& delivery, const VerdictSetting& setting,
                        picture::MessageCloseUp& out);

// --- close_ups.cc
// The log has the commands around these entries, and around both ends of each log.
std::optional<picture::Log> log_around(const sim::ClusterView& view, const sim::NodeView& node,
                                       std::vector<std::uint64_t> entries);

}  // namespace presenting
