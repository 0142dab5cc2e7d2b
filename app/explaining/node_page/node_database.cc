#include "app/explaining/node_page/node_database.h"

#include <algorithm>
#include <set>

#include "app/simulation/analysis/entries.h"
#include "app/simulation/teller/labels.h"
#include "app/support/characters/shortened.h"
#include "app/support/words/tr.h"
#include "kv/command.h"
#include "storage/node_store.h"

namespace explain {
namespace {

using StoredRow = storage::DatabaseTables::Row;
using StoredCell = storage::DatabaseTables::Cell;

constexpr std::uint64_t kBytesQuicklyRead = 8 * storage::kChunkBytes;

// `select` gives the cells of `columns`. A blob that means nothing to a reader is given by its
// size.
struct TableShape {
  const char* name;
  std::vector<std::string> columns;
  const char* select;
};

// In the order of TableKind.
const std::vector<TableShape>& table_shapes() {
  static const std::vector<TableShape> kShapes = {
      {"log", {"idx", "term", "data"}, "idx,term,data,type"},
      {"kv", {"key", "value", "idx"}, "key,value,idx"},
      {"snapshot_chunks",
       {"number", "chunks", "idx", "term", "data"},
       "number,chunks,idx,term,length(data)||' B'"},
      {"hard_state",
       {"copy", "term", "vote", "committed", "last_index", "last_term", "last_checksum",
        "checksum"},
       "*"},
      {"meta",
       {"copy", "truncated_index", "truncated_term", "truncated_checksum", "applied",
        "applied_term", "content_sum", "conf_version", "config", "checksum"},
       "*"},
      {"sessions",
       {"client", "sequence", "idx", "result"},
       "client,sequence,idx,length(result)||' B'"},
      {"core_disk", {"id", "data"}, "id,length(data)||' B'"}};
  return kShapes;
}

std::string stored_cell_text(const StoredCell& cell) {
  constexpr std::size_t kMostBytes = 120;
  if (const auto* number = std::get_if<std::uint64_t>(&cell)) return std::to_string(*number);
  const auto& text = std::get<std::string>(cell);
  return text.empty() ? "\"\"" : characters::shortened(text, kMostBytes);
}

TableLine line_of_row(TableKind table, const StoredRow& row) {
  TableLine line;
  for (const StoredCell& cell : row) line.cells.push_back(stored_cell_text(cell));
  const auto* key = std::get_if<std::string>(&row.front());
  if (table == TableKind::kKeys && key != nullptr) line.key = *key;
  if (table != TableKind::kLog) return line;
  line.cells.pop_back();
  const auto* data = std::get_if<std::string>(&row[2]);
  const auto* type = std::get_if<std::uint64_t>(&row[3]);
  constexpr auto kLastType = static_cast<std::uint64_t>(raft::EntryType::kConfChangeV2);
  if (data == nullptr || type == nullptr || *type > kLastType) return line;
  line.cells.back() = words::entry_label({{}, {}, static_cast<raft::EntryType>(*type), *data});
  line.bytes = data->size();
  return line;
}

// Adds the command's keys that were written after `stored`, or that it has deleted.
void add_changed_keys(const kv::Command& command, const kv::Rows& rows, raft::Index stored,
                      std::set<std::string>& keys) {
  for (const kv::Command& part : command.ops) add_changed_keys(part, rows, stored, keys);
  const auto row = rows.find(command.key);
  if (row == rows.end() ? command.op == kv::Op::kDelete : row->second.index > stored)
    keys.insert(command.key);
}

}  // namespace

bool has_memory(const sim::NodeView& node) {
  return node.state == sim::NodeState::kUp || node.state == sim::NodeState::kPaused;
}

NodeDatabase::NodeDatabase() = default;
NodeDatabase::~NodeDatabase() = default;

const sim::NodeView& NodeDatabase::node() const { return *cluster_->nodes_view().node(id_); }

void NodeDatabase::look_at(const sim::Cluster& cluster, raft::NodeId id) {
  using storage::NodeStore;
  cluster_ = &cluster;
  if (moment_ == cluster.moment() && id_ == id) return;
  moment_ = cluster.moment();
  id_ = id;
  first_unsynced_.reset();
  unsynced_keys_.reset();
  auto image = std::make_unique<storage::SimDisk>(cluster.disk(id).read_image());
  if (node().disk_bytes > cluster.disk(id).bytes_used()) {  // the node runs on a real file
    if (const auto file = cluster.database(id)) image->put_file(NodeStore::kFileName, *file);
  }
  // A shared file is copied before it is written, so the same address means the same bytes.
  const auto same = [&](const char* name) { return image_->file(name) == image->file(name); };
  if (image_ != nullptr && same(NodeStore::kFileName) && same(NodeStore::kJournalName)) return;
  image_ = std::move(image);
  read_file();
}

void NodeDatabase::read_file() {
  ++readings_;
  tables_.clear();
  blocks_.clear();
  file_.reset();
  unchecked_ = false;
  auto file = storage::DatabaseTables::open(*image_);
  if (!file) {
    stored_ = file.error();
    return;
  }
  file_ = *std::move(file);
  const bool damaged = node().damage || !image_->rots().empty();
  const bool suspect = damaged || image_->may_be_damaged();
  unchecked_ = suspect && !damaged && hurried_ && bytes() > kBytesQuicklyRead;
  stored_ = suspect && !unchecked_ ? file_->checked_state() : file_->state();
}

void NodeDatabase::hurry(bool on) {
  hurried_ = on;
  if (on || !std::exchange(unchecked_, false)) return;
  stored_ = file_->checked_state();
  first_unsynced_.reset();
  unsynced_keys_.reset();
}

std::uint64_t NodeDatabase::bytes() const {
  const storage::CowFile* file = image_->file(storage::NodeStore::kFileName);
  return file == nullptr ? 0 : file->size();
}

Synced NodeDatabase::synced() const {
  const storage::SimDisk& disk = cluster_->disk(id_);
  if (disk.has_lied()) return Synced::kLied;
  const bool waits = disk.pending_epochs() > 0 || node().waits_for_room;
  if (waits || disk.has_unsynced_writes()) return Synced::kNotAll;
  if (node().options.is_figure_2()) return Synced::kAll;
  return stored_ && stored_->hard_state.commit < node().commit ? Synced::kAllButCommit
                                                               : Synced::kAll;
}

const std::vector<DatabaseTable>& NodeDatabase::tables(bool exact) {
  exact = exact || bytes() <= kBytesQuicklyRead;
  const auto rough = [](const DatabaseTable& table) { return table.more; };
  if (exact && std::any_of(tables_.begin(), tables_.end(), rough)) tables_.clear();
  if (file_ == nullptr || !tables_.empty()) return tables_;
  for (std::size_t i = 0; i < table_shapes().size(); ++i) {
    const TableShape& shape = table_shapes()[i];
    if (!file_->has(shape.name)) continue;
    const auto count = file_->count(shape.name, exact ? UINT64_MAX : kMostCounted + 1);
    if (!count) continue;  // stored() reports the damage
    DatabaseTable table{static_cast<TableKind>(i), shape.name, shape.columns};
    table.more = !exact && *count > kMostCounted;
    table.lines = table.rows = table.more ? kMostCounted : *count;
    table.turned = table.kind == TableKind::kHardState || table.kind == TableKind::kMeta;
    if (table.turned) {
      table.columns = {shape.columns.front(), "1", "2"};
      table.lines = shape.columns.size() - 1;
    }
    tables_.push_back(std::move(table));
  }
  return tables_;
}

TableLine NodeDatabase::line(const DatabaseTable& table, std::uint64_t place, bool from_end) {
  constexpr std::uint64_t kBlockRows = 16, kMostBlocks = 32;
  const TableShape& shape = table_shapes()[static_cast<std::size_t>(table.kind)];
  if (blocks_.size() > kMostBlocks) blocks_.clear();
  const auto [block, fresh] = blocks_.try_emplace({table.kind, from_end, place / kBlockRows});
  std::vector<StoredRow>& rows = block->second;
  const auto within = static_cast<std::size_t>(place % kBlockRows);
  if (fresh) {
    auto read = file_->rows(shape.name, shape.select, from_end, place - within, kBlockRows);
    if (read) rows = *std::move(read);
  }
  if (!table.turned)
    return within < rows.size() ? line_of_row(table.kind, rows[within]) : TableLine{};
  TableLine turned{{shape.columns[within + 1], "–", "–"}};
  for (const StoredRow& copy : rows) {
    const std::size_t side = copy.front() == StoredCell(std::uint64_t{1}) ? 1 : 2;
    if (within + 1 < copy.size()) turned.cells[side] = stored_cell_text(copy[within + 1]);
  }
  return turned;
}

raft::EntryPtr NodeDatabase::stored_entry(raft::Index index) {
  const sim::NodeView& own = node();
  // The view has most entries, and is much faster to read.
  if (index >= own.first && index <= own.last && index < first_unsynced_entry())
    return analysis::entry_at(own, index);
  const auto rows =
      file_->rows("log WHERE idx = " + std::to_string(index.value), "term,type,data", false, 0, 1);
  if (!rows || rows->empty()) return nullptr;
  const StoredRow& row = rows->front();
  const auto *term = std::get_if<std::uint64_t>(&row.front()),
             *type = std::get_if<std::uint64_t>(&row[1]);
  const auto* data = std::get_if<std::string>(&row[2]);
  if (term == nullptr || type == nullptr || data == nullptr) return nullptr;
  return std::make_shared<const raft::Entry>(
      raft::Entry{{*term}, index, static_cast<raft::EntryType>(*type), *data});
}

raft::Term NodeDatabase::compacted_term() {
  const auto rows = file_->rows("meta", "truncated_term", false, 0, 1);
  const auto* term =
      rows && !rows->empty() ? std::get_if<std::uint64_t>(&rows->front().front()) : nullptr;
  return {term == nullptr ? 0 : *term};
}

// Two logs that agree at an index agree before it (§5.3).
raft::Index NodeDatabase::first_unsynced_entry() {
  if (first_unsynced_) return *first_unsynced_;
  const sim::NodeView& own = node();
  const auto is_stored = [&](raft::Index index) {
    const auto term =
        index == stored_->last ? Result<raft::Term>(stored_->last_term) : file_->term_at(index);
    return term && *term == analysis::term_in_log(own, index);
  };
  raft::Index shared = std::min(own.last, stored_->last);
  while (shared >= std::max(own.first, stored_->first) && !is_stored(shared))
    shared = raft::previous_index(shared);
  return first_unsynced_.emplace(std::max(own.first, raft::next_index(shared)));
}

const std::vector<std::string>& NodeDatabase::unsynced_keys() {
  if (unsynced_keys_) return *unsynced_keys_;
  const sim::NodeView& own = node();
  const raft::Index applied = stored_->applied;
  std::set<std::string> keys;
  // The log names the few keys that have changed, unless a snapshot has replaced those entries.
  if (own.snapshot_index > applied) {
    for (const auto& [key, row] : *own.rows) {
      if (row.index > applied) keys.insert(keys.end(), key);
    }
  }
  for (raft::Index i = std::max(own.first, raft::next_index(applied)); i <= own.applied;
       i = raft::next_index(i)) {
    const raft::EntryPtr entry = analysis::entry_at(own, i);
    if (entry == nullptr || entry->type != raft::EntryType::kNormal || entry->data.empty())
      continue;
    if (const auto command = kv::decode(entry->data))
      add_changed_keys(*command, *own.rows, applied, keys);
  }
  return unsynced_keys_.emplace(keys.begin(), keys.end());
}

std::uint64_t NodeDatabase::unsynced_lines(TableKind table) {
  if (!stored_ || !has_memory(node())) return 0;
  if (table == TableKind::kKeys) return unsynced_keys().size();
  if (table != TableKind::kLog || first_unsynced_entry() > node().last) return 0;
  return node().last.value + 1 - first_unsynced_entry().value;
}

TableLine NodeDatabase::unsynced_line(TableKind table, std::uint64_t place) {
  if (table == TableKind::kLog) {
    const raft::EntryPtr entry = analysis::entry_at(node(), {first_unsynced_entry().value + place});
    if (entry == nullptr) return {};
    return line_of_row(table, {entry->index.value, entry->term.value, entry->data,
                               static_cast<std::uint64_t>(entry->type)});
  }
  const std::string& key = unsynced_keys()[static_cast<std::size_t>(place)];
  const auto row = node().rows->find(key);
  if (row == node().rows->end()) return {{stored_cell_text(key), words::tr("(deleted)"), ""}, key};
  return line_of_row(table, {key, row->second.value, row->second.index.value});
}

}  // namespace explain
