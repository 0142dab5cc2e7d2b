// How the rows of the nodes' rules read in the paper's Raft (raft::Dialect::kFigure2).
#include <algorithm>
#include <vector>

#include "app/simulation/decisions/rows.h"

namespace decisions::rows {
namespace {

// clang-format off
void reword(std::vector<RuleInfo>& all) {
  const auto row = [&all](AnyRule rule, const char* text) -> RuleInfo& {
    RuleInfo& found = *std::find_if(all.begin(), all.end(), [&rule](const RuleInfo& one) { return one.rule == rule; });
    if (text != nullptr) found.text = text;
    return found;
  };
  row(raft::Rule::kHeartbeatDue, tr_later("Time for a heartbeat? Then send AppendEntries to all."));
  row(raft::Rule::kVoteTaken, tr_later("Voted for another? Then refuse."));

  Effect& election = row(raft::Rule::kStartsElection, nullptr).yes;
  election.prevented_by = {};
  election.nuance = [](const Decision& d) -> const char* {
    return d.seen.role != raft::Role::kCandidate ? nullptr : tr_later("a candidate that has not won starts another election in a new term, so its term rises at each timeout (§5.2)");
  };

  RuleInfo& office = row(raft::Rule::kTakesOffice, tr_later("Lead, and send a heartbeat to all."));
  office.cite = kFigure2;
  office.yes = office.yes.deciding(Rank::kRoutine, DOES(phrase("begins its term with a heartbeat to all")))
    .because(tr_later("a new leader appends nothing by itself, so older entries are committed only with a client's next one (§5.4.2)"));

  RuleInfo& compacted = row(raft::Rule::kBelowCommit, tr_later("Is the previous entry compacted? Then it matches, so reply with the commit index."));
  compacted.differs = tr_later("Figure 2 has no compacted entries. They are committed, so they always match.");

  row(raft::Rule::kSnapshotNotMade, tr_later("Does the snapshot still have to be read? Then send nothing now."));
  row(kv::Rule::kMakesSnapshot, tr_later("Read the stored snapshot, and send it then.")).yes.deed =
    DOES(phrase("reads its snapshot of the entries up to {1}, to send it", now_of(d, ValueKind::kSnapshot)));

  row(kv::Rule::kStarts, tr_later("Read term, vote, log and snapshot from the disk.")).yes.principle =
    tr_later("a node restarts as a follower, with its term, its vote and its log; it forgets commitIndex, and applies again what its snapshot does not cover (figure 2)");

  Effect& ordered = row(kv::Rule::kCompactsOnOrder, tr_later("A command asks for a snapshot, so take one.")).yes;
  ordered = ordered.deciding(Rank::kStep, DOES(phrase("is told to take a snapshot"))).because(kCompactsAlone);
  row(kv::Rule::kLogTooLong, tr_later("The log is too long, so take a snapshot.")).yes.principle = kCompactsAlone;
  row(kv::Rule::kCompacts, nullptr).yes.principle = kCompactsAlone;  // for usual_source()
}
// clang-format on

}  // namespace
}  // namespace decisions::rows

std::span<const decisions::RuleInfo> decisions::figure_2_rules() {
  static const std::vector<RuleInfo> kAll = [] {
    std::vector<RuleInfo> all(rule_table().begin(), rule_table().end());
    for (RuleInfo& row : all) {
      row.tinykv = nullptr;
      if (!row.cite.empty()) row.differs = nullptr;  // a rule of the paper is as the paper has it
    }
    rows::reword(all);
    return all;
  }();
  return kAll;
}
