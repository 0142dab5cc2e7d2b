// Checks each line's result against the states before and after the line, on untidy runs.
#include <algorithm>
#include <functional>

#include "app/simulation/scenario/print.h"
#include "kv/command.h"
#include "tests/claims/book.h"
#include "tests/claims/trial.h"
#include "tests/claims/untidy.h"
#include "tests/script/runner_test.h"

namespace script::runner_test {
namespace {

using claims::Said;
using sim::NodeView;
using sim::RoleName;

struct LineScene {
  const scenario::Statement& statement;
  bool succeeded;
  const sim::Cluster &before, &after;
  const sim::Cluster& answered;  // the end of the run for a request's own line, or else `after`
  const std::vector<sim::Fact>& facts;  // from the boot to `after`
  session::Session& whole;
  std::string error;  // empty if the line has succeeded

  bool happened(const std::function<bool(const sim::Fact&)>& fits) const {
    return std::any_of(facts.begin(), facts.end(), [&](const sim::Fact& fact) {
      return fact.event > before.position().events && fits(fact);
    });
  }
  template <class Kind>
  const Kind& command() const {
    return std::get<Kind>(std::get<sim::Command>(statement.what));
  }
};
using LineBook = claims::Book<LineScene>;

bool is_in_a_log(const sim::Cluster& cluster, claims::EntryName entry) {
  const std::vector<NodeView>& nodes = cluster.nodes_view().nodes;
  return std::any_of(nodes.begin(), nodes.end(), [entry](const NodeView& node) {
    return node.first.value <= entry.index && entry.index <= node.last.value &&
           node.log->entry({entry.index})->term.value == entry.term;
  });
}

// Each named node has come to fit during the line.
void claim_of_nodes(LineBook& book, std::initializer_list<std::string_view> keys,
                    bool (*fits)(const Said&, const NodeView&), bool in_each_term = false) {
  for (const std::string_view key : keys) {
    book.claim(key, [=](const Said& said, LineScene& scene) {
      std::vector<raft::NodeId> changed;
      for (const NodeView& old : scene.before.nodes_view().nodes) {
        const NodeView& now = *scene.after.nodes_view().node(old.id);
        const bool again = in_each_term && (now.term != old.term || now.role != old.role);
        if (fits(said, now) && (again || !fits(said, old))) changed.push_back(now.id);
      }
      if (!said.phrase(1).key().empty()) return changed.size() == said.clause(1).number(1);
      const std::vector<raft::NodeId> named = said.nodes(1);
      return std::includes(changed.begin(), changed.end(), named.begin(), named.end());
    });
  }
}

void add_node_claims(LineBook& book) {
  using enum sim::NodeState;
  using S = const Said&;
  using N = const NodeView&;
  claim_of_nodes(book, {"{1} is up", "{1} are up"}, [](S, N n) { return n.state == kUp; });
  claim_of_nodes(book, {"{1} is down", "{1} are down"}, [](S, N n) { return n.state == kDown; });
  claim_of_nodes(book, {"{1} is paused", "{1} are paused"},
                 [](S, N n) { return n.state == kPaused; });
  claim_of_nodes(book, {"{1} halts", "{1} halt"}, [](S, N n) { return n.state == kHalted; });
  claim_of_nodes(
      book, {"{1} leads"}, [](S, N n) { return n.role == RoleName::kLeader; }, true);
  claim_of_nodes(book, {"{1} steps down", "{1} step down"},
                 [](S, N n) { return n.role != RoleName::kLeader; });
  claim_of_nodes(
      book, {"{1} campaigns", "{1} campaign"},
      [](S, N n) { return n.role == RoleName::kCandidate || n.role == RoleName::kPreCandidate; },
      true);
  claim_of_nodes(book, {"{1}: stored {2}"},
                 [](S s, N n) { return n.durable.value == s.number(2); });
  claim_of_nodes(book, {"{1}: applied {2}"},
                 [](S s, N n) { return n.applied.value == s.number(2); });
  claim_of_nodes(book, {"{1}: commit {2}"}, [](S s, N n) { return n.commit.value == s.number(2); });
  claim_of_nodes(book, {"{1}: term {2}"}, [](S s, N n) { return n.term.value == s.number(2); });
  claim_of_nodes(
      book, {"{1}: vote for {2}"}, [](S s, N n) { return n.vote == s.node(2); }, true);
  claim_of_nodes(book, {"{1}: entry {2}"}, [](S s, N n) {
    return n.first <= n.last &&
           s.entry(2) == claims::EntryName{n.last.value, n.log->entry(n.last)->term.value};
  });
  for (const auto& [key, kind] : {std::pair("{1} compacts", kv::NoteKind::kCompacted),
                                  {"{1} compact", kv::NoteKind::kCompacted},
                                  {"snapshot to {1}", kv::NoteKind::kPlacedSnapshot}}) {
    book.claim(key, [wanted = kind](S said, LineScene& scene) {
      const auto did = [&](raft::NodeId node) {
        return scene.happened([&](const sim::Fact& fact) {
          const auto* note = std::get_if<kv::Note>(&fact.detail);
          return fact.node == node && note != nullptr && note->kind == wanted;
        });
      };
      std::vector<raft::NodeId> all;
      for (N node : scene.after.nodes_view().nodes) {
        if (did(node.id)) all.push_back(node.id);
      }
      return said.phrase(1).key().empty() ? all == said.nodes(1)
                                          : all.size() == said.clause(1).number(1);
    });
  }
}

void add_request_claims(LineBook& book) {
  using enum sim::Outcome;
  const auto claim = [&book](std::string_view key, sim::Outcome outcome,
                             bool (*also)(const Said&, const sim::RequestView&) = nullptr) {
    book.claim(key, [=](const Said& said, LineScene& scene) {
      const sim::RequestView& request =
          *scene.answered.request(std::stoull(said.text(1).substr(1)));
      const sim::RequestView* before = scene.before.request(request.id);
      const bool is_news = (before == nullptr || before->outcome == kPending) &&
                           scene.after.request(request.id) != nullptr;
      return is_news && request.outcome == outcome && (also == nullptr || also(said, request));
    });
  };
  using R = const sim::RequestView&;
  claim("{1} pending", kPending);
  claim("{1} dropped", kDropped);
  claim("{1} unknown", kUnknown);
  claim("{1} refused", kRefused);
  claim("{1} refused later", kRefused,
        [](const Said&, R r) { return r.returned > r.called + sim::ticks(2); });
  claim("{1} ok", kOk);
  claim("{1} ok, absent", kOk, [](const Said&, R r) { return r.has_output && !r.output; });
  claim("{1} ok: {2}", kOk, [](const Said& said, R r) { return r.output == said.text(2); });
}

// True if an entry that fits has left the last log during the line, and can never be committed.
bool loses_entry(const LineScene& scene, const std::function<bool(const raft::Entry&)>& fits) {
  for (const sim::Fact& fact : scene.facts) {
    for (const raft::EntryPtr& entry : fact.entries) {
      const claims::EntryName name{entry->index.value, entry->term.value};
      const bool was_there =
          fact.event > scene.before.position().events || is_in_a_log(scene.before, name);
      if (was_there && !is_in_a_log(scene.after, name) && fits(*entry))
        return claims::trial::is_lost(scene.after, name);
    }
  }
  return false;
}

void add_cluster_claims(LineBook& book) {
  book.claim("commit {1}", [](const Said& said, LineScene& scene) {
    const sim::Fact* highest = &scene.facts.front();
    for (const sim::Fact& fact : scene.facts) {
      if (fact.commit > highest->commit) highest = &fact;
    }
    return highest->commit.value == said.number(1) &&
           highest->event > scene.before.position().events;
  });
  book.claim("term {1}", [](const Said& said, LineScene& scene) {
    return scene.before.nodes_view().term.value < said.number(1) &&
           scene.after.nodes_view().term.value == said.number(1);
  });
  book.claim("{1}: no majority", [](const Said& said, LineScene& scene) {
    return !claims::trial::commits(scene.after, said.node(1), sim::ticks(20));
  });
  book.claim("{1} is removed", [](const Said& said, LineScene& scene) {
    return loses_entry(scene, [&](const raft::Entry& entry) {
      return said.entry(1) == claims::EntryName{entry.index.value, entry.term.value};
    });
  });
  book.claim("{1} is lost", [](const Said& said, LineScene& scene) {
    return loses_entry(scene, [&](const raft::Entry& entry) {
      const auto write = kv::decode(entry.data);
      if (!write || said.text(1).find(write->key) == std::string::npos ||
          !said.text(1).ends_with(write->value))
        return false;
      for (const sim::RequestView& request : scene.whole.view().requests) {
        if (request.client == write->client && request.sequence == write->sequence)
          return request.outcome != sim::Outcome::kOk;
      }
      return false;
    });
  });
  book.claim("{1} is violated", [](const Said& said, LineScene& scene) {
    const std::vector<check::Violation>& all = scene.whole.violations();
    return std::any_of(all.begin(), all.end(), [&](const check::Violation& one) {
      return check::words_of(one.property).title == said.text(1) &&
             one.event <= scene.after.position().events &&
             (one.event > scene.before.position().events || !scene.succeeded);
    });
  });
}

void add_statement_claims(LineBook& book) {
  const auto claim = [&book](std::string_view key, bool (*holds)(const LineScene&)) {
    book.claim(key, [holds](const Said&, LineScene& scene) { return holds(scene); });
  };
  using L = const LineScene&;
  claim("asks for votes", [](L l) {
    return l.after.nodes_view().node(l.command<sim::Campaign>().node)->role == RoleName::kCandidate;
  });
  claim("asks for pre-votes", [](L l) {
    return l.after.nodes_view().node(l.command<sim::Campaign>().node)->role ==
           RoleName::kPreCandidate;
  });
  claim("trap is set",
        [](L l) { return l.after.nodes_view().node(l.command<sim::Crash>().node)->trap; });
  claim("refused", [](L l) {
    return !l.happened([](const sim::Fact& fact) {
      return fact.kind == sim::FactKind::kRole ||
             (fact.kind == sim::FactKind::kAppend && !fact.entries.back()->data.empty()) ||
             (fact.has_core && fact.core.kind == raft::EventKind::kTransferStarted);
    });
  });
  claim("no leader", [](L l) { return l.after.nodes_view().leader == raft::kNoNode; });
  book.claim("{1}: {2}", [](const Said& said, LineScene& scene) {
    return sim::role_name(scene.after.nodes_view().node(said.node(1))->role) == said.text(2);
  });
  // The runs ask only for a last index in this form.
  book.quotation("{1} ({2})", [](const Said& said, LineScene& scene) {
    return scene.after.nodes_view().node(said.clause(2).node(1))->last.value == said.number(1);
  });
  claim("at once", [](L l) { return l.succeeded && l.before.position() == l.after.position(); });
  claim("holds", [](L l) { return l.succeeded; });
  claim("never true", [](L l) {
    return l.succeeded && std::holds_alternative<scenario::Never>(l.statement.what);
  });
  book.quotation("fails: {1}", [](const Said& said, LineScene& l) {
    return !l.succeeded && l.error.ends_with(said.text(1));
  });
  claim("{1} is already running", [](L l) {
    return l.before.nodes_view().node(l.command<sim::Restart>().node)->state == sim::NodeState::kUp;
  });
  book.quotation("not possible: {1}", [](const Said& said, LineScene& l) {
    const Status done = l.before.clone().execute(std::get<sim::Command>(l.statement.what));
    return !done && done.error().message == said.text(1);
  });
  claim("no violation", [](L l) { return l.whole.violations().empty(); });
  claim("not linearizable",
        [](L l) { return claims::trial::violates(l.whole, check::Property::kLinearizability); });
  book.states_nothing({"{1} nodes", "{1}, {2}", "{1} {2}"});
}

struct FactList : session::Listener {
  void on_fact(const sim::Fact& fact) override { facts.push_back(fact); }
  void on_begin(const scenario::Statement&, const sim::Position&) override {}
  void on_done(const scenario::Statement&, const sim::Position&, bool) override {}
  std::vector<sim::Fact> facts;
};

void check_lines(LineBook& book, const std::string& text) {
  Runner runner = ran(text);
  const scenario::Script script = *scenario::parse_script(text, "test");
  session::Session session = *session::Session::start(script.config);
  FactList list;
  session.set_listener(&list);
  for (const scenario::Statement& statement : script.statements) {
    const Line& line = runner.run().lines[static_cast<std::size_t>(statement.place.line - 1)];
    const sim::Cluster before = session.cluster().clone();
    const Status done = session.execute(statement);
    const bool succeeded = done.has_value();
    EXPECT_EQ(line.from, before.position());
    EXPECT_EQ(line.to, session.position());
    // The false parts of a condition have claims of their own.
    if (!succeeded && !runner.run().verdict->parts.empty()) return;
    const session::Session& answered = line.requests.empty() ? session : *runner.session();
    book.check(line.result, {statement, succeeded, before, session.cluster(), answered.cluster(),
                             list.facts, *runner.session(), done ? "" : done.error().message});
    for (const std::string& claim : book.take_false_claims())
      ADD_FAILURE() << "line " << statement.place.line << ": " << claim;
    if (!succeeded) return;
  }
}

// Splits the start of each wait into short ones, in which the small changes are the biggest.
std::string with_short_waits(const std::string& text) {
  constexpr sim::Duration kShort{150};
  std::string out;
  for (const std::string& line : session::lines_of(text)) {
    const scenario::ParsedLine parsed = scenario::parse_line(line);
    const auto* tick =
        parsed.statement ? std::get_if<scenario::Tick>(&parsed.statement->what) : nullptr;
    sim::Duration left = tick != nullptr ? tick->by : sim::Duration{};
    for (int i = 0; i < 16 && left > kShort; ++i, left.millis -= kShort.millis)
      out += scenario::print({scenario::Tick{kShort}, {}}) + "\n";
    out += (tick != nullptr ? scenario::print({scenario::Tick{left}, {}}) : line) + "\n";
  }
  return out;
}

TEST(LineClaims, ResultsAreTrueOnUntidyRuns) {
  LineBook book;
  add_node_claims(book);
  add_request_claims(book);
  add_cluster_claims(book);
  add_statement_claims(book);
  EXPECT_EQ(book.unclaimed(claims::templates_in({"app/explaining/script/line_watch.cc"})), "");
  const std::vector<std::string> endings = {"expect linearizable",
                                            "expect no violations",
                                            "expect violation liveness",
                                            "restart n1",
                                            "never halted n1 for 0.01",
                                            "until leader any within 9",
                                            "put q 1\nuntil last n1 > 4 within 9",
                                            "campaign n2\nuntil role n2 = leader within 9",
                                            "crash n2 at=snapshot-chunk:9\ntick 51"};
  for (const std::uint64_t seed : claims::seeds_to_play(24)) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    claims::Run run = seed % 5 == 0 ? claims::run_of_seed(seed) : claims::untidy_run(seed);
    if (seed % 3 == 0) run.scenario = with_short_waits(run.scenario);
    run.scenario += endings[static_cast<std::size_t>(seed % endings.size())] + "\n";
    claims::keep_scenario(run, seed);
    check_lines(book, run.scenario);
  }
  EXPECT_GT(book.print_reach(), 0U);
}

}  // namespace
}  // namespace script::runner_test
