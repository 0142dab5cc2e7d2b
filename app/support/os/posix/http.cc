#include "app/support/os/http.h"

#include <curl/curl.h>

#include <utility>

#include "app/support/os/library.h"

namespace os {
namespace {

const Library& libcurl() {
  static const Library library{"libcurl.so.4", "libcurl-gnutls.so.4", "libcurl.4.dylib"};
  return library;
}
// LIBCURL(easy_init) is curl_easy_init in that library.
#define LIBCURL(name) libcurl().function<decltype(curl_##name)>("curl_" #name)

class CurlPoster final : public Poster {
 public:
  CurlPoster(const std::string& url, const std::vector<std::string>& headers) {
    for (const std::string& header : headers)
      headers_ = LIBCURL(slist_append)(headers_, header.c_str());
    constexpr long kPatience = kPatienceSeconds, kMostSeconds = 60;
    const auto set = LIBCURL(easy_setopt);
    set(easy_, CURLOPT_URL, url.c_str());
    set(easy_, CURLOPT_HTTPHEADER, headers_);
    set(easy_, CURLOPT_NOSIGNAL, 1L);
    set(easy_, CURLOPT_CONNECTTIMEOUT, kPatience);
    set(easy_, CURLOPT_LOW_SPEED_LIMIT, 1L);
    set(easy_, CURLOPT_LOW_SPEED_TIME, kPatience);
    set(easy_, CURLOPT_TIMEOUT, kMostSeconds);
    set(easy_, CURLOPT_WRITEFUNCTION, &CurlPoster::on_bytes);
    set(easy_, CURLOPT_WRITEDATA, &answer_);
  }
  ~CurlPoster() override {
    LIBCURL(multi_remove_handle)(multi_, easy_);
    LIBCURL(easy_cleanup)(easy_);
    LIBCURL(multi_cleanup)(multi_);
    LIBCURL(slist_free_all)(headers_);
  }
  CurlPoster(const CurlPoster&) = delete;
  CurlPoster& operator=(const CurlPoster&) = delete;
  CurlPoster(CurlPoster&&) = delete;
  CurlPoster& operator=(CurlPoster&&) = delete;

  void post(std::string body) override {
    LIBCURL(multi_remove_handle)(multi_, easy_);
    body_ = std::move(body);
    answer_.clear();
    LIBCURL(easy_setopt)(easy_, CURLOPT_POSTFIELDSIZE, static_cast<long>(body_.size()));
    LIBCURL(easy_setopt)(easy_, CURLOPT_POSTFIELDS, body_.data());
    LIBCURL(multi_add_handle)(multi_, easy_);
  }

  std::optional<Result<Answer>> poll() override {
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
    return Answer{static_cast<int>(status), std::move(answer_)};
  }

  void wait(std::chrono::milliseconds most) override {
    LIBCURL(multi_wait)(multi_, nullptr, 0, static_cast<int>(most.count()), nullptr);
  }

 private:
  static std::size_t on_bytes(char* bytes, std::size_t /*one*/, std::size_t count, void* to) {
    std::string& answer = *static_cast<std::string*>(to);
    if (answer.size() + count > kMostAnswerBytes) return 0;
    answer.append(bytes, count);
    return count;
  }

  CURL* easy_ = LIBCURL(easy_init)();
  CURLM* multi_ = LIBCURL(multi_init)();
  curl_slist* headers_ = nullptr;
  std::string body_, answer_;
};

}  // namespace

std::unique_ptr<Poster> poster_to(const std::string& url, const std::vector<std::string>& headers) {
  return libcurl() ? std::make_unique<CurlPoster>(url, headers) : nullptr;
}

}  // namespace os
