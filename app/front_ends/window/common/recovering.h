// Offers the work that was not saved when a program ended: runs, stories and drawings, each by its
// name.
#pragma once

#include "app/front_ends/window/state/ui_state.h"

namespace ui {

class Leaving;

// Looks for spare copies, and puts them into DialogState::spares. Returns true if there are any.
bool find_spares(Leaving& leaving, UiState& state);
// Opens the dialog that lists them.
void offer_spares(Leaving& leaving, UiState& state);
// For a start that has something else to show: names the copies in a notice, if there are any.
void mention_spares(Leaving& leaving, UiState& state);

// Asks before the copy replaces unsaved work. The dialog then offers the other copies.
void recover_spare(const Spare& spare, Leaving& leaving, UiState& state);
void delete_spare(const Spare& spare, Leaving& leaving, UiState& state);

}  // namespace ui
