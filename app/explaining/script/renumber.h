// Requests and messages are numbered in the order in which they are made, so an edit changes the
// numbers of later ones. These functions rewrite the later lines to mean the same as before.
#pragma once

#include <cstddef>
#include <cstdint>

#include "app/explaining/script/played.h"
#include "app/explaining/script/written_line.h"

namespace script {

struct RequestShift {
  sim::Position at{};      // where the new run leaves the old one
  std::uint64_t made = 0;  // the requests up to there, which keep their numbers
  std::uint64_t added = 0, omitted = 0;
};

// `lines[first]` is the first line that runs after `shift.at`. New lines stay as they are. Returns
// the old number of the first line that mentions an omitted request, or 0.
std::size_t renumber_requests(WrittenLines& lines, std::size_t first, const Played& played,
                              const RequestShift& shift);

// Turns `drop m12` into `drop append n1->n3 nth=2`, from `lines[first]` on.
void name_messages_by_link(WrittenLines& lines, std::size_t first, const Played& played);

}  // namespace script
