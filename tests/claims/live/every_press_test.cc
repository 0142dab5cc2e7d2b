// Leaves the script at every press of the four playlists: by a crash and a restart, by a partition,
// and by a write.
#include <gtest/gtest.h>

#include <algorithm>
#include <optional>
#include <regex>
#include <set>

#include "app/explaining/explain/situation.h"
#include "app/teaching/lesson/contents.h"
#include "app/teaching/lesson/node_names.h"
#include "tests/claims/for_class/class_claims.h"
#include "tests/claims/headlines/situation_claims.h"
#include "tests/claims/live/lecturer.h"
#include "tests/seeds.h"

namespace claims {
namespace {

using Consequence = std::function<bool(const Fact&)>;

// A playlist, and the button that lets time pass.
using Way = std::pair<std::string, std::string>;
std::vector<Way> all_ways() {
  std::vector<Way> ways;
  for (const std::string name : lesson::kPlaylists) {
    if (name == "lecture" || is_thorough()) ways.emplace_back(name, "next");
    ways.emplace_back(name, "play");
  }
  return ways;
}

class EveryPress : public testing::TestWithParam<Way>,
                   protected Lecturer,
                   private session::Listener {
 protected:
  EveryPress() {
    add_class_claims(pictures_);
    add_situation_claims(headlines_);
  }

  // Presses the button, and lets time pass. Within five seconds of skipping, the consequence has to
  // show, or the wall has to name what is in its way.
  void expect(const std::string& button, const Consequence& consequence) {
    const std::string before = words();
    if (!press(button)) {
      const bool has_nothing_to_cut =
          sight.content.islands.size() > 1 || run().view().nodes.size() == 1;
      EXPECT_TRUE(button == "partition" && has_nothing_to_cut) << transcript;
      return;
    }
    EXPECT_NE(words(), before) << transcript;
    // Two presses of one moment have the same future.
    if (!tried_.insert(run().cluster().digest()).second) return;
    keep_moment();
    awaited_ = consequence;
    come_.reset();
    run().set_listener(this);
    const auto names_obstacle = [&] {
      static const std::regex kObstacle(
          "Nothing can commit: |o node reaches a majority|have to wait: |are down\\. .*bring");
      static const std::regex kOfWrite(
          "cannot commit|waits: .*(is slow|is stalled|is cut|is down)");
      return std::regex_search(words(), kObstacle) ||
             (button == "write" && std::regex_search(words(), kOfWrite));
    };
    const bool is_shown = wait(GetParam().second == "play" ? kUnskipped + 5 : 5, [&] {
      if ((come_ && wall_shows(*come_)) || names_obstacle()) return true;
      if (!playing && !controls.moving()) press(GetParam().second);
      return false;
    });
    // After a violation, a second leader may go on, so that no other is ever elected.
    const auto crowns = [](const Fact& fact) {
      return fact.kind == FactKind::kRole && fact.role == raft::Role::kLeader;
    };
    const bool needs_none =
        !is_shown && button != "write" && !run().violations().empty() &&
        words().find(" lead") != std::string::npos && run().view().leader != raft::kNoNode &&
        !Trial(run().cluster()).play_until(crowns, sim::ticks(2 * node(1).options.election_tick));
    EXPECT_TRUE(is_shown || needs_none) << transcript;
    run().set_listener(nullptr);
    playing = false;
    keep_moment();
  }

  void return_to(const presenting::Sight& left) {
    check_claims();
    if (lecture->improvises()) turn();
    EXPECT_TRUE(sight == left);
  }

 private:
  struct Kept {
    sim::Cluster cluster;
    picture::Content content;
    std::string words;
    bool tells_event;
  };
  bool wall_shows(const Fact& fact) const {
    const picture::Content& wall = sight.content;
    if (fact.kind == FactKind::kRequest)
      return !wall.clients.empty() && wall.clients.back().request == fact.message &&
             wall.clients.back().hearing != picture::Hearing::kWaits;
    const picture::Node& shown = *wall.node(fact.node);
    if (fact.kind == FactKind::kRole) return shown.steps_forward() && shown.term == fact.term;
    return shown.follows == fact.from.node;
  }

  void keep_moment() {
    const std::vector<std::string> events = lecture->since_leaving();
    kept_.push_back({run().cluster().clone(), sight.content, words(),
                     !events.empty() && events.back() == sight.words.headline});
    if (lecture->names().empty()) return;
    // The claims read the names n1, n2 and so on.
    kept_.back().content =
        presenting::LiveSight().show(lecture->stage(), {.session = &run()}).content;
  }

  void check_claims() {
    if (kept_.empty()) return;
    const Record record(run().recording());
    for (const Kept& kept : std::exchange(kept_, {})) {
      const sim::ClusterView view = kept.cluster.view();
      const Event now = view.position.events;
      EXPECT_EQ(false_claims(pictures_, kept.content, {&record, now}), "") << transcript;
      // Each sentence on the wall that states a situation must be true now.
      bool is_known = kept.tells_event;
      // tests/claims/headlines checks the surprises.
      is_known = is_known || kept.words.find("that overtook entry") != std::string::npos ||
                 kept.words.contains("an append that follows entry") ||
                 kept.words.find(", which repeats entry") != std::string::npos;
      std::set<std::string> checked;
      for (int topic = 0; topic <= static_cast<int>(explain::HeadlineTopic::kCalm); ++topic) {
        for (const std::uint64_t preferred : {kept.cluster.request_count(), std::uint64_t{0}}) {
          explain::Headline said =
              explain::headline_about(view, static_cast<explain::HeadlineTopic>(topic), preferred);
          const auto* request =
              kept.cluster.request(said.request > 0 ? said.request : view.requests.size());
          said.next.push_back(said.first);
          for (const words::Phrase& one : said.next) {
            const std::string text =
                lesson::with_names(one.capitalised().text(), lecture->names()) + ".";
            if (one.empty() || kept.words.find(text) == std::string::npos ||
                !checked.insert(text).second)
              continue;
            is_known = is_known || kept.words.starts_with(text);
            headlines_.check(one, {record, kept.cluster, view, request, now});
          }
        }
      }
      EXPECT_TRUE(is_known) << kept.words;
      EXPECT_EQ(headlines_.take_false_claims(), std::vector<std::string>{}) << transcript;
    }
  }

  void on_fact(const Fact& fact) override {
    if (awaited_(fact)) come_ = fact;
  }
  void on_begin(const scenario::Statement&, const sim::Position&) override {}
  void on_done(const scenario::Statement&, const sim::Position&, bool) override {}

  Consequence awaited_;
  std::optional<Fact> come_;  // the latest fact that fits it
  std::set<sim::Digest> tried_;
  std::vector<Kept> kept_;
  Book<ClassMoment> pictures_;
  Book<HeadlineScene> headlines_;
};

TEST_P(EveryPress, ShowsTheConsequenceOfAnActionAndReturnsExactly) {
  const Consequence election = [](const Fact& fact) {
    return fact.kind == FactKind::kRole && fact.role != raft::Role::kFollower;
  };
  open_playlist(GetParam().first);
  do {
    SCOPED_TRACE(words());
    const presenting::Sight left = sight;
    // Without a leader, the first node that runs is crashed.
    NodeId victim = run().view().leader;
    for (const sim::NodeView& one : run().view().nodes) {
      if (victim == raft::kNoNode && one.state == sim::NodeState::kUp) victim = one.id;
    }
    // In lesson 0, the only node is down at one press.
    if (victim == raft::kNoNode) continue;
    click(victim);
    expect("crash", election);
    click(victim);
    expect("crash", [&](const Fact& fact) {
      return election(fact) ||
             (fact.kind == FactKind::kReceive && fact.node == victim &&
              (fact.message_type == "heartbeat" || fact.message_type == "append"));
    });
    return_to(left);
    press("all-nodes");
    expect("partition", election);
    return_to(left);
    press("all-nodes");
    const std::uint64_t request = run().view().requests.size() + 1;
    // Without a leader, or if it is just being deposed, an election has to come first.
    const NodeId leader = run().view().leader;
    expect("write", [&](const Fact& fact) {
      return (fact.kind == FactKind::kRequest && fact.message == request) ||
             ((leader == raft::kNoNode || fact.node == leader) && election(fact));
    });
    return_to(left);
  } while (turn());
  EXPECT_EQ(lecture->place().scene + 1, lecture->playlist().scenes.size());
}

INSTANTIATE_TEST_SUITE_P(OfThePlaylists, EveryPress, testing::ValuesIn(all_ways()));

}  // namespace
}  // namespace claims
