#include "tests/claims/traces.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "app/checking/readers/trace_write.h"

namespace claims {
namespace {

bool has_line(const Fact& fact, Detail detail) {
  switch (fact.kind) {
    case FactKind::kRole:
    case FactKind::kStart:
    case FactKind::kCrash:
    case FactKind::kRestart:
    case FactKind::kPause:
    case FactKind::kResume:
    case FactKind::kHalt:
      return true;
    case FactKind::kSend:
    case FactKind::kReceive:
    case FactKind::kDrop:
      return detail <= Detail::kLikeLabs;
    case FactKind::kDuplicate:
    case FactKind::kDurable:
    case FactKind::kNote:
    case FactKind::kCommand:
    case FactKind::kRequest:
      return detail == Detail::kWhole;
    default:
      return detail != Detail::kOnlyRoles;
  }
}

std::string thinned(const Fact& fact, Detail detail) {
  nlohmann::json line = nlohmann::json::parse(check::write_trace(fact));
  for (const char* name : {"id", "cause", "event", "reason", "text", "holders", "written"})
    line.erase(name);
  const bool boots = fact.kind == FactKind::kRestart || fact.kind == FactKind::kStart;
  if (boots && detail != Detail::kOnlyRoles) return line.dump();
  if (fact.kind != FactKind::kRole && !boots) line.erase("role");
  if (fact.kind != FactKind::kCommit) line.erase("commit");
  if (fact.kind != FactKind::kApply && fact.kind != FactKind::kSnapshot) line.erase("applied");
  if (fact.kind != FactKind::kSnapshot) line.erase("last");
  if (boots) line.erase("entries");
  line.erase("vote");
  return line.dump();
}

}  // namespace

std::size_t Trace::lines_through(Event event) const {
  const auto later = std::partition_point(facts.begin(), facts.end(),
                                          [event](const Fact* one) { return one->event <= event; });
  return static_cast<std::size_t>(later - facts.begin());
}

Trace trace_of(const Record& record, Detail detail) {
  Trace trace;
  for (const Fact& fact : record.facts()) {
    if (!has_line(fact, detail)) continue;
    trace.text +=
        (detail == Detail::kWhole ? check::write_trace(fact) : thinned(fact, detail)) + "\n";
    trace.facts.push_back(&fact);
  }
  return trace;
}

}  // namespace claims
