// Finds the errors of all lines of a scenario while it is typed. It parses only the lines that have
// changed, and finds an error exactly if scenario::parse_script() does.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "app/support/words/phrase.h"

namespace script {

struct LineError {
  std::size_t line = 0;            // from 1
  std::size_t begin = 0, end = 0;  // the bytes of the line to underline; never none
  words::Phrase message{};         // "Expected a command. Did you mean heal?"
  // The offer: the button says "Use " and `offer`, and replaces the line with `mended`, which has
  // the old indentation and comment, but no line end. Both are empty if there is no offer.
  std::string offer{}, mended{};
};

class TextCheck {
 public:
  TextCheck();
  TextCheck(TextCheck&&) noexcept;
  TextCheck& operator=(TextCheck&&) noexcept;
  ~TextCheck();

  // Takes the whole text after an edit. A small edit is checked at once; a large one needs go_on().
  void set_text(std::string_view text);
  // Works until `more`, which it calls every few lines, returns false. Returns done().
  bool go_on(const std::function<bool()>& more = {});
  bool done() const;
  bool parses() const { return done() && wrong_lines().empty(); }

  // The lines with an error that were found so far, in order.
  const std::vector<std::size_t>& wrong_lines() const;
  // Null if the line has no error. The offer is worked out at the first call, so ask only for the
  // lines that are shown. The result is valid until the next non-const call.
  const LineError* error_of(std::size_t line) const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace script
