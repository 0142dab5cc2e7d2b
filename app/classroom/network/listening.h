// Opens the socket on which a room listens, and finds the address that leads to it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/support/files/descriptor.h"
#include "raft/result.h"

namespace network {

struct Listening {
  files::Descriptor socket;
  std::string address;             // such as "http://127.0.0.1:7080/"
  std::vector<std::string> names;  // this computer's names, in lower case
};

// `where` is HOST:PORT. Port 0 picks a free one. Errors: kInvalidArgument, or kIo if the system
// refuses.
Result<Listening> listen_on(const std::string& where);

// Returns this computer's IP address in its network, or 127.0.0.1 if it has none.
std::string own_ip_address();

}  // namespace network
