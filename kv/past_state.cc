#include "kv/past_state.h"

#include <utility>

#include "kv/command.h"
#include "kv/snapshot.h"
#include "raft/membership.h"

namespace kv {
namespace {

class PastView : public StateView {
 public:
  explicit PastView(std::shared_ptr<const PastState> state) : state_(std::move(state)) { rewind(); }
  raft::Index applied() const override { return state_->index(); }
  raft::Term applied_term() const override { return state_->term(); }
  const raft::ConfState& config() const override { return state_->config(); }
  std::uint64_t conf_version() const override { return state_->conf_version(); }
  std::unique_ptr<StateView> clone() const override { return std::make_unique<PastView>(*this); }
  void rewind() override {
    row_ = state_->machine().rows().begin();
    session_ = state_->machine().sessions().begin();
  }
  Result<bool> read(std::string& out, std::uint64_t max_bytes) override {
    const std::size_t before = out.size();
    const auto has_room = [&] { return out.size() - before < max_bytes; };
    for (; row_ != state_->machine().rows().end() && has_room(); ++row_) {
      append_row(out, row_->first, row_->second);
    }
    for (; session_ != state_->machine().sessions().end() && has_room(); ++session_) {
      append_session(out, session_->first, session_->second);
    }
    return session_ != state_->machine().sessions().end() || row_ != state_->machine().rows().end();
  }

 private:
  // The state never changes, so the iterators stay valid.
  std::shared_ptr<const PastState> state_;
  Rows::const_iterator row_;
  Sessions::const_iterator session_;
};

}  // namespace

std::shared_ptr<const PastState> PastState::at(const Core& log, raft::Index through) const {
  if (log.first_index() > raft::next_index(index_) || log.last_index() < through) return nullptr;
  auto out = std::make_shared<PastState>(*this);
  for (raft::Index i = raft::next_index(index_); i <= through; i = raft::next_index(i)) {
    const raft::EntryPtr entry = log.entry(i);
    if (entry->type != raft::EntryType::kNormal) {
      const auto change = raft::decode_conf_change(entry->type, entry->data);
      if (!change) continue;
      auto config = raft::changed_config(out->config_, *change, i);
      if (!config) continue;
      out->config_ = *std::move(config);
      ++out->conf_version_;
    } else if (!entry->data.empty()) {
      const Result<Command> command = decode(entry->data);
      if (!command) return nullptr;
      ApplyWrite unused;
      out->machine_.apply(*command, i, true, unused);
    }
    out->term_ = entry->term;
  }
  out->machine_.keep();
  out->index_ = through;
  return out;
}

std::unique_ptr<StateView> view_of(std::shared_ptr<const PastState> state) {
  return std::make_unique<PastView>(std::move(state));
}

}  // namespace kv
