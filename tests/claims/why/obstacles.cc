// Claims of the clauses that blame a node, a disk, a link or a lost message, and of "since tick".
// A cause must be a cause: no later message may have made up for the one that is blamed.
#include <algorithm>

#include "tests/claims/why/reading.h"

namespace claims {
namespace {

// True if the message, had it arrived, would have moved the entry or the vote that is talked about.
bool helps(const Reading& r, const raft::Message& message) {
  if (message.type == raft::MessageType::kAppend)
    return message.index.value < r.entry.index &&
           r.entry.index <= message.index.value + message.entries.size();
  if (message.type == raft::MessageType::kAppendReply)
    return !message.reject && message.index.value >= r.entry.index;
  return !message.reject;
}

bool was_repaired(const Reading& r, const Fact& drop) {
  return r.last(
             [&](const Fact& fact) {
               if (fact.kind != FactKind::kReceive || fact.id < drop.id || fact.from != drop.from ||
                   fact.to != drop.to || fact.message_type != drop.message_type)
                 return false;
               // Between a client and a node, only a copy of the same message repairs it.
               if (drop.content == nullptr) return fact.cause == drop.cause;
               return fact.content->term == drop.content->term && helps(r, *fact.content);
             },
             drop.event) != nullptr;
}

// False if what had to cross this link has crossed it.
bool link_matters(const Reading& r, NodeId from, NodeId to) {
  if (r.ballot && from == r.ballot->candidate) {
    return r.last(
               [&](const Fact& fact) {
                 return fact.kind == FactKind::kReceive && r.ballot->is_request(fact, to);
               },
               r.ballot->start->event) == nullptr;
  }
  const NodeId leader = r.leader();
  if (r.ballot || r.entry.index == 0 || leader == raft::kNoNode || !r.holds(leader, r.entry))
    return true;
  if (to == leader) return !r.counts(leader, from, r.entry.index);
  return from != leader || !r.counts(leader, to, r.entry.index) ||
         r.node(to).commit < r.entry.index;
}

void add_losses(WhyBook& book) {
  book.claim("m{1} from {2} to {3} was lost at tick {4}", [](const Said& s, Reading& r) {
    r.act = r.at(s.tick(4), [&](const Fact& fact) {
      return fact.kind == FactKind::kDrop && fact.message == s.number(1) &&
             fact.from == s.endpoint(2) && fact.to == s.endpoint(3);
    });
    return r.act != nullptr && (r.act->content == nullptr || helps(r, *r.act->content)) &&
           !was_repaired(r, *r.act);
  });
  book.claim("you dropped it", [](const Said&, Reading& r) {
    return r.act != nullptr && std::any_of(r.record.commands().begin(), r.record.commands().end(),
                                           [&](const auto& command) {
                                             return command.at.events + 1 == r.act->event &&
                                                    command.line.starts_with("drop ");
                                           });
  });
  book.claim("the link was cut", [](const Said&, Reading& r) {
    const sim::Loss* loss = r.act != nullptr ? std::get_if<sim::Loss>(&r.act->detail) : nullptr;
    return loss != nullptr && (*loss == sim::Loss::kCut || *loss == sim::Loss::kCutMeanwhile);
  });
  const auto receiver_was = [](sim::NodeState state) {
    return [state](const Said& s, Reading& r) {
      return r.act != nullptr && r.act->to.node == s.node(1) &&
             r.record.node(s.node(1), r.act->event).state == state;
    };
  };
  book.claim("{1} was down", receiver_was(sim::NodeState::kDown));
  book.claim("{1} was halted", receiver_was(sim::NodeState::kHalted));
  book.claim("the link from {1} to {2} is cut", [](const Said& s, Reading& r) {
    return r.link(s.node(1), s.node(2)).cut && link_matters(r, s.node(1), s.node(2));
  });
  book.claim("the link from {1} to {2} loses every message", [](const Said& s, Reading& r) {
    return !trial::carries({{}, {}, false, false, r.link(s.node(1), s.node(2)).quality}) &&
           link_matters(r, s.node(1), s.node(2));
  });
  book.claim("the link from {1} to {2} is held", [](const Said& s, Reading& r) {
    return r.link(s.node(1), s.node(2)).held && link_matters(r, s.node(1), s.node(2));
  });
}

// Reads "n5's append m12" or "its answer m12".
std::uint64_t message_in(const Said& name) {
  if (name.key() == "its answer m{1}") return name.number(1);
  return name.number(name.key() == "{1}'s {2} m{3}" ? 3 : 2);
}

bool is_message(const Reading& r, std::uint64_t id, sim::Endpoint from, std::string_view type) {
  if (const sim::MessageView* flying = r.in_flight(id))
    return flying->from == from && flying->type == type;
  const Fact* fact =
      r.last([id](const Fact& one) { return one.kind == FactKind::kReceive && one.message == id; });
  return fact != nullptr && fact->from == from && fact->message_type == type;
}

void add_flights(WhyBook& book) {
  book.claim("{1}'s vote request m{2}", [](const Said& s, Reading& r) {
    return is_message(r, s.number(2), s.endpoint(1), "vote");
  });
  book.claim("{1}'s pre-vote request m{2}", [](const Said& s, Reading& r) {
    return is_message(r, s.number(2), s.endpoint(1), "pre-vote");
  });
  book.claim("{1}'s {2} m{3}", [](const Said& s, Reading& r) {
    return is_message(r, s.number(3), s.endpoint(1), s.text(2));
  });
  book.claim("its answer m{1}", [](const Said& s, Reading& r) {
    const sim::MessageView* answer = r.in_flight(s.number(1));
    return answer != nullptr && answer->from.node == r.it && answer->type.ends_with("reply");
  });
  using Is = std::function<bool(const sim::MessageView&, const Reading&)>;
  const auto flight = [&book](std::string_view key, const Is& is) {
    book.claim(key, [is](const Said& s, Reading& r) {
      const sim::MessageView* message = r.in_flight(message_in(s.clause(1)));
      return message != nullptr && message->to == s.endpoint(2) && is(*message, r);
    });
  };
  const auto is_cut = [](const sim::MessageView& one, const Reading& r) {
    return one.from.client == 0 && one.to.client == 0 && r.link(one.from.node, one.to.node).cut;
  };
  // A trace of ours does not say which links are cut or held.
  flight("{1} is on its way to {2}", [=](const sim::MessageView& one, const Reading& r) {
    return r.source->is_trace || (one.due && !is_cut(one, r));
  });
  flight("{1} is on its way to {2}, but the link is cut", is_cut);
  flight("{1} to {2} is held",
         [](const sim::MessageView& one, const Reading&) { return !one.due && !one.unwritten; });
  flight("{1} to {2} waits for its sender's disk",
         [](const sim::MessageView& one, const Reading&) { return one.unwritten; });
  flight("{1} waits until {2} is resumed", [](const sim::MessageView& one, const Reading& r) {
    return r.node(one.to.node).state == sim::NodeState::kPaused;
  });
}

// True if node {1} has {2} in memory only.
bool has_unstored(const Said& s, const Reading& r) {
  const NodeState& node = r.node(s.node(1));
  const Said what = s.clause(2);
  if (what.key() == "entry {1}")
    return node.durable < what.number(1) && node.first <= what.number(1) &&
           what.number(1) <= node.last;
  if (what.key() == "a snapshot") return node.durable + 1 < node.first;
  return what.key() != "its vote" || node.vote != raft::kNoNode;
}

void add_machines(WhyBook& book) {
  const auto is = [](sim::NodeState state) {
    return [state](const Said& s, Reading& r) { return r.node(s.node(1)).state == state; };
  };
  book.claim("{1} is down", is(sim::NodeState::kDown));
  book.claim("{1} is paused", is(sim::NodeState::kPaused));
  book.claim("the leader {1} is paused", [=](const Said& s, Reading& r) {
    return r.leader() == s.node(1) && is(sim::NodeState::kPaused)(s, r);
  });
  book.quotation("{1} is halted ({2})", [=](const Said& s, Reading& r) {
    return is(sim::NodeState::kHalted)(s, r) && r.view.node(s.node(1))->reason == s.text(2);
  });
  const auto has_trouble = [](const Said& s, Reading& r) {
    return r.view.node(s.node(1))->reason == s.text(2);
  };
  book.quotation("{1} may not lead: {2}", has_trouble);
  book.quotation("{1}: {2}", has_trouble);
  book.claim("{1} is writing {2} to its disk", [](const Said& s, Reading& r) {
    return has_unstored(s, r) && r.view.node(s.node(1))->pending_epochs > 0;
  });
  book.claim("{1} cannot store {2}, because its disk is full", [](const Said& s, Reading& r) {
    // Some room may be left, but too little for the write.
    const sim::NodeView& node = *r.view.node(s.node(1));
    return has_unstored(s, r) && (node.disk_full || node.waits_for_room);
  });
  book.claim("{1} has not stored {2}, because its disk is stalled until tick {3}",
             [](const Said& s, Reading& r) {
               return has_unstored(s, r) && r.view.node(s.node(1))->disk_busy_until == s.tick(3);
             });
  book.states_nothing({"its vote", "its latest changes", "a snapshot"});
}

// Returns the event since which the clause has been true.
std::optional<Event> beginning_of(const Said& clause, const Reading& r) {
  const std::string_view key = clause.key();
  if (key.find("is committed") != std::string_view::npos) {
    const EntryName entry =
        key.starts_with("entry") ? r.meant(clause.entry(1)) : clause.clause(1).entry(1);
    const std::optional<Commit> commit = r.record.commit(entry, r.now);
    return commit ? std::optional(commit->event) : std::nullopt;
  }
  const NodeId id = clause.node(1);
  const NodeState& now = r.node(id);
  // A node may restart and halt again within one event.
  if (key.starts_with("{1} is halted")) {
    const Fact* halt =
        r.last([id](const Fact& fact) { return fact.node == id && fact.kind == FactKind::kHalt; });
    return halt != nullptr ? std::optional(halt->event) : std::nullopt;
  }
  return r.record.since(id, r.now, [&](const NodeState& one) {
    if (key.find("has applied") != std::string_view::npos) return one.applied >= r.entry.index;
    if (key == "{1} leads term {2}") return one.leads() && one.term == now.term;
    return one.state == now.state;
  });
}

}  // namespace

void add_obstacle_claims(WhyBook& book) {
  add_losses(book);
  add_flights(book);
  add_machines(book);
  book.claim("{1}, since tick {2}", [](const Said& s, Reading& r) {
    const std::optional<Event> began = beginning_of(s.clause(1), r);
    return began && r.record.time_of(*began) == s.tick(2);
  });
  book.states_nothing({"{1}", "{1}.", "{1} {2}", "{1}, {2}", "{1}; {2}", "{1}, because {2}",
                       "{1}, and now {2}", "a message"});
}

}  // namespace claims
