#include "app/front_ends/window/actions/exporting.h"

#include <filesystem>

#include "app/export/job.h"
#include "app/front_ends/window/actions/choosing.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/simulation/session/session.h"
#include "app/support/files/new_file.h"

namespace ui {

using words::tr;

namespace {

Result<std::optional<session::Target>> target_of(const std::string& text, const char* field) {
  if (text.empty()) return std::optional<session::Target>();
  auto target = session::parse_target(text);
  if (!target)
    return Error{target.error().code, std::string(field) + ": " + target.error().message};
  return std::optional<session::Target>(*std::move(target));
}

}  // namespace

Exporting::Exporting(session::Session& session, UiState& state)
    : session_(session), state_(state) {}
Exporting::~Exporting() = default;

void Exporting::open_dialog() {
  ExportState& state = state_.exporting;
  state.written.clear();
  state.overwrite.clear();
  if (state.path.empty()) {
    std::filesystem::path path = state_.file.empty() ? "run" : state_.file;
    path.replace_extension(exporter::format_ending(state.format));
    state.path = in_last_folder(state_, path.string());
  }
}

Status Exporting::begin() {
  ExportState& state = state_.exporting;
  if (state.path.empty()) return Error{Code::kInvalidArgument, "type a name for the file"};
  exporter::Options options;
  options.format = state.format;
  options.view = state.view;
  if (exporter::is_still(state.format) || state.format == exporter::Format::kApp) {
    options.at = session::AtPosition{session_.position()};
  } else {
    RAFT_TRY_ASSIGN(options.from, target_of(state.from, "From"));
    RAFT_TRY_ASSIGN(options.to, target_of(state.to, "To"));
    // An HTML page of the whole run opens at the current position.
    if (state.format == exporter::Format::kHtml && !options.from && !options.to)
      options.at = session::AtPosition{session_.position()};
  }
  // PDFs are for printing and HTML pages follow the browser's theme, so neither uses the window's
  // theme.
  if (state.format != exporter::Format::kPdf && !exporter::is_page(state.format))
    options.theme = state_.theme;
  std::error_code error;
  const std::filesystem::path path = std::filesystem::absolute(state.path, error);
  if (!state_.file.empty() && std::filesystem::equivalent(path, state_.file, error))
    return Error{Code::kInvalidArgument, "this would overwrite the recording"};
  if (state.overwrite != state.path && std::filesystem::exists(path, error)) {
    state.overwrite = state.path;
    return Error{Code::kInvalidArgument, state.path + " already exists. Replace it?"};
  }
  return start(options, path.string());
}

Status Exporting::begin_short_film() {
  ExportState& state = state_.exporting;
  state.written.clear();
  state.format = exporter::Format::kGif;
  std::error_code error;
  std::size_t number = 0;
  do {
    state.path = in_last_folder(state_, "moments-" + std::to_string(++number) + ".gif");
  } while (std::filesystem::exists(state.path, error));
  exporter::Options options;
  options.format = state.format;
  options.theme = state_.theme;
  return start(exporter::short_film(session_, options), state.path);
}

Status Exporting::start(const exporter::Options& options, const std::string& path) {
  ExportState& state = state_.exporting;
  RAFT_TRY(files::check_can_write(path));
  RAFT_TRY_ASSIGN(exporter::Job job, exporter::Job::start(session_.recording(), options, path));
  job_ = std::make_unique<exporter::Job>(std::move(job));
  state.running = true;
  state.permille = 0;
  return ok();
}

void Exporting::follow() {
  ExportState& state = state_.exporting;
  if (!job_) return;
  const bool runs = job_->poll();
  state.permille = job_->permille();
  // Closing the dialog cancels the export.
  if (state_.dialog.open != Dialog::kExport) {
    job_.reset();
    state.running = false;
    state_.notice = tr("the export was cancelled; no file was written");
    return;
  }
  if (runs) return;
  const Status result = job_->result();
  if (result) {
    state.written = job_->path();
    remember_folder_of(state_, state.written);
    hand_over(state.written);
    state_.notice = tr("exported to {1}", state.written);
  } else {
    state_.dialog.error = result.error().message;
  }
  job_.reset();
  state.running = false;
  state.overwrite.clear();
}

}  // namespace ui
