#include "app/pictures/class_picture/description.h"

#include <algorithm>

#include "app/pictures/class_picture/exhibit.h"
#include "app/pictures/signs/signs.h"
#include "app/pictures/signs/tokens.h"
#include "app/simulation/analysis/majority.h"
#include "app/support/words/lists.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

using words::tr;

// A listener cannot skim, so older entries and further messages are summed up.
constexpr std::uint64_t kMostCommands = 8;
constexpr std::size_t kMostMessages = 8;

void append(std::string& text, const std::string& sentence) {
  text = text.empty() ? sentence : tr("{1} {2}", text, sentence);
}

std::string name_of(const Content& content, NodeId id) {
  const Node* node = content.node(id);
  return node == nullptr ? "?" : node->name;
}

std::string names_of(const Content& content, const std::vector<NodeId>& nodes) {
  words::Phrase list;
  for (const NodeId id : nodes)
    list = words::with_item(list, words::Phrase::as_is(name_of(content, id)));
  return list.text();
}

std::string standing_of(const Node& node) {
  const std::string term = node.term ? std::to_string(node.term->value) : "?";
  if (node.health == Health::kDown) return tr("{1} is down.", node.name);
  if (node.health == Health::kHalted) return tr("{1} has halted.", node.name);
  // Like the picture, a scene about the stores speaks of no roles and terms.
  if (!node.value.empty())
    return tr(node.role == Role::kLeader ? "{1} wears a crown." : "{1} is running.", node.name);
  if (node.role == Role::kLeader) return tr("{1} leads term {2}.", node.name, term);
  if (node.role == Role::kCandidate) return tr("{1} is a candidate for term {2}.", node.name, term);
  if (node.role == Role::kPreCandidate)
    return tr("{1} asks for pre-votes in term {2}.", node.name, term);
  return tr("{1} is in term {2}.", node.name, term);
}

std::string state_word(EntryState state) {
  switch (state) {
    case EntryState::kCommitted:
      return tr("committed");
    case EntryState::kStored:
      return tr("stored");
    case EntryState::kUnsynced:
      return tr("not on disk");
    case EntryState::kDoomed:
      return tr("will be lost");
    case EntryState::kUntold:
      break;
  }
  return tr("in the log");
}

std::string entries_words(const Stretch& part, const std::string& command) {
  const std::string term = part.term.value == 0 ? "?" : std::to_string(part.term.value);
  const std::string state = state_word(part.state);
  if (part.first < part.last)
    return tr("Entries {1} to {2} of term {3}: {4}.", part.first, part.last, term, state);
  return command.empty() ? tr("Entry {1} of term {2}: {3}.", part.first, term, state)
                         : tr("Entry {1} of term {2}, {3}: {4}.", part.first, term, command, state);
}

std::string log_words(const Node& node) {
  if (!node.log) return tr("Its log is not shown.");
  const Log& log = *node.log;
  if (log.last == 0) return tr("Its log is empty.");
  std::string text;
  if (log.compacted > 0) text = tr("The entries 1 to {1} are compacted.", log.compacted);
  for (Stretch rest : log.stretches) {
    const std::uint64_t from =
        std::max(rest.first, log.last - std::min(log.last, kMostCommands) + 1);
    for (auto one = log.commands.lower_bound(from); one != log.commands.end(); ++one) {
      const auto& [index, command] = *one;
      if (index > rest.last || command.empty()) continue;
      if (rest.first < index)
        append(text, entries_words({rest.first, index - 1, rest.term, rest.state}, ""));
      append(text, entries_words({index, index, rest.term, rest.state}, command));
      rest.first = index + 1;
    }
    if (rest.first <= rest.last) append(text, entries_words(rest, ""));
  }
  return text;
}

// A full disk is the node's word already.
std::string disk_words(Disk disk) {
  if (disk == Disk::kWiped) return tr("disk wiped");
  if (disk == Disk::kFails) return tr("disk fails");
  return disk == Disk::kLies ? tr("disk lies") : "";
}

std::string node_words(const Content& content, const Node& node, Form form) {
  const auto figure = [](const std::optional<std::uint64_t>& value) {
    return value ? std::to_string(*value) : "?";
  };
  std::string text = standing_of(node);
  if (!node.word.empty() && node.health != Health::kHalted)
    append(text, tr("It is marked: {1}.", node.word.text()));
  if (!node.clock.empty()) append(text, tr("It is marked: {1}.", tr("clock {1}", node.clock)));
  if (const std::string disk = disk_words(node.disk); !disk.empty())
    append(text, tr("It is marked: {1}.", disk));
  if (node.timer > 0)
    append(text, tr("Its timer is at {1} percent.", static_cast<int>(100 * node.timer)));
  if (!node.value.empty()) append(text, tr("Its store: {1}.", node.value));
  if (form != Form::kRing) append(text, log_words(node));
  if (content.numbers)
    append(text, tr("Commit index {1}, applied {2}.", figure(node.commit), figure(node.applied)));
  if (content.numbers && content.stores && !node.store.empty()) {
    const std::string& first = node.store.front();
    append(text, tr("Its store: {1}.",
                    node.store.size() == 1 ? first : tr("{1}, {2}", first, node.store.back())));
  }
  if (content.numbers && content.stores && node.further_keys > 0)
    append(text, tr("Further keys: {1}.", node.further_keys));
  if (const Note& note = node.note; !note.text.empty()) {
    const std::string lost =
        note.lost_command.empty() ? tr("term {1}", note.lost_term.value) : note.lost_command;
    append(text, tr("It is marked: {1}.", note.lost_term.value == 0
                                              ? note.text.text()
                                              : tr("{1} {2}", note.text.text(), lost)));
  }
  return text;
}

std::string network_words(const Content& content) {
  const bool of_stores = std::any_of(content.nodes.begin(), content.nodes.end(),
                                     [](const Node& node) { return !node.value.empty(); });
  std::string text;
  if (content.islands.size() > 1) {
    text = tr("The network is cut into {1} parts.", content.islands.size());
    for (const Island& island : content.islands) {
      append(text, tr("One part: {1}.", names_of(content, island.nodes)));
      if (island.majority && !of_stores)
        append(text, *island.majority ? tr("It has a majority.") : tr("It has no majority."));
    }
  }
  for (const auto& [a, b] : cut_links(content)) {
    const std::string from = name_of(content, a), to = name_of(content, b);
    append(text, content.is_cut(b, a)
                     ? tr("A link between {1} and {2} is cut.", from, to)
                     : tr("The link from {1} to {2} is cut, but not the way back.", from, to));
  }
  return text;
}

std::string messages_words(const Content& content) {
  std::string text;
  std::size_t count = 0;
  for (const Message* message : by_precedence(content.messages)) {
    if (message->kind == MessageKind::kDot || ++count > kMostMessages) continue;
    const std::string from = name_of_end(content, message->from, message->client);
    const std::string to = name_of_end(content, message->to, message->client);
    std::string word = word_of(*message);
    if (!message->reason.empty()) word = tr("{1}, {2}", word, message->reason.text());
    if (message->passage == Passage::kLost) {
      append(text, tr("From {1} to {2}: {3}.", from, to, word));
    } else if (message->passage == Passage::kArrived) {
      append(text, tr("{1} has heard from {2}: “{3}”.", to, from, word));
    } else if (message->passage == Passage::kHeld) {
      append(text, tr("Held on its way from {1} to {2}: “{3}”.", from, to, word));
    } else {
      append(text, tr("On its way from {1} to {2}: “{3}”.", from, to, word));
    }
  }
  if (count > kMostMessages) append(text, tr("Further messages: {1}.", count - kMostMessages));
  return text;
}

std::string duplicates_words(const Content& content) {
  const auto count = std::count_if(content.messages.begin(), content.messages.end(),
                                   [](const Message& message) { return message.duplicate; });
  return count == 0 ? ""
                    : tr("Duplicates among the messages: {1}.", static_cast<std::size_t>(count));
}

}  // namespace

std::string name_of_end(const Content& content, NodeId node, std::uint64_t client) {
  return node == NodeId{} && client != 0 ? "c" + std::to_string(client) : name_of(content, node);
}

std::string log_description(const std::optional<Log>& log) { return log_words({.log = log}); }

std::vector<std::string> description_of(const Content& content, Form form) {
  std::vector<std::string> lines;
  if (!content.warning.empty()) lines.push_back(content.warning.text());
  if (!content.changes.empty()) lines.push_back(content.changes.text());
  if (content.exhibit) {
    for (const std::string& line : exhibit_description(content)) lines.push_back(line);
    return lines;
  }
  lines.push_back(network_words(content));
  for (const Node& node : content.nodes) lines.push_back(node_words(content, node, form));
  for (const Reason& reason : content.reasons)
    lines.push_back(tr("{1}: “{2}”", names_of(content, reason.nodes), reason.text()));
  lines.push_back(duplicates_words(content));
  lines.push_back(messages_words(content));
  for (const Client& client : content.clients) {
    lines.push_back(tr("A client at {1}, {2}: {3}.", name_of(content, client.asks), client.command,
                       client_word(client)));
    if (client.cut && client.request != 0) append(lines.back(), tr("Its link is cut."));
  }
  if (content.further_clients > 0)
    lines.push_back(tr("Further clients: {1}.", content.further_clients));
  for (const Count& count : content.counts) {
    lines.push_back(tr("{1}: {2} of {3}.", count.what.capitalised().text(), count.have, count.of));
    if (count.shows_majority)
      append(lines.back(), tr("A majority is {1}.", analysis::majority_of(count.of)));
  }
  std::erase(lines, "");
  return lines;
}

}  // namespace picture
