// Shows the way to an event of the student's own code in a debugger. It starts no program.
#include <algorithm>
#include <string_view>

#include "app/addons/own_raft/window/core_state.h"
#include "app/addons/own_raft/window/dialogs.h"
#include "app/front_ends/window/common/dialog_box.h"

namespace ui {
namespace {

void draw_text_to_copy(PanelContext& c, DialogBox& box, const std::string& name,
                       const std::string& title, const std::string& text) {
  const bool copied = c.state.own<CoreState>().debugging.copied == name;
  box.gap(Gap::kMedium);
  box.line({piece::text(title, box.type().heading), piece::fill(),
            piece::button(name, {.label = copied ? tr("Copied") : tr("Copy")}, [&] {
              ImGui::SetClipboardText(text.c_str());
              c.state.own<CoreState>().debugging.copied = name;
            })});
  box.gap(Gap::kSmall);
  box.card({.fill = box.theme().sunken}, [&](Column& card) {
    const scene::Style style =
        with_face(colored(card.type().small_code, card.type().body.color), text);
    for (std::size_t from = 0; from < text.size();) {
      const std::size_t end = std::min(text.find('\n', from), text.size());
      const std::size_t word = std::min(text.find_first_not_of(' ', from), end);
      card.between({piece::label("", style, std::string(word - from, '0'))}, [&](Column& rest) {
        rest.text(std::string_view(text).substr(word, end - word), style);
      });
      from = end + 1;
    }
  });
}

}  // namespace

void draw_debug_dialog(PanelContext& c, DialogBox& box) {
  const CoreState::Debugging& way = c.state.own<CoreState>().debugging;
  box.paragraph(way.written, box.type().body);
  if (way.from_recording)
    box.paragraph(
        tr("The command is the one that the recording names. Run it only if you know it."),
        colored(box.type().body, box.theme().warn));
  draw_text_to_copy(c, box, "debug.command",
                    way.debugger.empty() ? std::string(tr("In a terminal, without a debugger"))
                                         : tr("In a terminal, with {1}", way.debugger),
                    way.command);
  box.paragraph(way.hint, box.type().small);
  if (!way.vs_code.empty())
    draw_text_to_copy(c, box, "debug.vs_code", tr("In VS Code, as .vscode/launch.json"),
                      way.vs_code);
  box.scroll_with_arrows();
  box.foot({.no = tr("Close")});
}

}  // namespace ui
