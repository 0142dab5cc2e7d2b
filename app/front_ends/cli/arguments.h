// Splits the words after a command into options and other arguments, using the table in options.h.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/front_ends/cli/options.h"
#include "raft/mistakes.h"
#include "raft/result.h"

namespace cli {

struct PixelSize {
  int width = 0;
  int height = 0;
};

class Arguments {
 public:
  // Errors: kInvalidArgument. The message names the wrong word and says what is expected.
  static Result<Arguments> parse(const CommandSpec& command, const std::vector<std::string>& words);

  bool wants_help() const { return help_; }
  bool has(std::string_view option) const { return options_.count(std::string(option)) != 0; }
  std::optional<std::string> value(std::string_view option) const;
  const std::vector<std::string>& rest() const { return rest_; }

  // These parse an option's value. Errors: kInvalidArgument, naming the option and the value.
  using Number = std::optional<std::uint64_t>;
  Result<Number> number(const std::string& option) const;
  // `unit`, such as " ticks", is printed after the range in the error message.
  Result<Number> number(const std::string& option, std::uint64_t least, std::uint64_t most,
                        const std::string& unit) const;
  // Returns "" if the option is not given. `kind` is "file" or "folder".
  Result<std::string> path(const std::string& option, const std::string& kind) const;
  Result<std::optional<raft::Mistake>> mistake() const;
  // Reads --seeds A..B. It is an error if the option is missing.
  Result<std::pair<std::uint64_t, std::uint64_t>> seeds() const;
  // Reads --shard I/N, which defaults to 1/1.
  Result<std::pair<std::uint64_t, std::uint64_t>> shard() const;
  Result<std::string> language(const std::string& usual) const;
  // Reads --size WxH, which defaults to `usual`. W and H must be between 1 and `most`.
  Result<PixelSize> size(PixelSize usual, std::uint64_t most, const std::string& example) const;
  // Reads --at. Without it, the target is the end of the run. If the first argument is a link, the
  // link's own position is the default instead.
  Result<session::Target> target() const;

 private:
  std::map<std::string, std::string> options_;
  std::vector<std::string> rest_;
  bool help_ = false;
};

// Parses two numbers with `between` in the middle, such as "3..7".
std::optional<std::pair<std::uint64_t, std::uint64_t>> number_pair(std::string_view text,
                                                                   std::string_view between);

// If a handler returns usage_error(), the exit code is Exit::kUsage. For file_error() it is
// Exit::kFile.
inline Error usage_error(std::string message) {
  return {Code::kInvalidArgument, std::move(message)};
}
inline Error file_error(std::string message) { return {Code::kIo, std::move(message)}; }

// These two turn any error into a usage error or a file error, with `prefix` before its message.
template <class T>
Result<T> or_usage_error(Result<T> result, const std::string& prefix = "") {
  if (result) return result;
  return usage_error(prefix + result.error().message);
}
template <class T>
Result<T> or_file_error(Result<T> result, const std::string& prefix = "") {
  if (result) return result;
  return file_error(prefix + result.error().message);
}

Error bad_value(std::string_view option, std::string_view expects, const std::string& value);

}  // namespace cli
