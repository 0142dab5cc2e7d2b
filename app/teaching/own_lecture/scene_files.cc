#include "app/teaching/own_lecture/scene_files.h"

#include <algorithm>
#include <filesystem>
#include <optional>

#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/scenario_run.h"
#include "app/support/characters/meant.h"
#include "app/support/files/file_stamp.h"
#include "app/support/files/named_file.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/paths.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/playlist_lines.h"

namespace own_lecture {
namespace {

std::optional<std::string> databases_of_scenario(const std::string& path) {
  const Result<std::string> text = files::read_text_file(path, session::kMaxFileBytes);
  if (!text) return std::nullopt;
  session::ScenarioRun run(*text, path, {});
  run.read([] { return true; });
  return run.script().disk_images;
}

void add_scene_databases(const std::string& path, const std::optional<std::string>& folder,
                         std::vector<SceneFile>& all) {
  if (!folder || std::filesystem::path(*folder).has_root_path()) return;
  for (std::size_t node = 1; node <= sim::kMaxNodes; ++node) {
    const std::string name = os::normal(session::database_path(*folder, node));
    const Result<std::string> file = files::named_by(path, name);
    if (file && files::stamp_of_file(*file).exists) all.push_back({*file, name});
  }
}

void add_story_parts(const lesson::Parsed& parsed, std::vector<SceneFile>& all) {
  if (!parsed.lesson) return;
  for (const lesson::Block* block : lesson::pictures_of(*parsed.lesson)) {
    if (const Result<std::string> picture = lesson::picture_path(parsed.lesson->file, block->code))
      all.push_back({*picture, os::normal(block->code)});
  }
  add_scene_databases(parsed.lesson->file, parsed.lesson->disk_images, all);
}

bool lies_above_scene(const SceneFile& file) { return file.name.starts_with("../"); }

bool name_is_taken(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::exists(std::filesystem::symlink_status(path, ignored));
}

bool may_hold_copy(const std::string& target, const std::string& source) {
  if (!name_is_taken(target)) return true;
  const files::FileStamp there = files::stamp_of_file(target);
  if (!there.exists || there.size != files::stamp_of_file(source).size) return false;
  const Result<std::string> one = files::read_file(target, session::kMaxFileBytes),
                            other = files::read_file(source, session::kMaxFileBytes);
  return one && other && *one == *other;
}

// The name of a screenshot may have a narrow blank, which a playlist reads as a plain one.
std::string name_for_playlist(std::string name) {
  name = characters::with_plain_blanks(name);
  if (written_file_name(name).empty())
    std::replace_if(
        name.begin(), name.end(), [](char c) { return c < '-' || c > 'z'; }, '-');
  return name;
}

// A single file gets the number in its name. Files that name each other get a folder instead.
std::vector<SceneFile> numbered_copies(std::vector<SceneFile> all, std::size_t number) {
  if (number == 1) return all;
  const std::string name = all.front().name;
  const std::size_t dot = std::min(name.find('.'), name.size());
  const std::string stem = name.substr(0, dot) + "-" + std::to_string(number);
  for (SceneFile& file : all)
    file.name = stem + (all.size() == 1 ? name.substr(dot) : "/" + file.name);
  return all;
}

Status write_scene_copies(const std::string& within, const std::vector<SceneFile>& copies) {
  for (const SceneFile& file : copies) {
    const std::string target = within + file.name;
    if (name_is_taken(target)) continue;
    std::error_code ignored;  // write_file() reports it
    std::filesystem::create_directories(std::filesystem::path(target).parent_path(), ignored);
    RAFT_TRY_ASSIGN(const std::string bytes, files::read_file(file.path, session::kMaxFileBytes));
    RAFT_TRY(files::write_file(target, bytes));
  }
  return ok();
}

// Gives each number in it the same count of digits.
std::string with_even_numbers(std::string_view path) {
  constexpr std::size_t kDigits = 20;
  std::string even;
  while (!path.empty()) {
    const std::size_t digits = std::min(path.find_first_not_of("0123456789"), path.size());
    if (digits > 0) even.append(kDigits - std::min(digits, kDigits), '0');
    even += path.substr(0, digits + 1);
    path.remove_prefix(std::min(digits + 1, path.size()));
  }
  return even;
}

}  // namespace

void sort_as_pages(std::vector<std::string>& paths) {
  std::stable_sort(paths.begin(), paths.end(),
                   [](const std::string& one, const std::string& other) {
                     return with_even_numbers(one) < with_even_numbers(other);
                   });
}

std::string written_file_name(const std::string& name) {
  for (const std::string quote : {"", "\"", "'"}) {
    const std::string written = quote + name + quote;
    const auto read = lesson::parse_playlist("1 " + written, "");
    if (read && read->scenes.front().file == name) return written;
  }
  return "";
}

std::vector<SceneFile> files_of_scene(const std::string& path) {
  std::vector<SceneFile> all = {{path, std::filesystem::path(path).filename().string()}};
  if (!files::stamp_of_file(path).exists) return all;
  if (files::ending_of(path) == ".scenario")
    add_scene_databases(path, databases_of_scenario(path), all);
  if (files::names_lesson(path)) add_story_parts(lesson::load_lesson(path).parsed, all);
  return all;
}

std::vector<std::string> with_named_files(std::vector<std::string> paths) {
  for (const std::string& path : std::vector(paths)) {
    if (files::ending_of(path) != ".playlist" || !files::stamp_of_file(path).exists) continue;
    const Result<lesson::Playlist> playlist = lesson::load_playlist(path);
    if (!playlist) continue;
    for (const lesson::Scene& scene : playlist->scenes) {
      if (!scene.file.empty()) paths.push_back(lesson::path_of(*playlist, scene));
    }
  }
  std::vector<std::string> all;
  for (const std::string& path : paths) {
    for (const SceneFile& file : files_of_scene(path)) all.push_back(file.path);
  }
  return all;
}

Status copy_story_parts(const std::string& folder, const std::string& text,
                        const std::string& home) {
  std::vector<SceneFile> parts;
  add_story_parts(lesson::parse_lesson(text, home), parts);
  std::erase_if(parts, lies_above_scene);
  for (const SceneFile& part : parts) {
    if (may_hold_copy(folder + "/" + part.name, part.path)) continue;
    return Error{
        Code::kIo,
        words::tr(
            "The story needs its {1}, but this folder has a different one. Choose another folder",
            part.name)};
  }
  return write_scene_copies(folder + "/", parts);
}

Result<std::string> copy_scene_into(const std::string& folder, const std::string& path) {
  std::string within = os::normal(os::absolute(folder));
  if (!within.ends_with('/')) within += '/';
  if (path.starts_with(within) && path.find('/', within.size()) == std::string::npos)
    return path.substr(within.size());
  std::vector<SceneFile> all = files_of_scene(path);
  if (!files::stamp_of_file(path).exists || std::any_of(all.begin(), all.end(), lies_above_scene))
    return path;
  all.front().name = name_for_playlist(all.front().name);
  const auto fits = [&](const SceneFile& file) {
    return may_hold_copy(within + file.name, file.path);
  };
  // A copy with the name of a shipped lesson would replace it for all playlists in the folder.
  for (std::size_t number = lesson::shipped_file(all.front().name).empty() ? 1 : 2;; ++number) {
    const std::vector<SceneFile> copies = numbered_copies(all, number);
    if (!std::all_of(copies.begin(), copies.end(), fits)) continue;
    RAFT_TRY(write_scene_copies(within, copies));
    return copies.front().name;
  }
}

}  // namespace own_lecture
