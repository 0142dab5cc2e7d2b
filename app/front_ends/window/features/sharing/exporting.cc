#include "app/front_ends/window/features/sharing/exporting.h"

#include <filesystem>
#include <utility>

#include "app/checking/file_kinds/output_guard.h"
#include "app/export/film.h"
#include "app/export/job.h"
#include "app/export/page.h"
#include "app/export/picture.h"
#include "app/export/previews.h"
#include "app/export/slide_files.h"
#include "app/front_ends/window/common/choosing.h"
#include "app/front_ends/window/features/sharing/export_state.h"
#include "app/front_ends/window/features/sharing/played_preview.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/state/outside.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/simulation/session/session.h"
#include "app/support/characters/unicode.h"
#include "app/support/files/new_file.h"
#include "app/support/files/old_text.h"
#include "app/support/files/text_file.h"
#include "app/support/os/paths.h"
#include "app/teaching/own_lecture/scene_files.h"
#include "app/teaching/story/drafting/draft.h"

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

// Story also shows trimmed steps, so its presses have other numbers than the slides.
// REQUIRES: story.view().deck() is not null.
exporter::SlideName slide_shown_in(Storytelling& story) {
  const std::vector<story::Scene>& scenes = story.view().deck()->outline().scenes;
  const std::size_t press = story.press();
  exporter::SlideName name{scenes[press].step + 1, 0};
  for (std::size_t i = 0; i <= press; ++i) {
    if (scenes[i].step == scenes[press].step) ++name.number;
  }
  return name;
}

// Returns the range as `--steps` takes it. Empty: all steps.
std::string typed_steps(const ExportState& state) {
  const bool is_whole = state.lesson || exporter::is_still(state.format) ||
                        (state.first_step.empty() && state.last_step.empty());
  return is_whole ? "" : state.first_step + "-" + state.last_step;
}

const scene::Theme* theme_of_slides(const ExportState& state) {
  return state.dark ? &scene::dark_theme() : &scene::light_theme();
}

// It needs no job, because it is quick, and a browser allows copying only just after a click.
Status copy_slide_of(Storytelling& story, const ExportState& state) {
  story::Played& played = *story.document()->played();
  exporter::Options options;
  options.format = kInBrowser ? exporter::Format::kSvg : exporter::Format::kPng;
  options.view = exporter::View::kClass;
  options.theme = theme_of_slides(state);
  options.width = 1920;
  options.height = 1080;
  options.story = std::make_shared<story::Outline>(story::outline_of(played));
  options.slide = slide_shown_in(story);
  exporter::SlideSource source(options);
  RAFT_TRY(source.add_story(played.session));
  if (!source.find(options.slide))
    return Error{Code::kInvalidArgument, tr("This step is trimmed, so it has no slide")};
  RAFT_TRY_ASSIGN(const files::ScratchFolder folder, files::ScratchFolder::make("raftarium-copy-"));
  const std::string path =
      folder.path() + "/slide." + std::string(exporter::format_ending(options.format));
  RAFT_TRY(exporter::write_slides(source, path, {}));
  return copy_picture(path);
}

}  // namespace

Exporting::Exporting(session::Session& session, UiState& state, Storytelling& storytelling)
    : session_(session), state_(state), storytelling_(storytelling) {}
Exporting::~Exporting() = default;

// It proposes the name of `file`, with the format's ending.
void Exporting::begin_dialog(const std::string& file) {
  ExportState& state = state_.own<ExportState>();
  state.written.clear();
  state.overwrite.clear();
  state.copied = false;
  state.first_step = state.last_step = {};
  previewed_.clear();
  played_.reset();
  // A name that the user has typed stays, until another run or story is shared.
  const std::filesystem::path before = state.path;
  const std::filesystem::path path = std::filesystem::path(file).replace_extension(state.ending());
  const std::string earlier = std::exchange(proposed_, path.stem().string());
  const bool same_subject = earlier.empty() || earlier == proposed_;
  if (same_subject && !before.empty() && before.stem() != earlier) return;
  state.path = before.empty() ? in_last_folder(state_, os::text_of(path))
                              : os::text_of(before.parent_path() / path.filename());
}

void Exporting::open_dialog(std::unique_ptr<story::Document> proof, std::string course) {
  ExportState& state = state_.own<ExportState>();
  state.course = state_.shown.has(Show::kStory) ? "" : std::move(course);
  state.only_course = false;
  storytelling_.commit();
  std::filesystem::path file = state_.file.empty() ? "run" : state_.file;
  if (state_.shown.has(Show::kStory)) file.replace_filename(storytelling_.file_name());
  begin_dialog(os::text_of(file));
  draft_ = std::move(proof);
  if (state.hides_mistakes) {
    why_no_draft_ = tr("A story of this run would tell a mistake that is still hidden.");
  } else if (draft_ == nullptr && !state_.shown.has(Show::kStory)) {
    auto drafted = draft_of(session_, name_of_run(state_));
    why_no_draft_ = drafted ? "" : drafted.error().message;
    if (drafted) draft_ = *std::move(drafted);
  }
  const bool sound = story() != nullptr && story()->played() != nullptr && !story()->has_errors();
  outline_ =
      sound ? std::make_shared<story::Outline>(story::outline_of(*story()->played())) : nullptr;
  presses_.clear();
  has_ffmpeg_ = exporter::can_make_films();
  can_copy_ = can_copy_pictures();
  shots_.clear();
  if (!state.lesson && exporter::is_still(state.format)) state.page = shown_page();
}

void Exporting::ask_for_slides_of(const std::string& playlist) {
  ExportState& state = state_.own<ExportState>();
  state.course = playlist;
  state.only_course = state.whole_course = true;
  choose(exporter::Format::kSlides, state.power_point || state_.in_browser);
  begin_dialog(split_path(playlist).rest);
  show_dialog(state_, Dialog::kExport);
}

void Exporting::choose(std::optional<exporter::Format> format, bool power_point) {
  ExportState& state = state_.own<ExportState>();
  const std::string before = state.ending();
  const bool was_picture = !state.lesson && exporter::is_still(state.format);
  state.lesson = !format;
  state.format = format.value_or(state.format);
  state.power_point = power_point;
  if (!format || !exporter::is_still(*format)) {
    // A title page says little about the slides.
    state.page =
        format && (format == exporter::Format::kSlides || exporter::is_film(*format)) ? 1 : 0;
  } else if (!was_picture) {
    state.page = shown_page();
  }
  if (characters::in_small_letters(state.path).ends_with(before))
    state.path.replace(state.path.size() - before.size(), before.size(), state.ending());
}

std::size_t Exporting::shown_page() {
  const Result<exporter::Options> chosen = options();
  if (!chosen || chosen->story == nullptr || storytelling_.view().deck() == nullptr) return 0;
  exporter::SlideSource source(*chosen);
  if (!source.add_story(story()->played()->session)) return 0;
  const Result<std::size_t> page = source.find(slide_shown_in(storytelling_));
  return page ? *page : 0;
}

bool Exporting::writes_course() const {
  const ExportState& state = state_.own<ExportState>();
  return !state.lesson && state.format == exporter::Format::kSlides && state.whole_course &&
         !state.course.empty();
}

std::string Exporting::why_no_slide() {
  story::Document* document = storytelling_.document();
  if (document == nullptr) return tr("Switch to Story first");
  if (document->played() == nullptr || document->has_errors() ||
      storytelling_.view().deck() == nullptr)
    return tr("The lesson has errors. They are marked in red.");
  return "";
}

void Exporting::copy_slide() {
  storytelling_.commit();
  state_.notice = can_copy_pictures()
                      ? why_no_slide()
                      : tr("Copying needs the program xclip. Share > Picture saves this slide");
  if (!state_.notice.empty()) return;
  const Status copied = copy_slide_of(storytelling_, state_.own<ExportState>());
  if (copied && !kInBrowser) state_.notice = tr("The slide is on the clipboard");
  if (!copied) state_.notice = copied.error().message;
}

bool Exporting::busy() const { return state_.in_browser && job_ != nullptr; }

story::Document* Exporting::story() {
  return state_.shown.has(Show::kStory) ? storytelling_.document() : draft_.get();
}

bool Exporting::follows_story() {
  const ExportState& state = state_.own<ExportState>();
  const bool plays = state.format == exporter::Format::kHtml || exporter::is_film(state.format);
  return state.lesson || state.format == exporter::Format::kSlides ||
         (exporter::is_still(state.format) && state_.shown.has(Show::kStory)) ||
         (plays && state.in_steps && story() != nullptr);
}

exporter::View& Exporting::view() {
  return follows_story() ? story_view_ : state_.own<ExportState>().view;
}

session::Session& Exporting::run() {
  if (story() == nullptr || story()->played() == nullptr) return session_;
  if (state_.shown.has(Show::kStory)) return storytelling_.view().session();
  return follows_story() ? story()->played()->session : session_;
}

bool Exporting::needs_desktop(exporter::Format format) const {
  return state_.in_browser && (exporter::is_film(format) || exporter::is_still(format));
}

std::string Exporting::obstacle() {
  const ExportState& state = state_.own<ExportState>();
  if (writes_course()) return "";
  if (!state.lesson && needs_desktop(state.format)) {
    return tr(
        "Films and pictures need the desktop program. Save the lesson or the run "
        "here, and open it there.");
  }
  if (follows_story() && story() == nullptr)
    return why_no_draft_.empty() ? tr("Close this dialog, and open Share again.") : why_no_draft_;
  if (state.lesson) return "";
  if (outline_ == nullptr &&
      (follows_story() || (state_.shown.has(Show::kStory) && story()->played() == nullptr)))
    return tr("The lesson has errors, so it could show a wrong answer. Mend them in Story first.");
  if (exporter::is_film(state.format) && !has_ffmpeg_)
    return tr("Films need the program ffmpeg. Install it, and open Share again.");
  if (state.format != exporter::Format::kApp || state_.in_browser || exporter::has_program_page())
    return "";
  return tr(
      "This needs the browser edition, which is not here. Run scripts/web in the "
      "source folder, or "
      "choose Small player.");
}

std::size_t Exporting::preview_pages() {
  const ExportState& state = state_.own<ExportState>();
  if (writes_course()) return 0;
  if (state.lesson) return story() == nullptr ? 0 : exporter::text_pages(story()->text());
  if (follows_story()) {
    const std::size_t title_pages = state.format == exporter::Format::kHtml ? 0 : 1;
    const Result<exporter::Options> chosen = options();
    if (outline_ == nullptr || !chosen) return 0;
    const auto [known, fresh] =
        presses_.try_emplace(typed_steps(state), chosen->story->scenes.size());
    if (fresh && story() != nullptr && story()->played() != nullptr) {
      if (const auto deck = presenting::Deck::of(chosen->story, story()->played()->session))
        known->second = deck->size();
    }
    const bool for_class = view() == exporter::View::kClass;
    return (for_class ? known->second : chosen->story->scenes.size()) + title_pages;
  }
  // A run that is too long for a story would take too long to play for a preview.
  const bool has_run = story() != nullptr && story()->played() != nullptr;
  return has_run || (exporter::is_still(state.format) && obstacle().empty()) ? 1 : 0;
}

const scene::DisplayList& Exporting::preview(const scene::TextMeasure& measure) {
  const ExportState& state = state_.own<ExportState>();
  if (played_ != nullptr) {
    previewed_.clear();
    played_->draw(preview_.emplace(measure));
    return *preview_;
  }
  const std::string wanted = state.ending() + std::string(exporter::format_name(state.format)) +
                             std::string(exporter::view_name(view())) + std::to_string(state.page) +
                             (state.in_steps ? " in steps " : " ") + (state.dark ? "dark " : "") +
                             std::to_string(state.picture_width) + "\n" + state.from + "\n" +
                             state.to + typed_steps(state);
  if (preview_ && wanted == previewed_) return *preview_;
  previewed_ = wanted;
  preview_.emplace(measure);
  // Save reports what is wrong.
  if (preview_pages() > 0 && !draw_preview(*preview_)) preview_->clear();
  return *preview_;
}

Status Exporting::draw_preview(scene::DisplayList& list) {
  const ExportState& state = state_.own<ExportState>();
  const scene::Theme& theme = *state_.theme;
  const std::size_t page = std::min(state.page, preview_pages() - 1);
  if (state.lesson) {
    exporter::draw_text_preview(list, theme, story()->text(), page);
    return ok();
  }
  RAFT_TRY_ASSIGN(const exporter::Options chosen, options());
  const bool is_page = exporter::is_page(state.format);
  if (follows_story()) {
    session::Session& told = story()->played()->session;
    return is_page ? exporter::draw_page_preview(list, theme, told, chosen, page)
                   : exporter::Slides(chosen).show(list, told, page);
  }
  if (exporter::is_still(state.format)) {
    list = exporter::Picture(list.measure(), chosen, {}, run().recording()).build(run());
    return ok();
  }
  // The user's run must stay where it is.
  RAFT_TRY_ASSIGN(session::Session copy,
                  session::Session::replay(run().recording(), session::AtEnd{}));
  RAFT_TRY_ASSIGN(const exporter::Range range, exporter::find_range(copy, chosen, {}));
  if (is_page) {
    RAFT_TRY(copy.seek(session::AtPosition{chosen.at ? range.at : range.from}));
    return exporter::draw_page_preview(list, theme, copy, chosen, 0);
  }
  if (!exporter::is_film(state.format))
    return exporter::draw_data_preview(list, theme, copy, chosen, range);
  // A film shows its last picture.
  list = exporter::Picture(list.measure(), chosen, range, copy.recording()).build(copy);
  return ok();
}

bool Exporting::can_play() {
  const ExportState& state = state_.own<ExportState>();
  return follows_story() && outline_ != nullptr && !state.lesson && exporter::is_film(state.format);
}

void Exporting::play_or_stop() {
  if (std::exchange(played_, nullptr) != nullptr || !can_play()) return;
  Result<exporter::Options> chosen = options();
  auto own =
      session::Session::replay(story()->played()->session.recording(), session::AtPosition{});
  if (!chosen || !own) return;
  Result<exporter::StoryFilm> film = exporter::StoryFilm::of(*own, *chosen);
  if (!film) return;
  played_ = std::make_unique<PlayedPreview>(*std::move(own), *std::move(film), chosen->fps,
                                            state_.own<ExportState>().page);
  if (!played_->pass(0)) played_.reset();
}

std::string Exporting::film_estimate() {
  const Result<exporter::Options> chosen = options();
  if (!chosen || !can_play()) return "";
  const auto [known, fresh] = shots_.try_emplace(typed_steps(state_.own<ExportState>()) + " " +
                                                 std::to_string(chosen->millis_per_second));
  if (fresh) {
    if (auto shots = exporter::shots_of(story()->played()->session, *chosen))
      known->second = *std::move(shots);
  }
  return known->second.empty() ? "" : exporter::film_estimate(*chosen, known->second);
}

Status Exporting::begin_copy() {
  RAFT_TRY_ASSIGN(exporter::Options chosen, options());
  chosen.format = exporter::Format::kPng;
  RAFT_TRY_ASSIGN(files::ScratchFolder folder, files::ScratchFolder::make("raftarium-copy-"));
  RAFT_TRY(start(run(), chosen, folder.path() + "/picture.png"));
  for_clipboard_ = std::move(folder);
  return ok();
}

Status Exporting::write_lesson(const std::string& path) {
  if (state_.shown.has(Show::kStory)) {
    RAFT_TRY(storytelling_.file().save(path));
  } else {
    RAFT_TRY(files::keeping_old_text(
        path, [&] { return story::save(path, story()->text(), story()->images()); }));
    hand_over(path);
  }
  remember_folder_of(state_, path);
  state_.own<ExportState>().written = path;
  state_.own<ExportState>().overwrite.clear();
  return ok();
}

Result<exporter::Options> Exporting::options() {
  const ExportState& state = state_.own<ExportState>();
  exporter::Options options;
  options.format = state.format;
  options.handout = !state.lesson && state.format == exporter::Format::kSlides && state.handout;
  options.view = view();
  options.hides_mistakes = state.hides_mistakes;
  // Only the page of a story can show the class picture.
  if (state.format == exporter::Format::kHtml && !follows_story() &&
      options.view == exporter::View::kClass)
    options.view = exporter::View::kRingAndLogs;
  options.name =
      std::filesystem::path(state_.file.empty() ? state_.opened : state_.file).stem().string();
  if (exporter::is_film(state.format)) options.millis_per_second = state.millis_per_second;
  if (!state.lesson && state.format == exporter::Format::kPng) options.width = state.picture_width;
  if (!state.lesson && exporter::is_film(state.format)) options.width = state.film_width;
  options.height = options.width * 9 / 16;
  if (follows_story()) {
    options.story = outline_;
    if (const std::string steps = typed_steps(state);
        outline_ != nullptr && !steps.empty() && !writes_course()) {
      RAFT_TRY_ASSIGN(options.story, exporter::part_of(*outline_, steps));
    }
    if (exporter::is_still(state.format)) options.slide = {0, state.page + 1};
    if (!exporter::is_page(state.format)) options.theme = theme_of_slides(state);
  } else if (exporter::is_still(state.format) || state.format == exporter::Format::kApp) {
    options.at = session::AtPosition{run().position()};
  } else {
    RAFT_TRY_ASSIGN(options.from, target_of(state.from, "From"));
    RAFT_TRY_ASSIGN(options.to, target_of(state.to, "To"));
    // An HTML page of the whole run opens at the current position.
    if (state.format == exporter::Format::kHtml && !options.from && !options.to)
      options.at = session::AtPosition{run().position()};
  }
  // PDFs are for printing and HTML pages follow the browser's theme, so neither uses the window's
  // theme.
  if (!follows_story() && state.format != exporter::Format::kPdf &&
      !exporter::is_page(state.format))
    options.theme = state_.theme;
  return options;
}

Status Exporting::begin() {
  ExportState& state = state_.own<ExportState>();
  if (state.path.empty()) return Error{Code::kInvalidArgument, "type a name for the file"};
  if (std::string why = obstacle(); !why.empty())
    return Error{Code::kInvalidArgument, std::move(why)};
  RAFT_TRY_ASSIGN(const exporter::Options chosen, options());
  // A typed ending decides between PowerPoint and PDF, but a browser has only the first.
  if (!state.lesson && state.format == exporter::Format::kSlides) {
    if (files::ending_of(state.path) == ".pdf") state.power_point = state_.in_browser;
    if (state.power_point && !exporter::names_power_point(state.path)) state.path += state.ending();
    state.power_point = exporter::names_power_point(state.path);
  }
  std::error_code error;
  const std::string path = os::absolute(state.path);
  // A download replaces nothing.
  const bool replaces = !state_.in_browser && std::filesystem::exists(path, error);
  if (replaces) {
    // A story that is shared as a lesson is only saved.
    const std::string told = state.lesson ? "" : storytelling_.file().origin().source;
    RAFT_TRY(file_kinds::guard_output(
        {path, state.ending()},
        own_lecture::with_named_files({state_.file, writes_course() ? state.course : told})));
  }
  if (replaces && state.overwrite != state.path) {
    state.overwrite = state.path;
    const bool own = state.lesson && state_.shown.has(Show::kStory);
    const std::string why = own ? storytelling_.file().objection_to(state.path) : "";
    return Error{Code::kInvalidArgument, (why.empty() ? "" : why + " ") +
                                             tr("{1} already exists. Replace it?", state.path)};
  }
  return state.lesson ? write_lesson(path) : start(run(), chosen, path);
}

Status Exporting::begin_short_film() {
  ExportState& state = state_.own<ExportState>();
  state.written.clear();
  state.lesson = false;
  state.only_course = false;
  state.format = exporter::Format::kGif;
  draft_.reset();
  outline_.reset();
  std::error_code error;
  std::size_t number = 0;
  do {
    state.path = in_last_folder(state_, "moments-" + std::to_string(++number) + ".gif");
  } while (std::filesystem::exists(state.path, error));
  exporter::Options options;
  options.format = state.format;
  options.view = exporter::View::kRingAndLogs;
  options.theme = state_.theme;
  options.hides_mistakes = state.hides_mistakes;
  return start(session_, exporter::short_film(session_, options), state.path);
}

Status Exporting::start(const session::Session& run, const exporter::Options& options,
                        const std::string& path) {
  using exporter::Job, exporter::SlidesExport;
  const std::string& course = state_.own<ExportState>().course;
  RAFT_TRY(files::check_can_write(path));
  if (state_.in_browser && options.format == exporter::Format::kSlides) {
    follow_job(Job::in_slices(writes_course() ? SlidesExport(course, options, path)
                                              : SlidesExport(run.recording(), options, path),
                              path));
    return ok();
  }
  RAFT_TRY_ASSIGN(Job job, writes_course() ? Job::start_course(course, options, path)
                                           : Job::start(run.recording(), options, path));
  follow_job(std::move(job));
  return ok();
}

void Exporting::follow_job(exporter::Job job) {
  ExportState& state = state_.own<ExportState>();
  job_ = std::make_unique<exporter::Job>(std::move(job));
  played_.reset();
  for_clipboard_.reset();
  state.copied = false;
  state.running = true;
  state.permille = 0;
}

void Exporting::follow(double seconds) {
  ExportState& state = state_.own<ExportState>();
  if (played_ != nullptr) {
    const bool goes_on =
        state_.dialog.open == Dialog::kExport && can_play() && played_->pass(seconds);
    state.page = played_->page();
    if (!goes_on) played_.reset();
  }
  if (!job_) return;
  // Closing the dialog cancels the export.
  if (state_.dialog.open != Dialog::kExport) {
    job_.reset();
    state.running = false;
    state_.notice = tr("the export was cancelled; no file was written");
    return;
  }
  const bool runs = job_->poll();
  state.permille = job_->permille();
  if (runs) return;
  Status result = job_->result();
  if (result && for_clipboard_) result = copy_picture(job_->path());
  if (result && for_clipboard_) {
    state.copied = true;
  } else if (result) {
    state.written = job_->path();
    remember_folder_of(state_, state.written);
    hand_over(state.written);
    state_.notice = state_.in_browser ? tr("downloaded {1}", split_path(state.written).rest)
                                      : tr("exported to {1}", state.written);
  } else {
    state_.dialog.error = result.error().message;
  }
  job_.reset();
  for_clipboard_.reset();
  state.running = false;
  state.overwrite.clear();
}

}  // namespace ui
