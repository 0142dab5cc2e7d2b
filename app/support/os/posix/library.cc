#include "app/support/os/library.h"

#include <dlfcn.h>

namespace os {

Library::Library(std::initializer_list<std::string> names) {
  for (const std::string& name : names) {
    if (handle_ == nullptr) handle_ = ::dlopen(name.c_str(), RTLD_LAZY);
  }
}

void* Library::symbol(const char* name) const { return ::dlsym(handle_, name); }

}  // namespace os
