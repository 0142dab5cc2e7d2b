// A sentence that can be shown in any language. It holds an English template (the key in zh.po)
// and the values for its placeholders. Files and the command line call english(). The window calls
// text().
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

// An English text with `Places` placeholders {1}, {2}, … The compiler checks the count.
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
  static void wrong_number_of_arguments() {}  // not constexpr, so a call fails to compile
  std::string_view english_;
};

class Phrase {
 public:
  Phrase() = default;
  // These are not inline, because hundreds of callers would each compile them again.
  Phrase(const Phrase& other);
  Phrase(Phrase&& other) noexcept;
  Phrase& operator=(const Phrase& other);
  Phrase& operator=(Phrase&& other) noexcept;
  ~Phrase();

  // Text that is the same in every language: a name, a number, a user's input.
  static Phrase as_is(std::string text);
  // English text that is only known at run time, such as the reason why a node halted. It is
  // translated as a whole, or shown in English if zh.po lacks it.
  static Phrase of_key(std::string english);

  std::string english() const;
  // Returns the sentence in the current language.
  std::string text() const;
  bool empty() const { return key_.empty() && own_.empty(); }
  // Returns a copy that starts with a capital letter, unless the first word is a name such as n3.
  Phrase capitalised() const;
  // The English template and its values. The template is empty for as_is() and of_key().
  std::string_view key() const { return key_; }
  const std::vector<Phrase>& arguments() const { return arguments_; }

  bool operator==(const Phrase&) const = default;

 private:
  template <class... Arguments>
  friend Phrase phrase(Template<sizeof...(Arguments)> english, const Arguments&... arguments);
  Phrase(std::string_view key, std::size_t arguments);
  void add(const Phrase& value);
  void add(const std::string& value);
  void add(std::string_view value);
  void add(raft::NodeId value);
  void add(raft::Index value) { add(value.value); }
  void add(raft::Term value) { add(value.value); }
  template <std::integral T>
  [[gnu::noinline]] void add(T value) {
    add(std::to_string(value));
  }
  // A string literal as an argument would stay English. Wrap it in phrase().
  void add(const char*) = delete;
  std::string said(bool translated) const;

  std::string_view key_;  // a string literal; if empty, `own_` is the text
  std::string own_;
  bool own_is_key_ = false;        // `own_` is translated as a whole
  bool capital_ = false;           // the first letter is capitalised
  std::vector<Phrase> arguments_;  // the values for the placeholders in `key_`
};

template <class... Arguments>
Phrase phrase(Template<sizeof...(Arguments)> english, const Arguments&... arguments) {
  Phrase out(english.english(), sizeof...(Arguments));
  (out.add(arguments), ...);
  return out;
}

// Joins the nodes' names with spaces: "n1 n2 n3".
std::string names(const std::vector<raft::NodeId>& nodes);

}  // namespace words
