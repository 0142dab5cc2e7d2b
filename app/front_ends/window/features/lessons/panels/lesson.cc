// The pane of an open lesson: the step's text, questions and goal, and the buttons below them.
#include <algorithm>
#include <cmath>
#include <utility>
#include <variant>

#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/drawings/marks.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/panels/guide_pane.h"
#include "app/front_ends/window/features/lessons/panels/lesson_slider.h"
#include "app/front_ends/window/features/lessons/panels/lessons.h"
#include "app/front_ends/window/features/lessons/panels/prediction.h"
#include "app/front_ends/window/features/lessons/panels/task_card.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/widgets/rich_text.h"
#include "app/pictures/class_picture/exhibit.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/orders.h"
#include "app/support/characters/line_breaks.h"
#include "app/teaching/lesson/lesson.h"
#include "app/teaching/lesson/walkthrough.h"
#include "app/teaching/lesson/wall_figures.h"

namespace ui {
namespace {

using lesson::Waits;

class LessonPane {
 public:
  LessonPane(PanelContext& c, LessonRun& run, Column& column)
      : c_(c),
        run_(run),
        walk_(run.walk()),
        column_(column),
        t_(column.theme()),
        type_(column.type()),
        guide_(c) {}

  void draw() {
    add_head();
    const std::vector<lesson::Part>& parts = walk_.shown_step().parts;
    float newest_top{};
    for (std::size_t i = walk_.shown_beat().first; i < run_.parts_in_sight(); ++i) {
      if (i == run_.new_from) newest_top = column_.used().bottom();
      add_part(parts[i]);
    }
    // A hint may come after the current goal in the lesson's file. Show such hints too.
    const bool hints = walk_.asked() == nullptr && !run_.movement;
    for (std::size_t i = walk_.shown_parts(); hints && i < walk_.shown_beat().end; ++i) {
      if (const auto* hint = std::get_if<lesson::Hint>(&parts[i])) add_hint(*hint);
    }
    if (!run_.error.empty()) add_error();
    if (run_.finished()) {
      add_way_in();
      add_summary();
    }
    run_.spare = column_.surface().h() - column_.used().bottom() - length(Gap::kMedium);
    // The step is complete without them, so they may lie below the edge of the pane.
    if (hints && run_.parts_in_sight() == parts.size() && walk_.sentence() == nullptr)
      add_wall_figures();
    scroll(newest_top);
  }

 private:
  // A new step starts at the top. Within a step, the pane scrolls to the newest part.
  void scroll(float newest_top) {
    if (std::exchange(run_.to_top, false)) ImGui::SetScrollY(0);
    if (run_.to_end <= 0) return;
    ImGui::SetScrollY(newest_top * c_.gui.k);
    --run_.to_end;
  }

  // A sentence that stands alone is near the middle of the pane. It keeps its place for as long as
  // its beat is shown.
  void add_beat_head() {
    const std::vector<lesson::Part>& parts = walk_.shown_step().parts;
    bool has_more = walk_.beat() + 1 == walk_.beats().size();
    float needed = 340;
    for (std::size_t i = walk_.shown_beat().first; i < walk_.shown_beat().end; ++i) {
      has_more = has_more || std::holds_alternative<lesson::Predict>(parts[i]) ||
                 std::holds_alternative<lesson::Slider>(parts[i]);
      if (&parts[i] == lesson::last_of_goal(walk_.shown_step())) needed = 560;
    }
    const float spare = std::max(0.0F, column_.surface().h() - needed);
    column_.picture(has_more ? 0 : spare / 2);
    column_.text(walk_.shown_step().title, guide_.remark);
    column_.gap(Gap::kMedium);
    // A drafted sentence may be as long as a paragraph.
    constexpr std::size_t kShortSentence = 110;
    const bool is_short =
        characters::columns_of(lesson::plain(*walk_.sentence())) <= kShortSentence;
    scene::Style large = guide_.prose;
    large.size =
        std::round(large.size * (is_short && !has_more && !c_.layout.narrow ? 1.7F : 1.2F));
    add_text(column_, *walk_.sentence(), large);
    static constexpr scene::Icon kAgain = scene::Icon::kPlay;
    const bool moves =
        run_.movement || c_.view.position != walk_.beat_begins_at() ||
        picture::exhibit_in<picture::Majorities>(c_.part<Guide>().picture().content()) != nullptr;
    const Piece again = piece::button("lesson.again", {.label = tr("Play again"), .icon = &kAgain},
                                      once(c_, action::kLessonAgain));
    column_.flow({drawing::beat_dots(walk_), moves ? again : piece::none()},
                 has_more ? Gap::kSmall : Gap::kLarge);
  }

  void add_head() {
    if (walk_.sentence() != nullptr) return add_beat_head();
    scene::Style title = guide_.lead;
    title.size = std::round(1.4F * guide_.prose.size);
    column_.paragraph(walk_.shown_step().title, title);
  }

  void add_part(const lesson::Part& part) {
    if (const auto* prose = std::get_if<lesson::Prose>(&part)) {
      const std::size_t told = &prose->blocks.front().text == walk_.sentence() ? 1 : 0;
      column_.gap(Gap::kMedium);
      add_prose(column_, std::span(prose->blocks).subspan(told), guide_.prose, run_.path());
      column_.gap(Gap::kSmall);
    }
    if (&part == lesson::last_of_goal(walk_.shown_step()) && walk_.attempt() != nullptr)
      add_task_card(c_, column_, run_);
    if (const auto* hint = std::get_if<lesson::Hint>(&part)) add_hint(*hint);
    if (const auto* predict = std::get_if<lesson::Predict>(&part))
      add_prediction(c_, column_, run_, *predict);
    if (const auto* slider = std::get_if<lesson::Slider>(&part))
      add_slider(c_, column_, run_, *slider, guide_.prose);
  }

  void add_wall_figures() {
    const std::vector<lesson::Block> figures = lesson::figures_for_readers(walk_.shown_step());
    if (figures.empty()) return;
    const Tip tip{tr("The code or picture that a class sees at this step")};
    const ButtonKind kind = run_.figures_shown ? ButtonKind::kChosen : ButtonKind::kPlain;
    column_.gap(Gap::kMedium);
    column_.flow(
        {piece::button("lesson.figures", {.label = tr("From the slides"), .kind = kind, .tip = tip},
                       [&run = run_] { run.figures_shown = !run.figures_shown; })});
    if (run_.figures_shown) add_prose(column_, figures, guide_.prose, run_.path());
  }

  void add_hint(const lesson::Hint& hint) {
    if (!run_.hint_shown) return;
    const auto content = [&](Column& card) {
      card.text(tr("Hint"), bold(type_.faint));
      add_prose(card, hint.blocks, guide_.remark, run_.path());
    };
    // Column::card() cannot hold an image, so draw the background here, before the content.
    constexpr float kInside = length(Gap::kMedium), kCorner = 7;
    column_.gap(Gap::kMedium);
    column_.padded(-length(Gap::kSmall), Gap::kNone, [&](Column& wide) {
      scene::Box box = wide.used();
      box.h = height_of(c_.gui, box.w, kInside, Gap::kMedium, content);
      wide.surface().list().rect(box, kCorner, {.fill = t_.sunken});
      wide.padded(kInside, Gap::kMedium, content);
    });
    column_.gap(Gap::kMedium);
  }

  // Only an author can use a line number.
  void add_error() {
    const scene::Style danger = colored(guide_.remark, t_.danger);
    column_.gap(Gap::kLarge);
    if (run_.is_edited || run_.is_on_trial()) {
      column_.paragraph(tr("This lesson's file has an error: {1}", run_.error), danger);
    } else {
      column_.paragraph(tr("This lesson cannot go on, because it has an error in this step. It is "
                           "not your fault."),
                        danger);
      column_.paragraph(tr("Its author can find it with raftarium lesson check."), guide_.note);
    }
    column_.paragraph(tr("It is reloaded as soon as it changes."), guide_.note);
  }

  void add_way_in() {
    const std::optional<lesson::WayIn>& way = walk_.lesson().way_in;
    if (!way) return;
    lesson::Text text = way->text;
    text.insert(text.begin(), {.text = tr("Look inside:") + " ", .strong = true, .link = ""});
    column_.gap(Gap::kSmall);
    add_text(column_, text, guide_.prose);
  }

  void add_summary() {
    const lesson::Score score = walk_.score();
    column_.rule();
    column_.paragraph(tr("That was the lesson"), type_.subtitle);
    // A lesson that was opened at its end has passed its questions.
    if (score.answered > 0) {
      column_.paragraph(tr("Predicted right: {1} of {2}", score.right, score.asked), guide_.row);
      for (const auto* predict : lesson::parts_of<lesson::Predict>(walk_.lesson().steps))
        add_prediction_result(column_, walk_, *predict);
    }
    if (!run_.is_on_trial())
      column_.flow(
          {piece::button("lesson.all", {.label = tr("All lessons")}, c_.sends(action::kLessons))},
          Gap::kMedium);
    bool has_heading = false;
    for (const auto* block : lesson::parts_of<lesson::Commands>(walk_.lesson().steps)) {
      if (block->doing != lesson::Doing::kHidden) continue;
      for (const scenario::Statement& statement : block->statements) {
        const sim::Command* command = scenario::known_command(statement);
        if (command == nullptr) continue;
        if (!std::exchange(has_heading, true)) column_.paragraph(tr("Now revealed"), type_.soft);
        column_.text(words::order_words(*command, scenario::print(*command)), guide_.row);
      }
    }
  }

  PanelContext& c_;
  LessonRun& run_;
  const lesson::Walkthrough& walk_;
  Column& column_;
  const scene::Theme& t_;
  const Type& type_;
  const GuideType guide_;
};

GuideStrip lesson_notice(const char* id, scene::Color background, const std::string& text,
                         const Piece& button) {
  return {id, background, [text, button](Column& column) {
            column.line({piece::text(text, column.type().body), piece::fill(), button});
          }};
}

// A notice with a button that opens the page that the step refers to. A small window has no room to
// show that page beside the lesson.
GuideStrip page_notice(PanelContext& c, Page page) {
  const ButtonOptions options{
      .label = tr(info(page).title),
      .tip = {tr("Show it in place of the lesson"), tr("Page Down brings the lesson back."), ""}};
  return lesson_notice("###lesson_page", c.gui.theme->sunken, tr("This step looks at"),
                       piece::button("lesson.page", options, [&c, page] {
                         c.state.page = page;
                         c.state.pane_open = true;
                         c.out.emplace_back(action::kAllTools);
                       }));
}

// A notice with a button that returns to the lesson after the learner has left its script.
GuideStrip way_back_notice(const PanelContext& c) {
  const ButtonOptions options{
      .label = tr("Back to the lesson"),
      .tip = {tr("Go to the lesson's current step"), tr("What you did is kept as a branch."), ""}};
  return lesson_notice("###lesson_back", c.gui.theme->select, tr("You have left the lesson's run"),
                       piece::button("lesson.return", options, c.sends(action::kLessonReturn)));
}

bool waits_for_learner(const LessonRun& run) {
  const Waits waits = run.walk().waits();
  return waits == Waits::kAnswer || (waits == Waits::kGoal && !run.has_reached_goal());
}

Piece lesson_next_button(const PanelContext& c, const LessonRun& run) {
  const auto next = [&](Action action, const std::string& label, std::string what,
                        bool is_lit = true, bool enabled = true) {
    if (action == action::kLessonNext && enabled) what += " [Page Down]";
    return piece::at_least(
        Share::kQuarter, footer_button(c, "lesson.next",
                                       {.label = label,
                                        .kind = is_lit ? ButtonKind::kPrimary : ButtonKind::kPlain,
                                        .enabled = enabled,
                                        .tip = {what}},
                                       action));
  };
  if (run.moves)
    return next(action::kLessonNext, tr("Next"), tr("Show at once how this ends"), false);
  if (waits_for_learner(run) || run.walk().waits() == Waits::kStuck) {
    return next(
        action::kLessonNext, tr("Next"),
        run.walk().asked() != nullptr ? tr("Choose an answer first") : tr("Reach the goal first"),
        false, false);
  }
  if (!run.walk().finished()) return next(action::kLessonNext, tr("Next"), tr("To the next step"));
  if (!run.next_path().empty())
    return next(action::kLessonFollowing, tr("Next lesson"), tr("Open the lesson that follows"));
  if (run.is_on_trial()) return next(action::kLessonClose, tr("Close"), tr("Close the lesson"));
  return next(action::kLessonClose, tr("To the course"),
              tr("Close the lesson, and go to the course"));
}

// The way past a question or a task.
Piece lesson_show_button(const PanelContext& c, const LessonRun& run) {
  const bool asks = run.walk().asked() != nullptr && !run.moves;
  const Tip tip =
      asks ? Tip{tr("Go on without a prediction") + " [Page Down]", tr("The right one is shown.")}
           : Tip{tr("Play the model answer") + " [Page Down]",
                 tr("What you did is kept as a branch.")};
  return footer_button(c, "lesson.show",
                       {.label = asks ? tr("Skip") : tr("Show me"),
                        .enabled = waits_for_learner(run) && !run.moves,
                        .tip = tip},
                       action::kLessonNext);
}

Piece lesson_inside_button(const PanelContext& c, const LessonRun& run) {
  if (!run.finished() || !run.walk().lesson().way_in) return piece::none();
  return footer_button(c, "lesson.inside",
                       {.label = tr("Look inside"),
                        .tip = {tr("Open the event that the lesson was about"),
                                tr("This closes the lesson, and opens its own run."), ""}},
                       action::kLessonInside);
}

GuideStrip lesson_footer(const PanelContext& c, const LessonRun& run) {
  const lesson::Walkthrough& walk = run.walk();
  const bool first = walk.beat() == 0;
  const ButtonOptions back{
      .label = tr("Back"),
      .enabled = !first,
      .tip = {first ? tr("This is the first step") : tr("To the previous step [Page Up]"),
              first ? "" : tr("Time goes back with it."), ""}};
  // Offer the hint only after the learner has answered the question.
  const auto parts = walk.shown_step().parts.begin();
  const bool has_hint = asks_for_own_commands(run) ||
                        std::any_of(parts + static_cast<std::ptrdiff_t>(walk.shown_beat().first),
                                    parts + static_cast<std::ptrdiff_t>(walk.shown_beat().end),
                                    [](const lesson::Part& part) {
                                      return std::holds_alternative<lesson::Hint>(part);
                                    });
  const ButtonOptions hint{.label = tr("Hint"),
                           .kind = run.hint_shown ? ButtonKind::kChosen : ButtonKind::kPlain,
                           .enabled = has_hint && walk.asked() == nullptr && !run.movement,
                           .tip = {run.hint_shown ? tr("Hide the hint") : tr("Show the hint")}};
  // A beat has no buttons that it has no use for.
  const bool is_over = run.finished() || (walk.sentence() != nullptr && !waits_for_learner(run));
  return guide_footer(c, "###lesson_footer",
                      {footer_button(c, "lesson.back", back, action::kLessonBack),
                       (is_over || walk.sentence() != nullptr) && !has_hint
                           ? piece::none()
                           : footer_button(c, "lesson.hint", hint, action::kLessonHint),
                       is_over ? piece::none() : lesson_show_button(c, run), piece::fill(),
                       lesson_inside_button(c, run), lesson_next_button(c, run)});
}

}  // namespace

void draw_lesson(PanelContext& c, LessonRun& run) {
  std::vector<GuideStrip> strips;
  // Story names the older rules to the author.
  add_rules_strip(c, run.path(), run.walk().lesson().config.rules,
                  run.is_on_trial() ? std::nullopt : run.outdated, strips);
  if (run.away && run.walk().waits() != Waits::kGoal) {
    strips.push_back(way_back_notice(c));
  } else if (const auto page = run.focused_page(); page && !c.layout.has_pane) {
    strips.push_back(page_notice(c, *page));
  }
  strips.push_back(lesson_footer(c, run));
  show_guide_pane(
      c, "###lesson", [&](Column& column) { LessonPane(c, run, column).draw(); },
      std::move(strips));
}

}  // namespace ui
