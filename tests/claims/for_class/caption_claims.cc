#include "tests/claims/for_class/caption_claims.h"

#include <algorithm>
#include <optional>
#include <regex>
#include <string>

namespace claims {
namespace {

using sim::Operation;
using sim::Outcome;
using H = Headlined;

// The text is there whole, or it is long and left out.
bool quotes(const Said& said, std::size_t place, const std::string& text) {
  if (!said.phrase(place).key().empty()) return text.size() > 14;
  return said.text(place) == (text.empty() ? "“”" : text);
}

bool quotes_pair(const Said& s, const H& h) {
  return quotes(s, 1, h.asked().key) && quotes(s, 2, h.asked().value);
}

bool quotes_appended(const Said& s, const H& h) {
  return quotes(s, 1, h.asked().value) && quotes(s, 2, h.asked().key);
}

void add_wishes(Book<H>& book) {
  book.claim("set {1} to {2}",
             [](const Said& s, H& h) { return h.is(Operation::kPut) && quotes_pair(s, h); });
  book.claim("read {1}", [](const Said& s, H& h) {
    return h.is(Operation::kGet) && quotes(s, 1, h.asked().key);
  });
  book.claim("delete {1}", [](const Said& s, H& h) {
    return h.is(Operation::kDelete) && quotes(s, 1, h.asked().key);
  });
  book.claim("set {1} to {2} if it has no value", [](const Said& s, H& h) {
    return h.is(Operation::kCas) && quotes_pair(s, h) && !h.asked().expect;
  });
  book.claim("set {1} to {2} if it is {3}", [](const Said& s, H& h) {
    const auto& expect = h.asked().expect;
    return h.is(Operation::kCas) && quotes_pair(s, h) && expect && quotes(s, 3, *expect);
  });
  book.claim("append {1} to {2}",
             [](const Said& s, H& h) { return h.is(Operation::kAppend) && quotes_appended(s, h); });
  book.claim("read the keys from {1} to {2}",
             [](const Said& s, H& h) { return h.is(Operation::kScan) && quotes_pair(s, h); });
  book.claim("get a read index", [](const Said&, H& h) { return h.is(Operation::kReadIndex); });
  book.claim("A client asks to {1}", [](const Said&, H& h) {
    return h.request().call_event == h.fact->event && h.fact->text == sim::describe(h.asked());
  });
  book.claim("A client's request to {1} is refused", [](const Said&, H& h) {
    return h.ends(Outcome::kRefused) || h.ends(Outcome::kDropped);
  });
  book.claim("A client gives up trying to {1}",
             [](const Said&, H& h) { return h.ends(Outcome::kUnknown); });
  // quotes() has judged these.
  book.states_nothing({"a long key", "a long value"});
}

void add_answers(Book<H>& book) {
  const auto of_key = [](Operation operation, const std::optional<std::string>& output) {
    return [=](const Said& s, H& h) {
      return h.did(operation) && quotes(s, 1, h.asked().key) && h.request().output == output;
    };
  };
  book.claim("A client hears that {1}", [](const Said&, H& h) { return h.ends(Outcome::kOk); });
  book.claim("{1} did not match, and was left as it was", of_key(Operation::kCas, "false"));
  book.claim("{1} has no value", of_key(Operation::kGet, std::nullopt));
  book.claim("{1} was deleted", of_key(Operation::kDelete, "true"));
  book.claim("{1} had no value to delete", of_key(Operation::kDelete, "false"));
  book.claim("{1} was set to {2}", [](const Said& s, H& h) {
    return quotes_pair(s, h) &&
           (h.did(Operation::kPut) || (h.did(Operation::kCas) && h.request().output == "true"));
  });
  book.claim("{1} is {2}", [](const Said& s, H& h) {
    const auto& output = h.request().output;
    return h.did(Operation::kGet) && quotes(s, 1, h.asked().key) && output && quotes(s, 2, *output);
  });
  book.claim("{1} was appended to {2}", [](const Said& s, H& h) {
    return h.did(Operation::kAppend) && quotes_appended(s, h);
  });
  book.claim("the range has one key", [](const Said&, H& h) {
    return h.did(Operation::kScan) && h.request().rows.size() == 1;
  });
  book.claim("the range has {1} keys", [](const Said& s, H& h) {
    return h.did(Operation::kScan) && h.request().rows.size() == s.number(1);
  });
  book.claim("the read index is {1}", [](const Said& s, H& h) {
    return h.did(Operation::kReadIndex) && h.request().output == s.text(1);
  });
  book.claim("{1}, which is out of date", [](const Said&, H& h) {
    const auto& all = h.record->violations();
    return std::any_of(all.begin(), all.end(), [&](const check::Violation& one) {
      return one.property == check::Property::kLinearizability && one.event == h.fact->event;
    });
  });
  book.claim("a client had seen a newer value before this read began", [](const Said&, H& h) {
    const auto& all = h.record->requests();
    return std::any_of(all.begin(), all.end(), [&](const sim::RequestView& one) {
      const auto seen = sim::is_read(one.request.operation) ? one.output : one.request.value;
      return one.outcome == Outcome::kOk && one.return_event < h.request().call_event &&
             one.request.key == h.asked().key && seen != h.request().output;
    });
  });
}

void add_messages(Book<H>& book) {
  const auto passage = [](FactKind kind, std::size_t from, std::size_t to) {
    return [=](const Said& s, H& h) {
      const auto names = [&](std::size_t place, const sim::Endpoint& end) {
        return end.client != 0 ? s.clause(place).key() == "a client" : s.node(place) == end.node;
      };
      return h.fact->kind == kind && names(from, h.fact->from) && names(to, h.fact->to);
    };
  };
  book.claim("{1} sends {2} to {3}", passage(FactKind::kSend, 1, 3));
  book.claim("{1} receives {2} from {3}", passage(FactKind::kReceive, 3, 1));
  book.claim("{1} from {2} to {3} is lost", passage(FactKind::kDrop, 2, 3));
  book.claim("the network duplicates {1} from {2} to {3}", passage(FactKind::kDuplicate, 2, 3));
  const auto of_type = [](const char* pattern) {
    return [types = std::regex(pattern)](const Said&, H& h) {
      return std::regex_match(std::string(h.fact->message_type), types);
    };
  };
  book.claim("an answer", of_type("(.*-)?reply"));
  book.claim("a request", of_type("request"));
  book.claim("a vote request", of_type("vote"));
  book.claim("a pre-vote request", of_type("pre-vote"));
  book.claim("an append", of_type("append"));
  book.claim("a heartbeat", of_type("heartbeat"));
  book.claim("a snapshot", of_type("snapshot(-chunk)?"));
  book.claim("a part of a snapshot", [](const Said&, H& h) { return h.fact->chunks > 1; });
  book.claim("{1} will ask again", [](const Said&, H& h) {
    return std::holds_alternative<sim::AsksAgain>(h.fact->detail);
  });
  book.claim("a client sends its request again, to {1}", [](const Said& s, H& h) {
    return std::holds_alternative<sim::TriesAgain>(h.fact->detail) && s.node(1) == h.fact->to.node;
  });
  book.states_nothing({"{1}", "a client", "a message"});
}

}  // namespace

Book<H> headline_book() {
  Book<H> book;
  add_wishes(book);
  add_answers(book);
  add_messages(book);
  return book;
}

}  // namespace claims
