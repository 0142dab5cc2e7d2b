#include "app/explaining/why/requests.h"

#include <memory>
#include <utility>

#include "app/explaining/why/copies.h"
#include "app/explaining/why/elections.h"
#include "app/explaining/why/entries.h"
#include "app/pictures/scene/fact_sign.h"
#include "app/simulation/scenario/print.h"

namespace why {
namespace {

scenario::Predicate answered(std::uint64_t request) {
  const auto is_not = [request](sim::Outcome outcome) {
    const scenario::Predicate result{scenario::ResultIs{request, outcome, "", {}}};
    return std::make_shared<const scenario::Predicate>(
        scenario::Predicate{scenario::Not{std::make_shared<const scenario::Predicate>(result)}});
  };
  return {scenario::And{{is_not(sim::Outcome::kPending), is_not(sim::Outcome::kUnknown)}}};
}

// The latest attempt of a pending request: from the client to the node that it asked, and back.
class Attempt {
 public:
  Attempt(const Moment& moment, const sim::RequestView& request, Answer& answer)
      : moment_(moment),
        request_(request),
        answer_(answer),
        node_(*moment.view.node(request.asked)),
        client_{{}, request.client},
        server_{request.asked} {}

  void follow() {
    const Fact* sent = last_sent(client_, server_, nullptr);

    add_event(answer_, sent);
    if (sent == nullptr) {
      answer_.reason = phrase("{1} asked {2} too long ago to say what became of it",
                              scenario::print(client_), node_.id);
      return;
    }
    const Fact* received = first(FactKind::kReceive, *sent);
    if (!require(answer_, phrase("The request has reached a node."), received != nullptr)) {
      on_the_link(client_, server_, *sent);
      return foretell_retry(*sent);
    }
    add_event(answer_, received);
    const Fact* replied = last_sent(server_, client_, received);
    const Fact* arrived = replied != nullptr ? first(FactKind::kReceive, *replied) : nullptr;
    // A client reacts to a refusal within a tick, unless that was for an earlier attempt.
    if (arrived != nullptr && arrived->at + sim::ticks(1) < moment_.view.position.at)
      replied = nullptr;
    if (!require(answer_, phrase("The node has answered."), replied != nullptr)) {
      at_the_node(*received);
      return foretell_retry(*sent);
    }

    if (!require(answer_, phrase("The answer has reached the client."), arrived != nullptr)) {
      on_the_link(server_, client_, *replied);
      return foretell_retry(*sent);
    }
    require(answer_, phrase("The answer is a result."), false);
    add_event(answer_, arrived);
    answer_.reason = phrase("{1} turned r{2} away, so {3} is about to try again", node_.id,
                            request_.id, scenario::print(client_));
    mention_no_leader();
  }

 private:
  // Returns the latest message between the two since the request began, and after `after`.
  const Fact* last_sent(sim::Endpoint from, sim::Endpoint to, const Fact* after) const {
    return moment_.latest(
        [&](const Fact& fact) {
          return fact.kind == FactKind::kSend && fact.from == from && fact.to == to &&
                 fact.event >= request_.call_event;
        },
        after != nullptr ? after->id : 0);
  }

  // True for the sent message itself, and for the duplicate that the network made with it.
  bool is_copy(std::uint64_t message, const Fact& sent) const {
    const auto duplicates = [&](const Fact& fact) {
      return fact.kind == FactKind::kDuplicate && fact.message == message && fact.cause == sent.id;
    };
    return message == sent.message || moment_.latest(duplicates, sent.id) != nullptr;
  }

  // Returns the first fact of this kind about the message or a copy. A later copy changes nothing.
  const Fact* first(FactKind kind, const Fact& sent) const {
    for (auto fact = scene::fact_after(moment_.facts, sent.id); fact != moment_.facts.end();
         ++fact) {
      if (fact->kind == kind && fact->from == sent.from && fact->to == sent.to &&
          is_copy(fact->message, sent))
        return &*fact;
    }
    return nullptr;
  }

  void state(const NodeLine& line) {
    answer_.reason = line.text;
    answer_.nodes = {line};
  }

  void on_the_link(sim::Endpoint from, sim::Endpoint to, const Fact& sent) {
    const sim::MessageView* message = moment_.message([&](const sim::MessageView& one) {
      return one.from == from && one.to == to && is_copy(one.id, sent);
    });
    if (message != nullptr) {
      NodeLine line = travelling(moment_, node_.id, *message);
      if (from == server_) line.text = phrase("{1} has replied, and {2}", node_.id, line.text);
      state(line);
      if (const auto stopped = not_running(moment_, node_); stopped && to == server_)
        answer_.more.push_back(stopped->text);
    } else if (const Fact* drop = first(FactKind::kDrop, sent)) {
      state(lost(node_.id, *drop));
    } else {
      answer_.reason = phrase("m{1} has not arrived", sent.message);
    }
    if (to == server_) mention_no_leader();
  }

  void at_the_node(const Fact& received) {
    const auto at_node = [&](FactKind kind, bool same_event) {
      return moment_.latest(
          [&](const Fact& fact) {
            return fact.node == node_.id && fact.kind == kind &&
                   (!same_event || fact.event == received.event);
          },
          received.id);
    };
    if (const Fact* crash = at_node(FactKind::kCrash, false)) {
      return state({node_.id, is_up(node_) ? Standing::kLost : Standing::kDown,
                    phrase("{1} received r{2}, but crashed at tick {3} before it answered",
                           node_.id, request_.id, tick_text(crash->at)),
                    cause_of(crash)});
    }
    if (const auto stopped = not_running(moment_, node_)) return state(*stopped);
    const sim::Request& asked = request_.request;
    if (const Fact* append = at_node(FactKind::kAppend, true)) {
      add_event(answer_, append);
      waits_for({append->core.index, append->core.term});
    } else if (sim::is_read(asked.operation) || asked.operation == sim::Operation::kReadIndex) {
      waits_to_read();
    } else {
      answer_.reason = phrase("{1} has received r{2}, and has not answered", node_.id, request_.id);
    }
  }

  void waits_for(EntryId entry) {
    Answer inner = not_applied(moment_, node_, entry);
    answer_.reason = phrase("{1} answers r{2} when it applies entry {3}, but {4}", node_.id,
                            request_.id, print(entry), inner.reason);
    take_details(answer_, std::move(inner));
  }

  // Thesis section 6.4.
  void waits_to_read() {
    if (node_.role != sim::RoleName::kLeader) {
      answer_.reason = phrase("{1} does not lead, and waits until it can serve the read", node_.id);
      return mention_no_leader();
    }
    if (term_at(moment_, node_, node_.commit) != node_.term) {
      Answer inner = first_commit_of(moment_, node_);
      answer_.reason =
          phrase("{1} serves reads only after it has committed an entry of its own term", node_.id);
      answer_.more.push_back(inner.reason);
      return take_details(answer_, std::move(inner));
    }
    if (node_.applied < node_.commit)
      return waits_for({node_.commit, term_at(moment_, node_, node_.commit)});
    answer_.reason = phrase("{1} waits until a majority confirms that it still leads", node_.id);
    for (const NodeView& other : moment_.view.nodes) {
      std::optional<NodeLine> line = not_running(moment_, other);
      if (!line) line = blocked(moment_, other.id, node_.id);
      if (!line && other.term > node_.term) {
        line = NodeLine{other.id, Standing::kRefused,
                        phrase("{1} is already in term {2}", other.id, other.term)};
      }
      if (!line) continue;
      answer_.nodes.push_back(*line);
      answer_.more.push_back(line->text);
    }
  }

  void mention_no_leader() {
    if (moment_.view.leader != raft::kNoNode) return;
    Answer inner = no_leader(moment_);
    answer_.more.push_back(phrase("there is no leader: {1}", inner.reason));
    inner.more.clear();
    take_details(answer_, std::move(inner));
  }

  void foretell_retry(const Fact& sent) {
    const std::string client = scenario::print(client_);
    answer_.more.push_back(request_.request.via != raft::kNoNode
                               ? phrase("{1} sends this request only once", client)
                               : phrase("{1}'s time-out for this attempt is at tick {2}", client,
                                        tick_text(sent.at + moment_.view.config.client_timeout)));
  }

  const Moment& moment_;
  const sim::RequestView& request_;
  Answer& answer_;
  const NodeView& node_;
  sim::Endpoint client_, server_;
};

}  // namespace

bool is_answered(const sim::RequestView& request) {
  return request.outcome != sim::Outcome::kPending && request.outcome != sim::Outcome::kUnknown;
}

Answer not_answered(const Moment& moment, const sim::RequestView& request) {
  Answer answer{.goal = answered(request.id)};
  if (request.outcome == sim::Outcome::kPending) {
    Attempt(moment, request, answer).follow();
    return answer;
  }
  add_event(answer, moment.latest([&](const Fact& fact) {
    return fact.kind == FactKind::kRequest && fact.message == request.id;
  }));
  if (request.outcome == sim::Outcome::kUnknown) {
    require(answer, phrase("The client still waits."), false);
    answer.never = true;
    answer.reason = phrase("c{1} has given up on r{2}, and accepts no answer any more",
                           request.client, request.id);
    answer.more.push_back(phrase("the request may have taken effect all the same"));
    return answer;
  }
  std::string outcome(sim::outcome_name(request.outcome));
  if (!request.reason.empty()) outcome += " " + request.reason;
  answer.holds = false;
  answer.reason = phrase("r{1} has its answer from {2}, since tick {3}: {4}", request.id,
                         request.answered, tick_text(*request.returned), outcome);
  return answer;
}

}  // namespace why
