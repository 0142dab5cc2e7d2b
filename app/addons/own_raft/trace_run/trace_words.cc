#include "app/addons/own_raft/trace_run/trace_words.h"

#include "app/explaining/explain/causes.h"
#include "app/simulation/teller/deeds.h"
#include "app/simulation/teller/labels.h"
#include "app/support/characters/shortened.h"

namespace explain {

using check::TraceRecord;
using sim::FactKind;
using words::phrase;
using words::Phrase;
namespace deed = words::deed;

namespace {

// Words from a trace may have any length, so they are shortened to this many bytes.
constexpr std::size_t kLongestWord = 60;

Phrase name(const std::optional<raft::NodeId>& node) {
  if (!node) return phrase("somebody");
  return *node == raft::kNoNode ? phrase("none") : phrase("{1}", *node);
}

Phrase name(const sim::Endpoint& end) {
  if (end.node != raft::kNoNode) return phrase("{1}", end.node);
  return end == sim::Endpoint{} ? phrase("somebody") : Phrase::as_is(words::endpoint_name(end));
}

// A term that is only guessed is left out.
raft::Term certain_term(const TraceRecord& record) {
  return check::is_term_certain(record) ? record.term : raft::Term{};
}

Phrase role(const TraceRecord& record) {
  if (record.role == "leader") return deed::leads(certain_term(record)).one;
  if (record.role == "candidate") return deed::asks_for_votes(false, certain_term(record)).one;
  if (record.role == "follower") return deed::follows({}).one;
  return phrase("is {1}", record.role
                              ? Phrase::of_key(characters::shortened(*record.role, kLongestWord))
                              : phrase("in a role that is not told"));
}

Phrase vote(const TraceRecord& record) {
  const Phrase whom = name(record.candidate);
  const bool pre = record.pre_vote == true;
  if (record.under_lease == true)
    return phrase("ignores {1}'s request, because a leader may still be alive", whom);
  if (record.granted) return deed::votes(whom, *record.granted, pre).one;
  return pre ? phrase("decides about {1}: a pre-vote", whom)
             : phrase("decides about {1}: a vote", whom);
}

Phrase up_to(const std::optional<raft::Index>& last) {
  return words::entry_span({}, last.value_or(raft::Index{}));
}

words::Narration message(const TraceRecord& record, const sim::Fact& fact) {
  const std::string number = record.message ? " m" + std::to_string(*record.message) : "";
  const Phrase what =
      record.type.empty()
          ? phrase("a message{1}", number)
          : Phrase::as_is(characters::shortened(record.type, kLongestWord) + number);
  return words::passage_words(*record.known, what, name(fact.from), name(fact.to));
}

// Returns a simpler text if the line has too little data for words::narrate(). Otherwise returns an
// empty phrase.
Phrase own_deed(const TraceRecord& record) {
  switch (*record.known) {
    case FactKind::kTerm:
      return deed::enters_term(certain_term(record)).one;
    case FactKind::kRole:
      return role(record);
    case FactKind::kVote:
      return vote(record);
    case FactKind::kAppend:
      return record.entries.empty() ? deed::appends(up_to(record.last)).one : Phrase();
    case FactKind::kApply:
      return record.entries.empty() ? deed::applies(up_to(record.applied)).one : Phrase();
    case FactKind::kCommit:
      return deed::commits(up_to(record.commit)).one;
    case FactKind::kDurable:
      return record.last ? Phrase() : phrase("has synced its disk");
    case FactKind::kTruncate:
      return deed::removes_from(record.from_index.value_or(raft::Index{})).one;
    case FactKind::kSnapshot:
      return deed::installs_snapshot(record.index.value_or(raft::Index{})).one;
    default:
      return {};
  }
}

words::Narration sentence(const TraceRecord& record, const sim::Fact& fact) {
  const Phrase who =
      record.node == raft::kNoNode ? phrase("the network") : name(std::optional(record.node));
  if (!record.known)
    return {phrase("{1}: {2}", who, characters::shortened(record.kind, 80)), {}, "", {}};
  if (is_about_message(*record.known)) return message(record, fact);
  if (record.known == FactKind::kNote) return {phrase("{1}: note", who), {}, "", {}};
  if (Phrase did = own_deed(record); !did.empty())
    return words::subject_and_deed(who, std::move(did));
  const words::Narration ours = words::narrate(fact);
  return {ours.what, {}, "", ours.did};
}

}  // namespace

words::Narration trace_words(const TraceRecord& record, const sim::Fact& fact) {
  if (record.of_tester) return {Phrase::as_is(record.reason), {}, "", {}};
  if (record.kind == "compact" && record.index) {
    return words::subject_and_deed(name(std::optional(record.node)),
                                   deed::compacts(*record.index).one);
  }
  words::Narration out = sentence(record, fact);
  // The reason is quoted from the trace.
  out.reason = Phrase::of_key(record.reason);
  if (!record.known && out.reason.empty())
    out.reason = Phrase::as_is(characters::shortened(record.json, 300));
  return out;
}

}  // namespace explain
