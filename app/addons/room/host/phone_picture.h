// The stage of the class picture, for a phone. The phone's page has the words.
#pragma once

#include "app/addons/room/room/slide.h"
#include "app/presenting/sight.h"

namespace host {

// With a question, the picture gets less height, and shrinks until it shows what the wall shows. In
// a game, up to five nodes stay where a finger expects them.
room::Picture phone_picture(const presenting::Sight& sight, const room::Slide& slide);

}  // namespace host
