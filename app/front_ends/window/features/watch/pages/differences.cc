// The pane that says where two branches first differ, and how they differ now.
#include "app/explaining/explain/compare.h"
#include "app/explaining/explain/run_words.h"
#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/panels/watch_panels.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

Piece not_equal_sign() {
  constexpr float kRadius = 11;
  return piece::picture({2 * kRadius, 2 * kRadius}, [](Surface& s, const scene::Box& box) {
    scene::draw_not_equal(s.pen(), box.x + kRadius, box.y + kRadius, kRadius, true);
  });
}

void draw_compare_buttons(PanelContext& c, Column& page) {
  page.flow({piece::button("compare.first",
                           {.label = tr("First difference"),
                            .key = "N",
                            .kind = ButtonKind::kPrimary,
                            .enabled = c.compare->first().has_value()},
                           c.sends(action::kFirstDifference)),
             piece::button("compare.open", {.label = tr("Open B")},
                           c.sends(OpenBranch{c.compare->other()})),
             piece::button("compare.close", {.label = tr("Close"), .key = "Esc"},
                           c.sends(EndComparison{}))});
}

// Shows branch A's text above branch B's.
void draw_pair(Column& card, const std::string& a, const std::string& b) {
  const Type& type = card.type();
  card.gap(Gap::kSmall);
  card.between({piece::label("A", bold(type.faint))}, [&](Column& one) { one.text(a, type.body); });
  card.between({piece::label("B", bold(type.faint), "A")},
               [&](Column& one) { one.text(b, type.body); });
}

void draw_first_card(Column& page, const explain::Comparison::First& first) {
  const scene::Theme& t = page.theme();
  page.card({.fill = t.sunken, .stroke = t.accent, .width = 2 * t.line}, [&](Column& card) {
    card.heading(tr("First difference"), tr("event {1}", words::grouped(first.at.events)));
    draw_pair(card, first.a.text(), first.b.text());
    if (first.field.empty()) return;
    const std::string field = first.field.text() + ": ";
    draw_pair(card, field + first.in_a.text(), field + first.in_b.text());
  });
}

// A line of the table. Each value gets a quarter of the width, so the columns do not move.
void draw_values(Column& page, const Piece& what, const std::string& a, const std::string& b,
                 const scene::Style& style) {
  const scene::Point size{page.width() / 4, line_height(style)};
  const auto cell = [&](const std::string& text) {
    return Piece{.text = text, .style = style, .measure = [size](Surface&, float) { return size; }};
  };
  page.gap(Gap::kSmall);
  page.line({what, piece::fill(), cell(a), cell(b)});
}

}  // namespace

void draw_differences(PanelContext& c, Column& page, const explain::Differences& all) {
  const Type& type = page.type();
  const scene::Style value = colored(type.small_code, page.theme().ink);
  explain::Comparison& compare = *c.compare;
  // In a small window the pane has little height, so the buttons come before the text.
  const bool low = c.layout.tabbed || c.layout.pane.h < 600;
  if (low) draw_compare_buttons(c, page);
  page.line({not_equal_sign(),
             piece::label(tr("Two runs"), c.layout.tabbed ? type.subtitle : type.title),
             piece::fill(), piece::text(tr("read only"), type.faint)});
  page.paragraph(tr(compare.fork().events == 1 ? "The same for {1} event, up to tick {2}"
                                               : "The same for {1} events, up to tick {2}",
                    words::grouped(compare.fork().events), sim::screen_text(compare.fork().at)),
                 type.small);
  const auto& first = compare.first();
  if (first) {
    draw_first_card(page, *first);
  } else {
    page.paragraph(tr(compare.looked() ? "No difference in the recorded part"
                                       : "Looking for the first difference…"),
                   type.body);
  }

  page.gap(Gap::kMedium);
  draw_values(page, piece::text(tr("Different now"), type.heading), "A", "B", bold(type.faint));
  for (const explain::Differing& one : all.fields)
    draw_values(page, piece::text(one.what.text(), type.small), one.a.text(), one.b.text(), value);
  if (all.fields.empty()) {
    // Stores, disks and random state are not compared, and may still differ.
    const bool parted = first && c.view.position.events >= first->at.events;
    page.paragraph(tr(parted ? "None of the listed facts" : "Nothing"), type.soft);
  }
  page.gap(Gap::kSmall);
  page.line({piece::icon(scene::Icon::kCheck, page.theme().ink2),
             piece::text(tr("{1} fields are equal", all.equal), type.faint)});

  page.heading(tr("Where each ends"));
  const sim::Instant tip = c.readings.tape.input.tip;
  const sim::Instant end_a = tip == sim::Instant{} ? c.view.position.at : tip;
  draw_values(page, piece::text(tr("tick"), type.small), sim::short_text({end_a.millis}),
              sim::short_text({compare.b().tip().at.millis}), value);
  if (!low) draw_compare_buttons(c, page);
}

}  // namespace ui
