// One message between the logs of its sender and its receiver: its fields with the paper's names,
// what the receiver checks, and its answer.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "app/pictures/signs/content.h"

namespace picture {

struct Stage;

struct MessageField {
  std::string name{}, value{};  // the value is "?" if it is hidden or not known
  bool points = false;          // it names the entry that the arrows point at
  Term entries_term{};          // not 0: the value names entries, and the last has this term
  bool decides = false;         // the verdict rests on it, although it is no part of the log check
  bool operator==(const MessageField&) const = default;
};

struct MessageEnd {
  Node node{};
  std::string role{};
  std::uint64_t pointed = 0;  // the entry that an arrow points at; 0: none
  std::string caption{};      // beside that arrow
  bool is_client = false;     // then `node` has only a name
  bool operator==(const MessageEnd&) const = default;
};

struct MessageCheck {
  enum class Sign : std::uint8_t { kPassed, kFailed, kRemark, kMistake };
  std::string text{};
  Sign sign = Sign::kPassed;
  bool routine = false;  // it is left out first if the room is short
  bool operator==(const MessageCheck&) const = default;
};

struct MessageAnswer {
  std::string heading{};  // such as "n1 will answer"; empty: no answer is shown
  std::string field{};    // such as "success: false"
  bool says_yes_or_no = false, refuses = false;
  bool operator==(const MessageAnswer&) const = default;
};

struct MessageCloseUp {
  std::uint64_t id = 0;
  std::string name{}, route{};  // "AppendEntries" and "from n2 to n1"
  Term term{};
  Passage passage = Passage::kOnItsWay;
  std::string passage_word{};  // such as "held"; may be empty
  std::vector<MessageField> fields{};
  std::uint64_t last_entry = 0;  // of those that it carries
  MessageEnd sender{}, receiver{};

  // The verdict. An open question leaves all of it empty.
  std::string
      comparison{};  // such as "term 2 ≠ term 1"; at the arrow, or else at the deciding field
  bool comparison_fails = false;
  std::vector<MessageCheck> checks{};
  MessageAnswer answer{};
  bool operator==(const MessageCloseUp&) const = default;
};

float least_height(const MessageCloseUp& message, bool narrow);
void draw_on(const Stage& stage, const MessageCloseUp& message);
std::vector<std::string> described(const MessageCloseUp& message, const Content& content);

}  // namespace picture
