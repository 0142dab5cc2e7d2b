#include "app/teaching/story/telling/wording.h"

#include "app/explaining/why/answer.h"
#include "app/support/words/lists.h"
#include "app/teaching/lesson/outline/shortened.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;

Phrase all_but_last(const std::vector<raft::NodeId>& nodes) {
  Phrase text;
  for (std::size_t i = 0; i + 1 < nodes.size(); ++i)
    text = words::with_item(text, words::node_list({nodes[i]}));
  return text;
}

}  // namespace

Phrase all_of(const std::vector<raft::NodeId>& nodes) {
  return nodes.size() == 1 ? phrase("{1}", nodes.back())
                           : phrase("{1} and {2}", all_but_last(nodes), nodes.back());
}

Phrase one_of(const std::vector<raft::NodeId>& nodes) {
  return nodes.size() == 1 ? phrase("{1}", nodes.back())
                           : phrase("{1} or {2}", all_but_last(nodes), nodes.back());
}

Phrase then(const Phrase& first, const Phrase& second) {
  if (first.empty() || second.empty()) return first.empty() ? second : first;
  return phrase("{1} {2}", first, second);
}

Phrase as_sentence(const Phrase& clause) { return clause.empty() ? clause : why::sentence(clause); }

std::string request_name(const sim::RequestView& request) {
  return shortened(sim::describe(request.request));
}

bool is_failed_cas(const sim::RequestView& request) {
  return request.outcome == sim::Outcome::kOk &&
         request.request.operation == sim::Operation::kCas && request.output != "true";
}

}  // namespace story
