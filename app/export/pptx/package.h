// The zip file of a deck: its files, their content types, and the relationships by which one file
// names another (ECMA-376, part 2).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/pictures/scene/display_list.h"
#include "app/support/files/zip.h"
#include "raft/result.h"

namespace exporter::pptx {

// The relationships of one file. Each function that adds one returns its id.
class Relationships {
 public:
  // `kind` is the last word of the type, such as "slide". `target` is relative to the file.
  std::string add(std::string_view kind, std::string_view target);
  // Returns "" unless the address is a well-formed one of http, https or mailto.
  std::string add_link(std::string_view address);

  bool empty() const { return all_.empty(); }
  std::string xml() const;

 private:
  std::string id_of(const std::string& attributes);

  std::vector<std::string> all_;
};

class Package {
 public:
  // `type` is the middle of a content type, such as "officedocument.theme".
  void add(const std::string& path, std::string_view type, std::string xml,
           const Relationships& relationships = {});
  // Returns the image's path, as seen from a slide. Equal images are stored once.
  std::string add_image(const scene::SharedImage& image);
  // Errors: kInvalidArgument if a zip file cannot hold it all.
  Result<std::string> finish(const Relationships& roots);

 private:
  std::vector<files::ZipMember> members_;
  std::vector<scene::SharedImage> images_;
  std::string types_;
};

}  // namespace exporter::pptx
