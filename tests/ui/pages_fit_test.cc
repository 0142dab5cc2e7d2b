// Every page of the right pane fits every screen, and so do its tabs.
#include <gtest/gtest.h>

#include <algorithm>

#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/simulation/session/run_scenario.h"
#include "tests/source_tree.h"
#include "tests/ui/every_size.h"

namespace ui {
namespace {

using Start = std::function<session::Session()>;
using Prepare = std::function<void(Harness&)>;
using Kind = scene::Target::Kind;

Start running(const std::string& scenario, const std::string& core = "") {
  return [=] {
    session::RunOptions options;
    if (!core.empty()) options.core = "python3 '" + in_source_tree(core) + "'";
    session::RunOutcome outcome = session::run_scenario_text(scenario, "test", options);
    if (!outcome.session) std::abort();
    return *std::move(outcome.session);
  };
}

// n1 leads. n5 is cut off and has served a stale read. The last write is not durable yet.
constexpr const char* kBusy = R"(seed 4
timer n1 1
until leader n1 within 40
put x 1
until converged within 40
cut n5->*
cut *->n5
put x 2
put a-key-that-is-wider-than-its-column a-value-that-is-wider-than-the-rest-of-the-line
tick 25
get x via n5 read=local as c2
tick 2
set sync-latency 3
put y 3 via n1
tick 1
)";

// n2 votes twice, so n1 and n3 both lead term 1.
constexpr const char* kTwoLeaders = R"(seed 1
nodes 3
mistake vote-twice on
cut n1->n3
cut n3->n1
campaign n1
campaign n3
tick 5
)";

void show_page(Harness& h, Page page) {
  h.state().pane_open = true;
  h.state().page = page;
}

void expect_page_fits(const Start& start, Page page, const std::string& pane,
                      const Prepare& prepare = {}) {
  expect_fits_everywhere(start, [&](Harness& h) {
    show_page(h, page);
    if (prepare) prepare(h);
    return pane;
  });
}

void expect_selection_fits(const std::string& scenario, const Prepare& choose) {
  expect_fits_everywhere(running(scenario), [&](Harness& h) {
    show_page(h, Page::kNode);
    choose(h);
    return h.state().selected.kind == Kind::kNode ? "###node" : "###selected";
  });
}

Prepare choose_node(std::uint64_t node) {
  return [node](Harness& h) {
    h.state().selected.kind = Kind::kNode;
    h.state().selected.node = {node};
  };
}

void choose_append(Harness& h) {
  const auto is_append = [](const sim::MessageView& m) { return m.type == "append"; };
  const auto none = [&] {
    return std::none_of(h.view().messages.begin(), h.view().messages.end(), is_append);
  };
  for (int i = 0; i < 500 && none(); ++i) h.session().step_event();
  ASSERT_FALSE(none());
  h.state().selected.kind = Kind::kMessage;
  h.state().selected.message =
      std::find_if(h.view().messages.begin(), h.view().messages.end(), is_append)->id;
}

TEST(PageFits, Leader) { expect_selection_fits(kBusy, choose_node(1)); }
TEST(PageFits, Candidate) { expect_selection_fits("nodes 9\ncampaign n2\n", choose_node(2)); }
TEST(PageFits, Message) { expect_selection_fits("campaign n1\n", choose_append); }
TEST(PageFits, WireBytes) { expect_selection_fits("set wire on\ncampaign n1\n", choose_append); }

TEST(PageFits, Link) {
  expect_selection_fits("network adversarial\ntick 1\n", [](Harness& h) {
    h.state().selected.kind = Kind::kLink;
    h.state().selected.from = {1};
    h.state().selected.to = {2};
  });
}

TEST(PageFits, Fact) {
  expect_selection_fits(kTwoLeaders, [](Harness& h) {
    ASSERT_FALSE(h.session().violations().empty());
    h.state().selected.kind = Kind::kFact;
    h.state().selected.fact = h.session().violations().front().later.id;
  });
}

TEST(PageFits, Disk) {
  expect_page_fits(running(kBusy), Page::kNode, "###node", [](Harness& h) {
    h.state().own<WatchState>().node_page.unfolded = {"meta", "sessions", "disk"};
  });
}

TEST(PageFits, Requests) {
  for (const std::string& scenario : {std::string(kBusy), std::string("tick 1\n")})
    expect_page_fits(running(scenario), Page::kNode, "###stage",
                     [](Harness& h) { open_requests(h.state()); });
}

TEST(PageFits, Checks) { expect_page_fits(running("tick 1\n"), Page::kChecks, "###checks"); }
TEST(PageFits, Moments) { expect_page_fits(running(kBusy), Page::kMoments, "###moments"); }

TEST(PageFits, Violation) {
  expect_page_fits(running(kTwoLeaders), Page::kChecks, "###checks", [](Harness& h) {
    h.state().own<WatchState>().check_chosen = check::Property::kElectionSafety;
  });
}

TEST(PageFits, Events) {
  expect_page_fits(running("campaign n1\ntick 1\n"), Page::kMoments, "###events_list",
                   &Harness::show_details);
}

TEST(PageFits, EventFilter) {
  expect_page_fits(running("nodes 9\ntick 1\n"), Page::kMoments, "###events_head",
                   &Harness::show_details);
}

TEST(PageFits, FaultsAndMistakes) {
  expect_fits_everywhere(running("nodes 9\ncrash n2\npause n3\n"), [](Harness& h) {
    show_page(h, Page::kFaults);
    h.state().faults_open = h.state().own<WatchState>().mistakes_open = true;
    h.frame(2);
    return h.has("tab:Faults") ? "###faults_page" : "###faults";
  });
}

TEST(PageFits, OwnCore) {
  expect_page_fits(
      running("seed 1\nnodes 3\ncampaign n1\ncampaign n2\ntick 2\n", "tests/ui/generous_core.py"),
      Page::kProgram, "###program");
}

// With the mark of a violation, which needs room, too.
TEST(PageFits, Tabs) {
  expect_fits_everywhere(running(kTwoLeaders), [](Harness& h) {
    h.frame(2);
    std::vector<WidgetRegistry::Place> before;
    for (const auto& [name, tab] : h.app().gui().widgets.all()) {
      if (!name.starts_with("tab:") && name != "pane.close") continue;
      // Neighbours may share their rims, but not more.
      const auto rim = static_cast<float>(4 * h.state().scale);
      for (const WidgetRegistry::Place& other : before) {
        const float wide = std::min(tab.max.x, other.max.x) - std::max(tab.min.x, other.min.x);
        const float high = std::min(tab.max.y, other.max.y) - std::max(tab.min.y, other.min.y);
        EXPECT_LE(std::min(wide, high), rim) << name;
      }
      before.push_back(tab);
    }
    EXPECT_GE(before.size(), 4u);
    return "###pane_tabs";
  });
}

}  // namespace
}  // namespace ui
