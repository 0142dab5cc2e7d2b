#include "app/explaining/why/ranking.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>
#include <tuple>

#include "app/explaining/why/chain.h"
#include "app/simulation/decisions/follow.h"

namespace why {
namespace {

using decisions::Rank;

// By Rank. One step of distance costs one point.
constexpr std::array<int, 7> kPoints = {0, 0, 3, 5, 6, 6, 8};
constexpr int kInTheWay = 10;  // in place of those, for what blocks or has undone a missing value
constexpr int kLeastPoints = -1;
constexpr int kForSource =
    5;  // the least for the rule that the value in question usually comes from
constexpr int kForSameRule = 3;  // a link loses these for each chosen link of the same rule
constexpr int kForCalmTime =
    4;  // and these if it is of the first election, or before the first fault

struct Candidate {
  Chosen link;
  int points = 0;
  int distance = 0;
  std::vector<const Decision*> members{};
};

bool is_of_first_election(const Decision& decision) {
  if (decision.command) return decision.id.event == 1 && decision.rank() == Rank::kStep;
  return decision.write_of(ValueKind::kRole) != nullptr
             ? decision.seen.term.value <= 1 && decision.seen.role != raft::Role::kLeader &&
                   decision.seen.last.value == 0
             : decision.write_of(ValueKind::kTerm) != nullptr && decision.seen.term.value == 0;
}

// A loss says little beside the fault behind it.
int points_of(const Found& found, std::uint64_t first_fault) {
  const Decision& decision = *found.decision;
  const Rank rank = decision.is_usual() && !found.is_in_the_way
                        ? std::min(decision.rank(), Rank::kStep)
                        : decision.rank();
  const bool is_source =
      found.distance <= 1 && decision.effect().usual_source_of.has_any(found.kind);
  const bool is_calm = (decision.id.event < first_fault || is_of_first_election(decision)) &&
                       rank <= Rank::kTurn && found.distance > 2;
  const bool blocks = found.is_in_the_way && rank >= Rank::kSetback;
  const int points =
      blocks ? kInTheWay
             : std::max(kPoints.at(static_cast<std::size_t>(rank)), is_source ? kForSource : 0);
  return points - found.distance - (is_calm ? kForCalmTime : 0) - (is_loss(decision) ? 1 : 0);
}

// A command and its first effect are one link, and so are a node's decisions in one event.
bool shares_link(const Candidate& link, const Decision& decision) {
  const Decision& last = *link.members.back();
  if (last.id.event != decision.id.event || decision.id.event == 0 || is_loss(last)) return false;
  if (last.command) return decision.after == last.id.number;
  // A node that resumes handles several messages in one event.
  return last.who == decision.who &&
         (last.letter.id == decision.letter.id || !link.members.front()->command);
}

std::vector<Candidate> candidates_of(const std::vector<Found>& all) {
  std::uint64_t first_fault = 0;
  for (auto one = all.rbegin(); one != all.rend(); ++one) {
    if (one->decision->rank() == Rank::kFault) first_fault = one->decision->id.event;
  }
  std::vector<Candidate> links;
  std::map<const Decision*, int> points;
  std::set<const Decision*> starts;
  for (const Found& found : all) {
    const Decision* decision = found.decision;
    // That a node starts with an empty disk explains nothing.
    if (decision->id.event == 0 && !decision->command && decision->seen.term.value == 0 &&
        found.effect != nullptr)
      continue;
    if (found.effect == nullptr) starts.insert(decision);
    points[decision] = points_of(found, first_fault);
    if (links.empty() || !shares_link(links.back(), *decision))
      links.push_back({{}, points[decision], found.distance});
    Candidate& link = links.back();
    link.members.push_back(decision);
    link.points = std::max(link.points, points[decision]);
    link.distance = std::min(link.distance, found.distance);
  }
  for (Candidate& link : links) {
    std::vector<const Decision*> told = link.members;
    if (told.front()->command) link.link.command = told.front();
    if (told.front()->command && told.size() > 1) told.erase(told.begin());
    std::stable_sort(told.begin(), told.end(), [&](const Decision* a, const Decision* b) {
      return std::pair(points[a], !a->is_usual()) > std::pair(points[b], !b->is_usual());
    });
    // A second decision must add something: what has led to the first, or the value in question.
    const Decision* main = told.front();
    std::erase_if(told, [&](const Decision* one) {
      const bool adds =
          one->id < main->id
              ? one->rank() >= Rank::kStep && (!one->is_usual() || one->writes.empty())
              : !one->is_usual() && (one->rank() > Rank::kStep || starts.contains(one));
      return one != main && !adds;
    });
    told.resize(std::min<std::size_t>(told.size(), 2));
    link.link.main = told.front();
    if (told.size() > 1) link.link.before = told.back();
  }
  return links;
}

// Joins the links in which other nodes decide the same.
void merge_equals(std::vector<Candidate>& links) {
  for (std::size_t i = 0; i < links.size(); ++i) {
    for (std::size_t j = links.size(); j-- > i + 1;) {
      Chosen &first = links[i].link, &other = links[j].link;
      if (first.main->who == other.main->who || first.command != nullptr ||
          other.command != nullptr ||
          first.main->letter.head.term != other.main->letter.head.term ||
          !decisions::is_equal(*first.main, *other.main))
        continue;
      if (std::count(first.others.begin(), first.others.end(), other.main->who) == 0)
        first.others.push_back(other.main->who);
      std::sort(first.others.begin(), first.others.end());
      first.before = nullptr;
      links[i].points = std::max(links[i].points, links[j].points);
      links[i].distance = std::min(links[i].distance, links[j].distance);
      links[i].members.insert(links[i].members.end(), links[j].members.begin(),
                              links[j].members.end());
      links.erase(links.begin() + static_cast<std::ptrdiff_t>(j));
    }
  }
}

using Effects = std::map<const Decision*, std::vector<const Decision*>>;

// Returns over how many steps a decision of `link` is a cause of `effect`, or nullopt if none is.
std::optional<int> steps_to(const Candidate& link, const Candidate& effect,
                            const Effects& effects) {
  std::vector<std::pair<const Decision*, int>> reached;
  std::set<const Decision*> known(link.members.begin(), link.members.end());
  for (const Decision* member : link.members) reached.emplace_back(member, 0);
  for (std::size_t i = 0; i < reached.size(); ++i) {
    const auto [decision, steps] = reached[i];
    if (std::count(effect.members.begin(), effect.members.end(), decision) > 0) return steps;
    const auto further = effects.find(decision);
    if (further == effects.end()) continue;
    for (const Decision* next : further->second) {
      if (known.insert(next).second) reached.emplace_back(next, steps + 1);
    }
  }
  return std::nullopt;
}

bool leads_to(const Candidate& link, const Candidate& effect, const Effects& effects) {
  return steps_to(link, effect, effects).has_value();
}

template <class Fits>
const Candidate* best_of(const std::vector<Candidate>& links, const Fits& fits) {
  const Candidate* best = nullptr;
  for (const Candidate& link : links) {
    if (fits(link) && (best == nullptr || link.points >= best->points)) best = &link;
  }
  return best;
}

// Returns the command that has ended the fault of this link before `end`, or null.
const Decision* repair_of(const Chosen& link, const Past& past, decisions::Id end) {
  if (link.main->rank() != Rank::kFault || link.main->writes.empty()) return nullptr;
  const Value broken = link.main->writes.front().value;
  return past.reader().first(decisions::after_event(link.main->id.event), end,
                             {.written = broken.kind}, [&](const Decision& one) {
                               const auto mends = [&](const decisions::Write& write) {
                                 return sets(write, broken);
                               };
                               return one.rank() == Rank::kTurn &&
                                      std::any_of(one.writes.begin(), one.writes.end(), mends);
                             });
}

// Of several faults, the root is the one that has led to the deciding rule most directly. Without
// a fault it is any command.
const Candidate* root_of(const Candidate& deciding, const std::vector<Candidate>& links,
                         const Effects& effects) {
  const auto key_of = [&](const Candidate& link) {
    const bool is_fault = link.link.command->rank() == Rank::kFault && link.points >= 0;
    return std::tuple(is_fault, is_fault ? -steps_to(link, deciding, effects).value_or(0) : 0,
                      link.points);
  };
  const Candidate* root = nullptr;
  for (const Candidate& link : links) {
    if (link.link.command != nullptr && leads_to(link, deciding, effects) &&
        (root == nullptr || key_of(link) >= key_of(*root)))
      root = &link;
  }
  return root;
}

bool is_plain(const Decision& decision) {
  return decision.is_usual() || decision.rank() <= Rank::kStep;
}

bool appends_change(const Decision& decision) {
  return decision.write_of(ValueKind::kLog) != nullptr &&
         std::any_of(decision.entries.begin(), decision.entries.end(),
                     [](const raft::EntryPtr& one) {
                       return one && one->type != raft::EntryType::kNormal;
                     });
}

// Who leads and who votes is only the background of a usual step. So a fault that has led to an
// election is no cause of all that the new leader does.
Effects without_background(Effects effects) {
  using enum ValueKind;
  const auto writes_any = [](const Decision& decision, decisions::Kinds kinds) {
    return std::any_of(
        decision.writes.begin(), decision.writes.end(),
        [kinds](const decisions::Write& one) { return kinds.has_any(one.value.kind); });
  };
  for (auto& one : effects) {
    const Decision& cause = *one.first;
    if (!writes_any(cause, decisions::kinds(kRole, kTerm, kMembers)) ||
        writes_any(cause, decisions::kinds(kRunning, kFirst)))
      continue;
    std::erase_if(one.second, [&](const Decision* effect) {
      return effect->id.event != cause.id.event && is_plain(*effect) &&
             !effect->effect().reads.has_any(kSilence) &&
             (effect->is_usual() || effect->effect().blocks.empty()) &&
             !writes_any(*effect, decisions::kinds(kRole, kTerm, kVote, kPreVote));
    });
  }
  return effects;
}

// If the question is about members that `deciding` has changed, returns the command for that.
const Candidate* request_for(const Candidate& deciding, const std::vector<Candidate>& links,
                             const std::vector<Found>& found, const Effects& effects) {
  const auto start = std::find_if(found.begin(), found.end(), [&](const Found& one) {
    return one.effect == nullptr && one.kind == ValueKind::kMembers && !one.is_in_the_way &&
           one.decision->write_of(ValueKind::kLog) == nullptr &&
           std::count(deciding.members.begin(), deciding.members.end(), one.decision) > 0;
  });
  if (start == found.end()) return nullptr;
  const auto appends_it = [&](const Decision* one) {
    const std::vector<const Decision*>& led_to = effects.at(one);
    return appends_change(*one) && std::count(led_to.begin(), led_to.end(), start->decision) > 0;
  };
  return best_of(links, [&](const Candidate& link) {
    return link.link.command != nullptr &&
           std::any_of(link.members.begin(), link.members.end(), appends_it);
  });
}

// Adds the weightiest links until so many places are taken.
void fill(std::vector<const Candidate*>& chosen, const std::vector<Candidate>& links,
          std::size_t places) {
  const auto points_now = [&chosen](const Candidate& link) {
    const auto same_rule = [&](const Candidate* other) {
      return other->link.main->rule == link.link.main->rule && !link.link.command;
    };
    return link.points -
           kForSameRule * static_cast<int>(std::count_if(chosen.begin(), chosen.end(), same_rule)) *
               (is_loss(*link.link.main) ? 3 : 1);
  };
  while (chosen.size() < places) {
    const Candidate* next = nullptr;
    for (const Candidate& link : links) {
      if (std::count(chosen.begin(), chosen.end(), &link) == 0 &&
          points_now(link) >= kLeastPoints &&
          (link.link.main->rank() > Rank::kRoutine || link.points >= 0) &&
          (next == nullptr || points_now(link) >= points_now(*next)))
        next = &link;
    }
    if (next == nullptr) break;
    chosen.push_back(next);
  }
  // A chain leads further back than its question, even if only routine lies there.
  const Candidate* oldest = *std::min_element(chosen.begin(), chosen.end());
  const Candidate* older =
      best_of(links, [oldest](const Candidate& link) { return &link < oldest; });
  if (oldest->distance == 0 && older != nullptr && chosen.size() < places) chosen.push_back(older);
}

}  // namespace

Ranking rank(const std::vector<Found>& found, const Past& past) {
  std::vector<Candidate> links = candidates_of(found);
  merge_equals(links);
  Effects effects;
  for (const Found& one : found) effects[one.decision] = one.effects;

  const auto is_rule = [](const Candidate& link) {
    return !link.link.main->command && !is_loss(*link.link.main);
  };
  const Candidate* deciding = best_of(links, [&](const Candidate& link) {
    return is_rule(link) && (link.link.command == nullptr || link.distance == 0 ||
                             link.link.main->rank() == Rank::kRefusal);
  });
  const Candidate* loss =
      best_of(links, [](const Candidate& link) { return is_loss(*link.link.main); });
  if (deciding == nullptr ||
      (loss != nullptr && loss->distance <= 1 && loss->points + 2 > deciding->points))
    deciding = loss;
  if (deciding == nullptr) deciding = best_of(links, [](const Candidate&) { return true; });
  if (deciding == nullptr) return {};
  const Candidate* request = request_for(*deciding, links, found, effects);
  const Decision& decided = *deciding->link.main;
  const bool is_service = is_plain(decided) && decided.effect().blocks.empty();
  const Candidate* root =
      request != nullptr
          ? request
          : root_of(*deciding, links, is_service ? without_background(effects) : effects);
  // A fault in the background keeps its link for as long as it lasts.
  const Candidate* background = root_of(*deciding, links, effects);
  if (background != nullptr && (background->link.command->rank() != Rank::kFault ||
                                repair_of(background->link, past, past.now()) != nullptr))
    background = nullptr;
  const Candidate* second = best_of(links, [&](const Candidate& link) {
    return is_rule(link) && link.points > kPoints.back() && link.points + 1 >= deciding->points &&
           link.link.main->rule != deciding->link.main->rule;
  });
  const Candidate* head = best_of(links, [&](const Candidate& link) {
    return link.distance == 0 && leads_to(*deciding, link, effects) && is_rule(link);
  });

  std::vector<const Candidate*> chosen;
  const auto take = [&chosen](const Candidate* link) {
    if (link != nullptr && std::count(chosen.begin(), chosen.end(), link) == 0)
      chosen.push_back(link);
  };
  for (const Candidate* reserved : {deciding, head, root, second, background}) take(reserved);
  Ranking ranking{{},
                  head ? head->link.main : nullptr,
                  deciding->link.main,
                  second ? second->link.main : nullptr,
                  root ? root->link.main : nullptr,
                  false,
                  {}};
  ranking.is_requested = request != nullptr;
  ranking.is_notable = !is_loss(*ranking.deciding) &&
                       deciding->points >= kPoints.at(static_cast<std::size_t>(Rank::kStep)) + 1;
  const Decision* repair =
      root == nullptr
          ? nullptr
          : repair_of(root->link, past,
                      root == deciding ? past.now() : (head ? head : deciding)->link.main->id);
  ranking.repair = repair;
  const auto has_event = [](const Decision* decision) {
    return [decision](const Candidate* link) {
      return link->link.main->id.event == decision->id.event;
    };
  };
  fill(chosen, links, kMostLinks - (repair != nullptr ? 1 : 0));
  for (const Candidate* link : chosen) {
    ranking.links.push_back(link->link);
    ranking.links.back().has_effect =
        std::any_of(chosen.begin(), chosen.end(), [&](const Candidate* other) {
          return other != link && is_rule(*other) && leads_to(*link, *other, effects);
        });
    ranking.by_weight.push_back(link->link.main);
  }
  if (repair != nullptr && std::none_of(chosen.begin(), chosen.end(), has_event(repair))) {
    const Decision* command = past.reader().at({repair->id.event, 0});
    ranking.links.push_back({repair, nullptr, command->command ? command : nullptr});
    if (root == deciding) ranking.head = repair;
  }
  std::sort(ranking.links.begin(), ranking.links.end(),
            [](const Chosen& a, const Chosen& b) { return a.main->id < b.main->id; });
  return ranking;
}

}  // namespace why
