#include "app/front_ends/pages/solving.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "app/explaining/explain/sentences.h"
#include "app/export/svg.h"
#include "app/front_ends/pages/html.h"
#include "app/pictures/desk_picture/logs.h"
#include "app/pictures/scene/term_mark.h"
#include "app/pictures/signs/message_words.h"
#include "app/pictures/signs/tokens.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/teller/narrate.h"
#include "app/simulation/teller/orders.h"
#include "app/simulation/teller/reason.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lines.h"

namespace pages {
namespace {

using words::tr;

bool fits_both(const Room& room) { return room.h >= 480; }

// The sign of a message, or else a dot in the colour of the node's term.
std::string move_sign(const scene::TextMeasure& measure, const sim::ClusterView& view,
                      const puzzle::Move& move, const sim::MessageView* message, bool dark) {
  constexpr float kSize = 32;
  scene::DisplayList list(measure);
  const scene::Pen pen{list, dark ? scene::dark_theme() : scene::light_theme()};
  if (message != nullptr) {
    picture::draw_wordless(picture::Brush(pen), {kSize / 2, kSize / 2}, 13,
                           picture::worded_message(view, *message, true));
  } else if (const sim::NodeView* node = view.node(move.node)) {
    scene::draw_term_badge(pen, kSize / 2, kSize / 2, 11, node->term);
  }
  return element("span", R"( class="glyph" aria-hidden="true")",
                 exporter::svg_of(list, kSize, kSize));
}

}  // namespace

Solving::Solving(puzzle::Game game, session::Session session, std::string name,
                 const scene::TextMeasure& measure, progress::Memory& memory)
    : game_(std::move(game)),
      session_(std::move(session)),
      name_(std::move(name)),
      measure_(measure),
      memory_(memory),
      canvas_(measure) {
  has_logs_ = game_.puzzle().is_about_logs() || scene::last_index(session_.view()) > 1;
}

Result<std::unique_ptr<Solving>> Solving::begin(puzzle::Puzzle puzzle, std::string name,
                                                const scene::TextMeasure& measure,
                                                progress::Memory& memory) {
  puzzle::Game game(std::move(puzzle));
  RAFT_TRY_ASSIGN(session::Session session, game.begin());
  return std::unique_ptr<Solving>(
      new Solving(std::move(game), std::move(session), std::move(name), measure, memory));
}

Status Solving::make(const sim::Command& command) {
  if (game_.solved()) return ok();
  RAFT_TRY(game_.make(session_, command));
  if (game_.solved() && !name_.empty()) memory_.remember_solved(name_, game_.count());
  return ok();
}

Status Solving::tap(scene::Point point) {
  // A finger is wider than a message, so take the nearest message within its reach.
  float nearest = 24;
  std::uint64_t message = 0;
  for (const scene::HitRegion& region : canvas_.hits()) {
    const float distance = region.distance_to(point);
    if (region.target.kind != scene::Target::Kind::kMessage || distance > nearest) continue;
    nearest = distance;
    message = region.target.message;
  }
  for (const puzzle::Move& move : game_.moves(session_)) {
    if (message != 0 && move.message == message &&
        std::holds_alternative<sim::Deliver>(move.command))
      return make(move.command);
  }
  return ok();
}

Status Solving::play(std::string_view lines) {
  RAFT_TRY_ASSIGN(const scenario::Script script, scenario::parse_script(lines, "moves"));
  for (const scenario::Statement& statement : script.statements) {
    RAFT_TRY_ASSIGN(const auto meant, scenario::resolve(statement, session_.view()));
    for (const scenario::Statement& one : meant) {
      if (const sim::Command* command = scenario::known_command(one)) RAFT_TRY(make(*command));
    }
  }
  return ok();
}

std::string Solving::kept() { return "play " + game_.solution(); }

Status Solving::act(std::string_view line) {
  const std::string_view word = lesson::take_word(line);
  drawn_ = false;
  if (word == "tap") return tap(take_point(line));
  if (word == "play") return play(line);
  if (word == "move") {
    const std::vector<puzzle::Move> moves = game_.moves(session_);
    const std::size_t number = take_number(line);
    return number < moves.size() ? make(moves[number].command) : unknown_act(word);
  }
  if (word == "undo" || word == "again") {
    while (game_.step_back(session_) && word == "again") {
    }
    canvas_.arrive();
  } else if (word == "hint") {
    hints_ = std::min(hints_, game_.puzzle().hints.size()) + 1;
  } else if (word == "logs") {
    logs_ = !logs_;
  } else {
    return unknown_act(word);
  }
  return ok();
}

std::string Solving::moves_html(const Room& room) {
  const std::vector<puzzle::Move> moves = game_.moves(session_);
  const sim::ClusterView& view = session_.view();
  std::string html;
  for (std::size_t i = 0; i < moves.size(); ++i) {
    const auto found = std::find_if(view.messages.begin(), view.messages.end(),
                                    [&](const auto& one) { return one.id == moves[i].message; });
    const sim::MessageView* message = found == view.messages.end() ? nullptr : &*found;
    const std::string words =
        words::move_words(moves[i].command, message, game_.puzzle().bounds.lost_disks);
    html += element(
        "button", attribute("data-act", "move " + std::to_string(i)),
        move_sign(measure_, view, moves[i], message, room.dark) + text_in("span", "", words) +
            (message == nullptr ? "" : text_in("small", "", tr("term {1}", message->term.value))));
  }
  return html.empty() ? text_in("p", "", tr("No moves are left.")) : html;
}

// Says what the last move has brought, and shows the hints that the player has asked for.
std::string Solving::news_html() const {
  const puzzle::Puzzle& puzzle = game_.puzzle();
  std::string html;
  if (game_.count() > 0 && !game_.made().back().refusals.empty()) {
    const sim::Fact& fact = game_.made().back().refusals.back().fact;
    const std::string what = tr("Raft holds: {1}", words::narrate(fact).what.text()),
                      reason = words::describe(fact.core).text();
    html +=
        element("p", "",
                text_in("strong", "", what) + (reason.empty() ? "" : escaped(" (" + reason + ")")));
  }
  if (game_.solved()) return html;
  const bool dead_end = drawn_ && lookout_.outlook().dead_end();
  if (dead_end) html += text_in("p", "", tr("The goal can no longer be reached from here."));
  if (hints_ > puzzle.hints.size()) {
    if (dead_end) return html;
    return html +
           text_in("p", "", puzzle::outlook_words(drawn_ ? lookout_.outlook() : puzzle::Outlook{}));
  }
  return hints_ == 0 ? html : html + prose_html(puzzle.hints[hints_ - 1].blocks, puzzle.file);
}

std::string Solving::result_html() const {
  const puzzle::Puzzle& puzzle = game_.puzzle();
  std::string html = element("h2", R"( tabindex="-1" data-focus)",
                             icon("check") + escaped(puzzle::verdict_words(puzzle))) +
                     text_in("p", "aside", puzzle::score_words(game_));
  for (const raft::Mistake mistake : puzzle.bounds.mistakes.list())
    html += text_in("p", "aside", tr("The broken rule: {1}", tr(raft::mistake_rule(mistake))));
  return html + prose_html(puzzle.behind, puzzle.file) +
         element("p", "", text_in("strong", "", puzzle.point));
}

Look Solving::look_in(const Room& room) const {
  Look look{.puzzle = true};
  look.logs = fits_both(room) ? has_logs_ : logs_;
  look.ring = fits_both(room) || !logs_;
  // A violation would give away which rule is missing.
  if (!game_.solved()) look.covers.add({lesson::Coverable::kChecks, {}});
  return look;
}

Frame Solving::still(const Room& room, double seconds) {
  Frame frame;
  frame.picture = canvas_.draw(session_, room, look_in(room), seconds);
  const bool begun = game_.count() > 0, solved = game_.solved();
  const std::string sentence = escaped(explain::cluster_sentence(canvas_.view()));
  frame.parts = {{"sentence", sentence},
                 {"said", begun ? sentence : ""},
                 {"note", canvas_.note()},
                 {"news", news_html()},
                 {"view", has_logs_ && !fits_both(room)
                              ? button({"logs", logs_ ? "ring" : "logs",
                                        tr(logs_ ? "Show the nodes" : "Show the logs"), "sign"})
                              : ""},
                 {"left", solved ? "" : escaped(puzzle::left_words(game_))},
                 {"moves", solved ? "" : moves_html(room)},
                 {"result", solved ? result_html() : ""},
                 {"score", button({"undo", "undo", tr("Undo"), "", begun}) +
                               text_in("span", "",
                                       tr("{1}, best is {2}", puzzle::count_words(game_.count()),
                                          game_.puzzle().fewest)) +
                               (solved ? button({"again", "again", tr("Start again")})
                                       : button({"hint", "bulb", tr("Hint"), "",
                                                 hints_ <= game_.puzzle().hints.size()}))}};
  if (begun) frame.state.emplace_back("begun");
  if (solved) frame.state.emplace_back("solved");
  return frame;
}

Frame Solving::frame(double seconds, const Room& room) {
  if (drawn_) lookout_.follow(game_);
  Frame frame = still(room, seconds);
  frame.moving = canvas_.moving() || !drawn_ || lookout_.busy();
  drawn_ = !canvas_.moving();
  return frame;
}

}  // namespace pages
