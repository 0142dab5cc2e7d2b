// Plays random runs with faults frame by frame, as a lecturer does. The headline of each frame is
// compared with that frame's picture, and the stops with the refusals among the facts.
#include <gmock/gmock.h>

#include <algorithm>
#include <map>
#include <regex>
#include <utility>

#include "app/explaining/explain/surprises.h"
#include "app/presenting/nearby_commands.h"
#include "app/simulation/session/run_scenario.h"
#include "tests/claims/live/lecturer.h"
#include "tests/claims/record.h"
#include "tests/claims/runs.h"
#include "tests/class_picture/flaws.h"

namespace claims {
namespace {

using picture::Content;
using picture::MessageKind;
using picture::Role;
using testing::ElementsAre;
using testing::HasSubstr;

std::vector<raft::NodeId> nodes_named_in(const std::string& text) {
  static const std::regex kNode(R"(n([0-9]))");
  std::vector<raft::NodeId> nodes;
  for (std::sregex_iterator one(text.begin(), text.end(), kNode), end; one != end; ++one)
    nodes.push_back({std::stoull((*one)[1])});
  return nodes;
}

const std::regex& digits_pattern() {
  static const std::regex kDigits("[0-9]+");
  return kDigits;
}

// One frame, and what its headline says of one node.
struct Framed {
  const Content& content;
  const sim::ClusterView& view;
  const picture::Node& node;
  std::uint64_t number;  // the headline's last one

  bool is_up() const { return node.health == picture::Health::kUp; }
  const sim::NodeView& truth() const { return *view.node(node.id); }
  bool sends(MessageKind kind) const {
    return std::ranges::any_of(content.messages, [&](const picture::Message& one) {
      return one.from == node.id && one.to.value == number && one.kind == kind &&
             one.term >= *node.term && one.passage == picture::Passage::kOnItsWay;
    });
  }
};

struct Pattern {
  std::regex deed;
  bool (*holds)(const Framed&);
};

const std::vector<Pattern>& patterns() {
  using F = const Framed&;
  const auto of = [](const std::string& deed) {
    return std::regex("((?:n[0-9](?:, | and )?)+) (?:" + deed + ")");
  };
  static const std::vector<Pattern> kAll = {
      {of("refuses? n([0-9]) (?:its|their) votes?"),
       [](F f) { return f.is_up() && !f.sends(MessageKind::kYes); }},
      {of("grants? n([0-9]) (?:its|their) votes?"),
       [](F f) { return f.is_up() && f.truth().vote.value == f.number; }},
      {of("refuses? n([0-9])'s append"), [](F f) { return f.is_up(); }},
      {of("leads term ([0-9]+)"),
       [](F f) { return f.node.role == Role::kLeader && f.node.term->value == f.number; }},
      {of("asks? for votes in term ([0-9]+)"),
       [](F f) { return f.node.role == Role::kCandidate && f.node.term->value == f.number; }},
      {of("asks for pre-votes"), [](F f) { return f.node.role == Role::kPreCandidate; }},
      {of("steps? down|gives? up (?:its|their) elections?|can no longer win.*"),
       [](F f) { return f.is_up() && f.node.role == Role::kFollower; }},
      {of("commits entr(?:y|ies [0-9]+–) ?([0-9]+)"),
       [](F f) { return f.node.role == Role::kLeader && f.truth().commit.value == f.number; }},
      {of("appends entr(?:y|ies [0-9]+–) ?([0-9]+)"),
       [](F f) { return f.is_up() && f.truth().last.value == f.number; }},
      {of("does not commit entry ([0-9]+) yet"),
       [](F f) { return f.node.role == Role::kLeader && f.truth().commit.value < f.number; }},
      {of("goes back to entry [0-9]+ for n([0-9])"),
       [](F f) { return f.node.role == Role::kLeader; }},
      {of("turns? (?:a client|clients) away"), [](F f) { return f.is_up(); }},
      {of("refuses? a message of n([0-9])"),
       [](F f) { return f.is_up() && f.node.term->value > 1; }},
      {of("crash(?:es)?"), [](F f) { return f.node.health == picture::Health::kDown; }},
      {of("restarts?"), [](F f) { return f.is_up(); }},
      {of("leads, and .*"), [](F f) { return f.node.role == Role::kLeader; }}};
  return kAll;
}

bool is_refusal(const Fact& fact) {
  return fact.has_core && (fact.core.kind == raft::EventKind::kVoteRefused ||
                           fact.core.kind == raft::EventKind::kAppendRefused);
}

std::uint64_t last_term_of(const sim::NodeView& node) {
  return node.last < node.first ? node.snapshot_term.value : node.log->entry(node.last)->term.value;
}

class Hall : public Lecturer {
 public:
  std::map<std::string, Event> false_words;  // with the first event of each
  std::map<std::string, std::uint64_t> met;

  void check_frame() {
    const std::string& headline = sight.words.headline;
    const sim::ClusterView& view = run().view();
    const auto refute = [&](const std::string& how) {
      false_words.try_emplace("'" + headline + "' " + how, view.position.events);
    };
    if (headline != matched_) match(headline);
    for (const raft::NodeId id : subjects_) {
      if (!pattern_->holds({sight.content, view, *sight.content.node(id), number_}))
        refute("is false");
    }
    if (subjects_.empty() && !is_situation(headline)) check_age(headline, refute);
    // An answer is told only while it can be seen, or while it is decided and stored.
    const bool tells_refusal = headline.find(" refuse") != std::string::npos && !subjects_.empty();
    // The answer to an old term only carries the newer one.
    const auto is_its_reply = [&](const sim::MessageView& one) {
      return std::ranges::count(subjects_, one.from.node) > 0 &&
             (one.refusal || (headline.contains("a message of") && one.type.ends_with("-reply")));
    };
    if (tells_refusal && std::ranges::none_of(view.messages, is_its_reply) && !has_just_refused())
      refute("has outlived its message");
    for (const picture::Reason& reason : sight.content.reasons) {
      ++met[std::regex_replace(reason.words, digits_pattern(), "#")];
      for (const raft::NodeId id : reason.nodes) {
        if (!holds(reason, *view.node(id))) refute("has the false reason: " + reason.text());
      }
    }
  }

 private:
  // tests/claims/headlines checks the situations against the run.
  bool is_situation(const std::string& headline) {
    const sim::ClusterView& view = run().view();
    const auto says_it = [&](const explain::Headline& one) {
      return one.first.capitalised().text() == headline;
    };
    for (int topic = static_cast<int>(explain::HeadlineTopic::kCalm); topic >= 0; --topic) {
      if (says_it(explain::headline_about(view, static_cast<explain::HeadlineTopic>(topic))))
        return true;
    }
    const auto is_about = [&](std::uint64_t id) {
      return says_it(explain::headline_about(view, explain::HeadlineTopic::kRequest, id));
    };
    return std::ranges::any_of(view.open_requests, is_about) ||
           says_it(explain::probe_in_vain(view)) ||
           says_it(explain::recent_surprise(run().facts(), view));
  }

  // Any other headline tells a past event, such as a command, and tests/claims/for_class checks its
  // words. No node may have won, or refused a vote or an append, since it has appeared.
  template <class Refute>
  void check_age(const std::string& headline, const Refute& refute) {
    const Event now = run().position().events;
    // Under a workload, appends overtake each other all the time, and only Next stops for that.
    const bool serves_workload =
        std::ranges::any_of(run().view().open_requests, [this](std::uint64_t id) {
          return run().view().requests[id - 1].client >= sim::kFirstWorkloadClient;
        });
    if (std::exchange(past_event_, headline) != headline || sight.words.alarmed) past_since_ = now;
    const Event since = std::exchange(past_since_, now);
    // A further command may have the same words.
    const session::RecordedCommand* const action = presenting::nearby_commands(run()).last;
    if (action != nullptr && action->at.events >= since) return;
    for (auto fact = run().facts().rbegin(); fact != run().facts().rend() && fact->event > since;
         ++fact) {
      const bool wins = fact->kind == FactKind::kRole && fact->role == raft::Role::kLeader;
      const bool is_routine = fact->core.kind == raft::EventKind::kAppendRefused && serves_workload;
      if (wins || (is_refusal(*fact) && !is_routine)) refute("lingers");
    }
  }

  void match(const std::string& headline) {
    matched_ = headline;
    past_event_.clear();
    subjects_.clear();
    for (const Pattern& one : patterns()) {
      std::smatch parts;
      if (!std::regex_match(headline, parts, one.deed)) continue;
      pattern_ = &one;
      subjects_ = nodes_named_in(parts[1]);
      number_ = parts.size() > 2 ? std::stoull(parts[2]) : 0;
      ++met["headlines"];
    }
  }

  bool has_just_refused() {
    const auto writes = [this](raft::NodeId id) { return node(id.value).pending_epochs > 0; };
    for (auto fact = run().facts().rbegin(); fact->at + presenting::kJustNow >= run().position().at;
         ++fact) {
      if (is_refusal(*fact)) return true;
    }
    const auto is_lost = [this](const picture::Message& one) {
      return one.passage == picture::Passage::kLost && one.from == subjects_.back();
    };
    return std::ranges::any_of(subjects_, writes) ||
           std::ranges::any_of(sight.content.messages, is_lost);
  }

  static bool holds(const picture::Reason& reason, const sim::NodeView& node) {
    const std::string words = std::regex_replace(reason.words, digits_pattern(), "#");
    const auto says = [&words](const char* end) { return words.ends_with(end); };
    const std::uint64_t own = reason.own.number, other = reason.other.number;
    const bool is_own_end =
        own == (reason.own.name == "term" ? last_term_of(node) : node.last.value);
    std::smatch digits;
    const std::uint64_t named =
        std::regex_search(reason.words, digits, digits_pattern()) ? std::stoull(digits[0]) : 0;
    if (node.state != sim::NodeState::kUp) return false;
    if (says("last entry is newer") || says("log is longer") || says("do not check that"))
      return is_own_end && own > other;
    if (says("not behind ours") || says("not behind mine"))
      return reason.own.name.empty() || (is_own_end && own <= other);
    if (says("voted for myself")) return node.vote == node.id;
    if (says("voted for n#")) return node.vote.value == named;
    if (says("vote again")) return !node.mistakes.empty();
    if (says("follow n# already")) return node.leader.value == named;
    if (says("have no entry #")) return node.last.value < named;
    if (says("has another term"))
      return node.log->entry({named})->term.value == own && own != other;
    if (says("had another term")) return own != other;
    if (says("term is newer")) return node.term.value == own && own > other;
    if (says("term is over")) return node.term.value == other && own < other;
    if (says("it is of an older term")) return node.term.value == own && other < own;
    if (says("do not lead")) return node.role != sim::RoleName::kLeader;
    if (says("Ask the leader, n#"))
      return node.role != sim::RoleName::kLeader && named != node.id.value;
    if (says("I still lead")) return node.role == sim::RoleName::kLeader;
    if (says("A leader may still be alive")) return node.options.check_quorum;
    return says("may have been newer") && node.damage.has_value();
  }

  std::string matched_, past_event_;
  Event past_since_ = 0;
  const Pattern* pattern_ = nullptr;
  std::vector<raft::NodeId> subjects_;
  std::uint64_t number_ = 0;
};

// A few runs idle for over a thousand ticks at their end.
constexpr sim::Instant kLongestRun{150'000};
constexpr double kFrame = 0.1;

bool goes_on(Hall& hall, const sim::Position& end) {
  return hall.run().position().events < end.events && hall.run().position().at < kLongestRun;
}

TEST(DecidingMoments, EachHeadlineOfPlayIsTrueOfItsOwnFrame) {
  std::map<std::string, std::uint64_t> met;
  for (const std::uint64_t seed : seeds_to_play(200)) {
    const claims::Run run = run_of_seed(seed);
    Hall hall;
    hall.open_run(run.recording, session::AtEvent{0});
    ASSERT_TRUE(hall.press("play"));
    for (const sim::Position end = hall.run().tip(); goes_on(hall, end);) {
      hall.frame(kFrame);
      hall.check_frame();
    }
    EXPECT_THAT(hall.false_words, testing::IsEmpty()) << "seed " << seed << "\n" << run.scenario;
    met.merge(hall.met);
  }
  EXPECT_TRUE(met.size() > 8 || seeds_to_play(200).size() < 200) << testing::PrintToString(met);
}

// Returns the event in which the reply to this refusal arrives or is lost, or else none.
Event end_of_reply(const Record& record, const Fact& refusal) {
  std::uint64_t reply = 0;
  for (const Fact& fact : record.facts()) {
    if (fact.event < refusal.event) continue;
    if (reply == 0 && fact.kind == FactKind::kSend && fact.from.node == refusal.node &&
        fact.to.node == refusal.core.peer && fact.content != nullptr && fact.content->reject)
      reply = fact.message;
    if (reply != 0 && fact.message == reply && fact.kind == FactKind::kReceive) return fact.event;
  }
  return UINT64_MAX;
}

TEST(DecidingMoments, NextStopsAtEveryRefusalBeforeItArrives) {
  std::uint64_t refusals = 0;
  for (const std::uint64_t seed : seeds_to_play(200)) {
    const claims::Run run = run_of_seed(seed);
    SCOPED_TRACE("seed " + std::to_string(seed) + "\n" + run.scenario);
    Hall hall;
    hall.open_run(run.recording, session::AtEvent{0});
    std::map<Event, sim::Instant> stops;
    const sim::Position end = hall.run().tip();
    for (sim::Position from{{1}, 1}; goes_on(hall, end) && from != hall.run().position();) {
      from = hall.run().position();
      ASSERT_TRUE(hall.press("next"));
      for (int frames = 0; hall.controls.moving(); ++frames) {
        ASSERT_LE(frames * kFrame, 3);
        hall.frame(kFrame);
        hall.check_frame();
      }
      stops[hall.run().position().events] = hall.run().position().at;
    }
    EXPECT_THAT(hall.false_words, testing::IsEmpty());
    const Record record(run.recording);
    for (const Fact& fact : record.facts()) {
      if (!is_refusal(fact) || fact.event > hall.run().position().events) continue;
      ++refusals;
      const auto stop = stops.lower_bound(fact.event);
      EXPECT_LT(stop->first, end_of_reply(record, fact)) << "event " << fact.event;
      EXPECT_LE(stop->second, fact.at + sim::ticks(6)) << "event " << fact.event;
    }
  }
  EXPECT_TRUE(refusals > 100 || seeds_to_play(200).size() < 200) << refusals;
}

class DecidingMoment : public testing::Test, protected Lecturer {
 protected:
  void open(const std::string& scenario) { open_run(run_of_text(scenario).recording); }
  // Presses "What happens next" so often, and returns the headlines of its stops.
  std::vector<std::string> next_stops(int presses) {
    std::vector<std::string> headlines;
    for (; presses > 0; --presses) {
      EXPECT_TRUE(what_happens_next());
      frame(0);
      headlines.push_back(sight.words.headline);
    }
    return headlines;
  }
  std::string wall() {
    const flaws::Drawn picture =
        flaws::drawn(flaws::slide_frames().front(),
                     [this](const auto& pen, const auto& box) { return sight.draw(pen, box); });
    EXPECT_EQ(flaws::of_layout(picture), "");
    return picture.text();
  }
  std::size_t in_flight(MessageKind kind) const {
    return static_cast<std::size_t>(
        std::ranges::count_if(sight.content.messages, [kind](const auto& one) {
          return one.kind == kind && one.passage == picture::Passage::kOnItsWay;
        }));
  }
};

constexpr const char* kCandidateIsBehind =
    "network perfect\ncampaign n1\nuntil converged\ncrash n5\nput x 1\nuntil result r1 = ok\ntick "
    "2\n"
    "cut n1 n5\nrestart n5\ncampaign n5\nmend n1 n5\n";

TEST_F(DecidingMoment, NextStopsAtFourRefusedVotesWithTheirReasonAndStepBackReturns) {
  open(kCandidateIsBehind);
  EXPECT_THAT(next_stops(1), ElementsAre("n1, n2, n3 and n4 refuse n5 their votes"));
  EXPECT_EQ(in_flight(MessageKind::kNo), 4U);
  ASSERT_EQ(sight.content.reasons.size(), 1U);
  EXPECT_EQ(sight.content.reasons[0].text(), "Our log is longer: entry 2 > entry 1");
  EXPECT_EQ(sight.content.highlights.size(), 5U);
  EXPECT_THAT(wall(),
              testing::AllOf(HasSubstr("Our log is longer"), testing::Not(HasSubstr("applied"))));
  const presenting::Sight refused = sight;
  EXPECT_THAT(next_stops(1), ElementsAre("n5 can no longer win, and follows again"));
  ASSERT_TRUE(press("step-back"));
  EXPECT_EQ(sight.words, refused.words);
  EXPECT_EQ(sight.content.reasons, refused.content.reasons);
  EXPECT_EQ(in_flight(MessageKind::kNo), 4U);
}

TEST_F(DecidingMoment, PlaySlowsDownWhileTheRefusalsFly) {
  open(kCandidateIsBehind);
  ASSERT_TRUE(press("play") && reads_within(9, "refuse n5 their votes"));
  for (int frames = 0; frames < 25; ++frames) {
    frame(kFrame);
    EXPECT_EQ(sight.content.reasons.size(), 1U);
  }
  EXPECT_EQ(in_flight(MessageKind::kNo), 4U);
  EXPECT_TRUE(reads_within(2, "n5 can no longer win"));
}

TEST_F(DecidingMoment, AFollowerCatchesUpByAppendRefusalAndRetry) {
  open(
      "campaign n1\nuntil converged\ncrash n3\nput x 1\ntick 4\nput y 2\ntick 4\nput z 3\ntick 4\n"
      "restart n3\n");
  EXPECT_THAT(next_stops(2),
              ElementsAre("n1 sends n3 an append that follows entry 4", "n3 refuses n1's append"));
  EXPECT_THAT(wall(), HasSubstr("I have no entry 4"));
  while (sight.words.headline == "n3 refuses n1's append") next_stops(1);
  EXPECT_EQ(sight.words.headline, "n1 goes back to entry 2 for n3");
  EXPECT_EQ(in_flight(MessageKind::kEntries), 1U);
  EXPECT_EQ(node(3).last.value, 1U);
  ASSERT_TRUE(press("play"));
  EXPECT_FALSE(
      wait(9, [this] { return node(3).last.value == 4 && in_flight(MessageKind::kEntries) > 0; }));
  EXPECT_EQ(node(3).last.value, 4U);
}

TEST_F(DecidingMoment, TheHeartbeatThatDeposesALeaderHasItsWord) {
  open(
      "network perfect\ncampaign n1\nuntil converged\npartition {n1 n2}\ncampaign n3\n"
      "until leader n3 and commit n4 = 2\ntick 1\nheal\n");
  ASSERT_TRUE(press("play"));
  const auto flies_to_n1 = [this] {
    return std::ranges::any_of(sight.content.messages, [](const picture::Message& one) {
      return one.to.value == 1 && one.term.value == 2 && one.kind == MessageKind::kHeartbeat;
    });
  };
  ASSERT_TRUE(wait(6, flies_to_n1) && press("play"));
  EXPECT_THAT(next_stops(1), ElementsAre("n1 steps down"));
  EXPECT_EQ(sight.content.reasons.at(0).text(), "My term is over: term 1 < term 2");
}

TEST_F(DecidingMoment, InALectureNextRetracesWhatStepBackHasTakenBack) {
  open_playlist("lecture");
  ASSERT_TRUE(press("healthy") && press("write"));
  const std::vector<std::string> stops = next_stops(3);
  const std::size_t branches = run().branches();
  ASSERT_TRUE(press("step-back") && press("step-back"));
  EXPECT_EQ(sight.words.headline, stops[0]);
  EXPECT_THAT(next_stops(2), ElementsAre(stops[1], stops[2]));
  EXPECT_EQ(run().branches(), branches);
}

TEST_F(DecidingMoment, StepBackEndsOnlyWhereNextHasStopped) {
  for (const std::uint64_t seed : seeds_to_play(12)) {
    controls = {};
    open_run(run_of_seed(seed).recording, session::AtEvent{0});
    std::vector<Event> stops = {0};
    for (int presses = 0; presses < 40; ++presses) {
      next_stops(1);
      if (run().position().events > stops.back()) stops.push_back(run().position().events);
    }
    for (stops.pop_back(); !stops.empty(); stops.pop_back()) {
      ASSERT_TRUE(press("step-back"));
      ASSERT_EQ(run().position().events, stops.back()) << "seed " << seed;
    }
  }
}

constexpr const char* kCalmCluster = "network perfect\ncampaign n1\nuntil converged\ntick 2\n";

TEST_F(DecidingMoment, ACommitSaysWhatTheLeaderKnowsAndACrashWhatItLoses) {
  open(kCalmCluster);
  ASSERT_TRUE(press("write"));
  ASSERT_EQ(next_stops(2).back(), "n1 commits entry 2");
  EXPECT_THAT(wall(), testing::AllOf(HasSubstr("n1 needs only a majority"), HasSubstr("5 of 5"),
                                     testing::Not(HasSubstr("3 of 5"))));
  click({1});
  ASSERT_TRUE(press("crash"));
  EXPECT_THAT(words(), HasSubstr("commit index 2 was only in its memory, so it falls to 1."));
  ASSERT_TRUE(press("play") && reads_within(30, "only with one of its own: the no-op"));
  EXPECT_THAT(wall(), HasSubstr("A new leader commits"));
}

TEST_F(DecidingMoment, ASwitchIsToldInPlainWords) {
  const std::map<std::string, std::string> told = {
      {"slow-network", "From now on, messages take up to 4 ticks"},
      {"lost-messages", "From now on, 25 % of all messages get lost"},
      {"equal-timeouts", "Election timeouts are no longer random. Nodes that time out together"},
      {"vote-not-stored", "We break a rule of Raft on purpose. With this mistake"}};
  for (const auto& [name, wanted] : told) {
    open(kCalmCluster);
    ASSERT_TRUE(press("what-if") && press("what-if." + name));
    EXPECT_THAT(words(), testing::StartsWith(wanted));
    ASSERT_TRUE(press("what-if." + name));
    EXPECT_THAT(words(), testing::Not(HasSubstr(name)));
  }
}

TEST_F(DecidingMoment, NoLinkIsNamedIfAllAreAlike) {
  for (const auto& [link, wanted] : std::map<std::string, std::string>{
           {"*->* loss=1/100", "all links lose some messages"},
           {"*->* delay=2..3", "all links are slow"},
           {"n1->n2 delay=2..3", "the link from n1 to n2 is slow"}}) {
    open(kCalmCluster + ("link " + link + "\ntick 9\n"));
    EXPECT_EQ(sight.words.headline, "n1 leads, and " + wanted);
  }
}

TEST_F(DecidingMoment, NoEntryIsDoomedWhileARuleIsOff) {
  for (const bool errs : {false, true}) {
    open(kCalmCluster + std::string(errs ? "mistake vote-without-log-check on\n" : "") +
         "partition {n1}\nput x 1 via n1\ntick 2\ncampaign n2\ntick 5\n");
    EXPECT_EQ(sight.content.node({1})->log->stretch_at(2)->state,
              errs ? picture::EntryState::kStored : picture::EntryState::kDoomed);
  }
}

TEST_F(DecidingMoment, TheButtonsOfTimeKeepTheirPlacesInACloseUp) {
  open(kCandidateIsBehind);
  next_stops(1);
  controls.open_message(context(), run().view().messages.front().id);
  std::string names;
  for (const presenting::Button& one : controls.bar(context())) names += one.name + " ";
  EXPECT_EQ(names, "step-back play next tick all-nodes deliver drop duplicate delay what-if ");
}

TEST_F(DecidingMoment, WhatIfTellsTheDecisionThatItHasPlayedAgain) {
  open(kCandidateIsBehind);
  next_stops(1);
  ASSERT_TRUE(press("what-if") && press("what-if.vote-without-log-check"));
  EXPECT_EQ(words(),
            "n1, n2, n3 and n4 grant n5 their votes. “Our log is newer, but we do not check that”");
}

TEST_F(DecidingMoment, RivalCandidatesShareAHeadline) {
  open("network perfect\ncampaign n2\ntick 0.2\ncampaign n4\n");
  EXPECT_EQ(sight.words.headline, "n2 and n4 ask for votes in term 1");
}

TEST_F(DecidingMoment, TheSheetWaitsUntilAHiddenMistakeIsRevealed) {
  open(kCandidateIsBehind);
  presenting::Controls::Context hiding = context();
  hiding.hides_mistakes = true;
  EXPECT_FALSE(controls.press(hiding, "what-if"));
  ASSERT_TRUE(press("what-if"));
  EXPECT_TRUE(controls.sheet(hiding).rows.empty());
}

TEST_F(DecidingMoment, ASlideShowsItsWordsOnlyAfterItsRunUp) {
  // In the first lecture, a beat has played each run-up before its question comes.
  open_playlist("fault-tolerance");
  std::size_t run_ups = 0;
  while (lecture->upcoming().sight != nullptr) {
    ASSERT_TRUE(lecture->next(true));
    frame(0);
    const story::Scene* scene = lecture->press().in_outline();
    if (lecture->moving() && scene != nullptr && scene->kind == story::SceneKind::kQuestion) {
      ++run_ups;
      const std::string option = sight.words.options.at(0).text.substr(0, 8);
      EXPECT_THAT(wall(), testing::Not(HasSubstr(sight.words.headline.substr(0, 20))));
      lecture->arrive();
      frame(0);
      EXPECT_THAT(wall(), HasSubstr(option));
    }
    lecture->arrive();
  }
  EXPECT_GT(run_ups, 0U);
}

}  // namespace
}  // namespace claims
