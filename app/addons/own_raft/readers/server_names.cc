#include "app/addons/own_raft/readers/server_names.h"

#include <algorithm>

#include "app/checking/readers/json_lines.h"
#include "app/support/characters/unicode.h"

namespace check {
namespace {

// Provisional ids start above INT64_MAX, the largest number that a trace may hold.
constexpr std::uint64_t kFirstProvisional = std::uint64_t{1} << 63;

using Numbers = std::map<raft::NodeId, raft::NodeId>;
using Named = std::map<std::string_view, raft::NodeId>;

std::optional<Numbers> numbers_in_names(const Named& named) {
  Numbers numbers;
  std::set<std::uint64_t> taken;
  std::optional<std::string_view> stem;
  for (const auto& [name, id] : named) {
    const std::size_t digits = name.find_last_not_of("0123456789") + 1;
    const auto number = scaled_number(name.substr(digits), 0);
    if (!stem) stem = name.substr(0, digits);
    const bool fits = number && *number < kMaxTraceNode && name.substr(0, digits) == *stem;
    if (!fits || !taken.insert(*number).second) return std::nullopt;
    numbers[id] = {*number};
  }
  return numbers;
}

}  // namespace

bool is_server_name(std::string_view text) {
  constexpr std::size_t kMostBytes = 200;
  return !text.empty() && text.size() <= kMostBytes &&
         std::all_of(text.begin(), text.end(),
                     [](char c) { return static_cast<unsigned char>(c) > ' '; });
}

bool means_nobody(std::string_view text) {
  const std::string word = characters::in_small_letters(text);
  return word.empty() || word == "-1" || word == "none" || word == "null" || word == "nil" ||
         word == "<nil>" || word == "nobody";
}

Result<raft::NodeId> ServerNames::id_of(std::string_view name) {
  if (const auto known = find(name)) return *known;
  if (names_.size() >= kMaxTraceNode) {
    return Error{Code::kCorruption, "'" + std::string(name) + "' is one name too many: a trace " +
                                        "has at most " + std::to_string(kMaxTraceNode) +
                                        " servers"};
  }
  const raft::NodeId id{kFirstProvisional + names_.size()};
  names_.emplace_back(name);
  ids_.emplace(name, id);
  return id;
}

std::optional<raft::NodeId> ServerNames::find(std::string_view name) const {
  const auto known = ids_.find(name);
  return known == ids_.end() ? std::nullopt : std::optional(known->second);
}

const std::string& ServerNames::name_of(raft::NodeId id) const {
  return names_[id.value - kFirstProvisional];
}

Numbers ServerNames::numbers_for(const std::set<raft::NodeId>& used) const {
  Named named;
  for (const raft::NodeId id : used) {
    if (is_provisional(id)) named.emplace(name_of(id), id);
  }
  if (auto numbers = numbers_in_names(named)) return *std::move(numbers);
  Numbers numbers;
  raft::NodeId next{1};
  for (const auto& [name, id] : named) {
    while (used.contains(next)) ++next.value;
    numbers[id] = next;
    ++next.value;
  }
  return numbers;
}

}  // namespace check
