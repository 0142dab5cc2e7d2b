// The framing of a recording's records, shared by the reader and the writer.
#pragma once

#include <zlib.h>

#include <cstdint>
#include <string>
#include <string_view>

namespace session {

// The header keeps each `boot` line as an option with this key.
inline constexpr std::string_view kBootOption = "boot";
// It comes before all other options, and only if the dialect is not etcd.
inline constexpr std::string_view kDialectOption = "dialect";

// As in PNG, the first byte is not ASCII. So no text file matches, and neither does a recording
// that was damaged by a transfer in text mode.
inline constexpr std::string_view kMagic = "\x89RAFTREC";
inline constexpr std::size_t kPreambleBytes = 12;      // magic, format version
inline constexpr std::size_t kRecordHeaderBytes = 9;   // type, length, and a checksum of those two
inline constexpr std::size_t kRecordTrailerBytes = 4;  // checksum of type, length and body
inline constexpr std::size_t kImageRecordBytes = 4 << 20;
inline constexpr std::uint64_t kMaxRecords = 10'000'000;

enum class RecordType : std::uint8_t {
  kHeader = 1,
  kBranch = 2,
  kCommand = 3,
  kDigest = 4,
  kMark = 5,
  kEnd = 6,
  kDiskImage = 7,
  kAbout = 8,
  kReached = 9,
  kAnswers = 10,
};

// Adds the header and the checksum to a body.
std::string encode_record(RecordType type, std::string_view body);

// The size limit for sim::Fingerprint::parts. Even a cluster of nine nodes stays far below it.
inline constexpr std::size_t kMaxPartsBytes = 1024;

// Reads a little-endian number.
inline std::uint32_t get_u32(std::string_view bytes, std::size_t at) {
  std::uint32_t value = 0;
  for (std::size_t i = 0; i < 4; ++i) {
    value |= static_cast<std::uint32_t>(static_cast<unsigned char>(bytes[at + i])) << (8 * i);
  }
  return value;
}

inline std::uint32_t checksum(std::string_view bytes) {
  const auto* data = reinterpret_cast<const Bytef*>(bytes.data());
  return static_cast<std::uint32_t>(crc32_z(crc32_z(0, nullptr, 0), data, bytes.size()));
}

}  // namespace session
