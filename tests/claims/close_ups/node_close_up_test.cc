// A node's close-up is compared with a real crash and a real restart in untidy runs.
#include <gtest/gtest.h>

#include <algorithm>
#include <cctype>
#include <map>

#include "app/support/words/tr.h"
#include "kv/command.h"
#include "tests/claims/close_ups/opened.h"

namespace close_up_claims {
namespace {

using picture::NodeCloseUp;
using sim::NodeState;

// The node of a copy is crashed, unless it is down, and then started.
class RealRestart {
 public:
  RealRestart(const sim::Cluster& cluster, raft::NodeId id)
      : id_(id), now_(cluster.clone()), down_(cluster.clone()), up_(cluster.clone()) {
    (void)down_.execute(sim::Crash{id});
    up_ = down_.clone();
    (void)up_.execute(sim::Restart{id});
  }

  void check(const Opened& close_up) const {
    const NodeCloseUp& inside = close_up.node();
    // A crash may still complete a write that is under way.
    const bool is_settled =
        close_up.content.node(id_)->health == picture::Health::kDown || now().pending_epochs == 0;
    if (is_settled && found().state == NodeState::kUp && !found().damage &&
        now().mistakes.list().empty())
      check_disk(inside);
    if (!inside.memory.role.empty()) check_memory(inside);
    if (inside.machine.skipped.index > 0) check_skipped(inside.machine.skipped);
    for (const picture::StoreLine& line : inside.machine.store) {
      const std::size_t sign = line.text.find('=');
      if (sign == std::string::npos) continue;
      EXPECT_EQ(
          (inside.memory.lost ? down() : now()).rows->find(line.text.substr(0, sign))->second.value,
          line.text.substr(sign + 1));
    }
    if (close_up.words.headline.find("has halted") != std::string::npos) {
      EXPECT_EQ(now().state, NodeState::kHalted);
      return;
    }
    std::string text = close_up.words.headline + ". " + close_up.sentence() + " ";
    if (text.starts_with("Inside")) text.erase(0, text.find_first_of(":.") + 2);
    for (std::size_t end = text.find(". "); end != std::string::npos; end = text.find(". ")) {
      text[0] = static_cast<char>(std::tolower(text[0]));
      // That clause quotes a line of the store.
      if (!text.starts_with("its store still has"))
        expect_claim(claims(inside), text.substr(0, end));
      text.erase(0, end + 2);
    }
    if (inside.memory.lost && !inside.memory.remark.empty())
      expect_claim(claims(inside), inside.memory.remark);
  }

 private:
  const sim::NodeView& now() const { return *now_.nodes_view().node(id_); }
  const sim::NodeView& down() const { return *down_.nodes_view().node(id_); }
  const sim::NodeView& found() const { return *up_.nodes_view().node(id_); }

  static void check_terms(const picture::Log& log, const sim::NodeView& node) {
    for (const picture::Stretch& part : log.stretches) {
      EXPECT_EQ(part.term.value, term_of(node, part.first));
      EXPECT_EQ(part.term.value, term_of(node, part.last));
    }
  }

  void check_disk(const NodeCloseUp& inside) const {
    const picture::NodeDisk& disk = inside.disk;
    ASSERT_TRUE(disk.log);
    EXPECT_EQ(disk.term_and_vote.term, found().term.value);
    EXPECT_EQ(disk.term_and_vote.vote, found().vote);
    EXPECT_EQ(disk.log->last, found().last.value);
    EXPECT_EQ(disk.log->compacted, down().snapshot_index.value);
    EXPECT_EQ(disk.log->snapshot_term, down().snapshot_term);
    check_terms(*disk.log, down());
    EXPECT_EQ(disk.commit, found().commit.value);
    if (!inside.memory.lost) return;
    EXPECT_EQ(inside.machine.applied, down().applied.value);
  }

  void check_skipped(const picture::SkippedRepeat& skipped) const {
    const raft::EntryPtr repeat = now().log->entry({skipped.index});
    const kv::Command write = *kv::decode(repeat->data);
    const raft::Index written = now().rows->find(write.key)->second.index;
    if (skipped.first != 0) {
      const kv::Command first = *kv::decode(now().log->entry({skipped.first})->data);
      EXPECT_EQ(std::pair(first.client, first.sequence), std::pair(write.client, write.sequence));
    }
    EXPECT_NE(written.value, skipped.index);
    EXPECT_LE(skipped.index, now().applied.value);
  }

  // Disk and memory together have the node's whole state.
  void check_memory(const NodeCloseUp& inside) const {
    const picture::NodeMemory& memory = inside.memory;
    EXPECT_EQ(memory.commit, now().commit.value);
    const picture::TermAndVote both = memory.term_and_vote.value_or(inside.disk.term_and_vote);
    EXPECT_EQ(both.term, now().term.value);
    EXPECT_EQ(both.vote, now().vote);
    check_terms(memory.log, now());
    EXPECT_GE(std::max(memory.log.last, inside.disk.log ? inside.disk.log->last : 0),
              now().last.value);
    std::vector<picture::FollowerIndexes> followers;
    for (const sim::ProgressView& row : now().progress)
      followers.push_back({row.node, row.progress.next.value, row.progress.match.value});
    EXPECT_EQ(memory.followers, followers);
  }

  bool keeps_all() const {
    return down().term == now().term && down().vote == now().vote &&
           term_of(down(), now().last.value) == term_of(now(), now().last.value);
  }

  std::vector<Claim> claims(const NodeCloseUp& inside) const {
    const bool writes = !inside.memory.lost && now().pending_epochs > 0;
    const auto lacks = [](const std::string& what) {
      return "it has lost " + what + "|its disk lacks " + what + "|its disk does not have " + what +
             " yet";
    };
    return {
        {lacks("entry #") + "|" + lacks("entries #–#"),
         [=, this](Numbers n) {
           return n.back() == now().last.value &&
                  (writes || term_of(down(), n[0]) != term_of(now(), n[0]));
         }},
        {lacks("its vote for n#"),
         [=, this](Numbers n) {
           return now().vote.value == n[0] &&
                  (writes || down().vote != now().vote || down().term != now().term);
         }},
        {lacks("term #"),
         [=, this](Numbers n) {
           return now().term.value == n[0] && (writes || down().term != now().term);
         }},
        {lacks("the new snapshot") + "|" + lacks("the compaction"),
         [=, this](Numbers) { return writes || down().first < now().first; }},
        {"entry # is committed, but not applied",
         [this](Numbers n) { return now().applied.value < n[0] && n[0] <= now().commit.value; }},
        {"it is paused, and keeps its memory",
         [this](Numbers) { return now().state == NodeState::kPaused; }},
        {"it has # of a snapshot's # chunks",
         [this](Numbers n) { return now().staged_chunks == n[0] && now().staged_of == n[1]; }},
        {"its log is empty", [this](Numbers) { return now().last.value == 0; }},
        {"it does not know if entry # is committed",
         [this](Numbers n) { return now().commit.value < n[0] && n[0] <= now().last.value; }},
        {"a restart finds its term, its vote, its log and its store",
         [this](Numbers) { return keeps_all() && down().applied == now().applied; }},
        {"its store falls back from entry # to entry #",
         [this](Numbers n) { return now().applied.value == n[0] && down().applied.value == n[1]; }},
        {"it has restarted from its disk",
         [this](Numbers) {
           return now().role_since == now_.position().at && now().leader == raft::kNoNode;
         }},
        {"its commitIndex starts at the commit hint; in the paper it starts at #",
         [this](Numbers) { return now().commit == down().commit; }},
        {"a restart begins at the commit hint",
         [&inside, this](Numbers) {
           return found().state != NodeState::kUp || inside.disk.commit == found().commit.value;
         }},
        {"it has applied its whole log", [this](Numbers) { return now().applied == now().last; }},
        {"its term, its vote and its log would survive a crash",
         [this](Numbers) { return keeps_all(); }},
        {"n# had not confirmed entry #|n# had not confirmed entries #–#",
         [this](Numbers n) { return now().durable.value < n[1]; }},
        {"the leader n# still has a copy",
         [this](Numbers n) {
           return term_of(*now_.nodes_view().node({n[0]}), now().last.value) ==
                  term_of(now(), now().last.value);
         }},
        {"n# no longer knows that entry # is committed",
         [this](Numbers n) { return now().commit.value == n[1] && found().commit.value < n[1]; }},
        {"n# crashes, and keeps only what is on its disk",
         [&inside](Numbers) { return inside.memory.lost; }},
        {"n# is down, and its disk lies about writes", [this](Numbers) { return now().disk_lies; }},
        {"n# is down, and its disk is damaged",
         [this](Numbers) { return !down().reason.empty() || !down().disk_faults.empty(); }},
        {"n# is down, and its disk is lost", [this](Numbers) { return down().disk_bytes == 0; }}};
  }

  raft::NodeId id_;
  sim::Cluster now_, down_, up_;
};

// Most states are alike, so only a few of each sort are tried.
std::string sort_of(const sim::NodeView& node) {
  std::string sort =
      std::string(sim::role_name(node.role)) + std::string(sim::node_state_name(node.state));
  for (const bool flag :
       {(node.durable < node.last), (node.applied < node.commit), (node.first.value > 1),
        (node.pending_epochs > 0), node.leader == raft::kNoNode, node.staged_of > 0, node.disk_lies,
        node.reason.empty(), node.last.value > 9})
    sort += flag ? '1' : '0';
  return sort;
}

TEST(NodeCloseUp, ShowsWhatARealRestartFindsInUntidyRuns) {
  std::map<std::string, std::size_t> sorts;
  std::size_t tried = 0, runs = 0;
  for (const std::uint64_t seed : claims::seeds_to_play(40)) {
    const claims::Run run = varied_run(seed);
    claims::keep_scenario(run, seed);
    session::Session session = *session::Session::replay(run.recording, session::AtEvent{0});
    std::vector<std::pair<sim::Position, raft::NodeId>> chosen;
    for (++runs; session.position().events < session.tip().events && session.step_event();) {
      for (const sim::NodeView& node : session.cluster().nodes_view().nodes) {
        std::size_t& count = sorts[sort_of(node)];
        if (node.state == NodeState::kDown || count > runs / 16) continue;
        ++count;
        chosen.emplace_back(session.position(), node.id);
      }
    }
    // Each crash begins a branch, which still has the earlier moments.
    std::reverse(chosen.begin(), chosen.end());
    for (const auto& [at, id] : chosen) {
      SCOPED_TRACE("seed " + std::to_string(seed) + " --at event:" + std::to_string(at.events) +
                   " --close-up n" + std::to_string(id.value));
      ASSERT_TRUE(session.seek(session::AtPosition{at}));
      const RealRestart real(session.cluster(), id);
      for (const bool crashes : {false, true}) {
        ASSERT_TRUE(!crashes || session.act(sim::Crash{id}));
        const Opened close_up = opened(session, {id});
        real.check(close_up);
        EXPECT_EQ(close_up.flaws(++tried), "") << "crashed: " << crashes;
        const words::LanguageScope chinese(words::Language::kChinese);
        EXPECT_EQ(opened(session, {id}).flaws(tried + 2), "") << "crashed: " << crashes;
      }
    }
  }
  EXPECT_GT(tried, runs);
}

}  // namespace
}  // namespace close_up_claims
