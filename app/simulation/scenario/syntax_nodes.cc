// Reads and prints the commands for members, crashes, disks, mistakes and options.
#include <array>

#include "app/simulation/scenario/syntax.h"
#include "app/simulation/scenario/text.h"
#include "app/support/characters/meant.h"
#include "raft/node_name.h"

namespace scenario {
namespace {

void parse_crash_point(Cursor& c, sim::Crash& crash, const Option& option) {
  const std::string_view at = option.value;
  if (at == "now") {
    crash.at = sim::CrashPoint::kNow;
  } else if (at == "before-sync") {
    crash.at = sim::CrashPoint::kBeforeSync;
  } else if (at == "after-sync") {
    crash.at = sim::CrashPoint::kAfterSync;
  } else if (at == "mid-apply") {
    crash.at = sim::CrashPoint::kMidApply;
  } else if (at.substr(0, 3) == "io:") {
    const auto nth = to_number(at.substr(3));
    if (!nth || *nth == 0) {
      c.fail_at(option.value_column, "expected io:N, the N-th write to the disk, N from 1");
    }
    crash.at = sim::CrashPoint::kIo;
    crash.nth = nth.value_or(1);
  } else if (at.substr(0, 15) == "snapshot-chunk:") {
    const auto chunk = to_number(at.substr(15));
    if (!chunk || *chunk == 0) {
      c.fail_at(option.value_column, "expected snapshot-chunk:K, the K-th chunk, K from 1");
    }
    crash.at = sim::CrashPoint::kSnapshotChunk;
    crash.nth = chunk.value_or(1);
  } else {
    c.fail_at(option.value_column,
              "expected now, before-sync, after-sync, mid-apply, snapshot-chunk:K or io:N");
  }
}

constexpr std::string_view kSigns = "+-~";
constexpr std::array kSignTypes = {raft::ConfChangeType::kAddNode,
                                   raft::ConfChangeType::kRemoveNode,
                                   raft::ConfChangeType::kAddLearner};

// joint=… of a change.
void parse_transition(Cursor& c, raft::ConfChange& change, const Option& option) {
  if (option.name != "joint") return c.fail_at(option.column, "expected joint=…, or the end");
  if (option.value == "auto") {
    change.transition = raft::ConfTransition::kAuto;
  } else if (option.value == "implicit") {
    change.transition = raft::ConfTransition::kImplicit;
  } else if (option.value == "explicit") {
    change.transition = raft::ConfTransition::kExplicit;
  } else {
    c.fail_at(option.value_column, "expected auto, implicit or explicit");
  }
}

// [after=N] [once|always], in any order, each at most once.
void take_failing_calls(Cursor& c, sim::DiskFault& fault) {
  bool after_given = false;
  bool often_given = false;
  while (!c.at_end()) {
    if (!often_given && (c.next_is("once") || c.next_is("always"))) {
      often_given = true;
      fault.always = c.next_is("always");
      c.take_any();
      continue;
    }
    const bool named = !after_given && c.next_is(TokenKind::kWord);
    const auto option = named ? c.option() : std::nullopt;
    const auto after = option && option->name == "after" ? to_number(option->value) : std::nullopt;
    if (after) {
      after_given = true;
      fault.after = *after;
    } else if (option) {
      c.fail_at(option->column, "expected after=N: so many calls still succeed");
    } else {
      c.fail_here("after=N, once, always or the end");
    }
  }
}

// log I, vote, kv K
void parse_rot(Cursor& c, sim::DiskFault& fault) {
  if (c.take("log")) {
    fault.kind = sim::DiskFaultKind::kRotLog;
    fault.index = c.number("the index of a log entry", 1, UINT64_MAX);
  } else if (c.take("vote")) {
    fault.kind = sim::DiskFaultKind::kRotVote;
  } else if (c.take("kv")) {
    fault.kind = sim::DiskFaultKind::kRotKv;
    fault.key = c.value("a key");
  } else {
    c.fail_here("log I, vote or kv K");
  }
}

std::string crash_point_text(const sim::Crash& c) {
  switch (c.at) {
    case sim::CrashPoint::kNow:
      return "";
    case sim::CrashPoint::kBeforeSync:
      return " at=before-sync";
    case sim::CrashPoint::kAfterSync:
      return " at=after-sync";
    case sim::CrashPoint::kMidApply:
      return " at=mid-apply";
    case sim::CrashPoint::kSnapshotChunk:
      return " at=snapshot-chunk:" + std::to_string(c.nth);
    case sim::CrashPoint::kIo:
      return " at=io:" + std::to_string(c.nth);
  }
  return "";
}

std::string_view lose_text(sim::Lose lose) {
  switch (lose) {
    case sim::Lose::kUnsynced:
      return "";
    case sim::Lose::kNothing:
      return " lose=nothing";
    case sim::Lose::kDisk:
      return " lose=disk";
  }
  return "";
}

std::string disk_fault_text(const sim::DiskFault& c) {
  const std::string calls = (c.after == 0 ? "" : " after=" + std::to_string(c.after)) +
                            std::string(c.always ? " always" : "");
  switch (c.kind) {
    case sim::DiskFaultKind::kFull:
      return "full";
    case sim::DiskFaultKind::kFullAt:
      return "full-at " + std::to_string(c.bytes);
    case sim::DiskFaultKind::kWriteError:
      return "write-error" + calls;
    case sim::DiskFaultKind::kSyncError:
      return "sync-error" + calls;
    case sim::DiskFaultKind::kReadError:
      return "read-error" + calls;
    case sim::DiskFaultKind::kMisdirect:
      return "misdirect" + calls;
    case sim::DiskFaultKind::kLie:
      return "lie";
    case sim::DiskFaultKind::kRotLog:
      return "rot log " + std::to_string(c.index);
    case sim::DiskFaultKind::kRotVote:
      return "rot vote";
    case sim::DiskFaultKind::kRotKv:
      return "rot kv " + printed_value(c.key);
    case sim::DiskFaultKind::kOk:
      return "ok";
  }
  return "";
}

}  // namespace

// change +n6 -n1 ~n5 joint=explicit, change add n6, change leave
sim::Change read_change(Cursor& c) {
  constexpr std::string_view kChange =
      "a change such as +n6 (voter), -n1 (out) or ~n5 (learner), or add, remove, learner, leave,";
  using raft::ConfChangeType;
  sim::Change command;
  const auto first_version = [&](ConfChangeType type) {
    command.first_version = true;
    command.change.changes.push_back({type, c.node("the node that it is about")});
    return command;
  };
  if (c.take("add")) return first_version(ConfChangeType::kAddNode);
  if (c.take("remove")) return first_version(ConfChangeType::kRemoveNode);
  if (c.take("learner")) return first_version(ConfChangeType::kAddLearner);
  if (c.take("leave")) {
    return command;
  }
  while (!c.at_end()) {
    if (const auto option = c.option()) {
      if (command.change.changes.empty()) c.fail_at(option->column, "expected a change before it");
      parse_transition(c, command.change, *option);
      return command;
    }
    const Token* token = c.peek();
    const std::string_view text =
        token->kind == TokenKind::kWord ? std::string_view(token->text) : "";
    const auto node = text.size() > 1 ? to_node(text.substr(1)) : std::nullopt;
    const std::size_t sign = text.empty() ? std::string_view::npos : kSigns.find(text[0]);
    if (!node || sign == std::string_view::npos) {
      c.fail_here(kChange);
      break;
    }
    for (const raft::ConfChangeSingle& single : command.change.changes) {
      if (single.node == *node) {
        c.fail_at(c.column(), raft::node_name(*node) + " stands in two places");
      }
    }
    command.change.changes.push_back({kSignTypes[sign], *node});
    c.take_any();
  }
  if (!c.failed() && command.change.changes.empty()) c.fail_here(kChange);
  return command;
}

std::string print_change(const sim::Change& c) {
  using raft::ConfChangeType;
  if (c.change.leaves_joint()) return "leave";
  std::string out;
  for (const raft::ConfChangeSingle& single : c.change.changes) {
    const bool adds = single.type == ConfChangeType::kAddNode;
    const bool removes = single.type == ConfChangeType::kRemoveNode;
    if (c.first_version) {
      return std::string(adds      ? "add "
                         : removes ? "remove "
                                   : "learner ") +
             raft::node_name(single.node);
    }
    out += (out.empty() ? "" : " ") +
           std::string(adds      ? "+"
                       : removes ? "-"
                                 : "~") +
           raft::node_name(single.node);
  }
  switch (c.change.transition) {
    case raft::ConfTransition::kAuto:
      break;
    case raft::ConfTransition::kImplicit:
      return out + " joint=implicit";
    case raft::ConfTransition::kExplicit:
      return out + " joint=explicit";
  }
  return out;
}

// crash n1 lose=nothing, crash n1 at=before-sync
sim::Crash read_crash(Cursor& c) {
  sim::Crash crash;
  crash.node = c.node("the node to crash");
  while (!c.at_end()) {
    const auto option = c.option();
    if (!option) {
      c.fail_here("at=… or lose=… or the end");
    } else if (option->name == "lose") {
      if (option->value == "unsynced") {
        crash.lose = sim::Lose::kUnsynced;
      } else if (option->value == "nothing") {
        crash.lose = sim::Lose::kNothing;
      } else if (option->value == "disk") {
        crash.lose = sim::Lose::kDisk;
      } else {
        c.fail_at(option->value_column, "expected unsynced, nothing or disk");
      }
    } else if (option->name == "at") {
      parse_crash_point(c, crash, *option);
    } else {
      c.fail_at(option->column, "expected at=… or lose=unsynced|nothing|disk");
    }
  }
  return crash;
}

std::string print_crash(const sim::Crash& crash) {
  return raft::node_name(crash.node) + crash_point_text(crash) + std::string(lose_text(crash.lose));
}

// disk n2 full, disk n2 full-at 65536, disk n2 write-error after=3 always, disk n2 ok
sim::DiskFault read_disk(Cursor& c) {
  constexpr std::string_view kFaults =
      "full, full-at BYTES, write-error, sync-error, read-error, misdirect, lie, rot or ok";
  sim::DiskFault fault;
  fault.node = c.node("the node whose disk it is");
  const std::uint64_t column = c.column();
  if (c.take("full")) {
    fault.kind = sim::DiskFaultKind::kFull;
  } else if (c.take("full-at")) {
    fault.kind = sim::DiskFaultKind::kFullAt;
    fault.bytes = c.number("a number of bytes", 0, UINT64_MAX);
  } else if (c.take("write-error")) {
    fault.kind = sim::DiskFaultKind::kWriteError;
    take_failing_calls(c, fault);
  } else if (c.take("sync-error")) {
    fault.kind = sim::DiskFaultKind::kSyncError;
    take_failing_calls(c, fault);
  } else if (c.take("ok")) {
    fault.kind = sim::DiskFaultKind::kOk;
  } else if (c.take("read-error")) {
    fault.kind = sim::DiskFaultKind::kReadError;
    take_failing_calls(c, fault);
    if (fault.after != 0) c.fail_at(column, "reads are not counted: read-error takes no after=");
  } else if (c.take("misdirect")) {
    fault.kind = sim::DiskFaultKind::kMisdirect;
    take_failing_calls(c, fault);
  } else if (c.take("lie")) {
    fault.kind = sim::DiskFaultKind::kLie;
  } else if (c.take("rot")) {
    parse_rot(c, fault);
  } else {
    c.fail_here(kFaults);
  }
  return fault;
}

std::string print_disk(const sim::DiskFault& fault) {
  return raft::node_name(fault.node) + " " + disk_fault_text(fault);
}

// mistake vote-twice on, mistake ack-before-sync off n2
sim::SetMistake read_mistake(Cursor& c) {
  sim::SetMistake command;
  const std::uint64_t column = c.column();
  const std::string name = c.word("the name of a mistake, such as vote-twice,");
  const auto mistake = raft::mistake_of(name);
  if (!mistake) {
    std::vector<std::string_view> names;
    for (std::uint8_t i = 0; i < raft::kMistakes; ++i) {
      names.push_back(raft::mistake_name(static_cast<raft::Mistake>(i)));
    }
    const std::string_view near = nearest_word(name, names);
    c.fail_at(column, near.empty() ? "expected the name of a mistake, such as vote-twice"
                                   : "expected the name of a mistake; did you mean " +
                                         std::string(near) + "?");
  } else {
    command.mistake = *mistake;
  }
  command.on = !c.take("off");
  if (command.on) c.expect("on", "on or off");
  if (!c.at_end()) command.node = c.node("a node, or the end");
  return command;
}

std::string print_mistake(const sim::SetMistake& command) {
  return std::string(raft::mistake_name(command.mistake)) + (command.on ? " on" : " off") +
         (command.node == raft::kNoNode ? "" : " " + raft::node_name(command.node));
}

// set sync-latency 5, set n3 election-tick 20
sim::SetOption read_set(Cursor& c) {
  sim::SetOption command;
  if (c.next_is(TokenKind::kWord) && to_node(c.peek()->text)) command.node = c.node("a node");
  const std::uint64_t column = c.column();
  command.key = c.word("the name of an option");
  if (const std::string node = characters::as_meant(command.key); to_node(node))
    c.fail_at(column, "did you mean " + node + "? Names of nodes have small letters");
  command.value = c.word("the option's value");
  return command;
}

std::string print_set(const sim::SetOption& command) {
  return (command.node == raft::kNoNode ? "" : raft::node_name(command.node) + " ") + command.key +
         " " + command.value;
}

}  // namespace scenario
