// Explains a stale read by finding one other request which shows that the value had already been
// replaced.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "app/simulation/cluster/view.h"

namespace check {

// Returns the value that the request shows `key` to have, right after the request took effect. The
// inner nullopt means that the key was absent. The outer nullopt means that the request shows
// nothing about the key.
std::optional<std::optional<std::string>> value_told(const sim::RequestView& request,
                                                     std::string_view key);

// Returns the id of the latest request that ended before `read` began and that alone proves `read`
// stale. Prefers a write to another read. Returns 0 if the proof needs more requests, or if the
// request is too far back.
std::uint64_t newer_than(const sim::Requests& requests, const sim::RequestView& read,
                         std::string_view key);

}  // namespace check
