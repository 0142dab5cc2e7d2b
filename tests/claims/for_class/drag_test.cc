// The preview of a drag says what its release then does to the links, on untidy runs.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "app/pictures/signs/brush.h"
#include "app/presenting/acting/overlay.h"
#include "raft/rng.h"
#include "tests/claims/untidy.h"

namespace claims {
namespace {

using CutLinks = std::set<std::pair<std::uint64_t, std::uint64_t>>;
using NodeNumbers = std::set<std::uint64_t>;

CutLinks cut_links_of(const sim::ClusterView& view) {
  CutLinks cut;
  for (const sim::LinkView& link : view.links) {
    if (link.cut) cut.emplace(link.from.node.value, link.to.node.value);
  }
  return cut;
}

// The nodes that a chain of links joins to this one. One open direction is enough.
NodeNumbers joined_to(const NodeNumbers& all, const CutLinks& cut, std::uint64_t node) {
  NodeNumbers joined{node};
  for (std::size_t round = 0; round < all.size(); ++round) {
    for (const std::uint64_t one : NodeNumbers(joined)) {
      for (const std::uint64_t other : all) {
        if (!cut.contains({one, other}) || !cut.contains({other, one})) joined.insert(other);
      }
    }
  }
  return joined;
}

// Returns the kind of the headline, or "" if it is not true.
std::string kind_if_true(const std::string& said, const NodeNumbers& all, const CutLinks& before,
                         const CutLinks& after) {
  std::vector<std::uint64_t> numbers;
  for (const char c : said) {
    if (c >= '1' && c <= '9') numbers.push_back(static_cast<std::uint64_t>(c - '0'));
  }
  CutLinks wanted = before;
  const auto set_link = [&wanted](std::uint64_t one, std::uint64_t other, bool cut) {
    wanted.erase({one, other});
    wanted.erase({other, one});
    if (cut && one != other) wanted.insert({{one, other}, {other, one}});
  };
  const bool adds = std::includes(after.begin(), after.end(), before.begin(), before.end());
  std::string kind = "nothing";
  if (said.starts_with("Cut the link from")) {
    kind = wanted.emplace(numbers[0], numbers[1]).second ? "one way" : "";
  } else if (said.starts_with("Cut the link between")) {
    kind = "link";
    set_link(numbers[0], numbers[1], true);
  } else if (said.starts_with("Move")) {
    kind = "move";
    const NodeNumbers side = joined_to(all, before, numbers[1]);
    for (const std::uint64_t other : all) set_link(numbers[0], other, !side.contains(other));
  } else if (said.ends_with("off from the others?")) {
    kind = "cut off";
    for (const std::uint64_t other : all) {
      if (std::count(numbers.begin(), numbers.end(), other) > 0) continue;
      for (const std::uint64_t one : numbers) set_link(one, other, true);
    }
  } else if (said.ends_with("parts?")) {
    std::set<NodeNumbers> parts;
    for (const std::uint64_t node : all) parts.insert(joined_to(all, after, node));
    return adds && parts.size() == numbers[0] ? "parts" : "";
  } else if (said.ends_with("links?")) {
    CutLinks added;
    for (const auto& link : after) {
      if (!before.contains(link)) added.insert(std::minmax(link.first, link.second));
    }
    return adds && added.size() == numbers[0] ? "links" : "";
  } else if (said.ends_with("already cut")) {
    kind = before.contains({numbers[0], numbers[1]}) ? "already" : "";
  }
  return wanted == after ? kind : "";
}

bool names_all_parts(const std::string& said, const NodeNumbers& all, const CutLinks& cut) {
  std::set<NodeNumbers> parts;
  for (const std::uint64_t node : all) parts.insert(joined_to(all, cut, node));
  std::string wanted = "The network is cut into parts:";
  for (const NodeNumbers& part : parts) {
    for (const std::uint64_t node : part) wanted += " n" + std::to_string(node);
    wanted += " |";
  }
  return said + " |" == wanted;
}

struct DrawnRun {
  DrawnRun(session::Session& session, picture::Form form, const scene::Box& box)
      : frame(picture::slide_frame(box)) {
    stage.show(session);
    sight = presenting::LiveSight().show(stage, {.session = &session});
    sight.room.form = form;
    scene::DisplayList list(measure);
    marks = sight.draw({list, scene::projector_theme()}, frame);
  }
  presenting::Overlay::Ground ground() const { return {frame, sight, marks}; }

  scene::RoughMeasure measure;
  picture::Frame frame;
  presenting::Stage stage;
  presenting::Sight sight;
  picture::Marks marks;
};

TEST(DragClaims, AReleaseDoesWhatThePreviewHasSaid) {
  using picture::Form;
  std::set<std::string> kinds;
  for (const std::uint64_t seed : seeds_to_play(12)) {
    auto session = session::Session::replay(untidy_run(seed).recording, session::AtEnd{});
    ASSERT_TRUE(session);
    raft::Rng rng(seed, 0);
    for (int i = 0; i < 30; ++i) {
      DrawnRun run(*session, i % 2 == 0 ? Form::kRing : Form::kFreePlay, {0, 0, 1280, 720});
      const auto& nodes = run.sight.content.nodes;
      const auto some_point = [&, on_node = rng.below(2) == 0]() -> scene::Point {
        if (!on_node) return {picture::real(rng.below(1280)), picture::real(rng.below(600))};
        const raft::NodeId node = nodes[rng.below(nodes.size())].id;
        return picture::centre_of(mark_of_node(run.marks, node)->box);
      };
      presenting::Overlay overlay;
      overlay.lay(run.measure, run.ground(), {.rewires = true});
      overlay.point(run.ground(), {some_point(), true, true});
      overlay.point(run.ground(), {some_point(), false, true});
      if (overlay.drag().kind == picture::Drag::Kind::kNone) continue;
      presenting::preview_drag(run.stage, overlay.drag(), run.sight);
      const CutLinks before = cut_links_of(session->view());
      const presenting::Rewiring rewiring =
          presenting::rewiring_of(session->view(), overlay.drag());
      for (const sim::Command& command : commands_for(session->view(), rewiring))
        ASSERT_TRUE(session->act(command));
      NodeNumbers all;
      for (const picture::Node& node : nodes) all.insert(node.id.value);
      const std::string& said = run.sight.words.headline;
      const std::string kind = kind_if_true(said, all, before, cut_links_of(session->view()));
      EXPECT_NE(kind, "") << "seed " << seed << ", drag " << i << ": " << said;
      kinds.insert(kind);
      if (kind == "cut off" || (kind == "move" && !rewiring.cut.empty())) {
        const picture::Words then = DrawnRun(*session, Form::kFreePlay, run.frame.box).sight.words;
        EXPECT_TRUE(then.alarmed ||
                    names_all_parts(then.headline, all, cut_links_of(session->view())))
            << "seed " << seed << ", drag " << i << ": " << then.headline;
      }
      if (run.sight.content.planned.empty()) continue;
      EXPECT_TRUE(run.sight.content.planned ==
                  DrawnRun(*session, Form::kFreePlay, run.frame.box).sight.content.islands)
          << "seed " << seed << ", drag " << i;
    }
  }
  for (const char* kind : {"one way", "move", "cut off", "nothing"})
    EXPECT_TRUE(kinds.contains(kind)) << kind;
}

TEST(DragClaims, ANodesButtonsCoverNoLogAndNoNode) {
  using enum picture::MarkKind;
  const std::vector<presenting::Button> four = {
      {"crash", "Crash"}, {"b", "Time out"}, {"c", "Cut off"}, {"d", "Close-up"}};
  for (const std::uint64_t seed : seeds_to_play(6)) {
    const claims::Run played = seed % 6 == 0
                                   ? run_of_text("nodes 9\nuntil leader\nput x 1\ntick 9\n")
                                   : claims::Run(untidy_run(seed));
    auto session = session::Session::replay(played.recording, session::AtEnd{});
    ASSERT_TRUE(session);
    const DrawnRun run(*session, picture::Form::kFreePlay, {0, 0, 1024, 768});
    for (const picture::Node& node : run.sight.content.nodes) {
      presenting::Overlay overlay(presenting::Overlay::Kind::kOnlyPicture);
      overlay.lay(run.measure, run.ground(), {.node = four, .chosen = node.id});
      EXPECT_EQ(overlay.buttons().size(), four.size()) << "seed " << seed << ", " << node.name;
      for (const picture::ButtonFace* button : overlay.buttons()) {
        for (const picture::Mark& mark : run.marks) {
          const bool must_show =
              mark.kind == kEntries || mark.kind == kSnapshot || mark.kind == kNode;
          EXPECT_FALSE(must_show && overlap({.box = button->box}, mark)) << "seed " << seed;
        }
      }
    }
  }
}

}  // namespace
}  // namespace claims
