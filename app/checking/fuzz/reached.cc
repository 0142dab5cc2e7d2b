#include "app/checking/fuzz/reached.h"

#include "app/simulation/scenario/parser.h"

namespace fuzz {

std::string counted_name(raft::Rule rule) {
  return "core " + std::to_string(static_cast<int>(rule));
}
std::string counted_name(kv::Rule rule) {
  return "server " + std::to_string(static_cast<int>(rule));
}

Reached ReachCounter::reached(const session::Session& session) const {
  Reached out;
  for (const auto& [rule, count] : core_) out[counted_name(rule)] = count;
  for (const auto& [rule, count] : server_) out[counted_name(rule)] = count;
  const auto usual = sim::option_values({}, raft::kNoNode);
  const auto at_boot = sim::option_values(session.recording().config, raft::kNoNode);
  for (std::size_t i = 0; i < usual.size(); ++i) {
    if (at_boot[i].value != usual[i].value) ++out["option " + usual[i].key];
  }
  for (const session::RecordedCommand& recorded : session.commands()) {
    const std::string& line = recorded.line;
    ++out["command " + line.substr(0, line.find(' '))];
    const Result<sim::Command> command = scenario::parse_command(line);
    const auto* set = command ? std::get_if<sim::SetOption>(&*command) : nullptr;
    if (set != nullptr) ++out["option " + set->key];
  }
  return out;
}

std::string why_out_of_reach(std::string_view name) {
  const std::string mistake = "it needs a mistake, and Raft assumes that nodes follow its rules";
  const std::pair<std::string, std::string> reasons[] = {
      {"command mistake", mistake},
  };
  for (const auto& [what, why] : reasons) {
    if (what == name) return why;
  }
  return {};
}

}  // namespace fuzz
