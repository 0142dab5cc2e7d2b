// Writes a zip file without compression and without dates, so that its bytes repeat.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace files {

struct ZipMember {
  std::string name;  // in ASCII, with / between folders
  std::string bytes;
};

std::uint32_t zip_checksum(std::string_view bytes);
// REQUIRES: fewer than 65,535 members, of less than 4 GiB together.
std::string zipped(const std::vector<ZipMember>& members);

}  // namespace files
