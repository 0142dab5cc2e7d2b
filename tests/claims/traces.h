// A run as the traces that people have: ours, one like the labs', and those of printed logs.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "tests/claims/record.h"

namespace claims {

enum class Detail : std::uint8_t {
  kWhole,       // as `run --trace` writes it
  kLikeLabs,    // no events, causes, notes or disks; a line has only the fields of its kind
  kNoMessages,  // the same without messages
  kOnlyRoles,   // only roles, crashes and restarts
};
inline constexpr std::array kDetails = {Detail::kWhole, Detail::kLikeLabs, Detail::kNoMessages,
                                        Detail::kOnlyRoles};

struct Trace {
  std::string text;
  std::vector<const Fact*> facts;  // for each line, the fact of the record that it tells

  // Returns the number of lines up to the end of this event.
  std::size_t lines_through(Event event) const;
};

Trace trace_of(const Record& record, Detail detail);

}  // namespace claims
