#include "app/teaching/story/telling/telling.h"

#include <algorithm>
#include <set>
#include <utility>

#include "app/simulation/teller/commands.h"
#include "app/simulation/teller/narrate.h"
#include "app/teaching/lesson/outline/shortened.h"
#include "app/teaching/story/played/contest.h"
#include "app/teaching/story/telling/plot.h"
#include "app/teaching/story/telling/step_words.h"
#include "app/teaching/story/telling/wording.h"
#include "raft/node_name.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;

// Tells a message that a command has delivered or dropped. Empty for any other command.
Phrase message_title(const Headline& command) {
  const sim::Fact& named = command.fact;
  const bool delivers = command.is<sim::Deliver>() && named.from.node != raft::kNoNode &&
                        named.to.node != raft::kNoNode;
  if (!delivers && (!command.is<sim::Drop>() || named.message_type.empty())) return {};
  sim::Fact fact = named;
  fact.kind = delivers ? sim::FactKind::kReceive : sim::FactKind::kDrop;
  return words::headline_of(fact).what;
}

words::CommandWords command_words(const Headline& command) {
  return words::command_words(*command.command, command.fact.text);
}

StepWords setting_step(const Passage& passage, const Headline& command) {
  const std::vector<const Headline*> settings = passage.all(News::kSetting);
  const auto is_candidate = [&](raft::NodeId id) {
    return passage.after.view.node(id)->role == sim::RoleName::kCandidate;
  };
  if (const auto starters = starters_from(*settings.front(), passage.headlines());
      starters.size() > 1 && starters.size() == settings.size() &&
      std::all_of(starters.begin(), starters.end(), is_candidate))
    return {phrase("{1} ask for votes at the same time", all_of(starters)),
            {},
            {},
            "show only, show vote"};
  if (const Phrase delivery = message_title(command);
      command.is<sim::Deliver>() && !delivery.empty()) {
    const bool asks = command.fact.message_type == "vote";
    StepWords point{
        .title = delivery, .focus = plain_focus(command.fact.to.node), .tells = {&command}};
    if (asks) {
      point.text =
          phrase("A node votes for the first candidate that asks, unless that log is behind.");
      point.focus = "show only, show vote";
    }
    if (settings.size() > 1 && settings.front()->is<sim::Deliver>()) {
      point.title = phrase("Messages arrive");
      point.tells.clear();
    }
    return point;
  }
  if (const Phrase loss = message_title(command); !loss.empty()) {
    return {loss,
            phrase("Neither side is told. A sender that gets no answer can only try again."),
            {},
            client_link_focus(command.fact.from, command.fact.to),
            {&command}};
  }
  const words::CommandWords told = command_words(command);
  StepWords point{told.title, as_sentence(told.meaning), {}, plain_focus()};
  if (told.deed == told.title) point.tells = {&command};
  // These commands are about messages.
  if (told.meaning.empty()) point.focus = "show held";
  return point;
}

StepWords point_of(const Passage& passage, const Headline& headline) {
  switch (headline.news) {
    case News::kSetting:
      return setting_step(passage, headline);
    case News::kBusy:
      return busy_step(passage);
    case News::kRequest:
    case News::kAnswer:
      return request_step(passage, headline);
    case News::kHeal:
      return heal_step(passage, headline);
    case News::kRestart:
      return return_step(passage, headline);
    case News::kCut:
      return cut_step(passage, headline);
    case News::kCrash:
      return stop_step(passage, headline);
    case News::kCaughtUp:
      return catch_up_step(passage, headline);
    case News::kCompacted:
      return compaction_step(passage, headline);
    case News::kMembers:
      return members_step(passage, headline);
    case News::kHandover:
      return handover_step(passage, headline);
    case News::kSnapshotSent:
      return sending_step(passage, headline);
    case News::kNoWinner:
      return no_winner_step(passage, headline);
    case News::kStepDown:
      return step_down_step(passage, headline);
    case News::kInherited:
      return inherited_step(passage, headline);
    case News::kSnapshot:
      return snapshot_step(passage, headline);
    case News::kLeader:
      return win_step(passage, headline);
    case News::kOverwrite:
      return overwrite_step(passage, headline);
    case News::kViolation:
      break;
  }
  return violation_step(passage, headline);
}

// A refused candidate may also depose the leader. If the refusal is the point, it keeps the title.
// Returns no title for any other passage.
StepWords chosen_refusal_step(const Passage& passage) {
  const Point* point = chosen_point(passage.played, PointKind::kRefusedCandidate);
  const std::vector<const Headline*> deposed = passage.all(News::kStepDown);
  if (point == nullptr || !passage.span.has(point->seen) || deposed.empty() ||
      !passage.after.leaders().empty())
    return {};
  StepWords refusal = last_try_step(passage);
  refusal.text =
      then(refusal.text, phrase("{1} no longer acts as leader.", deposed.back()->fact.node));
  return refusal;
}

// Of two equal headlines it takes the later one. But later violations just follow from the first.
Result<StepWords> weightiest_point(const Passage& passage) {
  std::vector<const Headline*> all;
  for (const Headline& one : passage.headlines()) {
    // A lost election is out of date once the nodes or the links have changed.
    if (one.news >= News::kHeal && one.news <= News::kCrash)
      std::erase_if(all, [](const Headline* old) { return old->news == News::kNoWinner; });
    all.push_back(&one);
  }
  std::sort(all.begin(), all.end(), [](const Headline* a, const Headline* b) {
    if (a->news != b->news) return a->news > b->news;
    return a->news == News::kViolation ? a < b : a > b;
  });
  for (const auto special : {chosen_refusal_step, walk_back_step, lease_step, old_majority_step}) {
    if (!passage.all(News::kViolation).empty() && special != chosen_refusal_step) break;
    if (StepWords point = special(passage); !point.title.empty()) return point;
  }
  if (const Headline* chosen = chosen_violation(passage)) all.insert(all.begin(), chosen);
  for (const Headline* one : all) {
    StepWords point = one->is<sim::Campaign>() && one->at.at < passage.span.to.at
                          ? last_try_step(passage)
                          : StepWords();
    if (point.title.empty()) point = point_of(passage, *one);
    point.headline = one;
    if (!point.title.empty()) return point;
  }
  const bool ends = all.empty() && passage.span.to == passage.played.chronicle.end() &&
                    passage.span.from != sim::Position{};
  // The draft of a point adds its own last step.
  if (!ends || (passage.played.plot != nullptr && passage.played.plot->chosen)) {
    if (StepWords timer = timer_step(passage); !timer.title.empty()) return timer;
    StepWords failed = last_try_step(passage);
    return failed.title.empty() ? quiet_step(passage) : failed;
  }
  RAFT_TRY_ASSIGN(const Plot* plot, plot_of(passage.played));
  return ending_step(passage, *plot);
}

// A step tells only what follows the time that is trimmed at its start.
Span without_skipped_start(const Played& played, Span span) {
  for (const Span& trim : played.trimmed) {
    if (trim.from == span.from && is_before(trim.to, span.to)) span.from = trim.to;
  }
  return span;
}

// Tells a command that the title does not tell, together with what explains it.
Phrase side_deed_words(const Passage& passage, const Headline& command, const StepWords& point) {
  const sim::RequestView* request = passage.request_of(command);
  if (request != nullptr && request->outcome != sim::Outcome::kPending)
    return outcome_words(*request);
  Phrase deed = joint_deed_words(passage, command);
  if (command.refuser != raft::kNoNode) return then(deed, phrase("{1} refuses.", command.refuser));
  if (&command == point.headline || !command.is<sim::SetOption, sim::SetMistake>()) return deed;
  return then(deed, as_sentence(command_words(command).meaning));
}

// True if a reader would take the reason for that of the last deed, and not for that of the title.
bool needs_title_again(const Passage& passage, const StepWords& point) {
  if (point.headline == nullptr || point.text.empty()) return false;
  if (point.headline->news == News::kNoWinner)
    return passage.all(News::kSetting).size() + passage.all(News::kNoWinner).size() <
           passage.headlines().size();
  return point.headline->news == News::kAnswer ||
         std::count(point.tells.begin(), point.tells.end(), point.headline) > 0;
}

}  // namespace

std::string plain_focus(raft::NodeId highlighted) {
  return (highlighted == raft::kNoNode ? "" : "node " + raft::node_name(highlighted) + ", ") +
         "show only";
}

std::string client_link_focus(const sim::Endpoint& from, const sim::Endpoint& to) {
  if (from.client == 0 && to.client == 0) return plain_focus();
  return plain_focus(from.client == 0 ? from.node : to.node) + ", panel clients";
}

std::string entry_focus(raft::Index index) { return "log " + std::to_string(index.value); }

std::string message_focus(const Passage& passage, const sim::Fact& send) {
  const auto& flying = passage.played.session.view().messages;
  const auto is_it = [&send](const sim::MessageView& one) { return one.id == send.message; };
  if (std::none_of(flying.begin(), flying.end(), is_it)) return "";
  return "link " + raft::node_name(send.from.node) + "->" + raft::node_name(send.to.node) + ", " +
         plain_focus();
}

Phrase deed_words(const Passage& passage, const Headline& command) {
  if (const sim::RequestView* request = passage.request_of(command)) {
    const std::string name = request_name(*request);
    return request->request.via == raft::kNoNode
               ? phrase("A client sends “{1}”.", name)
               : phrase("A client sends “{1}” to {2}.", name, request->request.via);
  }
  if (const Phrase message = message_title(command); !message.empty()) return as_sentence(message);
  const Phrase deed = machine_deed(passage, command);
  return deed.empty() ? as_sentence(command_words(command).deed) : deed;
}

Phrase joint_deed_words(const Passage& passage, const Headline& command) {
  std::size_t covered = 0;
  std::set<raft::NodeId> started;
  for (const Headline& one : passage.headlines()) {
    if (!one.commanded) continue;
    const std::vector<raft::NodeId> starters = starters_from(one, passage.headlines());
    if (&one == &command && covered > 0) return {};
    if (&one == &command && starters.size() > 1)
      return phrase("{1} are told to start an election at the same time.", all_of(starters));
    if (&one == &command && starters.size() == 1 && !started.insert(starters.front()).second)
      return phrase("{1} is told to start another election.", starters.front());
    if (&one == &command) break;
    if (!starters.empty()) started.insert(starters.front());
    if (covered == 0) covered = starters.size();
    if (covered > 0) --covered;
  }
  return deed_words(passage, command);
}

Phrase Told::text(bool is_discreet) const {
  return then(then(deeds, is_discreet ? discreet : reason), others);
}

Result<Told> tell(Played& played, const Span& span) {
  RAFT_TRY_ASSIGN(const Passage passage, passage_of(played, without_skipped_start(played, span)));
  RAFT_TRY_ASSIGN(const StepWords point, weightiest_point(passage));
  Phrase text, others;
  for (const Headline& one : passage.headlines()) {
    if (!one.commanded || std::count(point.tells.begin(), point.tells.end(), &one) > 0) continue;
    Phrase& part = point.headline != nullptr && point.headline->at.at < one.at.at ? others : text;
    part = then(part, side_deed_words(passage, one, point));
  }
  // In the reason, "it" is the title's request. So other requests are told after it.
  const std::size_t of_requests =
      passage.all(News::kAnswer).size() + passage.all(News::kRequest).size();
  if (of_requests == passage.headlines().size()) others = then(std::exchange(text, {}), others);
  if (!text.empty() && needs_title_again(passage, point))
    text = then(text, as_sentence(point.title));
  return Told{point.title,
              text,
              others,
              then(point.text, point.hint),
              point.text,
              point.foretells,
              point.focus,
              passage.headlines().empty() && last_try_step(passage).title != point.title,
              point.headline == nullptr ? Phrase() : notes_on(passage, *point.headline)};
}

}  // namespace story
