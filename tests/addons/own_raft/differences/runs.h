// Runs with a changed copy of raft.py, their traces, and their differences as text.
#pragma once

#include <gtest/gtest.h>

#include <unistd.h>

#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "app/addons/own_raft/readers/trace_file.h"
#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/simulation/session/own_program.h"
#include "app/simulation/session/run_scenario.h"
#include "app/simulation/session/world.h"
#include "app/support/files/whole_file.h"
#include "tests/source_tree.h"

namespace differences_test {

using Differences = std::vector<check::Difference>;
using Changes = std::vector<std::pair<std::string, std::string>>;

inline std::string text_of(const std::string& below) {
  return *files::read_file(in_source_tree(below), 1U << 20U);
}

// A copy of a core in which each first text is replaced by the second.
class Core {
 public:
  explicit Core(const Changes& changes = {}, const std::string& source = "assets/cores/raft.py") {
    static int copies = 0;
    std::string text = text_of(source);
    for (const auto& [right, wrong] : changes) {
      const std::size_t at = text.find(right);
      EXPECT_TRUE(at != std::string::npos && at == text.rfind(right)) << right;
      if (at != std::string::npos) text.replace(at, right.size(), wrong);
    }
    path_ = testing::TempDir() + "differs-" + std::to_string(getpid()) + "-" +
            std::to_string(++copies) + ".py";
    EXPECT_TRUE(files::write_file(path_, text));
  }
  Core(const Core&) = delete;
  Core& operator=(const Core&) = delete;
  ~Core() { std::filesystem::remove(path_); }

  std::string command() const { return "python3 -S '" + path_ + "'"; }
  // A violation does not matter here, but each statement must work.
  session::Session run(const std::string& scenario) const {
    session::RunOptions options;
    options.core = command();
    session::RunOutcome outcome = session::run_scenario_text(scenario, "test", options);
    EXPECT_TRUE(outcome.exit == session::Exit::kOk || !outcome.session->violations().empty())
        << outcome.message;
    return std::move(outcome.session).value();
  }

 private:
  std::string path_;
};

inline explain::TraceRun trace_of(const session::Session& session) {
  struct Writer : session::Listener {
    void on_fact(const sim::Fact& fact) override { text += check::write_trace(fact) + "\n"; }
    void on_begin(const scenario::Statement& /*what*/, const sim::Position& /*at*/) override {}
    void on_done(const scenario::Statement& /*what*/, const sim::Position& /*at*/,
                 bool /*done*/) override {}
    std::string text;
  } writer;
  session::Session again = *session::Session::replay(session.recording(), session::AtEvent{0});
  for (const sim::Fact& fact : session::start_facts(again.cluster())) writer.on_fact(fact);
  again.set_checkpoint_budget(0);
  again.set_listener(&writer);
  while (again.position().events < session.position().events && again.step_event()) {
  }
  return *explain::TraceRun::read(writer.text, "trace");
}

// One line for each difference.
inline std::string listed(const Differences& differences) {
  std::string out;
  for (const check::Difference& one : differences) {
    out += std::string(one.name) + (one.suspicion ? "? " : " ") + std::to_string(one.at.events) +
           ".." + std::to_string(one.evidence.events) + ": " + one.text.english() + "\n";
  }
  return out;
}

}  // namespace differences_test
