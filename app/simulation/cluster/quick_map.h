// A std::map that remembers where it last found a key. The simulation looks up the same few nodes,
// links and messages at each event, and walking down the tree took a twentieth of its time.
#pragma once

#include <array>
#include <cstddef>
#include <map>
#include <optional>
#include <utility>

namespace sim {

// `Spread` turns a key into a number. Keys that are in use together should differ in its low bits.
template <class Key, class Value, class Spread, std::size_t kPlaces>
class QuickMap {
 public:
  using Map = std::map<Key, Value>;
  using iterator = typename Map::iterator;
  using const_iterator = typename Map::const_iterator;

  QuickMap() = default;
  QuickMap(const QuickMap& other) : map_(other.map_) {}
  QuickMap(QuickMap&& other) noexcept : map_(std::move(other.map_)) { other.known_ = {}; }
  QuickMap& operator=(QuickMap other) noexcept {
    map_.swap(other.map_);
    known_ = {};
    return *this;
  }
  ~QuickMap() = default;

  iterator begin() { return map_.begin(); }
  iterator end() { return map_.end(); }
  const_iterator begin() const { return map_.begin(); }
  const_iterator end() const { return map_.end(); }
  std::size_t size() const { return map_.size(); }

  iterator find(const Key& key) { return look_up(key); }
  const_iterator find(const Key& key) const { return look_up(key); }
  bool contains(const Key& key) const { return find(key) != end(); }
  Value& at(const Key& key) { return map_.at(key); }
  const Value& at(const Key& key) const { return map_.at(key); }
  Value& operator[](const Key& key) {
    const auto found = find(key);
    return found != end() ? found->second : map_[key];
  }

  // Does nothing if the key is there. It is quickest for a key above all others.
  iterator add(const Key& key, Value&& value) {
    const auto added = map_.try_emplace(map_.end(), key, std::move(value));
    place_of(key) = added;
    return added;
  }
  iterator erase(iterator entry) {
    place_of(entry->first).reset();
    return map_.erase(entry);
  }

 private:
  std::optional<iterator>& place_of(const Key& key) const {
    return known_[Spread()(key) % kPlaces];
  }
  iterator look_up(const Key& key) const {
    std::optional<iterator>& known = place_of(key);
    if (known && (*known)->first == key) return *known;
    const auto found = map_.find(key);
    if (found != map_.end()) known = found;
    return found;
  }

  // Both are mutable, because a const lookup remembers its result, too.
  mutable Map map_;
  mutable std::array<std::optional<iterator>, kPlaces> known_{};
};

struct ByValue {
  template <class Id>
  auto operator()(const Id& id) const {
    return id.value;
  }
};

}  // namespace sim
