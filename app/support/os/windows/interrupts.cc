#include "app/support/os/interrupts.h"

#include <atomic>
#include <cstdio>

#include "app/support/os/windows/calls.h"

namespace os {
namespace {

std::atomic<bool> asked_to_end = false;

// Runs in a thread of its own. If the terminal closes, the program ends as soon as this returns.
BOOL WINAPI note_interrupt(DWORD event) {
  constexpr DWORD kTidyingMillis = 4000;
  asked_to_end = true;
  if (event != CTRL_C_EVENT && event != CTRL_BREAK_EVENT) ::Sleep(kTidyingMillis);
  return TRUE;
}

}  // namespace

std::uint32_t hold_interrupts(bool /*hang_up*/) {
  ::SetConsoleCtrlHandler(note_interrupt, TRUE);
  return 0;
}

void release_interrupts(std::uint32_t /*held*/) {
  ::SetConsoleCtrlHandler(note_interrupt, FALSE);
  if (!asked_to_end) return;
  std::fflush(nullptr);
  ::ExitProcess(STATUS_CONTROL_C_EXIT);
}

bool interrupt_came() { return asked_to_end; }
void forget_interrupts() { asked_to_end = false; }

}  // namespace os
