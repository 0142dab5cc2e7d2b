// The edits of what frames a document's steps: its picture, its way into Step, and the presses of
// its wall. The first two name a step or a moment, so they must follow other edits.
#include <algorithm>
#include <utility>

#include "app/explaining/step/stops.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/story/document/document.h"
#include "app/teaching/story/document/step_form.h"
#include "app/teaching/story/document/way_in.h"

namespace story {
namespace {

using words::tr;

std::vector<Change> with_picture(const Source& source, std::size_t step, bool logs) {
  const lesson::Card& card = source.front().card;
  if (card.step == step + 1 && card.logs == logs) return {};
  return source.with_key("picture", (logs ? "logs " : "ring ") + std::to_string(step + 1));
}

// Removes the questions that no commands follow, and the covers that no question follows.
std::vector<Change> without_loose_ends(const Source& source) {
  std::vector<Change> changes;
  bool plays_later = false, asks_later = false;
  for (auto step = source.steps().rbegin(); step != source.steps().rend(); ++step) {
    for (auto piece = step->pieces.rbegin(); piece != step->pieces.rend(); ++piece) {
      const bool question = piece->info == "predict";
      const bool loose = question ? !plays_later && piece->has_conditions()
                                  : piece->info == "cover" && !asks_later;
      if (loose) changes.push_back(source.removal(*piece));
      plays_later = plays_later || piece->plays();
      asks_later = asks_later || (question && !loose);
    }
  }
  return changes;
}

std::string sentence_for(const step::StopKind& kind) {
  return as_markdown(tr("See the moment when {1}.", tr(kind.text)));
}

}  // namespace

Status Document::set_picture(std::size_t step, bool logs) {
  return change(with_picture(source_, step, logs));
}

Status Document::change_steps(std::vector<Change> changes, std::size_t pictured,
                              std::uint64_t events) {
  Source after(source_.with(std::move(changes)));
  if (after.steps().empty()) return set_text(after.text());
  const auto apply = [&after](std::vector<Change> more) {
    if (!more.empty()) after = Source(after.with(std::move(more)));
  };
  apply(without_loose_ends(after));
  apply(
      with_picture(after, std::min(pictured, after.steps().size() - 1), source_.front().card.logs));
  const Piece *old = way_in_block(source_), *left = way_in_block(after);
  if (way_in_ && old != nullptr && played_->lesson.way_in) {
    const bool stays = way_in_->event <= events;
    if (!stays && left != nullptr) apply({after.removal(*left)});
    // In another run, the last hit may be another event.
    if (stays && (left == nullptr || events != kSameRun)) {
      apply(
          {with_way_in(after, played_->lesson.way_in->stop, way_in_->hit, way_in_sentence(*old))});
    }
  }
  return set_text(after.text());
}

std::vector<WayInOffer> Document::ways_in(std::size_t step) const {
  std::vector<WayInOffer> offers;
  if (played() == nullptr) return offers;
  step::HitFinder finder;
  finder.follow(played_->session, {}, [] { return true; });
  std::vector<std::uint64_t> hits(step::kStopKinds);
  for (const step::Hit& hit : finder.hits()) {
    const std::uint64_t number = ++hits[hit.stop];
    const bool offered = std::any_of(offers.begin(), offers.end(),
                                     [&](const WayInOffer& one) { return one.stop == hit.stop; });
    if (!offered && played_->span_of(step).has(hit.at))
      offers.push_back({hit.stop, number, hit.at, finder.words(hit)});
  }
  return offers;
}

Status Document::set_way_in(const WayInOffer& offer) {
  const auto kinds = step::stop_kinds();
  const Piece* block = way_in_block(source_);
  std::string sentence = block == nullptr ? "" : way_in_sentence(*block);
  const auto proposed = [&](const step::StopKind& kind) { return sentence == sentence_for(kind); };
  if (sentence.empty() || std::any_of(kinds.begin(), kinds.end(), proposed))
    sentence = sentence_for(kinds[offer.stop]);
  return change({with_way_in(source_, std::string(kinds[offer.stop].name), offer.hit, sentence)});
}

Status Document::remove_way_in() {
  const Piece* block = way_in_block(source_);
  return block == nullptr ? ok() : change({source_.removal(*block)});
}

std::size_t Document::line_of_moment(std::size_t step, const sim::Position& at) const {
  const std::vector<Piece>& pieces = source_.steps()[step].pieces;
  sim::Position reached = played_->span_of(step).from;
  std::size_t line = source_.end_of_words(step);
  for (const Piece& piece : pieces) {
    if ((piece.plays() || piece.asks()) && !is_before(reached, at)) {
      line = source_.removal(piece).line;
      break;
    }
    const auto later = played_->statements.lower_bound(piece.end);
    if (piece.plays() && later != played_->statements.begin())
      reached = std::prev(later)->second.span.to;
  }
  // A headline above a text without one would take that text.
  for (const Piece& piece : pieces) {
    if (piece.info == "raft wall" && !lesson::trimmed(piece.text).starts_with('#'))
      line = std::max(line, piece.end);
  }
  return line;
}

Status Document::add_press(std::size_t step, const sim::Position& at) {
  RAFT_TRY(check_run());
  const StepForm form(source_, step);
  Lines lines = {"", "```raft wall", "# " + as_markdown(title_of(step))};
  // The first press replaces the prose, so it begins as a copy.
  const Lines copy = new_lines_of(form.has_wall() ? StyledText{} : form.fields[0].editor.text());
  lines.insert(lines.end(), copy.begin(), copy.end());
  lines.emplace_back("```");
  const std::size_t line = line_of_moment(step, at);
  return change({{line, line, std::move(lines)}});
}

std::vector<Change> Document::headline_for_join(std::size_t step) const {
  const StepForm first(source_, step), second(source_, step + 1);
  if (!second.has_wall() || second.fields.front().heading) return {};
  if (!first.has_wall() && !first.asks()) return {};
  const std::size_t line = second.fields.front().first_line();
  return {{line, line, {"# " + as_markdown(title_of(step + 1))}}};
}

}  // namespace story
