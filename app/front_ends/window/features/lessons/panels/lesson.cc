// The pane of an open lesson: the step's text, questions and goal, and the buttons below them.
#include <algorithm>
#include <utility>
#include <variant>

#include "app/explaining/explain/sentences.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/drawings/marks.h"
#include "app/front_ends/window/features/lessons/panels/guide_pane.h"
#include "app/front_ends/window/features/lessons/panels/lesson_slider.h"
#include "app/front_ends/window/features/lessons/panels/lessons.h"
#include "app/front_ends/window/features/lessons/panels/prediction.h"
#include "app/front_ends/window/features/lessons/requests.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/widgets/rich_text.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/orders.h"
#include "app/teaching/lesson/deed.h"
#include "app/teaching/lesson/goal_words.h"
#include "app/teaching/lesson/lesson.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/walkthrough.h"
#include "app/teaching/lesson/wall_figures.h"

namespace ui {
namespace {

using lesson::Waits;

// All parts of one kind, from all steps.
template <class Part>
std::vector<const Part*> lesson_parts(const lesson::Lesson& lesson) {
  std::vector<const Part*> out;
  for (const lesson::Step& step : lesson.steps) {
    for (const lesson::Part& part : step.parts) {
      if (const auto* found = std::get_if<Part>(&part)) out.push_back(found);
    }
  }
  return out;
}

// The first command that a beginner can read, in words.
std::string first_deed(const lesson::Commands& commands) {
  for (const scenario::Statement& statement : commands.statements) {
    const auto* command = std::get_if<sim::Command>(&statement.what);
    if (command != nullptr && !sim::is_one_of<sim::SetOption, sim::SetTimer, sim::SetNetwork,
                                              sim::SetLink, sim::Hold, sim::SetMistake>(*command))
      return words::order_words(*command, "");
  }
  const auto has = [&commands](bool (*is)(const scenario::Statement&)) {
    return std::any_of(commands.statements.begin(), commands.statements.end(), is);
  };
  if (!has(scenario::is_statement_of<sim::Command>)) {
    if (has(scenario::moves_time)) return tr("Time passes");
    if (has(scenario::is_expectation)) return tr("The lesson checks the cluster");
    if (has(scenario::is_statement_of<scenario::Say, scenario::Bookmark>))
      return tr("The lesson adds a note");
  }
  return tr("The lesson prepares the cluster");
}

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
    for (std::size_t i = 0; i < run_.parts_in_sight(); ++i) {
      if (i == run_.new_from) newest_top = column_.used().bottom();
      add_part(parts[i], i);
    }
    // A hint may come after the current goal in the lesson's file. Show such hints too.
    const bool hints = walk_.asked() == nullptr && !run_.movement;
    for (std::size_t i = walk_.shown_parts(); hints && i < parts.size(); ++i) {
      if (const auto* hint = std::get_if<lesson::Hint>(&parts[i])) add_hint(*hint);
    }
    if (!run_.error.empty()) add_error();
    if (run_.finished()) {
      add_way_in();
      add_summary();
    }
    run_.spare = column_.surface().h() - column_.used().bottom() - length(Gap::kMedium);
    // The step is complete without them, so they may lie below the edge of the pane.
    if (hints && run_.parts_in_sight() == parts.size()) add_wall_figures();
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

  void add_head() {
    const lesson::Lesson& lesson = walk_.lesson();
    const auto go_to = [this](std::size_t step) { c_.out.emplace_back(GoToStep{step}); };
    add_guide_head(column_, lesson.title, drawing::lesson_steps(walk_, go_to));
    if (walk_.shown_step().title != lesson.title)
      column_.paragraph(walk_.shown_step().title, guide_.lead);
  }

  void add_part(const lesson::Part& part, std::size_t number) {
    if (const auto* prose = std::get_if<lesson::Prose>(&part)) {
      column_.gap(Gap::kMedium);
      add_prose(column_, prose->blocks, guide_.prose, run_.path());
      column_.gap(Gap::kSmall);
    }
    if (const auto* commands = std::get_if<lesson::Commands>(&part))
      add_commands(*commands, number);
    if (const auto* goal = std::get_if<lesson::Goal>(&part)) add_goal(*goal);
    if (const auto* hint = std::get_if<lesson::Hint>(&part)) add_hint(*hint);
    if (const auto* predict = std::get_if<lesson::Predict>(&part))
      add_prediction(c_, column_, run_, *predict);
    if (const auto* slider = std::get_if<lesson::Slider>(&part))
      add_slider(c_, column_, run_, *slider, guide_.prose);
  }

  // Says in words what the lesson did first. A click shows all its lines.
  void add_commands(const lesson::Commands& commands, std::size_t number) {
    const bool hidden = commands.doing == lesson::Doing::kHidden && !run_.finished();
    const bool not_played = commands.doing == lesson::Doing::kByHand && !walk_.goal_shown();
    if (hidden || not_played) return;
    std::vector<std::string> lines;
    for (const std::string_view line : lesson::lines_of(commands.source)) {
      const std::string_view text = lesson::trimmed(line);
      if (!text.empty() && text.front() != '#') lines.push_back("> " + std::string(text));
    }
    if (lines.empty()) return;
    const std::string more = run_.lines_shown ? "" : "…";
    if (!run_.lines_shown) lines = {first_deed(commands)};
    const scene::Style style = run_.lines_shown ? type_.small_code : type_.small;
    const Tip tip{
        tr("What the lesson did to the cluster"),
        run_.lines_shown ? tr("Click to see one line only") : tr("Click to see every line"), ""};
    const Touch touch = column_.item("lesson.lines:" + std::to_string(number),
                                     {.focusable = false, .tip = tip}, [&](Column& item) {
                                       for (const std::string& line : lines) {
                                         item.caption(line, style, more, style);
                                       }
                                     });
    if (touch.clicked) run_.lines_shown = !run_.lines_shown;
  }

  void add_wall_figures() {
    const std::vector<lesson::Block> figures = lesson::figures_for_readers(walk_.shown_step());
    if (figures.empty()) return;
    const Tip tip{tr("The code or picture that a class sees at this step")};
    const Touch touch = column_.item("lesson.figures", {.tip = tip}, [&](Column& item) {
      item.caption(tr("From the slides"), type_.small, run_.figures_shown ? "" : "…", type_.small);
    });
    if (touch.clicked) run_.figures_shown = !run_.figures_shown;
    if (run_.figures_shown) add_prose(column_, figures, guide_.prose, run_.path());
  }

  void add_goal(const lesson::Goal& goal) {
    const std::optional<sim::Command> deed = lesson::deed_of(goal);
    const bool did = deed && walk_.goal_reached() && !walk_.goal_shown();
    const bool reached = did || (walk_.goal_reached() && (!run_.movement || run_.movement->goal));
    const std::string state =
        reached ? (walk_.goal_shown() ? tr("shown") : tr("reached")) : tr("not yet");
    column_.gap(Gap::kMedium);
    column_.between({piece::label(tr("Goal"), type_.heading)},
                    [&](Column& middle) {
                      const std::optional<std::string> told =
                          deed ? words::order_words(*deed, scenario::print(*deed))
                               : lesson::goal_words(goal.predicate);
                      middle.text(told.value_or(scenario::print(goal.predicate)),
                                  told ? type_.body : type_.code);
                    },
                    {reached ? piece::icon(scene::Icon::kCheck, t_.ink) : piece::none(),
                     piece::label(state, colored(type_.small, reached ? t_.ink : t_.ink2))});
    if (did) column_.text(lesson::own_run_words(), type_.small);
    column_.gap(Gap::kMedium);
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

  void add_error() {
    const scene::Style danger = colored(type_.body, t_.danger);
    column_.gap(Gap::kLarge);
    if (run_.own_run) {
      column_.paragraph(tr("This lesson's file has an error: {1}", run_.error), danger);
      column_.paragraph(tr("It is reloaded as soon as it changes."), type_.soft);
      return;
    }
    column_.paragraph(tr("The lesson cannot go on from your run: {1}", run_.error), danger);
    column_.flow({piece::button("lesson.own_run",
                                {.label = tr("Go on with the lesson's own run"),
                                 .tip = {tr("Play the lesson up to here with its own answers"),
                                         tr("Your run is kept as a branch."), ""}},
                                c_.sends(action::kLessonOwnRun))});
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
    if (score.asked > 0) {
      column_.paragraph(tr("Predicted right: {1} of {2}", score.right, score.asked), guide_.row);
      for (const auto* predict : lesson_parts<lesson::Predict>(walk_.lesson()))
        add_prediction_result(column_, walk_, *predict);
    }
    std::string hidden;
    for (const auto* commands : lesson_parts<lesson::Commands>(walk_.lesson())) {
      if (commands->doing == lesson::Doing::kHidden) hidden += commands->source;
    }
    if (hidden.empty()) return;
    column_.paragraph(tr("Now revealed"), type_.soft);
    for (const std::string_view line : lesson::lines_of(hidden))
      column_.line({piece::text(std::string(line), colored(type_.small_code, t_.ink))});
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
                       }));
}

// A notice with a button that returns to the lesson after the learner has left its script.
GuideStrip way_back_notice(const PanelContext& c, const LessonRun& run) {
  const bool task = run.walk().waits() == Waits::kGoal;
  const ButtonOptions options{
      .label = task ? tr("Begin the task again") : tr("Back to the lesson"),
      .tip = {task ? tr("To where the task began") : tr("Go to the lesson's current step"),
              tr("What you did is kept as a branch."), ""}};
  return lesson_notice("###lesson_back", c.gui.theme->select,
                       task ? tr("Not there yet") : tr("You have left the lesson's run"),
                       piece::button("lesson.return", options, c.sends(action::kLessonReturn)));
}

Piece lesson_next_button(const PanelContext& c, const LessonRun& run) {
  const lesson::Walkthrough& walk = run.walk();
  const auto next = [&](ButtonKind kind, Action action, const std::string& label, std::string what,
                        const std::string& more) {
    if (action == action::kLessonNext) what += " [Page Down]";
    return footer_button(c, "lesson.next", {.label = label, .kind = kind, .tip = {what, more, ""}},
                         action);
  };
  if (run.moves) {
    return next(ButtonKind::kPlain, action::kLessonNext, tr("To the end"),
                tr("Show at once how this ends"), tr("Space stops and starts it."));
  }
  if (walk.waits() == Waits::kAnswer) {
    return next(ButtonKind::kPlain, action::kLessonNext, tr("Skip"),
                tr("Go on without a prediction"), tr("The right one is shown."));
  }
  if (walk.waits() == Waits::kStuck) {
    return next(ButtonKind::kPlain, action::kLessonOwnRun, tr("Go on"),
                tr("Play the lesson up to here with its own answers"),
                tr("Your run is kept as a branch."));
  }
  if (walk.waits() == Waits::kGoal) {
    return next(ButtonKind::kPlain, action::kLessonNext, tr("Show me"), tr("Play the model answer"),
                tr("From the start of the task. What you did is kept as a branch."));
  }
  if (!walk.at_last_step()) {
    return next(ButtonKind::kPrimary, action::kLessonNext, tr("Next"), tr("To the next step"),
                tr("Continues from the lesson's current step."));
  }
  if (!run.next_path().empty()) {
    return next(ButtonKind::kPrimary, action::kLessonFollowing, tr("Next lesson"),
                tr("Open the lesson that follows"), "");
  }
  return next(ButtonKind::kPrimary, action::kLessonClose, tr("Close"),
              tr("Close the lesson; the run stays"), "");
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
  const bool first = walk.step() == 0;
  const ButtonOptions back{
      .label = tr("Back"),
      .kind = ButtonKind::kQuiet,
      .enabled = !first,
      .tip = {first ? tr("This is the first step") : tr("To the previous step [Page Up]"),
              first ? "" : tr("Time goes back with it."), ""}};
  const ButtonOptions hint{.label = tr("Hint"),
                           .kind = run.hint_shown ? ButtonKind::kChosen : ButtonKind::kPlain,
                           .tip = {run.hint_shown ? tr("Hide the hint") : tr("Show the hint")}};
  const auto& parts = walk.shown_step().parts;
  const bool has_hint = std::any_of(parts.begin(), parts.end(), [](const lesson::Part& part) {
    return std::holds_alternative<lesson::Hint>(part);
  });
  // Offer the hint only after the learner has answered the question.
  const bool offered = has_hint && walk.asked() == nullptr && !run.movement;
  return guide_footer(
      c, "###lesson_footer",
      {footer_button(c, "lesson.back", back, action::kLessonBack),
       offered ? footer_button(c, "lesson.hint", hint, action::kLessonHint) : piece::none(),
       piece::fill(), lesson_inside_button(c, run), lesson_next_button(c, run)});
}

}  // namespace

void draw_lesson(PanelContext& c, LessonRun& run) {
  std::vector<GuideStrip> strips;
  if (run.away) {
    strips.push_back(way_back_notice(c, run));
  } else if (const auto page = run.focused_page(); page && !c.layout.has_pane) {
    strips.push_back(page_notice(c, *page));
  }
  strips.push_back(lesson_footer(c, run));
  show_guide_pane(
      c, "###lesson", [&](Column& column) { LessonPane(c, run, column).draw(); }, std::move(strips),
      guide_top(c, run.number(),
                tr("step {1} of {2}", run.walk().step() + 1, run.walk().lesson().steps.size()),
                action::kLessonClose,
                run.is_on_trial() ? "" : tr("Your step and your answers are kept.")));
}

}  // namespace ui
