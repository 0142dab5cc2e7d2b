// The claims about requests and their answers.
#include <algorithm>

#include "kv/server.h"
#include "tests/claims/story/reading.h"

namespace claims {
namespace {

using sim::Outcome;
using sim::RequestView;
using Fits = std::function<bool(const Reading&, const RequestView&)>;

// Finds the last request that is open at some time of the step, and that fits. The first one that
// a step names is its "it".
bool recall(const Reading& r, const std::function<bool(const RequestView&)>& fits) {
  const std::vector<RequestView>& all = r.run->requests();
  std::vector<const RequestView*> found;
  for (auto one = all.rbegin(); one != all.rend(); ++one) {
    if (one->call_event > r.to.events || r.run->ending(*one) <= r.from.events || !fits(*one))
      continue;
    r.memory->told.insert(one->call_event);
    found.push_back(&*one);
  }
  if (r.memory->request == nullptr && !found.empty()) {
    r.memory->request = found.at(r.memory->namesake);
    r.memory->namesakes = found.size();
  }
  return !found.empty();
}

bool is_named(const RequestView& request, const Said& said, std::size_t name) {
  return shows(said.text(name), sim::describe(request.request));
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

// Returns a scan as the gets of the rows that it has found, and any other request as it is.
std::vector<RequestView> by_single_keys(const RequestView& request) {
  if (request.request.operation != sim::Operation::kScan) return {request};
  std::vector<RequestView> gets;
  for (const auto& [key, value] : request.rows) {
    RequestView& get = gets.emplace_back(request);
    get.request.key = key;
    get.output = value;
  }
  return gets;
}

// True if `newer` had ended with another value before the read began, and nobody has since written
// the value that was read.
bool outdates(const Reading& r, const RequestView& newer, const RequestView& read) {
  if (newer.request.key != read.request.key || !is_done(r, newer) ||
      newer.return_event >= read.call_event || value_after(newer) == read.output)
    return false;
  const std::vector<RequestView>& all = r.run->requests();
  return std::none_of(all.begin(), all.end(), [&](const RequestView& other) {
    if (other.request.key != read.request.key || sim::is_read(other.request.operation) ||
        other.call_event >= read.return_event)
      return false;
    // A write without an answer may have taken effect at any time.
    if (waits(r, other) || is_given_up(r, other)) {
      return other.request.operation == sim::Operation::kAppend
                 ? read.output.value_or("").ends_with(other.request.value)
                 : value_after(other) == read.output;
    }
    return is_done(r, other) && other.return_event > newer.call_event &&
           value_after(other) == read.output;
  });
}

bool is_stale(const Reading& r, const RequestView& read,
              const std::function<bool(const RequestView&)>& is_proof) {
  const std::vector<RequestView>& all = r.run->requests();
  return sim::is_read(read.request.operation) && ends(r, read, Outcome::kOk) &&
         std::any_of(all.begin(), all.end(), [&](const RequestView& newer) {
           if (!is_proof(newer)) return false;
           for (const RequestView& known : by_single_keys(newer)) {
             for (const RequestView& got : by_single_keys(read)) {
               if (outdates(r, known, got)) return true;
             }
           }
           return false;
         });
}

void add_outcome_claims(StoryBook& book) {
  for (const bool absent : {false, true}) {
    book.claim(absent ? "It finds no value for {1}" : "It reads {1}",
               [absent](const Said& said, Reading& r) {
                 return r.is_marked(reads(r, r.request(), said.text(1), absent));
               });
  }
  for (const bool via : {false, true}) {
    book.claim(via ? "A client sends “{1}” to {2}." : "A client sends “{1}”.",
               [via](const Said& said, Reading& r) {
                 return recall(r, [&](const RequestView& one) {
                   return is_named(one, said, 1) && r.has(one.call_event) &&
                          one.request.via == (via ? said.node(2) : raft::kNoNode);
                 });
               });
  }
}

// True if the node had a read confirmed by a majority while the request was open.
bool is_confirmed(const Reading& r, const RequestView& read) {
  return nullptr != r.run->last(read.call_event, read.return_event, [&](const Fact& fact) {
    return fact.has_core && fact.core.kind == raft::EventKind::kReadConfirmed &&
           fact.node == read.answered;
  });
}

bool reads_locally(const Reading& r, const RequestView& read) {
  return read.request.read == sim::ReadMode::kLocal ||
         std::ranges::any_of(r.run->given(), [&](const KnownRun::Given& given) {
           const auto* set = std::get_if<sim::SetMistake>(&given.command);
           return given.event < read.return_event && set != nullptr && set->on &&
                  set->mistake == raft::Mistake::kLocalRead;
         });
}

void add_read_claims(StoryBook& book) {
  const auto answer = [&](std::string_view key, const Fits& fits) {
    book.claim(key, [fits](const Said& said, Reading& r) {
      return r.request().answered == said.node(1) && fits(r, r.request());
    });
  };
  const auto stale = [](const Reading& r, const RequestView& read) {
    return is_stale(r, read, [](const auto&) { return true; });
  };
  answer("{1} asks no other node, so it cannot know that its value is old.", reads_locally);
  answer("{1} answers with a value that is out of date.", stale);
  answer("That is the newest value, but the store of {1} does not hold it.", stale);
  book.claim("its lease has not ended, so it asks no other node", [](const Said&, Reading& r) {
    const RequestView& read = r.request();
    return r.run->last(read.call_event, read.return_event, [&](const Fact& fact) {
      return fact.node == read.answered && fact.core.kind == raft::EventKind::kReadConfirmed &&
             r.run->cluster(fact.event).nodes_view().node(fact.node)->holds_lease;
    }) != nullptr;
  });
  book.claim("it is the only voter", [](const Said&, Reading& r) {
    if (r.memory->request == nullptr) return r.node(r.leader()).members.voters.size() == 1;
    return r.run->node(r.request().answered, r.request().call_event).members.voters.size() == 1 ||
           r.node(r.request().answered).members.voters.size() == 1;
  });
}

// Returns the node that has last been sent a request by this client.
NodeId asked_node(const Reading& r, const RequestView& request) {
  const Fact* sent = r.run->last(request.call_event, r.now(), [&](const Fact& fact) {
    return fact.kind == FactKind::kSend && fact.from.client == request.client;
  });
  return sent == nullptr ? raft::kNoNode : sent->to.node;
}

void add_answer_claims(StoryBook& book) {
  for (const auto& [key, is_local] :
       {std::pair("“{1}” reaches {2} as a local read. What does the client get?", true),
        std::pair("“{1}” reaches {2} as a safe read. What does the client get?", false),
        std::pair("“{1}” reaches {2}. What does the client get?", false)}) {
    book.claim(key, [local = is_local](const Said& said, Reading& r) {
      r.memory->request = nullptr;
      r.memory->writer = r.memory->node = said.node(2);
      return recall(r, [&](const RequestView& one) {
        const bool there = one.answered == said.node(2) || asked_node(r, one) == said.node(2);
        return is_named(one, said, 1) && there &&
               (one.request.read == sim::ReadMode::kLocal) == local;
      });
    });
  }
  const auto option = [&](std::string_view key, const Fits& fits) {
    book.claim(key, [fits](const Said&, Reading& r) { return r.is_marked(fits(r, r.request())); });
  };
  option("“Done”", is_done);
  option("The stored value", is_done);
  option("A refusal", is_refused);
  option("No answer, or a refusal", [](auto& r, auto& one) { return !ends(r, one, Outcome::kOk); });
  option("No answer yet", waits);
  // A short step is no reason that a learner could see.
  for (const char* key :
       {"The leader needs a majority before it answers, and it cannot reach one.",
        "The leader does not know that no majority will answer, so it takes the request."}) {
    book.claim(key, [](const Said&, Reading& r) {
      return !r.reaches_majority(r.memory->node, r.from.events) &&
             !r.run->can_commit(r.memory->node, r.from.events);
    });
  }
  book.claim("The leader can reach a majority, which confirms that it still leads.",
             [](const Said&, Reading& r) { return is_confirmed(r, r.request()); });
  book.states_nothing({"Its own store may be out of date, so a leader first asks a majority.",
                       "An entry in the leader's log is not enough: a majority must store it.",
                       "A majority is enough, so the leader need not wait for all nodes.",
                       "A leader does not refuse a request just because some nodes are away.",
                       "It is the leader's job to take the requests of clients.",
                       "A leader does not wait for all nodes, but only for a majority.",
                       "Only a safe read waits until a majority has confirmed the leader."});
}

}  // namespace

void add_request_claims(StoryBook& book) {
  add_outcome_claims(book);
  add_read_claims(book);
  add_answer_claims(book);
}

}  // namespace claims
