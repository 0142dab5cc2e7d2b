#include "app/explaining/script/run.h"

namespace script {

std::size_t line_of_event(const std::vector<Line>& lines, std::uint64_t event) {
  for (std::size_t number = lines.size(); number > 0; --number) {
    const Line& line = lines[number - 1];
    if (line.to && line.from->events < event && line.from->events < line.to->events) return number;
  }
  return 0;
}

RAFTARIUM_COMPILE_HERE(Verdict);

}  // namespace script
