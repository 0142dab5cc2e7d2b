#include "storage/database_locks.h"

#include <windows.h>
// These come after windows.h.
#include <fcntl.h>
#include <io.h>

#include <cerrno>
#include <filesystem>

namespace storage {
namespace {

HANDLE locked_handle(int file) { return reinterpret_cast<HANDLE>(::_get_osfhandle(file)); }

int open_shared(const std::filesystem::path& path, DWORD creation, DWORD attributes) {
  const HANDLE handle = ::CreateFileW(path.c_str(), GENERIC_READ,
                                      FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE,
                                      nullptr, creation, attributes, nullptr);
  if (handle == INVALID_HANDLE_VALUE) return -1;
  return ::_open_osfhandle(reinterpret_cast<std::intptr_t>(handle), _O_NOINHERIT);
}

// Returns false if somebody else is in the way.
bool try_lock(int file, ByteRange range, DWORD flags) {
  OVERLAPPED place{};
  place.Offset = range.first;
  return ::LockFileEx(locked_handle(file), flags | LOCKFILE_FAIL_IMMEDIATELY, 0, range.size, 0,
                      &place) != 0 ||
         ::GetLastError() != ERROR_LOCK_VIOLATION;
}

}  // namespace

// A folder cannot be locked here. So an empty file among the user's temporary files stands for it,
// and is named after the folder's number on its disk.
int open_folder_to_lock(const std::string& folder) {
  std::error_code error;
  errno = std::filesystem::exists(folder, error) ? ENOTDIR : ENOENT;
  if (!std::filesystem::is_directory(folder, error)) return -1;
  const int itself = open_shared(folder, OPEN_EXISTING, FILE_FLAG_BACKUP_SEMANTICS);
  BY_HANDLE_FILE_INFORMATION about{};
  const bool known =
      itself >= 0 && ::GetFileInformationByHandle(locked_handle(itself), &about) != 0;
  if (itself >= 0) ::_close(itself);
  const std::string name = "raftarium-" + std::to_string(about.dwVolumeSerialNumber) + "-" +
                           std::to_string(about.nFileIndexHigh) + "-" +
                           std::to_string(about.nFileIndexLow) + ".lock";
  const std::filesystem::path place = std::filesystem::temp_directory_path(error) / name;
  const int file = known ? open_shared(place, OPEN_ALWAYS, FILE_ATTRIBUTE_TEMPORARY) : -1;
  errno = EACCES;
  return file;
}

int lock_folder(int folder, FolderUse use) {
  unlock(folder, {});
  if (use == FolderUse::kNone) return 0;
  return try_lock(folder, {}, use == FolderUse::kWriting ? LOCKFILE_EXCLUSIVE_LOCK : 0)
             ? 0
             : EWOULDBLOCK;
}

int open_file_to_lock(const std::string& path) { return open_shared(path, OPEN_EXISTING, 0); }

bool lock_for_reading(int file, ByteRange range) { return try_lock(file, range, 0); }

bool lock_for_writing(int file, ByteRange range) {
  return try_lock(file, range, LOCKFILE_EXCLUSIVE_LOCK);
}

void unlock(int file, ByteRange range) {
  ::UnlockFile(locked_handle(file), range.first, 0, range.size, 0);
}

bool is_locked_by_writer(int file, ByteRange range) {
  if (!try_lock(file, range, 0)) return true;
  unlock(file, range);
  return false;
}

void close_locked(int file) { ::_close(file); }
void wait_for_lock(unsigned millis) { ::Sleep(millis); }

}  // namespace storage
