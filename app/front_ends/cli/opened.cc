#include "app/front_ends/cli/opened.h"

#include <filesystem>

#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/output.h"
#include "app/simulation/session/link.h"
#include "app/simulation/session/link_file.h"
#include "app/support/files/text_file.h"

namespace cli {
namespace {

// A pipe can be read only once.
session::RunOutcome run_and_keep_text(const std::string& file, const session::RunOptions& options,
                                      std::string& text) {
  Result<std::string> read = scenario_in(file);
  if (!read)
    return {read.error().code == Code::kIo ? Exit::kFile : Exit::kUsage, read.error().message};
  text = *std::move(read);
  return session::run_scenario_text(text, file, options);
}

Opened open_scenario(const std::string& file, const session::Target& target,
                     const std::string& core, std::string* text) {
  session::RunOptions options;
  options.core = core;
  auto outcome = text == nullptr ? session::run_scenario(file, options)
                                 : run_and_keep_text(file, options, *text);
  if (!outcome.message.empty()) message(outcome.message);
  if (!outcome.session || std::holds_alternative<session::AtEnd>(target)) {
    return {std::move(outcome.session), outcome.exit};
  }
  auto session = session::Session::replay(outcome.session->recording(), target);
  if (session) return {*std::move(session), outcome.exit};
  return {std::nullopt, fail(replay_exit(session.error()), file + ": " + session.error().message)};
}

}  // namespace

Result<session::Recording> load_recording(const std::string& file) {
  RAFT_TRY_ASSIGN(session::LoadedRecording loaded, or_file_error(session::read_recording(file)));
  if (!loaded.note.empty()) message(loaded.note);
  return std::move(loaded.recording);
}

Status make_folder(const std::string& path) {
  std::error_code failed;
  std::filesystem::create_directories(path, failed);
  return failed ? file_error(path + ": " + failed.message()) : ok();
}

Exit replay_exit(const Error& error) {
  switch (error.code) {
    case Code::kInvalidArgument:
    case Code::kNotFound:  // a position that the recording does not have
      return Exit::kUsage;
    case Code::kVersion:
    case Code::kIo:
      return Exit::kFile;
    case Code::kCorruption:
    case Code::kUnavailable:
      return Exit::kReplay;
  }
  return Exit::kReplay;
}

Opened open_recording(const std::string& file, const session::Target& target) {
  const auto recording = load_recording(file);
  if (!recording) return {std::nullopt, fail(Exit::kFile, recording.error())};
  StatusLine progress;
  auto session = session::Session::replay(*recording, target, progress.percent("replaying"));
  if (session) return {*std::move(session), Exit::kOk};
  return {std::nullopt, fail(replay_exit(session.error()), file + ": " + session.error().message)};
}

bool is_recording(const std::string& file) {
  return session::is_link(file) || files::ending_of(file) == ".raftrec" ||
         session::holds_link(file);
}

Result<std::string> scenario_in(const std::string& file) {
  Result<std::string> text = files::read_text_file(file, session::kMaxFileBytes);
  if (!text && text.error().code != Code::kInvalidArgument) return file_error(text.error().message);
  if (text && session::link_in(*text)) return usage_error(file + ": holds a link, and no scenario");
  return text;
}

Opened open_run(const std::string& file, const session::Target& target, const std::string& core,
                std::string* text) {
  return is_recording(file) ? open_recording(file, target)
                            : open_scenario(file, target, core, text);
}

Result<drawn::Saved> drawing_in(const std::string& file, std::vector<words::Phrase>& remarks) {
  RAFT_TRY_ASSIGN(const std::string text,
                  or_file_error(files::read_text_file(file, drawn::kMostTextBytes)));
  RAFT_TRY_ASSIGN(drawn::Saved saved, or_usage_error(drawn::read_saved(text, file, &remarks)));
  for (const words::Phrase& remark : remarks) message(file + ": " + remark.english());
  return saved;
}

}  // namespace cli
