#include "app/explaining/why/requests.h"

#include <algorithm>
#include <memory>
#include <utility>

#include "app/explaining/why/catching_up.h"
#include "app/explaining/why/copies.h"
#include "app/explaining/why/elections.h"
#include "app/explaining/why/entries.h"
#include "app/explaining/why/logs.h"
#include "app/simulation/analysis/applying.h"
#include "app/simulation/analysis/clients.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/requests.h"
#include "kv/server.h"
#include "raft/quorum.h"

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

Phrase reason_to_drop(const Moment& moment, const Fact& drop) {
  if (drop.core.reason == raft::Reason::kTooMuchUncommitted)
    return phrase("its unapplied entries had reached the limit max-uncommitted-size");
  if (drop.core.reason == raft::Reason::kNotMember) return phrase("it was no longer a member");
  if (drop.core.reason != raft::Reason::kTransferring) return {};
  const Fact* start = moment.latest([&](const Fact& fact) {
    return fact.id < drop.id && fact.node == drop.node && fact.has_core &&
           fact.core.kind == raft::EventKind::kTransferStarted;
  });
  if (start == nullptr) return {};
  return phrase("a transfer of the leadership to {1} had begun", start->core.peer);
}

// Returns the sending of the message that has arrived, also if only a copy has. Null: not known.
const Fact* sending_of(const Moment& moment, const Fact* arrival) {
  const Fact* sent =
      arrival != nullptr ? analysis::find_fact(moment.facts, arrival->cause) : nullptr;
  while (sent != nullptr && sent->kind == FactKind::kDuplicate)
    sent = analysis::find_fact(moment.facts, sent->cause);
  return sent != nullptr && sent->kind == FactKind::kSend ? sent : nullptr;
}

// Adds why the node's reply has no result, if the facts say so.
void explain_refusal(const Moment& moment, const sim::RequestView& request, const Fact& reply,
                     Answer& answer) {
  const auto effect_of_request = [&](const std::function<bool(const Fact&)>& fits) {
    return moment.latest([&](const Fact& fact) {
      if (fact.id > reply.id || fact.event < request.call_event || fact.node != reply.node ||
          !fits(fact))
        return false;
      const Fact* arrival = analysis::find_fact(moment.facts, fact.cause);
      return arrival != nullptr && arrival->kind == FactKind::kReceive && arrival->from == reply.to;
    });
  };
  const Fact* drop = effect_of_request([&](const Fact& fact) {
    return fact.event == reply.event && fact.has_core &&
           fact.core.kind == raft::EventKind::kProposalDropped;
  });
  const Phrase reason = drop != nullptr ? reason_to_drop(moment, *drop) : Phrase();
  const Fact* append =
      effect_of_request([](const Fact& fact) { return fact.kind == FactKind::kAppend; });
  if (!reason.empty()) {
    add_event(answer, drop);
    answer.more.push_back(phrase("{1} dropped it, because {2}", reply.node, reason));
  } else if (request.refusal == kv::ErrorKind::kStaleCommand && append != nullptr) {
    add_event(answer, append);
    answer.more.push_back(
        phrase("{1} had appended it as entry {2}, but a later leader's log lacked that", reply.node,
               print({append->core.index, append->core.term})));
  } else if (request.refusal == kv::ErrorKind::kNotLeader && reply.role != raft::Role::kLeader) {
    answer.more.push_back(phrase("{1} did not lead when it answered", reply.node));
  }
}

// The client may be trying again only because an earlier attempt has no answer yet, or has lost it.
void tell_earlier_attempt(const Moment& moment, const sim::RequestView& request, Answer& answer) {
  const sim::Endpoint client{{}, request.client};
  const Fact* latest_try = moment.latest(
      [&](const Fact& fact) { return fact.kind == FactKind::kSend && fact.from == client; });
  const Fact* append = moment.latest([&](const Fact& fact) {
    if (fact.kind != FactKind::kAppend || latest_try == nullptr || fact.id > latest_try->id)
      return false;
    const Fact* sent = sending_of(moment, analysis::find_fact(moment.facts, fact.cause));
    return sent != nullptr && sent->from == client && sent->event >= request.call_event &&
           (analysis::committed_term(moment.view, fact.core.index) == fact.core.term ||
            leader_with(moment, {fact.core.index, fact.core.term}) != nullptr);
  });
  if (append == nullptr) return;
  add_event(answer, append);
  const EntryId entry{append->core.index, append->core.term};
  if (const Answer waits = not_committed(moment, entry); waits.holds) {
    answer.more.push_back(phrase("an earlier attempt is entry {1}, which is not committed: {2}",
                                 print(entry), waits.reason));
    for (const Phrase& clause : waits.more) {
      if (std::count(answer.more.begin(), answer.more.end(), clause) == 0)
        answer.more.push_back(clause);
    }
    return;
  }
  answer.more.push_back(phrase(
      "an earlier attempt is already committed as entry {1}, but the client does not know that",
      print(entry)));
  const Fact* drop = moment.latest(
      [&](const Fact& fact) {
        return fact.kind == FactKind::kDrop && fact.from.node == append->node && fact.to == client;
      },
      append->id);
  if (drop == nullptr || drop->id > latest_try->id) return;
  add_event(answer, drop);
  answer.more.push_back(lost(moment, append->node, *drop).text);
}

// Follows the latest attempt of a pending request from the client to the node that it asked, and
// back.
class AttemptWords {
 public:
  AttemptWords(const Moment& moment, const sim::RequestView& request, Answer& answer)
      : moment_(moment),
        request_(request),
        answer_(answer),
        node_(*moment.view.node(request.asked)),
        client_{{}, request.client},
        attempt_(attempt_of(moment, request)) {}

  void follow() {
    const Fact* sent = attempt_.request.sent;
    add_event(answer_, sent);
    if (sent == nullptr) {
      answer_.reason = phrase("{1} asked {2} too long ago to say what became of it",
                              scenario::print(client_), node_.id);
      return;
    }
    const Fact* received = attempt_.request.arrived;
    if (!require(answer_, phrase("The request has reached a node."), received != nullptr)) {
      on_the_link(attempt_.request);
      return foretell_retry();
    }
    add_event(answer_, received);
    const Fact *replied = attempt_.answer.sent, *arrived = attempt_.answer.arrived;
    if (!require(answer_, phrase("The node has answered."), replied != nullptr)) {
      at_the_node();
      return foretell_retry();
    }

    if (!require(answer_, phrase("The answer has reached the client."), arrived != nullptr)) {
      on_the_link(attempt_.answer);
      return foretell_retry();
    }
    require(answer_, phrase("The answer is a result."), false);
    add_event(answer_, arrived);
    answer_.reason = phrase("{1} turned r{2} away, so {3} is about to try again", node_.id,
                            request_.id, scenario::print(client_));
    explain_refusal(moment_, request_, *replied, answer_);
    if (const Phrase ignored = words::ignored_redirect_words(*arrived); !ignored.empty())
      answer_.more.push_back(ignored);
    mention_leadership();
  }

 private:
  void state(const NodeLine& line) {
    answer_.reason = line.text;
    answer_.nodes = {line};
  }

  void on_the_link(const analysis::Leg& leg) {
    const Fact& sent = *leg.sent;
    const bool is_answer = sent.to == client_;
    if (const sim::MessageView* message = leg.in_flight) {
      NodeLine line = travelling(moment_, node_.id, *message);
      if (message->refusal) {
        line.text = phrase("{1} has turned r{2} away, and {3}", node_.id, request_.id, line.text);
        explain_refusal(moment_, request_, sent, answer_);
      } else if (is_answer) {
        line.text = phrase("{1} has replied, and {2}", node_.id, line.text);
      }
      state(line);
      if (const auto stopped = not_running(moment_, node_); stopped && !is_answer)
        answer_.more.push_back(stopped->text);
    } else if (const Fact* drop = leg.lost) {
      state(lost(moment_, node_.id, *drop));
      answer_.never = attempt_.is_only_one;
      if (answer_.never) return;
    } else {
      answer_.reason = phrase("m{1} has not arrived", sent.message);
    }
    if (!is_answer) mention_leadership();
  }

  void at_the_node() {
    if (const Fact* crash = attempt_.crashed) {
      answer_.never = attempt_.is_only_one;
      return state({node_.id, is_up(node_) ? Standing::kLost : Standing::kDown,
                    phrase("{1} received r{2}, but crashed at tick {3} before it answered",
                           node_.id, request_.id, tick_text(crash->at)),
                    cause_of(crash)});
    }
    if (const auto stopped = not_running(moment_, node_)) return state(*stopped);
    const sim::Request& asked = request_.request;
    if (const Fact* append = attempt_.appended) {
      add_event(answer_, append);
      waits_for({append->core.index, append->core.term});
    } else if (moment_.is_built_in() && !node_.options.is_figure_2() &&  // else reads use the log
               (sim::is_read(asked.operation) || asked.operation == sim::Operation::kReadIndex)) {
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
    if (const auto index = analysis::awaited_apply(moment_.view, request_, node_.id))
      return waits_for({*index, term_at(moment_, node_, *index)});
    if (node_.role != sim::RoleName::kLeader) {
      answer_.reason = phrase("{1} does not lead, and waits until it can serve the read", node_.id);
      return mention_leadership();
    }
    if (term_at(moment_, node_, node_.commit) != node_.term) {
      Answer inner = first_commit_of(moment_, node_);
      answer_.reason =
          phrase("{1} serves reads only after it has committed an entry of its own term", node_.id);
      answer_.more.push_back(inner.reason);
      return take_details(answer_, std::move(inner));
    }
    answer_.reason = phrase("{1} waits until a majority confirms that it still leads", node_.id);
    for (const NodeView& other : moment_.view.nodes) {
      if (!raft::is_voter(node_.config, other.id)) continue;
      std::optional<NodeLine> line = not_running(moment_, other);
      if (!line) line = blocked(moment_, other.id, node_.id);
      if (!line && other.term > node_.term) line = in_newer_term(moment_, node_, other);
      if (line) answer_.nodes.push_back(*line);
    }
    // These nodes are a cause only if the others are no majority.
    const auto can_confirm = [this](NodeId id) {
      return std::none_of(answer_.nodes.begin(), answer_.nodes.end(),
                          [id](const NodeLine& line) { return line.node == id; });
    };
    if (const auto missing = shortfall(node_.config, can_confirm))
      name_the_missing(answer_, *missing);
  }

  void mention_leadership() {
    if (const auto transfer = pending_transfer(moment_)) answer_.more.push_back(*transfer);
    if (moment_.view.leader != raft::kNoNode) return;
    Answer inner = no_leader(moment_);
    answer_.more.push_back(phrase("there is no leader: {1}", inner.reason));
    inner.more.clear();
    take_details(answer_, std::move(inner));
  }

  void foretell_retry() {
    const std::string client = scenario::print(client_);
    if (answer_.never) {
      answer_.more.push_back(
          phrase("{1} sends this request only once, so it will get no answer", client));
      return;
    }
    answer_.more.push_back(
        request_.request.via != raft::kNoNode
            ? phrase("{1} sends this request only once", client)
            : phrase("{1}'s time-out for this attempt is at tick {2}", client,
                     tick_text(analysis::wait_of(moment_.view, request_)->until)));
  }

  const Moment& moment_;
  const sim::RequestView& request_;
  Answer& answer_;
  const NodeView& node_;
  sim::Endpoint client_;
  analysis::Attempt attempt_;
};

}  // namespace

bool is_answered(const sim::RequestView& request) {
  return request.outcome != sim::Outcome::kPending && request.outcome != sim::Outcome::kUnknown;
}

Answer not_answered(const Moment& moment, const sim::RequestView& request) {
  Answer answer{.goal = answered(request.id)};
  if (request.outcome == sim::Outcome::kPending) {
    AttemptWords(moment, request, answer).follow();
    tell_earlier_attempt(moment, request, answer);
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
    if (!sim::is_read(request.request.operation))
      answer.more.push_back(phrase("the client cannot know whether it took effect"));
    return answer;
  }
  std::string outcome(sim::outcome_name(request.outcome));
  if (!request.reason.empty()) outcome += " " + request.reason;
  answer.holds = false;
  answer.reason = phrase("r{1} has its answer from {2}, since tick {3}: {4}", request.id,
                         request.answered, tick_text(*request.returned), outcome);
  const Fact* arrival = moment.latest([&](const Fact& fact) {
    return fact.event == request.return_event && fact.kind == FactKind::kReceive &&
           fact.client == request.client;
  });
  const Fact* reply = sending_of(moment, arrival);
  if (request.outcome != sim::Outcome::kOk && reply != nullptr)
    explain_refusal(moment, request, *reply, answer);
  return answer;
}

}  // namespace why
