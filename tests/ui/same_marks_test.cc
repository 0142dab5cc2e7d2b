// The window and a lesson's page show the same things, and offer the same actions.
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <set>

#include "app/addons/room/host/offers.h"
#include "app/front_ends/pages/node_sheet.h"
#include "app/front_ends/pages/reading.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/watch/actions.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/teller/labels.h"
#include "app/teaching/lesson/library.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace ui {
namespace {

using MarkSet = std::set<std::string>;

MarkSet mark_set(const sim::ClusterView& view, const presenting::Marks& marks) {
  using std::to_string;
  using words::node_label;
  MarkSet all{"event " + to_string(view.position.events)};
  for (const raft::NodeId node : marks.pointed.nodes) all.insert("points at " + node_label(node));
  for (const auto& [from, to] : marks.pointed.links)
    all.insert("points at " + node_label(from) + "->" + node_label(to));
  for (const std::uint64_t index : marks.pointed.entries)
    all.insert("points at " + to_string(index));
  for (const raft::NodeId node : marks.broken) all.insert("broken " + node_label(node));
  for (const scene::GoneEntry& gone : marks.gone)
    all.insert("gone " + to_string(gone.index) + " on " + node_label(gone.node));
  for (const sim::NodeView& node : view.nodes) {
    if (node.unknown.term.is_covered()) all.insert("hidden term of " + node_label(node.id));
    if (node.unknown.last.is_covered()) all.insert("hidden log of " + node_label(node.id));
    if (node.unknown.commit.is_covered()) all.insert("hidden commit of " + node_label(node.id));
  }
  if (marks.foretells) all.insert("foretells");
  return all;
}

// One lesson, open in both places.
class TwoPlaces {
 public:
  TwoPlaces(Harness& h, const std::string& path) : h_(h) {
    EXPECT_TRUE(h.app().open_file(path));
    auto outline = *presenting::in_sections(
        *lesson::parse_lesson(*lesson::read_lesson_file(path), path, lesson::Medium::kPage).lesson);
    sections_ = outline->sections;
    page_.emplace(std::move(outline), "", measure_, memory_);
  }

  // Compares them at each open question and at the end of each beat. Returns the last marks.
  MarkSet compare() {
    for (;; h_.app().part<Guide>().next()) {
      const lesson::Walkthrough& walk = h_.app().part<Guide>().lesson()->walk();
      SCOPED_TRACE("step " + std::to_string(walk.step() + 1));
      h_.frame();
      const presenting::Stage& stage = h_.app().playback().readings().stage;
      const MarkSet marks = mark_set(stage.view(), stage.marks());
      if (walk.waits() != lesson::Waits::kGoal) {
        read_up_to(walk);
        EXPECT_EQ(mark_set(page_->canvas().view(), page_->canvas().marks()), marks)
            << "on the page, at " << (walk.asked() != nullptr ? "a question" : "the end");
      }
      if (walk.finished() || walk.waits() == lesson::Waits::kStuck) return marks;
    }
  }
  std::string page_picture() { return page_->frame(0, {.calm = true}).picture; }

 private:
  void act(const std::string& word, std::size_t number) {
    EXPECT_TRUE(page_->act(word + " " + std::to_string(number)));
    page_picture();
  }
  void read_up_to(const lesson::Walkthrough& walk) {
    for (; section_ < sections_.size() && sections_[section_].step <= walk.step(); ++section_) {
      const presenting::Section& section = sections_[section_];
      const auto is_earlier_beat = [&](const presenting::Section& one) {
        return one.step == section.step && one.sentence != nullptr && &one < &section;
      };
      const auto beat = static_cast<std::size_t>(std::ranges::count_if(sections_, is_earlier_beat));
      if (section.step == walk.step() && section.sentence != nullptr &&
          walk.shown_step().beats.at(beat) > walk.shown_beat().first)
        return;
      act("section", section_);
      for (const lesson::Predict* question : section.questions) {
        if (walk.asked() != nullptr && walk.asked()->index == question->index) return;
        const auto right = std::ranges::find(question->choices, true, &lesson::Choice::right);
        act("answer " + std::to_string(question->index),
            static_cast<std::size_t>(right - question->choices.begin()));
      }
      for (std::size_t i = 0; section.task && i < section.stretches.size(); ++i)
        act("do", section_);
    }
  }

  Harness& h_;
  scene::RoughMeasure measure_;
  progress::Memory memory_;
  std::vector<presenting::Section> sections_;
  std::optional<pages::Reading> page_;
  std::size_t section_ = 0;
};

TEST(SameMarks, InEveryStepOfEveryLesson) {
  Harness h(started());
  const std::vector<std::string> paths = *lesson::lessons_in(in_source_tree("lessons"), false);
  ASSERT_GE(paths.size(), 40U);
  for (const std::string& path : paths) {
    SCOPED_TRACE(path);
    TwoPlaces(h, path).compare();
  }
}

TEST(SameMarks, ALinkAndAViolatingNodeAreMarkedEverywhere) {
  const std::string path = testing::TempDir() + "marks-" + std::to_string(::getpid()) + ".md";
  Harness h(started());
  std::set<std::string> pictures;
  for (const auto& [mistake, link] : {std::pair{false, false}, {true, false}, {true, true}}) {
    std::ofstream(path)
        << "---\ntitle: T\ngoal: G\nminutes: 1\n---\n\n## S\n\nText.\n\n```raft\nnodes 3\nnetwork "
           "perfect\n"
        << (mistake ? "mistake vote-twice on\n" : "")
        << "cut n1 n3\nhold n2->n1\nhold n2->n3\ncampaign n1\ncampaign n3\ntick 3\n"
        << "release n2->n3\ntick 3\nhold n3->n2\ntick 2\n```\n"
        << (link ? "\n```focus\nlink n3->n2\n```\n" : "");
    TwoPlaces places(h, path);
    const MarkSet marks = places.compare();
    EXPECT_EQ(marks.contains("broken n2"), mistake);
    EXPECT_EQ(marks.contains("points at n3->n2"), link);
    pictures.insert(places.page_picture());
  }
  EXPECT_EQ(pictures.size(), 3U);
  std::filesystem::remove(path);
}

TEST(SameMarks, EachMarkAddsToThePicture) {
  session::Session session = with_leader();
  session.tick(sim::ticks(5));
  const auto shapes = [&](const presenting::Pointed& pointed,
                          std::vector<check::Violation> found = {}) {
    const scene::RoughMeasure measure;
    scene::DisplayList list(measure);
    const scene::Pen pen{list, scene::light_theme()};
    presenting::Stage stage;
    stage.show({session.view(), session.facts(), session.milestones(), found, 1}, {}, pointed);
    presenting::draw_ring(pen, stage, {.box = {0, 0, 600, 400}});
    presenting::draw_logs(pen, session.view(), stage.marks(), {.box = {0, 400, 600, 300}});
    return list.shapes().size();
  };
  const raft::NodeId one{1}, two{2};
  EXPECT_GT(shapes({.nodes = {one}}), shapes({}));
  EXPECT_GT(shapes({.links = {{one, two}}}), shapes({}));
  EXPECT_GT(shapes({.entries = {1}}), shapes({}));
  check::Violation violation;
  violation.nodes = {one};
  EXPECT_GT(shapes({}, {violation}), shapes({}));
}

TEST(SameMarks, AnExpectedViolationDoesNotHideALaterOne) {
  session::Session session = with_leader();
  std::vector<check::Violation> violations(2);
  violations[0].nodes = {raft::NodeId{1}};
  violations[0].expected = true;
  violations[1].nodes = {raft::NodeId{1}, raft::NodeId{4}};
  violations[1].event = 9;
  presenting::Stage stage;
  for (const std::uint64_t event : {8U, 9U}) {
    stage.show({session.view(), session.facts(), session.milestones(), violations, event}, {}, {});
    EXPECT_EQ(stage.marks().broken, violations[event - 8].nodes);
  }
}

TEST(SameOffers, InEveryStateOfANode) {
  Harness h(started());
  for (const char* line : {"campaign n1", "tick 5", "disk n2 write-error", "put x 1", "tick 5",
                           "crash n3", "pause n4"})
    ASSERT_TRUE(h.session().execute(*scenario::parse_statement(line))) << line;
  ASSERT_EQ(h.view().node({2})->state, sim::NodeState::kHalted);
  std::set<std::string> in_room, in_window;
  for (const host::Move& move : host::steering_moves(h.view())) in_room.insert(move.offer.line);
  for (const sim::NodeView& node : h.view().nodes) {
    h.state().selected = scene::Target::of_node(node.id);
    const std::string sheet = pages::sheet_html(h.session(), node);
    for (const Action action :
         {action::kCrashOrRestart, action::kPauseOrResume, action::kCampaign}) {
      const std::string line = h.app().line_of(action);
      const bool offered = h.app().why_off(action).empty();
      if (offered) in_window.insert(line);
      EXPECT_EQ(sheet.find("run " + line) != std::string::npos, offered) << line;
      // A room's games have no pause.
      EXPECT_EQ(in_room.contains(line), offered && !line.starts_with("pause")) << line;
    }
  }
  EXPECT_EQ(in_window,
            (std::set<std::string>{"crash n1", "pause n1", "restart n2", "restart n3", "crash n4",
                                   "resume n4", "crash n5", "pause n5", "campaign n5"}));
}

}  // namespace
}  // namespace ui
