#include "app/presenting/for_class/close_ups.h"

#include <algorithm>
#include <utility>

#include "app/explaining/node_page/node_database.h"
#include "app/explaining/step/message_fields.h"
#include "app/explaining/step/rerun.h"
#include "app/presenting/for_class/close_up_parts.h"
#include "app/presenting/for_class/content_parts.h"
#include "app/simulation/analysis/messages.h"
#include "app/support/words/tr.h"

namespace presenting {
namespace {

// All that a close-up depends on.
struct CloseUpKey {
  sim::Cluster::Moment moment{};
  sim::Position at{};
  CloseUpOf what{};
  lesson::Covers covers{};
  words::Language language{};
  bool warns = false;
  std::vector<std::string> names{};
  bool operator==(const CloseUpKey&) const = default;
};

// A copy of an earlier moment. It is kept for as long as the run has the checkpoint that it was
// played from, because the caller may pass another session, or a changed one.
class EarlierCopy {
 public:
  step::Rerun& before(const session::Session& session, std::uint64_t event) {
    const sim::Cluster* kept = session.checkpoint(event - 1);
    const sim::Cluster::Moment start = kept == nullptr ? nullptr : kept->moment();
    if (std::exchange(start_, start) != start) rerun_ = {};
    return rerun_;
  }

 private:
  sim::Cluster::Moment start_;
  step::Rerun rerun_;
};

// Unlike last_fact(), it looks at all facts that are kept, hidden or not.
template <class Fits>
const sim::Fact* newest_fact_that(const Stage& stage, Fits fits) {
  const auto found = std::find_if(stage.facts().rbegin(), stage.facts().rend(), fits);
  return found == stage.facts().rend() ? nullptr : &*found;
}

}  // namespace

struct CloseUps::Kept {
  // Returns the cluster just before the fact's event, or null if it cannot be played again.
  const sim::Cluster* cluster_before(const session::Session* session, const sim::Fact* fact) {
    if (session == nullptr || fact == nullptr || fact->event == 0) return nullptr;
    step::Rerun& rerun = earlier.before(*session, fact->event);
    return rerun.go_to(*session, fact->event - 1) ? &rerun.cluster() : nullptr;
  }

  std::optional<CloseUp> of_node(const Stage& stage, const session::Session* session,
                                 const picture::Content& content) {
    const raft::NodeId id = key.what.node;
    if (stage.view().node(id) == nullptr || content.node(id) == nullptr) return std::nullopt;
    NodeSources from{stage, content, *stage.view().node(id)};
    if (session != nullptr) {
      database.look_at(session->cluster(), id);
      from.database = &database;
    }
    if (from.node.state == sim::NodeState::kDown) {
      from.crash = newest_fact_that(stage, [id](const sim::Fact& fact) {
        return fact.kind == sim::FactKind::kCrash && fact.node == id;
      });
    }
    const sim::Cluster* before = cluster_before(session, from.crash);
    const sim::ClusterView seen =
        before == nullptr ? sim::ClusterView{} : stage.covers().seen(before->nodes_view());
    const sim::NodeView* then = seen.node(id);
    if (then != nullptr && explain::has_memory(*then)) from.before_crash = then;
    return node_close_up(from);
  }

  std::optional<CloseUp> of_message(const Stage& stage, const session::Session* session,
                                    const picture::Content& content) {
    const std::uint64_t id = key.what.message;
    MessageSources from{stage, content, session, id};
    if (step::message_in(stage.view(), id) == nullptr) {
      from.end = newest_fact_that(stage, [id](const sim::Fact& fact) {
        return fact.message == id &&
               (fact.kind == sim::FactKind::kReceive || fact.kind == sim::FactKind::kDrop);
      });
      if (from.end == nullptr) return std::nullopt;
      from.before = cluster_before(session, from.end);
      if (key.what.recalled) from.recalled = from.before;
      // A message that is sent into a cut does not exist before its event.
      if (from.recalled != nullptr && step::message_in(from.before->view(), id) == nullptr) {
        sim::Fact next;
        next.event = from.end->event + 1;
        from.before = nullptr;
        from.recalled = cluster_before(session, &next);
      }
    } else if (session != nullptr) {
      from.before = &session->cluster();
    }
    return message_close_up(from);
  }

  explain::NodeDatabase database;
  EarlierCopy earlier;
  CloseUpKey key;
  picture::SharedExhibit exhibit;
  picture::Words said;
};

std::optional<picture::Words> CloseUps::show(const Stage& stage, const session::Session* session,
                                             const CloseUpOf& what, picture::Content& content) {
  if (!what) return std::nullopt;
  if (kept_ == nullptr) kept_ = std::make_shared<Kept>();
  Kept& kept = *kept_;
  CloseUpKey key{session == nullptr ? nullptr : session->cluster().moment(),
                 stage.view().position,
                 what,
                 stage.covers(),
                 words::language(),
                 !content.warning.empty()};
  for (const picture::Node& node : content.nodes) key.names.push_back(node.name);
  if (session == nullptr || key != kept.key) {
    kept.key = std::move(key);
    std::optional<CloseUp> made = what.node != raft::kNoNode
                                      ? kept.of_node(stage, session, content)
                                      : kept.of_message(stage, session, content);
    kept.exhibit = {};
    if (made) {
      kept.exhibit = picture::SharedExhibit(std::move(made->exhibit));
      kept.said = std::move(made->words);
    }
  }
  if (!kept.exhibit) return std::nullopt;
  content.exhibit = kept.exhibit;
  content.counts.clear();
  content.clients.clear();
  return kept.said;
}

std::uint64_t oldest_message_on(const sim::ClusterView& view, raft::NodeId from, raft::NodeId to) {
  std::uint64_t heartbeat = 0;
  for (const sim::MessageView& message : view.messages) {
    if (message.from.node != from || message.to.node != to) continue;
    if (!analysis::is_heartbeat_type(message.type)) return message.id;
    if (heartbeat == 0) heartbeat = message.id;
  }
  return heartbeat;
}

std::optional<picture::Log> log_around(const sim::ClusterView& view, const sim::NodeView& node,
                                       std::vector<std::uint64_t> entries) {
  // A strip opens eight neighbours, which can leave the ninth alone in its column.
  constexpr std::uint64_t kAround = 9;
  // A close-up shows what the node itself knows, and hatches only what a crash has taken.
  sim::NodeView unaware = node;
  unaware.foretells = false;
  std::optional<picture::Log> log = log_of(view, unaware, {});
  if (!log) return log;
  // A column also ends where any log that is shown with this one begins or ends.
  entries.insert(entries.end(), {log->last, node.first.value});
  for (const sim::NodeView& other : view.nodes)
    entries.insert(entries.end(), {other.first.value, other.last.value});
  const bool only_terms = has_drawn_logs(view);
  for (const std::uint64_t entry : entries) {
    for (std::uint64_t index = std::max(entry, kAround + 1) - kAround; index <= entry + kAround;
         ++index) {
      const raft::EntryPtr found = log->commands.contains(index) ? nullptr : entry_of(node, index);
      // A trace may tell an entry's term, but not its command.
      if (found == nullptr || (found->data.empty() && node.unknown.disk)) continue;
      const std::optional<std::string> command = short_cell_command(*found);
      if (command || only_terms) log->commands[index] = command.value_or("");
    }
  }
  return log;
}

}  // namespace presenting
