// The parts of content_of(). Each adds to a content that has its nodes and islands already.
#pragma once

#include <functional>

#include "app/pictures/signs/message_words.h"
#include "app/presenting/for_class/content.h"

namespace presenting {

using picture::if_short;
using picture::kShortText;

// Returns what the circle of a node shows, without its name and its timer.
picture::Node circle_of(const sim::ClusterView& view, const sim::NodeView& node);
// Returns nullopt if the log is hidden, or if a trace does not tell how long it is.
std::optional<picture::Log> log_of(const sim::ClusterView& view, const sim::NodeView& node,
                                   const Subject& subject);
// How closely a log is read.
struct LogReading {
  std::uint64_t singly = 0;  // so many of the newest entries are read one by one
  // The entries before these have at most so many stretches. The oldest of them may have no term.
  std::size_t most_stretches = 0;
};
// Returns a log without commands.
picture::Log read_log(const sim::ClusterView& view, const sim::NodeView& node, LogReading reading);
void add_skipped(const sim::NodeView& node, const Marks& marks, picture::Log& log);
// Gives these entries their commands, however long those are.
void add_whole_commands(const sim::ClusterView& view, const std::vector<std::uint64_t>& entries,
                        picture::Content& content);
// Returns the text of a cell that never shortens it. A long command only names its key. Returns
// nullopt if even that is too long.
std::optional<std::string> short_cell_command(const raft::Entry& entry,
                                              std::size_t most_columns = kShortText);
// Returns "" for an empty entry, and nullopt if the command is too long to be shown whole.
std::optional<std::string> command_of(const raft::Entry& entry,
                                      std::size_t most_columns = kShortText);
// True if a log holds an entry of a drawing, and no log has grown long since.
bool has_drawn_logs(const sim::ClusterView& view);
// Returns null if the node has no such entry, or if it is not known.
raft::EntryPtr entry_of(const sim::NodeView& node, std::uint64_t index);

// Returns the newest of the latest facts that fits and is not hidden, or null.
const sim::Fact* last_fact(const Stage& stage, const std::function<bool(const sim::Fact&)>& fits);

void add_troubled_links(const sim::ClusterView& view, const Subject& subject,
                        picture::Content& content);
void add_counts(const Stage& stage, const Subject& subject, picture::Content& content);
// Call after add_counts().
void add_messages(const Stage& stage, const Subject& subject, picture::Content& content);
// REQUIRES: the fact is the arrival of a message between nodes.
picture::Message arrived_message(const sim::Fact& arrival);
// Returns the laptop of the request's client.
picture::Client laptop_of(const sim::ClusterView& view, const sim::RequestView& request);
// Call after add_messages().
void add_clients(const Stage& stage, const Subject& subject, picture::Content& content);
// Marks the facts that contradict each other.
void add_violation(const Stage& stage, const Subject& subject, picture::Content& content);

}  // namespace presenting
