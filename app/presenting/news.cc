#include "app/presenting/news.h"

#include <algorithm>
#include <set>
#include <utility>
#include <variant>

#include "app/explaining/explain/moments.h"
#include "app/explaining/explain/situation.h"
#include "app/simulation/analysis/clients.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/analysis/situation.h"
#include "app/simulation/teller/commands.h"
#include "app/simulation/teller/deeds.h"
#include "app/simulation/teller/rule_behind.h"

namespace presenting {
namespace {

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

bool is_contradicted(const sim::Fact& fact, const sim::ClusterView& view) {
  if (const auto* again = std::get_if<sim::TriesAgain>(&fact.detail))
    return !std::binary_search(view.open_requests.begin(), view.open_requests.end(),
                               again->request);
  const sim::NodeView* node = view.node(fact.node);
  if (node == nullptr) return false;
  const bool has_stopped =
      node->state == sim::NodeState::kDown || node->state == sim::NodeState::kHalted;
  if (fact.kind == FactKind::kCrash || fact.kind == FactKind::kHalt) return !has_stopped;
  if (fact.kind == FactKind::kPause) return node->state != sim::NodeState::kPaused;
  const Weight change = decisions::weight_of(fact);
  if (change == Weight::kDiskFault) return false;
  if (has_stopped) return true;
  if (change == Weight::kLeader || change == Weight::kLeaderCommits)
    return node->role != sim::RoleName::kLeader || node->term != fact.term;
  return change == Weight::kElection &&
         (node->role != sim::RoleName::kCandidate || node->term != fact.term);
}

// While time runs, these would only hold up the commit or the leader that follows. At a high speed,
// as in a skip, so would elections and retries.
bool only_leads_up(const sim::Fact& fact, double ticks_per_second) {
  constexpr double kHighSpeed = 4;
  if (fact.kind == FactKind::kAppend || fact.kind == FactKind::kVote) return true;
  const Weight change = decisions::weight_of(fact);
  return ticks_per_second > kHighSpeed &&
         (change == Weight::kElection || change == Weight::kPreVote || change == Weight::kRetry);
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
// waits, or a vote after which no candidate can win any more.
bool is_left_to_situation(const sim::Fact& fact, const ToldRun& run) {
  const sim::NodeView* node = run.view.node(fact.node);
  if (fact.kind == FactKind::kAppend) {
    if (node == nullptr || fact.node != run.view.leader) return false;
    const auto waits_for_it = [&](std::uint64_t id) {
      const auto entry = analysis::uncommitted_entry_of(*node, run.view.requests[id - 1]);
      return entry && entry->index == entry_in_news(fact);
    };
    const std::vector<std::uint64_t>& open = run.view.open_requests;
    return analysis::proposed_compaction(*node) || (open.size() == 1 && waits_for_it(open.front()));
  }
  return fact.kind == FactKind::kVote && run.session != nullptr &&
         analysis::front_runner(run.view) == nullptr &&
         !explain::headline_about(run.view, explain::HeadlineTopic::kElection).first.empty();
}

// Returns the nodes that crash, or that restart, at the instant of this fact, and are still so.
analysis::Nodes nodes_doing_alike(const sim::Fact& fact, const ToldRun& run) {
  if (fact.kind != FactKind::kCrash && fact.kind != FactKind::kRestart) return {};
  std::set<raft::NodeId> nodes;
  for (auto one = run.facts.rbegin(); one != run.facts.rend() && one->at >= fact.at; ++one) {
    if (one->at == fact.at && one->kind == fact.kind && !is_contradicted(*one, run.view))
      nodes.insert(one->node);
  }
  return {nodes.begin(), nodes.end()};
}

News news_of(const sim::Fact& fact, const ToldRun& run) {
  const words::Narration told = headline_of(fact, run.view.requests, run.secrets);
  const Weight change = decisions::weight_of(fact);
  News news{{fact.event, told.what, {}}, change, fact.node, entry_in_news(fact)};
  if (in_hidden_block(fact.event, run.secrets)) return news;
  if (!run.only_events && is_left_to_situation(fact, run)) return {};
  if (ends_leadership(fact, run.milestones))
    news.told.what = words::done_by(fact.node, words::deed::steps_down());
  if (const analysis::Nodes all = nodes_doing_alike(fact, run);
      all.size() > 1 && !run.only_events) {
    news.told.what = words::done_by(
        all, fact.kind == FactKind::kCrash ? words::deed::crashes() : words::deed::restarts());
  }
  // A class gets the general rule. Where there is none, the reason of this very event has to do.
  news.told.why = words::rule_behind(fact, run.view, run.only_events);
  const bool has_own_reason = change == Weight::kRefusal || change == Weight::kSnapshotSent ||
                              change == Weight::kRetry || change == Weight::kRequest;
  if (has_own_reason && !run.only_events) news.told.why = told.reason;
  if (fact.kind == FactKind::kRequest && run.session != nullptr && !run.only_events)
    add_verdict_on_read(*run.session, fact, news.told);
  return news;
}

// Returns the greatest change that is wanted, or null.
const sim::Fact* greatest_change(const ToldRun& run, const NewsWanted& wanted) {
  constexpr std::size_t kMostFacts = 6000;
  const bool runs = wanted.ticks_per_second > 0, hides = run.secrets.covers.any();
  const bool takes_one_event = wanted.of_newest_event || (run.only_events && !runs);
  const sim::Fact* best = nullptr;
  std::size_t looked = 0;
  for (auto fact = run.facts.rbegin(); fact != run.facts.rend() && looked++ < kMostFacts; ++fact) {
    if (fact->event <= wanted.after || fact->at < wanted.since ||
        (takes_one_event && best != nullptr && fact->event != best->event))
      break;
    if (fact->kind == FactKind::kCommit && fact->event <= wanted.commits_after) continue;
    if (!is_news(*fact) || (hides && run.secrets.covers.hides(*fact))) continue;
    const bool takes_any =
        run.only_events || (wanted.of_newest_event && fact->event == run.view.position.events);
    const bool counts = takes_any || (!is_contradicted(*fact, run.view) &&
                                      !(runs && only_leads_up(*fact, wanted.ticks_per_second)) &&
                                      is_turning_point(*fact, run.view, run.milestones));
    if (counts && (best == nullptr || weight_as_news(*fact, run) > weight_as_news(*best, run)))
      best = &*fact;
  }
  return best;
}

}  // namespace

bool is_news(const sim::Fact& fact) {
  const Weight change = decisions::weight_of(fact);
  return is_notable(change) && change != Weight::kLoss;
}

bool is_turning_point(const sim::Fact& fact, const sim::ClusterView& view,
                      const std::vector<session::Milestone>& milestones) {
  // Of several nodes that do the same, the last one is news.
  const auto none_is_due = [&view](std::string_view type) {
    return std::none_of(view.messages.begin(), view.messages.end(), [&](const auto& message) {
      return message.type == type &&
             analysis::course_of(view, message) <= analysis::Course::kUnsent;
    });
  };
  const bool leads = words::is_by_leader(fact, view);
  if (fact.kind == FactKind::kCommit) return leads;
  const Weight change = decisions::weight_of(fact);
  if (fact.kind == FactKind::kAppend)
    return leads || (view.leader == raft::kNoNode && none_is_due("append"));
  if (fact.kind == FactKind::kRequest) return fact.client < sim::kFirstWorkloadClient;
  if (change == Weight::kVote) return none_is_due("vote") && none_is_due("pre-vote");
  if (change == Weight::kMembers || change == Weight::kCompaction) return leads;
  return is_major(change) || ends_leadership(fact, milestones);
}

News find_news(const ToldRun& run, const NewsWanted& wanted) {
  const sim::Fact* best = greatest_change(run, wanted);
  // The commands of a run that has no session, and those of a lesson, are no actions of the user.
  if (run.only_events || run.session == nullptr) {
    const auto network = explain::network_told(run.milestones, run.view.position,
                                               best == nullptr ? wanted.after + 1 : best->event);
    if (network && !in_hidden_block(network->event, run.secrets) &&
        (run.only_events || network->event == run.view.position.events))
      return {*network};
  }
  return best == nullptr ? News{} : news_of(*best, run);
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
  return told.title.key().empty() ? News{} : News{{event, told.deed, told.meaning}};
}

bool is_overtaken(const ToldRun& run, const News& news) {
  const sim::Fact* fact = fact_of_event(run, news.told.event, [&news](const sim::Fact& one) {
    return is_news(one) && decisions::weight_of(one) == news.change && one.node == news.node;
  });
  return fact != nullptr && is_contradicted(*fact, run.view);
}

}  // namespace presenting
