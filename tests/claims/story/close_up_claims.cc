// The claims of a draft's close-ups. They are about the node that is opened, or about what the
// opened message did when it arrived.
#include <algorithm>
#include <map>
#include <set>

#include "kv/command.h"
#include "tests/claims/story/outcomes.h"
#include "tests/claims/story/reading.h"

namespace claims {
namespace {

struct OpenedMessage {
  const KnownRun& run;
  const Fact& end;  // it is received or lost
  const Fact& sent;
  NodeId from, to;
  const NodeState &before, &after;  // the receiver

  const raft::Message& content() const {
    if (sent.content == nullptr) throw std::invalid_argument("the message has no content");
    return *sent.content;
  }
  bool arrives_as(std::string_view type) const {
    return end.kind == FactKind::kReceive && sent.message_type == type;
  }
  bool has_older_log() const {
    return std::pair(content().log_term.value, content().index.value) <
           std::pair(before.last_entry().term, before.last);
  }
  bool fits() const {
    return run.term_at(to, content().index.value, end.event - 1) == content().log_term.value;
  }
  // Returns 0 if it does not carry the entry.
  std::uint64_t term_of(std::uint64_t index) const {
    for (const raft::EntryPtr& entry : content().entries) {
      if (entry->index.value == index) return entry->term.value;
    }
    return 0;
  }
  bool brings(std::uint64_t index) const {
    const EntryName entry{index, term_of(index)};
    return !run.holds(to, entry, end.event - 1) && run.holds(to, entry, end.event);
  }
};
using Opened = const OpenedMessage&;

void claim_of_message(StoryBook& book, std::string_view key,
                      const std::function<bool(const Said&, Opened)>& holds) {
  book.claim(key, [holds](const Said& said, Reading& r) {
    const auto find = [&](FactKind one, FactKind other) {
      return r.run->first(0, r.now(), [&](const Fact& fact) {
        return fact.message == r.memory->message && (fact.kind == one || fact.kind == other);
      });
    };
    const Fact *sent = find(FactKind::kSend, FactKind::kDuplicate),
               *end = find(FactKind::kReceive, FactKind::kDrop);
    if (sent == nullptr || end == nullptr) return false;
    const NodeId to = sent->to.node;
    return holds(said, {*r.run, *end, *sent, sent->from.node, to, r.run->node_before(to, *end),
                        r.run->node(to, end->event)});
  });
}

void add_loss_close_ups(StoryBook& book) {
  claim_of_message(
      book, "This close-up looks back at tick {1}. Read the message first, and then the checks.",
      [](const Said& said, Opened m) { return said.tick(1) == m.end.at; });
  claim_of_message(book, "A message from {1} to {2}", [](const Said& said, Opened m) {
    return said.node(1) == m.from && said.node(2) == m.to;
  });
  claim_of_message(book, "Why {1} does not hear from {2}", [](const Said& said, Opened m) {
    return said.node(1) == m.to && said.node(2) == m.from && m.end.kind == FactKind::kDrop;
  });
  claim_of_message(book, "The network loses this message.",
                   [](const Said&, Opened m) { return m.end.kind == FactKind::kDrop; });
  claim_of_message(book, "The link is cut, so this message is lost.",
                   [](const Said&, Opened m) { return m.run.is_cut(m.from, m.to, m.end.event); });
  claim_of_message(
      book, "{1} is not running, so this message is lost.",
      [](const Said& said, Opened m) { return said.node(1) == m.to && !m.after.runs(); });
  claim_of_message(book, "Why {1} halts", [](const Said& said, Opened m) {
    return said.node(1) == m.to && m.after.state == sim::NodeState::kHalted;
  });
  claim_of_message(
      book, "This message contradicts what {1} holds. To go on could damage the data, so it stops.",
      [](const Said& said, Opened m) {
        return said.node(1) == m.to && (m.content().commit.value > m.before.last ||
                                        m.content().index.value <= m.before.commit);
      });
  book.states_nothing({"A sender cannot tell a lost message from a slow one."});
  claim_of_message(book,
                   "{1} fails while it handles this message. It stops, so that it confirms nothing "
                   "that it may not have.",
                   [](const Said& said, Opened m) {
                     return said.node(1) == m.to && m.before.runs() && !m.after.runs();
                   });
  for (const auto& [key, type] : std::map<std::string_view, std::string_view>{
           {"It resets no timer, and the leader gets no answer.", "heartbeat"},
           {"A candidate can count only the votes that reach it.", "vote"},
           {"A pre-vote only asks about the next term, and does not begin it.", "pre-vote"},
           {"A leader can count only the copies that are confirmed.", "append"}}) {
    claim_of_message(book, key,
                     [lost = type](const Said&, Opened m) { return m.sent.message_type == lost; });
  }
  claim_of_message(
      book, "Why {1} does not learn of term {2} from {3}", [](const Said& said, Opened m) {
        return said.node(1) == m.from && said.node(3) == m.to && said.number(2) == m.before.term &&
               m.run.node(m.from, m.end.event).term < m.before.term;
      });
}

void add_vote_close_ups(StoryBook& book) {
  claim_of_message(book, "Why {1} votes for {2}", [](const Said& said, Opened m) {
    return m.arrives_as("vote") && said.node(1) == m.to && said.node(2) == m.from &&
           m.after.vote == m.from;
  });
  claim_of_message(
      book, "A node has one vote in a term, and gives it only to a log that is not behind its own.",
      [](const Said&, Opened m) {
        return !m.has_older_log() && (m.before.term < m.after.term ||
                                      m.before.vote == raft::kNoNode || m.before.vote == m.from);
      });
  claim_of_message(book, "{1} grants its vote while a rule of Raft is switched off.",
                   [](const Said& said, Opened m) {
                     return said.node(1) == m.to &&
                            !m.run.cluster(m.end.event).view().node(m.to)->mistakes.empty();
                   });
  claim_of_message(
      book, "The log of {1} is behind, so Raft's rule would refuse this vote.",
      [](const Said& said, Opened m) { return said.node(1) == m.from && m.has_older_log(); });
  claim_of_message(book, "Why {1} does not vote for {2}", [](const Said& said, Opened m) {
    return said.node(1) == m.to && said.node(2) == m.from &&
           (m.arrives_as("pre-vote") || (m.arrives_as("vote") && m.after.vote != m.from));
  });
  claim_of_message(book, "{1} has given its one vote of this term to {2} already.",
                   [](const Said& said, Opened m) {
                     return said.node(1) == m.to && said.node(2) == m.before.vote &&
                            m.before.term == m.content().term.value;
                   });
  claim_of_message(
      book,
      "Both logs end in term {1}, so the longer one counts: {2} has entry {3}, and {4} does not.",
      [](const Said& said, Opened m) {
        return m.has_older_log() &&
               m.before.last_entry() == EntryName{said.number(3), said.number(1)} &&
               m.content().log_term.value == said.number(1) && said.node(2) == m.to &&
               said.node(4) == m.from;
      });
  claim_of_message(
      book,
      "The log of {1} ends in term {2}, and that of {3} only in term {4}. The newer term counts.",
      [](const Said& said, Opened m) {
        return said.node(1) == m.to && said.number(2) == m.before.last_entry().term &&
               said.node(3) == m.from && said.number(4) == m.content().log_term.value &&
               said.number(4) < said.number(2);
      });
  claim_of_message(
      book, "{1} has asked for votes, too, and has given its one vote of this term to itself.",
      [](const Said& said, Opened m) {
        return said.node(1) == m.to && m.before.vote == m.to &&
               m.before.term == m.content().term.value;
      });
  claim_of_message(
      book, "{1} has voted for {2} in this term before. This second vote breaks Raft's rule.",
      [](const Said& said, Opened m) {
        return said.node(1) == m.to && said.node(2) != m.from &&
               m.run.last(0, m.end.event, [&](const Fact& fact) {
                 return fact.node == m.to && fact.term == m.content().term &&
                        fact.vote == said.node(2);
               });
      });
  claim_of_message(
      book, "Why the vote of {1} is not enough for {2}", [](const Said& said, Opened m) {
        return said.node(1) == m.from && said.node(2) == m.to &&
               (m.arrives_as("vote-reply") || m.arrives_as("pre-vote-reply")) &&
               !m.content().reject && m.before.role == m.after.role && !m.after.leads();
      });
}

void add_role_close_ups(StoryBook& book) {
  for (const char* key : {"Why {1} does not wait for its timer",
                          "This message tells {1} to start an election at once."}) {
    claim_of_message(book, key, [](const Said& said, Opened m) {
      return said.node(1) == m.to && m.arrives_as("timeout-now") && m.after.term > m.before.term;
    });
  }
  claim_of_message(book, "How {1} wins the election", [](const Said& said, Opened m) {
    return said.node(1) == m.to && !m.before.leads() && m.after.leads();
  });
  claim_of_message(book, "The vote of {1} completes a majority, so {2} needs no other answer.",
                   [](const Said& said, Opened m) {
                     return said.node(1) == m.from && said.node(2) == m.to &&
                            m.arrives_as("vote-reply") && !m.content().reject;
                   });
  claim_of_message(book, "Why {1} steps down", [](const Said& said, Opened m) {
    return said.node(1) == m.to && m.before.leads() && !m.after.leads();
  });
  claim_of_message(book,
                   "This message carries term {1}. A leader that sees a higher term gives up, "
                   "whoever has sent it.",
                   [](const Said& said, Opened m) {
                     return said.number(1) == m.content().term.value &&
                            said.number(1) > m.before.term;
                   });
  claim_of_message(book, "Why {1} follows {2}", [](const Said& said, Opened m) {
    return said.node(1) == m.to && said.node(2) == m.from && m.after.leader == m.from;
  });
  claim_of_message(book,
                   "The term of {1} is not higher than the leader's, so it stops asking for votes.",
                   [](const Said& said, Opened m) {
                     return said.node(1) == m.to && m.before.term <= m.content().term.value &&
                            (m.before.role == sim::RoleName::kCandidate ||
                             m.before.role == sim::RoleName::kPreCandidate);
                   });
}

void add_append_close_ups(StoryBook& book) {
  claim_of_message(book, "Why {1} replaces its entry {2}", [](const Said& said, Opened m) {
    return said.node(1) == m.to && m.before.last >= said.number(2) && m.brings(said.number(2));
  });
  claim_of_message(book,
                   "Entry {1} has term {2} at {3}, but term {4} in the leader's message. The "
                   "leader's entry wins.",
                   [](const Said& said, Opened m) {
                     const raft::EntryPtr own = m.before.entry(said.number(1));
                     return own != nullptr && own->term.value == said.number(2) &&
                            said.node(3) == m.to && m.term_of(said.number(1)) == said.number(4);
                   });
  claim_of_message(book, "Why an append does not fit the log of {1}",
                   [](const Said& said, Opened m) {
                     return said.node(1) == m.to && m.arrives_as("append") && !m.fits();
                   });
  claim_of_message(
      book, "It must follow entry {1} of term {2}, which {3} lacks. So {4} has to begin earlier.",
      [](const Said& said, Opened m) {
        return said.number(1) == m.content().index.value &&
               said.number(2) == m.content().log_term.value && said.node(3) == m.to &&
               said.node(4) == m.from;
      });
  claim_of_message(book, "How {1} gets entry {2}", [](const Said& said, Opened m) {
    return said.node(1) == m.to && m.brings(said.number(2));
  });
  claim_of_message(book, "How {1} gets the entries {2} to {3}", [](const Said& said, Opened m) {
    return said.node(1) == m.to && m.brings(said.number(2)) && m.brings(said.number(3));
  });
  claim_of_message(book,
                   "The leader names the entry before the new ones. A follower takes them only if "
                   "its log matches there.",
                   [](const Said&, Opened m) { return m.fits(); });
  claim_of_message(book, "How the snapshot reaches {1}", [](const Said& said, Opened m) {
    return said.node(1) == m.to && m.arrives_as("snapshot-chunk");
  });
  book.states_nothing(
      {"In place of entries, the leader sends a snapshot, and names the last entry that it "
       "includes."});
  claim_of_message(book, "How {1} learns of the change",
                   [](const Said& said, Opened m) { return said.node(1) == m.to; });
  claim_of_message(book,
                   "The change of members is entry {1}. It travels in an append, like any write.",
                   [](const Said& said, Opened m) {
                     return m.brings(said.number(1)) &&
                            m.after.entry(said.number(1))->type != raft::EntryType::kNormal;
                   });
  claim_of_message(
      book, "This is {1} before it has any entry. So the leader sends its log from the start.",
      [](const Said& said, Opened m) {
        return said.node(1) == m.to && m.before.last == 0 && m.brings(1);
      });
  claim_of_message(book, "All later entries go with the old one.", [](const Said&, Opened m) {
    return !m.run.holds(m.to, m.before.last_entry(), m.end.event) &&
           m.run.term_at(m.to, m.before.last - 1, m.end.event) !=
               m.run.term_at(m.to, m.before.last - 1, m.end.event - 1);
  });
}

void add_reply_close_ups(StoryBook& book) {
  claim_of_message(book, "How {1} commits entry {2}", [](const Said& said, Opened m) {
    return said.node(1) == m.to && m.before.commit < said.number(2) &&
           said.number(2) <= m.after.commit;
  });
  claim_of_message(book,
                   "With this answer of {1}, the leader counts enough copies. It does not wait for "
                   "any other node.",
                   [](const Said& said, Opened m) {
                     return said.node(1) == m.from && m.arrives_as("append-reply") &&
                            m.before.leads();
                   });
  claim_of_message(book, "Why {1} does not commit entry {2}", [](const Said& said, Opened m) {
    return said.node(1) == m.to && m.after.commit < said.number(2);
  });
  claim_of_message(book, "How {1} knows that it still leads", [](const Said& said, Opened m) {
    return said.node(1) == m.to && m.after.leads();
  });
  claim_of_message(book,
                   "With this answer, a majority has confirmed the leader since the read began.",
                   [](const Said&, Opened m) {
                     return is_majority(m.after.members, [&](NodeId id) {
                       return id == m.to || m.run.last(0, m.end.event, [&](const Fact& fact) {
                         return fact.kind == FactKind::kReceive &&
                                fact.message_type == "heartbeat-reply" && fact.from.node == id &&
                                fact.node == m.to && fact.content->context == m.content().context;
                       });
                     });
                   });
  claim_of_message(book, "{1} confirms its copy, but the leader still counts too few of them.",
                   [](const Said& said, Opened m) {
                     return said.node(1) == m.from && m.arrives_as("append-reply") &&
                            !m.content().reject && m.after.commit < m.content().index.value;
                   });
}

void add_node_close_ups(StoryBook& book) {
  book.claim("What is left on the disk of {1}", [](const Said& said, Reading& r) {
    return r.node(r.names(said.node(1))).state == sim::NodeState::kDown;
  });
  const auto restarts_with = [](const Reading& r, std::uint64_t term, std::uint64_t last) {
    const trial::Kept kept = trial::crash_keeps(r.run->cluster(r.now()), r.memory->node);
    return kept.term == term && kept.last == last;
  };
  book.claim("The disk has term {1}, and no entry. A restart begins with only that.",
             [=](const Said& said, Reading& r) { return restarts_with(r, said.number(1), 0); });
  book.claim("The memory is gone. The disk still has term {1}, and the log up to entry {2}.",
             [=](const Said& said, Reading& r) {
               return restarts_with(r, said.number(1), said.number(2));
             });
  book.claim("What {1} has in its store", [](const Said& said, Reading& r) {
    return r.node(r.names(said.node(1))).applied > 0;
  });
  book.claim(
      "The store of {1} is the result of the entries up to {2}.",
      [](const Said& said, Reading& r) { return r.node(said.node(1)).applied == said.number(2); });
  book.claim("So its log needs no entry before {1}.", [](const Said& said, Reading& r) {
    return r.node(r.memory->node).first == said.number(1);
  });
  book.claim("It also remembers each client's last request, and so it has skipped the repeat.",
             [](const Said&, Reading& r) {
               return std::ranges::any_of(outcomes_of(*r.run, story::PointKind::kRetry),
                                          [&](const RunOutcome& one) {
                                            return one.index <= r.node(r.memory->node).applied;
                                          });
             });
  book.claim("It had dropped that client's session, so it has applied the repeat, too.",
             [](const Said&, Reading& r) {
               const sim::NodeView node = *r.run->cluster(r.now()).view().node(r.memory->node);
               std::set<std::pair<std::uint64_t, std::uint64_t>> requests;
               for (raft::Index i = node.first; i <= node.applied; i = raft::next_index(i)) {
                 const auto write = kv::decode(node.log->entry(i)->data);
                 if (write && !requests.emplace(write->client, write->sequence).second &&
                     node.rows->contains(write->key) && node.rows->at(write->key).index == i)
                   return true;
               }
               return false;
             });
  const auto has_used_lease = [](const Reading& r) {
    return r.run->last(0, r.now(), [&](const Fact& fact) {
      return fact.node == r.memory->node && fact.core.on_lease;
    }) != nullptr;
  };
  book.claim("It has answered on its lease, which still held on its own, slow clock.",
             [=](const Said&, Reading& r) {
               const sim::Ratio rate = r.run->cluster(r.now()).view().node(r.memory->node)->clock;
               return has_used_lease(r) && rate.numerator < rate.denominator;
             });
  book.claim("It has answered on its lease, because its clock stood still during the pause.",
             [=](const Said&, Reading& r) {
               return has_used_lease(r) && r.run->last(0, r.now(), [&](const Fact& fact) {
                 return fact.node == r.memory->node && fact.kind == FactKind::kPause;
               }) != nullptr;
             });
  book.claim("It does not know that the cluster has committed up to entry {1}.",
             [](const Said& said, Reading& r) {
               return r.node(r.memory->node).commit < said.number(1) &&
                      !r.run->commits(said.number(1), r.now()).empty();
             });
  book.states_nothing({"What {1} knows", "Inside {1}"});
  book.claim("{1} follows {2} in term {3}. It takes new entries only from a leader.",
             [](const Said& said, Reading& r) {
               return r.node(said.node(1)).leader == said.node(2) &&
                      r.node(said.node(1)).term == said.number(3);
             });
}

}  // namespace

void add_close_up_claims(StoryBook& book) {
  add_loss_close_ups(book);
  add_vote_close_ups(book);
  add_role_close_ups(book);
  add_append_close_ups(book);
  add_reply_close_ups(book);
  add_node_close_ups(book);
}

}  // namespace claims
