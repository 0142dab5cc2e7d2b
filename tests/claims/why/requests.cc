// Claims of the sentences about a client's request.
#include <algorithm>

#include "tests/claims/redirects.h"
#include "tests/claims/why/reading.h"

namespace claims {
namespace {

const sim::RequestView& request(const Reading& r) {
  return r.view.requests[r.question.request - 1];
}

// Returns the last fact of this kind about a message between the client and the node that it asks.
const Fact* traffic(const Reading& r, FactKind kind, std::string_view type) {
  return r.last(
      [&](const Fact& fact) {
        const sim::Endpoint client{{}, request(r).client}, node{request(r).asked, 0};
        return fact.kind == kind && fact.message_type == type &&
               std::minmax(fact.from, fact.to) == std::minmax(client, node);
      },
      request(r).call_event);
}

// Returns that fact if it came after the client's latest attempt began, or else null.
const Fact* of_attempt(const Reading& r, FactKind kind, std::string_view type) {
  const Fact *sent = traffic(r, FactKind::kSend, "request"), *fact = traffic(r, kind, type);
  return sent != nullptr && fact != nullptr && fact->id > sent->id ? fact : nullptr;
}

// Makes node {1} the subject, and tests that it has the pending request.
bool works_on_it(const Said& s, Reading& r) {
  r.it = s.node(1);
  return r.it == request(r).asked && request(r).outcome == sim::Outcome::kPending &&
         of_attempt(r, FactKind::kReceive, "request") != nullptr;
}

bool serves_read(const Said& s, Reading& r) {
  const sim::Operation operation = request(r).request.operation;
  return works_on_it(s, r) && (sim::is_read(operation) || operation == sim::Operation::kReadIndex);
}

bool retries_at(const Reading& r, std::optional<sim::Instant> tick) {
  return r.survives(
      [&](const sim::Cluster& now) { return trial::retry(now, r.question.request) == tick; });
}

void add_request_conditions(WhyBook& book) {
  // A late message of an earlier attempt may arrive too, so only a "yes" can be refuted by them.
  const auto reached = [&book](std::string_view key, FactKind kind, std::string_view type) {
    book.claim(key, [=](const Said&, Reading& r) {
      return !r.condition_holds || of_attempt(r, kind, type) != nullptr;
    });
  };
  reached("The request has reached a node.", FactKind::kReceive, "request");
  reached("The node has answered.", FactKind::kSend, "reply");
  reached("The answer has reached the client.", FactKind::kReceive, "reply");
  condition(book, "The answer is a result.",
            [](const Reading& r) { return request(r).outcome == sim::Outcome::kOk; });
  condition(book, "The client still waits.",
            [](const Reading& r) { return request(r).outcome == sim::Outcome::kPending; });
}

void add_waiting(WhyBook& book) {
  book.claim("{1} answers r{2} when it applies entry {3}, but {4}", [](const Said& s, Reading& r) {
    r.entry = s.entry(3);
    const std::vector<EntryName> own = r.record.entries_of(request(r));
    // Two leaders of one term give the same name to different entries.
    const raft::EntryPtr held = r.node(s.node(1)).entry(r.entry.index);
    const bool is_its_entry = std::find(own.begin(), own.end(), r.entry) != own.end() ||
                              (held != nullptr && *held != *r.record.entry(r.entry));

    return works_on_it(s, r) && (is_its_entry || serves_read(s, r)) &&
           s.clause(4).key().find("has applied") != 4;
  });
  book.claim("{1} has received r{2}, and has not answered", works_on_it);
  book.claim("{1} received r{2}, but crashed at tick {3} before it answered", [](const Said& s,
                                                                                 Reading& r) {
    const Fact* crash = r.at(s.tick(3), [&](const Fact& fact) {
      return fact.kind == FactKind::kCrash && fact.node == s.node(1);
    });
    return works_on_it(s, r) && crash != nullptr && crash->event >= request(r).call_event;
  });
  book.claim("{1} does not lead, and waits until it can serve the read",
             [](const Said& s, Reading& r) { return serves_read(s, r) && !r.node(r.it).leads(); });
  book.claim("{1} serves reads only after it has committed an entry of its own term",
             [](const Said& s, Reading& r) {
               return serves_read(s, r) &&
                      r.record.term_at(r.it, r.node(r.it).commit, r.now) < r.node(r.it).term;
             });
  book.claim("{1} waits until a majority confirms that it still leads",
             [](const Said& s, Reading& r) { return serves_read(s, r) && r.node(r.it).leads(); });
  // A reader expects a result from a reply, unless it is called a refusal.
  const auto replied = [](bool refusal) {
    return [refusal](const Said& s, Reading& r) {
      const Fact* reply = of_attempt(r, FactKind::kSend, "reply");
      const sim::MessageView* flying = reply != nullptr ? r.in_flight(reply->message) : nullptr;
      return works_on_it(s, r) && reply != nullptr &&
             (flying == nullptr || flying->refusal == refusal);
    };
  };
  book.claim("{1} has replied, and {2}", replied(false));
  book.claim("an earlier attempt is entry {1}, which is not committed: {2}", [](const Said& s,
                                                                                Reading& r) {
    r.entry_of_lines = std::exchange(r.entry, s.entry(1));
    r.ballot_of_lines = std::exchange(r.ballot, std::nullopt);
    const std::vector<EntryName> own = r.record.entries_of(request(r));
    return (std::find(own.begin(), own.end(), r.entry) != own.end() || r.has_broken_rules()) &&
           !r.is_committed(r.entry);
  });
  book.claim("{1} has turned r{2} away, and {3}", replied(true));
  book.claim(
      "an earlier attempt is already committed as entry {1}, but the client does not know that",
      [](const Said& s, Reading& r) {
        const std::vector<EntryName> own = r.record.entries_of(request(r));
        return std::find(own.begin(), own.end(), s.entry(1)) != own.end() &&
               r.is_committed(s.entry(1));
      });
  book.claim("{1} turned r{2} away, so {3} is about to try again", [](const Said& s, Reading& r) {
    const sim::Instant due = r.view.position.at + sim::ticks(1);
    const Fact* next = r.record.first(r.now + 1, r.record.end(), [&](const Fact& fact) {
      return fact.at > due || (fact.client == request(r).client &&
                               (fact.kind == FactKind::kSend || fact.kind == FactKind::kRequest));
    });
    return works_on_it(s, r) && of_attempt(r, FactKind::kReceive, "reply") != nullptr &&
           (next == nullptr || next->at <= due);
  });
  book.claim("m{1} has not arrived", [](const Said& s, Reading& r) {
    return r.last([&](const Fact& fact) {
      return fact.kind == FactKind::kReceive && fact.message == s.number(1);
    }) == nullptr;
  });
  book.claim("{1} asked {2} too long ago to say what became of it", [](const Said&, Reading& r) {
    return r.last([](const Fact&) { return true; })->id -
               traffic(r, FactKind::kSend, "request")->id >=
           session::kFactWindow;
  });
  book.claim("there is no leader: {1}",
             [](const Said&, Reading& r) { return r.leader() == raft::kNoNode; });
  book.claim("{1} sends this request only once", [](const Said&, Reading& r) {
    return request(r).request.via != raft::kNoNode && retries_at(r, std::nullopt);
  });
  book.claim("{1} sends this request only once, so it will get no answer",
             [](const Said&, Reading& r) {
               return request(r).request.via != raft::kNoNode && retries_at(r, std::nullopt) &&
                      !r.record.requests().at(r.question.request - 1).returned;
             });
  book.claim("{1}'s time-out for this attempt is at tick {2}", [](const Said& s, Reading& r) {
    // After its last attempt, the client gives up at that tick.
    const auto gives_up = [&](const sim::Cluster& now) {
      Trial copy(now);
      copy.give(sim::Cut{{}, {{}, request(r).client}});
      const std::optional<Fact> end = copy.play_until([&](const Fact& fact) {
        return fact.kind == FactKind::kRequest && fact.message == r.question.request;
      });
      return end && end->at == s.tick(2);
    };
    const Fact* sent = traffic(r, FactKind::kSend, "request");
    return s.tick(2) >= r.view.position.at && (retries_at(r, s.tick(2)) || r.survives(gives_up)) &&
           sent->at + r.record.cluster(sent->event).config().client_timeout == s.tick(2);
  });
}

void add_redirects(WhyBook& book) {
  book.claim(
      "{1} names {2} as the leader, but the client avoids {2} for a while, because {2} did not "
      "answer in time",
      [](const Said& s, Reading& r) {
        const Fact* reply = of_attempt(r, FactKind::kReceive, "reply");
        return reply != nullptr && reply->from.node == s.node(1) &&
               ignores_redirect(r.record, *reply, s.node(2));
      });
}

void add_endings(WhyBook& book) {
  book.claim("r{1} has its answer from {2}, since tick {3}: {4}", [](const Said& s, Reading& r) {
    const sim::RequestView& ended = request(r);
    return ended.answered == s.node(2) && ended.returned == s.tick(3) &&
           s.text(4).starts_with(sim::outcome_name(ended.outcome));
  });
  const auto gave_up = [](const Said&, Reading& r) {
    return request(r).outcome == sim::Outcome::kUnknown;
  };
  book.claim("c{1} has given up on r{2}, and accepts no answer any more", gave_up);
  book.claim("the client cannot know whether it took effect", gave_up);
  book.claim("{1} dropped it, because {2}", [](const Said& s, Reading& r) {
    r.it = s.node(1);
    const Event end = request(r).returned ? request(r).return_event : r.now;
    r.act = r.record.last(request(r).call_event, end, [&](const Fact& fact) {
      return fact.node == r.it && fact.has_core &&
             fact.core.kind == raft::EventKind::kProposalDropped &&
             r.record.last(fact.event, fact.event, [&](const Fact& one) {
               return one.id == fact.cause && one.from.client == request(r).client;
             });
    });
    if (r.act != nullptr) r.then = r.act->event;
    return r.act != nullptr;
  });
  book.claim("a transfer of the leadership to {1} had begun", [](const Said& s, Reading& r) {
    return r.record.node(r.it, r.then).transferee == s.node(1) ||
           r.record.node(r.it, r.then - 1).transferee == s.node(1);
  });
  book.claim("its unapplied entries had reached the limit max-uncommitted-size", [](const Said&,
                                                                                    Reading& r) {
    return r.act != nullptr && r.act->applied < r.act->last &&
           r.record.cluster(r.then).nodes_view().node(r.it)->options.max_uncommitted_size > 0;
  });
  book.claim("it was no longer a member", [](const Said&, Reading& r) {
    return !votes_in(r.record.node(r.it, r.then).members, r.it);
  });
  book.claim("{1} had appended it as entry {2}, but a later leader's log lacked that",
             [](const Said& s, Reading& r) {
               const std::vector<EntryName> own = r.record.entries_of(request(r));
               return std::find(own.begin(), own.end(), s.entry(2)) != own.end() &&
                      (!r.is_committed(s.entry(2)) || r.has_broken_rules());
             });
  book.claim("{1} did not lead when it answered", [](const Said& s, Reading& r) {
    return r.record.last(request(r).call_event, request(r).return_event, [&](const Fact& fact) {
      return fact.kind == FactKind::kSend && fact.node == s.node(1) &&
             fact.to.client == request(r).client && fact.role != raft::Role::kLeader;
    }) != nullptr;
  });
}

}  // namespace

void add_request_claims(WhyBook& book) {
  add_request_conditions(book);
  add_waiting(book);
  add_redirects(book);
  add_endings(book);
}

}  // namespace claims
