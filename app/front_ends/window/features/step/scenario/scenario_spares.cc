// The part of ScenarioFile that keeps unsaved text when its run ends, and brings it back.
#include <algorithm>
#include <chrono>
#include <utility>

#include "app/front_ends/window/features/step/scenario/scenario_disks.h"
#include "app/front_ends/window/features/step/scenario/scenario_file.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/front_ends/window/state/files.h"
#include "app/support/characters/lines.h"
#include "app/support/files/new_file.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/paths.h"

namespace ui {

using words::tr;

void ScenarioFile::leave(std::function<Status()> next) { files_.leave(std::move(next)); }

void ScenarioFile::close() {
  const bool rescues = !may_lose_ && would_lose_text();
  if (rescues) park(text_);
  // No question has named the texts of other branches, so they stay for File > Recover.
  parked_.clear();
  offer_.reset();
  const std::string last = std::exchange(text_, "");
  name_.clear();
  opened_with_.clear();
  open_ = unkept_ = false;
  state().own<ScenarioFileState>() = {};
  begin({});
  if (rescues && on_spare) on_spare(last);
}

void ScenarioFile::park(const std::string& text) {
  if (folder().empty()) return;
  const auto time = std::chrono::system_clock::now().time_since_epoch().count();
  Parked& parked = parked_.emplace_back();
  parked.path = folder() + "/unsaved-" + std::to_string(time) + "-" +
                std::to_string(parked_.size()) + kScenarioEnding;
  parked.text = text;
  const bool names_branch = text_id_ != scripting_.text_id() && text == text_;
  const std::string title = names_branch ? name() + " · " + branch_ : name();
  parked.note.write(parked.path,
                    {.name = title,
                     .source = origin().source,
                     .fingerprint = std::hash<std::string>()(origin().bytes),
                     .writable = !path().empty() && Work::objection_to(path()).empty()});
  Status kept = files::make_private_folder(folder());
  if (kept) kept = write(parked.path, text);
  if (!kept) state().notice = kept.error().message;
}

std::vector<std::string> ScenarioFile::other_texts() const {
  std::vector<std::string> texts;
  for (const Parked& parked : parked_) texts.push_back(parked.text);
  for (const Spare& spare : TextWork::spares()) {
    const Result<std::string> text = files::read_file(spare.path, most_bytes());
    if (text && std::find(texts.begin(), texts.end(), *text) == texts.end()) texts.push_back(*text);
  }
  return texts;
}

void ScenarioFile::offer_again(const std::vector<std::string>& texts) {
  const std::vector<std::string> known = other_texts();
  for (const std::string& text : texts) {
    if (std::find(known.begin(), known.end(), text) == known.end()) park(text);
  }
  parked_.clear();
}

// Only spare copies are written here.
Status ScenarioFile::write(const std::string& path, const std::string& bytes) const {
  if (!origin().source.empty()) return files::write_file(path, bytes);
  RAFT_TRY_ASSIGN(const std::string text, with_databases_beside(path, bytes, files_.own_run()));
  return files::write_file(path, text);
}

Status ScenarioFile::take(const std::string& text, const std::string& file) {
  RAFT_TRY(open_text(text, file, session::AtEnd{}, ""));
  // Without a file of its own, the text keeps the name that it had.
  if (!folder().empty() && file.starts_with(folder())) {
    name_ = note_of(file).name;
    state().opened = name_;
  }
  return ok();
}

std::vector<Spare> ScenarioFile::spares() const {
  std::vector<Spare> found = TextWork::spares();
  if (!folder().empty()) remove_stray_databases(folder());
  for (Spare& spare : found) {
    const Result<std::string> text = files::read_file(spare.path, most_bytes());
    const std::size_t lines = text ? characters::lines_of(*text).size() : 0;
    if (text) spare.detail = lines == 1 ? tr("1 line") : tr("{1} lines", lines);
  }
  return found;
}

Status ScenarioFile::recover(const std::string& spare) {
  RAFT_TRY(TextWork::recover(spare));
  // The file shows the encoding and the line ends, which the spare copy lacks.
  Result<Origin> read = read_scenario(path());
  if (!read) return ok();
  adopt(*std::move(read));
  state().own<ScenarioFileState>().changed_outside =
      is_unsaved() && !Work::objection_to(path()).empty();
  return ok();
}

void ScenarioFile::delete_spare(const std::string& spare) {
  if (offer_ && offer_->spare == spare) offer_.reset();
  TextWork::delete_spare(spare);
}

void ScenarioFile::find_offer() {
  for (const Spare& spare : TextWork::spares()) {
    const SpareNote note = note_of(spare.path);
    // The text of another branch names the file, too, but must not replace it.
    if (!note.writable || os::resolved(note.source) != os::resolved(origin().source)) continue;
    const Result<std::string> text = files::read_file(spare.path, most_bytes());
    if (!text || *text == origin().saved) continue;
    offer_ = Offer{spare.path, note.fingerprint != std::hash<std::string>()(origin().bytes)};
    return show();
  }
}

const ScenarioFile::Offer* ScenarioFile::offer() const {
  return offer_ && is_in_editor() && scripting_.holds_file() ? &*offer_ : nullptr;
}

void ScenarioFile::answer_offer(bool restore) {
  if (offer() == nullptr) return;
  if (!restore) return offer_.reset();
  const Result<std::string> text = files::read_rough_text(offer_->spare, most_bytes());
  if (!text) return show_error(state(), text.error());
  scripting_.type(0, scripting_.text().size(), *text);
  if (scripting_.text() != *text) return;  // the editor is read-only, as the notice says
  catch_up();
  // The old copy goes only when the new one is there. Otherwise a notice says why it is not.
  if (state().notice.empty()) remove_spare(offer_->spare);
  offer_.reset();
  scripting_.catch_up();
}

Status ScenarioFile::resume(const std::string& text, const std::string& name, Origin origin,
                            bool unsaved) {
  const session::Session& run = files_.own_run();
  const std::string file = origin.source.empty() ? name : origin.source;
  if (run.branches() == 1 && run.cluster().config().program == nullptr) {
    // The last keys may not have run yet, so the text's run may lack the position.
    if (!open_text(text, file, session::AtPosition{run.position()}, ""))
      RAFT_TRY(open_text(text, file, session::AtEnd{}, ""));
  } else {
    scripting_.whole_text();
    scripting_.saved_as(file);
    scripting_.reload(text);
    state().opened = name_ = name;
  }
  for (const Spare& spare : TextWork::spares()) {
    const Result<std::string> bytes = files::read_file(spare.path, most_bytes());
    if (bytes && *bytes == text) remove_spare(spare.path);
  }
  RAFT_TRY_ASSIGN(origin.saved, files::rough_text(origin.bytes));
  adopt(std::move(origin));
  if (!unsaved) TextWork::give_up();
  return ok();
}

}  // namespace ui
