#include "app/explaining/script/missing_value.h"

#include <algorithm>
#include <utility>

#include "app/explaining/explain/part_words.h"
#include "app/simulation/analysis/entries.h"

namespace script {
namespace {

using words::phrase;
using words::Phrase;

std::string assignment_text(const std::string& key, const std::string& value) {
  return explain::brief_value(key) + "=" + explain::brief_value(value);
}

// Returns the request's first committed entry, which is the one that takes effect. May be null.
const analysis::Life* effective_entry(const Witnessed& seen, const sim::RequestView& request) {
  for (const analysis::Life* life : seen.lives.of_request(request, UINT64_MAX)) {
    if (life->commit) return life;
  }
  return nullptr;
}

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
  if (last.index > entry.index && last.request->id < request.id)
    return {
        phrase("{1} was sent earlier but overwrote it: a line does not wait for its answer, so the "
               "two writes raced",
               writer_name(seen, *last.request))};
  if (last.index > entry.index)
    return {phrase("{1} changed the key after that write", writer_name(seen, *last.request))};
  if (last.index == entry.index) return {phrase("that write left another value")};
  return {phrase("that write is committed, but has left no value on {1}", node.id)};
}

WriteFate fate_of_write(const Witnessed& seen, const sim::RequestView& request,
                        const sim::NodeView& node) {
  if (const analysis::Life* life = effective_entry(seen, request))
    return fate_after_commit(seen, request, node, {life->entry->index, life->entry->term});
  const auto tries = seen.lives.of_request(request, UINT64_MAX);
  const sim::ClusterView& view = seen.session.view();
  for (const analysis::Life* life : tries) {
    const analysis::EntryId entry{life->entry->index, life->entry->term};
    if (analysis::committed_index(view) < entry.index &&
        !analysis::holders_of(view, entry).all.empty())
      return {phrase("that write is not committed"),
              why::Question{why::Asks::kNotCommitted, {}, entry}};
  }
  WriteFate fate{tries.empty() ? phrase("that write has reached no log")
                               : phrase("that write was never committed")};
  if (request.outcome == sim::Outcome::kPending)
    fate.question = {.asks = why::Asks::kNotAnswered, .request = request.id};
  return fate;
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

}  // namespace

Phrase writer_name(const Witnessed& seen, const sim::RequestView& request) {
  if (seen.session.command_at(request.call_event) == nullptr) return phrase("r{1}", request.id);
  return phrase("line {1}", line_of_event(seen.lines, request.call_event));
}

MissingValue::MissingValue(scenario::ValueIs expected) : expected_(std::move(expected)) {}

bool MissingValue::could_make_it(const sim::Request& request) const {
  if (!sim::is_write(request.operation) || request.key != expected_.key) return false;
  const bool deletes = request.operation == sim::Operation::kDelete;
  if (deletes || !expected_.value) return deletes && !expected_.value;
  if (request.operation == sim::Operation::kAppend)
    return expected_.value->find(request.value) != std::string::npos;
  return request.value == *expected_.value;
}

void MissingValue::look(const Witnessed& seen) {
  constexpr std::size_t kMostWritesFollowed = 4;
  const sim::Requests& requests = seen.session.view().requests;
  for (; requests_seen_ < requests.size(); ++requests_seen_) {
    if (!could_make_it(requests[requests_seen_].request)) continue;
    ++writes_;
    trails_.emplace_back(requests_seen_ + 1, expected_.node);
    if (trails_.size() > kMostWritesFollowed) trails_.pop_front();
  }
  for (WriteTrail& trail : trails_) trail.look(seen.session, seen.lives, seen.faults);
}

Reason MissingValue::explain(const Witnessed& seen, raft::NodeId node) const {
  const sim::ClusterView& view = seen.session.view();
  const std::string& key = expected_.key;
  Reason reason;
  if (trails_.empty()) {
    reason.clauses = {
        expected_.value
            ? phrase("no request so far writes {1}", assignment_text(key, *expected_.value))
            : phrase("no request so far deletes {1}", explain::brief_value(key))};
  } else if (writes_ > trails_.size()) {
    reason.clauses = {phrase("{1} requests could have made it, and these are the latest", writes_)};
  }
  // The events are those of the latest write, unless an earlier append is missing from the value.
  const WriteTrail* shown = nullptr;
  std::optional<why::Question> question;
  bool lacks_append = false;
  for (const WriteTrail& trail : trails_) {
    const sim::RequestView& request = view.requests[trail.request() - 1];
    const WriteFate fate = fate_of_write(seen, request, *view.node(node));
    const Phrase deed = write_deed_words(seen, request);
    reason.clauses.push_back(writes_ == 1 ? phrase("only {1}, and {2}", deed, fate.clause)
                                          : phrase("{1}, and {2}", deed, fate.clause));
    if (lacks_append) continue;
    lacks_append = request.request.operation == sim::Operation::kAppend &&
                   effective_entry(seen, request) == nullptr;
    shown = &trail;
    question = fate.question;
  }
  const Phrase origin = origin_words(seen, node, key);
  if (!origin.empty()) reason.clauses.push_back(origin);
  const why::Question about_value{.asks = why::Asks::kValue, .node = node, .key = key};
  if (shown == nullptr) {
    if (origin.empty()) reason.answer = ask_why(seen.session, about_value);
    return reason;
  }
  const sim::RequestView& request = view.requests[shown->request() - 1];
  reason.events_title = phrase("what happened to the write of {1}", writer_name(seen, request));
  reason.events = shown->events();
  if (seen.lives.of_request(request, UINT64_MAX).empty()) reason.answer = shown->refusal();
  if (question) reason.answer = ask_why(seen.session, *question);
  return reason;
}

Phrase origin_words(const Witnessed& seen, raft::NodeId node, const std::string& key) {
  const sim::NodeView& holder = *seen.session.view().node(node);
  const LastWrite last = last_write_of(seen, holder, key);
  if (last.request == nullptr) return {};
  const Phrase writer = writer_name(seen, *last.request);
  if (!holder.rows->contains(key)) return phrase("{1} has applied the delete of {2}", node, writer);
  return phrase("{1} has {2} from {3}", node, assignment_text(key, holder.rows->at(key).value),
                writer);
}

}  // namespace script
