// The files of a simulated disk at one moment. Each sync copies an image, and there are only two or
// three files, so a sorted list is much cheaper than a map.
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "storage/cow_file.h"

namespace storage {

class DiskImage {
 public:
  struct File {
    std::uint64_t inode = 0;  // tells a file from a later one of the same name
    std::shared_ptr<CowFile> body;
  };

  // Pairs of a name and its file, ordered by name.
  auto begin() const { return files_.begin(); }
  auto end() const { return files_.end(); }
  std::size_t size() const { return files_.size(); }
  auto find(std::string_view name) const {
    auto file = begin();
    while (file != end() && file->first != name) ++file;
    return file;
  }
  // Returns an empty file if there is none of this name.
  const CowFile& body(std::string_view name) const {
    static const CowFile kEmpty;
    const auto file = find(name);
    return file == end() ? kEmpty : *file->second.body;
  }

  // Adds a file without a body if the name is new.
  File& operator[](const std::string& name) {
    for (auto& [known, file] : files_) {
      if (known == name) return file;
    }
    const auto behind =
        std::find_if(begin(), end(), [&](const auto& one) { return one.first > name; });
    return files_.emplace(behind, name, File{})->second;
  }
  void erase(std::string_view name) {
    if (const auto file = find(name); file != end()) files_.erase(file);
  }
  void clear() { files_.clear(); }

 private:
  std::vector<std::pair<std::string, File>> files_;
};

}  // namespace storage
