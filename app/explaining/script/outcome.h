// A scenario's text together with its run.
#pragma once

#include <string>

#include "app/explaining/script/runner.h"

namespace script {

struct Outcome {
  std::string text{};
  Options options{};  // a Runner with these repeats the run
  Run run{};          // a live run and a trace have no verdict
};

}  // namespace script
