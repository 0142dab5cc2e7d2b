// The headline and the sentence of a node's close-up. They say only what the close-up shows, so
// they hide the same.
#include <algorithm>

#include "app/presenting/for_class/close_up_parts.h"
#include "app/presenting/for_class/content_parts.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/teller/narrate.h"
#include "app/support/words/tr.h"

namespace presenting {
namespace {

using picture::NodeCloseUp;
using words::Phrase;
using words::phrase;

// Returns the clauses about what the disk lacks, the most important first.
std::vector<Phrase> unstored_clauses(const NodeSources& from, const NodeCloseUp& inside) {
  std::vector<Phrase> clauses;
  const auto add = [&](const Phrase& what) {
    if (inside.memory.lost) return clauses.push_back(phrase("it has lost {1}", what));
    clauses.push_back(inside.disk.faulty ? phrase("its disk lacks {1}", what)
                                         : phrase("its disk does not have {1} yet", what));
  };
  if (inside.has_unfinished_vote()) {
    const auto& [term, vote] = *inside.memory.term_and_vote;
    if (vote && *vote != raft::kNoNode) {
      add(phrase("its vote for {1}", name_in(from.content, *vote)));
    } else if (term != inside.disk.term_and_vote.term) {
      add(phrase("term {1}", term.value_or(0)));
    }
  }
  const picture::Log& log = inside.memory.log;
  if (!inside.disk.log) return clauses;
  if (log.compacted > 0)
    add(inside.disk.log->last < log.compacted ? phrase("the new snapshot")
                                              : phrase("the compaction"));
  if (!log.stretches.empty())
    add(Phrase::as_is(picture::entries_name(log.stretches.front().first, log.last)));
  return clauses;
}

std::vector<Phrase> running_clauses(const NodeSources& from, const NodeCloseUp& inside) {
  std::vector<Phrase> clauses;
  const sim::Fact* restart = last_fact(from.stage, [&](const sim::Fact& fact) {
    return fact.kind == sim::FactKind::kRestart && fact.node == inside.node;
  });
  if (restart != nullptr && restart->event == from.stage.view().position.events) {
    clauses.push_back(phrase("it has restarted from its disk"));
    if (inside.disk.commit > 0U && inside.disk.commit == inside.memory.commit)
      clauses.push_back(
          phrase("its commitIndex starts at the commit hint; in the paper it starts at 0"));
  }
  if (inside.machine.waiting > 0)
    clauses.push_back(phrase("entry {1} is committed, but not applied", inside.machine.waiting));
  for (const picture::StoreLine& line : inside.machine.store) {
    if (line.outdated && line.is_value)
      clauses.push_back(phrase("its store still has {1}", line.text));
  }
  for (const Phrase& clause : unstored_clauses(from, inside)) clauses.push_back(clause);
  const sim::NodeView& node = from.node;
  if (node.state == sim::NodeState::kPaused)
    clauses.push_back(phrase("it is paused, and keeps its memory"));
  if (node.unknown.last) return clauses;
  if (node.staged_chunks > 0 && node.staged_chunks < node.staged_of)
    clauses.push_back(
        phrase("it has {1} of a snapshot's {2} chunks", node.staged_chunks, node.staged_of));
  if (!clauses.empty()) return clauses;
  if (node.last.value == 0) {
    clauses.push_back(phrase("its log is empty"));
  } else if (inside.memory.commit && node.commit < node.last) {
    clauses.push_back(phrase("it does not know if entry {1} is committed", node.commit.value + 1));
  } else if (inside.machine.applied == node.last.value) {
    clauses.push_back(phrase("it has applied its whole log"));
  }
  if (!clauses.empty() && node.foretells && !inside.disk.faulty && inside.disk.term_and_vote.term &&
      inside.disk.term_and_vote.vote && !inside.memory.term_and_vote)
    clauses.push_back(phrase("its term, its vote and its log would survive a crash"));
  return clauses;
}

std::vector<Phrase> crashed_clauses(const NodeSources& from, const NodeCloseUp& inside) {
  std::vector<Phrase> clauses = unstored_clauses(from, inside);
  const sim::NodeView* before = from.before_crash;
  const picture::Log& lost = inside.memory.log;
  if (before != nullptr && inside.machine.applied &&
      *inside.machine.applied < before->applied.value)
    clauses.push_back(phrase("its store falls back from entry {1} to entry {2}", before->applied,
                             *inside.machine.applied));
  if (!from.node.foretells || inside.disk.faulty || !inside.disk.log) return clauses;
  if (clauses.empty() && before != nullptr && !from.stage.covers().any() &&
      from.node.mistakes.list().empty())
    return {from.node.options.is_figure_2()
                ? phrase("a restart finds its term, its vote and its log")
                : phrase("a restart finds its term, its vote, its log and its store")};
  const sim::ClusterView& view = from.stage.view();
  if (clauses.size() != 1 || lost.stretches.empty() || view.config.program != nullptr)
    return clauses;
  const std::uint64_t first = lost.stretches.front().first;
  const std::string entries = picture::entries_name(first, lost.last);
  if (before->role == sim::RoleName::kFollower && before->durable.value < first &&
      before->mistakes.list().empty())
    clauses = {phrase("{1} had not confirmed {2}", name_in(from.content, inside.node), entries)};
  const sim::NodeView* leader = view.node(view.leader);
  if (leader != nullptr &&
      analysis::term_in_log(*leader, {lost.last}) == lost.stretches.back().term)
    clauses.push_back(phrase("the leader {1} still has a copy", name_in(from.content, leader->id)));
  return clauses;
}

Phrase crash_headline(const NodeSources& from, const NodeCloseUp& inside, const std::string& name) {
  if (inside.disk.faulty) return phrase("{1} is down, and its disk {2}", name, inside.disk.remark);
  if (from.crash != nullptr && from.crash->at == from.stage.view().position.at)
    return phrase("{1} crashes, and keeps only what is on its disk", name);
  return phrase("{1} is down, and keeps only what is on its disk", name);
}

}  // namespace

picture::Words inside_words(const NodeSources& from, const NodeCloseUp& inside) {
  constexpr std::size_t kMostSentences = 2;
  const std::string name = name_in(from.content, inside.node);
  Phrase headline = phrase("Inside {1}", name);
  std::vector<Phrase> clauses;
  if (from.node.state == sim::NodeState::kHalted) {
    headline = phrase("{1} has halted, and keeps only what is on its disk", name);
    if (!from.stage.covers().any() && !from.node.reason.empty())
      clauses = {phrase("its last error was “{1}”", words::trouble(from.node))};
  } else if (inside.memory.lost) {
    headline = crash_headline(from, inside, name);
    clauses = crashed_clauses(from, inside);
  } else if (clauses = running_clauses(from, inside); !clauses.empty()) {
    headline = phrase("{1}: {2}", headline, clauses.front());
    clauses.erase(clauses.begin());
  }
  std::string text;
  for (std::size_t i = 0; i < std::min(clauses.size(), kMostSentences); ++i) {
    const std::string sentence = words::tr("{1}.", clauses[i].capitalised().text());
    text = i == 0 ? sentence : words::tr("{1} {2}", text, sentence);
  }
  picture::Words said{.headline = headline.text()};
  if (!text.empty()) said.text = {{{text}}};
  return said;
}

}  // namespace presenting
