// The picture that an export would write, made smaller to fit the dialog.
#pragma once

#include "app/front_ends/window/common/signs.h"

namespace ui {

namespace drawing {

Piece share_preview(PanelContext& c);

}  // namespace drawing

}  // namespace ui
