// Prints what `raftarium explain` knows about one event, as text or as JSON (docs/formats.md).
#pragma once

#include <optional>
#include <vector>

#include "app/explaining/step/account.h"
#include "app/front_ends/cli/explain_source.h"
#include "app/simulation/checks/differences.h"
#include "app/simulation/checks/trace.h"
#include "app/support/characters/json_writer.h"

namespace cli {

struct Explained {
  step::Account account;
  std::vector<check::Violation> violations{};
  std::optional<std::vector<check::Difference>> differences{};  // empty: they are not reported
  const check::TraceRecord* line = nullptr;                     // only for a trace
  Sourced source{};
};

void print_account_text(const Explained& event);  // account_text.cc
void print_account_json(const Explained& event);  // account_json.cc
// The account of a tick writes these two in the same way.
json::Value value_json(const step::Value& value);
json::Object log_entry_json(const raft::EntryPtr& entry);

}  // namespace cli
