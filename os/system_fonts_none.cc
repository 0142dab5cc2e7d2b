// A page in a browser has no fonts but those that it brings.
#include "os/system_fonts.h"

namespace os {

std::vector<FontFile> fonts_like(const char* /*pattern*/, char32_t /*must_have*/) { return {}; }

}  // namespace os
