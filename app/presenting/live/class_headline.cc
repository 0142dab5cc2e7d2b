#include "app/presenting/live/class_headline.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "app/explaining/explain/plain_words.h"
#include "app/presenting/for_class/content_parts.h"
#include "app/presenting/live/news_words.h"
#include "app/presenting/nearby_commands.h"
#include "app/simulation/analysis/changes.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/analysis/situation.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/words/lists.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/node_names.h"

namespace presenting {
namespace {

using analysis::Change;
using sim::FactKind;
using words::phrase;

// While time runs, news stays long enough to be read.
constexpr double kNewsSeconds = 1.5;

picture::Highlight cell_of(const sim::Fact& fact) {
  if (fact.kind == FactKind::kCommit)
    return {fact.core.index.value, fact.core.index.value, fact.node};
  if (fact.kind != FactKind::kAppend || fact.entries.empty() || fact.entries.back() == nullptr)
    return {};
  return {fact.entries.back()->index.value, fact.entries.back()->index.value, fact.node};
}

// The situation could give away the answer of a lesson or a puzzle, and a proof's is of no
// interest.
bool tells_only_events(const FreePlay::Setting& setting) {
  return setting.secrets.covers.any() || setting.secrets.unfinished != nullptr ||
         setting.proves_drawing || (setting.hides_mistakes && setting.untold_until == 0);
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

// New members and a client's answer matter more than the commit that has led to them.
Change weight_as_news(const sim::Fact& fact, const Stage& stage) {
  if (ends_leadership(fact, stage.milestones())) return Change::kResigns;
  const bool outweighs_commit =
      (fact.kind == FactKind::kConfig && fact.role == raft::Role::kLeader) ||
      std::holds_alternative<sim::Ending>(fact.detail);
  return outweighs_commit ? Change::kCompaction : analysis::change_of(fact);
}

// A drag that must keep older cuts makes its partition link by link. The parts are the news then,
// and not the last link. Returns an empty phrase for any other action.
words::Phrase parting_words(const session::RecordedCommand& action, const sim::ClusterView& view) {
  const auto* cut = action.as<sim::Cut>();
  if (cut == nullptr || cut->from.node == raft::kNoNode || cut->to.node == raft::kNoNode) return {};
  words::Phrase parts;
  for (const analysis::Nodes& island : analysis::islands_of(view)) {
    const auto is_end = [cut](raft::NodeId node) {
      return node == cut->from.node || node == cut->to.node;
    };
    if (std::count_if(island.begin(), island.end(), is_end) == 2) return {};
    const words::Phrase nodes = words::node_list(island);
    parts = parts.empty() ? nodes : phrase("{1} | {2}", parts, nodes);
  }
  return phrase("The network is cut into parts: {1}", parts);
}

// True if the picture now contradicts the fact's headline, as a dead node does "n2 leads term 2".
bool is_overtaken(const sim::Fact& fact, const sim::ClusterView& view) {
  const sim::NodeView* node = view.node(fact.node);
  if (node == nullptr) return false;
  const bool has_stopped =
      node->state == sim::NodeState::kDown || node->state == sim::NodeState::kHalted;
  if (fact.kind == FactKind::kCrash || fact.kind == FactKind::kHalt) return !has_stopped;
  if (fact.kind == FactKind::kPause) return node->state != sim::NodeState::kPaused;
  const Change change = analysis::change_of(fact);
  if (change == Change::kDiskFault) return false;
  if (has_stopped) return true;
  if (change == Change::kLeader)
    return node->role != sim::RoleName::kLeader || node->term != fact.term;
  return change == Change::kElection &&
         (node->role != sim::RoleName::kCandidate || node->term != fact.term);
}

bool is_event_overtaken(const Stage& stage, std::uint64_t event, Change change) {
  const auto& facts = stage.facts();
  auto fact = std::partition_point(facts.begin(), facts.end(),
                                   [event](const sim::Fact& one) { return one.event < event; });
  for (; fact != facts.end() && fact->event == event; ++fact) {
    if (is_news(*fact) && analysis::change_of(*fact) == change)
      return is_overtaken(*fact, stage.view());
  }
  return false;
}

// While time runs, these would only hold up the commit or the leader that follows. At a high speed,
// as in a skip, so would elections and retries.
bool only_leads_up(const sim::Fact& fact, double ticks_per_second) {
  constexpr double kHighSpeed = 4;
  if (fact.kind == FactKind::kAppend || fact.kind == FactKind::kVote) return true;
  const Change change = analysis::change_of(fact);
  return ticks_per_second > kHighSpeed &&
         (change == Change::kElection || change == Change::kPreVote || change == Change::kRetry);
}

// A text with a long key or value in it is left out.
std::string if_readable(const words::Phrase& words) {
  constexpr std::size_t kMostColumns = 220;
  std::string text = words.capitalised().text();
  const bool fits = text.size() <= 3 * kMostColumns && characters::columns_of(text) <= kMostColumns;
  return fits ? text : "";
}

}  // namespace

bool is_news(const sim::Fact& fact) {
  const Change change = analysis::change_of(fact);
  return is_notable(change) && change != Change::kLoss;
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
  const bool leads = is_by_leader(fact, view);
  if (fact.kind == FactKind::kCommit) return leads;
  const Change change = analysis::change_of(fact);
  if (fact.kind == FactKind::kAppend)
    return leads || (view.leader == raft::kNoNode && none_is_due("append"));
  if (fact.kind == FactKind::kRequest) return fact.client < sim::kFirstWorkloadClient;
  if (change == Change::kVote) return none_is_due("vote") && none_is_due("pre-vote");
  if (change == Change::kMembers || change == Change::kCompaction) return leads;
  return change >= Change::kLeaderCommits || ends_leadership(fact, milestones);
}

ClassHeadline::News ClassHeadline::news_of(const sim::Fact& fact, const Stage& stage,
                                           const FreePlay::Setting& setting) {
  const words::Narration told = headline_of(fact, stage.view().requests, setting.secrets);
  News news{{fact.event, told.what, {}}, cell_of(fact)};
  if (in_hidden_block(fact.event, setting.secrets)) return news;
  news.told.why = rule_unless_broken(fact, stage.view());
  if (tells_only_events(setting)) return news;
  const Change change = analysis::change_of(fact);
  const sim::NodeView* node = stage.view().node(fact.node);
  news.rule_first = change < Change::kDiskFault;
  news.change = change;
  news.told.why = change == Change::kRefusal ? told.reason : class_reason_for(fact, stage.view());
  if (ends_leadership(fact, stage.milestones()))
    news.told.what = phrase("{1} steps down", fact.node);
  if (node != nullptr) {
    if (words::Phrase own = class_words_for(fact, stage.view()); !own.empty())
      news.told.what = std::move(own);
    // Headliner says what this entry is for.
    if (fact.kind == FactKind::kAppend && fact.node == stage.view().leader &&
        analysis::proposed_compaction(*node))
      return {};
  }
  // If no candidate can win any more, the situation says that, as in a split vote.
  if (change == Change::kVote && setting.session != nullptr &&
      analysis::front_runner(stage.view()) == nullptr &&
      !explain::headline_about(stage.view(), explain::HeadlineTopic::kElection).first.empty())
    return {};
  // Only the caption knows whether a read was stale.
  if (fact.kind == FactKind::kRequest && setting.session != nullptr) {
    scene::Told caption = caption_of(*setting.session, setting.secrets);
    if (caption.event == fact.event) news.told = std::move(caption);
    const sim::RequestView& request = stage.view().requests[fact.message - 1];
    if (news.told.why.empty()) news.told.why = local_read_words(request);
    // The picture may well show what has become of the write.
    if (request.outcome == sim::Outcome::kUnknown && sim::is_write(request.request.operation))
      news.told.why = phrase("a client that gives up does not know the outcome");
  }
  return news;
}

void ClassHeadline::find_news(const Stage& stage, const FreePlay::Setting& setting) {
  const sim::ClusterView& view = stage.view();
  const sim::Position now = view.position;
  const std::optional<sim::Position> before = std::exchange(before_, now);
  const bool runs = setting.ticks_per_second > 0 && before, ran = std::exchange(ran_, runs);
  const bool only_events = tells_only_events(setting);
  if (before == now && !runs && !only_events) return;
  const session::RecordedCommand* action =
      setting.session != nullptr ? nearby_commands(*setting.session).last : nullptr;
  const bool has_acted = action != nullptr && action->at.events >= looked_to_;
  age_ += setting.seconds;
  const bool answers_user = has_acted && !setting.session->in_past();
  // At a low speed, the class compares the headline with the commit index beside it.
  const sim::NodeView* teller = view.node(news_.cell.row);
  const bool is_outdated = news_.change == Change::kLeaderCommits && teller != nullptr &&
                           teller->commit.value > news_.cell.last && setting.ticks_per_second <= 1;
  if (runs && event() > 0 && age_ < kNewsSeconds && !answers_user && !is_outdated &&
      !is_event_overtaken(stage, event(), news_.change))
    return;

  // After a step of one event, or a jump to one, any change is news.
  const bool has_stepped = !runs && !ran && (!before || before->events + 1 == now.events);
  std::uint64_t after = std::max(setting.untold_until, runs ? looked_to_ : stood_at_);
  if (!runs && !only_events) stood_at_ = now.events;
  if (action != nullptr && !only_events && (!runs || answers_user))
    after = std::max(after, action->at.events);
  const sim::Duration recent{
      runs ? static_cast<std::uint64_t>(1000 * kNewsSeconds *
                                        std::max(1.0, setting.ticks_per_second))
           : kJustNow.millis};
  const sim::Fact* best = nullptr;
  last_fact(stage, [&](const sim::Fact& fact) {
    if (fact.event <= after || (!only_events && fact.at + recent < now.at)) return true;
    if ((only_events || has_stepped) && !runs && best != nullptr && fact.event != best->event)
      return true;
    const bool takes_any = only_events || (has_stepped && fact.event == now.events);
    if (!takes_any && is_overtaken(fact, view)) return false;
    const bool is_prelude = runs && !answers_user && only_leads_up(fact, setting.ticks_per_second);
    if (is_news(fact) &&
        (takes_any || (!is_prelude && is_turning_point(fact, view, stage.milestones()))) &&
        (best == nullptr || weight_as_news(fact, stage) > weight_as_news(*best, stage)))
      best = &fact;
    return false;
  });
  const bool may_tell_action = only_events || setting.session == nullptr ||
                               (action != nullptr && now.at <= action->at.at + recent);
  const auto network = explain::network_told(stage.milestones(), now,
                                             best == nullptr || runs ? after + 1 : best->event);
  looked_to_ = now.events;
  if (only_events && runs && best == nullptr && !network) return;
  age_ = 0;
  news_ = {};
  if (network && may_tell_action && !in_hidden_block(network->event, setting.secrets) &&
      (only_events || setting.session != nullptr || network->event == now.events)) {
    const words::Phrase parts =
        action == nullptr || only_events ? words::Phrase() : parting_words(*action, view);
    news_ = {{network->event, parts.empty() ? network->what : parts, {}}};
  } else if (best != nullptr) {
    news_ = news_of(*best, stage, setting);
  } else if (has_acted && !only_events && may_tell_action &&
             action->at.events >= setting.untold_until) {
    if (words::Phrase what = action_words(*action, stage); !what.empty())
      news_ = {{action->at.events + 1, std::move(what), {}}};
  }
}

void ClassHeadline::follow(const Stage& stage, const FreePlay::Setting& setting) {
  const std::uint64_t told = event();
  find_news(stage, setting);
  unsaid_ += setting.seconds;
  // While time runs, nobody reads more than ten headlines in a second.
  constexpr double kShortestSeconds = 0.1;
  const std::uint64_t work = setting.session != nullptr ? setting.session->work() : 0;
  if (std::exchange(work_, work) == work && ran_ && told == event() && unsaid_ < kShortestSeconds &&
      !tells_only_events(setting))
    return;
  const double seconds = std::exchange(unsaid_, 0);
  shown_ = {};
  if (!tells_only_events(setting)) {
    const scene::Told no_event;
    const explain::Failure no_failure;
    headliner_.follow({.view = stage.view(),
                       .session = setting.session,
                       .event = no_event,
                       .failure = no_failure,
                       .events = Headliner::Events::kNever,
                       .runs = setting.ticks_per_second > 0,
                       .seconds = seconds,
                       .with_notes = false});
    shown_ = headliner_.headline();
  }
  if (news_.told.what.empty()) return;
  if (shown_.topic >= explain::HeadlineTopic::kFault) shown_.next.clear();
  shown_.next.insert(shown_.next.begin(), std::exchange(shown_.first, news_.told.what));
  if (!news_.told.why.empty() && (news_.rule_first || shown_.next.front().empty()))
    shown_.next = {news_.told.why};
}

const picture::Words& ClassHeadline::words_for(const explain::Headline& headline,
                                               const std::vector<std::string>& names,
                                               const picture::Content& content) {
  const bool has_count = !content.counts.empty();
  if (headline.first != kept_.headline.first || headline.next != kept_.headline.next ||
      names != kept_.names || has_count != kept_.has_count || words::language() != kept_.language)
    kept_ = {headline, names, has_count, words::language(),
             words_for_class(headline, names, content)};
  return kept_.text;
}

picture::Words words_for_class(const explain::Headline& headline,
                               const std::vector<std::string>& names,
                               const picture::Content& content) {
  const std::size_t most_columns = content.counts.empty() ? 116 : 80;
  picture::Words out{.headline = lesson::with_names(if_readable(headline.first), names)};
  std::string text;
  for (const words::Phrase& one : headline.next) {
    std::string sentence = if_readable(one);
    if (sentence.empty()) continue;
    if (!sentence.ends_with('.') && !sentence.ends_with("。"))
      sentence = words::tr("{1}.", sentence);
    if (!text.empty() && characters::columns_of(text + sentence) > most_columns) break;
    text += (text.ends_with('.') ? " " : "") + sentence;
  }
  if (!text.empty()) out.text = {{{lesson::with_names(text, names)}}};
  return out;
}

}  // namespace presenting
