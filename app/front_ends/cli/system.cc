#include "app/front_ends/cli/system.h"

#include <algorithm>
#include <thread>

#include "app/support/os/interrupts.h"
#include "app/support/os/process.h"

namespace cli {

Interrupt::Interrupt(bool hang_up) : held_(os::hold_interrupts(hang_up)) {}
Interrupt::~Interrupt() { os::release_interrupts(held_); }
bool Interrupt::came() const { return os::interrupt_came(); }
void Interrupt::forget() { os::forget_interrupts(); }

std::uint64_t core_count() { return std::max(std::thread::hardware_concurrency(), 1U); }
std::uint64_t most_threads() { return UINT64_MAX; }

std::string own_command() { return "raftarium"; }

Error become(const std::vector<std::string>& words, const std::string& name,
             const std::string& value) {
  return os::become(words, name, value);
}

}  // namespace cli
