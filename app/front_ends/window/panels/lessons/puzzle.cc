// The puzzle beside the ring: its story, what is to come about, the moves there are, and what Raft
// made of the last one.
#include <algorithm>
#include <utility>

#include "app/front_ends/window/learning/puzzle_run.h"
#include "app/front_ends/window/panels/lessons/lessons.h"
#include "app/front_ends/window/panels/pages/pane.h"
#include "app/front_ends/window/widgets/rich_text.h"
#include "app/pictures/scene/entry_label.h"
#include "app/pictures/scene/ring.h"
#include "app/support/words/reason.h"

namespace ui {
namespace {

using scene::Anchor;
using scene::Face;

constexpr float kPuzzleFooter = 64;

std::string name(raft::NodeId node) { return scene::node_name(node); }

// What a move is called in the list.
struct MoveWords {
  const sim::ClusterView& view;
  const puzzle::Puzzle& puzzle;
  std::uint64_t message;

  std::string operator()(const sim::Campaign& move) const {
    return tr("{1} starts an election", name(move.node));
  }
  std::string operator()(const sim::Request& move) const {
    return move.operation == sim::Operation::kPut
               ? tr("A client writes {1} at {2}", move.key + "=" + move.value, name(move.via))
               : tr("A client reads {1} at {2}", move.key, name(move.via));
  }
  std::string operator()(const sim::Sync& move) const {
    return tr("The disk of {1} stores its oldest write", name(move.node));
  }
  std::string operator()(const sim::Crash& move) const {
    return puzzle.bounds.lost_disks ? tr("{1} crashes, and its disk is gone", name(move.node))
                                    : tr("{1} crashes, and starts again", name(move.node));
  }
  std::string operator()(const sim::Transfer& move) const {
    return tr("{1} hands over to {2}", name(view.leader), name(move.node));
  }
  std::string operator()(const sim::Compact& move) const {
    return tr("{1} compacts its log", name(move.node));
  }
  std::string operator()(const sim::Change& move) const {
    const raft::ConfChangeSingle& change = move.change.changes.front();
    return change.type == raft::ConfChangeType::kRemoveNode
               ? tr("{1} leaves the cluster", name(change.node))
               : tr("{1} joins the cluster again", name(change.node));
  }
  std::string operator()(const sim::Deliver&) const { return arrives(); }
  std::string operator()(const sim::Duplicate&) const {
    return tr("{1}, and a copy stays under way", arrives());
  }
  template <class Other>
  std::string operator()(const Other&) const {
    return "";
  }

 private:
  std::string arrives() const {
    const sim::MessageView* found = find_message(view, message);
    if (found == nullptr) return "";
    std::string words = scene::message_words(*found);
    if (found->message != nullptr && !found->message->entries.empty()) {
      words.clear();
      for (const raft::EntryPtr& entry : found->message->entries)
        words += (words.empty() ? "" : ", ") + scene::entry_label(*entry);
    }
    return tr("{1} to {2}: {3}", scene::endpoint_name(found->from), scene::endpoint_name(found->to),
              words);
  }
};

class PuzzlePane {
 public:
  PuzzlePane(PanelContext& c, PuzzleRun& run, Surface& s)
      : c_(c),
        run_(run),
        game_(run.game()),
        s_(s),
        t_(s.t()),
        x_(guide_margin(c.layout)),
        w_(s.w() - 2 * x_),
        look_{c.layout.small ? 15.0f : 16.0f, c.layout.small ? 22.0f : 24.0f, t_.ink, run.path()} {}

  float draw() {
    float y = draw_head();
    if (game_.solved()) return draw_solved(y);
    y = prose(game_.puzzle().story, y);
    y = draw_task(y);
    y = draw_hints(y);
    return draw_moves(y);
  }

 private:
  float prose(const std::vector<lesson::Block>& blocks, float y) {
    return draw_blocks(s_, x_, y + look_.lead * 0.75f, blocks, w_, look_) - look_.lead * 0.4f;
  }

  float draw_head() {
    const std::uint64_t count = game_.count();
    const std::string moves = tr(count == 1 ? "{1} move" : "{1} moves", count);
    const std::string progress =
        tr("{1}, the fewest are {2}", moves, std::to_string(game_.puzzle().fewest));
    return draw_steps(draw_guide_head(s_, x_, w_, run_.number(), progress, game_.puzzle().title) -
                      12);
  }

  // A bar for each of the fewest moves, and what was made of them.
  float draw_steps(float y) {
    const std::uint64_t count = game_.count(), fewest = game_.puzzle().fewest;
    const std::uint64_t shown = std::max(count, fewest);
    const float gap = shown > 20 ? 2.0f : 5.0f;
    const float each =
        std::max(2.0f, (w_ - gap * static_cast<float>(shown - 1)) / static_cast<float>(shown));
    for (std::uint64_t i = 0; i < shown; ++i) {
      const float x = x_ + (each + gap) * static_cast<float>(i);
      s_.list().rect({x, y, each, 4}, 2,
                     {.fill = i >= count   ? t_.divider
                              : i < fewest ? t_.accent
                                           : t_.danger});
    }
    return y + 14;
  }

  float draw_task(float y) {
    const float top = y + 8;
    s_.list().text(x_ + 14, top + 18, tr("Your task"), {.size = 13, .color = t_.ink2});
    ProseLook look{look_.size + 1, look_.lead, t_.ink};
    std::vector<lesson::Block> task = game_.puzzle().task;
    for (lesson::Block& block : task) {
      for (lesson::Span& span : block.text) span.strong = true;
    }
    const float end = draw_blocks(s_, x_ + 14, top + 42, task, w_ - 14, look) - look.lead + 8;
    s_.list().rect({x_, top + 4, 4, end - top - 4}, 2, {.fill = t_.accent});
    return draw_left(end + 4);
  }

  // Of the moves that are counted, what there is still.
  float draw_left(float y) {
    const puzzle::Left left = game_.left();
    const explore::Bounds& bounds = game_.puzzle().bounds;
    std::string out;
    const auto add = [&](const char* one, const char* more, std::uint64_t count,
                         std::uint64_t most) {
      if (most == 0) return;
      out += (out.empty() ? "" : " · ") + tr(count == 1 ? one : more, count);
    };
    add(tr_later("{1} election"), tr_later("{1} elections"), left.elections, bounds.campaigns);
    add(tr_later("{1} write"), tr_later("{1} writes"), left.writes, bounds.writes);
    add(tr_later("{1} read"), tr_later("{1} reads"), left.reads, bounds.reads);
    add(tr_later("{1} crash"), tr_later("{1} crashes"), left.crashes, bounds.crashes);
    add(tr_later("{1} copy"), tr_later("{1} copies"), left.duplicates, bounds.duplicates);
    add(tr_later("{1} change of members"), tr_later("{1} changes of members"), left.changes,
        bounds.changes);
    add(tr_later("{1} handover"), tr_later("{1} handovers"), left.transfers, bounds.transfers);
    add(tr_later("{1} compaction"), tr_later("{1} compactions"), left.compactions,
        bounds.compactions);
    const scene::Style small{.size = 13, .color = t_.ink2};
    y = paragraph(s_, x_, y + 22, tr("You have left: {1}", out), w_, small, 19);
    // Nothing can come of it any more when a disk is slow.
    if (bounds.crashes > 0 && left.crashes == 0 && !bounds.sure_disks)
      y = paragraph(s_, x_, y, tr("No crash is left, so disks store at once."), w_, small, 19);
    return y - 8;
  }

  float draw_hints(float y) {
    const std::vector<lesson::Hint>& hints = game_.puzzle().hints;
    const ProseLook look{look_.size - 1, look_.lead - 1, t_.ink2};
    for (std::size_t i = 0; i < std::min(run_.hints, hints.size()); ++i) {
      s_.list().text(x_, y + 22, tr("Hint"), {.size = 13, .color = t_.ink3, .weight = 600});
      y = draw_blocks(s_, x_ + 44, y + 22, hints[i].blocks, w_ - 44, look) - look.lead + 4;
    }
    if (run_.hints <= hints.size()) return y;
    const PuzzleRun::Outlook& outlook = run_.outlook();
    const std::string how_far = !outlook.known       ? tr("looking how far it is from here…")
                                : outlook.moves == 1 ? tr("It takes one more move from here.")
                                                     : tr("It takes {1} moves from here, at least.",
                                                          std::to_string(outlook.moves));
    if (outlook.known && outlook.moves == 0) return y;
    return paragraph(s_, x_, y + 22, how_far, w_, {.size = 14, .color = t_.ink2}, 20) - 14;
  }

  float draw_moves(float y) {
    session::Session* session = c_.run.session();
    if (session == nullptr) return y;
    y += 18;
    s_.list().text(x_, y + 8, tr("What can happen next"),
                   {.size = 14, .color = t_.ink, .weight = 600});
    y += 20;
    std::size_t number = 0;
    for (const puzzle::Move& move : game_.moves(*session)) y = draw_move(move, number++, y);
    if (number == 0) {
      y = paragraph(s_, x_, y + 18, tr("Nothing is left that could happen."), w_,
                    {.size = 14, .color = t_.ink2}, 20);
    }
    return y;
  }

  float draw_move(const puzzle::Move& move, std::size_t number, float y) {
    const std::string text =
        std::visit(MoveWords{c_.view, game_.puzzle(), move.message}, move.command);
    const scene::Box box{x_ - 8, y, w_ + 16, 30};
    const std::string widget = "puzzle.move:" + std::to_string(number);
    const Touch touch = s_.touch(widget, box);
    scene::Target target;
    target.kind = move.message != 0 ? scene::Target::Kind::kMessage : scene::Target::Kind::kNode;
    target.node = move.message != 0 ? raft::NodeId{} : move.node;
    target.message = move.message;
    if (touch.hovered) {
      c_.state.hovered = target;
      s_.list().rect(box, 6, {.fill = t_.select});
    }
    if (const sim::MessageView* message = find_message(c_.view, move.message)) {
      scene::MessageGlyph glyph = scene::glyph_of(c_.view, *message);
      glyph.r = 7;
      scene::draw_message(s_.pen(), x_ + 6, y + 15, glyph);
      s_.list().text(x_ + w_, y + 20, tr("term {1}", message->term.value),
                     {.size = 12, .color = t_.ink3, .anchor = Anchor::kEnd});
    } else {
      s_.list().circle(x_ + 6, y + 15, 3.5f, {.fill = t_.accent});
    }
    s_.list().text_within(x_ + 24, y + 20, text, w_ - 76, {.size = 15, .color = t_.ink});
    // The second half of a double click is no move.
    constexpr double kRest = 0.3;
    const double now = ImGui::GetTime();
    if (touch.clicked && now - run_.moved_at > kRest) {
      run_.moved_at = now;
      c_.out.emplace_back(move.command);
    }
    return y + 31;
  }

  float draw_solved(float y) {
    const puzzle::Puzzle& puzzle = game_.puzzle();
    const std::uint64_t count = game_.count();
    y += 20;
    scene::draw_icon(s_.pen(), scene::Icon::kCheck, x_ + 8, y - 1, t_.accent, 1.3f);
    y = paragraph(s_, x_ + 28, y + 5,
                  puzzle.holds()          ? tr("It holds: one cannot.")
                  : puzzle.goal.violation ? tr("Done. It is broken.")
                                          : tr("Done."),
                  w_ - 28, {.size = 19, .color = t_.ink, .weight = 600}, 25);
    const std::string moves = tr(count == 1 ? "{1} move" : "{1} moves", count);
    std::string told;
    if (puzzle.holds()) {
      told = tr("You have met the rule that holds it.");
    } else if (count > puzzle.fewest) {
      told = tr("{1}; it can be done with {2}.", moves, std::to_string(puzzle.fewest));
    } else {
      told = puzzle.proven ? tr("{1}: fewer are not possible, every way was tried.", moves)
                           : tr("{1}: nobody knows fewer.", moves);
    }
    y = paragraph(s_, x_, y + 4, told, w_, {.size = 15, .color = t_.ink2}, 21);
    if (puzzle.holds()) y = draw_rule_that_holds(y);
    for (const raft::Mistake mistake : puzzle.bounds.mistakes.list()) {
      y = paragraph(s_, x_, y + 4, tr("Broken was: {1}", tr(raft::mistake_rule(mistake))), w_,
                    {.size = 15, .color = t_.ink}, 21);
    }
    y = prose(puzzle.behind, y - 4);
    draw_rule(s_, x_, y + 4, w_);
    return paragraph(s_, x_, y + 30, puzzle.point, w_, {.size = 15, .color = t_.ink, .weight = 600},
                     22);
  }

  float draw_rule_that_holds(float y) {
    const std::vector<puzzle::Refusal>& refusals = game_.made().back().refusals;
    if (refusals.empty()) return y;
    const sim::Fact& fact = refusals.back().fact;
    const std::string what = c_.run.words(fact).what.text();
    const std::string reason = words::describe(fact.core).text();
    y = paragraph(s_, x_, y + 6, reason.empty() ? what : what + ": " + reason, w_,
                  {.size = 15, .color = t_.ink}, 21);
    return paragraph(s_, x_, y,
                     tr("All that can happen with these moves was searched, and nothing breaks."),
                     w_, {.size = 14, .color = t_.ink2}, 20);
  }

  PanelContext& c_;
  PuzzleRun& run_;
  const puzzle::Game& game_;
  Surface& s_;
  const scene::Theme& t_;
  float x_, w_;
  ProseLook look_;
};

// What a core has just refused, for the rule that saved the cluster, and whether there is a way
// from here. It stands below the moves, so that none of them jumps.
bool has_news(const PuzzleRun& run) {
  if (run.game().solved()) return false;
  const bool lost = run.outlook().known && run.outlook().moves == 0;
  return lost || (run.game().count() > 0 && !run.game().made().back().refusals.empty());
}

void draw_news(PanelContext& c, PuzzleRun& run, const scene::Box& box) {
  Pane s(c.gui, "###puzzle_news", box, c.gui.theme->sunken);
  const scene::Theme& t = s.t();
  const float x = c.layout.small ? 20 : 32, w = s.w() - 2 * x;
  const std::vector<puzzle::Made>& made = run.game().made();
  float y = 26;
  if (run.game().count() > 0 && !made.back().refusals.empty()) {
    const sim::Fact& fact = made.back().refusals.back().fact;
    const std::string reason = words::describe(fact.core).text();
    const std::string rule(words::rule(fact.core));
    y = paragraph(s, x, y, tr("Raft holds: {1}", c.run.words(fact).what.text()), w,
                  {.size = 15, .color = t.ink, .weight = 600}, 21);
    if (!reason.empty()) {
      y = paragraph(s, x, y, rule.empty() ? reason : reason + " (" + rule + ")", w,
                    {.size = 14, .color = t.ink2}, 20);
    }
  }
  const bool lost = run.outlook().known && run.outlook().moves == 0;
  if (lost) {
    y = paragraph(s, x, y, tr("From here no move leads to the end any more."), w,
                  {.size = 15, .color = t.ink, .weight = 600}, 21);
  } else if (run.outlook().known) {
    // What a core refused may be on the way there.
    y = paragraph(s, x, y, tr("The end can still be reached from here."), w,
                  {.size = 14, .color = t.ink2}, 20);
  }
  const std::string label = tr("One move back");
  if (run.game().count() > 0 &&
      button(s, "puzzle.back_here", {x, y - 8, button_width(s, label, ""), 30},
             {.label = label, .tip = {tr("Take the last move back"), "", ""}})) {
    c.out.emplace_back(Action::kPuzzleBack);
  }
  run.news_height = y + 36;
}

void draw_footer(PanelContext& c, PuzzleRun& run, const scene::Box& box) {
  Pane s(c.gui, "###puzzle_footer", box, c.gui.theme->panel);
  const scene::Theme& t = s.t();
  s.list().line({0, 0.5f}, {s.w(), 0.5f}, {.stroke = t.divider, .width = 1});
  const float x = c.layout.small ? 20 : 32, y = 14, h = 36;
  const bool begun = run.game().count() > 0, solved = run.game().solved();
  const std::string label = run.next_path().empty() ? tr("Puzzles") : tr("Next puzzle");
  const float w = button_width(s, label, "");
  float left = x - 8;
  // What has no room is in the menu.
  const auto add = [&](const char* id, const std::string& name, bool enabled, Action action,
                       Tip tip) {
    const float wide = button_width(s, name, "");
    if (left + wide > s.w() - x - w - 4) return;
    if (button(s, id, {left, y, wide, h},
               {.label = name, .kind = ButtonKind::kQuiet, .enabled = enabled, .tip = tip})) {
      c.out.emplace_back(action);
    }
    left += wide + 2;
  };
  add("puzzle.back", tr("Back"), begun, Action::kPuzzleBack,
      {tr("Take the last move back [Page Up]"), "", ""});
  if (!solved) {
    add("puzzle.hint", tr("Hint"), run.hints <= run.game().puzzle().hints.size(),
        Action::kPuzzleHint, {tr("Show the next hint; the last tells how far it is"), "", ""});
  }
  add("puzzle.again", tr("Start again"), begun, Action::kPuzzleAgain,
      {tr("Take all moves back"), "", ""});
  if (solved) {
    add("puzzle.copy", tr("Copy the moves"), true, Action::kPuzzleCopy,
        {tr("Copy the moves so far as text"), "", ""});
  }
  if (button(s, "puzzle.next", {s.w() - x - w, y, w, h},
             {.label = label,
              .kind = solved ? ButtonKind::kPrimary : ButtonKind::kPlain,
              .tip = {tr("All puzzles are open; this one can be solved later, too"), "", ""}})) {
    c.out.emplace_back(run.next_path().empty() ? Action::kPuzzles : Action::kPuzzleNext);
  }
}

}  // namespace

void draw_puzzle(PanelContext& c, PuzzleRun& run) {
  scene::Box box = c.layout.lesson;
  const scene::Box footer{box.x, box.bottom() - kPuzzleFooter, box.w, kPuzzleFooter};
  box.h = std::max(1.0f, box.h - kPuzzleFooter);
  if (has_news(run)) {
    const float height = std::min(run.news_height, box.h / 2);
    box.h -= height;
    draw_news(c, run, {box.x, box.bottom(), box.w, height});
  }
  {
    Pane s(c.gui, "###puzzle", box, c.gui.theme->panel, true);
    if (std::exchange(run.to_top, false)) ImGui::SetScrollY(0);
    const float height = PuzzlePane(c, run, s).draw();
    end_guide_pane(c, s, height + 24);
  }
  draw_footer(c, run, footer);
}

}  // namespace ui
