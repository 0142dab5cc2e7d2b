// The scenario's name with its menu, and the banners.
#include <algorithm>
#include <array>
#include <utility>

#include "app/explaining/script/trial_words.h"
#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/core_in_step.h"
#include "app/front_ends/window/features/step/editor/script_pane.h"
#include "app/front_ends/window/features/step/requests.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/features/watch/panels/bar.h"
#include "app/front_ends/window/state/program.h"

namespace ui {
namespace {

constexpr float kHeadLeft = 14, kHeadRight = 10;
constexpr scene::Style kScriptButtonWords{.size = 13, .weight = 500};

void draw_head_border(Surface& s) {
  s.list().rect({0, s.h() - 1, s.w(), 1}, 0, {.fill = s.t().divider});
}

void draw_scenario_menu(PanelContext& c) {
  constexpr std::array kActions = {action::kNewScenario,   action::kOpen,
                                   action::kExamples,      action::kSaveScenario,
                                   action::kSaveRecording, action::kRunScenario};
  if (!ImGui::IsPopupOpen("menu.script")) return;
  std::vector<MenuItem> items;
  for (const Action action : kActions) items.push_back(menu_item_of(c, info(action)));
  const int chosen = menu(c.gui, "menu.script", c.state.menu_at, "", items);
  if (chosen >= 0) c.out.emplace_back(kActions[static_cast<std::size_t>(chosen)]);
}

std::string script_title(const PanelContext& c) {
  if (c.run.shown_trace() != nullptr) return tr("Faults and requests");
  if (!c.state.own<ScenarioFileState>().name.empty()) return c.state.own<ScenarioFileState>().name;
  return c.part<Scripting>().is_scenario() ? tr("Scenario") : tr("Commands so far");
}

// Draws "saved" or the button that saves. Returns its left edge.
float draw_saving(PanelContext& c, Surface& s) {
  const scene::Point end{s.w() - kHeadRight, (s.h() - 1) / 2};
  const std::string read_only = c.part<Scripting>().why_read_only();
  if (!read_only.empty() ||
      c.state.own<ScenarioFileState>().saved == ScenarioFileState::Saved::kSaved) {
    // The name matters more than the word "saved".
    constexpr float kBesideName = 90;
    if (read_only.empty() && s.list().width(script_title(c), {.weight = 600}) + kBesideName > s.w())
      return s.w();
    const std::string word = read_only.empty() ? tr("saved") : tr("read-only");
    const scene::Style style{.size = 13, .color = s.t().ink3};
    const float left = end.x - s.list().width(word, style);
    s.list().text(left, end.y + 5, word, style);
    s.tip("script.state", scene::Box{left, 0, end.x - left, s.h()}, {read_only});
    return left;
  }
  // For a live run, Ctrl+S saves a recording.
  const bool is_text = c.part<Scripting>().is_scenario();
  const ActionInfo& row = info(is_text ? action::kSave : action::kSaveScenario);
  ButtonOptions save{.label = is_text ? tr("Save") : tr(row.label), .key = key_of(row)};
  if (s.w() < kNarrowScript) save = {.label = tr("Save"), .tip = bar_tip(row.action)};
  if (script_button(s, "script.save", end, save)) c.out.emplace_back(row.action);
  return end.x - script_button_width(s.gui(), save);
}

void draw_script_title(PanelContext& c, const scene::Box& box) {
  Pane s(c.gui, "###script_title", box, c.gui.theme->panel);
  draw_head_border(s);
  const float middle = (s.h() - 1) / 2;
  const scene::Style name_style{.color = s.t().ink, .weight = 600};
  const scene::Style state_style{.size = 13, .color = s.t().warn};
  const std::string state =
      c.state.own<ScenarioFileState>().saved == ScenarioFileState::Saved::kEdited &&
              s.w() >= kNarrowScript
          ? tr("edited")
          : "";
  const float room = draw_saving(c, s) - kHeadLeft - (state.empty() ? 26.0F : 36.0F) -
                     s.list().width(state, state_style);
  const std::string whole = script_title(c);
  const std::string name = scene::shortened(*c.gui.fonts, whole, room, name_style);
  const scene::Box button{kHeadLeft - 6, middle - 13, s.list().width(name, name_style) + 28, 26};
  const Touch touch = s.touch("script.menu", button);
  if (name != whole) s.tip("script.menu", touch, {whole});
  if (touch.hovered) s.list().rect(button, 6, {.fill = s.t().select});
  s.list().text(kHeadLeft, middle + 5, name, name_style);
  draw_bar_arrow(s, {button.right() - 9, middle}, BarArrow::kDown);
  s.list().text(button.right() + 4, middle + 5, state, state_style);
  if (touch.clicked) {
    ImGui::OpenPopup("menu.script");
    c.state.menu_at = s.at(button.x, button.bottom() + 2);
  }
  draw_scenario_menu(c);
}

struct ScriptBanner {
  struct Choice {
    std::string name{};
    ButtonOptions button{};
    Request request{};
  };
  std::string words{};
  std::vector<Choice> choices{};
  float progress = 0;
};

float choices_width(const PanelContext& c, const ScriptBanner& banner) {
  float width = 0;
  for (const ScriptBanner::Choice& choice : banner.choices)
    width += script_button_width(c.gui, choice.button) + 8;
  return width;
}

void draw_script_banner(PanelContext& c, const char* id, ScriptBanner banner, scene::Box& rest,
                        scene::Box (*cut)(scene::Box&, float) = cut_top) {
  constexpr float kLine = 17;
  constexpr std::size_t kMostLines = 5;
  if (banner.words.empty()) return;
  // In a narrow pane, the buttons stand below the words, without their keys.
  const float below = rest.w < kNarrowScript ? 32 : 0;
  for (ScriptBanner::Choice& choice : banner.choices) {
    if (below > 0) choice.button.key.clear();
  }
  const scene::Style style{.size = 13, .color = c.gui.theme->ink};
  float x = rest.w - kHeadRight - choices_width(c, banner);
  const float room = (below > 0 ? rest.w - kHeadRight : x) - kHeadLeft;
  std::vector<std::string> lines = wrapped(*c.gui.fonts, banner.words, room, style);
  if (lines.size() > kMostLines) {
    lines.resize(kMostLines);
    lines.back() += "…";
  }
  const float words = kLine * static_cast<float>(lines.size());
  Pane s(c.gui, id, cut(rest, std::max(44.0F, words + 10 + below)), c.gui.theme->raised);
  draw_head_border(s);
  if (banner.progress > 0)
    s.list().rect({0, s.h() - 2, s.w() * banner.progress, 2}, 0, {.fill = s.t().ink2});
  float baseline = (s.h() - below - words) / 2 - 4;
  for (const std::string& line : lines)
    s.list().text_within(kHeadLeft, baseline += kLine, line, room, style);
  for (const ScriptBanner::Choice& choice : banner.choices) {
    x += script_button_width(s.gui(), choice.button) + 8;
    if (script_button(s, choice.name, {x, below > 0 ? s.h() - 20 : s.h() / 2}, choice.button))
      c.out.push_back(choice.request);
  }
}

ScriptBanner file_banner(const PanelContext& c) {
  if (!c.state.own<ScenarioFileState>().changed_outside) return {};
  return {tr("Another program changed this file."),
          {{"script.load", {.label = tr("Load it")}, AnswerChangedFile{true}},
           {"script.keep", {.label = tr("Keep mine")}, AnswerChangedFile{false}}}};
}

ScriptBanner offer_banner(const PanelContext& c) {
  const ScenarioFile::Offer* const offer = c.part<ScenarioFile>().offer();
  if (offer == nullptr) return {};
  return {offer->file_has_changed
              ? tr("There is unsaved text for this file, but the file has changed since.")
              : tr("Raftarium ended before you saved your edits of this file."),
          {{"script.restore",
            {.label = tr("Restore them"), .tip = {tr("Undo brings the file's text back")}},
            AnswerUnsavedText{true}},
           {"script.later",
            {.label = tr("Later"), .tip = {tr("File > Recover keeps the text")}},
            AnswerUnsavedText{false}}}};
}

ScriptBanner requests_banner(const Scripting& scripting, ScriptPane& pane) {
  const script::Outcome* const ran = scripting.own_outcome();
  if (pane.text_id != scripting.text_id()) pane.requests = {};
  if (ran != nullptr && ran->run.verdict &&
      std::exchange(pane.watched, scripting.own_outcomes()) != scripting.own_outcomes())
    pane.requests.follow(*ran);
  if (ran == nullptr || scripting.trial() || pane.requests.shifted().empty()) return {};
  const script::RequestWatch::Shifted& first = pane.requests.shifted().front();
  const std::size_t line = scripting.line_now(first.line);
  if (line == 0) return {};
  return {tr("After your edit, r{1} in line {2} means another request.", first.written, line),
          {{"script.renumber",
            {.label = tr("Renumber"),
             .tip = {tr("Write r{1} there, and correct the other lines, too", first.meant)}},
            AnswerShiftedRequests{true}},
           {"script.leave", {.label = tr("Leave it")}, AnswerShiftedRequests{false}}}};
}

ScriptBanner check_banner(const ShownCheck& check) {
  const ScriptBanner::Choice back{
      "script.back",
      {.label = tr("Go back"), .key = "Esc", .tip = {tr(info(action::kLeaveCheck).what)}},
      action::kLeaveCheck};
  return {tr(check.is_small_case ? "Small case" : "Behaviour"),
          {{"script.edit_check",
            {.label = tr("Edit a copy"), .tip = {tr(info(action::kEditCheck).what)}},
            action::kEditCheck},
           back}};
}

ScriptBanner change_banner(const PanelContext& c) {
  const Scripting& scripting = c.part<Scripting>();
  if (const std::optional<ScriptTrial>& trial = scripting.trial()) {
    return {trial->kind == ScriptTrial::Kind::kSeed
                ? tr("You are trying the run with seed {1}.", trial->number)
            : trial->kind == ScriptTrial::Kind::kCure
                ? tr("You are trying the run with {1} switched on.",
                     cure_name(static_cast<script::Cure>(trial->number)).text())
                : tr("You are trying the run without line {1}.", trial->number),
            {{"script.apply", {.label = tr("Apply")}, InScript{InScript::What::kApplyTrial}},
             {"script.back",
              {.label = tr("Go back"), .key = "Esc"},
              InScript{InScript::What::kEndTrial}}}};
  }
  if (scripting.has_left_scenario() ||
      (c.state.own<ScenarioFileState>().of_other_branch && scripting.new_line() == 0)) {
    return {scripting.has_left_scenario()
                ? tr("This is a branch. It lacks the later lines of the scenario.")
                : tr("This is a branch. The file holds the text of another one."),
            {{"script.branches", {.label = tr("Branches…")}, action::kBranches}}};
  }
  if (scripting.new_line() == 0) return {};
  return {
      scripting.first_new_line() == scripting.new_line()
          ? tr("Line {1} is new.", scripting.new_line())
          : tr("Lines {1} to {2} are new.", scripting.first_new_line(), scripting.new_line()),
      {{"script.undo", {.label = tr("Undo"), .key = key_of(info(action::kUndo))}, action::kUndo}}};
}

ScriptBanner run_banner(const PanelContext& c, std::optional<double>& running_since) {
  const Scripting& scripting = c.part<Scripting>();
  constexpr double kNoticed = 0.5;  // seconds; a quicker run gets no banner
  if (scripting.progress() == Scripting::Progress::kRunning) {
    if (!running_since) running_since = ImGui::GetTime();
    if (ImGui::GetTime() - *running_since < kNoticed) return {};
    const std::size_t line = std::max<std::size_t>(scripting.running_line(), 1);
    const std::size_t all = std::max(scripting.line_count(), line);
    const script::Line* const run = scripting.line(line).run;
    return {run != nullptr && run->to ? tr("Running line {1}, at tick {2}…", line,
                                           run->to->at.millis / sim::ticks(1).millis)
                                      : tr("Running line {1}…", line),
            {{"script.cancel", {.label = tr("Cancel")}, InScript{InScript::What::kEndTrial}}},
            static_cast<float>(line - 1) / static_cast<float>(all)};
  }
  running_since.reset();
  const ScriptBanner::Choice run{"script.run",
                                 {.label = tr("Run"), .key = key_of(info(action::kRunScenario))},
                                 action::kRunScenario};
  if (!scripting.problem().empty()) return {scripting.problem(), {run}};
  if (scripting.progress() != Scripting::Progress::kHeld) return {};
  if (lacks_program(c.run.session()))
    return {tr("The text can run only after you start your core."), {run}};
  return {tr("The last run was slow or cancelled, so the next one waits for you."), {run}};
}

}  // namespace

float script_button_width(const Gui& gui, const ButtonOptions& options) {
  const float key =
      options.key.empty() ? 0 : gui.fonts->width_in(options.key, script_style({})) + 14;
  return gui.fonts->width_in(options.label, kScriptButtonWords) + key + 20;
}

bool script_button(Surface& s, const std::string& name, scene::Point right_middle,
                   const ButtonOptions& options) {
  const float width = script_button_width(s.gui(), options);
  const scene::Box box{right_middle.x - width, right_middle.y - 13, width, 26};
  const bool clicked = button(s, name, box, {.tip = options.tip});
  const float end = s.list().text(box.x + 10, right_middle.y + 4.5F, options.label,
                                  colored(kScriptButtonWords, s.t().ink));
  if (!options.key.empty()) keycap(s, end + 8, right_middle.y, options.key, s.t().ink2);
  return clicked;
}

void draw_script_head(PanelContext& c, scene::Box& rest) {
  if (const auto check = c.part<CoreInStep>().opened_check())
    return draw_script_banner(c, "###script_check", check_banner(*check), rest);
  draw_script_title(c, cut_top(rest, c.layout.tabbed ? 35 : 41));
  draw_script_banner(c, "###script_file", file_banner(c), rest);
  draw_script_banner(c, "###script_offer", offer_banner(c), rest);
  draw_script_banner(c, "###script_change", change_banner(c), rest);
}

void draw_run_banners(PanelContext& c, ScriptPane& pane, scene::Box& rest) {
  draw_script_banner(c, "###script_requests", requests_banner(c.part<Scripting>(), pane), rest,
                     cut_bottom);
  draw_script_banner(c, "###script_run", run_banner(c, pane.running_since), rest, cut_bottom);
}

}  // namespace ui
