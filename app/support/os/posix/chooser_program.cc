// File dialogs that are programs: they print the path, and end with status 1 when cancelled.
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>

#include "app/support/os/posix/choosers.h"
#include "app/support/os/posix/spawn.h"

namespace os {
namespace {

using Words = std::vector<std::string>;

std::string patterns_of(const FileQuestion& question) {
  std::string all;
  for (const std::string& ending : question.endings) all += (all.empty() ? "*." : " *.") + ending;
  return all;
}

std::string start_of(const FileQuestion& question) {
  return question.folder + (question.folder.ends_with('/') ? "" : "/") + question.name;
}

Words zenity_words(const FileQuestion& question) {
  if (question.for_folder) {
    return {"zenity", "--file-selection", "--directory", "--title=" + question.title,
            "--filename=" + start_of(question)};
  }
  Words words = {"zenity",
                 "--file-selection",
                 "--title=" + question.title,
                 "--filename=" + start_of(question),
                 "--file-filter=" + question.kind + " | " + patterns_of(question),
                 "--file-filter=" + question.all + " | *"};
  if (question.saving) words.insert(words.end(), {"--save", "--confirm-overwrite"});
  return words;
}

Words kdialog_words(const FileQuestion& question) {
  if (question.for_folder)
    return {"kdialog", "--title", question.title, "--getexistingdirectory", start_of(question)};
  return {"kdialog",
          "--title",
          question.title,
          question.saving ? "--getsavefilename" : "--getopenfilename",
          start_of(question),
          question.kind + " (" + patterns_of(question) + ")\n" + question.all + " (*)"};
}

// Passes names as arguments and not in the script, so that they cannot run as code.
Words osascript_words(const FileQuestion& question) {
  std::string choose =
      question.saving ? "choose file name default name (item 3 of argv)" : "choose file";
  if (question.for_folder) choose = "choose folder";
  return {"osascript",
          "-e",
          "on run argv",
          "-e",
          "activate",
          "-e",
          "POSIX path of (" + choose +
              " with prompt (item 2 of argv) default location (POSIX file (item 1 of argv)))",
          "-e",
          "end run",
          question.folder,
          question.title,
          question.name};
}

std::string contents_of(int file) {
  constexpr std::size_t kMost = 65536;
  std::string text(kMost, '\0');
  const ssize_t count = ::pread(file, text.data(), text.size(), 0);
  text.resize(count > 0 ? static_cast<std::size_t>(count) : 0);
  return text;
}

class ProgramChooser final : public Chooser {
 public:
  explicit ProgramChooser(const Words& words) : apple_(words.front() == "osascript") {
    if (out_ < 0 || errors_ < 0) return;
    if (const auto started = spawn(words, {.out = out_, .errors = errors_})) child_ = *started;
  }
  ~ProgramChooser() override {
    if (child_ > 0) {
      ::kill(-child_, SIGKILL);
      wait_for(child_);
    }
    if (out_ >= 0) ::close(out_);
    if (errors_ >= 0) ::close(errors_);
  }
  ProgramChooser(const ProgramChooser&) = delete;
  ProgramChooser& operator=(const ProgramChooser&) = delete;

  FileAnswer poll() override {
    if (child_ < 0) return {FileAnswer::Kind::kFailed};
    int status = 0;
    const pid_t ended = ::waitpid(child_, &status, WNOHANG);
    if (ended == 0) return {};
    child_ = -1;
    const int code = ended > 0 && WIFEXITED(status) ? WEXITSTATUS(status) : -1;
    if (code == 1 && was_cancelled()) return {FileAnswer::Kind::kCancelled};
    std::string path = contents_of(out_);
    if (path.ends_with('\n')) path.pop_back();
    if (code != 0 || !path.starts_with('/')) return {FileAnswer::Kind::kFailed};
    return {FileAnswer::Kind::kChosen, path};
  }

 private:
  // A failing script, and GTK without a display, also exit with status 1.
  bool was_cancelled() const {
    const std::string said = contents_of(errors_);
    if (apple_) return said.find("(-128)") != std::string::npos;
    return said.find("open display") == std::string::npos;
  }

  bool apple_;
  int out_ = scratch_file(), errors_ = scratch_file();
  pid_t child_ = -1;
};

}  // namespace

std::unique_ptr<Chooser> ask_program(std::string_view program, const FileQuestion& question) {
  return std::make_unique<ProgramChooser>(program == "zenity"    ? zenity_words(question)
                                          : program == "kdialog" ? kdialog_words(question)
                                                                 : osascript_words(question));
}

}  // namespace os
