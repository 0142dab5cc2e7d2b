// Checks the headlines about requests and messages, in Watch and in the class picture's free play.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <optional>
#include <regex>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "app/presenting/caption.h"
#include "app/presenting/for_class/free_play.h"
#include "tests/claims/book.h"
#include "tests/claims/runs.h"

namespace claims {
namespace {

using sim::Operation;
using sim::Outcome;

struct Headlined {
  const Record* record = nullptr;
  const Fact* fact = nullptr;

  const sim::RequestView& request() const { return record->requests().at(fact->message - 1); }
  const sim::Request& asked() const { return request().request; }
  bool is(Operation operation) const { return asked().operation == operation; }
  bool ends(Outcome outcome) const {
    return fact->kind == FactKind::kRequest && request().outcome == outcome &&
           std::holds_alternative<sim::Ending>(fact->detail);
  }
  bool did(Operation operation) const { return is(operation) && ends(Outcome::kOk); }
};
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

Book<H> headline_book() {
  Book<H> book;
  add_wishes(book);
  add_answers(book);
  add_messages(book);
  return book;
}

std::string false_headlines(Book<H>& book, const Run& run) {
  static const std::regex kNumbered(R"(\b[crm][0-9]+\b)");
  const Record record(run.recording);
  session::Session session = *session::Session::replay(run.recording, session::AtEnd{});
  for (const Fact& fact : record.facts()) {
    if (fact.kind != FactKind::kRequest && fact.message_type.empty()) continue;
    const words::Narration told = presenting::headline_of(fact, session.view().requests, {});
    book.check(told.what, {&record, &fact});
    if (told.what.key().empty() || std::regex_search(told.what.english(), kNumbered))
      book.refute("not plain words: " + told.what.english());
  }
  std::string found;
  for (const std::string& claim : book.take_false_claims()) found += claim + "\n";
  return found;
}

TEST(HeadlineClaims, EachTemplateHasAClaim) {
  std::set<std::string> templates = templates_in({"app/presenting/caption.cc"});
  templates.erase("The lesson reveals this at its end");
  templates.erase("Hidden until you answer");
  EXPECT_EQ(headline_book().unclaimed(templates), "");
  // These are some words of the teller. One without a claim fails when it is met.
  templates.merge(templates_of_teller());
  templates.insert("a client sends its request again, to {1}");
  EXPECT_EQ(headline_book().outdated(templates), "");
}

TEST(HeadlineClaims, HoldInRunsAsUsersMakeThem) {
  Book<H> book = headline_book();
  for (const std::uint64_t seed : seeds_to_play(10)) {
    const claims::Run run = run_of_seed(seed);
    EXPECT_EQ(false_headlines(book, run), "") << "seed " << seed << "\n" << run.scenario;
  }
}

constexpr const char* kLed = "nodes 3\ncampaign n1\nuntil converged\n";

TEST(HeadlineClaims, EachKindOfRequestHasItsWordsInWatchAndForAClass) {
  const std::string lengthy(15, 'k');
  const std::vector<std::array<std::string, 3>> rows = {
      {"get x", "read x", "A client hears that x has no value"},
      {"put x 1", "set x to 1", "A client hears that x was set to 1"},
      {"get x", "read x", "A client hears that x is 1"},
      {"cas x 1 2", "set x to 2 if it is 1", "A client hears that x was set to 2"},
      {"cas x absent 3", "set x to 3 if it has no value",
       "A client hears that x did not match, and was left as it was"},
      {"scan a z", "read the keys from a to z", "A client hears that the range has one key"},
      {"append y b", "append b to y", "A client hears that b was appended to y"},
      {"scan a z", "read the keys from a to z", "A client hears that the range has 2 keys"},
      {"delete y", "delete y", "A client hears that y was deleted"},
      {"delete y", "delete y", "A client hears that y had no value to delete"},
      {"put " + lengthy + " " + lengthy, "set a long key to a long value",
       "A client hears that a long key was set to a long value"},
      {"put x 4 via n2", "set x to 4", "A client's request to set x to 4 is refused"}};
  std::string scenario = kLed;
  for (const auto& row : rows) scenario += row[0] + "\ntick 5\n";
  const claims::Run run =
      run_of_text(scenario + "read-index n1\ntick 5\npartition {n1}\nput x 5 via n1\ntick 200\n");
  Book<H> book = headline_book();
  EXPECT_EQ(false_headlines(book, run), "");
  const Record record(run.recording);
  session::Session session = *session::Session::replay(run.recording, session::AtEvent{0});
  const auto headline_at = [&](Event event) {
    while (session.position().events < event) session.step_event();
    presenting::Stage stage;
    stage.show(session);
    presenting::FreePlay play;
    play.show(stage, {});
    EXPECT_EQ(play.words().headline, presenting::caption_of(session).what.english());
    return play.words().headline;
  };
  for (std::size_t i = 0; i < rows.size(); ++i) {
    EXPECT_EQ(headline_at(record.requests()[i].call_event), "A client asks to " + rows[i][1]);
    EXPECT_EQ(headline_at(record.requests()[i].return_event), rows[i][2]);
  }
}

TEST(HeadlineClaims, AStaleReadIsCalledOutOfDate) {
  const claims::Run run = run_of_text(
      std::string(kLed) +
      "put x 1\ntick 5\npartition {n3}\nput x 2\ntick 5\nget x via n3 read=local\ntick 2\n");
  const Record record(run.recording);
  const Event answered = record.requests().back().return_event;
  session::Session session = *session::Session::replay(run.recording, session::AtEvent{answered});
  presenting::check_answers(session);
  const scene::Told told = presenting::caption_of(session);
  EXPECT_EQ(told.what.english(), "A client hears that x is 1, which is out of date");
  const Fact* ending = record.last(
      answered, answered, [](const Fact& fact) { return fact.kind == FactKind::kRequest; });
  Book<H> book = headline_book();
  book.check(told.what, {&record, ending});
  book.check(told.why, {&record, ending});
  EXPECT_EQ(book.take_false_claims(), std::vector<std::string>{});
}

}  // namespace
}  // namespace claims
