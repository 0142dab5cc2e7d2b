// The card that greets a user at the first start.
#include <algorithm>
#include <vector>

#include "app/explaining/explain/first_start.h"
#include "app/front_ends/window/learning/learning.h"
#include "app/front_ends/window/panels/dialogs/dialogs.h"
#include "app/front_ends/window/panels/lessons/drawings/spotlight.h"
#include "app/front_ends/window/panels/lessons/lessons.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/pictures/scene/ring.h"

namespace ui {
namespace {

struct WelcomeRow {
  scene::Icon icon;
  const char* name;
  std::string label, hint, key;
  Callback on_click;
};

// With the button that crashes the leader, the card has three choices. The menus have the rest.
std::vector<WelcomeRow> welcome_rows(PanelContext& c) {
  std::vector<WelcomeRow> rows;
  if (const auto begun = c.learning.begun()) {
    rows.push_back({scene::Icon::kBook, "welcome.go_on", tr("Go on: {1}", begun->title),
                    tr("step {1} of {2}", begun->step, begun->steps), "",
                    c.sends(Action::kLessonGoOn)});
  } else if (!c.lessons.empty()) {
    const LessonEntry& first = c.lessons.front();
    rows.push_back({scene::Icon::kBook, "welcome.lesson", tr("Begin the first lesson"),
                    tr("{1}, {2} minutes", first.title, first.minutes), "",
                    c.sends(OpenFile{first.path})});
  }
  rows.push_back({scene::Icon::kHand, "welcome.play", tr("Play freely"),
                  tr("right-click anything, or press Enter for a tour"), "Esc",
                  [&c] { c.state.welcome_open = false; }});
  return rows;
}

// Adds the card's choices. A small window leaves out their hints.
void add_welcome_rows(PanelContext& c, Column& column) {
  const scene::Theme& t = column.theme();
  const Type& type = column.type();
  const bool small = c.layout.tabbed;
  for (const WelcomeRow& row : welcome_rows(c)) {
    const auto texts = [&](Column& middle) {
      middle.line({piece::text(row.label, type.subtitle)});
      if (!small) middle.line({piece::text(row.hint, type.soft)});
    };
    const ItemOptions options{.padding = small ? Gap::kSmall : Gap::kMedium};
    const Touch touch = column.tile(row.name, options, [&](Column& inside) {
      inside.beside(piece::icon(row.icon, t.ink2), texts, piece::key(row.key, t.ink2));
    });
    if (touch.clicked) row.on_click();
  }
}

void add_welcome_text(const PanelContext& c, Column& column) {
  const Type& type = column.type();
  session::Session* session = c.run.session();
  const explain::FirstWords words =
      session == nullptr ? explain::FirstWords{"Raftarium", ""} : explain::first_words(*session);
  if (!c.layout.tabbed)
    column.paragraph(
        tr("Five servers keep the same data with Raft. They really run in this program."),
        type.soft);
  column.text(words.what, type.title);
  scene::Style style = type.soft;
  if (!c.layout.tabbed) style.size = type.subtitle.size;
  column.paragraph(words.more, style);
  const bool led = session != nullptr && c.puzzle == nullptr && c.view.leader != raft::kNoNode;
  column.flow({piece::button(
      "welcome.crash",
      {.label = led ? tr("Crash {1}", scene::node_label(c.view.leader)) : tr("Crash the leader"),
       .kind = ButtonKind::kPrimary,
       .enabled = led,
       .tip = {explain::after_crash_of_leader(c.view)}},
      c.sends(SwitchOffLeader{}))});
  column.gap(Gap::kMedium);
}

// A new user should not have to search for the language and the theme.
void add_welcome_looks(const PanelContext& c, Column& column) {
  column.flow({language_choice(c, "welcome.language"), theme_choice(c, "welcome.theme")});
}

// Below the ring the card has little height, so it uses two columns if they fit.
void add_welcome(PanelContext& c, Column& column) {
  if (c.layout.tabbed && !c.layout.narrow) {
    return column.grid(2, 2, Cell::kText, [&](Column& cell, std::size_t i) {
      if (i > 0) return add_welcome_rows(c, cell);
      cell.picture(length(Gap::kLarge));
      add_welcome_text(c, cell);
      add_welcome_looks(c, cell);
    });
  }
  add_welcome_text(c, column);
  add_welcome_rows(c, column);
  column.rule();
  add_welcome_looks(c, column);
}

// Returns the area for the card: to the right of the ring, or below the ring in a small window.
scene::Box welcome_room(const Layout& l) {
  constexpr float kWidthBeside = 556, kWidthBelow = 940, kAround = 40, kLeastRing = 140;
  constexpr float kEdge = length(Gap::kSmall);
  if (!l.tabbed) {
    // In a small window the card lies over the label of the checks, and must cover all of it.
    const float right = (l.has_pane ? l.pane.x : l.w) - (l.small ? kEdge : kAround),
                top = l.stage.y + kEdge + (l.small ? 0 : kAround);
    return {right - kWidthBeside, top, kWidthBeside, l.h - top - kEdge};
  }
  const float below_ring = l.narrow || l.has_logs
                               ? l.stage.bottom()
                               : std::max(l.stage.bottom() - kWelcomeFoot, l.stage.y + kLeastRing);
  const float top = std::min(below_ring, l.h - kWelcomeFoot - kEdge);
  const float width = std::min(kWidthBelow, l.w - 2 * kEdge);
  return {(l.w - width) / 2, top, width, l.h - top - kEdge};
}

}  // namespace

void draw_welcome(PanelContext& c) {
  const float margin = length(Gap::kLarge);
  const Gap ends = !c.layout.tabbed ? Gap::kLarge : c.layout.narrow ? Gap::kMedium : Gap::kSmall;
  const auto content = [&](Column& column) { add_welcome(c, column); };
  scene::Box box = welcome_room(c.layout);
  const float height = height_of(c.gui, box.w, margin, ends, content);
  const bool scrolls = height > box.h;
  box.h = std::min(box.h, height);
  // With many rows, the card grows upwards and leaves the buttons below it free.
  if (c.layout.tabbed && !c.layout.narrow && c.layout.has_logs)
    box.y = std::min(box.y, c.layout.time.y - length(Gap::kSmall) - box.h);
  Pane s(c.gui, "###welcome", box, {}, true, true);
  drawing::draw_floating_frame(c.gui, box);
  Column column(s, margin, ends);
  content(column);
  if (scrolls) column.scroll_if_needed();
}

}  // namespace ui
