// What a server does while its disk is slow, hangs or is full: it keeps its queue of rounds short,
// and a leader makes way if the others are faster.
#include <algorithm>
#include <utility>

#include "kv/server.h"

namespace kv {
namespace {

// Rounds are merged once the disk is full, or has finished no write for so long.
constexpr std::uint64_t kTicksUntilMerging = 10;

}  // namespace

// Searches the rounds that will be finished together with the last write.
Server::Outstanding* Server::find_waiting(const std::function<bool(Outstanding&)>& fits) {
  for (auto round = outstanding_.rbegin(); round != outstanding_.rend(); ++round) {
    if (fits(*round)) return &*round;
    if (round->wrote) break;
  }
  return nullptr;
}

// Takes from a Ready without a write the messages that wait already. If none is left, the last
// round stands for this Ready, too. A user's program is told of each Ready.
bool Server::joins_last_round(raft::Ready& ready) {
  if (wrong(Mistake::kEveryRoundWaits)) return false;
  if (!disk_is_full_ && ticks_waiting_for_disk_ < kTicksUntilMerging) return false;
  if (outstanding_.empty() || node_->built_in() == nullptr) return false;
  std::erase_if(ready.messages_after_sync, [this](const raft::Message& message) {
    // The reply to a later heartbeat says all that the earlier reply does.
    const auto is_replaced = [&message](const raft::Message& waiting) {
      return waiting == message ||
             (message.type == raft::MessageType::kHeartbeatReply && waiting.type == message.type &&
              waiting.to == message.to && waiting.term == message.term);
    };
    return nullptr != find_waiting([&](Outstanding& round) {
             const auto found =
                 std::find_if(round.after_sync.begin(), round.after_sync.end(), is_replaced);
             if (found != round.after_sync.end()) *found = message;
             return found != round.after_sync.end();
           });
  });
  Outstanding& last = outstanding_.back();
  if (!ready.messages_after_sync.empty() || !last.of_raft) return false;
  last.id = ready.id;
  ++last.joined;
  return true;
}

// A leader repeats a chunk until it is answered. Only the newest answer needs to wait.
bool Server::replaces_waiting_answer(ChunkAnswer& answer) {
  if (wrong(Mistake::kEveryRoundWaits)) return false;
  if (!disk_is_full_ && ticks_waiting_for_disk_ < kTicksUntilMerging) return false;
  Outstanding* const earlier = find_waiting([&answer](const Outstanding& round) {
    return !round.of_raft && round.chunks.front().reply.to == answer.reply.to &&
           round.chunks.front().reply.number == answer.reply.number;
  });
  if (earlier != nullptr) earlier->chunks.front() = std::move(answer);
  return earlier != nullptr;
}

// A leader answers no client before its own disk has the entry, and its heartbeats prevent an
// election. So it steps down when its disk hangs, provided that the others are fast enough to elect
// a successor (docs/storage.md).
void Server::watch_disk() {
  if (wrong(Mistake::kStalledLeaderStays)) return;
  const bool waiting = !outstanding_.empty() && !disk_is_full_;
  ticks_waiting_for_disk_ = waiting ? ticks_waiting_for_disk_ + 1 : 0;
  // A program of the user's own decides for itself, and figure 2 has no such rule.
  const bool makes_way = etcd() && node_->built_in() != nullptr;
  if (!waiting || node_->role() != raft::Role::kLeader || !makes_way) {
    if (pace_.ticks > 0) pace_ = {};
    return;
  }
  measure_others();
  if (ticks_waiting_for_disk_ <= election_tick_) return;
  raft::Index stored_by_others = pace_.quick;
  if (wrong(Mistake::kSlowLeaderStepsDown)) stored_by_others = node_->commit();
  if (stored_by_others <= node_->status().durable) return;
  disk_is_stalled_ = true;
  update_may_lead();
}

void Server::measure_others() {
  ++pace_.ticks;
  if (node_->last_index() > pace_.seen) pace_.open.emplace_back(node_->last_index(), pace_.ticks);
  pace_.seen = node_->last_index();
  for (; !pace_.open.empty() && pace_.open.front().first <= node_->commit();
       pace_.open.pop_front()) {
    const auto [index, appended] = pace_.open.front();
    // A voter's write and a round trip must fit into a candidate's timeout.
    if (pace_.ticks - appended <= election_tick_) pace_.quick = index;
  }
}

}  // namespace kv
