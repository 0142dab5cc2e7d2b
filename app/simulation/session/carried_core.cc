#include "app/simulation/session/carried_core.h"

#include <unordered_map>
#include <utility>

#include "app/simulation/own_core/base64.h"
#include "app/simulation/own_core/call_watch.h"
#include "app/simulation/own_core/program.h"
#include "app/simulation/session/line.h"
#include "app/simulation/session/session.h"

namespace session {

Result<std::string> carried_core_text(const Recording& recording) {
  own::CallWatch watch;
  RAFT_TRY_ASSIGN(const Session played, Session::replay(recording));
  Recording carried;
  carried.config = recording.config;
  carried.config.disk_directory.clear();
  carried.config.program = own::Program::of_recording(recording.config.program->command());
  std::unordered_map<const own::Step*, const own::Step*> copies{{nullptr, nullptr}};
  for (const own::Step* call : watch.take()) {
    if (copies.contains(call)) continue;
    own::Step copy = *call;
    copy.before = copies.at(call->before);
    copy.next.clear();
    copy.printed.clear();
    carried.config.program->add_known(std::move(copy));
    copies[call] = &carried.config.program->steps().back();
  }
  carried.main.commands = played.commands();
  carried.main.end = DigestMark{played.position(), played.cluster().digest(), {}};
  constexpr std::size_t kColumns = 100;
  const std::string letters = own::base64(encode_recording(carried));
  std::string text;
  for (std::size_t at = 0; at < letters.size(); at += kColumns)
    text += letters.substr(at, kColumns) + "\n";
  return text;
}

Result<std::shared_ptr<const Recording>> read_carried_core(std::string_view text) {
  std::string letters(text);
  std::erase_if(letters, [](char letter) { return letter == '\n' || letter == ' '; });
  const std::optional<std::string> bytes = own::from_base64(letters);
  if (!bytes) return Error{Code::kCorruption, "it is not Base64"};
  RAFT_TRY_ASSIGN(LoadedRecording loaded, decode_recording(*bytes, "its content"));
  if (loaded.recording.config.program == nullptr || !loaded.recording.main.end)
    return Error{Code::kCorruption, "its end is missing"};
  return std::make_shared<const Recording>(std::move(loaded.recording));
}

}  // namespace session
