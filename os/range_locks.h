// The commands of fcntl() that lock a part of a file. There is no source file, so that `storage`
// links without this folder.
#pragma once

#include <fcntl.h>

namespace os {

// Where the system can, a lock belongs to the open file: other locks of this process stay as they
// are. Otherwise it belongs to the process, which keeps other programs out just as well.
#ifdef F_OFD_SETLK
inline constexpr int kSetLock = F_OFD_SETLK, kGetLock = F_OFD_GETLK;
#else
inline constexpr int kSetLock = F_SETLK, kGetLock = F_GETLK;
#endif

}  // namespace os
