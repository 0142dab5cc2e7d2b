// A fast linearizability check for a key that is only written and read, where no value that was
// read was written twice. Each read then identifies its write, so no search is needed, however many
// clients write at once (Gibbons and Korach 1997).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "app/checking/checks/key_history.h"

namespace check {

class RegisterZones {
 public:
  // Returns nullopt if the key does not meet these conditions.
  static std::optional<RegisterZones> of(const KeyHistory& key);

  // Checks only the first `moments` moments. Operations that return later count as open.
  bool linearizable(std::size_t moments) const;
  // Returns the moment at which the first unexplained answer returned, or nullopt if there is none.
  std::optional<std::size_t> first_unexplained() const;

 private:
  static constexpr std::uint32_t kNobody = UINT32_MAX;

  explicit RegisterZones(const KeyHistory& key) : key_(&key) {}

  const KeyHistory* key_;
  // For each operation, the number of the write whose value it writes or reads. 0 is the initial
  // value.
  std::vector<std::uint32_t> writes_;
  std::uint32_t count_ = 1;
  // For each operation, the moment of its return; kNobody: open.
  std::vector<std::uint32_t> returns_;
};

}  // namespace check
