// A sentence as what it says: an English text with places, which is its key in
// app/support/words/zh.txt, and what stands in them. English and Chinese are made of the same
// values, and only when somebody reads: files and the command line take english(), whoever draws
// takes text().
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/types.h"

namespace words {

class Phrase;

// An English text of the program with so many places {1}, {2}, …; the compiler counts them.
template <std::size_t Places>
class Template {
 public:
  consteval Template(const char* english) : english_(english) {  // NOLINT: meant to convert
    std::size_t highest = 0;
    for (std::size_t i = 0; i + 2 < english_.size(); ++i) {
      if (english_[i] != '{' || english_[i + 2] != '}') continue;
      const auto place = static_cast<std::size_t>(english_[i + 1] - '0');
      if (place > highest) highest = place;
    }
    if (highest != Places) wrong_number_of_arguments();
  }
  constexpr std::string_view english() const { return english_; }

 private:
  static void wrong_number_of_arguments() {}  // no constant: the compiler stops here
  std::string_view english_;
};

class Phrase {
 public:
  Phrase() = default;  // says nothing

  // The same in every language: a name, a figure, what somebody typed.
  static Phrase as_is(std::string text);
  // A whole text that a lower layer keeps and digests as it is, such as why a node halted. What the
  // table does not know is quoted.
  static Phrase of_key(std::string english);

  std::string english() const;
  // In the chosen language, at this moment.
  std::string text() const;
  bool empty() const { return key_.empty() && own_.empty(); }
  // With a capital letter where it begins with an English word: for a line of its own.
  Phrase capitalised() const;

  bool operator==(const Phrase&) const = default;

 private:
  template <class... Arguments>
  friend Phrase phrase(Template<sizeof...(Arguments)> english, const Arguments&... arguments);
  static Phrase argument(const Phrase& value) { return value; }
  static Phrase argument(const std::string& value) { return as_is(value); }
  static Phrase argument(std::string_view value) { return as_is(std::string(value)); }
  static Phrase argument(raft::NodeId value) { return as_is("n" + std::to_string(value.value)); }
  static Phrase argument(raft::Index value) { return as_is(std::to_string(value.value)); }
  static Phrase argument(raft::Term value) { return as_is(std::to_string(value.value)); }
  template <std::integral T>
  static Phrase argument(T value) {
    return as_is(std::to_string(value));
  }
  // A word in a literal would stay English: it is a phrase, too.
  static Phrase argument(const char*) = delete;
  std::string said(bool translated) const;

  std::string_view key_;           // of static storage; empty: `own_` says it
  std::string own_;                //
  bool own_is_key_ = false;        // and is looked up as a whole
  bool capital_ = false;           //
  std::vector<Phrase> arguments_;  // of `key_`
};

template <class... Arguments>
Phrase phrase(Template<sizeof...(Arguments)> english, const Arguments&... arguments) {
  Phrase out;
  out.key_ = english.english();
  if constexpr (sizeof...(Arguments) > 0) {
    out.arguments_.reserve(sizeof...(Arguments));
    (out.arguments_.push_back(Phrase::argument(arguments)), ...);
  }
  return out;
}

// "n1 n2 n3".
std::string names(const std::vector<raft::NodeId>& nodes);

}  // namespace words
