// Why a read was stale, in two requests: what it gave, and what shows that this was over.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "app/simulation/cluster/view.h"

namespace check {

// What the key held when the request took effect, or behind it, as far as the request tells; null
// inside: nothing. nullopt: it does not tell, or is about other keys.
std::optional<std::optional<std::string>> value_told(const sim::RequestView& request,
                                                     std::string_view key);

// The latest request that had ended before `read` began and that shows, with it alone, that `read`
// gave an old value of the key: a write if there is one, else another read. 0: none does, be it
// that it takes more than two to see it, or that it lies far back.
std::uint64_t newer_than(const sim::Requests& requests, const sim::RequestView& read,
                         std::string_view key);

}  // namespace check
