// Escapes untrusted text for XML and HTML.
#pragma once

#include <string>
#include <string_view>

namespace exporter {

// Control characters and invalid UTF-8 become \xHH, and & < > " ' become entities.
std::string escaped(std::string_view text);

}  // namespace exporter
