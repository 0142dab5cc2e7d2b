// A leader gets the replies of n2 in every small pattern. Just so many other followers keep up
// that n2 decides each commit. So a reply that counts for too much leads to a wrong commit at once.
#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>
#include <vector>

#include "app/addons/own_raft/small_cases/judge.h"
#include "app/addons/own_raft/small_cases/moves.h"
#include "app/addons/own_raft/small_cases/reply_groups.h"
#include "raft/quorum.h"

namespace small_cases {
namespace {

// What the link between n1 and n2 does in each round of requests and replies.
enum class Traffic : std::uint8_t {
  kPrompt,  // nothing is lost, and the leader gets no command
  kLate,    // from here on, the leader's log grows while the replies are on their way
  kDoubled,
  kRepliesReversed,
  kRequestsReversed,
  kOnlyLastRequest,
};
constexpr std::array kAllTraffic{Traffic::kPrompt,           Traffic::kLate,
                                 Traffic::kDoubled,          Traffic::kRepliesReversed,
                                 Traffic::kRequestsReversed, Traffic::kOnlyLastRequest};

// What happens to n1 before the replies of the last round arrive.
enum class Upset : std::uint8_t {
  kNone,
  kDeposed,
  kStandsAgain,
  kReelected,
  kRestarted,
  kCompacts,
};

struct ReignPlan {
  InheritedLogs logs{};
  Traffic traffic = Traffic::kLate;
  int rounds = 2;
  Upset upset = Upset::kNone;
  std::uint64_t compacted = 0;  // before the first round, n1 drops so many entries of the story
};

class Reign {
 public:
  Reign(Cluster& cluster, const ReignPlan& plan)
      : cluster_(cluster),
        plan_(plan),
        helpers_(nodes_between(3, raft::majority_of(cluster.size()))),
        with_n2_(nodes_between(2, raft::majority_of(cluster.size()))),
        without_n2_(nodes_between(3, raft::majority_of(cluster.size()) + 1)) {}

  void play() {
    take_office();
    if (plan_.compacted > 0) compact_without_follower({cluster_.base().value + plan_.compacted});
    for (int round = 1; round <= plan_.rounds; ++round) {
      const std::vector<SentPtr> replies = ask_follower();
      if (round == plan_.rounds) upset();
      if (plan_.traffic != Traffic::kPrompt) get_ahead();
      hand_over(replies);
    }
    // The oldest reply arrives once more, and so does the oldest request.
    if (first_reply_) hand_over({first_reply_});
    if (plan_.upset == Upset::kReelected) exchange();
    hand_over(replies_to(cluster_, kN2, {first_request_}));
    const Upset what = plan_.upset;
    if (what == Upset::kNone || what == Upset::kReelected || what == Upset::kCompacts)
      expect_progress();
  }

 private:
  bool leads() const { return !cluster_.stopped() && cluster_[kN1].leads(); }

  void write_alone(raft::NodeId node, const Nodes& voters, std::uint64_t entries) {
    if (entries == 0) return;
    const raft::Index last{cluster_[node].last().value + entries};
    elect(cluster_, node, voters);
    grow(cluster_, node, last);
  }

  void take_office() {
    const InheritedLogs& logs = plan_.logs;
    const Nodes& voters = logs.follower > 0 ? without_n2_ : with_n2_;
    write_alone(kN1, voters, logs.shared);
    if (logs.shared > 0) replicate(cluster_, kN1, kN2);
    cluster_.lose_all();
    if (!logs.followers_are_newer) write_alone(kN2, voters, logs.follower);
    write_alone(kN1, voters, logs.leader);
    if (logs.followers_are_newer) write_alone(kN2, voters, logs.follower);
    cluster_.lose_all();
    elect(cluster_, kN1, voters);
  }

  void compact_without_follower(raft::Index index) {
    grow(cluster_, kN1, raft::next_index(std::max(index, cluster_[kN1].last())));
    compact(cluster_, kN1, without_n2_, index);
    cluster_.take(kN1, kN2);
  }

  std::vector<SentPtr> requests_for_follower() {
    std::vector<SentPtr> requests = cluster_.take(kN1, kN2);
    std::erase_if(requests, [](const SentPtr& sent) { return !is_from_leader(*sent); });
    return requests.empty() && leads() ? next_requests(cluster_, kN1, kN2) : requests;
  }

  std::vector<SentPtr> ask_follower() {
    std::vector<SentPtr> requests = requests_for_follower();
    if (plan_.traffic > Traffic::kLate && leads()) {
      cluster_.propose(kN1);
      for (SentPtr& request : requests_for_follower()) requests.push_back(std::move(request));
    }
    if (requests.empty()) {
      cluster_.give_up(words::phrase("{1} sends {2} no request", kN1, kN2));
      return {};
    }
    if (!first_request_) first_request_ = requests.front();
    if (plan_.traffic == Traffic::kRequestsReversed) std::reverse(requests.begin(), requests.end());
    if (plan_.traffic == Traffic::kOnlyLastRequest)
      requests.erase(requests.begin(), requests.end() - 1);
    std::vector<SentPtr> replies = replies_to(cluster_, kN2, requests);
    if (!first_reply_ && !replies.empty()) first_reply_ = replies.front();
    if (plan_.traffic == Traffic::kRepliesReversed) std::reverse(replies.begin(), replies.end());
    return replies;
  }

  // Gives n1 an entry that n2 lacks, and has it acknowledged by the helpers.
  void get_ahead() {
    if (!leads()) return;
    cluster_.propose(kN1);
    update_helpers();
  }

  void update_helpers() {
    for (const raft::NodeId helper : helpers_) {
      if (!leads()) return;
      replicate(cluster_, kN1, helper);
      for (const SentPtr& reply : cluster_.take(helper, kN1)) cluster_.deliver(reply);
    }
  }

  void hand_over(const std::vector<SentPtr>& replies) {
    bool refused = false;
    for (const SentPtr& reply : replies) {
      refused = refused || reply->message.reject;
      cluster_.deliver(reply);
      if (plan_.traffic == Traffic::kDoubled) cluster_.deliver(reply);
    }
    // A leader may count copies only at an acknowledgement, or only at a tick.
    if (refused && !helpers_.empty()) get_ahead();
    update_helpers();
    cluster_.tick(kN1);
  }

  // Delivers one round of requests and replies. Returns the case of the last reply, if there is
  // one.
  const Case* exchange() {
    const Case* last = nullptr;
    for (const SentPtr& reply : replies_to(cluster_, kN2, requests_for_follower()))
      last = &cluster_.deliver(reply);
    return cluster_.stopped() ? nullptr : last;
  }

  void upset() {
    switch (plan_.upset) {
      case Upset::kNone:
        return;
      case Upset::kDeposed:
        return depose();
      case Upset::kStandsAgain:
        if (!stand(cluster_, kN1, with_n2_))
          cluster_.give_up(words::phrase("{1} does not start an election", kN1));
        return;
      case Upset::kReelected:
        return elect(cluster_, kN1, plan_.logs.follower > 0 ? without_n2_ : with_n2_);
      case Upset::kRestarted:
        cluster_.restart(kN1);
        return;
      case Upset::kCompacts:
        return compact_without_follower(raft::next_index(cluster_[kN1].last()));
    }
  }

  // n1 learns of a newer term from the replies of n2, if that node answers old requests.
  void depose() {
    const raft::Term term = cluster_[kN1].term;
    if (!stand_in(cluster_, kN2, without_n2_, {term.value + 1})) {
      return cluster_.give_up(words::phrase("{1} does not start an election", kN2));
    }
    const std::vector<SentPtr> vote_requests = cluster_.take(kN2, kN1);
    std::vector<const Case*> ignored;
    if (leads()) cluster_.propose(kN1);
    for (int tick = 0; tick < kTicksToHeedReply && leads(); ++tick) {
      const Case* reply = exchange();
      if (reply != nullptr && reply->received->message.term > term) ignored.push_back(reply);
      if (leads()) cluster_.tick(kN1);
    }
    if (!leads()) return;
    // A leader may drop the reply to a request that it has since repeated, but not every reply.
    if (2 * ignored.size() > kTicksToHeedReply)
      return accuse_of_keeping_term(cluster_, *ignored.front());
    for (const SentPtr& request : vote_requests) cluster_.deliver(request);
  }

  // From now on a majority gets every message, so the leader must commit a new entry. It has much
  // time, since it may wait for the silent nodes in each round.
  void expect_progress() {
    // A slow leader goes back by one entry in each election timeout.
    const std::uint64_t most_ticks =
        std::max<std::uint64_t>(15, plan_.logs.leader + 10) * kElectionTick;
    constexpr std::size_t kMostRequests = 8;
    get_ahead();
    const raft::Index last = cluster_[kN1].last();
    const auto waits = [&] { return leads() && cluster_[kN1].commit < last; };
    if (leads() && cluster_[kN1].term_at(last) != cluster_[kN1].term)
      return cluster_.give_up(words::phrase("a leader does not take a command"));
    const Case* stuck = nullptr;  // n2's reply when it last got nearer to `last`, or its first
    std::uint64_t ticks = 0;
    for (std::uint64_t round = 1; ticks < most_ticks && waits(); ++round) {
      bool is_quiet = true;
      for (const raft::NodeId follower : with_n2_) {
        std::vector<SentPtr> requests = cluster_.take(kN1, follower);
        // Each refusal may bring more requests, so that their number would grow without end.
        if (requests.size() > kMostRequests)
          requests.erase(requests.begin() + kMostRequests / 2, requests.end() - kMostRequests / 2);
        const raft::Index had = common_end(cluster_[kN1], cluster_[kN2]);
        for (const SentPtr& reply : replies_to(cluster_, follower, requests)) {
          const Case& one = cluster_.deliver(reply);
          is_quiet = false;
          const bool is_news = reply->message.type == raft::MessageType::kAppendReply &&
                               common_end(cluster_[kN1], reply->sender) > had && had < last;
          if (follower == kN2 && (stuck == nullptr || is_news)) stuck = &one;
        }
      }
      if (!waits() || (!is_quiet && round % 4 != 0)) continue;
      cluster_.tick(kN1);
      if (++ticks % kElectionTick != 0 || !leads()) continue;
      // By figure 2, a leader may wait for its next entry before it goes back.
      cluster_.propose(kN1);
      for (const raft::NodeId follower : with_n2_) cluster_.tick(follower);
    }
    if (!leads()) return cluster_.give_up(words::phrase("a leader steps down too early"));
    if (!waits()) return;
    if (stuck == nullptr)
      return cluster_.give_up(words::phrase("a follower does not get the leader's log"));
    cluster_.accuse(
        *stuck, {"no-progress", "§5.3",
                 words::phrase("{1} does not commit entry {2}, although a majority answers it for "
                               "{3} ticks; the log of {4} agrees with its own up to entry {5}",
                               kN1, last, ticks, kN2, common_end(cluster_[kN1], cluster_[kN2]))});
  }

  Cluster& cluster_;
  ReignPlan plan_;
  Nodes helpers_;               // with n1, they are one node short of a majority
  Nodes with_n2_, without_n2_;  // with n1, each is a majority
  SentPtr first_request_, first_reply_;
};

// n2 acknowledges entries that n3 then replaces at n1. When n1 leads again, it must not count that
// reply, whether it has arrived in the old term or is `late`. This needs five nodes.
void play_replaced_entries(Cluster& cluster, std::uint64_t entries, bool late) {
  const raft::Index last{cluster.base().value + entries};
  elect(cluster, kN1, {kN3, kN4});
  grow(cluster, kN1, last);
  replicate(cluster, kN1, kN2);
  const std::vector<SentPtr> replies = cluster.take(kN2, kN1);
  const auto hand_over = [&] {
    for (const SentPtr& reply : replies) cluster.deliver(reply);
  };
  if (!late) hand_over();
  cluster.lose_all();
  elect(cluster, kN3, {kN4, kN5});
  grow(cluster, kN3, raft::next_index(cluster.base()));
  replicate(cluster, kN3, kN1);
  cluster.lose_all();
  elect(cluster, kN1, {kN3, kN4});
  grow(cluster, kN1, last);
  if (late) hand_over();
  replicate(cluster, kN1, kN3);
  for (const SentPtr& reply : cluster.take(kN3, kN1)) cluster.deliver(reply);
  for (int tick = 0; tick < kTicksToHeedReply; ++tick) cluster.tick(kN1);
}

Story story_of_replaced_entries(std::uint64_t entries, bool late) {
  return {.play = [=](Cluster& cluster) { play_replaced_entries(cluster, entries, late); },
          .nodes = 5};
}

Story story_of_reign(std::size_t nodes, const ReignPlan& plan) {
  return {.play = [plan](Cluster& cluster) { Reign(cluster, plan).play(); }, .nodes = nodes};
}

// The logs are equal, or one is longer, or they conflict, with either of them newer and longer.
constexpr std::array<InheritedLogs, 7> kKindsOfLogs{
    {{}, {1, 0, 0}, {0, 2, 0}, {0, 0, 3}, {0, 1, 1, true}, {0, 1, 3}, {1, 2, 1, true}}};

// Returns all pairs of logs with up to `longest` entries, the smallest first.
std::vector<InheritedLogs> all_inherited_logs(std::uint64_t longest) {
  std::vector<InheritedLogs> all;
  for (std::uint64_t sum = 0; sum <= 2 * longest; ++sum) {
    for (std::uint64_t shared = 0; shared <= sum; ++shared) {
      for (std::uint64_t leader = 0; shared + leader <= sum; ++leader) {
        const std::uint64_t follower = sum - shared - leader;
        if (shared + std::max(leader, follower) > longest) continue;
        all.push_back({shared, leader, follower});
        if (leader > 0 && follower > 0) all.push_back({shared, leader, follower, true});
      }
    }
  }
  return all;
}

std::vector<Story> all_leader_stories() {
  using enum Upset;
  std::vector<Story> stories;
  for (std::size_t nodes = 3; nodes <= 5; ++nodes) {
    for (const InheritedLogs& logs : all_inherited_logs(nodes == 3 ? 4 : 2)) {
      for (const Traffic traffic : kAllTraffic) {
        stories.push_back(story_of_reign(nodes, {logs, traffic, 3}));
        for (const Upset upset : {kDeposed, kStandsAgain, kReelected})
          stories.push_back(story_of_reign(nodes, {logs, traffic, 1, upset}));
      }
    }
  }
  for (std::uint64_t entries = 2; entries <= 4; ++entries) {
    for (const bool late : {false, true})
      stories.push_back(story_of_replaced_entries(entries, late));
  }
  return stories;
}

// Each size of cluster costs new processes, so the default leaves four nodes to commit-by-majority.
std::vector<Story> leader_stories(Depth depth) {
  using enum Traffic;
  if (depth == Depth::kThorough) return all_leader_stories();
  constexpr InheritedLogs kLacks{0, 2, 0};
  std::vector<Story> stories;
  for (const InheritedLogs& logs : kKindsOfLogs) {
    for (const Traffic traffic : {kPrompt, kLate})
      stories.push_back(story_of_reign(3, {logs, traffic}));
  }
  for (const InheritedLogs& logs : {InheritedLogs{}, kLacks}) {
    for (const Traffic traffic : {kDoubled, kRepliesReversed, kRequestsReversed, kOnlyLastRequest})
      stories.push_back(story_of_reign(3, {logs, traffic}));
    for (const Upset upset : {Upset::kDeposed, Upset::kStandsAgain, Upset::kReelected})
      stories.push_back(story_of_reign(3, {logs, kRepliesReversed, 1, upset}));
  }
  for (const Traffic traffic : {kDoubled, kOnlyLastRequest})
    stories.push_back(story_of_reign(5, {{}, traffic}));
  stories.push_back(story_of_reign(5, {{0, 1, 3}, kLate}));
  for (const bool late : {false, true}) stories.push_back(story_of_replaced_entries(2, late));
  return stories;
}

std::vector<Story> compacting_leader_stories(Depth depth) {
  using enum Traffic;
  std::vector<Story> stories;
  const auto add = [&stories](const InheritedLogs& logs, Traffic traffic, std::uint64_t compacted,
                              Upset upset) {
    stories.push_back(story_of_reign(3, {logs, traffic, compacted > 0 ? 3 : 1, upset, compacted}));
  };
  if (depth == Depth::kDefault) {
    // The snapshot ends at, after and before the end of the follower's log.
    add({2, 0, 0}, kLate, 2, Upset::kNone);
    add({1, 0, 0}, kLate, 2, Upset::kNone);
    add({0, 1, 3}, kLate, 2, Upset::kNone);
    add({}, kDoubled, 3, Upset::kNone);
    add({}, kLate, 0, Upset::kCompacts);
    add({0, 2, 0}, kLate, 0, Upset::kCompacts);
    add({}, kLate, 2, Upset::kCompacts);
    add({}, kLate, 2, Upset::kReelected);
    return stories;
  }
  for (const InheritedLogs& logs : kKindsOfLogs) {
    // Both courses ask for restarts only after the part of leader_stories().
    for (const std::uint64_t compacted : {0U, 2U}) add(logs, kLate, compacted, Upset::kRestarted);
    for (const Traffic traffic : kAllTraffic) {
      add(logs, traffic, 0, Upset::kCompacts);
      for (std::uint64_t compacted = 1; compacted <= 3; ++compacted) {
        for (const Upset upset :
             {Upset::kNone, Upset::kCompacts, Upset::kDeposed, Upset::kReelected})
          add(logs, traffic, compacted, upset);
      }
    }
  }
  return stories;
}

bool is_followers_reply(const Case& one) {
  if (!one.received) return false;
  const raft::MessageType type = one.received->message.type;
  return type == raft::MessageType::kAppendReply || type == raft::MessageType::kHeartbeatReply;
}

}  // namespace

void play_reign(Cluster& cluster, const InheritedLogs& logs) { Reign(cluster, {logs}).play(); }

Group leader_group() {
  return {.name = "small-leaders",
          .title = words::phrase("a leader commits correctly, however the replies arrive"),
          .part = "2AB",
          .lab_part = "3B",
          .builds_on = {"write", "commit-by-majority", "catch-up", "conflict", "earlier-terms"},
          .stories = leader_stories,
          .counts = is_followers_reply};
}

Group compacting_leader_group() {
  return {.name = "small-leader-snapshots",
          .title = words::phrase(
              "a leader with a snapshot commits correctly, however the replies arrive"),
          .part = "2C",
          .lab_part = "3D",
          .builds_on = {"catch-up", "conflict", "vote-survives", "compaction", "snapshot"},
          .stories = compacting_leader_stories,
          .counts = is_followers_reply,
          .judge = judge_stored};
}

}  // namespace small_cases
