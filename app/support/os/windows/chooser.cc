// Windows's dialog returns only when it is closed, so it gets a thread.
#include "app/support/os/chooser.h"

#include "app/support/os/windows/calls.h"
// This needs windows.h.
#include <shobjidl.h>

#include <atomic>
#include <future>

namespace os {
namespace {

void describe(IFileDialog& dialog, const FileQuestion& question) {
  std::string patterns;
  for (const std::string& ending : question.endings)
    patterns += (patterns.empty() ? "*." : ";*.") + ending;
  const std::wstring kind = wide(question.kind), files = wide(patterns), all = wide(question.all);
  const COMDLG_FILTERSPEC filters[] = {{kind.c_str(), files.c_str()}, {all.c_str(), L"*.*"}};
  if (!question.for_folder) dialog.SetFileTypes(2, filters);
  dialog.SetTitle(wide(question.title).c_str());
  FILEOPENDIALOGOPTIONS options = 0;
  dialog.GetOptions(&options);
  if (question.for_folder) options |= FOS_PICKFOLDERS;
  dialog.SetOptions(options | FOS_FORCEFILESYSTEM | FOS_NOCHANGEDIR);
  if (question.saving) dialog.SetFileName(wide(question.name).c_str());
  if (question.saving && !question.endings.empty())
    dialog.SetDefaultExtension(wide(question.endings.front()).c_str());
  Object<IShellItem> folder;
  if (SUCCEEDED(::SHCreateItemFromParsingName(wide_path(question.folder).c_str(), nullptr,
                                              IID_PPV_ARGS(folder.place()))))
    dialog.SetFolder(folder.get());
}

FileAnswer show_dialog(const FileQuestion& question) {
  Object<IFileDialog> dialog;
  if (FAILED(::CoCreateInstance(question.saving ? CLSID_FileSaveDialog : CLSID_FileOpenDialog,
                                nullptr, CLSCTX_INPROC_SERVER, IID_PPV_ARGS(dialog.place()))))
    return {FileAnswer::Kind::kFailed};
  describe(*dialog.get(), question);
  const HRESULT shown = dialog->Show(reinterpret_cast<HWND>(question.window));
  if (shown == HRESULT_FROM_WIN32(ERROR_CANCELLED)) return {FileAnswer::Kind::kCancelled};
  Object<IShellItem> item;
  wchar_t* path = nullptr;
  if (FAILED(shown) || FAILED(dialog->GetResult(item.place())) ||
      FAILED(item->GetDisplayName(SIGDN_FILESYSPATH, &path)))
    return {FileAnswer::Kind::kFailed};
  FileAnswer answer{FileAnswer::Kind::kChosen, narrow_path(path)};
  ::CoTaskMemFree(path);
  return answer;
}

class WindowsChooser final : public Chooser {
 public:
  explicit WindowsChooser(const FileQuestion& question)
      : answer_(std::async(std::launch::async, [this, question] {
          thread_ = ::GetCurrentThreadId();
          ::CoInitializeEx(nullptr, COINIT_APARTMENTTHREADED);
          FileAnswer answer = show_dialog(question);
          ::CoUninitialize();
          return answer;
        })) {}

  ~WindowsChooser() override {
    const WNDENUMPROC close = [](HWND window, LPARAM) -> BOOL {
      if (::IsWindowVisible(window) != 0) ::PostMessageW(window, WM_CLOSE, 0, 0);
      return TRUE;
    };
    while (answer_.valid() && !is_answered(std::chrono::milliseconds(20))) {
      if (thread_ != 0) ::EnumThreadWindows(thread_, close, 0);
      // The closing dialog waits until its owner has answered.
      MSG message{};
      ::PeekMessageW(&message, nullptr, 0, 0, PM_NOREMOVE | PM_QS_SENDMESSAGE);
    }
  }

  FileAnswer poll() override { return is_answered({}) ? answer_.get() : FileAnswer{}; }

 private:
  bool is_answered(std::chrono::milliseconds within) const {
    return answer_.wait_for(within) == std::future_status::ready;
  }

  std::atomic<DWORD> thread_ = 0;
  std::future<FileAnswer> answer_;
};

}  // namespace

bool desktop_has_chooser() {
  const std::wstring only = variable(L"RAFTARIUM_CHOOSER");
  return only.empty() || only == L"windows";
}

std::unique_ptr<Chooser> ask_desktop(const FileQuestion& question) {
  return std::make_unique<WindowsChooser>(question);
}

}  // namespace os
