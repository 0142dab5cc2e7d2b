// What the wall and the desk must both show: terms, poor links, and rows that keep their places.
#include <gmock/gmock.h>

#include <algorithm>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "app/presenting/for_class/free_play.h"
#include "app/presenting/for_desk/logs.h"
#include "app/presenting/for_desk/ring.h"
#include "tests/claims/untidy.h"
#include "tests/class_picture/flaws.h"

namespace presenting {
namespace {

using picture::Form;
using picture::MarkKind;
using testing::HasSubstr;
using testing::Not;

flaws::Drawn drawn_for_class(const Stage& stage, Form form, const picture::Frame& frame) {
  FreePlay play;
  play.show(stage, {});
  const picture::Content content = content_of(stage, {.form = form});
  return flaws::drawn(frame, [&](const auto& pen, const auto& in) {
    if (form == Form::kFreePlay) return play.draw(pen, in);
    return picture::draw(pen, in, {content, {.form = form}, {}, picture::usual_bands()});
  });
}

flaws::Drawn drawn_desk_ring(const Stage& stage, const scene::Box& box) {
  return flaws::drawn({box}, [&](const auto& pen, const auto&) {
    return draw_ring(pen, stage, {.box = box}).marks;
  });
}

// The desk's table leaves no marks, so its cells are found by its layout.
flaws::Drawn drawn_desk_cells(const Stage& stage, const scene::Box& box) {
  return flaws::drawn({box}, [&](const auto& pen, const auto&) {
    const picture::Table table = draw_logs(pen, stage.view(), stage.marks(), {.box = box});
    picture::Marks cells;
    for (const picture::TableRow& row : table.rows) {
      const sim::NodeView& node = *stage.view().node(row.node);
      for (const picture::Column& column : table.columns.all) {
        const std::uint64_t index = column.first;
        if (column.is_fold() || index < node.first.value || index > node.last.value) continue;
        cells.push_back({MarkKind::kEntries,
                         table.cells_of(row, index, index),
                         false,
                         row.node,
                         {index, index, node.log->entry({index})->term}});
      }
    }
    return cells;
  });
}

std::string missing_terms(const Stage& stage, std::size_t turn) {
  const picture::Frame frame = flaws::slide_frames().at(turn % 4);
  const float width = std::vector<float>{390, 660, 905, 1920}.at(turn % 4);
  std::string found;
  for (const flaws::Drawn& picture :
       {drawn_for_class(stage, Form::kFreePlay, frame), drawn_for_class(stage, Form::kRows, frame),
        drawn_for_class(stage, Form::kRing, frame), drawn_desk_ring(stage, {0, 0, width, 320}),
        drawn_desk_cells(stage, {0, 0, width, 220})}) {
    found += flaws::of_terms(picture);
    // Nothing is hidden in these runs.
    for (const picture::Mark& node : picture.all(MarkKind::kNode))
      EXPECT_EQ(node.entries.term, stage.view().node(node.node)->term);
  }
  return found;
}

// Random faults, writes and elections, so that the terms get two digits and the logs fold.
claims::Run random_run(std::uint64_t seed) {
  const std::uint64_t nodes = 1 + seed % 9;
  std::mt19937_64 random(seed);
  std::string text = "nodes " + std::to_string(nodes) + "\nuntil converged\n";
  for (int line = 0; line < 40; ++line) {
    const std::string node = "n" + std::to_string(1 + random() % nodes);
    const std::vector<std::string> commands = {"partition {" + node + "}",
                                               "heal",
                                               "campaign " + node,
                                               "campaign " + node,
                                               "put x " + std::to_string(line),
                                               "put y 1\nput a-long-key 100\nput z 2",
                                               "compact " + node,
                                               "pause " + node + "\ntick 4\nresume " + node,
                                               "crash " + node + "\ntick 4\nrestart " + node};
    text += commands[static_cast<std::size_t>(random() % commands.size())] + "\ntick 3\n";
  }
  return claims::run_of_text(text);
}

TEST(Terms, StandInEachCellAndOnEachNodeOfUnpreparedRuns) {
  constexpr std::uint64_t kMoments = 12;
  for (const std::uint64_t seed : claims::seeds_to_play(18)) {
    const claims::Run run = random_run(seed);
    session::Session session = *session::Session::replay(run.recording, session::AtEnd{});
    const std::uint64_t events = session.position().events;
    Stage stage;
    for (std::uint64_t moment = 1; moment <= kMoments; ++moment) {
      ASSERT_TRUE(session.seek(session::AtEvent{events * moment / kMoments}));
      stage.show(session);
      EXPECT_EQ(missing_terms(stage, moment), "") << "seed " << seed << ", moment " << moment;
    }
  }
}

struct LedByN1 {
  explicit LedByN1(const std::string& lines, int nodes = 5)
      : session(*session::Session::replay(
            claims::run_of_text("nodes " + std::to_string(nodes) +
                                "\nset election-tick 100\nnetwork perfect\ncampaign n1\n"
                                "until converged\n" +
                                lines)
                .recording,
            session::AtEnd{})) {
    stage.show(session);
  }
  flaws::Drawn wall(Form form = Form::kFreePlay) const {
    return drawn_for_class(stage, form, flaws::slide_frames().front());
  }
  flaws::Drawn ring() const { return drawn_desk_ring(stage, {0, 0, 905, 330}); }
  session::Session session;
  Stage stage;
};

TEST(Terms, ANoOpSaysSo) {
  const LedByN1 run("put x 1\ntick 4\n");
  for (const Form form : {Form::kFreePlay, Form::kRows})
    EXPECT_THAT(run.wall(form).text(), HasSubstr("\n1\nno-op\n1\nx=1\n"));
}

TEST(PoorLinks, AreNamedInEachPicture) {
  const std::vector<std::pair<std::string, std::string>> cases = {
      {"link n1->n3 delay=6\n", "n1→n3 slow\n"},
      {"link n2->n3 loss=1/4\nlink n3->n2 loss=1/4\n", "n2–n3 lossy\n"},
      {"link n1->* delay=6\n", "4 links slow\n"},
      {"network lossy\n", "all links lossy\n"},
      {"network wan\n", "all links slow and lossy\n"}};
  for (const auto& [lines, words] : cases) {
    const LedByN1 run(lines);
    for (const flaws::Drawn& picture :
         {run.wall(), run.wall(Form::kRows), run.wall(Form::kRing), run.ring()})
      EXPECT_THAT(picture.text(), HasSubstr(words)) << lines;
  }
  EXPECT_THAT(LedByN1("link n1->n3 delay=2\n").wall().text(), Not(HasSubstr("slow")));
}

TEST(PoorLinks, OnlyThosePoorerThanTheOthersHaveABand) {
  const auto bands = [](const flaws::Drawn& picture) {
    const scene::Color amber = scene::light_theme().warn.faded(0.35F);
    return std::count_if(picture.list.shapes().begin(), picture.list.shapes().end(),
                         [amber](const auto& shape) { return shape.paint.stroke == amber; });
  };
  const LedByN1 two("link n1->n3 delay=6\nlink n4->n1 loss=1/2\n"), all("network lossy\n");
  EXPECT_EQ(bands(two.wall()), 2);
  EXPECT_EQ(bands(two.ring()), 2);
  EXPECT_EQ(bands(all.wall()) + bands(all.ring()), 0);
}

// Returns the places of the rows and the logs on the wall and at a desk, and of the desk's nodes.
std::vector<scene::Box> places_in(const LedByN1& run) {
  std::vector<scene::Box> places;
  const flaws::Drawn wall = run.wall();
  const picture::Table table = layout_logs(flaws::real_fonts(), run.stage.view(), run.stage.marks(),
                                           {.box = {0, 0, 905, 216}});
  scene::DisplayList list(flaws::real_fonts());
  const picture::DrawnRing ring =
      draw_ring({list, scene::light_theme()}, run.stage, {.box = {0, 0, 905, 330}});
  for (const sim::NodeView& node : run.stage.view().nodes) {
    for (const picture::Mark& row : wall.all(MarkKind::kRow)) {
      if (row.node == node.id) places.push_back(row.box);
    }
    places.push_back({table.logs, table.row_of(node.id)->y, 0, table.cell_h});
    places.push_back(picture::box_around(ring.places.at(node.id), ring.r, ring.r));
  }
  places.push_back(wall.all(MarkKind::kLogs).at(0).box);
  return places;
}

TEST(HealedPartition, MovesNeitherRowsNorLogsWhileTheOldLeaderStepsDown) {
  for (const auto& [nodes, cut] :
       {std::pair{3, "cut n1 *"}, {5, "partition {n1 n4}"}, {9, "partition {n7 n1 n4}"}}) {
    const std::string parted =
        std::string(cut) +
        "\nput x 2 via n1\ncampaign n2\nuntil leader n2\nput x 3 via n2\ntick 4\n";
    const std::vector<scene::Box> before = places_in(LedByN1(parted, nodes));
    for (const char* wait : {"", "until role n1 = follower\n", "until converged\n"})
      EXPECT_EQ(places_in(LedByN1(parted + "heal\n" + wait, nodes)), before) << cut << ", " << wait;
  }
}

}  // namespace
}  // namespace presenting
