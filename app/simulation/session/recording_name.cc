#include "app/simulation/session/recording_name.h"

#include <filesystem>
#include <system_error>

#include "app/simulation/session/recording.h"
#include "app/support/files/text_file.h"

namespace session {

Status check_recording_name(const std::string& path) {
  const std::string ending = files::ending_of(path);
  if (ending == ".scenario") {
    return Error{
        Code::kInvalidArgument,
        path +
            ": a recording cannot have a scenario's name; choose one that ends in .raftrec. Then "
            "'raftarium replay FILE.raftrec --scenario OUT.scenario' writes the run as a scenario"};
  }
  const bool names_text = files::names_lesson(path) || ending == ".playlist" ||
                          ending == ".raftlogs" || ending == ".jsonl";
  std::error_code ignored;
  const bool has_content = names_text && std::filesystem::is_regular_file(path, ignored) &&
                           !std::filesystem::is_empty(path, ignored);
  if (!has_content || read_recording(path)) return ok();
  return Error{Code::kInvalidArgument,
               path + ": a recording would replace this text; choose a name that ends in .raftrec"};
}

}  // namespace session
