// Texts as people save them. Whatever an editor, Windows or a spreadsheet made of a file, its
// reader gets UTF-8 with '\n' behind each line and no byte order mark. Every text format is read
// through here.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "raft/result.h"

namespace files {

// What `bytes` say: UTF-8, or UTF-16 with or without its mark, with line ends of any system. Bytes
// that are no UTF-8 stay, since only the format knows what they may be. Errors: kInvalidArgument,
// "is …", what else it is (a Word document, a web page), and what to do.
Result<std::string> plain_text(std::string bytes);

// The text of a file of at most `limit` bytes. Of a pipe and of /dev/stdin as well, which takes
// until whoever writes into it has ended. Errors: those of read_file() and plain_text(), behind
// `path`, and `told` as there.
Result<std::string> read_text_file(const std::string& path, std::uint64_t limit,
                                   std::uint64_t told = 0);

// A pipe or /dev/stdin: a second reading would find nothing.
bool is_stream(const std::string& path);

// ".scenario" of RUN.SCENARIO and of run.scenario.txt: what a file's name says it is, in small
// letters; empty if it has no dot.
std::string ending_of(std::string_view path);
// `.raftlesson` belongs to lessons, so that a file manager opens them here; `.md` to all Markdown.
bool names_lesson(std::string_view path);

}  // namespace files
