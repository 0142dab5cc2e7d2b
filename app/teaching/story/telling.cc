#include "app/teaching/story/telling.h"

#include <algorithm>

#include "app/explaining/explain/plain_words.h"
#include "app/explaining/why/answer.h"
#include "app/simulation/scenario/parser.h"
#include "app/teaching/story/command_words.h"
#include "app/teaching/story/standing.h"
#include "app/teaching/story/violation_words.h"
#include "app/teaching/story/wording.h"
#include "app/teaching/story/write_words.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;

constexpr std::size_t kMostHeadlines = 3, kMostViolations = 2;

// False for a `heal` or `mend` that finds no link between nodes cut or held.
bool repairs_a_link(const Passage& passage, const Headline& repair) {
  const auto& links = passage.before.view.links;
  bool harmed = std::any_of(links.begin(), links.end(),
                            [](const sim::LinkView& link) { return link.cut || link.held; });
  for (const Headline& earlier : passage.headlines()) {
    if (&earlier == &repair) break;
    if (earlier.news == News::kCut) harmed = true;
    if (earlier.news == News::kHeal && earlier.fact.text == "heal") harmed = false;
  }
  return harmed;
}

class Teller {
 public:
  explicit Teller(const Passage& passage)
      : passage_(passage), all_(passage.headlines()), now_(passage.after) {
    choose();
  }

  Told told() const {
    Phrase text;
    const auto left_out = std::count_if(all_.begin(), all_.end(), [this](const Headline& one) {
      // A request is also told by its answer.
      const auto tells = [&](const Headline* told) {
        return told == &one || same_request(one, *told);
      };
      return one.commanded && std::none_of(chosen_.begin(), chosen_.end(), tells);
    });
    for (const Headline* headline : chosen_) text = then(text, sentence(*headline));
    if (left_out > 1) text = then(text, phrase("{1} more commands run in this step.", left_out));
    const bool leader = std::any_of(chosen_.begin(), chosen_.end(), [this](const Headline* one) {
      return one->news == News::kLeader && is_still_shown(*one);
    });
    const Phrase state = standing_words(passage_, {!chosen_.empty(), leader});
    return {title(), then(text, state.empty() && left_out <= 1 ? comeback_words() : state)};
  }

 private:
  bool same_request(const Headline& one, const Headline& other) const {
    const sim::RequestView* request = passage_.request_of(one);
    return request != nullptr && request == passage_.request_of(other);
  }

  // Chooses the first violations, and the weightiest of the latest headlines. Of two that read the
  // same, it takes the later one.
  void choose() {
    constexpr std::size_t kLatest = 8;
    std::size_t violations = 0;
    for (std::size_t i = 0; i < all_.size(); ++i) {
      const Headline& one = all_[i];
      const bool skipped =
          one.news == News::kViolation ? ++violations > kMostViolations : i + kLatest < all_.size();
      if (skipped) continue;
      std::erase_if(chosen_, [&](const Headline* other) {
        return same_request(one, *other) || sentence(one) == sentence(*other);
      });
      chosen_.push_back(&one);
    }
    while (chosen_.size() > kMostHeadlines)
      chosen_.erase(std::min_element(chosen_.begin(), chosen_.end(), lighter));
  }

  // Later violations often just follow from the first.
  static bool lighter(const Headline* a, const Headline* b) {
    return a->news == News::kViolation && b->news == News::kViolation ? a > b : a->news < b->news;
  }

  // The entry that the node removed first, and all nodes that have done so.
  OpenEntry loss_of(const Headline& overwrite) const {
    const auto lost_at = [this](const OpenEntry& old, const Headline& one) {
      const auto has = [&](const OpenEntry* entry) {
        return entry != nullptr &&
               std::count(entry->holders.begin(), entry->holders.end(), one.fact.node) > 0;
      };
      const raft::Event& cut = one.fact.core;
      return one.news == News::kOverwrite && cut.index == old.entry->index &&
             cut.term == old.entry->term && is_replacement(cut) && has(&old) &&
             !has(now_.find(*old.entry)) &&
             !passage_.lives().of(*old.entry).is_committed(passage_.span.to.events);
    };
    for (const OpenEntry& old : passage_.before.open) {
      if (!lost_at(old, overwrite)) continue;
      std::set<raft::NodeId> nodes;
      for (const Headline& one : all_) {
        if (lost_at(old, one)) nodes.insert(one.fact.node);
      }
      return {old.entry, {nodes.begin(), nodes.end()}};
    }
    return {};
  }

  // A node with a mistake may cut its log without a conflict.
  static bool is_replacement(const raft::Event& cut) {
    return cut.other_term.value != 0 && cut.other_term != cut.term;
  }

  Phrase sentence(const Headline& headline) const {
    if (headline.news == News::kViolation) return violation_words(passage_, headline);
    if (const sim::RequestView* request = passage_.request_of(headline))
      return outcome_words(*request);
    const OpenEntry lost = loss_of(headline);
    return lost.entry == nullptr ? deed_words(passage_, headline) : removal_words(passage_, lost);
  }

  bool is_still_shown(const Headline& headline) const {
    using enum sim::FactKind;
    const sim::NodeView* node = now_.view.node(headline.fact.node);
    const auto undone_by = [&](News news) {
      return std::any_of(&headline, all_.data() + all_.size(),
                         [news](const Headline& later) { return later.news == news; });
    };
    if (headline.news == News::kCut) {
      return !undone_by(News::kHeal) && std::any_of(now_.view.links.begin(), now_.view.links.end(),
                                                    [](const auto& link) { return link.cut; });
    }
    if (headline.news == News::kHeal)
      return !undone_by(News::kCut) && repairs_a_link(passage_, headline);
    const sim::FactKind kind = headline.fact.kind;
    if (kind == kCrash) return node->state == sim::NodeState::kDown;
    if (kind == kRestart || kind == kResume) return node->state == sim::NodeState::kUp;
    if (kind == kPause) return node->state == sim::NodeState::kPaused;
    if (kind == kHalt) return node->state == sim::NodeState::kHalted;
    const std::vector<const sim::NodeView*> leaders = now_.leaders();
    return headline.news != News::kLeader ||
           (std::count(leaders.begin(), leaders.end(), node) > 0 &&
            node->term == headline.fact.term);
  }

  static Phrase request_title(const sim::RequestView& request) {
    const std::string name = request_name(request);
    if (is_failed_cas(request)) return phrase("“{1}” changes nothing", name);
    if (request.outcome == sim::Outcome::kOk) return phrase("“{1}” succeeds", name);
    if (request.outcome == sim::Outcome::kPending) return phrase("“{1}” waits", name);
    return request.outcome == sim::Outcome::kUnknown ? phrase("“{1}” gets no answer", name)
                                                     : phrase("“{1}” is refused", name);
  }

  Phrase overwrite_title(const Headline& headline) const {
    const OpenEntry lost = loss_of(headline);
    Phrase title = lost.entry == nullptr ? Phrase() : removal_title(passage_, lost);
    if (!title.empty()) return title;
    return is_replacement(headline.fact.core) ? phrase("{1} replaces entries", headline.fact.node)
                                              : explain::plain_words(headline.fact).what;
  }

  Phrase title_of(const Headline& headline) const {
    const sim::Fact& fact = headline.fact;
    if (headline.news == News::kViolation) return violation_title(passage_, headline);
    if (const sim::RequestView* request = passage_.request_of(headline))
      return request_title(*request);
    if (headline.news == News::kOverwrite) return overwrite_title(headline);
    if (headline.news == News::kLeader) {
      return now_.leaders().size() == 2 ? phrase("Two leaders")
                                        : phrase("{1} wins term {2}", fact.node, fact.term);
    }
    if (headline.news == News::kCrash) return phrase("{1} crashes", fact.node);
    if (headline.news == News::kRestart) return phrase("{1} starts again", fact.node);
    if (headline.news == News::kCut) return phrase("The network is cut");
    if (headline.news == News::kHeal)
      return fact.text == "heal" ? phrase("The network heals") : phrase("A link is restored");
    if (headline.news == News::kRetry) return phrase("{1} tries again", client_name(fact.client));
    if (headline.news == News::kSetting) return command_words(fact.text).title;
    if (fact.kind == sim::FactKind::kNote) return phrase("{1} installs a snapshot", fact.node);
    return explain::plain_words(fact).what.capitalised();
  }

  Phrase title() const {
    std::vector<const Headline*> shown(chosen_.rbegin(), chosen_.rend());
    std::erase_if(shown, [this](const Headline* one) { return !is_still_shown(*one); });
    if (!shown.empty()) return title_of(**std::max_element(shown.begin(), shown.end(), lighter));
    return passage_.span.from.at == passage_.span.to.at ? phrase("The cluster")
                                                        : phrase("Time passes");
  }

  // Says what a node that has just come back has to catch up on.
  Phrase comeback_words() const {
    if (chosen_.empty()) return {};
    const sim::Fact& fact = chosen_.back()->fact;
    const auto own = now_.last_entries.find(fact.node);
    const auto leaders = now_.last_entries.find(now_.view.leader);
    const bool back = fact.kind == sim::FactKind::kRestart || fact.kind == sim::FactKind::kResume;
    if (!back || own == now_.last_entries.end() || leaders == now_.last_entries.end() ||
        own->second.second == leaders->second.second)
      return {};
    return phrase("Its log ends at index {1}, and the log of the leader {2} at index {3}.",
                  own->second.second, leaders->first, leaders->second.second);
  }

  const Passage& passage_;
  std::span<const Headline> all_;
  const Moment& now_;
  std::vector<const Headline*> chosen_;  // in the order of the run
};

Phrase sending_words(const sim::RequestView& request) {
  const std::string client = client_name(request.client), name = request_name(request);
  const Phrase sends = request.request.via == raft::kNoNode
                           ? phrase("{1} sends “{2}”.", client, name)
                           : phrase("{1} sends “{2}” to {3}.", client, name, request.request.via);
  const bool local = request.request.read == sim::ReadMode::kLocal;
  return then(sends, local ? phrase("It asks for a local read.") : Phrase());
}

// Returns empty words unless the command is a partition that needs words of its own.
Phrase partition_words(const Passage& passage, const std::string& line) {
  const std::optional<scenario::Statement> statement = scenario::parse_line(line).statement;
  const auto* split = statement
                          ? std::get_if<sim::Partition>(std::get_if<sim::Command>(&statement->what))
                          : nullptr;
  if (split == nullptr) return {};
  const auto& groups = split->groups;
  if (groups.size() == 2 && !groups[0].empty() && !groups[1].empty())
    return phrase("The network cuts off {1} from {2}.", all_of(groups[0]), all_of(groups[1]));
  // One group of all nodes is cut off from nobody.
  const bool whole = groups.size() == 1 && groups[0].size() >= passage.before.view.nodes.size();
  return whole ? command_words(line).sentence : Phrase();
}

}  // namespace

Phrase outcome_words(const sim::RequestView& request) {
  const std::string client = client_name(request.client), name = request_name(request);
  if (request.outcome == sim::Outcome::kPending)
    return phrase("The client {1} has sent “{2}”, and still waits for the answer.", client, name);
  if (request.outcome == sim::Outcome::kUnknown)
    return phrase("{1} gives up on “{2}”, and cannot know whether it took effect.", client, name);
  if (request.outcome != sim::Outcome::kOk)
    return phrase("{1}'s request “{2}” is refused.", client, name);
  if (is_failed_cas(request))
    return phrase("{1}'s request “{2}” finds another value, and changes nothing.", client, name);
  if (request.request.operation != sim::Operation::kGet)
    return phrase("{1}'s request “{2}” succeeds.", client, name);
  return request.output
             ? phrase("{1} reads {2}.", client,
                      shortened(request.request.key + "=" + *request.output))
             : phrase("{1} reads that {2} has no value.", client, shortened(request.request.key));
}

Phrase deed_words(const Passage& passage, const Headline& headline) {
  const sim::Fact& fact = headline.fact;
  if (const sim::RequestView* request = passage.request_of(headline))
    return sending_words(*request);
  if (headline.news == News::kLeader)
    return phrase("{1} wins the election of term {2}.", fact.node, fact.term);
  if (headline.news == News::kCrash) {
    const bool wiped = std::holds_alternative<sim::DiskLost>(fact.detail);
    if (wiped) return phrase("{1} crashes, and loses all that its disk had stored.", fact.node);
    return headline.was_leader ? phrase("The leader {1} crashes.", fact.node)
                               : phrase("{1} crashes.", fact.node);
  }
  if (headline.news == News::kSetting ||
      (headline.news == News::kHeal && !repairs_a_link(passage, headline)))
    return command_words(fact.text).sentence;
  if (headline.news == News::kHeal && fact.text == "heal") return phrase("The network heals.");
  if (fact.kind == sim::FactKind::kNote)
    return phrase("{1} installs a snapshot, which replaces its log and its data.", fact.node);
  if (headline.news == News::kCut) {
    if (Phrase own = partition_words(passage, fact.text); !own.empty()) return own;
  }
  const auto network =
      explain::network_told(passage.played.session.milestones(), headline.at, fact.event);
  return why::sentence(network ? network->what : explain::plain_words(fact).what);
}

Result<Told> tell(Played& played, const Span& span) {
  RAFT_TRY_ASSIGN(const Passage passage, passage_of(played, span));
  return Teller(passage).told();
}

}  // namespace story
