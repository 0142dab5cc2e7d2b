// Writes a zip file without dates, so that its bytes repeat.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace files {

struct ZipMember {
  std::string name;  // in ASCII, with / between folders
  std::string bytes;
  std::string deflated{};  // if this is not empty, the file stores it in place of `bytes`
};

// Returns the member with its `deflated`.
ZipMember compressed(ZipMember member);

std::uint32_t zip_checksum(std::string_view bytes);
// REQUIRES: fewer than 65,535 members, of less than 4 GiB together.
std::string zipped(const std::vector<ZipMember>& members);

}  // namespace files
