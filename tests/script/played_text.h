// A scenario that has been run, as the functions that edit it need it.
#pragma once

#include <string>
#include <vector>

#include "app/explaining/script/edits.h"
#include "app/explaining/script/runner.h"

namespace script {

struct PlayedText {
  explicit PlayedText(const std::string& scenario) : text(scenario), runner(scenario, {}) {
    runner.work();
    played = {runner.run().lines, runner.session()};
  }

  const Line& line(std::size_t number) const { return runner.run().lines.at(number - 1); }
  const Verdict& verdict() const { return *runner.run().verdict; }
  session::Session& session() { return *runner.session(); }

  // Goes to the start of the line, and from there on by some ticks and then some events.
  sim::Position into(std::size_t number, std::uint64_t ticks, std::uint64_t events = 0) {
    if (!session().seek(session::AtPosition{*line(number).from})) return {};
    session().tick(sim::ticks(ticks));
    for (; events > 0; --events) session().step_event();
    return session().position();
  }

  // Returns the new text, or the error's message.
  std::string with(const sim::Position& at, const std::string& action,
                   std::size_t after = 0) const {
    const auto inserted = insert_lines(text, played, at, {action}, after);
    return inserted ? inserted->text : inserted.error().message;
  }

  std::string text;
  Runner runner;
  Played played;
};

}  // namespace script
