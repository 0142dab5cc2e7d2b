// Checks the headlines of changes, and the sentences of app/presenting/live, on untidy runs.
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>

#include "app/presenting/for_class/content.h"
#include "app/presenting/headliner.h"
#include "app/presenting/live/next_headline.h"
#include "app/presenting/live/snapshot_remark.h"
#include "app/presenting/live/stale_read.h"
#include "app/simulation/decisions/record.h"
#include "tests/claims/book.h"
#include "tests/claims/counts.h"
#include "tests/claims/trial.h"
#include "tests/claims/untidy.h"

namespace claims {
namespace {

struct LiveMoment {
  const Record& record;
  const sim::Cluster& cluster;
  Event told = 0;         // the event of the headline
  sim::Position since{};  // where "What happens next" was pressed
  presenting::News news{};
};

bool is_progress(const Fact& fact) {
  return fact.kind == FactKind::kCommit || fact.kind == FactKind::kApply ||
         fact.kind == FactKind::kRestart || fact.kind == FactKind::kHalt ||
         (fact.kind == FactKind::kRole && fact.role == raft::Role::kLeader);
}

void add_action_claims(Book<LiveMoment>& book) {
  using M = LiveMoment;
  book.claim("The clock of {1} runs at {2} % of normal speed", [](const Said& s, M& m) {
    const sim::Ratio speed = m.cluster.nodes_view().node(s.node(1))->clock;
    return (200 * speed.numerator / speed.denominator + 1) / 2 == s.number(2);
  });
  book.claim("{1} crashes and loses its disk", [](const Said& s, M& m) {
    const NodeState& node = m.record.node(s.node(1), m.told);
    return node.state == sim::NodeState::kDown && node.last == 0 && node.term == 0;
  });
}

void add_rule_claims(Book<LiveMoment>& book) {
  using M = LiveMoment;
  book.claim("it has compacted the entries that it would have to send",
             [](const Said&, M& m) { return m.record.node(m.news.node, m.told).first > 1; });
  const auto fact_of = [](const M& m, FactKind kind) -> const Fact& {
    const Fact* fact = m.record.last(m.told, m.told, [&](const Fact& one) {
      return one.kind == kind && one.node == m.news.node &&
             (kind == FactKind::kRole ? one.role == raft::Role::kLeader
                                      : one.commit == m.news.entry);
    });
    if (fact == nullptr) throw std::logic_error("no such fact");
    return *fact;
  };
  book.quotation("it has the votes of {1}", [=](const Said& s, M& m) {
    return is_true_count(s.clause(1), m.record, fact_of(m, FactKind::kRole));
  });
  // It must not be the whole reason if an older entry is committed, too.
  const auto commits_older = [=](const M& m) {
    const Fact& commit = fact_of(m, FactKind::kCommit);
    const raft::EntryPtr first =
        m.record.node(commit.node, m.told).entry(commit.core.other_index.value + 1);
    return first == nullptr ? std::nullopt : std::optional(first->term < commit.term);
  };
  book.quotation("entry {1} is confirmed by {2}, {3}", [=](const Said& s, M& m) {
    return s.number(1) == m.news.entry.value && commits_older(m) != true &&
           is_true_count(s.clause(3), m.record, fact_of(m, FactKind::kCommit));
  });
  book.claim("{1} needs only a majority, and knows of the copies on {2}", [=](const Said& s, M& m) {
    const NodeState& leader = m.record.node(s.node(1), m.told);
    const auto holders = s.nodes(2);
    const auto has_had_it = [&](NodeId id) {
      return nullptr != m.record.last(0, m.told, [&](const Fact& fact) {
        return fact.node == id && fact.last >= m.news.entry;
      });
    };
    return s.node(1) == m.news.node && commits_older(m) != true &&
           2 * holders.size() > leader.members.voters.size() &&
           std::ranges::all_of(holders, has_had_it);
  });
  book.claim("a new leader commits older entries only with one of its own: the no-op",
             [](const Said&, M& m) {
               const NodeState& leader = m.record.node(m.news.node, m.told);
               const raft::EntryPtr entry = leader.entry(m.news.entry.value);
               return entry->data.empty() && entry->term.value == leader.term;
             });
  book.claim("{1}'s commit index {2} was only in its memory, so it falls to {3}",
             [](const Said& s, M& m) {
               const NodeState& now = m.record.node(s.node(1), m.told);
               return m.record.node(s.node(1), m.told - 1).commit == s.number(2) &&
                      now.commit == s.number(3) && now.state == sim::NodeState::kDown;
             });
  book.claim("older entries are committed together with entry {1} of the new term",
             [=](const Said& s, M& m) {
               return s.number(1) == m.news.entry.value && commits_older(m) != false;
             });
  book.claim("its disk lies, so it answers before the entry is stored",
             [](const Said&, M& m) { return m.cluster.nodes_view().node(m.news.node)->disk_lies; });
  book.claim("a follower answers when the entry is on its disk", [](const Said&, M& m) {
    return !m.cluster.nodes_view().node(m.news.node)->disk_lies;
  });
  book.states_nothing({"a candidate needs the votes of a majority",
                       "a node that hears from no leader in time starts an election",
                       "here a change counts once it is applied; in the paper, at once",
                       "a snapshot stands in for all entries up to its last one",
                       "the trace ends here", "a candidate leads once a majority has voted for it",
                       "a node first asks if it could win, so that it deposes no leader in vain",
                       "with check-quorum, a leader without a majority steps down",
                       "a newer term beats an older one",
                       "too many voters have refused, so no majority is left for it",
                       "a voter refuses a candidate whose log is behind its own",
                       "a node has one vote in each term",
                       "a leader commits an entry of its term once a majority has stored it",
                       "an entry is not safe until it is committed",
                       "a follower learns from its leader what is committed",
                       "where two logs conflict, the leader's entries win",
                       "a crash loses all that the disk has not stored",
                       "a node always starts as a follower"});
}

Book<LiveMoment> live_book() {
  using M = LiveMoment;
  Book<M> book;
  add_rule_claims(book);
  book.claim(
      "A snapshot copies the store, and {1} had applied entries 1–{2}", [](const Said& s, M& m) {
        return nullptr != m.record.last(0, m.cluster.position().events, [&](const Fact& fact) {
          return fact.node == s.node(1) && fact.applied.value == s.number(2);
        });
      });
  book.claim("{1} counts {2} voters, so a majority is {3}", [](const Said& s, M& m) {
    const raft::ConfState& members = m.record.node(s.node(1), m.told).members;
    return members.outgoing.empty() && members.voters.size() == s.number(2) &&
           s.number(3) == s.number(2) / 2 + 1;
  });
  book.claim("the write {1} was done before this read began, but {2} answered without it",
             [](const Said& s, M& m) {
               const auto& all = m.record.requests();
               const sim::RequestView& read = all.at(m.cluster.request_count() - 1);
               return read.answered == s.node(2) &&
                      std::any_of(all.begin(), all.end(), [&](const auto& one) {
                        return one.outcome == sim::Outcome::kOk &&
                               one.return_event < read.call_event &&
                               one.request.key == read.request.key &&
                               read.output != one.request.value &&
                               one.request.key + "=" + one.request.value == s.text(1);
                      });
             });
  book.claim("waiting will not change this",
             [](const Said&, M& m) { return !Trial(m.cluster).play_until(is_progress); });
  book.claim("this has not changed in {1} ticks", [](const Said& s, M& m) {
    return (m.cluster.position().at - m.since.at).millis / 1000 == s.number(1) &&
           m.record.leader(m.since.events) == m.record.leader(m.record.end());
  });
  book.claim("{1} sends {2} a snapshot", [](const Said& s, M& m) {
    const auto& all = m.cluster.nodes_view().node(s.node(1))->transfers;
    return std::any_of(all.begin(), all.end(),
                       [&](const auto& one) { return one.to == s.node(2); });
  });
  book.quotation("{1} commits {2}", [](const Said& s, M& m) {
    const Said entries = s.clause(2);
    const std::uint64_t first = entries.number(1), last = entries.number(entries.values().size());
    return m.record.node(s.node(1), m.told - 1).commit < first &&
           m.record.node(s.node(1), m.told).commit >= last;
  });
  book.quotation("{1} proposes to {2}", [](const Said& s, M& m) {
    const raft::EntryPtr entry = m.record.node(s.node(1), m.told).entry(m.news.entry.value);
    const auto change = raft::decode_conf_change(entry->type, entry->data);
    return change && (change->changes.size() != 1 || s.clause(2).values().empty() ||
                      change->changes.front().node == s.clause(2).node(1));
  });
  for (const bool slow : {false, true}) {
    book.claim(
        slow ? "The nodes now apply entries after a delay" : "The nodes now apply entries at once",
        [slow](const Said&, M& m) {
          const auto& all = m.cluster.config().options;
          return std::all_of(all.begin(), all.end(), [slow](const auto& one) {
            return (one.apply_latency.millis > 0) == slow;
          });
        });
  }
  add_action_claims(book);
  book.quotation("The network is cut into parts: {1}", [](const Said& s, M& m) {
    const std::string parts = s.text(1);
    const auto part_of = [&](NodeId id) {
      const std::string before = parts.substr(0, parts.find("n" + std::to_string(id.value)));
      return std::count(before.begin(), before.end(), '|');
    };
    const std::vector<sim::LinkView> links = m.cluster.view().links;
    return std::all_of(links.begin(), links.end(), [&](const sim::LinkView& link) {
      return link.cut || part_of(link.from.node) == part_of(link.to.node);
    });
  });
  book.claim("{1} steps down", [](const Said& s, M& m) {
    return m.record.node(s.node(1), m.told - 1).leads() &&
           !m.record.node(s.node(1), m.told).leads();
  });
  book.claim("it is the client's retry of entry {1}, so the store skips it",
             [](const Said& s, M& m) {
               const NodeState& node = m.record.node(m.news.node, m.told);
               return s.number(1) < m.news.entry.value &&
                      node.entry(s.number(1))->data == node.entry(m.news.entry.value)->data;
             });
  book.claim("it changes its store when it applies the entry", [](const Said&, M& m) {
    Trial copy(m.cluster);
    const auto applied = copy.play_until([&](const Fact& fact) {
      return fact.kind == FactKind::kApply && fact.node == m.news.node &&
             fact.applied.value >= m.news.entry.value;
    });
    return !applied ||
           *copy.node(m.news.node).rows != *m.cluster.nodes_view().node(m.news.node)->rows;
  });
  return book;
}

void read_live_words(Book<LiveMoment>& book, const Run& run) {
  const Record record(run.recording);
  session::Session played = *session::Session::replay(run.recording, session::AtEvent{0});
  presenting::Stage stage;
  std::set<Event> events;
  for (const auto& command : record.commands()) events.insert(command.at.events + 1);
  for (const Fact& fact : record.facts()) {
    if (fact.kind == FactKind::kRole) events.insert(fact.event);
  }
  played.decisions().each({1, UINT64_MAX}, {}, [&events](const decisions::Decision& one) {
    if (one.stops_class()) events.insert(one.id.event);
  });
  for (const Event event : events) {
    while (played.position().events < event) played.step_event();
    presenting::check_answers(played);
    stage.show(played);
    presenting::Headliner line;
    line.follow({.run = {played.view(), played.facts(), played.milestones(), &played}});
    const LiveMoment moment{record, played.cluster(), line.news().told.event, {}, line.news()};
    std::vector<words::Phrase> said = line.headline().next;
    said.push_back(line.headline().first);
    for (const words::Phrase& one : said) {
      if (moment.told != 0 && book.knows(one)) book.check(one, moment);
    }
    book.check(presenting::snapshot_remark(presenting::content_of(stage, {})), moment);
    if (const auto stale = presenting::newest_stale_read(stage))
      book.check(stale->sentence(), moment);
  }
}

// Leaves the run after a command, and presses "What happens next" until nothing does.
void go_on_to_rest(Book<LiveMoment>& book, const Run& run, Event after) {
  presenting::OwnVenue venue;
  ASSERT_TRUE(venue.take({*session::Session::replay(run.recording, session::AtEvent{after})}));
  session::Session& played = *venue.session();
  ASSERT_TRUE(played.fork());
  for (int press = 0; press < 20; ++press) {
    const sim::Position since = played.position();
    presenting::NextHeadline next(venue);
    // With the longest timers of the swarm, one press would play 30,000 ticks.
    const auto waits_for_ages = [](const auto& node) { return node.options.election_tick > 1000; };
    if (!next.over() && (std::ranges::any_of(played.view().nodes, waits_for_ages) ||
                         played.view().config.client_timeout > sim::ticks(1000)))
      return;
    next.pass(venue, 2, {});
    ASSERT_TRUE(next.over());
    if (!next.why_none().empty())
      return book.check(next.why_none(), {Record(played.recording()), played.cluster(), 0, since});
    ASSERT_GT(played.position().events, since.events);
  }
}

TEST(LiveClaims, EachTemplateHasAClaim) {
  std::set<std::string> templates =
      templates_in({"app/presenting/live", "app/simulation/teller/rule_behind.cc"});
  EXPECT_EQ(live_book().unclaimed(templates), "");
  templates.merge(templates_of_teller());
  EXPECT_EQ(live_book().outdated(templates), "");
}

TEST(LiveClaims, ALeaderThatWillCompactOrCommitIsNotAtRest) {
  Book<LiveMoment> book = live_book();
  for (const std::string option : {"log-gc-count 3", "check-quorum on"})
    go_on_to_rest(
        book, run_of_text("nodes 1\nboot n1 log=1,1,1,1\nset " + option + "\ncampaign n1\n"), 1);
  EXPECT_EQ(book.take_false_claims(), std::vector<std::string>{});
}

TEST(LiveClaims, APressEndsAlthoughElectionsFailForEver) {
  Book<LiveMoment> book = live_book();
  go_on_to_rest(book, swarm_run(54), 22);
  EXPECT_EQ(book.take_false_claims(), std::vector<std::string>{});
}

TEST(LiveClaims, HoldInUntidyRuns) {
  Book<LiveMoment> book = live_book();
  std::vector<std::uint64_t> seeds = seeds_to_play(untidy_plots().size());
  // Here a mistake lets a node with an old log win.
  if (seeds.size() > 1 && seeds.back() < 165) seeds.push_back(165);
  for (const std::uint64_t seed : seeds) {
    const claims::Run run = untidy_run(seed);
    read_live_words(book, run);
    const auto commands = session::Session::replay(run.recording)->commands();
    for (std::size_t i = seed % 4; i < commands.size(); i += 4) {
      go_on_to_rest(book, run, commands[i].at.events + 1);
      EXPECT_EQ(book.take_false_claims(), std::vector<std::string>{})
          << "seed " << seed << ", after " << commands[i].line << "\n"
          << run.scenario;
    }
  }
  read_live_words(
      book,
      run_of_text(
          "nodes 3\ncampaign n1\nuntil converged\npartition {n3}\nput x 1\ntick 4\n"
          "get x via n3 read=local\ntick 2\ncrash n3\nadd n4\ntick 6\ncompact "
          "n1\ntick 4\nheal\nrestart n3\ntick 30\nset apply-latency 2\nset apply-latency 0\n"));
  read_live_words(book, run_of_text("nodes 3\nset election-tick 100\ncut n3->n1\ncampaign n1\ntick "
                                    "5\ncompact n1 to 1\ntick 5\nheal\ntick 9\n"));
  read_live_words(book, run_of_text("nodes 3\nset apply-latency 3\ncampaign n1\ntick 9\nput x "
                                    "1\ntick 3\ncrash n1\ntick 40\n"));
  read_live_words(
      book, run_of_text(
                "nodes 3\ncampaign n1\nuntil converged\nclock n2 8/1\nclock n2 1/2\nclock n2 1/1\n"
                "put x 1\nuntil in-flight append n1->n3 = 1\nduplicate append n1->n3\n"
                "drop append n1->n3\nuntil in-flight reply n1->* = 1\ndrop reply n1->*\n"
                "crash n3 lose=disk\n"));
  read_live_words(book, run_of_text("nodes 3\ncut n1 n2\ncut n1 n3\n"));
  EXPECT_EQ(book.take_false_claims(), std::vector<std::string>{});
  EXPECT_GE(book.print_reach(), 60U);
}

}  // namespace
}  // namespace claims
