#include "app/teaching/lesson/outline/chronicle.h"

#include <algorithm>

#include "app/simulation/analysis/idle_commands.h"
#include "app/simulation/checks/history_watch.h"
#include "app/simulation/decisions/weight.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/labels.h"
#include "app/teaching/lesson/outline/bursts.h"
#include "app/teaching/lesson/outline/lost_elections.h"
#include "app/teaching/lesson/outline/shortened.h"

namespace story {
namespace {

constexpr sim::Duration kLull{4000}, kMargin{1000};

sim::Position position_of(const sim::Fact& fact) { return {fact.at, fact.event}; }

// Returns the first order of this kind that has its effect at the receiver soon, or null.
const Headline* first_obeyed(const std::vector<Headline>& orders, News kind,
                             const std::vector<Headline>& headlines, News effect) {
  constexpr sim::Duration kSoon{8000};
  for (const Headline& order : orders) {
    const auto obeys = [&](const Headline& one) {
      return one.news == effect && one.fact.node == order.fact.to.node &&
             one.at.events > order.at.events && one.at.at - order.at.at <= kSoon;
    };
    if (order.news == kind && std::any_of(headlines.begin(), headlines.end(), obeys)) return &order;
  }
  return nullptr;
}

// Each workload is news once, when a few of its writes have succeeded.
std::vector<Headline> busy_headlines(std::span<const Headline> headlines,
                                     const sim::Requests& requests) {
  constexpr std::size_t kFewWrites = 4;
  std::vector<Headline> found;
  for (const Headline& start : headlines) {
    if (!start.is<sim::Workload>() || start.as<sim::Workload>()->clients == 0) continue;
    Headline busy{.news = News::kBusy};
    std::size_t writes = 0;
    for (const sim::RequestView& request : requests) {
      if (request.client < sim::kFirstWorkloadClient || request.call_event < start.at.events ||
          request.outcome != sim::Outcome::kOk || !request.returned ||
          !sim::is_write(request.request.operation))
        continue;
      busy.at = std::max(busy.at, {*request.returned, request.return_event}, is_before);
      if (++writes == kFewWrites) break;
    }
    if (writes > 0) found.push_back(std::move(busy));
  }
  return found;
}

}  // namespace

Chronicle::Chronicle()
    : lives_([](const raft::Entry& entry) { return shortened(words::entry_label(entry)); }) {}

void Chronicle::add(News news, const sim::Fact& fact) {
  Headline headline{news, position_of(fact), fact, fact.kind == sim::FactKind::kCommand,
                    fact.node != raft::kNoNode && was_leader_};
  headline.ordered = news == News::kLeader && ordered_.contains(fact.node);
  if (news == News::kAnswer) headline.request = fact.message;
  // A command such as `crash` is told by what it does.
  if (fact.event == machine_command_ && !headline.commanded) {
    machine_command_ = 0;
    headline.commanded = true;
    headline.command = headlines_.back().command;
    headlines_.pop_back();
  }
  headlines_.push_back(std::move(headline));
  stir(fact);
}

void Chronicle::on_begin(const scenario::Statement& statement, const sim::Position& at) {
  const auto* command = std::get_if<sim::Command>(&statement.what);
  // A timer that is set only stands in for chance.
  if (command == nullptr || sim::is_one_of<sim::SetTimer>(*command)) return;
  sim::Fact fact;
  fact.kind = sim::FactKind::kCommand;
  fact.at = at.at;
  fact.event = at.events + 1;
  fact.text = scenario::print(*command);
  if (sim::is_one_of<sim::Crash, sim::Restart, sim::Pause, sim::Resume>(*command))
    machine_command_ = fact.event;
  News news = News::kSetting;
  const analysis::Intent intent = analysis::intent_of(*command);
  if (intent == analysis::Intent::kRead || intent == analysis::Intent::kWrite)
    news = News::kRequest;
  if (intent == analysis::Intent::kCut) news = News::kCut;
  if (intent == analysis::Intent::kRepair) {
    news = News::kHeal;
    last_heal_ = fact.event;
  }
  add(news, fact);
  headlines_.back().command = std::make_shared<const sim::Command>(*command);
}

void Chronicle::forget_command(const sim::Position& at) {
  if (headlines_.empty() || headlines_.back().at != at || !headlines_.back().commanded) return;
  headlines_.pop_back();
  if (!stirs_.empty() && stirs_.back() == at) stirs_.pop_back();
  const auto heal = std::find_if(headlines_.rbegin(), headlines_.rend(),
                                 [](const Headline& one) { return one.news == News::kHeal; });
  last_heal_ = heal == headlines_.rend() ? 0 : heal->at.events;
}

void Chronicle::stir(const sim::Fact& fact) {
  const sim::Position at = position_of(fact);
  if (stirs_.empty() || stirs_.back() != at) stirs_.push_back(at);
}

void Chronicle::note_election(const sim::Fact& fact, std::optional<session::MilestoneKind> turn) {
  if (fact.kind == sim::FactKind::kVote || fact.kind == sim::FactKind::kRole)
    ballots_.push_back(fact);
  if (fact.kind == sim::FactKind::kRole) {
    if (fact.core.reason == raft::Reason::kAskedToCampaign) ordered_.insert(fact.node);
    if (fact.core.reason == raft::Reason::kElectionTimeout) ordered_.erase(fact.node);
    stir(fact);
    if (turn == session::MilestoneKind::kLeader) {
      add(News::kLeader, fact);
    } else if (turn == session::MilestoneKind::kStepDown) {
      // No picture shows a leader that gives up in the event of its win.
      const Headline& last = headlines_.back();
      if (last.news == News::kLeader && last.fact.node == fact.node &&
          last.at.events == fact.event) {
        headlines_.pop_back();
      } else {
        add(News::kStepDown, fact);
      }
    }
  }
  // The term of a pre-vote has not begun.
  if (fact.kind != sim::FactKind::kReceive || fact.content == nullptr ||
      fact.content->type == raft::MessageType::kPreVote)
    return;
  auto& terms = heard_[fact.node];
  if (terms.empty() || terms.rbegin()->first < fact.content->term)
    terms[fact.content->term] = fact.event;
}

void Chronicle::note_machine(const sim::Fact& fact, std::optional<session::MilestoneKind> turn) {
  using enum session::MilestoneKind;
  if (turn == kHalt) halted_.insert(fact.node);
  // A restart first ends the node's process. That is no news if the node has stopped already.
  if (turn == kCrash && halted_.erase(fact.node) > 0) return;
  if (turn == kRestart) halted_.erase(fact.node);
  if (fact.kind == sim::FactKind::kStart || turn == kRestart || turn == kResume)
    returns_[fact.node] = fact.event;
  if (turn == kRestart || turn == kResume) add(News::kRestart, fact);
  if (turn == kPause) add(News::kCrash, fact);
  if (turn != kCrash && turn != kHalt) return;
  // An entry that the node was just replacing or appending is not on its disk.
  while (!headlines_.empty() && headlines_.back().at.events == fact.event &&
         headlines_.back().fact.node == fact.node &&
         (headlines_.back().news == News::kOverwrite || headlines_.back().news == News::kCaughtUp))
    headlines_.pop_back();
  add(News::kCrash, fact);
}

void Chronicle::note_log(const sim::Fact& fact, std::optional<session::MilestoneKind> turn) {
  using enum sim::FactKind;
  const bool leads = fact.role == raft::Role::kLeader;
  if (turn == session::MilestoneKind::kOverwrite) add(News::kOverwrite, fact);
  if (turn == session::MilestoneKind::kSnapshotInstalled) add(News::kSnapshot, fact);
  if (turn == session::MilestoneKind::kCompaction) add(News::kCompacted, fact);
  if (fact.kind == kConfig && was_leader_ && fact.commit > changed_) {
    changed_ = fact.commit;
    add(News::kMembers, fact);
  }
  if (fact.kind == kAppend && !leads && !fact.entries.empty() && fact.entries.front() != nullptr &&
      lives_.of(*fact.entries.front()).first_append <
          std::max({last_heal_, returns_[fact.node], std::uint64_t{1}}))
    add(News::kCaughtUp, fact);
  if (const Life* old = fact.kind == kCommit && leads ? lives_.inherited(fact) : nullptr) {
    add(News::kInherited, fact);
    headlines_.back().fact.entries = {old->entry};
  }
  if (fact.kind == kAppend || fact.kind == kCommit || fact.kind == kApply ||
      (fact.kind == kDurable && !fact.entries.empty())) {
    stir(fact);
    effects_.push_back({position_of(fact), fact.kind == kCommit && leads
                                               ? Effect::Kind::kLeaderCommits
                                               : Effect::Kind::kOther});
  }
}

void Chronicle::note_message(const sim::Fact& fact) {
  const auto* loss = std::get_if<sim::Loss>(&fact.detail);
  const bool by_hand =
      (loss != nullptr && *loss == sim::Loss::kByHand) || fact.kind == sim::FactKind::kReceive;
  if (by_hand && !headlines_.empty() && headlines_.back().at.events == fact.event &&
      headlines_.back().news == News::kSetting) {
    headlines_.back().fact.message_type = fact.message_type;
    headlines_.back().fact.from = fact.from;
    headlines_.back().fact.to = fact.to;
  }
  if (fact.kind != sim::FactKind::kSend) return;
  if (fact.content != nullptr && fact.content->type == raft::MessageType::kVoteReply &&
      fact.content->reject)
    effects_.push_back({position_of(fact), Effect::Kind::kVoteRefused});
  if (fact.message_type == "timeout-now")
    orders_.push_back({News::kHandover, position_of(fact), fact});
  if (fact.message_type == "snapshot-chunk" && fact.chunk <= 1)
    orders_.push_back({News::kSnapshotSent, position_of(fact), fact});
}

void Chronicle::note_client(const sim::Fact& fact, std::optional<session::MilestoneKind> turn) {
  if (fact.client >= sim::kFirstWorkloadClient) return;
  if (std::holds_alternative<sim::Ending>(fact.detail)) add(News::kAnswer, fact);
  if (turn == session::MilestoneKind::kRetry) {
    retries_.emplace(std::get<sim::TriesAgain>(fact.detail).request, fact.event);
    stir(fact);
    effects_.push_back({position_of(fact), Effect::Kind::kRetry});
  }
}

void Chronicle::on_fact(const sim::Fact& fact) {
  if (fact.event == 0) return;
  if (beats_.empty() || fact.at - beats_.back().at >= sim::ticks(1)) {
    beats_.push_back(position_of(fact));
    if (on_tick_) on_tick_(fact.event);
  }
  lives_.on_fact(fact);
  was_leader_ = turns_.leaders.contains(fact.node);
  const std::optional<session::MilestoneKind> turn = turns_.see(fact);
  if (decisions::weight_of(fact) == decisions::Weight::kRefusal && !headlines_.empty() &&
      headlines_.back().at.events == fact.event) {
    headlines_.back().refuser = fact.node;
    // A refused change of members may still have made a new node.
    if (headlines_.back().is<sim::Campaign, sim::Transfer, sim::Compact, sim::ForgetLeader>())
      forget_command(position_of(fact));
  }
  const raft::EventKind kind = fact.core.kind;
  if (fact.has_core &&
      (fact.core.reason == raft::Reason::kHeldByMajority ||
       kind == raft::EventKind::kReadConfirmed || kind == raft::EventKind::kProposalDropped ||
       kind == raft::EventKind::kProgressLowered))
    decisions_.push_back({fact.event, fact.node, fact.term, fact.core});
  note_election(fact, turn);
  note_machine(fact, turn);
  note_log(fact, turn);
  note_message(fact);
  note_client(fact, turn);
}

// A broken cluster violates a property again and again, so only the first time is news. But each
// wrong answer to a user is.
void Chronicle::add_violations(session::Session& session) {
  std::set<check::Property> told;
  for (const check::Violation& violation : session.violations()) {
    if (violation.event == 0 || violation.property == check::Property::kLinearizability ||
        !told.insert(violation.property).second)
      continue;
    Headline headline{.news = News::kViolation,
                      .at = {violation.at, violation.event},
                      .property = violation.property};
    headline.fact.text = violation.text.text();
    headlines_.push_back(std::move(headline));
  }
  const sim::Requests& requests = session.view().requests;
  check::HistoryWatch watch(session.held_at_boot());
  watch.follow(requests, session.position().events, check::kLinearizabilitySteps);
  for (const check::Unexplained& answer : watch.unexplained()) {
    const sim::RequestView& request = requests[static_cast<std::size_t>(answer.request - 1)];
    if (!answer.holds_at(watch.upto()) || !request.returned) continue;
    const bool first = told.insert(check::Property::kLinearizability).second;
    if (!first && request.client >= sim::kFirstWorkloadClient) continue;
    headlines_.push_back({.news = News::kViolation,
                          .at = {*request.returned, request.return_event},
                          .request = request.id,
                          .property = check::Property::kLinearizability,
                          .newer = answer.newer});
  }
}

void Chronicle::finish(session::Session& session) {
  const std::size_t known = headlines_.size();
  add_violations(session);
  for (const Headline& violation : std::span(headlines_).subspan(known))
    stirs_.push_back(violation.at);
  std::sort(stirs_.begin(), stirs_.end(), is_before);
  end_ = session.position();
  for (Headline& lost : lost_elections(ballots_, std::span(headlines_).first(known), end_))
    headlines_.push_back(std::move(lost));
  for (Headline& busy : busy_headlines(headlines_, session.view().requests))
    headlines_.push_back(std::move(busy));
  for (const auto& [order, effect] : {std::pair(News::kHandover, News::kLeader),
                                      std::pair(News::kSnapshotSent, News::kSnapshot)}) {
    if (const Headline* first = first_obeyed(orders_, order, headlines_, effect))
      headlines_.push_back(*first);
  }
  std::stable_sort(headlines_.begin(), headlines_.end(),
                   [](const Headline& a, const Headline& b) { return a.at.events < b.at.events; });
  bursts_ = bursts_of({headlines_, effects_, beats_, session.view().requests});
}

std::span<const Headline> Chronicle::headlines(const Span& span) const {
  const auto after = [this](const sim::Position& at) {
    return std::partition_point(headlines_.begin(), headlines_.end(),
                                [&](const Headline& one) { return one.at.events <= at.events; });
  };
  return {headlines_.data() + (after(span.from) - headlines_.begin()),
          static_cast<std::size_t>(after(span.to) - after(span.from))};
}

std::span<const sim::Fact> Chronicle::ballots(const Span& span) const {
  const auto after = [this](const sim::Position& at) {
    return std::partition_point(ballots_.begin(), ballots_.end(),
                                [&](const sim::Fact& one) { return one.event <= at.events; });
  };
  return {ballots_.data() + (after(span.from) - ballots_.begin()),
          static_cast<std::size_t>(after(span.to) - after(span.from))};
}

std::span<const LeaderDecision> Chronicle::decisions(std::uint64_t after,
                                                     std::uint64_t through) const {
  const auto past = [this](std::uint64_t event) {
    return std::partition_point(decisions_.begin(), decisions_.end(),
                                [event](const LeaderDecision& one) { return one.event <= event; });
  };
  const auto first = past(std::min(after, through));
  return {decisions_.data() + (first - decisions_.begin()),
          static_cast<std::size_t>(past(through) - first)};
}

bool Chronicle::has_retried(std::uint64_t request, const sim::Position& by) const {
  const auto found = retries_.find(request);
  return found != retries_.end() && found->second <= by.events;
}

const Headline* Chronicle::first_violation() const {
  const auto found = std::find_if(headlines_.begin(), headlines_.end(),
                                  [](const Headline& one) { return one.news == News::kViolation; });
  return found == headlines_.end() ? nullptr : &*found;
}

bool Chronicle::has_heard(raft::NodeId node, raft::Term term, const sim::Position& by) const {
  const auto terms = heard_.find(node);
  if (terms == heard_.end()) return false;
  const auto first = terms->second.lower_bound(term);
  return first != terms->second.end() && first->second <= by.events;
}

bool Chronicle::stirs(const Span& span) const {
  return std::any_of(stirs_.begin(), stirs_.end(), [&](const auto& at) { return span.has(at); });
}

std::vector<std::pair<sim::Instant, sim::Instant>> Chronicle::lulls(const Span& span) const {
  std::vector<std::pair<sim::Instant, sim::Instant>> found;
  sim::Instant last = span.from.at;
  const auto quiet_until = [&](sim::Instant at) {
    if (at - last >= kLull)
      found.emplace_back(last + kMargin, sim::Instant{at.millis - kMargin.millis});
    last = at;
  };
  for (const sim::Position& at : stirs_) {
    if (span.has(at)) quiet_until(at.at);
  }
  quiet_until(span.to.at);
  return found;
}

}  // namespace story
