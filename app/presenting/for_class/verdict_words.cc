// Puts the rules that a receiver has checked into words for a class. It decides nothing: the
// answers come from the core, and Step's table says which rule weighs most.
#include <algorithm>
#include <string_view>

#include "app/explaining/step/delivery.h"
#include "app/presenting/for_class/close_up_parts.h"
#include "app/simulation/analysis/messages.h"
#include "app/support/words/tr.h"

namespace presenting {
namespace {

using picture::MessageCheck;
using step::SeenRule;
using words::tr;
using words::tr_later;

// A headline before and after the delivery. {1} is the receiver.
struct ReceiverDeed {
  const char *will, *does;
};
// clang-format off
constexpr ReceiverDeed
    kTakesIt{tr_later("{1} will receive the message"), tr_later("{1} receives the message")},
    kRefusesIt{tr_later("{1} will refuse"), tr_later("{1} refuses")},
    kIgnoresIt{tr_later("{1} will ignore it"), tr_later("{1} ignores it")},
    kHaltsAtIt{tr_later("{1} will halt"), tr_later("{1} halts")},
    kCrashesAtIt{tr_later("{1} will crash"), tr_later("{1} crashes")},
    kTakesTerm{tr_later("{1} will take term {2}"), tr_later("{1} takes term {2}")},
    kLeavesOffice{tr_later("{1} will step down"), tr_later("{1} steps down")},
    kFollowsSender{tr_later("{1} will follow {2}"), tr_later("{1} follows {2}")},
    kVotesForSender{tr_later("{1} will vote for {2}"), tr_later("{1} votes for {2}")},
    kGivesPreVote{tr_later("{1} will grant {2} a pre-vote"), tr_later("{1} grants {2} a pre-vote")},
    kNeedsVotes{tr_later("{1} will still lack a majority"), tr_later("{1} still lacks a majority")},
    kWinsElection{tr_later("{1} will win the election"), tr_later("{1} wins the election")},
    kFollowsAgain{tr_later("{1} will become a follower again"), tr_later("{1} becomes a follower again")},
    kBeginsElection{tr_later("{1} will start an election"), tr_later("{1} starts an election")},
    kAddsNothing{tr_later("{1} will accept, and add nothing"), tr_later("{1} accepts, and adds nothing")},
    kAddsEntries{tr_later("{1} will add {2} to its log"), tr_later("{1} adds {2} to its log")},
    kReplacesEntries{tr_later("{1} will replace its log from entry {2} on"), tr_later("{1} replaces its log from entry {2} on")},
    kRemovesEntries{tr_later("{1} will cut off its log at entry {2}"), tr_later("{1} cuts off its log at entry {2}")},
    kCommitsEntries{tr_later("{1} will commit up to entry {2}"), tr_later("{1} commits up to entry {2}")},
    kResetsTimer{tr_later("{1} will reset its election timer"), tr_later("{1} resets its election timer")},
    kRaisesMatch{tr_later("{1} will raise {2}'s matchIndex"), tr_later("{1} raises {2}'s matchIndex")},
    kTriesEarlier{tr_later("{1} will try again from entry {2}"), tr_later("{1} tries again from entry {2}")},
    kHearsFollower{tr_later("{1} will hear that {2} still follows"), tr_later("{1} hears that {2} still follows")},
    kTurnsToSnapshot{tr_later("{1} will have to send a snapshot"), tr_later("{1} has to send a snapshot")},
    kKeepsChunk{tr_later("{1} will store this chunk of the snapshot"), tr_later("{1} stores this chunk of the snapshot")},
    kAwaitsRoom{tr_later("{1} will have to wait for its disk"), tr_later("{1} has to wait for its disk")},
    kReportsGap{tr_later("{1} will report that it has lost entries"), tr_later("{1} reports that it has lost entries")},
    kSkipsSnapshot{tr_later("{1} will skip the snapshot"), tr_later("{1} skips the snapshot")},
    kInstallsIt{tr_later("{1} will install the snapshot"), tr_later("{1} installs the snapshot")};
// clang-format on

std::string compared_figures(const char* pattern, std::uint64_t theirs, std::uint64_t own,
                             bool ordered) {
  const char* sign = theirs == own ? " = " : " ≠ ";
  if (ordered && theirs != own) sign = theirs < own ? " < " : " > ";
  return tr(pattern, theirs) + sign + tr(pattern, own);
}

class VerdictWriter {
 public:
  VerdictWriter(const step::Delivery& delivery, const sim::MessageView& message,
                const picture::Content& content, VerdictSetting setting,
                picture::MessageCloseUp& out)
      : delivery_(delivery),
        message_(message),
        content_(content),
        setting_(setting),
        out_(out),
        from_(out.sender.node.name),
        to_(out.receiver.node.name) {
    if (message.message != nullptr) index_ = message.message->index.value;
  }

  std::string write() {
    decide(kTakesIt);
    for (const SeenRule& rule : delivery_.rules()) {
      rule_ = rule;
      read_rule();
      if (!out_.checks.empty() && out_.checks.back().sign == MessageCheck::Sign::kFailed) break;
    }
    // No rule announces these effects. They come from mistakes and from faults of the disk.
    rule_ = {};
    const sim::Fact* cut = delivery_.effect(sim::FactKind::kTruncate);
    if (cut != nullptr && delivery_.effect(sim::FactKind::kAppend) == nullptr)
      decide(kRemovesEntries, cut->core.index.value);
    if (delivery_.effect(sim::FactKind::kHalt) != nullptr) decide(kHaltsAtIt);
    if (delivery_.effect(sim::FactKind::kCrash) != nullptr) decide(kCrashesAtIt);
    if (deposed_in_.value != 0 && !has_other_reason_) compare_terms(deposed_in_);
    return headline_;
  }

 private:
  void mark_field(std::string_view name) {
    for (picture::MessageField& field : out_.fields)
      field.decides = field.decides || field.name == name;
  }
  // This field decides, and the logs do not. So no arrow points at them.
  void compare_field(std::string_view name, std::string comparison, bool fails) {
    if (rule_.mistake) return;
    mark_field(name);
    out_.sender.pointed = out_.receiver.pointed = 0;
    out_.comparison = std::move(comparison);
    out_.comparison_fails = fails;
  }
  void compare_terms(raft::Term own) {
    compare_field("term",
                  compared_figures(tr_later("term {1}"), message_.term.value, own.value, true),
                  message_.term < own);
  }
  // The arrows move from the previous entry, which matches, to the first one that does not.
  void compare_conflict(std::uint64_t index) {
    const auto term_at = [index](const picture::MessageEnd& end) {
      const picture::Stretch* entry = end.node.log ? end.node.log->stretch_at(index) : nullptr;
      return entry == nullptr ? 0 : entry->term.value;
    };
    const std::vector<raft::EntryPtr>& sent = message_.message->entries;
    if (index <= index_ || index > index_ + sent.size()) return;
    const std::uint64_t theirs = sent[index - index_ - 1]->term.value, own = term_at(out_.receiver);
    if (own == 0 || own == theirs || rule_.mistake) return;
    compare_field("entries[]", compared_figures(tr_later("term {1}"), theirs, own, false), true);
    if (term_at(out_.sender) == theirs) out_.sender.pointed = index;
    out_.receiver.pointed = index;
    out_.sender.caption = out_.receiver.caption = "";
  }

  // The rule with the highest rank gives the headline. Returns false if an earlier one keeps it.
  bool decide(const ReceiverDeed& deed, const words::TrArgument& object = "") {
    if (rule_.info != nullptr) {
      if (rule_.effect().precedence < rank_) return false;
      rank_ = rule_.effect().precedence;
    }
    headline_ = tr(setting_.done ? deed.does : deed.will, to_, object);
    return true;
  }
  void decide_because(const ReceiverDeed& deed, const std::string& why) {
    if (decide(deed)) headline_ = tr("{1}: {2}", headline_, why);
  }

  // Under a mistake, a rule's answer does not mean what these sentences say.
  void note(std::string text, MessageCheck::Sign sign, bool routine = false) {
    if (!rule_.mistake) out_.checks.push_back({std::move(text), sign, routine});
  }
  void pass(std::string text, bool routine = false) {
    note(std::move(text), MessageCheck::Sign::kPassed, routine);
  }
  void fail(std::string text) { note(std::move(text), MessageCheck::Sign::kFailed); }
  void remark(std::string text, bool routine = false) {
    note(std::move(text), MessageCheck::Sign::kRemark, routine);
  }

  void read_rule() {
    // The mistakes about old replies change nothing for a current message.
    if (rule_.info->rule == step::AnyRule{raft::Rule::kOlderTerm} &&
        !(rule_.answer && analysis::is_reply_type(message_.type)))
      rule_.mistake.reset();
    if (rule_.mistake && setting_.names_mistakes) {
      const MessageCheck check{step::mistake_words(*rule_.mistake).text(),
                               MessageCheck::Sign::kMistake};
      if (std::count(out_.checks.begin(), out_.checks.end(), check) == 0)
        out_.checks.push_back(check);
    }
    if (rule_.info->listing == step::RuleListing::kIfYes && !rule_.answer) return;
    if (const auto* rule = std::get_if<raft::Rule>(&rule_.info->rule)) return of_term(*rule);
    of_server(std::get<kv::Rule>(rule_.info->rule));
  }

  void term_is_current() {
    if (!took_term_)
      pass(tr("The message's term {1} is not older than {2}'s.", message_.term.value, to_), true);
  }
  void term_is_old(const ReceiverDeed& deed) {
    fail(tr("The message's term {1} is older than {2}'s term {3}.", message_.term.value, to_,
            rule_.term.value));
    compare_terms(rule_.term);
    decide_because(deed, tr("the message's term is over"));
  }

  void of_term(raft::Rule rule) {
    using enum raft::Rule;
    switch (rule) {
      case kLeaderRecentlyHeard:
        if (!rule_.answer) return;
        fail(tr("With check-quorum, {1} protects a leader that was active lately.", to_));
        out_.sender.pointed = out_.receiver.pointed = 0;
        return decide_because(
            kIgnoresIt, rule_.leads ? tr("it is the leader") : tr("a leader may still be at work"));
      case kTermNotStarted:
        if (analysis::is_reply_type(message_.type)) return;
        return pass(tr("It is only a pre-vote, so {1} does not take its term.", to_), true);
      case kHigherTerm:
        if (!rule_.answer) return;
        took_term_ = true;
        pass(tr("The message's term {1} is newer, so {2} takes it.", message_.term.value, to_),
             !rule_.leads);
        if (!rule_.leads) return (void)decide(kTakesTerm, message_.term.value);
        if (!rule_.mistake) {
          deposed_in_ = rule_.term;
          mark_field("term");
        }
        return decide_because(kLeavesOffice, tr("the message has a newer term"));
      case kOlderTerm:
        if (!rule_.answer) term_is_current();
        return;
      case kAnswersOlderTerm:
        return term_is_old(kRefusesIt);
      case kIgnoresOlderTerm:
        return term_is_old(kIgnoresIt);
      default:
        return of_election(rule);
    }
  }

  bool is_pre_vote() const { return message_.type.starts_with("pre-vote"); }

  void check_own_vote() {
    if (!rule_.answer) {
      if (!is_pre_vote())
        pass(tr("{1} has voted for nobody else in term {2}.", to_, rule_.term.value));
    } else if (rule_.vote != raft::kNoNode) {
      fail(tr("{1} has voted for {2} in term {3}.", to_, name_in(content_, rule_.vote),
              rule_.term.value));
      compare_field("candidateId", tr("{1}'s votedFor is {2}", to_, name_in(content_, rule_.vote)),
                    true);
      decide_because(kRefusesIt, tr("it has voted already"));
    } else {
      fail(tr("{1} follows {2} in term {3}.", to_, name_in(content_, rule_.leader),
              rule_.term.value));
      out_.sender.pointed = out_.receiver.pointed = 0;
      decide_because(kRefusesIt, tr("this term has a leader"));
    }
  }

  void check_last_entries() {
    const raft::Term theirs = message_.message->log_term;
    has_other_reason_ = rule_.answer || theirs != rule_.last_term || index_ != rule_.last.value;
    if (!rule_.damaged && !rule_.mistake) {
      out_.comparison =
          theirs != rule_.last_term
              ? compared_figures(tr_later("term {1}"), theirs.value, rule_.last_term.value, true)
              : compared_figures(tr_later("entry {1}"), index_, rule_.last.value, true);
      out_.comparison_fails = rule_.answer;
    }
    if (!rule_.answer) return pass(tr("{1}'s log is at least as up-to-date as {2}'s.", from_, to_));
    fail(rule_.damaged ? tr("{1}'s log is damaged, so it compares with the log that it had.", to_)
                       : tr("{1}'s log is less up-to-date than {2}'s.", from_, to_));
    decide_because(kRefusesIt, tr("{1}'s log is behind", from_));
  }

  void count_votes() {
    const analysis::Count& count = rule_.votes.voters;
    std::string text = tr("{1} has a yes from {2} of {3} voters, and needs {4}.", to_, count.have,
                          count.of, count.need());
    if (rule_.votes.is_joint())
      text = tr("{1} needs a majority of the old and of the new voters.", to_);
    note(text, rule_.answer ? MessageCheck::Sign::kPassed : MessageCheck::Sign::kRemark);
    // After a majority, the next rule says whether it was that of a pre-vote.
    if (!rule_.answer) decide(kNeedsVotes);
  }

  void of_election(raft::Rule rule) {
    using enum raft::Rule;
    switch (rule) {
      case kVoteTaken:
        return check_own_vote();
      case kLogOlder:
        return check_last_entries();
      case kGrantsVote:
        return (void)decide(is_pre_vote() ? kGivesPreVote : kVotesForSender, from_);
      case kNoLongerCandidate:
      case kOtherElection:
        fail(tr("{1} no longer waits for this answer.", to_));
        return decide_because(
            kIgnoresIt, rule_.leads ? tr("it is the leader") : tr("the answer comes too late"));
      case kMajorityGranted:
        return count_votes();
      case kMajorityRefused:
        fail(tr("Too many voters have refused, so {1} cannot win.", to_));
        return (void)decide(kFollowsAgain);
      case kTakesOffice:
        return (void)decide(kWinsElection);
      case kStartsElection:
        return (void)decide(kBeginsElection);
      default:
        return of_follower(rule);
    }
  }

  void check_previous_entry() {
    if (index_ == 0)
      return pass(tr("It starts at the beginning of the log, so nothing has to match."));
    const std::uint64_t theirs = message_.message->log_term.value;
    const bool lacks = index_ > rule_.last.value;
    out_.comparison =
        lacks ? tr("missing")
              : compared_figures(tr_later("term {1}"), theirs, rule_.term_there.value, false);
    out_.comparison_fails = has_other_reason_ = rule_.answer;
    if (!rule_.answer)
      return pass(
          tr("{1} has entry {2} of term {3}, so the logs match up to there.", to_, index_, theirs));
    fail(tr("{1} has no entry {2} of term {3}, so it stores nothing.", to_, index_, theirs));
    decide_because(kRefusesIt, lacks ? tr("it has no entry {1}", index_)
                                     : tr("its entry {1} has another term", index_));
  }

  void add_entries() {
    const sim::Fact *added = delivery_.effect(sim::FactKind::kAppend),
                    *cut = delivery_.effect(sim::FactKind::kTruncate);
    if (added == nullptr) return;
    const std::string entries =
        picture::entries_name(added->core.index.value, added->core.other_index.value);
    if (cut == nullptr) return (void)decide(kAddsEntries, entries);
    remark(tr("{1} removes what conflicts, and adds {2}.", to_, entries));
    has_other_reason_ = true;
    if (setting_.recalled) compare_conflict(cut->core.index.value);
    decide(kReplacesEntries, cut->core.index.value);
  }

  void snapshot_is_old() {
    if (!rule_.answer) return;
    fail(tr("{1} has committed up to entry {2} already.", to_, rule_.commit.value));
    decide_because(kSkipsSnapshot, tr("it brings nothing new"));
  }

  void of_follower(raft::Rule rule) {
    using enum raft::Rule;
    switch (rule) {
      case kCandidateYields:
        remark(tr("This term has a leader, so {1} stops asking for votes.", to_), true);
        return (void)decide(kFollowsSender, from_);
      case kBelowCommit:
        remark(tr("{1} has committed up to entry {2} already.", to_, rule_.commit.value));
        return (void)decide(kAddsNothing);
      case kPreviousDiffers:
        return check_previous_entry();
      case kConflict:
        return;
      case kNewEntries:
        return add_entries();
      case kLeaderCommit:
        if (!rule_.answer) return;
        remark(tr("leaderCommit lets {1} raise its commitIndex to {2}.", to_, rule_.number), true);
        return (void)decide(kCommitsEntries, rule_.number);
      case kAcknowledges:
        return (void)decide(kAddsNothing);
      case kCommitBeyondLog:
        fail(tr("leaderCommit is {1}. {2}'s log ends at {3}.", message_.message->commit.value, to_,
                rule_.last.value));
        return (void)decide(kReportsGap);
      case kAnswersHeartbeat:
        remark(tr("Unlike the paper's heartbeat, this one names no previous entry to check."));
        return (void)decide(kResetsTimer);
      case kSnapshotOld:
        return snapshot_is_old();
      case kSnapshotInLog:
        if (!rule_.answer)
          return pass(tr(
              "The snapshot's last entry is new to {1}, so its log and store are replaced.", to_));
        fail(tr("{1} has the snapshot's last entry, so it keeps its log.", to_));
        return (void)decide(kSkipsSnapshot);
      case kInstallsSnapshot:
        return (void)decide(kInstallsIt);
      default:
        return of_leader(rule);
    }
  }

  void of_leader(raft::Rule rule) {
    using enum raft::Rule;
    switch (rule) {
      case kNoLongerLeader:
        fail(tr("{1} no longer waits for this answer.", to_));
        return decide_because(kIgnoresIt, tr("it is not the leader"));
      case kMatchRises:
        if (rule_.answer) {
          pass(tr("{1} confirms the log up to entry {2}.", from_, index_), true);
          return (void)decide(kRaisesMatch, from_);
        }
        remark(tr("{1} confirms nothing new, so its matchIndex stays.", from_));
        return (void)decide(kHearsFollower, from_);
      case kOnMajority:
        if (rule_.answer) return pass(tr("A majority has confirmed entry {1}.", rule_.number));
        if (rule_.commit < rule_.last)
          return fail(tr("No majority has confirmed entry {1} yet.", rule_.commit.value + 1));
        return remark(tr("{1} has committed up to entry {2} already.", to_, rule_.commit.value));
      case kOwnTerm:
        if (!rule_.answer)
          return fail(
              tr("Entry {1} is of an older term, so its copies do not commit it.", rule_.number));
        pass(tr("Entry {1} is of the current term.", rule_.number));
        return (void)decide(kCommitsEntries, rule_.number);
      case kLowersNext:
        remark(tr("{1} has refused, so its nextIndex becomes {2}.", from_, rule_.next.value));
        return (void)decide(kTriesEarlier, rule_.next.value);
      case kFollowerLags:
        remark(rule_.answer ? tr("{1} may lack entries.", from_)
                            : tr("{1} has confirmed the whole log.", from_));
        return (void)decide(kHearsFollower, from_);
      case kNeedsSnapshot:
        if (rule_.number != message_.from.node.value) return;
        remark(tr("{1}'s nextIndex is {2}, and {3} has compacted that entry.", from_,
                  rule_.next.value, to_));
        return (void)decide(kTurnsToSnapshot);
      default:
        return in_steps_words();
    }
  }

  void of_server(kv::Rule rule) {
    if (rule == kv::Rule::kChunkStale)
      return rule_.answer ? term_is_old(kRefusesIt) : term_is_current();
    if (rule == kv::Rule::kSnapshotNotNeeded) return snapshot_is_old();
    if (rule == kv::Rule::kStoresChunk) {
      if (!setting_.done && out_.passage == picture::Passage::kArrived)
        remark(tr("{1} first has to write it to its disk, which takes time.", to_));
      return (void)decide(kKeepsChunk);
    }
    if (rule != kv::Rule::kDiskFull) return in_steps_words();
    fail(tr("{1}'s disk is full, so it cannot store anything new.", to_));
    decide(kAwaitsRoom);
  }

  // A rare rule keeps the words of Step.
  void in_steps_words() {
    constexpr int kLeastRank = 3;
    const decisions::Effect effect = rule_.effect();
    if (effect.precedence < kLeastRank) return;
    const bool refuses = effect.outcome == step::Outcome::kRefuses,
               ignores = effect.outcome == step::Outcome::kIgnores;
    std::string text = tr(rule_.info->text);
    if (rule_.info->listing != step::RuleListing::kDeed)
      text = tr("{1} ({2})", text, rule_.answer ? tr("yes") : tr("no"));
    if (!out_.checks.empty() && out_.checks.back().text == text) return;
    if (!refuses && !ignores) return remark(text);
    fail(text);
    decide(refuses ? kRefusesIt : kIgnoresIt);
  }

  const step::Delivery& delivery_;
  const sim::MessageView& message_;
  const picture::Content& content_;
  VerdictSetting setting_;
  picture::MessageCloseUp& out_;
  std::string from_, to_, headline_;
  std::uint64_t index_ = 0;  // the message's
  SeenRule rule_;            // the one that is being read
  int rank_ = 0;
  bool took_term_ = false;
  raft::Term deposed_in_;          // the term that the receiver has led until this message; 0: none
  bool has_other_reason_ = false;  // the logs differ in a way that matters
};

}  // namespace

std::string add_verdict(const step::Delivery& delivery, const sim::MessageView& message,
                        const picture::Content& content, VerdictSetting setting,
                        picture::MessageCloseUp& out) {
  return VerdictWriter(delivery, message, content, setting, out).write();
}

}  // namespace presenting
