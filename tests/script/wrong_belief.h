// The scenario that most tests of the editor use. Line 12 fails, and it passes without line 7.
#pragma once

#include <string>

#include "app/support/files/text_file.h"
#include "tests/source_tree.h"

inline std::string wrong_belief() {
  return *files::read_text_file(in_source_tree("tests/faults/script/wrong.scenario"), 1000);
}
