// A leader that has compacted entries 1–5 may send "snapshot 1–7". The class is told why.
#pragma once

#include "app/pictures/signs/content.h"

namespace presenting {

// Returns a sentence without its full stop. It is empty unless the picture shows such a message.
words::Phrase snapshot_remark(const picture::Content& content);

}  // namespace presenting
