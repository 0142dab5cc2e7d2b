// The socket on which a server listens, and this computer's addresses.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "raft/result.h"

namespace os {

class ListeningSocket {
 public:
  // `host` is a name or an address. Port 0 picks a free one. It also allows this process to have
  // that many `connections`. Errors: kIo, with the system's message.
  static Result<ListeningSocket> open(const std::string& host, std::uint16_t port, bool ipv6,
                                      std::size_t connections);
  ListeningSocket(ListeningSocket&& other) noexcept : socket_(other.release()) {}
  ListeningSocket& operator=(ListeningSocket&& other) noexcept {
    std::swap(socket_, other.socket_);
    return *this;
  }
  ListeningSocket(const ListeningSocket&) = delete;
  ListeningSocket& operator=(const ListeningSocket&) = delete;
  ~ListeningSocket();

  std::uint16_t port() const;
  // Returns the system's socket, which the caller then has to close.
  std::intptr_t release() { return std::exchange(socket_, -1); }

 private:
  explicit ListeningSocket(std::intptr_t socket) : socket_(socket) {}

  std::intptr_t socket_;
};

std::string host_name();

struct OwnAddress {
  std::string ip{}, device{};  // a device has a name such as "wlan0"
  bool has_gateway = false;    // only Windows reports it
};
// The IPv4 addresses of the devices that are connected, without the loopback.
std::vector<OwnAddress> own_addresses();

}  // namespace os
