#include "app/presenting/for_class/class_scene.h"

#include <algorithm>

#include "app/pictures/class_picture/exhibit.h"
#include "app/pictures/signs/kept_entries.h"
#include "app/presenting/for_class/close_ups.h"
#include "app/presenting/for_class/content_parts.h"
#include "app/presenting/for_class/reason_content.h"
#include "app/presenting/for_class/shown_values.h"
#include "app/presenting/stops.h"
#include "app/presenting/what_if.h"
#include "app/simulation/analysis/reach.h"
#include "app/teaching/lesson/close_up_focus.h"
#include "app/teaching/lesson/outline/moving.h"

namespace presenting {
namespace {

using picture::Form;

// True if some log holds more than the empty entries of its first leaders.
bool has_writes(const sim::ClusterView& view) {
  constexpr std::uint64_t kMostEmpty = 3;
  return std::any_of(view.nodes.begin(), view.nodes.end(), [](const sim::NodeView& node) {
    if (node.first.value > 1 || node.last.value > kMostEmpty) return true;
    for (std::uint64_t index = 1; index <= node.last.value; ++index) {
      const raft::EntryPtr entry = entry_of(node, index);
      if (entry != nullptr && !entry->data.empty()) return true;
    }
    return false;
  });
}

// `end` is the view at one of the cues.
bool has_rows(const std::vector<Cue>& cues, const sim::ClusterView& end) {
  const auto any = [&cues](bool (*is)(const lesson::Focus&)) {
    return std::any_of(cues.begin(), cues.end(), [is](const Cue& cue) { return is(cue.focus); });
  };
  const auto is_about_nodes = [](const lesson::Focus& focus) {
    return names_panel(focus, "ring") || names_panel(focus, "store");
  };
  if (end.nodes.size() > picture::kMostOnRing) return true;
  // A lesson about the stores may still have a step about the logs.
  const lesson::Focus& first = cues.front().focus;
  if (names_panel(first, "store") && names_panel(first, "ring")) return false;
  return has_writes(end) && (any(is_about_logs) || !any(is_about_nodes));
}

// True if a cue that is not about the logs has several one-way cuts. In rows, these would take
// other routes whenever another node leads. On the ring, each has its own link.
Result<bool> has_one_way_cuts(session::Session& session, const std::vector<Cue>& cues) {
  const auto cuts = [](const session::Milestone& one) {
    return one.kind == session::MilestoneKind::kCut;
  };
  if (std::none_of(session.milestones().begin(), session.milestones().end(), cuts)) return false;
  for (const Cue& cue : cues) {
    if (is_about_logs(cue.focus)) continue;
    RAFT_TRY(story::move_session(session, cue.at));
    const sim::ClusterView& view = session.view();
    const auto is_one_way = [&view](const sim::LinkView& link) {
      return link.cut && link.from.client + link.to.client == 0 &&
             !analysis::are_apart(view, link.from.node, link.to.node);
    };
    if (std::count_if(view.links.begin(), view.links.end(), is_one_way) > 1) return true;
  }
  return false;
}

// `rows` is the form of the whole scene. Only rows have room for the reasons of a decision.
bool is_on_ring(const lesson::Focus& focus, bool rows, const sim::ClusterView& view) {
  if (shows_value(focus, "ring")) return view.nodes.size() <= picture::kMostOnRing;
  if (rows || shows_value(focus, "rows") || shows_value(focus, "decision") ||
      shows_value(focus, "reason"))
    return false;
  return !is_about_logs(focus) || names_panel(focus, "ring");
}

bool is_in_flight(const sim::ClusterView& view, std::uint64_t message) {
  return std::any_of(view.messages.begin(), view.messages.end(),
                     [message](const sim::MessageView& one) { return one.id == message; });
}

lesson::Covers without_forecast(const lesson::Covers& covers, const sim::ClusterView& view) {
  using lesson::Coverable;
  lesson::Covers rest;
  for (std::size_t i = 0; i < lesson::kCoverables; ++i) {
    const auto what = static_cast<Coverable>(i);
    for (const sim::NodeView& node : view.nodes) {
      const sim::NodeId whose = what < Coverable::kClients ? node.id : raft::kNoNode;
      if (what != Coverable::kForecast && covers.hides(what, whose)) rest.add({what, whose});
    }
  }
  return rest;
}

// True if it counts an election that is won, or the copies of an entry that is committed.
bool has_finished_count(const picture::Content& content) {
  if (content.counts.empty()) return false;
  const picture::Count& count = content.counts.front();
  return std::any_of(content.nodes.begin(), content.nodes.end(), [&](const picture::Node& node) {
    if (count.index == 0) return node.id == count.candidate && node.role == picture::Role::kLeader;
    const picture::Stretch* entry = node.log ? node.log->stretch_at(count.index) : nullptr;
    return entry != nullptr && entry->term == count.term &&
           entry->state == picture::EntryState::kCommitted;
  });
}

}  // namespace

Result<ClassScene> ClassScene::of(session::Session& session, std::vector<Cue> cues,
                                  const std::vector<std::string>& names) {
  ClassScene scene;
  if (cues.empty()) return scene;
  // A write that gets lost is in no log at the end.
  bool rows = false;
  for (auto cue = cues.rbegin(); cue != cues.rend() && !rows; ++cue) {
    RAFT_TRY(session.seek(session::AtPosition{cue->at}));
    rows = has_rows(cues, session.view());
  }
  if (rows && session.view().nodes.size() <= picture::kMostOnRing) {
    RAFT_TRY_ASSIGN(const bool tangled, has_one_way_cuts(session, cues));
    rows = !tangled;
  }
  const bool about_stores = !rows && names_panel(cues.front().focus, "store");
  const bool names_entries = std::any_of(cues.begin(), cues.end(), [](const Cue& cue) {
    return !pointed_by(&cue.focus).entries.empty();
  });
  Subject before{.news_after =
                     std::min<std::uint64_t>(cues.front().news_after, cues.front().at.events)};
  for (Cue& cue : cues) {
    RAFT_TRY(story::move_session(session, cue.at));
    const bool ring = is_on_ring(cue.focus, rows, session.view());
    Subject subject = subject_of(cue.focus, ring ? Form::kRing : Form::kRows);
    if (shows_value(cue.focus, "majorities") && !cue.figure &&
        2 * subject.pointed.nodes.size() > session.view().nodes.size())
      cue.figure = picture::SharedExhibit({picture::Majorities{subject.pointed.nodes}});
    subject.names = names;
    subject.stores = subject.stores || (ring && about_stores);
    subject.hides_mistakes = cue.hides_mistakes;
    // News stays for as long as the run stands still.
    const bool moved = !scene.moments_.empty() && scene.moments_.back().cue.at != cue.at;
    subject.news_after = moved ? scene.moments_.back().cue.at.events : before.news_after;
    // A finished count belongs to the slide before a question, and could pass for its answer.
    const std::size_t next = scene.size() + 1;
    if (next > 1 && next < cues.size() && cues[next].answers && !cue.answers &&
        scene.moments_.back().cue.focus.line == cue.focus.line &&
        has_finished_count(scene.moments_.back().content))
      subject.hides_counts = true;
    subject.counts_oldest = subject.as_stop ? subject.pointed.entries.empty() : !names_entries;
    subject.counts_winner = subject.counts_winner || (ring && before.counts_winner);
    // A count keeps its entry, also if another one takes that place.
    const std::vector<std::uint64_t>& entries = subject.pointed.entries;
    if ((entries.empty() && !subject.as_stop) || entries == std::vector{before.counted.index}) {
      subject.counted = before.counted;
    } else if (entries.size() == 1) {
      subject.counted = entry_at(session.view(), entries.front());
    }
    scene.moments_.push_back({std::move(cue), subject});
    Stage stage;
    Moment& moment = scene.moments_.back();
    moment.content = scene.cluster_at(scene.size() - 1, session, stage, moment.cue.covers);
    if (const words::Phrase on = rules_off_words(session.view());
        !subject.hides_mistakes && !moment.content.warning.empty() && moment.content.warning != on)
      moment.mistakes = on.text();
    (ring ? scene.ring_ : scene.rows_).add(moment.content);
    if (const std::uint64_t event = lesson::event_of_opened_message(moment.cue.focus); event != 0)
      RAFT_TRY(session.seek(session::AtEvent{event}));
    scene.choose_close_up(session.view());
    moment.content.exhibit = moment.cue.figure;
    before = std::move(subject);
    before.counts_winner = before.counts_winner || (ring && !moment.content.counts.empty());
  }
  // A close-up depends on the next cue, too.
  for (std::size_t number = 0; number < scene.size(); ++number) {
    Moment& moment = scene.moments_[number];
    if (moment.opened_node == raft::kNoNode && moment.opened_message == 0) continue;
    RAFT_TRY(story::move_session(session, moment.cue.at));
    Stage stage;
    moment.content = scene.cluster_at(number, session, stage, moment.cue.covers);
    moment.own_text = scene.add_exhibit(number, session, stage, moment.content);
  }
  const sim::Position last = scene.moments_.back().cue.at;
  if (session.position() != last) RAFT_TRY(session.seek(session::AtPosition{last}));
  return scene;
}

// Decides what the newest moment opens.
void ClassScene::choose_close_up(const sim::ClusterView& view) {
  Moment& moment = moments_.back();
  const lesson::Focus& focus = moment.cue.focus;
  const auto& links = moment.subject.pointed.links;
  if (lesson::opens_node(focus)) {
    // A node stays selected, as in the window.
    const auto named = std::find_if(moments_.rbegin(), moments_.rend(), [](const Moment& one) {
      return !one.subject.pointed.nodes.empty();
    });
    moment.opened_node = named == moments_.rend() ? view.leader : named->subject.pointed.selected();
  }
  if (links.empty() || !shows_value(focus, "message")) return;
  moment.opened_message = lesson::recalled_message(focus);
  if (moment.opened_message != 0) return;
  moment.opened_message = oldest_message_on(view, links.back().first, links.back().second);
  // The message that the class has seen on this link stays open, and shows its result.
  for (auto seen = moments_.rbegin() + 1; seen != moments_.rend(); ++seen) {
    if (seen->opened_message == 0 || seen->subject.pointed.links.back() != links.back()) continue;
    const bool follows = seen == moments_.rbegin() + 1;
    const bool goes_on = follows || seen->cue.focus.line == focus.line;
    if (moment.opened_message == 0 ? goes_on : follows && moment.cue.answers)
      moment.opened_message = seen->opened_message;
    return;
  }
}

// Returns what a close-up says by itself.
std::vector<picture::Paragraph> ClassScene::add_exhibit(std::size_t number,
                                                        const session::Session& session,
                                                        const Stage& stage,
                                                        picture::Content& content) const {
  const Moment& moment = moments_[number];
  const CloseUpOf opened{.node = moment.opened_node,
                         .message = moment.opened_message,
                         .recalled = lesson::recalled_message(moment.cue.focus) != 0};
  content.exhibit = moment.cue.figure;
  if (content.exhibit || !opened) return {};
  const auto open_on = [&](const Stage& shown) {
    return CloseUps().show(shown, &session, opened, content).value_or(picture::Words()).text;
  };
  const bool asks = number + 1 < size() && cue(number + 1).answers && !moment.cue.answers;
  if (asks || is_in_flight(stage.view(), opened.message)) return open_on(stage);
  // What a disk holds, or an arrived message has done, is hidden only by the question itself. The
  // caller's stage keeps its covers, because a page shows more from it.
  Stage own;
  own.show({stage.view(), stage.facts(), stage.milestones(), {}, session.position().events},
           without_forecast(stage.covers(), stage.view()), {});
  return open_on(own);
}

const picture::Needs& ClassScene::needs(std::size_t number) const {
  return moments_[number].subject.form == Form::kRing ? ring_ : rows_;
}

picture::Content ClassScene::on_the_way(std::size_t number, session::Session& session,
                                        Stage& stage) const {
  return on_the_way(number, session, stage, cue(number).covers);
}

picture::Content ClassScene::on_the_way(std::size_t number, session::Session& session, Stage& stage,
                                        const lesson::Covers& covers) const {
  const Moment &goal = moments_[number], &before = moments_[std::max<std::size_t>(number, 1) - 1];
  picture::Content content = cluster_at(number, session, stage, covers);
  const bool arrived = session.position() == goal.cue.at;
  const bool stays_open = number > 0 && before.opened_node == goal.opened_node &&
                          before.opened_message == goal.opened_message;
  if (arrived && covers == goal.cue.covers) {
    content.exhibit = goal.content.exhibit;
  } else if (!arrived && goal.cue.answers && goal.cue.figure) {
    // The run gives the answer before its figure does.
    content.exhibit = before.cue.figure;
  } else if (arrived || stays_open || goal.cue.figure) {
    add_exhibit(number, session, stage, content);
  }
  return content;
}

picture::Content ClassScene::cluster_at(std::size_t number, session::Session& session, Stage& stage,
                                        const lesson::Covers& covers) const {
  const Moment& goal = moments_[number];
  check_answers(session);
  stage.show(session, covers, goal.subject.pointed);
  // While the run moves, the class sees all messages travel.
  Subject subject = goal.subject;
  subject.only_named_links = subject.only_named_links && session.position() == goal.cue.at;
  // The reason of a decision could tell a value that the lesson hides.
  std::uint64_t event = lesson::shown_decision(goal.cue.focus).value_or(0);
  if (shows_value(goal.cue.focus, "reason") && session.position() == goal.cue.at) {
    const std::vector<decisions::Decision> stop = newest_stop(told_run(session));
    event = stop.empty() ? 0 : stop.back().id.event;
  }
  const bool is_open = event != 0 && !without_forecast(covers, stage.view()).any();
  picture::Content content =
      content_of_news(stage, is_open ? news_of_event(told_run(session), event) : News{}, subject);
  add_shown_values(stage.view(), subject, content);
  if (!goal.cue.names_changes) content.changes = {};
  if (shows_value(goal.cue.focus, "nodes")) content.highlighted_nodes = subject.pointed.nodes;
  if (subject.form != Form::kRing && !subject.only_terms)
    name_entries(stage.view(), goal.cue.text, content);
  if (goal.cue.slides > 1) picture::keep_for_slide(content, goal.cue.slide);
  // A red frame around code would say that the code is the mistake.
  if (goal.cue.figure) content.warning = {};
  // What the scene has kept no room for would shift the layout while it passes.
  if (goal.content.nodes.empty()) return content;
  if (needs(number).counts < content.counts.size()) content.counts.clear();
  if (needs(number).client_command.empty()) content.clients.clear();
  for (picture::Node& node : content.nodes) {
    const picture::Node* then = goal.content.node(node.id);
    if (then == nullptr || then->note.text.empty()) node.note = {};
  }
  return content;
}

}  // namespace presenting
