#include "app/checking/experiment/replay.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <variant>
#include <vector>

#include "app/simulation/cluster/message_pattern.h"
#include "app/simulation/cluster/named_message.h"
#include "app/simulation/cluster/watchers.h"
#include "app/simulation/scenario/print.h"

namespace experiment {
namespace {

// How much earlier or later than before a message may be in flight.
constexpr sim::Duration kMessageLeeway = sim::ticks(2);

// A recording of an own core has the answers to its original script, so that needs no program.
std::shared_ptr<const session::Recording> course_of(const Script& script) {
  if (!script.original || script.config.program == nullptr) return nullptr;
  auto course = std::make_shared<session::Recording>();
  for (const Step& step : script.steps)
    course->main.commands.emplace_back(step.given, scenario::print(step.command));
  course->main.reached = {script.end.at, script.end.events};
  return course;
}

}  // namespace

Result<std::unique_ptr<Replay>> Replay::start(Script script, Outcome& outcome,
                                              const ReplayOptions& options) {
  RAFT_TRY_ASSIGN(session::Session booted,
                  session::Session::start(script.config, *script.disk_images));
  booted.keep_to(course_of(script));
  std::unique_ptr<Replay> replay(
      new Replay(std::move(script), outcome, options, std::move(booted)));
  outcome.begin(*replay);
  replay->session_.set_listener(replay.get());
  replay->seen_ = outcome.look(*replay);
  return replay;
}

Replay::Replay(Script script, Outcome& outcome, const ReplayOptions& options,
               session::Session booted)
    : script_(std::move(script)),
      outcome_(outcome),
      options_(options),
      session_(std::move(booted)) {
  session_.set_checkpoint_budget(0);
  if (!outcome.reads_decisions()) session_.keep_no_facts();
  for (Step& step : script_.steps)
    picks_messages_ = picks_messages_ || sim::message_named_by(step.command) != nullptr;
}

void Replay::on_fact(const sim::Fact& fact) {
  if (picks_messages_ &&
      (fact.kind == sim::FactKind::kReceive || fact.kind == sim::FactKind::kDrop))
    arrivals_[{fact.message_type, fact.from, fact.to}] = fact.at;
  if (fact.kind == sim::FactKind::kRole) follow_favourites(fact);
  outcome_.on_fact(fact);
}

void Replay::follow_favourites(const sim::Fact& role) {
  Favourites& turns = options_.favourites;
  if (turns.empty() || role.role == raft::Role::kFollower) return;
  const bool won = role.role == raft::Role::kLeader;
  if (!turns.front().until_won) {
    std::erase(turns.front().nodes, role.node);
    if (!won && !turns.front().nodes.empty()) return;
    turns.erase(turns.begin());
    favourite_is_new_ = true;
  }
  if (!won || turns.empty()) return;
  turns.erase(turns.begin());
  favourite_is_new_ = true;
}

Seen Replay::advance() {
  if (seen_ == Seen::kNotYet) seen_ = next_move();
  return seen_;
}

bool Replay::go_on(const std::function<bool()>& more) {
  for (std::uint64_t moves = 1; advance() == Seen::kNotYet; ++moves) {
    if (moves % 32 == 0 && more && !more()) return false;
  }
  return true;
}

bool Replay::finish() {
  while (seen_ == Seen::kNotYet) advance();
  return seen_ == Seen::kYes;
}

Seen Replay::next_move() {
  if (next_ == script_.steps.size()) {
    if (has_event_before(script_.end)) return run_event();
    session_.run_until(script_.end.at);
    return outcome_.holds_at_end(*this) ? Seen::kYes : Seen::kNo;
  }
  Step& step = script_.steps[next_];
  follow_client(step);
  if (has_event_before(step.when))
    return would_miss_message(step) && give(step) ? outcome_.look(*this) : run_event();
  session_.run_until(step.when.at);
  if (give(step)) return outcome_.look(*this);
  if (options_.skips_impossible) {
    ++next_;
    return Seen::kNotYet;
  }
  // The message, or the write that `sync` finishes, may still come.
  const bool waits = step.earliest || sim::is_one_of<sim::Sync>(step.command);
  return waits && has_event_before({step.when.at + kMessageLeeway}) ? run_event() : Seen::kNo;
}

When Replay::now() const {
  const sim::Instant at = session_.position().at;
  return at == last_event_.at ? last_event_ : When{at};
}

bool Replay::has_event_before(const When& when) const {
  const std::optional<sim::Instant> next = session_.next_instant();
  if (!next || *next != when.at) return next && *next < when.at;
  if (script_.original) return session_.position().events < when.events;
  return (last_event_.at == when.at ? last_event_.events : 0) < when.events;
}

Seen Replay::run_event() {
  reseed_if_due(session_.cluster().next_instant());
  if (!session_.step_event()) return Seen::kNo;
  last_event_ = now();
  ++last_event_.events;
  return outcome_.look(*this);
}

void Replay::reseed_if_due(sim::Instant at) {
  if (other_seed_ && std::exchange(favourite_is_new_, false)) {
    const Favourites& turns = options_.favourites;
    other_seed_->favour(turns.empty() ? std::vector<sim::NodeId>{} : turns.front().nodes);
  }
  if (other_seed_) return other_seed_->redraw_timeouts();
  if (!options_.seed || at < options_.reseed_at) return;
  // A session allows only changes that it records. This one is never saved, and never seeks.
  other_seed_.emplace(const_cast<sim::Cluster&>(session_.cluster()), *options_.seed);
}

// Lets a command about a client's message name the client that has sent the request this time.
void Replay::follow_client(Step& step) const {
  if (!step.request) return;
  sim::MessageSelector& selector = *sim::message_named_by(step.command);
  for (const auto& [id, place] : requests_) {
    if (done_[place].given.events != *step.request) continue;
    (selector.from.client != 0 ? selector.from : selector.to).client =
        session_.cluster().request(id)->client;
  }
  step.request.reset();
}

// True if the next event takes away the message that the step is about.
bool Replay::would_miss_message(Step& step) {
  const sim::Cluster& cluster = session_.cluster();
  if (!step.earliest || cluster.next_instant() < *step.earliest) return false;
  const sim::Due due = cluster.due();
  if (due.phase != sim::Phase::kDelivery) return false;
  const sim::MessageView* message =
      selected_message(session_.view(), *sim::message_named_by(step.command));
  // A paused node leaves the message waiting.
  const sim::NodeView* receiver = message ? session_.view().node(message->to.node) : nullptr;
  return message != nullptr && message->id == due.subject &&
         (receiver == nullptr || receiver->state != sim::NodeState::kPaused);
}

// Replaces a message's number, or a `*`, by the message's kind and link.
void Replay::name_message(Step& step) {
  sim::MessageSelector* selector = sim::message_named_by(step.command);
  if (selector == nullptr) return;
  const sim::ClusterView& view = session_.view();
  const sim::MessageView* message = selected_message(view, *selector);
  if (message == nullptr ||
      std::count(std::begin(sim::kMessageTypes), std::end(sim::kMessageTypes), message->type) == 0)
    return;
  *selector = {0, std::string(message->type), message->from, message->to};
  while (selected_message(view, *selector) != message) ++selector->nth;

  const std::uint64_t at = view.position.at.millis;
  step.earliest = sim::Instant{at - std::min(at, kMessageLeeway.millis)};
  const auto other = arrivals_.find({message->type, message->from, message->to});
  if (other != arrivals_.end())
    step.earliest = std::max(*step.earliest, other->second + sim::Duration{1});
  for (const auto& [id, place] : requests_) {
    const std::uint64_t client = session_.cluster().request(id)->client;
    if (client == message->from.client || client == message->to.client)
      step.request = done_[place].given.events;
  }
}

// Gives the next command now. Returns false if it is impossible.
bool Replay::give(Step step) {
  step.when = now();
  reseed_if_due(step.when.at);
  name_message(step);
  if (!session_.act(step.command)) return false;
  if (sim::is_one_of<sim::Request>(step.command))
    requests_[session_.cluster().request_count()] = done_.size();
  done_.push_back(std::move(step));
  ++next_;
  return true;
}

Script Replay::played() const { return {script_.config, script_.disk_images, done_, now()}; }

const Step* Replay::step_of(std::uint64_t request) const {
  const auto found = requests_.find(request);
  return found == requests_.end() ? nullptr : &done_[found->second];
}

}  // namespace experiment
