// Turns the class picture of a moment into the close-up of a node or of a message. The result
// depends only on the run and its moment, so it is the same after a jump in time.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "app/pictures/signs/content.h"

namespace session {
class Session;
}
namespace sim {
struct ClusterView;
}

namespace presenting {

class Stage;

// At most one of `node` and `message` is set.
struct CloseUpOf {
  raft::NodeId node{};
  std::uint64_t message = 0;  // it may have arrived, or be lost
  bool recalled = false;      // the two nodes are shown as the message has found them
  explicit operator bool() const { return node != raft::kNoNode || message != 0; }
  bool operator==(const CloseUpOf&) const = default;
};

// Returns the link's oldest message in flight, heartbeats and their replies last. 0: it has none.
std::uint64_t oldest_message_on(const sim::ClusterView& view, raft::NodeId from, raft::NodeId to);

// Keep one between frames: it works on copies of the run only once for each moment.
class CloseUps {
 public:
  // Gives `content` its exhibit, and returns the close-up's own headline and sentence. A script may
  // use others. It hides what the stage's covers hide, and a covered forecast hides the verdict.
  // Returns nullopt and changes nothing if the run has no such node or message.
  // `session` is null for a trace. REQUIRES: `content` is content_of() this stage.
  std::optional<picture::Words> show(const Stage& stage, const session::Session* session,
                                     const CloseUpOf& what, picture::Content& content);

 private:
  struct Kept;
  std::shared_ptr<Kept> kept_;
};

}  // namespace presenting
