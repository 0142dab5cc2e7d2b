#include "app/explaining/explain/causes.h"

#include <iterator>
#include <set>

#include "app/simulation/analysis/facts.h"

namespace explain {

std::vector<const sim::Fact*> causes_of(const std::deque<sim::Fact>& facts, std::uint64_t id,
                                        std::size_t most) {
  return causes_of([&facts](std::uint64_t one) { return analysis::find_fact(facts, one); }, id,
                   most);
}

std::vector<const sim::Fact*> causes_of(const FindFact& find, std::uint64_t id, std::size_t most) {
  std::vector<const sim::Fact*> chain;
  // A cause must come before its effect. If a trace says otherwise, end the chain.
  std::uint64_t below = ~0ull;
  while (id != 0 && id < below && chain.size() < most) {
    const sim::Fact* fact = find(id);
    if (fact == nullptr) break;
    below = id;
    id = fact->cause;
    const bool told = fact->kind == sim::FactKind::kSend && !chain.empty() &&
                      (chain.back()->kind == sim::FactKind::kReceive ||
                       chain.back()->kind == sim::FactKind::kDrop) &&
                      chain.back()->message == fact->message;
    if (!told) chain.push_back(fact);
  }
  return chain;
}

std::vector<const sim::Fact*> effects_of(const std::deque<sim::Fact>& facts, std::uint64_t id,
                                         std::size_t most) {
  std::vector<const sim::Fact*> out;
  auto fact = analysis::fact_after(facts, id);
  // Effects follow soon after their cause, so limit the search.
  for (int looked = 0; fact != facts.end() && out.size() < most && looked < 4000; ++fact, ++looked)
    if (fact->cause == id) out.push_back(&*fact);
  return out;
}

std::vector<std::uint64_t> causal_past(const std::deque<sim::Fact>& facts, std::uint64_t id) {
  std::set<std::uint64_t> past;
  std::vector<std::uint64_t> open{id};
  while (!open.empty() && past.size() < 3000) {
    const std::uint64_t next = open.back();
    open.pop_back();
    const sim::Fact* fact = analysis::find_fact(facts, next);
    if (fact == nullptr || !past.insert(next).second) continue;
    if (fact->cause < next) open.push_back(fact->cause);
    // A new leader or a commit has several causes: the votes or replies of a majority.
    const bool elected =
        fact->kind == sim::FactKind::kRole && fact->core.role == raft::Role::kLeader;
    const bool commits = fact->kind == sim::FactKind::kCommit && !fact->core.members.empty();
    if (!elected && !commits) continue;
    std::set<raft::NodeId> heard;
    auto before = std::prev(analysis::fact_after(facts, next));
    for (int looked = 0; before != facts.begin() && looked < 3000; ++looked) {
      --before;
      if (before->node != fact->node || before->kind != sim::FactKind::kNote) continue;
      if (before->term != fact->term) break;
      const raft::Event& core = before->core;
      const bool vote = elected && core.kind == raft::EventKind::kVoteCounted && core.granted;
      const bool holds = commits && core.kind == raft::EventKind::kProgressChanged &&
                         core.index >= fact->core.index;
      if ((vote || holds) && heard.insert(core.peer).second) open.push_back(before->id);
    }
  }
  return {past.begin(), past.end()};
}

bool is_about_message(sim::FactKind kind) {
  return kind == sim::FactKind::kSend || kind == sim::FactKind::kReceive ||
         kind == sim::FactKind::kDrop || kind == sim::FactKind::kDuplicate;
}

scene::Target target_of(const sim::Fact& fact) {
  const std::uint64_t message = is_about_message(fact.kind) ? fact.message : 0;
  return {
      .kind = scene::Target::Kind::kFact, .node = fact.node, .fact = fact.id, .message = message};
}

}  // namespace explain
