// The dialog Make exercises, for new logs or for those that the user has drawn.
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/draw_logs/dialogs.h"
#include "app/front_ends/window/features/draw_logs/set_up.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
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

void add_problem_choices(PanelContext& c, Column& box, Exercising& sheets) {
  constexpr std::uint64_t kOneSheet = 4, kFew = 20, kUsual = 40, kMany = 120;
  if (sheets.has_own_logs()) {
    box.text(tr("The problems are about the logs that you have drawn. Each comes with its answer "
                "and the reason."),
             box.type().soft);
    box.row(tr("Problems"), tr("A page has four."),
            {piece::either("exercises.sheets", tr_later("One page"), tr_later("All"),
                           sheets.one_sheet)});
    return;
  }
  box.text(tr("Each problem has other logs, and comes with its answer and the reason."),
           box.type().soft);
  box.row(tr("Problems"), tr("A page has four."),
          {number_choice("exercises.count", sheets.order.count, {kOneSheet, kFew, kUsual, kMany})});
  box.row(tr("Level"), exercises::level_words(sheets.order.level).text(),
          {number_choice("exercises.level", sheets.order.level,
                         {1, exercises::Order{}.level, exercises::kLevels})});
  box.field(tr("Seed. The same seed gives the same problems, so keep it to yourself."),
            {piece::input("exercises.seed", c.state.dialog.seed, {})});
}

void add_file_choices(PanelContext& c, Column& box, Exercising& sheets) {
  const auto format = [&sheets](const char* label, ExerciseFormat which) {
    return piece::Option{label, sheets.format == which,
                         [&sheets, which] { sheets.format = which; }};
  };
  box.field(tr("Format"),
            {piece::choice(
                "exercises.format",
                {format("PDF", ExerciseFormat::kPdf), format("HTML", ExerciseFormat::kHtml),
                 format(tr_later("Moodle XML"), ExerciseFormat::kMoodle),
                 format("QTI", ExerciseFormat::kQti), format("JSON", ExerciseFormat::kJson)})});
  box.text(tr("HTML is a page to print, and QTI is for Canvas."), box.type().small);
  if (sheets.needs_desktop()) {
    return add_download_hint(
        c, box, tr("A PDF needs the desktop program. Or choose HTML, and print that as a PDF."));
  }
  if (c.state.in_browser) box.text(tr("Only PDF needs the desktop program."), box.type().small);
  if (sheets.is_for_paper()) {
    box.row(tr("The key has a file of its own"), tr("Then students can get the exercises' file."),
            {piece::toggle("exercises.key_apart", sheets.key_apart)});
  }
}

void add_sheet_preview(PanelContext& c, Column& box, Exercising& sheets) {
  bool shows_sheet = !sheets.shows_key;
  box.line({piece::either("exercises.preview", tr_later("First page"), tr_later("Its key"),
                          shows_sheet)});
  sheets.shows_key = !shows_sheet;
  box.gap(Gap::kSmall);
  box.line({drawing::sheet_preview(c, box.width())});
}

}  // namespace

void draw_exercises(PanelContext& c, DialogBox& box) {
  Exercising& sheets = c.part<SettingUp>().exercising();
  const std::optional<std::uint64_t> seed = scenario::to_number(c.state.dialog.seed);
  sheets.order.seed = seed.value_or(sheets.order.seed);
  if (const auto& problems = sheets.first_problems(); !problems) {
    box.paragraph(problems.error().message, box.type().body);
    return box.foot(Foot{});
  }
  constexpr std::size_t kHalves = 2;
  box.grid(kHalves, kHalves, Cell::kText, [&](Column& half, std::size_t i) {
    if (i > 0) return add_sheet_preview(c, half, sheets);
    add_problem_choices(c, half, sheets);
    add_file_choices(c, half, sheets);
  });
  box.error();
  if (sheets.needs_desktop()) return box.foot(Foot{});
  box.foot({.yes = tr("Save…"), .on_yes = [&] {
              if (seed) return sheets.ask_where();
              c.state.dialog.error = tr("the seed must be a whole number, 0 or more");
            }});
}

}  // namespace ui
