// Times edits and slides of a story with 20 steps and 2,000 ticks, beside playing its run.
#include <iostream>

#include "app/export/export.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/files/scratch_folder.h"
#include "app/teaching/lesson/outline/outline.h"
#include "app/teaching/story/document/document.h"
#include "app/teaching/story/document/step_form.h"
#include "app/teaching/story/drafting/draft.h"
#include "tests/bench/cpu_time.h"

int main() {
  std::string scenario;
  for (int step = 1; step <= 20; ++step) {
    const std::string number = std::to_string(step);
    scenario += "tick 97\nput k " + number + "\ntick 3\nbookmark \"Write " + number + "\"\n";
  }
  std::int64_t since = cpu_microseconds(), play = 0;
  const auto lap = [&](const char* what) {
    const std::int64_t took = cpu_microseconds() - since;
    if (play == 0) play = took;
    std::cout << what << ": " << took / 1000 << " ms, " << took * 100 / play << " % of playing\n";
    since = cpu_microseconds();
  };
  const session::RunOutcome run = session::run_scenario_text(scenario, "bench", {});
  if (!run.session) return 1;
  lap("playing the run");
  const Result<std::string> text = story::draft(run.session->recording(), {});
  if (!text) return 1;
  story::Document document(*text, "bench.md");
  lap("the draft");
  story::StepForm form(document.source(), 10);
  form.fields.front().editor.type(" Other words.");
  if (!document.set_text(form.write())) return 1;
  lap("an edit of a text");
  if (!document.proposals_after(10)) return 1;
  lap("the questions of a step");
  if (!document.join_with_next(10) || !document.undo()) return 1;
  lap("a join, and its undo");
  exporter::Options options;
  options.format = exporter::Format::kSlides;
  options.view = exporter::View::kRingAndLogs;
  options.story = std::make_shared<story::Outline>(story::outline_of(*document.played()));
  const auto folder = files::ScratchFolder::make("raftarium-bench-");
  if (!folder ||
      !exporter::write_export(document.played()->session, options, folder->path() + "/slides.pdf"))
    return 1;
  lap("slides");
}
