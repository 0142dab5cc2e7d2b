// Makes the close-up of a message. Once the message has arrived, the close-up keeps the two nodes
// as they were just afterwards, so that its checks stay true.
#include <algorithm>

#include "app/explaining/step/delivery.h"
#include "app/explaining/step/message_fields.h"
#include "app/pictures/class_picture/description.h"
#include "app/pictures/signs/message_words.h"
#include "app/pictures/signs/tokens.h"
#include "app/presenting/for_class/close_up_parts.h"
#include "app/presenting/for_class/content_parts.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/messages.h"
#include "app/simulation/cluster/dialect.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/tr.h"
#include "raft/quorum.h"

namespace presenting {
namespace {

using lesson::Coverable;
using picture::MessageCheck;
using picture::MessageEnd;
using picture::Passage;
using raft::MessageType;
using words::tr;

struct PaperMessage {
  std::string_view type;  // as in scenarios; a reply's type begins with it
  const char* name;
  MessageType request, reply;
};

// Returns null for a type that only a trace has.
const PaperMessage* paper_message(std::string_view type) {
  using enum MessageType;
  static constexpr PaperMessage kMessages[] = {
      {"append", "AppendEntries", kAppend, kAppendReply},
      {"heartbeat", "AppendEntries", kHeartbeat, kHeartbeatReply},
      {"vote", "RequestVote", kVote, kVoteReply},
      {"pre-vote", "PreVote", kPreVote, kPreVoteReply},
      {"snapshot", "InstallSnapshot", kSnapshot, kSnapshotStatus},
      {"timeout-now", "TimeoutNow", kTimeoutNow, kTimeoutNow},
      {"read-index", "ReadIndex", kReadIndex, kReadIndexReply},
      {"transfer", "TransferLeader", kTransferLeader, kTransferLeader},
      {"propose", "Propose", kPropose, kPropose}};
  for (const PaperMessage& one : kMessages) {
    if (type.starts_with(one.type)) return &one;
  }
  return nullptr;
}

std::string loss_reason(const sim::Fact& drop, const std::string& from, const std::string& to) {
  using enum sim::Loss;
  const auto* loss = std::get_if<sim::Loss>(&drop.detail);
  if (loss == nullptr) return "";
  if (*loss == kCut || *loss == kCutMeanwhile)
    return tr("the link from {1} to {2} is cut", from, to);
  if (*loss == kReceiverDown || *loss == kReceiverCrashed) return tr("{1} is down", to);
  if (*loss == kCopyOfEnded || *loss == kCopyOfOpen) return tr("{1} has this request already", to);
  if (*loss == kReceiverHalted) return tr("{1} has halted", to);
  return *loss == kByHand ? tr("it was dropped by hand") : tr("the network drops it");
}

class MessageReader {
 public:
  MessageReader(const MessageSources& from, const sim::MessageView& message)
      : from_(from),
        covers_(from.stage.covers()),
        whole_(message),
        paper_(paper_message(message.type)),
        sender_(picture::name_of_end(from.content, message.from.node, message.from.client)),
        receiver_(picture::name_of_end(from.content, message.to.node, message.to.client)) {
    sim::ClusterView only;
    only.messages = {message};
    seen_ = covers_.seen(only).messages.front();
    if (paper_ != nullptr)
      type_ = sim::handled_as(
          analysis::is_reply_type(message.type) ? paper_->reply : paper_->request, dialect());
  }

  CloseUp read() {
    if (whole_.from.client + whole_.to.client != 0) return read_for_client();
    read_card();
    read_passage();
    std::optional<step::Delivery> delivery;
    if (from_.before != nullptr && from_.end != nullptr) {
      step::play_next(*from_.session, delivery.emplace(*from_.before, whole_).copy());
    } else if (from_.before != nullptr && !hides_verdict() &&
               (!has_own_core() || !reaches_core())) {
      // An error means that the message waits.
      (void)delivery.emplace(*from_.before, whole_).copy().arrive(whole_.id);
    }
    // A snapshot takes effect only some writes after its arrival.
    const bool installed = type_ == MessageType::kSnapshot && is_answered();
    const bool keeps_arrival = delivery && from_.end != nullptr && !(installed && has_own_core());
    if (keeps_arrival && installed) delivery->await_reply();
    if (from_.recalled != nullptr) {
      read_ends(covers_.seen(from_.recalled->view()));
    } else {
      read_ends(keeps_arrival ? covers_.seen(delivery->copy().view()) : from_.stage.view());
    }
    headline_ = tr("{1}: {2}", out_.name, out_.route);
    if (!hides_verdict()) read_verdict(delivery ? &*delivery : nullptr);
    if (!out_.checks.empty() && out_.comparison.empty() && type_ == MessageType::kAppend)
      out_.receiver.caption.clear();
    return {{out_}, {.headline = headline_}};
  }

 private:
  // A request or an answer has no checks of Raft. Its names are those of the thesis, chapter 6.
  CloseUp read_for_client() {
    const sim::ClusterView& view = from_.stage.view();
    const bool asks = whole_.from.client != 0;
    const std::string& client = asks ? sender_ : receiver_;
    const bool known = seen_.request != 0 && seen_.request <= view.requests.size();
    const sim::RequestView* request = known ? &view.requests[seen_.request - 1] : nullptr;
    out_.id = whole_.id;
    out_.name =
        known && !sim::is_write(request->request.operation) ? "ClientQuery" : "ClientRequest";
    out_.route = tr(asks ? "from {1} to {2}" : "reply from {1} to {2}", sender_, receiver_);
    const std::string word =
        known ? picture::word_of(picture::worded_message(view, seen_, true)) : "?";
    out_.fields = {{"clientId", client},
                   {"sequenceNum", known ? std::to_string(request->sequence) : "?"},
                   {asks ? "command" : "response", word}};
    read_passage();
    const MessageEnd laptop{.node = {.name = client}, .role = tr("client"), .is_client = true};
    out_.sender = asks ? laptop : end_at(view, whole_.from.node);
    out_.receiver = asks ? end_at(view, whole_.to.node) : laptop;
    headline_ = tr("{1}: {2}", out_.name, out_.route);
    if (from_.end == nullptr) {
      remark(tr("If this message is lost, {1} only sees that no answer comes.", client));
    } else if (from_.end->kind == sim::FactKind::kDrop) {
      read_loss(*from_.end);
    }
    return {{out_}, {.headline = headline_}};
  }

  bool is_answered() const {
    return from_.end != nullptr && explain::reply_to(from_.stage.facts(), *from_.end) != nullptr;
  }
  raft::Dialect dialect() const { return from_.stage.view().config.dialect(); }
  bool has_own_core() const { return from_.stage.view().config.program != nullptr; }
  // A trial must not call the user's program, because that call would not be part of the run.
  bool reaches_core() const {
    const sim::NodeView* node = from_.stage.view().node(whole_.to.node);
    return whole_.unwritten ||
           (node->state == sim::NodeState::kUp &&
            !analysis::is_lost(analysis::course_of(from_.stage.view(), whole_)));
  }

  // The checks quote the values of both nodes, and counts rest on those of all nodes.
  bool hides_verdict() const {
    using enum Coverable;
    const bool counts = analysis::is_reply_type(whole_.type);
    for (const Coverable what : {kTerm, kVote, kLog, kCommit, kMatch}) {
      if (covers_.hides(what, whole_.from.node) ||
          covers_.hides(what, counts ? raft::kNoNode : whole_.to.node))
        return true;
    }
    return covers_.hides(kForecast) || (counts && covers_.hides(kMajority));
  }

  bool hides_field(const std::string& name) const {
    const raft::NodeId sender = whole_.from.node;
    if (name == "term") return seen_.term.value == 0;
    if (name.ends_with("Id")) return false;
    if (name == "success" || name == "voteGranted") return seen_.answer_unknown;
    if (name == "leaderCommit" && covers_.hides(Coverable::kCommit, sender)) return true;
    if (name.starts_with("last") && covers_.hides(Coverable::kLog, sender)) return true;
    return seen_.message == nullptr && seen_.snapshot == nullptr;
  }

  void read_card() {
    out_.id = whole_.id;
    out_.term = seen_.term;
    out_.name = paper_ != nullptr ? paper_->name : if_short(std::string(whole_.type));
    out_.route = tr("from {1} to {2}", sender_, receiver_);
    if (analysis::is_reply_type(whole_.type))
      out_.route = tr("reply from {1} to {2}", sender_, receiver_);
    if (whole_.type == "heartbeat")
      out_.route = tr("heartbeat from {1} to {2}", sender_, receiver_);
    // A message whose content is not known still has the names of its fields.
    raft::Message content{.type = type_,
                          .from = whole_.from.node,
                          .term = seen_.term,
                          .reject = seen_.refusal && !seen_.answer_unknown};
    if (seen_.message != nullptr) content = *seen_.message;
    if (type_ == MessageType::kSnapshot && content.snapshot == nullptr) {
      raft::Snapshot named;
      if (seen_.snapshot != nullptr) named = {seen_.snapshot->index, seen_.snapshot->term, {}, {}};
      content.snapshot = std::make_shared<const raft::Snapshot>(std::move(named));
    }
    for (const step::Field& field : step::paper_fields(content, dialect()))
      add_field(field, content);
    // The entries stand last, beside the entry before them.
    if (type_ == MessageType::kAppend)
      std::rotate(out_.fields.begin() + 2, out_.fields.end() - 1, out_.fields.end());
    if (type_ == MessageType::kHeartbeat) out_.fields.push_back({"entries[]", tr("none")});
    if (whole_.chunks > 0)
      out_.fields.push_back({"chunk", tr("{1} of {2}", whole_.chunk, whole_.chunks)});
    if (type_ == MessageType::kSnapshotStatus && whole_.chunk > 0) {
      out_.fields.push_back({"chunk", std::to_string(whole_.chunk)});
      out_.fields.push_back({"result", seen_.text.empty() ? "?" : seen_.text});
    }
  }

  void add_field(const step::Field& field, const raft::Message& content) {
    const std::string& name = field.name;
    const bool has_no_term = name == "term" && whole_.message != nullptr && whole_.term.value == 0;
    if (name == "context") return;
    if (has_no_term) return out_.fields.push_back({name, tr("none")});
    picture::MessageField& out = out_.fields.emplace_back();
    out = {name == "entries" ? "entries[]" : name, "?"};
    out.points = name.starts_with("prevLog") || name.starts_with("last") || name == "matchIndex";
    if (hides_field(name)) return;
    const bool is_node = field.value.kind == step::Value::Kind::kNode;
    out.value = is_node ? name_in(from_.content, {field.value.number}) : field.value.shown().text();
    if (out.points)
      (name.ends_with("Term") ? pointed_.term.value : pointed_.index) = field.value.number;
    if (field.value.kind != step::Value::Kind::kEntries) return;
    out_.last_entry = content.entries.back()->index.value;
    out.value = picture::entries_name(content.entries.front()->index.value, out_.last_entry);
    out.entries_term = content.entries.back()->term;
  }

  void read_passage() {
    if (const sim::Fact* end = from_.end) {
      const bool lost = end->kind == sim::FactKind::kDrop;
      out_.passage = lost ? Passage::kLost : Passage::kArrived;
      out_.passage_word = lost ? tr("lost") : tr("arrived");
      const std::uint64_t tick = end->at.millis / sim::ticks(1).millis;
      if (end->at != from_.stage.view().position.at && from_.session != nullptr)
        out_.passage_word = lost ? tr("lost in tick {1}", tick) : tr("arrived in tick {1}", tick);
    } else if (from_.session != nullptr &&
               (whole_.unwritten ||
                analysis::course_of(from_.stage.view(), whole_) == analysis::Course::kHeld)) {
      out_.passage = Passage::kHeld;
      out_.passage_word = whole_.unwritten ? tr("not sent yet") : tr("held");
    }
  }

  MessageEnd end_at(const sim::ClusterView& view, raft::NodeId id) const {
    const sim::NodeView& node = *view.node(id);
    MessageEnd end{circle_of(view, node), words::role_label(node)};
    // A newcomer learns its own role only from the log, but the cluster knows it already.
    if (node.role == sim::RoleName::kNone && node.state == sim::NodeState::kUp &&
        !node.unknown.role && view.members() != nullptr && raft::is_member(*view.members(), id))
      end.role = end.node.learner ? tr("learner") : tr("joining");
    end.node.name = name_in(from_.content, id);
    end.node.log = log_around(view, node, {pointed_.index, out_.last_entry});
    if (end.node.log) end.pointed = pointed_.index;
    return end;
  }

  void read_ends(const sim::ClusterView& view) {
    MessageEnd& sender = out_.sender = end_at(view, whole_.from.node);
    MessageEnd& receiver = out_.receiver = end_at(view, whole_.to.node);
    const sim::NodeView& own = *view.node(whole_.from.node);
    // The sender may have replaced the entry since it sent the message.
    if (pointed_.term.value != 0 && pointed_.index >= own.first.value &&
        analysis::term_in_log(own, {pointed_.index}) != pointed_.term)
      sender.pointed = 0;
    if (type_ == MessageType::kAppend) {
      sender.caption = tr("the entry that must match");
      if (out_.last_entry == pointed_.index + 1)
        sender.caption = tr("the entry before the new one");
      if (out_.last_entry > pointed_.index + 1)
        sender.caption = tr("the entry before the new ones");
      receiver.caption = tr("{1} compares its own entry {2}", receiver_, pointed_.index);
      if (receiver.node.log && receiver.node.log->last < pointed_.index)
        receiver.caption = tr("{1} looks for entry {2}", receiver_, pointed_.index);
    } else if (type_ == MessageType::kVote || type_ == MessageType::kPreVote) {
      sender.caption = own.last.value == pointed_.index ? tr("{1}'s last entry", sender_)
                                                        : tr("its last entry when it asked");
      receiver.caption = tr("{1}'s last entry", receiver_);
      if (receiver.node.log) receiver.pointed = receiver.node.log->last;
    } else if (type_ == MessageType::kSnapshot) {
      sender.caption = tr("the snapshot ends with entry {1}", pointed_.index);
    }
  }

  void remark(std::string text) {
    out_.checks.push_back({std::move(text), MessageCheck::Sign::kRemark});
  }

  void read_verdict(step::Delivery* delivery) {
    const sim::Fact* end = delivery != nullptr ? delivery->end() : from_.end;
    if (end != nullptr && end->kind == sim::FactKind::kDrop) return read_loss(*end);
    if (delivery != nullptr && end == nullptr) {
      const bool paused = out_.receiver.node.health == picture::Health::kPaused;
      headline_ = paused ? tr("The message has to wait: {1} is paused", receiver_)
                         : tr("The message has to wait for {1}'s disk",
                              whole_.unwritten ? sender_ : receiver_);
      return;
    }
    if (delivery == nullptr || has_own_core()) {
      remark(has_own_core() ? tr("Your program decides what {1} does with it.", receiver_)
                            : tr("This run does not report what {1} checks.", receiver_));
      if (from_.end != nullptr)
        read_answer(explain::reply_to(from_.stage.facts(), *from_.end), true);
      return;
    }
    delivery->await_reply();
    const bool arrived = from_.end != nullptr;
    const bool answered = is_answered();
    const bool done = type_ == MessageType::kSnapshot ? answered : arrived;
    VerdictSetting setting{done, !from_.content.warning.empty()};
    for (std::uint64_t id = 1; id <= sim::kMaxNodes; ++id)
      setting.names.push_back(name_in(from_.content, {id}));
    headline_ = add_verdict(*delivery, setting, out_);
    const auto crashed_since = [this](const sim::Fact& fact) {
      return fact.id > from_.end->id && fact.node == whole_.to.node &&
             (fact.kind == sim::FactKind::kCrash || fact.kind == sim::FactKind::kHalt);
    };
    if (!arrived || answered || last_fact(from_.stage, crashed_since) == nullptr)
      read_answer(delivery->reply(), answered);
  }

  void read_loss(const sim::Fact& drop) {
    headline_ = from_.end != nullptr ? tr("The message is lost") : tr("The message will be lost");
    if (const std::string why = loss_reason(drop, sender_, receiver_); !why.empty())
      headline_ = tr("{1}: {2}", headline_, why);
    out_.checks = {{tr("{1} does not get it, and {2} is not told.", receiver_, sender_),
                    MessageCheck::Sign::kFailed}};
    out_.receiver.pointed = 0;
    if (from_.end == nullptr && out_.receiver.node.health == picture::Health::kUp)
      remark(tr("A delivery by hand would still reach {1}.", receiver_));
  }

  void read_answer(const sim::Fact* send, bool sent) {
    if (send == nullptr || send->content == nullptr) return;
    const raft::Message& reply = *send->content;
    const bool of_vote = analysis::is_vote_type(send->message_type);
    picture::MessageAnswer& answer = out_.answer;
    answer.heading = sent ? tr("{1} answers", receiver_) : tr("{1} will answer", receiver_);
    // The reply to an old leader may say nothing but its term.
    answer.refuses = reply.reject || (whole_.term.value != 0 && reply.term > whole_.term);
    answer.says_yes_or_no =
        (of_vote || sim::handled_as(reply.type, dialect()) == MessageType::kAppendReply) &&
        answer.refuses == reply.reject;
    answer.field = "term: " + std::to_string(reply.term.value);
    if (answer.says_yes_or_no)
      answer.field =
          std::string(of_vote ? "voteGranted: " : "success: ") + (reply.reject ? "false" : "true");
  }

  const MessageSources& from_;
  const lesson::Covers& covers_;
  const sim::MessageView& whole_;
  sim::MessageView seen_;  // without what the covers hide
  const PaperMessage* paper_;
  MessageType type_ = MessageType::kHup;
  std::string sender_, receiver_, headline_;
  EntryId pointed_;
  picture::MessageCloseUp out_;
};

}  // namespace

std::optional<CloseUp> message_close_up(MessageSources from) {
  const sim::ClusterView view = from.before != nullptr ? from.before->view() : from.stage.view();
  const sim::MessageView* flying = step::message_in(view, from.id);
  // A message that is sent into a cut is lost in the same event.
  if (flying == nullptr) from.before = nullptr;
  if (flying == nullptr && from.end == nullptr) return std::nullopt;
  const sim::MessageView message = flying != nullptr ? *flying : analysis::message_of(*from.end);
  for (const sim::Endpoint& end : {message.from, message.to}) {
    if (end.client == 0 && from.content.node(end.node) == nullptr) return std::nullopt;
  }
  return MessageReader(from, message).read();
}

}  // namespace presenting
