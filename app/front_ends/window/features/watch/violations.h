// Draws the user's attention to violations that the checks found.
#pragma once

namespace explain {
struct ChecksView;
}
namespace session {
class Session;
}

namespace ui {

struct UiState;

// Checks whether the clients' history is linearizable, and marks the result in the history view.
void check_history(session::Session& session, UiState& state);
// On a new unexpected violation, makes the window's border pulse and opens the checks page. If
// `elsewhere` is true, the checks page is not opened, because a lesson wants the learner to look at
// another page.
void notice_violations(const explain::ChecksView& checks, bool elsewhere, UiState& state);

}  // namespace ui
