#include "app/addons/own_raft/trace_checks/trace_seen.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

namespace check {

using sim::FactKind;
using words::phrase;

bool sends(const TraceRecord& record, std::string_view type) {
  return record.known == FactKind::kSend && record.type == type && record.to.has_value();
}

bool is_append_reply(const TraceRecord& record) {
  return std::string_view(record.type) == "append-reply" && (record.from || record.to);
}

bool is_leaders_request(std::string_view type) {
  return type == "append" || type == "heartbeat" || type == "snapshot" || type == "snapshot-chunk";
}

std::optional<raft::Term> term_led(const TraceRecord& record) {
  const auto term = is_term_certain(record) ? std::optional(record.term) : std::nullopt;
  if (record.known == FactKind::kRole && record.role == "leader") return term;
  if (record.known != FactKind::kSend || !is_leaders_request(record.type)) return std::nullopt;
  return record.message_term ? record.message_term : term;
}

void Seen::add_missing_terms(const TraceRecord& record) {
  const auto keep = [&record](std::string& first, bool lacks) {
    if (lacks && first.empty()) first = place_of(record);
  };
  keep(termless_entry, record.known == FactKind::kAppend && !record.entries.empty() &&
                           record.entries.back().term.value == 0);
  if (is_term_certain(record)) {
    term = term || (record.known && record.node != raft::kNoNode);
    return;
  }
  keep(termless_leader, record.known == FactKind::kRole && record.role == "leader");
  keep(termless_vote,
       record.known == FactKind::kVote && record.granted == true && record.pre_vote != true);
  keep(termless_durable, record.known == FactKind::kDurable && !record.stored_term);
}

void Seen::add(const TraceRecord& record) {
  add_missing_terms(record);
  leader = leader || (record.known == FactKind::kRole && record.role == "leader");
  append = append || (record.known == FactKind::kAppend && !record.entries.empty());
  apply = apply || (record.known == FactKind::kApply && !record.entries.empty() &&
                    (record.entries.back().term.value > 0 || !record.entries.back().text_unknown));
  commit = commit || record.commit.has_value();
  vote = vote ||
         (record.known == FactKind::kVote && record.candidate && record.granted.has_value() &&
          record.pre_vote != true) ||
         record.vote.has_value();
  durable = durable || record.known == FactKind::kDurable;
  vote_reply = vote_reply || sends(record, "vote-reply");
  append_reply = append_reply || (sends(record, "append-reply") && record.index);
  const bool words_only = record.known == FactKind::kNote && record.term.value == 0;
  server = server || (record.known && record.node != raft::kNoNode && !words_only);
  config = config || record.config.has_value();
  leader_commit = leader_commit || (record.known == FactKind::kCommit && record.commit.has_value());
  answer_arrives =
      answer_arrives || (record.known == FactKind::kReceive && is_append_reply(record));
  append_arrives =
      append_arrives || (record.known == FactKind::kReceive && record.type == "append");
  of_lab = of_lab || (record.first_server && record.id && record.role);
  several_files = several_files || record.file != nullptr;
  if (!first_server) first_server = record.first_server;
  if (const auto led = term_led(record)) leaderships.insert({record.node, *led});
  if (record.known != FactKind::kSend) return;
  const std::string_view type = record.type;
  simulated = simulated || (record.id && record.event && record.cause && record.from &&
                            record.role && record.applied);
  append_has_index = append_has_index || (type == "append" && record.index);
  any_vote_reply = any_vote_reply || type == "vote-reply";
  if (record.to && record.to->client == 0 && (type == "append" || type == "vote")) {
    peers[record.node].insert(record.to->node);
  }
}

namespace {

struct Requirement {
  bool met = false;
  words::Phrase why_not = phrase("a trace does not hold what it needs");
};

// For each property, returns whether the trace has the lines that its check needs. A property that
// is not listed here counts as not checked.
std::array<Requirement, kProperties> requirements(const Seen& seen) {
  std::array<Requirement, kProperties> all;
  const auto add = [&all](Property property, bool met, words::Phrase why_not) {
    all[static_cast<std::uint8_t>(property)] = {met, std::move(why_not)};
  };
  add(Property::kElectionSafety, seen.leader,
      phrase("no line of kind role says that a node leads"));
  add(Property::kLeaderAppendOnly, seen.leader && seen.append,
      phrase("it needs role lines and append lines with entries"));
  add(Property::kLogMatching, seen.append, phrase("it needs append lines with entries"));
  add(Property::kLeaderCompleteness, seen.leader && seen.append && seen.leader_commit,
      phrase("it needs role lines, append lines with entries, and commit lines with 'commit'"));
  add(Property::kStateMachineSafety, seen.apply, phrase("it needs apply lines with entries"));
  add(Property::kMonotonic, seen.server && (seen.term || seen.commit),
      seen.server ? phrase("no line gives a term or a commit index")
                  : phrase("it needs a line of a server, of a known kind"));
  add(Property::kVoteOnce, seen.vote,
      phrase("it needs vote lines with 'candidate' and 'granted', or the field 'vote'"));
  add(Property::kDurableBeforeAck, seen.durable && (seen.append_reply || seen.vote_reply),
      phrase(
          "it needs durable lines, and send lines of vote-reply, or of append-reply with 'index'"));
  add(Property::kDiskLogMatching, false, phrase("the disks are not in a trace"));
  add(Property::kAppliedEqualsLog, false,
      phrase("the rows of the state machines are not in a trace"));
  add(Property::kOneOutcome, false, phrase("requests are not in a trace"));
  add(Property::kMembership, seen.config,
      phrase("no line of kind start, restart or config says who the voters are"));
  add(Property::kLinearizability, false, phrase("it is checked on a history (raftarium check)"));
  add(Property::kLiveness, false, phrase("links and delays are not in a trace"));
  // The checks leave out lines without a term, so they cannot vouch for the whole trace.
  const auto doubt = [&all](Property property, const std::string& place, const words::Phrase& why) {
    Requirement& one = all[static_cast<std::uint8_t>(property)];
    if (one.met && !place.empty()) one = {false, why};
  };
  const auto no_term = [](const std::string& place) {
    return phrase("{1} gives no term, and earlier lines do not prove one; print 'term' there",
                  place);
  };
  for (const Property property :
       {Property::kElectionSafety, Property::kLeaderAppendOnly, Property::kLeaderCompleteness}) {
    doubt(property, seen.termless_leader, no_term(seen.termless_leader));
  }
  doubt(Property::kVoteOnce, seen.termless_vote, no_term(seen.termless_vote));
  doubt(Property::kDurableBeforeAck, seen.termless_durable, no_term(seen.termless_durable));
  for (const Property property : {Property::kLogMatching, Property::kLeaderCompleteness}) {
    doubt(
        property, seen.termless_entry,
        phrase(
            "{1} gives no term for its entry; print it in 'entries', or as 'entry_term' in a rule",
            seen.termless_entry));
  }
  return all;
}

}  // namespace

void say_what_was_checked(const Seen& seen, TraceReport& report) {
  // Without durable lines we only assume what the disks hold, which proves no violation.
  std::erase_if(report.violations, [&](const Violation& violation) {
    return (!seen.durable || !seen.termless_durable.empty()) &&
           violation.property == Property::kDurableBeforeAck;
  });
  const auto needed = requirements(seen);
  for (std::uint8_t i = 0; i < kProperties; ++i) {
    const auto property = static_cast<Property>(i);
    // A violated property is never listed as not checked, even if some of its lines are missing.
    const bool broken =
        std::any_of(report.violations.begin(), report.violations.end(),
                    [&](const Violation& violation) { return violation.property == property; });
    if (needed[i].met) {
      report.checked.push_back(property);
    } else if (!broken) {
      report.not_checked.push_back({property, needed[i].why_not});
    }
  }
}

}  // namespace check
