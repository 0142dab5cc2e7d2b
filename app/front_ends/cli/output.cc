#include "app/front_ends/cli/output.h"

#include <unistd.h>

#include <iostream>

#include "app/simulation/scenario/text.h"
#include "app/simulation/session/state_json.h"
#include "app/support/characters/meant.h"

namespace cli {

void print(std::string_view text) { std::cout << scenario::printable_lines(text); }

void print_line(std::string_view text) {
  print(text);
  std::cout << '\n';
}

void print_line_now(std::string_view text) {
  print_line(text);
  std::cout.flush();
}

void message(std::string_view text) {
  std::cout.flush();
  std::cerr << "raftarium: " << scenario::printable(text) << '\n';
}

Exit fail(Exit exit, std::string_view text) {
  const bool misread = exit == Exit::kUsage || exit == Exit::kFile;
  message(misread ? characters::explained(std::string(text)) : text);
  return exit;
}

Exit fail(Exit exit, const Error& error) { return fail(exit, error.message); }

void tell_rules(const session::Session& session, std::string_view file) {
  const std::uint64_t rules = session::rules_of(session);
  if (rules == sim::kModelVersion) return;
  message(std::string(file) + ": played by the rules of model " + std::to_string(rules) +
          "; a new run is played by those of model " + std::to_string(sim::kModelVersion));
}

std::string outcome_json(Exit exit, std::string_view text, const session::Session& session) {
  const sim::Position at = session.position();
  return "{\"exit\":" + std::to_string(static_cast<int>(exit)) +
         ",\"message\":" + (text.empty() ? "null" : session::json_string(text)) +
         ",\"tick\":" + sim::short_text({at.at.millis}) +
         ",\"event\":" + std::to_string(at.events) + ",\"digest\":\"" +
         session.cluster().digest().text() + "\"}";
}

ProgressLine::ProgressLine(std::string_view what)
    : what_(what), terminal_(::isatty(STDERR_FILENO) == 1) {}

bool ProgressLine::show(std::uint64_t permille) {
  const std::uint64_t percent = permille / 10;
  if (!terminal_ || percent == shown_) return true;
  shown_ = percent;
  std::cerr << "\r" << what_ << " " << percent << " %" << std::flush;
  return true;
}

void ProgressLine::hide() {
  if (shown_ != 0) std::cerr << "\r\033[K" << std::flush;
  shown_ = 0;
}

ProgressLine::~ProgressLine() { hide(); }

StatusLine::StatusLine() : terminal_(::isatty(STDERR_FILENO) == 1) {}

void StatusLine::show(const std::string& text) {
  if (!terminal_) return;
  std::cerr << "\r\033[K" << scenario::printable(text) << std::flush;
  shown_ = true;
}

void StatusLine::hide() {
  if (shown_) std::cerr << "\r\033[K" << std::flush;
  shown_ = false;
}

StatusLine::~StatusLine() { hide(); }

}  // namespace cli
