// Each of these returns why an action of action_table.cc is disabled, or "" if it is enabled.
#pragma once

#include <string>

namespace ui {

class App;

std::string why_no_search(App& app);
std::string why_not_in_browser(App& app);
std::string why_no_menu_entry(App& app);
std::string why_no_own_core(App& app);
std::string why_not_again(App& app);
std::string why_no_quit(App& app);
std::string why_nothing_to_debug(App& app);
std::string why_no_node_to_follow(App& app);
std::string why_no_problem(App& app);
std::string why_no_undo(App& app);
std::string why_no_redo(App& app);
std::string why_not_in_trial(App& app);
std::string why_one_branch(App& app);
std::string why_not_slower(App& app);
std::string why_not_faster(App& app);
std::string why_no_cause(App& app);
std::string why_nothing_begun(App& app);
std::string why_nothing_to_ask(App& app);
std::string why_nothing_learnt(App& app);

}  // namespace ui
