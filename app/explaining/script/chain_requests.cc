#include "app/explaining/script/chain_requests.h"

#include <algorithm>
#include <variant>

#include "app/explaining/explain/part_words.h"
#include "app/explaining/script/chain_entries.h"
#include "app/explaining/why/moment.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/teller/requests.h"
#include "kv/server.h"

namespace script {
namespace {

using sim::Fact;
using sim::FactKind;
using words::phrase;
using words::Phrase;

analysis::EntryId name_of_life(const analysis::Life& life) {
  return {life.entry->index, life.entry->term};
}

const Fact* ending_of(const Chain& chain, const sim::RequestView& request) {
  return chain.past.latest([&](const Fact& fact) {
    return fact.kind == FactKind::kRequest && fact.message == request.id &&
           std::holds_alternative<sim::Ending>(fact.detail);
  });
}

// True if a node drops the copy of a request that it has had before.
bool is_needless_copy(const Fact& fact) {
  const auto* loss = std::get_if<sim::Loss>(&fact.detail);
  return loss != nullptr && (*loss == sim::Loss::kCopyOfEnded || *loss == sim::Loss::kCopyOfOpen);
}

// Tells which of the client's messages was lost first, and how the client has tried again.
void tell_silence(Chain& chain, const sim::RequestView& request) {
  const Fact* ending = ending_of(chain, request);
  const Fact* retry = chain.past.first([&](const Fact& fact) {
    const auto* again = std::get_if<sim::TriesAgain>(&fact.detail);
    return again != nullptr && again->request == request.id;
  });
  const Fact* end = retry != nullptr ? retry : ending;
  const Fact* drop = chain.past.first([&](const Fact& fact) {
    return fact.kind == FactKind::kDrop && !is_needless_copy(fact) &&
           (fact.from.client == request.client || fact.to.client == request.client) &&
           fact.event >= request.call_event && (end == nullptr || fact.id < end->id);
  });
  // A loss that has cost no timeout was made up for.
  if (drop != nullptr && (request.timeouts > 0 || request.outcome == sim::Outcome::kPending)) {
    chain.say(drop->to.client != 0
                  ? phrase("{1}'s answer to c{2} was lost", drop->from.node, request.client)
                  : phrase("c{1}'s request to {2} was lost", request.client, drop->to.node),
              {drop});
  }
  if (retry != nullptr)
    chain.say(phrase("c{1} got no answer in time, and sent r{2} again", request.client, request.id),
              {retry});
  const Fact* redirect = chain.past.first([&](const Fact& fact) {
    return std::holds_alternative<sim::IgnoresRedirect>(fact.detail) &&
           fact.to.client == request.client && fact.event >= request.call_event &&
           (ending == nullptr || fact.id < ending->id);
  });
  // While the client waits to ask the next node, `why` says this.
  if (redirect != nullptr && !(request.outcome == sim::Outcome::kPending && request.backing_off))
    chain.say(words::ignored_redirect_words(*redirect), {redirect});
}

void recall_sessions(Chain& chain) {
  chain.recall(phrase(
      "a client numbers its requests, and each number takes effect only once, however often it "
      "arrives (§8)"));
}

void tell_dropped_copy(Chain& chain, const sim::RequestView& write) {
  const Fact* ending = ending_of(chain, write);
  const Fact* drop = chain.past.first([&](const Fact& fact) {
    return is_needless_copy(fact) && fact.from.client == write.client &&
           fact.event >= write.call_event && (ending == nullptr || fact.id < ending->id);
  });
  if (drop == nullptr) return;
  chain.quote(drop);
  recall_sessions(chain);
}

// A store that forgets sessions, or has a mistake, applies a repeat like a new write.
void tell_repeat(Chain& chain, const sim::RequestView& write, const analysis::Life& first,
                 const analysis::Life& repeat, raft::NodeId id) {
  const sim::NodeView* node = chain.view.node(id != raft::kNoNode ? id : write.answered);
  if (node == nullptr || node->applied < repeat.entry->index) return;
  const auto row = node->rows->find(write.request.key);
  const raft::Index written = row != node->rows->end() ? row->second.index : raft::Index{};
  const std::string name = why::print(name_of_life(repeat));
  const Fact* append = chain.past.append_of(name_of_life(repeat));
  if (written == repeat.entry->index) {
    chain.say(
        phrase("the repeat became entry {1}, and {2} applied it a second time", name, node->id),
        {append});
    return chain.recall(phrase(
        "a store recognises a repeat only while it remembers the client's session (thesis §6.3)"));
  }
  const std::uint64_t limit = node->options.session_limit;
  const bool remembers = (limit == 0 || chain.view.last_requests.size() <= limit) &&
                         chain.seen.faults.against_rules().empty();
  // A cas or a delete that runs again may leave its row as it was.
  const bool row_proves_it =
      written == first.entry->index && (write.request.operation == sim::Operation::kPut ||
                                        write.request.operation == sim::Operation::kAppend);
  if (!row_proves_it && !remembers) return chain.add(append);
  chain.say(phrase("the repeat became entry {1}, and {2} skipped it, because c{3}'s session showed "
                   "that it was already applied",
                   name, node->id, write.client),
            {append});
  recall_sessions(chain);
}

// The output of a cas, an append or a delete depends on the write before it.
void tell_earlier_write(Chain& chain, const sim::RequestView& write, raft::Index index) {
  const sim::RequestView* earlier = nullptr;
  const analysis::Life* latest = nullptr;
  for (const sim::RequestView& other : chain.view.requests) {
    const bool has_failed =
        other.request.operation != sim::Operation::kAppend && other.output == "false";
    if (other.request.key != write.request.key || has_failed) continue;
    const analysis::Life* life = effective_entry(chain.seen, other);
    if (life == nullptr || life->entry->index >= index ||
        (latest != nullptr && life->entry->index < latest->entry->index))
      continue;
    latest = life;
    earlier = &chain.view.requests[other.id - 1];
  }
  if (earlier == nullptr) {
    return chain.say(
        phrase("no request has changed the key before {1}", writer_name(chain.seen, write)));
  }
  chain.say(phrase("{1}, and comes before {2} in the log", write_deed_words(chain.seen, *earlier),
                   writer_name(chain.seen, write)),
            {chain.past.append_of(name_of_life(*latest))});
}

// Names a write of the same key that was open at the same time as the request.
void tell_overlap(Chain& chain, const sim::RequestView& request) {
  if (!request.has_output) return;
  for (const sim::RequestView& other : chain.view.requests) {
    if (other.id == request.id || other.request.key != request.request.key ||
        !sim::is_write(other.request.operation) || other.outcome != sim::Outcome::kOk ||
        other.return_event < request.call_event || other.call_event > request.return_event)
      continue;
    chain.say(phrase("{1} and {2} were open at the same time", writer_name(chain.seen, other),
                     writer_name(chain.seen, request)));
    return chain.recall(phrase(
        "a line does not wait for its answer, and requests that overlap may take effect in either "
        "order"));
  }
}

void recall_refusal(Chain& chain, const sim::RequestView& request) {
  if (request.refusal == kv::ErrorKind::kNotLeader)
    chain.recall(phrase(
        "only a leader serves a request; with “via”, the client asks that node once, and does not "
        "look for the leader (§8)"));
}

void recall_read_mode(Chain& chain, const sim::RequestView& read) {
  const sim::NodeView* node = chain.view.node(read.asked);
  const bool by_option = read.request.read == sim::ReadMode::kDefault && node != nullptr &&
                         node->options.read_mode == raft::ReadMode::kLease;
  if (read.request.read == sim::ReadMode::kLocal) {
    chain.recall(phrase(
        "with read=local, any node answers from its own store, which may be out of date (§8)"));
  } else if (read.request.read == sim::ReadMode::kLog ||
             (node != nullptr && node->config.voters.size() == 1)) {
    chain.recall(phrase("a read returns only what is committed (§8)"));
  } else if (read.request.read == sim::ReadMode::kLease || by_option) {
    chain.recall(phrase(
        "a leader answers a read without asking a majority only while its lease lasts (thesis "
        "§6.4.1)"));
  } else {
    chain.recall(phrase(
        "a leader answers a read only after a majority has confirmed that it still leads, and only "
        "with what is committed (§8)"));
  }
}

}  // namespace

void tell_write(Chain& chain, const sim::RequestView& write, raft::NodeId node) {
  const auto tries = chain.seen.lives.of_request(write, UINT64_MAX);
  const analysis::Life* effective = effective_entry(chain.seen, write);
  if (effective != nullptr && effective != tries.front())
    chain.recall(
        phrase("without “via”, a client sends its request again until a leader answers it (§8)"));
  if (!tries.empty()) tell_entry(chain, name_of_life(*tries.front()), node);
  // While an entry waits for its commit, the client's further tries decide nothing.
  if (tries.empty() || effective != nullptr) tell_silence(chain, write);
  chain.add(ending_of(chain, write));
  recall_refusal(chain, write);
  if (effective == nullptr) return;
  if (effective != tries.front()) tell_entry(chain, name_of_life(*effective), node);
  tell_dropped_copy(chain, write);
  if (const analysis::Life* repeat = repeated_entry(chain.seen, write))
    tell_repeat(chain, write, *effective, *repeat, node);
  if (write.refusal == kv::ErrorKind::kSessionExpired) {
    chain.say(phrase("c{1}'s session had expired when it retried r{2}, so the retry did not run",
                     write.client, write.id));
    chain.recall(phrase(
        "a store recognises a repeat only while it remembers the client's session (thesis §6.3)"));
  } else if (write.outcome == sim::Outcome::kUnknown ||
             (write.outcome == sim::Outcome::kPending && write.timeouts > 0)) {
    chain.say(phrase("c{1} has got no answer to r{2}, although the write is committed",
                     write.client, write.id));
    chain.recall(
        phrase("a timeout cancels nothing: a write without an answer may still take effect (§8)"));
  }
  if (write.request.operation != sim::Operation::kCas || write.output != "false") return;
  tell_earlier_write(chain, write, effective->entry->index);
  chain.recall(phrase(
      "a cas writes only if the key has the given old value when its entry is applied; otherwise "
      "it changes nothing, and answers false"));
}

void tell_answer(Chain& chain, const sim::RequestView& request) {
  if (sim::is_write(request.request.operation)) {
    tell_write(chain, request, {});
    const analysis::Life* effective = effective_entry(chain.seen, request);
    if (effective != nullptr && request.has_output)
      tell_earlier_write(chain, request, effective->entry->index);
    if (request.has_output && request.request.operation == sim::Operation::kDelete)
      chain.recall(phrase("a delete answers true only if the key existed"));
    if (request.has_output && request.request.operation == sim::Operation::kAppend)
      chain.recall(phrase("an append answers with the whole new value"));
    return tell_overlap(chain, request);
  }
  tell_silence(chain, request);
  chain.add(ending_of(chain, request));
  recall_refusal(chain, request);
  if (sim::is_read(request.request.operation) && request.outcome != sim::Outcome::kRefused)
    recall_read_mode(chain, request);
  tell_overlap(chain, request);
}

bool tell_missed_write(Chain& chain, const sim::RequestView& read) {
  const sim::NodeView* node = chain.view.node(read.answered);
  for (std::size_t i = chain.view.requests.size(); node != nullptr && i-- > 0;) {
    const sim::RequestView& write = chain.view.requests[i];
    if (write.request.key != read.request.key || write.outcome != sim::Outcome::kOk ||
        write.return_event > read.call_event)
      continue;
    const analysis::Life* life = effective_entry(chain.seen, write);
    if (life == nullptr) continue;
    const Fact* append = chain.past.append_of(name_of_life(*life));
    if (append == nullptr || chain.past.append_of(name_of_life(*life), node->id) != nullptr ||
        chain.seen.faults.between(append->node, node->id, append->event, *life->commit) == nullptr)
      return false;
    tell_missed_entry(chain, name_of_life(*life), node->id, *life->commit);
    return true;
  }
  return false;
}

const sim::RequestView* request_of(const Witnessed& seen, const analysis::Life& life) {
  const sim::Requests& requests = seen.session.view().requests;
  for (std::size_t i = requests.size(); life.client != 0 && i-- > 0;) {
    if (requests[i].client == life.client && requests[i].sequence == life.sequence)
      return &requests[i];
  }
  return nullptr;
}

const analysis::Life* effective_entry(const Witnessed& seen, const sim::RequestView& request) {
  for (const analysis::Life* life : seen.lives.of_request(request, UINT64_MAX)) {
    if (life->commit) return life;
  }
  return nullptr;
}

const analysis::Life* repeated_entry(const Witnessed& seen, const sim::RequestView& request) {
  const analysis::Life* repeat = nullptr;
  for (const analysis::Life* life : seen.lives.of_request(request, UINT64_MAX)) {
    if (life->commit) repeat = life;
  }
  return repeat != effective_entry(seen, request) ? repeat : nullptr;
}

std::optional<analysis::EntryId> open_entry(const Witnessed& seen,
                                            const sim::RequestView& request) {
  const sim::ClusterView& view = seen.session.view();
  std::optional<analysis::EntryId> open;
  for (const analysis::Life* life : seen.lives.of_request(request, UINT64_MAX)) {
    const analysis::EntryId entry = name_of_life(*life);
    // The first entry of the newest leader has the best chance.
    if (analysis::committed_index(view) < entry.index && (!open || open->term < entry.term) &&
        !analysis::holders_of(view, entry).all.empty())
      open = entry;
  }
  return open;
}

std::string assignment_text(const std::string& key, const std::string& value) {
  return explain::brief_value(key) + "=" + explain::brief_value(value);
}

Phrase write_deed_words(const Witnessed& seen, const sim::RequestView& request) {
  const sim::Request& write = request.request;
  const Phrase writer = writer_name(seen, request);
  if (write.operation == sim::Operation::kDelete)
    return phrase("{1} deletes the key {2}", writer, explain::brief_value(write.key));
  if (write.operation == sim::Operation::kAppend)
    return phrase("{1} appends {2} to the key {3}", writer, explain::brief_value(write.value),
                  explain::brief_value(write.key));
  return phrase("{1} writes {2}", writer, assignment_text(write.key, write.value));
}

}  // namespace script
