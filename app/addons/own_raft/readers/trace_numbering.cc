#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "app/addons/own_raft/readers/trace_steps.h"
#include "raft/node_name.h"

namespace check {
namespace {

using sim::FactKind;
using Files = std::vector<TraceFile>;
using Numbers = std::map<raft::NodeId, raft::NodeId>;

template <class Each>
void look_at_all(const Files& files, const Each& each) {
  for (const TraceFile& file : files) {
    PackedTrace::Reader reader(file.lines.records);
    while (TraceRecord* record = reader.next()) each(*record);
  }
}

template <class Each>
void edit_all(Files& files, const Each& each) {
  for (TraceFile& file : files) file.lines.records.edit(each);
}

Error at_line(const TraceFile& file, const TraceRecord& record, const std::string& what) {
  return {Code::kCorruption, file.name + ": line " + std::to_string(record.line) + ": " + what};
}

// Adds 1, but stops at INT64_MAX, because a larger number could not be read back.
std::uint64_t one_higher(std::uint64_t number) { return number < INT64_MAX ? number + 1 : number; }

// ---------------------------------------------------------------- servers

// Returns true for the kinds of line that only a server writes. The other kinds may come from a
// client or the network, as node 0.
bool is_of_server(const TraceRecord& record) {
  if (!record.known) return false;
  switch (*record.known) {
    case FactKind::kSend:
    case FactKind::kReceive:
    case FactKind::kDrop:
    case FactKind::kDuplicate:
    case FactKind::kNote:
      return false;
    default:
      return true;
  }
}

template <class Each>
void each_list(TraceRecord& record, const Each& each) {
  each("holders", record.holders);
  if (!record.config) return;
  each("voters", record.config->voters);
  each("outgoing", record.config->outgoing);
  each("learners", record.config->learners);
  each("learners_next", record.config->learners_next);
}

template <class Each>
void each_server(TraceRecord& record, const Each& each) {
  if (record.cuts) {
    for (auto& [from, to] : *record.cuts) {
      each("cuts", from);
      each("cuts", to);
    }
  }
  if (record.kind == kRunKind || record.of_tester) return;  // it belongs to no server
  each("node", record.node);
  if (record.vote) each("vote", *record.vote);
  if (record.candidate) each("candidate", *record.candidate);
  if (record.counted) each("counted", *record.counted);
  if (record.stored_vote) each("stored_vote", *record.stored_vote);
  if (record.from && record.from->client == 0) each("from", record.from->node);
  if (record.to && record.to->client == 0) each("to", record.to->node);
  each_list(record, [&](std::string_view key, std::vector<raft::NodeId>& list) {
    for (raft::NodeId& id : list) each(key, id);
  });
}

bool lists_node_0(TraceRecord& record) {
  bool found = false;
  each_list(record, [&](std::string_view /*key*/, const std::vector<raft::NodeId>& list) {
    found = found || (!list.empty() && list.front().value == 0);
  });
  return found;
}

// If every `node` is a number, a name in another field is an error.
Status refuse_names(const Files& files, const ServerNames& names) {
  for (const TraceFile& file : files) {
    PackedTrace::Reader reader(file.lines.records);
    while (TraceRecord* line = reader.next()) {
      TraceRecord& record = *line;
      std::string wrong;
      each_server(record, [&](std::string_view key, raft::NodeId id) {
        if (!ServerNames::is_provisional(id) || !wrong.empty()) return;
        const std::string found = '"' + names.name_of(id) + '"';
        wrong = key == "from" || key == "to"
                    ? no_endpoint(key, found).message
                    : "'" + std::string(key) + "' must be a number, as 'node' is, found " + found;
      });
      if (!wrong.empty()) return at_line(file, record, wrong);
    }
  }
  return ok();
}

// Turns a client such as "c7" into a server if a later line showed that a server has this name.
void find_servers_among_clients(TraceRecord& record, const ServerNames& names) {
  for (auto* end : {&record.from, &record.to}) {
    if (!*end || (*end)->client == 0) continue;
    const auto server = names.find("c" + std::to_string((*end)->client));
    if (server) *end = sim::Endpoint{*server, 0};
  }
}

// Replaces the servers' names with numbers in all lines. Returns the number for each provisional
// id.
Result<Numbers> replace_names(Files& files, const ServerNames& names) {
  if (names.empty()) return Numbers();
  bool named = false;
  look_at_all(files, [&](const TraceRecord& record) {
    named = named || (record.kind != kRunKind && ServerNames::is_provisional(record.node));
  });
  if (!named) {
    RAFT_TRY(refuse_names(files, names));
    return Numbers();
  }
  std::set<raft::NodeId> used;
  edit_all(files, [&](TraceRecord& record) {
    find_servers_among_clients(record, names);
    record.cuts.reset();  // they have numbers, which say nothing about named servers
    each_server(record, [&](std::string_view /*key*/, raft::NodeId id) { used.insert(id); });
  });
  Numbers numbers = names.numbers_for(used);
  edit_all(files, [&](TraceRecord& record) {
    each_server(record, [&](std::string_view /*key*/, raft::NodeId& id) {
      if (ServerNames::is_provisional(id)) id = numbers.at(id);
    });
    each_list(record, [](std::string_view /*key*/, std::vector<raft::NodeId>& list) {
      std::sort(list.begin(), list.end());
    });
  });
  return numbers;
}

void number_servers(TraceRecord& record, bool from_0) {
  if (record.kind == kRunKind && ServerNames::is_provisional(record.node)) record.node = {};
  each_server(record, [&](std::string_view /*key*/, raft::NodeId& id) {
    if (id == kNobody) {
      id.value = 0;
    } else if (from_0) {
      id.value = one_higher(id.value);
    }
  });
}

// Returns a remark that says how each named server is shown. The remark is empty if all servers
// already have the names that the window shows, such as "n1".
std::string remark_on_names(const Numbers& numbers, const ServerNames& names, bool from_0) {
  std::map<std::uint64_t, std::string_view> in_order;
  for (const auto& [id, number] : numbers) {
    in_order[number.value + (from_0 ? 1 : 0)] = names.name_of(id);
  }
  std::string remark;
  for (const auto& [number, name] : in_order) {
    const std::string shown = raft::node_name({number});
    if (name == shown) continue;
    remark += remark.empty() ? "server " + std::string(name) + " is shown as " + shown
                             : ", " + std::string(name) + " as " + shown;
  }
  return remark;
}

// ---------------------------------------------------------------- indexes

bool has_entry_0(const TraceRecord& record) {
  return !record.entries.empty() && record.entries.front().index.value == 0;
}

// Returns true if the line suggests that the program's log really begins at index 0. In contrast, a
// dummy entry 0 has no term and is never committed or applied.
bool uses_entry_0(const TraceRecord& record) {
  const bool applies = record.known == FactKind::kApply;
  if (has_entry_0(record) && (applies || record.entries.front().term.value > 0)) return true;
  return (applies && record.applied == raft::Index{0}) ||
         (record.known == FactKind::kCommit && record.commit == raft::Index{0});
}

std::array<std::optional<raft::Index>*, 6> places_of(TraceRecord& record) {
  return {&record.commit,     &record.applied, &record.last,
          &record.from_index, &record.index,   &record.leader_commit};
}

// True if the line needs work even when servers and entries count from 1.
bool has_odd_numbers(TraceRecord& record) {
  bool odd =
      has_entry_0(record) || lists_node_0(record) || ServerNames::is_provisional(record.node);
  each_server(record,
              [&](std::string_view /*key*/, raft::NodeId id) { odd = odd || id == kNobody; });
  for (const auto* place : places_of(record)) odd = odd || *place == kBeforeLog;
  return odd;
}

void number_entries(TraceRecord& record, bool from_0) {
  for (auto* place : places_of(record)) {
    if (*place == kBeforeLog) {
      *place = raft::Index{};
    } else if (*place && from_0) {
      (*place)->value = one_higher((*place)->value);
    }
  }
  record.indexes_shifted = from_0;
  if (!from_0 && has_entry_0(record)) record.entries.erase(record.entries.begin());
  if (!from_0) return;
  if (!record.entries.empty() && record.entries.back().index.value == INT64_MAX) {
    record.entries.pop_back();
  }
  for (TraceEntry& entry : record.entries) ++entry.index.value;
}

}  // namespace

Result<std::vector<std::string>> number_from_1(Files& files, const ServerNames& names) {
  RAFT_TRY_ASSIGN(const Numbers numbers, replace_names(files, names));
  const bool name_0 = std::any_of(numbers.begin(), numbers.end(),
                                  [](const auto& named) { return named.second.value == 0; });
  bool servers_from_0 = name_0;
  bool entry_0_shown = false;
  bool entry_0_used = false;
  bool keeps_numbers = false;
  bool odd = false;
  look_at_all(files, [&](TraceRecord& record) {
    odd = odd || has_odd_numbers(record);
    servers_from_0 = servers_from_0 || (record.node.value == 0 && is_of_server(record));
    entry_0_shown = entry_0_shown || has_entry_0(record);
    entry_0_used = entry_0_used || uses_entry_0(record);
    keeps_numbers = keeps_numbers || record.first_server.has_value();
  });
  const bool entries_from_0 = entry_0_shown && entry_0_used;
  for (TraceFile& file : files) {
    if (!odd && !servers_from_0) break;
    Status numbered = ok();
    file.lines.records.edit([&](TraceRecord& record) {
      if (numbered && !servers_from_0 && lists_node_0(record)) {
        numbered = at_line(file, record, "a list of nodes has node 0, and no other line does");
      }
      number_servers(record, servers_from_0);
      number_entries(record, entries_from_0);
    });
    RAFT_TRY(numbered);
  }
  std::vector<std::string> remarks;
  if (servers_from_0 && !name_0 && !keeps_numbers) {
    remarks.emplace_back("servers count from 0: server 0 is shown as n1, server 1 as n2, …");
  }
  if (std::string remark = remark_on_names(numbers, names, servers_from_0); !remark.empty()) {
    remarks.push_back(std::move(remark));
  }
  if (entries_from_0) {
    remarks.emplace_back(
        "entries count from 0: entry 0 is shown as entry 1, entry 1 as entry 2, …");
  }
  return remarks;
}

}  // namespace check
