// The page of a fact: what happened, its causes and its effects.
#include <algorithm>

#include "app/explaining/explain/causes.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

// In the facts of a trace, term 0 also stands for an unknown term.
std::vector<Figure> fact_figures(const sim::Fact& fact, bool traced) {
  std::vector<Figure> figures = {{tr("event"), words::grouped(fact.event)},
                                 {tr("tick"), sim::screen_text(fact.at)}};
  if (fact.node != raft::kNoNode) {
    figures.push_back({tr("node"), words::node_label(fact.node)});
    figures.push_back(
        {tr("its term"), words::figure_text(fact.term.value, traced && fact.term.value == 0)});
  } else if (fact.message != 0) {
    figures.push_back({tr("message"), "m" + std::to_string(fact.message)});
  }
  return figures;
}

}  // namespace

void draw_chain(PanelContext& c, Column& page, const std::string& name,
                const std::vector<const sim::Fact*>& chain,
                const std::vector<std::uint64_t>& marked) {
  const Type& type = page.type();
  page.long_list(chain.size(), [&](Column& row, std::size_t i) {
    const sim::Fact& fact = *chain[i];
    const words::Narration words = c.run.words(fact);
    const std::string what = words.what.text(), reason = words.reason.text();
    const bool mark = std::find(marked.begin(), marked.end(), fact.id) != marked.end();
    const std::string which = fact.message != 0 && fact.kind != sim::FactKind::kRequest
                                  ? "m" + std::to_string(fact.message)
                                  : tr("event {1}", words::grouped(fact.event));
    const auto texts = [&](Column& beside) {
      beside.caption(what, mark ? colored(type.heading, page.theme().danger) : type.heading,
                     sim::screen_text(fact.at), type.small_code);
      beside.caption(reason.empty() ? words.rule : reason, type.small, which, type.faint);
    };
    const Piece sign = drawing::fact_sign(c, &fact);
    const Touch touch =
        row.item(name + ":" + std::to_string(fact.id),
                 {.chosen = c.state.selected == explain::target_of(fact),
                  .tip = {what, reason.empty() ? tr("Click to choose it") : reason, words.rule}},
                 [&](Column& item) {
                   item.between({&fact == chain.back() ? sign : drawing::linked(sign)}, texts);
                 });
    if (touch.clicked) c.state.selected = explain::target_of(fact);
  });
}

void draw_fact_page(PanelContext& c, Column& page) {
  constexpr std::size_t kMostCauses = 12, kMostEffects = 8;
  const Type& type = page.type();
  const sim::Fact* fact = c.run.fact(c.state.selected.fact);
  if (fact == nullptr) {
    return page.paragraph(tr("This is older than the facts that are kept."), type.soft);
  }
  const words::Narration words = c.run.words(*fact);
  page.between({drawing::fact_sign(c, fact, true)}, [&](Column& beside) {
    beside.text(words.what.text(), type.subtitle);
    beside.text(words.reason.text(), type.soft);
    beside.line({piece::fill(), piece::text(words.rule, type.faint)});
  });
  draw_figures(c, page, fact_figures(*fact, c.run.lines().has_value()));
  page.rule();
  if (fact->message != 0) draw_knowledge(c, page, fact->message);
  auto causes = c.run.causes_of(fact->id, kMostCauses);
  std::erase(causes, fact);
  page.heading(tr("Because"), causes.empty() ? "" : tr("newest first"));
  draw_chain(c, page, "cause", causes, {});
  if (causes.empty())
    page.text(
        tr(fact->cause == 0 ? "No earlier fact caused it: time passed, or a command was given."
                            : "Its cause is older than the facts that are kept."),
        type.small);
  const auto effects = explain::effects_of(c.run.facts(), fact->id, kMostEffects);
  if (effects.empty()) return;
  page.heading(tr("What it caused"), tr("oldest first"));
  draw_chain(c, page, "effect", effects, {});
}

}  // namespace ui
