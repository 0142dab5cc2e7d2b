#include "app/explaining/script/missing_value.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <vector>

#include "app/explaining/explain/part_words.h"
#include "app/explaining/script/chain_entries.h"
#include "app/explaining/script/chain_requests.h"
#include "app/simulation/analysis/entries.h"

namespace script {
namespace {

using words::phrase;
using words::Phrase;

struct LastWrite {
  const sim::RequestView* request = nullptr;
  raft::Index index{};
};

// Returns the write that has made the node's row, or else the last delete that it has applied.
LastWrite last_write_of(const Witnessed& seen, const sim::NodeView& node, const std::string& key) {
  const sim::ClusterView& view = seen.session.view();
  const auto row = node.rows->find(key);
  LastWrite last;
  for (const sim::RequestView& request : view.requests) {
    const analysis::Life* life =
        request.request.key == key ? effective_entry(seen, request) : nullptr;
    if (life == nullptr) continue;
    // A store that has forgotten the client applies a repeat, too.
    if (const analysis::Life* repeat = repeated_entry(seen, request);
        repeat != nullptr && row != node.rows->end() && row->second.index == repeat->entry->index)
      life = repeat;
    const raft::Index index = life->entry->index;
    if (index > node.applied || analysis::term_at(view, node, index) != life->entry->term) continue;
    const bool deletes =
        request.request.operation == sim::Operation::kDelete && request.output != "false";
    if (row != node.rows->end() ? row->second.index == index : deletes && index > last.index)
      last = {&request, index};
  }
  return last;
}

struct WriteFate {
  Phrase clause{};
  std::optional<why::Question> question{};  // its answer says more
  bool is_overwritten = false;
};

WriteFate fate_after_commit(const Witnessed& seen, const sim::RequestView& request,
                            const sim::NodeView& node, analysis::EntryId entry) {
  const std::string& key = request.request.key;
  if (request.request.operation == sim::Operation::kCas && request.output == "false") {
    const std::optional<std::string>& old = request.request.expect;
    return {phrase("that cas changed nothing, because {1} was not {2}", explain::brief_value(key),
                   old ? Phrase::as_is(explain::brief_value(*old)) : phrase("absent"))};
  }
  if (node.applied < entry.index ||
      analysis::term_at(seen.session.view(), node, entry.index) != entry.term) {
    return {phrase("that write is committed, but is not applied on {1}", node.id),
            why::Question{why::Asks::kNotApplied, node.id, entry}};
  }
  const LastWrite last = last_write_of(seen, node, key);
  if (last.request != nullptr && last.request->id == request.id) {
    if (last.index > entry.index) return {phrase("that write took effect twice")};
    return {repeated_entry(seen, request) != nullptr ? phrase("that write took effect only once")
                                                     : phrase("that write left another value")};
  }
  if (last.index > entry.index && last.request->id < request.id)
    return {
        phrase("{1} was sent earlier but overwrote it: a line does not wait for its answer, so the "
               "two writes raced",
               writer_name(seen, *last.request)),
        {},
        true};
  if (last.index > entry.index)
    return {
        phrase("{1} changed the key after that write", writer_name(seen, *last.request)), {}, true};
  return {phrase("that write is committed, but has left no value on {1}", node.id)};
}

WriteFate fate_of_write(const Witnessed& seen, const sim::RequestView& request,
                        const sim::NodeView& node) {
  if (const analysis::Life* life = effective_entry(seen, request))
    return fate_after_commit(seen, request, node, {life->entry->index, life->entry->term});
  const auto tries = seen.lives.of_request(request, UINT64_MAX);
  if (const auto entry = open_entry(seen, request))
    return {phrase("that write is not committed"),
            why::Question{why::Asks::kNotCommitted, {}, *entry}};
  WriteFate fate{tries.empty() ? phrase("that write has reached no log")
                               : phrase("that write was never committed")};
  if (request.outcome == sim::Outcome::kPending || tries.empty())
    fate.question = {.asks = why::Asks::kNotAnswered, .request = request.id};
  return fate;
}

bool could_make(const sim::Request& request, const scenario::ValueIs& expected) {
  if (!sim::is_write(request.operation) || request.key != expected.key) return false;
  const bool deletes = request.operation == sim::Operation::kDelete;
  if (deletes || !expected.value) return deletes && !expected.value;
  if (request.operation == sim::Operation::kAppend)
    return expected.value->find(request.value) != std::string::npos;
  return request.value == *expected.value;
}

// Says which request has written the node's value. Returns it, or null if none of this run has.
const sim::RequestView* name_origin(Chain& chain, const sim::NodeView& node,
                                    const std::string& key) {
  const sim::RequestView* write = last_write_of(chain.seen, node, key).request;
  if (write == nullptr) return nullptr;
  const Phrase writer = writer_name(chain.seen, *write);
  chain.say(node.rows->contains(key)
                ? phrase("{1} has {2} from {3}", node.id,
                         assignment_text(key, node.rows->at(key).value), writer)
                : phrase("{1} has applied the delete of {2}", node.id, writer));
  return write;
}

// Tells how the write has come into the node's store, and why it has stayed there.
void tell_origin(Chain& chain, const sim::NodeView& node, const sim::RequestView& write) {
  tell_write(chain, write, node.id);
  const analysis::Life& life = *effective_entry(chain.seen, write);
  const analysis::EntryId entry{life.entry->index, life.entry->term};
  if (node.first > entry.index) tell_compaction(chain, node);
  const sim::Fact* restart = chain.past.latest(node.id, sim::FactKind::kRestart);
  if (restart == nullptr || restart->applied >= entry.index) {
    tell_restart_with_store(chain, node.id, chain.past.append_of(entry, node.id));
  } else if (restart->last >= entry.index) {
    tell_restart(chain, node.id, chain.past.append_of(entry, node.id));
  }
  const sim::Fact* win = chain.past.latest(analysis::wins_election);
  if (win == nullptr || win->term <= life.commit_term || win->event < *life.commit ||
      !chain.keeps_rules())
    return;
  chain.say(phrase("{1} won term {2}, and had entry {3}", win->node, win->term, why::print(entry)),
            {win});
  chain.recall(phrase(
      "a committed entry is on a majority, so every later leader has it, and passes it on (§5.4)"));
}

// Somebody who repeats a line may take that for a retry.
void tell_twin_appends(Chain& chain, const std::vector<const sim::RequestView*>& writes) {
  if (writes.size() < 2) return;
  const sim::RequestView &first = *writes[writes.size() - 2], &second = *writes.back();
  if (first.request.operation != sim::Operation::kAppend ||
      second.request.operation != sim::Operation::kAppend ||
      first.request.value != second.request.value ||
      effective_entry(chain.seen, first) == nullptr ||
      effective_entry(chain.seen, second) == nullptr)
    return;
  chain.say(phrase("{1} and {2} are two requests, and both are committed",
                   writer_name(chain.seen, first), writer_name(chain.seen, second)));
  chain.recall(
      phrase("a store skips only a client's own retry, which has the same number; each line is a "
             "new request (§8)"));
}

void explain_origin(const Witnessed& seen, const sim::NodeView& node, const std::string& key,
                    Reason& reason) {
  Chain chain(seen, reason);
  if (const sim::RequestView* write = name_origin(chain, node, key))
    return tell_origin(chain, node, *write);
  reason.answer = ask_why(seen.session, {.asks = why::Asks::kValue, .node = node.id, .key = key});
}

}  // namespace

Reason explain_missing_value(const Witnessed& seen, const scenario::ValueIs& expected) {
  constexpr std::size_t kMostWritesTold = 4;
  const sim::ClusterView& view = seen.session.view();
  const sim::NodeView& node = *view.node(expected.node);
  std::vector<const sim::RequestView*> writes;
  for (const sim::RequestView& request : view.requests) {
    if (could_make(request.request, expected)) writes.push_back(&request);
  }
  Reason reason;
  if (writes.empty()) {
    if (expected.value)
      reason.clauses = {
          phrase("no request so far writes {1}", assignment_text(expected.key, *expected.value))};
    explain_origin(seen, node, expected.key, reason);
    return reason;
  }
  if (writes.size() > kMostWritesTold)
    reason.clauses = {
        phrase("{1} requests could have made it, and these are the latest", writes.size())};
  // The chain is that of the latest write, unless an earlier append is missing from the value.
  const sim::RequestView* shown = nullptr;
  WriteFate its_fate;
  bool lacks_append = false;
  for (std::size_t i = writes.size() - std::min(writes.size(), kMostWritesTold); i < writes.size();
       ++i) {
    const WriteFate fate = fate_of_write(seen, *writes[i], node);
    const Phrase deed = write_deed_words(seen, *writes[i]);
    reason.clauses.push_back(writes.size() == 1 ? phrase("only {1}, and {2}", deed, fate.clause)
                                                : phrase("{1}, and {2}", deed, fate.clause));
    if (lacks_append) continue;
    lacks_append = writes[i]->request.operation == sim::Operation::kAppend &&
                   effective_entry(seen, *writes[i]) == nullptr;
    shown = writes[i];
    its_fate = fate;
  }
  Chain chain(seen, reason);
  tell_twin_appends(chain, writes);
  if (its_fate.is_overwritten) {
    tell_origin(chain, node, *name_origin(chain, node, expected.key));
    return reason;
  }
  reason.events_title = phrase("what happened to the write of {1}", writer_name(seen, *shown));
  tell_write(chain, *shown, node.id);
  if (last_write_of(seen, node, expected.key).request != shown)
    name_origin(chain, node, expected.key);
  if (!its_fate.question) return reason;
  if (its_fate.question->asks == why::Asks::kNotApplied) tell_late_commit(chain, node);
  reason.answer = ask_why(seen.session, *its_fate.question);
  return reason;
}

Reason explain_actual_value(const Witnessed& seen, raft::NodeId node, const std::string& key) {
  Reason reason;
  explain_origin(seen, *seen.session.view().node(node), key, reason);
  return reason;
}

}  // namespace script
