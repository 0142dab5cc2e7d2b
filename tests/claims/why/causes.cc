#include "tests/claims/why/causes.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "app/simulation/scenario/parser.h"
#include "tests/claims/trial.h"

namespace claims {
namespace {

// Without a command, or with another seed, the violation may come this much later.
constexpr sim::Duration kCauseLeeway = sim::ticks(30);
constexpr std::uint64_t kCauseSeeds = 4;

bool keeps_each(Event /*event*/, sim::Command& /*command*/) { return true; }

// Replays the short run. True if the same nodes violate the same property. If a request that had
// succeeded is now refused, the violation is about something else.
bool comes_again(const Causes& c, const trial::Edit& edit, std::uint64_t round = 0,
                 sim::Instant from = {}) {
  trial::Variation variation{.end = c.violation.at + kCauseLeeway, .seed_from = from};
  if (round > 0) variation.seed = c.run.config.seed + round;
  const session::Session run = trial::replay_edited(c.short_run, edit, variation);
  for (const sim::RequestView& one : run.cluster().view().requests) {
    if (one.outcome == sim::Outcome::kRefused && std::ranges::count(c.succeeded, one.request) > 0)
      return false;
  }
  return std::ranges::any_of(run.violations(), [&](const check::Violation& one) {
    return one.property == c.violation.property && one.nodes == c.violation.nodes;
  });
}

// A listed command may name its message in another way, and a crash may keep its disk.
bool was_given(const Causes& c, const session::RecordedCommand& listed) {
  return std::ranges::any_of(c.run.main.commands, [&](const session::RecordedCommand& given) {
    if (given.at.events + 1 != listed.at.events || given.at.at != listed.at.at) return false;
    const sim::Command command = *scenario::parse_command(given.line);
    if (sim::is_one_of<sim::Drop, sim::Duplicate, sim::DelayBy, sim::Deliver>(command))
      return command.index() == scenario::parse_command(listed.line)->index();
    return given.line == listed.line || given.line == listed.line + " lose=disk";
  });
}

bool are_enough(const Causes& c, std::uint64_t count, std::optional<std::uint64_t> of) {
  const auto before = std::ranges::count_if(
      c.run.main.commands, [&](const auto& one) { return one.at.events < c.violation.event; });
  const auto line = &session::RecordedCommand::line;
  return c.listed.size() == count && (!of || std::cmp_equal(before, *of)) &&
         std::ranges::all_of(c.listed, [&](const auto& one) { return was_given(c, one); }) &&
         std::ranges::equal(c.listed, c.short_run.main.commands, {}, line, line) &&
         comes_again(c, keeps_each);
}

std::uint64_t seeds_with_it(const Causes& c, const trial::Edit& edit, std::uint64_t seeds,
                            sim::Instant from) {
  std::uint64_t count = 0;
  for (std::uint64_t round = 1; round <= seeds; ++round)
    count += comes_again(c, edit, round, from) ? 1U : 0U;
  return count;
}

std::uint64_t seeds_with_it(const Causes& c, std::uint64_t seeds) {
  return seeds_with_it(c, keeps_each, seeds,
                       c.listed.empty() ? sim::Instant{} : c.listed.front().at.at);
}

// True if the violation comes with some other seed, after such a change of a listed command.
bool comes_by_chance(const Causes& c, const std::string& line, std::optional<sim::Instant> tick,
                     const std::optional<sim::Command>& instead) {
  for (std::size_t i = 0; i < c.listed.size(); ++i) {
    if (c.listed[i].line != line || (tick && c.listed[i].at.at != tick)) continue;
    const sim::Position at = c.short_run.main.commands.at(i).at;
    const auto edit = [&](Event event, sim::Command& command) {
      if (event != at.events + 1) return true;
      if (instead) command = *instead;
      return instead.has_value();
    };
    if (seeds_with_it(c, edit, kCauseSeeds, at.at) > 0) return true;
  }
  return false;
}

void add_enough_claims(CauseBook& book) {
  book.claim("it happens without any command",
             [](const Said&, const Causes& c) { return are_enough(c, 0, std::nullopt); });
  book.claim("the one command before it is enough for it",
             [](const Said&, const Causes& c) { return are_enough(c, 1, 1); });
  book.claim("one of the {1} commands before it is enough for it",
             [](const Said& s, const Causes& c) { return are_enough(c, 1, s.number(1)); });
  book.claim("the {1} commands before it are enough for it", [](const Said& s, const Causes& c) {
    return are_enough(c, s.number(1), s.number(1));
  });
  book.claim(
      "{1} of the {2} commands before it are enough for it",
      [](const Said& s, const Causes& c) { return are_enough(c, s.number(1), s.number(2)); });
  book.claim("without the others, it happens at tick {1}", [](const Said& s, const Causes& c) {
    return std::ranges::any_of(trial::replay_without(c.short_run, {}).violations(),
                               [&](const check::Violation& one) {
                                 return one.property == c.violation.property && one.at == s.tick(1);
                               });
  });
  book.quotation("among them is the mistake {1}: {2}", [](const Said& s, const Causes& c) {
    return !comes_again(c, [&](Event, sim::Command& command) {
      const auto* set = std::get_if<sim::SetMistake>(&command);
      return set == nullptr || raft::mistake_name(set->mistake) != s.text(1) ||
             raft::mistake_rule(set->mistake) != s.text(2);
    });
  });
  book.claim("it also happens if {1} keeps its disk", [](const Said& s, const Causes& c) {
    return comes_again(c, [&](Event, sim::Command& command) {
      if (command == sim::Command(sim::Crash{s.node(1), sim::Lose::kDisk}))
        command = sim::Crash{s.node(1)};
      return true;
    });
  });
}

void add_chance_claims(CauseBook& book) {
  book.claim("it also happened with each of {1} other seeds", [](const Said& s, const Causes& c) {
    return seeds_with_it(c, s.number(1)) == s.number(1);
  });
  book.claim("it also depends on timing: these commands led to it with {1} of {2} other seeds",
             [](const Said& s, const Causes& c) {
               return s.number(1) < s.number(2) && seeds_with_it(c, s.number(2)) == s.number(1);
             });
  book.claim("with another seed, it also happened when {1} kept its disk",
             [](const Said& s, const Causes& c) {
               return comes_by_chance(c, "crash " + s.text(1) + " lose=disk", std::nullopt,
                                      sim::Crash{s.node(1)});
             });
  book.claim("with another seed, it also happened without “{1}” at tick {2}",
             [](const Said& s, const Causes& c) {
               return comes_by_chance(c, s.text(1), s.tick(2), std::nullopt);
             });
}

void add_search_claims(CauseBook& book) {
  for (const char* key : {"the search stopped early, so fewer commands may be enough",
                          "the search stopped early, before it had a result"})
    book.claim(key, [](const Said&, const Causes& c) { return c.was_hurried; });
  book.claim("a replay does not repeat the violation, so its cause is not known",
             [](const Said&, const Causes& c) {
               return !trial::violates(trial::replay_without(c.run, {}), c.violation.property);
             });
  for (const char* key :
       {"a recording starts no program, so the search needs the command of your core",
        "no search is possible, because your core no longer gives the answers of this run; if you "
        "have changed it, play the run again ({1})",
        "the search stopped early, because your core failed at {1}: {2}"})
    book.claim(key, [](const Said&, const Causes& c) { return c.run.config.program != nullptr; });
}

}  // namespace

CauseBook cause_book() {
  CauseBook book;
  add_enough_claims(book);
  add_chance_claims(book);
  add_search_claims(book);
  return book;
}

}  // namespace claims
