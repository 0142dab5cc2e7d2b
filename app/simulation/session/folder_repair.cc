#include "app/simulation/session/folder_repair.h"

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <map>
#include <utility>
#include <vector>

#include "app/simulation/cluster/first_members.h"
#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/next_set.h"
#include "app/simulation/session/savepoint.h"
#include "app/simulation/session/set_aside.h"
#include "app/simulation/session/world.h"
#include "app/support/files/whole_file.h"
#include "raft/quorum.h"
#include "storage/database_check.h"
#include "storage/folder_lock.h"
#include "storage/node_store.h"

namespace session {
namespace {

using TroubleKind = FolderTrouble::Kind;

// ---------------------------------------------------------------- databases of different runs

// Returns 0 if the node has compacted or lost the entry.
raft::Term stored_term_at(const sim::NodeView& node, raft::Index index) {
  if (index >= node.first && index <= node.last) return node.log->entry(index)->term;
  return index == node.snapshot_index ? node.snapshot_term : raft::Term{};
}

// True if the node's log shows that the members have not changed since that entry.
bool has_same_members_since(const sim::NodeView& node, raft::Index index) {
  for (raft::Index at = raft::next_index(index); at <= node.applied; at = raft::next_index(at)) {
    if (at < node.first || at > node.last) return false;
    if (node.log->entry(at)->type != raft::EntryType::kNormal) return false;
  }
  return true;
}

// Compares what both nodes have committed. Unlike the checks, it needs no entries, so it also works
// for compacted logs.
bool contradicts(const sim::NodeView& node, const sim::NodeView& later) {
  if (node.state != sim::NodeState::kUp || later.state != sim::NodeState::kUp) return false;
  const raft::Index shared = std::min(node.commit, later.commit);
  const raft::Term own = stored_term_at(node, shared), other = stored_term_at(later, shared);
  if (own != other && own != raft::Term{} && other != raft::Term{}) return true;
  if (node.applied > later.applied) return false;
  if (node.applied.value > 0 && node.config != later.config &&
      has_same_members_since(later, node.applied)) {
    return true;
  }
  // If both have applied the entry that last wrote a row, both have that row.
  for (const auto& [key, row] : *later.rows) {
    if (row.index <= node.applied && !(node.rows->contains(key) && node.rows->at(key) == row))
      return true;
  }
  return false;
}

// Two groups of nodes whose databases do not fit each other. The second may be empty.
using Sides = std::pair<std::vector<raft::NodeId>, std::vector<raft::NodeId>>;

Sides sides_of(const sim::ClusterView& view, const sim::NodeView& one, const sim::NodeView& other) {
  Sides sides;
  for (const sim::NodeView& node : view.nodes) {
    const auto is_against = [&](const sim::NodeView& it) {
      return contradicts(node, it) || contradicts(it, node);
    };
    if (node.id == one.id || (node.id != other.id && is_against(other))) {
      sides.first.push_back(node.id);
    } else if (node.id == other.id || is_against(one)) {
      sides.second.push_back(node.id);
    }
  }
  return sides;
}

raft::ConfState members_at_end_of_log(const sim::NodeView& node) {
  raft::ConfState members = node.config;
  for (raft::Index at = std::max(raft::next_index(node.applied), node.first); at <= node.last;
       at = raft::next_index(at)) {
    if (auto after = sim::members_after(members, *node.log->entry(at))) members = *std::move(after);
  }
  return members;
}

bool is_majority_of(const raft::ConfState& members, const std::vector<raft::NodeId>& nodes) {
  const auto wins = [&](const std::vector<raft::NodeId>& voters) {
    const auto count = std::count_if(voters.begin(), voters.end(), [&](raft::NodeId voter) {
      return std::count(nodes.begin(), nodes.end(), voter) != 0;
    });
    return voters.empty() || 2 * count > std::ssize(voters);
  };
  return !nodes.empty() && wins(members.voters) && wins(members.outgoing);
}

// True if some of the nodes are a majority of the members that one of them has applied, and their
// logs have no later change.
bool could_elect_among_themselves(const sim::ClusterView& view,
                                  const std::vector<raft::NodeId>& nodes) {
  return std::any_of(nodes.begin(), nodes.end(), [&](raft::NodeId node) {
    const raft::ConfState& members = view.node(node)->config;
    std::vector<raft::NodeId> agreeing;
    std::copy_if(nodes.begin(), nodes.end(), std::back_inserter(agreeing), [&](raft::NodeId other) {
      return members_at_end_of_log(*view.node(other)) == members;
    });
    return !members.voters.empty() && is_majority_of(members, agreeing);
  });
}

// A majority that lacks an applied entry could elect a leader without it. That happens if only some
// files come from a backup, or if the cluster has grown since the backup. An empty node stands for
// a missing file, so it counts for neither side.
Sides sides_around_lost_entry(const sim::ClusterView& view, const sim::NodeView& holder) {
  const raft::LogEnd applied{holder.applied, stored_term_at(holder, holder.applied)};
  Sides sides;
  for (const sim::NodeView& node : view.nodes) {
    if (node.state != sim::NodeState::kUp || node.damage || node.term.value == 0) continue;
    const bool lacks = raft::LogEnd{node.last, stored_term_at(node, node.last)} < applied;
    (lacks ? sides.first : sides.second).push_back(node.id);
  }
  const bool is_lost =
      is_majority_of(holder.config, sides.first) || could_elect_among_themselves(view, sides.first);
  return is_lost ? sides : Sides{};
}

Sides contradicting_nodes(const std::vector<check::Violation>& violations,
                          const sim::Cluster& cluster) {
  const sim::ClusterView& view = cluster.nodes_view();
  const bool is_at_start = cluster.position().events == 0;  // later the run itself may be at fault
  for (const sim::NodeView& node : view.nodes) {
    for (const sim::NodeView& other : view.nodes) {
      if (is_at_start && other.id != node.id && contradicts(node, other))
        return sides_of(view, node, other);
    }
  }
  for (const check::Violation& violation : violations) {
    if (violation.event != 0 || violation.is_halt) continue;
    if (violation.nodes.size() > 1) return {violation.nodes, {}};
    std::vector<raft::NodeId> all;
    for (const sim::NodeView& node : view.nodes) all.push_back(node.id);
    return {all, {}};
  }
  for (const sim::NodeView& node : view.nodes) {
    if (!is_at_start || node.state != sim::NodeState::kUp) continue;
    if (Sides sides = sides_around_lost_entry(view, node); !sides.first.empty()) return sides;
  }
  return {};
}

// Starts the nodes only to look at their databases. Each applies its committed entries at once.
Result<sim::Cluster> boot_to_compare(const DiskImages& images) {
  sim::ClusterConfig config;
  config.nodes = images.size();
  // The files may come from a run without validation, so judge only by their stored commit indexes.
  RAFT_TRY(sim::set_option(config, raft::kNoNode, "conf-change-validation", "off"));
  return sim::Cluster::boot(with_dialect_of(images, config), images);
}

std::string files_of(std::vector<raft::NodeId> nodes) {
  std::sort(nodes.begin(), nodes.end());
  std::vector<std::string> paths;
  for (const raft::NodeId node : nodes)
    paths.push_back(database_path("", static_cast<std::size_t>(node.value)));
  return file_names(paths);
}

std::optional<FolderTrouble> trouble_of_mixed(const Sides& sides) {
  if (sides.first.empty()) return std::nullopt;
  const std::string first = files_of(sides.first);
  const words::Phrase files =
      sides.second.empty()
          ? words::Phrase::as_is(first)
          : words::phrase("{1} on one side, and {2} on the other", first, files_of(sides.second));
  return FolderTrouble{
      TroubleKind::kMixed,
      words::phrase("These files do not belong together: {1}. They come from different runs or "
                    "moments, or from a run that broke Raft's rules.",
                    files),
      "Restore all files from one backup, or move the stray ones out of the folder."};
}

// ---------------------------------------------------------------- missing and damaged databases

struct SoundDatabase {
  std::string image;
  // The members at the applied index, and after each later change in the log.
  std::map<raft::Index, raft::ConfState> members;
  raft::Index applied;
  raft::LogEnd log_end;
};
using SoundDatabases = std::map<std::size_t, SoundDatabase>;  // by node

// Errors: kCorruption if the database is damaged, and those of read_database().
Result<SoundDatabase> read_sound_database(const std::string& path) {
  RAFT_TRY_ASSIGN(std::string image, read_database(path));
  RAFT_TRY(storage::usable_database(image));
  storage::SimDisk disk;
  disk.put_file(storage::NodeStore::kFileName, image);
  RAFT_TRY_ASSIGN(const auto store, storage::NodeStore::open(disk, {}));
  RAFT_TRY_ASSIGN(const raft::InitialState state, store->initial_state());
  if (state.lost_end) return Error{Code::kCorruption, path + ": its log has lost entries"};
  RAFT_TRY_ASSIGN(const raft::Term term, store->term(store->last_index()));
  const raft::LogEnd end{store->last_index(), term};
  SoundDatabase sound{std::move(image), {{store->applied(), state.config}}, store->applied(), end};
  for (raft::Index at = raft::next_index(sound.applied); at <= end.index; at = next_index(at)) {
    const raft::Entry& entry = *store->log().at(at);
    if (auto after = sim::members_after(sound.members.rbegin()->second, entry))
      sound.members.emplace(at, *std::move(after));
  }
  return sound;
}

std::size_t highest_member_of(const SoundDatabase& database) {
  std::uint64_t highest = 0;
  for (const auto& [index, members] : database.members) {
    for (const raft::NodeId node : raft::member_ids(members))
      highest = std::max(highest, node.value);
  }
  return static_cast<std::size_t>(std::min<std::uint64_t>(highest, sim::kMaxNodes));
}

// A node with an empty disk could elect a leader that lacks committed entries. The most up-to-date
// log of a majority has them all (§5.4.1), so a node without a disk starts from a copy of it.
std::size_t most_up_to_date(const SoundDatabases& sound) {
  return std::max_element(
             sound.begin(), sound.end(),
             [](auto& one, auto& other) { return one.second.log_end < other.second.log_end; })
      ->first;
}

// A lost node may have applied any change that is in the best log, and then committed entries with
// the new members. So all of those need a sound majority.
bool is_sound_majority(const SoundDatabases& sound) {
  const auto newest = std::max_element(sound.begin(), sound.end(), [](auto& one, auto& other) {
    return one.second.applied < other.second.applied;
  });
  std::vector<raft::NodeId> nodes;
  for (const auto& [node, database] : sound) nodes.push_back(raft::NodeId{node});
  const auto is_sound = [&](const auto& at) { return is_majority_of(at.second, nodes); };
  const auto& later = sound.at(most_up_to_date(sound)).members;
  return is_sound(*newest->second.members.begin()) &&
         std::all_of(later.upper_bound(newest->second.applied), later.end(), is_sound);
}

// ---------------------------------------------------------------- the whole folder

struct Diagnosis {
  std::optional<FolderTrouble> trouble{};
  std::vector<std::string> paths{};  // of the foreign or the lost databases
  std::string substitute{};          // for each lost database
};

Result<Diagnosis> diagnose_files(const std::string& folder) {
  SoundDatabases sound;
  std::size_t nodes = 0;
  std::uint64_t bytes = 0;
  for (std::size_t node = 1; node <= sim::kMaxNodes; ++node) {
    Result<SoundDatabase> database = read_sound_database(database_path(folder, node));
    if (!database && database.error().code == Code::kNotFound) continue;
    if (!database && database.error().code != Code::kCorruption) return database.error();
    nodes = std::max({nodes, node, database ? highest_member_of(*database) : 0});
    if (!database) continue;
    bytes += database->image.size();
    if (bytes > kMaxImagesBytes) return Diagnosis{};
    sound.emplace(node, *std::move(database));
  }
  if (sound.empty()) return Diagnosis{};
  Diagnosis found;
  DiskImages images(nodes);
  for (std::size_t node = 1; node <= nodes; ++node) {
    if (sound.contains(node)) {
      images[node - 1] = sound.at(node).image;
    } else {
      found.paths.push_back(database_path(folder, node));
    }
  }
  RAFT_TRY_ASSIGN(sim::Cluster cluster, boot_to_compare(images));
  const World world(std::move(cluster));
  found.trouble =
      trouble_of_mixed(contradicting_nodes(world.checkers().violations(), world.cluster()));
  if (found.trouble || found.paths.empty()) return found;
  const words::Phrase what = words::phrase("Missing or damaged: {1}.", file_names(found.paths));
  if (is_sound_majority(sound)) {
    const std::size_t source = most_up_to_date(sound);
    found.substitute = sound.at(source).image;
    found.trouble = {TroubleKind::kLostMinority, what,
                     "To start those nodes, put a copy of " + database_path("", source) +
                         " in the place of each, and likewise its journal if it has one. Or "
                         "restore all files from one backup."};
  } else {
    found.trouble = {TroubleKind::kLostMajority, what,
                     "The other nodes are no majority, so restore all files from one backup."};
  }
  for (const auto& [id, database] : sound) {
    // A run that was killed while it created the files has stored nothing.
    if (database.log_end.index.value == 0) continue;
    for (const raft::NodeId voter : raft::voter_ids(database.members.rbegin()->second)) {
      if (storage::NodeStore::file_size(
              database_path(folder, static_cast<std::size_t>(voter.value))) == 0)
        found.trouble->lacks_voter = true;
    }
  }
  return found;
}

Result<Diagnosis> diagnose(const std::string& folder) {
  RAFT_TRY_ASSIGN(const auto looking, storage::FolderLock::look(folder));
  RAFT_TRY_ASSIGN(const std::optional<NextSet> set, read_next_set(folder));
  if (!set) return diagnose_files(folder);
  if (set->foreign.empty()) return Diagnosis{};
  return Diagnosis{trouble_of(*set), set->foreign};
}

}  // namespace

std::optional<FolderTrouble> find_trouble(const std::string& folder) {
  const Result<Diagnosis> found = diagnose(folder);
  return found ? found->trouble : std::nullopt;
}

std::optional<FolderTrouble> find_mixed_databases(const Session& booted) {
  // The run may have moved on, or may apply its entries late. So look at a new start.
  const Result<sim::Cluster> start = boot_to_compare(records_of(booted).disk_images);
  return trouble_of_mixed(
      contradicting_nodes(booted.violations(), start ? *start : booted.cluster()));
}

Result<std::string> repair_folder(const std::string& folder, FolderAnswer answer) {
  if (answer == FolderAnswer::kOpenMixed) return std::string();
  RAFT_TRY_ASSIGN(const Diagnosis found, diagnose(folder));
  const bool substitutes = answer == FolderAnswer::kStartWithout;
  const TroubleKind meant = substitutes ? TroubleKind::kLostMinority : TroubleKind::kTwoSets;
  if (!found.trouble || found.trouble->kind != meant) return std::string();
  RAFT_TRY_ASSIGN(const auto holding, storage::FolderLock::hold(folder));
  if (answer == FolderAnswer::kUseFiles) return move_aside(folder, {next_set_path(folder)});
  RAFT_TRY_ASSIGN(std::string aside, move_aside(folder, found.paths));
  if (!substitutes) return aside;
  for (const std::string& path : found.paths) RAFT_TRY(files::write_file(path, found.substitute));
  return aside;
}

}  // namespace session
