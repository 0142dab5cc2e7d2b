#include "app/front_ends/window/features/sharing/actions.h"

#include <array>
#include <memory>
#include <utility>

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/sharing/exporting.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/state/lesson_run.h"
#include "app/front_ends/window/state/outside.h"
#include "app/simulation/session/link.h"

namespace ui {

namespace {

void copy_link(Common& app) { copy_link_with(app, ""); }

void ask_for_link_sentence(Common& app) { open_dialog(app, Dialog::kLink, ""); }

// The export dialog shows the progress, and the file afterwards.
void make_short_film(Common& app) {
  open_dialog(app, Dialog::kExport);
  if (const Status begun = app.part<Exporting>().begin_short_film(); !begun)
    app.state().dialog.error = begun.error().message;
}

// Each row has two lines: first the key and the texts, then the effect and `why_off`.
// clang-format off
constexpr auto kSharingActions = std::to_array<ActionInfo>({
    {action::kExport, Menu::kFile, 120, tr_later("Share…"), "Ctrl+E", 'E', true, tr_later("Write a lesson, a web page, slides, a film, a picture or data"), tr_later("Raftarium writes a file. It uploads nothing."),
     OnWindow{.act = [](Common& app) { ask_what_to_export(app, ""); }, .needs = Needs::kSaving, .use = Use::kSharing, .needs_run = true}},
    {action::kShortFilm, Menu::kFile, 130, tr_later("Film of the last moments"), "F6", key::kF6, false, tr_later("Write a short GIF of what has just happened"), tr_later("Ten seconds at most, small enough for a chat."),
     OnWindow{.act = make_short_film, .why_off = why_not_in_browser, .needs = Needs::kSaving, .use = Use::kRun, .needs_run = true}},
    {action::kCopySlide, Menu::kNone, 140, tr_later("Copy this slide"), "", 0, false, tr_later("Put the step's slide on the clipboard, as a picture"), "",
     OnWindow{.act = [](Common& app) { app.part<Exporting>().copy_slide(); }, .why_off = [](Common& app) { return app.part<Exporting>().why_no_slide(); }, .use = Use::kSharing, .within = Show::kStory}},
    {action::kCopyLink, Menu::kFile, 150, tr_later("Copy web address"), "", 0, false, tr_later("Copy an address that shows this run at this moment"), tr_later("Nothing is sent to anybody. For a browser, the web address must name a site. If it names none, enter one in Settings."),
     OnWindow{.act = copy_link, .needs = Needs::kSaving, .use = Use::kRun, .needs_run = true}},
    {action::kCopyLinkSaying, Menu::kFile, 160, tr_later("Copy web address with a sentence…"), "", 0, false, tr_later("Copy a web address that also says what to look at"), "",
     OnWindow{.act = ask_for_link_sentence, .needs = Needs::kSaving, .use = Use::kRun, .needs_run = true}},
});
// clang-format on

}  // namespace

std::span<const ActionInfo> sharing_actions() { return kSharingActions; }

void ask_what_to_export(Common& app, std::string course) {
  // An author who tries a story wants to share that, and not a new draft of the trial's run.
  if (app.state().shown.has(Show::kTrial)) app.part<Storytelling>().enter();
  auto proof = app.state().shown.has(Show::kProof)
                   ? draft_of_proof(app.part<SettingUp>(), app.session())
                   : std::unique_ptr<story::Document>();
  const LessonRun* lesson = app.playback().own_run().lesson.get();
  if (course.empty() && lesson != nullptr) course = lesson->path();
  app.part<Exporting>().open_dialog(proof ? *std::move(proof) : nullptr, course);
  open_dialog(app, Dialog::kExport);
}

void copy_link_with(Common& app, const std::string& sentence) {
  // The dialog covers the notice, so it repeats the reason.
  const auto offer_a_file = [&app](const std::string& why) {
    app.files().save_under_another_name();
    app.state().notice = app.state().dialog.error = why;
  };
  if (const Status may = session::check_for_link(app.session().recording()); !may)
    return offer_a_file(may.error().message);
  const std::string page = page_address(app.look().settings().page);
  if (kInBrowser && page.empty()) {
    return offer_a_file(
        tr("This page is on your disk, so its web address would not work for others: send them the "
           "run as a file"));
  }
  const std::string link =
      session::link_to(page, app.session().recording(), app.session().position(), sentence);
  if (link.size() > session::kLongestLink) {
    return offer_a_file(tr(
        "This run is too long for a web address ({1} characters): save it as a file", link.size()));
  }
  ImGui::SetClipboardText(link.c_str());
  app.state().notice = page.empty() ? tr("Copied. To open it: raftarium \"LINK\"")
                                    : tr("The web address of this moment is copied");
}

}  // namespace ui
