#include "app/teaching/lesson/typed.h"

namespace lesson {

std::optional<std::string> Typed::line() {
  if (!ended_) return std::nullopt;
  std::string out;
  for (char c = 0; in_->get(c);) {
    if (c == '\n') return out;
    if (out.size() == kMostTypedBytes) {
      ended_ = Error{Code::kInvalidArgument, "a line of the input has more than " +
                                                 std::to_string(kMostTypedBytes >> 20) +
                                                 " MiB, the limit for a command"};
      return std::nullopt;
    }
    out += c;
  }
  if (out.empty()) return std::nullopt;
  return out;
}

}  // namespace lesson
