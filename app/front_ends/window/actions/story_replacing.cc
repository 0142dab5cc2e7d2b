// The parts of Story that replace one story with another, and undo that.
#include <utility>

#include "app/front_ends/window/actions/storytelling.h"
#include "app/front_ends/window/state/leaving.h"
#include "app/front_ends/window/state/playback.h"

namespace ui {

void Storytelling::draft_again() {
  file_.leave([this] { return draft_run(); });
}

Status Storytelling::draft_run() {
  if (playback_.run().session() == nullptr)
    return Error{Code::kInvalidArgument, words::tr("A trace cannot become a story")};
  RAFT_TRY_ASSIGN(std::unique_ptr<story::Document> drafted, draft_of(session_, name_of_run(state_)));
  // Each holds a whole run.
  constexpr std::size_t kMostEarlier = 5;
  if (earlier_.size() == kMostEarlier) earlier_.erase(earlier_.begin());
  if (document_ != nullptr)
    earlier_.push_back({std::move(document_), file_.origin(), "", forms_, offers_});
  later_.clear();
  take(std::move(drafted));
  file_.begin_without_file();
  return ok();
}

Status Storytelling::open(const std::string& path) {
  commit();
  return file_.open(path);
}

void Storytelling::begin(std::unique_ptr<story::Document> document) {
  earlier_.clear();
  later_.clear();
  take(std::move(document));
}

void Storytelling::exchange_story(std::vector<Replaced>& from, std::vector<Replaced>& to) {
  Replaced other = std::move(from.back());
  from.pop_back();
  to.push_back({std::move(document_), file_.origin(), other.document->text(), forms_, offers_});
  take(std::move(other.document), std::move(other.forms), std::move(other.offers));
  file_.begin(std::move(other.origin));
  state_.notice.clear();
}

bool Storytelling::can_redo_draft() const {
  return !later_.empty() && later_.back().follows == document_->text();
}

bool Storytelling::can_undo() const {
  return dropped_ || document_->can_undo() || !earlier_.empty();
}
bool Storytelling::can_redo() const { return document_->can_redo() || can_redo_draft(); }

void Storytelling::undo() {
  commit();
  if (const auto dropped = std::exchange(dropped_, std::nullopt)) {
    offers_.words_for(*document_, dropped->step, dropped->offered) = dropped->words;
    choose(dropped->step);
    return file_.keep();
  }
  if (!document_->can_undo() && !earlier_.empty()) return exchange_story(earlier_, later_);
  edit(&story::Document::undo);
}

void Storytelling::redo() {
  commit();
  if (can_redo_draft()) return exchange_story(later_, earlier_);
  edit(&story::Document::redo);
}

// Each commit plays the run again, so not every key gets one.
void Storytelling::keep_typed(double seconds) {
  constexpr double kDelay = 0.5;
  // The words of an open question are not committed, but they are kept.
  const bool types =
      has_typed() || (state_.shown.has(Show::kStory) && ImGui::GetIO().WantTextInput);
  if (!types && unkept_seconds_ == 0) return;
  unkept_seconds_ += types ? seconds : kDelay;
  if (unkept_seconds_ < kDelay) return;
  unkept_seconds_ = 0;
  file_.catch_up();
}

std::string Storytelling::file_name() const {
  return file_.path().empty() ? file_.first_file_name() : split_path(file_.path()).rest;
}

}  // namespace ui
