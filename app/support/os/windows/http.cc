#include "app/support/os/http.h"

#include "app/support/os/windows/calls.h"
// This needs windows.h.
#include <winhttp.h>

#include <array>
#include <future>
#include <thread>

namespace os {
namespace {

using Internet = std::shared_ptr<void>;

Internet owned(HINTERNET handle) {
  return handle == nullptr ? nullptr : Internet(handle, ::WinHttpCloseHandle);
}

// A request that was given up may outlive its poster, so it has a copy of this.
struct Destination {
  Internet session, connection;
  std::wstring path, headers;
  bool secure = false;
};

Result<Poster::Answer> exchange(const Destination& to, std::string body) {
  const auto failed = [] { return Error{Code::kUnavailable, message_of(::GetLastError())}; };
  if (to.connection == nullptr) return Error{Code::kUnavailable, "the address is not valid"};
  const Internet request =
      owned(::WinHttpOpenRequest(to.connection.get(), L"POST", to.path.c_str(), nullptr, nullptr,
                                 nullptr, to.secure ? WINHTTP_FLAG_SECURE : 0));
  // The key must reach no other host.
  DWORD redirects = WINHTTP_DISABLE_REDIRECTS, status = 0, size = sizeof status;
  const auto length = static_cast<DWORD>(body.size());
  if (request == nullptr ||
      ::WinHttpSetOption(request.get(), WINHTTP_OPTION_DISABLE_FEATURE, &redirects,
                         sizeof redirects) == 0 ||
      ::WinHttpSendRequest(request.get(), to.headers.c_str(), static_cast<DWORD>(to.headers.size()),
                           body.data(), length, length, 0) == 0 ||
      ::WinHttpReceiveResponse(request.get(), nullptr) == 0 ||
      ::WinHttpQueryHeaders(request.get(), WINHTTP_QUERY_STATUS_CODE | WINHTTP_QUERY_FLAG_NUMBER,
                            nullptr, &status, &size, nullptr) == 0)
    return failed();
  Poster::Answer answer{static_cast<int>(status)};
  std::array<char, 16384> buffer{};
  for (DWORD count = 1; count > 0; answer.body.append(buffer.data(), count)) {
    if (answer.body.size() > Poster::kMostAnswerBytes)
      return Error{Code::kUnavailable, "the answer is too long"};
    if (::WinHttpReadData(request.get(), buffer.data(), static_cast<DWORD>(buffer.size()),
                          &count) == 0)
      return failed();
  }
  return answer;
}

class WindowsPoster final : public Poster {
 public:
  WindowsPoster(const std::wstring& url, const std::vector<std::string>& headers) {
    for (const std::string& header : headers) {
      if (!header.ends_with(':')) to_.headers += wide(header) + L"\r\n";
    }
    URL_COMPONENTS parts{};
    parts.dwStructSize = sizeof parts;
    parts.dwHostNameLength = parts.dwUrlPathLength = 1;  // asks for them
    to_.session = owned(
        ::WinHttpOpen(L"Raftarium", WINHTTP_ACCESS_TYPE_AUTOMATIC_PROXY, nullptr, nullptr, 0));
    if (to_.session == nullptr || ::WinHttpCrackUrl(url.c_str(), 0, 0, &parts) == 0) return;
    constexpr int kMillis = 1000 * kPatienceSeconds;
    ::WinHttpSetTimeouts(to_.session.get(), kMillis, kMillis, kMillis, kMillis);
    const std::wstring host(parts.lpszHostName, parts.dwHostNameLength);
    to_.connection = owned(::WinHttpConnect(to_.session.get(), host.c_str(), parts.nPort, 0));
    to_.path.assign(parts.lpszUrlPath, parts.dwUrlPathLength);
    to_.secure = parts.nScheme == INTERNET_SCHEME_HTTPS;
  }

  void post(std::string body) override {
    std::packaged_task<Result<Answer>(const Destination&, std::string)> work(exchange);
    answer_ = work.get_future();
    std::thread(std::move(work), to_, std::move(body)).detach();
  }

  std::optional<Result<Answer>> poll() override {
    if (!answer_.valid() || answer_.wait_for(std::chrono::seconds(0)) != std::future_status::ready)
      return std::nullopt;
    return answer_.get();
  }

  void wait(std::chrono::milliseconds most) override {
    if (answer_.valid()) answer_.wait_for(most);
  }

 private:
  Destination to_;
  std::future<Result<Answer>> answer_;
};

}  // namespace

std::unique_ptr<Poster> poster_to(const std::string& url, const std::vector<std::string>& headers) {
  return std::make_unique<WindowsPoster>(wide(url), headers);
}

}  // namespace os
