// The words behind a command, sorted into options and the rest by the table of options.h.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/front_ends/cli/options.h"
#include "raft/mistakes.h"
#include "raft/result.h"

namespace cli {

class Arguments {
 public:
  // Errors: kInvalidArgument, a sentence that names the word at fault and what would be right.
  static Result<Arguments> parse(const CommandSpec& command, const std::vector<std::string>& words);

  bool wants_help() const { return help_; }
  bool has(std::string_view option) const { return options_.count(std::string(option)) != 0; }
  // The option's value; nullopt: it was not given.
  std::optional<std::string> value(std::string_view option) const;
  const std::vector<std::string>& rest() const { return rest_; }

  // Values with a meaning. Errors: kInvalidArgument, naming option and value.
  Result<std::optional<std::uint64_t>> number(std::string_view option) const;
  Result<std::optional<raft::Mistake>> mistake() const;  // of --mistake
  // Of --at; without it the moment of a link, and the end of a file.
  Result<session::Target> target() const;

 private:
  std::map<std::string, std::string> options_;
  std::vector<std::string> rest_;
  bool help_ = false;
};

struct PixelSize {
  int width = 0;
  int height = 0;
};

// Reads "WxH". Returns nullopt unless both numbers are between 1 and `most`.
std::optional<PixelSize> to_pixel_size(std::string_view text, std::uint64_t most);

// Returns an error with the code kInvalidArgument.
Error usage_error(std::string message);

// kInvalidArgument: "OPTION expects EXPECTS, found 'VALUE'".
Error bad_value(std::string_view option, std::string_view expects, const std::string& value);

}  // namespace cli
