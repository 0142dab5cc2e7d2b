// Requests and messages are numbered in the order in which they are made, so an edit changes the
// numbers of later ones. These functions rewrite the later lines to mean the same as before.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "app/explaining/script/outcome.h"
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

// A typed edit is not rewritten under the user's hands. Instead, this finds the mentions of
// requests that the user has left as they were, although they now mean another request.
class RequestWatch {
 public:
  struct Shifted {
    std::size_t line = 0;
    std::size_t offset = 0, size = 0;  // of the digits in that line
    std::uint64_t written = 0;
    std::uint64_t meant = 0;  // an unused number if that request is gone
  };

  // Call it with each new run of the text.
  void follow(const Outcome& ran);
  // By line. Within a line, the last one comes first.
  const std::vector<Shifted>& shifted() const { return shifted_; }
  // REQUIRES: `text` is that of the last run.
  std::string renumbered(std::string_view text) const;

 private:
  // The last text whose mentions meant what the user wanted, and the line of each of its requests.
  struct Maker {
    std::size_t line = 0, nth = 0;
  };
  std::string text_;
  std::map<std::uint64_t, Maker> makers_;
  std::vector<Shifted> shifted_;
};

}  // namespace script
