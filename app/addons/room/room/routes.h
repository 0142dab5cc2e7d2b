// Answers a room's HTTP requests, and decides whom to trust. The sockets are in
// app/addons/room/network.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "app/addons/room/room/room.h"
#include "app/addons/room/room/wire.h"

namespace room {

struct HttpRequest {
  std::string method{}, path{};
  std::string host{}, origin{}, fetch_site{};  // the headers Host, Origin and Sec-Fetch-Site
  std::string secret{};                        // a phone's token, or the lecturer's key
  std::string seen{};                          // ?seen=VERSION: wait for another version
  bool dark = false;                           // ?dark
  bool deflate = false;                        // the client accepts that encoding
  std::string body{};
};

struct HttpResponse {
  unsigned status = 200;
  std::string type{};
  std::shared_ptr<const std::string> body{};
  std::string policy{};  // Content-Security-Policy; empty: the strictest
  bool deflated = false;
  std::string location{};  // for a redirection
  std::string allow{};     // with the status 405: the methods that the address takes
};

// What a room serves besides its state.
struct Site {
  std::map<std::string, HttpResponse> files{};  // by path; "/program" may be missing
  std::vector<std::string> names{};             // host names that lead here, in lower case
  bool plays = false;                           // the room plays a playlist itself
};

HttpResponse file_response(std::string type, std::string bytes, std::string policy = {});
HttpResponse complaint(unsigned status, std::string sentence);

class Routes {
 public:
  Routes(Room::Setup setup, Site site);

  // Returns the path within the room, for HttpRequest::path. A proxy may leave the path of the
  // room's address in front of it, or double the first slash.
  std::string own_path(std::string path) const;
  // Call when the headers are there. Returns the refusal, if the body need not even be read.
  std::optional<HttpResponse> refuse(const HttpRequest& request, std::uint64_t length, double now);
  // True if the request waits for news, and there is none. REQUIRES: refuse() has let it pass.
  bool waits(const HttpRequest& request) const;
  // REQUIRES: refuse() has let it pass.
  HttpResponse answer(const HttpRequest& request, double now);

  Room& room() { return room_; }
  // For a room that plays a playlist.
  void show_desk(Desk desk);
  std::vector<std::string> take_orders();

 private:
  bool is_ours(const HttpRequest& request) const;
  HttpResponse from_phone(const HttpRequest& request);
  HttpResponse from_lecturer(const HttpRequest& request, double now);
  HttpResponse join(const HttpRequest& request, double now);
  HttpResponse state_of(const std::string& token) const;
  HttpResponse picture(const HttpRequest& request);
  HttpResponse souvenir(const std::string& name) const;

  Site site_;
  Room room_;
  Desk desk_;
  std::vector<std::string> orders_;
  std::uint64_t deflated_number_ = 0;
  std::array<std::shared_ptr<const std::string>, 2> deflated_;  // the light and the dark picture
};

}  // namespace room
