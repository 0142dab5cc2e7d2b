#include "app/teaching/story/theme.h"

#include <algorithm>
#include <map>

#include "app/teaching/story/moment.h"
#include "app/teaching/story/wording.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;

// The weightiest first.
enum class Matter : std::uint8_t {
  kMistake,
  kLocalRead,
  kSnapshot,
  kCheckQuorum,
  kPreVote,
  kMembers,
  kTransfer,
  kLeaderCutOff,
  kManyCrashes,
  kCut,
  kLeaderCrash,
  kCompaction,
  kPause,
  kCrash,
  kWrite,
  kElection,
};
using Themes = std::map<Matter, Theme>;

void add_mistakes(const Moment& now, Themes& themes) {
  for (const sim::NodeView& node : now.view.nodes) {
    for (const raft::Mistake mistake : node.mistakes.list()) {
      themes.insert({Matter::kMistake,
                     {phrase("the mistake {1}", raft::mistake_name(mistake)),
                      phrase("What happens if {1}?",
                             Phrase::of_key(std::string(raft::mistake_rule(mistake))))}});
    }
  }
}

// `now` is just after the command.
void add_fault(const Headline& command, const Moment& now, Themes& themes) {
  const sim::NodeView* leader = now.view.node(now.view.leader);
  if (command.news == News::kCut && leader != nullptr && !now.reach_of(*leader).majority) {
    themes[Matter::kLeaderCutOff] = {phrase("a leader that is cut off"),
                                     phrase("What happens when the network cuts off the leader?")};
  } else if (command.news == News::kCut) {
    themes[Matter::kCut] = {phrase("a network partition"),
                            phrase("What happens when the network is cut?")};
  } else if (command.fact.kind == sim::FactKind::kPause) {
    themes[Matter::kPause] = {phrase("a paused node"),
                              phrase("What happens when a node stands still for a while?")};
  } else if (command.fact.kind == sim::FactKind::kCrash) {
    const auto& nodes = now.view.nodes;
    const auto down = std::count_if(nodes.begin(), nodes.end(), [](const sim::NodeView& node) {
      return node.state == sim::NodeState::kDown;
    });
    if (down > 1) {
      themes[Matter::kManyCrashes] = {phrase("several crashes"),
                                      phrase("How many nodes does the cluster need to work?")};
    } else if (command.was_leader) {
      themes[Matter::kLeaderCrash] = {phrase("a leader crash"),
                                      phrase("What happens when the leader crashes?")};
    } else {
      themes[Matter::kCrash] = {phrase("a follower crash"),
                                phrase("What happens when a follower crashes?")};
    }
  }
}

void add_news(const Headline& one, Themes& themes) {
  const bool commanded = one.fact.kind == sim::FactKind::kCommand;
  if (one.news == News::kRequest && one.fact.text.find("read=local") != std::string::npos)
    themes[Matter::kLocalRead] = {
        phrase("a local read"), phrase("What does a client get if it reads from one node alone?")};
  if (one.news == News::kRequest && one.fact.text.starts_with("put"))
    themes[Matter::kWrite] = {phrase("log replication"), phrase("How does a write get committed?")};
  if (one.news == News::kCompacted)
    themes[Matter::kCompaction] = {phrase("log compaction"),
                                   phrase("How do the nodes keep their logs short?")};
  if (one.news == News::kSnapshot)
    themes[Matter::kSnapshot] = {phrase("log compaction"),
                                 phrase("How does a node catch up after the log was compacted?")};
  if (one.news == News::kNoWinner && one.fact.role == raft::Role::kPreCandidate)
    themes[Matter::kPreVote] = {phrase("pre-vote"), phrase("What does pre-vote change?")};
  if (one.news == News::kStepDown && one.fact.core.reason == raft::Reason::kQuorumLost)
    themes[Matter::kCheckQuorum] = {phrase("check-quorum"),
                                    phrase("What does check-quorum change?")};
  if (one.news == News::kMembers)
    themes[Matter::kMembers] = {phrase("a change of members"),
                                phrase("How does a running cluster change its members?")};
  if (commanded && one.fact.text.starts_with("transfer"))
    themes[Matter::kTransfer] = {phrase("a leadership transfer"),
                                 phrase("How does a leader hand over to another node?")};
}

}  // namespace

Result<Theme> theme_of(Played& played) {
  // The start of a long run is enough.
  constexpr std::size_t kMostLooks = 24;
  Themes themes = {{Matter::kElection,
                    {phrase("leader election"), phrase("How do the nodes choose a leader?")}}};
  std::size_t looks = 0;
  for (const Headline& one : played.chronicle.headlines({{}, played.chronicle.end()})) {
    add_news(one, themes);
    const bool fault = one.news == News::kCut || one.news == News::kCrash ||
                       (one.news == News::kSetting && one.fact.text.starts_with("mistake"));
    if (!fault || ++looks > kMostLooks) continue;
    RAFT_TRY_ASSIGN(const Moment now, moment_at(played.session, one.at));
    add_mistakes(now, themes);
    add_fault(one, now, themes);
  }
  // A weightier theme includes these.
  const std::pair<Matter, Matter> parts[] = {{Matter::kSnapshot, Matter::kCompaction},
                                             {Matter::kLeaderCutOff, Matter::kCut},
                                             {Matter::kManyCrashes, Matter::kLeaderCrash},
                                             {Matter::kManyCrashes, Matter::kCrash},
                                             {Matter::kLeaderCrash, Matter::kCrash}};
  for (const auto& [whole, part] : parts) {
    if (themes.contains(whole)) themes.erase(part);
  }
  Theme theme = themes.begin()->second;
  const auto second = std::next(themes.begin());
  if (second != themes.end() && second->first < Matter::kWrite &&
      themes.begin()->first != Matter::kMistake) {
    theme = {phrase("{1} and {2}", theme.title, second->second.title),
             then(theme.question, second->second.question)};
  }
  return Theme{phrase("Raft: {1}", theme.title), theme.question};
}

}  // namespace story
