#include "app/teaching/lesson/task_done.h"

#include <algorithm>
#include <variant>

#include "app/simulation/cluster/named_message.h"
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

}  // namespace

bool is_task_done(const Walkthrough& walk, session::Session& session) {
  if (walk.waits() != Waits::kGoal) return false;
  const Goal& goal = *walk.shown_step().goal();
  const std::optional<sim::Command> deed = deed_of(goal);
  if (!deed) return session.holds(goal.predicate);
  const std::vector<sim::Command> given = given_since(walk.here(), session);
  if (std::any_of(given.begin(), given.end(), [&](const sim::Command& one) {
        return counts_as(one, *deed) || treats_such_a_message(one, *deed, session);
      }))
    return true;
  // There are many ways to cut the same links, and the mouse has its own.
  return sets_links(*deed) && std::any_of(given.begin(), given.end(), sets_links) &&
         has_links_of(*deed, session);
}

}  // namespace lesson
