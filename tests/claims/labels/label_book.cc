#include "tests/claims/labels/label_book.h"

#include <algorithm>
#include <cctype>
#include <stdexcept>
#include <string_view>

namespace claims {
namespace {

bool fills_blank(char blank, unsigned char letter) {
  return blank == '*' || std::isdigit(letter) != 0 || (blank == '@' && std::isalpha(letter) != 0);
}

bool fits_pattern(std::string_view pattern, std::string_view label,
                  std::vector<std::string>& values) {
  const std::size_t blank = pattern.find_first_of("#@*");
  if (blank == std::string_view::npos) return pattern == label;
  if (!label.starts_with(pattern.substr(0, blank))) return false;
  for (std::size_t end = blank;
       end < label.size() && fills_blank(pattern[blank], static_cast<unsigned char>(label[end]));
       ++end) {
    if (!fits_pattern(pattern.substr(blank + 1), label.substr(end + 1), values)) continue;
    values.emplace(values.begin(), label.substr(blank, end + 1 - blank));
    return true;
  }
  return false;
}

}  // namespace

void LabelBook::claim(const std::string& place, const std::string& pattern, Claim test) {
  add_template(place + ": " + pattern);
  claims_[place].emplace_back(pattern, std::move(test));
}

void LabelBook::states_nothing(const std::string& place,
                               std::initializer_list<const char*> patterns) {
  for (const char* pattern : patterns) claims_[place].emplace_back(pattern, std::nullopt);
}

bool LabelBook::knows(const std::string& place, const std::string& label) const {
  const auto& all = claims_.at(place);
  std::vector<std::string> values;
  return std::any_of(all.begin(), all.end(),
                     [&](const auto& one) { return fits_pattern(one.first, label, values); });
}

bool LabelBook::check(const std::string& place, const std::string& label, Glance& glance) {
  const auto& all = claims_.at(place);
  std::vector<std::string> v;
  const auto found = std::find_if(
      all.begin(), all.end(), [&](const auto& one) { return fits_pattern(one.first, label, v); });
  const auto fails = [&](const std::string& how) {
    const NodeId node = glance.about.node;
    refute(how + ": in " + place + ": \"" + label + "\"" +
           (node == raft::kNoNode ? "" : ", beside " + words::names({node})));
  };
  if (found == all.end()) fails("no claim");
  if (found == all.end() || !found->second) return true;
  meet(place + ": " + found->first);
  v.resize(5);
  try {
    if (!(*found->second)(Said(words::phrase("{1}{2}{3}{4}{5}", v[0], v[1], v[2], v[3], v[4])),
                          glance))
      fails("false");
  } catch (const std::logic_error& error) {
    fails(std::string("unreadable (") + error.what() + ")");
  }
  return true;
}

void LabelBook::check_sentences(const std::string& place, const std::string& text, Glance& glance) {
  for (std::size_t from = 0; from < text.size();) {
    const std::size_t end = std::min(text.find(". ", from), text.size());
    check(place, text.substr(from, end + 1 - from), glance);
    from = end + 2;
  }
}

}  // namespace claims
