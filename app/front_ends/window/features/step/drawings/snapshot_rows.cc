#include "app/front_ends/window/features/step/drawings/snapshot_rows.h"

#include <algorithm>
#include <string>
#include <vector>

#include "app/front_ends/window/common/requests.h"
#include "app/front_ends/window/widgets/pieces.h"
#include "app/pictures/signs/signs.h"

namespace ui::drawing {
namespace {

constexpr float kRowsMargin = 16, kRowTitle = 128, kRowLine = 17;
constexpr float kLogRowHeight = 48, kWayHeight = 64;

struct RowPainter {
  PanelContext& c;
  Surface& s;
  scene::Box room;
  scene::Style plain{.size = 13, .color = s.t().ink}, soft{.size = 12, .color = s.t().ink2};

  // A link to the moment, or "now". `x` is its left end or its middle, as the anchor says.
  void time(const std::string& name, float x, float y, const sim::Position& at,
            scene::Anchor anchor) const {
    const bool is_now = at.events == c.view.position.events;
    const std::string text = is_now ? tr("now") : sim::screen_text(at.at);
    const float wide = s.list().width(text, soft);
    if (anchor == scene::Anchor::kMiddle) x -= wide / 2;
    s.list().text(x, y, text, colored(soft, s.t().ink));
    if (is_now) return;
    s.list().line({x, y + 3}, {x + wide, y + 3}, {.stroke = s.t().ink3});
    const Touch touch = s.touch(name, {x - 4, y - 14, wide + 8, 20});
    s.tip(name, touch, {tr("Click to go to this event")});
    if (touch.clicked) c.out.emplace_back(GoToEvent{at.events});
  }

  void sign(const step::LogRow& row, const scene::Box& box) const {
    const bool is_snapshot = row.kind == step::LogRow::Kind::kSnapshot;
    const std::string name = is_snapshot   ? tr("snapshot 1–{1}", row.last.value)
                             : row.is_done ? tr("compacted 1–{1}", row.last.value)
                                           : tr("to compact: 1–{1}", row.last.value);
    if (is_snapshot && row.is_done && row.term.value > 0) {
      constexpr float kScale = 13 / picture::kSmallestText;
      const scene::Box scaled{0, 0, box.w / kScale, box.h / kScale};
      return picture::draw_sheets(picture::Brush(s.pen(), {box.x, box.y}, kScale), scaled, row.term,
                                  name, row.values);
    }
    s.list().rect(box, 4,
                  {.stroke = is_snapshot ? s.t().term_line(row.term) : s.t().ink3,
                   .width = 1.3F,
                   .dash_on = is_snapshot && row.is_done ? 0.0F
                              : is_snapshot              ? 4.0F
                                                         : 1.5F,
                   .dash_off = 3});
    scene::Style style = is_snapshot ? bold(plain) : soft;
    style.anchor = scene::Anchor::kMiddle;
    for (const std::string& text : {row.values.empty() ? name : tr("{1}: {2}", name, row.values),
                                    name, "1–" + std::to_string(row.last.value)}) {
      if (s.list().width(text, style) + 8 > box.w) continue;
      return void(s.list().text(box.x + box.w / 2, box.y + box.h / 2 + 4.5F, text, style));
    }
  }

  // Takes at most `most` of the height, and returns how much.
  float log_row(const step::LogRow& row, const picture::Columns& columns, float y,
                float most) const {
    constexpr float kLeastText = 100;
    const std::string name =
        row.kind == step::LogRow::Kind::kSnapshot ? "step.snapshot" : "step.compaction";
    s.list().text_within(room.x + kRowsMargin, y + 19, row.title.text(), kRowTitle, bold(plain));
    const float after = s.list().text(room.x + kRowsMargin, y + 36, row.state.text(), soft);
    if (row.at) time(name + ".at", after + 6, y + 36, *row.at, scene::Anchor::kStart);

    const float end = room.right() - kRowsMargin;
    float x = room.x + kRowsMargin + kRowTitle;
    if (!columns.all.empty() && row.last.value >= columns.all.front().first) {
      const auto [left, right] = columns.span(columns.all.front().first,
                                              std::min(row.last.value, columns.all.back().last));
      sign(row, {left, y + 8, right - left, 30});
      x = right + 12;
    }
    if (end - x < kLeastText) return kLogRowHeight;
    std::vector<std::string> lines = wrapped(s.list().measure(), row.what.text(), end - x, plain);
    const std::size_t strong = lines.size();
    const auto fitting = static_cast<std::size_t>(std::max(2.0F, (most - 12) / kRowLine));
    std::vector<std::string> why = wrapped(s.list().measure(), row.why.text(), end - x, soft);
    if (strong + why.size() > fitting) why = {row.why_in_short.text()};
    if (!row.why.empty()) lines.insert(lines.end(), why.begin(), why.end());
    if (strong > fitting) lines[fitting - 1] += " " + lines[fitting];
    lines.resize(std::min(lines.size(), fitting));
    for (std::size_t i = 0; i < lines.size(); ++i)
      s.list().text_within(x, y + (lines.size() == 1 ? 27 : 19) + kRowLine * picture::real(i),
                           lines[i], end - x, i < strong ? plain : soft);
    const float height = std::max(kLogRowHeight, 12 + kRowLine * picture::real(lines.size()));
    s.tip(name, scene::Box{x, y, end - x, height}, {row.what.text(), row.why.text()});
    return height;
  }

  void way(const step::Way& way, std::size_t number, float y) const {
    const float line = y + 22, left = room.x + kRowsMargin + kRowTitle;
    const float each =
        std::min(150.0F, (room.right() - 4 - left + 20) / picture::real(way.stations.size()));
    s.list().text_within(room.x + kRowsMargin, line + 4, way.title.text(), kRowTitle - 20, soft);
    const auto centred = [&](float x, float baseline, const words::Phrase& text, scene::Style style,
                             float wide) {
      const float used = std::min(wide, s.list().width(text.text(), style));
      s.list().text_within(x - used / 2, baseline, text.text(), wide, style);
    };
    bool is_past = true, has_text_before = false;
    for (std::size_t i = 0; i < way.stations.size(); ++i) {
      const step::Station& station = way.stations[i];
      const float x = left - 20 + each * (picture::real(i) + 0.5F);
      const scene::Color ink = station.is_setback ? s.t().danger : is_past ? s.t().ink : s.t().ink2;
      const scene::Style style = station.is_latest ? bold(colored(soft, ink)) : colored(soft, ink);
      s.list().circle(x, line, 4.5F, {is_past ? ink : scene::Color{}, ink, 1.3F});
      centred(x, line + 20, station.what, style, each - 2);
      if (station.at)
        time("step.way" + std::to_string(number) + ":" + std::to_string(i), x, line + 36,
             *station.at, scene::Anchor::kMiddle);
      is_past = is_past && !station.is_latest;
      if (i + 1 == way.stations.size()) break;
      const scene::Paint ahead{.stroke = is_past ? s.t().ink2 : s.t().control};
      s.list().line({x + 7, line}, {x + each - 7, line},
                    station.is_latest ? scene::Paint{{}, s.t().ink, 2, 0.01F, 5, true} : ahead);
      // A text may reach into a neighbouring stretch that has none.
      const scene::Style above = station.is_latest ? bold(colored(soft, s.t().ink)) : soft;
      const float from = x + 4 - (has_text_before ? 0 : each * 0.9F);
      const float to = x - 4 + each * (i + 2 == way.stations.size() ? 1.5F : 1);
      const float wide = std::min(s.list().width(station.then.text(), above), to - from);
      const float start = std::max(from, std::min(x + (each - wide) / 2, to - wide));
      s.list().text_within(start, line - 9, station.then.text(), wide + 1, above);
      has_text_before = !station.then.empty();
    }
  }
};

}  // namespace

float draw_snapshot_rows(PanelContext& c, Surface& s, const scene::Box& room,
                         const picture::Columns& columns, const step::SnapshotRows& rows) {
  // The first way matters most, then the snapshot, the other ways, and the compaction.
  float spare = room.h;
  const auto fits = [&spare](float height) { return height <= spare && (spare -= height) >= 0; };
  std::size_t ways = !rows.ways.empty() && fits(kWayHeight) ? 1 : 0;
  std::size_t first_log = rows.logs.size();
  if (first_log > 0 && fits(kLogRowHeight)) --first_log;
  while (ways > 0 && ways < rows.ways.size() && fits(kWayHeight)) ++ways;
  if (first_log > 0 && fits(kLogRowHeight)) --first_log;

  const RowPainter painter{c, s, room};
  float y = room.y;
  for (std::size_t i = first_log; i < rows.logs.size(); ++i) {
    const float height = painter.log_row(rows.logs[i], columns, y, kLogRowHeight + spare);
    spare -= height - kLogRowHeight;
    y += height;
  }
  for (std::size_t i = 0; i < ways; ++i, y += kWayHeight) painter.way(rows.ways[i], i, y);
  return y - room.y;
}

}  // namespace ui::drawing
