// Session > New run, and the dialog that asks whether to save the current run.
#include <charconv>

#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/shell/dialogs.h"
#include "app/front_ends/window/shell/requests.h"
#include "app/front_ends/window/state/program.h"

namespace ui {
namespace {

std::optional<std::uint64_t> whole_number(const std::string& text) {
  std::uint64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || end != text.data() + text.size() || text.empty()) return std::nullopt;
  return value;
}

void start_typed_run(PanelContext& c) {
  DialogState& dialog = c.state.dialog;
  const auto seed = whole_number(dialog.seed), nodes = whole_number(dialog.nodes);
  if (!seed) {
    dialog.error = tr("the seed must be a whole number, 0 or more");
  } else if (!nodes || *nodes < 1 || *nodes > sim::kMaxNodes) {
    dialog.error = tr("a cluster has 1 to 9 nodes");
  } else {
    c.out.emplace_back(
        StartRun{*seed, *nodes, dialog.is_etcd ? raft::Dialect::kEtcd : raft::Dialect::kFigure2});
  }
}

}  // namespace

void draw_new_run(PanelContext& c, DialogBox& box) {
  DialogState& dialog = c.state.dialog;
  const Callback start = [&] { start_typed_run(c); };
  box.fields(
      {{tr("Seed"),
        piece::input("dialog.seed", dialog.seed, {.hint = "1", .focus = dialog.fresh}, start)},
       {tr("Nodes, 1 to 9"), piece::input("dialog.nodes", dialog.nodes, {.hint = "5"}, start)}});
  const bool offers_program = c.view.config.program != nullptr && !lacks_program(c.run.session());
  if (offers_program) {
    box.line({piece::either("core.which", tr_later("Your program"), tr_later("The built-in core"),
                            dialog.keeps_core)});
  }
  if (!offers_program || !dialog.keeps_core) {
    box.line({piece::either("dialog.dialect", tr_later("Raft as in etcd"),
                            tr_later("Raft as in figure 2"), dialog.is_etcd)});
    box.paragraph(
        dialog.is_etcd
            ? tr("As in real systems and TinyKV, with a no-op, pre-vote and changes of members.")
            : tr("The rules of the paper's figures 2 and 13, and no others."),
        box.type().soft);
  }
  box.error();
  box.foot({.yes = tr("Start"), .on_yes = start});
}

void draw_unsaved(PanelContext& c, DialogBox& box) {
  box.paragraph(tr("It has unsaved changes, which would be lost."), box.type().soft);
  if (const KeptFolder& kept = c.state.kept; !kept.trouble.empty()) {
    box.paragraph(kept.trouble.text(), box.type().error);
  } else if (!kept.folder.empty()) {
    box.paragraph(tr("The databases stay in their folder."), box.type().soft);
  }
  box.error();
  const ButtonOptions discard{.label = tr("Don't save"), .key = "D", .kind = ButtonKind::kDanger};
  box.foot({.yes = tr("Save"),
            .on_yes = c.sends(LeaveWork{true}),
            .left = piece::button("dialog.discard", discard, c.sends(LeaveWork{false}))});
  // Handle the keys Enter and D even if a field of the previous dialog still has the focus.
  if (c.state.dialog.fresh || !c.gui.focus.empty()) return;
  if (key_pressed(key::kEnter, false) && !enter_is_free(c.gui)) c.out.emplace_back(LeaveWork{true});
  if (key_pressed('D', false)) c.out.emplace_back(LeaveWork{false});
}

}  // namespace ui
