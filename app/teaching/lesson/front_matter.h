// Reads the front matter, which stands between two `---` lines at the top of a lesson or puzzle.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lesson {

// What the lists of lessons show. All fields are optional.
struct Card {
  std::string title;     // `short`
  std::string idea;      // one short sentence
  bool logs = false;     // the picture shows the logs instead of the ring
  std::size_t step = 1;  // the picture shows the end of this step, counted from 1
};

struct FrontMatter {
  std::string title;
  std::string goal;
  std::uint64_t minutes = 0;
  std::vector<std::uint64_t> needs;
  std::vector<std::string> names;
  Card card;
  bool beats = false;     // each paragraph is a beat
  bool close_ups = true;  // a student's click opens a node or a message
  std::size_t lines = 0;  // number of lines, including both `---`
};

// A line number and the mistake in that line. The text may begin with a column: "7: …".
using Complaint = std::pair<std::size_t, std::string>;
// Returns the complaints as "FILE:LINE: …" or "FILE:LINE:COL: …", sorted by line.
std::vector<std::string> errors_of(const std::string& file, std::vector<Complaint> complaints);

// Parses the front matter at the top of `text`, and appends its mistakes to `complaints`.
FrontMatter read_front_matter(std::string_view text, std::vector<Complaint>& complaints);

}  // namespace lesson
