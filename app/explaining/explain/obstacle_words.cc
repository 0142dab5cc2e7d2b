#include "app/explaining/explain/obstacle_words.h"

namespace explain {

using words::phrase;

words::Phrase obstacle_words(const analysis::Obstacle& obstacle) {
  using enum analysis::Obstacle::Kind;
  switch (obstacle.kind) {
    case kNone:
      break;
    case kNotKnownToRun:
      return phrase("{1} is not known to run", obstacle.node);
    case kLossy:
      return phrase("the link from {1} to {2} loses some messages", obstacle.node, obstacle.to);
    case kSlowLink:
      return phrase("the link from {1} to {2} is slow", obstacle.node, obstacle.to);
    case kAiling:
      return phrase("{1} or its disk may fail", obstacle.node);
    case kDiskStalled:
      return phrase("{1}'s disk is slow", obstacle.node);
    case kDiskFull:
      return phrase("{1}'s disk is full", obstacle.node);
    case kHeld:
      return phrase("the link from {1} to {2} is held", obstacle.node, obstacle.to);
    case kNewerTerm:
      return phrase("{1} is in a newer term", obstacle.node);
    case kLosesAll:
      return phrase("the link from {1} to {2} loses every message", obstacle.node, obstacle.to);
    case kCut:
      return phrase("the link from {1} to {2} is cut", obstacle.node, obstacle.to);
    case kPaused:
      return phrase("{1} is paused", obstacle.node);
    case kHalted:
      return phrase("{1} is halted", obstacle.node);
    case kDown:
      return phrase("{1} is down", obstacle.node);
  }
  return {};
}

}  // namespace explain
