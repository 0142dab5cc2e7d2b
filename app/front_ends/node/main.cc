// The start of the command line under Node.js. lib/program.js calls it.
#include <cstdlib>
#include <new>

#include "app/front_ends/cli/cli.h"

int main(int argc, char** argv) {
  // This build cannot catch std::bad_alloc.
  std::set_new_handler([] { std::_Exit(cli::tell_no_memory()); });
  return cli::run(std::vector<std::string>(argv + 1, argv + argc));
}
