// The account of one line of a trace.
#include <algorithm>
#include <filesystem>

#include "app/addons/own_raft/explaining/trace_answers.h"
#include "app/explaining/step/parts.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/decisions/record.h"
#include "app/support/words/tr.h"

namespace step {
namespace {

using check::TraceRecord;
using words::phrase;

sim::Position position_of(const explain::TraceRun& trace, std::size_t line) {
  return {trace.line(line).at, line};
}

std::optional<Link> answered_link(const explain::TraceRun& trace, std::size_t reply) {
  const std::size_t arrival = trace.links(reply).request;
  if (arrival == 0) return std::nullopt;
  const std::size_t send = trace.links(arrival).send;
  const TraceRecord& request = trace.line(arrival);
  const auto previous =
      send != 0 && trace.line(send).index ? trace.line(send).index : request.index;
  return Link{position_of(trace, send != 0 ? send : arrival),
              request_words(request.type, request.message.value_or(0), previous)};
}

// Completes the input from the message's lines. Returns whether it is a refusal, if they say so.
std::optional<bool> add_from_lines(const explain::TraceRun& trace, std::size_t arrival,
                                   Input& input) {
  const TraceRecord& received = trace.line(arrival);
  const std::size_t send = trace.links(arrival).send;
  if (send == 0) {
    input.written = as_fields(check::written_fields(received));
    return received.reject;
  }
  const TraceRecord& sent = trace.line(send);
  input.written = as_fields(check::written_fields(sent));
  input.sent =
      sent_link(sent.from.value_or(sim::Endpoint{sent.node, 0}), position_of(trace, send), send);
  input.answers = answered_link(trace, send);
  if (sent.reject || !received.reject) return sent.reject;
  std::erase_if(input.written, [](const Field& field) { return field.name == "reject"; });
  input.written.push_back({"reject", Value::flag(*received.reject)});
  return received.reject;
}

// Returns the line's own message, or those that its input has led to.
std::vector<Outgoing> outgoing_at(const explain::TraceRun& trace, std::size_t line) {
  constexpr std::size_t kMostLines = 5000;
  const bool is_input = trace.line(line).known == sim::FactKind::kReceive;
  const std::size_t last = std::min(trace.lines(), is_input ? line + kMostLines : line);
  std::vector<Outgoing> all;
  for (std::size_t send = line; send <= last; ++send) {
    const explain::LineLinks& links = trace.links(send);
    const TraceRecord& sent = trace.line(send);
    if ((send != line && links.input != line) || sent.known != sim::FactKind::kSend) continue;
    const std::uint64_t id = sent.message.value_or(0);
    Outgoing& out = all.emplace_back(
        Outgoing{id, outgoing_title(sent.type, id, sent.to.value_or(sim::Endpoint{})),
                 as_fields(check::written_fields(sent))});
    if (links.end == 0) continue;
    out.end = end_link(position_of(trace, links.end),
                       trace.line(links.end).known == sim::FactKind::kDrop);
  }
  return all;
}

}  // namespace

Result<Account> latest_line(explain::TraceRun& trace) {
  const std::size_t line = trace.position();
  if (line == 0 || trace.facts().empty())
    return Error{Code::kNotFound, words::tr("nothing has happened yet; go to a later moment")};
  const sim::Fact fact = trace.facts().back();
  const sim::Instant now = trace.now();
  const words::Narration told = trace.words(fact);
  const std::string file = std::filesystem::path(trace.name()).filename().string();
  Account account{
      {fact.at, line},
      {Input::Kind::kLine, phrase("line {1} of the file {2}", trace.line(line).line, file)},
      told.what,
      told.reason,
      {},
      {told},
      std::nullopt};

  trace.seek(line - 1);
  const sim::NodeView* const was = trace.view().node(fact.node);
  const NodeValues before = was == nullptr ? NodeValues{} : values_of(*was);
  if (fact.kind == sim::FactKind::kReceive) {
    const sim::MessageView* const flying = message_in(trace.view(), fact.message);
    // The view lacks a message whose lines the trace has not paired.
    const sim::MessageView message = flying != nullptr ? *flying : analysis::message_of(fact);
    const words::Phrase of_line = account.input.title;
    account.input = message_input(message, raft::Dialect::kEtcd);
    if (message.id == 0) {
      account.input.kind = Input::Kind::kLine;
      account.input.title = of_line;
    }
    const std::optional<bool> refusal = add_from_lines(trace, line, account.input);
    if (words::Phrase what = arrival_words(account.input, refusal); !what.empty())
      account.what = std::move(what);
    account.reference = reference_for(trace.view(), message);
  }
  trace.seek(line);
  if (now > trace.now()) trace.run_until(now);  // the time may be between two lines

  if (const sim::NodeView* const node = trace.view().node(fact.node)) {
    NodeAccount& part =
        account.nodes.emplace_back(state_of(*node, changes_between(before, values_of(*node))));
    part.log.tells_snapshot = node->snapshot_index.value > 0;
    part.outgoing = outgoing_at(trace, line);
  }
  account.snapshot_rows = snapshot_rows(trace.decisions(), trace.view(), line);
  return account;
}

}  // namespace step
