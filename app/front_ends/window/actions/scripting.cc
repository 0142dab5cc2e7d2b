#include "app/front_ends/window/actions/scripting.h"

namespace ui {

struct Scripting::State {};

Scripting::Scripting(session::Session&, UiState&, Playback&, Files&) {}
Scripting::~Scripting() = default;

}  // namespace ui
