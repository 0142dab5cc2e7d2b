#include "app/addons/own_raft/readers/plain_json.h"

#include <gtest/gtest.h>

#include "raft/rng.h"

namespace check {
namespace {

std::string described(const JsonValue& value) {
  std::string out = std::to_string(static_cast<int>(value.kind)) + "<" + value.text + ">";
  for (const std::string& name : value.names) out += name + ":";
  for (const JsonValue& item : value.items) out += "(" + described(item) + ")";
  return out;
}

TEST(PlainJson, ReadsWhatTheLibraryReadsOrLeavesItToIt) {
  const std::string whole =
      R"({"tick":10.25, "node":-1,"kind":"a b","e":[[1,0,"x"],[]],"a":true,"b":false,"c":null,"a":100})";
  const std::string bytes = "{}[]\",:.-+0019eE \t\\ntx\x7f\xc3";
  raft::Rng rng(3);
  JsonValue reused;
  int read = 0;
  for (int round = 0; round < 20000; ++round) {
    std::string line = whole;
    for (std::uint64_t edits = rng.below(3); edits > 0; --edits) {
      line.replace(rng.below(line.size()), rng.below(3), rng.below(2),
                   bytes[rng.below(bytes.size())]);
    }
    if (!read_plain_object(line, reused)) continue;
    const auto parsed = parse_json_object(line);
    ASSERT_TRUE(parsed) << line;
    ASSERT_EQ(described(reused), described(*parsed)) << line;
    ++read;
  }
  EXPECT_GT(read, 8000);
}

TEST(PlainJson, ShortNumbersAreScaledLikeOthers) {
  for (const std::string text :
       {"0", "7", "12.5", "1.", ".5", "0.001", "0.0019", "3.0", "1.2.3", "", "999999999999999"}) {
    for (const int power : {0, 2, 3, -1}) {
      for (const bool whole_only : {false, true}) {
        EXPECT_EQ(scaled_number(text, power, whole_only),
                  scaled_number(text + "e0", power, whole_only))
            << text;
      }
    }
  }
}

}  // namespace
}  // namespace check
