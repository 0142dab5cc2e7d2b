#include "app/simulation/decisions/words.h"

#include "app/simulation/decisions/rows.h"
#include "app/simulation/teller/difference.h"
#include "app/simulation/teller/labels.h"
#include "app/simulation/teller/narrate.h"
#include "app/simulation/teller/note.h"
#include "app/simulation/teller/requests.h"
#include "app/support/words/lists.h"

namespace decisions {

using words::phrase;
using words::Phrase;

namespace rows {

std::uint64_t now_of(const Decision& decision, ValueKind kind) {
  const Write* write = decision.write_of(kind);
  return write != nullptr ? write->now : 0;
}

Phrase entries_of(const Decision& decision) {
  const Span span = decision.indexes.empty() ? Span{0, 0} : decision.indexes;
  Phrase entries = words::entry_span({span.low}, {span.high});
  if (span.low != span.high || decision.entries.size() != 1 || !decision.entries.front())
    return entries;
  return phrase("{1} ({2})", entries, words::entry_label(*decision.entries.front()));
}

Phrase letter_words(const Decision& decision) {
  return words::kind_of_message(decision.letter.type);
}

Phrase request_name(const Decision& decision) { return phrase("r{1}", decision.request); }

bool is_pre_vote(const Decision& decision) {
  const raft::MessageType type = decision.seen.message.from != raft::kNoNode
                                     ? decision.seen.message.type
                                     : decision.letter.head.type;
  return type == raft::MessageType::kPreVote || type == raft::MessageType::kPreVoteReply;
}

Phrase members_words(const Decision& decision) {
  return deed::has_members(members_in(now_of(decision, ValueKind::kMembers))).one;
}

Phrase note_words(const Decision& decision) {
  const kv::Note& note = std::get<kv::Note>(decision.detail);
  if (!note.difference) return words::note_words(note);
  const words::Narration told = words::difference_words(decision.who.node, *note.difference);
  return told.did.empty() ? phrase("differs from Raft's rules: {1}", told.what) : told.did;
}

}  // namespace rows

Phrase deed_of(const Decision& decision) { return decision.effect().deed(decision); }

Phrase clause_of(const Decision& decision) {
  if (decision.who == sim::Endpoint{}) return deed_of(decision);
  return phrase("{1} {2}", words::endpoint_name(decision.who), deed_of(decision));
}

Phrase values_of(const Decision& decision) {
  const auto as_sentence = [](const Phrase& clause) {
    return clause.empty() ? clause : phrase("{1}.", clause).capitalised();
  };
  if (const auto* loss = std::get_if<sim::Loss>(&decision.detail))
    return as_sentence(words::loss_words(*loss));
  if (const auto* ending = std::get_if<sim::Ending>(&decision.detail))
    return as_sentence(words::failure_words(*ending, nullptr));
  return values_of(decision.rule, decision.seen).sentence;
}

Phrase principle_of(const Effect& effect) {
  return effect.principle != nullptr ? Phrase::of_key(effect.principle) : Phrase();
}

Phrase principle_of(const Decision& decision) {
  const char* nuance = decision.nuance();
  return nuance != nullptr ? Phrase::of_key(nuance) : principle_of(decision.effect());
}

Phrase difference_of(const Decision& decision) {
  const char* differs = decision.answer ? decision.info().differs : nullptr;
  return differs != nullptr ? Phrase::of_key(differs) : Phrase();
}

Phrase with_source(const Phrase& clause, const Decision& decision) {
  const std::string_view source = decision.info().cite;
  return source.empty() ? clause : phrase("{1} ({2})", clause, Phrase::of_key(std::string(source)));
}

Phrase with_repeats(Phrase clause, const std::vector<sim::Endpoint>& others, std::uint64_t times) {
  Phrase names;
  for (const sim::Endpoint& other : others)
    names = words::with_item(names, Phrase::as_is(words::endpoint_name(other)));
  if (!others.empty()) clause = phrase("{1}; likewise {2}", clause, names);
  return times > others.size() + 1 ? phrase("{1} ({2} times in all)", clause, times) : clause;
}

}  // namespace decisions
