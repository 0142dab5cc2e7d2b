// Runs the suite of `core check` for the window, and brings its verdicts and runs back.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/addons/own_raft/core_check/suite.h"
#include "app/simulation/session/child.h"

namespace ui {

// Rows are named, because their places depend on the course.
struct CheckOrder {
  std::string command{};
  std::optional<core_check::Course> course{};  // none: the job asks the core
  std::vector<std::string> first{}, skipped{};
};

struct CheckNews {
  enum class Kind : std::uint8_t { kCourse, kProgress, kVerdict };
  Kind kind = Kind::kProgress;
  core_check::Course course{};
  std::size_t place = 0;
  std::uint64_t cases = 0;  // tried so far in this row
  // A phrase cannot leave its process, so the verdict comes in each words::Language. The rows lack
  // what is known without a check: the name, part, title and kind.
  std::array<core_check::Row, 2> row{};
  std::string recording{};  // empty if there is no run, or if only the verdict has changed
};

// Each message of the child is one piece of news.
Result<session::Child> start_check_job(CheckOrder order);
CheckNews read_check_news(std::string message);
// Does the same work in this process, for a browser.
Status do_check_job(const CheckOrder& order, const session::Parent& parent);

}  // namespace ui
