#include "app/classroom/network/listening.h"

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
#include <string_view>

#include "app/classroom/room/limits.h"
#include "app/simulation/scenario/cursor.h"
#include "app/support/words/tr.h"

namespace network {
namespace {

using words::tr;

std::vector<std::string> own_names(const std::string& host) {
  std::array<char, 256> own{};
  ::gethostname(own.data(), own.size() - 1);
  const std::string name = own.data();
  std::vector<std::string> names = {"localhost", host, name,
                                    name.substr(0, name.find('.')) + ".local"};
  for (std::string& one : names) {
    for (char& c : one) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return names;
}

// Each phone needs a few descriptors, and the usual limit is 1024 or less.
void allow_many_sockets() {
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
  limit.rlim_cur =
      std::max(limit.rlim_cur, std::min(limit.rlim_max, rlim_t{2} * room::kMostConnections));
  ::setrlimit(RLIMIT_NOFILE, &limit);
}

std::uint16_t port_of(int socket) {
  sockaddr_storage bound{};
  socklen_t size = sizeof bound;
  ::getsockname(socket, reinterpret_cast<sockaddr*>(&bound), &size);
  return ntohs(bound.ss_family == AF_INET6 ? reinterpret_cast<sockaddr_in6*>(&bound)->sin6_port
                                           : reinterpret_cast<sockaddr_in*>(&bound)->sin_port);
}

bool is_real_device(const OwnAddress& address) {
  constexpr std::array<std::string_view, 14> kVirtual = {
      "docker", "br-", "veth", "virbr", "vbox", "vmnet",     "lxc",
      "lxd",    "tun", "utun", "tap",   "wg",   "tailscale", "podman"};
  return std::none_of(kVirtual.begin(), kVirtual.end(),
                      [&](std::string_view start) { return address.device.starts_with(start); });
}

}  // namespace

std::vector<OwnAddress> own_ip_addresses() {
  std::vector<OwnAddress> all;
  ifaddrs* list = nullptr;
  if (::getifaddrs(&list) != 0) list = nullptr;
  const std::unique_ptr<ifaddrs, void (*)(ifaddrs*)> owner(list, ::freeifaddrs);
  for (const ifaddrs* one = list; one != nullptr; one = one->ifa_next) {
    const bool usable = (one->ifa_flags & IFF_RUNNING) != 0 && (one->ifa_flags & IFF_LOOPBACK) == 0;
    if (!usable || one->ifa_addr == nullptr || one->ifa_addr->sa_family != AF_INET) continue;
    std::array<char, INET_ADDRSTRLEN> text{};
    ::inet_ntop(AF_INET, &reinterpret_cast<const sockaddr_in*>(one->ifa_addr)->sin_addr,
                text.data(), text.size());
    all.push_back({text.data(), one->ifa_name});
  }
  std::stable_partition(all.begin(), all.end(), is_real_device);
  if (all.empty()) all.push_back({"127.0.0.1", "lo"});
  return all;
}

Result<Listening> listen_on(const std::string& where) {
  const std::size_t colon = std::min(where.rfind(':'), where.size());
  const std::string host = where.substr(0, colon),
                    port = where.substr(std::min(colon + 1, where.size()));
  const auto number = scenario::to_number(port);
  const bool bracketed = host.starts_with('[') && host.ends_with(']');
  if (host.empty() || !number || *number > UINT16_MAX ||
      (!bracketed && host.find(':') != std::string::npos))
    return Error{Code::kInvalidArgument,
                 tr("expected HOST:PORT, such as 0.0.0.0:7080, found '{1}'", where)};
  addrinfo wish{};
  wish.ai_socktype = SOCK_STREAM;
  wish.ai_family = bracketed ? AF_INET6 : AF_INET;
  addrinfo* found = nullptr;
  const std::string name = bracketed ? host.substr(1, host.size() - 2) : host;
  const auto refused = [&](const char* why) {
    return Error{Code::kIo, tr("cannot listen on {1}: {2}. Try 0.0.0.0:0, which picks a free port",
                               where, why)};
  };
  if (const int code = ::getaddrinfo(name.c_str(), std::to_string(*number).c_str(), &wish, &found);
      code != 0)
    return refused(::gai_strerror(code));
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> owner(found, ::freeaddrinfo);
  allow_many_sockets();
  files::Descriptor socket(::socket(found->ai_family, SOCK_STREAM, 0));
  const int on = 1;
  if (!socket || ::fcntl(socket.get(), F_SETFD, FD_CLOEXEC) != 0 ||
      ::setsockopt(socket.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0 ||
      ::bind(socket.get(), found->ai_addr, found->ai_addrlen) != 0 ||
      ::listen(socket.get(), SOMAXCONN) != 0)
    return refused(std::strerror(errno));
  const bool everywhere = host == "0.0.0.0" || host == "[::]";
  std::vector<std::string> addresses;
  for (const OwnAddress& own : everywhere ? own_ip_addresses() : std::vector{OwnAddress{host, ""}})
    addresses.push_back("http://" + own.ip + ":" + std::to_string(port_of(socket.get())) + "/");
  return Listening{std::move(socket), addresses.front(), own_names(host), addresses};
}

}  // namespace network
