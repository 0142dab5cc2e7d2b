// A file descriptor that closes itself, and the loops around read() and write().
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace files {

class Descriptor {
 public:
  Descriptor() = default;
  explicit Descriptor(int number) : number_(number) {}
  Descriptor(Descriptor&& other) noexcept : number_(std::exchange(other.number_, -1)) {}
  Descriptor& operator=(Descriptor&& other) noexcept {
    std::swap(number_, other.number_);
    return *this;
  }
  ~Descriptor();  // leaves errno unchanged

  explicit operator bool() const { return number_ >= 0; }
  int get() const { return number_; }

 private:
  int number_ = -1;
};

// Both return 0, or the errno of the call that failed. read_all() appends to `bytes` until the file
// ends or `bytes` is longer than `limit`.
int write_all(int descriptor, std::string_view bytes);
int read_all(int descriptor, std::string& bytes, std::uint64_t limit);

// Syncs the folder, so that a new file's name is durable. Ignores errors, because some file systems
// cannot sync folders.
void sync_folder_of(const std::string& path);

}  // namespace files
