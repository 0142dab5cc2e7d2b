#include "app/teaching/lesson/attempt.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "app/simulation/cluster/named_message.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/deed.h"

namespace lesson {
namespace {

// Returns the commands that the learner has given, also after going back before the task's start.
std::vector<sim::Command> given_since(const Moment& start, const session::Session& session) {
  std::uint64_t first = start.at.events;
  for (std::size_t i = 0; i < session.branches(); ++i) {
    if (i != session.active_branch() && session.branch(i).name == start.branch)
      first = std::min(first, session.shared_with(i).events);
  }
  std::vector<sim::Command> given;
  for (const session::RecordedCommand& recorded : session.commands()) {
    if (recorded.at.events < first) continue;
    if (recorded.parsed()) given.push_back(*recorded.parsed());
  }
  return given;
}

bool sets_links(const sim::Command& command) {
  return sim::is_one_of<sim::Partition, sim::LinksOnly, sim::Heal, sim::Cut, sim::Mend, sim::Hold,
                        sim::Release>(command);
}

// Replaces a message's id with its type and its ends, if the run still knows them.
sim::MessageSelector by_type_and_ends(const sim::MessageSelector& one, session::Session& session) {
  if (one.id == 0) return one;
  for (const sim::MessageView& flying : session.view().messages) {
    if (flying.id == one.id) return {0, std::string(flying.type), flying.from, flying.to};
  }
  for (const sim::Fact& fact : session.facts()) {
    if (fact.message == one.id && !fact.message_type.empty())
      return {0, std::string(fact.message_type), fact.from, fact.to};
  }
  return one;
}

// The mouse names a message by its id, and a lesson may name it by its type and its ends.
bool treats_such_a_message(const sim::Command& given, const sim::Command& deed,
                           session::Session& session) {
  if (given.index() != deed.index() || sim::message_named_by(deed) == nullptr) return false;
  const sim::MessageSelector own = by_type_and_ends(*sim::message_named_by(given), session);
  const sim::MessageSelector wanted = by_type_and_ends(*sim::message_named_by(deed), session);
  const auto fits = [](const sim::Endpoint& end, const sim::Endpoint& pattern) {
    return end == pattern || (pattern == sim::Endpoint{} && end.client == 0);
  };
  return own.id == wanted.id && own.type == wanted.type && fits(own.from, wanted.from) &&
         fits(own.to, wanted.to);
}

bool sets_link_of_client(const sim::Command& command) {
  const auto has_client = [](const auto* link) {
    return link != nullptr && (link->from.client != 0 || link->to.client != 0);
  };
  return has_client(std::get_if<sim::Cut>(&command)) ||
         has_client(std::get_if<sim::Mend>(&command)) ||
         has_client(std::get_if<sim::Hold>(&command)) ||
         has_client(std::get_if<sim::Release>(&command));
}

// True if the command would leave all links as they are.
bool has_links_of(const sim::Command& command, session::Session& session) {
  // A view has only the links between nodes, so it cannot prove that for a client's.
  const std::vector<sim::Command> all = given_since({}, session);
  const bool restores = sim::is_one_of<sim::Heal, sim::Mend, sim::Release>(command);
  if (sets_link_of_client(command) ||
      (restores && std::any_of(all.begin(), all.end(), sets_link_of_client)))
    return false;
  sim::Cluster copy = session.cluster().clone();
  if (!copy.execute(command)) return false;
  const std::vector<sim::LinkView> wanted = copy.view().links, &now = session.view().links;
  return std::equal(now.begin(), now.end(), wanted.begin(), wanted.end(),
                    [](const sim::LinkView& one, const sim::LinkView& other) {
                      return one.cut == other.cut && one.held == other.held;
                    });
}

bool is_same_deed(const sim::Command& given, const sim::Command& wanted,
                  session::Session& session) {
  return counts_as(given, wanted) || treats_such_a_message(given, wanted, session);
}

}  // namespace

Moment moment_of(const session::Session& session) {
  return {session.branch(session.active_branch()).name, session.position()};
}

Status go_to_moment(session::Session& session, const Moment& moment) {
  if (moment_of(session) == moment) return ok();
  for (std::size_t i = 0; i < session.branches(); ++i) {
    if (session.branch(i).name != moment.branch) continue;
    const session::Target target = session::AtPosition{moment.at};
    return i == session.active_branch() ? session.seek(target) : session.open_branch(i, target);
  }
  return Error{Code::kNotFound, words::tr("The branch “{1}” is no longer there", moment.branch)};
}

Status leave_later_commands(session::Session& session) {
  const auto& commands = session.branch(session.active_branch()).commands;
  if (commands.empty() || commands.back().at.events < session.position().events) return ok();
  RAFT_TRY(session.fork());
  return ok();
}

Attempt::Attempt(const Step& step, const session::Session& session)
    : goal_(*step.goal()),
      task_(std::make_shared<const Task>(plan_task(step, session.cluster()))),
      script_end_(moment_of(session)),
      cluster_at_script_end_(std::make_shared<const sim::Cluster>(session.cluster().clone())),
      followed_(script_end_) {}

bool Attempt::is_on_script(const session::Session& session) const {
  return session.position() == script_end_.at && given_since(script_end_, session).empty();
}

bool Attempt::has_begun_next_move(session::Session& session) const {
  const Move& next = task_->moves[played_];
  if (reached_ || !next.command || scenario::known_command(next.statements.front()) == nullptr ||
      session.position() != sim::Position{script_end_.at.at, script_end_.at.events + 1})
    return false;
  const std::vector<sim::Command> given = given_since(script_end_, session);
  return given.size() == 1 && given.front() == *next.command;
}

void Attempt::count_played(const session::Session& session) {
  made_ = ++played_;
  followed_ = script_end_ = moment_of(session);
  cluster_at_script_end_ = std::make_shared<const sim::Cluster>(session.cluster().clone());
  way_back_.clear();
  has_own_commands_ = is_out_of_reach_ = false;
}

bool Attempt::is_done(session::Session& session) const {
  const std::optional<sim::Command> deed = deed_of(goal_);
  if (!deed && !session.holds(goal_.predicate)) return false;
  const std::vector<sim::Command> given = given_since(script_end_, session);
  // A look back to a time at which the goal held does not reach it.
  if (!deed) return !given.empty() || session::is_before(script_end_.at, session.position());
  const auto does_it = [&](const sim::Command& one) { return is_same_deed(one, *deed, session); };
  if (std::any_of(given.begin(), given.end(), does_it)) return true;
  // There are many ways to cut the same links, and the mouse has its own.
  return sets_links(*deed) && std::any_of(given.begin(), given.end(), sets_links) &&
         has_links_of(*deed, session);
}

void Attempt::see(session::Session& session) {
  if (reached_ || !is_done(session)) return;
  reached_ = true;
  is_out_of_reach_ = false;
  has_own_commands_ = !given_since(script_end_, session).empty();
}

void Attempt::go_along(session::Session& session, const Rehearsal& rehearsal) {
  const sim::Position end = rehearsal.cluster().position();
  while (session.position().events < end.events && session.step_event()) {
  }
  session.run_until(end.at);
  see(session);
}

// Time runs up to the goal if the command has brought the goal nearer, and else until all is quiet.
void Attempt::let_consequence_arrive(session::Session& session) {
  constexpr sim::Duration kChance = sim::ticks(2);  // any command shifts later events a little
  see(session);
  if (!reached_) {
    Rehearsal with(session.cluster(), &goal_), without(*cluster_at_script_end_, &goal_);
    with.wait_for_goal();
    if (with.has_reached_goal()) without.wait_for_goal();
    const bool is_sooner = !without.has_reached_goal() ||
                           with.cluster().position().at + kChance < without.cluster().position().at;
    if (with.has_reached_goal() && is_sooner) go_along(session, with);
  }
  Rehearsal rest(session.cluster(), nullptr);
  rest.settle();
  // The next move may have to come before the messages arrive.
  std::size_t made = count_made(session), made_later = made;
  if (reached_ || can_reach_goal(rest.cluster(), made_later) ||
      !can_reach_goal(session.cluster(), made))
    go_along(session, rest);
}

std::size_t Attempt::count_made(session::Session& session) const {
  std::size_t made = played_;
  for (const sim::Command& command : given_since(script_end_, session)) {
    const std::optional<sim::Command>& wanted = task_->moves[made].command;
    if (wanted && is_same_deed(command, *wanted, session)) ++made;
  }
  return made;
}

bool Attempt::can_reach_goal(const sim::Cluster& from, std::size_t& made) const {
  Rehearsal rest(from, &goal_);
  for (std::size_t i = made; i < task_->model; ++i) {
    for (const scenario::Statement& statement : task_->moves[i].statements) {
      // The student may have done it out of turn, as with a node that is down already.
      if (!rest.play(statement) && i == made) ++made;
      if (made > i) break;
    }
  }
  for (const scenario::Statement& statement : task_->afterwards) rest.play(statement);
  rest.wait_for_goal();
  return rest.has_reached_goal();
}

void Attempt::look_ahead(session::Session& session) {
  has_own_commands_ = !given_since(script_end_, session).empty();
  made_ = played_;
  is_out_of_reach_ = false;
  if (reached_ || is_on_script(session)) return way_back_.clear();
  made_ = count_made(session);
  is_out_of_reach_ = !can_reach_goal(session.cluster(), made_);
}

void Attempt::take_stock(session::Session& session) {
  if (!is_out_of_reach_) way_back_.push_back(followed_);
  followed_ = moment_of(session);
  look_ahead(session);
}

void Attempt::follow(session::Session& session) {
  if (moment_of(session) == followed_) return;
  const session::RecordedCommand* newest = session.command_at(session.position().events);
  const bool has_just_acted = newest != nullptr && !session.in_past() &&
                              newest->at.at == session.position().at && !is_on_script(session);
  if (has_just_acted) let_consequence_arrive(session);
  see(session);
  take_stock(session);
}

Status Attempt::make(session::Session& session, std::size_t move) {
  RAFT_TRY(leave_later_commands(session));
  const bool is_last = move + 1 == task_->model || move == task_->model;
  std::vector<scenario::Statement> statements = task_->moves[move].statements;
  if (is_last)
    statements.insert(statements.end(), task_->afterwards.begin(), task_->afterwards.end());
  for (const scenario::Statement& statement : statements) {
    if (reached_) break;
    if (const sim::Command* command = scenario::known_command(statement)) {
      RAFT_TRY(session.act(*command));
      see(session);
    } else {
      Rehearsal wait(session.cluster(), &goal_);
      wait.play(statement);
      go_along(session, wait);
    }
  }
  if (is_last && !reached_) {
    Rehearsal wait(session.cluster(), &goal_);
    wait.wait_for_goal();
    if (wait.has_reached_goal()) go_along(session, wait);
  }
  // Between two moves of the model answer, only the author's time may pass.
  if (reached_ || move > task_->model) let_consequence_arrive(session);
  take_stock(session);
  return ok();
}

Status Attempt::step_back(session::Session& session) {
  followed_ = way_back_.back();
  way_back_.pop_back();
  RAFT_TRY(go_to_moment(session, followed_));
  look_ahead(session);
  return ok();
}

}  // namespace lesson
