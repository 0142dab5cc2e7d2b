// Pictures beside a lesson, drawn as textures.
#pragma once

#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "app/front_ends/window/widgets/rasteriser.h"
#include "app/pictures/scene/display_list.h"
#include "app/support/words/tr.h"
#include "raft/result.h"

namespace ui {

// Reads and decodes a picture. Returns an error with the file's name if the file is missing, is not
// a picture, or is too large.
Result<Image> read_picture(const std::string& path);

// A cache of pictures that reloads a file when it changes. Old images stay in memory, because an
// image's address serves as its texture id.
class Pictures {
 public:
  struct Shown {
    const Image* image = nullptr;  // if null, `problem` has the reason
    std::string problem;
  };
  const Shown& find(const std::string& path);

 private:
  struct Entry {
    std::filesystem::file_time_type written{};
    Shown shown;
    words::Language language{};  // of the problem
  };
  std::map<std::string, Entry> entries_;  // by path
  std::vector<std::unique_ptr<const Image>> images_;
};

ImTextureID texture_of(const Image& image);
// Makes a copy. Each new copy empties those whose image is no longer in use.
ImTextureID texture_of(const scene::SharedImage& image);
// Returns the image that a command draws, or null if it uses the font atlas or is a callback.
const Image* image_of(const ImDrawCmd& command);

}  // namespace ui
