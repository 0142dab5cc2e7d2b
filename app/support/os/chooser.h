// The desktop's own dialog for choosing a file. It runs in another program or thread, so nothing
// here waits for it.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace os {

struct FileQuestion {
  bool saving = false;  // the dialog then asks before it names a file that exists
  std::string title;
  std::string folder;                // absolute
  std::string name;                  // the name suggested when saving
  std::string kind;                  // what the files are called, such as "Recordings"
  std::vector<std::string> endings;  // their extensions, without the dot
  std::string all;                   // what the filter for all files is called
  std::uint64_t window = 0;          // the native_window() that the dialog belongs to; 0: none
  bool for_folder = false;           // the user chooses a folder, and `saving` is false
};

struct FileAnswer {
  enum class Kind : std::uint8_t { kNotYet, kChosen, kCancelled, kFailed };
  Kind kind = Kind::kNotYet;
  std::string path{};  // set for kChosen
};

// An open dialog. Destroying the object closes it.
class Chooser {
 public:
  virtual ~Chooser() = default;
  // REQUIRES: no earlier call has returned anything but kNotYet.
  virtual FileAnswer poll() = 0;
};

// Whether ask_desktop() has anything to try.
bool desktop_has_chooser();

// Tries the XDG portal, then zenity and kdialog, or osascript on macOS, until one shows a dialog.
// Windows has one dialog, called "windows".
// The variable RAFTARIUM_CHOOSER names the only one to try; any other word there means none.
std::unique_ptr<Chooser> ask_desktop(const FileQuestion& question);

}  // namespace os
