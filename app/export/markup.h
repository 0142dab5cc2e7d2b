// Escapes untrusted text for XML and HTML.
#pragma once

#include <string>
#include <string_view>

namespace exporter {

// Control characters and invalid UTF-8 become \xHH, and & < > " ' become entities.
std::string escaped(std::string_view text);
// Writes blanks, quotes, backslashes and all that is not ASCII as %HH.
std::string encoded_address(std::string_view address);
// Returns ` name="value"`.
std::string attribute(std::string_view name, std::string_view value);
std::string element(std::string_view name, std::string_view attributes_html, std::string_view html);

}  // namespace exporter
