// Chooses the clients that a desk shows, and says what each of them has heard. Whether an answer is
// right is for the checks to say.
#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "app/presenting/for_class/content_parts.h"
#include "app/presenting/for_desk/content.h"
#include "app/simulation/analysis/clients.h"
#include "app/simulation/analysis/request_state.h"
#include "app/simulation/checks/newer.h"
#include "app/simulation/session/history_known.h"
#include "app/simulation/teller/labels.h"
#include "kv/server.h"

namespace presenting {
namespace {

using words::Phrase;
using words::phrase;

// Returns the latest request of each chosen client, in the order of the clients.
std::vector<const sim::RequestView*> chosen_requests(const sim::ClusterView& view,
                                                     std::uint64_t preferred, std::size_t most) {
  const auto comes_first = [preferred](const sim::RequestView* a, const sim::RequestView* b) {
    if (a->id == preferred || b->id == preferred) return a->id == preferred;
    const bool a_waits = a->outcome == sim::Outcome::kPending,
               b_waits = b->outcome == sim::Outcome::kPending;
    if (a_waits != b_waits) return a_waits;
    return a_waits ? a->id < b->id : a->return_event > b->return_event;
  };
  std::vector<const sim::RequestView*> best;
  for (const std::uint64_t id : view.last_requests) {
    best.push_back(&view.requests[id - 1]);
    if (best.size() > most) best.erase(std::max_element(best.begin(), best.end(), comes_first));
  }
  return best;
}

Phrase time_left(const analysis::Wait& wait, sim::Instant now) {
  const std::uint64_t ticks = (std::max(wait.until, now).millis - now.millis + 999) / 1000;
  if (ticks <= 1)
    return wait.tries_again ? phrase("retries within a tick") : phrase("gives up within a tick");
  return wait.tries_again ? phrase("retries in {1} ticks", ticks)
                          : phrase("gives up in {1} ticks", ticks);
}

Phrase why_attempt_is_lost(const sim::RequestView& request) {
  if (request.passage == sim::Passage::kForgotten)
    return phrase("{1} crashed meanwhile", request.asked);
  return request.passage == sim::Passage::kAnswerLost ? phrase("answer lost")
                                                      : phrase("request lost");
}

void tell_wait(const sim::ClusterView& view, const sim::RequestView& request,
               const analysis::Wait& wait, const std::string& name, picture::Client& client) {
  if (request.backing_off || request.asked == raft::kNoNode) {
    client.lines = {phrase("{1} waits", name)};
    client.asks = raft::kNoNode;
  } else {
    client.lines = {phrase("{1} waits for {2}", name, request.asked)};
  }
  if (request.backing_off) {
    client.lines.push_back(phrase("{1}: {2}", request.asked,
                                  picture::refusal_words(request.turned_away, &request.request)));
  } else if (analysis::is_attempt_lost(view, request)) {
    client.hearing = picture::Hearing::kAnswerLost;
    client.lines.push_back(why_attempt_is_lost(request));
  }
  client.timer = analysis::waited_share(view, request);
  if (!analysis::has_reply_coming(view, request) && !wait.is_endless(view.position.at))
    client.lines.push_back(time_left(wait, view.position.at));
}

// Returns what the checks have against the answer. It is empty if they have nothing.
Phrase objection_to(const Stage& stage, const sim::RequestView& request) {
  if (stage.marks().history == nullptr) return {};
  for (const check::Unexplained& found : stage.marks().history->unexplained) {
    if (found.request != request.id) continue;
    const auto newer = found.newer == 0
                           ? std::nullopt
                           : check::value_told(stage.view().requests[found.newer - 1], found.key);
    // The check finds the answer that completes a contradiction. An earlier one may be at fault.
    if (!newer) return phrase("contradicts others");
    return *newer ? phrase("stale: {1} was {2}", found.key, **newer)
                  : phrase("stale: {1} was {2}", found.key, phrase("absent"));
  }
  return {};
}

picture::Client desk_client(const Stage& stage, const sim::RequestView& request) {
  const sim::ClusterView& view = stage.view();
  picture::Client client = laptop_of(view, request);
  const std::string name = words::endpoint_name({{}, request.client});
  if (const auto wait = analysis::wait_of(view, request)) {
    tell_wait(view, request, *wait, name, client);
  } else if (request.outcome == sim::Outcome::kUnknown) {
    client.lines = {phrase("{1} gave up", name), phrase("outcome unknown")};
  } else if (request.outcome == sim::Outcome::kOk) {
    const Phrase objection = objection_to(stage, request);
    client.objected = !objection.empty();
    const Phrase answer =
        picture::answer_words(request.request, request.output, request.rows.size());
    client.lines = {phrase("{1} heard “{2}”", name, answer),
                    client.objected ? objection : phrase("from {1}", request.answered)};
    // A long answer gets a line of its own.
    constexpr std::size_t kLongestAnswer = 8;
    if (if_short(answer.text(), kLongestAnswer).empty()) {
      client.lines = {phrase("{1} heard from {2}", name, request.answered), answer};
      if (client.objected) client.lines.push_back(objection);
    }
  } else {
    const kv::ErrorKind error =
        request.outcome == sim::Outcome::kDropped ? kv::ErrorKind::kDropped : request.refusal;
    client.lines = {
        phrase("{1} was refused", name),
        phrase("{1}: {2}", request.answered, picture::refusal_words(error, &request.request))};
  }
  return client;
}

}  // namespace

void add_desk_clients(const Stage& stage, const RingLook& look, std::size_t most,
                      picture::Content& content) {
  const sim::ClusterView& view = stage.view();
  if (most == 0) return;
  for (const sim::RequestView* request : chosen_requests(view, look.request, most)) {
    picture::Client& client = content.clients.emplace_back(desk_client(stage, *request));
    if (look.for_each_event) client.timer = 0;
  }
  content.further_clients = view.last_requests.size() - content.clients.size();
  // The others share one way to each node, so their words could not be told apart.
  for (picture::Message& message : content.messages) {
    const auto is_its = [&message](const picture::Client& one) { return one.id == message.client; };
    if (message.client != 0 && content.further_clients > 0 && !look.inbox &&
        message.id != look.selected.message &&
        std::none_of(content.clients.begin(), content.clients.end(), is_its))
      message.kind = picture::MessageKind::kDot;
  }
}

}  // namespace presenting
