// The Ready loop for a bare core: a core without a server around it. The commands `explore`,
// `interact` and `bench` use this loop, and so do the tests. The server has its own, in
// kv/server.cc.
//
// The driver keeps the order that raw_node.h asks for. A host does the work, in these functions:
//
//   Status write(Ready&)                         Stores the snapshot, the entries and the hard
//                                                state at once, or calls start_write().
//   Status send(std::vector<Message>&)           May move the messages away.
//   Status apply(const std::vector<EntryPtr>&)   Gets at least one committed entry. Stores its
//                                                state only after the writes that it has started.
//   Status store(Pending&)                       Puts a started write on the disk. Only
//                                                finish_write() needs it.
//
// If one of them fails, the driver stops and returns the error. The core is a RawNode or a Raft.
#pragma once

#include <deque>
#include <utility>
#include <variant>
#include <vector>

#include "raft/message.h"
#include "raft/raw_node.h"
#include "raft/result.h"

namespace raft {

// `Write` is the host's record of a write that is not durable yet. A driver is a value: copy it
// together with the core.
template <class Write = std::monostate>
class Driver {
 public:
  struct Pending {
    Write write;
    ReadyId id;  // the last Ready that waits for this write; id.number is 0 if none does
    std::vector<Message> waiting;  // may be sent once this write is durable
  };

  // Takes one Ready from the core into `ready`. The host then writes its state, sends its messages
  // and applies its committed entries.
  template <class Core, class Host>
  Status handle_ready(Core& core, Host& host, Ready& ready) {
    core.ready(ready);
    RAFT_TRY(host.write(ready));
    if (!ready.messages.empty()) RAFT_TRY(host.send(ready.messages));
    if (pending_.empty()) {
      if (!ready.messages_after_sync.empty()) RAFT_TRY(host.send(ready.messages_after_sync));
      core.persisted(ready.id);
    } else {
      // Even a Ready that writes nothing must wait, since its messages may acknowledge an earlier
      // write.
      Pending& last = pending_.back();
      last.id = ready.id;
      for (Message& message : ready.messages_after_sync) last.waiting.push_back(std::move(message));
    }
    if (ready.committed_entries.empty()) return ok();
    RAFT_TRY(host.apply(ready.committed_entries));
    core.applied(ready.committed_entries.back()->index);
    return ok();
  }

  // Handles Readies until the core has no more.
  template <class Core, class Host>
  Status drain(Core& core, Host& host) {
    Ready ready;
    while (core.has_ready()) RAFT_TRY(handle_ready(core, host, ready));
    return ok();
  }

  // Queues a write. It becomes durable in finish_write(), after all earlier writes.
  void start_write(Write write) { pending_.push_back({std::move(write), {}, {}}); }

  // Makes the oldest write durable, sends the messages that waited for it, and reports it to the
  // core. REQUIRES: !pending().empty().
  template <class Core, class Host>
  Status finish_write(Core& core, Host& host) {
    Pending done = std::move(pending_.front());
    pending_.pop_front();
    RAFT_TRY(host.store(done));
    RAFT_TRY(host.send(done.waiting));
    if (done.id.number > 0) core.persisted(done.id);
    return ok();
  }

  // Loses all writes that are not durable, with the messages that wait for them.
  void crash() { pending_.clear(); }
  // Returns the writes that are not durable yet, oldest first.
  const std::deque<Pending>& pending() const { return pending_; }

 private:
  std::deque<Pending> pending_;
};

}  // namespace raft
