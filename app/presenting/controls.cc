#include "app/presenting/controls.h"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "app/presenting/for_class/close_ups.h"
#include "app/presenting/for_class/wall_words.h"
#include "app/presenting/lecture.h"
#include "app/presenting/live/class_offers.h"
#include "app/presenting/live/fresh_start.h"
#include "app/presenting/live/next_headline.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/node_names.h"

namespace presenting {
namespace {

using words::tr;

constexpr double kSecondsOfTickButton = 0.8;

struct Control {
  enum class Deed : std::uint8_t {
    kCommand,
    kPlay,
    kTick,
    kNext,
    kStepBack,
    kSheet,
    kAllNodes,
    kCloseUp,
    kAllColumns,
    kHealthy
  };
  QuickOffer offer;
  Deed deed = Deed::kCommand;
  int group = 0;

  bool enabled() const { return deed != Deed::kCommand || offer.command; }
};
using ControlList = std::vector<Control>;

std::vector<std::string> wall_names_in(const Controls::Context& context) {
  return context.lecture != nullptr ? context.lecture->names() : std::vector<std::string>();
}

std::vector<Button> buttons_of(const ControlList& controls, const Controls::Context& context) {
  const std::vector<std::string> names = wall_names_in(context);
  std::vector<Button> buttons;
  for (const Control& one : controls) {
    buttons.push_back({one.offer.name, lesson::with_names(one.offer.label, names),
                       lesson::with_names(one.offer.what, names), one.enabled(), one.group});
  }
  return buttons;
}

bool follows_script(const Controls::Context& context) {
  return context.lecture != nullptr && !context.lecture->improvises();
}

// Most steps of a script show their held messages as on their way.
bool class_sees_holds(const Controls::Context& context) {
  const story::Scene* scene =
      follows_script(context) ? context.lecture->press().in_outline() : nullptr;
  return scene == nullptr || subject_of(scene->focus, picture::Form::kRows).held;
}

Status leave_script(const Controls::Context& context) {
  return context.lecture != nullptr ? context.lecture->before_action() : ok();
}

// Tells one moment of one run from all others.
using RunMoment = std::tuple<std::uint64_t, std::size_t, sim::Position>;
RunMoment run_moment_of(Venue& venue) {
  const session::Session* const session = venue.session();
  if (session == nullptr) return {venue.runs(), 0, view_in(venue).position};
  return {venue.runs(), session->active_branch(), session->position()};
}

// The same without the time that has passed since the latest event.
using RunEvent = std::tuple<std::uint64_t, std::size_t, std::uint64_t>;
RunEvent event_of(const RunMoment& moment) {
  return {std::get<0>(moment), std::get<1>(moment), std::get<2>(moment).events};
}

bool hides_mistakes(const Controls::Context& context) {
  return context.lecture != nullptr ? context.lecture->hides_mistakes() : context.hides_mistakes;
}

bool can_reset(const Controls::Context& context) {
  return context.lecture != nullptr ? context.lecture->improvises()
                                    : WhatIf::can_reset(*context.venue.session());
}

QuickOffer tick_offer() { return {"tick", tr("Tick"), tr("Let one tick pass")}; }

}  // namespace

struct Controls::State {
  ControlList bar(const Context& context) const;
  ControlList more(const Context& context) const;
  ControlList of_node(const Context& context) const;
  Status start_time(const Context& context, Control::Deed deed);
  Status press_in_sheet(const Context& context, std::string_view name);
  void play_tick(Venue& venue, sim::Duration by);
  void open(const Context& context, CloseUpOf what);
  void stop();
  void notice_turn(const Context& context);

  raft::NodeId chosen;
  bool has_sheet = false;
  WhatIf what_if;
  bool keeps_layout = false;   // free play has the layout of the slide that it has left
  bool wants_columns = false;  // the lecturer has asked for the usual layout instead
  CloseUpOf close_up;
  CloseUps close_ups;
  std::optional<NextHeadline> next;
  std::optional<sim::Instant> tick_end;
  Flow flow;
  double speed = 0;
  RunMoment left_at;                  // where the motion has left the run
  std::optional<RunMoment> furthest;  // where Step back was first pressed
  // Where "What happens next" has begun, by where it has ended. It passes some stops of the record,
  // such as elections that fail again, and Step back must not end at those.
  std::map<RunEvent, sim::Position> came_from;
  sim::Position next_from;
  words::Phrase why_none;  // why nothing happens next; it holds only at `left_at`
  // The run, and the lecture's place and jumps, at the last look.
  std::optional<std::tuple<std::uint64_t, Lecture::Place, std::uint64_t>> turn;
};

ControlList Controls::State::bar(const Context& context) const {
  using enum Control::Deed;
  const sim::ClusterView& view = view_in(context.venue);
  const bool can_act = context.venue.session() != nullptr;
  ControlList all;
  const bool has_exhibit =
      can_act && follows_script(context) && context.lecture->press().sight.content.exhibit;
  all.push_back({{"step-back", tr("Step back"), tr("Go to the previous stop")}, kStepBack, 1});
  all.push_back({{"play", context.playing ? tr("Pause") : tr("Play"),
                  tr("Start or stop time. Long waits are skipped")},
                 kPlay,
                 1});
  all.push_back({{"next", tr("What happens next"), tr("Play up to the next headline")}, kNext, 1});
  if (close_up || !can_act) all.push_back({tick_offer(), kTick, 1});
  if (close_up || has_exhibit)
    all.push_back({{"all-nodes", tr("All nodes"), tr("Show the whole cluster")}, kAllNodes});
  if (!can_act) return all;
  if (const sim::NodeView* node = view.node(close_up.node)) {
    all.push_back({close_up_offer(*node), kCommand, 2});
  } else if (close_up.message != 0) {
    for (QuickOffer& offer : class_message_offers(view, close_up.message))
      all.push_back({std::move(offer), kCommand, 2});
  } else if (!has_exhibit && !close_up) {
    // These buttons stand in pairs.
    int count = 0;
    for (QuickOffer& offer : class_bar_offers(view, chosen, class_sees_holds(context)))
      all.push_back({std::move(offer), kCommand, 2 + count++ / 2});
  }
  all.push_back(
      {{"what-if", tr("What if…"), tr("Change the world, or switch off a rule")}, kSheet, 5});
  // A button whose command is missing is disabled.
  if (hides_mistakes(context)) {
    all.back().deed = kCommand;
    all.back().offer.what = tr("The sheet would show a mistake that is still hidden");
  }
  return all;
}

ControlList Controls::State::more(const Context& context) const {
  if (context.venue.session() == nullptr) return {};
  ControlList all = {{tick_offer(), Control::Deed::kTick, 2}};
  for (QuickOffer& offer : class_more_offers(view_in(context.venue), chosen))
    all.push_back({std::move(offer)});
  if (keeps_layout) {
    all.push_back({{"columns", tr("Logs and stores"),
                    tr("Show each node's log, commit index, applied index and store")},
                   Control::Deed::kAllColumns});
  }
  all.push_back({{"healthy", tr("Healthy cluster"),
                  tr("Start again with a leader, two writes and no faults")},
                 Control::Deed::kHealthy,
                 1});
  return all;
}

ControlList Controls::State::of_node(const Context& context) const {
  const sim::ClusterView& view = view_in(context.venue);
  const sim::NodeView* node = view.node(chosen);
  ControlList all;
  if (node == nullptr || close_up) return all;
  if (context.venue.session() != nullptr) {
    for (QuickOffer& offer : class_node_offers(view, *node)) all.push_back({std::move(offer)});
  }
  all.push_back({{"close-up", tr("Close-up"), tr("Show its memory, its disk and its store")},
                 Control::Deed::kCloseUp});
  return all;
}

void Controls::State::stop() {
  next.reset();
  tick_end.reset();
  why_none = {};
  speed = 0;
}

void Controls::State::notice_turn(const Context& context) {
  const Lecture* const lecture = context.lecture;
  const std::tuple now(context.venue.runs(),
                       lecture != nullptr ? lecture->place() : Lecture::Place{},
                       lecture != nullptr ? lecture->jumps() : 0);
  if (std::exchange(turn, now).value_or(now) != now) {
    furthest.reset();
    came_from.clear();
    chosen = {};
    close_up = {};
    wants_columns = has_sheet = false;
    stop();
  }
  if (context.playing || left_at != run_moment_of(context.venue)) stop();
}

void Controls::State::open(const Context& context, CloseUpOf what) {
  notice_turn(context);
  if (context.lecture != nullptr) context.lecture->arrive();
  stop();
  context.playing = false;
  chosen = {};
  has_sheet = false;
  close_up = what;
}

void Controls::State::play_tick(Venue& venue, sim::Duration by) {
  const sim::Instant to = std::min(*tick_end, view_in(venue).position.at + by);
  if (venue.session() != nullptr) {
    venue.session()->run_until(to);
  } else {
    venue.trace()->run_until(to);
  }
  // A trace or the recording of an own core may end sooner.
  if (to == *tick_end || view_in(venue).position.at < to) tick_end.reset();
}

Status Controls::State::start_time(const Context& context, Control::Deed deed) {
  using enum Control::Deed;
  if (deed == kNext && next) return ok();
  if (deed == kTick && tick_end) play_tick(context.venue, sim::ticks(1));
  stop();
  if (std::exchange(context.playing, false) && deed == kPlay) return ok();
  // After Step back, Next plays the same run again, up to where the class has been.
  const RunMoment here = run_moment_of(context.venue);
  const bool retraces = furthest && std::get<0>(*furthest) == std::get<0>(here) &&
                        std::get<1>(*furthest) == std::get<1>(here) &&
                        std::get<2>(here).events < std::get<2>(*furthest).events;
  if (!retraces) furthest.reset();
  if (deed == kStepBack) {
    furthest = furthest.value_or(here);
    const auto known = came_from.find(event_of(here));
    if (known == came_from.end()) return go_to_previous_stop(context.venue);
    const session::AtPosition before{known->second};
    return context.venue.session() != nullptr ? context.venue.session()->seek(before)
                                              : context.venue.trace()->go_to(before);
  }
  if (deed != kNext || !retraces) RAFT_TRY(leave_script(context));
  context.playing = deed == kPlay;
  if (deed == kTick) tick_end = view_in(context.venue).position.at + sim::ticks(1);
  if (deed == kNext) {
    next.emplace(context.venue);
    next_from = view_in(context.venue).position;
    chosen = {};
  }
  left_at = run_moment_of(context.venue);
  return ok();
}

Status Controls::State::press_in_sheet(const Context& context, std::string_view name) {
  if (name == kCloseSheetButton) {
    has_sheet = false;
    return ok();
  }
  const bool stands = !context.playing && !next && !tick_end;
  stop();
  chosen = {};
  session::Session& session = *context.venue.session();
  WhatIf& switches = context.what_if != nullptr ? *context.what_if : what_if;
  if (name == kResetButton) {
    if (!can_reset(context)) return Error{Code::kUnavailable, tr("You have changed nothing")};
    context.playing = false;
    return context.lecture != nullptr ? context.lecture->next(false) : switches.reset(session);
  }
  if (name == kDialectButton && session.cluster().config().program == nullptr) {
    const raft::Dialect other = other_dialect(session.view());
    context.playing = false;
    if (context.lecture != nullptr && !context.lecture->borrows_run())
      return context.lecture->start_anew(other);
    if (context.offer_new_run) {
      context.offer_new_run(other);
      return ok();
    }
  }
  const WhatIf::Act plain = [&session](const sim::Command& one) { return session.act(one); };
  const auto run = [&] {
    return switches.press(session, name, stands, context.act ? context.act : plain);
  };
  return context.lecture != nullptr ? context.lecture->as_one_action(run) : run();
}

Controls::Controls() : state_(std::make_unique<State>()) {}
Controls::Controls(Controls&&) noexcept = default;
Controls& Controls::operator=(Controls&&) noexcept = default;
Controls::~Controls() = default;

std::vector<Button> Controls::bar(const Context& context) const {
  return buttons_of(state_->bar(context), context);
}

std::vector<Button> Controls::more(const Context& context) const {
  return buttons_of(state_->more(context), context);
}

std::vector<Button> Controls::node_buttons(const Context& context) const {
  return buttons_of(state_->of_node(context), context);
}

picture::Sheet Controls::sheet(const Context& context) const {
  if (!has_sheet() || context.venue.session() == nullptr || hides_mistakes(context)) return {};
  picture::Sheet sheet = what_if_sheet(view_in(context.venue), can_reset(context));
  for (picture::SheetRow& row : sheet.rows) {
    for (picture::ButtonFace& button : row.buttons)
      button.what = lesson::with_names(button.what, wall_names_in(context));
  }
  return sheet;
}

bool Controls::has_sheet() const { return state_->has_sheet; }

Status Controls::press(const Context& context, std::string_view name) {
  using enum Control::Deed;
  State& state = *state_;
  state.notice_turn(context);
  if (context.lecture != nullptr) context.lecture->arrive();
  if (name.starts_with(kSheetPrefix) && context.venue.session() != nullptr)
    return state.press_in_sheet(context, name);
  std::optional<Control> found;
  for (const ControlList& list :
       {state.bar(context), state.more(context), state.of_node(context)}) {
    for (const Control& one : list) {
      if (one.offer.name == name) found = one;
    }
  }
  if (!found) return Error{Code::kNotFound, tr("There is no button “{1}” now", std::string(name))};
  if (!found->enabled())
    return Error{Code::kUnavailable, lesson::with_names(found->offer.what, wall_names_in(context))};
  if (found->deed == kCommand) return act(context, {*found->offer.command});
  if (found->deed == kSheet) {
    state.has_sheet = !state.has_sheet;
    state.close_up = {};
    return ok();
  }
  if (found->deed == kAllNodes)
    return std::exchange(state.close_up, {}) ? ok() : leave_script(context);
  if (found->deed == kCloseUp) {
    open_node(context, state.chosen);
    return ok();
  }
  if (found->deed == kAllColumns) {
    state.wants_columns = true;
    return ok();
  }
  if (found->deed != kHealthy) return state.start_time(context, found->deed);
  RAFT_TRY(context.lecture != nullptr ? context.lecture->start_healthy()
                                      : branch_off_healthy(*context.venue.session()));
  state.open(context, {});
  return ok();
}

Status Controls::act(const Context& context, const std::vector<sim::Command>& commands) {
  state_->notice_turn(context);
  if (context.venue.session() == nullptr)
    return Error{Code::kUnavailable, tr("A trace is read-only")};
  if (commands.empty()) return ok();
  state_->stop();
  const auto run = [&]() -> Status {
    for (const sim::Command& command : commands)
      RAFT_TRY(context.act ? context.act(command) : context.venue.session()->act(command));
    return ok();
  };
  RAFT_TRY(context.lecture != nullptr ? context.lecture->as_one_action(run) : run());
  state_->chosen = {};
  return ok();
}

void Controls::choose(raft::NodeId node) { state_->chosen = node; }
raft::NodeId Controls::chosen() const { return state_->chosen; }

void Controls::open_node(const Context& context, raft::NodeId node) {
  state_->open(context, {.node = node});
}

void Controls::open_message(const Context& context, std::uint64_t id) {
  state_->open(context, {.message = id});
}

bool Controls::has_close_up() const { return static_cast<bool>(state_->close_up); }
bool Controls::close() {
  return std::exchange(state_->has_sheet, false) || std::exchange(state_->close_up, {});
}

bool Controls::moving() const { return state_->next || state_->tick_end; }
double Controls::ticks_per_second() const { return state_->speed; }

void Controls::pass(const Context& context, double seconds, const std::function<bool()>& has_time) {
  // The first frame after a long rest must not skip the motion.
  constexpr double kLongestFrame = 0.25;
  State& state = *state_;
  state.notice_turn(context);
  if (!moving()) return;
  const double passed = std::min(seconds, kLongestFrame);
  const sim::Instant from = view_in(context.venue).position.at;
  if (state.next) {
    state.next->pass(context.venue, passed, has_time);
    state.why_none = state.next->why_none();
    if (state.next->over()) state.next.reset();
    if (!state.next && state.next_from.events < view_in(context.venue).position.events)
      state.came_from[event_of(run_moment_of(context.venue))] = state.next_from;
  } else {
    state.play_tick(context.venue, state.flow.due(passed, 1 / kSecondsOfTickButton));
  }
  state.left_at = run_moment_of(context.venue);
  // The slices do not fit the frames exactly, and that must not make the messages' words flicker.
  constexpr double kSlowStep = 0.05;
  const double ticks =
      static_cast<double>((view_in(context.venue).position.at - from).millis) / 1000;
  const double speed = passed > 0 ? (ticks - kSlowStep) / passed : 0;
  state.speed = moving() ? std::max(1.0, speed) : 0;
}

void Controls::show(const Context& context, const Stage& stage, Sight& sight) {
  State& state = *state_;
  state.notice_turn(context);
  if (state.wants_columns) sight.left_deck = nullptr;
  state.keeps_layout = sight.left_deck != nullptr;
  // The sheet lies where the reasons would stand.
  if (has_sheet() && !sight.content.reasons.empty()) {
    const picture::Reason reason = std::exchange(sight.content.reasons, {}).front();
    sight.words.text = {{{tr("“{1}”", reason.words)}}};
  }
  if (!state.close_up && state.why_none.empty()) return;
  const std::vector<std::string> names = wall_names_in(context);
  if (state.close_up) {
    picture::Content content = content_of(stage, {.names = names, .numbers = true});
    content.warning = sight.content.warning;
    content.violated = sight.content.violated;
    content.changes = sight.content.changes;
    auto words = state.close_ups.show(stage, context.venue.session(), state.close_up, content);
    if (!words) {
      state.close_up = {};
      return;
    }
    words->clock = clock_of(stage.view(), sight.fleeting);
    sight = {.content = std::move(content), .words = *std::move(words), .fleeting = sight.fleeting};
  }
  if (state.why_none.empty()) return;
  const bool keeps_headline = state.close_up || sight.words.alarmed || stage.covers().any() ||
                              context.secrets.unfinished != nullptr;
  explain::Headline said =
      keeps_headline ? explain::Headline{} : explain::situation_of(stage.view());
  // The last sentence says what would help.
  if (said.next.size() > 1) said.next.erase(said.next.begin(), said.next.end() - 1);
  said.next.insert(said.next.begin(), state.why_none);
  picture::Words words = words_for_class(said, names, sight.content);
  if (!words.headline.empty()) sight.words.headline = std::move(words.headline);
  sight.words.text = std::move(words.text);
}

}  // namespace presenting
