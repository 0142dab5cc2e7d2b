// The student's own source, with the lines that ran in the latest event.
#include <algorithm>
#include <span>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/step/drawings/code_lines.h"
#include "app/front_ends/window/features/step/pages/step.h"
#include "app/front_ends/window/features/step/requests.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/support/characters/printable.h"

namespace ui {
namespace {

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
  page.gap(Gap::kSmall);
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
    page.between({drawing::quote_bar()},
                 [&](Column& right) { right.text(text, code_style(page.theme().ink)); });
  }
  if (node.printed.size() > kMost)
    page.text(tr("and {1} more", node.printed.size() - kMost), page.type().faint);
}

}  // namespace

void draw_step_source(PanelContext& c, Column& page) {
  const step::OwnLines* const lines = c.part<Stepping>().own_lines();
  draw_step_divider(page);
  if (lines == nullptr)
    return page.text(tr("Your source appears when time stands still."), page.type().soft);
  if (lines->lack == step::NoLines::kHasLines) {
    const step::Listing& listing = lines->listing;
    page.line({piece::label(characters::printable(listing.file),
                            with_face(bold(page.type().code), listing.file)),
               piece::fill(),
               piece::touchable("step.other_folder",
                                drawing::link(piece::label(tr("Folder…"), page.type().small)),
                                {c.state.own<StepState>().folder}, [&c] {
                                  choose_source_folder(c.state, c.state.own<StepState>().folder);
                                })});
    page.text(listing.caption.text(), page.type().small);
    page.gap(Gap::kTight);
    draw_code(page, listing.lines, "step.fold:", c.state.own<StepState>().unfolded);
  } else {
    draw_lack_of_lines(c, page, *lines);
  }
  if (const step::NodeAccount* const node = c.part<Stepping>().shown_part())
    draw_step_printed(c, page, *node);
}

}  // namespace ui
