// Reads the headline of every topic, and checks what it states.
#include "app/explaining/explain/situation.h"
#include "app/explaining/explain/timer_words.h"
#include "app/presenting/idle_skip.h"

#include <gtest/gtest.h>

#include <map>
#include <string>

#include "app/addons/own_raft/trace_run/trace_run.h"
#include "app/explaining/explain/surprises.h"
#include "tests/claims/headlines/situation_claims.h"
#include "tests/claims/traces.h"
#include "tests/claims/untidy.h"

namespace claims {
namespace {

class HeadlineClaims : public testing::Test {
 protected:
  HeadlineClaims() { add_situation_claims(book_); }

  // Checks each sentence when it appears, and again after each command.
  void read(const claims::Run& run, const std::string& name, const Detail* detail = nullptr) {
    const Record record(run.recording);
    const Trace written = detail != nullptr ? trace_of(record, *detail) : Trace{};
    auto trace = explain::TraceRun::read(written.text, "run.jsonl");
    ASSERT_TRUE(detail == nullptr || trace.has_value()) << name;
    session::Session played = *session::Session::replay(run.recording);
    ASSERT_TRUE(played.seek(session::AtEvent{0}));
    std::map<std::string, int> times;
    std::string found;
    while (played.position().events < record.end() && played.step_event()) {
      const Event now = played.position().events;
      if (played.command_at(now) != nullptr) times.clear();
      if (trace) trace->seek(written.lines_through(now));
      const sim::ClusterView& view = played.view();
      std::vector<explain::Headline> headlines = all_headlines(trace ? trace->view() : view);
      if (explain::Headline surprise = explain::recent_surprise(played.facts(), view);
          !trace && !surprise.first.empty())
        headlines.push_back(std::move(surprise));
      if (explain::Headline probe = explain::probe_in_vain(view); !trace && !probe.first.empty())
        headlines.push_back(std::move(probe));
      for (const explain::Headline& headline : headlines) {
        const std::uint64_t request =
            headline.request > 0 ? headline.request : view.requests.size();
        const HeadlineScene scene{record, played.cluster(), view, played.cluster().request(request),
                                  now};
        std::vector<words::Phrase> sentences = headline.next;
        sentences.push_back(headline.first);
        for (const words::Phrase& one : sentences) {
          // Three steps of a countdown are enough.
          if (times[one.english()]++ == 0 && times["key " + std::string(one.key())]++ < 3)
            book_.check(one, scene);
        }
      }
      const auto timer = presenting::IdleSkip().timer(played);
      const words::Phrase label = explain::timer_words(view, timer);
      if (!trace && timer.by > view.position.at + sim::Duration{1500} &&
          timer.by < view.position.at + kLongestCountdown && times[label.english()]++ == 0)
        book_.check(label, {record, played.cluster(), view, nullptr, now, timer.by});
      for (const std::string& claim : book_.take_false_claims())
        found += "event " + std::to_string(now) + ": " + claim + "\n";
    }
    EXPECT_TRUE(found.empty()) << name << "\n" << found << "\n" << run.scenario;
  }

  // A headline may stay while a more urgent one applies, so each topic has to be true by itself.
  static std::vector<explain::Headline> all_headlines(const sim::ClusterView& view) {
    std::vector<explain::Headline> all;
    for (int topic = 0; topic <= static_cast<int>(explain::HeadlineTopic::kCalm); ++topic) {
      explain::Headline one =
          explain::headline_about(view, static_cast<explain::HeadlineTopic>(topic));
      if (!one.first.empty()) all.push_back(std::move(one));
    }
    EXPECT_TRUE(!all.empty() || view.nodes.front().unknown.disk);
    return all;
  }

  Book<HeadlineScene> book_;
};

TEST_F(HeadlineClaims, EachTemplateHasAClaim) {
  EXPECT_EQ(
      book_.unclaimed(templates_in(
          {"app/explaining/explain/situation.cc", "app/explaining/explain/request_situation.cc",
           "app/explaining/explain/surprises.cc", "app/explaining/explain/timer_words.cc",
           "app/explaining/explain/network_words.cc"})),
      "");
}

TEST_F(HeadlineClaims, HoldInUntidyRuns) {
  std::vector<std::uint64_t> seeds = seeds_to_play(untidy_plots().size());
  // 55: a last heartbeat is in flight. 101: a leader lacks a committed entry. 399: two nodes lead.
  // 873: only one follower could win an election.
  if (seeds.size() > 1 && seeds.back() < 55) seeds.insert(seeds.end(), {55, 101, 399, 873});
  for (const std::uint64_t seed : seeds) {
    const UntidyRun run = untidy_run(seed);
    keep_scenario(run, seed);
    read(run, "seed " + std::to_string(seed));
  }
  EXPECT_GE(book_.print_reach(), seeds.size() >= untidy_plots().size() ? 65U : 1U);
}

// Each of these once had a false sentence or a wrong claim.
TEST_F(HeadlineClaims, HoldInSwarmRuns) {
  for (const std::uint64_t seed :
       {40U, 44U, 70U, 100U, 201U, 225U, 240U, 369U, 429U, 467U, 496U, 531U, 553U})
    read(swarm_run(seed), "seed " + std::to_string(seed));
}

TEST_F(HeadlineClaims, HoldInRareRuns) {
  for (const char* rest :
       {"set apply-latency 4\nput x 1\ntick 3\nget x\ntick 8\n",
        "set election-tick 100\nset heartbeat-tick 9\ncrash n3\nput x 1\ntick 3\nrestart n3\ntick "
        "12\n",
        "crash n3\nput x 1\ntick 3\ncompact n1\ntick 3\ncut n2->n1\nput y 1\ntick 2\nrestart "
        "n3\ntick 5\n",
        "partition {n1}\nput x 1 via n1\ntick 1\ncrash n1\nrestart n1\ntick 201\n",
        "put x 1\ntick 3\nhold c1->n1\nput x 2\ntick 1\ncut n1->c1\nrelease c1->n1\ntick 25\n",
        "set apply-latency 8\nput y 5\ntick 5\ncrash n1\ntick 60\n",
        "link *->* loss=1/4\nput x 1\ntick 6\n", "link *->* delay=2..4\nput x 1\ntick 9\n",
        "pause n1\nput x 1\nscan a z\ntick 25\n"})
    read(run_of_text(std::string("nodes 3\ncampaign n1\nuntil converged\n") + rest), "");
}

TEST_F(HeadlineClaims, HoldForOwnCores) {
  for (const char* change : {"none", "quiet", "commits-alone", "never-leads"}) {
    read(run_of_text("nodes 3\ncampaign n1\ntick 4\nput x 1\ntick 3\npartition {n1}\n"
                     "put x 2\ntick 22\nheal\ntick 3\n",
                     planted_core(change)),
         change);
  }
}

TEST_F(HeadlineClaims, HoldInTraces) {
  for (const std::uint64_t seed : seeds_to_play(8))
    read(untidy_run(seed), "seed " + std::to_string(seed), &kDetails[seed % kDetails.size()]);
}

}  // namespace
}  // namespace claims
