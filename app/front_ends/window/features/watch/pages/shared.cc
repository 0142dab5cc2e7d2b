// Blocks and texts that several pages show.
#include <algorithm>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/pages/pane.h"

namespace ui {

void draw_covered_note(Column& page) {
  page.gap(Gap::kSmall);
  page.between({drawing::cover()}, [](Column& beside) {
    beside.text(tr("Hidden until you answer"), beside.type().soft);
  });
  page.gap(Gap::kMedium);
}

bool draw_why_missing(const PanelContext& c, Column& page, Part part) {
  const std::string why = c.run.why_untold(part);
  page.paragraph(why, page.type().soft);
  return !why.empty();
}

void draw_put_hint(Column& page, const std::string& empty, const std::string& effect) {
  const Type& type = page.type();
  page.flow({piece::text(empty, type.soft),
             piece::joined({piece::label("put x 1", type.code), piece::text(effect, type.soft),
                            piece::key(key_of(info(action::kPropose)), page.theme().ink3)})});
}

void draw_figures(const PanelContext& c, Column& page, const std::vector<Figure>& figures) {
  constexpr std::size_t kInRow = 4;
  const Type& type = page.type();
  scene::Style plain = type.code;
  if (!c.layout.tabbed) plain.size = type.subtitle.size;
  std::vector<Pieces> rows;
  for (const Figure& figure : figures) {
    if (rows.empty() || rows.back().size() == kInRow) rows.emplace_back().reserve(kInRow);
    Piece value = piece::text(figure.value, with_face(plain, figure.value));
    // A minimum width keeps the columns in place while the values change.
    rows.back().push_back(piece::at_least(
        Share::kFifth, piece::stacked(piece::text(figure.label, type.faint), std::move(value))));
  }
  rows.back().resize(kInRow, piece::at_least(Share::kFifth, piece::none()));
  page.gap(Gap::kMedium);
  page.table(std::vector<TableColumn>(kInRow), rows);
}

const sim::LinkView* link_between(const sim::ClusterView& view, raft::NodeId from,
                                  raft::NodeId to) {
  const auto found = std::find_if(view.links.begin(), view.links.end(), [&](const auto& link) {
    return link.from == sim::Endpoint{.node = from} && link.to == sim::Endpoint{.node = to};
  });
  return found == view.links.end() ? nullptr : &*found;
}

std::string count_text(std::uint64_t count, const char* one, const char* many) {
  return tr(count == 1 ? one : many, count);
}

std::string ratio_text(const sim::Ratio& ratio) {
  if (ratio.numerator == 0) return "0";
  return std::to_string(ratio.numerator) + "/" + std::to_string(ratio.denominator);
}

}  // namespace ui
