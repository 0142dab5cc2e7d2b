#include "app/explaining/why/answer.h"

#include <algorithm>
#include <array>
#include <functional>
#include <utility>

#include "app/explaining/why/answer_parts.h"
#include "app/explaining/why/bearing.h"
#include "app/explaining/why/breaches.h"
#include "app/explaining/why/catching_up.h"
#include "app/explaining/why/chain_words.h"
#include "app/explaining/why/elections.h"
#include "app/explaining/why/entries.h"
#include "app/explaining/why/needs.h"
#include "app/explaining/why/requests.h"
#include "app/explaining/why/unreported.h"
#include "app/explaining/why/values.h"
#include "app/simulation/analysis/facts.h"
#include "app/simulation/decisions/words.h"
#include "app/simulation/session/own_program.h"
#include "app/simulation/teller/narrate.h"
#include "app/support/words/error.h"
#include "app/support/words/server_names.h"

namespace why {
namespace {

Status check_names(const Moment& moment, const Question& question) {
  const sim::ClusterView& view = moment.view;
  if (view.nodes.empty())
    return words::error_of(Code::kNotFound, phrase("the trace names no node"));
  for (const NodeId asked : {question.node, question.peer}) {
    if (asked == raft::kNoNode || view.node(asked) != nullptr) continue;
    std::vector<NodeId> nodes;
    for (const NodeView& node : view.nodes) nodes.push_back(node.id);
    return words::error_of(Code::kNotFound, phrase("there is no node {1}; the nodes are {2}",
                                                   words::short_name(asked), words::names(nodes)));
  }
  const std::size_t requests = view.requests.size();
  if (moment.is_trace() || question.request <= requests) return ok();
  const Phrase exist = requests == 0   ? phrase("no client has sent one yet")
                       : requests == 1 ? phrase("the only one is r1")
                                       : phrase("the requests are r1 to r{1}", requests);
  return words::error_of(Code::kNotFound,
                         phrase("there is no request r{1}; {2}", question.request, exist));
}

Answer answer_to(const Moment& moment, const Question& question) {
  const NodeView* node = moment.view.node(question.node);
  switch (question.asks) {
    case Asks::kNotCommitted:
      return not_committed(moment, question.entry);
    case Asks::kNotApplied:
      return not_applied(moment, *node, question.entry);
    case Asks::kNoLeader:
      return no_leader(moment);
    case Asks::kNotLeader:
      return not_leader(moment, *node);
    case Asks::kNotAnswered:
      if (moment.is_trace()) return request_in_trace();
      return not_answered(moment, moment.view.requests[question.request - 1]);
    case Asks::kBehind:
      return behind(moment, *node);
    default:
      return state_of_value(moment, question);
  }
}

// True if the decision's sentence is that of the answer's reason, such as "n1 leads term 1".
bool restates(const decisions::Decision& decision, const Question& question) {
  const auto sets = [&decision](ValueKind kind, auto now) {
    return Written{&decision, decision.write_of(kind)}.now() == static_cast<std::uint64_t>(now);
  };
  if (question.asks == Asks::kDecision)
    return decision.id == decisions::Id{question.event, question.number};
  if (question.asks == Asks::kMembers)
    return decision.write_of(ValueKind::kMembers) && !decision.write_of(ValueKind::kLog);
  const bool asks_role = question.asks == Asks::kRole || question.asks == Asks::kNoLeader ||
                         question.asks == Asks::kNotLeader;
  return asks_role && (sets(ValueKind::kRole, raft::Role::kLeader) ||
                       sets(ValueKind::kRunning, sim::NodeState::kPaused));
}

// The reason states the value. If its write adds little, the sentence begins at an earlier link.
void begin_before_write(decisions::Reader& reader, Answer& answer) {
  std::vector<Link>& links = answer.chain.links;
  if (answer.chain.because.empty()) return;
  Link& write = links.back();
  const auto states_value = [&](const Link& link) {
    return restates(*reader.at({link.question.event, link.question.number}), answer.question);
  };
  const bool repeats = states_value(write);
  const auto is_root = [](const Link& link) { return link.is_root; };
  if (write.decides && std::any_of(links.begin(), links.end() - 1, is_root)) return;
  Link* before = nullptr;
  for (Link& link : links) {
    // A turning point can replace the write, but a usual step only leads up to it.
    const bool is_weaker = repeats && link.is_usual && before != nullptr && !before->is_usual;
    // An older write of the value would contradict the reason.
    const bool is_outdated =
        repeats && (states_value(link) || (link.rule == write.rule && link.node == write.node));
    if (&link != &write && link.has_effect && !is_weaker && !is_outdated) before = &link;
  }
  if (write.decides && write.is_head && (repeats || write.is_usual) && before != nullptr)
    std::swap(before->decides, write.decides);
  write.is_head = write.is_head && !repeats;
  write.is_told = repeats;
  answer.chain.because = because_of(links);
}

// An entry that no log is known to have may be in one that the trace does not report.
Result<Answer> answer_about_entry(const Moment& moment, Question& question) {
  const Result<EntryId> meant = meant_entry(moment, question.entry, question.node);
  if (meant) {
    question.entry = *meant;
    return answer_to(moment, question);
  }
  for (const NodeView& node : moment.view.nodes) {
    if (const auto gap = unreported_entry(moment, node, question.entry.index))
      return not_reported(*gap);
  }
  return meant.error();
}

}  // namespace

Status add_chain(decisions::Reader reader, std::uint64_t event, const sim::ClusterView& view,
                 bool has_principles, Answer& answer) {
  reader.end_at(event);
  const Question& question = answer.question;
  if (question.asks == Asks::kDecision) {
    const decisions::Decision* asked = reader.at({question.event, question.number});
    if (asked == nullptr || question.event > event) {
      return words::error_of(
          Code::kNotFound,
          phrase("there is no such decision up to event {1}; explain --decisions lists them",
                 event));
    }
    answer.reason = phrase("at tick {1}, {2}", tick_text(asked->at), decisions::clause_of(*asked));
  }
  Walk walk(reader, view);
  start_walk(answer, walk);
  answer.chain = chain_of(walk, has_principles);
  // The reason says already what is missing, except for the write that a read or a key has missed.
  const bool has_missed = (question.asks == Asks::kAnswer && answer.reported &&
                           view.requests[question.request - 1].has_output) ||
                          question.asks == Asks::kValue;
  answer.chain.lacks.resize(has_missed && !answer.chain.lacks.empty() ? 1 : 0);
  if (asks_for_missing_thing(question) && answer.holds) {
    leave_out_repeats(answer);
  } else {
    begin_before_write(reader, answer);
  }
  if (reader.has_skipped())
    answer.more.push_back(phrase("older causes lie far back; go to the oldest link and ask again"));
  if (!asks_for_missing_thing(question) && answer.holds && answer.reported &&
      answer.chain.links.empty())
    answer.more.push_back(phrase("the run does not report where that comes from"));
  return ok();
}

Result<Answer> answer_at(const Moment& moment, Question question) {
  RAFT_TRY(check_names(moment, question));
  const bool names_entry =
      question.asks == Asks::kNotCommitted || question.asks == Asks::kNotApplied;
  RAFT_TRY_ASSIGN(Answer found, names_entry ? answer_about_entry(moment, question)
                                            : Result<Answer>(answer_to(moment, question)));
  found.question = std::move(question);
  add_assumptions(moment, found);
  return found;
}

void collect_events(Answer& answer, const std::function<void(Cause&)>& describe) {
  std::vector<Cause>& events = answer.events;
  for (Cause& cause : events) {
    if (cause.fact != 0) describe(cause);
  }
  for (NodeLine& line : answer.nodes) {
    if (!line.cause) continue;
    describe(*line.cause);
    events.push_back(*line.cause);
  }
  std::stable_sort(events.begin(), events.end(), [](const Cause& a, const Cause& b) {
    return std::pair(a.at.events, a.fact) < std::pair(b.at.events, b.fact);
  });
  const auto same = [](const Cause& a, const Cause& b) { return a.fact != 0 && a.fact == b.fact; };
  events.erase(std::unique(events.begin(), events.end(), same), events.end());
}

std::string_view standing_name(Standing standing) {
  constexpr std::array<std::string_view, 16> kNames = {
      "has-it",       "voted",        "answer-on-its-way",
      "writes-it",    "on-its-way",   "held",
      "disk-stalled", "lost",         "refused",
      "ignored",      "not-sent-yet", "lacks-it",
      "paused",       "halted",       "down",
      "waits"};
  static_assert(kNames.size() == static_cast<std::size_t>(Standing::kWaits) + 1);
  return kNames[static_cast<std::size_t>(standing)];
}

Result<Answer> answer(session::Session& session, const Question& question,
                      const std::optional<raft::MistakeSet>& acting) {
  RAFT_TRY_ASSIGN(Answer found, answer_without_chain(session, question, acting));
  if (question.asks == Asks::kViolated) return found;
  const sim::ClusterView& view = session.view();
  RAFT_TRY(
      add_chain(session.decisions(), view.position.events, view, has_principles(session), found));
  return found;
}

Result<Answer> answer_without_chain(session::Session& session, const Question& question,
                                    const std::optional<raft::MistakeSet>& acting) {
  // A replay or a seek does not check the clients' answers.
  session.follow_history(check::kLinearizabilitySteps);
  if (question.asks == Asks::kViolated) return answer_about_violation(session);
  const bool sound = keeps_rules(session);
  const std::deque<Fact>& facts = session.facts();
  const sim::ClusterView& view = session.view();
  const sim::Cluster* boot = session.checkpoint(0);
  Moment moment{view,
                facts,
                facts.size() < session::kFactWindow,
                sound,
                boot != nullptr ? &boot->nodes_view() : nullptr,
                session::program_of(session) ? Source::kOwnCore : Source::kBuiltIn};
  if (!moment.is_built_in()) moment.orders = orders_in(session);
  RAFT_TRY_ASSIGN(Answer found, answer_at(moment, question));
  // Predicates know only one committed entry at each index, and not which one a node has applied.
  if (!sound && found.goal && scenario::evaluate(*found.goal, view) == found.holds)
    found.goal.reset();
  add_breaches(session, acting, found);
  collect_events(found, [&facts](Cause& cause) {
    cause.text = words::narrate(*analysis::find_fact(facts, cause.fact)).what;
  });
  add_difference(moment, session::differences_of(session), found);
  return found;
}

Phrase sentence(const Phrase& clause) { return phrase("{1}.", clause).capitalised(); }

void leave_out_repeats(Answer& answer) {
  Chain& chain = answer.chain;
  const auto has_root = std::any_of(chain.links.begin(), chain.links.end(),
                                    [](const Link& link) { return link.is_root; });
  for (Link& link : chain.links) {
    const auto is_it = [&link](const Cause& cause) {
      return cause.fact != 0 && cause.fact == link.fact;
    };
    const auto still_lasts = [&link](const Suspect& one) {
      return one.at == link.root.value_or(link.at) && !one.obstacles.empty();
    };
    const bool names_obstacle =
        std::any_of(chain.suspects.begin(), chain.suspects.end(), still_lasts);
    const bool is_told =
        link.is_loss
            ? names_obstacle || answer.difference
            : link.is_usual || (names_obstacle && link.only_breaks) ||
                  (!has_root && std::any_of(answer.events.begin(), answer.events.end(), is_it));
    link.is_told = !answer.reason.empty() && is_told;
  }
  if (!chain.because.empty()) chain.because = because_of(chain.links);
}

Phrase sentences(const std::vector<Phrase>& clauses) {
  Phrase text;
  for (const Phrase& clause : clauses) {
    if (!clause.empty())
      text = text.empty() ? sentence(clause) : phrase("{1} {2}", text, sentence(clause));
  }
  return text;
}

Phrase text_of(const Answer& answer) {
  std::vector<Phrase> clauses = answer.breaches;
  if (answer.difference) clauses.insert(clauses.begin(), answer.difference->text);
  clauses.insert(clauses.end(), answer.chain.lacks.begin(), answer.chain.lacks.end());
  clauses.push_back(answer.reason);
  clauses.insert(clauses.end(), answer.more.begin(), answer.more.end());
  clauses.push_back(answer.chain.because);
  return sentences(clauses);
}

Phrase principles_text(const Chain& chain) {
  std::vector<Phrase> clauses = chain.principles;
  if (clauses.empty()) return chain.difference;
  clauses.front() = phrase("remember: {1}", clauses.front());
  return chain.difference.empty() ? sentences(clauses)
                                  : phrase("{1} {2}", sentences(clauses), chain.difference);
}

std::vector<Cause> all_events(const Answer& answer) {
  std::vector<Cause> events = answer.events;
  for (const Link& link : answer.chain.links) {
    const auto is_it = [&link](const Cause& cause) {
      return cause.fact != 0 && cause.fact == link.fact;
    };
    if (std::none_of(events.begin(), events.end(), is_it))
      events.push_back({link.at, link.fact, link.text});
  }
  // An own core's difference comes first.
  std::stable_sort(events.begin() + (answer.difference && !events.empty() ? 1 : 0), events.end(),
                   [](const Cause& a, const Cause& b) { return a.at.events < b.at.events; });
  return events;
}

}  // namespace why
