#include "app/support/files/zip.h"

#include <zlib.h>

#include "app/support/files/deflate.h"

namespace files {
namespace {

std::string little_endian(std::uint64_t number, int bytes) {
  std::string out;
  for (; bytes > 0; --bytes, number >>= 8U) out += static_cast<char>(number & 0xFFU);
  return out;
}

const std::string& stored_bytes(const ZipMember& member) {
  return member.deflated.empty() ? member.bytes : member.deflated;
}

// The fields that a member's own header and its line in the directory share.
std::string zip_fields(const ZipMember& member) {
  constexpr std::uint64_t kDeflate = 8, kFirstOfJanuary1980 = 0x21;
  const bool plain = member.deflated.empty();
  return little_endian(plain ? 10 : 20, 4) +       // the version that a reader needs, and no flags
         little_endian(plain ? 0 : kDeflate, 4) +  // the method, and no time
         little_endian(kFirstOfJanuary1980, 2) + little_endian(zip_checksum(member.bytes), 4) +
         little_endian(stored_bytes(member).size(), 4) + little_endian(member.bytes.size(), 4) +
         little_endian(member.name.size(), 2) + little_endian(0, 2);
}

}  // namespace

ZipMember compressed(ZipMember member) {
  // A zip file has the stream without zlib's header and checksum.
  constexpr std::size_t kHeader = 2, kChecksum = 4;
  const std::string stream = deflated(member.bytes, 3);
  member.deflated = stream.substr(kHeader, stream.size() - kHeader - kChecksum);
  return member;
}

std::uint32_t zip_checksum(std::string_view bytes) {
  return static_cast<std::uint32_t>(
      crc32_z(0, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size()));
}

std::string zipped(const std::vector<ZipMember>& members) {
  constexpr std::uint64_t kVersionMade = 20;
  std::string out, directory;
  for (const ZipMember& member : members) {
    const std::string fields = zip_fields(member);
    directory += "PK\x01\x02" + little_endian(kVersionMade, 2) + fields +
                 std::string(10, '\0') +  // no comment, disk or attributes
                 little_endian(out.size(), 4) + member.name;
    out += "PK\x03\x04" + fields + member.name + stored_bytes(member);
  }
  return out + directory + "PK\x05\x06" + std::string(4, '\0') + little_endian(members.size(), 2) +
         little_endian(members.size(), 2) + little_endian(directory.size(), 4) +
         little_endian(out.size(), 4) + little_endian(0, 2);
}

}  // namespace files
