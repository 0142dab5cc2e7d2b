#include "app/front_ends/cli/output.h"

#include <iostream>

#include "app/checking/drawn/occurrence.h"
#include "app/front_ends/cli/arguments.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/text.h"
#include "app/simulation/session/state_json.h"
#include "app/support/characters/json_writer.h"
#include "app/support/characters/meant.h"
#include "app/support/os/system.h"

namespace cli {
namespace {

thread_local std::function<bool(std::string_view)> holds_message;

}  // namespace

HeldMessages::HeldMessages(std::function<bool(std::string_view)> holds) {
  holds_message = std::move(holds);
}

HeldMessages::~HeldMessages() { holds_message = nullptr; }

void print(std::string_view text) { std::cout << scenario::printable_lines(text); }

void print_line(std::string_view text) {
  print(text);
  std::cout << '\n';
}

void print_line_now(std::string_view text) {
  print_line(text);
  std::cout.flush();
}

void print_one_line(std::string_view text) { print_line(scenario::printable(text)); }

void remark(const words::Phrase& text) {
  if (!text.empty()) message(text.english());
}

void message(std::string_view text) {
  if (holds_message && holds_message(text)) return;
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

void tell_start(const session::Session& session, std::string_view file) {
  const words::Phrase warning = drawn::warning_about_start(session.cluster().config());
  if (!warning.empty()) message(std::string(file) + ": " + warning.english());
}

json::Object outcome_json(const session::Session& session, Exit exit, std::string_view text) {
  const sim::Position at = session.position();
  return {{"exit", static_cast<int>(exit)},
          {"message", json::text_or_null(text)},
          {"tick", json::thousandths(at.at.millis)},
          {"event", at.events},
          {"digest", session.cluster().digest().text()}};
}

json::Value line_json(std::uint64_t line) { return line != 0 ? json::Value(line) : nullptr; }

bool print_as_json(const Arguments& arguments, session::Session& session, Exit exit,
                   std::string_view text) {
  if (arguments.has("--state")) {
    // The command has checked --log-tail before the run.
    const auto log_tail = *arguments.number("--log-tail");
    print_line(session::state_json(session, {log_tail.value_or(session::StateOptions().log_tail)}));
  } else if (arguments.has("--json")) {
    print_line(outcome_json(session, exit, text).text());
  }
  return arguments.has("--state") || arguments.has("--json");
}

StatusLine::StatusLine() : terminal_(os::is_terminal(os::Stream::kErrors)) {}

session::Progress StatusLine::percent(const char* what) {
  return [this, what](std::uint64_t permille) {
    if (!terminal_ || permille / 10 == percent_) return true;
    percent_ = permille / 10;
    shown_ = percent_ != 0;
    std::cerr << "\r" << what << " " << percent_ << " %" << std::flush;
    return true;
  };
}

void StatusLine::show(const std::string& text) {
  if (!terminal_) return;
  std::cerr << "\r\033[K" << scenario::printable(text) << std::flush;
  shown_ = true;
}

void StatusLine::hide() {
  if (shown_) std::cerr << "\r\033[K" << std::flush;
  shown_ = false;
}

std::string counted(std::uint64_t count, const std::string& one, const std::string& several) {
  return std::to_string(count) + " " + (count == 1 ? one : several.empty() ? one + "s" : several);
}

std::string joined(const std::vector<std::string>& parts, std::string_view between) {
  std::string out;
  for (std::size_t i = 0; i < parts.size(); ++i) out.append(i == 0 ? "" : between).append(parts[i]);
  return out;
}

std::string did_you_mean(std::string_view word, const std::vector<std::string_view>& names) {
  const std::string_view near = scenario::nearest_word(word, names);
  return near.empty() ? "" : "; did you mean " + std::string(near) + "?";
}

}  // namespace cli
