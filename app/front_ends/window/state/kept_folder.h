// What the panels show about the folder that keeps the nodes' databases.
#pragma once

#include <string>

#include "app/simulation/session/folder_trouble.h"
#include "app/support/words/phrase.h"

namespace ui {

struct KeptFolder {
  std::string folder;     // empty: none is kept
  words::Phrase trouble;  // why it is not up to date
  std::string source;     // the folder that this run was booted from or last kept in
  std::string start;      // the folder to start from next time; saved in the settings
  // --- The dialog
  std::string typed;
  bool starts = true;    // "Start from this folder next time"
  std::string occupied;  // the folder whose databases the user is asked to replace
  // --- The question about a folder that did not open
  std::string troubled;
  session::FolderTrouble question;
};

}  // namespace ui
