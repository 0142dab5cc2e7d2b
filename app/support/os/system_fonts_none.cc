// A web page and a release have only the fonts that they bring.
#include "app/support/os/system_fonts.h"

namespace os {

std::vector<FontFile> fonts_like(const char* /*pattern*/, char32_t /*must_have*/) { return {}; }

}  // namespace os
