// Carries values to another process of the same program. The same calls pack them and unpack them.
#pragma once

#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace session {

class Parcel {
 public:
  Parcel() = default;
  // A parcel to unpack. If the bytes run out, the remaining values stay as they are.
  explicit Parcel(std::string bytes) : bytes_(std::move(bytes)), unpacks_(true) {}

  const std::string& bytes() const { return bytes_; }

  // A value is a string, a plain value without pointers, or a vector or an optional of these.
  template <class... Values>
  void operator()(Values&... values) {
    (carry(values), ...);
  }
  // For other elements, `carry_one` names their parts.
  template <class Element, class CarryOne>
  void each(std::vector<Element>& all, const CarryOne& carry_one) {
    all.resize(carried_size(all.size()));
    for (Element& one : all) carry_one(one);
  }

 private:
  template <class Plain>
  void carry(Plain& value) {
    static_assert(std::is_trivially_copyable_v<Plain> && !std::is_pointer_v<Plain>);
    carry_bytes(&value, sizeof value);
  }
  void carry(std::string& text) {
    text.resize(carried_size(text.size()));
    carry_bytes(text.data(), text.size());
  }
  template <class Element>
  void carry(std::vector<Element>& all) {
    each(all, [this](Element& one) { carry(one); });
  }
  template <class Value>
  void carry(std::optional<Value>& value) {
    bool there = value.has_value();
    carry(there);
    if (there) carry(value ? *value : value.emplace());
  }

  std::size_t carried_size(std::size_t size) {
    carry(size);
    return unpacks_ && size > bytes_.size() - read_ ? 0 : size;
  }
  void carry_bytes(void* place, std::size_t size) {
    if (!unpacks_) {
      bytes_.append(static_cast<const char*>(place), size);
    } else if (size <= bytes_.size() - read_) {
      std::memcpy(place, bytes_.data() + read_, size);
      read_ += size;
    }
  }

  std::string bytes_;
  bool unpacks_ = false;
  std::size_t read_ = 0;
};

// Packs plain values and strings in one go.
template <class... Values>
std::string packed(Values... values) {
  Parcel parcel;
  parcel(values...);
  return parcel.bytes();
}

}  // namespace session
