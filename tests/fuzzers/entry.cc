// One target as libFuzzer calls it; the build says which: RAFTARIUM_FUZZ_TARGET.
#include "tests/fuzzers/targets.h"

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  fuzzers::RAFTARIUM_FUZZ_TARGET(std::string_view(reinterpret_cast<const char*>(data), size));
  return 0;
}
