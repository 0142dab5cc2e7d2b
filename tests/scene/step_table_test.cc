// Step's table. These tests read only its shapes, and compare them with the cluster.
#include <gmock/gmock.h>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "app/pictures/log_table/heights.h"
#include "app/pictures/scene/parts.h"
#include "app/presenting/for_desk/earlier_rows.h"
#include "app/presenting/for_desk/logs.h"
#include "app/presenting/stage.h"
#include "app/simulation/decisions/follow.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/words/tr.h"
#include "tests/claims/runs.h"
#include "tests/class_picture/flaws.h"
#include "tests/decisions/runs.h"
#include "tests/scene/unreadable.h"

namespace step_table {
namespace {

using picture::Field;
using picture::TableRow;
using scene::Shape;
using scene::ShapeKind;
using testing::HasSubstr;
using testing::Not;

// The width of the table in a window of 1280x720.
constexpr float kUsualWidth = 752;

// What a node's row has to say, taken straight from the cluster.
struct Truth {
  std::map<Field, std::string> values;
  std::vector<std::uint64_t> terms;  // of the entries from `first` on
  std::uint64_t first = 1;
  std::map<raft::NodeId, raft::Progress> progress;

  std::uint64_t term_at(std::uint64_t index) const {
    return index < first || index - first >= terms.size() ? 0 : terms[index - first];
  }
};

std::string role_of(const sim::NodeView& node) {
  const std::string role(sim::role_name(node.role));
  if (node.state == sim::NodeState::kPaused)
    return node.role == sim::RoleName::kFollower ? "paused" : "paused " + role;
  if (node.state != sim::NodeState::kUp) return std::string(sim::node_state_name(node.state));
  return node.role == sim::RoleName::kNone ? "no member" : role;
}

std::map<raft::NodeId, Truth> truth_of(const sim::ClusterView& view) {
  std::map<raft::NodeId, Truth> all;
  for (const sim::NodeView& node : view.nodes) {
    Truth& truth = all[node.id];
    const auto known = [](std::uint64_t value, bool unknown) {
      return unknown ? "–" : std::to_string(value);
    };
    const sim::Unknown& unknown = node.unknown;
    const std::string vote = node.vote.value == 0 ? "none" : "n" + std::to_string(node.vote.value);
    truth.values = {{Field::kRole, role_of(node)},
                    {Field::kTerm, known(node.term.value, unknown.term)},
                    {Field::kVote, unknown.vote ? "–" : vote},
                    {Field::kFirst, known(node.first.value, unknown.last)},
                    {Field::kApplied, known(node.applied.value, unknown.applied)},
                    {Field::kCommit, known(node.commit.value, unknown.commit)},
                    {Field::kStabled, known(std::min(node.durable, node.last).value,
                                            unknown.durable || unknown.last || node.disk_lies)},
                    {Field::kLast, known(node.last.value, unknown.last)}};
    truth.first = node.first.value;
    for (raft::Index index = node.first; index <= node.last; ++index.value)
      truth.terms.push_back(node.log->entry(index)->term.value);
    for (const sim::ProgressView& peer : node.progress) truth.progress[peer.node] = peer.progress;
  }
  return all;
}

// The table after the run's latest event, with what that event has changed.
class Shown {
 public:
  explicit Shown(session::Session& run, float width = kUsualWidth, raft::NodeId selected = {}) {
    const std::uint64_t event = run.position().events;
    EXPECT_TRUE(run.seek(session::AtEvent{event - 1}));
    const presenting::EarlierRows earlier(run.view());
    before = truth_of(run.view());
    EXPECT_TRUE(run.seek(session::AtEvent{event}));
    now = truth_of(run.view());
    names_states = !run.view().config.is_figure_2();
    presenting::Stage stage;
    stage.show(run);
    list.keep_parts(parts);
    box = {0, 0, width, picture::step_rows_heights(now.size()).roomy};
    table = presenting::draw_logs({list, scene::dark_theme()}, stage.view(), stage.marks(),
                                  {.box = box,
                                   .density = picture::Density::kStep,
                                   .legend = true,
                                   .selected = selected,
                                   .before = &earlier});
  }

  // The texts whose middle is in this box, in the order of drawing.
  std::string texts_in(const scene::Box& place, const std::string& between = "") const {
    std::string all;
    for (const Shape& shape : list.shapes()) {
      if (shape.kind == ShapeKind::kText &&
          place.contains(picture::centre_of(scene::Unreadable::box_of_text(shape))))
        all += (all.empty() ? "" : between) + std::string(list.text_of(shape));
    }
    return all;
  }
  const TableRow& row(std::uint64_t node) const { return *table.row_of({node}); }
  scene::Box place_of(const TableRow& row, Field field) const {
    const picture::FieldColumn& column = *table.column_of(field);
    return {column.x, row.y - 4, column.w, table.cell_h + 8};
  }
  std::string value(std::uint64_t node, Field field) const {
    return texts_in(place_of(row(node), field), " ");
  }
  std::string log(std::uint64_t node) const {
    return texts_in({table.logs, row(node).y, table.logs_end - table.logs, table.cell_h}, "|");
  }
  std::string marks(std::uint64_t node) const {
    return texts_in({0, row(node).marks, box.w, row(node).bottom - row(node).marks});
  }
  bool is_lit(scene::Point point) const {
    return std::any_of(list.shapes().begin(), list.shapes().end(), [&](const Shape& shape) {
      return shape.part != 0 && parts.all[shape.part - 1U].kind == scene::PartKind::kHighlight &&
             shape.box.contains(point);
    });
  }
  // Where the filled or the hollow triangle of this row points.
  std::optional<float> sign(const TableRow& row, bool filled) const {
    for (const Shape& shape : list.shapes()) {
      if (shape.kind != ShapeKind::kPath || !shape.closed || shape.count != 3) continue;
      const scene::Point tip = *list.points(shape);
      if (tip.y > row.marks && tip.y < row.bottom && shape.paint.fill.visible() == filled)
        return tip.x;
    }
    return std::nullopt;
  }
  // The right end of the row's commit post or applied line.
  std::optional<float> end_of_mark(const TableRow& row, bool post) const {
    for (const Shape& shape : list.shapes()) {
      const scene::Box& mark = shape.box;
      scene::Color fill = shape.paint.fill;
      if (fill.a > 128) fill.a = 255;  // the row of a node that is down is faded
      if (shape.kind == ShapeKind::kRect && fill == scene::dark_theme().ink &&
          std::min(mark.w, mark.h) < 3 && (mark.y < row.y + 2) == post && mark.bottom() > row.y &&
          mark.y < row.marks)
        return mark.right();
    }
    return std::nullopt;
  }

  std::map<raft::NodeId, Truth> before, now;
  bool names_states = true;  // figure 2 has no probe and no replicate
  scene::Box box;
  scene::Parts parts;
  scene::DisplayList list{flaws::real_fonts()};
  picture::Table table;
};

// A text that has no room keeps its start or its last digits.
bool stands_for(const std::string& text, const std::string& whole) {
  constexpr std::size_t kDots = std::string_view("…").size();
  if (text.ends_with("…")) return whole.starts_with(text.substr(0, text.size() - kDots));
  return text.starts_with("…") ? whole.ends_with(text.substr(kDots)) : text == whole;
}

// Returns the number of values that are lit.
int check_values(const Shown& shown, const TableRow& row) {
  int lit = 0;
  for (const auto& [field, now] : shown.now.at(row.node).values) {
    const auto earlier = shown.before.find(row.node);
    const std::string was = earlier == shown.before.end() ? now : earlier->second.values.at(field);
    const bool changed = was != now && was != "–" && now != "–";
    const scene::Box place = shown.place_of(row, field);
    const std::string text = shown.texts_in(place, "|");
    const std::size_t first_bar = text.find('|'), last_bar = text.rfind('|');
    EXPECT_EQ(first_bar != std::string::npos, changed) << text << " for " << was << ", " << now;
    EXPECT_TRUE(stands_for(text.substr(last_bar + 1), now)) << text << " for " << now;
    EXPECT_TRUE(!changed || stands_for(text.substr(0, first_bar), was)) << text << " for " << was;
    EXPECT_EQ(shown.is_lit(picture::centre_of(place)), changed) << text;
    lit += changed ? 1 : 0;
  }
  return lit;
}

void check_cells(const Shown& shown, const TableRow& row) {
  const Truth& now = shown.now.at(row.node);
  const auto earlier = shown.before.find(row.node);
  const auto& parts = shown.parts.all;
  std::uint64_t next = now.first;
  for (const scene::Part& part : parts) {
    if (part.kind != scene::PartKind::kEntries || part.parent == 0 ||
        parts[part.parent - 1U].subject.node != row.node.value)
      continue;
    const std::uint64_t first = part.subject.first, last = part.subject.last;
    EXPECT_EQ(std::exchange(next, last + 1), first);
    const scene::Box cell = shown.table.cells_of(row, first, last);
    const picture::TableHit hit = picture::hit_table(shown.table, picture::centre_of(cell));
    if (hit.column == nullptr || hit.column->is_fold()) continue;
    const std::string text = shown.texts_in(cell, "|");
    EXPECT_EQ(text.substr(0, text.find('|')), std::to_string(now.term_at(first)));
    EXPECT_EQ(shown.texts_in({cell.x, 0, cell.w, shown.table.rows[0].y - 6})
                  .substr(0, std::to_string(first).size()),
              std::to_string(first));
    // An entry that was compacted before the step may be new or not.
    if (earlier == shown.before.end() || first < earlier->second.first) continue;
    EXPECT_EQ(shown.is_lit(picture::centre_of(cell)),
              earlier->second.term_at(first) != now.term_at(first))
        << "entry " << first;
  }
  EXPECT_EQ(next, now.first + now.terms.size());
}

// True if x is within the column of this entry, or in the gap after it.
bool is_at_entry(const Shown& shown, const TableRow& row, float x, std::uint64_t index) {
  const picture::Table& table = shown.table;
  if (index == 0) return x < table.logs;
  if (table.columns.all.empty() || index > table.columns.all.back().last)
    return x > table.columns.width() && x > table.logs;
  const picture::TableHit hit = picture::hit_table(table, {x, row.y + 1});
  return hit.column != nullptr && hit.column->has(index);
}

void check_post_and_line(const Shown& shown, const TableRow& row, const sim::NodeView& node) {
  const std::uint64_t commit = node.unknown.commit ? 0 : std::min(node.commit, node.last).value;
  const std::uint64_t applied = node.unknown.applied ? 0 : std::min(node.applied, node.last).value;
  const std::optional<float> post = shown.end_of_mark(row, true),
                             line = shown.end_of_mark(row, false);
  EXPECT_EQ(post.has_value(), commit > 0);
  EXPECT_EQ(line.has_value(), applied >= node.first.value);
  EXPECT_TRUE(!post || is_at_entry(shown, row, *post - 3, commit)) << "commit " << commit;
  EXPECT_TRUE(!line || is_at_entry(shown, row, *line - 1, applied)) << "applied " << applied;
}

std::string state_word(raft::ProgressState state) {
  if (state == raft::ProgressState::kProbe) return "probe";
  return state == raft::ProgressState::kReplicate ? "replicate" : "snapshot";
}

// Returns the number of signs that point at an entry.
int check_marks(const Shown& shown, const TableRow& row, raft::NodeId leader) {
  const std::string text = shown.marks(row.node.value);
  const auto progress_in = [&](const std::map<raft::NodeId, Truth>& all) -> const raft::Progress* {
    const auto own = all.find(leader);
    return own != all.end() && own->second.progress.contains(row.node)
               ? &own->second.progress.at(row.node)
               : nullptr;
  };
  const raft::Progress *now = progress_in(shown.now), *was = progress_in(shown.before);
  const std::optional<float> match = shown.sign(row, true), next = shown.sign(row, false);
  if (now == nullptr) {
    EXPECT_THAT(text, Not(HasSubstr("match")));
    EXPECT_FALSE(match || next);
    return 0;
  }
  if (was == nullptr) was = now;
  const auto both = [](const std::string& a, const std::string& b) {
    return a == b ? b : a + " → " + b;
  };
  const auto index = [&both](raft::Index a, raft::Index b) {
    return both(std::to_string(a.value), std::to_string(b.value));
  };
  const std::string state =
      shown.names_states ? both(state_word(was->state), state_word(now->state)) : "";
  EXPECT_TRUE(shown.names_states || !text.contains("probe")) << text;
  EXPECT_THAT(text, testing::ContainsRegex(state + "match " + index(was->match, now->match) +
                                           "next " + index(was->next, now->next) + "$"));
  EXPECT_TRUE(!match || is_at_entry(shown, row, *match, now->match.value)) << text;
  EXPECT_TRUE(!next || is_at_entry(shown, row, *next, now->next.value)) << text;
  return (match ? 1 : 0) + (next ? 1 : 0);
}

std::string too_small(const scene::DisplayList& list) {
  for (const Shape& shape : list.shapes()) {
    if (shape.kind == ShapeKind::kText && shape.style.size < 11.99F)
      return std::string(list.text_of(shape));
  }
  return "";
}

std::vector<float> places_of(const picture::Table& table) {
  std::vector<float> places{table.logs, table.logs_end, table.store};
  for (const picture::FieldColumn& column : table.fields) places.push_back(column.x);
  for (const TableRow& row : table.rows)
    places.push_back(row.y + 1000 * static_cast<float>(row.node.value));
  return places;
}

TEST(StepTable, ShowsTheClusterAtAThousandMomentsOfTheSwarm) {
  constexpr std::uint64_t kMomentsOfRun = 50;
  int lit = 0, signs = 0, moments = 0;
  for (const std::uint64_t seed : claims::seeds_to_play(20)) {
    session::Session run = decisions::swarm_of(seed).session;
    const std::uint64_t events = run.position().events;
    const float width = seed % 4 == 0 ? 600 : seed % 4 == 1 ? 1250 : kUsualWidth;
    std::map<std::size_t, std::vector<float>> places;  // by the number of nodes
    for (std::uint64_t part = 1; part <= kMomentsOfRun; ++part, ++moments) {
      // Most events change nothing, so each moment is that of a decision.
      decisions::Reader reader = run.decisions();
      const decisions::Decision* const decision = decisions::previous_decision(
          reader, events * part / kMomentsOfRun + 1, decisions::Rank::kRoutine);
      const std::uint64_t event =
          decision == nullptr ? 1 : std::max<std::uint64_t>(decision->id.event, 1);
      ASSERT_TRUE(run.seek(session::AtEvent{event}));
      SCOPED_TRACE("seed " + std::to_string(seed) + ", event " + std::to_string(event));
      const Shown shown(run, width);
      ASSERT_EQ(shown.table.rows.size(), run.view().nodes.size());
      for (const TableRow& row : shown.table.rows) {
        SCOPED_TRACE("n" + std::to_string(row.node.value));
        lit += check_values(shown, row);
        check_cells(shown, row);
        check_post_and_line(shown, row, *run.view().node(row.node));
        signs += check_marks(shown, row, run.view().leader);
      }
      EXPECT_EQ(scene::unreadable(shown.list, shown.box), "");
      EXPECT_EQ(too_small(shown.list), "");
      const std::vector<float> now = places_of(shown.table);
      EXPECT_EQ(places.try_emplace(shown.table.rows.size(), now).first->second, now);
      const words::LanguageScope chinese(words::Language::kChinese);
      EXPECT_EQ(scene::unreadable(Shown(run, width).list, shown.box), "");
      ASSERT_FALSE(HasFailure());
    }
  }
  EXPECT_GT(lit, moments / 4);
  EXPECT_GT(signs, moments);
}

session::Session run_of(const std::string& scenario) {
  session::RunOutcome outcome = session::run_scenario_text(scenario, "test", {});
  EXPECT_EQ(outcome.message, "");
  return *std::move(outcome.session);
}

TEST(StepTable, NamesANoOpACompactionAndWhatIsCompacted) {
  session::Session run = run_of(
      "nodes 3\ncampaign n1\nuntil converged\ncrash n3\nput x 1\ntick 5\ncompact n1 to 2\ntick "
      "5\n");
  const Shown shown(run, 1000);
  EXPECT_EQ(shown.log(1), "compacted|1|compact to 2");
  EXPECT_EQ(shown.log(3), "1|no-op");
  EXPECT_THAT(shown.marks(1), HasSubstr("first 3"));
}

TEST(StepTable, NextKeepsItsSignBesideAReplacedEntry) {
  session::Session run = run_of(
      "nodes 3\ncampaign n1\nuntil converged\npartition {n1}\nput x 1 via n1\ntick 2\ncampaign n2\n"
      "until leader n2\ntick 3\nheal\nuntil converged\ntick 2\n");
  const Shown shown(run);
  ASSERT_THAT(shown.marks(1), HasSubstr("x=1"));
  EXPECT_GT(shown.sign(shown.row(1), false), shown.sign(shown.row(3), false));
}

TEST(StepTable, OldCellsLoseTheirCommandsBeforeTheyFold) {
  const auto log_after = [](int writes) {
    std::string text = "nodes 3\ncampaign n1\nuntil converged\n";
    for (int i = 0; i < writes; ++i) text += "put x " + std::to_string(i) + "\ntick 3\n";
    session::Session run = run_of(text + "tick 3\n");
    return Shown(run).log(1);
  };
  EXPECT_EQ(log_after(2), "1|no-op|1|x=0|1|x=1");
  EXPECT_THAT(log_after(5), testing::MatchesRegex("(1\\|){3,}1\\|x=.*\\|x=4"));
  EXPECT_THAT(log_after(5), Not(HasSubstr("entries")));
  EXPECT_THAT(log_after(30), testing::EndsWith("|1|x=29"));
}

TEST(StepTable, WithTwoLeadersTheMarksAreThoseOfTheSelectedOrTheNewer) {
  session::Session run = run_of(
      "set election-tick 200\ncampaign n1\nuntil converged\npartition {n1 n2}\ncampaign n3\n"
      "tick 8\nput x 1 via n3\ntick 8\n");
  const auto foot = [](const Shown& shown) { return shown.texts_in(shown.table.foot); };
  const Shown newer(run), selected(run, kUsualWidth, {1}), follower(run, kUsualWidth, {2});
  EXPECT_THAT(foot(newer), HasSubstr("the leader n3 believes"));
  EXPECT_THAT(newer.marks(4), HasSubstr("match 3next 4"));
  EXPECT_THAT(foot(selected), HasSubstr("the leader n1 believes"));
  EXPECT_THAT(selected.marks(4), HasSubstr("match 1next 2"));
  EXPECT_EQ(foot(follower), foot(newer));
}

TEST(StepTable, NineNodesWithFourDigitIndexesAndLongKeysStayReadable) {
  session::Session run = run_of(
      "nodes 9\ncampaign n1\nuntil converged\nclients 20 think=1..2 ops=put\nuntil commit n1 >= "
      "1200 within 3000\n"
      "clients 0\nput a-key-that-is-far-too-long-for-any-cell and-a-long-value-too\n");
  int stacked = 0;
  for (int event = 0; event < 300; ++event) {
    ASSERT_TRUE(run.step_event());
    const Shown shown(run);
    ASSERT_EQ(scene::unreadable(shown.list, shown.box), "") << run.position().events;
    for (const TableRow& row : shown.table.rows) {
      stacked += check_values(shown, row);
      check_marks(shown, row, {1});
      EXPECT_THAT(shown.value(row.node.value, Field::kCommit), Not(HasSubstr("…")));
    }
    ASSERT_FALSE(HasFailure()) << run.position().events;
  }
  EXPECT_GT(stacked, 10);
}

}  // namespace
}  // namespace step_table
