// The dialogs "Add a caption" and "Branches".
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/front_ends/window/features/watch/dialogs.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/simulation/scenario/text.h"
#include "app/simulation/session/recording.h"
#include "app/simulation/session/session.h"

namespace ui {
namespace {

std::string branch_story(const session::Session& session, std::size_t number) {
  const session::Branch& branch = session.branch(number);
  // The open branch may have kept running after its last command.
  const sim::Position last =
      number == session.active_branch() ? session.tip() : session::end_position(branch);
  const std::string end = sim::short_text({last.at.millis});
  const std::size_t own = branch.commands.size();
  const std::string story =
      tr(own == 1 ? "up to tick {1}, {2} command" : "up to tick {1}, {2} commands", end, own);
  if (!branch.fork) return story;
  return tr("from {1} at tick {2}, {3}", session.branch(branch.fork->parent).name,
            sim::short_text({branch.fork->at.at.millis}), story);
}

void choose_branch(PanelContext& c, std::size_t number) {
  c.state.dialog.chosen = static_cast<int>(number);
  c.state.dialog.path = c.run.session()->branch(number).name;
  c.state.dialog.error.clear();
}

}  // namespace

void draw_new_caption(PanelContext& c, DialogBox& box) {
  DialogState& dialog = c.state.dialog;
  WatchState::Marks& marks = c.state.own<WatchState>().marks;
  const Callback done = [&] {
    if (marks.edited) {
      const bool gone = marks.caption && dialog.path.empty();
      c.out.emplace_back(
          ChangeMark{*marks.edited, gone ? std::nullopt : std::optional(dialog.path)});
      return;
    }
    if (!dialog.path.empty()) {
      c.out.emplace_back(
          RunLines{{(marks.caption ? "say " : "bookmark ") + scenario::in_quotes(dialog.path)}});
    } else if (!marks.caption) {
      c.out.emplace_back(action::kBookmark);
    }
    dialog.open = Dialog::kNone;
  };
  if (!marks.edited)
    box.line(
        {piece::either("caption.kind", tr_later("Caption"), tr_later("Bookmark"), marks.caption)});
  box.field(
      marks.caption ? tr("A sentence for this moment. Story makes it the text of a step.")
                    : tr("A name for this moment. Story makes it the title of a step."),
      {piece::input("caption.text", dialog.path, {.focus = dialog.fresh, .mono = false}, done)});
  box.error();
  box.foot({.yes = marks.edited ? tr("Save") : tr("Add"),
            .on_yes = done,
            .any_enter = false,
            .left = marks.edited
                        ? piece::button("caption.delete",
                                        {.label = tr("Delete"), .kind = ButtonKind::kDanger},
                                        c.sends(ChangeMark{*marks.edited}))
                        : piece::none()});
}

void draw_branches(PanelContext& c, DialogBox& box) {
  DialogState& dialog = c.state.dialog;
  if (c.run.session() == nullptr) return;
  const session::Session& session = *c.run.session();
  if (dialog.fresh) choose_branch(c, session.active_branch());
  const auto draw_branch = [&](Column& row, std::size_t i) {
    const bool open = i == session.active_branch();
    row.line(
        {piece::text(session.branch(i).name, open ? row.type().heading : row.type().body),
         piece::fill(),
         piece::text(branch_story(session, i) + (open ? tr(", open") : ""), row.type().small)});
  };
  const int before = dialog.chosen;
  const auto clicked =
      box.pick_list({.count = session.branches(),
                     .name = [](std::size_t i) { return "dialog.branch" + std::to_string(i); },
                     .row = draw_branch,
                     .arrows = !ImGui::GetIO().WantTextInput,
                     .above_field = true});
  const std::size_t chosen = clicked.value_or(static_cast<std::size_t>(dialog.chosen));
  if (clicked || dialog.chosen != before) choose_branch(c, chosen);
  const Callback rename = [&] { c.out.emplace_back(NameBranch{chosen, dialog.path}); };
  box.field(tr("Name"), {piece::input("dialog.name", dialog.path,
                                      {.hint = tr("a name without spaces")}, rename),
                         piece::button("dialog.rename", {.label = tr("Rename")}, rename)});
  box.error();
  const Callback open = [&] {
    c.out.emplace_back(OpenBranch{chosen});
    dialog.open = Dialog::kNone;
  };
  box.foot(
      {.yes = tr("Open"),
       .on_yes = open,
       .no = tr("Close"),
       .left = piece::joined(
           {piece::button("dialog.delete", {.label = tr("Delete"), .kind = ButtonKind::kDanger},
                          c.sends(DeleteBranch{chosen})),
            piece::button("dialog.compare",
                          {.label = tr("Compare"), .enabled = chosen != session.active_branch()},
                          [&] {
                            c.out.emplace_back(CompareWith{chosen});
                            dialog.open = Dialog::kNone;
                          })})});
}

}  // namespace ui
