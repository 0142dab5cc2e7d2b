// Reads and writes a recording as a file.
#include "app/simulation/session/link.h"
#include "app/simulation/session/link_file.h"
#include "app/simulation/session/recording.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"

namespace session {

Result<LoadedRecording> read_recording(const std::string& path) {
  if (is_link(path)) {
    RAFT_TRY_ASSIGN(LinkedRun linked, read_link(path));
    return LoadedRecording{std::move(linked.recording), ""};
  }
  RAFT_TRY_ASSIGN(const std::string bytes, files::read_file(path, kMaxFileBytes));
  if (const auto link = link_in(bytes)) {
    RAFT_TRY_ASSIGN(LinkedRun linked, read_link(*link));
    return LoadedRecording{std::move(linked.recording), ""};
  }
  auto loaded = decode_recording(bytes, path);
  if (loaded || loaded.error().code != Code::kCorruption) return loaded;
  const auto text = files::rough_text(bytes);
  const bool is_text = text && text->find('\0') == std::string::npos;
  if (is_text && text->find("#r=") != std::string::npos) {
    return Error{Code::kCorruption, path +
                                        ": holds a link among other words; remove everything but "
                                        "the link, or open the link itself"};
  }
  if (is_text && !bytes.empty() && files::ending_of(path) != ".raftrec") return loaded;
  return Error{Code::kCorruption, loaded.error().message + "; use an undamaged copy of it"};
}

Status write_recording(const std::string& path, const Recording& recording) {
  const auto bytes = encode_storable(recording);
  if (bytes) return files::write_file(path, *bytes);
  return Error{bytes.error().code, path + ": was not written: " + bytes.error().message};
}

}  // namespace session
