// A web page has only the fonts that it ships.
#include "os/system_fonts.h"

namespace os {

std::vector<FontFile> fonts_like(const char* /*pattern*/, char32_t /*must_have*/) { return {}; }

}  // namespace os
