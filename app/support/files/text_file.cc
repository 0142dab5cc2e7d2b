#include "app/support/files/text_file.h"

#include <utf8/unchecked.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <map>
#include <optional>

#include "app/support/characters/unicode.h"
#include "app/support/files/descriptor.h"
#include "app/support/files/file_stamp.h"
#include "app/support/files/new_file.h"
#include "app/support/files/stream_head.h"
#include "app/support/files/utf16.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/files.h"

namespace files {
namespace {

constexpr std::string_view kStandardInput = "/dev/stdin";

// Recognises files that people mistake for plain text, and returns a description for the error.
std::optional<std::string_view> other_kind(std::string_view bytes) {
  struct Kind {
    std::string_view begin, what;
  };
  using std::string_view_literals::operator""sv;
  constexpr std::array<Kind, 10> kKinds = {{
      {"\x89raftrec"sv, "a recording, not a text; give it a name that ends in .raftrec"},
      {"pk\x03\x04"sv,
       "a document of an office program or a zip file; save it as plain text, in UTF-8"},
      {"\xD0\xCF\x11\xE0"sv, "an old Word or Excel document; save it as plain text, in UTF-8"},
      {"{\\rtf"sv, "rich text (RTF); save it as plain text, in UTF-8"},
      {"%pdf-"sv, "a PDF document; save the text itself in a file"},
      {"\x1F\x8B"sv, "compressed; unpack it with gunzip first"},
      {"<!doctype"sv, "a web page; download the file itself (on GitHub with the button Raw)"},
      {"<html"sv, "a web page; download the file itself (on GitHub with the button Raw)"},
      {"\xFF\xFE\0\0"sv, "a text in UTF-32; save it as UTF-8"},
      {"\0\0\xFE\xFF"sv, "a text in UTF-32; save it as UTF-8"},
  }};
  for (const Kind& kind : kKinds) {
    const std::string_view head = std::string_view(bytes).substr(0, kind.begin.size());
    if (characters::in_small_letters(head) == kind.begin) return kind.what;
  }
  return std::nullopt;
}

// Removes byte order marks at the start of any line, because concatenated files have several.
void drop_marks(std::string& text) {
  std::size_t mark = text.find(kByteOrderMark);
  if (mark == std::string::npos) return;
  std::string out;
  out.reserve(text.size());
  std::size_t from = 0;
  bool at_head = true;  // `from` is at the start of a line
  for (; mark != std::string::npos; mark = text.find(kByteOrderMark, mark)) {
    const std::size_t end = mark + kByteOrderMark.size();
    const bool head = mark == from ? at_head : text[mark - 1] == '\n' || text[mark - 1] == '\r';
    out.append(text, from, (head ? mark : end) - from);
    from = mark = end;
    at_head = head;
  }
  out.append(text, from);
  text = std::move(out);
}

// Converts "\r\n" (Windows), "\r" (old Macs) and "\r\r\n" (converted twice) to "\n".
void unify_line_ends(std::string& text) {
  std::size_t to = text.find('\r');
  if (to == std::string::npos) return;
  for (std::size_t from = to; from < text.size();) {
    if (text[from] != '\r') {
      text[to++] = text[from++];
      continue;
    }
    const std::size_t end = std::min(text.find_first_not_of('\r', from), text.size());
    const bool one = end < text.size() && text[end] == '\n';
    for (; from < end && !one; ++from) text[to++] = '\n';
    from = end;
  }
  text.resize(to);
}

// Removes terminal colour codes, which copied or redirected output may contain.
void drop_colours(std::string& text) {
  constexpr std::string_view kBegin = "\x1b[";
  std::size_t from = text.find(kBegin);
  if (from == std::string::npos) return;
  std::string out = text.substr(0, from);
  while (from < text.size()) {
    const std::size_t code = from + kBegin.size();
    const std::size_t end = std::min(text.find_first_not_of("0123456789;", code), text.size());
    const bool colour = end < text.size() && (text[end] == 'm' || text[end] == 'K');
    const std::size_t next = std::min(text.find(kBegin, code), text.size());
    const std::size_t kept = colour ? end + 1 : from;
    out.append(text, kept, next - kept);
    from = next;
  }
  text = std::move(out);
}

void clean_lines(std::string& text) {
  drop_marks(text);
  unify_line_ends(text);
  drop_colours(text);
}

// True if a file that begins like this needs nothing but clean_lines().
bool begins_plainly(std::string_view bytes) {
  return bytes.starts_with("{\"") || bytes.starts_with("# ");
}

// Empties the ``` lines around a text copied from a chat or a README. The lines themselves remain,
// so that line numbers stay the same.
void empty_fences(std::string& text) {
  constexpr std::string_view kFence = "```";
  const std::size_t first = text.find_first_not_of(" \t\n");
  if (first == std::string::npos || text.compare(first, kFence.size(), kFence) != 0) return;
  const std::size_t last = text.find_last_not_of(" \t\n");
  const std::size_t line = text.rfind('\n', last) + 1;
  if (line <= first || text.substr(line, last + 1 - line) != kFence) return;
  text.erase(line, kFence.size());
  text.erase(first, text.find('\n', first) - first);
}

thread_local std::map<std::string, std::string> stream_heads;

Descriptor open_stream(const std::string& path) {
  return Descriptor(path == kStandardInput ? os::copy_of_standard_input()
                                           : os::open_file(path, os::Opening::kRead));
}

Error says_too_much(const std::string& path, std::uint64_t limit) {
  return {Code::kIo,
          path + ": has more than " + size_text(limit) + " to say, which no text of this kind has"};
}

// Reads a pipe or the standard input, whose length is unknown.
Result<std::string> read_stream(const std::string& path, std::uint64_t limit,
                                std::uint64_t shown_limit) {
  const Descriptor stream = open_stream(path);
  if (!stream) return io_error(path, "cannot be opened", errno);
  std::string bytes;
  const int failure = read_all(stream.get(), bytes, limit);
  if (failure != 0) return io_error(path, "cannot be read", failure);
  stream_heads[path] = bytes.substr(0, kHeadBytes);
  if (bytes.size() <= limit) return bytes;
  return says_too_much(path, shown_limit == 0 ? limit : shown_limit);
}

// The library takes longer than the reader of traces, so it gets only what follows this beginning.
std::size_t ascii_bytes(std::string_view text) {
  std::size_t at = 0;
  for (std::uint64_t eight = 0; at + sizeof eight <= text.size(); at += sizeof eight) {
    std::memcpy(&eight, text.data() + at, sizeof eight);
    if ((eight & 0x8080808080808080U) != 0) break;
  }
  return at;
}

// No text has a zero byte, but UTF-16 without a byte order mark has many. `line` is the number of
// the first line. Returns that of the last one.
Result<std::uint64_t> check_utf8(std::string_view text, std::uint64_t line = 1) {
  std::string_view good = text.substr(0, text.find('\0'));
  const std::string_view rest = good.substr(ascii_bytes(good));
  good.remove_suffix(
      static_cast<std::size_t>(rest.end() - utf8::find_invalid(rest.begin(), rest.end())));
  const bool whole = good.size() == text.size();
  for (std::size_t end = 0; (end = good.find('\n')) != std::string_view::npos; ++line)
    good.remove_prefix(end + 1);
  if (whole) return line;
  const auto column = utf8::unchecked::distance(good.begin(), good.end()) + 1;
  return Error{Code::kInvalidArgument, "is not UTF-8 in line " + std::to_string(line) +
                                           ", column " + std::to_string(column) +
                                           "; save it as UTF-8"};
}

template <class T>
Result<T> naming_file(const std::string& path, Result<T> read) {
  if (read) return read;
  return Error{read.error().code, path + ": " + read.error().message};
}

Result<std::string> read_bytes(const std::string& path, std::uint64_t limit,
                               std::uint64_t shown_limit) {
  return (is_stream(path) ? read_stream : read_file)(path, limit, shown_limit);
}

}  // namespace

Result<std::string> rough_text(std::string bytes) {
  if (const auto other = other_kind(bytes)) {
    return Error{Code::kInvalidArgument, "is " + std::string(*other)};
  }
  bytes = decoded(std::move(bytes));
  // DOS ended text files with this byte, and `copy a+b c` on Windows still does.
  if (bytes.ends_with('\x1A')) bytes.pop_back();
  clean_lines(bytes);
  empty_fences(bytes);
  return bytes;
}

Result<std::string> plain_text(std::string bytes) {
  RAFT_TRY_ASSIGN(std::string text, rough_text(std::move(bytes)));
  RAFT_TRY(check_utf8(text));
  return text;
}

std::string first_bytes(const std::string& path, std::size_t count) {
  if (!stamp_of_file(path).exists) return "";
  const Descriptor file(os::open_file(path, os::Opening::kReadAtOnce));
  std::string bytes;
  return file && read_all(file.get(), bytes, count) == 0 ? bytes.substr(0, count) : "";
}

bool is_stream(const std::string& path) {
  return path == kStandardInput ||
         os::facts_of(path).value_or(os::FileFacts{}).kind == os::FileFacts::Kind::kPipe;
}

const std::string& stream_head(const std::string& path) { return stream_heads[path]; }

Result<std::string> read_text_file(const std::string& path, std::uint64_t limit,
                                   std::uint64_t shown_limit) {
  RAFT_TRY_ASSIGN(std::string bytes, read_bytes(path, limit, shown_limit));
  return naming_file(path, plain_text(std::move(bytes)));
}

Result<std::string> read_rough_text(const std::string& path, std::uint64_t limit) {
  RAFT_TRY_ASSIGN(std::string bytes, read_bytes(path, limit, 0));
  return naming_file(path, rough_text(std::move(bytes)));
}

Status read_text_in_parts(const std::string& path, std::uint64_t limit,
                          const std::function<Status(std::string_view)>& take) {
  constexpr std::uint64_t kPartBytes = 1 << 18;
  std::error_code error;
  const std::uint64_t size = std::filesystem::file_size(path, error);
  if (!is_stream(path) && (error || size <= kPartBytes || size > limit)) {
    RAFT_TRY_ASSIGN(const std::string text, read_text_file(path, limit));
    return take(text);
  }
  const Descriptor stream = open_stream(path);
  if (!stream) return io_error(path, "cannot be opened", errno);
  std::string bytes;
  std::uint64_t given = 0;  // the bytes before these
  std::uint64_t line = 1;
  for (bool more = true; more;) {
    // Without a line's end in sight, the parts double, so that the searches stay cheap.
    const std::uint64_t enough =
        std::min<std::uint64_t>(2 * bytes.size() + kPartBytes, limit - given);
    const int failure = read_all(stream.get(), bytes, enough);
    if (failure != 0) return io_error(path, "cannot be read", failure);
    if (given == 0 && is_stream(path)) stream_heads[path] = bytes.substr(0, kHeadBytes);
    if (given + bytes.size() > limit) return says_too_much(path, limit);
    more = bytes.size() > enough;
    if (given == 0 && !begins_plainly(bytes)) continue;
    if (!more && bytes.ends_with('\x1A')) bytes.pop_back();
    const std::size_t whole = more ? bytes.rfind('\n') + 1 : bytes.size();
    std::string part = bytes.substr(0, whole);
    bytes.erase(0, whole);
    given += whole;
    clean_lines(part);
    RAFT_TRY_ASSIGN(line, naming_file(path, check_utf8(part, line)));
    RAFT_TRY(take(part));
  }
  if (bytes.empty()) return ok();
  RAFT_TRY_ASSIGN(const std::string text, naming_file(path, plain_text(std::move(bytes))));
  return take(text);
}

std::string ending_of(std::string_view path) {
  const auto ending = [](const std::filesystem::path& name) {
    return characters::in_small_letters(name.extension().string());
  };
  const std::filesystem::path name(path);
  if (ending(name) != ".txt") return ending(name);
  // Ignore ".txt" after one of our extensions: Notepad appends it, and Windows hides it.
  constexpr std::array<std::string_view, 7> kOurs = {
      ".scenario", ".jsonl", ".playlist", ".raftrec", ".raftlesson", ".md", ".json"};
  const std::string before = ending(name.stem());
  return std::find(kOurs.begin(), kOurs.end(), before) != kOurs.end() ? before : ".txt";
}

bool names_lesson(std::string_view path) {
  const std::string ending = ending_of(path);
  return ending == ".raftlesson" || ending == ".md";
}

}  // namespace files
