// The student's own source, with the lines that ran in the latest event.
#include <algorithm>
#include <utility>

#include "app/explaining/step/findings.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/step/core_in_step.h"
#include "app/front_ends/window/features/step/pages/step.h"
#include "app/front_ends/window/features/step/requests.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/support/characters/printable.h"

namespace ui {
namespace {

using step::ListedLine;

constexpr const char* kWidestLineNumber = "0000";

scene::Style style_of_line(const Column& page, const ListedLine& line) {
  const Type& type = page.type();
  if (line.kind == ListedLine::Kind::kHead) return bold(type.code);
  return line.kind == ListedLine::Kind::kRan ? type.code : colored(type.code, type.faint.color);
}

void draw_code_line(Column& page, const ListedLine& line) {
  const Type& type = page.type();
  const bool lit = line.kind == ListedLine::Kind::kRan;
  const std::string text = characters::printable(line.text);
  const scene::Box row = page.picture(line_height(type.code));
  if (lit) drawing::draw_lit_line(page.surface(), row);
  Column(page.surface(), {row.x, row.y}, row.w)
      .line({piece::right_aligned(line.number == 0 ? "" : std::to_string(line.number),
                                  type.small_code, kWidestLineNumber),
             piece::space(Gap::kNone), piece::text(text, style_of_line(page, line)), piece::fill(),
             piece::label(line.remark.text(), type.small)});
}

// The mistake may be at the end of a long line, so that end gets rows of its own.
void draw_whole_code_line(Column& page, const ListedLine& line) {
  const scene::Style& style = page.type().code;
  const auto& list = page.surface().list();
  const std::string indent = line.text.substr(0, line.text.find_first_not_of(' '));
  const float room = page.width() - list.width(kWidestLineNumber + indent + "    ", style);
  std::vector<std::string> rows = wrapped(list.measure(), line.text.substr(indent.size()),
                                          std::max(room, page.width() / 3), style);
  const float remark = list.width(line.remark.text(), page.type().small);
  if (rows.empty() || (remark > 0 && list.width(rows.back(), style) + remark > room))
    rows.emplace_back();
  for (const std::string& row : rows) {
    ListedLine part{.kind = line.kind, .text = indent + " " + row};
    if (&row == &rows.front()) part = {line.kind, line.number, indent + row};
    if (&row == &rows.back()) part.remark = line.remark;
    draw_code_line(page, part);
  }
}

bool is_event_blamed(const PanelContext& c) {
  return c.part<CoreInStep>().failure_here() != nullptr ||
         (c.run.session() != nullptr &&
          step::blame_of_latest(*c.run.session(), c.part<Stepping>().hits().differences()) !=
              step::Blame::kNone);
}

// `name` names the fold, and tells where it stands.
void draw_listed_lines(PanelContext& c, Column& page, const std::vector<ListedLine>& lines,
                       const std::string& name) {
  std::set<std::string>& unfolded = c.state.own<StepState>().unfolded;
  const bool wraps = is_event_blamed(c);
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const ListedLine& line = lines[i];
    const std::string fold = name + ":" + std::to_string(i);
    if (line.kind == ListedLine::Kind::kHead && i > 0) page.gap(Gap::kMedium);
    if (wraps && line.kind == ListedLine::Kind::kRan) {
      draw_whole_code_line(page, line);
    } else if (line.kind != ListedLine::Kind::kFold) {
      draw_code_line(page, line);
    } else if (unfolded.contains(fold)) {
      draw_listed_lines(c, page, line.folded, fold);
    } else {
      const Touch touch = page.item(fold, {.padding = Gap::kNone}, [&](Column& item) {
        item.line({piece::label("", item.type().small_code, kWidestLineNumber),
                   piece::space(Gap::kLarge), drawing::folded_arrow(),
                   piece::text(line.remark.text(), item.type().small)});
      });
      if (touch.clicked) unfolded.insert(fold);
    }
  }
}

void choose_source_folder(UiState& state, const std::string& proposed) {
  show_dialog(state, Dialog::kSourceFolder);
  state.dialog.path = proposed;
}

void draw_lack_of_lines(PanelContext& c, Column& page, const step::OwnLines& lines) {
  page.paragraph(lines.why.text(), page.type().soft);
  if (kInBrowser) return;
  if (lines.lack == step::NoLines::kNeedsCommand) {
    page.flow({piece::button("step.start_core",
                             {.label = tr("Give its command…"), .kind = ButtonKind::kPrimary},
                             c.sends(action::kOwnCore))});
  }
  if (lines.lack != step::NoLines::kNeedsFolder) return;
  page.text(lines.folder, with_face(page.type().code, lines.folder));
  Pieces buttons;
  if (!lines.folder.empty()) {
    buttons.push_back(
        piece::button("step.this_folder",
                      {.label = tr("Show my source in this folder"), .kind = ButtonKind::kPrimary},
                      c.sends(ChooseSource{lines.folder})));
  }
  buttons.push_back(piece::button("step.other_folder", {.label = tr("Choose a folder…")},
                                  [&] { choose_source_folder(c.state, lines.folder); }));
  page.flow(buttons);
}

void draw_step_printed(const PanelContext& c, Column& page, const step::NodeAccount& node) {
  constexpr std::size_t kMost = 40;
  if (c.view.config.program == nullptr) return;
  page.gap(Gap::kMedium);
  if (node.printed.empty()) {
    const bool silent = node.readies.empty() && node.outgoing.empty();
    return page.text(silent ? tr("Your core wrote, sent and printed nothing.")
                            : tr("Your core printed nothing."),
                     page.type().soft);
  }
  page.text(tr("What {1} printed", words::names({node.node})), page.type().small);
  for (const std::string& printed :
       std::span(node.printed).first(std::min(node.printed.size(), kMost))) {
    const std::string text = characters::printable(printed);
    page.line({drawing::quote_bar(), piece::text(text, page.type().code)});
  }
  if (node.printed.size() > kMost)
    page.text(tr("and {1} more", node.printed.size() - kMost), page.type().faint);
}

}  // namespace

void draw_step_source(PanelContext& c, const scene::Box& box) {
  // The file's name, the gaps between functions, and the line about what was printed.
  constexpr float kAroundLines = 104, kLeastRows = 6;
  Pane s(c.gui, "###step_source", box, c.gui.theme->canvas, true);
  drawing::draw_top_border(s);
  Column page(s, pane_margin(c.layout), Gap::kMedium);
  const auto rows = static_cast<std::size_t>(
      std::max(kLeastRows, (box.h - kAroundLines) / line_height(page.type().code)));
  if (std::exchange(c.state.own<StepState>().source_rows, rows) != rows)
    c.out.emplace_back(Unfinished{});
  // The deciding function of another event is at the top again.
  const auto event = static_cast<int>(c.view.position.events);
  if (std::exchange(*ImGui::GetStateStorage()->GetIntRef(ImGui::GetID("event")), event) != event)
    ImGui::SetScrollY(0);
  const step::Account* const account = c.part<Stepping>().account();
  const step::OwnLines* const lines = c.part<Stepping>().own_lines();
  if (account == nullptr || lines == nullptr) {
    page.text(c.state.playing ? tr("Your source appears when time stands still.")
                              : c.part<Stepping>().why_no_account(),
              page.type().soft);
    return page.scroll_if_needed();
  }
  if (lines->lack == step::NoLines::kHasLines) {
    const step::Listing& listing = lines->listing;
    page.line({piece::label(characters::printable(listing.file),
                            with_face(bold(page.type().code), listing.file)),
               piece::text(listing.caption.text(), page.type().small), piece::fill(),
               piece::touchable("step.other_folder",
                                drawing::link(piece::label(tr("Folder…"), page.type().small)),
                                {c.state.own<StepState>().folder}, [&c] {
                                  choose_source_folder(c.state, c.state.own<StepState>().folder);
                                })});
    page.gap(Gap::kSmall);
    draw_listed_lines(c, page, listing.lines, "step.fold");
  } else {
    draw_lack_of_lines(c, page, *lines);
  }
  if (const step::NodeAccount* const node = c.part<Stepping>().shown_part())
    draw_step_printed(c, page, *node);
  page.scroll_if_needed();
}

}  // namespace ui
