// The commands that the npm package lacks.
#include "app/front_ends/cli/arguments.h"

namespace cli {

Result<Exit> menu_command(const Arguments& /*arguments*/) {
  return file_error("the npm package has no menu entry; the desktop program has");
}

Result<Exit> bench_command(const Arguments& /*arguments*/) {
  return file_error("the npm package has no benchmarks; the desktop program has");
}

}  // namespace cli
