#include "app/teaching/story/telling/close_up_words.h"

#include <algorithm>

#include "app/simulation/decisions/words.h"
#include "app/simulation/teller/narrate.h"
#include "app/teaching/lesson/outline/moving.h"
#include "app/teaching/story/telling/wording.h"
#include "raft/node_name.h"

namespace story {

using words::phrase;

std::optional<CloseLook> look_into(const Decided& decided) {
  if (decided.command != nullptr) return std::nullopt;
  const decisions::Letter& letter = decided.letter;
  if (letter.id != 0 && letter.from.client + letter.to.client == 0)
    return CloseLook{.message = letter.id};
  if (decided.who.node == raft::kNoNode) return std::nullopt;
  return CloseLook{.node = decided.who.node};
}

Result<Told> tell_close_up(Played& played, const sim::Position& at, const CloseLook& look) {
  RAFT_TRY(move_session(played.session, at));
  if (look.message == 0) {
    if (played.session.view().node(look.node) == nullptr) return Told{};
    decisions::Reader reader = played.session.decisions();
    const Decided* last =
        reader.latest(decisions::after_event(at.events), {}, [&look](const Decided& one) {
          return one.who.node == look.node && one.rank() >= decisions::Rank::kStep &&
                 one.command == nullptr;
        });
    return Told{.title = phrase("Inside {1}", look.node),
                .reason = last == nullptr ? words::Phrase()
                                          : phrase("Its last step: {1}",
                                                   as_sentence(decisions::clause_of(*last))),
                .focus = "node " + raft::node_name(look.node) + ", panel disk"};
  }
  const std::deque<sim::Fact>& facts = played.session.facts();
  const auto sent = std::find_if(facts.begin(), facts.end(), [&look](const sim::Fact& fact) {
    return fact.message == look.message && fact.from.node != raft::kNoNode &&
           fact.to.node != raft::kNoNode;
  });
  if (sent == facts.end()) return Told{};
  Told told{
      .title = phrase("Inside {1} from {2} to {3}", words::kind_of_message(sent->message_type),
                      sent->from.node, sent->to.node),
      .focus = "link " + raft::node_name(sent->from.node) + "->" + raft::node_name(sent->to.node) +
               ", show message m" + std::to_string(look.message)};
  std::vector<Decided> effects =
      decided_in(played, {{sent->at, sent->event - 1}, at}, [&look](const Decided& one) {
        return one.letter.id == look.message && (is_loss(one) || one.who == one.letter.to);
      });
  if (effects.empty()) return told;
  const decisions::Rank least =
      std::min(decisions::Rank::kStep,
               std::max_element(effects.begin(), effects.end(), has_lower_rank)->rank());
  std::erase_if(effects, [least](const Decided& one) { return one.rank() < least; });
  if (effects.size() > 2) effects.erase(effects.begin() + 2, effects.end());
  for (const Decided& effect : effects)
    told.reason = then(told.reason, as_sentence(decisions::clause_of(effect)));
  told.notes =
      phrase("This close-up looks back at tick {1}. Read the message first, and then the checks.",
             sim::short_text({effects.front().at.millis}));
  return told;
}

}  // namespace story
