// The lecturer's connection to a room, which may run in this program or elsewhere.
#pragma once

#include <optional>
#include <string>

#include "raft/result.h"

namespace host {

// The code of an error that says: the room, or a proxy before it, takes no word of that size.
inline constexpr Code kTooLarge = Code::kIo;

class Line {
 public:
  virtual ~Line() = default;
  // Sends a room::Word as JSON, without waiting. REQUIRES: the last one has been answered.
  virtual void send(std::string word) = 0;
  // Returns the room::Report as JSON, or why there is none. Returns nullopt while it is on its way.
  virtual std::optional<Result<std::string>> receive() = 0;
  // Replaces whatever is on its way. Waits a second at most, and gets no answer.
  virtual void send_last(std::string word) = 0;
};

// The address that `raftarium room` prints for the lecturer, taken apart.
struct RoomAddress {
  std::string base;  // ends in '/'
  std::string key;
};
// Errors: kInvalidArgument, with an example.
Result<RoomAddress> parse_room_address(const std::string& text);
// Returns the body of an HTTP answer, or the room's complaint as an error. Its code is kTooLarge
// for the status 413.
Result<std::string> body_or_complaint(long status, std::string body);

}  // namespace host
