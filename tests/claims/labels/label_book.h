// Gives labels their claims. A label is read as the text on the screen, in a place such as
// "header". In a pattern, # is a number, @ is one word, and * is any text.
#pragma once

#include <functional>
#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tests/claims/book.h"
#include "tests/claims/labels/glance.h"

namespace claims {

class LabelBook : public Tally {
 public:
  using Claim = ClaimOn<Glance>;

  // The first pattern that fits a label counts.
  void claim(const std::string& place, const std::string& pattern, Claim test);
  void states_nothing(const std::string& place, std::initializer_list<const char*> patterns);

  bool knows(const std::string& place, const std::string& label) const;
  // A label without a claim is refuted, too. Always returns true, so that a claim can pass on a
  // part of its label.
  bool check(const std::string& place, const std::string& label, Glance& glance);
  void check_sentences(const std::string& place, const std::string& text, Glance& glance);

 private:
  std::map<std::string, std::vector<std::pair<std::string, std::optional<Claim>>>> claims_;
};

}  // namespace claims
