#include <algorithm>
#include <cstdint>
#include <stdexcept>
#include <string>

#include "app/explaining/step/cycle.h"
#include "app/explaining/why/answer.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/presenting/for_class/step_picture.h"
#include "app/presenting/stage.h"
#include "tests/claims/labels/labels.h"
#include "tests/ui/harness.h"

namespace claims {
namespace {

// Looks in the rest of the run, and then in a copy that plays on from its end.
bool comes_later(const Glance& g, const std::function<bool(const Fact&)>& fits) {
  return g.record.first(g.now, g.record.end(), fits) != nullptr ||
         Trial(g.last).play_until(fits, sim::ticks(5000));
}

bool message_ends(const Said& s, const Glance& g, FactKind kind) {
  return comes_later(g, [&](const Fact& fact) {
    return fact.kind == kind && fact.message == g.about.message && fact.event == s.number(1);
  });
}

bool node_does_at(const Said& s, const Glance& g, FactKind kind) {
  return comes_later(g, [&, at = s.tick(1)](const Fact& fact) {
    return fact.kind == kind && fact.node == g.about.node && fact.at == at &&
           (kind != FactKind::kApply || fact.applied.value >= g.about.entry.index);
  });
}

bool stops_at_tick(const Said& s, Glance& g) {
  return comes_later(g, [&](const Fact& fact) {
    return (fact.kind == FactKind::kCrash || fact.kind == FactKind::kHalt) &&
           fact.node == g.about.node && fact.at == s.tick(2);
  });
}

void read_step_node(LabelBook& book, Glance& g, const step::Account& account,
                    const step::NodeAccount& node) {
  g.about = {node.node};
  for (const step::Field& field : node.state)
    book.check("step", field.name + " " + field.value.shown().english(), g);
  for (const step::Marker& marker : step::markers_of(node.log))
    book.check("step", std::string(marker.name) + " " + std::to_string(marker.index.value), g);
  const std::vector<step::Cycle> cycles = step::cycles_of(account, node, SIZE_MAX);
  // The event's own Readies come last. tests/step checks the states and the tables of the stages.
  for (std::size_t i = 0; i < node.readies.size(); ++i) {
    const auto& committed = node.readies[i].ready.committed_entries;
    g.about.entry.index = committed.empty() ? 0 : committed.back()->index.value;
    for (const step::Stage& stage : cycles[cycles.size() - node.readies.size() + i].stages) {
      if (!stage.time.empty()) book.check("step", stage.time.english(), g);
    }
  }
  for (const step::Outgoing& message : node.outgoing) {
    g.about.message = message.message;
    if (message.end) book.check("step", message.end->text.english(), g);
  }
}

void read_snapshot_rows(LabelBook& book, Glance& g, const step::SnapshotRows& rows) {
  for (const step::LogRow& row : rows.logs) {
    const std::string title = row.title.english();
    g.about = {NodeId{title.starts_with("n") ? std::stoull(title.substr(1)) : 0}};
    book.check_sentences("snapshot row", row.what.english(), g);
  }
  for (const step::Way& way : rows.ways) {
    g.about = {
        NodeId{std::stoull(way.title.english().substr(std::string("Snapshot to n").size()))}};
    for (const step::Station& station : way.stations) {
      if (!station.at) continue;
      // The cluster keeps no trace of the other stations. tests/step checks them in chosen runs.
      const std::string label =
          station.what.english() + " in " + std::to_string(station.at->events);
      if (book.knows("station", label)) book.check("station", label, g);
    }
  }
}

bool chunk_meets(const Glance& g, FactKind kind, Event event) {
  return g.record.first(event - 1, event, [&](const Fact& fact) {
    return fact.kind == kind && fact.event == event && fact.to.node == g.about.node &&
           fact.message_type == "snapshot-chunk";
  }) != nullptr;
}

void add_snapshot_labels(LabelBook& book) {
  const std::string row = "snapshot row";
  book.claim(row, "Entries up to # are gone: first is #.", [](const Said& s, Glance& g) {
    return g.own().first == s.number(1) + 1 && g.own().first == s.number(2);
  });
  book.states_nothing(row, {"Compaction makes no snapshot.", "A compaction is an entry.",
                            "Each node compacts when it applies that entry."});
  const auto has_applied = [](const Said& s, Glance& g) {
    for (Event event = 0; event <= g.now; ++event) {
      if (lists(g.record.nodes(event), g.about.node) &&
          g.record.node(g.about.node, event).applied >= s.number(1))
        return true;
    }
    return false;
  };
  book.claim(row, "It holds the store at applied #.", has_applied);
  book.claim(row, "It holds the store at applied #, not only the compacted part.",
             [has_applied](const Said& s, Glance& g) {
               return has_applied(s, g) && g.own().first > 1 && s.number(1) >= g.own().first;
             });
  book.claim(
      row, "Until @ has saved it, it is pending (TinyKV's pendingSnapshot), so stabled is still #.",
      [](const Said& s, Glance& g) {
        const NodeState& node = g.node(s.node(1));
        return node.durable == s.number(2) && node.durable + 1 < node.first;
      });
  book.claim("station", "@ receives in #", [](const Said& s, Glance& g) {
    return s.node(1) == g.about.node && chunk_meets(g, FactKind::kReceive, s.number(2));
  });
  book.claim("station", "lost in #",
             [](const Said& s, Glance& g) { return chunk_meets(g, FactKind::kDrop, s.number(1)); });
  book.claim("station", "@ installs in #", [](const Said& s, Glance& g) {
    return g.record.node(s.node(1), s.number(2)).first >
           g.record.node(s.node(1), s.number(2) - 1).first;
  });
  book.claim("station", "@ saves in #", [](const Said& s, Glance& g) {
    const NodeState& node = g.record.node(s.node(1), s.number(2));
    return node.durable + 1 >= node.first;
  });
  book.claim("station", "@ no longer leads in #", [](const Said& s, Glance& g) {
    return !g.record.node(s.node(1), s.number(2)).leads();
  });
}

// Returns what the leader, value 1, notes about the follower, value 2, in whose row the tip is.
raft::Progress noted_progress(const Said& s, const Glance& g) {
  const sim::ClusterView view = g.cluster.view();
  for (const sim::ProgressView& peer : view.node(s.node(1))->progress) {
    if (peer.node == s.node(2) && peer.node == g.about.node) return peer.progress;
  }
  throw std::logic_error("no such follower");
}

// If the text blames links, the marked one is among those that it speaks of.
bool names_marked_link(const Said& s, Glance& /*g*/) {
  const std::string text = s.text(3);
  return text.find(s.text(1)) != std::string::npos && text.find(s.text(2)) != std::string::npos;
}

void read_marked_links(LabelBook& book, Glance& g, session::Session& session,
                       const presenting::Stage& stage) {
  const std::vector<NodeId> all = g.record.nodes(g.now);
  const NodeId node = all[g.now % all.size()];
  g.about = {};
  for (const why::Question& question :
       {why::Question{why::Asks::kNotCommitted, {}, {{g.highest_commit() + 1}, {}}},
        why::Question{why::Asks::kNoLeader}, why::Question{why::Asks::kBehind, node},
        why::Question{why::Asks::kNotLeader, node},
        why::Question{why::Asks::kNotAnswered,
                      {},
                      {},
                      std::max<std::uint64_t>(1, g.cluster.request_count())}}) {
    const Result<why::Answer> answer = why::answer(session, question);
    if (!answer) continue;
    const presenting::MarkedMessage marked = presenting::message_of_answer(stage, *answer);
    const std::string text = why::text_of(*answer).english();
    if (marked.id != 0 && text.find("link from") != std::string::npos)
      book.check("answer", "marks " + words::names({marked.from, marked.to}) + ": " + text, g);
  }
}

}  // namespace

void add_step_labels(LabelBook& book) {
  book.claim("step", "*, if nothing interferes",
             [&book](const Said& s, Glance& g) { return book.check("step", s.text(1), g); });
  book.claim("step", "role *", [](const Said& s, Glance& g) {
    return s.text(1) ==
           (g.own().role == sim::RoleName::kNone ? "none" : sim::role_name(g.own().role));
  });
  book.claim("step", "term #",
             [](const Said& s, Glance& g) { return g.own().term == s.number(1); });
  book.claim("step", "vote none",
             [](const Said&, Glance& g) { return g.own().vote == raft::kNoNode; });
  book.claim("step", "vote @", [](const Said& s, Glance& g) { return g.own().vote == s.node(1); });
  book.claim("step", "commit #",
             [](const Said& s, Glance& g) { return g.own().commit == s.number(1); });
  book.claim("step", "applied #",
             [](const Said& s, Glance& g) { return g.own().applied == s.number(1); });
  book.claim("step", "last #",
             [](const Said& s, Glance& g) { return g.own().last == s.number(1); });
  book.claim("step", "first #",
             [](const Said& s, Glance& g) { return g.own().first == s.number(1); });
  book.claim("step", "stabled #",
             [](const Said& s, Glance& g) { return g.kept(g.about.node).last >= s.number(1); });
  book.claim("step", "arrives in event #",
             [](const Said& s, Glance& g) { return message_ends(s, g, FactKind::kReceive); });
  book.claim("step", "is lost in event #",
             [](const Said& s, Glance& g) { return message_ends(s, g, FactKind::kDrop); });
  book.claim("step", "stored at tick *",
             [](const Said& s, Glance& g) { return node_does_at(s, g, FactKind::kDurable); });
  book.claim("step", "confirmed by a disk that lies at tick *",
             [](const Said& s, Glance& g) { return node_does_at(s, g, FactKind::kDurable); });
  book.claim("step", "applied at tick *",
             [](const Said& s, Glance& g) { return node_does_at(s, g, FactKind::kApply); });
  book.claim("step", "replaced by a snapshot at tick *", [](const Said& s, Glance& g) {
    return node_does_at(s, g, FactKind::kSnapshot) && !node_does_at(s, g, FactKind::kApply);
  });
  book.claim("step", "sent at tick *",
             [](const Said& s, Glance& g) { return node_does_at(s, g, FactKind::kSend); });
  book.claim("step", "advanced at tick *", [](const Said& s, Glance& g) {
    return node_does_at(s, g, FactKind::kDurable) || node_does_at(s, g, FactKind::kApply) ||
           node_does_at(s, g, FactKind::kResume);
  });
  book.claim("step", "not * when the node stops at tick *", stops_at_tick);
  book.states_nothing("step", {"not * for now"});
  book.claim("answer", "marks @ @: *", names_marked_link);
  add_snapshot_labels(book);
  book.claim("mark", "Match: @ knows that @ has its log up to entry #",
             [](const Said& s, Glance& g) {
               const std::uint64_t index = s.number(3);
               return noted_progress(s, g).match.value == index &&
                      g.record.term_at(s.node(1), index, g.now) ==
                          g.record.term_at(s.node(2), index, g.now);
             });
  book.claim("mark", "Next: the next entry that @ sends to @ is #", [](const Said& s, Glance& g) {
    return noted_progress(s, g).next.value == s.number(3);
  });
}

int read_mark_tips(LabelBook& book, Glance& g, ui::Harness& window) {
  int read = 0;
  g.about = {};
  // A row's name is drawn before its marks.
  for (const ui::Fonts::Drawn& one : window.drawn()) {
    if (one.pane != "###stage") continue;
    for (const NodeId id : g.record.nodes(g.now)) {
      if (one.text == words::names({id}) &&
          one.left < window.app().gui().widgets.find("logs")->min.x + 40)
        g.about = {id};
    }
    if (!one.text.starts_with("match ") && !one.text.starts_with("next ")) continue;
    ui::imgui::add_pointer({one.left + 4, (one.top + one.bottom) / 2});
    window.frame(2);
    const auto& tip = window.app().gui().tip;
    book.check("mark", tip ? tip->what : "no tooltip", g);
    ++read;
  }
  return read;
}

void read_step_labels(LabelBook& book, Glance& g, session::Session& session,
                      const presenting::Stage& stage) {
  read_marked_links(book, g, session, stage);
  const Result<step::Account> account = step::Accountant().latest(session);
  if (!account) return book.refute("Step has no account: " + account.error().message);
  for (const step::NodeAccount& node : account->nodes) read_step_node(book, g, *account, node);
  read_snapshot_rows(book, g, account->snapshot_rows);
}

}  // namespace claims
