// What the panels of the shell: files, settings and help can ask for.
#pragma once

#include <cstdint>
#include <string>

#include "app/front_ends/window/common/requests.h"

namespace ui {

struct StartRun {
  std::uint64_t seed = 1, nodes = 5;
  raft::Dialect dialect = raft::Dialect::kEtcd;
};
struct OpenExample {
  std::string name;  // in example_files()
};
struct KeepFolder {
  std::string path;
  bool replace = false;  // the user has agreed to replace the databases there
};
struct AnswerAboutFolder {
  session::FolderAnswer answer;
};
// The user's answer to whether unsaved work should be saved before it is dropped.
struct LeaveWork {
  bool save = false;
};
struct RecoverSpare {
  Spare spare;
};
struct DeleteSpare {
  Spare spare;
};
struct SetMenuEntry {
  bool wanted = true;
};

void carry_out(const StartRun& ask, Common& app);
void carry_out(const OpenExample& ask, Common& app);
void carry_out(const KeepFolder& ask, Common& app);
void carry_out(const AnswerAboutFolder& ask, Common& app);
void carry_out(const LeaveWork& ask, Common& app);
void carry_out(const RecoverSpare& ask, Common& app);
void carry_out(const DeleteSpare& ask, Common& app);
void carry_out(const SetMenuEntry& ask, Common& app);

}  // namespace ui
