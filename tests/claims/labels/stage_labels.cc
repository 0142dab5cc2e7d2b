#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "app/explaining/explain/run_words.h"
#include "app/explaining/explain/sentences.h"
#include "app/pictures/scene/tape_marks.h"
#include "app/presenting/pictures.h"
#include "app/presenting/stage.h"
#include "app/simulation/scenario/parser.h"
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

bool counts_voters_of_leader(const Said& s, Glance& g) {
  const auto has_voted = [&g](NodeId id) {
    return id == g.about.node || nullptr != g.record.last(0, g.now, [&](const Fact& fact) {
      return fact.kind == FactKind::kReceive && fact.message_type == "vote-reply" &&
             fact.from.node == id && fact.node == g.about.node && !fact.content->reject &&
             fact.content->term.value == g.own().term;
    });
  };
  return g.nodes_that(has_voted).size() == s.number(1) &&
         g.own().members.voters.size() == s.number(2);
}

bool was_dropped(const Said& s, Glance& g) {
  g.about.message = s.number(1);
  return g.message_fact(FactKind::kDrop, g.now) != nullptr;
}

bool keeps_on_disk(const Said& s, Glance& g) {
  const trial::Kept& kept = g.kept(g.about.node);
  return kept.term == s.number(1) && kept.last + 1 - kept.first == s.number(2);
}

void add_ring_labels(LabelBook& book) {
  book.claim("island", "Majority", [](const Said&, Glance& g) {
    return g.is_broken() || g.can_act_undelayed(g.about.island);
  });
  book.claim("island", "No majority",
             [](const Said&, Glance& g) { return !g.can_act(g.about.island); });
  book.claim("island", "No majority for @", [](const Said& s, Glance& g) {
    return lists(g.about.island, s.node(1)) && !g.can_act({s.node(1)});
  });
  book.claim("island", "# out of #", counts_island);
  book.claim("island", "*, # out of #", [&book](const Said& s, Glance& g) {
    return book.check("island", s.text(1), g) &&
           book.check("island", s.text(2) + " out of " + s.text(3), g);
  });
  book.claim("island", "nobody can be elected",
             [](const Said&, Glance& g) { return !g.can_act(g.about.island); });
  book.claim("island", "nobody leads yet", [](const Said&, Glance& g) {
    return !any_on_island(g, [&g](NodeId id) { return g.node(id).leads() && g.node(id).runs(); });
  });
  book.claim("island", "@ leads term #",
             [](const Said& s, Glance& g) { return leads_term(g, s.node(1), s.number(2)); });
  book.claim("island", "@ still leads term #",
             [](const Said& s, Glance& g) { return leads_term(g, s.node(1), s.number(2)); });
  book.claim("island", "and can commit nothing", [](const Said&, Glance& g) {
    return !any_on_island(g, [&g](NodeId id) { return g.commits(id); });
  });
  book.claim("ring", "leader of term #",
             [](const Said& s, Glance& g) { return leads_term(g, g.about.node, s.number(1)); });
  book.claim("ring", "# of # voted for it", counts_voters_of_leader);
  book.claim("ring", "disk keeps term #, # @", keeps_on_disk);
  book.claim("ring", "m# lost*", was_dropped);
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
  book.claim("page", "# do not run.", [](const Said& s, Glance& g) {
    return g.nodes_that([&g](NodeId id) { return !g.node(id).runs(); }).size() == s.number(1);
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
  book.claim("tape", "@ pauses", does(FactKind::kPause));
  book.claim("tape", "@ resumes", does(FactKind::kResume));
  book.claim("tape", "@ halts", does(FactKind::kHalt));
  book.claim("tape", "@ installs", does(FactKind::kSnapshot));
  book.claim("tape", "@ is cut off", is_cut_off_at_mark);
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

// Returns how far the text's nearer end is from the point.
float label_distance(const scene::Box& text, scene::Point point) {
  return std::hypot(std::clamp(point.x, text.x, text.right()) - point.x, text.y - point.y);
}

void read_ring(LabelBook& book, Glance& g, const presenting::Stage& stage, const scene::Box& box) {
  const scene::RoughMeasure measure;
  scene::DisplayList list(measure);
  const scene::RingLayout layout =
      presenting::draw_ring(
          {list, scene::light_theme()}, stage.view(), stage.marks(),
          {.box = box, .kind = presenting::RingKind::kSimple, .small = false, .labels = true})
          .layout;
  for (const scene::Shape& shape : list.shapes()) {
    if (shape.kind != scene::ShapeKind::kText) continue;
    const std::string text(list.text_of(shape));
    const auto nearer = [&shape](scene::Point a, scene::Point b) {
      return label_distance(shape.box, a) < label_distance(shape.box, b);
    };
    if (!layout.islands.empty() && book.knows("island", text)) {
      g.about = {.island = std::min_element(layout.islands.begin(), layout.islands.end(),
                                            [&](const auto& a, const auto& b) {
                                              return nearer(a.words, b.words);
                                            })
                               ->nodes};
      book.check("island", text, g);
    } else if (book.knows("ring", text)) {
      g.about = {
          std::min_element(layout.places.begin(), layout.places.end(),
                           [&](const auto& a, const auto& b) { return nearer(a.second, b.second); })
              ->first};
      book.check("ring", text, g);
    }
  }
}

}  // namespace

void add_stage_labels(LabelBook& book) {
  add_ring_labels(book);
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
  for (const scene::TapeEvent& mark : std::exchange(tape.input.events, {})) {
    tape.input.events = {mark};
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
