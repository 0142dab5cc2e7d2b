#include "app/presenting/news.h"

#include <algorithm>
#include <optional>
#include <set>
#include <tuple>
#include <utility>
#include <variant>

#include "app/explaining/explain/moments.h"
#include "app/presenting/stops.h"
#include "app/simulation/analysis/clients.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/analysis/situation.h"
#include "app/simulation/decisions/reasons.h"
#include "app/simulation/decisions/words.h"
#include "app/simulation/teller/commands.h"
#include "app/simulation/teller/deeds.h"
#include "app/simulation/teller/rule_behind.h"

namespace presenting {
namespace {

using decisions::Decision;
using decisions::Weight;
using sim::FactKind;

raft::Index entry_in_news(const sim::Fact& fact) {
  if (fact.kind == FactKind::kCommit) return fact.core.index;
  const bool appends =
      fact.kind == FactKind::kAppend && !fact.entries.empty() && fact.entries.back() != nullptr;
  return appends ? fact.entries.back()->index : raft::Index{};
}

bool ends_leadership(const sim::Fact& fact, const std::vector<session::Milestone>& milestones) {
  if (fact.kind != FactKind::kRole || fact.role != raft::Role::kFollower) return false;
  auto one = std::partition_point(milestones.begin(), milestones.end(),
                                  [&](const auto& mark) { return mark.at.events < fact.event; });
  for (; one != milestones.end() && one->at.events == fact.event; ++one) {
    if (one->kind == session::MilestoneKind::kStepDown && one->node == fact.node) return true;
  }
  return false;
}

// A client's answer matters more than the commit that has led to it. An overwrite matters as much
// as the step down before it.
Weight weight_as_news(const sim::Fact& fact, const ToldRun& run) {
  if (fact.kind == FactKind::kTruncate || ends_leadership(fact, run.milestones))
    return Weight::kResigns;
  return std::holds_alternative<sim::Ending>(fact.detail) ? Weight::kCompaction
                                                          : decisions::weight_of(fact);
}

// A drag that must keep older cuts makes its partition link by link. The parts are the news then,
// and not the last link. Returns an empty phrase for any other action.
words::Phrase parting_words(const session::RecordedCommand& action, const sim::ClusterView& view) {
  const auto* cut = action.as<sim::Cut>();
  if (cut == nullptr || cut->from.node == raft::kNoNode || cut->to.node == raft::kNoNode) return {};
  const std::vector<analysis::Nodes> islands = analysis::islands_of(view);
  const auto has_both_ends = [cut](const analysis::Nodes& island) {
    return analysis::lists(island, cut->from.node) && analysis::lists(island, cut->to.node);
  };
  return std::any_of(islands.begin(), islands.end(), has_both_ends) ? words::Phrase()
                                                                    : words::parts_words(islands);
}

// Returns the first fact of the event that fits, or null.
template <class Fits>
const sim::Fact* fact_of_event(const ToldRun& run, std::uint64_t event, const Fits& fits) {
  auto fact = std::partition_point(run.facts.begin(), run.facts.end(),
                                   [event](const sim::Fact& one) { return one.event < event; });
  for (; fact != run.facts.end() && fact->event == event; ++fact) {
    if (fits(*fact)) return &*fact;
  }
  return nullptr;
}

// True if the situation tells this change better: the entry of a compaction or of a request that
// waits.
bool is_left_to_situation(const sim::Fact& fact, const ToldRun& run) {
  const sim::NodeView* node = run.view.node(fact.node);
  if (fact.kind != FactKind::kAppend || node == nullptr || fact.node != run.view.leader)
    return false;
  const auto waits_for_it = [&](std::uint64_t id) {
    const auto entry = analysis::uncommitted_entry_of(*node, run.view.requests[id - 1]);
    return entry && entry->index == entry_in_news(fact);
  };
  const std::vector<std::uint64_t>& open = run.view.open_requests;
  return analysis::proposed_compaction(*node) || (open.size() == 1 && waits_for_it(open.front()));
}

News news_of(const sim::Fact& fact, const ToldRun& run) {
  const words::Narration told = headline_of(fact, run.view.requests, run.secrets);
  const Weight change = decisions::weight_of(fact);
  News news{{fact.event, told.what, {}}, change, fact.node, entry_in_news(fact), fact.id, fact.at};
  if (in_hidden_block(fact.event, run.secrets)) return news;
  if (!run.only_events && is_left_to_situation(fact, run)) return {};
  if (ends_leadership(fact, run.milestones))
    news.told.what = words::done_by(fact.node, words::deed::steps_down());
  // A class gets the general rule. Where there is none, the reason of this very event has to do.
  news.told.why = words::rule_behind(fact, run.view, run.only_events);
  const bool has_own_reason = change == Weight::kRefusal || change == Weight::kSnapshotSent ||
                              change == Weight::kRetry || change == Weight::kRequest;
  if (has_own_reason && !run.only_events) news.told.why = told.reason;
  if (fact.kind == FactKind::kRequest && run.session != nullptr && !run.only_events)
    add_verdict_on_read(*run.session, fact, news.told);
  return news;
}

// Returns the greatest fact that is wanted, or null. While time stands, only one event counts.
const sim::Fact* greatest_change(const ToldRun& run, const NewsWanted& wanted) {
  constexpr std::size_t kMostFacts = 6000;
  const bool hides = run.secrets.covers.any();
  const sim::Fact* best = nullptr;
  std::size_t looked = 0;
  for (auto fact = run.facts.rbegin(); fact != run.facts.rend() && looked++ < kMostFacts; ++fact) {
    if (fact->event <= wanted.after || fact->at < wanted.since ||
        (wanted.ticks_per_second <= 0 && best != nullptr && fact->event != best->event))
      break;
    if (!is_news(*fact) || (hides && run.secrets.covers.hides(*fact))) continue;
    if (best == nullptr || weight_as_news(*fact, run) > weight_as_news(*best, run)) best = &*fact;
  }
  return best;
}

// A refusal with its reason gives way only to a fault, and so does a vote that only a mistake
// grants.
std::pair<Weight, bool> weight_as_news(const Decision& decision, const ToldRun& run) {
  const bool has_reason = decision.effect().reason != nullptr;
  if (decision.rank() == decisions::Rank::kRefusal ||
      (has_reason && decision.mistake && is_answer(decision)))
    return {has_reason ? Weight::kLeader : Weight::kRefusal, has_reason};
  const sim::Fact* fact = analysis::find_fact(run.facts, decision.fact);
  const Weight of_fact = fact != nullptr ? weight_as_news(*fact, run) : Weight::kNothing;
  return {std::max(of_fact, Weight::kLog), false};
}

// Returns what several nodes can do together, as far as the teller has words for that.
std::optional<words::Deed> shared_deed(const Decision& decision, const ToldRun& run) {
  if (decision.effect().reason != nullptr)
    return decision.effect().reason(decision.seen, false).deed;
  const sim::Fact* fact = analysis::find_fact(run.facts, decision.fact);
  if (fact == nullptr) return std::nullopt;
  if (fact->kind == FactKind::kRole && fact->role == raft::Role::kCandidate)
    return words::deed::asks_for_votes(false, fact->term);
  if (fact->kind == FactKind::kRestart) return words::deed::restarts();
  if (fact->kind == FactKind::kCrash) return words::deed::crashes();
  return std::nullopt;
}

// The teller words a decision by its fact. A rule with a reason, and one that no major fact shows,
// get the words of their rows.
News news_of(const Decision& decision, const ToldRun& run) {
  const sim::Fact* fact = analysis::find_fact(run.facts, decision.fact);
  const bool has_reason = decision.effect().reason != nullptr;
  const bool is_told = fact != nullptr && is_news(*fact);
  if (decision.command) return is_told ? news_of(*fact, run) : News{};
  const bool shows_little = decision.who.client == 0 && decisions::is_reported(decision.rule) &&
                            decision.rank() >= decisions::Rank::kTurn &&
                            !(is_told && is_major(decisions::weight_of(*fact)));
  if (is_told && !has_reason && !shows_little) return news_of(*fact, run);
  News news{{decision.id.event, decisions::clause_of(decision), {}},
            fact != nullptr ? decisions::weight_of(*fact) : Weight::kNothing,
            decision.who.node,
            {},
            decision.fact,
            decision.at};
  if (is_told) news.told.why = words::rule_behind(*fact, run.view, false);
  if (news.told.why.empty() && words::keeps_rules(run.view, decision.who.node))
    news.told.why = decisions::principle_of(decision);
  return news;
}

News with_its_stop(News news, const Decision& told,
                   const std::shared_ptr<const std::vector<Decision>>& stop, const ToldRun& run) {
  if (news.told.event == 0) return news;
  news.stop = stop;
  news.decision = &told;
  const std::optional<words::Deed> deed = shared_deed(told, run);
  if (!deed) return news;
  std::set<raft::NodeId> nodes;
  for (const Decision& one : *stop) {
    const std::optional<words::Deed> own = shared_deed(one, run);
    if (own && own->one == deed->one) nodes.insert(one.who.node);
  }
  news.nodes.assign(nodes.begin(), nodes.end());
  if (nodes.size() > 1 || told.effect().reason != nullptr)
    news.told.what = words::done_by(news.nodes, *deed);
  return news;
}

News news_of_stop(const ToldRun& run, const NewsWanted& wanted) {
  const auto stop = std::make_shared<const std::vector<Decision>>(
      shown_stop(run, wanted.since, wanted.ticks_per_second));
  const Decision* best = nullptr;
  for (const Decision& one : *stop) {
    // A refusal of an earlier stop is still drawn, but it has had its headline.
    const bool is_new =
        one.id.event > wanted.after &&
        (wanted.after > 0 || one.at == stop->back().at || answer_the_same(one, stop->back()));
    if (is_new && is_shown(one, run, wanted.since) &&
        (best == nullptr || weight_as_news(one, run) >= weight_as_news(*best, run)))
      best = &one;
  }
  return best == nullptr ? News{} : with_its_stop(news_of(*best, run), *best, stop, run);
}

}  // namespace

bool is_news(const sim::Fact& fact) {
  const Weight change = decisions::weight_of(fact);
  return is_notable(change) && change != Weight::kLoss;
}

News find_news(const ToldRun& run, const NewsWanted& wanted) {
  const std::uint64_t now = run.view.position.events;
  News news;
  if (!run.only_events) news = news_of_stop(run, wanted);
  if (run.only_events || (wanted.of_newest_event && news.told.event != now)) {
    NewsWanted of_facts = wanted;
    if (!run.only_events) of_facts.after = std::max(wanted.after, now - (now > 0 ? 1 : 0));
    if (const sim::Fact* best = greatest_change(run, of_facts)) news = news_of(*best, run);
  }
  // The commands of a run that has no session, and those of a lesson, are no actions of the user.
  if (run.only_events || run.session == nullptr) {
    const auto network =
        explain::network_told(run.milestones, run.view.position,
                              news.told.event == 0 ? wanted.after + 1 : news.told.event);
    if (network && !in_hidden_block(network->event, run.secrets) &&
        (run.only_events || network->event == now))
      return {*network};
  }
  return news;
}

News news_of_event(const ToldRun& run, std::uint64_t event) {
  const auto stop = std::make_shared<const std::vector<Decision>>(stop_around(run, event));
  const auto weight = [&run](const Decision& one) {
    const bool is_minor = one.rank() < decisions::Rank::kStep || is_loss(one);
    return std::tuple(!is_minor, one.command == nullptr && one.stops_class(),
                      weight_as_news(one, run), one.rank());
  };
  const Decision* best = nullptr;
  for (const Decision& one : *stop) {
    if (one.id.event == event && (best == nullptr || weight(one) > weight(*best))) best = &one;
  }
  if (best == nullptr) return {};
  News news = news_of(*best, run);
  if (const auto* action = run.session->command_at(event); action && news.told.event == 0)
    news = news_of_action(run, *action);
  // Free play leaves some decisions to the situation.
  if (news.told.event != event) {
    news = {.told = {event, decisions::clause_of(*best), {}}, .node = best->who.node};
    news.fact = best->fact;
    if (const sim::Fact* fact = analysis::find_fact(run.facts, best->fact)) {
      news.told.why = words::rule_behind(*fact, run.view, false);
      news.entry = entry_in_news(*fact);
    }
  }
  return with_its_stop(std::move(news), *best, stop, run);
}

News news_of_action(const ToldRun& run, const session::RecordedCommand& action) {
  const std::uint64_t event = action.at.events + 1;
  if (auto network = explain::network_told(run.milestones, run.view.position, event)) {
    if (words::Phrase parts = parting_words(action, run.view); !parts.empty())
      network->what = std::move(parts);
    return {*std::move(network)};
  }
  if (action.as<sim::Drop>() != nullptr || action.as<sim::Duplicate>() != nullptr) {
    const sim::Fact* fault = fact_of_event(run, event, [](const sim::Fact& fact) {
      return fact.kind == FactKind::kDrop || fact.kind == FactKind::kDuplicate;
    });
    if (fault != nullptr) return {{event, words::headline_of(*fault).what, {}}};
  }
  // The settings with which a run begins are no news. Nor are those with which free play begins
  // (live/fresh_start.h).
  const auto* option = action.as<sim::SetOption>();
  if (!action.parsed() || action.at.at == sim::Instant{} || action.as<sim::Release>() != nullptr ||
      (option != nullptr && option->key == "client-timeout"))
    return {};
  const words::CommandWords told = words::command_words(*action.parsed(), action.line);
  if (told.title.key().empty()) return {};
  // A mistake's name is a word of the scenario language, and its meaning says more.
  return {{event, action.as<sim::SetMistake>() != nullptr ? told.title : told.deed, told.meaning}};
}

bool is_overtaken(const ToldRun& run, const News& news) {
  if (news.fact == 0 || !run.has_decisions()) return false;
  decisions::Reader reader = decisions_of(run);
  const decisions::Id later = decisions::after_event(news.told.event);
  const Decision* told = reader.of_fact(news.fact, later);
  const auto overtakes_it = [told](const Decision& one) { return overtakes(one, *told); };
  return told != nullptr &&
         reader.first(later, decisions::after_event(reader.end()), {}, overtakes_it) != nullptr;
}

}  // namespace presenting
