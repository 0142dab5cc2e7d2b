#include "app/simulation/teller/requests.h"

#include <utility>
#include <variant>

#include "app/simulation/cluster/config.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/characters/printable.h"
#include "app/support/characters/shortened.h"
#include "kv/server.h"

namespace words {
namespace {

using sim::Operation;

std::string in_label(const std::string& text) { return characters::shortened(text, 24); }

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

Phrase refusal_words(kv::ErrorKind refusal) {
  switch (refusal) {
    case kv::ErrorKind::kNotLeader:
      return phrase("the node it reached does not lead");
    case kv::ErrorKind::kStaleCommand:
      return phrase(
          "its place in the log went to another entry, or the term it names is long over");
    case kv::ErrorKind::kEpochNotMatch:
      return phrase("the members are no longer those that it names");
    case kv::ErrorKind::kStoreNotMatch:
      return phrase("it was meant for another node");
    case kv::ErrorKind::kTooLarge:
      return phrase("the value would be longer than 1 MiB");
    case kv::ErrorKind::kSessionExpired:
      return phrase(
          "the client's session may have expired, so the node cannot rule out that it has run "
          "before");
    case kv::ErrorKind::kNone:
    case kv::ErrorKind::kDropped:
      return {};
  }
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

Phrase call_label(const sim::Request& request) {
  if (request.operation == Operation::kPut)
    return phrase("write {1}", in_label(request.key + "=" + request.value));
  if (request.operation == Operation::kGet) return phrase("read {1}", in_label(request.key));
  return Phrase::as_is(in_label(sim::describe(request)));
}

Phrase answer_label(const sim::RequestView& request, sim::Outcome outcome) {
  if (outcome == sim::Outcome::kUnknown) return phrase("gives up");
  if (outcome != sim::Outcome::kOk) return phrase("refused");
  const sim::Request& asked = request.request;
  if (asked.operation == Operation::kCas && request.output == "false") return phrase("no match");
  if (asked.operation != Operation::kGet || !request.has_output) return phrase("ok");
  if (!request.output) return phrase("{1} is absent", in_label(asked.key));
  return phrase("{1} is {2}", in_label(asked.key), in_label(*request.output));
}

Phrase outcome_label(const std::string& name, sim::Outcome outcome) {
  switch (outcome) {
    case sim::Outcome::kPending:
      return phrase("{1} pending", name);
    case sim::Outcome::kDropped:
      return phrase("{1} dropped", name);
    case sim::Outcome::kUnknown:
      return phrase("{1} unknown", name);
    case sim::Outcome::kRefused:
      return phrase("{1} refused", name);
    case sim::Outcome::kOk:
      break;
  }
  return phrase("{1} ok", name);
}

Phrase result_label(const sim::RequestView& request) {
  const std::string name = "r" + std::to_string(request.id);
  const sim::Instant round_trip = request.called + sim::kHealthyDelay + sim::kHealthyDelay;
  if (request.outcome == sim::Outcome::kRefused && request.returned > round_trip)
    return phrase("{1} refused later", name);
  if (request.outcome != sim::Outcome::kOk) return outcome_label(name, request.outcome);
  if (!request.has_output || request.request.operation == sim::Operation::kScan)
    return phrase("{1} ok", name);
  if (!request.output) return phrase("{1} ok, absent", name);
  const Phrase value = whole_or(*request.output, {});
  return value.empty() ? phrase("{1} ok", name) : phrase("{1} ok: {2}", name, value);
}

Phrase request_headline(const sim::RequestView& request, const sim::Ending* ending) {
  const Phrase wish = wish_of(request.request);
  if (ending == nullptr) return phrase("A client asks to {1}", wish);
  if (ending->outcome == sim::Outcome::kOk)
    return phrase("A client hears that {1}", answer_words(request));
  return ending->outcome == sim::Outcome::kUnknown
             ? phrase("A client gives up trying to {1}", wish)
             : phrase("A client's request to {1} is refused", wish);
}

Phrase in_list(const std::string& text) {
  constexpr std::size_t kMostBytes = 200;
  return Phrase::as_is(
      text.empty() ? "“”" : characters::printable(characters::shortened(text, kMostBytes)));
}

Phrase answer_words(const sim::RequestView& request, Phrase (*show)(const std::string&)) {
  const auto show_value = show != nullptr ? show : value_in_headline;
  const Phrase key = (show != nullptr ? show : key_in_headline)(request.request.key),
               value = show_value(request.request.value);
  switch (request.request.operation) {
    case Operation::kCas:
      if (request.output != "true") return phrase("{1} did not match, and was left as it was", key);
      [[fallthrough]];
    case Operation::kPut:
      return phrase("{1} was set to {2}", key, value);
    case Operation::kGet:
      if (!request.output) return phrase("{1} has no value", key);
      return phrase("{1} is {2}", key, show_value(*request.output));
    case Operation::kDelete:
      return request.output == "true" ? phrase("{1} was deleted", key)
                                      : phrase("{1} had no value to delete", key);
    case Operation::kAppend:
      return phrase("{1} was appended to {2}", value, key);
    case Operation::kScan:
      return request.rows.size() == 1 ? phrase("the range has one key")
                                      : phrase("the range has {1} keys", request.rows.size());
    case Operation::kReadIndex:
      break;
  }
  return phrase("the read index is {1}", request.output.value_or("?"));
}

Phrase silence_words(raft::NodeId silent) { return phrase("{1} did not answer in time", silent); }

Phrase ignored_redirect_words(const sim::Fact& arrival) {
  const auto* ignored = std::get_if<sim::IgnoresRedirect>(&arrival.detail);
  if (ignored == nullptr) return {};
  return phrase(
      "{1} names {2} as the leader, but the client avoids {2} for a while, because {2} did not "
      "answer in time",
      arrival.from.node, ignored->silent);
}

Phrase local_read_words(const sim::RequestView& request) {
  return request.request.read == sim::ReadMode::kLocal ? phrase("a local read skips Raft's checks")
                                                       : Phrase();
}

Phrase failure_words(const sim::Ending& ending, const sim::RequestView* request) {
  if (ending.refusal == kv::ErrorKind::kStaleCommand && request != nullptr &&
      !request->request.term)
    return phrase("its place in the log went to another entry");
  if (ending.outcome == sim::Outcome::kRefused || ending.refusal == kv::ErrorKind::kSessionExpired)
    return refusal_words(ending.refusal);
  if (ending.outcome == sim::Outcome::kDropped)
    return phrase("the node it reached does not take it into its log");
  const bool may_write = request == nullptr || sim::is_write(request->request.operation);
  return ending.outcome == sim::Outcome::kUnknown && may_write
             ? phrase("a client that gives up does not know the outcome")
             : Phrase();
}

}  // namespace words
