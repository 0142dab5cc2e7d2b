#include "app/explaining/explain/plain_words.h"

#include "app/explaining/explain/obstacle_words.h"
#include "app/simulation/fact_words/labels.h"
#include "app/simulation/scenario/parser.h"
#include "app/support/words/lists.h"
#include "kv/server.h"

namespace explain {

using words::phrase;
using words::Phrase;

namespace {

Phrase refusal_words(kv::ErrorKind refusal) {
  switch (refusal) {
    case kv::ErrorKind::kNotLeader:
      return phrase("the node it reached does not lead");
    case kv::ErrorKind::kStaleCommand:
      return phrase(
          "its place in the log went to another entry, or the term it names is long over");
    case kv::ErrorKind::kEpochNotMatch:
      return phrase("the members are no longer those that it names");
    case kv::ErrorKind::kStoreNotMatch:
      return phrase("it was meant for another node");
    case kv::ErrorKind::kTooLarge:
      return phrase("the value would be longer than 1 MiB");
    case kv::ErrorKind::kNone:
    case kv::ErrorKind::kDropped:
      return {};
  }
  return {};
}

// Describes how a request ended and why. Returns nothing for an open request.
words::Narration ending_words(const sim::Fact& fact, const sim::Ending& ending) {
  const std::string who = "c" + std::to_string(fact.client);
  const std::string which = "r" + std::to_string(fact.message);
  words::Narration out;
  switch (ending.outcome) {
    case sim::Outcome::kPending:
      break;
    case sim::Outcome::kOk:
      out.what = phrase("{1}'s request {2} is answered", who, which);
      break;
    case sim::Outcome::kDropped:
      out.what = phrase("{1}'s request {2} is not taken", who, which);
      out.reason = phrase("the node it reached does not take it into its log");
      break;
    case sim::Outcome::kUnknown:
      out.what = phrase("{1}'s request {2} stays without an answer", who, which);
      out.reason = phrase("nobody knows yet whether it takes effect");
      break;
    case sim::Outcome::kRefused:
      out.what = phrase("{1}'s request {2} is refused", who, which);
      out.reason = refusal_words(ending.refusal);
      break;
  }
  return out;
}

std::string way(const sim::Endpoint& from, const sim::Endpoint& to, bool both) {
  return words::endpoint_name(from) + (both ? "–" : "→") + words::endpoint_name(to);
}

// True for `cut n3 *` and `mend n3 *`.
template <class Command>
bool names_all_links(const Command& command) {
  return command.both && command.from.node != raft::kNoNode && command.to == sim::Endpoint{};
}

struct NetworkWords {
  Phrase operator()(const sim::Partition& command) const {
    if (command.groups.size() == 1)
      return phrase("The network cuts off {1} from the others",
                    words::node_list(command.groups.front()));
    Phrase groups;
    for (const auto& group : command.groups) {
      const Phrase nodes = words::node_list(group);
      groups = groups.empty() ? nodes : phrase("{1} | {2}", groups, nodes);
    }
    return phrase("The network is cut into parts: {1}", groups);
  }
  Phrase operator()(const sim::LinksOnly& command) const {
    Phrase links;
    for (const auto& [a, b] : command.links)
      links = words::with_item(links, Phrase::as_is(way({a}, {b}, true)));
    return phrase("All links are cut but {1}", links);
  }
  Phrase operator()(const sim::Cut& command) const {
    if (names_all_links(command))
      return phrase("The links between {1} and the other nodes are cut", command.from.node);
    return phrase("The link {1} is cut", way(command.from, command.to, command.both));
  }
  Phrase operator()(const sim::Mend& command) const {
    if (names_all_links(command))
      return phrase("The links between {1} and the other nodes are restored", command.from.node);
    return phrase("The link {1} is restored", way(command.from, command.to, command.both));
  }
  Phrase operator()(const sim::Heal&) const { return phrase("All links restored"); }
  template <class Other>
  Phrase operator()(const Other&) const {
    return {};
  }
};

Phrase network_words(const std::string& line) {
  const auto statement = scenario::parse_statement(line, "line");
  if (!statement) return {};
  const auto* command = std::get_if<sim::Command>(&statement->what);
  return command == nullptr ? Phrase() : std::visit(NetworkWords{}, *command);
}

}  // namespace

words::Narration plain_words(const sim::Fact& fact) {
  if (const auto* ending = std::get_if<sim::Ending>(&fact.detail))
    return ending_words(fact, *ending);
  if (std::holds_alternative<sim::AsksAgain>(fact.detail)) {
    return {phrase("{1} will ask again", words::endpoint_name(fact.to)),
            phrase("{1} says that the request's entry was replaced", fact.from.node),
            "",
            {}};
  }
  if (const auto* again = std::get_if<sim::TriesAgain>(&fact.detail)) {
    return {phrase("{1} sends its request r{2} again, to {3}", words::endpoint_name(fact.from),
                   again->request, fact.to.node),
            phrase("{1} did not answer in time", again->silent),
            "",
            {}};
  }
  words::Narration told = words::narrate(fact);
  const auto* note = std::get_if<kv::Note>(&fact.detail);
  if (note != nullptr && note->kind == kv::NoteKind::kSendsSnapshot)
    told.reason = phrase("{1} needs entries that {2} has compacted", note->peer, fact.node);
  return told;
}

std::optional<scene::Told> network_told(const std::vector<session::Milestone>& milestones,
                                        const sim::Position& now, std::uint64_t since) {
  for (auto milestone = milestones.rbegin(); milestone != milestones.rend(); ++milestone) {
    // A milestone's position is just before the event in which its command runs.
    const std::uint64_t event = milestone->at.events + 1;
    if (event > now.events) continue;
    if (event < since) break;
    if (milestone->kind != session::MilestoneKind::kCut &&
        milestone->kind != session::MilestoneKind::kHeal)
      continue;
    if (milestone->repair >= analysis::Repair::kReleased)
      return scene::Told{event, repair_words(milestone->repair), {}};
    if (Phrase words = network_words(milestone->text); !words.empty())
      return scene::Told{event, std::move(words), {}};
  }
  return std::nullopt;
}

}  // namespace explain
