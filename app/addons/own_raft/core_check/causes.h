// Remembers why behaviours failed, so that `core check` reports each cause once.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>

#include "app/addons/own_raft/core_check/behaviour.h"
#include "app/addons/own_raft/core_check/play.h"

namespace core_check {

class Causes {
 public:
  // Takes the outcomes in the order of their behaviours. If an earlier failure explains this one,
  // returns the name of that earlier behaviour. This behaviour then counts as not checked. The
  // caller gives `same_as` if it knows such a failure already.
  std::optional<std::string> add(const Behaviour& behaviour, const Outcome& outcome,
                                 const std::optional<std::string>& same_as = {});

 private:
  // Returns the first reported failure among the behaviours that this one builds on.
  std::optional<std::string> failed_basis(const Behaviour& behaviour) const;

  // Both give the name of the behaviour whose failure was reported.
  std::map<std::string, std::string, std::less<>> by_cause_;
  std::map<std::string, std::string, std::less<>> by_behaviour_;
};

}  // namespace core_check
