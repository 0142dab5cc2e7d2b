#include "app/teaching/story/telling/telling.h"

#include <algorithm>
#include <utility>

#include "app/explaining/explain/situation.h"
#include "app/explaining/why/answer.h"
#include "app/presenting/for_class/content.h"
#include "app/presenting/news.h"
#include "app/presenting/stops.h"
#include "app/simulation/analysis/nodes.h"
#include "app/simulation/decisions/words.h"
#include "app/simulation/teller/requests.h"
#include "app/simulation/teller/rule_behind.h"
#include "app/teaching/lesson/outline/moving.h"
#include "app/teaching/lesson/outline/shortened.h"
#include "app/teaching/story/played/blame.h"
#include "app/teaching/story/played/passage.h"
#include "app/teaching/story/telling/wording.h"

namespace story {
namespace {

using explain::HeadlineTopic;
using words::phrase;
using words::Phrase;

// A step tells only what follows the time that is trimmed at its start.
Span without_skipped_start(const Played& played, Span span) {
  for (const Span& trim : played.trimmed) {
    if (trim.from == span.from && is_before(trim.to, span.to)) span.from = trim.to;
  }
  return span;
}

// Prefers the stop that the wall would show now to the latest turn.
presenting::News latest_news(Played& played, const Span& span) {
  constexpr std::size_t kMostTried = 12;
  const presenting::ToldRun run = presenting::told_run(played.session);
  std::vector<Decided> all = turns_in(played, span);
  const std::vector<Decided> stop = presenting::newest_stop(run);
  if (!stop.empty() && span.has(stop.back().position()) &&
      (all.empty() || all.back().id < stop.back().id))
    all.push_back(stop.back());
  for (std::size_t back = 1; back <= std::min(all.size(), kMostTried); ++back) {
    presenting::News news = presenting::news_of_event(run, all[all.size() - back].id.event);
    if (news.told.event != 0) return news;
  }
  return {};
}

// The wall's second line may also tell a user what to try. A slide has no use for that.
explain::Headline standing_of(const sim::ClusterView& view, bool prefers_request) {
  explain::Headline said;
  // A slide draws no client that only makes load.
  if (prefers_request && !view.requests.empty() &&
      view.requests.back().client < sim::kFirstWorkloadClient)
    said = explain::headline_about(view, HeadlineTopic::kRequest, view.requests.size());
  if (said.first.empty()) said = explain::situation_of(view);
  const bool advises =
      said.topic == HeadlineTopic::kNoMajority || said.topic >= HeadlineTopic::kFault;
  said.next.resize(advises ? 0 : std::min<std::size_t>(said.next.size(), 1));
  return said;
}

Phrase as_sentences(const std::vector<Phrase>& clauses) {
  Phrase text;
  for (const Phrase& clause : clauses) text = then(text, as_sentence(clause));
  return text;
}

void tell_standing(const sim::ClusterView& view, Told& told) {
  const explain::Headline said = standing_of(view, true);
  told.title = said.first.capitalised();
  told.standing = as_sentences(said.next);
}

// Below a command stands the situation that it has made. Below any other decision stands its rule,
// and then the trouble of the cluster.
void tell_news(const presenting::News& news, const sim::ClusterView& view, bool is_commanded,
               Told& told) {
  const Decided& decided = *news.decision;
  told.event = news.told.event;
  told.title = news.told.what.capitalised();
  const bool is_fault = news.change >= decisions::Weight::kDiskFault && is_commanded;
  if (!is_fault) told.reason = as_sentence(news.told.why);
  // The wall says only that a node crashes, and the decision also says which entries it loses.
  if (const Phrase whole = decisions::clause_of(decided).capitalised();
      is_fault && news.nodes.size() == 1 && whole.text() != told.title.text() &&
      has_written(decided, decisions::ValueKind::kLog))
    told.reason = as_sentence(whole);

  const explain::Headline said = standing_of(view, false);
  const bool is_told = said.topic == HeadlineTopic::kElection || said.topic == HeadlineTopic::kCalm;
  if (!is_told && (is_commanded || said.topic < HeadlineTopic::kRequest)) {
    told.standing = as_sentence(said.first);
    if (told.reason.empty()) told.standing = then(told.standing, as_sentences(said.next));
  }
  if (!words::keeps_rules(view, decided.who.node)) return;
  told.notes =
      then(as_sentence(decisions::principle_of(decided)), decisions::difference_of(decided));
}

// Returns the rule of the decision that has made the answer what it is. It may be empty.
Phrase cause_of_answer(Played& played, std::uint64_t request) {
  const auto answer = why::answer(played.session, {.asks = why::Asks::kAnswer, .request = request});
  if (!answer) return {};
  const auto link = std::find_if(answer->chain.links.begin(), answer->chain.links.end(),
                                 [](const why::Link& one) { return one.decides; });
  if (link == answer->chain.links.end()) return {};
  decisions::Reader reader = played.session.decisions();
  return as_sentence(
      decisions::principle_of(*reader.at({link->question.event, link->question.number})));
}

void tell_breach(Played& played, const Breach& breach, Told& told) {
  told.standing = {};
  if (breach.newer != 0 && told.event == breach.violation.event) {
    const sim::RequestView& read = played.session.view().requests[breach.request - 1];
    told.reason = then(told.reason, as_sentence(words::local_read_words(read)));
    if (read.request.read != sim::ReadMode::kLocal)
      told.standing = cause_of_answer(played, read.id);
    return;
  }
  if (told.event != 0) told.deeds = then(told.deeds, as_sentence(told.title));
  told.title = presenting::violation_title(breach.violation);
  told.reason = as_sentence(presenting::violation_rule(breach.violation));
  if (&breach != &played.breaches.front()) return;
  if (const std::vector<raft::Mistake> needed = blame_of(played).mistakes.list();
      needed.size() == 1)
    told.standing = phrase("The mistake: {1}.",
                           Phrase::of_key(std::string(raft::mistake_rule(needed.front()))));
}

// True if the title tells this command, alone or together with equal ones.
bool is_in_title(const Decided& command, const presenting::News& news) {
  if (command.id.event == news.told.event) return true;
  return news.stop && std::any_of(news.stop->begin(), news.stop->end(), [&](const Decided& one) {
           return one.id.event == command.id.event && one.rule == news.decision->rule &&
                  analysis::lists(news.nodes, one.who.node);
         });
}

}  // namespace

Phrase Told::text(bool is_discreet) const {
  return then(then(then(deeds, reason), is_discreet ? Phrase() : standing), around);
}

Phrase deed_words(const Played& played, const Decided& command) {
  if (const auto* request = command_of<sim::Request>(command)) {
    const std::string name = shortened(sim::describe(*request));
    return request->via == raft::kNoNode
               ? phrase("A client sends “{1}”.", name)
               : phrase("A client sends “{1}” to {2}.", name, request->via);
  }
  // A command that stops or starts a node is told by what it does.
  decisions::Reader reader = played.session.decisions();
  const Decided* machine = reader.latest(
      decisions::after_event(command.id.event), {},
      [](const Decided& one) { return has_written(one, decisions::ValueKind::kRunning); },
      command.id.event);
  const bool is_of_machine =
      sim::is_one_of<sim::Crash, sim::Restart, sim::Pause, sim::Resume>(*command.command);
  return as_sentence(decisions::clause_of(is_of_machine && machine ? *machine : command));
}

Result<Told> tell(Played& played, const Span& whole, std::optional<std::uint64_t> event) {
  const Span span = without_skipped_start(played, whole);
  RAFT_TRY(move_session(played.session, span.to));
  const std::vector<const Breach*> breaches = breaches_in(played, span);
  if (!breaches.empty()) presenting::check_answers(played.session);
  if (!event && !breaches.empty()) event = breaches.back()->violation.event;
  const presenting::News news =
      event ? presenting::news_of_event(presenting::told_run(played.session), *event)
            : latest_news(played, span);
  const std::vector<Decided> deeds =
      decided_in(played, span, [&played](const Decided& one) { return is_deed(played, one); });
  Told told;
  if (news.told.event == 0) {
    tell_standing(played.session.view(), told);
  } else {
    const bool is_commanded = played.session.command_at(news.told.event) != nullptr;
    tell_news(news, played.session.view(), is_commanded, told);
  }
  // Without a headline, the last restart is the present. It has undone an earlier crash.
  std::uint64_t present = told.event;
  for (const Decided& deed : deeds) {
    if (told.event == 0 && command_of<sim::Restart>(deed)) present = deed.id.event;
  }
  Phrase before, after;
  for (const Decided& deed : deeds) {
    if (is_in_title(deed, news)) continue;
    Phrase& part = deed.id.event < present ? before : told.event == 0 ? told.deeds : after;
    part = then(part, deed_words(played, deed));
  }
  if (!before.empty()) told.around = phrase("Before that: {1}", before);
  if (!after.empty()) told.around = then(told.around, phrase("Then: {1}", after));
  if (!breaches.empty()) tell_breach(played, *breaches.back(), told);
  told.focus = "show decision" + (told.event == 0 ? "" : " " + std::to_string(told.event));
  if (!breaches.empty() && breaches.back()->request != 0) told.focus += ", panel store";
  return told;
}

}  // namespace story
