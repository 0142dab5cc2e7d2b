// Loads a shared library when it is first needed. Linking one would slow the start of every
// command.
#pragma once

#include <initializer_list>
#include <string>

namespace os {

// It stays loaded until the program ends.
class Library {
 public:
  // Takes the first of these files that can be loaded.
  Library(std::initializer_list<std::string> names);
  explicit operator bool() const { return handle_ != nullptr; }

  // REQUIRES: the library is loaded, and has the function.
  template <class Function>
  Function* function(const char* name) const {
    return reinterpret_cast<Function*>(symbol(name));
  }
  void* symbol(const char* name) const;

 private:
  void* handle_ = nullptr;
};

}  // namespace os
