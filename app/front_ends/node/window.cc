// The window of the npm package is a page. This says what the page shows, and lib/server.js serves
// it when the command line has ended.
#include "app/front_ends/window/window.h"

#include <emscripten.h>

#include <filesystem>

#include "app/front_ends/cli/output.h"
#include "app/simulation/own_core/process.h"
#include "app/simulation/session/link.h"
#include "app/support/characters/json_writer.h"
#include "app/support/files/text_file.h"
#include "app/support/os/paths.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/playlist.h"
#include "app/teaching/progress/file_store.h"

// clang-format off
EM_JS(void, system_open_window, (const char* json), { Module.system.openWindow(UTF8ToString(json)); });
// clang-format on

namespace ui {
namespace {

namespace fs = std::filesystem;

std::string whole_path(const std::string& path) { return os::normal(os::absolute(path)); }

// Adds a file, and the files that it names.
Status add_files(const std::string& path, std::vector<std::string>& found) {
  std::error_code ignored;
  if (!fs::exists(path, ignored)) return Error{Code::kNotFound, path + ": there is no such file"};
  if (!fs::is_regular_file(path, ignored))
    return Error{Code::kIo, path + ": is not a regular file, which the page needs"};
  found.push_back(whole_path(path));
  if (files::ending_of(path) == ".playlist") {
    RAFT_TRY_ASSIGN(const lesson::Playlist playlist, lesson::load_playlist(path));
    for (const lesson::Scene& scene : playlist.scenes) {
      if (!scene.file.empty() && scene.shipped.empty() &&
          files::ending_of(scene.file) != ".playlist")
        RAFT_TRY(add_files(lesson::path_of(playlist, scene), found));
    }
  }
  if (!files::names_lesson(path)) return ok();
  const lesson::Loaded loaded = lesson::load_lesson(path);
  if (!loaded.parsed.lesson) return ok();
  for (const lesson::Block* block : lesson::pictures_of(*loaded.parsed.lesson)) {
    if (const auto picture = lesson::picture_path(path, block->code))
      found.push_back(whole_path(*picture));
  }
  return ok();
}

// The opposite of session::parse_target().
std::string target_text(const session::Target& target) {
  if (const auto* tick = std::get_if<session::AtTick>(&target))
    return "tick:" + sim::short_text({tick->at.millis});
  if (const auto* event = std::get_if<session::AtEvent>(&target))
    return "event:" + std::to_string(event->event);
  if (const auto* bookmark = std::get_if<session::AtBookmark>(&target))
    return "bookmark:" + bookmark->text;
  return "end";
}

Result<json::Object> wish_of(const std::string& file, const WindowOptions& options) {
  if (!options.room.empty())
    return Error{Code::kUnavailable,
                 "--room: the npm package has no room; the desktop program has"};
  std::vector<std::string> words, needed;
  if (!options.core.empty()) {
    RAFT_TRY_ASSIGN(words, own::split_command(options.core));
    RAFT_TRY(own::Process::start(words));
  }
  const bool is_file = !file.empty() && !session::is_link(file);
  if (is_file) RAFT_TRY(add_files(file, needed));
  // Only a link can name such a position, and the page then reads it from there.
  const bool as_linked = std::holds_alternative<session::AtPosition>(options.target);
  json::Object wish;
  wish.add_verbatim("file", is_file ? needed.front() : as_linked ? "" : file);
  wish.add_verbatim("link", as_linked ? file : "");
  wish.add("files", json::list_of(needed, json::verbatim));
  wish.add_verbatim("at", target_text(options.target));
  wish.add("trace", options.trace);
  wish.add_verbatim("language", options.language.value_or(""));
  wish.add_verbatim("core", options.core);
  wish.add("words", json::list_of(words, json::verbatim));
  wish.add_verbatim("progress", progress::learning_path());
  return wish;
}

}  // namespace

int run_window(std::optional<std::string> file, const WindowOptions& options) {
  const auto wish = wish_of(file.value_or(""), options);
  if (!wish) return static_cast<int>(cli::fail(cli::Exit::kFile, wish.error()));
  system_open_window(wish->text().c_str());
  return 0;
}

}  // namespace ui
