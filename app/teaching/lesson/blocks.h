// Reads the fenced blocks that have a special meaning in a lesson.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/teaching/lesson/front_matter.h"
#include "app/teaching/lesson/lesson.h"

namespace lesson {

// True if `word`, the first word after a fence, names a special block such as `raft` or `goal`.
bool is_special(std::string_view word);
// Detects a mistyped name of a special block, such as `raft;` or `{raft}`, and returns the name
// that was probably meant ("raft"). Returns an empty string if `info` is not such a typo.
std::string_view likely_meant(std::string_view info);

// Each reads one fenced block, and appends its mistakes to `complaints`.
Goal read_goal(const Block& block, const std::string& file, std::vector<Complaint>& complaints);
Predict read_predict(const Block& block, const std::string& file,
                     std::vector<Complaint>& complaints);
Focus read_focus(const Block& block, std::vector<Complaint>& complaints);
Cover read_cover(const Block& block, std::vector<Complaint>& complaints);
Hint read_hint(const Block& block, const std::string& file, std::vector<Complaint>& complaints);
Opening read_opening(const Block& block, const std::string& file,
                     std::vector<Complaint>& complaints);
WayIn read_way_in(const Block& block, const std::string& file, std::vector<Complaint>& complaints);

// Prints the item as it is written in a `cover` block: "vote n2", "checks".
std::string print(const CoverItem& item);

}  // namespace lesson
