#include "app/support/os/desktop.h"

#include <array>
#include <filesystem>
#include <fstream>

#include "app/support/os/files.h"
#include "app/support/os/posix/spawn.h"
#include "app/support/os/posix/variables.h"
#include "app/support/os/process.h"

namespace os {
namespace {

// The window is an X11 client, and XWayland passes its clipboard on.
constexpr const char* kCopier = "xclip";

// Below data_folder(). The entry comes last, so that it never lacks the others.
constexpr std::array<const char*, 3> kMenuFiles = {"icons/hicolor/scalable/apps/raftarium.svg",
                                                   "mime/packages/raftarium.xml",
                                                   "applications/raftarium.desktop"};

// A desktop entry undoes backslashes twice, and replaces what begins with '%'.
std::string as_exec_word(const std::string& path) {
  std::string word = "\"";
  for (const char c : path) {
    if (c == '"' || c == '`' || c == '$') word += R"(\\)";
    word += c == '\\' ? R"(\\\\)" : c == '%' ? "%%" : c == '\n' ? R"(\n)" : std::string(1, c);
  }
  return word + "\"";
}

bool copy_for_menu(const std::filesystem::path& from, const std::filesystem::path& to) {
  std::error_code ignored;
  std::filesystem::create_directories(to.parent_path(), ignored);
  std::ifstream in(from);
  if (!in) return false;
  std::ofstream out(to);
  for (std::string line; std::getline(in, line);)
    out << (line.starts_with("Exec=") ? "Exec=" + as_exec_word(program_path()) + " %f" : line)
        << '\n';
  return static_cast<bool>(out.flush());
}

// A desktop without these programs reads the files itself.
void announce_menu() {
  for (const auto& [program, folder] :
       {std::pair{"update-mime-database", "/mime"}, {"update-desktop-database", "/applications"}}) {
    if (const Result<pid_t> child = spawn({program, data_folder() + folder}, {})) wait_for(*child);
  }
}

}  // namespace

Status open_in_desktop(const std::string& path) {
  const Status started = spawn_and_leave({"xdg-open", path}, {});
  if (started) return ok();
  if (started.error().code == Code::kNotFound) {
    return Error{Code::kIo,
                 "xdg-open is missing (its package is xdg-utils); open " + path + " yourself"};
  }
  return Error{Code::kIo, "xdg-open: " + started.error().message};
}

bool can_copy_pictures() { return has_program(kCopier); }

Status copy_picture(const std::string& path) {
  const int file = open_file(path, Opening::kRead);
  if (file < 0) return Error{Code::kIo, path + ": cannot be opened"};
  const Status started =
      spawn_and_leave({kCopier, "-selection", "clipboard", "-t", "image/png"}, {.in = file});
  close_file(file);
  return started ? ok() : Error{Code::kIo, kCopier + (": " + started.error().message)};
}

void show_if_unseen(const std::string& /*text*/) {}

Status add_to_menu(const std::string& parts) {
  if (parts.empty()) return Error{Code::kIo, "its package has already put Raftarium in the menu"};
  if (data_folder().empty()) return Error{Code::kIo, "there is no home folder, and so no menu"};
  for (const std::filesystem::path file : kMenuFiles) {
    if (!copy_for_menu(parts / file.filename(), data_folder() / file))
      return Error{Code::kIo, (data_folder() / file).string() + ": cannot be written"};
  }
  announce_menu();
  return ok();
}

Status remove_from_menu() {
  if (!is_in_menu()) return ok();
  for (const char* name : kMenuFiles) {
    const std::string file = data_folder() + "/" + name;
    std::error_code error;
    std::filesystem::remove(file, error);
    if (error) return Error{Code::kIo, file + ": cannot be deleted: " + error.message()};
  }
  announce_menu();
  return ok();
}

bool is_in_menu() {
  return !data_folder().empty() && facts_of(data_folder() + "/" + kMenuFiles.back()).has_value();
}

}  // namespace os
