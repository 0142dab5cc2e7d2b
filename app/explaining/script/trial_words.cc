#include "app/explaining/script/trial_words.h"

#include <algorithm>

#include "app/support/words/lists.h"

namespace script {
namespace {

using words::phrase;
using words::Phrase;

bool original_passes(const Trials& trials) { return trials.verdict().exit == session::Exit::kOk; }

bool all_seeds_fail_there(const Trials& trials) {
  const std::vector<Trial>& seeds = trials.other_seeds();
  return trials.verdict().line != 0 &&
         std::all_of(seeds.begin(), seeds.end(),
                     [&](const Trial& trial) { return trial.line == trials.verdict().line; });
}

Phrase lines_that_end(const std::vector<Trial>& trials, TrialEnd end) {
  constexpr std::size_t kMostNamed = 6;
  if (count_of(trials, end) > kMostNamed && count_of(trials, end) < trials.size())
    return phrase("any one of {1} other lines", count_of(trials, end));
  if (count_of(trials, end) > kMostNamed)
    return phrase("any one of the {1} lines", count_of(trials, end));
  std::vector<std::size_t> lines;
  for (const Trial& trial : trials) {
    if (trial.end == end) lines.push_back(static_cast<std::size_t>(trial.number));
  }
  return line_choice_words(lines);
}

}  // namespace

Phrase line_choice_words(const std::vector<std::size_t>& lines) {
  Phrase list, last;
  for (const std::size_t line : lines) {
    if (!last.empty()) list = words::with_item(list, last);
    last = Phrase::as_is(std::to_string(line));
  }
  return list.empty() ? phrase("line {1}", last) : phrase("line {1} or {2}", list, last);
}

Phrase lines_summary(const Trials& trials) {
  if (trials.core_differs())
    return phrase("Your core did not repeat its answers, so replays cannot show a cause.");
  const std::size_t all = trials.without_lines().size();
  const std::size_t tried = all - count_of(trials.without_lines(), TrialEnd::kNotTried);
  if (all == 0) return phrase("There is no command or wait to leave out.");
  if (tried < all && trials.done(Trials::Only::kLines)) {
    return phrase(
        "The scenario is too long to try all {1} lines. The suspects and the last lines were "
        "tried, and {2} earlier ones were not.",
        all, all - tried);
  }
  if (tried < all) return phrase("Lines tried so far: {1} of {2}.", tried, all);
  if (all == 1) return phrase("The scenario ran once more, without one line.");
  return phrase("The scenario ran {1} more times, each without one line.", all);
}

Phrase group_title(const Trials& trials, TrialEnd end) {
  const Phrase lines = lines_that_end(trials.without_lines(), end);
  const Phrase these = count_of(trials.without_lines(), end) == 1 ? phrase("this line")
                                                                  : phrase("one of these lines");
  if (end == TrialEnd::kFailsAlike) return phrase("It fails in the same way without {1}", lines);
  if (end == TrialEnd::kTooEarly)
    return phrase("Without {1} it passes only because the check comes too early", these);
  if (end == TrialEnd::kPasses) {
    return original_passes(trials) ? phrase("It also passes without {1}", lines)
                                   : phrase("It passes if you leave out {1}", these);
  }
  return original_passes(trials) ? phrase("It fails without {1}", these)
                                 : phrase("It fails differently without {1}", these);
}

Phrase trial_remark(const Trial& trial) {
  const Phrase result = trial.end == TrialEnd::kFailsOtherwise ? trial.result : Phrase();
  Phrase list;
  for (const std::size_t line : trial.repairs)
    list = words::with_item(list, Phrase::as_is(std::to_string(line)));
  if (list.empty()) return result;
  const Phrase repairs = phrase("together with line {1}", list);
  return result.empty() ? repairs : phrase("{1}; {2}", repairs, result);
}

Phrase cure_name(Cure cure) {
  const std::vector<std::string> names = options_of(cure);
  return names.size() == 1 ? Phrase::as_is(names[0]) : phrase("{1} and {2}", names[0], names[1]);
}

Phrase cure_remark(const Trials& trials) {
  if (!trials.cure()) return {};
  return phrase("The scenario passes with {1} switched on.", cure_name(*trials.cure()));
}

Phrase lines_remark(const Trials& trials) {
  if (original_passes(trials) || trials.without_lines().empty()) return {};
  if (count_of(trials.without_lines(), TrialEnd::kPasses) == 0)
    return trials.passes_without() && count_of(trials.without_lines(), TrialEnd::kTooEarly) == 0
               ? phrase("Leaving out one earlier line does not make it pass.")
               : Phrase();
  if (count_of(trials.other_seeds(), TrialEnd::kPasses) == 0) return {};
  return phrase("It also passes with another seed, so leaving out a line may help only by chance.");
}

Phrase seeds_summary(const Trials& trials) {
  const std::vector<Trial>& seeds = trials.other_seeds();
  const std::size_t tried = seeds.size() - count_of(seeds, TrialEnd::kNotTried);
  const std::size_t passing = count_of(seeds, TrialEnd::kPasses);
  if (tried < seeds.size()) return phrase("{1} of {2} tried", tried, seeds.size());
  if (passing == tried) return phrase("all {1} pass", tried);
  if (all_seeds_fail_there(trials))
    return phrase("all {1} fail at line {2}, too", tried, trials.verdict().line);
  if (passing == 0) return phrase("all {1} fail", tried);
  return phrase("it fails with {1} of {2}", tried - passing, tried);
}

Phrase seeds_remark(const Trials& trials) {
  if (trials.core_differs()) return lines_summary(trials);
  const std::vector<Trial>& seeds = trials.other_seeds();
  const std::size_t passing = count_of(seeds, TrialEnd::kPasses);
  if (original_passes(trials) ? count_of(seeds, TrialEnd::kFailsOtherwise) > 0 : passing > 0)
    return phrase("The result depends on timing.");
  return all_seeds_fail_there(trials) ? phrase("This failure is not bad luck.") : Phrase();
}

}  // namespace script
