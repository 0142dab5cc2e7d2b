// A line to a room elsewhere, over HTTP or HTTPS. It makes progress whenever the host asks for
// news.
#include <curl/curl.h>

#include <chrono>
#include <utility>

#include "app/classroom/network/server.h"
#include "app/support/words/tr.h"
#include "os/library.h"

namespace network {
namespace {

const os::Library& libcurl() {
  static const os::Library library{"libcurl.so.4", "libcurl-gnutls.so.4", "libcurl.4.dylib"};
  return library;
}
// LIBCURL(easy_init) is curl_easy_init in that library.
#define LIBCURL(name) libcurl().function<decltype(curl_##name)>("curl_" #name)

class RemoteLine final : public host::Line {
 public:
  explicit RemoteLine(const host::RoomAddress& address) {
    for (const std::string& header :
         {"Authorization: Bearer " + address.key, std::string("Content-Type: application/json"),
          std::string("Expect:")})
      headers_ = LIBCURL(slist_append)(headers_, header.c_str());
    constexpr long kPatience = 5, kMostSeconds = 60;
    const auto set = LIBCURL(easy_setopt);
    set(easy_, CURLOPT_URL, (address.base + "lecture").c_str());
    set(easy_, CURLOPT_HTTPHEADER, headers_);
    set(easy_, CURLOPT_NOSIGNAL, 1L);
    set(easy_, CURLOPT_CONNECTTIMEOUT, kPatience);
    set(easy_, CURLOPT_LOW_SPEED_LIMIT, 1L);
    set(easy_, CURLOPT_LOW_SPEED_TIME, kPatience);
    set(easy_, CURLOPT_TIMEOUT, kMostSeconds);
    set(easy_, CURLOPT_WRITEFUNCTION, &RemoteLine::on_bytes);
    set(easy_, CURLOPT_WRITEDATA, &answer_);
  }
  ~RemoteLine() override {
    LIBCURL(multi_remove_handle)(multi_, easy_);
    LIBCURL(easy_cleanup)(easy_);
    LIBCURL(multi_cleanup)(multi_);
    LIBCURL(slist_free_all)(headers_);
  }
  RemoteLine(const RemoteLine&) = delete;
  RemoteLine& operator=(const RemoteLine&) = delete;
  RemoteLine(RemoteLine&&) = delete;
  RemoteLine& operator=(RemoteLine&&) = delete;

  void send(std::string word) override {
    LIBCURL(multi_remove_handle)(multi_, easy_);
    word_ = std::move(word);
    answer_.clear();
    LIBCURL(easy_setopt)(easy_, CURLOPT_POSTFIELDSIZE, static_cast<long>(word_.size()));
    LIBCURL(easy_setopt)(easy_, CURLOPT_POSTFIELDS, word_.data());
    LIBCURL(multi_add_handle)(multi_, easy_);
  }

  std::optional<Result<std::string>> receive() override {
    // Each round sends one buffer at most.
    constexpr int kRounds = 8;
    int running = 1;
    for (int i = 0; i < kRounds && running > 0; ++i) LIBCURL(multi_perform)(multi_, &running);
    int more = 0;
    const CURLMsg* done = LIBCURL(multi_info_read)(multi_, &more);
    if (done == nullptr) return std::nullopt;
    if (done->data.result != CURLE_OK)
      return Error{Code::kUnavailable, LIBCURL(easy_strerror)(done->data.result)};
    long status = 0;
    LIBCURL(easy_getinfo)(easy_, CURLINFO_RESPONSE_CODE, &status);
    return host::body_or_complaint(status, std::move(answer_));
  }

  void send_last(std::string word) override {
    constexpr int kWaitMilliseconds = 20;
    send(std::move(word));
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(1);
    while (!receive() && std::chrono::steady_clock::now() < end)
      LIBCURL(multi_wait)(multi_, nullptr, 0, kWaitMilliseconds, nullptr);
  }

 private:
  static std::size_t on_bytes(char* bytes, std::size_t /*one*/, std::size_t count, void* to) {
    constexpr std::size_t kMostBytes = 256U << 10U;
    std::string& answer = *static_cast<std::string*>(to);
    if (answer.size() + count > kMostBytes) return 0;
    answer.append(bytes, count);
    return count;
  }

  CURL* easy_ = LIBCURL(easy_init)();
  CURLM* multi_ = LIBCURL(multi_init)();
  curl_slist* headers_ = nullptr;
  std::string word_, answer_;
};

}  // namespace

Result<std::unique_ptr<host::Line>> remote_line(const host::RoomAddress& address) {
  if (!libcurl())
    return Error{Code::kIo, words::tr("a room needs the library {1}; install the package {2}",
                                      "libcurl", "libcurl4")};
  return std::unique_ptr<host::Line>(std::make_unique<RemoteLine>(address));
}

}  // namespace network
