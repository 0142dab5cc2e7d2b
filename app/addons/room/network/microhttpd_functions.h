// Finds the functions of libmicrohttpd. A release has the library inside, and other builds load the
// system's when a room is opened.
#pragma once

#include <microhttpd.h>

namespace network {

// Returns null if the library is missing.
void* microhttpd_function(const char* name);

}  // namespace network

// MHD(stop_daemon) is MHD_stop_daemon.
#define MHD(name) \
  reinterpret_cast<decltype(&MHD_##name)>(::network::microhttpd_function("MHD_" #name))
