#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "app/front_ends/web/description.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "tests/claims/labels/labels.h"
#include "tests/ui/harness.h"

namespace claims {
namespace {

using FrameTexts = std::vector<ui::Fonts::Drawn>;

bool is_highest_term(const Said& s, Glance& g) {
  std::uint64_t highest = 0;
  for (const NodeId id : g.record.nodes(g.now)) highest = std::max(highest, g.node(id).term);
  return highest == s.number(1);
}

void add_header_labels(LabelBook& book) {
  book.claim("header", "term #", is_highest_term);
  book.claim("header", "leader none", [](const Said&, Glance& g) { return g.leaders().empty(); });
  book.claim("header", "leader @",
             [](const Said& s, Glance& g) { return g.record.leader(g.now) == s.node(1); });
  book.claim("header", "leader @ of term #", [](const Said& s, Glance& g) {
    return g.node(s.node(1)).leads() && g.node(s.node(1)).term == s.number(2);
  });
  book.claim("header", "leader @, no majority", [](const Said& s, Glance& g) {
    return g.node(s.node(1)).leads() && !g.commits(s.node(1));
  });
  book.claim("header", "old leader @", [](const Said& s, Glance& g) {
    const std::uint64_t term = g.node(s.node(1)).term;
    return g.node(s.node(1)).leads() && !g.commits(s.node(1)) &&
           !g.nodes_that([&](NodeId id) { return g.node(id).term > term; }).empty();
  });
  book.claim("header", "other leader *", [](const Said& s, Glance& g) {
    return s.nodes(1) == g.nodes_that([&g](NodeId id) {
      return g.node(id).leads() && id != g.record.leader(g.now);
    });
  });
  // After a violation, a shorter log can replace what was committed.
  const auto is_highest = [](const Said& s, Glance& g) {
    return g.is_broken() ? s.number(1) <= g.highest_commit() : s.number(1) == g.highest_commit();
  };
  book.claim("header", "highest commit #", is_highest);
  const auto is_in_a_row = [](const Said& s, Glance& g) {
    return !g.nodes_that([&](NodeId id) { return g.node(id).commit >= s.number(1); }).empty();
  };
  book.claim("header", "commit before crash #", [=](const Said& s, Glance& g) {
    const auto stops = [](const Fact& fact) {
      return fact.kind == FactKind::kCrash || fact.kind == FactKind::kHalt;
    };
    return is_highest(s, g) && !is_in_a_row(s, g) && g.record.last(0, g.now, stops) != nullptr;
  });
  book.claim("header", "commit #", [=](const Said& s, Glance& g) {
    const NodeId leader = g.record.leader(g.now);
    return is_highest(s, g) && is_in_a_row(s, g) &&
           (leader == raft::kNoNode || g.node(leader).commit >= s.number(1));
  });
}

bool crash_keeps_vote(const Said& s, Glance& g) {
  const trial::Kept& kept = g.kept(g.about.node);
  return kept.term == s.number(1) && kept.vote == (s.text(2) == "none" ? raft::kNoNode : s.node(2));
}

// True if the node's entries before this one survive a crash and a restart, and this one does not.
bool crash_loses_from(const Glance& g, std::uint64_t first) {
  Trial copy(g.cluster);
  copy.give(sim::Crash{g.about.node});
  copy.give(sim::Restart{g.about.node});
  const sim::NodeView& back = copy.node(g.about.node);
  const auto survives = [&](std::uint64_t index) {
    return index < back.first.value ||
           (index <= back.last.value &&
            back.log->entry({index})->term.value == g.own_entry(index).term);
  };
  return (first <= g.own().first || survives(first - 1)) && !survives(first);
}

// The node stays down, because a restart may apply a compaction.
std::uint64_t first_after_crash(const Glance& g) {
  Trial copy(g.cluster);
  copy.give(sim::Crash{g.about.node});
  return copy.node(g.about.node).first.value;
}

void add_crash_labels(LabelBook& book) {
  book.claim("crash", "term #, vote @", [](const Said& s, Glance& g) {
    return crash_keeps_vote(s, g) && g.kept(g.about.node).last < g.kept(g.about.node).first;
  });
  book.claim("crash", "term #, vote @, entries # to #", [](const Said& s, Glance& g) {
    return crash_keeps_vote(s, g) && first_after_crash(g) == s.number(3) &&
           g.kept(g.about.node).last == s.number(4);
  });
  book.claim("crash", "and no keys",
             [](const Said&, Glance& g) { return g.kept(g.about.node).values.empty(); });
  book.claim("crash", "and the keys as entry # left them",
             [](const Said& s, Glance& g) { return g.kept(g.about.node).applied == s.number(1); });
  book.claim("crash", "Later ones come back when a leader sends its commit index.",
             [](const Said&, Glance& g) { return g.kept(g.about.node).applied < g.own().applied; });
  book.claim("crash", "From index # on, the disk still has its older entries.",
             [](const Said& s, Glance& g) {
               return crash_loses_from(g, s.number(1)) && g.kept(g.about.node).last >= s.number(1);
             });
  book.claim("crash", "Entries after # do not count as stored here yet.",
             [](const Said& s, Glance& g) { return g.own().durable == s.number(1); });
  book.claim("crash", "entry #, which does not count as stored here yet",
             [](const Said& s, Glance& g) {
               return crash_loses_from(g, s.number(1)) && g.own().last == s.number(1);
             });
  book.claim("crash", "entries # to #, which do not count as stored here yet",
             [](const Said& s, Glance& g) {
               return crash_loses_from(g, s.number(1)) && g.own().last == s.number(2);
             });
  book.states_nothing("crash", {"keeps", "may lose"});
}

// The leader has got an acknowledgement of the entry from so many voters, counting its own disk.
std::size_t acknowledgements(const Glance& g, std::uint64_t index) {
  return g
      .nodes_that([&](NodeId id) {
        if (!lists(g.own().members.voters, id)) return false;
        if (id == g.about.node || index == 0) return g.own().durable >= index;
        return nullptr != g.record.last(0, g.now, [&](const Fact& fact) {
          return fact.kind == FactKind::kReceive && fact.node == g.about.node &&
                 fact.from.node == id && fact.message_type == "append-reply" &&
                 !fact.content->reject && fact.content->term.value == g.own().term &&
                 fact.content->index.value >= index;
        });
      })
      .size();
}

bool is_commit_rule(const Said& s, Glance& g) {
  const std::map<std::string, std::size_t> ranks = {
      {"second", 2}, {"third", 3}, {"fourth", 4}, {"fifth", 5}};
  const std::size_t rank = ranks.at(s.text(1));
  return g.own().members.voters.size() == s.number(2) &&
         acknowledgements(g, g.own().commit) >= rank &&
         acknowledgements(g, g.own().commit + 1) < rank;
}

void add_pane_labels(LabelBook& book) {
  book.claim("pane", "commit = @ highest match of # voters", is_commit_rule);
  book.claim("pane", "entry # is of an older term: not counted", [](const Said& s, Glance& g) {
    return g.own_entry(s.number(1)).term < g.own().term && g.own().commit < s.number(1);
  });
  book.claim("pane", "commit # was known before it led", [](const Said& s, Glance& g) {
    const auto elected =
        g.record.since(g.about.node, g.now, [](const NodeState& node) { return node.leads(); });
    return elected && g.record.node(g.about.node, *elected).commit == s.number(1);
  });
  book.claim("pane", "commit # was reached earlier, and stays",
             [](const Said& s, Glance& g) { return g.own().commit == s.number(1); });
  book.claim("pane", "joint: a majority of the old voters, too",
             [](const Said&, Glance& g) { return !g.own().members.outgoing.empty(); });
  book.claim("reader", "@ is down.", [](const Said& s, Glance& g) {
    return g.node(s.node(1)).state == sim::NodeState::kDown;
  });
  book.claim("reader", "@ has halted.", [](const Said& s, Glance& g) {
    return g.node(s.node(1)).state == sim::NodeState::kHalted;
  });
  book.claim("reader", "*: log up to #, committed up to #.", [&book](const Said& s, Glance& g) {
    return book.check("reader", s.text(1), g) && g.own().last == s.number(2) &&
           g.own().commit == s.number(3);
  });
  book.claim("reader", "@ is paused in term #", [](const Said& s, Glance& g) {
    return g.own().state == sim::NodeState::kPaused && g.own().term == s.number(2);
  });
  book.claim("reader", "@ leads term #", [](const Said& s, Glance& g) {
    return g.own().runs() && g.own().leads() && g.own().term == s.number(2);
  });
  book.claim("reader", "@ follows @ in term #", [](const Said& s, Glance& g) {
    return g.own().runs() && g.own().leader == s.node(2) && g.own().term == s.number(3);
  });
  book.claim("reader", "@ knows no leader in term #", [](const Said& s, Glance& g) {
    return g.own().runs() && g.own().leader == raft::kNoNode && g.own().term == s.number(2);
  });
}

FrameTexts texts_of_pane(FrameTexts texts, const std::string& pane) {
  std::erase_if(texts, [&pane](const ui::Fonts::Drawn& one) { return one.pane != pane; });
  return texts;
}

FrameTexts::const_iterator find_drawn(const FrameTexts& texts, const std::string& text) {
  return std::find_if(texts.begin(), texts.end(),
                      [&text](const ui::Fonts::Drawn& one) { return one.text == text; });
}

void read_header(LabelBook& book, Glance& g, const FrameTexts& texts) {
  for (auto name = find_drawn(texts, "term"); texts.end() - name >= 2; name += 2)
    book.check("header", name->text + " " + (name + 1)->text, g);
}

void read_pane(LabelBook& book, Glance& g, const FrameTexts& texts) {
  std::vector<std::string> cells;
  for (const ui::Fonts::Drawn& one : texts) {
    cells.push_back(one.text);
    if (book.knows("pane", one.text)) book.check("pane", one.text, g);
  }
  read_node_labels(book, g, cells);
  // A sentence may take several lines.
  std::string sentence;
  for (auto line = find_drawn(texts, "keeps"), end = find_drawn(texts, "rebuilds"); line != end;
       ++line) {
    sentence += (sentence.empty() ? "" : " ") + line->text;
    if (book.knows("crash", sentence)) book.check("crash", std::exchange(sentence, ""), g);
  }
  if (!sentence.empty()) book.check("crash", sentence, g);
}

// Points at one of the node's last two entries, or else at the start of its log. Now and then it
// points at its indexes or its store.
void point_at_entry(const Glance& g, const FrameTexts& logs) {
  const auto row = find_drawn(logs, words::names({g.about.node})), title = find_drawn(logs, "Log");
  if (row == logs.end() || title == logs.end()) return ui::imgui::add_pointer({-1, -1});
  auto column = find_drawn(
      logs, std::to_string(g.own().last - ((g.now + g.about.node.value) % 4 == 0 ? 1 : 0)));
  if (column == logs.end() || std::abs(column->top - title->top) > 8) column = title + 1;
  if (const std::uint64_t turn = (g.now + g.about.node.value) % 7; turn < 2) {
    const auto head = find_drawn(logs, turn == 0 ? "commit" : "Key-value store");
    return ui::imgui::add_pointer({head->left + 8, (row->top + row->bottom) / 2});
  }
  ui::imgui::add_pointer({(column->left + column->right) / 2, (row->top + row->bottom) / 2});
}

}  // namespace

void add_window_labels(LabelBook& book) {
  add_header_labels(book);
  add_crash_labels(book);
  add_pane_labels(book);
  add_node_labels(book);
}

void read_window_labels(LabelBook& book, Glance& g, ui::Harness& window) {
  ui::UiState& state = window.state();
  state.pane_open = true;
  state.own<ui::WatchState>().node_page.unfolded = {"disk"};
  g.about = {g.record.leader(g.now)};
  state.selected = g.leaders().empty() ? scene::Target{} : scene::Target::of_node(g.about.node);
  window.frame();
  const FrameTexts texts = window.drawn(), logs = texts_of_pane(texts, "###logs");
  read_header(book, g, texts_of_pane(texts, "###header"));
  const nlohmann::json spoken = nlohmann::json::parse(web::description(window.app())).at("nodes");
  std::size_t place = 0;
  for (const NodeId id : g.record.nodes(g.now)) {
    g.about = {id};
    book.check("reader", spoken.at(place++).get<std::string>(), g);
    state.page = ui::Page::kNode;
    state.selected = scene::Target::of_node(id);
    point_at_entry(g, logs);
    read_pane(book, g, texts_of_pane(window.drawn(), "###node"));
    const ui::Gui& gui = window.app().gui();
    if (!gui.tip || gui.tip_owner.starts_with("logs.note")) continue;
    const bool of_store = gui.tip_owner == "logs.store" || gui.tip_owner.starts_with("logs.value");
    book.check(of_store ? "store's tooltip" : "tooltip", gui.tip->what, g);
    book.check(of_store ? "store's tooltip" : "tooltip", gui.tip->more, g);
  }
}

}  // namespace claims
