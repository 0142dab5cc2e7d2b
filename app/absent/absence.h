// What the program says when it meets the command or the file of an add-on that was left out.
#pragma once

#include "app/support/words/tr.h"

namespace absent {

inline constexpr const char* kOwnRaft =
    words::tr_later("this needs the add-on own_raft, which was left out of this build");
inline constexpr const char* kRoom =
    words::tr_later("this needs the add-on room, which was left out of this build");

}  // namespace absent
