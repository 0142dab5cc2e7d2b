#include "app/support/os/windows/calls.h"

#include <algorithm>
#include <array>

namespace os {

std::wstring wide(std::string_view text) {
  const auto size = static_cast<int>(text.size());
  std::wstring out(text.size(), L'\0');
  out.resize(static_cast<std::size_t>(
      ::MultiByteToWideChar(CP_UTF8, 0, text.data(), size, out.data(), size)));
  return out;
}

std::string narrow(std::wstring_view text) {
  const auto size = static_cast<int>(text.size());
  std::string out(3 * text.size(), '\0');
  out.resize(static_cast<std::size_t>(::WideCharToMultiByte(
      CP_UTF8, 0, text.data(), size, out.data(), 3 * size, nullptr, nullptr)));
  return out;
}

std::wstring full_path(const std::wstring& path) {
  std::wstring whole(::GetFullPathNameW(path.c_str(), 0, nullptr, nullptr), L'\0');
  whole.resize(
      ::GetFullPathNameW(path.c_str(), static_cast<DWORD>(whole.size()), whole.data(), nullptr));
  return whole;
}

std::wstring wide_path(const std::string& path) {
  std::wstring out = wide(path);
  std::replace(out.begin(), out.end(), L'/', L'\\');
  const std::wstring whole = full_path(out);
  // A new folder's path must leave room for a name.
  constexpr std::size_t kLongest = MAX_PATH - 13;
  if (whole.size() <= kLongest || whole.starts_with(LR"(\\?\)")) return out;
  return whole.starts_with(LR"(\\)") ? LR"(\\?\UNC)" + whole.substr(1) : LR"(\\?\)" + whole;
}

std::string narrow_path(std::wstring_view path) {
  std::string out = narrow(path);
  std::replace(out.begin(), out.end(), '\\', '/');
  return out;
}

std::wstring variable(const wchar_t* name) {
  std::wstring value(::GetEnvironmentVariableW(name, nullptr, 0), L'\0');
  value.resize(::GetEnvironmentVariableW(name, value.data(), static_cast<DWORD>(value.size())));
  return value;
}

std::string message_of(DWORD error) {
  std::array<wchar_t, 512> text{};
  // WinHTTP keeps its own messages.
  const HMODULE http = ::GetModuleHandleW(L"winhttp.dll");
  const DWORD size =
      ::FormatMessageW(FORMAT_MESSAGE_FROM_SYSTEM | FORMAT_MESSAGE_IGNORE_INSERTS |
                           (http == nullptr ? DWORD{0} : DWORD{FORMAT_MESSAGE_FROM_HMODULE}),
                       http, error, 0, text.data(), static_cast<DWORD>(text.size()), nullptr);
  std::string message = narrow({text.data(), size});
  message.erase(message.find_last_not_of(".\r\n ") + 1);
  return message.empty() ? "error " + std::to_string(error) + " of Windows" : message;
}

}  // namespace os
