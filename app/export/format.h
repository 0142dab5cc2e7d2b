// The formats of exports, and the views that they can show.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace exporter {

enum class Format : std::uint8_t {
  kHtml,
  kApp,
  kSvg,
  kPng,
  kPdf,
  kGif,
  kMp4,
  kJson,
  kTrace,
  kSlides
};
inline constexpr Format kFormats[] = {Format::kHtml,  Format::kApp,   Format::kSvg, Format::kPng,
                                      Format::kPdf,   Format::kGif,   Format::kMp4, Format::kJson,
                                      Format::kTrace, Format::kSlides};
// Returns the name of the format's command-line option without the dashes, such as "svg".
std::string_view format_name(Format format);
// The file extension, without the dot.
std::string_view format_ending(Format format);
bool is_still(Format format);  // true for a picture of one moment
bool is_page(Format format);   // true for an HTML page, which holds the whole run
bool is_film(Format format);

enum class View : std::uint8_t { kRing, kSequence, kLogs, kRingAndLogs, kClass };
std::string_view view_name(View view);
std::optional<View> find_view(std::string_view name);

}  // namespace exporter
