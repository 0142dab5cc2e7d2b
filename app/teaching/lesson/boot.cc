#include "app/teaching/lesson/boot.h"

#include <utility>

#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/older_rules.h"
#include "app/support/files/named_file.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/play.h"

namespace lesson {
namespace {

// True if all commands succeed, all goals are reached, and the run agrees with the answer key.
bool claims_hold(const Lesson& lesson, session::Session& session) {
  bool key_holds = true;
  PartPlayer player;
  player.meet = [&](const Part&) { return key_holds; };
  player.play = [&](const Commands& commands) { return play(session, commands); };
  player.reach = [&](const Goal& goal) -> Result<bool> {
    RAFT_TRY(reach(session, goal));
    return true;
  };
  player.judge = [&](const Predict& predict) {
    for (const Choice& choice : predict.choices) {
      if (choice.holds && session.holds(*choice.holds) != choice.marked) key_holds = false;
    }
  };
  for (std::size_t step = 0; step < lesson.steps.size(); ++step) {
    std::size_t cursor = 0;
    if (!play_parts(lesson, step, cursor, player) || !key_holds) return false;
  }
  return true;
}

// `header` is the block of commands that `config` comes from. It may be null.
Result<session::Session> start(const Lesson& lesson, const Commands* header,
                               sim::ClusterConfig config, session::DiskImages images,
                               const std::function<bool(session::Session&)>& holds) {
  const auto holds_under = [&](std::uint64_t rules) {
    sim::ClusterConfig tried = config;
    tried.rules = rules;
    auto session = session::Session::start(tried, images);
    return session && holds(*session);
  };
  // The bundled lessons are written for the newest model, and `lesson check` must hold them to it.
  if (header != nullptr && !session::names_rules(header->source) && !comes_along(lesson.file) &&
      session::needs_older_rules(holds_under))
    config.rules = session::kRulesOfOlderFiles;
  auto session = session::Session::start(config, std::move(images));
  if (!session) return Error{session.error().code, lesson.file + ": " + session.error().message};
  return session;
}

}  // namespace

Result<session::Session> boot(const Lesson& lesson, const session::DiskImages& images) {
  sim::ClusterConfig config = lesson.config;
  session::DiskImages disks = images;
  if (lesson.disk_images && images.empty()) {
    RAFT_TRY_ASSIGN(const std::string folder, files::named_by(lesson.file, *lesson.disk_images));
    RAFT_TRY_ASSIGN(disks, session::read_disk_images(folder));
    if (!lesson.nodes_given) config.nodes = disks.size();
    if (disks.size() != config.nodes) {
      return Error{Code::kInvalidArgument,
                   lesson.file + ": the folder has databases of " + std::to_string(disks.size()) +
                       " nodes, the cluster has " + std::to_string(config.nodes)};
    }
  }
  const std::vector<const Commands*> blocks = parts_of<Commands>(lesson.steps);
  return start(lesson, blocks.empty() ? nullptr : blocks.front(), std::move(config),
               std::move(disks), [&](session::Session& run) { return claims_hold(lesson, run); });
}

Result<session::Session> boot_opening(const Lesson& lesson) {
  const Opening& opening = *lesson.opening;
  return start(lesson, &opening.commands, opening.config, {},
               [&](session::Session& run) { return play(run, opening.commands).has_value(); });
}

}  // namespace lesson
