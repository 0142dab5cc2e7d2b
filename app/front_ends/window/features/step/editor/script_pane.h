// What the parts of the scenario's pane share. Lines count from 1, as in Scripting.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "app/explaining/script/renumber.h"
#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/step/editor/completion_list.h"
#include "app/front_ends/window/features/step/editor/find_bar.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"

namespace ui {

struct ScriptPane {
  characters::PlainText text;  // a copy of Scripting's, with the caret
  // Scripting's counters, as the last frame saw them.
  std::optional<std::uint64_t> text_id, revision;
  std::uint64_t pointed = 0;
  std::size_t followed_line = 0;  // the position's line that was last brought into sight
  float followed_note = 0;        // the height of that line's note then
  std::size_t framed_line = 0;    // Scripting has pointed to it
  std::size_t typed_line = 0;     // its error stays hidden until the caret leaves it
  bool awaits_run = false;        // the user has typed, so the next run must not scroll the text
  bool awaits_undo = false;       // the caret goes to the next change of the text
  bool focus = false;             // the editor takes the keyboard in the next frame
  enum class Lender : std::uint8_t { kNone, kEditor, kFindBar };
  Lender lender = Lender::kNone;  // a dialog has taken the keyboard from it
  std::vector<scene::Box> notes;  // where the last frame drew them
  std::size_t mends = 0;          // the line whose offer the user has just accepted
  scene::Point window;            // its size in that frame
  CompletionList completions;
  FindBar find;
  script::RequestWatch requests;
  std::uint64_t watched = 0;  // Scripting::own_outcomes() when `requests` last saw the run
  std::optional<double> running_since;
  std::optional<bool> seeds_open;  // none until the user chooses
};

// The editor's columns, as values of x.
struct ScriptColumns {
  float text = 0, results = 0, right = 0;
  bool has_times = false;
  bool is_trace = false;   // its lines have no results, and a click on the text goes there
  float air = 0;           // above and below each line
  bool is_narrow = false;  // the text has the whole width, and a result shows where it leaves room

  float notes() const { return is_narrow ? 6 : text; }
};
inline constexpr float kNarrowScript = 340;
inline constexpr float kScriptRow = 20, kScriptBaseline = 14.5F;
inline bool has_dark_paper(const scene::Theme& t) { return t.ink.g > t.sunken.g; }
// The colour behind the text: the darkest of a dark theme, or the lightest of a light one.
inline scene::Color script_paper(const scene::Theme& t) {
  return has_dark_paper(t) ? t.sunken : t.panel;
}
inline scene::Color results_paper(const scene::Theme& t) {
  return has_dark_paper(t) ? t.panel : t.canvas;
}
inline scene::Style script_style(scene::Color color, int weight = 400) {
  return {.size = 13, .color = color, .face = scene::Face::kMono, .weight = weight};
}

// --- script_head.cc
// Takes the title and the banners from the top of `rest`.
void draw_script_head(PanelContext& c, scene::Box& rest);
// The banners of a slow run and of shifted requests come while the user types. They stand at the
// bottom, so that no line moves.
void draw_run_banners(PanelContext& c, ScriptPane& pane, scene::Box& rest);
// A low button with small letters. Returns true on a click.
bool script_button(Surface& s, const std::string& name, scene::Point right_middle,
                   const ButtonOptions& options);
float script_button_width(const Gui& gui, const ButtonOptions& options);

// --- script_editor.cc
void draw_script_editor(PanelContext& c, ScriptPane& pane, scene::Box box);

// --- line_keys.cc
// Returns true if it has used the frame's key.
bool take_line_keys(const PanelContext& c, characters::PlainText& text);
// A right click in `box` opens it. Its items act on the selection, or else at the caret.
void draw_text_menu(PanelContext& c, Surface& s, ScriptPane& pane, const scene::Box& box);

// --- script_lines.cc
// Draws the shown lines. They take no clicks if the mouse is `covered`.
void draw_script_lines(PanelContext& c, Surface& s, ScriptPane& pane, TextField& field,
                       const ScriptColumns& columns, bool covered);

// --- line_notes.cc: a note is the error, or the table of a failure, below its line.
// Both return null unless the line shows one.
const script::LineError* shown_error(const PanelContext& c, const ScriptPane& pane,
                                     std::size_t line);
const script::Verdict* shown_failure(const PanelContext& c, const ScriptPane& pane,
                                     std::size_t line);
// Returns 0 if the line has no note.
float line_note_height(const PanelContext& c, const ScriptPane& pane, const ScriptColumns& columns,
                       std::size_t line);
void draw_line_note(const PanelContext& c, Surface& s, ScriptPane& pane,
                    const ScriptColumns& columns, std::size_t line, float top);

// --- script.cc
struct ScriptFold {
  std::string name{}, title{}, summary{};
  bool has_stop_sign = false;
  bool open = false;
  DrawPage measure = nullptr, draw = nullptr;  // null: the caller draws the body
  bool alarms = false;
};
// Takes the fold from the bottom of `rest`. Returns true if the user opens or closes it.
bool draw_script_fold(PanelContext& c, const ScriptFold& fold, scene::Box& rest);

}  // namespace ui
