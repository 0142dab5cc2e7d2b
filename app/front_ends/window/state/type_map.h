// Holds at most one object of each type. Only code that can include a type's header can ask for
// that object, so the features keep their state and their parts here without seeing each other's.
#pragma once

#include <memory>
#include <utility>
#include <vector>

namespace ui {

class TypeMap {
 public:
  // Returns null if the map has no object of this type.
  template <class T>
  T* find() const {
    return static_cast<T*>(find(&key<T>));
  }
  // REQUIRES: the map has no object of this type yet.
  template <class T>
  T& add(std::shared_ptr<T> object) {
    objects_.emplace_back(&key<T>, std::move(object));
    return *static_cast<T*>(objects_.back().second.get());
  }

 private:
  // Its address stands for the type, because the browser's build has no typeid.
  template <class T>
  static inline char key = 0;  // NOLINT(*-non-const-global-variables): constants may be merged

  void* find(const char* wanted) const {
    for (const auto& [type, object] : objects_) {
      if (type == wanted) return object.get();
    }
    return nullptr;
  }

  std::vector<std::pair<const char*, std::shared_ptr<void>>> objects_;
};

}  // namespace ui
