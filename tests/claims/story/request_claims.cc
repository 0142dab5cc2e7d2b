// The claims about requests and their answers.
#include <algorithm>

#include "tests/claims/story/reading.h"

namespace claims {
namespace {

using sim::Outcome;
using sim::RequestView;
using Fits = std::function<bool(const Reading&, const RequestView&)>;

// Finds the last request that is open at some time of the step, and that fits.
bool recall(const Reading& r, const std::function<bool(const RequestView&)>& fits) {
  const std::vector<RequestView>& all = r.run->requests();
  for (auto one = all.rbegin(); one != all.rend(); ++one) {
    if (one->call_event > r.to.events || r.run->ending(*one) <= r.from.events || !fits(*one))
      continue;
    r.memory->request = &*one;
    r.memory->commands += r.has(one->call_event) ? 1 : 0;
    return true;
  }
  return false;
}

bool is_named(const RequestView& request, const Said& said, std::size_t client, std::size_t name) {
  return (client == 0 || request.client == said.endpoint(client).client) &&
         shows(said.text(name), sim::describe(request.request));
}

bool ends(const Reading& r, const RequestView& request, Outcome outcome) {
  return r.run->outcome(request, r.now()) == outcome;
}

bool has_failed(const Reading& r, const RequestView& request) {
  return ends(r, request, Outcome::kOk) && request.request.operation == sim::Operation::kCas &&
         request.output == "false";
}

bool is_done(const Reading& r, const RequestView& request) {
  return ends(r, request, Outcome::kOk) && !has_failed(r, request);
}

// An answer that violates linearizability is no success.
bool succeeds(const Reading& r, const RequestView& request) {
  const auto& all = r.run->violations();
  const bool wrong = std::any_of(all.begin(), all.end(), [&](const check::Violation& one) {
    return one.property == check::Property::kLinearizability && one.event == request.return_event;
  });
  return is_done(r, request) && !(wrong && r.is_title);
}

bool is_refused(const Reading& r, const RequestView& request) {
  return ends(r, request, Outcome::kRefused) || ends(r, request, Outcome::kDropped);
}

bool waits(const Reading& r, const RequestView& request) {
  return ends(r, request, Outcome::kPending);
}

bool is_given_up(const Reading& r, const RequestView& request) {
  return ends(r, request, Outcome::kUnknown);
}

bool reads(const Reading& r, const RequestView& request, const std::string& shown, bool absent) {
  const std::string& key = request.request.key;
  return request.request.operation == sim::Operation::kGet && ends(r, request, Outcome::kOk) &&
         request.output.has_value() != absent &&
         shows(shown, absent ? key : key + "=" + request.output.value_or(""));
}

// Returns the value that the request has left or seen at its key.
std::optional<std::string> value_after(const RequestView& request) {
  const sim::Operation operation = request.request.operation;
  if (operation == sim::Operation::kDelete) return std::nullopt;
  const bool stores = operation == sim::Operation::kPut || operation == sim::Operation::kCas;
  return stores ? request.request.value : request.output;
}

// True if `newer` had ended with another value before the read began, and nobody has since written
// the value that was read.
bool outdates(const Reading& r, const RequestView& newer, const RequestView& read) {
  if (newer.request.key != read.request.key || !is_done(r, newer) ||
      newer.return_event >= read.call_event || value_after(newer) == read.output)
    return false;
  const std::vector<RequestView>& all = r.run->requests();
  return std::none_of(all.begin(), all.end(), [&](const RequestView& other) {
    return other.request.key == read.request.key && !sim::is_read(other.request.operation) &&
           is_done(r, other) && other.return_event > newer.call_event &&
           other.call_event < read.return_event && value_after(other) == read.output;
  });
}

bool is_stale(const Reading& r, const RequestView& read,
              const std::function<bool(const RequestView&)>& is_proof) {
  const std::vector<RequestView>& all = r.run->requests();
  return sim::is_read(read.request.operation) && ends(r, read, Outcome::kOk) &&
         std::any_of(all.begin(), all.end(), [&](const RequestView& newer) {
           return is_proof(newer) && outdates(r, newer, read);
         });
}

void add_outcome_claims(StoryBook& book) {
  const auto outcome = [&](std::string_view title, std::string_view sentence, const Fits& fits) {
    book.claim(title, [fits](const Said& said, Reading& r) {
      return recall(r, [&](auto& one) { return is_named(one, said, 0, 1) && fits(r, one); });
    });
    book.claim(sentence, [fits](const Said& said, Reading& r) {
      return recall(r, [&](auto& one) { return is_named(one, said, 1, 2) && fits(r, one); });
    });
  };
  outcome("“{1}” succeeds", "{1}'s request “{2}” succeeds.", succeeds);
  outcome("“{1}” changes nothing", "{1}'s request “{2}” finds another value, and changes nothing.",
          has_failed);
  outcome("“{1}” is refused", "{1}'s request “{2}” is refused.", is_refused);
  outcome("“{1}” waits", "The client {1} has sent “{2}”, and still waits for the answer.", waits);
  outcome("“{1}” gets no answer", "{1} gives up on “{2}”, and cannot know whether it took effect.",
          is_given_up);
  for (const bool absent : {false, true}) {
    book.claim(absent ? "{1} reads that {2} has no value." : "{1} reads {2}.",
               [absent](const Said& said, Reading& r) {
                 return recall(r, [&](const RequestView& one) {
                   return one.client == said.endpoint(1).client &&
                          reads(r, one, said.text(2), absent);
                 });
               });
    book.claim(absent ? "It reads that {1} has no value" : "It reads {1}",
               [absent](const Said& said, Reading& r) {
                 return r.is_marked(reads(r, *r.memory->request, said.text(1), absent));
               });
  }
}

void add_stale_claims(StoryBook& book) {
  book.claim("“{1}” returns a stale value", [](const Said& said, Reading& r) {
    return recall(r, [&](const RequestView& one) {
      return is_named(one, said, 0, 1) && is_stale(r, one, [](const auto&) { return true; });
    });
  });
  book.claim("The read is stale: “{1}” had succeeded before it began.",
             [](const Said& said, Reading& r) {
               return is_stale(r, *r.memory->request,
                               [&](const auto& newer) { return is_named(newer, said, 0, 1); });
             });
  book.claim("The read is stale: {1} had read a newer value before it began.", [](const Said& said,
                                                                                  Reading& r) {
    return is_stale(r, *r.memory->request, [&](const RequestView& newer) {
      return newer.client == said.endpoint(1).client && sim::is_read(newer.request.operation);
    });
  });
  book.claim("{1} has answered from its own store, without asking a majority.",
             [](const Said& said, Reading& r) {
               return r.memory->request->answered == said.node(1) &&
                      r.memory->request->request.read == sim::ReadMode::kLocal;
             });
}

void add_sending_claims(StoryBook& book) {
  for (const bool via : {false, true}) {
    book.claim(via ? "{1} sends “{2}” to {3}." : "{1} sends “{2}”.",
               [via](const Said& said, Reading& r) {
                 return recall(r, [&](const RequestView& one) {
                   return is_named(one, said, 1, 2) && r.has(one.call_event) &&
                          one.request.via == (via ? said.node(3) : raft::kNoNode);
                 });
               });
  }
  book.claim("It asks for a local read.", [](const Said&, Reading& r) {
    return r.memory->request->request.read == sim::ReadMode::kLocal;
  });
  const auto retries = [](const Said& said, Reading& r) {
    return nullptr != r.fact([&](const Fact& fact) {
      const auto* again = std::get_if<sim::TriesAgain>(&fact.detail);
      return again != nullptr && fact.from == said.endpoint(1) &&
             (r.is_title || (again->request == said.number(2) && fact.to.node == said.node(3)));
    });
  };
  book.claim("{1} tries again", retries);
  book.claim("{1} sends its request r{2} again, to {3}", retries);
}

void add_answer_claims(StoryBook& book) {
  book.states_nothing({"A leader answers a write only when it is committed and applied."});
  book.claim("What does {1} get for “{2}” in the next step?", [](const Said& said, Reading& r) {
    const auto fits = [&](const RequestView& one) { return is_named(one, said, 1, 2); };
    if (!recall(r, fits)) return false;
    const RequestView* meant = r.memory->request;
    return !recall(r, [&](const RequestView& other) { return fits(other) && &other != meant; });
  });
  const auto option = [&](std::string_view key, const Fits& fits) {
    book.claim(
        key, [fits](const Said&, Reading& r) { return r.is_marked(fits(r, *r.memory->request)); });
  };
  option("The answer that it is done", is_done);
  // A short step is no reason that a learner could see.
  book.claim("Nothing: it still waits", [](const Said&, Reading& r) {
    const RequestView& request = *r.memory->request;
    return r.is_marked(waits(r, request)) &&
           (!waits(r, request) || request.called + sim::ticks(5) <= r.to.at);
  });
  option("A refusal, or it gives up",
         [](auto& r, auto& one) { return is_refused(r, one) || is_given_up(r, one); });
  option("No value: it is refused, or still waits",
         [](auto& r, auto& one) { return !ends(r, one, Outcome::kOk); });
  const auto reason = [&](std::string_view key, const Fits& fits) {
    book.claim(key, [fits](const Said&, Reading& r) { return fits(r, *r.memory->request); });
  };
  reason("No answer has ended the request.", waits);
  reason("It gives up, and cannot know whether the write took effect.", is_given_up);
  reason("The request is refused, and has no effect.", [](const Reading& r, auto& one) {
    return is_refused(r, one) && !r.run->any_committed(r.run->entries_of(one), r.run->end());
  });
  book.claim("{1} answers that it is done.", [](const Said& said, Reading& r) {
    return is_done(r, *r.memory->request) && r.memory->request->answered == said.node(1);
  });
}

}  // namespace

void add_request_claims(StoryBook& book) {
  add_outcome_claims(book);
  add_stale_claims(book);
  add_sending_claims(book);
  add_answer_claims(book);
}

}  // namespace claims
