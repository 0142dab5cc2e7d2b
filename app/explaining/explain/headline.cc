#include "app/explaining/explain/headline.h"

#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "app/explaining/explain/plain_words.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/characters/printable.h"

namespace explain {
namespace {

using sim::Operation;
using words::phrase;
using words::Phrase;

Phrase key_in_headline(const std::string& key) { return whole_or(key, phrase("a long key")); }
Phrase value_in_headline(const std::string& value) {
  return whole_or(value, phrase("a long value"));
}

// What the client asks to do, as in "A client asks to …".
Phrase wish_of(const sim::Request& request) {
  const Phrase key = key_in_headline(request.key), value = value_in_headline(request.value);
  switch (request.operation) {
    case Operation::kPut:
      return phrase("set {1} to {2}", key, value);
    case Operation::kGet:
      return phrase("read {1}", key);
    case Operation::kDelete:
      return phrase("delete {1}", key);
    case Operation::kCas:
      if (!request.expect) return phrase("set {1} to {2} if it has no value", key, value);
      return phrase("set {1} to {2} if it is {3}", key, value, value_in_headline(*request.expect));
    case Operation::kAppend:
      return phrase("append {1} to {2}", value, key);
    case Operation::kScan:
      return phrase("read the keys from {1} to {2}", key, key_in_headline(request.value));
    case Operation::kReadIndex:
      break;
  }
  return phrase("get a read index");
}

// REQUIRES: the request has succeeded.
Phrase heard_by_client(const sim::RequestView& done) {
  const Phrase key = key_in_headline(done.request.key),
               value = value_in_headline(done.request.value);
  switch (done.request.operation) {
    case Operation::kCas:
      if (done.output != "true") return phrase("A client hears that {1} was left as it was", key);
      [[fallthrough]];
    case Operation::kPut:
      return phrase("A client hears that {1} was set to {2}", key, value);
    case Operation::kGet:
      if (!done.output) return phrase("A client hears that {1} has no value", key);
      return phrase("A client hears that {1} is {2}", key, value_in_headline(*done.output));
    case Operation::kDelete:
      return done.output == "true" ? phrase("A client hears that {1} was deleted", key)
                                   : phrase("A client hears that {1} had no value to delete", key);
    case Operation::kAppend:
      return phrase("A client hears that {1} was appended to {2}", value, key);
    case Operation::kScan:
      return done.rows.size() == 1 ? phrase("A client's scan finds one key")
                                   : phrase("A client's scan finds {1} keys", done.rows.size());
    case Operation::kReadIndex:
      break;
  }
  return phrase("A client gets the read index {1}", done.output.value_or("?"));
}

words::Narration request_headline(const sim::Fact& fact, const sim::RequestView& request) {
  const Phrase wish = wish_of(request.request);
  const auto* ending = std::get_if<sim::Ending>(&fact.detail);
  if (ending == nullptr) return {phrase("A client asks to {1}", wish), {}, "", {}};
  if (ending->outcome == sim::Outcome::kOk) return {heard_by_client(request), {}, "", {}};
  words::Narration told = plain_words(fact);
  if (ending->outcome != sim::Outcome::kUnknown) {
    told.what = phrase("A client's request to {1} is refused", wish);
    return told;
  }
  told.what = phrase("A client gives up trying to {1}", wish);
  const Operation operation = request.request.operation;
  if (sim::is_read(operation) || operation == Operation::kReadIndex) told.reason = {};
  return told;
}

Phrase message_in_headline(const sim::Fact& fact) {
  const std::string_view type = fact.message_type;
  if (type.ends_with("reply")) return phrase("an answer");
  if (type == "request") return phrase("a request");
  if (type == "vote") return phrase("a vote request");
  if (type == "pre-vote") return phrase("a pre-vote request");
  if (type == "append") return phrase("an append");
  if (type == "heartbeat") return phrase("a heartbeat");
  if (fact.chunks > 1) return phrase("a part of a snapshot");
  return type.starts_with("snapshot") ? phrase("a snapshot") : phrase("a message");
}

Phrase end_in_headline(const sim::Endpoint& end) {
  return end.client != 0 ? phrase("a client") : phrase("{1}", end.node);
}

// Returns an empty phrase unless the fact is about a message.
Phrase message_headline(const sim::Fact& fact) {
  if (fact.message_type.empty()) return {};
  if (std::holds_alternative<sim::AsksAgain>(fact.detail)) return phrase("A client will ask again");
  if (std::holds_alternative<sim::TriesAgain>(fact.detail))
    return phrase("A client sends its request again, to {1}", fact.to.node);
  const Phrase message = message_in_headline(fact), from = end_in_headline(fact.from),
               to = end_in_headline(fact.to);
  if (fact.kind == sim::FactKind::kSend) return phrase("{1} sends {2} to {3}", from, message, to);
  if (fact.kind == sim::FactKind::kReceive)
    return phrase("{1} receives {2} from {3}", to, message, from);
  if (fact.kind == sim::FactKind::kDrop)
    return phrase("{1} from {2} to {3} is lost", message, from, to);
  if (fact.kind == sim::FactKind::kDuplicate)
    return phrase("{1} from {2} to {3} is a copy", message, from, to);
  return {};
}

}  // namespace

Phrase whole_or(const std::string& text, const Phrase& instead) {
  constexpr std::size_t kMostColumns = 14, kMostBytes = 3 * kMostColumns;
  if (text.empty()) return Phrase::as_is("“”");
  if (text.size() > kMostBytes) return instead;
  std::string shown = characters::printable(text);
  return characters::columns_of(shown) <= kMostColumns ? Phrase::as_is(std::move(shown)) : instead;
}

words::Narration headline_words(const sim::Fact& fact, const sim::Requests& requests) {
  // A trace tells of requests only in its own words.
  if (fact.kind == sim::FactKind::kRequest && fact.message > 0 && fact.message <= requests.size())
    return request_headline(fact, requests[static_cast<std::size_t>(fact.message - 1)]);
  words::Narration told = plain_words(fact);
  if (const Phrase what = message_headline(fact); !what.empty())
    return {what.capitalised(), told.reason, told.rule, {}};
  return told;
}

}  // namespace explain
