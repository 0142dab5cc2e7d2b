#include "app/front_ends/pages/outline.h"

#include <algorithm>
#include <utility>

#include "app/explaining/explain/sentences.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/orders.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/play.h"
#include "app/teaching/lesson/verdict.h"

namespace pages {
namespace {

using lesson::Commands;
using lesson::Part;

void add_stretch(Section& section, const sim::Command* command) {
  const bool crash = command != nullptr && std::holds_alternative<sim::Crash>(*command);
  section.stretches.push_back({command == nullptr
                                   ? words::tr("Let time pass")
                                   : words::order_words(*command, scenario::print(*command)),
                               crash ? "crash" : "play", section.run->position()});
  section.by_hand = true;
}

// Each command begins a stretch, which includes the time that passes after the command.
Status play_resolved(Section& section, const scenario::Statement& statement) {
  session::Session& run = *section.run;
  const sim::Position before = run.position();
  RAFT_TRY(run.execute(statement));
  const auto* command = std::get_if<sim::Command>(&statement.what);
  if (command != nullptr || (section.stretches.empty() && run.position() != before))
    add_stretch(section, command);
  if (!section.stretches.empty()) section.stretches.back().end = run.position();
  return ok();
}

// An opening may say `crash leader`. Its button names the node that leads then.
Status play_by_hand(Section& section, std::span<const scenario::Statement> statements) {
  for (const scenario::Statement& written : statements) {
    RAFT_TRY_ASSIGN(const auto meant, scenario::resolve(written, section.run->view()));
    for (const scenario::Statement& statement : meant) RAFT_TRY(play_resolved(section, statement));
  }
  return ok();
}

// A long preparation is not played: the section starts a few ticks before it rests.
Status skip_preparation(Section& section) {
  constexpr std::uint64_t kShown = 3000;  // thousandths of a tick
  const std::uint64_t rest = section.rest.at.millis;
  if (rest <= kShown) return ok();
  RAFT_TRY(section.run->seek(session::AtTick{{rest - kShown}}));
  section.from = section.run->position();
  return ok();
}

Status add_opening(Outline& outline) {
  const lesson::Opening& opening = *outline.lesson.opening;
  RAFT_TRY_ASSIGN(session::Session run, lesson::boot_opening(outline.lesson));
  outline.opening_run = std::make_unique<session::Session>(std::move(run));
  Section section;
  section.run = outline.opening_run.get();
  section.opening = true;
  std::span<const scenario::Statement> left = opening.commands.statements;
  for (; !left.empty() && !std::holds_alternative<sim::Command>(left.front().what);
       left = left.subspan(1))
    RAFT_TRY(section.run->execute(left.front()));
  section.rest = section.run->position();
  RAFT_TRY(play_by_hand(section, left));
  RAFT_TRY(skip_preparation(section));
  outline.sections.push_back(std::move(section));
  return ok();
}

class StepReader {
 public:
  StepReader(Outline& outline, std::size_t step)
      : outline_(outline), number_(step), step_(outline.lesson.steps[step]), run_(*outline.run) {}

  Status read() {
    begin(0);
    std::size_t cursor = 0;
    lesson::PartPlayer player;
    player.meet = [&](const Part& part) {
      take(part, cursor);
      return true;
    };
    player.play = [this](const Commands& commands) { return play(commands); };
    player.reach = [this](const lesson::Goal& goal) { return reach(goal); };
    player.judge = [this](const lesson::Predict& question) {
      lesson::judge(outline_.lesson, question, run_);
    };
    RAFT_TRY(lesson::play_parts(outline_.lesson, number_, cursor, player));
    end(step_.parts.size());
    return ok();
  }

 private:
  void begin(std::size_t part) {
    section_ = {};
    section_.run = &run_;
    section_.step = number_;
    section_.begins_step = part == 0;
    section_.from = section_.rest = run_.position();
    section_.pointed = pointed_;
    first_ = part;
    decided_ = false;
  }

  void end(std::size_t part) {
    section_.parts = std::span(step_.parts).subspan(first_, part - first_);
    section_.covers_after = lesson::covers_at(outline_.lesson, number_, part);
    if (section_.questions.empty() && section_.stretches.empty())
      section_.covers = section_.covers_after;
    section_.pointed_after = pointed_;
    outline_.sections.push_back(std::move(section_));
  }

  void take(const Part& part, std::size_t index) {
    const bool shown = !std::holds_alternative<lesson::Focus>(part) &&
                       !std::holds_alternative<lesson::Hint>(part) &&
                       !std::holds_alternative<lesson::Cover>(part);
    if (decided_ && shown) {
      end(index);
      begin(index);
    }
    if (const auto* focus = std::get_if<lesson::Focus>(&part)) {
      section_.focus = focus;
      pointed_ = focus;
      if (section_.questions.empty() && !decided_) section_.pointed = pointed_;
    }
    if (const auto* question = std::get_if<lesson::Predict>(&part)) {
      if (section_.questions.empty())
        section_.covers = lesson::covers_at(outline_.lesson, number_, index);
      section_.questions.push_back(question);
    }
  }

  Result<bool> reach(const lesson::Goal& goal) {
    RAFT_TRY(lesson::reach(run_, goal));
    if (section_.stretches.empty()) add_stretch(section_, nullptr);
    section_.stretches.back().end = run_.position();
    decided_ = true;
    return true;
  }

  Status play(const Commands& commands) {
    if (commands.doing == lesson::Doing::kByHand)
      return play_by_hand(section_, commands.statements);
    RAFT_TRY(lesson::play(run_, commands));
    if (!section_.stretches.empty()) {
      section_.stretches.back().end = run_.position();
    } else if (section_.questions.empty()) {
      section_.rest = run_.position();
    } else {
      section_.stretches.push_back({"", "", run_.position()});
      decided_ = true;
    }
    return ok();
  }

  Outline& outline_;
  const std::size_t number_;
  const lesson::Step& step_;
  session::Session& run_;
  Section section_;
  const lesson::Focus* pointed_ = nullptr;  // a focus lasts to the end of its step
  std::size_t first_ = 0;                   // the section's first part
  bool decided_ = false;                    // the section's question or task is over
};

void add_cues(Section& section, bool hides_mistakes, std::vector<presenting::Cue>& cues) {
  const auto add = [&](const sim::Position& at, const lesson::Covers& covers,
                       const lesson::Focus* focus) {
    cues.push_back({at, covers, focus == nullptr ? lesson::Focus{} : *focus, hides_mistakes});
  };
  section.rest_cue = cues.size();
  add(section.rest, section.covers, section.pointed);
  for (const Stretch& stretch : section.stretches) {
    const bool last = &stretch == &section.stretches.back();
    add(stretch.end, section.covers_after, last ? section.pointed_after : section.pointed);
    cues.back().answers = !section.questions.empty();
  }
  if (section.stretches.empty() && section.pointed_after != section.pointed)
    add(section.rest, section.covers_after, section.pointed_after);
  section.end_cue = cues.size() - 1;
}

// The prose calls the nodes n1, n2 and so on, so the picture does not use the names for a class.
Status add_scene(Outline& outline, session::Session& run, presenting::ClassScene& scene) {
  std::vector<presenting::Cue> cues;
  for (Section& section : outline.sections) {
    if (section.run != &run) continue;
    section.scene = &scene;
    add_cues(section, lesson::hides_mistakes(outline.lesson, section.step), cues);
  }
  RAFT_TRY_ASSIGN(scene, presenting::ClassScene::of(run, std::move(cues)));
  return ok();
}

}  // namespace

bool Section::names_panel(std::string_view name) const {
  return focus != nullptr && presenting::names_panel(*focus, name);
}

const Section& Outline::pictured() const {
  return *std::find_if(sections.rbegin(), sections.rend(),
                       [this](const Section& one) { return one.step < lesson.card.step; });
}

Result<std::unique_ptr<Outline>> outline_of(lesson::Lesson lesson) {
  if (lesson.disk_images)
    return Error{Code::kInvalidArgument, lesson.file +
                                             ": a web page cannot hold disk images; build the "
                                             "cluster's state with commands instead"};
  auto outline = std::make_unique<Outline>();
  outline->lesson = std::move(lesson);
  RAFT_TRY_ASSIGN(session::Session run, lesson::boot(outline->lesson));
  outline->run = std::make_unique<session::Session>(std::move(run));
  if (outline->lesson.opening) RAFT_TRY(add_opening(*outline));
  const std::size_t first = outline->sections.size();
  for (std::size_t step = 0; step < outline->lesson.steps.size(); ++step)
    RAFT_TRY(StepReader(*outline, step).read());
  RAFT_TRY(skip_preparation(outline->sections[first]));
  RAFT_TRY(add_scene(*outline, *outline->run, outline->scene));
  if (outline->opening_run)
    RAFT_TRY(add_scene(*outline, *outline->opening_run, outline->opening_scene));
  return outline;
}

}  // namespace pages
