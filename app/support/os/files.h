// The calls on files that the standard library lacks. A file is a descriptor of the C library, is
// binary, and is not inherited by other programs. An open file can be renamed and removed. Unless
// it says otherwise, a function returns 0, or the errno of its failure.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace os {

enum class Opening : std::uint8_t {
  kRead,
  kReadAtOnce,   // does not wait for a pipe's writer
  kReadNoLink,   // the same, and refuses a symbolic link
  kWrite,        // a file that exists
  kNew,          // to read and write; fails with EEXIST
  kNewPrivate,   // the same, and only the user may read it
  kAnyPrivate,   // a file that exists, or else a new private one
  kEmptyPrivate  // the same, but emptied
};
// Both return -1 and set errno if they fail.
int open_file(const std::string& path, Opening how);
int copy_of_standard_input();
int close_file(int file);

// Both return the number of bytes, or -1 and set errno.
std::int64_t read_some(int file, std::span<char> to);
std::int64_t write_some(int file, std::string_view bytes);
int seek_to(int file, std::uint64_t place);
int cut_to(int file, std::uint64_t size);
// Waits until the disk has the file's contents. sync_file() also waits for its times and rights.
int sync_data(int file);
int sync_file(int file);
// Makes the names in the folder durable, as far as the file system can.
void sync_folder(const std::string& folder);
// Makes sure that the file can grow to `size` bytes. Returns ENOSPC or a like number if it cannot,
// and another one if the file system cannot promise it beforehand.
int reserve_room(int file, std::uint64_t size);
bool means_no_room(int number);

struct FileFacts {
  enum class Kind : std::uint8_t { kRegular, kFolder, kPipe, kOther };
  Kind kind = Kind::kOther;
  std::uint64_t size = 0;
  std::uint64_t names = 1;             // its hard links
  std::uint64_t device = 0, node = 0;  // together they tell files apart
  std::uint64_t written = 0;           // a time in the system's own unit
};
// Both set errno if they fail.
std::optional<FileFacts> facts_of(int file);
std::optional<FileFacts> facts_of(const std::string& path);
// Returns EBUSY if another program holds the file, and EACCES if it is read-only.
int check_replaceable(const std::string& path);

// Gives the file the owner and the rights of `old`, as far as we are allowed to.
void take_over_rights(int file, const std::string& old);
int keep_from_others(int file);

// Replaces `to` if it exists.
int rename_file(const std::string& from, const std::string& to);
// Gives the file a second name.
int link_file(const std::string& from, const std::string& to);
int remove_file(const std::string& path);
int make_private_folder(const std::string& path);

// A lock keeps out other lockers, but no readers or writers. It ends when the file is closed.
enum class Locking : std::uint8_t { kAlone, kAloneOrFail, kSharedOrFail };
// Returns EWOULDBLOCK if somebody else has the lock.
int lock_file(int file, Locking how);

inline constexpr std::string_view kShareIsGone =
    "the network share cannot be reached; connect it again, or choose another folder";
// Like std::strerror(), but it also knows of shares, and that another program can hold a file.
std::string error_text(int number);

}  // namespace os
