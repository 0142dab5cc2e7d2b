#include "app/support/files/text_form.h"

#include <algorithm>
#include <vector>

#include "app/support/characters/lines.h"
#include "app/support/files/text_file.h"
#include "app/support/files/utf16.h"

namespace files {
namespace {

struct StoredLine {
  std::string_view body, end;
};

// It splits where plain_text() does: "\r\r\n" is one line end, and "\r\r" is two.
std::vector<StoredLine> stored_lines(std::string_view rest) {
  std::vector<StoredLine> lines;
  while (!rest.empty()) {
    const std::size_t body = std::min(rest.find_first_of("\r\n"), rest.size());
    const std::size_t after = std::min(rest.find_first_not_of('\r', body), rest.size());
    const bool feeds = after < rest.size() && rest[after] == '\n';
    lines.push_back({rest.substr(0, body), rest.substr(body, feeds ? after + 1 - body : 1)});
    for (std::size_t i = body + 1; i < after && !feeds; ++i) lines.push_back({"", "\r"});
    rest.remove_prefix(feeds ? after + 1 : after);
  }
  return lines;
}

// A line that equals its old self in `plain` gets the stored body.
std::string in_stored_lines(std::string_view text, const std::vector<StoredLine>& stored,
                            const std::vector<std::string_view>& plain, const OldLine& old_line) {
  const std::vector<std::string_view> lines = characters::lines_of(text);
  std::string_view end = stored.empty() || stored.front().end.empty() ? "\n" : stored.front().end;
  std::string out;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const std::size_t old = old_line(i + 1);
    const bool known = old > 0 && old <= stored.size();
    const bool same = known && old <= plain.size() && plain[old - 1] == lines[i];
    out += same ? stored[old - 1].body : lines[i];
    // After a lone '\r', an empty line with another end would merge with it.
    if (known && !stored[old - 1].end.empty() && !out.ends_with('\r')) end = stored[old - 1].end;
    if (i + 1 < lines.size() || text.ends_with('\n')) out += end;
  }
  return out;
}

}  // namespace

std::string in_form_of(const std::string& original, std::string_view text,
                       const OldLine& old_line) {
  const Result<std::string> plain = plain_text(original);
  if (!plain) return std::string(text);
  if (*plain == text) return original;
  const std::string whole = decoded(original);
  const std::string head(whole.starts_with(kByteOrderMark) ? kByteOrderMark : "");
  const std::string tail = whole.ends_with('\x1A') ? "\x1A" : "";
  const std::vector<StoredLine> stored = stored_lines(
      std::string_view(whole).substr(head.size(), whole.size() - head.size() - tail.size()));
  std::string out = in_stored_lines(text, stored, characters::lines_of(*plain), old_line);
  // The ``` lines around a text are hidden only while they come first and last.
  if (const Result<std::string> read = plain_text(out); !read || *read != text)
    out = in_stored_lines(text, stored, {}, old_line);
  return encoded(head + out + tail, encoding_of(original));
}

}  // namespace files
