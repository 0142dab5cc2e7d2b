#include "app/explaining/trace_run/trace_words.h"

#include "app/explaining/explain/causes.h"
#include "app/simulation/fact_words/labels.h"
#include "app/support/characters/shortened.h"

namespace explain {

using check::TraceRecord;
using sim::FactKind;
using words::phrase;
using words::Phrase;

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

Phrase role(const TraceRecord& record) {
  const bool certain = check::is_term_certain(record);
  if (record.role == "leader") {
    return certain ? phrase("leads term {1}", record.term) : phrase("leads an unknown term");
  }
  if (record.role == "candidate") {
    return certain ? phrase("asks for votes in term {1}", record.term) : phrase("asks for votes");
  }
  return phrase("is {1}", record.role
                              ? Phrase::of_key(characters::shortened(*record.role, kLongestWord))
                              : phrase("in a role that is not told"));
}

Phrase vote(const TraceRecord& record) {
  const Phrase whom = name(record.candidate);
  const bool pre = record.pre_vote == true;
  if (!record.granted) {
    return pre ? phrase("decides about {1}: a pre-vote", whom)
               : phrase("decides about {1}: a vote", whom);
  }
  if (*record.granted)
    return pre ? phrase("grants {1} a pre-vote", whom) : phrase("grants {1} a vote", whom);
  return pre ? phrase("refuses {1} a pre-vote", whom) : phrase("refuses {1} a vote", whom);
}

Phrase entries(const TraceRecord& record) {
  if (record.known == FactKind::kAppend) {
    return record.last ? phrase("appends up to {1}", *record.last)
                       : phrase("appends: which entries is not told");
  }
  return record.applied ? phrase("applies up to {1}", *record.applied)
                        : phrase("applies: which entries is not told");
}

words::Narration message(const TraceRecord& record, const sim::Fact& fact) {
  const std::string number = record.message ? " m" + std::to_string(*record.message) : "";
  const Phrase what =
      record.type.empty()
          ? phrase("a message{1}", number)
          : Phrase::as_is(characters::shortened(record.type, kLongestWord) + number);
  const Phrase from = name(fact.from), to = name(fact.to);
  if (record.known == FactKind::kSend)
    return words::subject_and_deed(from, phrase("sends {1} to {2}", what, to));
  if (record.known == FactKind::kReceive)
    return words::subject_and_deed(to, phrase("receives {1} from {2}", what, from));
  const Phrase fate = record.known == FactKind::kDrop
                          ? phrase("{1} from {2} to {3} is lost", what, from, to)
                          : phrase("{1} from {2} to {3} is a copy", what, from, to);
  return {fate, {}, "", {}};
}

// Returns a simpler text if the line has too little data for words::narrate(). Otherwise returns an
// empty phrase.
Phrase own_deed(const TraceRecord& record) {
  switch (*record.known) {
    case FactKind::kStart:
      return phrase("starts");
    case FactKind::kRestart:
      return phrase("restarts");
    case FactKind::kTerm:
      return check::is_term_certain(record) ? phrase("is in term {1}", record.term)
                                            : phrase("is in an unknown term");
    case FactKind::kRole:
      return role(record);
    case FactKind::kVote:
      return vote(record);
    case FactKind::kAppend:
    case FactKind::kApply:
      return record.entries.empty() ? entries(record) : Phrase();
    case FactKind::kCommit:
      return record.commit ? Phrase() : phrase("commits: up to where is not told");
    case FactKind::kDurable:
      return record.last ? Phrase() : phrase("has synced its disk");
    case FactKind::kTruncate:
      return record.from_index ? Phrase() : phrase("removes entries: from where is not told");
    case FactKind::kSnapshot:
      return record.index ? Phrase() : phrase("installs a snapshot: up to where is not told");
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
  if (Phrase deed = own_deed(record); !deed.empty())
    return words::subject_and_deed(who, std::move(deed));
  const words::Narration ours = words::narrate(fact);
  return {ours.what, {}, "", ours.did};
}

}  // namespace

words::Narration trace_words(const TraceRecord& record, const sim::Fact& fact) {
  if (record.of_tester) return {Phrase::as_is(record.reason), {}, "", {}};
  if (record.kind == "compact" && record.index) {
    return words::subject_and_deed(name(std::optional(record.node)),
                                   phrase("compacted its log through entry {1}", *record.index));
  }
  words::Narration out = sentence(record, fact);
  // The reason is quoted from the trace.
  out.reason = Phrase::of_key(record.reason);
  if (!record.known && out.reason.empty())
    out.reason = Phrase::as_is(characters::shortened(record.json, 300));
  return out;
}

}  // namespace explain
