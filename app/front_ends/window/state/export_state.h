// The state of the export dialog.
#pragma once

#include <array>
#include <cstdint>
#include <string>

#include "app/pictures/export/format.h"

namespace ui {

struct ExportState {
  exporter::Format format = exporter::Format::kHtml;
  exporter::View view = exporter::View::kRing;
  std::string from, to;  // positions as on the command line; empty: start and end of the run
  std::string path;
  std::string overwrite;  // an existing file that the user was warned about
  bool running = false;
  std::uint64_t permille = 0;
  std::string written;  // path of the finished export; empty until then
};

}  // namespace ui
