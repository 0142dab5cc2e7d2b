// The fields of a message as its sender wrote them, under the sender's own names. A list or an
// object becomes a short text, so each field is a number, a flag, a text or null.
#pragma once

#include <string>
#include <vector>

#include "app/checking/readers/json_lines.h"
#include "app/simulation/checks/trace.h"
#include "raft/message.h"

namespace check {

struct WrittenEntry {
  std::string index, term;  // the term is "?" if the sender left it out
};
// Writes each entry as its index, `between`, and its term. Of many entries, it gives only the first
// and the last.
std::string entries_in_brief(const std::vector<WrittenEntry>& entries, const char* between);

struct WrittenField {
  std::string name;
  JsonValue::Kind kind = JsonValue::Kind::kNull;
  std::string text;                     // of a text, or the digits of a number
  std::vector<WrittenEntry> entries{};  // if the field is the message's list of entries
};

// True if an own core has sent the message.
bool is_of_own_core(const raft::Message& message);
// Returns nothing for a message of the built-in core.
std::vector<WrittenField> written_fields(const raft::Message& message);
// Returns the line's member `written`. Without one, it returns the members that describe the
// message, and not the line or the node.
std::vector<WrittenField> written_fields(const TraceRecord& line);

}  // namespace check
