#include "app/pictures/signs/message_words.h"

#include <string>
#include <string_view>

#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/entry_history.h"
#include "app/simulation/analysis/messages.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/characters/printable.h"
#include "kv/server.h"

namespace picture {
namespace {

using words::Phrase;
using words::phrase;

void say(MessageKind kind, Phrase said, Message& out) {
  out.kind = kind;
  out.said = std::move(said);
}

// `content` is null if it is hidden, or if a trace does not tell it.
void name_append(const raft::Message* content, Message& out) {
  if (content == nullptr) return;
  if (content->entries.empty()) {
    out.last = content->commit.value;
    if (out.last > 0) out.kind = MessageKind::kCommit;
    return;
  }
  const raft::EntryPtr& newest = content->entries.back();
  if (newest == nullptr) return;
  out.kind = MessageKind::kEntries;
  out.first = content->index.value + 1;
  out.last = content->index.value + content->entries.size();
  out.last_term = newest->term;
}

void name_reply(const sim::MessageView& message, Message& out) {
  const bool of_append = message.type == "append-reply";
  // A refusal of an older term is about no entry.
  if (of_append && message.message != nullptr) out.last = message.message->index.value;
  if (message.answer_unknown) {
    out.kind = MessageKind::kUntold;
  } else if (message.refusal) {
    out.kind = out.last > 0 ? MessageKind::kDoesNotFit : MessageKind::kNo;
  } else if (!of_append) {
    out.kind = MessageKind::kYes;
  } else if (out.last > 0) {
    out.kind = MessageKind::kHas;
  }
}

void name_snapshot(const sim::MessageView& message, Message& out) {
  const raft::Snapshot* snapshot = message.snapshot;
  if (snapshot == nullptr && message.message != nullptr) snapshot = message.message->snapshot.get();
  out.kind = MessageKind::kSnapshot;
  out.chunk = message.chunk;
  out.chunks = message.chunks;
  if (snapshot == nullptr) return;
  out.last = snapshot->index.value;
  out.last_term = snapshot->term;
}

void name_between_nodes(const sim::MessageView& message, Message& out) {
  const std::string_view type = message.type;
  const bool replies = analysis::is_reply_type(type);
  if (type == "heartbeat") {
    out.kind = MessageKind::kHeartbeat;
  } else if (type == "append") {
    name_append(message.message, out);
  } else if (type == "append-reply" || (replies && analysis::is_vote_type(type))) {
    name_reply(message, out);
  } else if (analysis::is_vote_type(type)) {
    out.kind = type == "vote" ? MessageKind::kVoteRequest : MessageKind::kPreVoteRequest;
  } else if (type == "timeout-now") {
    out.kind = MessageKind::kTakeOver;
  } else if (replies && message.refusal) {
    out.kind = MessageKind::kNo;
  } else if (!replies && type.starts_with("snapshot")) {
    name_snapshot(message, out);
  } else if (type == "read-index") {
    say(MessageKind::kAsks, phrase("read index?"), out);
  } else if (type == "read-index-reply" && message.message != nullptr) {
    say(MessageKind::kAnswers, phrase("read index {1}", message.message->index), out);
  } else if (!replies) {
    say(MessageKind::kAsks, Phrase::as_is(std::string(type)), out);
  }
}

// `request` is null if it is not known, or if a lesson hides it.
void name_client_traffic(const sim::MessageView& message, const sim::Request* request,
                         Message& out) {
  if (message.to.client != 0) {
    if (message.answer == nullptr || message.answer_unknown) {
      out.kind = MessageKind::kUntold;
    } else if (message.refusal) {
      say(MessageKind::kRefuses, refusal_words(message.answer->error, request), out);
    } else if (request == nullptr) {
      say(MessageKind::kAnswers, phrase("answer"), out);
    } else {
      const kv::Output& output = message.answer->output;
      say(MessageKind::kAnswers, answer_words(*request, output.value, output.rows.size()), out);
    }
    return;
  }
  if (request == nullptr) return say(MessageKind::kAsks, phrase("request"), out);
  // A request reads "put x=1", "cas x=1 to 2" or "read-index".
  const std::string line = sim::describe(*request);
  const std::size_t space = line.find(' ');
  say(MessageKind::kAsks, Phrase::as_is(line.substr(0, space)), out);
  if (request->operation == sim::Operation::kPut) out.said = phrase("write");
  if (request->operation == sim::Operation::kGet) out.said = phrase("read");
  if (space != std::string::npos) out.command = if_short(line.substr(space + 1));
}

Message worded(const sim::MessageView& message, const sim::Request* request, bool even_routine) {
  Message out{.id = message.id,
              .from = message.from.node,
              .to = message.to.node,
              .term = message.term,
              .client = message.from.client + message.to.client,
              .duplicate = message.duplicate};
  if (out.client != 0) {
    name_client_traffic(message, request, out);
  } else {
    name_between_nodes(message, out);
  }
  if (out.kind == MessageKind::kHeartbeat && !even_routine) out.kind = MessageKind::kDot;
  return out;
}

// A loss is named after its message, and never after what that has carried: the sender still has
// it. An answer's name does not say whether it is a yes or a no.
Phrase kind_of_loss(const sim::Fact& drop) {
  const std::string_view type = drop.message_type;
  if (type == "append") return phrase("append");
  if (type == "append-reply") return phrase("append reply");
  if (type == "vote") return phrase("vote request");
  if (type == "vote-reply") return phrase("vote reply");
  if (type == "pre-vote") return phrase("pre-vote request");
  if (type == "pre-vote-reply") return phrase("pre-vote reply");
  if (type == "heartbeat") return phrase("heartbeat");
  if (type == "heartbeat-reply") return phrase("heartbeat reply");
  if (type == "timeout-now") return phrase("“take over”");
  if (type == "request") return phrase("request");
  if (type == "reply") return phrase("answer");
  if (!type.starts_with("snapshot")) return Phrase::as_is(std::string(type));
  if (analysis::is_reply_type(type)) return phrase("snapshot reply");
  return drop.chunks > 1 ? phrase("snapshot chunk") : phrase("snapshot");
}

// True if the receiver shows already what a "commit", a "has" or some entries would bring it.
bool is_old_news(const sim::ClusterView& view, const Message& message) {
  const sim::NodeView* receiver = view.node(message.to);
  if (receiver == nullptr) return false;
  if (message.kind == MessageKind::kCommit)
    return receiver->unknown.commit || receiver->commit.value >= message.last;
  if (message.kind == MessageKind::kEntries)
    return analysis::term_at(view, *receiver, {message.last}) == message.last_term;
  const raft::Progress* known = analysis::progress_of(*receiver, message.from);
  return message.kind == MessageKind::kHas && known != nullptr && receiver->term == message.term &&
         known->match.value >= message.last;
}

}  // namespace

std::string if_short(std::string text, std::size_t most_columns) {
  if (text.size() > 3 * most_columns) return "";
  if (characters::is_plain(text)) return text.size() <= most_columns ? text : "";
  text = characters::printable(text);
  return characters::columns_of(text) <= most_columns ? text : "";
}

Message worded_message(const sim::ClusterView& view, const sim::MessageView& message,
                       bool even_routine) {
  const bool known = message.request != 0 && message.request <= view.requests.size();
  const bool changes_office = analysis::changes_office(view, message);
  even_routine = even_routine || changes_office;
  Message out =
      worded(message, known ? &view.requests[message.request - 1].request : nullptr, even_routine);
  const bool is_empty = out.kind == MessageKind::kCommit || out.kind == MessageKind::kDot;
  if (is_empty && analysis::does_not_fit(view, message)) {
    say(MessageKind::kAsks, phrase("have {1}?", message.message->index), out);
  } else if (out.kind == MessageKind::kDot && changes_office) {
    say(MessageKind::kAsks, phrase("term {1}", message.term), out);
  }
  // An empty append would give away a commit index that a lesson hides.
  const sim::NodeView* sender = view.node(out.from);
  if (out.kind == MessageKind::kCommit && sender != nullptr && sender->unknown.commit.is_covered())
    out.kind = MessageKind::kDot;
  if (!even_routine && is_old_news(view, out)) out.kind = MessageKind::kDot;
  return out;
}

Message worded_message(const sim::MessageView& message) { return worded(message, nullptr, true); }

Message worded_message(const sim::Fact& fact, bool even_routine) {
  sim::MessageView message = analysis::message_of(fact);
  // A trace's fact has no content, and need not tell the answer.
  if (fact.content == nullptr) message.term = fact.core.term;
  message.refusal =
      fact.content != nullptr ? fact.content->reject : fact.has_core && !fact.core.granted;
  message.answer_unknown = fact.content == nullptr && !fact.has_core;
  message.duplicate = fact.kind == sim::FactKind::kDuplicate;
  Message out = worded(message, nullptr, even_routine);
  if (!even_routine && out.kind == MessageKind::kCommit) out.kind = MessageKind::kDot;
  if (fact.kind == sim::FactKind::kDrop) {
    out.passage = Passage::kLost;
    out.loss = fact.id;
    out.said = kind_of_loss(fact);
    out.command.clear();
  }
  return out;
}

Phrase answer_words(const sim::Request& request, const std::optional<std::string>& output,
                    std::size_t rows) {
  switch (request.operation) {
    case sim::Operation::kGet:
    case sim::Operation::kAppend: {
      const std::string key = if_short(request.key);
      if (!output) return key.empty() ? phrase("absent") : phrase("no {1}", key);
      const std::string value = if_short(request.key + "=" + *output);
      return value.empty() ? phrase("a long value") : Phrase::as_is(value);
    }
    case sim::Operation::kCas:
    case sim::Operation::kDelete:
      return output == "true" ? phrase("done") : phrase("nothing changed");
    case sim::Operation::kScan:
      return rows == 1 ? phrase("{1} key", rows) : phrase("{1} keys", rows);
    case sim::Operation::kReadIndex:
      return phrase("commit {1}", output.value_or("?"));
    case sim::Operation::kPut:
      break;
  }
  return phrase("done");
}

Phrase refusal_words(kv::ErrorKind error, const sim::Request* request) {
  if (error == kv::ErrorKind::kNotLeader) return phrase("not the leader");
  if (error == kv::ErrorKind::kStaleCommand) {
    // A node gives the same error if the request names an old term.
    return request != nullptr && !request->term ? phrase("entry was replaced")
                                                : phrase("entry lost or old term");
  }
  if (error == kv::ErrorKind::kEpochNotMatch) return phrase("members changed");
  if (error == kv::ErrorKind::kTooLarge) return phrase("too large");
  if (error == kv::ErrorKind::kSessionExpired) return phrase("session expired");
  return error == kv::ErrorKind::kStoreNotMatch ? phrase("the wrong node")
                                                : phrase("not taken into its log");
}

}  // namespace picture
