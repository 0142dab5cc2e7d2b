// Looks for signs that printed logs hold several Raft groups which no rule has told apart. Each
// group has its own terms, so together they would seem to break Raft's rules.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "app/addons/own_raft/readers/printed_line.h"

namespace check {

// Maps a server to the name of its group.
using ServerGroups = std::map<std::string, std::string>;

struct PrintedFile {
  std::string name;
  std::vector<PrintedLine> lines;  // oldest first
};

// Finds sets of servers that hold their own elections, and never name a server of another set.
// Returns an empty map unless there are several.
ServerGroups separate_clusters(const std::vector<PrintedFile>& files);

// Set `terms_rise` if the program is known never to lower the term of a running server, and to
// print each change of role once.
LogDoubts doubts_about(const std::vector<PrintedFile>& files, bool terms_rise);

}  // namespace check
