// What the two servers of a message knew, as far as a trace says.
#pragma once

#include <optional>
#include <string>

#include "app/simulation/cluster/view.h"

namespace explain {

struct Knowledge {
  sim::NodeView node;  // without its log
  std::optional<raft::Term> last_term;
};

struct MessageKnowledge {
  std::string source;  // the line of code that sent the message; may be empty
  Knowledge sender;    // when it sent the message
  // Just before the message arrived. If it has not arrived, when it was sent.
  Knowledge receiver;
  bool arrived = false;
};

}  // namespace explain
