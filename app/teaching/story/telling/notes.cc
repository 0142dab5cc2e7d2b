// The lecturer's notes of a drafted step: what a class often gets wrong, and where to read more.
#include "app/teaching/story/telling/step_words.h"

namespace story {

words::Phrase notes_on(const Passage& passage, const Headline& headline) {
  using words::phrase;
  const bool two_lead = passage.after.leaders().size() > 1;
  if (headline.news == News::kLeader && two_lead)
    return phrase(
        "Ask which leader can commit. Raft promises one leader in a term, and not one at a time "
        "(paper, section 5.2).");
  if (headline.refusal == raft::Reason::kLogOlder)
    return phrase(
        "A voter compares the terms of the last entries first, and only then the lengths (paper, "
        "section 5.4.1).");
  if (passage.has_had(headline.news)) return {};
  const sim::RequestView* request = passage.request_of(headline);
  switch (headline.news) {
    case News::kLeader:
      return phrase(
          "Explain the picture: the crown marks a leader, and each term has its own colour.");
    case News::kCut:
    case News::kCrash:
      return phrase(
          "The class sees the fault, but the other nodes do not. To them, a crash, a cut and a "
          "slow link look the same.");
    case News::kRestart:
      return phrase(
          "Ask what a node must keep on its disk: its term, its vote and its log (paper, figure "
          "2).");
    case News::kAnswer:
      if (request == nullptr || request->outcome != sim::Outcome::kOk ||
          !sim::is_write(request->request.operation))
        return {};
      return phrase(
          "Keep three words apart: an entry is stored, then committed, and then applied (paper, "
          "section 5.3).");
    case News::kStepDown:
      if (headline.fact.core.reason != raft::Reason::kHigherTermSeen) return {};
      return phrase(
          "Terms are Raft's clock: they let a node see that it is out of date (paper, section "
          "5.1).");
    case News::kOverwrite:
      return phrase(
          "Ask whether a client was told “done” for this entry. Raft protects only committed "
          "entries (paper, section 5.3).");
    case News::kInherited:
      return phrase(
          "Figure 8 of the paper shows why a leader must not count the copies of an older entry.");
    case News::kCompacted:
    case News::kSnapshot:
      return phrase(
          "A node keeps the index and the term of its last compacted entry, so the next append can "
          "still be checked (paper, section 7).");
    case News::kMembers:
      return phrase(
          "Ask why the nodes cannot all switch to the new members at the same moment (paper, "
          "section 6).");
    default:
      return {};
  }
}

}  // namespace story
