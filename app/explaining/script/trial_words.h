// Says what the trials have found so far, for the window and the command line.
#pragma once

#include "app/explaining/script/trials.h"

namespace script {

// "line 4, 6, 8 or 11".
words::Phrase line_choice_words(const std::vector<std::size_t>& lines);

// "The scenario ran 9 more times, each without one line."
words::Phrase lines_summary(const Trials& trials);
// The title above the lines whose trials end so: "It passes if you leave out one of these lines".
words::Phrase group_title(const Trials& trials, TrialEnd end);
// Names the repairs that went with the line, and how it fails otherwise. It may be empty.
words::Phrase trial_remark(const Trial& trial);
// "pre-vote and check-quorum"
words::Phrase cure_name(Cure cure);
// Names the options with which the scenario passes. Empty if no replay has shown any.
words::Phrase cure_remark(const Trials& trials);
// What the lines' results do not show at first sight. It may be empty.
words::Phrase lines_remark(const Trials& trials);

// "all 20 fail at line 12, too"
words::Phrase seeds_summary(const Trials& trials);
// "This failure is not bad luck." Empty while that is open.
words::Phrase seeds_remark(const Trials& trials);

}  // namespace script
