#include "app/presenting/live/crash_remark.h"

#include <variant>

#include "app/simulation/decisions/decision.h"

namespace presenting {

words::Phrase crash_remark(const News& news) {
  if (!news.stop) return {};
  for (const decisions::Decision& one : *news.stop) {
    const decisions::Write* commit = one.write_of(decisions::ValueKind::kCommit);
    if (one.id.event == news.told.event && commit != nullptr &&
        one.rule == decisions::AnyRule(decisions::WorldRule::kCrashes) &&
        commit->now < one.seen.commit.value && !std::holds_alternative<sim::DiskLost>(one.detail))
      return words::phrase("{1}'s commit index {2} was only in its memory, so it falls to {3}",
                           one.who.node, one.seen.commit, commit->now);
  }
  return {};
}

}  // namespace presenting
