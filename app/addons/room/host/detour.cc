#include "app/addons/room/host/detour.h"

#include <optional>

#include "app/presenting/branches.h"
#include "app/support/words/tr.h"

namespace host {

using presenting::branch_called;

Result<Detour> Detour::begin(session::Session& session, const std::string& name) {
  lesson::Moment from = lesson::moment_of(session);
  RAFT_TRY_ASSIGN(const std::size_t number, presenting::fork_as(session, name));
  return Detour(std::move(from), session.branch(number).name, number);
}

bool Detour::is_open(const session::Session& session) {
  const std::size_t active = session.active_branch();
  if (branch_called(session, name_).value_or(number_) != active) return false;
  name_ = session.branch(active).name;
  number_ = active;
  return true;
}

Status Detour::end(session::Session& session) {
  const bool open = is_open(session);
  const std::optional<std::size_t> own = branch_called(session, name_);
  if (!own || (!open && !session::is_before(from_.at, session.shared_with(*own)))) return ok();
  const bool unused = open && session.tip() == from_.at && session.branch(*own).marks.empty();
  const std::optional<std::size_t> home = branch_called(session, from_.branch);
  if (!home)
    return Error{Code::kNotFound,
                 words::tr("The game began on the branch {1}, which is gone", from_.branch)};
  RAFT_TRY(session.open_branch(*home, session::AtPosition{from_.at}));
  return unused ? session.delete_branch(*own) : ok();
}

}  // namespace host
