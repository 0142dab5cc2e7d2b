// The commands of fcntl() that lock a part of a file. There is no source file, so that `storage`
// links without this folder.
#pragma once

#include <fcntl.h>

namespace os {

// If the system supports it, a lock belongs to the open file and does not affect this process's
// other locks. Otherwise it belongs to the process, which still keeps other programs out.
#ifdef F_OFD_SETLK
inline constexpr int kSetLock = F_OFD_SETLK, kGetLock = F_OFD_GETLK;
#else
inline constexpr int kSetLock = F_SETLK, kGetLock = F_GETLK;
#endif

}  // namespace os
