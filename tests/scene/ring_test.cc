#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "app/pictures/scene/target.h"
#include "app/simulation/analysis/messages.h"

#include <cmath>

#include "app/pictures/signs/brush.h"
#include "app/presenting/for_desk/ring.h"
#include "app/presenting/stage.h"
#include "app/simulation/own_core/program.h"
#include "app/support/characters/printable.h"
#include "tests/scene/sample_view.h"
#include "tests/scene/unreadable.h"

namespace scene {
namespace {

constexpr Box kStage{0, 0, 1412, 620};

struct Drawn {
  explicit Drawn(const sim::ClusterView& view, presenting::RingLook look = {.box = kStage},
                 const std::deque<sim::Fact>& facts = {}) {
    if (look.box.w == 0) look.box = kStage;
    const std::vector<session::Milestone> milestones;
    presenting::Stage stage;
    stage.show({view, facts, milestones, {}, view.position.events}, {}, {});
    ring = presenting::draw_ring({list, dark_theme()}, stage, look);
    flaws = unreadable(list, look.box);
  }
  bool says(std::string_view words) const {
    for (const Shape& shape : list.shapes()) {
      if (shape.kind == ShapeKind::kText &&
          list.text_of(shape).find(words) != std::string_view::npos)
        return true;
    }
    return false;
  }
  std::optional<Point> place_of(const Target& target) const {
    for (const HitRegion& region : ring.hits) {
      if (region.target == target) return picture::between(region.a, region.b, 0.5F);
    }
    return std::nullopt;
  }
  std::size_t circles(Color fill) const {
    std::size_t count = 0;
    for (const Shape& shape : list.shapes())
      count += shape.kind == ShapeKind::kCircle && shape.paint.fill == fill;
    return count;
  }
  RoughMeasure measure;
  DisplayList list{measure};
  picture::DrawnRing ring;
  std::string flaws;
};

Target node_target(std::uint64_t id) {
  Target target;
  target.kind = Target::Kind::kNode;
  target.node = {id};
  return target;
}

Target message_target(std::uint64_t id) {
  Target target;
  target.kind = Target::Kind::kMessage;
  target.message = id;
  return target;
}

// An append has its word only while its receiver lacks the entries.
struct AwaitedAppend : Sample {
  AwaitedAppend() { view.nodes[2].last = view.nodes[2].durable = {18}; }
};

TEST(Ring, ColoursNodesByTheTermTheyBelieveIn) {
  AwaitedAppend sample;
  sample.view.nodes[4].term = {2};
  const Drawn drawn(sample.view);
  EXPECT_EQ(drawn.circles(dark_theme().term({4})), 4u);
  EXPECT_EQ(drawn.circles(dark_theme().term({2})), 1u);
}

// A trace may have a thousand nodes: each is a point, and only who leads has a name.
TEST(Ring, AMultitudeIsDrawnAsOne) {
  std::size_t before = 0;
  for (const std::uint64_t count : {100u, 1000u}) {
    Sample sample;
    sample.view.messages.clear();
    for (std::uint64_t id = 6; id <= count; ++id) {
      sample.view.nodes.push_back(sample.view.nodes[2]);
      sample.view.nodes.back().id = {id};
    }
    const Drawn drawn(sample.view);
    EXPECT_TRUE(drawn.says("n2"));
    EXPECT_FALSE(drawn.says("n3"));
    EXPECT_GE(drawn.circles(dark_theme().term({4})), count);
    const Point p = drawn.ring.places.at({50});
    if (count == 100) {
      EXPECT_EQ(hit(drawn.ring.hits, p), node_target(50));
    }
    const std::size_t shapes = drawn.list.shapes().size();
    if (before > 0) {
      EXPECT_LT(shapes, 10 * before);
    }
    before = shapes;
  }
}

TEST(Ring, NodesAnswerToTheMouseAtTheirPlaces) {
  const Sample sample;
  const Drawn drawn(sample.view);
  const picture::DrawnRing layout = Drawn(sample.view).ring;
  for (const auto& [node, place] : layout.places) {
    EXPECT_EQ(hit(drawn.ring.hits, place), node_target(node.value));
    EXPECT_TRUE(kStage.contains(place));
  }
  EXPECT_EQ(hit(drawn.ring.hits, {3, 3}).kind, Target::Kind::kNone);
}

TEST(Ring, MessageFliesWithTime) {
  Sample sample;
  const picture::DrawnRing layout = Drawn(sample.view).ring;
  const Point goal = layout.places.at({3});
  float before = 1e9f;
  for (const std::uint64_t now : {342000ull, 342350ull, 342700ull, 343000ull}) {
    sample.view.position.at = {now};
    const Drawn drawn(sample.view);
    const auto at = drawn.place_of(message_target(7));
    ASSERT_TRUE(at);
    const float distance = std::hypot(at->x - goal.x, at->y - goal.y);
    EXPECT_LT(distance, before);
    before = distance;
  }
}

TEST(Ring, LostMessageBreaksHalfWay) {
  Sample sample;
  sample.view.position.at = {343000};
  const Drawn whole(sample.view);
  sample.view.messages[0].fate = sim::Fate::kLostOnWay;
  const Drawn lost(sample.view);
  const picture::DrawnRing layout = Drawn(sample.view).ring;
  const Point p = layout.places.at({2}), q = layout.places.at({3});
  const auto at = lost.place_of(message_target(7));
  ASSERT_TRUE(at);
  EXPECT_NEAR(at->x, (p.x + q.x) / 2, 8);
  EXPECT_NEAR(at->y, (p.y + q.y) / 2, 8);
  EXPECT_NE(whole.place_of(message_target(7))->x, at->x);
}

TEST(Ring, OfManyMessagesInOneDirectionOnlyTheNearestHasAWord) {
  AwaitedAppend sample;
  const sim::MessageView one = sample.view.messages[0];
  for (std::uint64_t i = 1; i < 60; ++i) {
    sim::MessageView more = one;
    more.id = 100 + i;
    more.sent = {one.sent.millis + 5 * i};
    sample.view.messages.push_back(more);
  }
  const auto worded = [](const Drawn& drawn) {
    std::vector<std::uint64_t> ids;
    for (const picture::Mark& mark : drawn.ring.marks) {
      if (mark.kind == picture::MarkKind::kMessage && !mark.round) ids.push_back(mark.number);
    }
    return ids;
  };
  const Drawn crowd(sample.view);
  EXPECT_THAT(worded(crowd), testing::ElementsAre(7));
  EXPECT_EQ(crowd.flaws, "");
  for (std::uint64_t i = 1; i < 60; ++i) EXPECT_TRUE(crowd.place_of(message_target(100 + i)));
  EXPECT_THAT(worded(Drawn(sample.view, {.box = kStage, .selected = message_target(130)})),
              testing::ElementsAre(130));
}

TEST(Ring, TwoLanesPerLink) {
  const Drawn drawn(Sample().view);
  // n5 and n2 stand at one height. Each direction keeps to its right, as seen from the sender.
  const auto there = drawn.place_of({.kind = Target::Kind::kLink, .from = {5}, .to = {2}});
  const auto back = drawn.place_of({.kind = Target::Kind::kLink, .from = {2}, .to = {5}});
  ASSERT_TRUE(there && back);
  EXPECT_GT(there->y, drawn.ring.places.at({5}).y + 4);
  EXPECT_LT(back->y, drawn.ring.places.at({5}).y - 4);
}

TEST(Ring, HiddenHeartbeatAnswersCanBeShown) {
  Sample sample;
  sample.view.messages[0].type = "heartbeat-reply";
  EXPECT_FALSE(Drawn(sample.view).place_of(message_target(7)));
  presenting::RingLook input;
  input.box = kStage;
  input.heartbeat_replies = true;
  EXPECT_TRUE(Drawn(sample.view, input).place_of(message_target(7)));
}

TEST(Ring, SaysWhatADownNodesDiskKeeps) {
  Sample sample;
  sample.view.nodes[4].state = sim::NodeState::kDown;
  EXPECT_TRUE(Drawn(sample.view).says("keeps term 4, 6 entries"));
}

// So many nodes in a narrow stage, every link lossy, requests waiting at the leader.
Sample narrow_sample(std::size_t nodes) {
  Sample sample;
  sample.view.network_preset.clear();
  sample.view.messages.clear();
  while (sample.view.nodes.size() > nodes) sample.view.nodes.pop_back();
  while (sample.view.nodes.size() < nodes) {
    sim::NodeView node = sample.view.nodes[2];
    node.id = {sample.view.nodes.size() + 1};
    sample.view.nodes.push_back(node);
  }
  sample.view.links.clear();
  for (std::uint64_t a = 1; a <= nodes; ++a) {
    for (std::uint64_t b = 1; b <= nodes; ++b) {
      if (a == b) continue;
      sim::LinkView link{{{a}, 0}, {{b}, 0}, false, false, {}};
      link.quality.loss = {1, 2};
      sample.view.links.push_back(link);
    }
  }
  for (sim::NodeView& node : sample.view.nodes) {
    node.config.voters.clear();
    for (std::uint64_t v = 1; v <= nodes; ++v) node.config.voters.push_back({v});
  }
  for (int i = 0; i < 3; ++i) {
    sim::RequestView request;
    request.id = request.client = 1 + static_cast<std::uint64_t>(i);
    request.asked = {2};
    sample.view.requests.push_back(request);
    sample.view.last_requests.push_back(request.id);
  }
  return sample;
}

TEST(Ring, WordsKeepApartWhereItIsNarrow) {
  for (const std::size_t nodes : {3u, 4u, 5u, 6u, 7u, 8u}) {
    const Sample sample = narrow_sample(nodes);
    for (const float w : {440.0f, 460.0f, 480.0f, 620.0f}) {
      presenting::RingLook input;
      input.box = {0, 0, w, 363};
      const Drawn drawn(sample.view, input);
      EXPECT_EQ(drawn.flaws, "") << nodes << " nodes, " << w;
      // The dashes alone do not say how much is lost.
      EXPECT_TRUE(drawn.says("1/2")) << nodes << " nodes, " << w;
    }
  }
}

TEST(Ring, CardsFitOnAPhone) {
  for (const std::size_t nodes : {1u, 2u, 3u, 4u, 5u}) {
    const Sample sample = narrow_sample(nodes);
    for (const float w : {360.0f, 390.0f, 430.0f}) {
      presenting::RingLook input;
      input.box = {0, 0, w, w};
      const Drawn drawn(sample.view, input);
      EXPECT_EQ(drawn.flaws, "") << nodes << " nodes, " << w;
      const picture::DrawnRing& layout = drawn.ring;
      EXPECT_TRUE(drawn.says("follower"));
      for (const auto& [node, place] : layout.places) {
        EXPECT_GE(place.x - layout.r, 0) << nodes << " nodes, " << w;
        EXPECT_LE(place.x + layout.r, w) << nodes << " nodes, " << w;
      }
    }
  }
}

sim::Fact loss_of(const Sample& sample, std::uint64_t from, std::uint64_t to, sim::Loss why) {
  sim::Fact fact;
  fact.id = fact.message = 40 + 5 * from + to;
  fact.event = sample.view.position.events;
  fact.at = sample.view.position.at;
  fact.kind = sim::FactKind::kDrop;
  fact.message_type = "append";
  fact.content = std::make_shared<const raft::Message>(sample.messages.front());
  fact.from = {{from}, 0};
  fact.to = {{to}, 0};
  fact.detail = why;
  return fact;
}

TEST(Ring, ALostMessageSaysSoBesideTheNodesAndOpensItsLoss) {
  for (std::uint64_t alone = 1; alone <= 5; ++alone) {
    Sample sample;
    sample.view.messages.clear();
    for (sim::LinkView& link : sample.view.links)
      link.cut = (link.from.node.value == alone) != (link.to.node.value == alone);
    for (const float width : {460.0F, 700.0F, 1412.0F}) {
      for (const sim::LinkView& link : sample.view.links) {
        if (!link.cut) continue;
        const sim::Fact loss =
            loss_of(sample, link.from.node.value, link.to.node.value, sim::Loss::kCut);
        const Drawn drawn(sample.view, {.box = {0, 0, width, 420}}, {loss});
        EXPECT_TRUE(drawn.says("append is lost")) << alone << " " << width;
        EXPECT_EQ(drawn.flaws, "") << alone << " " << width;
        EXPECT_TRUE(drawn.place_of(
            {.kind = Target::Kind::kFact, .fact = loss.id, .message = loss.message}));
      }
    }
  }
}

TEST(Ring, TheMarkOfALossFadesAndIsGoneAfterOneAndAHalfSeconds) {
  Sample sample;
  sample.view.messages.clear();
  const std::deque facts{loss_of(sample, 2, 3, sim::Loss::kOnTheWay)};
  const auto opacity_after = [&](std::uint64_t milliseconds) {
    sample.view.position.at = facts.front().at + sim::Duration{2 * milliseconds};
    const Drawn drawn(sample.view, {.box = kStage, .ticks_per_second = 2}, facts);
    return drawn.says("append is lost") ? drawn.ring.content.messages.front().opacity : 0.0F;
  };
  EXPECT_EQ(opacity_after(900), 1);
  EXPECT_NEAR(opacity_after(1250), 0.5, 0.01);
  EXPECT_EQ(opacity_after(1510), 0);
}

TEST(Ring, AQuickFlightIsADotUntilTimeStops) {
  const Sample served;
  EXPECT_FALSE(Drawn(served.view).says("entries 19–20")) << "its receiver has them already";
  const AwaitedAppend sample;
  EXPECT_TRUE(Drawn(sample.view, {.box = kStage, .ticks_per_second = 3.9}).says("entries 19–20"));
  const Drawn quick(sample.view, {.box = kStage, .ticks_per_second = 4.1});
  EXPECT_FALSE(quick.says("entries"));
  EXPECT_TRUE(quick.place_of(message_target(7)));
  EXPECT_TRUE(Drawn(sample.view).says("entries 19–20"));
}

void part(Sample& sample, const std::vector<std::uint64_t>& side) {
  const auto is_on_it = [&side](const sim::Endpoint& end) {
    return std::count(side.begin(), side.end(), end.node.value) > 0;
  };
  for (sim::LinkView& link : sample.view.links) link.cut = is_on_it(link.from) != is_on_it(link.to);
}

TEST(Ring, APartitionMovesNoNodeIfAZigzagCanDivideThem) {
  Sample sample;
  const auto whole = Drawn(sample.view).ring.places;
  for (const std::vector<std::uint64_t>& side :
       {std::vector<std::uint64_t>{1}, {3}, {1, 2}, {1, 5}, {3, 4}}) {
    part(sample, side);
    const Drawn drawn(sample.view);
    EXPECT_EQ(drawn.ring.places, whole) << side.front();
    EXPECT_TRUE(drawn.says("no majority, " + std::to_string(side.size()) + " of 5"))
        << side.front();
    EXPECT_TRUE(drawn.says("majority, " + std::to_string(5 - side.size()) + " of 5"));
    EXPECT_EQ(drawn.flaws, "");
  }
}

TEST(Ring, NodesGlideToTheirSideUnlessMotionIsReduced) {
  for (const bool reduced : {false, true}) {
    Sample sample;
    presenting::Motion motion{.reduced = reduced};
    const auto whole = Drawn(sample.view, {.box = kStage, .motion = &motion}).ring.places;
    EXPECT_FALSE(motion.moving());
    part(sample, {1, 3});
    const auto parted = Drawn(sample.view).ring.places;
    EXPECT_NE(parted, whole);
    EXPECT_EQ(Drawn(sample.view, {.box = kStage, .motion = &motion}).ring.places,
              reduced ? parted : whole);
    EXPECT_EQ(motion.moving(), !reduced);
    motion.now += 1;
    EXPECT_EQ(Drawn(sample.view, {.box = kStage, .motion = &motion}).ring.places, parted);
    EXPECT_FALSE(motion.moving());
  }
}

TEST(Unreadable, FindsEachKindOfFlaw) {
  const RoughMeasure measure;
  const Color ink{1, 1, 1, 255};
  const auto flaw = [&](const std::function<void(DisplayList&)>& before,
                        const std::function<void(DisplayList&)>& after) {
    DisplayList list(measure);
    before(list);
    list.text(20, 30, "word", {.color = ink});
    after(list);
    return unreadable(list, {0, 0, 100, 100});
  };
  const auto nothing = [](DisplayList&) {};
  const auto line = [&](DisplayList& list) { list.line({0, 0}, {60, 50}, {.stroke = ink}); };
  const auto plate = [&](DisplayList& list) { list.rect({10, 10, 60, 30}, 0, {.fill = ink}); };
  const auto line_and_plate = [&](DisplayList& list) { line(list), plate(list); };
  EXPECT_EQ(flaw(line_and_plate, nothing), "");
  EXPECT_THAT(flaw(line, nothing), testing::HasSubstr("crossed"));
  EXPECT_THAT(flaw(plate, line), testing::HasSubstr("crossed"));
  EXPECT_THAT(flaw(nothing, plate), testing::HasSubstr("covered"));
  EXPECT_THAT(flaw([&](DisplayList& list) { list.circle(20, 25, 6, {.fill = ink}); }, nothing),
              testing::HasSubstr("overlaps a sign"));
  EXPECT_THAT(flaw(nothing, [&](DisplayList& list) { list.text(30, 34, "x", {.color = ink}); }),
              testing::HasSubstr("overlaps “x”"));
  EXPECT_THAT(flaw(
                  [](DisplayList& list) {
                    list.push_clip({0, 0, 30, 100});
                  },
                  nothing),
              testing::HasSubstr("clipped"));
}

TEST(Ring, EverySizeOfClusterAndStageFits) {
  for (std::size_t nodes = 1; nodes <= 5; ++nodes) {
    Sample sample;
    sample.view.nodes.resize(nodes);
    for (const Box stage :
         {Box{0, 0, 684, 376}, kStage, Box{0, 0, 300, 200}, Box{0, 0, 3600, 1700}}) {
      presenting::RingLook input;
      input.box = stage;
      const Drawn drawn(sample.view, input);
      for (const auto& [node, place] : drawn.ring.places) EXPECT_TRUE(stage.contains(place));
    }
  }
}

TEST(Ring, NoTextLiesOverAnotherHoweverManyNodesThereAre) {
  for (std::uint64_t nodes = 2; nodes <= 9; ++nodes) {
    Sample sample;
    sample.view.messages.clear();
    sample.view.nodes.resize(std::min<std::uint64_t>(nodes, 5));
    for (std::uint64_t id = 6; id <= nodes; ++id) {
      sim::NodeView node = sample.view.nodes[2];
      node.id = {id};
      sample.view.nodes.push_back(node);
    }
    for (const Box stage : {Box{0, 0, 684, 376}, kStage, Box{0, 0, 460, 430}, Box{0, 0, 620, 330},
                            Box{0, 0, 900, 330}}) {
      EXPECT_EQ(Drawn(sample.view, {.box = stage}).flaws, "") << nodes << " nodes, " << stage.w;
    }
  }
}

TEST(Ring, WhatIsHeldIsSeenBetweenNodesAndOnTheWayToAClient) {
  for (const bool inbox : {false, true}) {
    Sample sample;
    sim::MessageView held = sample.view.messages.front();
    held.due.reset();
    sim::MessageView answer = held;
    answer.id = 9;
    answer.type = "reply";
    answer.message = nullptr;
    answer.from = {{1}, 0};
    answer.to = {{}, 1};
    sample.view.messages = {held, answer};
    presenting::RingLook input;
    input.box = kStage;
    input.inbox = inbox;
    const Drawn drawn(sample.view, input);
    EXPECT_TRUE(drawn.place_of(message_target(held.id))) << inbox;
    EXPECT_TRUE(drawn.place_of(message_target(answer.id))) << inbox;
  }
}

TEST(Ring, QueuesThatWaitAtOneNodeStandApart) {
  Sample sample;
  const sim::MessageView like = sample.view.messages.front();
  sample.view.messages.clear();
  sample.view.nodes.resize(3);
  for (std::uint64_t id = 1; id <= 6; ++id) {
    sim::MessageView held = like;
    held.id = id;
    held.from = {{id <= 4 ? 2u : 3u}, 0};
    held.to = {{1}, 0};
    held.due.reset();
    sample.view.messages.push_back(held);
  }
  presenting::RingLook input;
  input.box = {0, 0, 518, 390};
  const Drawn drawn(sample.view, input);
  for (std::uint64_t a = 1; a <= 4; ++a) {
    for (std::uint64_t b = 5; b <= 6; ++b) {
      const auto p = drawn.place_of(message_target(a)), q = drawn.place_of(message_target(b));
      ASSERT_TRUE(p && q);
      EXPECT_GT(std::max(std::abs(p->x - q->x), std::abs(p->y - q->y)), 14) << a << " and " << b;
    }
  }
}

TEST(Inbox, MessagesWaitBesideTheirReceiverTheNextDueOnTop) {
  Sample sample;
  sim::MessageView later = sample.view.messages.front();
  later.id = 8;
  later.due = sim::Instant{344000};
  sim::MessageView held = later;
  held.id = 5;
  held.due.reset();
  sample.view.messages = {held, sample.view.messages.front(), later};
  const auto order = analysis::in_order_of_arrival(sample.view);
  ASSERT_EQ(order.size(), 3u);
  EXPECT_EQ(order[0]->id, 7u);
  EXPECT_EQ(order[1]->id, 8u);
  EXPECT_EQ(order[2]->id, 5u);
  presenting::RingLook input;
  input.box = kStage;
  input.inbox = true;
  const Drawn drawn(sample.view, input);
  const auto first = drawn.place_of(message_target(7)), second = drawn.place_of(message_target(8));
  ASSERT_TRUE(first && second);
  EXPECT_LT(first->y, second->y);
  const Point node = drawn.ring.places.at({3});
  for (const auto& [other, place] : drawn.ring.places)
    EXPECT_LE(picture::distance(*second, node), picture::distance(*second, place)) << other.value;
  EXPECT_TRUE(drawn.says("n2: entries 19–20"));
}

TEST(Text, HostileTextBecomesPrintable) {
  EXPECT_EQ(characters::printable("a\x01\nb"), "a\\x01\\x0Ab");
  EXPECT_EQ(characters::printable("\xff\xc3"), "\\xFF\\xC3");
  EXPECT_EQ(characters::printable("é–§"), "é–§");
  const RoughMeasure measure;
  const std::string cut = shortened(measure, std::string(100000, 'x'), 100, {.size = 10});
  EXPECT_LE(measure.width(cut, 10, Face::kSans, 400), 100);
  EXPECT_EQ(cut.substr(cut.size() - 3), "…");
}

TEST(Ring, SaysThatNodesRunYourProgramAndWhatItHasJustPrinted) {
  Sample sample;
  sample.view.nodes[2].printed = "vote? from=1\nyes, votedFor=1";
  sample.view.nodes[2].printed_event = sample.view.position.events;
  EXPECT_FALSE(Drawn(sample.view).says("yours"));
  sample.view.config.program = own::Program::of_recording("./my-raft");
  EXPECT_TRUE(Drawn(sample.view).says("yours"));
  EXPECT_TRUE(Drawn(sample.view).says("yes, votedFor=1"));
  ++sample.view.position.events;
  EXPECT_FALSE(Drawn(sample.view).says("yes, votedFor=1"));
}

}  // namespace
}  // namespace scene
