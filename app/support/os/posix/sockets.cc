#include "app/support/os/sockets.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <memory>

#include "app/support/os/files.h"

namespace os {
namespace {

// The usual limit is 1024 or less.
void allow_files(rlim_t count) {
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
  limit.rlim_cur = std::max(limit.rlim_cur, std::min(limit.rlim_max, count));
  ::setrlimit(RLIMIT_NOFILE, &limit);
}

template <class Address>
Address address_in(const void* bytes) {
  Address address{};
  std::memcpy(&address, bytes, sizeof address);
  return address;
}

}  // namespace

Result<ListeningSocket> ListeningSocket::open(const std::string& host, std::uint16_t port,
                                              bool ipv6, std::size_t connections) {
  addrinfo wish{};
  wish.ai_socktype = SOCK_STREAM;
  wish.ai_family = ipv6 ? AF_INET6 : AF_INET;
  addrinfo* found = nullptr;
  if (const int code = ::getaddrinfo(host.c_str(), std::to_string(port).c_str(), &wish, &found))
    return Error{Code::kIo, ::gai_strerror(code)};
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> owner(found, ::freeaddrinfo);
  allow_files(2 * connections);
  const int socket = ::socket(found->ai_family, SOCK_STREAM, 0), on = 1;
  ListeningSocket listening(socket);
  if (socket < 0 || ::fcntl(socket, F_SETFD, FD_CLOEXEC) != 0 ||
      ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0 ||
      ::bind(socket, found->ai_addr, found->ai_addrlen) != 0 || ::listen(socket, SOMAXCONN) != 0)
    return Error{Code::kIo, error_text(errno)};
  return listening;
}

ListeningSocket::~ListeningSocket() {
  if (socket_ >= 0) ::close(static_cast<int>(socket_));
}

std::uint16_t ListeningSocket::port() const {
  sockaddr_storage bound{};
  socklen_t size = sizeof bound;
  ::getsockname(static_cast<int>(socket_), reinterpret_cast<sockaddr*>(&bound), &size);
  return ntohs(bound.ss_family == AF_INET6 ? address_in<sockaddr_in6>(&bound).sin6_port
                                           : address_in<sockaddr_in>(&bound).sin_port);
}

std::string host_name() {
  std::array<char, 256> name{};
  ::gethostname(name.data(), name.size() - 1);
  return name.data();
}

std::vector<OwnAddress> own_addresses() {
  std::vector<OwnAddress> all;
  ifaddrs* list = nullptr;
  if (::getifaddrs(&list) != 0) return all;
  const std::unique_ptr<ifaddrs, void (*)(ifaddrs*)> owner(list, ::freeifaddrs);
  for (const ifaddrs* one = list; one != nullptr; one = one->ifa_next) {
    const bool usable = (one->ifa_flags & IFF_RUNNING) != 0 && (one->ifa_flags & IFF_LOOPBACK) == 0;
    if (!usable || one->ifa_addr == nullptr || one->ifa_addr->sa_family != AF_INET) continue;
    const auto address = address_in<sockaddr_in>(one->ifa_addr);
    std::array<char, INET_ADDRSTRLEN> text{};
    ::inet_ntop(AF_INET, &address.sin_addr, text.data(), text.size());
    all.push_back({text.data(), one->ifa_name});
  }
  return all;
}

}  // namespace os
