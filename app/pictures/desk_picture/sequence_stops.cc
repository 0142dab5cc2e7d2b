#include "app/pictures/desk_picture/sequence_stops.h"

#include <algorithm>
#include <cstddef>

namespace scene {

SequenceStops::SequenceStops() : stops_(2) {
  stops_.front().look = stops_.back().look = StopLook::kEdge;
  stops_.back().key = kKeyOfNow;
}

std::size_t SequenceStops::index_from(StopKey key) const {
  const auto found = std::partition_point(stops_.begin(), stops_.end(),
                                          [key](const SequenceStop& one) { return one.key < key; });
  return static_cast<std::size_t>(found - stops_.begin());
}

const SequenceStop* SequenceStops::find(StopKey key) const {
  const SequenceStop& found = stops_[index_from(key)];
  return found.key == key && found.look != StopLook::kEdge ? &found : nullptr;
}

SequenceStop& SequenceStops::edit(StopKey key, sim::Instant at, sim::Endpoint row) {
  auto stop = stops_.begin() + static_cast<std::ptrdiff_t>(index_from(key));
  if (stop->key != key) {
    stop = stops_.emplace(stop);
    stop->key = key;
    stop->at = at;
    stop->row = row;
  }
  stop->is_measured = false;
  changed_from_ = std::min(changed_from_, key);
  return *stop;
}

void SequenceStops::set_span(StopKey first, sim::Instant begin, sim::Instant now) {
  has_forgotten_ = has_forgotten_ || stops_.front().at != begin || stops_[1].key < first;
  while (stops_[1].key < first) {
    if (stops_[1].edge != 0) stops_[0].x = stops_[0].edge = stops_[1].x;
    stops_[1] = stops_[0];
    stops_.pop_front();
  }
  stops_.front().at = begin;
  stops_.back().at = now;
}

}  // namespace scene
