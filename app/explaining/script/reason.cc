#include "app/explaining/script/reason.h"

#include <algorithm>
#include <utility>

#include "app/support/words/lists.h"

namespace script {

why::Answer with_short_refusals(why::Answer answer) {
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
  return answer;
}

why::Answer ask_why(session::Session& session, const why::Question& question) {
  // The answer blames no mistake, because only the replays without lines show which ones matter.
  Result<why::Answer> answer = why::answer(session, question, raft::MistakeSet{});
  return answer ? with_short_refusals(*std::move(answer)) : why::Answer{};
}

void sort_by_time(std::vector<why::Cause>& events) {
  std::stable_sort(events.begin(), events.end(), [](const why::Cause& a, const why::Cause& b) {
    // An event without a fact sums up its moment, so it comes last.
    return std::pair(a.at.events, a.fact - 1) < std::pair(b.at.events, b.fact - 1);
  });
}

words::Phrase text_of(const Reason& reason) {
  words::Phrase text;
  for (const words::Phrase& next : {why::sentences(reason.clauses), why::text_of(reason.answer),
                                    why::sentences(reason.proof)}) {
    if (!next.empty()) text = text.empty() ? next : words::phrase("{1} {2}", text, next);
  }
  return text;
}

}  // namespace script
