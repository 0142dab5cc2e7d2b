// Reads text files as editors, Windows and spreadsheets save them. The result is UTF-8 with '\n'
// line ends and no byte order mark. Every text format is read through these functions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "raft/result.h"

namespace files {

// Decodes UTF-8, or UTF-16 with a byte order mark, with any line ends. Errors: kInvalidArgument for
// another encoding, or another kind of file. The message begins with "is …" and says what to do.
Result<std::string> plain_text(std::string bytes);

// Reads a text file of at most `limit` bytes. For a pipe or /dev/stdin, it waits until the writer
// closes it. For `shown_limit`, see read_file(). Errors: those of read_file() and plain_text(),
// naming `path`.
Result<std::string> read_text_file(const std::string& path, std::uint64_t limit,
                                   std::uint64_t shown_limit = 0);

// The same, but a long file in UTF-8 is handed to `take` in parts as they arrive. Each part but the
// last ends with a line. An error of `take` ends the reading, and is returned as it is.
Status read_text_in_parts(const std::string& path, std::uint64_t limit,
                          const std::function<Status(std::string_view)>& take);

// These two keep zero bytes and invalid UTF-8. They are for printed logs, source code, the cut
// beginning of a file, and what the program has stored for the user, which must open in any case.
Result<std::string> rough_text(std::string bytes);
Result<std::string> read_rough_text(const std::string& path, std::uint64_t limit);
// Returns at most `count` bytes. Empty unless it is a regular file that can be read.
std::string first_bytes(const std::string& path, std::size_t count);

// True for a pipe or /dev/stdin, which can be read only once.
bool is_stream(const std::string& path);

// Returns the extension in lower case: ".scenario" for both RUN.SCENARIO and run.scenario.txt.
// Empty if the name has no dot.
std::string ending_of(std::string_view path);
// True if the extension is `.raftlesson` or `.md`.
bool names_lesson(std::string_view path);

}  // namespace files
