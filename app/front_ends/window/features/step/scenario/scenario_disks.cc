#include "app/front_ends/window/features/step/scenario/scenario_disks.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <set>
#include <variant>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/text.h"
#include "app/simulation/session/disk_images.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/paths.h"

namespace ui {
namespace {

constexpr std::string_view kImagesWord = "disk-images";

struct ImagesLine {
  std::size_t from = 0, length = 0;  // in the text, without a comment
  std::string folder{};
};

std::optional<std::string> images_named_in(std::string_view line) {
  const scenario::ParsedLine parsed = scenario::parse_line(line);
  if (!parsed.statement) return std::nullopt;
  const auto* images = std::get_if<scenario::DiskImages>(&parsed.statement->what);
  return images == nullptr ? std::nullopt : std::optional(images->folder);
}

// It also finds the line if others have errors.
std::optional<ImagesLine> find_images_line(std::string_view text) {
  std::size_t end = 0;
  for (std::size_t at = text.find(kImagesWord); at != std::string_view::npos;
       at = text.find(kImagesWord, end)) {
    const std::size_t begin = text.rfind('\n', at) + 1;
    end = std::min(text.find('\n', at), text.size());
    const std::optional<std::string> folder = images_named_in(text.substr(begin, end - begin));
    if (!folder) continue;
    // A '#' may also be part of the name.
    std::size_t stop = std::min(text.find('#', at), end);
    while (stop < end && images_named_in(text.substr(at, stop - at)) != folder)
      stop = std::min(text.find('#', stop + 1), end);
    return ImagesLine{at, text.find_last_not_of(" \t", stop - 1) + 1 - at, *folder};
  }
  return std::nullopt;
}

}  // namespace

std::string images_folder_of(const std::string& text) {
  return find_images_line(text).value_or(ImagesLine{}).folder;
}

Result<std::string> with_databases_beside(const std::string& path, std::string text,
                                          const session::Session& run) {
  const std::optional<ImagesLine> line = find_images_line(text);
  if (!line) return text;
  const session::DiskImages images = run.recording().disk_images;
  if (images.empty() || session::folder_has_images(path, line->folder, images)) return text;
  RAFT_TRY_ASSIGN(const std::string name, session::write_images_beside(path, images));
  text.replace(line->from, line->length,
               std::string(kImagesWord) + " " + scenario::printed_value(name));
  return text;
}

void remove_stray_databases(const std::string& folder) {
  std::set<std::string> stray, named;
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(folder, ignored)) {
    const std::string name = os::text_of(entry.path().filename());
    if (entry.is_directory(ignored)) {
      if (name.starts_with("unsaved-")) stray.insert(name);
      continue;
    }
    const Result<std::string> text = files::read_file(folder + "/" + name, session::kMaxFileBytes);
    if (!text) return;
    if (const std::optional<ImagesLine> line = find_images_line(*text)) named.insert(line->folder);
  }
  for (const std::string& name : stray) {
    if (!named.contains(name)) std::filesystem::remove_all(folder + "/" + name, ignored);
  }
}

}  // namespace ui
