#include "app/front_ends/window/features/watch/questions.h"

#include <algorithm>
#include <string_view>
#include <utility>
#include <vector>

#include "app/front_ends/window/features/watch/asking.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/presenting/for_class/content.h"
#include "app/presenting/offers.h"
#include "app/simulation/analysis/entries.h"

namespace ui {
namespace {

// How the page Node, a picture and Step each name a value of a node.
struct AskedValue {
  why::Asks asks;
  std::optional<explain::NodeField> field;
  std::optional<picture::MarkKind> mark;
  std::string_view name;
};
constexpr AskedValue kAskedValues[] = {
    {why::Asks::kRole, {}, picture::MarkKind::kRole, "role"},
    {why::Asks::kRole, {}, picture::MarkKind::kCrown, "state"},
    {why::Asks::kTerm, explain::NodeField::kTerm, picture::MarkKind::kTerm, "term"},
    {why::Asks::kVote, explain::NodeField::kVote, {}, "vote"},
    {why::Asks::kCommit, explain::NodeField::kCommit, picture::MarkKind::kCommit, "commit"},
    {why::Asks::kApplied, explain::NodeField::kApplied, picture::MarkKind::kApplied, "applied"},
    {why::Asks::kFirst, explain::NodeField::kFirst, picture::MarkKind::kSnapshot, "snapshot"},
    {why::Asks::kMembers, {}, picture::MarkKind::kMembers, "voters"},
    {why::Asks::kMembers, {}, {}, "outgoing"},
    {why::Asks::kMembers, {}, {}, "learners"}};

template <class Column, class Value>
ValueQuestion listed_question(raft::NodeId node, Column AskedValue::*column, const Value& value) {
  for (const AskedValue& row : kAskedValues) {
    if (row.*column == value) return why::Question{row.asks, node};
  }
  return std::nullopt;
}

ValueQuestion question_of_mark(const sim::ClusterView& view, const picture::Mark& mark, float x) {
  using picture::MarkKind;
  if (mark.kind == MarkKind::kClient) {
    if (mark.number == 0 || mark.number > view.requests.size()) return std::nullopt;
    return question_of_request(view.requests[mark.number - 1]);
  }
  const sim::NodeView* node = mark.kind == MarkKind::kMembers
                                  ? presenting::usual_node(view, raft::kNoNode)
                                  : view.node(mark.node);
  if (node == nullptr) return std::nullopt;
  if (mark.kind == MarkKind::kEntries) {
    // Entries that share a sign also share its width.
    const picture::Stretch& entries = mark.entries;
    const float place = (x - mark.box.x) / std::max(1.0F, mark.box.w) *
                        static_cast<float>(entries.last - entries.first + 1);
    return question_of_entry(
        view, *node, std::min(entries.last, entries.first + static_cast<std::uint64_t>(place)));
  }
  if (mark.kind != MarkKind::kKey) return listed_question(node->id, &AskedValue::mark, mark.kind);
  const std::vector<std::string> keys = presenting::keys_in_store(view, *node);
  if (mark.number >= keys.size()) return std::nullopt;
  return why::Question{.asks = why::Asks::kValue, .node = node->id, .key = keys[mark.number]};
}

// True if another log holds other data at this index and term, which only a bug brings about.
bool has_twin(const sim::ClusterView& view, const sim::NodeView& node, why::EntryId entry) {
  const raft::EntryPtr own = analysis::entry_in_log(node, entry);
  return own && std::any_of(view.nodes.begin(), view.nodes.end(), [&](const sim::NodeView& other) {
           const raft::EntryPtr theirs = analysis::entry_in_log(other, entry);
           return theirs && theirs->data != own->data;
         });
}

Tip tip_of_question(const why::Question& question) {
  return {why::title(question).text(), tr("Click to ask")};
}

}  // namespace

ValueQuestion question_of_entry(const sim::ClusterView& view, const sim::NodeView& node,
                                std::uint64_t index) {
  if (index == 0) return std::nullopt;
  if (index < node.first.value) return why::Question{why::Asks::kFirst, node.id};
  const why::EntryId entry{{index}, analysis::term_in_log(node, {index})};
  if (node.applied >= entry.index || node.last < entry.index || has_twin(view, node, entry))
    return why::Question{why::Asks::kCell, node.id, {entry.index, {}}};
  if (analysis::committed_term(view, entry.index) != entry.term)
    return why::Question{why::Asks::kNotCommitted, {}, entry};
  return why::Question{why::Asks::kNotApplied, node.id, entry};
}

ValueQuestion question_of_field(const sim::NodeView& node, explain::NodeField field) {
  if (field == explain::NodeField::kLast && node.last.value > 0)
    return why::Question{why::Asks::kCell, node.id, {node.last, {}}};
  return listed_question(node.id, &AskedValue::field, field);
}

ValueQuestion question_of_name(raft::NodeId node, const std::string& name) {
  constexpr std::string_view kKey = "key ";
  if (name.starts_with(kKey))
    return why::Question{.asks = why::Asks::kValue, .node = node, .key = name.substr(kKey.size())};
  return listed_question(node, &AskedValue::name, name);
}

why::Question question_of_request(const sim::RequestView& request) {
  return {.asks = request.returned ? why::Asks::kAnswer : why::Asks::kNotAnswered,
          .request = request.id};
}

bool can_ask(const PanelContext& c) {
  return c.part<Asking>().why_not().empty() && !c.run.covers().any();
}

bool offer_question(const PanelContext& c, const Touch& touch, const ValueQuestion& question,
                    Tip& tip) {
  if (!question || !can_ask(c)) return false;
  if (tip.what.empty()) {
    tip = tip_of_question(*question);
  } else {
    tip.question = why::title(*question).text();
  }
  // The tooltip would cover the answer.
  if (const Asking::Open* open = c.part<Asking>().open(); open && open->question == *question)
    tip = {};
  if (touch.hovered) c.part<Asking>().point_at(*question);
  if (touch.clicked) c.out.emplace_back(*question);
  return true;
}

bool offer_marked_question(const PanelContext& c, Surface& s, const Touch& touch,
                           const picture::Marks& marks) {
  if (!touch.hovered) return false;
  for (auto mark = marks.rbegin(); mark != marks.rend(); ++mark) {
    Tip tip;
    if (!mark->box.contains(s.mouse()) ||
        !offer_question(c, touch, question_of_mark(c.view, *mark, s.mouse().x), tip))
      continue;
    s.list().rect(mark->box.inset(-3), 5, s.pen().stroked(s.t().accent.faded(0.6F), 1.5F));
    s.tip("stage.value", touch, tip);
    return true;
  }
  return false;
}

Piece askable(const PanelContext& c, const std::string& name, Piece value,
              const ValueQuestion& question) {
  if (!question || !can_ask(c)) return value;
  const std::string widget = name + why::print(*question);
  Piece out =
      piece::touchable(widget, std::move(value), tip_of_question(*question), c.sends(*question));
  out.paint = [&c, widget, question, paint = std::move(out.paint)](Surface& s,
                                                                   const scene::Box& box) {
    paint(s, box);
    if (c.gui.tip && c.gui.tip_owner == widget) c.part<Asking>().point_at(*question);
  };
  return out;
}

}  // namespace ui
