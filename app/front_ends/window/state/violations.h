// Draws attention to what the checks have found.
#pragma once

namespace explain {
struct ChecksView;
}
namespace session {
class Session;
}

namespace ui {

struct UiState;

// Asks whether there is an order that explains what the clients saw, and marks the answer in the
// history.
void check_history(session::Session& session, UiState& state);
// A property that broke unexpectedly shows itself once: the checks open on it, the frame pulses.
// `elsewhere`: something else is to be looked at, and they do not open.
void notice_violations(const explain::ChecksView& checks, bool elsewhere, UiState& state);

}  // namespace ui
