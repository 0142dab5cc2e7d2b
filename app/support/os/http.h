// Posts to one address over HTTP or HTTPS. It uses the system's library, which knows the
// certificates and the proxy.
#pragma once

#include <chrono>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "raft/result.h"

namespace os {

class Poster {
 public:
  static constexpr std::size_t kMostAnswerBytes = 256U << 10U;
  static constexpr int kPatienceSeconds = 5;  // to connect, and for the next byte
  struct Answer {
    int status = 0;
    std::string body{};
  };

  Poster() = default;
  Poster(const Poster&) = delete;
  Poster& operator=(const Poster&) = delete;
  Poster(Poster&&) = delete;
  Poster& operator=(Poster&&) = delete;
  virtual ~Poster() = default;

  // Gives up the request before.
  virtual void post(std::string body) = 0;
  // Returns the outcome once, and nullopt until then. Errors: kUnavailable.
  virtual std::optional<Result<Answer>> poll() = 0;
  // Returns when poll() may have news, or when the time is over.
  virtual void wait(std::chrono::milliseconds most) = 0;
};

// Each header is a line such as "Expect:". Returns null if the system has no libcurl.
std::unique_ptr<Poster> poster_to(const std::string& url, const std::vector<std::string>& headers);

}  // namespace os
