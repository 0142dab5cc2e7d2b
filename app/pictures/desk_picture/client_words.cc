#include "app/pictures/desk_picture/client_words.h"

#include <algorithm>

#include "app/pictures/desk_picture/ring.h"
#include "app/simulation/analysis/clients.h"
#include "app/simulation/analysis/request_state.h"
#include "app/simulation/fact_words/labels.h"
#include "app/support/words/tr.h"
#include "kv/server.h"

namespace scene {

using words::tr;

namespace {

std::string wish_words(const sim::Request& request) {
  if (request.operation == sim::Operation::kPut)
    return tr("write {1}", request.key + "=" + request.value);
  return request.operation == sim::Operation::kGet ? tr("read {1}", request.key)
                                                   : sim::describe(request);
}

std::string client_timer_words(const analysis::Wait& wait, sim::Instant now) {
  const std::uint64_t ticks = (std::max(wait.until, now).millis - now.millis + 999) / 1000;
  if (ticks <= 1) return tr(wait.tries_again ? "retries within a tick" : "gives up within a tick");
  return tr(wait.tries_again ? "retries in {1} ticks" : "gives up in {1} ticks", ticks);
}

std::string output_words(const sim::RequestView& request) {
  const std::string& key = request.request.key;
  switch (request.request.operation) {
    case sim::Operation::kGet:
    case sim::Operation::kAppend:
      return request.output ? key + "=" + *request.output : tr("{1} is absent", key);
    case sim::Operation::kCas:
    case sim::Operation::kDelete:
      return tr(request.output == "true" ? "done" : "nothing changed");
    case sim::Operation::kScan:
      return tr(request.rows.size() == 1 ? "{1} key" : "{1} keys", request.rows.size());
    case sim::Operation::kReadIndex:
      return tr("commit {1}", request.output.value_or("?"));
    case sim::Operation::kPut:
      break;
  }
  return tr("done");
}

std::string client_refusal_words(const sim::RequestView& request) {
  if (request.outcome == sim::Outcome::kDropped) return tr("not taken into its log");
  if (request.refusal == kv::ErrorKind::kNotLeader) return tr("not the leader");
  if (request.refusal == kv::ErrorKind::kStaleCommand) return tr("the term is over");
  return tr(request.refusal == kv::ErrorKind::kEpochNotMatch ? "members changed"
                                                             : "the wrong node");
}

}  // namespace

ShownClients shown_clients(const sim::ClusterView& view, std::uint64_t told_request,
                           std::size_t most) {
  const auto comes_first = [&](const sim::RequestView* a, const sim::RequestView* b) {
    if (a->id == told_request || b->id == told_request) return a->id == told_request;
    const bool a_waits = a->outcome == sim::Outcome::kPending,
               b_waits = b->outcome == sim::Outcome::kPending;
    if (a_waits != b_waits) return a_waits;
    return a_waits ? a->id < b->id : a->return_event > b->return_event;
  };
  std::vector<const sim::RequestView*> best;
  for (const std::uint64_t id : view.last_requests) {
    const sim::RequestView* request = &view.requests[id - 1];
    best.push_back(request);
    if (best.size() > most) best.erase(std::max_element(best.begin(), best.end(), comes_first));
  }
  return {best, view.last_requests.size() - best.size()};
}

ClientWords client_words(const sim::ClusterView& view, const sim::RequestView& request) {
  ClientWords out{words::endpoint_name({{}, request.client}), wish_words(request.request), "", ""};
  if (const auto wait = analysis::wait_of(view, request)) {
    const std::string asked = words::node_label(request.asked);
    const bool lost = analysis::is_attempt_lost(view, request);
    out.first = tr(lost ? "asked {1}, no answer" : "asked {1}", asked);
    if (request.backing_off)
      out.first = tr(
          request.turned_away == kv::ErrorKind::kNotLeader ? "{1} said: not leader" : "{1} refused",
          asked);
    out.second = analysis::has_reply_coming(view, request)
                     ? tr("a reply is on its way")
                     : client_timer_words(*wait, view.position.at);
  } else if (request.outcome == sim::Outcome::kUnknown) {
    out.first = tr("gave up");
    out.second = tr("outcome unknown");
  } else if (request.outcome == sim::Outcome::kOk) {
    out.first = tr("{1} answered:", words::node_label(request.answered));
    out.second = output_words(request);
  } else {
    out.first = tr("{1} refused:", words::node_label(request.answered));
    out.second = client_refusal_words(request);
  }
  return out;
}

}  // namespace scene
