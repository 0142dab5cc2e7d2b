#include "app/simulation/session/walk.h"

#include "app/simulation/session/position_text.h"

namespace session {
namespace {

// A log's digest comes from a cache, which can keep a replaced entry. Recorded digests depend on
// that, so a run and its replay must fill the cache at the same moments. Any other digest, such as
// that of a branch's end, is therefore taken from a copy. A run on plain files has no copies.
sim::Fingerprint extra_fingerprint(const sim::Cluster& cluster) {
  return cluster.config().disk_directory.empty() ? cluster.clone().fingerprint()
                                                 : cluster.fingerprint();
}

}  // namespace

Walk::Walk(RecordLog& log, Line line, std::unique_ptr<World> world)
    : log_(&log), line_(std::move(line)), world_(std::move(world)) {
  find_place();
}

void Walk::find_place() {
  command_ = line_.commands_before(position().events);
  digest_ = line_.digests_up_to(position());
  // A periodic digest is taken before the events of its instant. So if one was due at the current
  // instant, it has already been taken.
  constexpr std::uint64_t kInterval = kDigestIntervalTicks * 1000;
  digest_due_ = {(position().at.millis / kInterval + 1) * kInterval};
}

void Walk::change_line(Line line) {
  line_ = std::move(line);
  find_place();
}

bool Walk::at_tip() const { return !is_before(position(), line_.end()); }

const RecordedCommand* Walk::next_command() const {
  return command_ < line_.commands() ? &line_.command(command_) : nullptr;
}

void Walk::differs(std::string_view how) {
  if (!difference_.empty()) return;
  difference_ = "the replay differs at " + position_text(position()) + ": " + std::string(how);
}

std::optional<sim::Instant> Walk::next_instant() const {
  const RecordedCommand* command = next_command();
  if (command && command->at.events == position().events) return command->at.at;
  if (!cluster().has_next()) return std::nullopt;
  return cluster().next_instant();
}

bool Walk::step() {
  repeated_.reset();
  if (!difference_.empty()) return false;
  if (!at_tip()) {
    const RecordedCommand* command = next_command();
    const sim::Position to = command ? command->at : line_.end();
    const bool there = to.events == position().events;
    const bool late = to.at < position().at || to.events < position().events;
    const bool due = cluster().has_next() && cluster().next_instant() < to.at;
    if (late || (there && due)) {
      differs("recorded were fewer events up to " + position_text(to));
      return false;
    }
    if (there && command) {
      move_clock(to.at);
      if (difference_.empty()) repeat(*command);
      return difference_.empty();
    }
    if (!there && (!cluster().has_next() || cluster().next_instant() > to.at)) {
      differs("recorded were more events up to " + position_text(to));
      return false;
    }
  }
  if (!cluster().has_next()) return false;
  move_clock(cluster().next_instant());
  if (!difference_.empty()) return false;
  world_->step();
  check_end();
  return difference_.empty();
}

void Walk::repeat(const RecordedCommand& recorded) {
  const Result<sim::Command>& command = recorded.parsed();
  const Status done = command ? world_->execute(*command) : Status(command.error());
  if (!done) {
    return differs("the command '" + recorded.line + "' cannot be done: " + done.error().message);
  }
  repeated_ = recorded;
  ++command_;
  note_command();
  check_end();
}

Status Walk::act(const sim::Command& command, const RecordedCommand& recorded) {
  RAFT_TRY(world_->execute(command));
  log_->add(line_.branch(), recorded);
  ++command_;
  note_command();
  return ok();
}

void Walk::move_clock(sim::Instant at) {
  if (at <= position().at) return;
  // Moving the clock must not skip an event. Only a damaged recording asks for that.
  if (cluster().has_next() && cluster().next_instant() < at) {
    return differs("recorded was nothing up to tick " + sim::short_text({at.millis}));
  }
  const sim::Position end = line_.end();
  if (end.events == position().events && position().at < end.at && end.at < at) {
    pass_digest_instants(end.at);
    world_->advance_clock(end.at);
    check_end();
  }
  pass_digest_instants(at);
  world_->advance_clock(at);
  check_end();
}

void Walk::pass_digest_instants(sim::Instant at) {
  while (digest_due_ <= at) {
    world_->advance_clock(digest_due_);
    digest_due_ = digest_due_ + sim::ticks(kDigestIntervalTicks);
    note_digest();
  }
}

DigestMark Walk::digest_here(bool at_end) const {
  const sim::Fingerprint now = at_end ? extra_fingerprint(cluster()) : cluster().fingerprint();
  return {position(), now.digest, now.parts};
}

void Walk::end_here(Branch& branch) const {
  branch.end = digest_here(true);
  branch.reached = {};
}

void Walk::compare_digest(const DigestMark& recorded, bool at_end) {
  const DigestMark now = digest_here(at_end);
  if (recorded.at == now.at && recorded.digest == now.digest) {
    agreed_ = now.at;
    return;
  }
  const std::string part = sim::fingerprint_difference(now.parts, recorded.parts);
  differs("digest " + now.digest.text() + ", recorded was " + recorded.digest.text() + " at " +
          (at_end ? "the end" : position_text(recorded.at)) +
          (part.empty() ? "" : "; the first difference is in " + part));
}

void Walk::note_digest() {
  if (digest_ < line_.digests()) return compare_digest(line_.digest(digest_++), false);
  // Record a new digest. Either the recorded run has ended, or the file lacks this digest.
  log_->add(line_.branch(), digest_here(false));
  digest_ = line_.digests();
}

// Takes a digest after a command if one is due. Computing a digest reads the whole state, so one
// per command would take quadratic time. Instead, we take one every n commands, where n is the
// number of items in the state divided by kItemsOfCommand. The rule depends only on the commands
// and the state, so a replay picks the same places.
void Walk::note_command() {
  constexpr std::uint64_t kItemsOfCommand = 1000;
  const std::size_t last =
      digest_ == 0 ? 0 : line_.commands_before(line_.digest(digest_ - 1).at.events);
  const bool due = (command_ - last) * kItemsOfCommand >= cluster().digest_items();
  // Older files have a digest after every command.
  const bool recorded = digest_ < line_.digests() && line_.digest(digest_).at == position();
  if (due || recorded) note_digest();
}

void Walk::check_end() {
  if (!difference_.empty()) return;
  const auto& end = log_->get().branch(line_.branch()).end;
  if (end && end->at == position()) compare_digest(*end, true);
}

}  // namespace session
