// Commands print results to stdout and messages to stderr. Texts may come from other people's
// files, so control characters and invisible characters are escaped.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "app/front_ends/cli/options.h"
#include "app/support/characters/json_writer.h"
#include "app/support/words/phrase.h"
#include "raft/result.h"

namespace cli {

void print(std::string_view text);           // stdout
void print_line(std::string_view text);      // adds a line end
void print_line_now(std::string_view text);  // also flushes
void message(std::string_view text);         // stderr, "raftarium: …"
void remark(const words::Phrase& text);      // a message, unless it is empty
// Prints the text on one line: its line ends are escaped too.
void print_one_line(std::string_view text);
// These two print the message and return `exit`.
Exit fail(Exit exit, const Error& error);
Exit fail(Exit exit, std::string_view text);
// Prints a note if the run uses an older model version than a new run would. `file` names the run.
void tell_rules(const session::Session& session, std::string_view file);
// Prints a warning if the run boots from drawn logs that cannot occur.
void tell_start(const session::Session& session, std::string_view file);
json::Object outcome_json(const session::Session& session, Exit exit, std::string_view text);
// Line 0 becomes null.
json::Value line_json(std::uint64_t line);
// Prints the state for --state, or the outcome for --json. Returns false if neither is given.
bool print_as_json(const Arguments& arguments, session::Session& session, Exit exit,
                   std::string_view text);

// While it exists, message() prints only the texts for which `holds` returns false.
class HeldMessages {
 public:
  explicit HeldMessages(std::function<bool(std::string_view)> holds);
  ~HeldMessages();
  HeldMessages(const HeldMessages&) = delete;
  HeldMessages& operator=(const HeldMessages&) = delete;
};

// Shows progress on stderr if that is a terminal. The line is erased at the end.
class StatusLine {
 public:
  StatusLine();
  ~StatusLine() { hide(); }
  StatusLine(const StatusLine&) = delete;
  StatusLine& operator=(const StatusLine&) = delete;
  void show(const std::string& text);
  // Returns a progress callback that shows `what` and a percentage, such as "replaying 42 %". The
  // callback never cancels the work.
  session::Progress percent(const char* what);
  void hide();

 private:
  bool terminal_ = false;
  bool shown_ = false;
  std::uint64_t percent_ = 0;
};

// Returns a count with its noun, such as "1 seed" or "2 seeds". If `several` is empty, the plural
// is `one` with an s.
std::string counted(std::uint64_t count, const std::string& one, const std::string& several = "");
std::string joined(const std::vector<std::string>& parts, std::string_view between);
// Returns "; did you mean NAME?" if the word looks like a typo for one of the names, and else "".
std::string did_you_mean(std::string_view word, const std::vector<std::string_view>& names);

}  // namespace cli
