// Tries a group of small cases to its end.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "app/addons/own_raft/small_cases/group.h"

namespace small_cases {

inline Group group_named(std::string_view name) {
  for (const Group& group : groups()) {
    if (group.name == name) return group;
  }
  ADD_FAILURE() << "there is no group " << name;
  return groups().front();
}

inline Tally tally_of(const Group& group, const std::string& command,
                      Depth depth = Depth::kDefault) {
  const auto trial = *Trial::of(group, depth, command, {});
  while (trial->go_on()) {
  }
  return trial->tally();
}

}  // namespace small_cases
