// A line to a room elsewhere, over HTTP or HTTPS. It makes progress whenever the host asks for
// news.
#include <chrono>
#include <utility>

#include "app/addons/room/network/server.h"
#include "app/support/os/http.h"
#include "app/support/words/tr.h"

namespace network {
namespace {

class RemoteLine final : public host::Line {
 public:
  explicit RemoteLine(std::unique_ptr<os::Poster> poster) : poster_(std::move(poster)) {}

  void send(std::string word) override { poster_->post(std::move(word)); }

  std::optional<Result<std::string>> receive() override {
    std::optional<Result<os::Poster::Answer>> answer = poster_->poll();
    if (!answer) return std::nullopt;
    if (!*answer) return answer->error();
    return host::body_or_complaint((*answer)->status, std::move((*answer)->body));
  }

  void send_last(std::string word) override {
    constexpr std::chrono::milliseconds kBetween{20};
    send(std::move(word));
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(1);
    while (!receive() && std::chrono::steady_clock::now() < end) poster_->wait(kBetween);
  }

 private:
  std::unique_ptr<os::Poster> poster_;
};

}  // namespace

Result<std::unique_ptr<host::Line>> remote_line(const host::RoomAddress& address) {
  std::unique_ptr<os::Poster> poster = os::poster_to(
      address.base + "lecture",
      {"Authorization: Bearer " + address.key, "Content-Type: application/json", "Expect:"});
  if (poster == nullptr)
    return Error{Code::kIo, words::tr("a room needs the library {1}; install the package {2}",
                                      "libcurl", "libcurl4")};
  return std::unique_ptr<host::Line>(std::make_unique<RemoteLine>(std::move(poster)));
}

}  // namespace network
