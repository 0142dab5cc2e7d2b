#include "app/explaining/explain/moments.h"

#include <algorithm>

#include "app/explaining/explain/obstacle_words.h"
#include "app/simulation/fact_words/difference.h"
#include "app/simulation/fact_words/labels.h"
#include "app/support/words/tr.h"

namespace explain {

using words::tr;

MomentWords moment_words(const session::Milestone& moment) {
  using session::MilestoneKind;
  const std::string name = words::node_label(moment.node);
  switch (moment.kind) {
    case MilestoneKind::kLeader:
      return {tr("{1} leads term {2}", name, words::term_text(moment.term)), ""};
    case MilestoneKind::kCut:
      return {tr("The network is cut"), moment.text};
    case MilestoneKind::kHeal:
      return {repair_words(moment.repair).text(), moment.text};
    case MilestoneKind::kCrash:
      return {tr("{1} crashes", name), tr("what its disk had not stored is lost")};
    case MilestoneKind::kRestart:
      return {tr("{1} starts again", name), tr("with what its disk has kept")};
    case MilestoneKind::kOverwrite:
      return {tr("{1} drops its entries from {2} on", name, moment.text),
              tr("the leader's entries take their place")};
    case MilestoneKind::kFirstCommit:
      return {tr("Term {1} commits for the first time", moment.term.value),
              tr("a majority of disks has the entry")};
    case MilestoneKind::kCompaction:
      return {tr("{1} compacts its log", name),
              tr("a snapshot replaces the entries up to {1}", moment.index.value)};
    case MilestoneKind::kSnapshotSent:
      return {tr("{1} sends {2} a snapshot", name, words::node_label(moment.peer)),
              tr("{1} needs entries that {2} has compacted", words::node_label(moment.peer), name)};
    case MilestoneKind::kSnapshotInstalled:
      return {tr("{1} installs a snapshot", name),
              tr("a snapshot replaces the entries up to {1}", moment.index.value)};
    case MilestoneKind::kRetry:
      return {tr("{1} tries again", moment.text), tr("{1} did not answer in time", name)};
    case MilestoneKind::kBookmark:
      return {moment.text, ""};
    case MilestoneKind::kViolation:
      return {tr("A check is violated"), moment.text};
    case MilestoneKind::kDifference: {
      const words::Narration told = words::difference_words(moment.node, *moment.difference);
      return {told.what.capitalised().text(), told.reason.text()};
    }
    case MilestoneKind::kTerm:
    case MilestoneKind::kElection:
    case MilestoneKind::kStepDown:
    case MilestoneKind::kPause:
    case MilestoneKind::kResume:
    case MilestoneKind::kHalt:
    case MilestoneKind::kWrite:
      break;  // is_moment() is false for these
  }
  return {};
}

}  // namespace explain
