// How commands and predicates name messages: by a type and a link, as in `append n1->*`.
#pragma once

#include <string_view>

#include "app/simulation/cluster/command.h"
#include "app/support/words/phrase.h"

namespace sim {

inline constexpr std::string_view kMessageTypes[] = {"append",
                                                     "append-reply",
                                                     "vote",
                                                     "vote-reply",
                                                     "pre-vote",
                                                     "pre-vote-reply",
                                                     "heartbeat",
                                                     "heartbeat-reply",
                                                     "snapshot",
                                                     "snapshot-chunk",
                                                     "snapshot-chunk-reply",
                                                     "timeout-now",
                                                     "read-index",
                                                     "read-index-reply",
                                                     "transfer",
                                                     "request",
                                                     "reply"};

struct MessagePattern {
  std::string_view type;
  Endpoint from, to;  // an empty one is `*`: any node, or any client of a request or reply

  // The cluster sends a snapshot in chunks, while a trace or a search has it in one message. So
  // `snapshot` and `snapshot-chunk` both match either form.
  bool matches(std::string_view its_type, Endpoint its_from, Endpoint its_to) const;
  // Says why no message can ever match. Empty if one can.
  words::Phrase why_impossible() const;
};

}  // namespace sim
