#include "app/addons/own_raft/process/excuse.h"

#include <nlohmann/json.hpp>

namespace own {

std::string first_excuse(const Program& program) {
  for (const Step& step : program.steps()) {
    if (step.answer.find("\"excuse\"") == std::string::npos) continue;
    const nlohmann::json whole = nlohmann::json::parse(step.answer, nullptr, false);
    const auto excuse = whole.find("excuse");
    if (excuse != whole.end() && excuse->is_string()) return excuse->get<std::string>();
  }
  return {};
}

}  // namespace own
