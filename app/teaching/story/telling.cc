#include "app/teaching/story/telling.h"

#include <algorithm>

#include "app/explaining/explain/plain_words.h"
#include "app/explaining/why/answer.h"
#include "app/pictures/scene/entry_label.h"
#include "app/simulation/scenario/parser.h"
#include "app/teaching/story/command_words.h"

namespace story {
namespace {

using words::phrase;
using words::Phrase;

constexpr std::size_t kMostHeadlines = 3;

std::string client_name(std::uint64_t client) { return "c" + std::to_string(client); }

std::string all_but_last(const std::vector<raft::NodeId>& nodes) {
  std::string text;
  for (std::size_t i = 0; i + 1 < nodes.size(); ++i)
    text += (i == 0 ? "" : ", ") + words::names({nodes[i]});
  return text;
}

const sim::RequestView* request_of(const Headline& headline, const Moment& now) {
  const sim::Requests& all = now.view.requests;
  if (headline.news == News::kAnswer)
    return &all[static_cast<std::size_t>(headline.fact.message - 1)];
  for (std::size_t i = all.size(); headline.news == News::kRequest && i-- > 0;) {
    if (all[i].call_event == headline.at.events) return &all[i];
  }
  return nullptr;
}

Phrase outcome_words(const sim::RequestView& request) {
  const std::string client = client_name(request.client), name = request_name(request);
  if (request.outcome == sim::Outcome::kPending)
    return phrase("The client {1} has sent “{2}”, and still waits for the answer.", client, name);
  if (request.outcome == sim::Outcome::kUnknown)
    return phrase("{1} gives up on “{2}”, and cannot know whether it took effect.", client, name);
  if (request.outcome != sim::Outcome::kOk)
    return phrase("{1}'s request “{2}” is refused.", client, name);
  if (request.request.operation != sim::Operation::kGet)
    return phrase("{1}'s request “{2}” succeeds.", client, name);
  return request.output
             ? phrase("{1} reads {2}.", client,
                      shortened(request.request.key + "=" + *request.output))
             : phrase("{1} reads that {2} has no value.", client, shortened(request.request.key));
}

class Teller {
 public:
  Teller(const Played& played, const Span& span, Moment before, Moment now)
      : played_(played),
        all_(played.chronicle.headlines(span)),
        before_(std::move(before)),
        now_(std::move(now)) {
    choose();
  }

  Told told() const {
    Phrase text;
    const auto left_out = std::count_if(all_.begin(), all_.end(), [this](const Headline& one) {
      // A request is also told by its answer.
      const sim::RequestView* request = one.commanded ? request_of(one, now_) : nullptr;
      const auto tells = [&](const Headline* told) {
        return told == &one || (request != nullptr && request == request_of(*told, now_));
      };
      return one.commanded && std::none_of(chosen_.begin(), chosen_.end(), tells);
    });
    for (const Headline* headline : chosen_) text = then(text, sentence(*headline));
    if (left_out > 1) text = then(text, phrase("{1} more commands run in this step.", left_out));
    const Phrase state = then(leaders_words(), logs_words());
    text = then(text, state.empty() && left_out <= 1 ? comeback_words() : state);
    return {title().text(), text.text()};
  }

 private:
  // Chooses the weightiest of the latest headlines, and of two that read the same, the later one.
  void choose() {
    constexpr std::size_t kLatest = 8;
    for (const Headline& one : all_.last(std::min(all_.size(), kLatest))) {
      const auto same = [&](const Headline* other) {
        const sim::RequestView* request = request_of(one, now_);
        return (request != nullptr && request == request_of(*other, now_)) ||
               sentence(one) == sentence(*other);
      };
      std::erase_if(chosen_, same);
      chosen_.push_back(&one);
    }
    while (chosen_.size() > kMostHeadlines)
      chosen_.erase(std::min_element(chosen_.begin(), chosen_.end(), lighter));
  }

  static bool lighter(const Headline* a, const Headline* b) { return a->news < b->news; }

  // The entry that the node removed first, and all nodes that have done so.
  OpenEntry loss_of(const Headline& overwrite) const {
    const auto lost_at = [this](const OpenEntry& old, const Headline& one) {
      const auto has = [&](const OpenEntry* entry) {
        return entry != nullptr &&
               std::count(entry->holders.begin(), entry->holders.end(), one.fact.node) > 0;
      };
      return one.news == News::kOverwrite && one.fact.core.index == old.entry->index && has(&old) &&
             !has(now_.find(*old.entry)) && !now_.is_committed(*old.entry);
    };
    for (const OpenEntry& old : before_.open) {
      if (!lost_at(old, overwrite)) continue;
      std::set<raft::NodeId> nodes;
      for (const Headline& one : all_) {
        if (lost_at(old, one)) nodes.insert(one.fact.node);
      }
      return {old.entry, {nodes.begin(), nodes.end()}};
    }
    return {};
  }

  Phrase sentence(const Headline& headline) const {
    if (const sim::RequestView* request = request_of(headline, now_))
      return outcome_words(*request);
    const OpenEntry lost = loss_of(headline);
    if (lost.entry == nullptr) return deed_words(played_, headline, now_);
    return phrase("The leader's log has another entry at index {1}, so {2} is removed from {3}.",
                  lost.entry->index, entry_name(*lost.entry), all_of(lost.holders));
  }

  bool is_still_shown(const Headline& headline) const {
    const sim::NodeView* node = now_.view.node(headline.fact.node);
    const auto undone_by = [&](News news) {
      return std::any_of(&headline, all_.data() + all_.size(),
                         [news](const Headline& later) { return later.news == news; });
    };
    if (headline.news == News::kCut) return !undone_by(News::kHeal);
    if (headline.news == News::kHeal) return !undone_by(News::kCut);
    if (headline.news == News::kCrash) return node->state == sim::NodeState::kDown;
    if (headline.news == News::kRestart) return node->state == sim::NodeState::kUp;
    return headline.news != News::kLeader ||
           (node->role == sim::RoleName::kLeader && node->term == headline.fact.term);
  }

  static Phrase request_title(const sim::RequestView& request) {
    const std::string name = request_name(request);
    if (request.outcome == sim::Outcome::kOk) return phrase("“{1}” succeeds", name);
    if (request.outcome == sim::Outcome::kPending) return phrase("“{1}” waits", name);
    return request.outcome == sim::Outcome::kUnknown ? phrase("“{1}” gets no answer", name)
                                                     : phrase("“{1}” is refused", name);
  }

  Phrase title_of(const Headline& headline) const {
    const sim::Fact& fact = headline.fact;
    if (const sim::RequestView* request = request_of(headline, now_))
      return request_title(*request);
    const OpenEntry lost = loss_of(headline);
    if (lost.entry != nullptr && now_.find(*lost.entry) == nullptr)
      return phrase("The cluster loses {1}", entry_name(*lost.entry));
    if (headline.news == News::kOverwrite) return phrase("{1} replaces entries", fact.node);
    if (headline.news == News::kViolation) return phrase("A property breaks");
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
    return now_.view.position.events == 0 ? phrase("The cluster") : phrase("Time passes");
  }

  static std::size_t running(const Moment& moment) {
    return static_cast<std::size_t>(
        std::count_if(moment.view.nodes.begin(), moment.view.nodes.end(),
                      [](const sim::NodeView& node) { return node.state == sim::NodeState::kUp; }));
  }

  Phrase leaderless_words() const {
    const bool too_few = running(now_) < now_.majority;
    if (too_few) {
      return phrase("An election needs {1} votes, and only {2} of {3} nodes can vote.",
                    now_.majority, running(now_), now_.view.nodes.size());
    }
    if (running(before_) < before_.majority)
      return phrase("A majority runs again, but it has no leader yet.");
    return before_.leaders().empty() ? phrase("No node leads yet.")
                                     : phrase("Nothing can commit until a node wins an election.");
  }

  // Tells what the entry waits for, where that is certain.
  Phrase open_words(const OpenEntry& open) const {
    const raft::Entry& entry = *open.entry;
    const Phrase state = phrase("{1} is on {2} of {3} disks, and is not committed.",
                                entry_name(entry), open.disks, now_.view.nodes.size())
                             .capitalised();
    if (now_.majority == 0) return state;
    if (open.disks < now_.majority) return then(state, phrase("It needs {1}.", now_.majority));
    const std::vector<const sim::NodeView*> leaders = now_.leaders();
    if (leaders.empty()) return then(state, phrase("Only a leader can commit it."));
    if (std::count(open.holders.begin(), open.holders.end(), leaders.back()->id) == 0) return state;
    return then(
        state,
        entry.term < leaders.back()->term
            ? phrase("It is from an older term, so it commits only with an entry of term {1}.",
                     leaders.back()->term)
            : phrase("The leader commits it when a majority has confirmed it."));
  }

  Phrase leaders_words() const {
    const std::vector<const sim::NodeView*> leaders = now_.leaders();
    if (leaders.empty()) return leaderless_words();
    const sim::NodeView &oldest = *leaders.front(), &newest = *leaders.back();
    if (oldest.term != newest.term) {
      return phrase("{1} has not heard of term {2}, and still acts as leader of term {3}.",
                    oldest.id, newest.term, oldest.term);
    }
    if (leaders.size() > 1)
      return phrase("Both {1} and {2} lead term {3}.", oldest.id, newest.id, newest.term);
    const bool told = std::any_of(chosen_.begin(), chosen_.end(), [this](const Headline* one) {
      return one->news == News::kLeader && is_still_shown(*one);
    });
    const bool known = before_.view.leader == newest.id && !chosen_.empty();
    return told || known ? Phrase() : phrase("{1} leads term {2}.", newest.id, newest.term);
  }

  // Says what a node that has just come back has to catch up on.
  Phrase comeback_words() const {
    if (chosen_.empty()) return {};
    const sim::Fact& fact = chosen_.back()->fact;
    const auto own = now_.last_entries.find(fact.node);
    const auto leaders = now_.last_entries.find(now_.view.leader);
    const bool back = fact.kind == sim::FactKind::kRestart || fact.kind == sim::FactKind::kResume;
    if (!back || own == now_.last_entries.end() || leaders == now_.last_entries.end() ||
        own == leaders)
      return {};
    return phrase("Its log ends at index {1}, and the log of the leader {2} at index {3}.",
                  own->second.second, leaders->first, leaders->second.second);
  }

  // Without this sentence, a lost write would seem to come back by itself.
  Phrase repeat_words(const raft::Entry& entry) const {
    const raft::EntryPtr earlier = played_.chronicle.earlier_copy(entry);
    if (earlier == nullptr || scene::entry_label(entry).find('=') == std::string::npos) return {};
    return phrase("This write has reached a leader again: it was already entry {1} of term {2}.",
                  earlier->index, earlier->term);
  }

  Phrase logs_words() const {
    if (!now_.open.empty()) {
      const OpenEntry &first = now_.open.front(), *old = before_.find(*first.entry);
      // The step before has said the same.
      const bool same = old != nullptr && old->disks == first.disks && !chosen_.empty() &&
                        before_.view.leader == now_.view.leader;
      if (same) return {};
      return then(open_words(first), old == nullptr ? repeat_words(*first.entry) : Phrase());
    }
    const auto agree = [](const Moment& moment) {
      return std::all_of(moment.view.nodes.begin(), moment.view.nodes.end(), [&](const auto& node) {
        return node.state != sim::NodeState::kUp || node.commit == moment.view.commit;
      });
    };
    const bool news = now_.view.commit != before_.view.commit || !agree(before_);
    if (!agree(now_) || !news || now_.view.commit.value == 0) return {};
    return phrase("All running nodes have committed up to index {1}.", now_.view.commit);
  }

  const Played& played_;
  std::span<const Headline> all_;
  Moment before_, now_;
  std::vector<const Headline*> chosen_;  // in the order of the run
};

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

Phrase entry_name(const raft::Entry& entry) {
  const std::string label = scene::entry_label(entry);
  return label.find('=') == std::string::npos ? phrase("entry {1}", entry.index)
                                              : phrase("“{1}”", shortened(label));
}

std::string request_name(const sim::RequestView& request) {
  return shortened(sim::describe(request.request));
}

Phrase deed_words(const Played& played, const Headline& headline, const Moment& after) {
  const sim::Fact& fact = headline.fact;
  if (const sim::RequestView* request = request_of(headline, after)) {
    const std::string client = client_name(request->client), name = request_name(*request);
    return request->request.via == raft::kNoNode
               ? phrase("{1} sends “{2}”.", client, name)
               : phrase("{1} sends “{2}” to {3}.", client, name, request->request.via);
  }
  if (headline.news == News::kLeader)
    return phrase("{1} wins the election of term {2}.", fact.node, fact.term);
  if (headline.news == News::kCrash) {
    return headline.was_leader ? phrase("The leader {1} crashes.", fact.node)
                               : phrase("{1} crashes.", fact.node);
  }
  if (headline.news == News::kViolation) return phrase("The property {1} breaks.", fact.text);
  if (headline.news == News::kHeal && fact.text == "heal") return phrase("The network heals.");
  if (headline.news == News::kSetting) return command_words(fact.text).sentence;
  if (fact.kind == sim::FactKind::kNote)
    return phrase("{1} installs a snapshot, which replaces its log and its data.", fact.node);
  const std::optional<scenario::Statement> line =
      headline.news == News::kCut ? scenario::parse_line(fact.text).statement : std::nullopt;
  const auto* split =
      line ? std::get_if<sim::Partition>(std::get_if<sim::Command>(&line->what)) : nullptr;
  if (split != nullptr && split->groups.size() == 2 && !split->groups[0].empty() &&
      !split->groups[1].empty())
    return phrase("The network cuts off {1} from {2}.", all_of(split->groups[0]),
                  all_of(split->groups[1]));
  const auto network = explain::network_told(played.session.milestones(), headline.at, fact.event);
  return why::sentence(network ? network->what : explain::plain_words(fact).what);
}

Result<Told> tell(Played& played, const Span& span) {
  RAFT_TRY_ASSIGN(Moment before, moment_at(played.session, span.from));
  RAFT_TRY_ASSIGN(Moment now, moment_at(played.session, span.to));
  return Teller(played, span, std::move(before), std::move(now)).told();
}

}  // namespace story
