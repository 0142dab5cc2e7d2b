#include "app/front_ends/pages/free_play.h"

#include <algorithm>
#include <utility>

#include "app/explaining/explain/first_start.h"
#include "app/explaining/explain/sentences.h"
#include "app/export/svg.h"
#include "app/front_ends/pages/html.h"
#include "app/front_ends/pages/node_sheet.h"
#include "app/pictures/desk_picture/cutting.h"
#include "app/presenting/caption.h"
#include "app/presenting/play.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/analysis/stores.h"
#include "app/simulation/scenario/advice.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/link.h"
#include "app/simulation/teller/labels.h"
#include "app/simulation/teller/requests.h"
#include "app/support/words/error.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/lines.h"

namespace pages {
namespace {

constexpr double kTicksPerSecond = 0.8;

using words::node_label;
using words::tr;

Result<session::Session> led_cluster() {
  RAFT_TRY_ASSIGN(session::Session session, explain::start_new_run());
  explain::play_first_election(session);
  return session;
}

// A link to the lesson that was read last, or nothing if that lesson is finished.
std::string go_on_html(const progress::Learnt& learnt) {
  const std::pair<const std::string, progress::LessonLearnt>* last = nullptr;
  for (const auto& lesson : learnt.lessons) {
    if (lesson.second.file.empty() && (last == nullptr || lesson.second.at >= last->second.at))
      last = &lesson;
  }
  const auto number = last == nullptr ? std::nullopt : lesson::number_of(last->first + ".md");
  if (!number || last->second.finished || last->second.step == 0) return "";
  return element(
      "a", link_to("", "lessons/" + last->first, "#step-" + std::to_string(last->second.step)),
      icon("book") +
          text_in("span", "", tr("Go on with lesson {1}, step {2}", *number, last->second.step)) +
          icon("right"));
}

std::string headline(const std::string& what, const std::string& more) {
  return text_in("h2", "", what) + text_in("p", "", more);
}

// The newest store in one line. The logs show the store of each node.
std::string newest_store_html(const sim::ClusterView& view) {
  const sim::NodeView* node = analysis::newest_store(view);
  if (node == nullptr) return "";
  const sim::NodeView* leader = view.node(view.leader);
  if (leader != nullptr && leader->applied == node->applied) node = leader;
  const auto brief = [](const std::string& text) {
    return words::whole_or(text, words::Phrase::as_is("…")).text();
  };
  std::string rows;
  std::size_t left = node->rows->size();
  for (const std::string& key : analysis::keys_to_show(view, 3)) {
    const kv::Row* row = analysis::stored_row(*node, key);
    if (row == nullptr) continue;
    rows += (rows.empty() ? "" : " ") + brief(key) + "=" + brief(row->value);
    --left;
  }
  if (left > 0) rows += " +" + std::to_string(left);
  return rows.empty() ? "" : escaped(tr("Store of {1}: {2}", node_label(node->id), rows));
}

}  // namespace

FreePlay::FreePlay(session::Session session, const scene::TextMeasure& measure,
                   const progress::Memory& memory)
    : session_(std::move(session)), measure_(measure), memory_(memory), canvas_(measure) {}

Result<std::unique_ptr<FreePlay>> FreePlay::begin(const scene::TextMeasure& measure,
                                                  const progress::Memory& memory) {
  RAFT_TRY_ASSIGN(session::Session session, led_cluster());
  return std::unique_ptr<FreePlay>(new FreePlay(std::move(session), measure, memory));
}

Status FreePlay::execute(std::string_view line) {
  const scenario::ParsedWords parsed = scenario::parse_words(line, &session_.view());
  if (parsed.error)
    return words::invalid(scenario::with_offer(parsed.error->message, line, &session_.view()));
  first_ = false;
  for (const scenario::Statement& statement : parsed.statements)
    RAFT_TRY(session_.execute(statement));
  return ok();
}

Status FreePlay::run(std::string_view lines) {
  chosen_ = raft::kNoNode;
  tapped_.reset();
  playing_ = true;
  while (!lines.empty()) {
    const std::size_t end = std::min(lines.find(';'), lines.size());
    RAFT_TRY(execute(lines.substr(0, end)));
    lines.remove_prefix(std::min(end + 1, lines.size()));
  }
  return ok();
}

Status FreePlay::replace(session::Session session) {
  session_ = std::move(session);
  chosen_ = raft::kNoNode;
  tapped_.reset();
  logs_ = false;
  headliner_ = {};
  canvas_.arrive();
  return ok();
}

Status FreePlay::open(std::string_view link) {
  RAFT_TRY_ASSIGN(const session::LinkedRun linked, session::read_link(link));
  RAFT_TRY_ASSIGN(session::Session session,
                  session::Session::replay(linked.recording, linked.target));
  first_ = playing_ = false;
  remark_ = linked.sentence;
  return replace(std::move(session));
}

Status FreePlay::go_to(const session::Target& target) {
  playing_ = false;
  canvas_.arrive();
  return session_.seek(target);
}

Status FreePlay::cut(std::string_view line, bool ends) {
  line_.reset();
  if (logs_ || chosen_ != raft::kNoNode) return ok();
  const scene::Point from = take_point(line), to = take_point(line);
  if (!ends) {
    line_ = {from, to};
    return ok();
  }
  const sim::ClusterView& view = session_.view();
  for (const sim::Command& command :
       scene::commands_of(view, scene::parting_of(view, canvas_.ring().places, from, to))) {
    RAFT_TRY(session_.act(command));
    first_ = false;
    playing_ = true;
  }
  return ok();
}

void FreePlay::tap(scene::Point point) {
  const scene::Target target = scene::hit(canvas_.hits(), point);
  if (!logs_ && chosen_ == raft::kNoNode) close_up_ = {.message = target.message};
  chosen_ = raft::kNoNode;
  tapped_.reset();
  const picture::TableHit hit = picture::hit_table(canvas_.logs(), point);
  if (logs_ && hit.node && hit.column != nullptr) tapped_ = Entry{*hit.node, hit.column->last};
}

std::string FreePlay::kept() {
  return first_ ? "" : "open " + session::link_fragment(session_.recording(), session_.position());
}

Status FreePlay::act(std::string_view line) {
  const std::string_view word = lesson::take_word(line);
  // A close-up hides the cluster, so a finger on it must not cut a link.
  if (close_up_ && (word == "drag" || word == "drop")) return ok();
  if (std::exchange(close_up_, {}) && word == "tap") return ok();
  if (word == "run" || word == "drop" || word == "new") remark_.clear();
  if (word == "run") return run(line);
  if (word == "execute") return execute(line);
  if (word == "open") return open(line);
  if (word == "drag" || word == "drop") return cut(line, word == "drop");
  if (word == "share")
    return go_to(session::AtTick{
        {session_.tip().at.millis * std::min<std::size_t>(take_number(line), 1000) / 1000}});
  if (word == "seek") {
    RAFT_TRY_ASSIGN(const session::Target target, session::parse_target(line));
    return go_to(target);
  }
  if (word == "back")
    return go_to(session::AtPosition{
        session_.previous(session::Landmark::kMoment).value_or(sim::Position{})});
  if (word == "next")
    return go_to(
        session::AtPosition{session_.next(session::Landmark::kMoment).value_or(session_.tip())});
  if (word == "new") {
    RAFT_TRY_ASSIGN(session::Session session, led_cluster());
    first_ = playing_ = true;
    drawn_ = false;
    return replace(std::move(session));
  }
  if (word == "choose") {
    chosen_ = {take_number(line)};
  } else if (word == "inside") {
    close_up_ = {std::exchange(chosen_, raft::kNoNode)};
  } else if (word == "tap") {
    tap(take_point(line));
  } else if (word == "cluster" || word == "logs") {
    logs_ = word == "logs";
  } else if (word == "play") {
    playing_ = !playing_;
  } else if (word == "skip") {
    skips_idle_ = !skips_idle_;
  } else if (word == "remark") {
    remark_ = line;
  } else {
    return unknown_act(word);
  }
  return ok();
}

void FreePlay::pass(double seconds) {
  using enum presenting::PlayStyle;
  presenting::play_frame(session_, pace_, skip_,
                         {skips_idle_ ? kSkipping : kPaced, seconds, kTicksPerSecond});
}

void FreePlay::follow_headline(double seconds) {
  presenting::check_answers(session_);
  headliner_.follow({.run = {session_.view(), session_.facts(), session_.milestones(), &session_},
                     .ticks_per_second = runs() ? kTicksPerSecond : 0,
                     .seconds = seconds,
                     .failure = explain::violation_failure(session_.violations(), session_.view(),
                                                           &session_.history_known())});
}

std::string FreePlay::note_html() {
  if (!remark_.empty()) return text_in("span", "remark", remark_);
  if (skip_.is_on())
    return escaped(tr("Fast forward")) + button({"skip", "", tr("Turn off"), "skip"});
  if (!skips_idle_ && skip_.timer(session_).by > session_.position().at + sim::ticks(2))
    return button({"skip", "", tr("Skip idle time"), "skip"});
  // In the cluster, the client shows its own answer.
  return logs_ || !violations_so_far(session_).empty() ? canvas_.note()
                                                       : newest_store_html(session_.view());
}

std::string FreePlay::words_html() {
  const sim::ClusterView& view = session_.view();
  if (logs_) {
    const sim::NodeView* node = tapped_ ? view.node(tapped_->node) : explain::newest_log(view);
    const explain::EntrySentences said =
        node == nullptr
            ? explain::EntrySentences{}
            : explain::entry_sentences(view, *node, tapped_ ? tapped_->index : node->last.value);
    return said.what.empty()
               ? headline(tr("No entry here."), tr("Tap a node in the cluster to write a value."))
               : headline(said.what, said.more);
  }
  if (first_ && view.leader != raft::kNoNode) {
    const std::string leader = node_label(view.leader);
    return headline(tr("{1} leads. Switch it off.", leader),
                    tr("Or draw a line to cut the network.")) +
           button({"run crash " + leader, "crash", tr("Crash {1}", leader), "primary"});
  }
  const bool cut = analysis::has_any_cut(view);
  const explain::HeadlineTopic topic = headliner_.headline().topic;
  const std::string first = text_in("h2", topic == explain::HeadlineTopic::kFailure ? "broken" : "",
                                    headliner_.first_line());
  // A countdown would replace the button under the finger.
  if (cut) return first + button({"run heal", "ring", tr("Restore all links"), "plain"});
  std::string second;
  for (const std::string& sentence : headliner_.sentences()) second += sentence + " ";
  if (topic == explain::HeadlineTopic::kCalm)
    second = tr("Tap a node to act on it, or draw a line to cut the network.");
  if (topic == explain::HeadlineTopic::kFault) second += tr("Tap a node to act on it.");
  return first + text_in("p", "", second);
}

// The strip of time: who has led, and where nodes crashed or links were cut.
std::string FreePlay::tape_html(const Room& room) {
  constexpr float kWidth = 350, kHeight = 28;
  const sim::Instant tip = std::max(session_.tip().at, session_.position().at);
  explain::TapeBuilder tape;
  tape.update(session_.milestones(), session_.position().at, tip);
  const scene::TapeScale scale{0, kWidth, std::max<std::uint64_t>(tip.millis, 1)};
  const scene::Theme& theme = theme_of(room);
  scene::DisplayList list(measure_);
  list.rect({0, 0, kWidth, kHeight}, 4, {.fill = theme.sunken});
  for (const scene::TapeBand& band : tape.input.bands) {
    const float left = scale.x_of(band.from), width = scale.x_of(band.to) - left;
    list.rect({left, 0, width, kHeight}, 0, {.fill = theme.term(band.term)});
    if (width > 36)
      list.text(left + 6, 19, node_label(band.leader),
                {.color = theme.on_term(band.term), .weight = 600});
  }
  for (const scene::TapeEvent& event : tape.input.events) {
    if (event.mark == scene::TapeMark::kCrash || event.mark == scene::TapeMark::kCut)
      list.rect({scale.x_of(event.at) - 1.5f, 0, 3, kHeight}, 0, {.fill = theme.danger});
  }
  return exporter::svg_of(list, kWidth, kHeight);
}

void FreePlay::show_close_up(const Room& room, Frame& frame) {
  close_up_canvas_.show(session_);
  const std::optional<picture::Words> said = close_up_canvas_.open(session_, close_up_);
  if (!said) {
    close_up_ = {};
    frame.moving = true;
    return;
  }
  frame.picture = close_up_canvas_.draw(room);
  frame.parts["words"] =
      text_in("h2", "", said->headline) + button({"choose 0", "close", tr("Close"), "plain"});
  frame.parts["said"] = close_up_canvas_.announcement();
  frame.parts["handles"] = frame.parts["note"] = "";
}

Frame FreePlay::frame(double seconds, const Room& room) {
  // With reduced motion, a new run waits for the user.
  if (!std::exchange(drawn_, true) && first_ && room.calm) playing_ = false;
  if (!runs() || !skips_idle_) skip_ = {};
  if (runs()) pass(seconds);
  follow_headline(seconds);
  if (session_.view().node(chosen_) == nullptr) chosen_ = raft::kNoNode;
  Look look{.ring = !logs_, .logs = logs_, .upright = true, .selected = chosen_, .cut = line_};
  look.client_row = true;
  look.skipping = skip_.is_on();
  look.ticks_per_second = runs() ? kTicksPerSecond : 0;
  look.request = headliner_.headline().request;
  if (const sim::NodeView* newest = explain::newest_log(session_.view());
      tapped_ || newest != nullptr)
    look.pointed.entries = {tapped_ ? tapped_->index : newest->last.value};
  Frame frame;
  frame.picture = canvas_.draw(session_, room, look, seconds);
  frame.moving = runs() || canvas_.moving();
  const sim::ClusterView& view = session_.view();
  const std::uint64_t now = view.position.at.millis;
  frame.share = static_cast<double>(now) /
                static_cast<double>(std::max({now, session_.tip().at.millis, std::uint64_t{1}}));
  const sim::NodeView* chosen = view.node(chosen_);
  frame.parts = {{"words", words_html()},
                 {"said", first_ ? "" : escaped(headliner_.first_line())},
                 {"note", note_html()},
                 {"standing", logs_    ? escaped(explain::cluster_sentence(view))
                              : runs() ? ""
                                       : escaped(tr("time is stopped"))},
                 {"handles", logs_ ? "" : handles_html(canvas_)},
                 {"tape", tape_html(room)},
                 {"sheet", chosen == nullptr ? "" : sheet_html(session_, *chosen)},
                 {"time", button({"back", "prev", tr("Back"), "", now > 0}) +
                              button({"play", playing_ ? "pause" : "play",
                                      tr(playing_ ? "Pause" : "Play"), "primary sign"}) +
                              button({"next", "next", tr("Next"), "", session_.in_past()})},
                 {"go-on", go_on_html(memory_.learnt())}};
  frame.state = {first_ ? "first" : logs_ ? "logs" : "cluster"};
  if (chosen != nullptr) frame.state.emplace_back("sheet");
  if (close_up_) show_close_up(room, frame);
  return frame;
}

}  // namespace pages
