// What a class sees of drawn logs: on the wall, and on the phones of a room.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/pictures/log_drawings/drawn_logs.h"
#include "app/presenting/board.h"
#include "app/presenting/sight.h"

namespace presenting {

// Returns what the paper calls the nodes of a figure, such as "7" or "8c". Others have no names.
std::vector<std::string> paper_names(std::string_view figure);

class DrawnBoard {
 public:
  // `names` are those of n1, n2 and so on, if they have others.
  DrawnBoard(const log_drawings::DrawnLogs& logs, const std::vector<std::string>& names);
  // `number` tells this problem from the earlier ones of the lecture.
  DrawnBoard(const exercises::Practice& practice, std::size_t number,
             const std::vector<std::string>& names);

  const Sight& sight() const { return sight_; }
  const std::vector<std::string>& names() const { return names_; }
  // The result points into this object.
  Board board() const;

 private:
  Sight sight_;
  std::vector<std::string> names_;
  std::optional<lesson::Predict> question_;
  bool decided_ = false;
};

}  // namespace presenting
