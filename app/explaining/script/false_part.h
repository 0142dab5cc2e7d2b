// Watches one false part of a failed condition through a replay, and explains it at the end.
#pragma once

#include <map>
#include <optional>
#include <variant>

#include "app/explaining/script/chain.h"

namespace script {

class FalsePart {
 public:
  FalsePart(explain::LinePart part, const Witnessed& at_boot);

  // Call it after each event, and after on_fact() for that event's facts.
  void look(const Witnessed& seen);
  void on_fact(const sim::Fact& fact);
  bool is_about_value() const {
    return std::holds_alternative<scenario::ValueIs>(part_.predicate.what);
  }
  // `failed` is the statement that has this part.
  Reason explain(const Witnessed& seen, const scenario::Statement& failed) const;

 private:
  void follow_request(const Witnessed& seen, const scenario::ResultIs& expected);
  Reason reason_without_title(const Witnessed& seen) const;

  explain::LinePart part_;
  bool held_ = false;               // after the latest event
  std::optional<why::Cause> turn_;  // when it last stopped to be as expected
  // The rest is for the result of a read.
  std::optional<scenario::ValueIs> read_;  // what a `get` should have found
  std::uint64_t waiting_client_ = 0;
  raft::NodeId replier_;                    // it has replied to that client in this event
  std::map<raft::NodeId, Reason> replies_;  // why each node lacked the value when it last replied
};

}  // namespace script
