#include "app/addons/room/network/server.h"

#include <algorithm>
#include <cctype>
#include <chrono>
#include <mutex>
#include <qrcodegen.hpp>
#include <utility>

#include "app/addons/room/network/listening.h"
#include "app/addons/room/network/microhttpd_functions.h"
#include "app/addons/room/network/site.h"
#include "app/simulation/scenario/cursor.h"
#include "app/support/characters/page_address.h"
#include "app/support/os/system.h"
#include "app/support/words/tr.h"

namespace network {
namespace {

using words::tr;

constexpr std::size_t kMostHeaderBytes = 16U << 10U;
// The library reads into one half of this. The other half takes its copy of the cookies, and a list
// of them. A browser sends all cookies of the host, even though a room sets none.
constexpr std::size_t kConnectionBytes = 4 * kMostHeaderBytes;
constexpr unsigned kIdleSeconds = 30;
constexpr std::size_t kShortestKey = 16, kLongestAddress = 200;

double seconds_now() {
  return std::chrono::duration<double>(std::chrono::steady_clock::now().time_since_epoch()).count();
}

std::string new_key() {
  std::string key;
  while (key.size() < 2 * kShortestKey) key += "0123456789abcdef"[os::secret_number() % 16];
  return key;
}

room::Qr qr_of(const std::string& text) {
  const auto code = qrcodegen::QrCode::encodeText(text.c_str(), qrcodegen::QrCode::Ecc::LOW);
  room::Qr rows(static_cast<std::size_t>(code.getSize()));
  for (int y = 0; y < code.getSize(); ++y) {
    for (int x = 0; x < code.getSize(); ++x)
      rows[static_cast<std::size_t>(y)] += code.getModule(x, y) ? '1' : '0';
  }
  return rows;
}

// One request, from its headers until its answer is sent.
struct Exchange {
  MHD_Connection* connection = nullptr;
  room::HttpRequest request{};
  double began = 0;
  bool woken = false;
  std::shared_ptr<const std::string> answer{};
};

std::string value_of(MHD_Connection* connection, MHD_ValueKind kind, const char* name) {
  const char* value = MHD(lookup_connection_value)(connection, kind, name);
  return value == nullptr ? "" : value;
}

room::HttpRequest request_of(MHD_Connection* connection, const char* method, std::string path) {
  const auto header = [connection](const char* name) {
    return value_of(connection, MHD_HEADER_KIND, name);
  };
  // A browser adds no such header by itself, as it would a cookie.
  constexpr std::string_view kBearer = "Bearer ";
  const std::string secret = header("Authorization");
  return {.method = method,
          .path = std::move(path),
          .host = header("Host"),
          .origin = header("Origin"),
          .fetch_site = header("Sec-Fetch-Site"),
          .secret = secret.starts_with(kBearer) ? secret.substr(kBearer.size()) : "",
          .seen = value_of(connection, MHD_GET_ARGUMENT_KIND, "seen"),
          .dark = value_of(connection, MHD_GET_ARGUMENT_KIND, "theme") == "dark",
          .deflate = header("Accept-Encoding").find("deflate") != std::string::npos};
}

MHD_Result send(Exchange& exchange, const room::HttpResponse& answer) {
  exchange.answer = answer.body;
  // The library only reads the bytes, and `exchange` keeps them until they are sent.
  MHD_Response* response = MHD(create_response_from_buffer)(
      answer.body->size(), const_cast<char*>(answer.body->data()), MHD_RESPMEM_PERSISTENT);
  if (response == nullptr) return MHD_NO;
  const auto add = MHD(add_response_header);
  add(response, "Content-Type", answer.type.c_str());
  add(response, "Content-Security-Policy",
      answer.policy.empty() ? "default-src 'none'; sandbox" : answer.policy.c_str());
  add(response, "X-Content-Type-Options", "nosniff");
  add(response, "Referrer-Policy", "same-origin");
  add(response, "Cache-Control", "no-store");
  if (answer.deflated) add(response, "Content-Encoding", "deflate");
  if (!answer.location.empty()) add(response, "Location", answer.location.c_str());
  if (!answer.allow.empty()) add(response, "Allow", answer.allow.c_str());
  const MHD_Result queued = MHD(queue_response)(exchange.connection, answer.status, response);
  MHD(destroy_response)(response);
  return queued;
}

class MicroServer final : public Server {
 public:
  MicroServer(const room::Room::Setup& setup, room::Site site)
      : address_(setup.address), key_(setup.key), routes_(setup, std::move(site)) {}
  MicroServer(const MicroServer&) = delete;
  MicroServer& operator=(const MicroServer&) = delete;
  MicroServer(MicroServer&&) = delete;
  MicroServer& operator=(MicroServer&&) = delete;

  ~MicroServer() override {
    if (daemon_ == nullptr) return;
    // The library cannot stop while a request is suspended.
    with_routes([this](room::Routes& /*routes*/, double /*now*/) { stopping_ = true; });
    MHD(stop_daemon)(daemon_);
  }

  bool serve(os::ListeningSocket& socket) {
    constexpr unsigned kFlags =
        unsigned{MHD_USE_AUTO_INTERNAL_THREAD} | unsigned{MHD_ALLOW_SUSPEND_RESUME};
    // The library closes the socket when it stops.
    daemon_ = MHD(start_daemon)(
        kFlags, 0, nullptr, nullptr, &MicroServer::on_request, this, MHD_OPTION_LISTEN_SOCKET,
        static_cast<MHD_socket>(socket.release()), MHD_OPTION_NOTIFY_COMPLETED,
        &MicroServer::on_done, this, MHD_OPTION_CONNECTION_LIMIT, room::kMostConnections,
        MHD_OPTION_CONNECTION_TIMEOUT, kIdleSeconds, MHD_OPTION_CONNECTION_MEMORY_LIMIT,
        kConnectionBytes, MHD_OPTION_END);
    return daemon_ != nullptr;
  }

  void with_routes(const std::function<void(room::Routes&, double)>& use) override {
    const std::lock_guard lock(turn_);
    const double now = seconds_now();
    routes_.room().pass(now);
    use(routes_, now);
    wake(now);
  }
  const std::string& address() const override { return address_; }
  const std::string& key() const override { return key_; }

 private:
  static MHD_Result on_request(void* self, MHD_Connection* connection, const char* path,
                               const char* method, const char* /*version*/, const char* bytes,
                               std::size_t* count, void** own) {
    MicroServer& server = *static_cast<MicroServer*>(self);
    const std::lock_guard lock(server.turn_);
    if (*own == nullptr) {
      auto exchange = std::make_unique<Exchange>(
          Exchange{connection, request_of(connection, method, server.routes_.own_path(path)),
                   seconds_now()});
      *own = exchange.release();
      return server.begin(*static_cast<Exchange*>(*own));
    }
    Exchange& exchange = *static_cast<Exchange*>(*own);
    if (*count == 0) return server.finish(exchange);
    exchange.request.body.append(bytes, std::exchange(*count, 0));
    return MHD_YES;
  }

  static void on_done(void* /*self*/, MHD_Connection* /*connection*/, void** own,
                      MHD_RequestTerminationCode /*why*/) {
    const std::unique_ptr<Exchange> done(static_cast<Exchange*>(std::exchange(*own, nullptr)));
  }

  // The length must be known beforehand, so that no body beyond its limit is ever read.
  MHD_Result begin(Exchange& exchange) {
    const MHD_ConnectionInfo* const head =
        MHD(get_connection_info)(exchange.connection, MHD_CONNECTION_INFO_REQUEST_HEADER_SIZE);
    if (head != nullptr && head->header_size > kMostHeaderBytes)
      return send(exchange,
                  room::complaint(431, "the headers exceed 16 KiB; delete this site's cookies"));
    const std::string length = value_of(exchange.connection, MHD_HEADER_KIND, "Content-Length");
    const auto bytes = scenario::to_number(length.empty() ? "0" : length);
    if (!bytes || !value_of(exchange.connection, MHD_HEADER_KIND, "Transfer-Encoding").empty())
      return send(exchange, room::complaint(411, "a request needs the header Content-Length"));
    const auto refusal = routes_.refuse(exchange.request, *bytes, exchange.began);
    return refusal ? send(exchange, *refusal) : MHD_YES;
  }

  MHD_Result finish(Exchange& exchange) {
    const double now = seconds_now();
    if (!exchange.woken && !stopping_ && routes_.waits(exchange.request)) {
      make_room_for(exchange);
      waiting_.push_back(&exchange);
      MHD(suspend_connection)(exchange.connection);
      return MHD_YES;
    }
    const MHD_Result sent = send(exchange, routes_.answer(exchange.request, now));
    if (exchange.request.method == "POST") wake(now);
    return sent;
  }

  // A reload leaves its request behind, and we cannot see that while it is suspended.
  void make_room_for(const Exchange& exchange) {
    const auto same = [&](const Exchange* one) {
      return one->request.secret == exchange.request.secret;
    };
    if (static_cast<std::size_t>(std::count_if(waiting_.begin(), waiting_.end(), same)) <
        room::kMostWaitsOfPhone)
      return;
    const auto oldest = std::find_if(waiting_.begin(), waiting_.end(), same);
    resume(**oldest);
    waiting_.erase(oldest);
  }

  static void resume(Exchange& exchange) {
    exchange.woken = true;
    MHD(resume_connection)(exchange.connection);
  }

  void wake(double now) {
    const auto due =
        std::stable_partition(waiting_.begin(), waiting_.end(), [&](const Exchange* one) {
          return !stopping_ && now - one->began < room::kLongestWait && routes_.waits(one->request);
        });
    std::for_each(due, waiting_.end(), [](Exchange* one) { resume(*one); });
    waiting_.erase(due, waiting_.end());
  }

  std::string address_, key_;
  MHD_Daemon* daemon_ = nullptr;
  std::mutex turn_;  // guards the members below
  room::Routes routes_;
  std::vector<Exchange*> waiting_;
  bool stopping_ = false;
};

class LocalLine final : public host::Line {
 public:
  explicit LocalLine(std::shared_ptr<Server> server) : server_(std::move(server)) {}

  void send(std::string word) override {
    Result<room::Word> read = room::from_json<room::Word>(word);
    if (!read) {
      answer_ = read.error();
      return;
    }
    server_->with_routes([&](room::Routes& routes, double now) {
      answer_ = room::to_json(routes.room().hear(*std::move(read), now));
    });
  }
  std::optional<Result<std::string>> receive() override {
    return std::exchange(answer_, std::nullopt);
  }
  void send_last(std::string word) override { send(std::move(word)); }

 private:
  std::shared_ptr<Server> server_;
  std::optional<Result<std::string>> answer_;
};

Status check(const Server::Options& options) {
  const std::string& address = options.address;
  if (!address.empty() &&
      (!characters::is_page_address(address) || address.size() > kLongestAddress ||
       address.find_first_of("#?") != std::string::npos))
    return Error{Code::kInvalidArgument,
                 "--address: expected what phones open, such as https://example.org/raft/"};
  const bool plain = std::all_of(options.key.begin(), options.key.end(), [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0;
  });
  if (!options.key.empty() && (options.key.size() < kShortestKey || !plain))
    return Error{Code::kInvalidArgument,
                 "RAFTARIUM_ROOM_KEY: expected 16 or more letters and digits"};
  return ok();
}

}  // namespace

Result<std::shared_ptr<Server>> Server::start(const Options& options) {
  RAFT_TRY(check(options));
  if (MHD(start_daemon) == nullptr)
    return Error{Code::kIo, tr("a room needs the library {1}; install the package {2}",
                               "libmicrohttpd", "libmicrohttpd12")};
  RAFT_TRY_ASSIGN(Listening listening, listen_on(options.listen));
  room::Site site = room_site(options.plays);
  site.names = std::move(listening.names);
  const std::string address = options.address.empty() ? listening.address : options.address;
  const room::Room::Setup setup{
      address + (address.ends_with('/') ? "" : "/"),
      options.key.empty() ? new_key() : options.key,
      site.files.contains("/program"),
      os::secret_number,
      qr_of,
      options.address.empty() ? listening.addresses : std::vector<std::string>{}};
  auto server = std::make_shared<MicroServer>(setup, std::move(site));
  if (!server->serve(listening.socket))
    return Error{Code::kIo, tr("the room's server cannot be started")};
  return std::shared_ptr<Server>(std::move(server));
}

std::unique_ptr<host::Line> local_line(std::shared_ptr<Server> server) {
  return std::make_unique<LocalLine>(std::move(server));
}

}  // namespace network
