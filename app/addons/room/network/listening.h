// Opens the socket on which a room listens, and finds the address that leads to it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/support/os/sockets.h"
#include "raft/result.h"

namespace network {

struct Listening {
  os::ListeningSocket socket;
  std::string address;                 // such as "http://127.0.0.1:7080/"
  std::vector<std::string> names;      // this computer's names, in lower case
  std::vector<std::string> addresses;  // all that lead to the socket; `address` is the first
};

// `where` is HOST:PORT. Port 0 picks a free one. Errors: kInvalidArgument, or kIo if the system
// refuses.
Result<Listening> listen_on(const std::string& where);

using os::OwnAddress;
// Returns this computer's IPv4 addresses, or only 127.0.0.1 if it has none. Those of containers,
// virtual machines and VPNs come last, because phones seldom reach them.
std::vector<OwnAddress> own_ip_addresses();

}  // namespace network
