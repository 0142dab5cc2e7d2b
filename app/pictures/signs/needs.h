// What a whole scene needs room for. The layout follows from this, not from one moment, so it keeps
// still while the scene is played. Only the columns of the logs are chosen for each moment.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "app/pictures/signs/content.h"

namespace picture {

enum class Form : std::uint8_t {
  kRing,  // for at most kMostOnRing nodes, without logs
  kRows,
  kFreePlay,  // rows whose parts keep their places, whatever happens
};
inline constexpr std::size_t kMostOnRing = 5;

struct Needs {
  Form form = Form::kRows;
  std::vector<NodeId> nodes{};                 // ascending
  std::vector<std::vector<NodeId>> islands{};  // of the first partition
  bool two_in_front = false, numbers = false;
  std::size_t counts = 0;
  bool wide_lane = false;  // free play gives the messages more room, as Step needs it

  std::uint64_t last = 0;
  Term highest_term{};
  std::map<std::uint64_t, std::string> commands{};  // the longest at each index

  std::vector<Message> messages{};  // the longest of each kind
  std::vector<Note> notes{};
  std::string client_command{};  // the longest; empty: no client comes

  bool speaks_of_clients = false;
  bool operator==(const Needs&) const = default;

  void add(const Content& content);
  // Drawn logs have no commands, so their cells are narrow.
  bool shows_only_terms() const;
  // Returns the nodes in the order of their rows, in groups with a gap between them.
  std::vector<std::vector<NodeId>> groups_for(const Content& content) const;
};

// The needs of a moment that stands alone.
Needs needs_of(const Content& content, Form form);

}  // namespace picture
