#include "app/presenting/for_class/step_picture.h"

#include <algorithm>
#include <set>

#include "app/explaining/why/answer.h"
#include "app/pictures/desk_picture/fact_sign.h"
#include "app/presenting/for_class/content_parts.h"
#include "app/simulation/analysis/facts.h"

namespace presenting {
namespace {

bool is_between_nodes(const sim::Fact& fact) {
  return fact.message != 0 && fact.from.node != raft::kNoNode && fact.to.node != raft::kNoNode;
}

// Calls `see` for the facts of the latest event. In a trace, that is its latest line.
void for_latest_facts(const Stage& stage, const std::function<void(const sim::Fact&)>& see) {
  const std::deque<sim::Fact>& facts = stage.facts();
  const std::uint64_t event = stage.view().position.events;
  for (auto fact = facts.rbegin(); fact != facts.rend() && fact->event == event; ++fact) see(*fact);
}

// Returns the entry after which a refused append wanted to go on, or nothing.
picture::Highlight refused_entry(const Stage& stage, const sim::Fact& refusal) {
  constexpr int kMostCauses = 6;
  const sim::Fact* cause = &refusal;
  for (int i = 0; i < kMostCauses && cause != nullptr; ++i) {
    const raft::Message* append = cause->content.get();
    if (cause->kind == sim::FactKind::kReceive && append != nullptr &&
        append->type == raft::MessageType::kAppend && cause->node == refusal.from.node)
      return {append->index.value, append->index.value, cause->node};
    cause = analysis::find_fact(stage.facts(), cause->cause);
  }
  return {};
}

picture::Highlight entry_of_step(const Stage& stage, const sim::Fact& fact) {
  if (fact.kind == sim::FactKind::kAppend)
    return {fact.core.index.value, fact.core.other_index.value, fact.node};
  if (fact.kind == sim::FactKind::kCommit)
    return {fact.core.index.value, fact.core.index.value, fact.node};
  const bool refuses = fact.message_type == "append-reply" && fact.content && fact.content->reject;
  return refuses ? refused_entry(stage, fact) : picture::Highlight{};
}

bool quotes_clause(const words::Phrase& text, const words::Phrase& clause) {
  return text == clause ||
         std::any_of(text.arguments().begin(), text.arguments().end(),
                     [&](const words::Phrase& part) { return quotes_clause(part, clause); });
}

// An answer has a line for each node, but its text repeats only those that matter most.
std::vector<const why::NodeLine*> lines_in_text(const why::Answer& answer) {
  std::vector<const why::NodeLine*> lines;
  const auto add_lines_of = [&](const words::Phrase& text) {
    for (const why::NodeLine& line : answer.nodes) {
      if (quotes_clause(text, line.text)) lines.push_back(&line);
    }
  };
  add_lines_of(answer.reason);
  for (const words::Phrase& text : answer.more) add_lines_of(text);
  return lines;
}

}  // namespace

picture::Highlight entries_of_step(const Stage& stage) {
  picture::Highlight found;
  for_latest_facts(stage, [&](const sim::Fact& fact) {
    const picture::Highlight cell = entry_of_step(stage, fact);
    if (found.first == 0 && cell.first > 0 && cell.first <= cell.last) found = cell;
  });
  return found;
}

MarkedMessage message_of_step(const Stage& stage) {
  MarkedMessage found;
  for_latest_facts(stage, [&found](const sim::Fact& fact) {
    if (fact.kind == sim::FactKind::kReceive && is_between_nodes(fact))
      found = {fact.message, fact.from.node, fact.to.node};
  });
  return found;
}

MarkedMessage message_of_answer(const Stage& stage, const why::Answer& answer) {
  const std::vector<const why::NodeLine*> lines = lines_in_text(answer);
  std::vector<std::uint64_t> facts;
  for (const why::NodeLine* line : lines) {
    if (line->cause) facts.push_back(line->cause->fact);
  }
  for (auto cause = answer.events.rbegin(); lines.empty() && cause != answer.events.rend(); ++cause)
    facts.push_back(cause->fact);
  for (const std::uint64_t id : facts) {
    const sim::Fact* fact = analysis::find_fact(stage.facts(), id);
    if (fact != nullptr && is_between_nodes(*fact))
      return {fact->message, fact->from.node, fact->to.node};
  }
  return {};
}

picture::Content step_content(const Stage& stage, raft::NodeId node, const MarkedMessage& marked) {
  const std::uint64_t event = stage.view().position.events;
  Subject subject{.numbers = true,
                  .hides_counts = true,
                  .news_after = event - std::min<std::uint64_t>(event, 1)};
  if (marked.id != 0) subject.pointed.links = {{marked.from, marked.to}};
  picture::Content content = content_of(stage, subject);
  content.stores = false;
  for (picture::Node& one : content.nodes) one.store.clear();
  content.highlighted_nodes.clear();
  if (content.node(node) != nullptr) content.highlighted_nodes = {node};
  std::uint64_t last = 0;
  for (const picture::Node& one : content.nodes) last = std::max(last, one.log ? one.log->last : 0);

  std::set<std::uint64_t> worded{marked.id};
  for_latest_facts(stage, [&](const sim::Fact& fact) {
    if (fact.kind == sim::FactKind::kSend || fact.kind == sim::FactKind::kDrop)
      worded.insert(fact.message);
    if (fact.kind == sim::FactKind::kReceive && is_between_nodes(fact) && fact.message == marked.id)
      content.messages.push_back(arrived_message(fact));
  });
  if (const picture::Highlight cell = entries_of_step(stage);
      content.highlights.empty() && cell.first > 0 && cell.last <= last)
    content.highlights.push_back(cell);
  for (picture::Message& message : content.messages) {
    if (!worded.contains(message.id)) message.kind = picture::MessageKind::kDot;
  }
  add_commands(stage.view(), content);
  return content;
}

picture::Marks draw_step_picture(const scene::Pen& pen, const scene::Box& box,
                                 const picture::Content& content) {
  // Its smallest text is as large as that of the panes around it.
  constexpr float kScale = 14.0F / 24, kLeastWide = 860, kMargin = 44;
  const picture::Frame frame{box, kScale, box.w / kScale < kLeastWide, kMargin};
  const picture::Needs needs{.form = picture::Form::kFreePlay, .wide_lane = true};
  const picture::Words words;
  return picture::draw(pen, frame,
                       {.content = content, .needs = needs, .words = words, .paper = false});
}

}  // namespace presenting
