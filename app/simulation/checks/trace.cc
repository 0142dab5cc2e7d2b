#include "app/simulation/checks/trace.h"

namespace check {

std::string place_of(const TraceRecord& record) {
  const std::string line = "line " + std::to_string(record.file_line);
  return record.file ? *record.file + " " + line : line;
}

}  // namespace check
