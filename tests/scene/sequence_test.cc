// The sequence diagram of real runs: which messages it shows, and how it arranges them.
#include "app/pictures/desk_picture/sequence.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/presenting/sequence_reading.h"
#include "app/support/files/text_file.h"
#include "app/teaching/lesson/cover.h"
#include "tests/claims/runs.h"
#include "tests/claims/traces.h"
#include "tests/claims/untidy.h"
#include "tests/source_tree.h"

namespace scene {
namespace {

using analysis::Transit;
using sim::FactKind;

claims::Run stored_run(const std::string& name) {
  const std::string path = in_source_tree("tests/scene/runs/" + name + ".scenario");
  return claims::run_of_text(*files::read_text_file(path, 10000));
}

std::size_t important_in(const SequenceModel& model) {
  const auto& all = model.traffic().transits();
  return static_cast<std::size_t>(
      std::count_if(all.begin(), all.end(), [](const Transit& one) { return one.matters(); }));
}

std::string labels_in(const SequenceModel& model) {
  std::string labels;
  for (const SequenceStop& stop : model.stops().all()) {
    for (const words::Phrase& part : stop.label) labels += part.english() + "|";
  }
  return labels;
}

struct Drawn {
  explicit Drawn(const claims::Run& run) : session(*session::Session::replay(run.recording)) {}
  explicit Drawn(const std::string& scenario) : Drawn(claims::run_of_text(scenario)) {}

  SequenceDiagram& diagram() { return reading.read(session, covers); }
  // Returns false if it has drawn the beginning.
  bool draw(int pages_back = 0) {
    SequenceInput input{session.view(), session.facts(), box, all};
    input.lit = lit.empty() ? nullptr : &lit;
    SequenceFrame frame = diagram().lay_out(input, measure);
    frame.left -= pages_back * frame.span() * 0.9;
    if (whole) diagram().show_since({}, frame);
    list.clear();
    hits.clear();
    diagram().draw(input, frame, {list, dark_theme()}, hits);
    return frame.left > diagram().begin();
  }
  std::set<std::uint64_t> messages() const {
    std::set<std::uint64_t> ids;
    for (const HitRegion& region : hits) ids.insert(region.target.message);
    ids.erase(0);
    return ids;
  }

  session::Session session;
  presenting::SequenceReading reading;
  lesson::Covers covers;
  Box box{0, 0, 1440, 520};
  bool all = false, whole = false;
  std::vector<std::uint64_t> lit;
  RoughMeasure measure;
  DisplayList list{measure};
  std::vector<HitRegion> hits;
};

void expect_readable(Drawn& drawn) {
  const SequencePlan& plan = drawn.diagram().plan();
  std::vector<Box> texts, signs;
  for (const Shape& shape : drawn.list.shapes()) {
    if (shape.kind != ShapeKind::kText || shape.box.x < plan.frame.plot.x) continue;
    const Box box{shape.box.x, shape.box.y - 0.8F * shape.box.h, shape.box.w, shape.box.h};
    if (shape.count == 0) continue;
    EXPECT_FALSE(overlaps_any(box, texts)) << drawn.list.text_of(shape);
    texts.push_back(box);
  }
  const SequencePlan::Sign* before = nullptr;
  for (const SequencePlan::Sign& sign : plan.signs) {
    EXPECT_FALSE(overlaps_any(sign.box, signs)) << "at " << sign.stop->at.millis;
    signs.push_back(sign.box);
    if (before != nullptr) {
      EXPECT_LE(before->stop->at, sign.stop->at);
      EXPECT_GE(sign.stop->x - before->stop->x, 14);
      // A mark may step aside for an arrow.
      EXPECT_GE(sign.centre().x - before->centre().x, 9.9F * plan.frame.size());
    }
    before = &sign;
  }
  for (const SequencePlan::Arrow& arrow : plan.arrows) EXPECT_LT(arrow.from.x, arrow.to.x);
}

// The counts come from a second implementation of the rule, which read the runs' traces.
TEST(Sequence, ShowsTheMessagesThatMatter) {
  for (const auto& [name, sent, shown] : {std::tuple{"writes", 190U, 44U},
                                          {"election", 306U, 40U},
                                          {"messy-1", 848U, 118U},
                                          {"messy-2", 1007U, 103U},
                                          {"messy-3", 972U, 131U}}) {
    Drawn drawn(stored_run(name));
    EXPECT_EQ(drawn.diagram().model().traffic().transits().size(), sent) << name;
    // That implementation showed only the last answer of a read's majority.
    const analysis::Traffic& traffic = drawn.diagram().model().traffic();
    std::size_t of_reads = 0;
    for (const Transit& one : traffic.transits()) {
      if (one.type != "heartbeat-reply" || one.importance != analysis::Importance::kCounts)
        continue;
      const Transit* request = traffic.find(one.request);
      of_reads +=
          request != nullptr && request->importance == analysis::Importance::kAsked ? 2U : 1U;
    }
    EXPECT_LE(of_reads, 4U) << "no run confirms more than two reads";
    EXPECT_EQ(important_in(drawn.diagram().model()), shown + of_reads) << name;
  }
}

TEST(Sequence, ThreeWritesAreNoTangle) {
  Drawn drawn(stored_run("writes"));
  drawn.box.w = 1920;
  drawn.draw();
  expect_readable(drawn);
  EXPECT_EQ(drawn.messages().size(), 44U);
  std::multiset<std::string_view> texts;
  for (const Shape& shape : drawn.list.shapes()) {
    if (shape.kind == ShapeKind::kText) texts.insert(drawn.list.text_of(shape));
  }
  EXPECT_EQ(texts.count("commits"), 5U);
  EXPECT_EQ(texts.count("ok"), 3U);
  for (const char* text : {"write x=1", "write x=2", "write x=3", "refuses", "44 of 190 messages"})
    EXPECT_EQ(texts.count(text), 1U) << text;
}

TEST(Sequence, UntidyRunsAreReadableAtEverySize) {
  for (const std::uint64_t seed : claims::seeds_to_play(12)) {
    const words::LanguageScope language(seed % 3 == 0 ? words::Language::kChinese
                                                      : words::Language::kEnglish);
    Drawn drawn(claims::untidy_run(seed));
    for (const Box box :
         {Box{0, 0, 1440, 520}, Box{500, 80, 700, 380}, Box{0, 0, 900, 290}, Box{0, 0, 900, 230}}) {
      SCOPED_TRACE("seed " + std::to_string(seed) + ", height " + std::to_string(box.h));
      drawn.box = box;
      bool has_more = true;
      for (int page = 0; has_more && page < 8; ++page) {
        has_more = drawn.draw(page);
        expect_readable(drawn);
      }
    }
  }
}

TEST(Sequence, AllShowsEveryMessage) {
  Drawn drawn(stored_run("messy-1"));
  drawn.all = true;
  std::set<std::uint64_t> seen;
  for (int page = 0; drawn.draw(page); ++page) seen.merge(drawn.messages());
  seen.merge(drawn.messages());
  EXPECT_EQ(seen.size(), 848U);
  drawn.whole = true;
  drawn.draw();
  EXPECT_EQ(drawn.messages().size(), 848U);
}

TEST(Sequence, APlayedRunLooksAsOneReadAtOnce) {
  const claims::Run run = stored_run("messy-3");
  Drawn at_once(run), played(run);
  played.draw();
  ASSERT_TRUE(played.session.seek(session::AtEvent{0}));
  while (played.session.position().events < at_once.session.position().events) {
    played.diagram().lay_out({played.session.view(), played.session.facts(), played.box},
                             played.measure);
    played.session.step_event();
  }
  played.session.run_until(at_once.session.position().at);
  for (int page = 0; at_once.draw(page); ++page) {
    played.draw(page);
    EXPECT_TRUE(played.list.looks_as(at_once.list)) << page;
  }
}

TEST(Sequence, ALongRunDrawsAndKeepsOnlyAPart) {
  Drawn drawn("until leader any\nclients 1 think=1..2\ntick 40\n");
  drawn.draw();
  const std::size_t shapes = drawn.list.shapes().size();
  while (drawn.session.facts().front().id < 5000) {
    drawn.session.tick(sim::ticks(40));
    drawn.draw();
    EXPECT_LT(drawn.list.shapes().size(), shapes * 3 / 2);
  }
  const SequenceModel& model = drawn.diagram().model();
  EXPECT_GE(model.traffic().transits().front().send, 5000U);
  EXPECT_GE(model.stops().all()[1].key, key_of_fact(5000));
}

TEST(Sequence, ShowsMessagesInFlightAndCountsThoseLost) {
  Drawn drawn("partition {n4 n5}\ncampaign n1\ntick 0.2\n");
  drawn.draw();
  EXPECT_EQ(drawn.messages().size(), 2U);
  const auto& stops = drawn.diagram().model().stops().all();
  EXPECT_EQ(stops[1].look, StopLook::kFault);
  EXPECT_EQ(stops[2].lines, (std::vector<std::string>{"asks for votes", "in term 1", "2 lost"}));
  // A cross on a line would read as a crash.
  drawn.all = true;
  drawn.draw();
  EXPECT_EQ(drawn.messages().size(), 4U);
  const SequenceFrame& frame = drawn.diagram().plan().frame;
  for (const HitRegion& region : drawn.hits) {
    if (region.target.message < 3) continue;
    EXPECT_NEAR(std::fmod((region.b.y - frame.first_node) / frame.node_gap, 1.0F), 0.5F, 0.01F);
  }
}

TEST(Sequence, ALowStageKeepsTwoClientsAndTheirRetries) {
  Drawn drawn(
      "campaign n2\ntick 4\nput x 1\ntick 5\npartition {n2} {n1 n3} {n4 n5}\nput x 2\nget x\ntick "
      "23\n");
  drawn.box = {0, 0, 4000, 322};
  drawn.draw();
  expect_readable(drawn);
  EXPECT_EQ(drawn.diagram().plan().frame.client_rows, 2U);
  std::size_t retries = 0, losses = 0;
  for (const sim::Fact& fact : drawn.session.facts()) {
    if (std::holds_alternative<sim::TriesAgain>(fact.detail))
      retries += drawn.messages().count(fact.message);
  }
  EXPECT_EQ(retries, 2U);
  for (const Shape& shape : drawn.list.shapes()) {
    if (shape.kind != ShapeKind::kText || !drawn.list.text_of(shape).ends_with(" lost")) continue;
    EXPECT_EQ(drawn.list.text_of(shape).size(), 6U) << "only the count is red";
    ++losses;
  }
  EXPECT_GT(losses, 1U);
}

TEST(Sequence, AReadShowsItsWholeMajority) {
  Drawn drawn("campaign n1\ntick 6\nget x\ntick 5\n");
  std::set<NodeId> followers;
  for (const Transit& one : drawn.diagram().model().traffic().transits()) {
    if (one.matters() && one.type == "heartbeat-reply") followers.insert(one.from.node);
  }
  EXPECT_EQ(followers.size(), 2U);
}

TEST(Sequence, WhatIsNotAmongTheCausesIsDimmed) {
  Drawn drawn(stored_run("writes"));
  const auto strong = [&] {
    drawn.draw();
    return std::count_if(drawn.list.shapes().begin(), drawn.list.shapes().end(),
                         [](const Shape& shape) { return shape.paint.stroke.a == 255; });
  };
  const auto before = strong();
  drawn.lit = {1};
  EXPECT_LT(strong(), before / 2);
}

TEST(Sequence, ALessonsCoversHideLabels) {
  using lesson::Coverable;
  Drawn drawn(stored_run("messy-1"));
  for (const auto& [what, label] : {std::pair{Coverable::kVote, "votes no"},
                                    {Coverable::kVote, "votes yes"},
                                    {Coverable::kCommit, "commits"},
                                    {Coverable::kMajority, "wins"},
                                    {Coverable::kTerm, "term 2"},
                                    {Coverable::kLog, "appends"},
                                    {Coverable::kClients, "|ok|"}}) {
    drawn.covers = {};
    EXPECT_NE(labels_in(drawn.diagram().model()).find(label), std::string::npos) << label;
    drawn.covers.add({what, {}});
    EXPECT_EQ(labels_in(drawn.diagram().model()).find(label), std::string::npos) << label;
  }
}

TEST(Sequence, ATraceShowsWhatItsRunShows) {
  const claims::Record record(stored_run("election").recording);
  for (const claims::Detail detail : claims::kDetails) {
    auto trace = explain::TraceRun::read(claims::trace_of(record, detail).text, "run.jsonl");
    ASSERT_TRUE(trace);
    presenting::SequenceReading reading;
    const SequenceModel& model = reading.read(*trace).model();
    EXPECT_EQ(important_in(model), detail <= claims::Detail::kLikeLabs ? 40U : 0U);
    const std::string labels = labels_in(model);
    EXPECT_NE(labels.find("the leader crashes"), std::string::npos) << labels;
    EXPECT_NE(labels.find("wins term 2"), std::string::npos) << labels;
    trace->seek(trace->lines() / 4);
    EXPECT_EQ(labels_in(reading.read(*trace).model()).find("wins term 2"), std::string::npos);
    trace->seek(trace->lines());
    EXPECT_EQ(labels_in(reading.read(*trace).model()), labels);
  }
}

TEST(Lifelines, ANodeThatHasNotRunTakesItsStateFromTheView) {
  sim::ClusterView view;
  view.nodes.emplace_back().id = {4};
  view.nodes[0].state = sim::NodeState::kDown;
  const sim::Endpoint row{{4}, 0};
  Lifelines lines;
  lines.set_span(0, view);
  EXPECT_EQ(lines.of(row).back().state, sim::NodeState::kDown);
  sim::Fact fact;
  for (const FactKind kind : {FactKind::kCommand, FactKind::kRestart}) {
    fact.kind = kind;
    lines.see(fact, row, key_of_fact(++fact.id));
  }
  view.nodes[0].state = sim::NodeState::kUp;
  lines.set_span(0, view);
  EXPECT_EQ(lines.of(row).front().state, sim::NodeState::kDown);
  EXPECT_EQ(lines.of(row).back().state, sim::NodeState::kUp);
}

}  // namespace
}  // namespace scene
