#include "app/checking/file_kinds/file_kind.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <vector>

#include "app/checking/drawn/reader.h"
#include "app/checking/drawn/saved.h"
#include "app/checking/file_kinds/foreign_files.h"
#include "app/checking/readers/json_lines.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/link_file.h"
#include "app/support/files/stream_head.h"
#include "app/support/files/text_file.h"

namespace file_kinds {
namespace {

using Lines = std::vector<std::string_view>;

FileKind kind_by_magic(std::string_view bytes) {
  if (bytes.starts_with("\x89RAFTREC")) return FileKind::kRecording;
  if (bytes.starts_with("SQLite format 3")) return FileKind::kDatabase;
  for (const std::string_view begin : {"\x89PNG", "\xFF\xD8\xFF", "GIF8", "<svg"}) {
    if (bytes.starts_with(begin)) return FileKind::kPicture;
  }
  const bool svg = bytes.starts_with("<?xml") && bytes.find("<svg") != std::string_view::npos;
  return svg ? FileKind::kPicture : FileKind::kUnknown;
}

// Returns the lines that are neither empty nor comments.
Lines lines_in(std::string_view text) {
  Lines lines;
  const Status read = check::for_each_line(text, [&](std::uint64_t, std::string_view line) {
    lines.push_back(line);
    return ok();
  });
  return read ? lines : Lines();
}

bool has_line(const Lines& lines, std::string_view begin) {
  return std::any_of(lines.begin(), lines.end(),
                     [&](std::string_view line) { return line.starts_with(begin); });
}

// A scenario with a few mistakes is still a scenario.
bool reads_as_scenario(const Lines& lines) {
  const auto looked = std::min<std::ptrdiff_t>(std::ssize(lines), 20);
  const auto good = std::count_if(lines.begin(), lines.begin() + looked, [](std::string_view line) {
    return !scenario::parse_words(line, nullptr).statements.empty();
  });
  return 2 * good >= looked;
}

bool reads_as_drawing(std::string_view text, const Lines& lines) {
  const auto drawing = drawn::read_drawing(text, "");
  return drawing && drawing->size() > 1 && lines.size() <= 3 * drawing->size() + 4;
}

// These formats show in their first lines.
FileKind kind_by_lines(const std::string& text, const Lines& lines) {
  const std::string_view first = lines.front();
  if (first.starts_with("{\"raftarium\":\"run\"")) return FileKind::kRunData;
  if (first.starts_with("{\"raftarium\":\"answers\"")) return FileKind::kHandIn;
  if (reads_as_trace(first)) return FileKind::kTrace;
  if (first.starts_with("---") && has_line(lines, "title:"))
    return has_line(lines, "```puzzle") ? FileKind::kPuzzle : FileKind::kLesson;
  if (has_line(lines, "----") && has_line(lines, "add-nodes")) return FileKind::kInteraction;
  if (reads_as_history(text)) return FileKind::kHistory;
  if (reads_as_rules(text)) return FileKind::kRules;
  return reads_as_scenario(lines) ? FileKind::kScenario : FileKind::kUnknown;
}

RecognisedFile recognise_text(const std::string& text, FileKind named) {
  const Lines lines = lines_in(text);
  if (lines.empty() || text.find('\0') != std::string::npos) return {};
  if (const FileKind kind = kind_by_lines(text, lines); kind != FileKind::kUnknown)
    return {kind, "", kind == FileKind::kScenario && has_line(lines, "boot")};
  std::string rules;
  for (const std::string_view name : rules_that_read(text))
    rules += (rules.empty() ? "--rules " : " or --rules ") + std::string(name);
  if (!rules.empty()) return {FileKind::kPrintedLog, rules};
  // Almost any lines with numbers can be read as drawn logs, so the name counts for more.
  if (named == FileKind::kScenario || named == FileKind::kPlaylist) return {named};
  return {reads_as_drawing(text, lines) ? FileKind::kDrawnLogs : FileKind::kUnknown};
}

}  // namespace

RecognisedFile recognise_file(const std::string& path) {
  std::error_code failed;
  if (std::filesystem::is_directory(path, failed)) return {FileKind::kFolder};
  std::string head = files::stream_head(path);
  if (head.empty()) head = files::first_bytes(path, files::kHeadBytes);
  if (const FileKind kind = kind_by_magic(head); kind != FileKind::kUnknown) return {kind};
  if (session::link_in(head)) return {FileKind::kLink};
  const Result<std::string> text = files::rough_text(head);
  if (!text) return {FileKind::kOther, text.error().message};
  // The last line of a long file's beginning is left out, because it may be cut.
  const std::size_t end = head.size() == files::kHeadBytes ? text->rfind('\n') : std::string::npos;
  return recognise_text(text->substr(0, end), kind_by_name(path));
}

FileKind kind_by_name(const std::string& path) {
  if (files::names_lesson(path)) return FileKind::kLesson;
  constexpr std::array<std::pair<std::string_view, FileKind>, 6> kEndings = {
      {{".raftrec", FileKind::kRecording},
       {".scenario", FileKind::kScenario},
       {".jsonl", FileKind::kTrace},
       {".playlist", FileKind::kPlaylist},
       {drawn::kSavedEnding, FileKind::kDrawnLogs},
       {".txt", FileKind::kInteraction}}};
  const std::string ending = files::ending_of(path);
  for (const auto& [known, kind] : kEndings) {
    if (ending == known) return kind;
  }
  return FileKind::kUnknown;
}

bool names_interaction(const std::string& path) {
  return kind_by_name(path) == FileKind::kInteraction && !session::holds_link(path);
}

}  // namespace file_kinds
