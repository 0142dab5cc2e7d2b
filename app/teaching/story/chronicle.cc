#include "app/teaching/story/chronicle.h"

#include <algorithm>

#include "app/simulation/checks/history_watch.h"
#include "app/simulation/scenario/print.h"

namespace story {
namespace {

// A burst ends after this much quiet. Clients of a workload never rest, so it also ends this long
// after its last headline.
constexpr sim::Duration kQuiet{2500}, kLongest{6000};
constexpr sim::Duration kLull{4000}, kMargin{1000};

sim::Position position_of(const sim::Fact& fact) { return {fact.at, fact.event}; }

template <class... Kinds>
bool is_one_of(const sim::Command& command) {
  return (std::holds_alternative<Kinds>(command) || ...);
}

bool is_within_burst(const Burst& burst, const Headline& last, sim::Instant at) {
  return at - burst.span.to.at <= kQuiet && at - last.at.at <= kLongest;
}

bool joins_burst(const Burst& burst, const Headline& last, const Headline& headline) {
  if (!is_within_burst(burst, last, headline.at.at)) return false;
  if (!headline.commanded || (last.commanded && last.at.at == headline.at.at)) return true;
  return headline.news == News::kRequest && burst.news == News::kRequest;
}

}  // namespace

void Chronicle::add(News news, const sim::Fact& fact) {
  Headline headline{news, position_of(fact), fact, fact.kind == sim::FactKind::kCommand,
                    leaders_.contains(fact.node)};
  headline.ordered = news == News::kLeader && ordered_.contains(fact.node);
  if (news == News::kAnswer) headline.request = fact.message;
  // A command such as `crash` is told by what it does.
  if (fact.event == machine_command_ && !headline.commanded) {
    machine_command_ = 0;
    headline.commanded = true;
    headlines_.pop_back();
  }
  headlines_.push_back(std::move(headline));
  stir(fact, false);
}

void Chronicle::on_begin(const scenario::Statement& statement, const sim::Position& at) {
  const auto* command = std::get_if<sim::Command>(&statement.what);
  // A timer that is set only stands in for chance.
  if (command == nullptr || is_one_of<sim::SetTimer>(*command)) return;
  sim::Fact fact;
  fact.kind = sim::FactKind::kCommand;
  fact.at = at.at;
  fact.event = at.events + 1;
  fact.text = scenario::print(*command);
  if (is_one_of<sim::Crash, sim::Restart, sim::Pause, sim::Resume>(*command))
    machine_command_ = fact.event;
  if (is_one_of<sim::Request>(*command)) return add(News::kRequest, fact);
  if (is_one_of<sim::Heal, sim::Mend>(*command)) return add(News::kHeal, fact);
  add(is_one_of<sim::Partition, sim::LinksOnly, sim::Cut>(*command) ? News::kCut : News::kSetting,
      fact);
}

void Chronicle::stir(const sim::Fact& fact, bool effect) {
  const sim::Position at = position_of(fact);
  if (stirs_.empty() || stirs_.back() != at) stirs_.push_back(at);
  if (effect && (effects_.empty() || effects_.back() != at)) effects_.push_back(at);
}

void Chronicle::note_election(const sim::Fact& fact) {
  const bool vote = fact.has_core && !fact.core.pre_vote &&
                    (fact.core.kind == raft::EventKind::kVoteGranted ||
                     fact.core.kind == raft::EventKind::kVoteRefused);
  if (vote) votes_.push_back(fact);
  if (fact.kind == sim::FactKind::kRole) {
    if (fact.core.reason == raft::Reason::kAskedToCampaign) ordered_.insert(fact.node);
    if (fact.core.reason == raft::Reason::kElectionTimeout) ordered_.erase(fact.node);
  }
  // The term of a pre-vote has not begun.
  if (fact.kind != sim::FactKind::kReceive || fact.content == nullptr ||
      fact.content->type == raft::MessageType::kPreVote)
    return;
  auto& terms = heard_[fact.node];
  if (terms.empty() || terms.rbegin()->first < fact.content->term)
    terms[fact.content->term] = fact.event;
}

void Chronicle::on_fact(const sim::Fact& fact) {
  using enum sim::FactKind;
  if (fact.event == 0) return;
  const bool of_user = fact.client < sim::kFirstWorkloadClient;
  const auto* note = std::get_if<kv::Note>(&fact.detail);
  lives_.on_fact(fact);
  note_election(fact);
  if (fact.kind == kHalt) halted_.insert(fact.node);
  // A restart first ends the node's process. That is no news if the node has stopped already.
  if (fact.kind == kCrash && halted_.erase(fact.node) > 0) return;
  if (fact.kind == kRestart) halted_.erase(fact.node);
  if (fact.kind == kRole && fact.role == raft::Role::kLeader) {
    add(News::kLeader, fact);
    leaders_.insert(fact.node);
  } else if (fact.kind == kRole) {
    stir(fact, leaders_.erase(fact.node) > 0);
  } else if (fact.kind == kCrash || fact.kind == kHalt) {
    // An entry that the node was just replacing stays on its disk.
    if (!headlines_.empty() && headlines_.back().news == News::kOverwrite &&
        headlines_.back().at.events == fact.event && headlines_.back().fact.node == fact.node)
      headlines_.pop_back();
    add(fact.kind == kCrash ? News::kCrash : News::kOther, fact);
    leaders_.erase(fact.node);
  } else if (fact.kind == kRestart || fact.kind == kTruncate) {
    add(fact.kind == kRestart ? News::kRestart : News::kOverwrite, fact);
  } else if (fact.kind == kPause || fact.kind == kResume ||
             (note != nullptr && note->kind == kv::NoteKind::kPlacedSnapshot)) {
    add(News::kOther, fact);
  } else if (of_user && std::holds_alternative<sim::Ending>(fact.detail)) {
    add(News::kAnswer, fact);
  } else if (of_user && std::holds_alternative<sim::TriesAgain>(fact.detail)) {
    add(News::kRetry, fact);
  } else if (fact.kind == kAppend || fact.kind == kCommit || fact.kind == kApply ||
             (fact.kind == kDurable && !fact.entries.empty())) {
    stir(fact, true);
  }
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

void Chronicle::find_bursts() {
  const Headline* last = nullptr;
  auto effect = effects_.begin();
  const auto follow_effects = [&](std::uint64_t before) {
    for (; effect != effects_.end() && effect->events < before; ++effect) {
      if (last != nullptr && is_within_burst(bursts_.back(), *last, effect->at))
        bursts_.back().span.to = *effect;
    }
  };
  for (const Headline& headline : headlines_) {
    follow_effects(headline.at.events);
    if (last == nullptr || !joins_burst(bursts_.back(), *last, headline))
      bursts_.push_back({{{headline.at.at, headline.at.events - 1}, headline.at}, headline.news});
    bursts_.back().span.to = headline.at;
    bursts_.back().news = std::max(bursts_.back().news, headline.news);
    last = &headline;
  }
  follow_effects(UINT64_MAX);
}

void Chronicle::finish(session::Session& session) {
  const std::size_t known = headlines_.size();
  add_violations(session);
  for (const Headline& violation : std::span(headlines_).subspan(known))
    stirs_.push_back(violation.at);
  std::sort(stirs_.begin(), stirs_.end(), is_before);
  std::stable_sort(headlines_.begin(), headlines_.end(),
                   [](const Headline& a, const Headline& b) { return a.at.events < b.at.events; });
  find_bursts();
}

std::span<const Headline> Chronicle::headlines(const Span& span) const {
  const auto after = [this](const sim::Position& at) {
    return std::partition_point(headlines_.begin(), headlines_.end(),
                                [&](const Headline& one) { return one.at.events <= at.events; });
  };
  return {headlines_.data() + (after(span.from) - headlines_.begin()),
          static_cast<std::size_t>(after(span.to) - after(span.from))};
}

std::vector<const sim::Fact*> Chronicle::votes(const Span& span) const {
  std::vector<const sim::Fact*> found;
  for (const sim::Fact& vote : votes_) {
    if (span.has(position_of(vote))) found.push_back(&vote);
  }
  return found;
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
