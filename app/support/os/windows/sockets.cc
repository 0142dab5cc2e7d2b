#include "app/support/os/sockets.h"

#include "app/support/os/windows/calls.h"
// These need winsock2.h.
#include <iphlpapi.h>
#include <ws2tcpip.h>

#include <array>
#include <memory>

namespace os {
namespace {

void start_winsock() {
  WSADATA about{};
  [[maybe_unused]] static const int started = ::WSAStartup(MAKEWORD(2, 2), &about);
}

Error socket_error(int number) { return {Code::kIo, message_of(static_cast<DWORD>(number))}; }

}  // namespace

Result<ListeningSocket> ListeningSocket::open(const std::string& host, std::uint16_t port,
                                              bool ipv6, std::size_t /*connections*/) {
  start_winsock();
  addrinfo wish{};
  wish.ai_socktype = SOCK_STREAM;
  wish.ai_family = ipv6 ? AF_INET6 : AF_INET;
  addrinfo* found = nullptr;
  if (const int code = ::getaddrinfo(host.c_str(), std::to_string(port).c_str(), &wish, &found))
    return socket_error(code);
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> owner(found, ::freeaddrinfo);
  const SOCKET socket = ::WSASocketW(found->ai_family, SOCK_STREAM, 0, nullptr, 0,
                                     WSA_FLAG_OVERLAPPED | WSA_FLAG_NO_HANDLE_INHERIT);
  if (socket == INVALID_SOCKET) return socket_error(::WSAGetLastError());
  ListeningSocket listening(static_cast<std::intptr_t>(socket));
  // Otherwise another program could take the port over.
  const BOOL on = TRUE;
  ::setsockopt(socket, SOL_SOCKET, SO_EXCLUSIVEADDRUSE, reinterpret_cast<const char*>(&on),
               sizeof on);
  if (::bind(socket, found->ai_addr, static_cast<int>(found->ai_addrlen)) != 0 ||
      ::listen(socket, SOMAXCONN) != 0)
    return socket_error(::WSAGetLastError());
  return listening;
}

ListeningSocket::~ListeningSocket() {
  if (socket_ >= 0) ::closesocket(static_cast<SOCKET>(socket_));
}

std::uint16_t ListeningSocket::port() const {
  // Both kinds of address have their port in the same place.
  sockaddr_in6 bound{};
  int size = sizeof bound;
  ::getsockname(static_cast<SOCKET>(socket_), reinterpret_cast<sockaddr*>(&bound), &size);
  return ::ntohs(bound.sin6_port);
}

std::string host_name() {
  start_winsock();
  std::array<char, 256> name{};
  ::gethostname(name.data(), static_cast<int>(name.size()) - 1);
  return name.data();
}

std::vector<OwnAddress> own_addresses() {
  start_winsock();
  ULONG size = 0;
  ::GetAdaptersAddresses(AF_INET, GAA_FLAG_INCLUDE_GATEWAYS, nullptr, nullptr, &size);
  std::vector<IP_ADAPTER_ADDRESSES> room(size / sizeof(IP_ADAPTER_ADDRESSES) + 1);
  std::vector<OwnAddress> all;
  if (::GetAdaptersAddresses(AF_INET, GAA_FLAG_INCLUDE_GATEWAYS, nullptr, room.data(), &size) !=
      NO_ERROR)
    return all;
  for (const IP_ADAPTER_ADDRESSES* device = room.data(); device != nullptr; device = device->Next) {
    if (device->OperStatus != IfOperStatusUp || device->IfType == IF_TYPE_SOFTWARE_LOOPBACK)
      continue;
    for (const auto* one = device->FirstUnicastAddress; one != nullptr; one = one->Next) {
      std::array<char, INET_ADDRSTRLEN> text{};
      ::inet_ntop(AF_INET, &reinterpret_cast<sockaddr_in*>(one->Address.lpSockaddr)->sin_addr,
                  text.data(), text.size());
      all.push_back(
          {text.data(), narrow(device->FriendlyName), device->FirstGatewayAddress != nullptr});
    }
  }
  return all;
}

}  // namespace os
