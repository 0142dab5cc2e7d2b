// A step's words, in letters as large as the wall allows. Nobody scrolls a wall, so what matters
// least gives way.
#include <algorithm>
#include <utility>

#include "app/classroom/wall/sheet.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/verdict.h"

namespace wall {
namespace {

using scene::Box;
using scene::Style;
using words::tr;

// The size of a question, which the other sizes follow.
constexpr float kLargestWords = 22.5F, kReadableWords = 17.5F, kLeastWords = 10;
// A step without a question has only a sentence or two.
constexpr float kLargestProse = 27;

struct Fit {
  float size = kLargestWords;
  std::span<const lesson::Block> prose;
  bool roomy = true;
};

struct Votes {
  std::vector<std::vector<std::uint64_t>> rounds;
  std::uint64_t most = 1;
};

Votes votes_of(const Words& words) {
  Votes votes;
  const host::Poll* poll = words.host == nullptr ? nullptr : words.host->polls().shown();
  std::vector<std::vector<std::uint64_t>> rounds = {words.hands};
  if (poll != nullptr && words.hands.empty() && !words.question.open)
    rounds = {poll->first, poll->second};
  for (std::vector<std::uint64_t>& round : rounds) {
    if (round.size() != words.question.predict->choices.size()) continue;
    const std::uint64_t most = *std::max_element(round.begin(), round.end());
    if (most > 0) votes.rounds.push_back(std::move(round));
    votes.most = std::max(votes.most, most);
  }
  return votes;
}

class WordsWriter {
 public:
  WordsWriter(const scene::Pen& pen, const Box& box, const Words& words, const Fit& fit)
      : sheet_(pen, box), t_(pen.t), list_(pen.list), box_(box), words_(words), fit_(fit) {}

  // A trial leaves out the room's part, whose codes take long to draw, and only counts its height.
  Places write(bool trial) {
    if (words_.host != nullptr && words_.host->game() != nullptr) {
      write_game(sheet_, *words_.host, fit_.size);
    } else if (words_.question.open) {
      write_open();
    } else if (words_.question.decided) {
      write_decided();
    } else {
      write_prose();
    }
    if (words_.host != nullptr) write_room(trial);
    places_.bottom = sheet_.y();
    return places_;
  }

 private:
  Style sized(float share, int weight = 400) const {
    return {.size = share * fit_.size, .color = t_.ink, .weight = weight};
  }
  Style soft(float share) const { return {.size = share * fit_.size, .color = t_.ink2}; }
  const std::vector<lesson::Choice>& choices() const { return words_.question.predict->choices; }

  void write_prose() {
    sheet_.text(words_.heading, sized(1, 600));
    sheet_.gap(0.5F * fit_.size);
    const bool alone = words_.prose.size() == 1 && words_.question.predict == nullptr;
    sheet_.prose(fit_.prose, sized(alone ? 1 : 0.84F), words_, places_);
    // The vote is closed, and the run has not decided it yet.
    if (words_.question.predict == nullptr) return;
    sheet_.gap(0.7F * fit_.size);
    sheet_.text(words_.question.predict->question, sized(0.87F, 600));
  }

  void write_open() {
    sheet_.prose(fit_.prose, soft(0.76F), words_, places_);
    if (!fit_.prose.empty()) sheet_.gap(0.5F * fit_.size);
    sheet_.text(words_.question.predict->question, sized(1, 600));
    sheet_.gap(0.25F * fit_.size);
    const Votes votes = votes_of(words_);
    in_columns([&](Sheet& sheet, std::size_t i) { write_answer(sheet, i, votes); });
  }

  // A wide box has the answers in two columns.
  template <class Write>
  void in_columns(const Write& write) {
    const std::size_t columns = box_.w > 560 ? 2 : 1;
    const float step = (box_.w + 12) / static_cast<float>(columns);
    for (std::size_t first = 0; first < choices().size(); first += columns) {
      float high = 0;
      for (std::size_t i = first; i < std::min(first + columns, choices().size()); ++i) {
        Sheet cell(sheet_.pen(),
                   {box_.x + step * static_cast<float>(i - first), sheet_.y(), step - 12, 0});
        write(cell, i);
        high = std::max(high, cell.y() - sheet_.y());
      }
      sheet_.gap(high);
    }
  }

  void draw_letter(std::size_t i, const Box& square, bool filled) {
    list_.rect(square, 4,
               filled ? scene::Paint{.fill = t_.accent} : sheet_.pen().stroked(t_.control, 1));
    const Style style{.size = 0.56F * square.h,
                      .color = filled ? t_.on_accent : t_.ink,
                      .face = scene::Face::kMono,
                      .weight = 700,
                      .anchor = scene::Anchor::kMiddle};
    list_.text(square.x + square.w / 2, baseline_in(square, style),
               std::string(1, static_cast<char>('A' + i)), style);
  }

  void write_answer(Sheet& sheet, std::size_t i, const Votes& votes) {
    const Style style = sized(0.87F, 500);
    const float pad = 0.28F * fit_.size, side = 1.3F * fit_.size;
    const std::string text = lesson::plain(choices()[i].text);
    const float count =
        votes.rounds.empty() ? 0 : list_.width(std::to_string(votes.most), style) + pad;
    const float indent = side + 2.6F * pad, wide = sheet.width() - indent - pad - count;
    const float high = text_height(sheet.pen(), text, wide, style);
    sheet.gap(0.32F * fit_.size);
    const Box tile = sheet.take(std::max(side, high) + 2 * pad);
    list_.rect(tile, 7, sheet.pen().stroked(t_.control, 1).with_fill(t_.panel));
    draw_letter(i, {tile.x + pad, tile.y + (tile.h - side) / 2, side, side}, true);
    Sheet(sheet.pen(), {tile.x + indent, tile.y + (tile.h - high) / 2, wide, 0}).text(text, style);
    places_.answers.push_back(tile);
    if (votes.rounds.empty()) return;
    const std::uint64_t hands = votes.rounds.front()[i];
    list_.text(tile.right() - count, baseline_in(tile, style), std::to_string(hands), style);
    list_.rect({tile.x, tile.bottom() - 4,
                tile.w * static_cast<float>(hands) / static_cast<float>(votes.most), 4},
               2, {.fill = t_.accent});
  }

  void write_decided() {
    sheet_.text(words_.question.predict->question, soft(0.76F));
    for (const lesson::Choice& choice : choices()) {
      if (!choice.right) continue;
      sheet_.gap(0.3F * fit_.size);
      sheet_.text(choice.text, sized(1, 600));
      sheet_.gap(0.2F * fit_.size);
      sheet_.text(choice.comment, sized(0.84F));
    }
    if (const auto remark = lesson::contradiction(*words_.question.predict); !remark.empty()) {
      sheet_.gap(0.3F * fit_.size);
      sheet_.text(remark, sized(0.76F, 600));
    }
    const Votes votes = votes_of(words_);
    if (!votes.rounds.empty()) write_results(votes);
    if (!fit_.prose.empty()) sheet_.gap(0.7F * fit_.size);
    sheet_.prose(fit_.prose, soft(0.76F), words_, places_);
  }

  // Short answers stand beside their bars, and long ones above them.
  void write_results(const Votes& votes) {
    const Style label = sized(0.78F, 600);
    const float side = 1.1F * fit_.size, indent = 1.4F * side;
    float widest = 0;
    for (const lesson::Choice& choice : choices())
      widest = std::max(widest, list_.width(lesson::plain(choice.text), label) + side);
    const bool beside = indent + widest < (box_.w > 560 ? 0.66F : 0.45F) * box_.w;
    const float left = box_.x + indent + (beside ? widest + 4 : 0);
    const float step = (box_.right() - left) / static_cast<float>(votes.rounds.size());
    sheet_.gap(0.5F * fit_.size);
    if (votes.rounds.size() > 1) {
      const Style head = soft(0.66F);
      const float baseline = baseline_in(sheet_.take(line_height(head)), head);
      list_.text_within(left, baseline, tr("first vote"), step, head);
      list_.text_within(left + step, baseline, tr("after talking"), step, head);
    }
    for (std::size_t i = 0; i < choices().size(); ++i) {
      const bool right = choices()[i].right;
      const std::string text = lesson::plain(choices()[i].text);
      const Style style = right ? label : soft(0.78F);
      sheet_.gap((beside ? 0.45F : 0.25F) * fit_.size);
      const Box square{box_.x, sheet_.y(), side, side};
      draw_letter(i, square, right);
      Sheet cell(sheet_.pen(), {box_.x + indent, square.y + (side - line_height(style)) / 2,
                                box_.w - indent - side, 0});
      cell.text(text, style);
      if (right) {
        const float end = box_.x + indent + std::min(cell.width(), list_.width(text, style));
        scene::draw_icon(sheet_.pen(), scene::Icon::kCheck, end + 0.55F * side, square.y + side / 2,
                         t_.ink, side / 22);
      }
      if (!beside) sheet_.gap(cell.y() - sheet_.y());
      const Box row = sheet_.take(beside ? side : 0.8F * side);
      for (std::size_t round = 0; round < votes.rounds.size(); ++round)
        draw_bar({left + step * static_cast<float>(round), row.y, step, row.h}, votes, round, i);
    }
  }

  void draw_bar(const Box& cell, const Votes& votes, std::size_t round, std::size_t i) {
    const Style figure{.size = 0.72F * fit_.size, .color = t_.ink, .face = scene::Face::kMono};
    const std::uint64_t count = votes.rounds[round][i];
    const float longest =
        std::max(1.0F, cell.w - list_.width(std::to_string(votes.most), figure) - 12);
    const Box bar{cell.x, cell.y + 2,
                  longest * static_cast<float>(count) / static_cast<float>(votes.most), cell.h - 4};
    const scene::Color color = choices()[i].right ? t_.accent : t_.control;
    const bool last = round + 1 == votes.rounds.size();
    if (count > 0)
      list_.rect(bar, std::min(3.0F, bar.w / 2),
                 last ? scene::Paint{.fill = color} : sheet_.pen().stroked(color, 1));
    list_.line({cell.x, cell.y}, {cell.x, cell.bottom()}, sheet_.pen().stroked(t_.ink, 1));
    list_.text(bar.right() + 6, baseline_in(cell, figure), std::to_string(count), figure);
  }

  // The room's part stands at the bottom of the box.
  void write_room(bool trial) {
    const auto write = [this](Sheet& sheet) {
      if (words_.question.open) return write_turnout(sheet, *words_.host, fit_.size, fit_.roomy);
      write_door(sheet, *words_.host, fit_.size);
    };
    scene::DisplayList scratch(list_.measure());
    Sheet unseen({scratch, t_}, {0, 0, box_.w, 0}, false);
    write(unseen);
    if (trial) return sheet_.gap(unseen.y());
    sheet_.gap(std::max(0.0F, box_.bottom() - unseen.y() - sheet_.y()));
    write(sheet_);
  }

  Sheet sheet_;
  const scene::Theme& t_;
  scene::DisplayList& list_;
  Box box_;
  const Words& words_;
  const Fit& fit_;
  Places places_;
};

// Leaves out the paragraph that matters least. A list stays whole, and so does the paragraph that
// leads to an open question. Returns false if nothing can go.
bool give_way(const lesson::ClassQuestion& question, Fit& fit) {
  if (question.decided && !fit.prose.empty()) {
    fit.prose = fit.prose.first(fit.prose.size() - 1);
  } else if (fit.prose.size() > 1 && fit.prose.front().depth == 0) {
    fit.prose = fit.prose.subspan(1);
  } else {
    return std::exchange(fit.roomy, false);
  }
  return true;
}

}  // namespace

Places draw_words(const scene::Pen& pen, const Box& box, const Words& words) {
  const bool only_prose =
      words.question.predict == nullptr && (words.host == nullptr || words.host->game() == nullptr);
  const float largest =
      std::clamp(words.name_size - 1, kLeastWords, only_prose ? kLargestProse : kLargestWords);
  scene::DisplayList scratch(pen.list.measure());
  Fit fit{std::min(largest, kReadableWords), words.prose};
  const auto fits = [&] {
    scratch.clear();
    return WordsWriter({scratch, pen.t}, box, words, fit).write(true).bottom <= box.bottom();
  };
  while (!fits() && give_way(words.question, fit)) {
  }
  const float readable = fit.size;
  fit.size = largest;
  if (!fits()) {
    float low = kLeastWords, high = largest;
    for (fit.size = readable; high - low > 0.7F; fit.size = (low + high) / 2)
      (fits() ? low : high) = fit.size;
    fit.size = low;
  }
  return WordsWriter(pen, box, words, fit).write(false);
}

}  // namespace wall
