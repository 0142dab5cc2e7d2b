// Arranges the panes of Story. In a smaller window, the steps and the questions share one pane.
#include "app/front_ends/window/features/story/panels/story.h"

#include <algorithm>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/draw_logs/set_up.h"
#include "app/front_ends/window/features/story/actions.h"
#include "app/front_ends/window/features/story/panels/start.h"
#include "app/front_ends/window/features/story/story_panes.h"
#include "app/front_ends/window/features/story/story_requests.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/teller/orders.h"
#include "app/teaching/lesson/deed.h"
#include "app/teaching/lesson/goal_words.h"

namespace ui {
namespace {

constexpr float kStoryEdge = 1, kThreePanesFrom = 1200, kLeastHeightForVerdict = 800;

// A line of the text field has at least some 55 letters, if the window allows it.
float steps_width(const Layout& layout) {
  constexpr float kLeast = 440, kMost = 580, kShare = 0.31F;
  return std::min(std::clamp(layout.w * kShare, kLeast, kMost), layout.w / 2);
}

float ask_width(const Layout& layout) {
  constexpr float kLeast = 350, kMost = 440, kShare = 0.24F;
  return std::clamp(layout.w * kShare, kLeast, kMost);
}

Piece story_button(const std::string& name, ButtonOptions options, Callback on_click) {
  return piece::button("story." + name, std::move(options), std::move(on_click));
}

void add_transport(PanelContext& c, Column& bar) {
  static constexpr scene::Icon kPlay = scene::Icon::kPlay, kPause = scene::Icon::kPause;
  Storytelling& story = c.part<Storytelling>();
  const bool runs = story.document()->played() != nullptr, tight = c.layout.tabbed;
  Pieces pieces{
      story_button("play",
                   {.icon = story.view().plays() ? &kPause : &kPlay,
                    .enabled = runs,
                    .tip = {tr("Play this step") + " [Space]"}},
                   c.sends(InStory{in_story::Button::kPlayOrPause})),
      story_button("split",
                   {.label = tr("End a step here"),
                    .key = tight ? "" : "M",
                    .enabled = runs,
                    .tip = {tr("Drag on the tape to a moment inside a step first")}},
                   c.sends(InStory{in_story::Button::kEndStepHere})),
      story_button("trim",
                   {.label = story.trim_start() ? tr("Trim to here") : tr("Trim from here"),
                    .enabled = runs,
                    .tip = {tr("Trimmed time still happens, but nobody sees it")}},
                   c.sends(InStory{in_story::Button::kTrimHere}))};
  if (!c.layout.narrow) {
    pieces.insert(pieces.end(),
                  {story_button("quiet", {.label = tr("Trim quiet parts"), .enabled = runs},
                                c.sends(InStory{in_story::Button::kTrimLulls})),
                   action_button(c, action::kUndo)});
  }
  if (!tight) {
    pieces.insert(
        pieces.end(),
        {piece::space(Gap::kSmall), piece::text(c.state.notice, bar.type().body), piece::fill(),
         piece::label(tr("tick {1}", sim::screen_text(story.view().at().at)),
                      bar.type().small_code)});
  }
  if (tight) bar.text(c.state.notice, bar.type().small);
  bar.line(pieces);
  if (runs) bar.line({drawing::story_tape(c)});
}

// REQUIRES: the lesson has no errors.
std::string good_verdict_of(const story::Document& document) {
  std::vector<const lesson::Predict*> asked;
  if (document.played() != nullptr)
    asked = lesson::parts_of<lesson::Predict>(document.played()->lesson.steps);
  if (asked.empty()) return tr("The lesson plays without errors.");
  const auto unchecked = std::count_if(asked.begin(), asked.end(), [](const lesson::Predict* one) {
    return !story::is_checked_in_story(*one);
  });
  return unchecked == 0 ? tr("Every answer agrees with the run.")
                        : tr("No errors. Answers not checked: {1}", unchecked);
}

void add_ending(PanelContext& c, Column& foot) {
  const story::Document& document = *c.part<Storytelling>().document();
  const bool wrong = document.has_errors();
  if (wrong || (!c.layout.tabbed && c.layout.h >= kLeastHeightForVerdict)) {
    foot.line({piece::icon(wrong ? scene::Icon::kCross : scene::Icon::kCheck,
                           wrong ? foot.theme().danger : foot.theme().ink2),
               piece::text(wrong ? tr("The lesson has errors. They are marked in red.")
                                 : good_verdict_of(document),
                           wrong ? foot.type().error : foot.type().small)});
    foot.gap(Gap::kSmall);
  }
  constexpr float kLeastHeightForCopy = 500;
  if (c.layout.h >= kLeastHeightForCopy) {
    foot.line({piece::grown(action_button(c, action::kCopySlide))});
    foot.gap(Gap::kSmall);
  }
  foot.line({piece::grown(story_button(
                 "try", {.label = tr("Try as a student"), .enabled = document.played() != nullptr},
                 c.sends(InStory{in_story::Button::kTryAsLearner}))),
             piece::grown(action_button(c, action::kExport, {.kind = ButtonKind::kPrimary}))});
}

void draw_top_bar(PanelContext& c, scene::Box& rest, const std::string& text,
                  const Pieces& buttons) {
  const auto content = [&](Column& bar) { bar.row(text, "", buttons); };
  const float margin = pane_margin(c.layout);
  Pane s(c.gui, "###story_new_part",
         cut_top(rest, height_of(c.gui, rest.w, margin, Gap::kSmall, content)),
         c.gui.theme->select);
  draw_centred(s, margin, content);
}

void draw_warning_bar(PanelContext& c, scene::Box& rest, const std::string& question) {
  draw_top_bar(
      c, rest, tr("This takes away the answer to your question “{1}”", question),
      {story_button("anyway", {.label = tr("Do it anyway")},
                    c.sends(InStory{in_story::Button::kEditAnyway})),
       story_button("keep_answer", {.label = tr("Keep the answer"), .kind = ButtonKind::kPrimary},
                    c.sends(InStory{in_story::Button::kKeepAnswer}))});
}

void draw_new_part_bar(PanelContext& c, scene::Box& rest) {
  const bool other = c.part<Storytelling>().has_other_run();
  const std::string offer =
      other ? tr("Your story keeps its own run. Draft again uses the changed one")
            : c.part<Storytelling>().new_part();
  if (offer.empty()) return;
  draw_top_bar(c, rest, offer,
               {story_button(other ? "draft_changed" : "add_part",
                             {.label = other ? tr("Draft again") : tr("Add it to the story"),
                              .kind = ButtonKind::kPrimary},
                             c.sends(InStory{other ? in_story::Button::kDraftAgain
                                                   : in_story::Button::kAddNewPart})),
                story_button("decline_part", {.label = tr("Not now")},
                             c.sends(InStory{in_story::Button::kDeclineNewPart}))});
}

void draw_middle(PanelContext& c, const scene::Box& rest) {
  const story::Played* played = c.part<Storytelling>().document()->played();
  if (played == nullptr) {
    Pane s(c.gui, "###stage", rest, c.gui.theme->canvas);
    return draw_centred(s, pane_margin(c.layout), [](Column& middle) {
      middle.text(tr("The lesson does not play to its end. Mend the marked error first."),
                  middle.type().soft);
    });
  }
  drawing::draw_story_stage(c, rest);
}

}  // namespace

std::string task_line(std::string_view goal) {
  if (const auto deed = lesson::after_did(goal)) {
    const Result<sim::Command> command = scenario::parse_command(*deed);
    return tr("Task: {1}",
              command ? words::order_words(*command, std::string(*deed)) : std::string(*deed));
  }
  const Result<scenario::Predicate> predicate = scenario::parse_predicate(goal);
  return tr("Task, until {1}",
            predicate ? lesson::goal_words(*predicate).text() : std::string(goal));
}

Piece story_link(const Column& page, const std::string& name, const std::string& label, Tip tip,
                 Callback on_click) {
  return piece::touchable("story." + name, drawing::link(piece::label(label, page.type().small)),
                          std::move(tip), std::move(on_click));
}

void draw_story(PanelContext& c) {
  scene::Box rest{0, c.layout.header.bottom(), c.layout.w, c.layout.h - c.layout.header.bottom()};
  if (c.part<Storytelling>().start() != nullptr) return draw_story_start(c, rest);
  if (const auto& warning = c.part<Storytelling>().warning) {
    draw_warning_bar(c, rest, warning->question);
  } else {
    draw_new_part_bar(c, rest);
  }
  draw_foot(c, "###story_time", rest, [&](Column& bar) { add_transport(c, bar); });
  drawing::draw_edge(c, "###story_lower_edge", cut_bottom(rest, kStoryEdge));
  const bool three = c.layout.w >= kThreePanesFrom;
  if (three) {
    draw_scrolling(c, "story_steps", cut_left(rest, steps_width(c.layout)), add_steps);
    drawing::draw_edge(c, "###story_left_edge", cut_left(rest, kStoryEdge));
  }
  const float right = three ? ask_width(c.layout) : steps_width(c.layout);
  draw_middle(c, c.layout.narrow ? cut_top(rest, rest.h / 3) : cut_left(rest, rest.w - right));
  if (!c.layout.narrow) drawing::draw_edge(c, "###story_edge", cut_left(rest, kStoryEdge));
  draw_foot(c, "###story_share", rest, [&](Column& foot) { add_ending(c, foot); });
  if (!three) {
    const auto tabs = [&](Column& head) {
      head.line({piece::either("story.tab", tr_later("Steps"), tr_later("Ask"),
                               c.state.own<StoryPanes>().steps)});
    };
    const float margin = pane_margin(c.layout);
    Pane s(c.gui, "###story_tabs",
           cut_top(rest, height_of(c.gui, rest.w, margin, Gap::kSmall, tabs)), c.gui.theme->panel);
    draw_centred(s, margin, tabs);
  }
  if (!three && c.state.own<StoryPanes>().steps)
    return draw_scrolling(c, "story_steps", rest, add_steps);
  draw_scrolling(c, "story_ask", rest, add_ask);
}

void draw_trial_bar(PanelContext& c) {
  Pane s(c.gui, "###proof", c.layout.banner, c.gui.theme->select);
  draw_centred(s, pane_margin(c.layout), [&](Column& bar) {
    bar.line({piece::text(tr("You see your story as a student does."), bar.type().body),
              piece::fill(),
              action_button(c, action::kStoryMode,
                            {.label = tr("Back to the story"), .kind = ButtonKind::kPrimary})});
  });
}

}  // namespace ui
