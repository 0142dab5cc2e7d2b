// Reads and prints the commands for members, crashes, disks, mistakes and options.
#include "app/simulation/scenario/names.h"
#include "app/simulation/scenario/syntax.h"
#include "app/simulation/scenario/text.h"
#include "app/support/characters/meant.h"
#include "raft/node_name.h"

namespace scenario {
namespace {

using raft::ConfChangeType;
using sim::CrashPoint;
using sim::DiskFaultKind;

constexpr Named<ConfChangeType> kChangeSigns[] = {{ConfChangeType::kAddNode, "+"},
                                                  {ConfChangeType::kRemoveNode, "-"},
                                                  {ConfChangeType::kAddLearner, "~"}};
constexpr Named<ConfChangeType> kChangeWords[] = {{ConfChangeType::kAddNode, "add"},
                                                  {ConfChangeType::kRemoveNode, "remove"},
                                                  {ConfChangeType::kAddLearner, "learner"}};
constexpr Named<raft::ConfTransition> kTransitionWords[] = {
    {raft::ConfTransition::kAuto, "auto"},
    {raft::ConfTransition::kImplicit, "implicit"},
    {raft::ConfTransition::kExplicit, "explicit"}};
constexpr Named<sim::Lose> kLoseWords[] = {{sim::Lose::kUnsynced, "unsynced"},
                                           {sim::Lose::kNothing, "nothing"},
                                           {sim::Lose::kDisk, "disk"}};
// In a scenario, a word that ends in a colon is followed by a number, as in `io:3`.
constexpr Named<CrashPoint> kCrashPointWords[] = {{CrashPoint::kNow, "now"},
                                                  {CrashPoint::kBeforeSync, "before-sync"},
                                                  {CrashPoint::kAfterSync, "after-sync"},
                                                  {CrashPoint::kMidApply, "mid-apply"},
                                                  {CrashPoint::kSnapshotChunk, "snapshot-chunk:"},
                                                  {CrashPoint::kIo, "io:"}};
constexpr Named<DiskFaultKind> kDiskFaultWords[] = {{DiskFaultKind::kFull, "full"},
                                                    {DiskFaultKind::kFullAt, "full-at"},
                                                    {DiskFaultKind::kWriteError, "write-error"},
                                                    {DiskFaultKind::kSyncError, "sync-error"},
                                                    {DiskFaultKind::kReadError, "read-error"},
                                                    {DiskFaultKind::kMisdirect, "misdirect"},
                                                    {DiskFaultKind::kLie, "lie"},
                                                    {DiskFaultKind::kRotLog, "rot log"},
                                                    {DiskFaultKind::kRotVote, "rot vote"},
                                                    {DiskFaultKind::kRotKv, "rot kv"},
                                                    {DiskFaultKind::kOk, "ok"}};

void parse_crash_point(Cursor& c, sim::Crash& crash, const Option& option) {
  const std::size_t colon = option.value.find(':');
  const std::string word = option.value.substr(0, colon == std::string::npos ? colon : colon + 1);
  crash.at =
      c.option_value(option, value_named(kCrashPointWords, word),
                     phrase("now, before-sync, after-sync, mid-apply, snapshot-chunk:K or io:N"));
  if (colon == std::string::npos) return;
  crash.nth = c.option_value(option, to_positive(option.value.substr(colon + 1)),
                             crash.at == CrashPoint::kIo
                                 ? phrase("io:N, the N-th write to the disk, N from 1")
                                 : phrase("snapshot-chunk:K, the K-th chunk, K from 1"));
}

// True for the faults that accept the options `after=N`, `once` and `always`.
bool fails_calls(DiskFaultKind kind) {
  return kind == DiskFaultKind::kWriteError || kind == DiskFaultKind::kSyncError ||
         kind == DiskFaultKind::kReadError || kind == DiskFaultKind::kMisdirect;
}

// Reads [after=N] [once|always], in any order, each at most once.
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
    const auto option = after_given ? std::nullopt : c.option();
    const auto after = option && option->name == "after" ? to_number(option->value) : std::nullopt;
    if (after) {
      after_given = true;
      fault.after = *after;
    } else if (option) {
      c.fail_at(option->column, phrase("expected after=N: so many calls still succeed"));
    } else {
      c.fail_here(phrase("after=N, once, always or the end"));
    }
  }
}

}  // namespace

// Reads the arguments in a line such as `change +n6 -n1 ~n5 joint=explicit`, `change add n6` or
// `change leave`.
sim::Change read_change(Cursor& c) {
  const Phrase a_change = with_comma(phrase(
      "a change such as +n6 (voter), -n1 (out) or ~n5 (learner), or add, remove, learner, leave"));
  sim::Change command;
  if (c.take("leave")) return command;
  for (const auto& [type, word] : kChangeWords) {
    if (!c.take(word)) continue;
    command.first_version = true;
    command.change.changes.push_back({type, c.node(phrase("the node that it is about"))});
    return command;
  }
  while (!c.at_end()) {
    if (const auto option = c.option()) {
      if (command.change.changes.empty())
        c.fail_at(option->column, phrase("expected a change before it"));
      if (option->name != "joint")
        c.fail_at(option->column, phrase("expected joint=…, or the end"));
      command.change.transition =
          c.option_value(*option, value_named(kTransitionWords, option->value),
                         phrase("auto, implicit or explicit"));
      return command;
    }
    const std::string_view text = c.next_word();
    const auto type = value_named(kChangeSigns, text.substr(0, 1));
    const auto node = type ? to_node(text.substr(1)) : std::nullopt;
    if (!node) {
      c.fail_here(a_change);
      break;
    }
    for (const raft::ConfChangeSingle& single : command.change.changes) {
      if (single.node == *node) {
        c.fail_at(c.column(), phrase("{1} stands in two places", raft::node_name(*node)));
      }
    }
    command.change.changes.push_back({*type, *node});
    c.take_any();
  }
  if (command.change.changes.empty()) c.fail_here(a_change);
  return command;
}

std::string print_change(const sim::Change& c) {
  if (c.change.leaves_joint()) return "leave";
  std::string out;
  for (const raft::ConfChangeSingle& single : c.change.changes) {
    const std::string node = raft::node_name(single.node);
    if (c.first_version) return std::string(word_for(kChangeWords, single.type)) + " " + node;
    out += (out.empty() ? "" : " ") + std::string(word_for(kChangeSigns, single.type)) + node;
  }
  if (c.change.transition == raft::ConfTransition::kAuto) return out;
  return out + " joint=" + std::string(word_for(kTransitionWords, c.change.transition));
}

// Reads the arguments in a line such as `crash n1 lose=nothing` or `crash n1 at=before-sync`.
sim::Crash read_crash(Cursor& c) {
  sim::Crash crash;
  crash.node = c.node(phrase("the node to crash"));
  while (!c.at_end()) {
    const auto option = c.option();
    if (!option) {
      c.fail_here(phrase("at=… or lose=… or the end"));
    } else if (option->name == "lose") {
      crash.lose = c.option_value(*option, value_named(kLoseWords, option->value),
                                  phrase("unsynced, nothing or disk"));
    } else if (option->name == "at") {
      parse_crash_point(c, crash, *option);
    } else {
      c.fail_at(option->column, phrase("expected at=… or lose=unsynced|nothing|disk"));
    }
  }
  return crash;
}

std::string print_crash(const sim::Crash& crash) {
  std::string out = raft::node_name(crash.node);
  if (crash.at != CrashPoint::kNow)
    out += " at=" + std::string(word_for(kCrashPointWords, crash.at));
  if (out.back() == ':') out += std::to_string(crash.nth);
  if (crash.lose == sim::Lose::kUnsynced) return out;
  return out + " lose=" + std::string(word_for(kLoseWords, crash.lose));
}

// Reads the arguments in a line such as `disk n2 full` or `disk n2 write-error after=3 always`.
sim::DiskFault read_disk(Cursor& c) {
  const Phrase faults =
      phrase("full, full-at BYTES, write-error, sync-error, read-error, misdirect, lie, rot or ok");
  sim::DiskFault fault;
  fault.node = c.node(phrase("the node whose disk it is"));
  const std::uint64_t column = c.column();
  const bool rot = c.take("rot");
  const std::string words = (rot ? "rot " : "") + std::string(c.next_word());
  fault.kind =
      c.accept(value_named(kDiskFaultWords, words), rot ? phrase("log I, vote or kv K") : faults);
  if (fault.kind == DiskFaultKind::kFullAt) {
    fault.bytes = c.number(phrase("a number of bytes"), 0, UINT64_MAX);
  } else if (fault.kind == DiskFaultKind::kRotLog) {
    fault.index = c.number(phrase("the index of a log entry"), 1, UINT64_MAX);
  } else if (fault.kind == DiskFaultKind::kRotKv) {
    fault.key = c.value(phrase("a key"));
  } else if (fails_calls(fault.kind)) {
    take_failing_calls(c, fault);
  }
  if (fault.kind == DiskFaultKind::kReadError && fault.after != 0) {
    c.fail_at(column, phrase("reads are not counted: read-error takes no after="));
  }
  return fault;
}

std::string print_disk(const sim::DiskFault& fault) {
  std::string out = raft::node_name(fault.node) + " ";
  out += word_for(kDiskFaultWords, fault.kind);
  if (fault.kind == DiskFaultKind::kFullAt) out += " " + std::to_string(fault.bytes);
  if (fault.kind == DiskFaultKind::kRotLog) out += " " + std::to_string(fault.index);
  if (fault.kind == DiskFaultKind::kRotKv) out += " " + printed_value(fault.key);
  if (!fails_calls(fault.kind)) return out;
  if (fault.after != 0) out += " after=" + std::to_string(fault.after);
  return fault.always ? out + " always" : out;
}

// Reads the arguments in a line such as `mistake vote-twice on` or `mistake vote-twice off n2`.
sim::SetMistake read_mistake(Cursor& c) {
  sim::SetMistake command;
  const std::uint64_t column = c.column();
  const std::string name = c.word(with_comma(phrase("the name of a mistake, such as vote-twice")));
  const auto mistake = raft::mistake_of(name);
  if (!mistake) {
    std::vector<std::string_view> names;
    for (std::uint8_t i = 0; i < raft::kMistakes; ++i) {
      names.push_back(raft::mistake_name(static_cast<raft::Mistake>(i)));
    }
    const std::string_view near = nearest_word(name, names);
    c.fail_at(column, near.empty()
                          ? phrase("expected the name of a mistake, such as vote-twice")
                          : phrase("expected the name of a mistake; did you mean {1}?", near));
  } else {
    command.mistake = *mistake;
  }
  command.on = !c.take("off");
  if (command.on) c.expect("on", phrase("on or off"));
  if (!c.at_end()) command.node = c.node(phrase("a node, or the end"));
  return command;
}

std::string print_mistake(const sim::SetMistake& command) {
  return std::string(raft::mistake_name(command.mistake)) + (command.on ? " on" : " off") +
         (command.node == raft::kNoNode ? "" : " " + raft::node_name(command.node));
}

// Reads the arguments in a line such as `set sync-latency 5` or `set n3 election-tick 20`.
sim::SetOption read_set(Cursor& c) {
  sim::SetOption command;
  if (to_node(c.next_word())) command.node = c.node(phrase("a node"));
  const std::uint64_t column = c.column();
  command.key = c.word(phrase("the name of an option"));
  if (const std::string node = characters::as_meant(command.key); to_node(node))
    c.fail_at(column, phrase("did you mean {1}? Names of nodes are lowercase", node));
  command.value = c.word(phrase("the option's value"));
  return command;
}

std::string print_set(const sim::SetOption& command) {
  return (command.node == raft::kNoNode ? "" : raft::node_name(command.node) + " ") + command.key +
         " " + command.value;
}

}  // namespace scenario
