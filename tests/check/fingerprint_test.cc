#include "app/simulation/checks/fingerprint.h"

#include <gtest/gtest.h>

#include <set>
#include <string>
#include <vector>

#include "raft/rng.h"

namespace {

using check::Fingerprint;
using check::fingerprint_of;

TEST(Fingerprint, OfTwoJoinedTextsIsThatOfTheWhole) {
  raft::Rng rng(3, 4);
  for (int round = 0; round < 1000; ++round) {
    std::string text;
    for (std::uint64_t left = rng.below(200); left > 0; --left)
      text += static_cast<char>(rng.below(256));
    const std::string front = text.substr(0, rng.below(text.size() + 1));
    const std::string back = text.substr(front.size());
    ASSERT_EQ(joined(fingerprint_of(front), fingerprint_of(back), back.size()),
              fingerprint_of(text));
  }
}

TEST(Fingerprint, TellsShortTextsApart) {
  std::set<Fingerprint> all{Fingerprint{}};  // there is no text
  std::size_t texts = 1;
  std::vector<std::string> last{""};
  for (int length = 0; length <= 6; ++length) {
    std::vector<std::string> longer;
    for (const std::string& text : last) {
      all.insert(fingerprint_of(text));
      for (const char letter : {'\0', '\1', 'a', 'b'}) longer.push_back(text + letter);
    }
    texts += last.size();
    last = std::move(longer);
  }
  EXPECT_EQ(all.size(), texts);
}

}  // namespace
