#include "app/teaching/story/telling/theme.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "app/teaching/story/played/blame.h"
#include "app/teaching/story/played/contest.h"
#include "app/teaching/story/played/moment.h"
#include "app/teaching/story/telling/wording.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;

// The weightiest first.
enum class Matter : std::uint8_t {
  kMistake,
  kLostDisk,
  kLocalRead,
  kOldEntryOnMajority,
  kSnapshot,
  kCheckQuorum,
  kPreVote,
  kJoint,
  kMembers,
  kTransfer,
  kLeaderCutOff,
  kDisruption,
  kOutdatedCandidate,
  kNoMajority,
  kManyCrashes,
  kCut,
  kLeaderCrash,
  kCompaction,
  kPause,
  kCrash,
  kSplitVote,
  kRepeatedWrite,
  kWrite,
  kElection,
};
using Themes = std::map<Matter, Theme>;

void add_blamed(Played& played, Themes& themes) {
  const Blame blame = blame_of(played);
  for (const raft::Mistake mistake : blame.mistakes.list()) {
    themes.insert({Matter::kMistake,
                   {phrase("the mistake {1}", raft::mistake_name(mistake)),
                    phrase("What happens if {1}?",
                           Phrase::of_key(std::string(raft::mistake_rule(mistake))))}});
  }
  if (played.chronicle.first_violation() != nullptr && !blame.lost_disk)
    themes.erase(Matter::kLostDisk);
}

// `now` is just after the command. `lasts` is false if a node comes back soon.
void add_fault(const Headline& command, const Moment& now, bool lasts, Themes& themes) {
  const sim::NodeView* leader = now.view.node(now.view.leader);
  if (command.news == News::kCut && leader != nullptr &&
      !analysis::reach_of(now.view, *leader).is_majority()) {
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
    if (down > 1 && !lasts) return;
    if (now.election.flow == analysis::Flow::kBlocked) {
      themes[Matter::kNoMajority] = {phrase("a lost majority"),
                                     phrase("How many nodes does the cluster need to work?")};
    } else if (down > 1) {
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

void add_overwrite(const Headline& overwrite, const Moment& eve, Themes& themes) {
  for (const OpenEntry& open : eve.open) {
    const raft::Event& cut = overwrite.fact.core;
    if (open.entry->index == cut.index && open.entry->term == cut.term && eve.majority > 0 &&
        open.holders.size() >= eve.majority)
      themes[Matter::kOldEntryOnMajority] = {
          phrase("an old entry on a majority"),
          phrase("Is an entry safe once a majority has stored it?")};
  }
}

void add_step_down(const Headline& step_down, const Moment& eve, Themes& themes) {
  if (step_down.fact.core.reason == raft::Reason::kHigherTermSeen && eve.leaders().size() == 1 &&
      analysis::reach_of(eve.view, *eve.leaders().front()).is_majority() &&
      analysis::can_talk(eve.view, step_down.fact.node, step_down.fact.core.peer))
    themes[Matter::kDisruption] = {
        phrase("a node that returns"),
        phrase("What does a node that was cut off do to a healthy leader?")};
}

bool is_soon_undone(const Chronicle& chronicle, const Headline& crash) {
  constexpr sim::Duration kSoon{5000};
  for (const Headline& later : chronicle.headlines({crash.at, chronicle.end()})) {
    if (later.at.at - crash.at.at > kSoon) break;
    if (later.news == News::kRestart) return true;
  }
  return false;
}

// True if the request is in the log twice, as a client has sent it again.
bool is_repeated(Played& played, const Headline& answer) {
  const sim::Requests& requests = played.session.view().requests;
  if (answer.news != News::kAnswer || answer.request > requests.size()) return false;
  const auto lives = played.chronicle.lives().of_request(
      requests[static_cast<std::size_t>(answer.request - 1)], played.chronicle.end().events);
  return std::count_if(lives.begin(), lives.end(),
                       [](const Life* life) { return life->commit.has_value(); }) > 1;
}

void add_split_vote(Themes& themes) {
  themes[Matter::kSplitVote] = {phrase("a split vote"),
                                phrase("What happens if several nodes ask for votes at once?")};
}

void add_news(const Headline& one, Themes& themes) {
  if (one.is<sim::Request>() && one.as<sim::Request>()->read == sim::ReadMode::kLocal)
    themes[Matter::kLocalRead] = {
        phrase("a local read"), phrase("What does a client get if it reads from one node alone?")};
  if (one.is_write())
    themes[Matter::kWrite] = {phrase("log replication"), phrase("How does a write get committed?")};
  if (one.refusal == raft::Reason::kLogOlder)
    themes[Matter::kOutdatedCandidate] = {phrase("the election restriction"),
                                          phrase("Can any node become leader?")};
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
  if (one.news == News::kMembers && !one.fact.config.outgoing.empty())
    themes[Matter::kJoint] = {phrase("joint consensus"),
                              phrase("How can a cluster change several members at once?")};
  if (one.news == News::kCrash && std::holds_alternative<sim::DiskLost>(one.fact.detail))
    themes[Matter::kLostDisk] = {phrase("a lost disk"),
                                 phrase("What happens if a node forgets all that it has stored?")};
  if (one.news == News::kHandover)
    themes[Matter::kTransfer] = {phrase("a leadership transfer"),
                                 phrase("How does a leader hand over to another node?")};
}

// Returns a rule of Raft as a headline, and its reason.
std::pair<Phrase, Phrase> moral_of(Matter matter) {
  switch (matter) {
    case Matter::kMistake:
      return {};
    case Matter::kLostDisk:
      return disk_moral();
    case Matter::kOldEntryOnMajority:
      return {phrase("A majority of copies does not make an old entry safe"),
              phrase("A leader counts copies only for entries of its own term. Until it has "
                     "committed one, another log can still win.")};
    case Matter::kDisruption:
      return {phrase("A node that returns can depose a healthy leader"),
              phrase("Its term has risen while it was cut off. That costs a needless election, "
                     "which pre-vote would prevent.")};
    case Matter::kJoint:
      return {phrase("While members change, both majorities must agree"),
              phrase("So the old voters and the new voters can never decide separately.")};
    case Matter::kLocalRead:
      return {phrase("A local read asks no other node"),
              phrase("A local read is fast, but may be stale. A safe read first asks a majority.")};
    case Matter::kSnapshot:
      return {phrase("A snapshot stands in for compacted entries"),
              phrase("So the logs stay short, and a node that was away can still catch up.")};
    case Matter::kCheckQuorum:
      return {phrase("With check-quorum, a leader without a majority gives up"),
              phrase("Without it, that leader would keep taking requests that it cannot commit.")};
    case Matter::kPreVote:
      return {phrase("With pre-vote, a node that cannot win disturbs nobody"),
              phrase("Without it, that node would come back with a higher term, and the leader "
                     "would have to step down.")};
    case Matter::kMembers:
      return {phrase("The members change through the log"),
              phrase("One change at a time is committed like a write. So the cluster never has two "
                     "majorities that decide separately.")};
    case Matter::kTransfer:
      return {phrase("A handover is an election without the wait"),
              phrase("No timer has to run out. But the new leader still needs a new term, and the "
                     "votes of a majority.")};
    case Matter::kLeaderCutOff:
      return {
          phrase("Only the side with a majority can commit"),
          phrase("So two leaders do no harm to writes: the one that is cut off can confirm none.")};
    case Matter::kNoMajority:
    case Matter::kManyCrashes:
      return {phrase("The cluster works as long as a majority runs"),
              phrase("Without a majority it waits, but it loses nothing that was committed.")};
    case Matter::kOutdatedCandidate:
      return {phrase("A node that lacks a committed entry cannot become leader"),
              phrase("A log without that entry is older than the logs of a majority, and voters "
                     "refuse an older log.")};
    case Matter::kSplitVote:
      return {phrase("Random timeouts break a tie"),
              phrase("Sooner or later, one node asks for votes well before the others, and wins.")};
    case Matter::kRepeatedWrite:
      return {phrase("A repeated write takes effect only once"),
              phrase("Each request has a number. The nodes remember each client's latest number, "
                     "and skip a repeat.")};
    case Matter::kLeaderCrash:
      return {phrase("A leader's crash loses no committed write"),
              phrase("A majority has each committed entry, and refuses a candidate that lacks it. "
                     "So each new leader has it.")};
    case Matter::kCompaction:
      return {
          phrase("Compaction keeps the logs short"),
          phrase("Compaction loses nothing: the store holds the result of the dropped entries.")};
    case Matter::kCut:
    case Matter::kPause:
    case Matter::kCrash:
      return {phrase("A majority does not wait for the rest"),
              phrase("The leader commits as soon as a majority has an entry. A node that was away "
                     "gets what it has missed when it is back.")};
    case Matter::kWrite:
      return {phrase("A write counts once a majority has stored it"),
              phrase("Only then does the leader apply it, and answer the client.")};
    case Matter::kElection:
      break;
  }
  return {phrase("A leader needs the votes of a majority"),
          phrase("Each node has one vote in a term, so a term has at most one leader.")};
}

}  // namespace

Result<Theme> theme_of(Played& played) {
  // The start of a long run is enough.
  constexpr std::size_t kMostLooks = 24;
  Themes themes = {{Matter::kElection,
                    {phrase("leader election"), phrase("How do the nodes choose a leader?")}}};
  RAFT_TRY(played.session.seek(session::AtPosition{played.chronicle.end()}));
  bool is_about_retry = false;
  for (const Headline& one : played.chronicle.headlines({{}, played.chronicle.end()})) {
    // These runs are about the second try. In others it is a detail of a fault.
    const bool loses_reply = one.news == News::kSetting && one.fact.to.client != 0;
    is_about_retry =
        is_about_retry || loses_reply ||
        (one.is_write() && one.as<sim::Request>()->operation == sim::Operation::kAppend);
    if (is_repeated(played, one))
      themes[Matter::kRepeatedWrite] = {phrase("a repeated write"),
                                        phrase("What happens if a client sends a write twice?")};
  }
  std::size_t looks = 0;
  std::set<raft::NodeId> lonely;  // they have started an election that nobody answered
  for (const Headline& one : played.chronicle.headlines({{}, played.chronicle.end()})) {
    add_news(one, themes);
    if (one.news == News::kNoWinner &&
        (one.refusal || one.fact.core.reason == raft::Reason::kAskedToCampaign) &&
        ++looks <= kMostLooks) {
      RAFT_TRY_ASSIGN(const Moment now, moment_at(played.session, one.at));
      if (const auto tie = tie_of(now, played.chronicle, one.fact.node); tie && tie->split)
        add_split_vote(themes);
    }
    if (one.news == News::kOverwrite && ++looks <= kMostLooks) {
      RAFT_TRY_ASSIGN(const Moment eve, moment_at(played.session, {one.at.at, one.at.events - 1}));
      add_overwrite(one, eve, themes);
    }
    if (one.news == News::kNoWinner && !one.refusal) lonely.insert(one.fact.node);
    if (one.news == News::kStepDown && lonely.contains(one.fact.core.peer) &&
        ++looks <= kMostLooks) {
      RAFT_TRY_ASSIGN(const Moment eve, moment_at(played.session, {one.at.at, one.at.events - 1}));
      add_step_down(one, eve, themes);
    }
    const bool fault = one.news == News::kCut || one.news == News::kCrash;
    if (!fault || ++looks > kMostLooks) continue;
    RAFT_TRY_ASSIGN(const Moment now, moment_at(played.session, one.at));
    add_fault(one, now, !is_soon_undone(played.chronicle, one), themes);
  }
  add_blamed(played, themes);
  // A weightier theme includes these.
  const std::pair<Matter, Matter> parts[] = {{Matter::kSnapshot, Matter::kCompaction},
                                             {Matter::kSnapshot, Matter::kCrash},
                                             {Matter::kSnapshot, Matter::kCut},
                                             {Matter::kPreVote, Matter::kCut},
                                             {Matter::kOutdatedCandidate, Matter::kCrash},
                                             {Matter::kOutdatedCandidate, Matter::kSplitVote},
                                             {Matter::kOutdatedCandidate, Matter::kLeaderCrash},
                                             {Matter::kCheckQuorum, Matter::kLeaderCutOff},
                                             {Matter::kNoMajority, Matter::kManyCrashes},
                                             {Matter::kNoMajority, Matter::kCrash},
                                             {Matter::kLeaderCutOff, Matter::kCut},
                                             {Matter::kManyCrashes, Matter::kLeaderCrash},
                                             {Matter::kManyCrashes, Matter::kCrash},
                                             {Matter::kLeaderCrash, Matter::kCrash}};
  for (const auto& [whole, part] : parts) {
    if (themes.contains(whole)) themes.erase(part);
  }
  // Without writes, a cut has only arranged the tie.
  if (themes.contains(Matter::kSplitVote) && !themes.contains(Matter::kWrite))
    themes.erase(Matter::kCut);
  if (is_about_retry && themes.contains(Matter::kRepeatedWrite))
    themes.erase(themes.lower_bound(Matter::kLeaderCutOff), themes.find(Matter::kRepeatedWrite));
  Theme theme = themes.begin()->second;
  const auto second = std::next(themes.begin());
  // Crashes and cuts only set the stage for these.
  const Matter first = themes.begin()->first;
  const bool stands_alone = first <= Matter::kLostDisk || first == Matter::kOldEntryOnMajority ||
                            first == Matter::kJoint || first == Matter::kDisruption;
  if (second != themes.end() && second->first < Matter::kWrite && !stands_alone) {
    theme = {phrase("{1} and {2}", theme.title, second->second.title),
             then(theme.question, second->second.question)};
  }
  // These morals speak of entries, which a run without writes does not show.
  const bool needs_writes = first == Matter::kCut || first == Matter::kLeaderCutOff ||
                            first == Matter::kLeaderCrash || first == Matter::kCrash ||
                            first == Matter::kPause;
  auto [answer, because] =
      moral_of(needs_writes && !themes.contains(Matter::kWrite) ? Matter::kElection : first);
  return Theme{phrase("Raft: {1}", theme.title), theme.question, std::move(answer),
               std::move(because)};
}

}  // namespace story
