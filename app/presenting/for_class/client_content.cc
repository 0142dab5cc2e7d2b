// Chooses the clients that the class picture shows.
#include <algorithm>
#include <functional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "app/presenting/for_class/content_parts.h"
#include "app/presenting/live/stale_read.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/analysis/request_state.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/tr.h"

namespace presenting {
namespace {

using picture::Hearing;

Hearing hearing_of(const sim::RequestView& request) {
  if (request.outcome == sim::Outcome::kPending) return Hearing::kWaits;
  if (request.outcome == sim::Outcome::kUnknown) return Hearing::kGivesUp;
  if (request.outcome != sim::Outcome::kOk) return Hearing::kRefused;
  const bool misses =
      request.request.operation == sim::Operation::kCas && request.output == "false";
  return misses ? Hearing::kNoMatch : Hearing::kDone;
}

bool is_cut_from(const sim::ClusterView& view, std::uint64_t client, raft::NodeId node) {
  const sim::LinkView *there = analysis::link_of(view, {{}, client}, {node}),
                      *back = analysis::link_of(view, {node}, {{}, client});
  return (there != nullptr && there->cut) || (back != nullptr && back->cut);
}

bool makes_load(const sim::RequestView& request) {
  return request.client >= sim::kFirstWorkloadClient;
}

bool has_done_coming(const sim::ClusterView& view, const sim::RequestView& request) {
  return request.request.operation == sim::Operation::kPut &&
         std::any_of(view.messages.begin(), view.messages.end(), [&](const sim::MessageView& one) {
           return one.request == request.id && one.answer != nullptr && !one.refusal &&
                  !one.answer_unknown && !one.unwritten;
         });
}

// Returns the latest request of each client that waits or has a message in the picture, and the
// user's newest one in any case. The user's come first, the newest before the others.
std::vector<const sim::RequestView*> live_requests(const sim::ClusterView& view,
                                                   const picture::Content& content) {
  std::vector<const sim::RequestView*> all;
  for (const std::uint64_t id : view.last_requests) {
    if (view.requests[id - 1].asked != raft::kNoNode) all.push_back(&view.requests[id - 1]);
  }
  std::sort(all.begin(), all.end(), [](const auto* one, const auto* other) {
    if (makes_load(*one) || makes_load(*other)) return one->client < other->client;
    return one->id > other->id;
  });
  const sim::RequestView* newest = all.empty() || makes_load(*all.front()) ? nullptr : all.front();
  std::erase_if(all, [&](const sim::RequestView* request) {
    const auto is_its = [request](const picture::Message& one) {
      return one.client == request->client;
    };
    return request != newest && request->outcome != sim::Outcome::kPending &&
           std::none_of(content.messages.begin(), content.messages.end(), is_its);
  });
  return all;
}

// Beside a stale read stands the write that it has missed.
void add_live_clients(const Stage& stage, picture::Content& content) {
  constexpr std::size_t kMostOfUser = 3, kMostWithLoad = 2;
  const sim::ClusterView& view = stage.view();
  if (const auto stale = newest_stale_read(stage)) {
    content.clients = {laptop_of(view, *stale->write), laptop_of(view, *stale->read)};
    for (picture::Client& client : content.clients) client.spoken_of = true;
    return;
  }
  for (const sim::RequestView* request : live_requests(view, content)) {
    if (content.clients.size() >= (makes_load(*request) ? kMostWithLoad : kMostOfUser)) {
      ++content.further_clients;
      continue;
    }
    picture::Client client = laptop_of(view, *request);
    if (request->outcome == sim::Outcome::kPending)
      client.timer = analysis::waited_share(view, *request);
    content.clients.insert(content.clients.begin(), std::move(client));
  }
}

// Those that have just asked, heard an answer or lost one, and those that wait for a leader.
// Clients that only make load are left out.
void add_scripted_clients(const Stage& stage, const Subject& subject, picture::Content& content) {
  constexpr std::size_t kMostClients = 2, kMostRequestsLookedAt = 16;
  const sim::Requests& requests = stage.view().requests;
  bool newer_waits = false;  // an old "done" would then look like that request's answer
  // Under load, a request that waits is soon no longer among the latest.
  std::set<std::uint64_t, std::greater<>> ids(stage.view().open_requests.begin(),
                                              stage.view().open_requests.end());
  for (std::size_t back = 0; back < std::min<std::uint64_t>(requests.size(), kMostRequestsLookedAt);
       ++back)
    ids.insert(requests.size() - back);
  for (const std::uint64_t id : ids) {
    const sim::RequestView& request = requests[id - 1];
    const sim::NodeView* asked = stage.view().node(request.asked);
    if (asked == nullptr || makes_load(request)) continue;
    const std::vector<raft::NodeId>& named = subject.pointed.nodes;
    const bool waits = request.outcome == sim::Outcome::kPending;
    newer_waits = newer_waits || waits;
    const bool lost = waits && request.passage == sim::Passage::kAnswerLost;
    const bool just_lost = lost && last_fact(stage, [&](const sim::Fact& fact) {
                                     return fact.kind == sim::FactKind::kDrop &&
                                            fact.to.client == request.client &&
                                            fact.event > subject.news_after;
                                   }) != nullptr;
    if (!just_lost && subject.only_named_clients &&
        std::count(named.begin(), named.end(), asked->id) == 0)
      continue;
    // A client that has given up has no event for an answer.
    const bool heard = !waits && request.outcome != sim::Outcome::kUnknown;
    const bool news =
        just_lost || (heard ? request.return_event : request.call_event) > subject.news_after;
    const bool is_at_leader =
        asked->role == sim::RoleName::kLeader && asked->role_since <= request.called;
    const bool in_hand = waits && (is_at_leader || subject.as_stop);
    const bool stands_in = content.clients.empty() && !newer_waits;
    if (!news && !in_hand && !(subject.clients && (waits || stands_in))) continue;
    picture::Client& client =
        *content.clients.insert(content.clients.begin(), laptop_of(stage.view(), request));
    client.spoken_of = subject.clients || just_lost || client.cut;
    client.done_comes = subject.coming_answers && waits && has_done_coming(stage.view(), request);
    if (content.clients.size() == kMostClients) return;
  }
}

// A client's cut link is drawn, even if no request is using it. The laptop then shows its name.
void add_cut_client(const sim::ClusterView& view, picture::Content& content) {
  constexpr std::size_t kMostShown = 3;
  const auto shows_cut = [](const picture::Client& client) { return client.cut; };
  if (content.clients.size() >= kMostShown ||
      std::any_of(content.clients.begin(), content.clients.end(), shows_cut))
    return;
  for (const sim::LinkView& link : view.links) {
    const std::uint64_t id = link.from.client + link.to.client;
    const raft::NodeId node = link.from.client == 0 ? link.from.node : link.to.node;
    if (!link.cut || id == 0 || content.node(node) == nullptr) continue;
    content.clients.insert(content.clients.begin(), {.command = words::endpoint_name({{}, id}),
                                                     .asks = node,
                                                     .spoken_of = true,
                                                     .id = id,
                                                     .cut = true});
    return;
  }
}

}  // namespace

picture::Client laptop_of(const sim::ClusterView& view, const sim::RequestView& request) {
  const sim::Request& asked = request.request;
  picture::Client client{request.id, "", hearing_of(request),
                         request.answered == raft::kNoNode ? request.asked : request.answered};
  if (asked.operation == sim::Operation::kGet && client.hearing == Hearing::kDone) {
    client.command = if_short(request.output ? asked.key + "=" + *request.output
                                             : words::tr("no {1}", asked.key));
    if (!client.command.empty()) client.hearing = Hearing::kReads;
  } else if (asked.operation == sim::Operation::kPut) {
    client.command = if_short(asked.key + "=" + asked.value);
  } else if (asked.operation == sim::Operation::kCas) {
    client.command = if_short(asked.key + "=" + asked.value + "?");
  } else if (asked.operation == sim::Operation::kAppend && request.output) {
    client.command = if_short(asked.key + "=" + *request.output);
  } else {
    client.command = if_short(sim::describe(asked));
  }
  if (client.command.empty())
    client.command = sim::is_read(asked.operation) ? words::tr("a read") : words::tr("a write");
  client.id = request.client;
  client.cut = is_cut_from(view, client.id, client.asks);
  if (client.hearing == Hearing::kWaits && request.passage == sim::Passage::kAnswerLost &&
      analysis::is_attempt_lost(view, request))
    client.hearing = Hearing::kAnswerLost;
  return client;
}

void add_clients(const Stage& stage, const Subject& subject, picture::Content& content) {
  if (subject.is_free_play()) {
    add_live_clients(stage, content);
  } else {
    add_scripted_clients(stage, subject, content);
  }
  add_cut_client(stage.view(), content);
}

}  // namespace presenting
