#include "app/simulation/checks/state_machine.h"

#include <utility>
#include "app/support/characters/shortened.h"

namespace check {

using words::phrase;

// ---------------------------------------------------------------- Replay

Replay::Version Replay::row(const std::string& key, Index at) const {
  const auto found = newest_.find(key);
  if (found == newest_.end()) return {};
  const Linked* link = &versions_[found->second];
  while (link->version.index > at) {
    const Linked& far = versions_[link->skip];
    link = far.version.index > at ? &far : &versions_[link->previous];
  }
  return link->version;
}

std::uint64_t Replay::rows(Index at) const { return at.value == 0 ? 0 : rows_at_[at.value - 1]; }

void Replay::write(const std::string& key, Index index, std::shared_ptr<const std::string> value) {
  const std::uint64_t previous = std::exchange(newest_[key], versions_.size());
  const Linked& last = versions_[previous];
  const bool was = last.version.value != nullptr;
  if (value && !was) ++row_count_;
  if (!value && was) --row_count_;
  // Two skips of the same length are joined into one.
  const Linked& far = versions_[last.skip];
  const bool joins = last.count - far.count == far.count - versions_[far.skip].count;
  versions_.push_back(
      {{index, std::move(value)}, last.count + 1, previous, joins ? far.skip : previous});
}

void Replay::apply(const raft::Entry& entry) {
  const auto done = [&] { rows_at_.push_back(row_count_); };
  if (entry.data.empty() || entry.type != raft::EntryType::kNormal) return done();
  const Result<kv::Command> decoded = kv::decode(entry.data);
  if (!decoded) {
    lost_ = true;
    return done();
  }
  const kv::Command& command = *decoded;
  if (kv::is_read(command.op) || command.op == kv::Op::kCompact) return done();
  if (command.client != 0 && !new_in_session(command, entry.index)) return done();
  if (command.op == kv::Op::kBatch) {
    for (const kv::Command& part : command.ops) carry_out(part, entry.index);
  } else {
    carry_out(command, entry.index);
  }
  done();
}

// A retry of a command that has taken effect changes nothing (thesis 6.3). If there are more
// sessions than the command's limit, the oldest are forgotten.
bool Replay::new_in_session(const kv::Command& command, Index index) {
  if (command.repeats) return false;
  Session& session = sessions_[command.client];
  if (command.sequence <= session.sequence) return false;
  if (session.index.value > 0) session_ages_.erase(session.index);
  session = {command.sequence, index};
  session_ages_[index] = command.client;
  while (command.session_limit > 0 && session_ages_.size() > command.session_limit) {
    sessions_.erase(session_ages_.begin()->second);
    session_ages_.erase(session_ages_.begin());
  }
  return true;
}

void Replay::carry_out(const kv::Command& command, Index index) {
  const auto before = row(command.key, index).value;
  const auto text = [](std::string value) {
    return std::make_shared<const std::string>(std::move(value));
  };
  switch (command.op) {
    case kv::Op::kPut:
      return write(command.key, index, text(command.value));
    case kv::Op::kDelete:
      if (before) write(command.key, index, nullptr);
      return;
    case kv::Op::kCas:
      if (command.expect ? before && *before == *command.expect : !before) {
        write(command.key, index, text(command.value));
      }
      return;
    case kv::Op::kAppend: {
      std::string value = before ? *before + command.value : command.value;
      if (value.size() > kv::kMaxValueBytes && command.whole) return;
      if (value.size() > kv::kMaxValueBytes) value.resize(kv::kMaxValueBytes);
      return write(command.key, index, text(std::move(value)));
    }
    case kv::Op::kRead:
    case kv::Op::kScan:
    case kv::Op::kBatch:
    case kv::Op::kCompact:
      return;
  }
}

// ---------------------------------------------------------------- StateMachineChecks

void StateMachineChecks::on_fact(const sim::Fact& fact, const Model& model, Findings& findings) {
  if (fact.kind == sim::FactKind::kApply) {
    applied(fact, model.node(fact.node), findings);
  } else if (fact.kind == sim::FactKind::kStart) {
    booted(fact, findings);
  } else if (fact.kind == sim::FactKind::kRestart) {
    restarted(fact);
  } else if (fact.kind == sim::FactKind::kSnapshot) {
    // A snapshot replaces all rows, so all of them have to be compared.
    nodes_[fact.node].compare_all = rows_changed_ = true;
  } else if (fact.kind == sim::FactKind::kCrash) {
    nodes_[fact.node].touched.clear();
  }
}

void StateMachineChecks::remember(const raft::EntryPtr& entry, const Source& source) {
  applied_.at(entry->index.value) = {entry, source};
  if (replaying_ && !replay_.lost() && entry->index == raft::next_index(replay_.head())) {
    replay_.apply(*entry);
  }
}

// Compares the entry with the first one that any node has applied at its index.
void StateMachineChecks::match_applied(const sim::Fact& fact, const raft::EntryPtr& entry,
                                       Findings& findings) {
  const Applied* first = applied_.find(entry->index.value);
  if (first == nullptr) {
    remember(entry, source_of(fact));
  } else if (first->entry->data == kUnknownContent && entry->data != kUnknownContent &&
             same_entry(first->entry, entry)) {
    remember(entry, source_of(fact));  // compare later copies with one whose content is known
  } else if (!same_entry(first->entry, entry) && !std::exchange(nodes_[fact.node].diverged, true)) {
    nodes_[fact.node].rows_differ = true;
    const words::Phrase what = entry_name(entry->index, entry->term);
    const words::Phrase other = entry_name(first->entry->index, first->entry->term);
    const NodeId by = first->source.node;
    findings.add(Property::kStateMachineSafety, fact,
                 phrase("{1} applies {2} where {3} applied {4}", fact.node, what, by,
                        other == what ? phrase("another one") : other),
                 note_of(first->source, phrase("{1} applies {2}", by, other)), {by, fact.node});
  }
}

// A node that boots from a drawn log has applied its committed entries before any fact.
void StateMachineChecks::booted(const sim::Fact& fact, Findings& findings) {
  for (const raft::EntryPtr& entry : fact.entries) {
    if (entry->index <= fact.applied) match_applied(fact, entry, findings);
  }
}

void StateMachineChecks::applied(const sim::Fact& fact, const NodeModel& model,
                                 Findings& findings) {
  Node& node = nodes_[fact.node];
  rows_changed_ = true;
  Index last = model.applied;
  for (const raft::EntryPtr& entry : fact.entries) {
    const Index due = raft::next_index(last);
    if (entry->index > due) {
      findings.add(
          Property::kAppliedEqualsLog, fact,
          phrase("{1} applies entry {2} and has skipped entry {3}", fact.node, entry->index, due),
          note_of(model.applied_source, phrase("{1} has applied up to {2}", fact.node, last)),
          {fact.node});
    }
    last = entry->index;
    match_applied(fact, entry, findings);
    if (!replaying_ || entry->data.empty()) continue;
    const auto command = kv::decode(entry->data);
    if (!command || command->op == kv::Op::kCompact) continue;
    if (command->op != kv::Op::kBatch) node.touched.insert(command->key);
    for (const kv::Command& part : command->ops) node.touched.insert(part.key);
  }
}

// Recovers the entries that a node applied just before its crash, which no fact reported. They come
// from the log that the node reads back.
void StateMachineChecks::restarted(const sim::Fact& fact) {
  Node& node = nodes_[fact.node];
  node.compare_all = rows_changed_ = true;
  for (const raft::EntryPtr& entry : fact.entries) {
    if (entry->index > fact.applied) break;
    if (applied_.find(entry->index.value) == nullptr) remember(entry, source_of(fact));
  }
}

void StateMachineChecks::after_event(const sim::ClusterView& view, const Model& model,
                                     Findings& findings) {
  if (!replaying_ || !std::exchange(rows_changed_, false)) return;
  for (auto& [id, node] : nodes_) {
    if (node.touched.empty() && !node.compare_all) continue;
    const sim::NodeView* now = view.node(id);
    // With the kNoDedupe mistake a retry takes effect twice, so the rows will differ. Leave that to
    // the linearizability check.
    if (now != nullptr && now->mistakes.has(raft::Mistake::kNoDedupe)) node.rows_differ = true;
    const bool readable = now != nullptr && now->state != sim::NodeState::kDown &&
                          now->state != sim::NodeState::kHalted;
    if (readable && !node.rows_differ && !replay_.lost() && now->applied <= replay_.head()) {
      compare(*now, node, model, view.position, findings);
    }
    node.touched.clear();
    node.compare_all = false;
  }
}

void StateMachineChecks::compare(const sim::NodeView& view, Node& node, const Model& model,
                                 const sim::Position& position, Findings& findings) {
  const auto add = [&](words::Phrase text) {
    FactNote earlier;
    if (const Applied* last = applied_.find(view.applied.value)) {
      earlier = note_of(last->source, phrase("{1} was the first to apply {2}", last->source.node,
                                             entry_name(last->entry->index, last->entry->term)));
    }
    const FactNote later = note_of(model.node(view.id).applied_source,
                                   phrase("{1} has applied up to {2}", view.id, view.applied));
    const std::vector<NodeId> nodes{view.id};
    findings.add({Property::kAppliedEqualsLog, position.events, position.at, std::move(text),
                  earlier, later, nodes});
    node.rows_differ = true;  // report only the first difference, which causes the later ones
  };
  const auto check_row = [&](const std::string& key) {
    const Replay::Version expected = replay_.row(key, view.applied);
    const auto found = view.rows->find(key);
    const bool present = found != view.rows->end();
    const bool right = expected.value ? present && found->second.value == *expected.value &&
                                            found->second.index == expected.index
                                      : !present;
    if (right || node.rows_differ) return;
    const auto quoted = [](const std::string& text) {
      return "'" + characters::shortened(text, 40) + "'";
    };
    const words::Phrase has =
        present ? words::Phrase::as_is(quoted(found->second.value)) : phrase("nothing");
    const words::Phrase says = expected.value ? words::Phrase::as_is(quoted(*expected.value))
                                              : phrase("that it is absent");
    add(phrase("the row {1} of {2} has {3}, its log up to entry {4} says {5}", quoted(key), view.id,
               has, view.applied, says));
  };
  if (node.compare_all) {
    for (const auto& [key, place] : replay_.newest()) check_row(key);
  } else {
    for (const std::string& key : node.touched) check_row(key);
  }
  const std::uint64_t expected = replay_.rows(view.applied);
  if (!node.rows_differ && view.rows->size() != expected) {
    add(phrase("{1} has {2} rows, its log up to entry {3} makes {4}", view.id, view.rows->size(),
               view.applied, expected));
  }
}

}  // namespace check
