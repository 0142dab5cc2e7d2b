// Finds the points about what clients get. Wrong answers are in find_failures.cc.
#include "app/simulation/analysis/reach.h"
#include "app/simulation/analysis/stores.h"
#include "app/simulation/teller/labels.h"
#include "app/teaching/lesson/outline/shortened.h"
#include "app/teaching/story/points/finders.h"
#include "kv/server.h"

namespace story::points {
namespace {

using enum PointKind;

bool is_safe_get(const Watch& watch, const sim::RequestView& request) {
  return request.request.operation == sim::Operation::kGet &&
         request.request.read != sim::ReadMode::kLocal &&
         (request.asked == raft::kNoNode || watch.view().node(request.asked) == nullptr ||
          !watch.node(request.asked).mistakes.has(raft::Mistake::kLocalRead));
}

void find_read(Watch& watch) {
  const sim::RequestView* get = watch.answered();
  if (!is_served_get(get) || !is_safe_get(watch, *get)) return;
  if (!watch.node(get->answered).mistakes.empty()) return;
  const LoggedWrite* write = watch.memory().last_write_of(get->request.key);
  if (write == nullptr || !write->by_user || write->committed->events > get->call_event ||
      !get->output || watch.node(get->answered).applied < write->id.index)
    return;
  Sighting& read = watch.add({.kind = kRead,
                              .read = answer_label(*get),
                              .winner = get->answered,
                              .begins = call_of(*get),
                              .request = get->id},
                             Intention::kRoutine);
  read.is_about(write);
}

void add_safe_read(Watch& watch, const sim::RequestView& get, const sim::NodeView& leader) {
  const RunMemory& memory = watch.memory();
  const std::string& key = get.request.key;
  const LoggedWrite* newer = memory.last_write_of(key);
  if (newer != nullptr && newer->id.term <= leader.term) newer = nullptr;
  const kv::Row* old = analysis::stored_row(leader, key);
  const bool is_aimed = old != nullptr && get.request.via == leader.id;
  Sighting& waiting =
      watch.add({.kind = kSafeRead,
                 .node = leader.id,
                 .nodes = memory.absent(),
                 .key = key,
                 .begins = call_of(get),
                 .request = get.id},
                newer != nullptr || is_aimed ? Intention::kStaged : Intention::kRoutine);
  if (old != nullptr) waiting.point.read = shortened(words::value_label(key, old->value));
  waiting.is_about(newer);
  for (const NodeId id : waiting.point.nodes) waiting.rests_on(memory.absence_of(id));
  await_answer(watch, waiting);
}

void find_safe_read(Watch& watch) {
  const sim::Fact& fact = watch.fact();
  if (fact.kind != sim::FactKind::kRequest || fact.client >= sim::kFirstWorkloadClient ||
      watch.request(fact.message).call_event != fact.event)
    return;
  watch.follow([&watch, id = fact.message, asked = fact.at]() mutable {
    const sim::RequestView& get = watch.request(id);
    if (get.returned || !is_safe_get(watch, get)) return true;
    if (get.passage != sim::Passage::kArrived || get.backing_off) return false;
    if (watch.fact().kind == sim::FactKind::kReceive && watch.fact().from.client == get.client)
      asked = watch.now().at;
    const sim::NodeView& node = watch.node(get.asked);
    if (watch.now().at - asked < kVisibleWait || !analysis::is_up(node) || !analysis::leads(node) ||
        !analysis::is_cut_off(watch.view(), node))
      return false;
    add_safe_read(watch, get, node);
    return true;
  });
}

// Waits for a read that the node leaves waiting, or refuses, while it is still away.
void await_unanswered_read(Watch& watch, Sighting& lease) {
  watch.follow([&watch, &lease, id = std::uint64_t{0}]() mutable {
    const sim::Fact& fact = watch.fact();
    if (!watch.memory().absence_of(lease.point.node).lasts()) return true;
    if (id == 0 && fact.kind == sim::FactKind::kRequest &&
        fact.client < sim::kFirstWorkloadClient) {
      const sim::RequestView& get = watch.request(fact.message);
      if (is_safe_get(watch, get) && get.asked == lease.point.node) id = get.id;
    }
    if (id == 0) return false;
    const sim::RequestView& get = watch.request(id);
    if (!get.returned && watch.now().at - get.called < sim::ticks(2)) return false;
    if (!is_served_get(&get)) watch.add_sequel(lease, Sequel::Kind::kUnanswered);
    return true;
  });
}

// Follows the lease on which a leader has just answered, until it answers on it again.
void find_lease(Watch& watch) {
  const sim::RequestView* get = watch.answered();
  if (!is_served_get(get) || !watch.memory().has_used_lease(get->answered, get->call_event)) return;
  const sim::NodeView& reader = watch.node(get->answered);
  if (!reader.holds_lease || !reader.mistakes.empty()) return;
  // An answer without a majority shows the lease best, so a short run must keep that.
  const bool is_alone = analysis::is_cut_off(watch.view(), reader);
  const Point point{.kind = kLease,
                    .node = reader.id,
                    .fault = is_alone ? PointFault::kCut : PointFault::kNone,
                    .key = get->request.key,
                    .read = answer_label(*get),
                    .begins = call_of(*get),
                    .turns = {watch.now()},
                    .term = reader.term,
                    .request = get->id};
  watch.follow_closely([&watch, point] {
    const RunMemory& memory = watch.memory();
    const sim::NodeView& leader = watch.node(point.node);
    if (!analysis::is_up(leader) || !analysis::leads(leader) ||
        memory.has_used_lease(leader.id, point.turns.front().events))
      return true;
    if (leader.holds_lease) return false;
    if (!analysis::is_cut_off(watch.view(), leader)) return true;
    Sighting& lease = watch.add(point);
    for (const NodeId id : memory.absent()) lease.rests_on(memory.absence_of(id));
    await_unanswered_read(watch, lease);
    return true;
  });
}

void find_redirect(Watch& watch) {
  const sim::RequestView* put = watch.answered();
  if (put == nullptr || put->request.operation != sim::Operation::kPut ||
      put->refusal != kv::ErrorKind::kNotLeader)
    return;
  watch.add({.kind = kRedirect,
             .node = put->answered,
             .key = put->request.key,
             .write = shortened(words::value_label(put->request.key, put->request.value)),
             .begins = call_of(*put),
             .request = put->id},
            Intention::kAside);
}

void find_retry(Watch& watch) {
  const RunMemory& memory = watch.memory();
  for (const LoggedWrite* write : memory.committed) {
    if (!write->by_user || memory.first_commit_of(write->request) == write) continue;
    const sim::NodeView& leader = watch.node(watch.fact().node);
    const bool may_have_forgotten =
        leader.options.session_limit > 0 && leader.sessions >= leader.options.session_limit;
    if (leader.mistakes.has(raft::Mistake::kNoDedupe) || may_have_forgotten ||
        !watch.is_first(kRetry, write->request))
      continue;
    const sim::RequestView& request = watch.request(write->request);
    // Clients try again in most runs with a fault. But only an append would show a second effect.
    const bool is_staged = memory.has_lost_answer(request.client, request.call_event) ||
                           request.request.operation == sim::Operation::kAppend;
    Sighting& retry = watch.add({.kind = kRetry, .winner = leader.id, .begins = call_of(request)},
                                is_staged ? Intention::kStaged : Intention::kRoutine);
    await_answer(watch, retry.is_about(write));
    await_read_back(watch, retry);
  }
}

void find_busy_clients(Watch& watch) {
  constexpr std::uint64_t kEnough = 10;
  watch.keep([&watch, writes = LoggedWrites()]() mutable {
    if (writes.size() >= kEnough) return;
    for (const LoggedWrite* write : watch.memory().committed) {
      if (!write->by_user && watch.memory().first_commit_of(write->request) == write)
        writes.push_back(write);
    }
    if (writes.size() < (watch.is_over() ? 2 : kEnough)) return;
    watch.add({.kind = kBusyClients,
               .winner = writes.back()->leader,
               .begins = writes.front()->appended,
               .index = writes.back()->id.index,
               .count = writes.size()},
              Intention::kRoutine);
  });
}

}  // namespace

void watch_clients(Watch& watch) {
  for (const auto finder : {find_read, find_safe_read, find_lease, find_redirect, find_retry})
    watch.keep([&watch, finder] { finder(watch); });
  find_busy_clients(watch);
}

}  // namespace story::points
