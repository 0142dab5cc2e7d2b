// Chooses the clients that the class picture shows.
#include <algorithm>

#include "app/presenting/for_class/content_parts.h"
#include "app/presenting/live/stale_read.h"
#include "app/support/words/tr.h"

namespace presenting {
namespace {

using picture::Hearing;

Hearing hearing_of(const sim::RequestView& request) {
  if (request.outcome == sim::Outcome::kPending) return Hearing::kWaits;
  if (request.outcome == sim::Outcome::kUnknown) return Hearing::kGivesUp;
  return request.outcome == sim::Outcome::kOk ? Hearing::kDone : Hearing::kRefused;
}

picture::Client client_of(const sim::RequestView& request) {
  const sim::Request& asked = request.request;
  picture::Client client{request.id, "", hearing_of(request),
                         request.answered == raft::kNoNode ? request.asked : request.answered};
  if (asked.operation == sim::Operation::kGet && client.hearing == Hearing::kDone) {
    client.command = if_short(request.output ? asked.key + "=" + *request.output
                                             : words::tr("no {1}", asked.key));
    if (!client.command.empty()) client.hearing = Hearing::kReads;
  } else if (asked.operation == sim::Operation::kPut) {
    client.command = if_short(asked.key + "=" + asked.value);
  } else if (asked.operation == sim::Operation::kAppend && request.output) {
    client.command = if_short(asked.key + "=" + *request.output);
  } else {
    client.command = if_short(sim::describe(asked));
  }
  if (client.command.empty())
    client.command = sim::is_read(asked.operation) ? words::tr("a read") : words::tr("a write");
  return client;
}

constexpr std::size_t kMostRequestsLookedAt = 16;

// Free play shows the newest client, and an older one that still waits. Beside a stale read stands
// the write that it has missed.
void add_newest_client(const Stage& stage, picture::Content& content) {
  if (const auto stale = newest_stale_read(stage)) {
    content.clients = {client_of(*stale->write), client_of(*stale->read)};
    for (picture::Client& client : content.clients) client.spoken_of = true;
    return;
  }
  const sim::Requests& requests = stage.view().requests;
  for (std::size_t back = 1;
       back <= std::min<std::uint64_t>(requests.size(), kMostRequestsLookedAt); ++back) {
    const sim::RequestView& request = requests[requests.size() - back];
    if (request.asked == raft::kNoNode || request.client >= sim::kFirstWorkloadClient) continue;
    if (content.clients.empty()) {
      content.clients = {client_of(request)};
    } else if (request.outcome == sim::Outcome::kPending) {
      content.clients.insert(content.clients.begin(), client_of(request))->spoken_of = true;
      return;
    }
  }
}

}  // namespace

picture::Client laptop_of(const sim::RequestView& request) { return client_of(request); }

// Those that have just asked, heard an answer or lost one, and those that wait for a leader.
// Clients that only make load are left out.
void add_clients(const Stage& stage, const Subject& subject, picture::Content& content) {
  if (subject.is_free_play()) return add_newest_client(stage, content);
  constexpr std::size_t kMostClients = 2;
  const sim::Requests& requests = stage.view().requests;
  for (std::size_t back = 1;
       back <= std::min<std::uint64_t>(requests.size(), kMostRequestsLookedAt); ++back) {
    const sim::RequestView& request = requests[requests.size() - back];
    const sim::NodeView* asked = stage.view().node(request.asked);
    if (asked == nullptr || request.client >= sim::kFirstWorkloadClient) continue;
    const std::vector<raft::NodeId>& named = subject.pointed.nodes;
    const bool waits = request.outcome == sim::Outcome::kPending;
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
    const bool in_hand =
        waits && asked->role == sim::RoleName::kLeader && asked->role_since <= request.called;
    if (!news && !in_hand && !(subject.clients && (waits || content.clients.empty()))) continue;
    picture::Client& client = *content.clients.insert(content.clients.begin(), client_of(request));
    client.spoken_of = subject.clients || just_lost;
    if (lost) client.hearing = Hearing::kAnswerLost;
    if (content.clients.size() == kMostClients) return;
  }
}

}  // namespace presenting
