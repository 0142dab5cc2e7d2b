// Reads a node's memory from its view, and its disk from the synced file, as the Node page does.
#include <algorithm>

#include "app/explaining/node_page/node_page.h"
#include "app/presenting/for_class/close_up_parts.h"
#include "app/presenting/for_class/content_parts.h"
#include "app/simulation/analysis/crash.h"
#include "app/simulation/analysis/majority.h"
#include "app/simulation/analysis/repeats.h"
#include "app/simulation/analysis/stores.h"
#include "app/simulation/teller/labels.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/words/tr.h"
#include "kv/command.h"

namespace presenting {
namespace {

using picture::EntryState;
using picture::NodeCloseUp;
using picture::StoreLine;
using picture::TermAndVote;
using words::tr;

std::optional<std::uint64_t> figure_if_told(std::uint64_t value, sim::Untold untold) {
  return untold ? std::nullopt : std::optional(value);
}

TermAndVote told_term_and_vote(raft::Term term, raft::NodeId vote, const sim::Unknown& unknown) {
  return {figure_if_told(term.value, unknown.term),
          unknown.vote ? std::nullopt : std::optional(vote)};
}

class SyncedLog final : public sim::LogView {
 public:
  explicit SyncedLog(explain::NodeDatabase* database) : database_(database) {}
  raft::EntryPtr entry(raft::Index index) const override { return database_->stored_entry(index); }

 private:
  explain::NodeDatabase* database_;
};

std::string store_text(const sim::NodeView& node, const std::string& key) {
  const kv::Row* row = analysis::stored_row(node, key);
  if (row == nullptr) return if_short(tr("no {1}", key));
  const std::string whole = if_short(key + "=" + row->value.substr(0, 64));
  return whole.empty() ? if_short(key + ": " + std::to_string(row->value.size()) + " B") : whole;
}

// Returns the key that the entry writes, if it writes just one.
std::optional<std::string> key_written_by(const raft::EntryPtr& entry) {
  if (entry == nullptr || entry->type != raft::EntryType::kNormal || entry->data.empty())
    return std::nullopt;
  const Result<kv::Command> command = kv::decode(entry->data);
  if (!command || command->op > kv::Op::kAppend) return std::nullopt;
  return command->key;
}

// Returns a few keys of the store, those of its latest writes first.
std::vector<std::string> inside_keys(const sim::NodeView& node,
                                     const std::optional<std::string>& awaited) {
  constexpr std::size_t kMost = 12;
  std::vector<std::string> keys;
  if (awaited) keys.push_back(*awaited);
  const auto add = [&](const std::string& key) {
    if (analysis::stored_row(node, key) != nullptr &&
        std::count(keys.begin(), keys.end(), key) == 0)
      keys.push_back(key);
  };
  for (std::uint64_t back = 0; back < kMost && back < node.applied.value; ++back) {
    if (const auto key = key_written_by(entry_of(node, node.applied.value - back))) add(*key);
  }
  for (auto row = node.rows->begin(); row != node.rows->end() && keys.size() < kMost; ++row)
    add(row->first);
  return keys;
}

std::vector<StoreLine> inside_store(const sim::NodeView& node, std::uint64_t waiting,
                                    raft::Index synced) {
  constexpr std::size_t kLettersInRow = 16;
  const std::optional<std::string> awaited = key_written_by(entry_of(node, waiting));
  std::vector<StoreLine> lines;
  std::size_t rest = node.rows->size(), widest = 3;
  for (const std::string& key : inside_keys(node, awaited)) {
    const kv::Row* row = analysis::stored_row(node, key);
    StoreLine line{store_text(node, key), row != nullptr, key == awaited,
                   row != nullptr && row->index > synced};
    const std::size_t wide = std::max(widest, characters::columns_of(line.text));
    const std::size_t left = rest - (row != nullptr ? 1 : 0),
                      places = lines.size() + (left > 0 ? 2 : 1);
    if (line.text.empty() || places > 6 ||
        (places > 2 && (places + 1) / 2 * (wide + 1) > kLettersInRow))
      continue;
    const auto after = std::find_if(lines.begin(), lines.end(),
                                    [&](const StoreLine& one) { return one.text > line.text; });
    lines.insert(after, std::move(line));
    rest = left;
    widest = wide;
  }
  if (rest > 0) lines.push_back({"+" + std::to_string(rest), false});
  if (lines.empty()) lines.push_back({tr("empty"), false});
  return lines;
}

class InsideReader {
 public:
  explicit InsideReader(const NodeSources& from)
      : from_(from),
        node_(from.node),
        memory_(explain::has_memory(node_) ? &node_ : from.before_crash),
        synced_(from.database) {
    out_.node = node_.id;
    out_.memory.lost = !explain::has_memory(node_);
  }

  NodeCloseUp read() {
    read_disk();
    if (memory_ != nullptr) {
      read_memory();
      read_unstored_vote();
      read_unstored_log();
    }
    read_machine();
    add_remarks();
    return out_;
  }

 private:
  bool reads_file() const { return from_.database != nullptr && !explain::hides_disk_fault(node_); }
  bool has_no_file() const {
    return reads_file() && !from_.database->stored() &&
           from_.database->stored().error().code == Code::kNotFound;
  }
  std::optional<picture::Log> log_in(const sim::NodeView& node) const {
    return log_around(from_.stage.view(), node, {node_.applied.value, node_.commit.value});
  }

  void read_disk() {
    if (!reads_file()) {
      // Only the node's own word counts, as in its row.
      if (node_.unknown.durable) return;
      disk_ = node_;
      disk_->last =
          std::max(std::min(node_.durable, node_.last), raft::previous_index(node_.first));
      out_.disk.log = log_in(*disk_);
      return;
    }
    if (!from_.database->stored() && !has_no_file()) return;
    const storage::StoredState file =
        has_no_file() ? storage::StoredState{} : *from_.database->stored();
    sim::NodeView& disk = disk_.emplace(node_);
    disk.log = &synced_;
    disk.first = file.first;
    disk.last = disk.durable = file.last;
    disk.snapshot_index = raft::previous_index(file.first);
    if (disk.first != node_.first && disk.first.value > 1)
      disk.snapshot_term = from_.database->compacted_term();
    disk.applied = file.applied;
    // The commit index in memory says nothing about an entry that the memory has replaced.
    disk.commit =
        out_.memory.lost ? file.hard_state.commit : std::min(node_.commit, shared_with_disk());
    if (!out_.memory.lost && node_.first > raft::next_index(file.applied))
      disk.commit = file.hard_state.commit;
    if (node_.unknown.commit) disk.commit = disk.applied = {};
    out_.disk.log = log_in(disk);
    if (explain::hides_crash(node_)) return;
    out_.disk.term_and_vote =
        told_term_and_vote(file.hard_state.term, file.hard_state.vote, node_.unknown);
    if (node_.options.is_figure_2()) return;  // its disk has no commit index
    out_.disk.commit = figure_if_told(file.hard_state.commit.value, node_.unknown.commit);
  }

  // Returns the index after which the memory has entries that the disk lacks.
  raft::Index shared_with_disk() const {
    return disk_ ? analysis::last_shared_entry(*memory_, *disk_) : raft::Index{};
  }

  void read_memory() {
    const sim::NodeView& node = *memory_;
    picture::NodeMemory& out = out_.memory;
    out.role = explain::follows_leader(node)
                   ? tr("follower of {1}", name_in(from_.content, node.leader))
                   : words::role_label(node);
    out.commit = figure_if_told(node.commit.value, node.unknown.commit);
    const bool leads = node.role == sim::RoleName::kLeader && !node.unknown.role;
    // A lesson switches a timer off with a huge timeout, whose figure would only distract.
    constexpr std::uint64_t kLongestShown = 1000;
    if (node.timer && node.timer->limit < kLongestShown && !leads &&
        raft::is_voter(node.config, node.id))
      out.timer = tr("{1} of {2}", node.timer->elapsed, node.timer->limit);
    const std::vector<raft::NodeId>& granted = node.votes.granted;
    if (!granted.empty() && !from_.stage.covers().hides(lesson::Coverable::kVote)) {
      const analysis::Tally tally = analysis::tally(node.config, [&](raft::NodeId voter) {
        return std::count(granted.begin(), granted.end(), voter) > 0;
      });
      if (!tally.is_joint() && tally.voters.of > 0)
        out.votes = tr("{1} of {2}", tally.voters.have, tally.voters.of);
    }
    if (!leads) return;
    for (const sim::NodeView& peer : from_.stage.view().nodes) {
      if (peer.id == node.id ||
          (!node.config.voters.empty() && !raft::is_member(node.config, peer.id)))
        continue;
      out.followers.push_back({peer.id});
      for (const sim::ProgressView& row : node.progress) {
        if (row.node == peer.id)
          out.followers.back() = {peer.id, row.progress.next.value, row.progress.match.value};
      }
    }
  }

  void read_unstored_vote() {
    const TermAndVote own = told_term_and_vote(memory_->term, memory_->vote, memory_->unknown);
    const TermAndVote& stored = out_.disk.term_and_vote;
    // A node can store a newer term or vote in the very event of its crash.
    const bool overtaken =
        out_.memory.lost &&
        (stored.term > own.term || (stored.term == own.term && own.vote == raft::kNoNode));
    if (own != stored && !overtaken) out_.memory.term_and_vote = own;
  }

  void read_unstored_log() {
    std::optional<picture::Log> log = log_in(*memory_);
    if (!log) return;
    if (disk_) {
      const std::uint64_t shared = shared_with_disk().value;
      if (memory_->first <= disk_->first) log->compacted = 0;
      std::erase_if(log->stretches,
                    [shared](const picture::Stretch& part) { return part.last <= shared; });
      for (picture::Stretch& part : log->stretches) {
        part.first = std::max(part.first, shared + 1);
        part.state = out_.memory.lost ? EntryState::kDoomed : EntryState::kUnsynced;
      }
      if (log->stretches.empty()) log->last = log->compacted;
    }
    out_.memory.log = *std::move(log);
  }

  void read_machine() {
    picture::StateMachine& out = out_.machine;
    out.is_in_memory = node_.options.is_figure_2();
    out.said_to_be_on_disk =
        !out.is_in_memory && from_.database != nullptr && !explain::hides_crash(node_);
    out.store = {{"?", false}};
    const bool of_disk = out_.memory.lost;
    if (of_disk && (!disk_ || !reads_file())) return;
    out.applied =
        figure_if_told((of_disk ? disk_->applied : node_.applied).value, node_.unknown.applied);
    if (!of_disk && out.applied && !node_.unknown.commit &&
        node_.applied < std::min(node_.commit, node_.last) &&
        raft::next_index(node_.applied) >= node_.first)
      out.waiting = *out.applied + 1;
    // A halted node still has the keys of its memory.
    if (!has_no_file() && (!analysis::has_known_store(node_) || out.applied != node_.applied.value))
      return;
    if (node_.unknown.store) return;
    out.store = inside_store(node_, out.waiting,
                             disk_ && out.said_to_be_on_disk ? disk_->applied : node_.applied);
    constexpr std::uint64_t kLatest = 3;
    const std::uint64_t applied = out.waiting == 0 ? out.applied.value_or(0) : 0;
    for (const explain::RepeatedEntry& repeat : from_.stage.marks().repeats) {
      const std::uint64_t index = repeat.index.value;
      if (index <= applied && index + kLatest > applied && explain::has_skipped(node_, repeat))
        out.skipped = {
            index, analysis::entry_repeated_by(node_, repeat.index).value_or(raft::Index{}).value};
    }
  }

  std::string disk_trouble() const {
    if (!reads_file()) return "";
    if (has_no_file()) return out_.memory.lost ? tr("is lost") : "";
    if (!explain::damage_words(*from_.database).empty()) return tr("is damaged");
    if (node_.disk_lies) return tr("lies about writes");
    return node_.waits_for_room ? tr("is full") : "";
  }

  void add_remarks() {
    picture::NodeMemory& memory = out_.memory;
    picture::NodeDisk& disk = out_.disk;
    if (explain::hides_crash(node_)) return;
    disk.remark = disk_trouble();
    disk.faulty = !disk.remark.empty();
    if (!disk.faulty)
      disk.remark =
          !disk_ && from_.database == nullptr ? tr("not reported") : tr("survives a crash");
    if (!memory.lost) memory.remark = tr("lost in a crash");
    if (memory.lost && disk.commit > 0U && !disk.faulty)
      memory.remark = tr("a restart begins at the commit hint");
    const std::optional<std::uint64_t> kept =
        node_.options.is_figure_2() && disk.log ? disk.log->compacted : disk.commit;
    if (memory.lost && kept && memory.commit > kept)
      memory.remark = tr("{1} no longer knows that entry {2} is committed",
                         name_in(from_.content, node_.id), *memory.commit);
  }

  const NodeSources& from_;
  const sim::NodeView& node_;
  const sim::NodeView* memory_;  // null: it is lost, and not known
  SyncedLog synced_;
  std::optional<sim::NodeView> disk_;  // only its log and its indexes count
  NodeCloseUp out_;
};

}  // namespace

CloseUp node_close_up(const NodeSources& from) {
  const NodeCloseUp inside = InsideReader(from).read();
  return {{inside}, inside_words(from, inside)};
}

}  // namespace presenting
