// The fonts that are installed, wherever the system keeps them.
#pragma once

#include <string>
#include <vector>

namespace os {

struct FontFile {
  std::string path;
  int index = 0;  // the face's index in a font collection
};

// Scalable fonts that have the character `must_have`, the most similar one first. `pattern` is in
// fontconfig's syntax, such as "Inter,sans-serif:bold".
std::vector<FontFile> fonts_like(const char* pattern, char32_t must_have);

}  // namespace os
