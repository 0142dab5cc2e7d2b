#include "app/checking/drawn/text/json_logs.h"

#include <nlohmann/json.hpp>

#include "app/checking/drawn/text/row.h"
#include "app/simulation/cluster/config.h"

namespace drawn {
namespace {

using Json = nlohmann::json;

bool is_within(const Json& value, std::uint64_t least, std::uint64_t most) {
  return value.is_number_unsigned() && value.get<std::uint64_t>() >= least &&
         value.get<std::uint64_t>() <= most;
}

// Returns false if the value does not fit.
bool take_json_value(std::string_view field, const Json& value, std::size_t nodes, Node& node) {
  if (field == "down" || field == "terms_open") {
    if (value.is_boolean()) (field == "down" ? node.down : node.term_open) = value.get<bool>();
    return value.is_boolean();
  }
  if (field == "terms" && is_within(value, 0, sim::kHighestBootTerm)) {
    node.term = {value.get<std::uint64_t>()};
    node.term_open = false;
  } else if (field == "votes" && is_within(value, 0, nodes)) {
    node.vote = raft::NodeId{value.get<std::uint64_t>()};
  } else if (field == "commits" && is_within(value, 0, node.log.size())) {
    node.commit = {value.get<std::uint64_t>()};
  } else {
    return field == "votes" && value.is_null();
  }
  return true;
}

std::optional<Drawing> json_lists(const Json& logs) {
  if (!logs.is_array() || logs.empty() || logs.size() > sim::kMaxNodes) return std::nullopt;
  Drawing drawing;
  for (const Json& log : logs) {
    if (!log.is_array() || log.size() > sim::kMostBootEntries) return std::nullopt;
    Node& node = drawing.emplace_back();
    for (const Json& term : log) {
      if (!is_within(term, 1, sim::kHighestBootTerm)) return std::nullopt;
      node.log.push_back({term.get<std::uint64_t>()});
    }
  }
  return all_terms_open(std::move(drawing));
}

}  // namespace

Result<std::optional<Drawing>> read_json_logs(std::string_view text, const scenario::Place& place) {
  const Json json = Json::parse(text, nullptr, false);
  const bool object = json.is_object() && json.contains("logs");
  if (!object && !(json.is_array() && !json.empty() && json.front().is_array()))
    return std::optional<Drawing>();
  std::optional<Drawing> drawing = json_lists(object ? json["logs"] : json);
  if (!drawing) {
    return error_at(place, "expected up to " + std::to_string(sim::kMaxNodes) + " lists of up to " +
                               std::to_string(sim::kMostBootEntries) + " terms from 1 to " +
                               std::to_string(sim::kHighestBootTerm) +
                               ", such as [[1,1,4],[1],[]]");
  }
  for (const std::string field : {"terms", "terms_open", "votes", "commits", "down"}) {
    if (!object || !json.contains(field)) continue;
    const Json& values = json[field];
    bool fits = values.is_array() && values.size() == drawing->size();
    for (std::size_t at = 0; fits && at < values.size(); ++at)
      fits = take_json_value(field, values[at], values.size(), (*drawing)[at]);
    if (!fits)
      return error_at(place, "the field " + field +
                                 " needs a value for each log, as raftarium logs --json prints it");
  }
  return drawing;
}

}  // namespace drawn
