#include "app/addons/own_raft/core_check/course_of.h"

namespace core_check {

Course course_of(const std::string& command, const own::Patience& patience) {
  constexpr const char* kStart =
      R"({"call":"start","protocol":1,"id":1,"voters":[1,2,3],"election_tick":10,)"
      R"("heartbeat_tick":1,"seed":1,"hard_state":{"term":0,"vote":0,"commit":0},"applied":0,)"
      R"("entries":[],"course":true})";
  const auto parts = own::split_command(command);
  if (!parts) return Course::kTinyKv;
  Result<own::Process> process = own::Process::start(*parts);
  if (!process) return Course::kTinyKv;
  std::string answer = process->ask(kStart, patience).line;
  std::erase(answer, ' ');
  return answer.find(R"("course":"6.5840")") == std::string::npos ? Course::kTinyKv : Course::kMit;
}

}  // namespace core_check
