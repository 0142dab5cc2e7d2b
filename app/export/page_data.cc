#include "app/export/page_data.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "app/explaining/explain/run_words.h"
#include "app/export/page_sprites.h"
#include "app/export/page_story.h"
#include "app/export/picture.h"
#include "app/export/walk.h"
#include "app/pictures/desk_picture/leadership.h"
#include "app/pictures/desk_picture/tape.h"
#include "app/presenting/pictures.h"
#include "app/presenting/stage.h"
#include "app/presenting/what_if.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/session/line.h"
#include "app/support/characters/json_writer.h"
#include "app/support/characters/shortened.h"
#include "app/teaching/lesson/outline/outline.h"
#include "raft/node_name.h"

namespace exporter {
namespace {

constexpr float kLogsWidth = 420;
constexpr scene::Box kTape{0, 0, 760, 64};

std::string node_word(raft::NodeId id) { return id.value == 0 ? "none" : raft::node_name(id); }

// Lists the last compacted entry and the newest ones as index:term: "compacted 3:2 | 4:2 5:2".
std::string log_words(const sim::NodeView& node) {
  constexpr std::uint64_t kMost = 16;
  std::string out;
  if (node.snapshot_index.value != 0)
    out = "compacted " + std::to_string(node.snapshot_index.value) + ":" +
          std::to_string(node.snapshot_term.value) + " |";
  const std::uint64_t first = std::max<std::uint64_t>(1, node.first.value);
  std::uint64_t from = first;
  if (node.last.value >= first + kMost) {
    from = node.last.value - kMost + 1;
    out += out.empty() ? "…" : " …";
  }
  for (std::uint64_t i = from; i <= node.last.value; ++i) {
    out += (out.empty() ? "" : " ") + std::to_string(i) + ":" +
           std::to_string(node.log->entry(raft::Index{i})->term.value);
  }
  return out.empty() ? "empty" : out;
}

std::string store_words(const sim::NodeView& node) {
  constexpr std::size_t kMost = 8;
  std::string out;
  std::size_t shown = 0;
  for (const auto& [key, value] : *node.rows) {
    if (++shown > kMost) {
      out += " … " + std::to_string(node.rows->size()) + " keys";
      break;
    }
    out += (out.empty() ? "" : "  ") + characters::shortened(key, 24) + "=" +
           characters::shortened(value.value, 32);
  }
  return out.empty() ? "empty" : out;
}

constexpr std::string_view kColumns[] = {"Status",  "Role",    "Term",  "Vote", "Leader", "Commit",
                                         "Applied", "Stabled", "First", "Last", "Log",    "Store"};

std::vector<std::string> cells_of(const sim::NodeView& node) {
  return {std::string(sim::node_state_name(node.state)),
          std::string(sim::role_name(node.role)),
          std::to_string(node.term.value),
          node_word(node.vote),
          node_word(node.leader),
          std::to_string(node.commit.value),
          std::to_string(node.applied.value),
          std::to_string(node.durable.value),
          std::to_string(node.first.value),
          std::to_string(node.last.value),
          log_words(node),
          store_words(node)};
}

// True if the event list shows the fact. It omits heartbeats, received messages and routine notes.
bool is_listed(const sim::Fact& fact) {
  switch (fact.kind) {
    case sim::FactKind::kReceive:
      return false;
    case sim::FactKind::kSend:
    case sim::FactKind::kDrop:
    case sim::FactKind::kDuplicate:
      return !analysis::is_heartbeat_type(fact.message_type);
    default:
      return !fact.has_core || !explain::is_routine_note(fact);
  }
}

// True if the fact may come with a change of the logs, the stores or the network.
bool is_news_for_rows(const sim::Fact& fact) {
  return is_listed(fact) ||
         (fact.kind == sim::FactKind::kReceive && !analysis::is_heartbeat_type(fact.message_type));
}

// Returns the numbers of the logs and the table that can change without such a fact.
std::vector<std::uint64_t> quiet_numbers_of(const presenting::Stage& stage) {
  const sim::ClusterView& view = stage.view();
  std::vector<std::uint64_t> numbers = {stage.marks().overdue.value, stage.marks().gone.size(),
                                        stage.marks().repeats.size(), view.open_requests.size()};
  for (const sim::NodeView& node : view.nodes) {
    numbers.insert(numbers.end(),
                   {node.leader.value, node.commit.value, node.applied.value, node.durable.value,
                    node.staged_chunks, scene::leads_in_vain(view, node) ? 1U : 0U});
  }
  return numbers;
}

class PageData {
 public:
  PageData(const Options& options, const Range& range, const scene::TextMeasure& measure)
      : options_(options),
        range_(range),
        book_(measure, page_themes(options.theme)),
        ring_(book_, "ring", kPageRing.w, kPageRing.h),
        sprites_(book_) {}

  Status make(session::Session& session, const session::Progress& progress);
  std::string to_json(session::Session& session);

 private:
  void moment(session::Session& session, const std::deque<sim::Fact>& fresh);
  void take_pictures(session::Session& session, const story::Scene* scene);
  void take_table(const sim::ClusterView& view);
  void take_facts(session::Session& session, const std::deque<sim::Fact>& fresh);
  std::size_t string(std::string_view text) { return strings_.number(page_string(text)); }
  json::List marks_json(const session::Recording& recording);

  const Options& options_;
  const Range& range_;
  ShapeBook book_;
  Layer ring_;
  std::optional<Layer> logs_;
  float logs_height_ = 0;
  Sprites sprites_;
  presenting::Stage stage_;
  // Most events are heartbeats and ticks. They leave the logs and the table as they are, and those
  // take longer to make as the logs grow. So both are made only if one of these has changed.
  bool rows_outdated_ = true;
  std::vector<std::uint64_t> quiet_numbers_;
  const story::Scene* scene_ = nullptr;
  Dictionary strings_;
  std::size_t moments_ = 0;
  std::size_t violations_ = 0;
  sim::Instant before_;
  json::List times_;
  json::List event_moments_, event_what_, event_why_, event_weight_;
  json::List told_;
  std::vector<std::vector<std::string>> table_;
  json::List table_changes_;
  std::string summary_;
  json::List summaries_;
};

Status PageData::make(session::Session& session, const session::Progress& progress) {
  // The session is at the end of the range, so this includes nodes that are added during the run.
  const std::size_t rows = std::max<std::size_t>(session.view().nodes.size(), 1);
  logs_height_ = 70 + 50 * static_cast<float>(rows);
  logs_.emplace(book_, "logs", kLogsWidth, logs_height_);
  before_ = range_.from.at;
  return walk(session, range_, progress, [&](const auto& fresh) { moment(session, fresh); });
}

void PageData::moment(session::Session& session, const std::deque<sim::Fact>& fresh) {
  const sim::ClusterView& view = session.view();
  times_.add((view.position.at - before_).millis);
  before_ = view.position.at;
  // The player never stops in trimmed time, so it needs no pictures there.
  const story::Scene* scene = nullptr;
  bool trimmed = false;
  if (options_.follows_story()) {
    const std::uint64_t event = view.position.events;
    for (const story::Scene& one : options_.story->scenes) {
      if (scene == nullptr && one.at.events >= event) scene = &one;
    }
    for (const story::Span& trim : options_.story->trimmed)
      trimmed = trimmed || (trim.from.events < event && event < trim.to.events);
    trimmed = trimmed && (scene == nullptr || scene->at.events != event);
  }
  if (scene != scene_ || session.command_at(view.position.events) != nullptr ||
      std::any_of(fresh.begin(), fresh.end(), is_news_for_rows))
    rows_outdated_ = true;
  scene_ = scene;
  if (!trimmed) take_pictures(session, scene);
  if (!options_.follows_story()) {
    if (rows_outdated_) take_table(view);
    take_facts(session, fresh);
  }
  if (!trimmed) rows_outdated_ = false;
  ++moments_;
}

// `scene` is the next one of a story, or null.
void PageData::take_pictures(session::Session& session, const story::Scene* scene) {
  stage_.show(session, scene == nullptr ? lesson::Covers{} : scene->covers,
              presenting::pointed_by(scene == nullptr ? nullptr : &scene->focus));
  const sim::ClusterView& view = stage_.view();
  picture::DrawnRing ring;
  ring_.add(moments_, [&](const scene::Theme& theme, scene::DisplayList& list) {
    ring = presenting::draw_ring({list, theme}, stage_,
                                 {.box = kPageRing, .bare = true, .for_each_event = true});
    const bool hides_mistakes = scene == nullptr ? options_.hides_mistakes : scene->hides_mistakes;
    if (!hides_mistakes && !stage_.covers().hides(lesson::Coverable::kChecks))
      presenting::draw_badges_of({list, theme}, view, kPageRing);
  });
  sprites_.add(moments_, view, ring);
  const std::vector<std::uint64_t> before = std::exchange(quiet_numbers_, quiet_numbers_of(stage_));
  rows_outdated_ = rows_outdated_ || before != quiet_numbers_;
  if (!rows_outdated_) return;
  logs_->add(moments_, [&](const scene::Theme& theme, scene::DisplayList& list) {
    presenting::draw_logs(
        {list, theme}, view, stage_.marks(),
        {.box = {0, 0, kLogsWidth, logs_height_}, .upright = true, .legend = true, .notes = false});
  });
}

void PageData::take_table(const sim::ClusterView& view) {
  json::List change{moments_};
  bool changed = false;
  const auto put = [&](std::size_t row, std::size_t column, const std::string& text) {
    if (row < table_.size() && table_[row][column] == text) return;
    change.add(row * (std::size(kColumns) + 1) + column).add(string(text));
    changed = true;
    if (row < table_.size()) table_[row][column] = text;
  };
  for (std::size_t i = 0; i < view.nodes.size(); ++i) {
    std::vector<std::string> cells = cells_of(view.nodes[i]);
    cells.insert(cells.begin(), node_word(view.nodes[i].id));
    for (std::size_t c = 0; c < cells.size(); ++c) put(i, c, cells[c]);
    if (i == table_.size()) table_.push_back(cells);
  }
  if (changed) table_changes_.add(change);
}

void PageData::take_facts(session::Session& session, const std::deque<sim::Fact>& fresh) {
  if (std::string summary = summary_of(session.view()); summary != summary_) {
    summaries_.add(moments_).add(string(summary));
    summary_ = std::move(summary);
  }
  const auto list = [&](const std::string& what, const std::string& why, bool weighty) {
    event_moments_.add(moments_);
    event_what_.add(string(what));
    event_why_.add(string(why));
    event_weight_.add(weighty ? 1 : 0);
  };
  const auto is_hidden = [this](const sim::Fact& fact) {
    return options_.hides_mistakes && (may_be_hidden_mistake(fact) || fact.disk_lied);
  };
  for (const sim::Fact& fact : fresh) {
    if (!is_listed(fact) || is_hidden(fact)) continue;
    const words::Narration words = words::narrate(fact);
    std::string why = words.reason.english();
    if (!words.rule.empty()) why += (why.empty() ? "" : " ") + ("(" + words.rule + ")");
    list(words.what.english(), why, fact.kind == sim::FactKind::kCommand);
  }
  const bool tell = moments_ > 0 || range_.from.events == 0;
  const auto& violations = session.violations();
  for (; violations_ < violations.size(); ++violations_) {
    if (tell) list("Broken: " + session::violation_text(violations[violations_]), "", true);
  }
  // The first moment has no new facts, so describe the latest earlier event.
  const scene::Told told =
      explain::narration(moments_ > 0 ? fresh : session.facts(), nullptr, is_hidden);
  if (told.what.empty()) return;
  told_.add(moments_);
  told_.add(string(told.what.english()));
  told_.add(string(told.why.english()));
}

// Lists the notes and bookmarks, each with its moment and time.
json::List PageData::marks_json(const session::Recording& recording) {
  json::List out;
  for (const session::Mark& mark : session::Line(recording, recording.active).marks()) {
    if (mark.kind == session::MarkKind::kExpectation || !range_.contains(mark.at)) continue;
    out.add(json::List{mark.at.events - range_.from.events, mark.at.at.millis,
                       mark.kind == session::MarkKind::kNote ? 0 : 1, string(mark.text)});
  }
  return out;
}

std::string PageData::to_json(session::Session& session) {
  const session::Recording recording = session.recording();
  explain::TapeBuilder tape;
  tape.update(session.milestones(), range_.to.at, range_.to.at);
  tape.input.box = kTape;
  tape.input.playhead = false;
  tape.input.start = range_.from.at;
  tape.input.least_span = {(range_.to.at - range_.from.at).millis * 21 / 20 + 1000};
  std::erase_if(tape.input.events, [this](const scene::TapeEvent& event) {
    return event.at < range_.from.at || range_.to.at < event.at;
  });
  tape.input.name = recording.branch(recording.active).name;
  const scene::TapeScale scale = scene::tape_scale(tape.input);
  const Ids tape_ids = book_.ids([&](const scene::Theme& theme, scene::DisplayList& list) {
    scene::build_tape(tape.input, theme, list);
  });
  json::List columns{"Node"};
  for (const std::string_view column : kColumns) columns.add(column);
  const auto tenths = [](float value) { return static_cast<long>(value * 10); };
  json::Object out{
      {"version", 1},
      {"title", page_string(page_title(recording, options_))},
      {"author", page_string(recording.author)},
      {"about", page_string("seed " + std::to_string(recording.config.seed) + " · " +
                            std::to_string(recording.config.nodes) + " nodes · branch " +
                            recording.branch(recording.active).name)},
      {"fixed", options_.theme != nullptr},
      {"view", view_name(options_.view)},
      {"speed", options_.millis_per_second},
      {"events", range_.from.events},
      {"from", range_.from.at.millis},
      {"to", range_.to.at.millis},
      {"at", json::List{range_.at.events - range_.from.events, range_.at.at.millis}}};
  out.add_line("themes", colors_json(book_.themes()));
  out.add_line("times", times_);
  out.add_line("layers", json::List{ring_.to_json(), logs_->to_json()});
  sprites_.add_to(out);
  out.add_line("tape", json::Object{{"w", tenths(kTape.w)},
                                    {"h", tenths(kTape.h)},
                                    {"x0", tenths(scale.x0)},
                                    {"x1", tenths(scale.x1)},
                                    {"span", scale.span},
                                    {"shapes", tape_ids}});
  out.add_line("columns", columns).add("table", table_changes_);
  out.add_line("list", json::Object{{"moments", event_moments_},
                                    {"what", event_what_},
                                    {"why", event_why_},
                                    {"weight", event_weight_}});
  out.add_line("told", told_).add("summaries", summaries_).add("marks", marks_json(recording));
  if (options_.follows_story()) out.add_line("story", story_json(*options_.story));
  out.add_line("strings", strings_.list());  // after the marks, which add strings
  book_.add_to(out);
  return out.text();
}

}  // namespace

std::string page_title(const session::Recording& recording, const Options& options) {
  if (!recording.title.empty()) return recording.title;
  return options.name.empty() ? "A Raft run with seed " + std::to_string(recording.config.seed)
                              : options.name;
}

Result<std::string> page_data(session::Session& session, const Options& options, const Range& range,
                              const scene::TextMeasure& measure,
                              const session::Progress& progress) {
  PageData data(options, range, measure);
  RAFT_TRY(data.make(session, progress));
  return data.to_json(session);
}

}  // namespace exporter
