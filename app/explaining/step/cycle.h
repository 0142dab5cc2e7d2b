// A Ready as a cycle of four stages: Save, Send, Apply and Advance. The window and the command line
// both show this.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/step/account.h"

namespace step {

struct Stage {
  enum class State : std::uint8_t { kNothing, kWaits, kRuns, kDone, kFailed };
  const char* name = nullptr;  // in English
  State state = State::kNothing;
  words::Phrase standing = {};  // the state in words: "writing", "waits for Save"
  When when = {};
  words::Phrase time = {};  // `when` in words: "stored at tick 13.227"
  words::Phrase what = {};  // "entry 3 (x=1)"
  // These point into the account.
  const StoreWrite* write = nullptr;
  std::vector<const Outgoing*> messages = {};
  words::Phrase why = {}, tinykv = {};  // whole sentences; they may be empty
};

struct Cycle {
  sim::Position made;  // the event in which the server took the Ready
  std::array<Stage, 4> stages;
};

// The four stages of an event that has no Ready.
Cycle empty_cycle();
// Returns the cycles as they stand after the account's event: first the earlier Readies that the
// event carries on, and then its own. It stops after `most`.
std::vector<Cycle> cycles_of(const Account& account, const NodeAccount& node, std::size_t most);

std::string_view role_name(raft::Role role);
// Returns the statements of the committed transactions.
std::vector<std::string> stored_sql(const NodeAccount& node);

}  // namespace step
