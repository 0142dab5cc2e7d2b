#include "app/explaining/script/write_trail.h"

#include <algorithm>
#include <string>

#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/outlook.h"
#include "app/support/words/lists.h"

namespace script {

using words::phrase;
using words::Phrase;

void WriteTrail::tell(const sim::ClusterView& view, const Phrase& clause) {
  events_.push_back({view.position, 0, clause});
}

void WriteTrail::look(session::Session& session, const analysis::EntryLives& lives,
                      const FaultLines& faults) {
  constexpr std::size_t kMostTriesTold = 2;
  const sim::ClusterView& view = session.view();
  const sim::RequestView request = view.requests[request_ - 1];
  const auto tries = lives.of_request(request, view.position.events);
  for (std::size_t i = 0; i < tries.size(); ++i) {
    if (i == entries_.size()) {
      const analysis::EntryId id{tries[i]->entry->index, tries[i]->entry->term};
      const analysis::Nodes holders = analysis::holders_of(view, id).all;
      entries_.push_back({id, holders.empty() ? raft::kNoNode : holders.front(), holders});
      if (!holders.empty() && i < kMostTriesTold)
        tell(view, phrase("{1} appends it as entry {2} (index {3}, term {4})", holders.front(),
                          why::print(id), id.index, id.term));
    }
    Followed& entry = entries_[i];
    if (!tries[i]->commit) {
      // A repeated entry of the same leader shares the fate of the first.
      if (i == 0 || entries_[i - 1].id.term != entry.id.term)
        follow_open_entry(view, faults, entry);
      continue;
    }
    if (*tries[i]->commit == view.position.events) {
      if (!entry.blocked) entry.stored.reset();
      tell(view, phrase("entry {1} is committed", why::print(entry.id)));
    }
    const sim::NodeView* node = view.node(node_);
    if (!entry.applied && node != nullptr && node->applied >= entry.id.index &&
        analysis::term_at(view, *node, entry.id.index) == entry.id.term) {
      entry.applied = true;
      tell(view, phrase("{1}'s store reaches entry {2}", node_, why::print(entry.id)));
    }
    // Only the first committed entry of a request takes effect.
    break;
  }
  follow_client(session, request);
}

void WriteTrail::follow_open_entry(const sim::ClusterView& view, const FaultLines& faults,
                                   Followed& entry) {
  if (entry.decided && entry.holders.empty()) return;
  const std::string name = why::print(entry.id);
  const analysis::Holders holders = analysis::holders_of(view, entry.id);
  for (const raft::NodeId node : entry.holders) {
    if (analysis::lists(holders.all, node) || analysis::lists(entry.losers, node)) continue;
    if (view.node(node)->state == sim::NodeState::kDown) {
      tell(view, phrase("{1} crashes, and loses entry {2}", node, name));
      continue;
    }
    entry.removed = {view.position, 0,
                     entry.losers.empty() ? phrase("{1} drops entry {2}", node, name)
                                          : phrase("{1} drops entry {2}, as {3} did before", node,
                                                   name, words::named_nodes(entry.losers))};
    entry.losers.push_back(node);
  }
  entry.holders = holders.all;
  if (entry.decided) return;
  if (const raft::Term winner = analysis::committed_term(view, entry.id.index);
      winner.value != 0 && winner != entry.id.term) {
    entry.decided = true;
    return tell(view, phrase("entry {1} is committed in place of {2}",
                             why::print({entry.id.index, winner}), name));
  }
  const bool has_spread = holders.stored.size() > entry.most_disks;
  if (entry.blocked && !has_spread) return;
  Phrase hindrance;
  if (const sim::NodeView* leader = view.node(entry.leader)) {
    if (!analysis::is_up(*leader)) {
      hindrance = faults.words_for(analysis::at_node(*leader));
    } else if (analysis::leads(*leader) && leader->term == entry.id.term) {
      const analysis::Outlook outlook = analysis::outlook_of_commit(view, *leader);
      if (outlook.flow >= analysis::Flow::kStalled &&
          outlook.obstacle.flow() >= analysis::Flow::kStalled)
        hindrance = phrase("the leader must hear from a majority, but {1}",
                           faults.words_for(outlook.obstacle));
      analysis::Nodes cut;
      for (const sim::NodeView& other : view.nodes) {
        if (other.id != outlook.obstacle.node && other.id != outlook.obstacle.to &&
            analysis::has_cut(view, leader->id, other.id))
          cut.push_back(other.id);
      }
      if (!hindrance.empty() && !cut.empty())
        hindrance = phrase("{1}; {2} is also cut off from {3}", hindrance, leader->id,
                           words::named_nodes(cut));
    }
  }
  // A hindrance that has gone remains the reason for the delay.
  if (hindrance.empty() && (entry.blocked || !has_spread)) return;
  entry.most_disks = std::max(entry.most_disks, holders.stored.size());
  entry.blocked = !hindrance.empty();
  Phrase text = holders.stored.empty() ? phrase("entry {1} is on no disk", name)
                                       : phrase("entry {1} is stored on {2}", name,
                                                words::named_nodes(holders.stored));
  if (entry.blocked) text = phrase("{1}; {2}", text, hindrance);
  entry.stored = {view.position, 0, text};
}

void WriteTrail::follow_client(session::Session& session, const sim::RequestView& request) {
  if (ended_) return;
  if (request.outcome == sim::Outcome::kPending) {
    if (told_loss_ || request.passage != sim::Passage::kRequestLost) return;
    told_loss_ = true;
    return tell(session.view(), phrase("the client's message to {1} is lost", request.asked));
  }
  ended_ = true;
  if (request.outcome == sim::Outcome::kUnknown)
    return tell(session.view(), phrase("the client gives up waiting for an answer"));
  if (request.outcome != sim::Outcome::kOk)
    refusal_ = ask_why(session, {.asks = why::Asks::kNotAnswered, .request = request_});
  if (request.outcome == sim::Outcome::kRefused)
    return tell(session.view(), phrase("the client hears that its write is refused"));
  std::string outcome = sim::ending_text({request.outcome, request.refusal});
  if (request.request.operation == sim::Operation::kCas && request.output)
    outcome += " " + *request.output;
  tell(session.view(),
       phrase("the client gets the answer “{1}” from {2}", outcome, request.answered));
}

std::vector<why::Cause> WriteTrail::events() const {
  std::vector<why::Cause> all = events_;
  for (const Followed& entry : entries_) {
    if (entry.stored) all.push_back(*entry.stored);
    if (entry.removed) all.push_back(*entry.removed);
  }
  sort_by_time(all);
  return all;
}

}  // namespace script
