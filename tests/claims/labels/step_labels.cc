#include <algorithm>
#include <cstdint>
#include <string>

#include "app/explaining/step/cycle.h"
#include "app/explaining/why/answer.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/presenting/for_class/step_picture.h"
#include "app/presenting/stage.h"
#include "tests/claims/labels/labels.h"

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
  book.claim("step", "committed #",
             [](const Said& s, Glance& g) { return g.own().commit == s.number(1); });
  book.claim("step", "applied #",
             [](const Said& s, Glance& g) { return g.own().applied == s.number(1); });
  book.claim("step", "last #",
             [](const Said& s, Glance& g) { return g.own().last == s.number(1); });
  book.claim("step", "snapshot #",
             [](const Said& s, Glance& g) { return g.own().first == s.number(1) + 1; });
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
}

void read_step_labels(LabelBook& book, Glance& g, session::Session& session,
                      const presenting::Stage& stage) {
  read_marked_links(book, g, session, stage);
  const Result<step::Account> account = step::Accountant().latest(session);
  if (!account) return book.refute("Step has no account: " + account.error().message);
  for (const step::NodeAccount& node : account->nodes) read_step_node(book, g, *account, node);
}

}  // namespace claims
