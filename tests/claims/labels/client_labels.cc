// Claims for the words beside a client. They rest on the facts, and on a copy of the run.
#include <algorithm>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "kv/server.h"
#include "tests/claims/labels/labels.h"

namespace claims {
namespace {

const sim::RequestView& own_request(const Glance& g) { return *g.cluster.request(g.about.request); }

// The latest fact of this kind about a message of the client since its call, or null.
const Fact* client_fact(const Glance& g, FactKind kind, bool outgoing) {
  const sim::RequestView& request = own_request(g);
  return g.record.last(request.call_event, g.now, [&](const Fact& fact) {
    return fact.kind == kind && (outgoing ? fact.from : fact.to).client == request.client;
  });
}

bool has_asked(const Glance& g, NodeId node) {
  return own_request(g).outcome == sim::Outcome::kPending &&
         client_fact(g, FactKind::kSend, true)->to.node == node;
}

// True if the first word names the client, and the request is its latest.
bool names_client(const Said& s, const Glance& g) {
  for (std::uint64_t id = g.about.request + 1; id <= g.cluster.request_count(); ++id) {
    if (g.cluster.request(id)->client == s.number(1)) return false;
  }
  return own_request(g).client == s.number(1);
}

bool is_since_asking(const Glance& g, const Fact* fact) {
  return fact != nullptr && fact->id > client_fact(g, FactKind::kSend, true)->id;
}

bool has_heard_from(const Glance& g, NodeId node) {
  const sim::RequestView& request = own_request(g);
  return nullptr != g.record.last(request.call_event, g.now, [&](const Fact& fact) {
    return fact.kind == FactKind::kReceive && fact.to.client == request.client &&
           fact.from.node == node;
  });
}

// Lets no answer through, and sees in which tick the client acts.
bool acts_in(const Glance& g, std::uint64_t ticks, bool retries) {
  sim::Cluster copy = g.cluster.clone();
  const sim::Endpoint client{{}, own_request(g).client};
  for (const NodeId node : g.record.nodes(g.now)) {
    (void)copy.execute(sim::Cut{{node}, client, false});
    (void)copy.execute(sim::Crash{node});
  }
  const sim::RequestView before = own_request(g);
  const auto has_acted = [&] {
    const sim::RequestView& now = *copy.request(before.id);
    return retries ? now.timer != before.timer && now.request.via == raft::kNoNode
                   : now.outcome == sim::Outcome::kUnknown;
  };
  // run_until() stops before the events of its instant.
  const sim::Instant start = copy.position().at + sim::Duration{1};
  if (ticks > 1) copy.run_until(start + sim::ticks(ticks - 1));
  if (has_acted()) return false;
  copy.run_until(start + sim::ticks(ticks));
  return has_acted();
}

void add_waiting_labels(LabelBook& book) {
  book.claim("client", "c# waits", [](const Said& s, Glance& g) {
    return names_client(s, g) && own_request(g).outcome == sim::Outcome::kPending;
  });
  book.claim("client", "c# waits for @", [](const Said& s, Glance& g) {
    return names_client(s, g) && has_asked(g, s.node(2));
  });
  for (const bool retries : {true, false}) {
    const std::string verb = retries ? "retries" : "gives up";
    book.claim("client", verb + " in # ticks",
               [retries](const Said& s, Glance& g) { return acts_in(g, s.number(1), retries); });
    book.claim("client", verb + " within a tick",
               [retries](const Said&, Glance& g) { return acts_in(g, 1, retries); });
  }
  book.claim("client", "request lost", [](const Said&, Glance& g) {
    const Fact* lost = client_fact(g, FactKind::kDrop, true);
    const Fact* arrived = client_fact(g, FactKind::kReceive, true);
    return is_since_asking(g, lost) &&
           (arrived == nullptr ||
            arrived->message != client_fact(g, FactKind::kSend, true)->message);
  });
  book.claim("client", "answer lost", [](const Said&, Glance& g) {
    return is_since_asking(g, client_fact(g, FactKind::kDrop, false));
  });
  book.claim("client", "@ crashed meanwhile", [](const Said& s, Glance& g) {
    return has_asked(g, s.node(1)) &&
           is_since_asking(g, g.record.last(0, g.now, [&](const Fact& fact) {
             return fact.kind == FactKind::kCrash && fact.node == s.node(1);
           }));
  });
}

void add_ending_labels(LabelBook& book) {
  const auto ended = [](sim::Outcome outcome) {
    return [outcome](const Said&, Glance& g) { return own_request(g).outcome == outcome; };
  };
  book.claim("client", "c# heard “*”", [&book](const Said& s, Glance& g) {
    return names_client(s, g) && own_request(g).outcome == sim::Outcome::kOk &&
           book.check("client", s.text(2), g);
  });
  book.claim("client", "c# heard from @", [](const Said& s, Glance& g) {
    return names_client(s, g) && own_request(g).outcome == sim::Outcome::kOk &&
           has_heard_from(g, s.node(2));
  });
  book.claim("client", "from @",
             [](const Said& s, Glance& g) { return has_heard_from(g, s.node(1)); });
  book.claim("client", "c# was refused", [](const Said& s, Glance& g) {
    return names_client(s, g) && own_request(g).returned &&
           own_request(g).outcome != sim::Outcome::kOk;
  });
  book.claim("client", "c# gave up", ended(sim::Outcome::kUnknown));
  book.claim("client", "outcome unknown", ended(sim::Outcome::kUnknown));
  book.claim("client", "n#: *", [](const Said& s, Glance& g) {
    using enum kv::ErrorKind;
    const std::map<std::string, kv::ErrorKind> errors = {{"not the leader", kNotLeader},
                                                         {"entry was replaced", kStaleCommand},
                                                         {"entry lost or old term", kStaleCommand},
                                                         {"members changed", kEpochNotMatch},
                                                         {"the wrong node", kStoreNotMatch},
                                                         {"too large", kTooLarge},
                                                         {"not taken into its log", kDropped}};
    const sim::RequestView& request = own_request(g);
    kv::ErrorKind heard = request.returned ? request.refusal : request.turned_away;
    if (request.outcome == sim::Outcome::kDropped) heard = kDropped;
    return has_heard_from(g, {s.number(1)}) && errors.contains(s.text(2)) &&
           errors.at(s.text(2)) == heard &&
           (s.text(2) != "entry was replaced" || !request.request.term);
  });
  book.claim("client", "done", [](const Said&, Glance& g) {
    const auto entries = g.record.entries_of(own_request(g));
    return own_request(g).output != "false" &&
           (g.is_broken() || std::any_of(entries.begin(), entries.end(), [&](EntryName entry) {
              return g.record.commit(entry, g.now).has_value();
            }));
  });
  book.claim("client", "nothing changed",
             [](const Said&, Glance& g) { return own_request(g).output == "false"; });
  book.claim("client", "commit #",
             [](const Said& s, Glance& g) { return own_request(g).output == s.text(1); });
  book.claim("client", "# ke@",
             [](const Said& s, Glance& g) { return own_request(g).rows.size() == s.number(1); });
  book.claim("client", "stale: * was *", [](const Said& s, Glance& g) {
    const auto& all = g.record.requests();
    return std::any_of(all.begin(), all.end(), [&](const sim::RequestView& other) {
      const bool gone = other.request.operation == sim::Operation::kDelete;
      return other.outcome == sim::Outcome::kOk &&
             other.return_event <= own_request(g).call_event && other.request.key == s.text(1) &&
             (shows(s.text(2), other.request.value) ||
              shows(s.text(2), gone ? "absent" : other.output.value_or("absent")));
    });
  });
  book.claim("client", "contradicts others",
             [](const Said&, Glance& g) { return !g.record.violations().empty(); });
  book.claim("client", "no *", [](const Said& s, Glance& g) {
    return own_request(g).request.key == s.text(1) && own_request(g).has_output &&
           !own_request(g).output;
  });
  book.claim("client", "absent", [](const Said&, Glance& g) { return !own_request(g).output; });
}

}  // namespace

void add_client_labels(LabelBook& book) {
  // These stand for a request or a value that is too long.
  book.claim("client", "a *", [](const Said& s, Glance& g) {
    const sim::RequestView& request = own_request(g);
    if (s.text(1) == "long value") return request.output.has_value();
    return s.text(1) == (sim::is_read(request.request.operation) ? "read" : "write");
  });
  add_waiting_labels(book);
  add_ending_labels(book);
  // Another request, or a value that was read.
  book.claim("client", "*", [](const Said& s, Glance& g) {
    const sim::RequestView& request = own_request(g);
    if (request.request.operation == sim::Operation::kCas)
      return s.text(1) == request.request.key + "=" + request.request.value + "?";
    return shows(s.text(1), sim::describe(request.request)) ||
           shows("put " + s.text(1), sim::describe(request.request)) ||
           (request.output && shows(s.text(1), request.request.key + "=" + *request.output));
  });
}

}  // namespace claims
