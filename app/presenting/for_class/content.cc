#include "app/presenting/for_class/content.h"

#include <algorithm>
#include <deque>
#include <set>
#include <variant>

#include "app/pictures/desk_picture/leadership.h"
#include "app/presenting/for_class/content_parts.h"
#include "app/presenting/what_if.h"
#include "app/simulation/analysis/island_verdict.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/analysis/stores.h"
#include "app/simulation/teller/labels.h"
#include "app/teaching/lesson/node_names.h"
#include "raft/quorum.h"

namespace presenting {
namespace {

using picture::Content;
using picture::Form;
using picture::Health;
using picture::Node;
using picture::Role;
using words::phrase;

Health health_of(const sim::NodeView& node) {
  if (node.state == sim::NodeState::kDown) return Health::kDown;
  if (node.state == sim::NodeState::kHalted) return Health::kHalted;
  return node.state == sim::NodeState::kPaused ? Health::kPaused : Health::kUp;
}

Role role_of(const sim::NodeView& node) {
  const bool stopped = node.state == sim::NodeState::kDown || node.state == sim::NodeState::kHalted;
  if (stopped || node.unknown.role) return Role::kFollower;
  if (node.role == sim::RoleName::kLeader) return Role::kLeader;
  if (node.role == sim::RoleName::kCandidate) return Role::kCandidate;
  return node.role == sim::RoleName::kPreCandidate ? Role::kPreCandidate : Role::kFollower;
}

// The members are those that the leader knows of.
void set_word(const sim::ClusterView& view, const sim::NodeView& node, Node& out) {
  const raft::ConfState* members = view.members();
  const bool known = members != nullptr && !members->voters.empty();
  out.learner = known && raft::is_learner(*members, node.id) && !raft::is_voter(*members, node.id);
  if (out.health == Health::kHalted) {
    out.word = phrase("halted");
  } else if (out.health == Health::kPaused) {
    out.word = phrase("paused");
  } else if (node.unknown.running && out.steps_forward()) {
    out.word = words::role_words(node);
  } else if (node.disk_full) {
    out.word = phrase("disk full");
  } else if (out.learner) {
    out.word = phrase("learner");
  } else if (known && !raft::is_voter(*members, node.id)) {
    out.word = phrase("no member");
  } else if (known && !members->outgoing.empty()) {
    const auto lists = [&](const std::vector<raft::NodeId>& voters) {
      return std::count(voters.begin(), voters.end(), node.id) > 0;
    };
    if (!lists(members->voters)) out.word = phrase("old list");
    if (!lists(members->outgoing)) out.word = phrase("new list");
  }
}

// A timer is worth showing once it has run for a while, or if nobody resets it.
float timer_of(const Stage& stage, const sim::NodeView& node, const Subject& subject) {
  const bool has_timer =
      subject.timers ? role_of(node) != Role::kLeader : role_of(node) == Role::kFollower;
  if (!node.timer || node.timer->limit == 0 || !has_timer || health_of(node) == Health::kHalted ||
      !raft::is_voter(node.config, node.id))
    return 0;
  const auto within_tick = stage.marks().tick_share.find(node.id);
  const float ticks = static_cast<float>(node.timer->elapsed) +
                      (within_tick == stage.marks().tick_share.end() ? 0 : within_tick->second);
  const float share = std::min(1.0F, ticks / static_cast<float>(node.timer->limit));
  const auto& nodes = stage.view().nodes;
  const bool nobody_acts = std::all_of(
      nodes.begin(), nodes.end(), [](const auto& one) { return role_of(one) == Role::kFollower; });
  if (subject.timers) return share;
  if (subject.stores && subject.form == Form::kRing) return 0;
  const float least = subject.form != Form::kRows && nobody_acts ? 0.05F : 0.5F;
  return share >= least ? share : 0;
}

// Returns the key that was written last, or nullopt.
std::optional<std::string> newest_key(const sim::ClusterView& view) {
  constexpr std::size_t kMostRows = 64;
  const kv::Rows::value_type* newest = nullptr;
  for (const sim::NodeView& node : view.nodes) {
    if (node.rows->size() > kMostRows) return std::nullopt;
    for (const auto& row : *node.rows) {
      if (newest == nullptr || row.second.index > newest->second.index) newest = &row;
    }
  }
  return newest == nullptr ? std::nullopt : std::optional(newest->first);
}

std::string value_of(const sim::NodeView& node, const std::optional<std::string>& key) {
  if (node.unknown.store) return "?";
  // The memory of a node that is down is gone, but "empty" would say that its data is lost.
  if (node.rows->empty()) return node.state == sim::NodeState::kDown ? "" : words::tr("empty");
  if (!key) return "";
  const auto row = node.rows->find(*key);
  return if_short(row == node.rows->end() ? words::tr("no {1}", *key)
                                          : *key + "=" + row->second.value);
}

std::string speed_of_clock(const sim::NodeView& node) {
  const sim::Ratio speed = node.clock;
  if (speed.numerator == speed.denominator) return "";
  const std::string below = speed.denominator == 1 ? "" : "/" + std::to_string(speed.denominator);
  return std::to_string(speed.numerator) + below + "×";
}

Node node_of(const Stage& stage, const sim::NodeView& node, const Subject& subject) {
  Node out{.id = node.id,
           .name = lesson::name_of_node(node.id, subject.names),
           .role = role_of(node),
           .health = health_of(node),
           .follows = node.state == sim::NodeState::kDown ? raft::kNoNode : node.leader,
           .timer = timer_of(stage, node, subject),
           .log = subject.logs ? log_of(stage.view(), node, subject) : std::nullopt,
           .without_majority = scene::leads_in_vain(stage.view(), node),
           // A disk with a limit gets its mark when it reaches the limit.
           .disk = disk_of(node) == picture::Disk::kFull && !node.disk_full ? picture::Disk::kSound
                                                                            : disk_of(node),
           .clock = speed_of_clock(node)};
  if (!node.unknown.term) out.term = node.term;
  if (!node.unknown.commit) out.commit = node.commit.value;
  if (!node.unknown.applied) out.applied = node.applied.value;
  if (out.log) add_skipped(node, stage.marks(), *out.log);
  set_word(stage.view(), node, out);
  return out;
}

// A wiped disk is marked until its node has a term again, and as many entries as it knew to be
// committed.
void mark_wiped_disks(const Stage& stage, Content& content) {
  constexpr std::ptrdiff_t kMostMilestones = 256;
  const std::vector<session::Milestone>& all = stage.milestones();
  const auto end = std::partition_point(all.begin(), all.end(), [&stage](const auto& one) {
    return one.at.events <= stage.view().position.events;
  });
  const std::deque<sim::Fact>& facts = stage.facts();
  for (auto crash = end - std::min(end - all.begin(), kMostMilestones); crash != end; ++crash) {
    if (crash->kind != session::MilestoneKind::kCrash) continue;
    const sim::NodeView* node = stage.view().node(crash->node);
    if (node == nullptr || node->unknown.disk || node->unknown.last || node->unknown.term) continue;
    auto fact = std::partition_point(facts.begin(), facts.end(), [&crash](const sim::Fact& one) {
      return one.event < crash->at.events;
    });
    for (; fact != facts.end() && fact->event == crash->at.events; ++fact) {
      if (!std::holds_alternative<sim::DiskLost>(fact->detail) ||
          (node->term.value != 0 && node->last >= fact->commit))
        continue;
      for (Node& out : content.nodes) {
        if (out.id == fact->node && out.id == node->id) out.disk = picture::Disk::kWiped;
      }
    }
  }
}

void add_network(const Stage& stage, const Subject& subject, Content& content) {
  const sim::ClusterView& view = stage.view();
  content.islands = islands_for_class(view, stage.covers());
  content.healed = stage.marks().last_partition;
  add_troubled_links(view, subject, content);
  for (const sim::LinkView& link : view.links) {
    const raft::NodeId from = link.from.node, to = link.to.node;
    if (link.cut && from != to && content.node(from) != nullptr && !content.is_cut(from, to))
      content.cuts.emplace_back(from, to);
  }
}

// A value is whole or absent. For a long one, the store only says that it has the key.
std::string line_of_store(const std::string& key, const kv::Row* row) {
  constexpr std::size_t kLongest = 12, kLongestKey = 8;
  if (row != nullptr && key.size() + row->value.size() < 3 * kLongest) {
    std::string whole = if_short(key + "=" + row->value, kLongest);
    if (!whole.empty()) return whole;
  }
  const std::string name = if_short(key, kLongestKey);
  if (name.empty()) return row == nullptr ? "" : words::tr("a long key");
  return row == nullptr ? words::tr("no {1}", name) : words::tr("has {1}", name);
}

std::vector<std::string> keys_of_all_stores(const sim::ClusterView& view) {
  constexpr std::size_t kShownKeys = 2;
  std::vector<std::string> keys = analysis::last_written_keys(view, kShownKeys);
  std::sort(keys.begin(), keys.end());
  return keys;
}

std::vector<std::string> keys_with_line(std::vector<std::string> keys, const sim::NodeView& node) {
  if (!analysis::has_known_store(node) || node.rows->empty()) return {};
  std::erase_if(keys, [&node](const std::string& key) {
    return line_of_store(key, analysis::stored_row(node, key)).empty();
  });
  return keys;
}

void add_stores(const sim::ClusterView& view, Content& content) {
  const std::vector<std::string> keys = keys_of_all_stores(view);
  for (Node& out : content.nodes) {
    const sim::NodeView& node = *view.node(out.id);
    if (!analysis::has_known_store(node)) {
      out.store = {"?"};
      continue;
    }
    content.stores = true;
    out.further_keys = node.rows->size();
    for (const std::string& key : keys_with_line(keys, node)) {
      const kv::Row* row = analysis::stored_row(node, key);
      out.store.push_back(line_of_store(key, row));
      if (row != nullptr) --out.further_keys;
    }
  }
}

void add_highlights(const Subject& subject, Content& content) {
  // A lesson may point far beyond all logs.
  constexpr std::uint64_t kMostAhead = 8;
  std::uint64_t last = 0;
  for (const Node& node : content.nodes) last = std::max(last, node.log ? node.log->last : 0);
  const std::vector<std::uint64_t>& entries = subject.pointed.entries;
  for (const std::uint64_t index : std::set(entries.begin(), entries.end())) {
    if (subject.form == Form::kRing || index > last + kMostAhead) continue;
    if (!content.highlights.empty() && content.highlights.back().last + 1 == index) {
      content.highlights.back().last = index;
    } else {
      content.highlights.push_back({index, index});
    }
  }
  // A node in front stands out already.
  const Node* node =
      subject.pointed.nodes.size() == 1 ? content.node(subject.pointed.selected()) : nullptr;
  if (content.highlights.empty() && node != nullptr && !node->steps_forward())
    content.highlighted_nodes.push_back(node->id);
}

// Where a highlighted entry is doomed, the notes say which one is committed instead.
void note_fates(Content& content, std::uint64_t index) {
  using picture::EntryState;
  const auto is = [index](const Node& node, EntryState state) {
    const picture::Stretch* stretch = node.log ? node.log->stretch_at(index) : nullptr;
    return stretch != nullptr && stretch->state == state;
  };
  if (std::none_of(content.nodes.begin(), content.nodes.end(),
                   [&](const Node& node) { return is(node, EntryState::kDoomed); }))
    return;
  for (Node& node : content.nodes) {
    if (is(node, EntryState::kDoomed)) node.note = {phrase("will be lost"), true};
    if (is(node, EntryState::kCommitted) && node.log->stretch_at(index)->last == node.log->last)
      node.note = {phrase("committed")};
  }
}

// An election is open while its term has a candidate, but no leader.
void note_open_votes(const sim::ClusterView& view, const Subject& subject, Content& content) {
  for (Node& voter : content.nodes) {
    const auto has_in_its_term = [&](Role role) {
      return std::any_of(content.nodes.begin(), content.nodes.end(), [&](const Node& one) {
        return one.role == role && one.term && one.term == voter.term;
      });
    };
    const sim::NodeView& node = *view.node(voter.id);
    if (voter.steps_forward() || node.unknown.vote || node.vote == raft::kNoNode ||
        node.vote == node.id || !has_in_its_term(Role::kCandidate) ||
        has_in_its_term(Role::kLeader))
      continue;
    voter.note = {phrase("voted for {1}", lesson::name_of_node(node.vote, subject.names))};
  }
}

void add_notes(const sim::ClusterView& view, const Subject& subject, Content& content) {
  if (subject.is_free_play() && !subject.hides_counts && !subject.of_drawn_logs)
    note_open_votes(view, subject, content);
  if (!content.highlights.empty()) note_fates(content, content.highlights.front().first);
  const std::optional<std::string> key = subject.stores ? newest_key(view) : std::nullopt;
  const sim::NodeView* leader = view.node(subject.pointed.selected());
  if (leader == nullptr || leader->progress.empty()) leader = view.node(view.leader);
  for (Node& out : content.nodes) {
    const sim::NodeView& node = *view.node(out.id);
    for (const std::uint64_t index : subject.pointed.entries) {
      if (subject.form == Form::kRows && out.log && out.log->has_skipped(index))
        out.note = {phrase("skipped entry {1}", index)};
    }
    const std::string value = subject.stores ? value_of(node, key) : "";
    if (subject.form == Form::kRing) {
      // A circle without a value would show the term.
      const bool is_down = subject.stores && value.empty() && node.state == sim::NodeState::kDown;
      out.value = is_down ? words::tr("down") : value;
    }
    if (subject.form != Form::kRing && !value.empty()) out.note = {phrase("store: {1}", value)};
    if (subject.votes && !node.unknown.vote) {
      out.note = {node.vote == raft::kNoNode
                      ? phrase("has not voted")
                      : phrase("voted for {1}", lesson::name_of_node(node.vote, subject.names))};
      if (node.vote != raft::kNoNode && !node.unknown.term && node.term < view.term)
        out.note = {phrase("voted in term {1}", node.term)};
    }
    if (!subject.match || leader == nullptr) continue;
    for (const sim::ProgressView& row : leader->progress) {
      if (row.node == out.id)
        out.note = {phrase("match {1}, next {2}", row.progress.match, row.progress.next)};
    }
  }
}

// A proof cuts the network anew for each message. That is only its means, and would shuffle the
// rows. So it shows the terms, and the messages that arrive.
void keep_to_logs(Content& content) {
  std::erase_if(content.messages, [&content](const picture::Message& message) {
    const bool is_cut =
        content.is_cut(message.from, message.to) || content.is_cut(message.to, message.from);
    const bool answers =
        message.kind >= picture::MessageKind::kYes && message.kind <= picture::MessageKind::kNo;
    return message.passage == picture::Passage::kLost || (is_cut && !answers);
  });
  content.cuts.clear();
  content.healed.clear();
  content.islands = {{}};
  for (Node& node : content.nodes) {
    content.islands.front().nodes.push_back(node.id);
  }
}

// A client that is only counted has no line for its messages.
void keep_traffic_of_shown_clients(Content& content) {
  std::erase_if(content.messages, [&content](const picture::Message& message) {
    const auto is_its = [&message](const picture::Client& one) { return one.id == message.client; };
    return message.client != 0 &&
           std::none_of(content.clients.begin(), content.clients.end(), is_its);
  });
}

}  // namespace

picture::Disk disk_of(const sim::NodeView& node) {
  using enum sim::DiskFaultKind;
  if (node.unknown.disk) return picture::Disk::kSound;
  if (node.disk_fault == kLie || (node.disk_fault == kOk && node.disk_lies))
    return picture::Disk::kLies;
  if (node.disk_fault == kFull || node.disk_fault == kFullAt) return picture::Disk::kFull;
  return node.disk_fault == kOk ? picture::Disk::kSound : picture::Disk::kFails;
}

Node circle_of(const sim::ClusterView& view, const sim::NodeView& node) {
  Node out{.id = node.id, .role = role_of(node), .health = health_of(node)};
  if (!node.unknown.term) out.term = node.term;
  set_word(view, node, out);
  return out;
}

const sim::Fact* last_fact(const Stage& stage, const std::function<bool(const sim::Fact&)>& fits) {
  constexpr std::size_t kMostFacts = 6000;
  const std::deque<sim::Fact>& facts = stage.facts();
  const bool hides = stage.covers().any();
  std::size_t looked = 0;
  for (auto fact = facts.rbegin(); fact != facts.rend() && looked++ < kMostFacts; ++fact) {
    if (!(hides && stage.covers().hides(*fact)) && fits(*fact)) return &*fact;
  }
  return nullptr;
}

std::vector<picture::Island> islands_for_class(const sim::ClusterView& view,
                                               const lesson::Covers& covers) {
  // A trace may have a thousand nodes, and nobody could read their islands.
  constexpr std::size_t kMostNodes = 40;
  std::vector<picture::Island> islands;
  if (view.nodes.size() > kMostNodes) {
    for (const sim::NodeView& node : view.nodes)
      (islands.empty() ? islands.emplace_back() : islands.back()).nodes.push_back(node.id);
    return islands;
  }
  for (std::vector<raft::NodeId>& nodes : analysis::islands_of(view)) {
    const analysis::Strength strength = analysis::strength_of(view, nodes);
    // One figure and one word cannot tell the other cases.
    const analysis::IslandVerdict verdict = analysis::verdict_of(view, nodes, strength);
    if (verdict != analysis::IslandVerdict::kMajority &&
        verdict != analysis::IslandVerdict::kNoMajority) {
      islands.push_back({std::move(nodes)});
      continue;
    }
    picture::Island island{std::move(nodes), strength.tally.voters.have,
                           strength.tally.outgoing.of == 0 ? strength.tally.voters.of : 0};
    // With two lists of voters, this verdict is what a question asks for.
    const bool answers =
        strength.tally.outgoing.of != 0 && covers.hides(lesson::Coverable::kForecast);
    if (!scene::covers_majority(view) && !answers) island.majority = strength.tally.is_majority();
    islands.push_back(std::move(island));
  }
  return islands;
}

Content content_of(const Stage& stage, const Subject& subject) {
  const sim::ClusterView& view = stage.view();
  Content content;
  content.numbers = subject.numbers && subject.form != Form::kRing;
  content.nodes.reserve(view.nodes.size());
  for (const sim::NodeView& node : view.nodes)
    content.nodes.push_back(node_of(stage, node, subject));
  mark_wiped_disks(stage, content);
  add_network(stage, subject, content);
  add_highlights(subject, content);
  add_notes(view, subject, content);
  const std::optional<check::Violation>& alarm = stage.alarm();
  const bool broken = alarm && alarm->event > subject.news_after;
  if (broken) add_violation(stage, subject, content);
  content.commands = subject.form != Form::kRing && !subject.only_terms;
  add_commands(view, content);
  if (content.numbers && subject.is_free_play()) add_stores(view, content);
  if (!broken || !subject.is_free_play()) {
    add_counts(stage, subject, content);
    add_messages(stage, subject, content);
  }
  if (subject.hides_counts) content.counts.clear();
  const bool has_clients = !subject.only_terms && (subject.clients || !subject.is_free_play());
  if (has_clients) {
    add_clients(stage, subject, content);
    keep_traffic_of_shown_clients(content);
  }
  if (subject.only_terms) keep_to_logs(content);
  if (!subject.hides_mistakes && !stage.covers().hides(lesson::Coverable::kChecks)) {
    content.warning = rules_off_words(view);
    content.changes = changes_words(view);
  }
  // In free play, a new violation has the headline. A script may go on to show the right way.
  const bool warns = subject.is_free_play() ? !broken || content.warning.empty()
                                            : broken || !content.warning.empty();
  if (alarm && warns) content.warning = violation_title(*alarm);
  content.violated = alarm && !content.warning.empty();
  return content;
}

words::Phrase violation_title(const check::Violation& violation) {
  return phrase("{1} is violated",
                words::Phrase::of_key(std::string(check::words_of(violation.property).title)));
}

words::Phrase violation_rule(const check::Violation& violation) {
  if (violation.property != check::Property::kLinearizability) return violation.text;
  return words::phrase("Each answer must be one that a single store could have given");
}

std::vector<std::string> keys_in_store(const sim::ClusterView& view, const sim::NodeView& node) {
  return keys_with_line(keys_of_all_stores(view), node);
}

}  // namespace presenting
