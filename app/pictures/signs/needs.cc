#include "app/pictures/signs/needs.h"

#include <algorithm>

#include "app/support/characters/line_breaks.h"

namespace picture {
namespace {

void keep_longer(std::string& kept, const std::string& other) {
  if (characters::columns_of(other) > characters::columns_of(kept)) kept = other;
}

void add_log(Needs& needs, const Log& log) {
  needs.last = std::max(needs.last, log.last);
  for (const Stretch& stretch : log.stretches)
    needs.highest_term = std::max(needs.highest_term, stretch.term);
  // Free play has a fixed room for its logs.
  if (needs.form == Form::kFreePlay) return;
  for (const auto& [index, command] : log.commands) keep_longer(needs.commands[index], command);
}

void add_message(Needs& needs, const Message& message) {
  if (message.kind == MessageKind::kDot) return;
  const auto known =
      std::find_if(needs.messages.begin(), needs.messages.end(), [&](const Message& one) {
        return one.kind == message.kind && one.passage == message.passage &&
               (one.first < one.last) == (message.first < message.last);
      });
  if (known == needs.messages.end()) return needs.messages.push_back(message);
  keep_longer(known->command, message.command);
  if (message.reason.english().size() > known->reason.english().size())
    known->reason = message.reason;
}

// A leader of an older term is about to step down. A lane for it would move the logs just then.
bool is_outdated_leader(const Content& content, const Node& node) {
  const auto is_newer = [&](const Node& other) {
    return other.steps_forward() && other.term > node.term &&
           content.island_of(other.id) == content.island_of(node.id);
  };
  return node.role == Role::kLeader &&
         std::any_of(content.nodes.begin(), content.nodes.end(), is_newer);
}

}  // namespace

void Needs::add(const Content& content) {
  std::vector<std::size_t> in_front(content.islands.size() + 1);
  for (const Node& node : content.nodes) {
    const auto place = std::lower_bound(nodes.begin(), nodes.end(), node.id);
    if (place == nodes.end() || *place != node.id) nodes.insert(place, node.id);
    const bool gives_way =
        form == Form::kFreePlay && !wide_lane && is_outdated_leader(content, node);
    if (node.steps_forward() && !gives_way && ++in_front[content.island_of(node.id)] > 1)
      two_in_front = true;
    highest_term = std::max(highest_term, node.term.value_or(Term{}));
    if (node.log) add_log(*this, *node.log);
    if (!node.note.text.empty() && std::count(notes.begin(), notes.end(), node.note) == 0)
      notes.push_back(node.note);
  }
  if (islands.empty() && content.islands.size() > 1) islands = content.sides();
  for (const Highlight& highlight : content.highlights) last = std::max(last, highlight.last);
  for (const Message& message : content.messages) add_message(*this, message);
  for (const Client& client : content.clients) {
    keep_longer(client_command, client.command);
    speaks_of_clients = speaks_of_clients || client.spoken_of;
  }
  counts = std::max(counts, content.counts.size());
  numbers = numbers || content.numbers;
}

bool Needs::shows_only_terms() const {
  constexpr std::uint64_t kFewEntries = 2;
  return form == Form::kRows && last > kFewEntries &&
         std::all_of(commands.begin(), commands.end(),
                     [](const auto& one) { return one.second.empty(); });
}

std::vector<std::vector<NodeId>> Needs::groups_for(const Content& content) const {
  std::vector<std::vector<NodeId>> groups =
      content.islands.size() > 1 || (form == Form::kFreePlay && !content.healed.empty())
          ? content.sides()
          : islands;
  if (groups.empty()) groups.emplace_back();
  // A node that comes later has its row already.
  for (const NodeId node : nodes) {
    const auto holds = [node](const auto& group) {
      return std::count(group.begin(), group.end(), node) > 0;
    };
    if (std::none_of(groups.begin(), groups.end(), holds)) groups.back().push_back(node);
  }
  return groups;
}

Needs needs_of(const Content& content, Form form) {
  Needs needs{.form = form};
  needs.add(content);
  return needs;
}

}  // namespace picture
