#include "app/checking/drawn/drawing.h"

#include <algorithm>
#include <set>

#include "app/simulation/cluster/view.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/statement.h"
#include "app/support/words/lists.h"
#include "raft/node_name.h"

namespace drawn {
namespace {

bool all_nodes_vote(const raft::ConfState& members, std::size_t nodes) {
  return members.voters.size() == nodes && members.voters.back().value == nodes &&
         members.outgoing.empty();
}

std::optional<Log> whole_log(const sim::NodeView& node) {
  // The reason of a node that is down says what is wrong with its disk.
  const bool unreadable = node.state == sim::NodeState::kDown && !node.reason.empty();
  if (node.log == nullptr || unreadable || node.damage || node.unknown != sim::Unknown{})
    return std::nullopt;
  Log log;
  for (raft::Index index{1}; index < node.first; index = raft::next_index(index)) {
    log.push_back(node.committed != nullptr ? node.committed->at(index) : raft::Term{});
    if (log.back().value == 0) return std::nullopt;
  }
  for (raft::Index index = node.first; index <= node.last; index = raft::next_index(index)) {
    const raft::EntryPtr entry = node.log->entry(index);
    if (entry == nullptr || entry->type != raft::EntryType::kNormal) return std::nullopt;
    log.push_back(entry->term);
  }
  return log;
}

words::Phrase all_but_last(const Places& places) {
  words::Phrase list = words::phrase("{1}", id_of(places.front()));
  for (std::size_t i = 1; i + 1 < places.size(); ++i)
    list = words::with_item(list, words::phrase("{1}", id_of(places[i])));
  return list;
}

}  // namespace

raft::Term highest_term(const Drawing& drawing) {
  raft::Term highest;
  for (const Node& node : drawing) highest = std::max(highest, node.term);
  return highest;
}

raft::Term highest_in_logs(const Drawing& drawing) {
  raft::Term highest;
  for (const Node& node : drawing) {
    for (const raft::Term term : node.log) highest = std::max(highest, term);
  }
  return highest;
}

words::Phrase listed(const Places& places) {
  const raft::NodeId last = id_of(places.back());
  return places.size() == 1 ? words::phrase("{1}", last)
                            : words::phrase("{1} and {2}", all_but_last(places), last);
}

words::Phrase one_of(const Places& places) {
  if (places.size() == 1) return listed(places);
  return words::phrase("{1} or {2}", all_but_last(places), id_of(places.back()));
}

std::string print(Entry entry) {
  return std::to_string(entry.index.value) + ":" + std::to_string(entry.term.value);
}

bool holds(const Log& log, Entry entry) {
  const auto index = static_cast<std::size_t>(entry.index.value);
  return entry.index.value >= 1 && entry.index.value <= log.size() && entry_at(log, index) == entry;
}

std::vector<Entry> entries_of(const Drawing& drawing) {
  std::set<Entry> all;
  for (const Node& node : drawing) {
    for (std::size_t index = 1; index <= node.log.size(); ++index)
      all.insert(entry_at(node.log, index));
  }
  return {all.begin(), all.end()};
}

std::size_t common_length(const Log& a, const Log& b) {
  return static_cast<std::size_t>(std::mismatch(a.begin(), a.end(), b.begin(), b.end()).first -
                                  a.begin());
}

Drawing with_logs(const std::vector<Log>& logs) {
  Drawing drawing;
  for (const Log& log : logs) drawing.push_back({log, {}});
  const raft::Term highest = highest_in_logs(drawing);
  for (Node& node : drawing) node.term = highest;
  return drawing;
}

Drawing drawing_of(const sim::ClusterConfig& config) {
  Drawing drawing;
  for (std::size_t place = 0; place < config.nodes; ++place) {
    const sim::Boot boot = sim::boot_of(config.boots, id_of(place));
    drawing.push_back({boot.log, boot.term.value_or(raft::Term{}), boot.vote, boot.commit});
  }
  return drawing;
}

std::optional<Drawing> drawing_of(const sim::ClusterView& view) {
  Drawing drawing;
  for (const sim::NodeView& node : view.nodes) {
    auto log = whole_log(node);
    if (!log || !all_nodes_vote(node.config, view.nodes.size())) return std::nullopt;
    drawing.push_back({*std::move(log), node.term, node.vote, node.commit});
  }
  return drawing;
}

std::string boot_lines(const Drawing& drawing) {
  std::string text = "nodes " + std::to_string(drawing.size()) + "\n";
  for (std::size_t place = 0; place < drawing.size(); ++place) {
    const Node& node = drawing[place];
    const sim::Boot boot{id_of(place), node.log, node.term, node.vote, node.commit};
    text += scenario::print(scenario::Statement{boot, {}}) + "\n";
  }
  for (std::size_t place = 0; place < drawing.size(); ++place) {
    if (drawing[place].down) text += scenario::print(sim::Crash{id_of(place)}) + "\n";
  }
  return text;
}

std::string log_lines(const Drawing& drawing) {
  std::string text;
  for (std::size_t place = 0; place < drawing.size(); ++place) {
    const Node& node = drawing[place];
    text += raft::node_name(id_of(place)) + " in term " + std::to_string(node.term.value);
    if (node.vote)
      text += ", vote " + (node.vote == raft::kNoNode ? "none" : raft::node_name(*node.vote));
    if (node.commit.value != 0) text += ", commit " + std::to_string(node.commit.value);
    text += node.down ? ", down:" : ":";
    for (const raft::Term term : node.log) text += " " + std::to_string(term.value);
    text += node.log.empty() ? " empty\n" : "\n";
  }
  return text;
}

Drawing all_terms_open(Drawing drawing, bool open) {
  for (Node& node : drawing) node.term_open = open;
  return drawing;
}

Drawing all_up(Drawing drawing) {
  for (Node& node : drawing) node.down = false;
  return drawing;
}

}  // namespace drawn
