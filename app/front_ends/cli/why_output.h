// The parts of the output that all questions of `raftarium why` share.
#pragma once

#include <string>
#include <vector>

#include "app/explaining/why/way_on.h"
#include "app/support/characters/json_writer.h"

namespace cli {

// `text` is the answer in whole sentences.
json::Object why_answer_json(const std::string& question, const std::string& text,
                             const why::Answer& answer, const why::WayOn& way);
// Each of these prints nothing if its list is empty.
void print_chain(const why::Chain& chain);
void print_causes(const std::string& title, const std::vector<why::Cause>& causes);

}  // namespace cli
