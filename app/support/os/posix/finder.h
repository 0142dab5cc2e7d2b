// What an app lacks when the Finder of macOS starts it. It is plain POSIX, so Linux can test it.
#pragma once

#include <string>
#include <vector>

namespace os {

// On macOS, only an app that the Finder or the Dock has started is a child of the first process.
bool is_started_by_finder();

// Adds the folders of Homebrew, MacPorts and Go to PATH, leaves the read-only folder "/", and drops
// the argument -psn_0_N. REQUIRES: no other thread runs.
void settle_after_finder(std::vector<std::string>& arguments);

// Shows the text in a box, and waits until the user has closed it.
void show_alert(const std::string& text);

}  // namespace os
