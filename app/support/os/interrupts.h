// Holds back Ctrl+C and other requests to end, so that long work can stop by itself.
#pragma once

#include <cstdint>

namespace os {

// With `hang_up`, it also holds back the signal of a terminal that closes. Returns what to give to
// release_interrupts().
std::uint32_t hold_interrupts(bool hang_up);
// A request that was held back ends the program here.
void release_interrupts(std::uint32_t held);
bool interrupt_came();
// Discards the requests that were held back.
void forget_interrupts();

}  // namespace os
