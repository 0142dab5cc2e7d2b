#include "kv/state_machine.h"

#include <utility>

namespace kv {

StateMachine::StateMachine(Rows rows, Sessions sessions)
    : tables_(std::make_shared<Tables>(Tables{std::move(rows), std::move(sessions), {}})) {
  for (const auto& [client, session] : tables_->sessions) tables_->by_age[session.index] = client;
}

StateMachine::Tables& StateMachine::own_tables() {
  if (tables_.use_count() > 1) tables_ = std::make_shared<Tables>(*tables_);
  return *tables_;
}

void StateMachine::share_if_equal(const StateMachine& peer) {
  if (tables_ == peer.tables_) return;
  const bool equal = tables_->by_age == peer.tables_->by_age && sessions() == peer.sessions() &&
                     rows() == peer.rows();
  if (equal) tables_ = peer.tables_;
}

bool StateMachine::has_applied(const Command& command) const {
  if (command.client == 0 || is_read(command.op)) return false;
  const auto found = sessions().find(command.client);
  return found != sessions().end() && command.sequence <= found->second.sequence;
}

Output StateMachine::apply(const Command& command, raft::Index index, bool dedupe,
                           ApplyWrite& write) {
  if (command.client == 0 || is_read(command.op)) return execute(command, index, write);
  if (dedupe && has_applied(command)) {
    // The session has only the last result. That is enough: no client waits for an older request.
    Result<Output> before = decode_output(sessions().at(command.client).result);
    return before ? *before : Output{};
  }
  if (dedupe && command.repeats) return {.expired = true};
  Output output = execute(command, index, write);
  const Session session{command.sequence, encode(output), index};
  set_session(command.client, session);
  write.sessions.emplace_back(command.client, session);
  if (command.session_limit > 0) expire_sessions(command.session_limit, write);
  return output;
}

// The oldest by log order go first, so that every node forgets the same ones.
void StateMachine::expire_sessions(std::uint64_t limit, ApplyWrite& write) {
  while (tables_->by_age.size() > limit) {
    const std::uint64_t client = tables_->by_age.begin()->second;
    set_session(client, std::nullopt);
    write.sessions.emplace_back(client, std::nullopt);
  }
}

// Sets or deletes the row, and remembers the old one for undo().
void StateMachine::set_row(const std::string& key, std::optional<Row> row) {
  Rows& rows = own_tables().rows;
  std::optional<Row> before;
  if (const auto found = rows.find(key); found != rows.end()) {
    before = std::move(found->second);
    if (!row) rows.erase(found);
  }
  if (row) rows[key] = *std::move(row);
  before_.rows.emplace_back(key, std::move(before));
}

void StateMachine::set_session(std::uint64_t client, std::optional<Session> session) {
  Tables& own = own_tables();
  std::optional<Session> before;
  if (const auto found = own.sessions.find(client); found != own.sessions.end()) {
    own.by_age.erase(found->second.index);
    before = std::move(found->second);
    if (!session) own.sessions.erase(found);
  }
  if (session) {
    own.by_age[session->index] = client;
    own.sessions[client] = *std::move(session);
  }
  before_.sessions.emplace_back(client, std::move(before));
}

void StateMachine::undo() {
  Before before = std::exchange(before_, {});
  for (auto row = before.rows.rbegin(); row != before.rows.rend(); ++row) {
    set_row(row->first, std::move(row->second));
  }
  for (auto session = before.sessions.rbegin(); session != before.sessions.rend(); ++session) {
    set_session(session->first, std::move(session->second));
  }
  keep();
}

void StateMachine::redo(const ApplyWrite& write) {
  for (const auto& [key, row] : write.rows) set_row(key, row);
  for (const auto& [client, session] : write.sessions) set_session(client, session);
  keep();
}

Output StateMachine::execute(const Command& command, raft::Index index, ApplyWrite& write) {
  const auto found = rows().find(command.key);
  const bool exists = found != rows().end();
  auto store_row = [&](std::string value) {
    Row row{std::move(value), index};
    write.rows.emplace_back(command.key, row);
    set_row(command.key, std::move(row));
    write.replaced.push_back(before_.rows.back().second);
  };
  auto truth = [](bool value) { return Output{true, value ? "true" : "false"}; };
  switch (command.op) {
    case Op::kPut:
      store_row(command.value);
      return {};
    case Op::kDelete:
      if (exists) {
        write.rows.emplace_back(command.key, std::nullopt);
        set_row(command.key, std::nullopt);
        write.replaced.push_back(before_.rows.back().second);
      }
      return truth(exists);
    case Op::kCas: {
      const bool matches =
          command.expect ? exists && found->second.value == *command.expect : !exists;
      if (matches) store_row(command.value);
      return truth(matches);
    }
    case Op::kAppend: {
      std::string value = exists ? found->second.value + command.value : command.value;
      if (value.size() > kMaxValueBytes && command.whole) return {.too_large = true};
      if (value.size() > kMaxValueBytes) value.resize(kMaxValueBytes);
      store_row(value);
      return {true, std::move(value)};
    }
    case Op::kRead:
    case Op::kScan:
      return read(command);
    case Op::kBatch: {
      Output output;
      for (const Command& part : command.ops) output.parts.push_back(execute(part, index, write));
      return output;
    }
    case Op::kCompact:
      return {};
  }
  return {};
}

Output StateMachine::read(const Command& command) const {
  Output output;
  if (command.op == Op::kScan) {
    for (auto row = rows().lower_bound(command.key);
         row != rows().end() && row->first <= command.value; ++row) {
      output.rows.emplace_back(row->first, row->second.value);
    }
    return output;
  }
  output.has_value = true;
  if (const auto found = rows().find(command.key); found != rows().end()) {
    output.value = found->second.value;
  }
  return output;
}

}  // namespace kv
