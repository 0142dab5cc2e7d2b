#include "app/explaining/script/chain.h"

#include <algorithm>
#include <cstddef>

#include "app/explaining/why/moment.h"
#include "app/simulation/teller/narrate.h"

namespace script {
namespace {

using words::phrase;
using words::Phrase;

// All events of a chain get their words here. Most need no reason, because a clause gives it.
Phrase chain_event_words(const sim::Fact& fact, bool with_reason) {
  return with_reason ? words::sentence_of(fact) : words::narrate(fact).what;
}

template <class Item>
void add_unless_listed(std::vector<Item>& list, const Item& item) {
  if (std::find(list.begin(), list.end(), item) == list.end()) list.push_back(item);
}

}  // namespace

Chain::Chain(const Witnessed& witnessed, Reason& reason)
    : seen(witnessed), past(witnessed.past), view(witnessed.session.view()), reason_(reason) {}

void Chain::add(const sim::Fact* fact) {
  if (fact == nullptr) return;
  const auto is_it = [fact](const why::Cause& event) { return event.fact == fact->id; };
  if (std::none_of(reason_.events.begin(), reason_.events.end(), is_it))
    reason_.events.push_back({{fact->at, fact->event}, fact->id, chain_event_words(*fact, false)});
}

void Chain::say(const Phrase& clause, std::initializer_list<const sim::Fact*> facts) {
  add_unless_listed(reason_.clauses, clause);
  for (const sim::Fact* fact : facts) add(fact);
}

void Chain::quote(const sim::Fact* fact) {
  if (fact == nullptr) return;
  say(phrase("at tick {1}, {2}", why::tick_text(fact->at), chain_event_words(*fact, true)), {fact});
}

bool Chain::keeps_rules() const {
  return !view.config.program && seen.faults.against_rules().empty();
}

void Chain::recall(const Phrase& rule) {
  constexpr std::size_t kMostRules = 2;
  if (keeps_rules() && reason_.rules.size() < kMostRules) add_unless_listed(reason_.rules, rule);
}

void Chain::suggest(std::initializer_list<Cure> cures) {
  if (view.config.program) return;
  for (const Cure cure : cures) add_unless_listed(reason_.cures, cure);
}

void Chain::name_obstacle(raft::NodeId from, raft::NodeId to, std::uint64_t first,
                          std::uint64_t last) {
  name_fault(seen.faults.between(from, to, first, last));
}

void Chain::name_fault(const FaultLines::Fault* fault) {
  if (fault == nullptr) return;
  say(past_words(*fault));
  const auto is_it = [fault](const why::Cause& event) { return event.at == fault->cause.at; };
  if (std::none_of(reason_.events.begin(), reason_.events.end(), is_it))
    reason_.events.push_back(fault->cause);
}

bool tell_restart(Chain& chain, raft::NodeId node, const sim::Fact* since) {
  const sim::Fact* crash = chain.past.latest(node, sim::FactKind::kCrash);
  if (since == nullptr || crash == nullptr || crash->id < since->id) return false;
  const sim::Fact* restart = chain.past.latest(node, sim::FactKind::kRestart);
  if (restart != nullptr && restart->id > crash->id) {
    if (restart->term.value == 0) return false;
    chain.say(phrase("{1} restarted at tick {2}, and read its term, vote and log from its disk",
                     node, why::tick_text(restart->at)),
              {since, crash, restart});
  } else {
    chain.say(phrase("{1} is down, so this is what its disk holds", node), {since, crash});
  }
  chain.recall(phrase(
      "a node stores its term, its vote and its log before it answers, so a crash does not erase "
      "them (figure 2)"));
  return true;
}

bool tell_restart_with_store(Chain& chain, raft::NodeId node, const sim::Fact* since) {
  if (!tell_restart(chain, node, since)) return false;
  chain.recall(
      phrase("unlike in the paper, the disk also keeps the store, and with it how far the log is "
             "committed "
             "and applied"));
  return true;
}

Phrase writer_name(const Witnessed& seen, const sim::RequestView& request) {
  if (seen.session.command_at(request.call_event) == nullptr) return phrase("r{1}", request.id);
  return phrase("line {1}", line_of_event(seen.lines, request.call_event));
}

}  // namespace script
