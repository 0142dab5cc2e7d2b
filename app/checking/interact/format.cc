#include "app/checking/interact/format.h"

#include <charconv>

namespace interact {
namespace {

constexpr std::array kEntryTypes = {"EntryNormal", "EntryConfChange", "EntryConfChangeV2"};
constexpr std::array kRoles = {"Follower", "PreCandidate", "Candidate", "Leader"};
constexpr std::array kProgressStates = {"Probe", "Replicate", "Snapshot"};

std::string ids_text(const std::vector<raft::NodeId>& ids) {
  std::string text;
  for (const raft::NodeId id : ids) text += (text.empty() ? "" : " ") + decimal(id.value);
  return text;
}

std::string changes_text(const raft::ConfChange& change) {
  std::string text;
  for (const raft::ConfChangeSingle& single : change.changes) {
    if (!text.empty()) text += ' ';
    text += kChangeLetters[static_cast<std::size_t>(single.type)] + decimal(single.node.value);
  }
  return text;
}

std::string entry_text(const raft::Entry& entry) {
  std::string data = go_quoted(entry.data);
  if (entry.type != raft::EntryType::kNormal) {
    if (const auto change = raft::decode_conf_change(entry.type, entry.data))
      data = changes_text(*change);
  }
  return decimal(entry.term.value) + "/" + decimal(entry.index.value) + " " +
         name_of(entry.type, kEntryTypes) + (data.empty() ? "" : " " + data);
}

std::string snapshot_text(const raft::Snapshot& snapshot) {
  const raft::ConfState& config = snapshot.config;
  return "Index:" + decimal(snapshot.index.value) + " Term:" + decimal(snapshot.term.value) +
         " ConfState:Voters:[" + ids_text(config.voters) + "] VotersOutgoing:[" +
         ids_text(config.outgoing) + "] Learners:[" + ids_text(config.learners) +
         "] LearnersNext:[" + ids_text(config.learners_next) +
         "] AutoLeave:" + (config.auto_leave ? "true" : "false");
}

std::string hard_state_text(const raft::HardState& hard_state) {
  return "Term:" + decimal(hard_state.term.value) +
         (hard_state.vote == raft::kNoNode ? "" : " Vote:" + decimal(hard_state.vote.value)) +
         " Commit:" + decimal(hard_state.commit.value);
}

std::string read_states_text(const std::vector<raft::ReadState>& states) {
  std::string text = "[";
  for (const raft::ReadState& state : states) {
    if (text.size() > 1) text += " ";
    text += "{" + decimal(state.index.value) + " [";
    for (std::size_t i = 0; i < state.context.size(); ++i) {
      text += (i == 0 ? "" : " ") + decimal(static_cast<unsigned char>(state.context[i]));
    }
    text += "]}";
  }
  return text + "]";
}

}  // namespace

std::string hex(std::uint64_t value) {
  char digits[16];
  return {digits, std::to_chars(digits, digits + sizeof digits, value, 16).ptr};
}

std::string id_text(raft::NodeId id) {
  if (id == raft::kNoNode) return "None";
  if (id == kAppendThread) return "AppendThread";
  if (id == kApplyThread) return "ApplyThread";
  return hex(id.value);
}

std::string go_quoted(std::string_view data) {
  constexpr std::string_view kDigits = "0123456789abcdef";
  constexpr std::string_view kEscapes = "\a\b\f\n\r\t\v\\\"";
  constexpr std::string_view kLetters = "abfnrtv\\\"";
  std::string text = "\"";
  for (const char c : data) {
    const auto byte = static_cast<unsigned char>(c);
    if (const std::size_t i = kEscapes.find(c); i != std::string_view::npos) {
      text += {'\\', kLetters[i]};
    } else if (byte < 0x20 || byte == 0x7F) {
      text += {'\\', 'x', kDigits[byte >> 4], kDigits[byte & 0xF]};
    } else {
      text += c;  // text in UTF-8 stays as it is
    }
  }
  return text + "\"";
}

std::string entries_text(const std::vector<raft::EntryPtr>& entries, std::string_view indent) {
  std::string text;
  for (const raft::EntryPtr& entry : entries) {
    text.append(indent).append(entry_text(*entry)).push_back('\n');
  }
  return text;
}

std::string message_text(const Envelope& envelope, const std::string& indent) {
  const raft::Message& m = envelope.message;
  std::string text = indent + id_text(m.from) + "->" + id_text(m.to) + " " +
                     std::string(raft::core_name(m.type)) + " Term:" + decimal(m.term.value) +
                     " Log:" + decimal(m.log_term.value) + "/" + decimal(m.index.value);
  if (m.reject) text += " Rejected (Hint: " + decimal(m.reject_hint.value) + ")";
  if (m.commit.value != 0) text += " Commit:" + decimal(m.commit.value);
  if (envelope.vote != raft::kNoNode) text += " Vote:" + decimal(envelope.vote.value);
  if (m.entries.size() == 1) {
    text += " Entries:[" + entry_text(*m.entries.front()) + "]";
  } else if (!m.entries.empty()) {
    text += " Entries:[\n" + entries_text(m.entries, indent + "  ") + indent + "]";
  }
  if (m.snapshot != nullptr) text += "\n" + indent + "  Snapshot: " + snapshot_text(*m.snapshot);
  if (!envelope.responses.empty()) {
    text += " Responses:[\n";
    for (const Envelope& response : envelope.responses) {
      text += message_text(response, indent + "  ") + "\n";
    }
    text += indent + "]";
  }
  return text;
}

std::string role_text(raft::Role role) { return "State" + name_of(role, kRoles); }

std::string ready_text(const raft::Ready& ready, const std::vector<Envelope>& messages) {
  std::string text;
  if (ready.soft_state) {
    text += "Lead:" + decimal(ready.soft_state->leader.value) +
            " State:" + role_text(ready.soft_state->role) + "\n";
  }
  if (ready.hard_state) text += "HardState " + hard_state_text(*ready.hard_state) + "\n";
  if (!ready.read_states.empty()) {
    text += "ReadStates " + read_states_text(ready.read_states) + "\n";
  }
  if (!ready.entries.empty()) text += "Entries:\n" + entries_text(ready.entries);
  if (ready.snapshot != nullptr) text += "Snapshot " + snapshot_text(*ready.snapshot) + "\n";
  if (!ready.committed_entries.empty()) {
    text += "CommittedEntries:\n" + entries_text(ready.committed_entries);
  }
  if (!messages.empty()) {
    text += "Messages:\n";
    for (const Envelope& message : messages) text += message_text(message) + "\n";
  }
  if (text.empty()) return "<empty Ready>";
  return std::string("Ready MustSync=") + (ready.must_sync ? "true" : "false") + ":\n" + text;
}

std::string progress_text(const raft::Progress& progress, const raft::Config& config) {
  std::string text = "State" + name_of(progress.state, kProgressStates) +
                     " match=" + decimal(progress.match.value) +
                     " next=" + decimal(progress.next.value);
  if (progress.is_learner) text += " learner";
  if (progress.is_paused()) text += " paused";
  if (progress.pending_snapshot.value > 0) {
    text += " pendingSnap=" + decimal(progress.pending_snapshot.value);
  }
  if (!progress.recently_active) text += " inactive";
  if (const std::size_t count = progress.inflights.count(); count > 0) {
    text += " inflight=" + decimal(count);
    if (progress.inflights.full({config.max_inflight_messages, config.max_inflight_bytes})) {
      text += "[full]";
    }
  }
  return text;
}

std::string config_text(const raft::ConfState& config) {
  std::string text = "voters=(" + ids_text(config.voters) + ")";
  if (!config.outgoing.empty()) text += "&&(" + ids_text(config.outgoing) + ")";
  if (!config.learners.empty()) text += " learners=(" + ids_text(config.learners) + ")";
  if (!config.learners_next.empty()) {
    text += " learners_next=(" + ids_text(config.learners_next) + ")";
  }
  if (config.auto_leave) text += " autoleave";
  return text;
}

}  // namespace interact
