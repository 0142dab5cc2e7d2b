// A regular expression in RE2's syntax (github.com/google/re2/wiki/Syntax) with named groups. A
// search takes linear time in the text, whatever the pattern is.
//
// It accepts more than RE2: a group may be named as (?<name>…), a name may appear more than once, a
// backslash may precede any non-ASCII character, and an invalid UTF-8 byte counts as one character.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/result.h"

namespace re2 {
class RE2;
}

namespace check {

class Pattern {
 public:
  // The text captured for each of names(). nullopt means that the group took no part in the match.
  using Caught = std::vector<std::optional<std::string_view>>;

  // Errors: kInvalidArgument.
  static Result<Pattern> compile(std::string_view text);

  const std::vector<std::string>& names() const { return names_; }
  // Returns the first match, or nullopt. REQUIRES: the pattern was made by compile().
  std::optional<Caught> find(std::string_view text) const;

 private:
  std::optional<Caught> find_in_utf8(std::string_view text) const;

  std::shared_ptr<const re2::RE2> engine_;
  std::vector<std::string> names_;
  std::vector<std::size_t> name_of_group_;  // positions in names_
};

}  // namespace check
