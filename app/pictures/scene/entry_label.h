// Makes a very short label for a log entry, such as "x=1", "no-op" or "+n6".
#pragma once

#include <string>

#include "app/pictures/scene/display_list.h"
#include "raft/message.h"

namespace scene {

// Long keys and values are cut. The caller shortens the label further if it does not fit.
std::string entry_label(const raft::Entry& entry);
// The same for a narrow card: a compaction does not say how far it goes.
std::string brief_entry_label(const raft::Entry& entry);
// Returns "x=1".
std::string value_label(const std::string& key, const std::string& value);

// Estimates the width of a label in the font of fixed width.
float label_width(const std::string& label, float size);
// Shortens a label to fit `room`. It cuts the key before it cuts the value, as in "c…=green".
std::string fitted_label(const TextMeasure& measure, const std::string& words, float room,
                         const Style& style);

}  // namespace scene
