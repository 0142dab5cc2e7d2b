// The words for a turning point, where a class needs others than Watch. A phrase is
// empty if there are none.
#pragma once

#include "app/presenting/stage.h"
#include "app/simulation/session/session.h"
#include "app/support/words/phrase.h"

namespace presenting {

// Few traces repeat the role in every line, so for them the view decides.
bool is_by_leader(const sim::Fact& fact, const sim::ClusterView& view);

// REQUIRES: the fact has happened at a node of the view.
words::Phrase class_words_for(const sim::Fact& fact, const sim::ClusterView& view);
// The sentence below that headline. With a mistake on, a rule of Raft may not hold.
words::Phrase class_reason_for(const sim::Fact& fact, const sim::ClusterView& view);
words::Phrase rule_unless_broken(const sim::Fact& fact, const sim::ClusterView& view);
words::Phrase local_read_words(const sim::RequestView& request);
// The words for an action that causes no turning point: slow applying, a clock of another speed,
// and a message that is dropped or duplicated.
words::Phrase action_words(const session::RecordedCommand& action, const Stage& stage);

}  // namespace presenting
