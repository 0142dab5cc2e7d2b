#include "app/presenting/for_student/student_picture.h"

#include <algorithm>
#include <utility>
#include <variant>

#include "app/explaining/explain/sentences.h"
#include "app/pictures/class_picture/drag.h"
#include "app/pictures/class_picture/exhibit.h"
#include "app/presenting/for_class/content.h"
#include "app/simulation/analysis/majority.h"
#include "app/simulation/cluster/named_message.h"
#include "raft/node_name.h"

namespace presenting {
namespace {

// Returns the section and the cue that the walkthrough has come to, or is moving to.
std::pair<const Section*, std::size_t> cue_of(const SectionedLesson& sections,
                                              const lesson::Walkthrough& walk) {
  const std::size_t last = std::max<std::size_t>(walk.shown_beat().end, 1) - 1;
  const lesson::Part* part =
      sections.lesson.steps[walk.step()].parts.data() + std::min(walk.done_parts(), last);
  const Section* found = nullptr;
  for (const Section& section : sections.sections) {
    if (section.step == walk.step() && section.parts.data() <= part) found = &section;
  }
  if (walk.waits() == lesson::Waits::kNothing) return {found, found->end_cue};
  const std::size_t made = walk.waits() == lesson::Waits::kGoal ? walk.attempt()->played() : 0;
  return {found, std::min(found->rest_cue + made, found->end_cue)};
}

// Returns the headline of the step's slide for this very moment, or an empty string. The lines of
// the file tell which commands and questions come before a headline.
std::string slide_headline(const lesson::Walkthrough& walk) {
  const lesson::Step& step = walk.shown_step();
  const bool has_task = walk.waits() == lesson::Waits::kGoal;
  if (has_task && walk.attempt()->played() > 0) return "";
  std::size_t after = 0, before = SIZE_MAX;
  for (std::size_t i = 0; i < step.parts.size(); ++i) {
    const auto* commands = std::get_if<lesson::Commands>(&step.parts[i]);
    const auto* question = std::get_if<lesson::Predict>(&step.parts[i]);
    const auto* goal = std::get_if<lesson::Goal>(&step.parts[i]);
    const std::size_t line = commands   ? commands->line
                             : question ? question->line
                             : goal     ? goal->line
                                        : 0;
    if (line == 0) continue;
    if (i >= walk.done_parts() || (has_task && commands != nullptr && commands == step.by_hand())) {
      before = line;
      break;
    }
    if (question == nullptr) after = line;
  }
  std::string headline;
  for (const lesson::Block& block : step.wall) {
    if (block.kind == lesson::BlockKind::kHeading && after < block.line && block.line < before)
      headline = lesson::plain(block.text);
  }
  return headline;
}

raft::NodeId node_of_command(const sim::Command& command) {
  return std::visit(
      [](const auto& one) -> raft::NodeId {
        if constexpr (requires { one.node; }) return one.node;
        if constexpr (requires { one.via; }) return one.via;
        return raft::kNoNode;
      },
      static_cast<const sim::AnyCommand&>(command));
}

}  // namespace

void StudentPicture::arrive() {
  stage_.arrive();
  headliner_ = {};
  glide_.jump();
  opened_ = {};
}

void StudentPicture::play_again() {
  arrive();
  ++replays_;
}

void StudentPicture::note_own_votes(const sim::ClusterView& view) {
  std::vector<raft::NodeId> counted;
  for (const sim::NodeView& node : view.nodes) {
    const auto is_its_vote = [&](const sim::MessageView& one) {
      return one.from.node == node.id && one.to.node == view.leader;
    };
    if (node.vote == view.leader && view.leader != raft::kNoNode &&
        std::none_of(view.messages.begin(), view.messages.end(), is_its_vote))
      counted.push_back(node.id);
  }
  if (counted.size() == analysis::majority_of(view.nodes.size())) own_votes_ = std::move(counted);
}

void StudentPicture::show_content(session::Session& session, const Setting& setting) {
  if (setting.sample != nullptr) {
    content_ = setting.sample->content();
    needs_ = setting.sample->needs();
    return;
  }
  picture::Form form = setting.form;
  bool shows_stores = setting.shows_stores;
  if (setting.sections != nullptr) {
    const auto [section, cue] = cue_of(*setting.sections, *setting.walk);
    content_ = section->scene->on_the_way(cue, session, stage_, setting.secrets.covers);
    needs_ = section->scene->needs(cue);
    if (const auto* drawn = picture::exhibit_in<picture::Majorities>(content_)) {
      content_.exhibit = picture::SharedExhibit(
          {picture::Majorities{own_votes_.empty() ? drawn->given : own_votes_, replays_}});
    }
    if (!setting.is_away) return;
    // The step's focus would leave out what the student's own commands bring.
    form = needs_.form;
    shows_stores = std::any_of(content_.nodes.begin(), content_.nodes.end(),
                               [](const picture::Node& node) { return !node.value.empty(); });
  }
  check_answers(session);
  stage_.show(session, setting.secrets.covers);
  const std::uint64_t events = session.position().events;
  const std::vector<session::RecordedCommand> commands = session.commands();
  content_ =
      content_of(stage_, {.form = form,
                          .stores = shows_stores,
                          .clients = true,
                          .news_after = commands.empty() ? events : commands.back().at.events,
                          .hides_mistakes = setting.hides_mistakes,
                          .all_messages = true,
                          .opened_message = setting.pointed_message});
  needs_.form = form;
  needs_.add(content_);
}

std::string StudentPicture::headline(session::Session& session, const Setting& setting) {
  if (setting.sample != nullptr) return setting.sample->caption();
  // A beat says one thing, in the lesson's own words.
  if (setting.walk != nullptr && setting.walk->sentence() != nullptr) return "";
  // Only events are told, because the situation could give an answer away.
  headliner_.follow(
      {.run = {stage_.view(), stage_.facts(), stage_.milestones(), &session, setting.secrets, true},
       .ticks_per_second = setting.runs ? 1.0 : 0.0,
       .seconds = setting.seconds});
  const auto* inside = picture::exhibit_in<picture::NodeCloseUp>(content_);
  const bool is_at_rest =
      setting.walk != nullptr && !setting.runs && !setting.is_away && !setting.is_on_its_way;
  if (is_at_rest && inside != nullptr)
    return words::tr("Inside {1}", raft::node_name(inside->node));
  if (std::string of_slide = is_at_rest ? slide_headline(*setting.walk) : ""; !of_slide.empty())
    return of_slide;
  // What has happened before the step or the puzzle began is no news.
  const News& news = headliner_.news();
  if (news.told.event > setting.news_after && (!is_at_rest || decisions::is_major(news.change)))
    return headliner_.first_line();
  // A message that is delivered by hand matters, however little it changes.
  const session::RecordedCommand* last = session.command_at(session.position().events);
  if (last != nullptr && last->as<sim::Deliver>() != nullptr &&
      session.position().events > setting.news_after) {
    const std::deque<sim::Fact>& facts = session.facts();
    for (auto fact = facts.rbegin(); fact != facts.rend() && fact->event > last->at.events;
         ++fact) {
      if (fact->kind == sim::FactKind::kCommand || setting.secrets.covers.hides(*fact)) continue;
      const words::Phrase what = headline_of(*fact, session.view().requests, setting.secrets).what;
      if (!what.empty()) return what.capitalised().text();
    }
  }
  std::string sentence = explain::cluster_sentence(stage_.view());
  for (const std::string_view stop : {".", "。"}) {
    if (sentence.ends_with(stop)) sentence.resize(sentence.size() - stop.size());
  }
  return sentence;
}

void StudentPicture::show(session::Session& session, const Setting& setting) {
  const lesson::Moment now = lesson::moment_of(session);
  if (now.branch != shown_.branch || session::is_before(now.at, shown_.at)) {
    stage_.arrive();
    headliner_ = {};
  }
  if (std::exchange(shown_, now) != now) opened_ = {};
  glide_.pass(setting.seconds);
  show_content(session, setting);
  if (content_.node(setting.pointed_node) != nullptr)
    content_.highlighted_nodes = {setting.pointed_node};
  words_ = {.headline = headline(session, setting)};
  if (!opened_) return;
  if (std::optional<picture::Words> own = close_ups_.show(stage_, &session, opened_, content_)) {
    words_ = *std::move(own);
    words_.corner = words::tr("Click to close");
  } else {
    opened_ = {};
  }
}

const picture::Marks& StudentPicture::draw(const scene::Pen& pen, const scene::Box& box,
                                           bool glides) {
  frame_ = picture::student_frame(box, content_, needs_);
  if (!glides) glide_.jump();
  marks_ = picture::draw(pen, frame_,
                         {.content = content_,
                          .needs = needs_,
                          .words = words_,
                          .bands = {words_.headline.empty() ? 0 : picture::usual_bands().head, 0},
                          .glide = glides ? &glide_ : nullptr});
  return marks_;
}

raft::NodeId node_cut_off_by(const sim::Command& command, const sim::ClusterView& view) {
  if (const auto* cut = std::get_if<sim::Cut>(&command))
    return cut->both && cut->to == sim::Endpoint{} ? cut->from.node : raft::kNoNode;
  const auto* partition = std::get_if<sim::Partition>(&command);
  if (partition == nullptr) return raft::kNoNode;
  const auto& groups = partition->groups;
  const bool has_two_sides =
      groups.size() == 1 ||
      (groups.size() == 2 && groups[0].size() + groups[1].size() == view.nodes.size());
  for (const std::vector<raft::NodeId>& group : groups) {
    if (has_two_sides && group.size() == 1) return group.front();
  }
  return raft::kNoNode;
}

const picture::Mark* mark_of_command(const picture::Marks& marks, const sim::Command& command,
                                     const sim::ClusterView& view) {
  using picture::MarkKind;
  const auto first = [&marks](const auto& fits) {
    const auto found = std::find_if(marks.begin(), marks.end(), fits);
    return found == marks.end() ? nullptr : &*found;
  };
  if (const sim::MessageSelector* named = sim::message_named_by(command)) {
    const sim::MessageView* message = sim::selected_message(view, *named);
    return message == nullptr ? nullptr : first([message](const picture::Mark& mark) {
      return mark.kind == MarkKind::kMessage && mark.number == message->id;
    });
  }
  if (std::holds_alternative<sim::Heal>(command)) {
    // On a ring, a zigzag consists of many marks.
    std::vector<const picture::Mark*> pieces;
    for (const picture::Mark& mark : marks) {
      if (mark.kind == MarkKind::kPartition && mark.number == 0) pieces.push_back(&mark);
    }
    return pieces.empty() ? nullptr : pieces[pieces.size() / 2];
  }
  const raft::NodeId cut_off = node_cut_off_by(command, view);
  return picture::mark_of_node(marks,
                               cut_off == raft::kNoNode ? node_of_command(command) : cut_off);
}

}  // namespace presenting
