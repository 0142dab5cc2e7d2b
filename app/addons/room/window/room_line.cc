#include "app/addons/room/window/room_line.h"

#include <utility>

#include "app/addons/room/network/listening.h"
#include "app/addons/room/network/server.h"

namespace ui {

Result<std::unique_ptr<host::Line>> open_room_line(const std::string& where) {
  if (where.find('/') != std::string::npos) {
    RAFT_TRY_ASSIGN(const host::RoomAddress address, host::parse_room_address(where));
    return network::remote_line(address);
  }
  RAFT_TRY_ASSIGN(std::shared_ptr<network::Server> server,
                  network::Server::start({.listen = where}));
  return network::local_line(std::move(server));
}

std::vector<RoomPlace> room_places() {
  std::vector<RoomPlace> places;
  for (const network::OwnAddress& own : network::own_ip_addresses())
    places.push_back({own.ip + ":7080", own.device});
  return places;
}

std::string usual_room() { return room_places().front().where; }

}  // namespace ui
