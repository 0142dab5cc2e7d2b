// A text file that cmake/embed.cmake has made a part of the program.
#pragma once

#include <span>
#include <string_view>

namespace files {

struct Embedded {
  std::string_view name;
  std::string_view text;
};

}  // namespace files
