// What a class sees of drawn logs: on the wall, and on the phones of a room.
#pragma once

#include "app/presenting/drawn_logs.h"
#include "app/presenting/lecture.h"

namespace presenting {

class DrawnBoard {
 public:
  explicit DrawnBoard(DrawnLogs logs) : logs_(std::move(logs)) {}
  // `number` tells this problem from the earlier ones of the lecture.
  DrawnBoard(const exercises::Practice& practice, std::size_t number);

  const DrawnLogs& logs() const { return logs_; }
  // The result points into this object.
  Board board() const;

 private:
  DrawnLogs logs_;
  std::optional<lesson::Predict> question_;
  bool decided_ = false;
};

}  // namespace presenting
