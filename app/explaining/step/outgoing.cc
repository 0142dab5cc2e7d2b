// Pairs the messages of an event's Readies with those that leave, in this event or a later one.
#include <algorithm>
#include <set>
#include <tuple>

#include "app/explaining/step/parts.h"
#include "app/simulation/analysis/facts.h"

namespace step {
namespace {

class Departures {
 public:
  Departures(const NodeAccount& node, const Recorder& recorder, const std::vector<Input>& flying)
      : node_(node.node), dialect_(node.dialect), recorder_(recorder), flying_(flying) {}

  void add(const std::vector<raft::Message>& messages, const When& when, std::uint64_t round) {
    for (const raft::Message& message : messages) {
      if (const sim::Fact* const send = find(message, when)) {
        add(*send);
      } else {
        list_.push_back({0, outgoing_title(raft::scenario_name(message.type), 0, {message.to, 0}),
                         sent_fields(message, dialect_)});
      }
      list_.back().round = round;
    }
  }

  // Adds what else leaves in the event: answers to clients, chunks, and messages that have waited.
  std::vector<Outgoing> finish() && {
    for (const sim::Fact& fact : recorder_.facts()) {
      if (is_free(fact)) add(fact);
    }
    return std::move(list_);
  }

 private:
  bool is_free(const sim::Fact& fact) const {
    return fact.kind == sim::FactKind::kSend && fact.node == node_ && !taken_.contains(fact.id);
  }

  // An earlier event may have made the same message, which then waits for the same write.
  bool is_older(const sim::Fact& send) const {
    const sim::Fact* const write = analysis::find_fact(recorder_.later_facts(), send.cause);
    const std::uint64_t cause = write != nullptr ? write->cause : send.cause;
    const std::deque<sim::Fact>& facts = recorder_.facts();
    return send.content && cause != 0 && !facts.empty() && cause < facts.front().id;
  }

  const sim::Fact* find(const raft::Message& message, const When& when) const {
    if (!when.comes()) return nullptr;
    for (const auto* facts : {&recorder_.facts(), &recorder_.later_facts()}) {
      for (const sim::Fact& fact : *facts) {
        if (fact.event >= when.at.events && is_free(fact) && carries(fact, message) &&
            !is_older(fact))
          return &fact;
      }
    }
    return nullptr;
  }

  void add(const sim::Fact& send) {
    taken_.insert(send.id);
    Outgoing out{send.message, outgoing_title(send.message_type, send.message, send.to)};
    const auto known = std::find_if(flying_.begin(), flying_.end(),
                                    [&](const Input& one) { return one.message == send.message; });
    if (send.content) {
      out.fields = sent_fields(*send.content, dialect_);
      out.content = send.content;
    } else if (known != flying_.end()) {
      out.fields = known->fields;
    }
    list_.push_back(std::move(out));
  }

  raft::NodeId node_;
  raft::Dialect dialect_;
  const Recorder& recorder_;
  const std::vector<Input>& flying_;
  std::set<std::uint64_t> taken_;  // the ids of kSend facts
  std::vector<Outgoing> list_;
};

}  // namespace

// With `set wire on` the entries are copies, so == would not do. A snapshot leaves in chunks.
bool carries(const sim::Fact& send, const raft::Message& message) {
  if (send.to.node != message.to) return false;
  if (!send.content) return send.chunks > 0 && message.snapshot;
  const auto parts = [](const raft::Message& one) {
    return std::tuple(one.type, one.term, one.index, one.log_term, one.commit, one.reject,
                      one.entries.size(), std::string_view(one.context));
  };
  return parts(*send.content) == parts(message);
}

std::vector<Outgoing> outgoing_of(const NodeAccount& node, const Recorder& recorder,
                                  const std::vector<Input>& flying) {
  Departures departures(node, recorder, flying);
  for (const TakenReady& taken : node.readies) {
    departures.add(taken.ready.messages, taken.sent, taken.round);
    departures.add(taken.ready.messages_after_sync, taken.sent_after_sync, taken.round);
  }
  return std::move(departures).finish();
}

}  // namespace step
