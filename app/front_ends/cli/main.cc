#include <cstdio>
#include <cstdlib>
#include <exception>
#include <new>

#include "app/front_ends/cli/cli.h"
#include "app/support/os/system.h"

namespace {

// The program catches no exception, and most of it is compiled without them. When memory runs out,
// it ends at once, and leaves its files as after a kill.
[[noreturn]] void end_after_exception() {
  try {
    if (std::current_exception()) std::rethrow_exception(std::current_exception());
  } catch (const std::bad_alloc&) {
    std::fflush(stdout);
    std::_Exit(cli::tell_no_memory());
  } catch (...) {
    std::abort();
  }
  std::abort();
}

}  // namespace

// NOLINTNEXTLINE(bugprone-exception-escape): end_after_exception() gets it
int main(int argc, char** argv) {
  std::set_terminate(end_after_exception);
  return cli::run(os::begin_program(argc, argv));
}
