// The dialogs of Draw logs: what to start from, logs as text, and exercises.
#include "app/front_ends/window/panels/dialogs/dialogs.h"
#include "app/front_ends/window/panels/set_up/set_up.h"
#include "app/front_ends/window/state/file_dialog.h"
#include "app/front_ends/window/state/outside.h"
#include "app/simulation/scenario/cursor.h"

namespace ui {
namespace {

Piece number_choice(const std::string& name, std::uint64_t& chosen,
                    std::initializer_list<std::uint64_t> numbers) {
  std::vector<piece::Option> options;
  for (const std::uint64_t number : numbers)
    options.push_back(
        {std::to_string(number), chosen == number, [&chosen, number] { chosen = number; }});
  return piece::choice(name, std::move(options));
}

void ask_where_to_write_exercises(PanelContext& c) {
  const std::optional<std::uint64_t> seed = scenario::to_number(c.state.dialog.seed);
  if (!seed) {
    c.state.dialog.error = tr("the seed must be a whole number, 0 or more");
    return;
  }
  c.setting_up->order.seed = *seed;
  ask_where_to_write(c.state, Writing::kExercises, "exercises" + ending_of(c.setting_up->format));
}

}  // namespace

void draw_start_from(PanelContext& c, DialogBox& box) {
  add_starts(c, box);
  box.foot({.no = tr("Close")});
}

void draw_paste_logs(PanelContext& c, DialogBox& box) {
  constexpr std::size_t kLines = 9;
  DialogState& dialog = c.state.dialog;
  box.paragraph(
      tr("Paste or type one log on each line, such as n1: 1 1 4. A spreadsheet's cells and a "
         "scenario with boot lines work, too."),
      box.type().soft);
  box.line({piece::input("paste.text", dialog.path, {.focus = dialog.fresh, .lines = kLines})});
  box.error();
  box.foot(Pieces{
      piece::fill(), box.close_button(tr("Cancel")),
      piece::button("dialog.yes", {.label = tr("Use these logs"), .kind = ButtonKind::kPrimary},
                    [&] { c.out.emplace_back(ReadLogs{dialog.path}); })});
}

void draw_exercises(PanelContext& c, DialogBox& box) {
  constexpr std::uint64_t kOneSheet = 4, kFew = 20, kUsual = 40, kMany = 120;
  SettingUp& set_up = *c.setting_up;
  if (kInBrowser) set_up.format = ExerciseFormat::kJson;
  const auto format = [&](const char* label, ExerciseFormat which) {
    return piece::Option{label, set_up.format == which,
                         [&set_up, which] { set_up.format = which; }};
  };
  box.paragraph(tr("Each problem has other logs, and comes with its answer and the reason."),
                box.type().soft);
  box.row(tr("Problems"), tr("A sheet has four."),
          {number_choice("exercises.count", set_up.order.count, {kOneSheet, kFew, kUsual, kMany})});
  box.row(tr("Level"), exercises::level_words(set_up.order.level).text(),
          {number_choice("exercises.level", set_up.order.level,
                         {1, exercises::Order{}.level, exercises::kLevels})});
  box.row(
      tr("Format"),
      kInBrowser ? tr("The other formats need the desktop program.") : tr("QTI is for Canvas."),
      {piece::choice("exercises.format", {format("PDF", ExerciseFormat::kPdf),
                                          format(tr_later("Moodle XML"), ExerciseFormat::kMoodle),
                                          format("QTI", ExerciseFormat::kQti),
                                          format("JSON", ExerciseFormat::kJson)})});
  box.field(tr("Seed. The same seed gives the same problems, so keep it to yourself."),
            {piece::input("exercises.seed", c.state.dialog.seed, {})});
  box.error();
  box.foot({.yes = tr("Save…"), .on_yes = [&] { ask_where_to_write_exercises(c); }});
}

}  // namespace ui
