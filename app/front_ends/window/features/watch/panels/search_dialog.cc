// The dialog Session > Search. The search tries every order of events, up to the limits set here.
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/features/watch/dialogs.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/front_ends/window/features/watch/watch_state.h"

namespace ui {

void draw_search(PanelContext& c, DialogBox& box) {
  SearchState& state = c.state.own<WatchState>().search;
  const Type& type = box.type();
  if (state.running) {
    box.paragraph(tr("{1} states, {2} moves deep", state.states, state.depth), type.subtitle);
    box.paragraph(tr("The first result is the shortest one, and opens as a run."), type.small);
    return box.foot(Foot{});
  }
  const Callback start = c.sends(StartSearch{});
  const bool here = state.from_here;
  box.paragraph(tr("Tries everything that can happen to cores and disks, in every order: "
                   "messages late or never, crashes between any two steps."),
                type.small);
  box.flow({piece::choice("search.from",
                          {{tr_later("Three new nodes"), !here, [&] { state.from_here = false; }},
                           {tr_later("From here"), here, [&] { state.from_here = true; }}})});
  box.fields({{tr(here ? "More terms" : "Terms"),
               piece::input("search.terms", state.terms, {.focus = c.state.dialog.fresh}, start)},
              {tr(here ? "More entries" : "Entries"),
               piece::input("search.entries", state.entries, {}, start)},
              {tr("Crashes"), piece::input("search.crashes", state.crashes, {}, start)}});
  box.field(tr("Look for"),
            {piece::input("search.goal", state.goal,
                          {.hint = tr("a violation; or a predicate: leader n1")}, start)});
  box.error();
  if (c.state.dialog.error.empty()) box.paragraph(state.told, type.body);
  box.foot({.yes = tr("Search"), .on_yes = start, .any_enter = false});
}

}  // namespace ui
