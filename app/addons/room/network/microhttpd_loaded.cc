#include "app/addons/room/network/microhttpd_functions.h"
#include "app/support/os/library.h"

namespace network {

void* microhttpd_function(const char* name) {
  static const os::Library kLibrary{"libmicrohttpd.so.12",
                                    RAFTARIUM_MICROHTTPD_FOLDER "/libmicrohttpd.dylib"};
  return kLibrary ? kLibrary.symbol(name) : nullptr;
}

}  // namespace network
