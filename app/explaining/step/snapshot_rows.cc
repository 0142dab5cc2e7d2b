#include "app/explaining/step/snapshot_rows.h"

#include <algorithm>
#include <utility>

#include "app/simulation/decisions/record.h"
#include "app/simulation/decisions/snapshot_track.h"
#include "app/support/characters/shortened.h"

namespace step {
namespace {

using decisions::Decision;
using decisions::SnapshotStage;
using decisions::ValueKind;
using words::phrase;
using words::Phrase;

// How many events before and after the moment are searched.
constexpr std::uint64_t kNear = 4096;

Phrase station_name(SnapshotStage stage, raft::NodeId from, raft::NodeId to) {
  // clang-format off
  switch (stage) {
    case SnapshotStage::kNeeded: return phrase("{1} needs it", to);
    case SnapshotStage::kStarted: return phrase("{1} begins", from);
    case SnapshotStage::kMade: return phrase("made");
    case SnapshotStage::kSent: return phrase("{1} sends", from);
    case SnapshotStage::kReceived: return phrase("{1} receives", to);
    case SnapshotStage::kInstalled: return phrase("{1} installs", to);
    case SnapshotStage::kSaved: return phrase("{1} saves", to);
    case SnapshotStage::kLost: return phrase("lost");
    case SnapshotStage::kRefused: return phrase("{1} refuses", to);
    case SnapshotStage::kSkipped: return phrase("{1} skips it", to);
    case SnapshotStage::kGivenUp: return phrase("{1} gives up", from);
    case SnapshotStage::kNone: case SnapshotStage::kOther: break;
  }
  // clang-format on
  return phrase("{1} stops", to);
}

bool is_pending(const sim::NodeView& node) {
  return !node.unknown.disk && node.durable < node.snapshot_index;
}

// Collects the one journey of a snapshot to a receiver that is under way at an event.
struct Journey {
  struct Visit {
    SnapshotStage stage = SnapshotStage::kNone;
    sim::Position at{};
    std::uint64_t times = 1;
  };
  raft::NodeId to{}, from{};
  raft::Index index{};
  std::uint64_t chunks = 0;
  std::vector<Visit> visits{};
  bool has_ended = false;
  bool has_no_sender = false;  // it has ended because its sender has stopped or no longer leads

  const Visit* visit(SnapshotStage stage) const {
    const auto found = std::find_if(visits.begin(), visits.end(),
                                    [stage](const Visit& one) { return one.stage == stage; });
    return found == visits.end() ? nullptr : &*found;
  }

  // A journey also ends when its receiver stops, or its sender no longer leads.
  SnapshotStage ending(const Decision& decision) const {
    const decisions::Write* runs = decision.write_of(ValueKind::kRunning);
    const bool stops = runs != nullptr && decision.write_of(ValueKind::kLog) != nullptr;
    if (stops && decision.who.node == to) return SnapshotStage::kOther;
    const bool leaves = stops || decision.write_of(ValueKind::kRole) != nullptr;
    return leaves && decision.who.node == from && visit(SnapshotStage::kInstalled) == nullptr
               ? SnapshotStage::kGivenUp
               : SnapshotStage::kNone;
  }

  void take(const Decision& decision, SnapshotStage stage, std::uint64_t event) {
    using enum SnapshotStage;
    const bool is_beside = stage == kNone || stage == kOther;
    if (is_beside) stage = visits.empty() ? kNone : ending(decision);
    if (stage == kNone) return;
    // A leader makes a new snapshot if nobody has fetched its last one.
    const Visit* made = visit(kMade);
    const bool is_new = visits.empty() || has_ended ||
                        (stage == kStarted && made && made->at.events < decision.id.event);
    if (is_new) {
      const bool opens = stage <= kInstalled || stage == kLost;
      const bool is_shown = !visits.empty() && visits.back().at.events >= event;
      has_ended = !visits.empty();
      if (!opens || decision.id.event > event || is_shown) return;
      *this = {to, stage <= kSent ? decision.who.node : decision.letter.from.node};
    }
    if (const auto* note = std::get_if<kv::Note>(&decision.detail); note && stage <= kSent)
      index = note->entry;
    if (stage == kInstalled) index = {decision.write_of(ValueKind::kLog)->now};
    if (stage == kReceived) chunks = decision.seen.second;
    if (stage == kNeeded && !visits.empty()) return;
    if (visits.size() == 1 && visits[0].stage == kNeeded && visits[0].at == decision.position())
      visits.clear();
    has_ended = stage == kSaved || stage >= kSkipped;
    has_no_sender = is_beside && stage == kGivenUp;
    for (Visit& earlier : visits) {
      if (earlier.stage == stage) return void(++earlier.times);
    }
    visits.push_back({stage, decision.position()});
  }

  // The record may not show the end, so then the nodes say whether it still goes on.
  bool goes_on(const sim::ClusterView& view, std::uint64_t event) const {
    if (visits.empty()) return false;
    const sim::NodeView* sender = view.node(from);
    // A sender that has missed the reply repeats a snapshot, which the receiver has already.
    if (visits.front().stage == SnapshotStage::kLost && sender != nullptr &&
        visit(SnapshotStage::kReceived) == nullptr && view.node(to)->first >= sender->first)
      return false;
    if (visits.back().at.events >= event || is_pending(*view.node(to))) return true;
    if (has_ended || sender == nullptr) return false;
    return sender->making_snapshot ||
           std::any_of(sender->progress.begin(), sender->progress.end(), [&](const auto& peer) {
             return peer.node == to && (peer.progress.state == raft::ProgressState::kSnapshot ||
                                        peer.progress.next < sender->first);
           });
  }
};

Way way_of(const Journey& journey, const sim::ClusterView& view, std::uint64_t event) {
  using enum SnapshotStage;
  const bool is_traced = view.node(journey.to)->unknown.disk;
  const bool is_built_in = !is_traced && view.config.program == nullptr;
  Way way{phrase("Snapshot to {1}", journey.to)};
  const auto add = [&](SnapshotStage stage) -> Station& {
    Station& station = way.stations.emplace_back();
    station.what = station_name(stage, journey.from, journey.to);
    if (stage == kGivenUp && journey.has_no_sender)
      station.what = phrase("{1} no longer leads", journey.from);
    if (stage == kSaved && view.node(journey.to)->disk_lies)
      station.what = phrase("{1}'s disk confirms", journey.to);
    station.is_setback = stage > kSaved;
    if (stage == kStarted) station.then = phrase("making takes time");
    if (stage == kMade && is_built_in) station.then = phrase("waits for a reply");
    // The paper's leader has its snapshot already, and only reads it.
    if (view.config.is_figure_2() && (stage == kStarted || stage == kMade)) {
      station.what = stage == kStarted ? phrase("{1} reads it", journey.from) : phrase("ready");
      station.then = {};
    }
    if (stage == kReceived && journey.chunks > 1)
      station.then = phrase("{1} chunks", journey.chunks);
    if (stage == kInstalled && !is_traced)
      station.then = is_built_in ? Phrase::as_is("pendingSnapshot") : phrase("not saved yet");
    return station;
  };
  SnapshotStage furthest = kNeeded;
  std::size_t latest = 0;
  const Journey::Visit* const received = journey.visit(kReceived);
  for (const Journey::Visit& visit : journey.visits) {
    if (visit.at.events <= event) latest = way.stations.size();
    Station& station = add(visit.stage);
    station.at = visit.at;
    if (station.is_setback && visit.times > 1)
      station.what = phrase("{1} ×{2}", station.what, visit.times);
    // Of several chunks, another one may arrive first.
    const bool goes_again = visit.times > 1 || (received != nullptr && received > &visit);
    if (visit.stage == kLost && !is_traced && journey.chunks <= 1 && goes_again)
      station.then = phrase("sent again");
    if (const Journey::Visit* made = journey.visit(kMade);
        made && visit.stage == kStarted && !view.config.is_figure_2())
      station.then =
          phrase("making takes {1} ticks",
                 sim::screen_text(sim::Instant{made->at.at.millis - visit.at.at.millis}));
    furthest = std::max(furthest, visit.stage <= kSaved ? visit.stage : kSent);
  }
  way.stations[latest].is_latest = true;
  for (const SnapshotStage stage : {kMade, kSent, kReceived, kInstalled, kSaved}) {
    if (stage > furthest && !journey.has_ended && !is_traced) add(stage);
  }
  way.stations.back().then = {};
  return way;
}

// Any store that has applied just so much shows what the snapshot holds.
LogRow snapshot_row(const Journey& journey, const sim::ClusterView& view, std::uint64_t event) {
  constexpr std::size_t kMostKeys = 6, kMostBytes = 12;
  const sim::NodeView *sender = view.node(journey.from), &receiver = *view.node(journey.to);
  const Journey::Visit* made = journey.visit(SnapshotStage::kMade);
  LogRow row{LogRow::Kind::kSnapshot, journey.index};
  row.title = sender != nullptr ? phrase("{1}'s snapshot", sender->id) : phrase("Snapshot");
  row.is_done =
      made != nullptr ? made->at.events <= event : !journey.visit(SnapshotStage::kStarted);
  // A trace does not report the making.
  if (!receiver.unknown.disk) row.state = row.is_done ? phrase("made") : phrase("being made");
  if (view.config.is_figure_2()) row.state = row.is_done ? phrase("ready") : phrase("being read");
  if (made != nullptr && row.is_done) row.at = made->at;
  row.what =
      sender != nullptr && sender->first > raft::Index{1} && journey.index >= sender->first
          ? phrase("It holds the store at applied {1}, not only the compacted part.", row.last)
          : phrase("It holds the store at applied {1}.", row.last);
  if (is_pending(receiver) && !view.config.is_figure_2())
    row.what = phrase(
        "Until {1} has saved it, it is pending (TinyKV's pendingSnapshot), so stabled is still "
        "{2}.",
        receiver.id, receiver.durable);
  for (const sim::NodeView& node : view.nodes) {
    if (node.applied != row.last || node.unknown.store || node.unknown.disk) continue;
    if (&node != sender && &node != &receiver) continue;
    const raft::EntryPtr last = row.last >= node.first ? node.log->entry(row.last) : nullptr;
    row.term = last ? last->term : node.snapshot_term;
    auto key = node.rows->begin();
    for (std::size_t i = 0; i < kMostKeys && key != node.rows->end(); ++i, ++key)
      row.values += (i > 0 ? " " : "") + characters::shortened(key->first, kMostBytes) + "=" +
                    characters::shortened(key->second.value, kMostBytes);
    if (key != node.rows->end()) row.values += " …";
    break;
  }
  return row;
}

bool proposes(const Decision& decision) {
  return decision.rule == decisions::AnyRule(kv::Rule::kLogTooLong) ||
         decision.rule == decisions::AnyRule(kv::Rule::kCompactsOnOrder);
}

// A leader drops its own proposal during a transfer, for example.
bool is_kept(decisions::Reader& reader, const Decision& proposal) {
  return reader.first(proposal.id, decisions::after_event(proposal.id.event), {},
                      [](const Decision& one) {
                        return one.rank() == decisions::Rank::kRefusal;
                      }) == nullptr;
}

// `decision` proposes the compaction or carries it out. It is null if that lies too far back.
LogRow compaction_row(decisions::Reader& reader, const sim::NodeView& node,
                      const Decision* decision, std::uint64_t since) {
  LogRow row{.last = node.snapshot_index, .title = phrase("{1}'s compaction", node.id)};
  row.is_done = decision == nullptr || !proposes(*decision);
  const bool is_alone = node.options.is_figure_2();
  row.state = row.is_done ? phrase("done") : is_alone ? phrase("not yet") : phrase("proposed");
  row.what = phrase("Entries up to {1} are gone: first is {2}.", row.last, node.first);
  if (is_alone) {
    row.what = phrase("{1} Its own snapshot stands for them.", row.what);
  } else if (!node.unknown.disk) {
    row.what = phrase("{1} Compaction makes no snapshot.", row.what);
  }
  if (decision == nullptr) return row;
  row.at = decision->position();
  const std::uint64_t named = decision->seen.second;
  if (!row.is_done) {
    row.last = {named};
    row.what =
        is_alone
            ? phrase("Each node takes its own snapshot, and asks nobody.")
            : phrase("A compaction is an entry. Each node compacts when it applies that entry.");
  } else if (named == row.last.value) {
    decision = reader.latest(
        decision->id, {},
        [&](const Decision& one) {
          return proposes(one) && one.seen.second == named &&
                 (!is_alone || one.who.node == node.id);
        },
        since);
  }
  if (decision == nullptr) return row;
  const decisions::Values why = decisions::values_of(decision->rule, decision->seen);
  row.why = why.sentence;
  row.why_in_short = why.brief.empty() ? why.sentence : why.brief;
  return row;
}

}  // namespace

SnapshotRows snapshot_rows(decisions::Reader reader, const sim::ClusterView& view,
                           std::uint64_t event) {
  const std::uint64_t since = event - std::min(event, kNear);
  const decisions::Id end = decisions::after_event(event);
  std::vector<std::pair<decisions::SnapshotTrack, Journey>> all;
  const auto has_compacted = [](const sim::NodeView& node) { return node.first.value > 1; };
  if (std::any_of(view.nodes.begin(), view.nodes.end(), has_compacted)) {
    for (const sim::NodeView& node : view.nodes)
      all.emplace_back(decisions::SnapshotTrack(node.id), Journey{node.id});
    reader.each({since, event + kNear}, {}, [&](const Decision& one) {
      for (auto& [track, journey] : all) journey.take(one, track.see(one), event);
    });
  }
  std::erase_if(all, [&](const auto& one) { return !one.second.goes_on(view, event); });
  std::stable_partition(all.begin(), all.end(), [event](const auto& one) {
    return std::any_of(one.second.visits.begin(), one.second.visits.end(),
                       [event](const Journey::Visit& visit) { return visit.at.events == event; });
  });

  SnapshotRows rows;
  const Decision* compaction = reader.latest(
      end, {},
      [&reader](const Decision& one) {
        return compacts(one) || (proposes(one) && is_kept(reader, one));
      },
      event);
  const Journey* first = all.empty() ? nullptr : &all.front().second;
  const sim::NodeView* node = view.node(compaction != nullptr ? compaction->who.node
                                        : first != nullptr    ? first->from
                                                              : raft::kNoNode);
  if (node != nullptr && (compaction != nullptr || has_compacted(*node))) {
    const auto is_its_last = [node](const Decision& one) {
      return one.who.node == node->id && compacts(one) &&
             one.write_of(ValueKind::kFirst)->now == node->first.value;
    };
    if (compaction == nullptr) compaction = reader.latest(end, {}, is_its_last, since);
    rows.logs.push_back(compaction_row(reader, *node, compaction, since));
  }
  if (first != nullptr && first->index.value > 0)
    rows.logs.push_back(snapshot_row(*first, view, event));
  for (const auto& one : all) rows.ways.push_back(way_of(one.second, view, event));
  return rows;
}

}  // namespace step
