#include "app/addons/room/host/host.h"

#include <algorithm>
#include <cmath>
#include <random>
#include <utility>

#include "app/addons/room/host/phone_picture.h"
#include "app/addons/room/room/limits.h"
#include "app/addons/room/room/wire.h"
#include "app/support/characters/page_address.h"
#include "app/support/words/tr.h"

namespace host {
namespace {

using words::tr;

// In seconds. A hall's network could not carry a moving picture to every phone.
constexpr double kWordEvery = 0.1, kRetryEvery = 1, kPictureEvery = 0.5;
constexpr double kRefusedPictureEvery = 10;
constexpr std::uint64_t kMostSouvenirTries = 3;

}  // namespace

Host::Host(std::unique_ptr<Line> line)
    : line_(std::move(line)), name_(std::to_string(std::random_device()())) {}

Host::~Host() { line_->send_last(room::to_json(room::Word{.close = true})); }

room::Memory Host::memory() const {
  return {polls_.all(), name_, games_, souvenirs_, screen_ == Screen::kJoin};
}

void Host::recall(room::Memory memory) {
  polls_ = Polls(std::move(memory.polls));
  name_ = std::move(memory.lecture);
  games_ = memory.games;
  souvenirs_ = memory.souvenirs;
  screen_ = memory.invites ? Screen::kJoin : Screen::kLecture;
}

void Host::drop_game(session::Session& session) {
  game_.reset();
  screen_ = Screen::kLecture;
  if (!detour_) return;
  if (const Status back = detour_->end(session); !back) problem_ = back.error().message;
  detour_.reset();
  ++detours_;
}

bool Host::play(session::Session& session, std::uint64_t run, double seconds) {
  const bool replaced = std::exchange(run_, run) != run;
  if (replaced) detour_.reset();
  // If the lecturer has gone elsewhere, the game's repairs do not belong there.
  if (game_ && (replaced || session::is_before(session.position(), played_to_) ||
                (detour_ && !detour_->is_open(session)))) {
    drop_game(session);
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
                    .title = shown.board.title,
                    .acts_done = acts_done_,
                    .home = screen() == Screen::kHome};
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
    if (shown.sight != nullptr) slide.picture = phone_picture(*shown.sight, slide);
  } else {
    slide.picture = sent_.picture;
  }
  return slide;
}

// A proxy may refuse a large word, or hang up on it. Sending that word again and again would cut
// the lecturer off. Returns true if the error is explained, so that the line counts as working.
bool Host::leave_out_what_failed(const Error& error) {
  const bool too_large = error.code == kTooLarge;
  if (sent_souvenir_) {
    if (souvenir_ && (too_large || ++souvenir_tries_ == kMostSouvenirTries)) {
      souvenir_.reset();
      problem_ =
          tr("The run did not reach the room: {1}. Let its proxy take requests of 4 MiB, or "
             "save the run as a file",
             error.message);
    }
    return too_large;
  }
  if (!too_large || !sent_picture_) return false;
  without_pictures_ = kRefusedPictureEvery;
  if (!std::exchange(pictures_refused_, true))
    problem_ = tr("The phones get no pictures: {1}. Let the room's proxy take requests of 4 MiB",
                  error.message);
  return true;
}

// Returns true if the room has said something new.
bool Host::listen() {
  const std::optional<Result<std::string>> answer = waiting_ ? line_->receive() : std::nullopt;
  if (!answer) return false;
  waiting_ = false;
  if (!*answer && leave_out_what_failed(answer->error())) {
    sent_ = {};
    return true;
  }
  Result<room::Report> report =
      *answer ? room::from_json<room::Report>(**answer) : Result<room::Report>(answer->error());
  const std::string trouble = report ? "" : report.error().message;
  const bool changed = std::exchange(trouble_, trouble) != trouble;
  if (!report) return changed;
  if (report->lecture == name_) polls_.count(*report);
  if (souvenir_ && report->lecture == name_ && report->souvenir == souvenir_->id) {
    souvenir_.reset();
    home_waits_ = true;
  }
  return std::exchange(report_, *report) != *report || changed;
}

// Returns the id of the question on which the class is voting, or 0.
std::uint64_t Host::open_vote() const {
  const Poll* poll = polls_.shown();
  return poll != nullptr && poll->question.stand == room::Stand::kOpen ? poll->question.id : 0;
}

// Returns true if the run to take home has come further.
bool Host::follow_home() {
  if (home_waits_ && !game_ && (open_vote() == 0 || open_vote() == vote_before_home_)) {
    home_waits_ = false;
    screen_ = Screen::kHome;
    return true;
  }
  if (!packing_) return false;
  const std::uint64_t before = packing_->percent();
  std::optional<Result<room::Souvenir>> packed = packing_->poll();
  if (!packed) return packing_->percent() != before;
  packing_.reset();
  if (*packed) {
    souvenir_ = **std::move(packed);
    souvenir_tries_ = 0;
  } else {
    problem_ = packed->error().message;
  }
  return true;
}

std::string Host::home_progress() const {
  if (packing_) return tr("Preparing the run to take home: {1} %", packing_->percent());
  if (souvenir_) return tr("Sending the run to the room…");
  return home_waits_ ? tr("The run is ready. Its code comes after the vote or the game") : "";
}

bool Host::cancel_home() {
  const bool on_its_way = packing_ || souvenir_ || home_waits_;
  packing_.reset();
  souvenir_.reset();
  home_waits_ = false;
  return on_its_way;
}

bool Host::choose_address(const std::string& address) {
  if (!report_ || !report_->addresses) return false;
  const std::vector<std::string>& all = *report_->addresses;
  if (std::find(all.begin(), all.end(), address) == all.end()) return false;
  address_ = address;
  return true;
}

bool Host::show(const Shown& shown, double seconds) {
  if (!shown.hidden) held_.reset();
  polls_.follow(shown.board, !held_);
  if (shown.hidden && !held_) held_ = slide_of(shown);
  since_word_ += seconds;
  since_picture_ += seconds;
  without_pictures_ = std::max(0.0, without_pictures_ - seconds);
  bool heard = listen();
  heard = follow_home() || heard;
  if (waiting_ || since_word_ < (trouble_.empty() ? kWordEvery : kRetryEvery)) return heard;
  room::Word word{.slide = held_ ? *held_ : slide_of(shown), .address = address_};
  if (without_pictures_ > 0) word.slide->picture.light = word.slide->picture.dark = "";
  // After a failure, a small word first shows whether the room is there.
  if (report() != nullptr) word.souvenir = souvenir_;
  if (report() != nullptr && report_->lecture == name_ && *word.slide == sent_) {
    word.slide.reset();
  } else {
    sent_ = *word.slide;
  }
  sent_souvenir_ = word.souvenir.has_value();
  sent_picture_ = word.slide && !word.slide->picture.light.empty();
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
  drop_game(session);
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
  if (held_) return tr("The class cannot see the game. End Freeze or Black first");
  return open_vote() != 0 ? tr("The class is voting. Page Down closes the vote") : "";
}

std::string Host::why_no_second_vote() const {
  return polls_.can_vote_again() ? "" : tr("No first vote is open");
}

Status Host::vote_again(session::Session& session) {
  if (!polls_.can_vote_again()) return Error{Code::kUnavailable, why_no_second_vote()};
  put_away(session);
  polls_.vote_again();
  if (held_ && held_->question && held_->question->id == open_vote())
    held_->question->second = true;
  return ok();
}

Status Host::switch_game(room::GameKind kind, session::Session& session, bool in_lesson) {
  if (std::string why = why_no_game(); !why.empty())
    return Error{Code::kUnavailable, std::move(why)};
  const bool ends = plays(kind);
  put_away(session);
  if (ends) return ok();
  if (in_lesson || session::is_before(session.position(), session.tip())) {
    const char* const name = kind == room::GameKind::kGremlins ? "gremlins" : "hand-over";
    RAFT_TRY_ASSIGN(detour_, Detour::begin(session, name));
  }
  game_.emplace(kind, ++games_, session);
  played_to_ = session.position();
  screen_ = Screen::kGame;
  return ok();
}

Status Host::give_home(session::Session& session, std::uint64_t minutes,
                       const std::string& program) {
  if (report() == nullptr) return Error{Code::kUnavailable, tr("The room does not answer")};
  if (!program.empty() && !characters::is_page_address(program))
    return Error{Code::kInvalidArgument,
                 tr("The page's address in the settings must begin with https:// or http://")};
  const room::Souvenir souvenir{
      .id = souvenirs_ + 1, .program = program.substr(0, program.find('#')), .minutes = minutes};
  // This comes before put_away(), so that the class can take its game home.
  RAFT_TRY_ASSIGN(Packing packing,
                  Packing::start(session, souvenir, program.empty() && !report()->has_program));
  put_away(session);
  cancel_home();
  packing_.emplace(std::move(packing));
  ++souvenirs_;
  home_minutes_ = minutes;
  vote_before_home_ = open_vote();
  return ok();
}

}  // namespace host
