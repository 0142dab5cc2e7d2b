#include "app/addons/room/network/listening.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "app/addons/room/room/limits.h"
#include "app/simulation/scenario/cursor.h"
#include "app/support/characters/unicode.h"
#include "app/support/words/tr.h"

namespace network {
namespace {

using words::tr;

std::vector<std::string> own_names(const std::string& host) {
  const std::string name = os::host_name();
  std::vector<std::string> names = {"localhost", host, name,
                                    name.substr(0, name.find('.')) + ".local"};
  for (std::string& one : names) one = characters::in_small_letters(one);
  return names;
}

bool is_real_device(const OwnAddress& address) {
  constexpr std::array<std::string_view, 18> kVirtual = {
      "docker",    "br-",    "veth",      "virbr",  "vbox",       "vmnet",
      "lxc",       "lxd",    "tun",       "utun",   "tap",        "wg",
      "tailscale", "podman", "vEthernet", "VMware", "VirtualBox", "Tailscale"};
  return std::none_of(kVirtual.begin(), kVirtual.end(),
                      [&](std::string_view start) { return address.device.starts_with(start); });
}

}  // namespace

std::vector<OwnAddress> own_ip_addresses() {
  std::vector<OwnAddress> all = os::own_addresses();
  std::stable_partition(all.begin(), all.end(), is_real_device);
  // On Windows, a virtual device may have a name such as "Ethernet 2".
  std::stable_partition(all.begin(), all.end(),
                        [](const OwnAddress& address) { return address.has_gateway; });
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
  const std::string name = bracketed ? host.substr(1, host.size() - 2) : host;
  Result<os::ListeningSocket> socket = os::ListeningSocket::open(
      name, static_cast<std::uint16_t>(*number), bracketed, room::kMostConnections);
  if (!socket) {
    return Error{Code::kIo, tr("cannot listen on {1}: {2}. Try 0.0.0.0:0, which picks a free port",
                               where, socket.error().message)};
  }
  const bool everywhere = host == "0.0.0.0" || host == "[::]";
  std::vector<std::string> addresses;
  const std::vector<OwnAddress> all =
      everywhere ? own_ip_addresses() : std::vector<OwnAddress>(1, {host, ""});
  for (const OwnAddress& own : all)
    addresses.push_back("http://" + own.ip + ":" + std::to_string(socket->port()) + "/");
  return Listening{*std::move(socket), addresses.front(), own_names(host), addresses};
}

}  // namespace network
