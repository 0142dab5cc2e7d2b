#include "app/support/os/desktop.h"

#include "app/support/os/windows/calls.h"
// These need windows.h.
#include <shellapi.h>
#include <shlobj.h>

#include <cstring>
#include <filesystem>
#include <fstream>
#include <iterator>

#include "app/support/os/files.h"
#include "app/support/os/system.h"

namespace os {
namespace {

// All keys are the user's own, so no administrator is needed.
const std::wstring kClasses = LR"(Software\Classes\)", kKindOfFile = L"Raftarium.Run";
constexpr const wchar_t* kEndings[] = {L".raftrec", L".scenario", L".raftlesson"};

std::string shortcut_path() {
  return settings_folder() + "/Microsoft/Windows/Start Menu/Programs/Raftarium.lnk";
}

bool set_class(const std::wstring& key, const std::wstring& value) {
  return ::RegSetKeyValueW(
             HKEY_CURRENT_USER, (kClasses + key).c_str(), nullptr, REG_SZ, value.c_str(),
             static_cast<DWORD>(sizeof(wchar_t) * (value.size() + 1))) == ERROR_SUCCESS;
}

std::wstring class_of(const std::wstring& key) {
  wchar_t value[256] = {};
  DWORD size = sizeof value;
  ::RegGetValueW(HKEY_CURRENT_USER, (kClasses + key).c_str(), nullptr, RRF_RT_REG_SZ, nullptr,
                 value, &size);
  return value;
}

bool write_shortcut(const std::wstring& program) {
  std::error_code ignored;
  std::filesystem::create_directories(std::filesystem::path(shortcut_path()).parent_path(),
                                      ignored);
  Object<IShellLinkW> link;
  Object<IPersistFile> file;
  return SUCCEEDED(::CoCreateInstance(CLSID_ShellLink, nullptr, CLSCTX_INPROC_SERVER,
                                      IID_PPV_ARGS(link.place()))) &&
         SUCCEEDED(link->SetPath(program.c_str())) &&
         SUCCEEDED(link->SetWorkingDirectory(wide_path(home_folder()).c_str())) &&
         SUCCEEDED(link->QueryInterface(IID_PPV_ARGS(file.place()))) &&
         SUCCEEDED(file->Save(wide_path(shortcut_path()).c_str(), TRUE));
}

void announce_classes() { ::SHChangeNotify(SHCNE_ASSOCCHANGED, SHCNF_IDLIST, nullptr, nullptr); }

}  // namespace

Status open_in_desktop(const std::string& path) {
  constexpr std::intptr_t kLastError = 32;
  const HINSTANCE done =
      ::ShellExecuteW(nullptr, nullptr, wide_path(path).c_str(), nullptr, nullptr, SW_SHOWNORMAL);
  if (reinterpret_cast<std::intptr_t>(done) > kLastError) return ok();
  return Error{Code::kIo, path + ": cannot be opened: " + message_of(::GetLastError())};
}

bool can_copy_pictures() { return true; }

Status copy_picture(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  const std::string bytes(std::istreambuf_iterator<char>(file), {});
  if (bytes.empty()) return Error{Code::kIo, path + ": cannot be read"};
  if (::OpenClipboard(::GetActiveWindow()) == 0)
    return Error{Code::kIo, "another program is using the clipboard; try again"};
  const HGLOBAL memory = ::GlobalAlloc(GMEM_MOVEABLE, bytes.size());
  if (void* const place = ::GlobalLock(memory)) std::memcpy(place, bytes.data(), bytes.size());
  ::GlobalUnlock(memory);
  const bool copied = memory != nullptr && ::EmptyClipboard() != 0 &&
                      ::SetClipboardData(::RegisterClipboardFormatW(L"PNG"), memory) != nullptr;
  ::CloseClipboard();
  if (copied) return ok();
  ::GlobalFree(memory);
  return Error{Code::kIo, "the picture cannot be copied; save it as a file"};
}

void show_if_unseen(const std::string& text) {
  if (::GetFileType(::GetStdHandle(STD_ERROR_HANDLE)) == FILE_TYPE_UNKNOWN)
    ::MessageBoxW(nullptr, wide(text).c_str(), L"Raftarium", MB_OK | MB_ICONERROR);
}

Status add_to_menu(const std::string& /*parts*/) {
  const std::wstring program = wide_path(program_path());
  ::CoInitializeEx(nullptr, COINIT_APARTMENTTHREADED);
  bool done = write_shortcut(program) && set_class(kKindOfFile, L"Raftarium") &&
              set_class(kKindOfFile + LR"(\DefaultIcon)", L'"' + program + L"\",0") &&
              set_class(kKindOfFile + LR"(\shell\open\command)", L'"' + program + LR"(" "%1")");
  ::CoUninitialize();
  // An ending that the user has given to another program stays with it.
  for (const wchar_t* ending : kEndings)
    done = done && (!class_of(ending).empty() || set_class(ending, kKindOfFile));
  announce_classes();
  return done ? ok()
              : Error{Code::kIo, "Windows does not let Raftarium change your menu or registry"};
}

Status remove_from_menu() {
  for (const wchar_t* ending : kEndings) {
    if (class_of(ending) == kKindOfFile)
      ::RegDeleteKeyValueW(HKEY_CURRENT_USER, (kClasses + ending).c_str(), nullptr);
  }
  ::RegDeleteTreeW(HKEY_CURRENT_USER, (kClasses + kKindOfFile).c_str());
  announce_classes();
  const int failure = remove_file(shortcut_path());
  if (failure == 0 || failure == ENOENT) return ok();
  return Error{Code::kIo, shortcut_path() + ": cannot be deleted: " + error_text(failure)};
}

bool is_in_menu() { return !class_of(kKindOfFile).empty(); }

}  // namespace os
