#include <algorithm>
#include <map>
#include <optional>
#include <regex>
#include <string>

#include "app/pictures/class_picture/description.h"
#include "app/presenting/for_class/free_play.h"
#include "app/presenting/for_class/step_picture.h"
#include "kv/server.h"
#include "tests/claims/labels/labels.h"

namespace claims {
namespace {

// Tests the message as it arrives or is dropped. A copy that the network made was never sent.
bool token_is(const Glance& g, const std::function<bool(const Fact&)>& fits) {
  const auto is_about_it = [&g](const Fact& fact) {
    return fact.message == g.about.message && !fact.message_type.empty();
  };
  const Fact* known = g.record.last(0, g.now, is_about_it);
  if (known != nullptr) return fits(*known);
  const std::optional<Fact> end = Trial(g.cluster).play_until(is_about_it);
  return end && fits(*end);
}

bool token_has_type(const Glance& g, std::string_view type) {
  return token_is(g, [type](const Fact& fact) { return fact.message_type == type; });
}

bool token_says(const Glance& g, const std::function<bool(const raft::Message&)>& fits) {
  return token_is(g, [&](const Fact& fact) { return fact.content && fits(*fact.content); });
}

bool token_carries(const Glance& g, std::uint64_t first, std::uint64_t last) {
  return token_says(g, [=](const raft::Message& m) {
    return !m.entries.empty() && m.entries.front()->index.value == first &&
           m.entries.back()->index.value == last;
  });
}

bool token_is_from(const Glance& g, NodeId sender) {
  return token_is(g, [sender](const Fact& fact) { return fact.from.node == sender; });
}

bool token_is_lost(const Glance& g) {
  return g.message_fact(FactKind::kDrop, g.now) != nullptr ||
         trial::arrives(g.cluster, g.about.message) == false;
}

// "vote request" is the type vote, and "append reply" is append-reply.
std::string type_called(std::string kind) {
  if (kind == "answer") return "reply";
  if (kind == "“take over”") return "timeout-now";
  if (kind == "“vote?”") return "vote";
  if (kind == "snapshot") return "snapshot-chunk";
  if (kind == "snapshot reply") return "snapshot-chunk-reply";
  if (kind.ends_with("vote request")) kind.erase(kind.rfind(' '));
  std::replace(kind.begin(), kind.end(), ' ', '-');
  return kind;
}

void add_token_labels(LabelBook& book) {
  book.claim("token", "lost", [](const Said&, Glance& g) { return token_is_lost(g); });
  book.claim("token", "@: *", [&book](const Said& s, Glance& g) {
    return token_is_from(g, s.node(1)) && book.check("token", s.text(2), g);
  });
  book.claim("token", "* is lost", [](const Said& s, Glance& g) {
    if (s.text(1) == "reply")
      return token_is_lost(g) &&
             token_is(g, [](const Fact& fact) { return fact.message_type.ends_with("-reply"); });
    return token_is_lost(g) && token_has_type(g, type_called(s.text(1)));
  });
  book.claim("token", "# does not fit", [](const Said& s, Glance& g) {
    return token_says(g, [&](const raft::Message& m) {
      return m.type == raft::MessageType::kAppendReply && m.reject && m.index.value == s.number(1);
    });
  });
  book.claim("token", "held", [](const Said&, Glance& g) {
    return !trial::arrives(g.cluster, g.about.message).has_value();
  });
  book.claim("token", "vote?", [](const Said&, Glance& g) { return token_has_type(g, "vote"); });
  book.claim("token", "pre-vote?",
             [](const Said&, Glance& g) { return token_has_type(g, "pre-vote"); });
  book.claim("token", "take over",
             [](const Said&, Glance& g) { return token_has_type(g, "timeout-now"); });
  book.claim("token", "heartbeat",
             [](const Said&, Glance& g) { return token_has_type(g, "heartbeat"); });
  book.claim("token", "yes", [](const Said&, Glance& g) {
    return token_says(g,
                      [](const raft::Message& m) { return raft::is_reply(m.type) && !m.reject; });
  });
  book.claim("token", "no", [](const Said&, Glance& g) {
    return token_says(g, [](const raft::Message& m) { return m.reject; });
  });
  book.claim("token", "commit #", [](const Said& s, Glance& g) {
    return token_says(g, [&](const raft::Message& m) { return m.commit.value == s.number(1); });
  });
  book.claim("token", "have #?", [](const Said& s, Glance& g) {
    return token_says(g, [&](const raft::Message& m) {
      return m.type == raft::MessageType::kAppend && m.index.value == s.number(1);
    });
  });
  book.claim("token", "term #", [](const Said& s, Glance& g) {
    return token_says(g, [&](const raft::Message& m) { return m.term.value == s.number(1); });
  });
  book.claim("token", "has #", [](const Said& s, Glance& g) {
    return token_says(
        g, [&](const raft::Message& m) { return !m.reject && m.index.value == s.number(1); });
  });
  book.claim("token", "entry #",
             [](const Said& s, Glance& g) { return token_carries(g, s.number(1), s.number(1)); });
  book.claim("token", "entries #–#",
             [](const Said& s, Glance& g) { return token_carries(g, s.number(1), s.number(2)); });
  book.claim("token", "#–#",
             [](const Said& s, Glance& g) { return token_carries(g, s.number(1), s.number(2)); });
  book.claim("token", "snapshot", [](const Said&, Glance& g) {
    return token_is(
        g, [](const Fact& fact) { return fact.chunks > 0 || fact.message_type == "snapshot"; });
  });
  book.claim("token", "snapshot 1–#", [&book](const Said& s, Glance& g) {
    return book.check("token", "snapshot", g) && s.number(1) <= g.highest_commit();
  });
  // The rarer messages are named after their type.
  book.claim("token", "*", [](const Said& s, Glance& g) {
    if (s.text(1) == "read index?") return token_has_type(g, "read-index");
    if (!token_has_type(g, "read-index-reply")) return token_has_type(g, s.text(1));
    return token_says(g, [&](const raft::Message& m) {
      return s.text(1) == "read index " + std::to_string(m.index.value);
    });
  });
}

// Tests a request or an answer that is on its way.
bool traffic_is(const Glance& g, const std::function<bool(const sim::MessageView&)>& fits) {
  const sim::ClusterView view = g.cluster.view();
  return std::any_of(view.messages.begin(), view.messages.end(), [&](const sim::MessageView& one) {
    return one.id == g.about.message && fits(one);
  });
}

bool reads_as_answer(const std::string& word, const sim::MessageView& message) {
  static const std::regex kRefusal(
      "entry was replaced|entry lost or old term|members changed|too large|"
      "the wrong node|not taken into its log"),
      kResult(R"(done|nothing changed|no .+|absent|a long value|\d+ keys?|commit \d+)");
  if (message.answer->error == kv::ErrorKind::kNotLeader) return word == "not the leader";
  if (message.refusal) return std::regex_match(word, kRefusal);
  const std::optional<std::string>& value = message.answer->output.value;
  return std::regex_match(word, kResult) || (value && word.ends_with("=" + *value));
}

void add_traffic_labels(LabelBook& book) {
  book.claim("client's request", "*", [](const Said& s, Glance& g) {
    std::string line = s.text(1);
    if (line == "write" || line.starts_with("write ")) line.replace(0, 5, "put");
    if (line == "read" || line.starts_with("read ")) line.replace(0, 4, "get");
    return traffic_is(g, [&](const auto& one) { return one.text.starts_with(line); });
  });
  book.claim("client's answer", "*", [](const Said& s, Glance& g) {
    return traffic_is(g, [&](const auto& one) { return reads_as_answer(s.text(1), one); });
  });
}

// The words between a client and a node have claims of their own.
bool check_token(LabelBook& book, const std::string& word, Glance& g) {
  const char* place = "token";
  if (traffic_is(g, [](const auto& one) { return one.from.client != 0; }))
    place = "client's request";
  if (traffic_is(g, [](const auto& one) { return one.to.client != 0; })) place = "client's answer";
  return book.check(word == "held" ? "token" : place, word, g);
}

// The following sentences are about this node.
const NodeState& spoken_node(const Said& s, Glance& g) {
  g.about.node = s.node(1);
  return g.own();
}

bool are_spoken_entries(LabelBook& book, Glance& g, EntryName first, std::uint64_t last,
                        const std::string& state) {
  for (g.about.entry = first; g.about.entry.index <= last; ++g.about.entry.index) {
    if (!g.record.holds(g.about.node, g.about.entry, g.now)) return false;
    book.check("spoken entry", state, g);
  }
  return true;
}

void add_spoken_nodes(LabelBook& book) {
  book.claim("spoken", "@ is down.", [](const Said& s, Glance& g) {
    return spoken_node(s, g).state == sim::NodeState::kDown;
  });
  book.claim("spoken", "@ has halted.", [](const Said& s, Glance& g) {
    return spoken_node(s, g).state == sim::NodeState::kHalted;
  });
  book.claim("spoken", "@ leads term #.", [](const Said& s, Glance& g) {
    return spoken_node(s, g).leads() && g.own().term == s.number(2);
  });
  book.claim("spoken", "@ is a candidate for term #.", [](const Said& s, Glance& g) {
    return spoken_node(s, g).role == sim::RoleName::kCandidate && g.own().term == s.number(2);
  });
  book.claim("spoken", "@ asks for pre-votes in term #.", [](const Said& s, Glance& g) {
    return spoken_node(s, g).role == sim::RoleName::kPreCandidate && g.own().term == s.number(2);
  });
  book.claim("spoken", "@ is in term #.",
             [](const Said& s, Glance& g) { return spoken_node(s, g).term == s.number(2); });
  book.claim("spoken", "Commit index #, applied #.", [](const Said& s, Glance& g) {
    return g.own().commit == s.number(1) && g.own().applied == s.number(2);
  });
  book.claim("spoken", "Its store: *, *.", [&book](const Said& s, Glance& g) {
    return book.check("wall store", s.text(1), g) && book.check("wall store", s.text(2), g);
  });
  book.claim("spoken", "Its store: *.",
             [&book](const Said& s, Glance& g) { return book.check("wall store", s.text(1), g); });
  // At most two keys are named. read_wall() checks the exact number.
  book.claim("spoken", "Further keys: #.", [](const Said& s, Glance& g) {
    const std::size_t all = g.cluster.view().node(g.about.node)->rows->size();
    return s.number(1) <= all && all <= s.number(1) + 2;
  });
  book.claim("spoken", "Its log is empty.",
             [](const Said&, Glance& g) { return g.own().last == 0; });
  book.claim("spoken", "The entries 1 to # are compacted.",
             [](const Said& s, Glance& g) { return g.own().first == s.number(1) + 1; });
  book.claim("spoken", "Entries # to # of term #: *.", [&book](const Said& s, Glance& g) {
    return are_spoken_entries(book, g, {s.number(1), s.number(3)}, s.number(2), s.text(4));
  });
  book.claim("spoken", "Entry # of term #: *.", [&book](const Said& s, Glance& g) {
    return are_spoken_entries(book, g, {s.number(1), s.number(2)}, s.number(1), s.text(3));
  });
  book.claim("spoken", "Entry # of term #, *: *.", [&book](const Said& s, Glance& g) {
    return are_spoken_entries(book, g, {s.number(1), s.number(2)}, s.number(1), s.text(4));
  });
  book.claim("spoken entry", "committed", [](const Said&, Glance& g) {
    return g.record.commit(g.about.entry, g.now).has_value();
  });
  book.claim("spoken entry", "stored", [](const Said&, Glance& g) {
    return g.kept(g.about.node).last >= g.about.entry.index;
  });
  book.claim("spoken entry", "not on disk",
             [](const Said&, Glance& g) { return g.own().durable < g.about.entry.index; });
  book.claim("spoken entry", "will be lost", [](const Said&, Glance& g) {
    return g.is_broken() || g.loses(g.about.node).contains(g.about.entry.index);
  });
}

bool link_is_cut(const Glance& g, NodeId one, NodeId other) {
  const std::vector<sim::LinkView> links = g.cluster.view().links;
  return std::any_of(links.begin(), links.end(), [&](const sim::LinkView& link) {
    return link.cut && link.from.node == one && link.to.node == other;
  });
}

bool is_cut_both_ways(const Said& s, Glance& g) {
  return link_is_cut(g, s.node(1), s.node(2)) && link_is_cut(g, s.node(2), s.node(1));
}

bool is_cut_one_way(const Said& s, Glance& g) {
  return link_is_cut(g, s.node(1), s.node(2)) && !link_is_cut(g, s.node(2), s.node(1));
}

// The stores have the claims of the window's stores.
void add_wall_labels(LabelBook& book) {
  book.claim("wall", "@–@ cut", is_cut_both_ways);
  book.claim("wall", "@→@ cut", is_cut_one_way);
  book.claim("wall store", "no *", [&book](const Said& s, Glance& g) {
    return book.check("store", s.text(1) + " shows –", g);
  });
  book.claim("wall store", "*=*", [&book](const Said& s, Glance& g) {
    return book.check("store", s.text(1) + " shows " + s.text(1) + "=" + s.text(2), g);
  });
  book.claim("wall store", "has *", [](const Said& s, Glance& g) {
    return g.cluster.view().node(g.about.node)->rows->contains(s.text(1));
  });
  book.claim("wall store", "a long key", [](const Said&, Glance& g) {
    const kv::Rows rows = *g.cluster.view().node(g.about.node)->rows;
    return std::any_of(rows.begin(), rows.end(),
                       [](const auto& row) { return row.first.size() > 8; });
  });
  book.states_nothing("wall store", {"?"});
  book.claim("wall client", "waits for @", [](const Said& s, Glance& g) {
    const sim::RequestView request = g.cluster.view().requests[g.about.request - 1];
    return request.outcome == sim::Outcome::kPending && request.asked == s.node(1);
  });
  book.claim("wall client", "read at @", [](const Said& s, Glance& g) {
    const sim::RequestView request = g.cluster.view().requests[g.about.request - 1];
    return request.outcome == sim::Outcome::kOk && request.answered == s.node(1);
  });
}

void read_wall(LabelBook& book, Glance& g, const scene::DisplayList& list,
               const picture::Marks& marks) {
  using picture::MarkKind;
  std::map<NodeId, std::size_t> shown_keys;
  for (const scene::Shape& shape : list.shapes()) {
    if (shape.kind != scene::ShapeKind::kText) continue;
    const std::string text(list.text_of(shape));
    const scene::Point middle{shape.box.x + shape.box.w / 2, shape.box.y - shape.box.h / 3};
    if (const picture::Mark* store = mark_at(marks, MarkKind::kStore, middle)) {
      g.about = {.node = store->node};
      if (text.starts_with("+") && shape.style.face != scene::Face::kMono) {
        book.check("store", std::to_string(shown_keys[store->node]) + " keys " + text, g);
        continue;
      }
      if (!text.starts_with("no ")) ++shown_keys[store->node];
      book.check("wall store", text, g);
    } else if (const picture::Mark* client = mark_at(marks, MarkKind::kClient, middle)) {
      g.about = {.request = client->number};
      if (book.knows("wall client", text)) book.check("wall client", text, g);
    } else if (book.knows("wall", text)) {
      book.check("wall", text, g);
    }
  }
}

bool nothing_leaves_part(const Said& s, Glance& g) {
  const std::vector<NodeId>& part = g.about.island = s.nodes(1);
  Trial copy(g.cluster);
  copy.give(sim::Campaign{part.front()});
  return !copy.play_until(
      [&](const Fact& fact) {
        return fact.kind == FactKind::kReceive && fact.content &&
               lists(part, fact.from.node) != lists(part, fact.to.node);
      },
      sim::ticks(2));
}

bool has_spoken_ends(const Said& s, const Glance& g) {
  const auto name = [](const sim::Endpoint& end) {
    return end.client != 0 ? "c" + std::to_string(end.client)
                           : "n" + std::to_string(end.node.value);
  };
  return token_is(g, [&](const Fact& fact) {
    return name(fact.from) == s.text(1) && name(fact.to) == s.text(2);
  });
}

void add_spoken_network(LabelBook& book) {
  book.claim("spoken", "One part: *.", nothing_leaves_part);
  book.claim("spoken", "It has a majority.", [](const Said&, Glance& g) {
    return g.is_broken() || g.can_act_undelayed(g.about.island);
  });
  book.claim("spoken", "It has no majority.",
             [](const Said&, Glance& g) { return !g.can_act(g.about.island); });
  book.claim("spoken", "A link between @ and @ is cut.", is_cut_both_ways);
  book.claim("spoken", "The link from @ to @ is cut, but not the way back.", is_cut_one_way);
  book.claim("spoken", "From @ to @: *.", [&book](const Said& s, Glance& g) {
    return has_spoken_ends(s, g) && book.check("token", s.text(3), g);
  });
  book.claim("spoken", "Held on its way from @ to @: “*”.", [&book](const Said& s, Glance& g) {
    return has_spoken_ends(s, g) && book.check("token", "held", g);
  });
  book.claim("spoken", "On its way from @ to @: “*”.", [&book](const Said& s, Glance& g) {
    return has_spoken_ends(s, g) && g.message_fact(FactKind::kReceive, g.now) == nullptr &&
           g.message_fact(FactKind::kDrop, g.now) == nullptr && check_token(book, s.text(3), g);
  });
  // tests/claims/for_class checks the marks and counts. Timers have no claim.
  book.states_nothing("spoken", {"It is marked: *.", "*: # of #.", "A majority is #.",
                                 "The network is cut into # parts.", "Its timer is at # percent."});
}

void read_tokens(LabelBook& book, Glance& g, const scene::DisplayList& list,
                 const picture::Marks& marks) {
  for (const scene::Shape& shape : list.shapes()) {
    if (shape.kind != scene::ShapeKind::kText || shape.style.face == scene::Face::kMono) continue;
    const picture::Mark* token =
        picture::mark_at(marks, picture::MarkKind::kMessage,
                         {shape.box.x + shape.box.w / 2, shape.box.y - shape.box.h / 3});
    if (token == nullptr || token->round) continue;
    g.about = {.message = token->number};
    check_token(book, std::string(list.text_of(shape)), g);
  }
}

// The sentences name no message, so each message is described alone.
void read_spoken(LabelBook& book, Glance& g, picture::Content content) {
  constexpr std::size_t kMostMessages = 6;
  const std::vector<picture::Message> messages = std::exchange(content.messages, {});
  content.warning = {};
  content.reasons.clear();  // tests/claims/live checks them
  content.clients.clear();
  content.further_clients = 0;
  for (const std::string& line : description_of(content, picture::Form::kFreePlay))
    book.check_sentences("spoken", line, g);
  content.counts.clear();
  std::size_t read = 0;
  for (const picture::Message& message : messages) {
    if (message.kind == picture::MessageKind::kDot || ++read > kMostMessages) continue;
    content.messages = {message};
    g.about = {.message = message.id};
    book.check("spoken", description_of(content, picture::Form::kRing).back(), g);
  }
}

}  // namespace

void add_class_labels(LabelBook& book) {
  add_token_labels(book);
  add_traffic_labels(book);
  add_spoken_nodes(book);
  add_spoken_network(book);
  add_wall_labels(book);
}

void read_class_labels(LabelBook& book, Glance& g, const presenting::Stage& stage) {
  const scene::RoughMeasure measure;
  scene::DisplayList list(measure);
  const scene::Pen pen{list, scene::light_theme()};
  const scene::Box box{0, 0, 1920, 1080};
  presenting::FreePlay play;
  play.show(stage, {});
  const picture::Marks marks = play.draw(pen, picture::slide_frame(box));
  read_tokens(book, g, list, marks);
  read_wall(book, g, list, marks);
  read_spoken(book, g, play.content());
  for (const picture::Island& island : play.content().islands) {
    g.about = {.island = island.nodes};
    if (island.voters > 0)
      book.check("island", std::to_string(island.running) + " of " + std::to_string(island.voters),
                 g);
  }
  list.clear();
  read_tokens(
      book, g, list,
      presenting::draw_step_picture(
          pen, box, presenting::step_content(stage, {}, presenting::message_of_step(stage))));
}

}  // namespace claims
