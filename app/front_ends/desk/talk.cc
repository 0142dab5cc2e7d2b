#include "app/front_ends/desk/talk.h"

#include <utility>

#include "app/pictures/explain/sentences.h"
#include "app/simulation/scenario/cursor.h"
#include "app/support/files/text_file.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/play.h"

namespace desk {
namespace {

// Page Down goes from bookmark to bookmark, or else through the run's turning points.
session::Landmark landmark_of(const session::Session& session) {
  const auto kind = session::Landmark::kBookmark;
  return session.next(kind) || session.previous(kind) ? kind : session::Landmark::kMoment;
}

std::optional<std::uint64_t> number_after(std::string_view word, const std::string& order) {
  return order.starts_with(word) ? scenario::to_number(order.substr(word.size())) : std::nullopt;
}

}  // namespace

Result<Talk::OpenScene> Talk::open(const Setup& setup, std::size_t scene) {
  const lesson::Scene& wanted = setup.playlist.scenes[scene];
  if (wanted.file.empty()) {
    RAFT_TRY_ASSIGN(session::Session fresh, session::Session::start({}));
    return OpenScene{std::move(fresh), nullptr};
  }
  const std::string path = lesson::path_of(setup.playlist, wanted);
  if (files::ending_of(path) == ".jsonl")
    return Error{Code::kInvalidArgument, path +
                                             ": a room cannot show a trace; start it without a "
                                             "playlist, and open that in the window"};
  if (!files::names_lesson(path)) {
    RAFT_TRY_ASSIGN(const session::Target at,
                    session::parse_target(wanted.at.empty() ? "tick:0" : wanted.at));
    RAFT_TRY_ASSIGN(session::Session run, setup.open_run(path, at));
    return OpenScene{std::move(run), nullptr};
  }
  lesson::Loaded loaded = lesson::load_lesson(path);
  if (loaded.error) return *loaded.error;
  if (!loaded.parsed.lesson) return Error{Code::kInvalidArgument, loaded.parsed.errors.front()};
  RAFT_TRY_ASSIGN(session::Session run, lesson::boot(*loaded.parsed.lesson));
  auto walk = std::make_unique<lesson::Walkthrough>(*std::move(loaded.parsed.lesson));
  RAFT_TRY(walk->begin(run));
  while (walk->step() + 1 < wanted.step && !walk->finished()) RAFT_TRY(walk->go_on(run));
  return OpenScene{std::move(run), std::move(walk)};
}

Result<Talk> Talk::begin(Setup setup) {
  for (std::size_t scene = 1; scene < setup.playlist.scenes.size(); ++scene)
    RAFT_TRY(open(setup, scene));
  RAFT_TRY_ASSIGN(OpenScene first, open(setup, 0));
  return Talk(std::move(setup), std::move(first));
}

Status Talk::go_to(std::size_t scene) {
  if (scene >= playlist().scenes.size()) return ok();
  RAFT_TRY_ASSIGN(open_, open(setup_, scene));
  scene_ = scene;
  ++runs_;
  return ok();
}

Status Talk::next() {
  begun_ = true;
  if (open_.walk != nullptr)
    return open_.walk->finished() ? go_to(scene_ + 1) : open_.walk->go_on(session());
  const bool spoken = playlist().scenes[scene_].file.empty();
  const auto moment = spoken ? std::nullopt : session().next(landmark_of(session()));
  return moment ? session().seek(session::AtPosition{*moment}) : go_to(scene_ + 1);
}

Status Talk::back() {
  if (open_.walk != nullptr && open_.walk->step() > 0) return open_.walk->back(session());
  const bool is_run = open_.walk == nullptr && !playlist().scenes[scene_].file.empty();
  const auto moment = is_run ? session().previous(landmark_of(session())) : std::nullopt;
  if (moment) return session().seek(session::AtPosition{*moment});
  return scene_ == 0 ? ok() : go_to(scene_ - 1);
}

Status Talk::carry_out(const std::string& order, host::Host& host) {
  if (order == "next") return host.put_away(session()) ? ok() : next();
  if (order == "back") return host.put_away(session()) ? ok() : back();
  if (const auto scene = number_after("scene ", order)) {
    host.put_away(session());
    return go_to(static_cast<std::size_t>(*scene));
  }
  if (const auto minutes = number_after("home ", order))
    return host.give_home(session(), *minutes, setup_.program);
  if (order == "cancel-home") {
    host.cancel_home();
    return ok();
  }
  if (constexpr std::string_view kAddress = "address ";
      order.starts_with(kAddress) && host.choose_address(order.substr(kAddress.size())))
    return ok();
  if (order == "again") return host.vote_again(session());
  const bool in_lesson = walk() != nullptr;
  if (order == "gremlins") return host.switch_game(room::GameKind::kGremlins, session(), in_lesson);
  if (order == "hand-over")
    return host.switch_game(room::GameKind::kSteering, session(), in_lesson);
  if (order != "code") return Error{Code::kInvalidArgument, "there is no order '" + order + "'"};
  host.switch_code(session());
  return ok();
}

void Talk::obey(const std::string& order, host::Host& host) {
  const Status done = carry_out(order, host);
  notice_ = done ? "" : done.error().message;
  pass(host, 0);
}

lesson::ClassQuestion Talk::question() const {
  return walk() != nullptr ? lesson::class_question(*walk()) : lesson::ClassQuestion{};
}

bool Talk::pass(host::Host& host, double seconds) {
  const std::uint64_t before = minutes();
  if (begun_) seconds_ += seconds;
  const bool played = host.play(session(), runs_, seconds);
  const bool has_lesson = walk() != nullptr;
  const bool heard = host.show(
      {covers().seen(session().view()), has_lesson ? walk()->lesson().title : playlist().title,
       has_lesson ? walk()->lesson().file : "", question()},
      seconds);
  if (std::string problem = host.take_problem(); !problem.empty()) notice_ = std::move(problem);
  return played || heard || minutes() != before;
}

room::Desk desk_of(Talk& talk, const host::Host& host, const scene::TextMeasure& measure) {
  return {.language = std::string(words::language_name(words::language())),
          .wall = wall_svg(talk, host, measure, 939, 528),
          .narrow_wall = wall_svg(talk, host, measure, 800, 600),
          .said = explain::cluster_sentence(talk.covers().seen(talk.session().view())),
          .notes = notes_html(talk, host),
          .tallies = host.polls().csv()};
}

}  // namespace desk
