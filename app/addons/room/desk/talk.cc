#include "app/addons/room/desk/talk.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <string_view>

#include "app/addons/room/wall/wall.h"
#include "app/export/svg.h"
#include "app/pictures/class_picture/description.h"
#include "app/presenting/live/wall_names.h"
#include "app/presenting/offers.h"
#include "app/presenting/play.h"
#include "app/simulation/analysis/reach.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/support/files/text_file.h"
#include "app/support/words/tr.h"

namespace desk {
namespace {

// Free play is slow enough for a class to read the messages.
constexpr double kFreeTicksPerSecond = 1;

std::optional<std::uint64_t> number_after(std::string_view word, const std::string& order) {
  return order.starts_with(word) ? scenario::to_number(order.substr(word.size())) : std::nullopt;
}

Error no_such_order(const std::string& order) {
  return {Code::kInvalidArgument, "there is no order '" + order + "'"};
}

// The orders `do NAME` are for scripts; the page sends `button NAME`. Here `crash` restarts a node
// that is down, and `partition` heals a cut.
std::optional<sim::Command> command_to_do(const std::string& name, const sim::ClusterView& view,
                                          raft::NodeId chosen) {
  const presenting::BarOffers bar = presenting::bar_offers(view, view.leader);
  const bool has_cut = analysis::has_any_cut(view);
  if (name == "write") return bar.write.command;
  if (name == "compact") return bar.compact.command;
  if (name == "crash") return bar.restart.command ? bar.restart.command : bar.crash.command;
  if (name == "partition") return has_cut ? bar.heal.command : bar.partition.command;
  const sim::NodeView* node = view.node(chosen);
  if (node == nullptr) return std::nullopt;
  const presenting::Offers offers(*node, view);
  if (name == "crash-node") return offers.crash_or_restart().command;
  if (name == "cut-off-node" && view.nodes.size() > 1) return presenting::cut_off(view, chosen);
  if (name == "write-at-node" && offers.write().possible()) return offers.write().command;
  return std::nullopt;
}

}  // namespace

Result<Talk> Talk::begin(lesson::Playlist playlist, std::string program) {
  for (std::size_t i = 0; i < playlist.scenes.size(); ++i) {
    const lesson::Scene& scene = playlist.scenes[i];
    if (files::ending_of(scene.file) == ".jsonl")
      return Error{Code::kInvalidArgument, lesson::path_of(playlist, scene) +
                                               ": a room cannot show a trace; start it without a "
                                               "lecture, and open that in the window"};
    if (i > 0) RAFT_TRY(presenting::open_scene(playlist, i));
  }
  auto venue = std::make_unique<presenting::OwnVenue>();
  RAFT_TRY_ASSIGN(presenting::Lecture lecture,
                  presenting::Lecture::begin(std::move(playlist), *venue));
  return Talk(std::move(venue), std::move(lecture), std::move(program));
}

Status Talk::turn(const std::string& order, host::Host& host) {
  // As in the window, the first press only brings the picture back.
  if ((order == "next" || order == "back") && std::exchange(state_.black, false)) return ok();
  state_.playing = false;
  const bool covered = host.put_away(session()) || state_.ended;
  state_.ended = order == "end";
  if (const auto scene = number_after("scene ", order))
    return lecture_.go_to({static_cast<std::size_t>(*scene), 0});
  if (const auto press = number_after("press ", order))
    return lecture_.go_to({lecture_.place().scene, static_cast<std::size_t>(*press)});
  if (covered || state_.ended) return ok();
  if (order == "back") return lecture_.back();
  begun_ = true;
  return lecture_.next(true);
}

// Only commands are taken: a line such as `until` could keep the room busy for minutes.
Status Talk::run_line(const std::string& line) {
  lecture_.arrive();
  const scenario::ParsedWords parsed = scenario::parse_words(
      presenting::without_wall_names(line, lecture_.names()), &session().view());
  if (parsed.error) return Error{Code::kInvalidArgument, parsed.error->message.english()};
  std::vector<sim::Command> commands;
  for (const scenario::Statement& statement : parsed.statements) {
    const auto* command = std::get_if<sim::Command>(&statement.what);
    if (command == nullptr)
      return Error{Code::kInvalidArgument,
                   words::tr("Type a command, such as crash n1. The buttons let time pass")};
    commands.push_back(*command);
  }
  return controls_.act(context(), commands);
}

Status Talk::improvise(const std::string& order, host::Host& host) {
  host.put_away(session());
  state_.ended = false;
  if (const auto message = number_after("message ", order)) {
    controls_.open_message(context(), *message);
    return ok();
  }
  const std::string rest = order == "play" ? order : order.substr(order.find(' ') + 1);
  if (order.starts_with("type ")) return run_line(rest);
  if (order == "play" || order.starts_with("button ")) return controls_.press(context(), rest);
  const auto command = command_to_do(rest, session().view(), controls_.chosen());
  controls_.choose({});
  return command ? controls_.act(context(), {*command}) : no_such_order(order);
}

Status Talk::order_room(const std::string& order, host::Host& host) {
  if (const auto minutes = number_after("home ", order)) {
    lecture_.arrive();
    return host.give_home(session(), *minutes, program_);
  }
  // Esc sends this order.
  if (order == "cancel-home") {
    controls_.close();
    host.cancel_home();
    return ok();
  }
  if (constexpr std::string_view kAddress = "address ";
      order.starts_with(kAddress) && host.choose_address(order.substr(kAddress.size())))
    return ok();
  if (order == "again") return host.vote_again(session());
  if (order == "gremlins" || order == "hand-over") {
    lecture_.arrive();
    controls_ = {};
    state_.playing = state_.ended = false;
    pass(host, 0);  // the run may have arrived at a question
    return host.switch_game(
        order == "gremlins" ? room::GameKind::kGremlins : room::GameKind::kSteering, session(),
        lecture_.script().lesson.has_value());
  }
  if (order != "code") return no_such_order(order);
  host.switch_code(session());
  return ok();
}

Status Talk::carry_out(const std::string& order, host::Host& host) {
  // As in the window, Space and Enter turn the page. In free play, Space starts and stops time.
  if (order == "space") return carry_out(lecture_.improvises() ? "play" : "next", host);
  if (order == "enter") return lecture_.improvises() ? ok() : carry_out("next", host);
  if (order == "next" || order == "back" || order == "end" || number_after("scene ", order) ||
      number_after("press ", order))
    return turn(order, host);
  if (order == "play" || order.starts_with("do ") || order.starts_with("button ") ||
      order.starts_with("type ") || number_after("message ", order))
    return improvise(order, host);
  if (const auto node = number_after("node ", order)) {
    controls_.choose({controls_.chosen().value == *node ? 0 : *node});
    if (controls_.has_close_up()) controls_.open_node(context(), {*node});
  } else if (order == "freeze") {
    state_.frozen = !state_.frozen && !state_.black;
  } else if (order == "black") {
    state_.black = !state_.black;
    state_.frozen = false;
  } else {
    return order_room(order, host);
  }
  return ok();
}

void Talk::obey(const std::string& order, host::Host& host) {
  const Status done = carry_out(order, host);
  state_.notice = done ? "" : done.error().message;
  pass(host, 0);
}

bool Talk::pass(host::Host& host, double seconds) {
  const std::uint64_t before = state_.minutes();
  if (begun_ && !state_.ended) state_.seconds += seconds;
  undrawn_ += seconds;
  const bool moves = lecture_.moving() || state_.playing || controls_.moving();
  lecture_.pass(seconds);
  // The phones must get their answers during a long skip, too.
  const auto has_time = [end = std::chrono::steady_clock::now() + std::chrono::milliseconds(50)] {
    return std::chrono::steady_clock::now() < end;
  };
  const auto advance = [&](sim::Duration by) {
    session().tick(by);
    return has_time();
  };
  controls_.pass(context(), seconds, has_time);
  double speed = controls_.ticks_per_second();
  if (state_.playing) {
    using enum presenting::PlayStyle;
    speed = presenting::play_frame(
        session(), pace_, skip_,
        {host.game() != nullptr ? kEven : kForClass, seconds, kFreeTicksPerSecond}, advance);
  }
  const bool played = host.play(session(), venue_->runs(), seconds);
  if (played && host.game() != nullptr) speed = host.game()->ticks_per_second();
  sight_ = lecture_.show({seconds, speed, host.game() != nullptr});
  if (lecture_.meets_violation()) state_.playing = false;
  controls_.show(context(), lecture_.stage(), sight_);
  presenting::Board board = lecture_.board();
  if (state_.ended) {
    board = {lecture_.playlist().title};
    sight_ = {.words = {.headline = board.title}};
  }
  const bool heard =
      host.show({lecture_.stage().view(), board, &sight_, state_.frozen || state_.black}, seconds);
  wall::add_room(sight_, {&host}, board.question.decided);
  if (std::string problem = host.take_problem(); !problem.empty())
    state_.notice = std::move(problem);
  return moves || played || heard || (walls_.front().glide.moving() && !state_.frozen) ||
         state_.minutes() != before;
}

void Talk::draw(Wall& shape, const host::Host& host, const scene::TextMeasure& measure) {
  if (state_.frozen) return;
  scene::DisplayList list(measure);
  const scene::Pen pen{list, scene::projector_theme()};
  if (jumps_ != lecture_.jumps()) shape.glide.jump();
  shape.glide.pass(undrawn_);
  if (state_.black) {
    list.rect(shape.box, 0, {.fill = {0, 0, 0, 255}});
  } else if (wall::invites(&host)) {
    wall::draw_invitation(pen, shape.box, host);
  } else {
    sight_.draw(pen, picture::slide_frame(shape.box), &shape.glide);
  }
  shape.svg = exporter::svg_of(list, shape.box.w, shape.box.h);
}

presenting::Lecture::Upcoming Talk::upcoming(const host::Host& host) {
  return lecture_.upcoming(wall::covers(&host) || state_.ended);
}

room::Desk Talk::desk(const host::Host& host, const scene::TextMeasure& measure) {
  for (Wall& shape : walls_) draw(shape, host, measure);
  jumps_ = lecture_.jumps();
  undrawn_ = 0;
  std::string next;
  if (const presenting::Lecture::Upcoming press = upcoming(host); press.sight != nullptr) {
    const presenting::Sight sight = wall::preview(*press.sight, {&host}, press.answers);
    const scene::Box& box = walls_.front().box;
    scene::DisplayList list(measure);
    sight.draw({list, scene::projector_theme()}, picture::slide_frame(box));
    next = exporter::svg_of(list, box.w, box.h);
  }
  if (!state_.frozen && !state_.black) {
    said_ = sight_.words.headline;
    for (const std::string& sentence : picture::description_of(sight_.content, sight_.needs().form))
      said_ += " " + sentence;
  }
  return {.language = std::string(words::language_name(words::language())),
          .wall = walls_[0].svg,
          .narrow_wall = walls_[1].svg,
          .said = said_,
          .notes = notes_html(*this, host, next),
          .tallies = host.polls().csv()};
}

}  // namespace desk
