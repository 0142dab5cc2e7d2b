#include "app/front_ends/desk/talk.h"

#include <utility>

#include "app/explaining/explain/sentences.h"
#include "app/simulation/scenario/cursor.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/play.h"

namespace desk {
namespace {

std::optional<std::uint64_t> number_after(std::string_view word, const std::string& order) {
  return order.starts_with(word) ? scenario::to_number(order.substr(word.size())) : std::nullopt;
}

}  // namespace

Result<Talk::OpenScene> Talk::open(const Setup& setup, const presenting::SceneStart& start) {
  using Kind = presenting::SceneStart::Kind;
  if (start.kind == Kind::kSpoken) {
    RAFT_TRY_ASSIGN(session::Session fresh, session::Session::start({}));
    return OpenScene{std::move(fresh), nullptr};
  }
  const std::string& path = start.path;
  if (start.kind == Kind::kTrace)
    return Error{Code::kInvalidArgument, path +
                                             ": a room cannot show a trace; start it without a "
                                             "playlist, and open that in the window"};
  if (start.kind != Kind::kLesson) {
    RAFT_TRY_ASSIGN(session::Session run, setup.open_run(path, start.at));
    return OpenScene{std::move(run), nullptr};
  }
  lesson::Loaded loaded = lesson::load_lesson(path);
  if (loaded.error) return *loaded.error;
  if (!loaded.parsed.lesson) return Error{Code::kInvalidArgument, loaded.parsed.errors.front()};
  RAFT_TRY_ASSIGN(session::Session run, lesson::boot(*loaded.parsed.lesson));
  auto walk = std::make_unique<lesson::Walkthrough>(*std::move(loaded.parsed.lesson));
  RAFT_TRY(walk->begin(run));
  while (walk->step() < start.step && !walk->finished()) RAFT_TRY(walk->go_on(run));
  return OpenScene{std::move(run), std::move(walk)};
}

Result<Talk> Talk::begin(Setup setup) {
  RAFT_TRY_ASSIGN(OpenScene empty, open(setup, {}));
  Talk talk(std::move(setup), std::move(empty));
  for (std::size_t scene = 1; scene < talk.playlist().scenes.size(); ++scene)
    RAFT_TRY(talk.go_to(scene));
  RAFT_TRY(talk.go_to(0));
  return talk;
}

Status Talk::go_to(std::size_t scene) {
  return lecture_.go_to(scene, [this](const presenting::SceneStart& start) -> Status {
    RAFT_TRY_ASSIGN(open_, open(setup_, start));
    ++runs_;
    return ok();
  });
}

Status Talk::next() {
  begun_ = true;
  const auto moment = session().next(presenting::landmark_of(session()));
  if (const auto scene = lecture_.next(walk(), moment.has_value())) return go_to(*scene);
  if (open_.walk != nullptr) return open_.walk->go_on(session());
  return moment ? session().seek(session::AtPosition{*moment}) : ok();
}

Status Talk::back() {
  const auto moment = session().previous(presenting::landmark_of(session()));
  if (const auto scene = lecture_.previous(walk(), moment.has_value())) return go_to(*scene);
  if (open_.walk != nullptr) return open_.walk->back(session());
  return moment ? session().seek(session::AtPosition{*moment}) : ok();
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
  stage_.arrive();
  pass(host, 0);
}

presenting::Secrets Talk::secrets() const {
  if (walk() == nullptr) return {};
  return {lesson::covers_of(*walk()), walk()->finished() ? nullptr : walk()};
}

bool Talk::pass(host::Host& host, double seconds) {
  const std::uint64_t before = minutes();
  if (begun_) seconds_ += seconds;
  const bool played = host.play(session(), runs_, seconds);
  if (std::exchange(detours_, host.detours()) != host.detours()) stage_.arrive();
  presenting::check_answers(session());
  const bool points = walk() != nullptr && host.game() == nullptr;
  stage_.show(session(), secrets().covers,
              presenting::pointed_by(points ? walk()->focus() : nullptr));
  const bool heard = host.show(host::shown_of(stage_, board()), seconds);
  if (std::string problem = host.take_problem(); !problem.empty()) notice_ = std::move(problem);
  return played || heard || minutes() != before;
}

room::Desk desk_of(Talk& talk, const host::Host& host, const scene::TextMeasure& measure) {
  return {.language = std::string(words::language_name(words::language())),
          .wall = wall_svg(talk, host, measure, 939, 528),
          .narrow_wall = wall_svg(talk, host, measure, 800, 600),
          .said = explain::cluster_sentence(talk.stage().view()),
          .notes = notes_html(talk, host),
          .tallies = host.polls().csv()};
}

}  // namespace desk
