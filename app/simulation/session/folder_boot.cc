#include "app/simulation/session/folder_boot.h"

#include <cstdint>
#include <filesystem>
#include <utility>
#include <variant>

#include "app/simulation/own_core/program.h"
#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/folder_repair.h"
#include "app/simulation/session/next_set.h"
#include "app/support/os/paths.h"

namespace session {
namespace {

Status run_booted_to(Session& session, const Target& target) {
  constexpr std::uint64_t kFarthest = 100'000;
  const auto* tick = std::get_if<AtTick>(&target);
  const auto* event = std::get_if<AtEvent>(&target);
  if (tick != nullptr && tick->at <= sim::Instant{} + sim::ticks(kFarthest)) {
    session.run_until(tick->at);
  } else if (event != nullptr && event->event <= kFarthest) {
    while (session.position().events < event->event) {
      if (!session.step_event()) break;
    }
  } else if (!std::holds_alternative<AtEnd>(target)) {
    return Error{Code::kInvalidArgument,
                 "a folder starts a new run, so --at takes tick:N or "
                 "event:N, up to " +
                     std::to_string(kFarthest)};
  }
  return ok();
}

// Adds what the user can do about missing or damaged databases.
Error with_advice_on(const std::string& folder, Error error) {
  const std::optional<FolderTrouble> trouble = find_trouble(folder);
  if (trouble && trouble->kind != FolderTrouble::Kind::kTwoSets)
    error.message += ". " + trouble->what.english() + " " + trouble->advice;
  return error;
}

}  // namespace

bool has_databases(const std::string& path) {
  std::error_code ignored;
  if (!std::filesystem::is_directory(path, ignored)) return false;
  for (std::size_t node = 1; node <= sim::kMaxNodes; ++node) {
    if (std::filesystem::exists(database_path(path, node), ignored)) return true;
  }
  return std::filesystem::exists(next_set_path(path), ignored);
}

std::optional<std::string> folder_of_database(const std::string& file) {
  const std::filesystem::path name = std::filesystem::path(file).filename();
  std::error_code ignored;
  for (std::size_t node = 1; node <= sim::kMaxNodes; ++node) {
    if (name == database_path("", node) && std::filesystem::is_regular_file(file, ignored))
      return os::text_of(std::filesystem::path(os::absolute(file)).parent_path());
  }
  return std::nullopt;
}

Result<Session> boot_folder(const std::string& folder, sim::ClusterConfig config,
                            const Target& target, const std::string& core) {
  Result<DiskImages> images = read_disk_images(folder);
  if (!images) return with_advice_on(folder, images.error());
  config.nodes = images->size();
  config = with_dialect_of(*images, std::move(config));
  if (!core.empty()) {
    auto program = own::Program::of_command(core);
    if (!program) return Error{Code::kInvalidArgument, "--core: " + program.error().message};
    config.program = *std::move(program);
  }
  auto session = Session::start(std::move(config), *std::move(images));
  if (!session)
    return with_advice_on(folder, {session.error().code, folder + ": " + session.error().message});
  RAFT_TRY(run_booted_to(*session, target));
  return session;
}

}  // namespace session
