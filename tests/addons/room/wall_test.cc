// Parts of Watch's ring and tape that a projector makes large.
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>

#include "app/pictures/desk_picture/seats.h"
#include "app/pictures/desk_picture/tape.h"
#include "app/presenting/pictures.h"
#include "app/presenting/stage.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/play.h"
#include "app/teaching/lesson/walkthrough.h"
#include "tests/source_tree.h"

namespace wall {
namespace {

using scene::Box;
using scene::ShapeKind;

// Calls `look` after each Page Down.
void play_lesson(const std::string& path,
                 const std::function<void(const lesson::Walkthrough&, session::Session&)>& look) {
  lesson::Walkthrough walk(*lesson::load_lesson(path).parsed.lesson);
  session::Session session = *lesson::boot(walk.lesson());
  ASSERT_TRUE(walk.begin(session));
  for (look(walk, session); !walk.finished(); look(walk, session)) ASSERT_TRUE(walk.go_on(session));
}

std::vector<std::pair<std::string, Box>> texts_of(const scene::DisplayList& list) {
  std::vector<std::pair<std::string, Box>> texts;
  for (const scene::Shape& shape : list.shapes()) {
    if (shape.kind == ShapeKind::kText)
      texts.emplace_back(list.text_of(shape),
                         Box{shape.box.x, shape.box.y - 0.7F * shape.style.size, shape.box.w,
                             0.7F * shape.style.size});
  }
  return texts;
}

TEST(Seats, AJointConfigurationHasTwoRowsWithArrows) {
  bool seen = false;
  play_lesson(in_source_tree("lessons/24-two-lists-at-once.md"), [&](const lesson::Walkthrough&,
                                                                     session::Session& session) {
    const raft::ConfState& members = *session.view().members();
    const scene::Seats seats = scene::seats_of(session.view());
    ASSERT_EQ(seats.rows.size(), members.outgoing.empty() ? 1U : 2U);
    ASSERT_EQ(seats.rows.back().size(), members.voters.size());
    if (seats.rows.size() == 1) return;
    seen = true;
    const auto has = [](const std::vector<raft::NodeId>& nodes, raft::NodeId node) {
      return std::count(nodes.begin(), nodes.end(), node) > 0;
    };
    for (const scene::Seat& seat : seats.rows.front())
      EXPECT_EQ(seat.move == scene::Seat::Move::kLeaves, !has(members.voters, seat.node));
    for (const scene::Seat& seat : seats.rows.back())
      EXPECT_EQ(seat.move == scene::Seat::Move::kJoins, !has(members.outgoing, seat.node));
  });
  EXPECT_TRUE(seen);
}

TEST(Seats, OnlyVotersThatTheLeaderReachesCountAndAProposedRemovalLeaves) {
  session::Session session = *session::Session::start({});
  ASSERT_TRUE(session.act(sim::Campaign{{2}}));
  session.tick(sim::ticks(5));
  ASSERT_TRUE(session.act(sim::Partition{{{{1}, {2}, {3}}, {{4}, {5}}}}));
  ASSERT_TRUE(session.act(sim::Crash{{1}}));
  raft::ConfChange change;
  change.changes = {{raft::ConfChangeType::kRemoveNode, {5}}};
  ASSERT_TRUE(session.act(sim::Change{change}));
  EXPECT_EQ(scene::seats_of(session.view()).rows.front(),
            (std::vector<scene::Seat>{
                {{2}, true}, {{3}, true}, {{1}}, {{4}}, {{5}, false, scene::Seat::Move::kLeaves}}));
}

TEST(SnapshotOnItsWay, NamesTheEntriesThatItReplaces) {
  const scene::RoughMeasure measure;
  bool seen = false;
  play_lesson(in_source_tree("lessons/16-a-late-snapshot.md"), [&](const lesson::Walkthrough&,
                                                                   session::Session& session) {
    const sim::ClusterView& view = session.view();
    const auto carrier = std::find_if(view.messages.begin(), view.messages.end(),
                                      [](const auto& one) { return one.snapshot != nullptr; });
    if (carrier == view.messages.end()) return;
    seen = true;
    scene::DisplayList list(measure);
    presenting::Stage stage;
    stage.show(session);
    presenting::draw_ring(
        {list, scene::light_theme()}, stage,
        {.box = {0, 0, 600, 460}, .selected = scene::Target::of_message(carrier->id)});
    const std::string label = "snapshot 1–" + std::to_string(carrier->snapshot->index.value);
    const auto texts = texts_of(list);
    EXPECT_TRUE(std::any_of(texts.begin(), texts.end(),
                            [&](const auto& text) { return text.first == label; }));
  });
  EXPECT_TRUE(seen);
}

TEST(TimeAxis, NoCountCoversATerm) {
  const scene::RoughMeasure measure;
  for (std::uint64_t crash = 8000; crash < 16000; crash += 250) {
    scene::TapeInput input;
    input.box = {0, 0, 900, 60};
    input.now = input.tip = input.known = {38000};
    input.bands = {{{10000}, {38000}, {1}, {2}}};
    for (const std::uint64_t later : {0U, 300U, 1100U, 1500U})
      input.events.push_back({{crash + later}, scene::TapeMark::kCrash});
    scene::DisplayList list(measure);
    scene::build_tape(input, scene::light_theme(), list);
    std::vector<Box> before;
    std::size_t terms = 0;
    for (const auto& [text, box] : texts_of(list)) {
      EXPECT_FALSE(scene::overlaps_any(box, before)) << text << " at " << crash;
      before.push_back(box.inset(-4));
      terms += text.starts_with("term") ? 1 : 0;
    }
    EXPECT_EQ(terms, 1U);
  }
}

}  // namespace
}  // namespace wall
