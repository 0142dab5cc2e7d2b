// The system's locks on files and folders. A lock ends when its file is closed, however the program
// ends.
#pragma once

#include <cstdint>
#include <string>

namespace storage {

// Returns the descriptor that stands for the folder, or -1 with errno set.
int open_folder_to_lock(const std::string& folder);
enum class FolderUse : std::uint8_t { kNone, kReading, kWriting };
// Does not wait. Returns 0, EWOULDBLOCK if somebody else is in the way, or another errno.
int lock_folder(int folder, FolderUse use);

// Returns -1 on failure.
int open_file_to_lock(const std::string& path);
struct ByteRange {
  std::uint32_t first = 0, size = 1;
};
// Returns false if a writer locks a part of the range. Without lock support it returns true.
bool lock_for_reading(int file, ByteRange range);
// The same, but readers are in the way too. REQUIRES: the file is open for writing.
bool lock_for_writing(int file, ByteRange range);
void unlock(int file, ByteRange range);
bool is_locked_by_writer(int file, ByteRange range);

void close_locked(int file);
// Sleeps between two tries.
void wait_for_lock(unsigned millis);

}  // namespace storage
