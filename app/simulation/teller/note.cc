#include "app/simulation/teller/note.h"

#include <algorithm>

#include "app/simulation/teller/deeds.h"

namespace words {

using kv::NoteKind;

namespace {

Phrase in_chunks(std::uint64_t n) {
  return n == 1 ? phrase("{1} chunk", n) : phrase("{1} chunks", n);
}

// Returns the position just after a terminal escape such as "[1;31m".
std::size_t end_of_sequence(const std::string& text, std::size_t at) {
  if (at >= text.size() || text[at] != '[') return at;
  ++at;
  while (at < text.size() && (text[at] < '@' || text[at] > '~')) ++at;
  return std::min(at + 1, text.size());
}

// Joins the output into one line, for a list.
std::string in_one_line(const std::string& printed) {
  std::string out;
  for (const std::string& line : printed_lines(printed)) out += (out.empty() ? "" : " / ") + line;
  return out;
}

}  // namespace

std::vector<std::string> printed_lines(const std::string& printed) {
  constexpr char kEscape = 27;
  std::vector<std::string> out(1);
  for (std::size_t i = 0; i < printed.size(); ++i) {
    const char c = printed[i];
    if (c == '\n') {
      out.emplace_back();
    } else if (c == '\t') {
      out.back() += "  ";
    } else if (c == kEscape) {
      i = end_of_sequence(printed, i + 1) - 1;
    } else if (static_cast<unsigned char>(c) >= ' ') {
      out.back() += c;
    }
  }
  return out;
}

Phrase note_words(const kv::Note& note) {
  switch (note.kind) {
    case NoteKind::kCompacted:
      return deed::compacts(note.entry).one;
    case NoteKind::kStoredChunk:
      return phrase("has chunk {1} of {2} of a snapshot on its disk", note.chunk, note.chunks);
    case NoteKind::kNoRoomForChunk:
      return phrase("has no room for chunk {1} of a snapshot", note.chunk);
    case NoteKind::kPlacedSnapshot:
      return phrase("puts the snapshot at entry {1} in the place of its log and its rows",
                    note.entry);
    case NoteKind::kDoesNotInstall:
      return phrase("does not install the snapshot at entry {1}: {2}", note.entry, note.why);
    case NoteKind::kMakesSnapshot:
      return phrase("starts to make a snapshot of its store at entry {1}", note.entry);
    case NoteKind::kCannotMake:
      return phrase("cannot make a snapshot: {1}", note.why);
    case NoteKind::kSnapshotReady:
      return phrase("has a snapshot at entry {1} ready: {2} bytes in {3}", note.entry, note.bytes,
                    in_chunks(note.chunks));
    case NoteKind::kSendsSnapshot:
      return phrase("sends {1} its snapshot at entry {2} in {3}", note.peer, note.entry,
                    in_chunks(note.chunks));
    case NoteKind::kSnapshotArrived:
      return phrase("knows that {1} has the snapshot at entry {2}", note.peer, note.entry);
    case NoteKind::kNotNeeded:
      return phrase("gives up sending {1} the snapshot at entry {2}: {1} has no use for it",
                    note.peer, note.entry);
    case NoteKind::kNotAnswered:
      return phrase("gives up sending {1} the snapshot at entry {2}: it does not answer", note.peer,
                    note.entry);
    case NoteKind::kNotReadable:
      return phrase("gives up sending {1} the snapshot at entry {2}: {3}", note.peer, note.entry,
                    note.why);
    case NoteKind::kStopsSending:
      return phrase("no longer sends {1} a snapshot", note.peer);
    case NoteKind::kNoLongerMember:
      return phrase("no longer sends {1} a snapshot: it is no member", note.peer);
    case NoteKind::kLeadsAlready:
      return phrase("leads already: nothing is handed over");
    case NoteKind::kHandsOverAlready:
      return phrase("hands leadership to {1} already", note.peer);
    case NoteKind::kForgetsNobody:
      return phrase("forgets nobody: a leader is not forgotten while it may answer lease reads");
    case NoteKind::kDoesNotCompact:
      return phrase("does not compact: {1}", note.why);
    case NoteKind::kDoesNotChange:
      return phrase("does not change the members: {1}", note.why);
    case NoteKind::kPrinted:
      return phrase("prints: {1}", in_one_line(note.why));
    case NoteKind::kRefuses:
      return phrase("refuses: {1}", note.why);
    case NoteKind::kNotRepeated:
      return phrase("begins anew from its disk, for {1}", note.why);
    case NoteKind::kAppliesAgain:
      return phrase("hands out entries up to {1} that are applied already; they are passed over",
                    note.entry);
    case NoteKind::kDiffers:
      return {};  // see difference.h
    case NoteKind::kAppliesAtOnce:
      return phrase("ignores apply-latency: an own core applies committed entries at once");
    case NoteKind::kReadsSafely:
      return phrase(
          "asks a majority instead of using its lease: {1} has check-quorum off, or a shorter "
          "election-tick",
          note.peer);
    case NoteKind::kHasNoCall:
      return phrase(
          "cannot be asked for that: the protocol of one's own program has no call for it");
  }
  return {};
}

Phrase loss_words(sim::Loss loss) {
  switch (loss) {
    case sim::Loss::kCut:
      return phrase("the link is cut");
    case sim::Loss::kCutMeanwhile:
      return phrase("the link was cut meanwhile");
    case sim::Loss::kOnTheWay:
      return phrase("lost on the way");
    case sim::Loss::kReceiverDown:
      return phrase("its receiver is down");
    case sim::Loss::kReceiverHalted:
      return phrase("its receiver is halted");
    case sim::Loss::kReceiverCrashed:
      return phrase("its receiver crashed before handling it");
    case sim::Loss::kCopyOfEnded:
      return phrase("a copy of a request that is over here");
    case sim::Loss::kCopyOfOpen:
      return phrase("a copy of a request that waits here");
    case sim::Loss::kByHand:
      return phrase("dropped by hand");
  }
  return {};
}

}  // namespace words
