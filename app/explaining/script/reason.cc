#include "app/explaining/script/reason.h"

#include <algorithm>
#include <utility>

#include "app/support/words/lists.h"

namespace script {
namespace {

// Keeps the reason of the first node that has refused, and only names the others.
void shorten_refusals(why::Answer& answer) {
  std::vector<raft::NodeId> others;
  const why::NodeLine* first = nullptr;
  std::vector<words::Phrase>& more = answer.more;
  for (const why::NodeLine& line : answer.nodes) {
    if (line.standing != why::Standing::kRefused ||
        std::count(more.begin(), more.end(), line.text) == 0)
      continue;
    if (first == nullptr) first = &line;
    if (first == &line) continue;
    std::erase(more, line.text);
    others.push_back(line.node);
  }
  const auto kept = others.empty() ? more.end() : std::find(more.begin(), more.end(), first->text);
  if (kept != more.end())
    more.insert(kept + 1, words::phrase("{1} refused, too", words::named_nodes(others)));
}

}  // namespace

std::optional<why::Answer> ask_why(session::Session& session, const why::Question& question) {
  // The answer blames no mistake, because only the replays without lines show which ones matter.
  Result<why::Answer> answer = why::answer(session, question, raft::MistakeSet{});
  if (!answer) return std::nullopt;
  shorten_refusals(*answer);
  return *std::move(answer);
}

void sort_by_time(std::vector<why::Cause>& events) {
  std::stable_sort(events.begin(), events.end(), [](const why::Cause& a, const why::Cause& b) {
    // An event without a fact sums up its moment, so it comes last.
    return std::pair(a.at.events, a.fact - 1) < std::pair(b.at.events, b.fact - 1);
  });
}

words::Phrase text_of(const Reason& reason) {
  words::Phrase text;
  const auto add = [&text](const words::Phrase& next) {
    text = text.empty() ? next : words::phrase("{1} {2}", text, next);
  };
  for (const words::Phrase& clause : reason.clauses) add(why::sentence(clause));
  if (reason.answer) add(why::text_of(*reason.answer));
  for (const words::Phrase& clause : reason.proof) add(why::sentence(clause));
  return text;
}

words::Phrase rules_text(const Reason& reason) {
  if (reason.rules.empty()) return {};
  std::vector<words::Phrase> clauses = reason.rules;
  clauses.front() = words::phrase("remember: {1}", clauses.front());
  return text_of(Reason{.clauses = clauses});
}

}  // namespace script
