// What the checks must know about a whole trace before its first line. It also decides which
// properties the trace can be checked for.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "app/addons/own_raft/trace_checks/trace_check.h"

namespace check {

// The kinds and fields that occur anywhere in a trace.
struct Seen {
  bool leader = false, append = false, commit = false, leader_commit = false, apply = false;
  bool vote = false, durable = false, vote_reply = false, append_reply = false;
  bool config = false;
  bool server = false;            // some server has a line, not counting notes in term 0
  bool answer_arrives = false;    // a receive line of an append-reply
  bool append_arrives = false;    // a receive line of an append
  bool append_has_index = false;  // an append states the index before its entries
  bool any_vote_reply = false;    // a send line of a vote-reply, even without a receiver
  bool several_files = false;
  bool simulated = false;  // Raftarium has written the trace
  bool of_lab = false;     // lab.go has written it, for a lab of 6.5840
  bool term = false;       // some line of a server has a certain term
  // The first line of each sort whose term is uncertain, such as "line 7". Empty if there is none.
  std::string termless_leader, termless_vote, termless_durable, termless_entry;
  std::optional<std::uint64_t> first_server;
  // The nodes that each node sends appends or vote requests to.
  std::map<raft::NodeId, std::set<raft::NodeId>> peers;
  std::set<std::pair<raft::NodeId, raft::Term>> leaderships;

  void add(const TraceRecord& record);

 private:
  void add_missing_terms(const TraceRecord& record);
};

// Returns true if the line sends a message of this type and names the receiver.
bool sends(const TraceRecord& record, std::string_view type);
bool is_append_reply(const TraceRecord& record);
bool is_leaders_request(std::string_view type);
// If the line shows that its node is a leader, returns the term.
std::optional<raft::Term> term_led(const TraceRecord& record);

// Removes violations that the trace has no evidence for. Then lists the checked properties, and the
// unchecked ones with a reason. REQUIRES: all violations are in the report.
void say_what_was_checked(const Seen& seen, TraceReport& report);

}  // namespace check
