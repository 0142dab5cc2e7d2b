// A regular expression in RE2's syntax (github.com/google/re2/wiki/Syntax) with named groups. A
// search takes time in proportion to the text, whatever the pattern is.
//
// Beyond RE2: a group may be named as (?<name>…), a name may stand more than once, a backslash may
// stand before any character outside ASCII, and a byte that is not UTF-8 counts as one character.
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
  // What each of names() has caught; nullopt: its group took no part in the match.
  using Caught = std::vector<std::optional<std::string_view>>;

  // Errors: kInvalidArgument.
  static Result<Pattern> compile(std::string_view text);

  const std::vector<std::string>& names() const { return names_; }
  // The first match; nullopt: there is none. REQUIRES: made by compile().
  std::optional<Caught> find(std::string_view text) const;

 private:
  std::optional<Caught> find_in_utf8(std::string_view text) const;

  std::shared_ptr<const re2::RE2> engine_;
  std::vector<std::string> names_;
  std::vector<std::size_t> name_of_group_;  // places in names_
};

}  // namespace check
