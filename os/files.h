// Calls on open files that Linux and macOS spell differently. They return 0, or the errno of the
// failure.
#pragma once

#include <sys/stat.h>

#include <ctime>

namespace os {

// Waits until the disk has the file's contents.
int sync_data(int file);

// Makes sure that the file can grow to `size` bytes. A file system that cannot promise it
// beforehand fails with another errno than ENOSPC, EDQUOT and EFBIG.
int reserve_room(int file, off_t size);

// When the file was last written.
timespec modified_at(const struct stat& file);

}  // namespace os
