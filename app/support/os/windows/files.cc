#include "app/support/os/files.h"

#include "app/support/os/paths.h"
#include "app/support/os/windows/calls.h"
// These come after windows.h.
#include <fcntl.h>
#include <io.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <vector>

namespace os {
namespace {

constexpr DWORD kShareAll = FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE;
constexpr std::size_t kMostAtOnce = 1U << 30U;

int errno_of(DWORD error) {
  switch (error) {
    case ERROR_FILE_NOT_FOUND:
    case ERROR_PATH_NOT_FOUND:
    case ERROR_INVALID_DRIVE:
      return ENOENT;
    case ERROR_BAD_NETPATH:
    case ERROR_BAD_NET_NAME:
    case ERROR_NETNAME_DELETED:
    case ERROR_REM_NOT_LIST:
    case ERROR_UNEXP_NET_ERR:
    case ERROR_VC_DISCONNECTED:
    case ERROR_NETWORK_UNREACHABLE:
    case ERROR_HOST_UNREACHABLE:
      return ENETDOWN;
    case ERROR_FILE_EXISTS:
    case ERROR_ALREADY_EXISTS:
      return EEXIST;
    case ERROR_ACCESS_DENIED:
      return EACCES;
    case ERROR_WRITE_PROTECT:
      return EROFS;
    case ERROR_SHARING_VIOLATION:
    case ERROR_LOCK_VIOLATION:
    case ERROR_USER_MAPPED_FILE:
      return EBUSY;
    case ERROR_DISK_FULL:
    case ERROR_HANDLE_DISK_FULL:
    case ERROR_DISK_QUOTA_EXCEEDED:
      return ENOSPC;
    case ERROR_INVALID_NAME:
    case ERROR_BAD_PATHNAME:
      return EILSEQ;
    case ERROR_FILENAME_EXCED_RANGE:
      return ENAMETOOLONG;
    case ERROR_BROKEN_PIPE:
    case ERROR_NO_DATA:
      return EPIPE;
    default:
      return EIO;
  }
}

int errno_unless(BOOL done) { return done != 0 ? 0 : errno = errno_of(::GetLastError()); }

// A share that has gone away may look like a missing file.
int blame_share(int failure, const std::string& path) {
  if (failure != ENOENT) return failure;
  const std::string share = share_of(full_path(wide(path)));
  const bool gone = !share.empty() &&
                    ::GetFileAttributesW(wide_path(share + "/").c_str()) == INVALID_FILE_ATTRIBUTES;
  return errno = gone ? ENETDOWN : failure;
}

HANDLE handle_of(int file) { return reinterpret_cast<HANDLE>(::_get_osfhandle(file)); }

// The last flag lets it open a folder, too.
Handle opened(const std::wstring& path, DWORD access, DWORD creation = OPEN_EXISTING) {
  return Handle(::CreateFileW(path.c_str(), access, kShareAll, nullptr, creation,
                              creation == OPEN_EXISTING ? FILE_FLAG_BACKUP_SEMANTICS : 0, nullptr));
}

std::optional<FileFacts> facts_in(HANDLE handle) {
  using Kind = FileFacts::Kind;
  const DWORD type = ::GetFileType(handle);
  if (type == FILE_TYPE_PIPE || type == FILE_TYPE_CHAR)
    return FileFacts{.kind = type == FILE_TYPE_PIPE ? Kind::kPipe : Kind::kOther};
  BY_HANDLE_FILE_INFORMATION about{};
  if (errno_unless(::GetFileInformationByHandle(handle, &about)) != 0) return std::nullopt;
  const auto joined = [](DWORD high, DWORD low) { return std::uint64_t{high} << 32U | low; };
  const bool folder = (about.dwFileAttributes & FILE_ATTRIBUTE_DIRECTORY) != 0;
  return FileFacts{
      .kind = folder ? Kind::kFolder : Kind::kRegular,
      .size = joined(about.nFileSizeHigh, about.nFileSizeLow),
      .names = about.nNumberOfLinks,
      .device = about.dwVolumeSerialNumber,
      .node = joined(about.nFileIndexHigh, about.nFileIndexLow),
      .written = joined(about.ftLastWriteTime.dwHighDateTime, about.ftLastWriteTime.dwLowDateTime)};
}

// NTFS can replace a file that is open, in one step.
bool rename_as_posix(const std::wstring& from, const std::wstring& to) {
  constexpr DWORD kReplace = 1, kAsPosix = 2;
  const std::wstring whole = full_path(to);
  const Handle file = opened(from, DELETE);
  if (whole.empty() || !file) return false;
  std::vector<FILE_RENAME_INFO> room(2 + sizeof(wchar_t) * whole.size() / sizeof(FILE_RENAME_INFO));
  room[0].Flags = kReplace | kAsPosix;
  room[0].FileNameLength = static_cast<DWORD>(sizeof(wchar_t) * whole.size());
  std::memcpy(reinterpret_cast<char*>(room.data()) + offsetof(FILE_RENAME_INFO, FileName),
              whole.data(), room[0].FileNameLength);
  return ::SetFileInformationByHandle(file.get(), FileRenameInfoEx, room.data(),
                                      static_cast<DWORD>(room.size() * sizeof room[0])) != 0;
}

// Other file systems can only move an open file out of the way. Its name keeps the ending, so that
// it still opens if the program is killed in between.
int rename_in_two_steps(const std::wstring& from, const std::wstring& to) {
  const std::filesystem::path target(to);
  const std::wstring aside = std::filesystem::path(target).replace_extension(
      L".old" + std::to_wstring(::GetCurrentProcessId()) + target.extension().native());
  if (const int failure = errno_unless(::MoveFileExW(to.c_str(), aside.c_str(), 0))) return failure;
  const int failure = errno_unless(::MoveFileExW(from.c_str(), to.c_str(), MOVEFILE_WRITE_THROUGH));
  if (failure == 0) ::DeleteFileW(aside.c_str());
  if (failure != 0) ::MoveFileExW(aside.c_str(), to.c_str(), 0);
  return failure;
}

int rename_once(const std::wstring& from, const std::wstring& to) {
  if (rename_as_posix(from, to)) return 0;
  const int failure = errno_unless(
      ::MoveFileExW(from.c_str(), to.c_str(), MOVEFILE_REPLACE_EXISTING | MOVEFILE_WRITE_THROUGH));
  const DWORD target = ::GetFileAttributesW(to.c_str());
  const bool in_the_way = failure == EACCES && target != INVALID_FILE_ATTRIBUTES &&
                          (target & (FILE_ATTRIBUTE_DIRECTORY | FILE_ATTRIBUTE_READONLY)) == 0;
  return in_the_way ? rename_in_two_steps(from, to) : failure;
}

// Virus scanners and indexers hold a new file for a moment.
template <class Call>
int when_free(const Call& call) {
  constexpr int kTries = 10;
  constexpr DWORD kPauseMillis = 30;
  for (int tries = 1;; ++tries) {
    const int failure = call();
    if (failure != EBUSY || tries == kTries) return failure;
    ::Sleep(kPauseMillis);
  }
}

}  // namespace

// A new file gets the rights of its folder, and the user's own folders are private.
int open_file(const std::string& path, Opening how) {
  const bool reads_only = how < Opening::kWrite;
  const DWORD creation = how <= Opening::kWrite          ? OPEN_EXISTING
                         : how == Opening::kAnyPrivate   ? OPEN_ALWAYS
                         : how == Opening::kEmptyPrivate ? CREATE_ALWAYS
                                                         : CREATE_NEW;
  Handle file =
      opened(wide_path(path), reads_only ? GENERIC_READ : GENERIC_READ | GENERIC_WRITE, creation);
  if (blame_share(errno_unless(static_cast<bool>(file)), path) != 0) return -1;
  const int number = ::_open_osfhandle(reinterpret_cast<std::intptr_t>(file.get()), _O_NOINHERIT);
  if (number >= 0) file.release();
  return number;
}

int copy_of_standard_input() { return ::_dup(0); }
int close_file(int file) { return ::_close(file) == 0 ? 0 : errno; }

std::int64_t read_some(int file, std::span<char> to) {
  DWORD count = 0;
  const int failure = errno_unless(::ReadFile(handle_of(file), to.data(),
                                              static_cast<DWORD>(std::min(to.size(), kMostAtOnce)),
                                              &count, nullptr));
  return failure == 0 || failure == EPIPE ? std::int64_t{count} : -1;
}

std::int64_t write_some(int file, std::string_view bytes) {
  DWORD count = 0;
  const int failure = errno_unless(
      ::WriteFile(handle_of(file), bytes.data(),
                  static_cast<DWORD>(std::min(bytes.size(), kMostAtOnce)), &count, nullptr));
  return failure == 0 ? std::int64_t{count} : -1;
}

int seek_to(int file, std::uint64_t place) {
  const LARGE_INTEGER to{.QuadPart = static_cast<LONGLONG>(place)};
  return errno_unless(::SetFilePointerEx(handle_of(file), to, nullptr, FILE_BEGIN));
}

int cut_to(int file, std::uint64_t size) {
  FILE_END_OF_FILE_INFO end{{.QuadPart = static_cast<LONGLONG>(size)}};
  return errno_unless(
      ::SetFileInformationByHandle(handle_of(file), FileEndOfFileInfo, &end, sizeof end));
}

int sync_data(int file) { return errno_unless(::FlushFileBuffers(handle_of(file))); }
int sync_file(int file) { return sync_data(file); }

void sync_folder(const std::string& folder) {
  if (const Handle handle = opened(wide_path(folder), GENERIC_WRITE))
    ::FlushFileBuffers(handle.get());
}

int reserve_room(int file, std::uint64_t size) {
  FILE_ALLOCATION_INFO room{{.QuadPart = static_cast<LONGLONG>(size)}};
  return errno_unless(
      ::SetFileInformationByHandle(handle_of(file), FileAllocationInfo, &room, sizeof room));
}

bool means_no_room(int number) { return number == ENOSPC; }

std::optional<FileFacts> facts_of(int file) { return facts_in(handle_of(file)); }

std::optional<FileFacts> facts_of(const std::string& path) {
  const Handle file = opened(wide_path(path), 0);
  return errno_unless(static_cast<bool>(file)) == 0 ? facts_in(file.get()) : std::nullopt;
}

int check_replaceable(const std::string& path) {
  const std::wstring name = wide_path(path);
  if ((::GetFileAttributesW(name.c_str()) & FILE_ATTRIBUTE_READONLY) != 0) return EACCES;
  return when_free([&] { return errno_unless(static_cast<bool>(opened(name, DELETE))); });
}

void take_over_rights(int /*file*/, const std::string& /*old*/) {}
int keep_from_others(int /*file*/) { return 0; }

int rename_file(const std::string& from, const std::string& to) {
  return blame_share(when_free([&] { return rename_once(wide_path(from), wide_path(to)); }), to);
}

int link_file(const std::string& from, const std::string& to) {
  return errno_unless(::CreateHardLinkW(wide_path(to).c_str(), wide_path(from).c_str(), nullptr));
}

int remove_file(const std::string& path) {
  return errno_unless(::DeleteFileW(wide_path(path).c_str()));
}

int make_private_folder(const std::string& path) {
  return blame_share(errno_unless(::CreateDirectoryW(wide_path(path).c_str(), nullptr)), path);
}

// Nobody can read a locked byte, so the lock is on one that no file has.
int lock_file(int file, Locking how) {
  OVERLAPPED place{};
  place.OffsetHigh = 1U << 30U;
  const DWORD flags = (how == Locking::kSharedOrFail ? 0U : DWORD{LOCKFILE_EXCLUSIVE_LOCK}) |
                      (how == Locking::kAlone ? 0U : DWORD{LOCKFILE_FAIL_IMMEDIATELY});
  const int failure = errno_unless(::LockFileEx(handle_of(file), flags, 0, 1, 0, &place));
  return failure == EBUSY ? EWOULDBLOCK : failure;
}

std::string error_text(int number) {
  if (number == EBUSY) return "another program has it open; close it there, and try again";
  if (number == ENETDOWN) return std::string(kShareIsGone);
  if (number == EILSEQ) return R"(Windows allows none of < > : " | ? * in a name)";
  return std::strerror(number);
}

}  // namespace os
