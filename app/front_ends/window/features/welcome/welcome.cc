#include "app/front_ends/window/features/welcome/welcome.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "app/explaining/explain/first_start.h"
#include "app/explaining/explain/sentences.h"
#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/draw_logs/actions.h"
#include "app/front_ends/window/features/draw_logs/setting_up.h"
#include "app/front_ends/window/features/lectures/actions.h"
#include "app/front_ends/window/features/lectures/editor/lecture_editor.h"
#include "app/front_ends/window/features/lectures/hall_actions.h"
#include "app/front_ends/window/features/lectures/requests.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/sharing/requests.h"
#include "app/front_ends/window/features/welcome/requests.h"
#include "app/front_ends/window/state/outside.h"
#include "app/presenting/for_class/content.h"
#include "app/simulation/teller/labels.h"
#include "app/support/files/text_file.h"

namespace ui {
namespace {

using picture::Content;
using words::tr;
using Way = FromWelcome::What;

// Plays on until the picture has `count` of what `counted` counts.
template <class Counted>
Content play_until(session::Session& run, const presenting::Subject& subject, std::ptrdiff_t count,
                   Counted counted) {
  constexpr int kMostEvents = 2000;
  presenting::Stage stage;
  Content content;
  for (int i = 0; i < kMostEvents && counted(content) < count && run.step_event(); ++i) {
    stage.show(run);
    content = presenting::content_of(stage, subject);
  }
  return content;
}

std::array<Content, 3> play_card_pictures() {
  using picture::Form;
  using picture::MessageKind;
  const auto messages = [](MessageKind kind) {
    return [kind](const Content& content) {
      return std::count_if(content.messages.begin(), content.messages.end(), [&](const auto& one) {
        return one.kind == kind && (kind != MessageKind::kEntries || !one.command.empty());
      });
    };
  };
  const auto leaders = [](const Content& content) {
    return std::count_if(content.nodes.begin(), content.nodes.end(),
                         [](const auto& one) { return one.role == picture::Role::kLeader; });
  };
  std::array<Content, 3> all;
  Result<session::Session> run = session::Session::start({});
  if (!run || !run->act(sim::Campaign{{1}})) return all;
  all[0] = play_until(*run, {.form = Form::kRing}, 2, messages(MessageKind::kYes));
  run->tick(sim::ticks(5));
  sim::Request write;
  write.key = "x";
  write.value = "1";
  if (!run->act(write)) return all;
  all[1] = play_until(*run, {.form = Form::kRows, .counts_oldest = true}, 4,
                      messages(MessageKind::kEntries));
  run->tick(sim::ticks(3));
  if (!run->act(sim::Partition{{{{1}, {2}}}}) || !run->act(sim::Campaign{{4}})) return all;
  all[2] = play_until(*run, {.form = Form::kRing}, 2, leaders);
  all[2].messages.clear();
  return all;
}

// It reads only the playlist, so that the page opens at once.
WelcomeChoice saved_lecture_card(const std::string& path) {
  const EditLecture edit{.what = LectureEdit::kOpen, .text = path};
  const std::string file = split_path(path).rest;
  const Result<std::string> text = files::read_text_file(path, 4 * lesson::kMaxPlaylistBytes);
  const Result<lesson::Playlist> list = text ? lesson::parse_playlist(*text, path) : text.error();
  if (!list) return {"", file, edit, tr("It cannot be taught yet. Click to edit it.")};
  WelcomeChoice card{"", shown_name(list->title), OpenFile{path},
                     tr("{1} minutes", list->minutes()) + " · " + shown_name(file)};
  card.edit = edit;
  card.edit_label = tr("Edit");
  card.slides = SlidesOfLecture{path};
  return card;
}

std::vector<WelcomeChoice> own_lecture_cards(const UiState& state, LectureEditor& editor) {
  std::vector<WelcomeChoice> cards;
  for (const std::string& path : state.lectures) {
    if (!files::stamp_of_file(path).exists) continue;
    cards.push_back(saved_lecture_card(path));
    cards.back().name = "welcome.own:" + std::to_string(cards.size());
  }
  if (editor.file().is_unsaved()) {
    cards.insert(cards.begin(), {"welcome.draft", shown_name(editor.file().name()),
                                 EditLecture{LectureEdit::kResume},
                                 tr("It has unsaved changes. Click to go on editing.")});
  }
  return cards;
}

}  // namespace

void Welcome::open() {
  app_.state().welcome_open = true;
  app_.state().tour.reset();
  app_.state().notice.clear();
  app_.part<Guide>().find_lessons();
  app_.clear_focus();
  app_.look().expect_drawn("中文");
  app_.part<LectureEditor>().hide();
  lectures_ = false;
}

void Welcome::open_lectures() {
  open();
  lectures_ = true;
  own_lectures_ = own_lecture_cards(app_.state(), app_.part<LectureEditor>());
}

void Welcome::go_back() {
  if (LectureEditor& editor = app_.part<LectureEditor>(); editor.is_shown()) {
    // Esc first ends typing or dragging.
    const bool types = ImGui::GetIO().WantTextInput && key_pressed(key::kEscape, false);
    if (!types && !std::exchange(editor.view.drag, std::nullopt)) open_lectures();
    return;
  }
  app_.state().welcome_open = std::exchange(lectures_, false);
  app_.clear_focus();
}

void Welcome::choose(Way what) {
  app_.clear_focus();
  app_.state().notice.clear();
  switch (what) {
    case Way::kTeach:
      return open_lectures();
    case Way::kBack:
      return go_back();
    case Way::kPlay:
      return try_it();
    case Way::kCrashLeader:
      return crash_leader();
    case Way::kFigures:
      app_.perform(action::kSetUpMode);
      if (app_.state().shown.has(Show::kSetUp)) app_.part<SettingUp>().start_from("7");
      return;
  }
}

void Welcome::play() {
  app_.look().skip_welcome();
  app_.state().welcome_open = false;
  for (const Action action :
       {action::kEndLecture, action::kLessonClose, action::kPuzzleClose, action::kWatchMode}) {
    if (app_.why_off(action).empty()) app_.perform(action);
  }
  app_.state().shown.close(Show::kCourse);
}

// The cluster of the welcome screen has its leader already. If the user has not touched it, a new
// one takes its place, so that the user sees the first election.
void Welcome::try_it() {
  const bool untouched = shows_untouched_run(app_);
  play();
  if (!untouched) return;
  Result<session::Session> run = explain::start_run_to_try(app_.session().cluster().config());
  if (!run) return show_error(app_.state(), run.error());
  app_.files().begin(*std::move(run));
  app_.state().playing = true;
}

// The crash is no work that the user would want to save. The last victim comes back first, so that
// a majority is always up.
void Welcome::crash_leader() {
  const raft::NodeId leader = target();
  if (leader == raft::kNoNode) return;
  const bool unsaved = app_.files().unsaved();
  std::vector<std::string> lines{"crash " + words::node_label(leader)};
  for (const sim::NodeView& node : app_.view().nodes) {
    if (node.state == sim::NodeState::kDown)
      lines.push_back("restart " + words::node_label(node.id));
  }
  app_.commands().run(lines);
  app_.state().welcome_open = true;
  app_.state().notice.clear();
  if (!unsaved) app_.files().forgive();
  app_.state().playing = true;
}

raft::NodeId Welcome::target() const {
  const Shown& shown = app_.state().shown;
  const bool is_free = app_.playback().run().why_not(Needs::kActing).empty() &&
                       !shown.hides_run() && shown.why_not(Use::kCommand).empty() &&
                       !shown.has(Show::kLesson) && !shown.has(Show::kPuzzle) &&
                       !shown.has(Show::kLecture);
  return is_free ? app_.view().leader : raft::kNoNode;
}

// REQUIRES: pictures_.
WelcomeChoice Welcome::learn() const {
  WelcomeChoice choice{"welcome.learn", tr("Learn"), action::kLessons,
                       tr("Short lessons, from the first vote on."), &(*pictures_)[0]};
  const std::optional<NextLesson> next = app_.part<Learning>().next(app_.part<Guide>().lessons());
  if (!next) return choice;
  if (next->step > 0) {
    choice.request = action::kLessonGoOn;
    choice.line = tr("Go on: {1}", next->title);
    return choice;
  }
  choice.request = OpenFile{next->path};
  if (!app_.part<Learning>().memory().learnt().lessons.empty())
    choice.line = tr("Next: {1}", next->title);
  return choice;
}

void Welcome::add_ways(WelcomePage& page) {
  if (!pictures_) pictures_ = play_card_pictures();
  const bool english = app_.state().language == words::Language::kEnglish;
  page.title = "Raftarium";
  page.line = tr("See how servers agree, even when some fail.");
  page.cards = {learn(),
                {"welcome.teach", tr("Teach a class"), FromWelcome{Way::kTeach},
                 tr("Ready lectures, slides and exercises."), &(*pictures_)[1], true},
                {"welcome.play", tr("Try it"), FromWelcome{Way::kPlay},
                 tr("Crash nodes and cut links."), &(*pictures_)[2]}};
  page.links = {{"welcome.figures", tr("Draw the paper’s figures"), FromWelcome{Way::kFigures}},
                {"welcome.open", tr("Open a file…"), action::kOpen}};
  // The link names the other language, so that a reader of only that one finds it.
  if (!english) {
    page.links.push_back({"welcome.language", "English", action::kEnglish});
  } else if (app_.why_off(action::kChinese).empty()) {
    page.links.push_back({"welcome.language", "中文", action::kChinese});
  }
}

void Welcome::add_lectures(WelcomePage& page) const {
  page.title = tr("Teach a class");
  page.line = tr("Choose a lecture. Each has notes and questions.");
  page.cards = own_lectures_;
  for (const LessonEntry& entry : app_.part<Guide>().lessons()) {
    if (!entry.lecture) continue;
    page.cards.push_back({"welcome.lecture:" + entry.name, entry.title, OpenFile{entry.path},
                          tr("{1} minutes", entry.minutes)});
    page.cards.back().slides = SlidesOfLecture{entry.path};
    page.cards.back().edit = EditLecture{.what = LectureEdit::kOpen, .text = entry.path};
    page.cards.back().edit_label = tr("Edit a copy");
  }
  page.links = {{"welcome.new_lecture", tr("New lecture"), EditLecture{LectureEdit::kOpen}},
                {"welcome.exercises", tr("Make exercises…"), action::kExercises},
                {"welcome.open", tr("Open a file…"), action::kOpen},
                {"welcome.back", tr("Go back"), FromWelcome{Way::kBack}}};
}

WelcomePage Welcome::page() {
  WelcomePage page;
  lectures_ ? add_lectures(page) : add_ways(page);
  page.target = target();
  const UiState& state = app_.state();
  const double speed = kTicksPerSecond * kSpeeds[static_cast<std::size_t>(state.speed)].factor;
  // Of the answers that clients have heard, only the last one is shown.
  page.cluster =
      presenting::content_of(app_.playback().stage(), {.form = picture::Form::kRing,
                                                       .clients = true,
                                                       .news_after = app_.view().position.events,
                                                       .ticks_per_second = speed});
  if (!state.notice.empty()) {
    page.caption = state.notice;
  } else if (page.target != raft::kNoNode) {
    page.caption = state.playing ? tr("This cluster is live. Click the leader to crash it.")
                                 : tr("Click the leader to crash it.");
  } else if (app_.view().leader == raft::kNoNode) {
    page.caption = explain::cluster_sentence(app_.view());
  }
  return page;
}

}  // namespace ui
