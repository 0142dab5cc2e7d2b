// What Linux, macOS and WebAssembly spell differently. Each has its own system.cc.
#pragma once

#include <sys/stat.h>
#include <sys/types.h>

#include <ctime>
#include <string>
#include <string_view>

namespace os {

timespec modified_at(const struct stat& file);

// Makes sure that writing to a socket whose reader is gone raises no signal.
void keep_quiet(int socket);
// Returns as write() does.
ssize_t send_quietly(int socket, std::string_view bytes);

// A path that starts this very program, even if an upgrade has replaced its file.
std::string path_to_start_again();

}  // namespace os
