// A cluster that boots from databases goes on with its clients' numbers. The fact of a new request
// says how many numbers earlier runs have used, in a field that it has no other use for.
#pragma once

#include <cstdint>

#include "app/simulation/cluster/fact.h"

namespace sim {

inline void set_earlier_requests(Fact& request, std::uint64_t count) { request.base = {count}; }
inline std::uint64_t earlier_requests(const Fact& request) { return request.base.value; }

}  // namespace sim
