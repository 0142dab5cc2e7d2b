// The page "Store": the keys and values that one node has applied.
#include "app/front_ends/window/actions/asking.h"
#include "app/front_ends/window/panels/pages/pane.h"
#include "app/pictures/scene/ring.h"
#include "app/presenting/quick_offers.h"

namespace ui {

void draw_keys(Column& page, const sim::NodeView& node, const std::string& from,
               const std::function<void(const std::string&)>& ask) {
  const Type& type = page.type();
  // The list asks for its rows in order, so one iterator serves them all.
  auto next = node.rows->begin();
  std::size_t place = 0;
  page.long_list(node.rows->size(), [&](Column& line, std::size_t i) {
    for (; place < i; ++place) ++next;
    const auto& [key, row] = *next;
    Piece origin = piece::label(from, type.faint);
    if (ask) {
      origin = piece::touchable("store.from:" + std::to_string(i), origin,
                                {tr("Where does this value come from?")},
                                [&ask, name = key] { ask(name); });
    }
    line.line({piece::exactly(Share::kThird, piece::text(key.empty() ? "\"\"" : key, type.code)),
               piece::text(row.value, type.code), piece::fill(), origin,
               piece::label(std::to_string(row.index.value), type.code)});
    line.picture(length(Gap::kSmall));
  });
}

void draw_store(PanelContext& c, Column& page) {
  if (draw_why_missing(c, page, Part::kStores)) return;
  const sim::NodeView* node = presenting::usual_node(c.view, c.state.selected.node);
  if (node == nullptr || node->rows == nullptr) return;
  if (node->unknown.store) return draw_covered_note(page);
  const bool down = node->state == sim::NodeState::kDown;
  const std::string whose = tr(down ? "on the disk of {1}" : "on {1}", scene::node_label(node->id));
  const std::string keys =
      count_text(node->rows->size(), tr_later("{1} key"), tr_later("{1} keys"));
  page.caption(whose, page.type().faint, keys, page.type().faint);
  page.gap(Gap::kSmall);
  if (node->rows->empty()) return draw_put_hint(page, tr("No key yet."), tr("writes one"));
  if (!c.asking->why_not().empty()) return draw_keys(page, *node, tr("from"));
  draw_keys(page, *node, tr("from"), [&](const std::string& key) {
    c.out.emplace_back(why::Question{why::Asks::kValue, node->id, {}, 0, key});
  });
}

}  // namespace ui
