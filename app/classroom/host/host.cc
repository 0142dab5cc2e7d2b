#include "app/classroom/host/host.h"

#include <cmath>
#include <random>
#include <utility>

#include "app/classroom/room/limits.h"
#include "app/classroom/room/wire.h"
#include "app/pictures/explain/sentences.h"
#include "app/pictures/explain/story_picture.h"
#include "app/pictures/export/page.h"
#include "app/pictures/export/svg.h"
#include "app/simulation/session/link.h"
#include "app/support/words/tr.h"

namespace host {
namespace {

using words::tr;

// In seconds. A hall's network could not carry a moving picture to every phone.
constexpr double kWordEvery = 0.1, kRetryEvery = 1, kPictureEvery = 0.5;

room::Picture picture_of(const sim::ClusterView& view, bool low) {
  const scene::Box box{0, 0, 350, low ? 220.0F : 320.0F};
  const scene::RoughMeasure measure;  // a phone draws with its own fonts
  room::Picture picture{.sentence = explain::cluster_sentence(view),
                        .width = static_cast<std::uint64_t>(box.w),
                        .height = static_cast<std::uint64_t>(box.h)};
  // Pictures come too seldom to follow a message in flight.
  sim::ClusterView calm = view;
  std::erase_if(calm.messages, [](const sim::MessageView& message) {
    return message.due && (scene::is_heartbeat_type(message.type) || message.message == nullptr);
  });
  for (const bool dark : {false, true}) {
    scene::DisplayList list(measure);
    scene::RingInput input;
    input.stage = box;
    const scene::RingLayout ring = explain::draw_story_ring(
        calm, input, {list, dark ? scene::dark_theme() : scene::light_theme()});
    std::string svg = exporter::svg_of(list, box.w, box.h);
    if (svg.size() <= room::kMostPictureBytes)
      (dark ? picture.dark : picture.light) = std::move(svg);
    picture.places.clear();
    for (const auto& [node, at] : ring.places)
      picture.places.push_back({node.value, static_cast<std::uint64_t>(std::max(0.0F, at.x)),
                                static_cast<std::uint64_t>(std::max(0.0F, at.y))});
  }
  return picture;
}

// Returns a page that plays the run without the program.
Result<std::string> page_of(const session::Session& session) {
  RAFT_TRY_ASSIGN(session::Session copy, session::Session::replay(session.recording()));
  exporter::Options options;
  options.at = session::AtPosition{session.position()};
  RAFT_TRY_ASSIGN(const exporter::Range range, exporter::find_range(copy, options, {}));
  return exporter::page(copy, options, range, {});
}

}  // namespace

Host::Host(std::unique_ptr<Line> line)
    : line_(std::move(line)), name_(std::to_string(std::random_device()())) {}

Host::~Host() { line_->send_last(room::to_json(room::Word{.close = true})); }

bool Host::play(session::Session& session, std::uint64_t run, double seconds) {
  const bool replaced = std::exchange(run_, run) != run;
  // If the lecturer has gone elsewhere, the game's repairs do not belong there.
  if (game_ && (replaced || session::is_before(session.position(), played_to_))) {
    game_.reset();
    screen_ = Screen::kLecture;
    return true;
  }
  if (!game_ || game_->over()) return false;
  if (report_ && report_->lecture == name_ && report_->game == games_) {
    for (const room::Act& act : report_->acts) {
      if (act.number > acts_done_) game_->act(session, act.line);
      acts_done_ = std::max(acts_done_, act.number);
    }
  }
  const bool nobody_steers = plays(room::GameKind::kSteering) && !steered();
  if (!nobody_steers) game_->pass(session, seconds);
  played_to_ = session.position();
  return !nobody_steers;
}

room::Slide Host::slide_of(const Shown& shown) {
  room::Slide slide{.lecture = name_,
                    .language = std::string(words::language_name(words::language())),
                    .title = shown.title,
                    .acts_done = acts_done_,
                    .home = screen_ == Screen::kHome};
  if (game_) {
    slide.game = game_->for_phones(shown.view);
  } else if (!slide.home) {
    slide.question = polls_.for_phones();
  }
  if (slide.question && slide.question->answers.size() > room::kMostAnswers) slide.question.reset();
  const bool news = slide.question != sent_.question || slide.acts_done != sent_.acts_done ||
                    slide.title != sent_.title;
  if (news || since_picture_ >= kPictureEvery) {
    since_picture_ = 0;
    slide.picture = picture_of(shown.view, slide.question.has_value());
  } else {
    slide.picture = sent_.picture;
  }
  return slide;
}

// Returns true if the room has said something new.
bool Host::listen() {
  const std::optional<Result<std::string>> answer = waiting_ ? line_->receive() : std::nullopt;
  if (!answer) return false;
  waiting_ = false;
  Result<room::Report> report =
      *answer ? room::from_json<room::Report>(**answer) : Result<room::Report>(answer->error());
  const std::string trouble = report ? "" : report.error().message;
  const bool changed = std::exchange(trouble_, trouble) != trouble;
  if (!report) return changed;
  if (report->lecture == name_) polls_.count(*report);
  if (report->souvenir == souvenirs_) souvenir_.reset();
  return std::exchange(report_, *report) != *report || changed;
}

bool Host::show(const Shown& shown, double seconds) {
  polls_.follow(shown.lesson, shown.title, shown.question);
  since_word_ += seconds;
  since_picture_ += seconds;
  const bool heard = listen();
  if (waiting_ || since_word_ < (trouble_.empty() ? kWordEvery : kRetryEvery)) return heard;
  room::Word word{.slide = slide_of(shown), .souvenir = souvenir_};
  if (report() != nullptr && report_->lecture == name_ && *word.slide == sent_) {
    word.slide.reset();
  } else {
    sent_ = *word.slide;
  }
  line_->send(room::to_json(word));
  waiting_ = true;
  since_word_ = 0;
  return listen() || heard;
}

Screen Host::screen() const {
  if (screen_ == Screen::kGame) return screen_;
  if (report() == nullptr) return Screen::kLecture;
  return screen_ == Screen::kHome && report()->souvenir != souvenirs_ ? Screen::kLecture : screen_;
}

bool Host::put_away(session::Session& session) {
  const bool had_wall = screen() != Screen::kLecture;
  if (game_) game_->end(session);
  game_.reset();
  screen_ = Screen::kLecture;
  return had_wall;
}

void Host::switch_code(session::Session& session) {
  const bool shown = screen_ == Screen::kJoin;
  put_away(session);
  if (!shown) screen_ = Screen::kJoin;
}

std::string Host::why_no_game() const {
  if (game_) return "";
  if (report() == nullptr) return tr("The room does not answer");
  const Poll* poll = polls_.shown();
  const bool votes = poll != nullptr && poll->question.stand == room::Stand::kOpen;
  return votes ? tr("The class is voting. Page Down closes the vote") : "";
}

std::string Host::why_no_second_vote() const {
  return polls_.can_vote_again() ? "" : tr("No first vote is open");
}

Status Host::vote_again(session::Session& session) {
  if (!polls_.can_vote_again()) return Error{Code::kUnavailable, why_no_second_vote()};
  put_away(session);
  polls_.vote_again();
  return ok();
}

Status Host::switch_game(room::GameKind kind, session::Session& session) {
  if (std::string why = why_no_game(); !why.empty())
    return Error{Code::kUnavailable, std::move(why)};
  const bool ends = plays(kind);
  put_away(session);
  if (ends) return ok();
  game_.emplace(kind, ++games_, session);
  played_to_ = session.position();
  screen_ = Screen::kGame;
  return ok();
}

Status Host::give_home(session::Session& session, std::uint64_t minutes,
                       const std::string& program) {
  if (report() == nullptr) return Error{Code::kUnavailable, tr("The room does not answer")};
  if (!program.empty() && !room::is_page_address(program))
    return Error{Code::kInvalidArgument,
                 tr("The page's address in the settings must begin with https:// or http://")};
  put_away(session);
  RAFT_TRY(session::check_for_link(session.recording()));
  room::Souvenir souvenir{.id = souvenirs_ + 1,
                          .run = session::link_fragment(session.recording(), session.position()),
                          .program = program.substr(0, program.find('#')),
                          .minutes = minutes};
  if (program.empty() && !report()->has_program) {
    RAFT_TRY_ASSIGN(souvenir.page, page_of(session));
  }
  if (souvenir.run.size() + souvenir.page.size() > room::kMostSouvenirBytes)
    return Error{Code::kInvalidArgument,
                 tr("This run is too long for the room: save it as a file")};
  souvenir_ = std::move(souvenir);
  ++souvenirs_;
  home_minutes_ = minutes;
  screen_ = Screen::kHome;
  return ok();
}

}  // namespace host
