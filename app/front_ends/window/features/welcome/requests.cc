#include "app/front_ends/window/features/welcome/requests.h"

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/welcome/welcome.h"

namespace ui {

void carry_out(const FromWelcome& ask, Common& app) { app.part<Welcome>().choose(ask.what); }

}  // namespace ui
