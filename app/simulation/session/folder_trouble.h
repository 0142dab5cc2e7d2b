// Why a cluster cannot simply start from a folder of databases, and what the user may answer.
#pragma once

#include <cstdint>
#include <string>

#include "app/support/words/phrase.h"
#include "raft/result.h"

namespace session {

struct FolderTrouble {
  enum class Kind : std::uint8_t {
    kTwoSets,       // `next-set` was not written for the files beside it
    kLostMinority,  // some databases are missing or damaged, but a majority is sound
    kLostMajority,
    kMixed  // the databases contradict each other
  };
  Kind kind = Kind::kTwoSets;
  words::Phrase what;        // names the files
  std::string advice;        // for the command line, which cannot ask
  bool lacks_voter = false;  // a voter has no database, and another node has entries

  Error error_in(const std::string& folder) const {
    return {Code::kCorruption, folder + ": " + what.english() + " " + advice};
  }
};

enum class FolderAnswer : std::uint8_t { kUseFiles, kUseNextSet, kStartWithout, kOpenMixed };

}  // namespace session
