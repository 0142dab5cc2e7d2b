#include "app/support/os/interrupts.h"

#include <array>
#include <csignal>

namespace os {
namespace {

constexpr std::array kInterrupts = {SIGINT, SIGTERM, SIGHUP};

// Bit i stands for kInterrupts[i].
sigset_t signals_in(std::uint32_t bits) {
  sigset_t signals;
  sigemptyset(&signals);
  for (std::size_t i = 0; i < kInterrupts.size(); ++i) {
    if ((bits >> i & 1U) != 0) sigaddset(&signals, kInterrupts.at(i));
  }
  return signals;
}

std::uint32_t bits_of(const sigset_t& signals) {
  std::uint32_t bits = 0;
  for (std::size_t i = 0; i < kInterrupts.size(); ++i)
    bits |= sigismember(&signals, kInterrupts.at(i)) == 1 ? 1U << i : 0;
  return bits;
}

std::uint32_t pending_bits() {
  sigset_t pending;
  sigpending(&pending);
  return bits_of(pending);
}

}  // namespace

std::uint32_t hold_interrupts(bool hang_up) {
  const std::uint32_t wanted = hang_up ? 0b111U : 0b011U;
  const sigset_t signals = signals_in(wanted);
  sigset_t before;
  pthread_sigmask(SIG_BLOCK, &signals, &before);
  return wanted & ~bits_of(before);
}

void release_interrupts(std::uint32_t held) {
  const sigset_t signals = signals_in(held);
  pthread_sigmask(SIG_UNBLOCK, &signals, nullptr);
}

bool interrupt_came() { return pending_bits() != 0; }

void forget_interrupts() {
  while (const std::uint32_t pending = pending_bits()) {
    const sigset_t signals = signals_in(pending);
    int which = 0;
    sigwait(&signals, &which);
  }
}

}  // namespace os
