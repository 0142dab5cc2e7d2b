// Parses a message written by hand, in the format of message_text().
#include <charconv>
#include <optional>

#include "app/checking/interact/format.h"

namespace interact {
namespace {

class Reader {
 public:
  explicit Reader(std::string_view text) : text_(text) {}

  bool take(std::string_view word) {
    if (!text_.starts_with(word)) return false;
    text_.remove_prefix(word.size());
    return true;
  }
  bool number(std::uint64_t& out, int base = 10) {
    const auto [end, error] = std::from_chars(text_.data(), text_.data() + text_.size(), out, base);
    if (error != std::errc()) return false;
    text_.remove_prefix(static_cast<std::size_t>(end - text_.data()));
    return true;
  }
  bool id(raft::NodeId& out) {
    for (const raft::NodeId named : {raft::kNoNode, kAppendThread, kApplyThread}) {
      out = named;
      if (take(id_text(named))) return true;
    }
    return number(out.value, 16);
  }
  std::string_view word() {
    const std::string_view found = text_.substr(0, text_.find(' '));
    text_.remove_prefix(found.size());
    return found;
  }
  // Reads a string in the format of Go's %q, and appends it without the quotes.
  bool quoted_text(std::string& out) {
    if (!take("\"")) return false;
    while (!text_.empty() && text_.front() != '"') {
      char c = next();
      if (c == '\\' && !unescape(c)) return false;
      out += c;
    }
    return take("\"");
  }
  std::string_view rest() const { return text_; }

 private:
  char next() {
    const char c = text_.front();
    text_.remove_prefix(1);
    return c;
  }
  // Reads what follows a backslash.
  bool unescape(char& out) {
    if (text_.empty()) return false;
    const char c = next();
    out = c == 'n' ? '\n' : c == 't' ? '\t' : c;
    if (c != 'x') return c == 'n' || c == 't' || c == '\\' || c == '"';
    if (text_.size() < 2) return false;
    std::uint8_t byte = 0;
    if (std::from_chars(text_.data(), text_.data() + 2, byte, 16).ptr != text_.data() + 2)
      return false;
    text_.remove_prefix(2);
    out = static_cast<char>(byte);
    return true;
  }

  std::string_view text_;
};

Error bad(const Reader& in, const char* expected) {
  return invalid("the message is wrong at '" + std::string(in.rest()) + "': expected " + expected);
}

Status parse_entry(Reader& in, raft::Message& out) {
  raft::Entry entry;
  if (!in.number(entry.term.value) || !in.take("/"))
    return bad(in, "an entry 'TERM/INDEX EntryNormal \"DATA\"'");
  if (!in.number(entry.index.value) || !in.take(" EntryNormal "))
    return bad(in, "an entry of EntryNormal");
  if (!in.quoted_text(entry.data) || !in.take("]")) return bad(in, "quoted data and ']'");
  out.entries.push_back(std::make_shared<const raft::Entry>(std::move(entry)));
  return ok();
}

}  // namespace

std::optional<raft::MessageType> type_named(std::string_view name) {
  for (int i = 0; i <= static_cast<int>(raft::MessageType::kForgetLeader); ++i) {
    const auto type = static_cast<raft::MessageType>(i);
    if (raft::core_name(type) == name) return type;
  }
  return std::nullopt;
}

Result<raft::Message> parse_message(std::string_view text) {
  Reader in(text);
  raft::Message out;
  if (!in.id(out.from) || !in.take("->")) return bad(in, "'FROM->TO'");
  if (!in.id(out.to) || !in.take(" ")) return bad(in, "the receiver");
  const auto type = type_named(in.word());
  if (!type) return bad(in, "the name of a type before it");
  out.type = *type;
  if (!in.take(" Term:")) return bad(in, "' Term:'");
  if (!in.number(out.term.value) || !in.take(" Log:")) return bad(in, "a number and ' Log:'");
  if (!in.number(out.log_term.value) || !in.take("/")) return bad(in, "'TERM/INDEX'");
  if (!in.number(out.index.value)) return bad(in, "an index");
  out.reject = in.take(" Rejected (Hint: ");
  if (out.reject && (!in.number(out.reject_hint.value) || !in.take(")"))) {
    return bad(in, "the hint's index and ')'");
  }
  if (in.take(" Commit:") && !in.number(out.commit.value)) return bad(in, "a commit index");
  std::uint64_t vote = 0;  // ignored, because raft::Message has no such field
  if (in.take(" Vote:") && !in.number(vote)) return bad(in, "a node");
  if (in.take(" Entries:[")) RAFT_TRY(parse_entry(in, out));
  if (!in.rest().empty()) return bad(in, "the end");
  return out;
}

}  // namespace interact
