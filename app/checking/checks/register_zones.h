// A key of which every answer says whose write it saw: it is only written and read, and no value
// that was read was written twice. Then nothing need be searched, however many clients write at
// once (Gibbons and Korach 1997).
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "app/checking/checks/key_history.h"

namespace check {

class RegisterZones {
 public:
  // nullopt: the key is another one.
  static std::optional<RegisterZones> of(const KeyHistory& key);

  // Of the history up to its first `moments`: what returns later is still open there.
  bool linearizable(std::size_t moments) const;
  // The return of the first answer that no order explains; nullopt: there is none.
  std::optional<std::size_t> first_unexplained() const;

 private:
  static constexpr std::uint32_t kNobody = UINT32_MAX;

  explicit RegisterZones(const KeyHistory& key) : key_(&key) {}

  const KeyHistory* key_;
  // Of each operation the number of the write whose value it is about: 0 is what was there at
  // first.
  std::vector<std::uint32_t> writes_;
  std::uint32_t count_ = 1;
  std::vector<std::uint32_t> returns_;  // of each operation its moment; kNobody: it stays open
};

}  // namespace check
