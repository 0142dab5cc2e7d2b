#include <algorithm>
#include <cmath>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "app/explaining/explain/run_words.h"
#include "app/explaining/explain/sentences.h"
#include "app/pictures/desk_picture/tape_marks.h"
#include "app/pictures/signs/ring_places.h"
#include "app/presenting/pictures.h"
#include "app/presenting/stage.h"
#include "app/simulation/scenario/parser.h"
#include "raft/quorum.h"
#include "tests/claims/labels/labels.h"

namespace claims {
namespace {

bool leads_term(const Glance& g, NodeId id, std::uint64_t term) {
  return g.node(id).leads() && g.node(id).term == term;
}

bool any_on_island(const Glance& g, const std::function<bool(NodeId)>& is) {
  return std::any_of(g.about.island.begin(), g.about.island.end(), is);
}

// Returns the nodes that get this node's messages and can answer, once no link is held.
std::vector<NodeId> tried_partners(const Glance& g, NodeId centre) {
  std::vector<sim::LinkView> links = g.cluster.view().links;
  for (sim::LinkView& link : links) link.held = false;
  return g.nodes_that([&](NodeId id) {
    return g.node(centre).runs() && g.node(id).runs() &&
           std::all_of(links.begin(), links.end(), [&](const sim::LinkView& link) {
             return std::minmax(link.from.node, link.to.node) != std::minmax(centre, id) ||
                    trial::carries(link);
           });
  });
}

// The count is that of a leader on the island, or else that of one of its nodes.
bool counts_island(const Said& s, Glance& g) {
  const auto rules = [&g](NodeId id) { return g.node(id).runs() && g.node(id).leads(); };
  return any_on_island(g, [&](NodeId centre) {
    const std::vector<NodeId>& voters = g.node(centre).members.voters;
    std::vector<NodeId> partners = tried_partners(g, centre);
    std::erase_if(partners, [&](NodeId id) { return !lists(voters, id); });
    return rules(centre) == any_on_island(g, rules) && partners.size() == s.number(1) &&
           (partners.empty() || voters.size() == s.number(2));
  });
}

bool keeps_on_disk(const Said& s, Glance& g) {
  const trial::Kept& kept = g.kept(g.about.node);
  return kept.term == s.number(1) && kept.last + 1 - kept.first == s.number(2);
}

bool has_link_that(const Glance& g, NodeId from, NodeId to,
                   const std::function<bool(sim::LinkView)>& fits) {
  const std::vector<sim::LinkView> links = g.cluster.view().links;
  return std::any_of(links.begin(), links.end(), [&](const sim::LinkView& link) {
    return link.from.node == from && link.to.node == to && fits(link);
  });
}

// Returns the running nodes whose messages reach this one, once no link is held.
std::vector<NodeId> tried_speakers(const Glance& g, NodeId listener) {
  return g.nodes_that([&](NodeId id) {
    return g.node(id).runs() && has_link_that(g, id, listener, [](sim::LinkView link) {
             link.held = false;
             return trial::carries(link);
           });
  });
}

// A follower answers if it has done so lately, and the way there and back is still open.
std::size_t count_answering(const Glance& g) {
  const NodeId leader = g.about.node;
  const sim::Duration lately = sim::ticks(g.cluster.view().node(leader)->options.election_tick);
  const Event since =
      g.record.since(leader, g.now, [](const NodeState& then) { return then.leads(); })
          .value_or(g.now);
  const auto answers = [&](NodeId id) {
    const Fact* reply = g.record.last(since + 1, g.now, [&](const Fact& fact) {
      return fact.kind == FactKind::kReceive && fact.node == leader && fact.from.node == id &&
             fact.content && raft::is_reply(fact.content->type);
    });
    return reply != nullptr && reply->at + lately >= g.cluster.position().at && g.node(id).runs() &&
           g.node(id).term == g.own().term && raft::is_member(g.own().members, id) &&
           has_link_that(g, id, leader, trial::carries) &&
           has_link_that(g, leader, id, trial::carries);
  };
  return g.nodes_that(answers).size();
}

bool counts_votes(const Said& s, Glance& g) {
  const bool pre = g.own().role == sim::RoleName::kPreCandidate;
  const auto has_granted = [&](NodeId id) {
    return id == g.about.node || nullptr != g.record.last(0, g.now, [&](const Fact& fact) {
      return fact.kind == FactKind::kReceive &&
             fact.message_type == (pre ? "pre-vote-reply" : "vote-reply") && fact.from.node == id &&
             fact.node == g.about.node && !fact.content->reject &&
             fact.content->term.value == g.own().term + (pre ? 1 : 0);
    });
  };
  // Each round of a pre-vote counts anew, although its term is the same.
  const std::size_t granted = g.nodes_that(has_granted).size();
  return pre == s.text(2).starts_with("pre-") &&
         (pre ? s.number(1) <= granted : s.number(1) == granted) &&
         s.number(3) == g.own().members.voters.size() / 2 + 1;
}

void add_role_notes(LabelBook& book) {
  for (const char* pattern : {"# followe@ answe@", "hears from #"})
    book.claim("ring", pattern,
               [](const Said& s, Glance& g) { return count_answering(g) == s.number(1); });
  book.claim("ring", "no* answers", [](const Said&, Glance& g) { return count_answering(g) == 0; });
  book.claim("ring", "# *, needs #", counts_votes);
  book.claim("ring", "led term #", [](const Said& s, Glance& g) {
    for (Event event = 0; event <= g.now; ++event) {
      if (!lists(g.record.nodes(event), g.about.node)) continue;
      const NodeState& then = g.record.node(g.about.node, event);
      if (then.leads() && then.term == s.number(1)) return true;
    }
    return false;
  });
  book.claim("ring", "catches up", [](const Said&, Glance& g) {
    const NodeId leader = g.record.leader(g.now);
    return g.own().commit < g.node(leader).commit && lists(tried_partners(g, leader), g.about.node);
  });
  book.claim("ring", "is set to crash",
             [](const Said&, Glance& g) { return g.cluster.view().node(g.about.node)->trap; });
}

void add_link_labels(LabelBook& book) {
  const auto is_cut = [](const Glance& g, NodeId from, NodeId to) {
    return has_link_that(g, from, to, [](const sim::LinkView& link) { return link.cut; });
  };
  book.claim("ring", "@→@ cut", [is_cut](const Said& s, Glance& g) {
    return is_cut(g, s.node(1), s.node(2)) && !is_cut(g, s.node(2), s.node(1));
  });
  book.claim("ring", "@–@ cut", [is_cut](const Said& s, Glance& g) {
    return is_cut(g, s.node(1), s.node(2)) && is_cut(g, s.node(2), s.node(1));
  });
  book.claim("ring", "@→@ slow", [](const Said& s, Glance& g) {
    const std::vector<sim::LinkView> links = g.cluster.view().links;
    return std::any_of(links.begin(), links.end(), [&s](const sim::LinkView& link) {
      return link.from.node == s.node(1) && link.to.node == s.node(2) &&
             link.quality.delay.high > sim::ticks(2);
    });
  });
  book.claim("ring", "all links lossy", [](const Said&, Glance& g) {
    const std::vector<sim::LinkView> links = g.cluster.view().links;
    return std::all_of(links.begin(), links.end(), [](const sim::LinkView& link) {
      return link.from.client + link.to.client != 0 || link.quality.loss.numerator > 0;
    });
  });
  book.claim("ring", "+# clien@", [](const Said& s, Glance& g) {
    std::set<std::uint64_t> clients;
    for (std::uint64_t id = 1; id <= g.cluster.request_count(); ++id)
      clients.insert(g.cluster.request(id)->client);
    return clients.size() == 3 + s.number(1);
  });
}

void add_ring_labels(LabelBook& book) {
  book.claim("island", "majority", [](const Said&, Glance& g) {
    return g.is_broken() || g.can_act_undelayed(g.about.island);
  });
  book.claim("island", "no majority",
             [](const Said&, Glance& g) { return !g.can_act(g.about.island); });
  book.claim("island", "no majority for @", [](const Said& s, Glance& g) {
    return lists(g.about.island, s.node(1)) && !g.can_act({s.node(1)});
  });
  book.claim("island", "# of #", counts_island);
  book.claim("island", "*, # of #", [&book](const Said& s, Glance& g) {
    return book.check("island", s.text(1), g) &&
           book.check("island", s.text(2) + " of " + s.text(3), g);
  });
  book.claim("island", "nobody can be elected",
             [](const Said&, Glance& g) { return !g.can_act(g.about.island); });
  book.claim("island", "nobody leads now", [](const Said&, Glance& g) {
    return !any_on_island(g, [&g](NodeId id) { return g.node(id).leads() && g.node(id).runs(); });
  });
  book.claim("island", "@ still leads term #",
             [](const Said& s, Glance& g) { return leads_term(g, s.node(1), s.number(2)); });
  book.claim("island", "@ hears only *",
             [](const Said& s, Glance& g) { return tried_speakers(g, s.node(1)) == s.nodes(2); });
  book.claim("island", "@ hears nobody",
             [](const Said& s, Glance& g) { return tried_speakers(g, s.node(1)).empty(); });
  book.claim("ring", "leader",
             [](const Said&, Glance& g) { return g.own().runs() && g.own().leads(); });
  book.claim("ring", "disk keeps term #, # @", keeps_on_disk);
  book.claim("ring", "follower", [](const Said&, Glance& g) {
    return g.own().runs() && g.own().role == sim::RoleName::kFollower;
  });
  book.claim("ring", "candidate", [](const Said&, Glance& g) {
    return g.own().runs() && g.own().role == sim::RoleName::kCandidate;
  });
  book.claim("ring", "down",
             [](const Said&, Glance& g) { return g.own().state == sim::NodeState::kDown; });
  book.claim("ring", "paused",
             [](const Said&, Glance& g) { return g.own().state == sim::NodeState::kPaused; });
}

std::vector<NodeId> running_in_role(const Glance& g, sim::RoleName role) {
  return g.nodes_that([&](NodeId id) { return g.node(id).runs() && g.node(id).role == role; });
}

void add_cluster_sentences(LabelBook& book) {
  using sim::RoleName;
  book.claim("page", "Nobody leads.",
             [](const Said&, Glance& g) { return running_in_role(g, RoleName::kLeader).empty(); });
  book.claim("page", "@ leads.",
             [](const Said& s, Glance& g) { return g.node(s.node(1)).leads(); });
  book.claim("page", "@ leads term #.",
             [](const Said& s, Glance& g) { return leads_term(g, s.node(1), s.number(2)); });
  book.claim("page", "@ leads term #, @ term #.", [](const Said& s, Glance& g) {
    return leads_term(g, s.node(1), s.number(2)) && leads_term(g, s.node(3), s.number(4));
  });
  book.claim("page", "@ and @ both lead term #.", [](const Said& s, Glance& g) {
    return leads_term(g, s.node(1), s.number(3)) && leads_term(g, s.node(2), s.number(3));
  });
  book.claim("page", "* wear a crown.", [](const Said& s, Glance& g) {
    return s.nodes(1) == running_in_role(g, RoleName::kLeader);
  });
  book.claim("page", "@ leads without a majority.", [](const Said& s, Glance& g) {
    return g.node(s.node(1)).leads() && !g.commits(s.node(1));
  });
  book.claim("page", "* @ for votes.", [](const Said& s, Glance& g) {
    return s.nodes(1) == running_in_role(g, RoleName::kCandidate);
  });
  book.claim("page", "* @ for pre-votes.", [](const Said& s, Glance& g) {
    return s.nodes(1) == running_in_role(g, RoleName::kPreCandidate);
  });
  book.claim("page", "@ is down.", [](const Said& s, Glance& g) {
    return g.node(s.node(1)).state == sim::NodeState::kDown;
  });
  book.claim("page", "@ is paused.", [](const Said& s, Glance& g) {
    return g.node(s.node(1)).state == sim::NodeState::kPaused;
  });
  book.claim("page", "@ has halted.", [](const Said& s, Glance& g) {
    return g.node(s.node(1)).state == sim::NodeState::kHalted;
  });
  book.claim("page", "* do not run.", [](const Said& s, Glance& g) {
    return g.nodes_that([&g](NodeId id) { return !g.node(id).runs(); }) == s.nodes(1);
  });
}

bool happens_at_mark(const Glance& g, const std::function<bool(const Fact&)>& fits) {
  return nullptr != g.record.last(0, g.now, [&](const Fact& fact) {
    return fact.at == g.about.time && fits(fact);
  });
}

using CutLinks = std::vector<std::pair<sim::Endpoint, sim::Endpoint>>;

// True if a command at the mark changes the links in this way.
bool changes_links_at_mark(const Glance& g,
                           const std::function<bool(const CutLinks&, const CutLinks&)>& fits) {
  sim::Cluster idle = *sim::Cluster::boot(g.cluster.config());
  CutLinks before;
  for (const session::RecordedCommand& command : g.record.commands()) {
    (void)idle.execute(*scenario::parse_command(command.line));
    CutLinks after;
    for (const sim::LinkView& link : idle.view().links) {
      if (link.cut) after.emplace_back(link.from, link.to);
    }
    if (command.at.at == g.about.time && fits(before, after)) return true;
    before = std::move(after);
  }
  return false;
}

bool is_cut_off_at_mark(const Said& s, Glance& g) {
  const sim::Endpoint node = s.endpoint(1);
  return changes_links_at_mark(g, [&](const CutLinks&, const CutLinks& after) {
    const auto own = std::count_if(after.begin(), after.end(), [&](const auto& link) {
      return link.first == node || link.second == node;
    });
    return std::cmp_greater_equal(own, 2 * (g.record.nodes(0).size() - 1));
  });
}

void add_tape_labels(LabelBook& book) {
  const auto does = [](FactKind kind) {
    return [kind](const Said& s, Glance& g) {
      return happens_at_mark(
          g, [&](const Fact& fact) { return fact.kind == kind && fact.node == s.node(1); });
    };
  };
  book.claim("tape", "@ crashes", does(FactKind::kCrash));
  book.claim("tape", "@ restarts", does(FactKind::kRestart));
  book.claim("tape", "@ is paused", does(FactKind::kPause));
  book.claim("tape", "@ resumes", does(FactKind::kResume));
  book.claim("tape", "@ halts", does(FactKind::kHalt));
  book.claim("tape", "@ installs snapshot", does(FactKind::kSnapshot));
  book.claim("tape", "@ is cut off", is_cut_off_at_mark);
  const auto cuts = [](bool both) {
    return [both](const Said& s, Glance& g) {
      return changes_links_at_mark(g, [&](const CutLinks&, const CutLinks& after) {
        const auto has = [&after](sim::Endpoint from, sim::Endpoint to) {
          return std::count(after.begin(), after.end(), std::pair(from, to)) > 0;
        };
        return has(s.endpoint(1), s.endpoint(2)) && (!both || has(s.endpoint(2), s.endpoint(1)));
      });
    };
  };
  book.claim("tape", "@ → @ is cut", cuts(false));
  book.claim("tape", "@ – @ is cut", cuts(true));
  book.claim("tape", "write *", [](const Said& s, Glance& g) {
    const std::string shown = s.text(1).substr(0, s.text(1).find("…"));
    for (std::uint64_t id = 1; id <= g.cluster.request_count(); ++id) {
      const auto one = g.cluster.request(id);
      if (one->called == g.about.time && one->request.operation == sim::Operation::kPut &&
          (one->request.key + "=" + one->request.value).starts_with(shown))
        return true;
    }
    return false;
  });
  book.claim("tape", "# writes", [](const Said& s, Glance& g) {
    std::uint64_t writes = 0;
    for (const session::RecordedCommand& recorded : g.record.commands()) {
      if (recorded.at.at != g.about.time) continue;
      const sim::Command command = *scenario::parse_command(recorded.line);
      const auto* request = std::get_if<sim::Request>(&command);
      if (request != nullptr && sim::is_write(request->operation)) ++writes;
    }
    return writes == s.number(1);
  });
  book.claim("tape", "@ tries again", [](const Said& s, Glance& g) {
    return happens_at_mark(g, [&](const Fact& fact) {
      return fact.kind == FactKind::kSend && fact.from == s.endpoint(1);
    });
  });
  book.claim("tape", "healed", [](const Said&, Glance& g) {
    return changes_links_at_mark(g, [](const CutLinks& before, const CutLinks& after) {
      return !before.empty() && after.empty();
    });
  });
}

// Each word is checked as a word about the node, side or client to which the model gives it.
// picture_test.cc sees to it that the words of messages are true.
void read_ring(LabelBook& book, Glance& g, const presenting::Stage& stage, const scene::Box& box) {
  const scene::RoughMeasure measure;
  scene::DisplayList list(measure);
  const picture::DrawnRing ring = presenting::draw_ring({list, scene::light_theme()}, stage,
                                                        {.box = box, .skipping = g.now % 2 == 0});
  const auto read = [&](const char* place, const std::string& text) {
    if (book.knows(place, text)) book.check(place, text, g);
  };
  for (const picture::Node& node : ring.content.nodes) {
    g.about = {node.id};
    for (const words::Phrase* words : {&node.title, &node.remark, &node.brief_remark})
      read("ring", words->english());
  }
  for (const picture::Client& client : ring.content.clients) {
    g.about = {.request = client.request};
    book.check("client", client.command, g);
    for (const words::Phrase& line : client.lines) book.check("client", line.english(), g);
  }
  for (const scene::Shape& shape : list.shapes()) {
    if (shape.kind != scene::ShapeKind::kText) continue;
    const std::string text(list.text_of(shape));
    if (text.ends_with(" cut") || text.ends_with(" slow") || text.ends_with(" lossy") ||
        text.starts_with('+'))
      read("ring", text);
    // A caption is about the side of the node that a reader finds nearest.
    const auto away = [&shape](const auto& node) {
      return picture::distance(scene::Box{shape.box.x, shape.box.y - 12, shape.box.w, 12},
                               node.second);
    };
    const auto nearest =
        std::min_element(ring.places.begin(), ring.places.end(),
                         [&](const auto& a, const auto& b) { return away(a) < away(b); });
    if (ring.content.islands.size() < 2 || text.find("majority, ") == std::string::npos) continue;
    g.about = {.island = ring.content.islands[ring.content.island_of(nearest->first)].nodes};
    read("island", text);
  }
  for (const picture::Island& island : ring.content.islands) {
    g.about = {.island = island.nodes};
    read("island", island.verdict.english());
    read("island", island.remark.english());
  }
}

}  // namespace

void add_stage_labels(LabelBook& book) {
  add_ring_labels(book);
  add_role_notes(book);
  add_link_labels(book);
  add_client_labels(book);
  add_cluster_sentences(book);
  add_tape_labels(book);
}

void read_stage_labels(LabelBook& book, Glance& g, const presenting::Stage& stage) {
  read_ring(book, g, stage, {0, 0, 1920, 900});
  g.about = {};
  book.check_sentences("page", explain::cluster_sentence(stage.view()), g);
}

// Each mark is drawn alone, so that its words have room.
void read_tape_labels(LabelBook& book, Glance& g, const presenting::Stage& stage) {
  explain::TapeBuilder tape;
  tape.update(stage.milestones(), stage.view().position.at);
  tape.input.box = {0, 0, 1920, scene::kTapeHeight};
  const scene::RoughMeasure measure;
  const std::vector<scene::TapeEvent> marks = tape.input.events;
  for (const scene::TapeEvent& mark : marks) {
    tape.input.events = {mark};
    // The writes of one past instant share a mark.
    for (const scene::TapeEvent& other : marks) {
      if (&other != &mark && other.at == mark.at && mark.at < tape.input.now &&
          other.mark == mark.mark && mark.mark == scene::TapeMark::kWrite)
        tape.input.events.push_back(other);
    }
    scene::DisplayList list(measure);
    scene::draw_tape_marks({list, scene::light_theme()}, tape.input, scene::tape_scale(tape.input),
                           30);
    g.about = {.time = mark.at};
    for (const scene::Shape& shape : list.shapes()) {
      if (shape.kind != scene::ShapeKind::kText) continue;
      if (const std::string text(list.text_of(shape)); book.knows("tape", text))
        book.check("tape", text, g);
    }
  }
}

}  // namespace claims
