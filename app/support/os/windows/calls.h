// What all calls of Windows need: its headers, its texts, and its errors.
#pragma once

// Winsock must come before the older version that windows.h would bring.
#include <winsock2.h>
// The rest of Windows.
#include <windows.h>

#include <string>
#include <string_view>
#include <utility>

namespace os {

std::wstring wide(std::string_view text);
std::string narrow(std::wstring_view text);
// These also convert between '/' and '\'. A wide path may be longer than 260 characters.
std::wstring wide_path(const std::string& path);
std::string narrow_path(std::wstring_view path);
// Makes the path absolute. Empty: it is not valid.
std::wstring full_path(const std::wstring& path);

// Empty if the variable is not set.
std::wstring variable(const wchar_t* name);
// Windows's own sentence for an error, without the full stop.
std::string message_of(DWORD error);

class Handle {
 public:
  Handle() = default;
  explicit Handle(HANDLE handle) : handle_(handle == INVALID_HANDLE_VALUE ? nullptr : handle) {}
  Handle(Handle&& other) noexcept : handle_(other.release()) {}
  Handle& operator=(Handle&& other) noexcept {
    std::swap(handle_, other.handle_);
    return *this;
  }
  ~Handle() {
    if (handle_ != nullptr) ::CloseHandle(handle_);
  }

  explicit operator bool() const { return handle_ != nullptr; }
  HANDLE get() const { return handle_; }
  HANDLE release() { return std::exchange(handle_, nullptr); }

 private:
  HANDLE handle_ = nullptr;
};

// Owns an object of COM.
template <class Interface>
class Object {
 public:
  Object() = default;
  Object(const Object&) = delete;
  Object& operator=(const Object&) = delete;
  ~Object() {
    if (object_ != nullptr) object_->Release();
  }

  Interface* operator->() const { return object_; }
  Interface* get() const { return object_; }
  // Where a call puts the object.
  Interface** place() { return &object_; }

 private:
  Interface* object_ = nullptr;
};

}  // namespace os
