#include "app/presenting/for_class/free_play.h"

#include <algorithm>

#include "app/explaining/explain/plain_words.h"
#include "app/explaining/explain/rule_behind.h"
#include "app/explaining/explain/run_words.h"
#include "app/presenting/for_class/content_parts.h"
#include "app/simulation/analysis/changes.h"
#include "app/support/characters/line_breaks.h"
#include "app/teaching/lesson/node_names.h"

namespace presenting {
namespace {

using sim::FactKind;

// While time runs, a headline stays long enough to be read.
constexpr double kHeadlineSeconds = 1.5;
// A violation has the headline for this long, because the events that follow it matter less.
constexpr sim::Duration kViolationStays = sim::ticks(2);

class_picture::Highlight cell_of(const sim::Fact& fact) {
  if (fact.kind == FactKind::kCommit)
    return {fact.core.index.value, fact.core.index.value, fact.node};
  if (fact.kind != FactKind::kAppend || fact.entries.empty() || fact.entries.back() == nullptr)
    return {};
  return {fact.entries.back()->index.value, fact.entries.back()->index.value, fact.node};
}

bool has_mistakes(const sim::ClusterView& view) {
  return std::any_of(view.nodes.begin(), view.nodes.end(),
                     [](const sim::NodeView& node) { return !node.mistakes.empty(); });
}

// A text with a long key or value in it is left out.
std::string if_readable(const words::Phrase& phrase) {
  constexpr std::size_t kMostColumns = 220;
  std::string text = phrase.capitalised().text();
  return text.size() <= 3 * kMostColumns && characters::columns_of(text) <= kMostColumns ? text
                                                                                         : "";
}

std::string as_sentence(const std::string& text) {
  return text.empty() ? "" : words::tr("{1}.", text);
}

}  // namespace

bool is_news(const sim::Fact& fact) {
  const analysis::Change change = analysis::change_of(fact);
  return is_notable(change) && change != analysis::Change::kLoss;
}

void FreePlay::choose_headline(const Stage& stage, const Setting& setting) {
  const sim::Position now = stage.view().position;
  const bool runs = setting.ticks_per_second > 0 && shown_ && now.events >= looked_to_;
  headline_age_ += setting.seconds;
  if (runs && headline_age_ < kHeadlineSeconds) return;
  // While time runs, all events since the last choice compete. Otherwise only the latest does.
  const sim::Fact* best = nullptr;
  last_fact(stage, [&](const sim::Fact& fact) {
    if (runs ? fact.event <= looked_to_ : best != nullptr && fact.event != best->event) return true;
    if (is_news(fact) &&
        (best == nullptr || analysis::change_of(fact) > analysis::change_of(*best)))
      best = &fact;
    return false;
  });
  std::uint64_t since = best == nullptr ? 0 : best->event;
  if (runs) since = looked_to_ + 1;
  const auto network = explain::network_told(stage.milestones(), now, since);
  looked_to_ = now.events;
  if (runs && best == nullptr && !network) return;
  headline_age_ = 0;
  headline_ = {};
  if (network && !in_hidden_block(network->event, setting.secrets)) {
    headline_ = {network->event, network->what};
  } else if (best != nullptr) {
    const words::Narration told = headline_of(*best, stage.view().requests, setting.secrets);
    const bool plain =
        !in_hidden_block(best->event, setting.secrets) && !has_mistakes(stage.view());
    headline_ = {best->event, told.what, plain ? explain::rule_behind(*best) : words::Phrase(),
                 cell_of(*best)};
  }
}

// A stale read is found some time after it has happened, so its time counts from then.
bool FreePlay::is_violation_news(const Stage& stage) {
  const sim::Instant now = stage.view().position.at;
  meets_violation_ = stage.alarm() && !violation_seen_ && shown_;
  if (!stage.alarm()) violation_seen_.reset();
  if (stage.alarm() && !violation_seen_) violation_seen_ = shown_ ? now : stage.alarm()->at;
  return violation_seen_ && now < *violation_seen_ + kViolationStays;
}

// Drawn logs are long, so they get rows, and the width that free play keeps for numbers. The room
// for their lane only grows.
void FreePlay::keep_room(bool of_drawn_logs) {
  using class_picture::Form;
  class_picture::Needs needs{.form = of_drawn_logs ? Form::kRows : Form::kFreePlay, .counts = 1};
  if (of_drawn_logs) {
    needs_.add(content_);
    needs.last = needs_.last;
    needs.messages = std::move(needs_.messages);
  }
  needs_ = std::move(needs);
}

void FreePlay::show(const Stage& stage, const Setting& setting) {
  const bool drawn = setting.proves_drawing || has_drawn_logs(stage.view());
  choose_headline(stage, setting);
  const bool broken = is_violation_news(stage);
  shown_ = true;
  Subject subject{.names = setting.names,
                  .numbers = !drawn,
                  .counts_oldest = !setting.proves_drawing,
                  .hides_mistakes = setting.hides_mistakes,
                  .of_drawn_logs = drawn,
                  .only_terms = setting.proves_drawing,
                  .ticks_per_second = setting.ticks_per_second};
  if (stage.alarm())
    subject.news_after = stage.alarm()->event - (broken && stage.alarm()->event > 0 ? 1 : 0);
  subject.clients = broken && stage.alarm()->property == check::Property::kLinearizability;
  content_ = content_of(stage, subject);
  keep_room(drawn);
  const class_picture::Highlight& cell = headline_.cell;
  const class_picture::Node* node = content_.node(cell.row);
  if (!broken && node != nullptr && node->log && node->log->stretch_at(cell.last) != nullptr)
    content_.highlights.push_back(cell);

  std::string headline = if_readable(broken ? violation_title(*stage.alarm()) : headline_.what);
  std::string sentence =
      as_sentence(if_readable(broken ? explain::rule_behind(*stage.alarm()) : headline_.why));
  if (!setting.title.empty() && !broken)
    sentence = as_sentence(std::exchange(headline, setting.title));
  if (!setting.caption.empty()) sentence = setting.caption;
  words_ = {.headline = lesson::with_names(headline, setting.names), .alarmed = broken};
  if (!sentence.empty()) words_.text = {{{lesson::with_names(sentence, setting.names)}}};
}

class_picture::Marks FreePlay::draw(const scene::Pen& pen, const class_picture::Frame& frame,
                                    class_picture::Glide* glide,
                                    const class_picture::Words* words) const {
  return class_picture::draw(
      pen, frame,
      {content_, needs_, words == nullptr ? words_ : *words, class_picture::usual_bands(), glide});
}

}  // namespace presenting
