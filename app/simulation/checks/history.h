// A history lists the requests of clients and the answers that they got. It is the input of
// linearizability checkers, ours and others (format: docs/traces.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/simulation/cluster/view.h"
#include "raft/result.h"

namespace check {

enum class Effect : std::uint8_t {
  kDone,     // took effect between call and return
  kNever,    // was refused and never takes effect
  kUnknown,  // may take effect at any time after the call, or never
};

enum class HistoryOp : std::uint8_t { kGet, kPut, kDelete, kCas, kAppend };
std::string_view history_op_name(HistoryOp op);

struct Operation {
  std::uint64_t client = 0;
  HistoryOp op = HistoryOp::kGet;
  std::string key;
  std::string value;                  // put, cas, append: the value to write
  std::optional<std::string> expect;  // cas: the expected value; nullopt: absent
  std::uint64_t call = 0;             // time of the call, counted in world events
  std::uint64_t returned = 0;  // time of the return, not before `call`; only for kDone and kNever
  Effect effect = Effect::kUnknown;
  bool has_output = false;
  std::optional<std::string> output;  // get, append: the value; nullopt: absent
  bool truth = false;                 // cas: the value matched; delete: the key existed
  std::uint64_t scan = 0;             // get: the id of the scan that it is part of; 0: none
  bool operator==(const Operation&) const = default;
};

struct History {
  std::vector<Operation> operations;
  // If this is set, an answer with this text means that the key is absent, just as null does.
  std::optional<std::string> absent = {};
  bool operator==(const History&) const = default;
};

// Returns the requests of a run as a history. After a request with an unknown outcome, the client
// continues under a new number, because a checker treats the old request as still open.
History history_of(const sim::Requests& requests);

}  // namespace check
