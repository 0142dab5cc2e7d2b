#include "app/pictures/signs/content.h"

#include <algorithm>

#include "app/support/words/tr.h"

namespace picture {

const Stretch* Log::stretch_at(std::uint64_t index) const {
  const auto found = std::partition_point(stretches.begin(), stretches.end(),
                                          [index](const Stretch& one) { return one.last < index; });
  return found != stretches.end() && found->first <= index ? &*found : nullptr;
}

const std::string* Log::command_at(std::uint64_t index) const {
  const auto found = commands.find(index);
  return found == commands.end() ? nullptr : &found->second;
}

bool Log::has_skipped(std::uint64_t index) const {
  return std::binary_search(skipped.begin(), skipped.end(), index);
}

bool SharedExhibit::operator==(const SharedExhibit& other) const {
  return exhibit_ == other.exhibit_ ||
         (exhibit_ && other.exhibit_ && equal_(*exhibit_, *other.exhibit_));
}

Paragraph Words::with_styles(const std::string& plain) const {
  for (const Paragraph& one : styled) {
    std::string letters;
    for (const Run& run : one) letters += run.text;
    if (letters == plain) return one;
  }
  return {{plain}};
}

std::string Reason::text() const {
  if (own.name.empty()) return words;
  return words::tr("{1}: {2} {3} {4} {5} {6}", words, own.name, own.number, sign, other.name,
                   other.number);
}

const Node* Content::node(NodeId id) const {
  for (const Node& one : nodes) {
    if (one.id == id) return &one;
  }
  return nullptr;
}

std::size_t Content::island_of(NodeId id) const {
  std::size_t place = 0;
  for (; place < islands.size(); ++place) {
    if (std::count(islands[place].nodes.begin(), islands[place].nodes.end(), id) > 0) break;
  }
  return place;
}

std::vector<std::vector<NodeId>> Content::sides() const {
  if (islands.size() == 1 && !healed.empty()) return healed;
  std::vector<std::vector<NodeId>> all;
  all.reserve(islands.size());
  for (const Island& island : islands) all.push_back(island.nodes);
  return all;
}

bool Content::is_cut(NodeId from, NodeId to) const {
  return std::count(cuts.begin(), cuts.end(), std::pair(from, to)) > 0 ||
         island_of(from) != island_of(to);
}

RAFTARIUM_COMPILE_HERE(Content);
bool Content::operator==(const Content&) const = default;

}  // namespace picture
