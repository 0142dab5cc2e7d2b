#include "app/export/font_files.h"

#include <stb/stb_truetype.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <optional>
#include <vector>

#include "app/support/characters/unicode.h"
#include "app/support/files/program_files.h"
#include "app/support/os/paths.h"
#include "app/support/os/system.h"
#include "app/support/os/system_fonts.h"

namespace exporter {
namespace {

std::vector<std::filesystem::path> font_folders() {
  std::vector<std::string> all = os::font_folders();
  if (const std::string own = files::own_fonts_folder(); !own.empty()) all.insert(all.begin(), own);
  return {all.begin(), all.end()};
}

// Returns nullopt if the file is missing, or if stb_truetype, which ImGui uses, cannot read it.
std::optional<FontData> read_font(const os::FontFile& file) {
  constexpr std::uint64_t kLeastBytes = 1024, kMostBytes = 128u << 20;
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(file.path, error);
  if (error || size < kLeastBytes || size > kMostBytes) return std::nullopt;
  FontData font{file.path, file.index, std::string(size, '\0')};
  if (!std::ifstream(file.path, std::ios::binary)
           .read(font.bytes.data(), static_cast<std::streamsize>(size)))
    return std::nullopt;
  const auto* const bytes = reinterpret_cast<const unsigned char*>(font.bytes.data());
  const int offset = stbtt_GetFontOffsetForIndex(bytes, file.index);
  stbtt_fontinfo info{};
  if (offset < 0 || stbtt_InitFont(&info, bytes, offset) == 0) return std::nullopt;
  font.line = stbtt_ScaleForMappingEmToPixels(&info, 1) / stbtt_ScaleForPixelHeight(&info, 1);
  return font;
}

std::optional<FontData> find_font(const FaceFile& face) {
  for (const std::filesystem::path& root : font_folders()) {
    for (const std::filesystem::path& place : {root / face.folder / face.file, root / face.file}) {
      if (auto font = read_font({os::text_of(place)})) return font;
    }
  }
  for (const os::FontFile& other : os::fonts_like(face.like, face.must_have)) {
    if (auto font = read_font(other)) return font;
  }
  return std::nullopt;
}

}  // namespace

std::size_t face_index(scene::Face face, int weight) {
  if (face == scene::Face::kMono) return weight >= 600 ? 4 : 3;
  return weight >= 600 ? 2 : weight >= 500 ? 1 : 0;
}

char32_t next_character(std::string_view& text, int& bytes) {
  const characters::Character next = characters::character_at(text, 0);
  bytes = std::max(1, static_cast<int>(next.bytes));
  text.remove_prefix(static_cast<std::size_t>(bytes));
  return next.bytes == 0 ? kMissing : next.code;
}

Result<const FontData*> font_for(const FaceFile& face) {
  static std::map<std::string, FontData> found;
  if (const auto known = found.find(face.file); known != found.end()) return &known->second;
  if (auto font = find_font(face)) return &found.emplace(face.file, *std::move(font)).first->second;
  std::string searched;
  for (const std::filesystem::path& root : font_folders())
    searched += (searched.empty() ? "" : ", ") + os::text_of(root);
  return Error{Code::kNotFound, "font " + std::string(face.file) + " not found in " + searched +
                                    ", and no other font can take its place; install the package " +
                                    face.package};
}

}  // namespace exporter
