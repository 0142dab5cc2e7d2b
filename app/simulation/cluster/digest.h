// Computes a digest with XXH3-128, from little-endian 64-bit numbers and length-prefixed texts.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string_view>

#include "app/simulation/cluster/cluster.h"

namespace sim {

class DigestBuilder {
 public:
  DigestBuilder();
  ~DigestBuilder();
  DigestBuilder(const DigestBuilder&) = delete;
  DigestBuilder& operator=(const DigestBuilder&) = delete;

  void number(std::uint64_t value);
  void text(std::string_view bytes);
  Digest finish();

 private:
  void flush();
  struct Hash;
  std::unique_ptr<Hash> hash_;  // null while all input fits in the buffer
  std::array<unsigned char, 4096> buffer_;
  std::uint64_t used_ = 0;
};

}  // namespace sim
