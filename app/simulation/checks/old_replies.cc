#include "app/simulation/checks/old_replies.h"

#include <string_view>
#include <utility>

namespace check {
namespace {

constexpr std::string_view kRuleOfTerms = "§5.1";

bool comes_from_counting(const Difference& difference) {
  return difference.name.ends_with("-without-majority") ||
         difference.name == "match-unacknowledged";
}

}  // namespace

void OldReplies::received(const WatchedNode& node, const Said& reply, const sim::Position& at) {
  // Some programs leave the term out of their replies.
  if (reply.term.value > 0 && reply.term < node.term) latest_ = {reply, node.term, at.events};
}

void OldReplies::explain(Differences& found) {
  using words::phrase;
  const std::optional<Arrival> old = std::exchange(latest_, std::nullopt);
  if (!old) return;
  for (auto one = found.rbegin(); one != found.rend() && (*one)->evidence.events == old->event;
       ++one) {
    if ((*one)->node != old->reply.to || !comes_from_counting(**one)) continue;
    Difference out = **one;
    out.text = phrase("{1} is in term {2}, and counts an old reply that {3} sent in term {4}: {5}",
                      out.node, old->nodes_term, old->reply.from, old->reply.term, out.text);
    out.rule = phrase("A node ignores a reply of an older term.");
    out.deed = phrase("Yours is in term {1}, and counts a reply of term {2} from {3}.",
                      old->nodes_term, old->reply.term, old->reply.from);
    out.cite = kRuleOfTerms;
    *one = std::make_shared<const Difference>(std::move(out));
  }
}

bool is_about_old_reply(const Difference& difference) {
  return comes_from_counting(difference) && difference.cite == kRuleOfTerms;
}

}  // namespace check
