// The question about what a client gets.

#include "app/teaching/story/questions/asker.h"
#include "app/teaching/story/telling/wording.h"

namespace story {
namespace {

using words::phrase;

Choice success_choice(const sim::RequestView& request, bool stuck) {
  if (sim::is_read(request.request.operation)) {
    return {phrase("The stored value"),
            stuck ? phrase("Its own store may be out of date, so a leader first asks a majority.")
                  : phrase("The leader can reach a majority, which confirms that it still leads.")};
  }
  return {phrase("“Done”"),
          stuck ? phrase("An entry in the leader's log is not enough: a majority must store it.")
                : phrase("A majority is enough, so the leader need not wait for all nodes.")};
}

}  // namespace

void ask_about_a_client(Asker& asker) {
  const Passage& passage = asker.passage();
  const std::vector<const Decided*> sent = passage.all(decisions::command_of<sim::Request>);
  const sim::RequestView* request = sent.empty() ? nullptr : passage.request_of(*sent.front());
  if (request == nullptr || is_failed_cas(*request) ||
      !breaches_in(passage.played, {{}, passage.span.to}).empty() ||
      request->request.operation == sim::Operation::kReadIndex ||
      request->request.read > sim::ReadMode::kIndex)
    return;
  const bool done = request->outcome == sim::Outcome::kOk;
  // Any request is without an answer for a while.
  if (!done && passage.span.to.at - request->called < sim::ticks(2)) return;
  const sim::NodeView* leader = passage.before.view.node(done ? request->answered : request->asked);
  if (leader == nullptr || leader->role != sim::RoleName::kLeader ||
      leader->state != sim::NodeState::kUp || !leader->mistakes.empty() ||
      leader->options.read_mode != raft::ReadMode::kSafe)
    return;
  // The picture must show the reason, from the question to the answer.
  const analysis::Tally reach = analysis::reach_of(passage.before.view, *leader);
  const sim::NodeView& later = *passage.after.view.node(leader->id);
  if (reach.is_majority() != done ||
      analysis::reach_of(passage.after.view, later).is_majority() != done ||
      later.role != sim::RoleName::kLeader || (!done && request->outcome != sim::Outcome::kPending))
    return;
  const std::string result = "result r" + std::to_string(request->id) + " = ";
  std::vector<Choice> choices = {
      success_choice(*request, !done),
      {phrase("A refusal"),
       done ? phrase("A leader does not refuse a request just because some nodes are away.")
            : phrase("The leader does not know that no majority will answer, so it takes the "
                     "request."),
       "not " + result + "ok and not " + result + "pending"},
      {phrase("No answer yet"),
       done ? phrase("A leader does not wait for all nodes, but only for a majority.")
            : phrase("The leader needs a majority before it answers, and it cannot reach one."),
       result + "pending"}};
  if (!done && !leader->config.outgoing.empty())
    choices.back().reason = phrase("A commit needs a majority of both lists.");
  if (done && !leader->config.outgoing.empty()) {
    choices.front().reason =
        phrase("The leader reaches a majority of the old voters, and also of the new ones.");
    choices.back().reason = phrase("A commit needs a majority of both lists.");
  }
  choices.front().holds = result + "ok";
  int worth = done ? 5 : 8;
  if (done && !reach.is_joint() && reach.voters.have == reach.voters.of) {
    if (passage.earlier(decisions::ends_request)) return;
    choices[1].reason = phrase("It is the leader's job to take the requests of clients.");
    worth = 0;
  }
  const std::string name = request_name(*request);
  asker.add(
      Topic::kClient, worth,
      sim::is_read(request->request.operation)
          ? phrase("“{1}” reaches {2} as a safe read. What does the client get?", name, leader->id)
          : phrase("“{1}” reaches {2}. What does the client get?", name, leader->id),
      std::move(choices), sent.front());
}

}  // namespace story
