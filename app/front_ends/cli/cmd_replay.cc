// raftarium replay: plays a recording again and compares its digests.

#include <filesystem>

#include "app/checking/experiment/known_faults.h"
#include "app/checking/fuzz/healing.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/story_output.h"
#include "app/front_ends/cli/written_files.h"
#include "app/simulation/scenario/impossible.h"
#include "app/simulation/session/line.h"
#include "app/simulation/session/scenario_text.h"
#include "app/support/files/text_file.h"
#include "app/teaching/story/drafting/draft.h"

namespace cli {
namespace {

void print_replayed(const session::Session& session) {
  const session::Recording recording = session.recording();
  const session::Line line(recording, recording.active);
  const sim::Position at = session.position();
  print_line("replayed up to tick " + sim::short_text({at.at.millis}) + ", event " +
             std::to_string(at.events) + ": " + std::to_string(session.commands().size()) +
             " commands, " + std::to_string(line.digests_up_to(at)) +
             " digests compared on the way, digest " + session.cluster().digest().text());
}

// Replays the active branch to the target, or until --find is true. On an error, sets `exit`.
Result<session::Session> play(session::Recording& recording, const Arguments& arguments,
                              const session::Target& target, Exit& exit) {
  StatusLine progress;
  const session::Progress show = progress.percent("replaying");
  std::optional<scenario::Predicate> predicate;
  if (const auto text = arguments.value("--find")) {
    exit = Exit::kUsage;
    RAFT_TRY_ASSIGN(predicate, or_usage_error(scenario::parse_goal(*text), "--find: "));
  }
  // With --verify, replay all branches to their ends first, and then go to the target.
  const bool verifies = arguments.has("--verify");
  auto session = session::Session::replay(recording, verifies ? session::AtEnd{} : target, show);
  if (!session) {
    exit = replay_exit(session.error());
    return session;
  }
  const std::size_t wanted = recording.active;
  Status played = ok();
  for (std::size_t i = 0; verifies && played && i < session->branches(); ++i) {
    if (i == wanted) continue;
    played = session->open_branch(i, session::AtEnd{}, show);
    if (!played) {
      played = Error{played.error().code,
                     "branch " + session->branch(i).name + ": " + played.error().message};
    }
  }
  if (verifies && played) played = session->open_branch(wanted, target, show);
  if (played && predicate) {
    played = session->find(*predicate, show);
    if (!played && played.error().code == Code::kNotFound) {
      exit = Exit::kFailed;
      return Error{Code::kNotFound,
                   "--find: nowhere in the branch: " + scenario::print(*predicate)};
    }
  }
  if (played) return session;
  exit = replay_exit(played.error());
  return played.error();
}

Status write_branch(const session::Recording& recording, const std::string& path) {
  return write_scenario(path, recording.disk_images, [&](const std::string& folder) {
    return session::scenario_text(recording, folder);
  });
}

Status write_draft(const session::Recording& recording, const std::string& path,
                   std::uint64_t questions, const std::string& source) {
  const story::DraftOptions options{
      .questions = static_cast<std::size_t>(std::min<std::uint64_t>(questions, UINT32_MAX)),
      .file = path,
      .name = std::filesystem::path(source).stem().string()};
  RAFT_TRY_ASSIGN(const story::Draft draft, story::draft_with_steps(recording, options));
  tell_missing_questions(draft, questions, path);
  return write_text(path, draft.markdown, recording.disk_images);
}

}  // namespace

Result<Exit> replay_command(const Arguments& arguments) {
  const std::string& file = arguments.rest().front();
  RAFT_TRY_ASSIGN(const auto target, arguments.target());
  RAFT_TRY(arguments.number("--log-tail"));
  const auto out = arguments.value("--scenario");
  RAFT_TRY_ASSIGN(const auto questions, arguments.number("--questions"));
  if (questions && !(out && files::names_lesson(*out)))
    return usage_error("--questions needs a lesson to write: give --scenario OUT.md");
  auto loaded = session::read_recording(file);
  if (!loaded) return fail(Exit::kFile, loaded.error());
  if (!loaded->note.empty()) {
    message(loaded->note);
    if (arguments.has("--verify")) return Exit::kFile;
  }
  if (const auto name = arguments.value("--branch")) {
    const auto branch = loaded->recording.find_branch(*name);
    if (!branch) return fail(Exit::kUsage, file + ": there is no branch '" + *name + "'");
    loaded->recording.active = *branch;
  }
  Exit exit = Exit::kOk;
  auto session = play(loaded->recording, arguments, target, exit);
  if (!session) return fail(exit, file + ": " + session.error().message);
  if (out) {
    RAFT_TRY(or_file_error(files::names_lesson(*out)
                               ? write_draft(loaded->recording, *out, questions.value_or(0), file)
                               : write_branch(loaded->recording, *out)));
  }
  session::Verdict verdict = session::conclude(*session, file);
  if (const auto why = fuzz::failed_healing(*session); why && verdict.exit == Exit::kOk) {
    verdict = {Exit::kNoProgress, file + ": the healing failed: " + *why};
  }
  if (!verdict.text.empty()) message(verdict.text);
  tell_start(*session, file);
  tell_rules(*session, file);
  remark(experiment::known_faults_remark(*session, experiment::RulesFrom::kRecording,
                                         verdict.exit == Exit::kNoProgress));
  if (!print_as_json(arguments, *session, verdict.exit, verdict.text)) print_replayed(*session);
  return verdict.exit;
}

}  // namespace cli
