#include "app/simulation/checks/differences.h"

#include <utility>
#include <variant>

#include "app/simulation/checks/reference_differences.h"
#include "app/simulation/checks/rule_watch.h"
#include "kv/difference.h"

namespace check {
namespace {

std::optional<Said> said_in(const sim::Fact& fact) {
  // A snapshot travels in chunks. A note says where its transfer begins.
  Said said{raft::MessageType::kSnapshot, fact.from.node, fact.to.node, fact.term};
  if (const auto* note = std::get_if<kv::Note>(&fact.detail)) {
    if (note->kind != kv::NoteKind::kSendsSnapshot) return std::nullopt;
    said.from = fact.node;
    said.to = note->peer;
    said.index = said.last = note->entry;
    return said;
  }
  if (!fact.content) return fact.chunks > 0 ? std::optional(said) : std::nullopt;
  const raft::Message& message = *fact.content;
  said.type = message.type;
  said.reject = message.reject;
  said.index = said.last = message.index;
  said.log_term = message.log_term;
  said.commit = message.commit;
  if (message.term.value > 0 || fact.kind != sim::FactKind::kSend || raft::is_reply(said.type)) {
    said.term = message.term;
  }
  if (message.type == raft::MessageType::kAppend) said.last.value += message.entries.size();
  return said;
}

}  // namespace

DifferenceFinder::DifferenceFinder() = default;
DifferenceFinder::DifferenceFinder(const DifferenceFinder& other)
    : watch_(other.watch_ ? std::make_unique<RuleWatch>(*other.watch_) : nullptr) {}
DifferenceFinder::DifferenceFinder(DifferenceFinder&& other) noexcept = default;
DifferenceFinder& DifferenceFinder::operator=(const DifferenceFinder& other) {
  return *this = DifferenceFinder(other);
}
DifferenceFinder& DifferenceFinder::operator=(DifferenceFinder&& other) noexcept = default;
DifferenceFinder::~DifferenceFinder() = default;

RuleWatch& DifferenceFinder::watch() {
  if (!watch_) watch_ = std::make_unique<RuleWatch>();
  return *watch_;
}

void DifferenceFinder::on_fact(const sim::Fact& fact) {
  const sim::Position at{fact.at, fact.event};
  const auto* const note = std::get_if<kv::Note>(&fact.detail);
  // CommitNotices reports a heartbeat's commit index at the event in which the leader sent it.
  if (note != nullptr && note->kind == kv::NoteKind::kDiffers &&
      note->difference->kind != kv::DifferenceKind::kToldToCommit) {
    watch().add(difference_from(fact.node, *note->difference, at));
  }
  watch().on_fact(fact, said_in(fact), at);
}

void DifferenceFinder::after_event(const sim::ClusterView& view) { watch().after_event(view); }

std::uint64_t DifferenceFinder::changes() const { return watch_ ? watch_->changes() : 0; }

const std::vector<Difference>& DifferenceFinder::found() const {
  if (std::exchange(listed_, changes()) != changes()) found_ = watch_->list();
  return found_;
}

}  // namespace check
