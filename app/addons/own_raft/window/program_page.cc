// The page "Your program": where the user's own core first differs from Raft's rules, and what it
// printed at each event.
#include <algorithm>

#include "app/addons/own_raft/window/core_round.h"
#include "app/addons/own_raft/window/core_state.h"
#include "app/addons/own_raft/window/own_cores.h"
#include "app/explaining/explain/printed_log.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/step/pages/step.h"
#include "app/pictures/scene/target.h"
#include "app/simulation/session/session.h"
#include "app/simulation/teller/labels.h"
#include "app/simulation/teller/note.h"

namespace ui {
namespace {

// What the program did, and why the built-in core does something else.
void draw_first_difference(PanelContext& c, Column& page, const check::Difference& first) {
  const Type& type = page.type();
  const Touch touch = page.item(
      "core.first", {.tip = {tr("Go to this event")}, .padding = Gap::kTight}, [&](Column& item) {
        item.heading(first.suspicion ? tr("The first suspicion") : tr("The first difference"),
                     tr("event {1}", words::grouped(first.at.events)));
      });
  if (touch.clicked) c.out.emplace_back(GoToPosition{first.at});
  page.card({.fill = page.theme().sunken}, [&](Column& card) {
    card.text(first.text.capitalised().text(), type.body);
    card.between({}, [&](Column& left) { left.text(first.rule.capitalised().text(), type.small); },
                 {piece::label(cite_words(first.cite), type.faint)});
  });
}

// Returns a piece for each printed line. If there are more than `most` lines, returns only the
// first two, a button that shows the rest, and the last line.
Pieces printed_lines(PanelContext& c, const std::string& name, const session::Printed& printed,
                     std::size_t letters, std::size_t most, const scene::Style& style) {
  const std::vector<std::string> lines = explain::lines_within(printed.lines, letters);
  Pieces out;
  for (std::size_t i = 0; i < std::min(lines.size(), most); ++i)
    out.push_back(piece::text(lines[i], style));
  if (lines.size() <= most) return out;
  const Piece more =
      piece::label(tr("{1} more", lines.size() - most + 1), bold(Type(*c.gui.theme).faint));
  out.resize(2);
  out.push_back(piece::touchable(name + ".more", more, {}, [&c, event = printed.at.events] {
    c.state.own<CoreState>().unfolded.insert(event);
  }));
  out.push_back(piece::text(lines.back(), style));
  return out;
}

void draw_printed_event(PanelContext& c, Column& row, const session::Printed& printed,
                        std::size_t letters, std::size_t lines, bool current) {
  const Type& type = row.type();
  const std::string name =
      "printed." + std::to_string(printed.at.events) + "." + std::to_string(printed.node.value);
  const scene::Style& plain = printed.at.events > c.view.position.events ? type.soft : type.body;
  const Touch touch = row.item(name, {.chosen = current}, [&](Column& item) {
    item.caption(explain::occasion_words(printed).text(), bold(plain),
                 sim::screen_text(printed.at.at), type.small_code);
    for (const Piece& line :
         printed_lines(c, name, printed, letters, lines, colored(type.code, plain.color)))
      item.line({drawing::quote_bar(), line});
  });
  if (touch.hovered) {
    // The tooltip also has the lines that are left out.
    const kv::Note note{.kind = kv::NoteKind::kPrinted, .why = printed.lines};
    row.surface().tip(
        name, touch,
        {words::note_words(note).text(), current ? "" : tr("Click to go to this event"), ""});
  }
  if (touch.clicked) c.out.emplace_back(GoToPosition{printed.at});
}

// Scrolls to the box if its first lines are out of sight.
void scroll_to(Surface& s, const scene::Box& box) {
  constexpr float kFirstLines = 40, kKeptAbove = 80;
  if (!s.visible({.x = box.x, .y = box.y + kFirstLines, .w = box.w}))
    ImGui::SetScrollY((box.y - kKeptAbove) * s.gui().k);
}

void draw_printed(PanelContext& c, Column& page, const std::vector<session::Printed>& printed) {
  CoreState& core = c.state.own<CoreState>();
  const bool one = c.state.selected.kind == scene::Target::Kind::kNode;
  const raft::NodeId node = one ? c.state.selected.node : raft::kNoNode;
  page.heading(one ? tr("What {1} printed", words::node_label(node)) : tr("What they printed"),
               tr("newest first"));
  page.line({piece::input("core.find", core.find,
                          {.hint = tr("find in what was printed"), .mono = false})});
  page.gap(Gap::kMedium);
  const auto letters = static_cast<std::size_t>(std::max(0.0f, page.width() - length(Gap::kLarge)) /
                                                page.surface().list().width("0", page.type().code));
  c.readings.printed.update(printed, {node, core.find, core.unfolded, letters});
  const auto& rows = c.readings.printed.rows();
  if (rows.empty()) {
    return page.text(core.find.empty() ? tr("Nothing yet. Each line that your program writes to "
                                            "standard error appears here, at its event.")
                                       : tr("No printed line matches."),
                     page.type().soft);
  }
  const std::uint64_t now = c.view.position.events;
  // The current row is the newest one that the run has reached.
  const auto current = std::find_if(rows.rbegin(), rows.rend(), [&](const auto& row) {
    return printed[row.place].at.events <= now;
  });
  for (auto row = rows.rbegin(); row != rows.rend(); ++row) {
    const scene::Box box = page.picture(
        static_cast<float>(1 + row->lines) * line_height(page.type().body) + length(Gap::kLarge));
    if (page.surface().visible(box)) {
      Column inside(page.surface(), {box.x, box.y}, box.w);
      draw_printed_event(c, inside, printed[row->place], letters, row->lines, row == current);
    }
    // After a jump in time, scroll to what the program printed at the new position.
    if (row == current && core.shown != now && !c.state.playing) scroll_to(page.surface(), box);
  }
  core.shown = now;
}

}  // namespace

void draw_program(PanelContext& c, Column& page) {
  const session::Session* session = c.run.session();
  if (session == nullptr || c.view.config.program == nullptr) return;
  if (const check::Difference* first = first_difference_of(session))
    draw_first_difference(c, page, *first);
  draw_core_loop(c, page);
  draw_printed(c, page, session->printed());
}

}  // namespace ui
