// The longer `act` and `why_off` functions of the action table, for actions on the window.
#pragma once

#include <string>

namespace ui {

class App;

void ask_for_run(App& app);
void ask_for_file(App& app);
void ask_where_to_save(App& app);
void ask_what_to_export(App& app);
void copy_link(App& app);
void ask_for_lesson_file(App& app);
void ask_when_to_stop(App& app);
void ask_what_to_search(App& app);
void ask_for_core(App& app);
void build_again(App& app);
void ask_for_branch(App& app);
void quit(App& app);
void undo(App& app);
void copy_moves(App& app);
void previous_bookmark(App& app);
void next_bookmark(App& app);
void write_a_key(App& app);
void toggle_inbox(App& app);
void next_message(App& app);
void previous_message(App& app);
void choose_cause(App& app);
void go_on_with_lesson(App& app);
void ask_again(App& app);
void ask_what_to_hand_in(App& app);
void toggle_demo(App& app);
void toggle_notes(App& app);
void toggle_second_window(App& app);
void toggle_faults(App& app);
void toggle_welcome(App& app);
void open_palette(App& app);
void open_settings(App& app);
void open_keys(App& app);
void begin_tour(App& app);
// Closes the innermost thing that is open. If nothing is open, clears the selection.
void escape(App& app);

std::string why_no_search(App& app);
std::string why_no_own_core(App& app);
std::string why_not_again(App& app);
std::string why_no_second_window(App& app);
std::string why_no_quit(App& app);
std::string why_no_undo(App& app);
std::string why_no_redo(App& app);
std::string why_one_branch(App& app);
std::string why_not_compared(App& app);
std::string why_not_slower(App& app);
std::string why_not_faster(App& app);
std::string why_no_cause(App& app);
std::string why_no_lesson(App& app);
std::string why_no_puzzle(App& app);
std::string why_nothing_begun(App& app);
std::string why_nothing_to_ask(App& app);
std::string why_nothing_learnt(App& app);

}  // namespace ui
