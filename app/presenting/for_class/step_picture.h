// The class picture as the stage of Step. It marks the node and the message of one event.
#pragma once

#include <cstdint>

#include "app/pictures/class_picture/picture.h"
#include "app/presenting/stage.h"

namespace why {
struct Answer;
}

namespace presenting {

// A message that the stage should mark. It may have arrived already.
struct MarkedMessage {
  std::uint64_t id = 0;  // 0: none
  raft::NodeId from{}, to{};
};

// Returns the message between nodes that the latest event has delivered.
MarkedMessage message_of_step(const Stage& stage);
// Returns the newest message between nodes that the answer rests on.
MarkedMessage message_of_answer(const Stage& stage, const why::Answer& answer);

// Only the marked message and those of the latest event get a word. `node` is highlighted.
// REQUIRES: the run has not moved since Stage::show().
picture::Content step_content(const Stage& stage, raft::NodeId node, const MarkedMessage& marked);
picture::Marks draw_step_picture(const scene::Pen& pen, const scene::Box& box,
                                 const picture::Content& content);

// Returns the entries that the latest event has appended, committed or refused. `first` is 0 if
// there are none.
picture::Highlight entries_of_step(const Stage& stage);

}  // namespace presenting
