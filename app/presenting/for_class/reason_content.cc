#include "app/presenting/for_class/reason_content.h"

#include <algorithm>
#include <map>
#include <utility>

#include "app/presenting/for_class/content_parts.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/decisions/decision.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/node_names.h"

namespace presenting {
namespace {

using decisions::Decision;

void mark_entry(raft::NodeId node, raft::Index index, picture::Content& content) {
  const picture::Highlight cell{index.value, index.value, node};
  const picture::Node* shown = content.node(node);
  if (shown != nullptr && shown->log && index.value > shown->log->compacted &&
      std::count(content.highlights.begin(), content.highlights.end(), cell) == 0)
    content.highlights.push_back(cell);
}

// The message that the decision has answered stands at its receiver, and a lost one where it ended.
void add_input(const Stage& stage, const Decision& decision, picture::Content& content) {
  const decisions::Letter& letter = decision.letter;
  if (letter.id == 0 || letter.from.client + letter.to.client != 0) return;
  const sim::Fact* end = last_fact(stage, [&letter](const sim::Fact& fact) {
    return fact.message == letter.id &&
           (fact.kind == sim::FactKind::kReceive || fact.kind == sim::FactKind::kDrop);
  });
  const auto is_on_its_link = [&letter](const picture::Message& one) {
    return one.from == letter.from.node && one.to == letter.to.node &&
           one.kind != picture::MessageKind::kDot;
  };
  if (end == nullptr ||
      std::any_of(content.messages.begin(), content.messages.end(), is_on_its_link))
    return;
  picture::Message input = arrived_message(*end);
  if (end->kind == sim::FactKind::kDrop) {
    input.passage = picture::Passage::kLost;
    input.share = 0.5F;
  }
  content.messages.push_back(std::move(input));
}

}  // namespace

const char* sign_between(std::uint64_t left, std::uint64_t right, bool is_ordered) {
  if (left == right) return "=";
  if (!is_ordered) return "≠";
  return left < right ? "<" : ">";
}

bool shows_entry(const picture::Node& node, const decisions::ComparedEntry& entry) {
  if (!node.log) return false;
  const picture::Stretch* shown = node.log->stretch_at(entry.index.value);
  return shown != nullptr ? shown->term == entry.term
                          : entry.term.value == 0 || entry.index.value <= node.log->compacted;
}

picture::Reason shown_reason(const decisions::Reason& reason,
                             const std::vector<std::string>& names) {
  picture::Reason out{.words = lesson::with_names(reason.words.text(), names)};
  if (!reason.comparison) return out;
  const decisions::Comparison& both = *reason.comparison;
  const auto side_of = [&](const decisions::Operand& one) {
    return picture::Reason::Side{both.of_terms ? words::tr("term") : words::tr("entry"), one.number,
                                 raft::Term{both.of_terms ? one.number : 0},
                                 lesson::with_names(one.whose.text(), names)};
  };
  out.own = side_of(both.own);
  out.other = side_of(both.other);
  out.sign = sign_between(both.own.number, both.other.number, both.is_ordered);
  return out;
}

void add_reasons(const News& news, const std::vector<std::string>& names,
                 picture::Content& content) {
  if (!news.stop) return;
  const auto told =
      std::find_if(news.stop->rbegin(), news.stop->rend(), [&news](const Decision& one) {
        return one.id.event == news.told.event && one.fact == news.fact;
      });
  // Each node gives one reason: a refusal, or else the one that is most like the headline's.
  const auto fit_of = [&told](const Decision& one) {
    if (one.effect().reason == nullptr || one.effect().reason(one.seen, false).words.empty())
      return 0;
    if (one.rank() == decisions::Rank::kRefusal) return 3;
    return static_cast<int>(one.letter.type == told->letter.type) +
           static_cast<int>(one.rule == told->rule);
  };
  std::map<raft::NodeId, const Decision*> chosen;
  for (const Decision& one : *news.stop) {
    if (fit_of(one) == 0) continue;
    const Decision*& own = chosen.try_emplace(one.who.node, &one).first->second;
    if (fit_of(one) >= fit_of(*own)) own = &one;
  }
  std::vector<picture::Reason> alone;  // each of the content's reasons, as one node would give it
  for (const auto& [node, one] : chosen) {
    const decisions::Reason reason = one->effect().reason(one->seen, false);
    const picture::Reason shown = shown_reason(reason, names);
    const auto place =
        static_cast<std::size_t>(std::find(alone.begin(), alone.end(), shown) - alone.begin());
    if (place == alone.size()) {
      alone.push_back(shown);
      content.reasons.push_back(shown);
    } else {
      std::vector<raft::NodeId> nodes = std::move(content.reasons[place].nodes);
      content.reasons[place] = shown_reason(one->effect().reason(one->seen, true), names);
      content.reasons[place].nodes = std::move(nodes);
    }
    content.reasons[place].nodes.push_back(node);
    content.reasons[place].refuses = one->rank() == decisions::Rank::kRefusal;
    mark_entry(node, reason.own_entry.index, content);
    const picture::Node* sender = content.node(one->seen.message.from);
    if (sender != nullptr && shows_entry(*sender, reason.other_entry))
      mark_entry(sender->id, reason.other_entry.index, content);
  }
}

void count_for_news(const News& news, const sim::ClusterView& view, Subject& subject) {
  const sim::NodeView* teller = view.node(news.node);
  if (teller == nullptr || news.entry.value == 0 || !subject.counts_oldest) return;
  subject.counts_oldest = false;
  if (const raft::EntryPtr entry = entry_of(*teller, news.entry.value))
    subject.counted = {news.entry.value, entry->term};
}

void mark_entry_of_news(const News& news, picture::Content& content) {
  const picture::Node* node = content.node(news.node);
  if (node != nullptr && node->log && node->log->stretch_at(news.entry.value) != nullptr)
    content.highlights.push_back({news.entry.value, news.entry.value, news.node});
}

picture::Content content_of_news(const Stage& stage, const News& news, Subject subject) {
  if (news.decision == nullptr) return content_of(stage, subject);
  subject.counts_winner = subject.counts_winner || news.change == decisions::Weight::kLeader;
  count_for_news(news, stage.view(), subject);
  // An order or a read's heartbeat has no word of its own, unless its link is pointed at.
  for (const sim::MessageView& message : stage.view().messages) {
    const sim::Fact* cause = analysis::find_fact(stage.facts(), message.cause);
    if (cause != nullptr && cause->event == news.told.event && message.from == news.decision->who &&
        message.to.client == 0 && news.change != decisions::Weight::kLeaderCommits)
      subject.pointed.links.emplace_back(message.from.node, message.to.node);
  }
  picture::Content content = content_of(stage, subject);
  add_input(stage, *news.decision, content);
  if (subject.form == picture::Form::kRing) return content;
  if (content.highlights.empty()) mark_entry_of_news(news, content);
  if (!subject.hides_mistakes) add_reasons(news, subject.names, content);
  return content;
}

}  // namespace presenting
