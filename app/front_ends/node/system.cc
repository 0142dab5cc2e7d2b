// Implements cli/system.h with Module.system of lib/program.js.
#include "app/front_ends/cli/system.h"
#include "app/support/characters/json_writer.h"

#include <emscripten.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>

// These bodies are JavaScript, which the formatter would damage.
// clang-format off
EM_JS(void, system_hold_signals, (bool hold), { Module.system.holdSignals(Boolean(hold)); });
EM_JS(bool, system_signal_came, (), { return Module.system.signalCame(); });
EM_JS(void, system_forget_signal, (), { Module.system.forgetSignal(); });
EM_JS(bool, system_become, (const char* json), { return Module.system.become(UTF8ToString(json)); });
EM_JS(bool, system_sync, (int file), { return Module.system.sync(file); });
EM_JS(int, system_lock, (int file, bool reads, bool writes), { return Module.system.lock(file, Boolean(reads), Boolean(writes)); });
// clang-format on

// Emscripten's own versions of these two do nothing.
extern "C" int fsync(int file) {
  if (system_sync(file)) return 0;
  errno = EIO;
  return -1;
}
extern "C" int fdatasync(int file) { return fsync(file); }

// So does its flock(), for which the linker takes this function.
extern "C" int __wrap_flock(int file, int how) {
  const int locked = system_lock(file, (how & LOCK_SH) != 0, (how & LOCK_EX) != 0);
  if (locked == 1) return 0;
  errno = locked == 0 ? EWOULDBLOCK : ENOLCK;
  return -1;
}

namespace cli {

Interrupt::Interrupt(bool /*hang_up*/) { system_hold_signals(true); }
Interrupt::~Interrupt() { system_hold_signals(false); }
bool Interrupt::came() const { return system_signal_came(); }
void Interrupt::forget() { system_forget_signal(); }

std::uint64_t core_count() { return 1; }
std::uint64_t most_threads() { return 1; }

std::string own_command() {
  const char* const command = std::getenv("RAFTARIUM_COMMAND");
  return command == nullptr ? "raftarium" : command;
}

Error become(const std::vector<std::string>& words, const std::string& name,
             const std::string& value) {
  const json::Object wish{{"words", json::list_of(words, json::verbatim)},
                          {"name", json::verbatim(name)},
                          {"value", json::verbatim(value)}};
  const bool found = system_become(wish.text().c_str());
  return {found ? Code::kIo : Code::kNotFound, "the system refuses to start it"};
}

}  // namespace cli
