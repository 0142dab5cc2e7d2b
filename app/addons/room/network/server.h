// A room's HTTP server. One thread of its own serves all phones, so a vote never waits for a frame
// of the window. A request that waits for news is suspended, and needs no thread.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "app/addons/room/host/line.h"
#include "app/addons/room/room/routes.h"

namespace network {

class Server {
 public:
  struct Options {
    std::string listen{};   // HOST:PORT
    std::string address{};  // what phones open, if a proxy stands before the room
    std::string key{};      // empty: a new one
    bool plays = false;     // see room::Site
  };
  // Errors: kInvalidArgument for an option; kIo if it cannot listen, or libmicrohttpd is missing.
  static Result<std::shared_ptr<Server>> start(const Options& options);
  virtual ~Server() = default;

  // Calls `use` while no request is answered. Afterwards, it wakes the requests that have news or
  // have waited long enough. Call it at least once a second.
  virtual void with_routes(const std::function<void(room::Routes&, double now)>& use) = 0;
  virtual const std::string& address() const = 0;
  virtual const std::string& key() const = 0;
};

// A line to a room in this program. The room lives at least as long as the line.
std::unique_ptr<host::Line> local_line(std::shared_ptr<Server> server);
// A line to a room elsewhere. Errors: kIo if libcurl is missing.
Result<std::unique_ptr<host::Line>> remote_line(const host::RoomAddress& address);

}  // namespace network
