// Draws the sender's row, the message's card, the receiver's row and the verdict, from the top
// down.
#include "app/pictures/class_picture/message_close_up.h"

#include <algorithm>
#include <cmath>
#include <string_view>

#include "app/pictures/class_picture/log_strip.h"
#include "app/pictures/class_picture/stage.h"
#include "app/pictures/class_picture/text_block.h"
#include "app/pictures/scene/parts.h"
#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

using words::tr;

// The least heights of the parts.
constexpr float kIndexBand = 32, kEndRow = 52, kArrowBand = 46, kFieldRow = 76, kNameBand = 38;
constexpr float kAroundCard = kIndexBand + 2 * (kEndRow + kArrowBand);
constexpr float kBetweenFields = 18, kEndCircle = 36, kAnswerLine = 46;

float verdict_height(bool narrow) { return narrow ? 72 + kAnswerLine : 84; }

// One field below its name, or two that point at an entry, each beside its name.
struct FieldGroup {
  const MessageField *first = nullptr, *second = nullptr;
  float width = 0;
};
using FieldRow = std::vector<FieldGroup>;

float field_size(const MessageField& field) {
  return field.entries_term.value != 0 || field.value.size() > 5 ? kSmallestText : 34;
}

FieldRow field_groups(const Ruler& ruler, const std::vector<MessageField>& fields) {
  const auto name = [&](const MessageField& one) {
    return ruler.width(one.name, kSmallestText, Font::kCode);
  };
  const auto value = [&](const MessageField& one) {
    return ruler.width(one.value, field_size(one));
  };
  FieldRow groups;
  for (const MessageField& field : fields) {
    if (field.points && !groups.empty() && groups.back().first->points) {
      FieldGroup& pair = groups.back();
      pair.second = &field;
      pair.width =
          std::max(name(field) + value(field), name(*pair.first) + value(*pair.first)) + 44;
    } else {
      groups.push_back({&field, nullptr,
                        std::max(name(field) + (field.points ? 20.0F : 0.0F), value(field) + 24)});
    }
  }
  return groups;
}

float width_of_fields(const FieldRow& row) {
  float width = kBetweenFields;
  for (const FieldGroup& group : row) width += group.width + kBetweenFields;
  return width;
}

LogStrip::Wish message_columns(const Stage& stage, const MessageCloseUp& message) {
  float left = 2 * kEndCircle + 20;
  LogStrip::Wish wish{.named = {message.receiver.pointed, message.sender.pointed},
                      .names_entries = true};
  for (const MessageEnd* end : {&message.sender, &message.receiver}) {
    if (!stage.narrow) left = std::max({left, 237.0F, 112 + stage.brush.width(end->role, 28)});
    if (!end->node.log) continue;
    wish.logs.push_back(&*end->node.log);
    if (message.last_entry <= end->node.log->last) wish.named.push_back(message.last_entry);
  }
  wish.x = stage.box.x + left;
  wish.width = stage.box.w - left - 12;
  return wish;
}

class MessagePainter {
 public:
  MessagePainter(const Stage& stage, const MessageCloseUp& message)
      : stage_(stage),
        brush_(stage.brush),
        c_(stage.brush.colours()),
        message_(message),
        own_(c_.of(message.term)),
        strip_(stage.brush, message_columns(stage, message)) {
    arrange_fields();
    const Box& box = stage.box;
    const float card = real(rows_.size()) * kFieldRow + 8 + (name_width_ > 0 ? 0 : kNameBand);
    // A hidden verdict keeps its room, so that nothing moves when the answer comes.
    const float verdict = verdict_height(stage.narrow);
    const float free = std::max(0.0F, box.h - kAroundCard - card - verdict),
                spare = std::min(free, 170.0F);
    const float row = kEndRow + 0.09F * spare, band = kArrowBand + 0.14F * spare;
    sender_ = {box.x, box.y + kIndexBand + (free - spare) / 4, box.w, row};
    card_ = {box.x, sender_.bottom() + band, box.w, card + 0.3F * spare};
    receiver_ = {box.x, card_.bottom() + band, box.w, row};
    const float top = receiver_.bottom() + 12 + 0.06F * spare;
    verdict_ = {box.x, top, box.w, box.bottom() - top};
  }

  void draw() const {
    brush_.box({sender_.x + kEndCircle, sender_.y - 6, sender_.w - kEndCircle, sender_.h + 12}, 14,
               c_.plate);
    draw_way();
    draw_end(message_.sender, sender_, kIndexBand - 4);
    draw_end(message_.receiver, receiver_, 0);
    strip_.draw_indexes(sender_.y - 20, strip_.last(), message_.sender.pointed);
    const Box pointing = draw_card();
    draw_arrow(message_.sender, pointing, true);
    draw_arrow(message_.receiver, pointing, false);
    if (!has_arrows()) draw_comparison_below(pointing);
    brush_.try_label({card_.x + kEndCircle + 20, card_.bottom() + 20}, message_.passage_word,
                     {.color = message_.passage == Passage::kLost ? c_.danger : c_.second_ink},
                     stage_.box);
    draw_verdict();
  }

 private:
  bool has_arrows() const { return message_.sender.pointed + message_.receiver.pointed > 0; }
  bool decides(std::string_view name) const {
    return std::any_of(message_.fields.begin(), message_.fields.end(),
                       [name](const MessageField& one) { return one.decides && one.name == name; });
  }
  // True if the field is compared with what the receiver has.
  bool is_compared(const MessageField& field) const {
    if (!has_arrows()) return field.decides;
    return decides("entries[]") ? field.name == "entries[]" : field.points;
  }

  // The fields stand beside the message's name if they fit there, or else in rows below it.
  void arrange_fields() {
    const FieldRow all = field_groups(brush_, message_.fields);
    name_width_ = 36 + std::max(brush_.width(message_.name, 32),
                                brush_.width(message_.route, kSmallestText, Font::kPlain));
    if (name_width_ + width_of_fields(all) > stage_.box.w) name_width_ = 0;
    for (const FieldGroup& group : all) {
      if (rows_.empty() ||
          width_of_fields(rows_.back()) + group.width + kBetweenFields > stage_.box.w)
        rows_.emplace_back();
      rows_.back().push_back(group);
    }
  }

  void draw_way() const {
    const float x = card_.x + kEndCircle, end = receiver_.y - 8;
    brush_.line({{x, sender_.bottom()}, {x, card_.y}}, {own_.edge, 4});
    if (message_.passage == Passage::kLost) return draw_cross(brush_, {x, card_.bottom() + 20});
    draw_pointer(
        brush_, {{x, card_.bottom() + 4}, {x, end}},
        message_.passage == Passage::kArrived ? Edge{own_.edge, 4} : dotted(own_.edge, 4, 10));
  }

  void draw_comparison_below(const Box& field) const {
    if (field == card_ || message_.comparison.empty()) return;
    const Type type{stage_.narrow ? kSmallestText : 28,
                    message_.comparison_fails ? c_.danger : c_.ink, Font::kStrong, Anchor::kMiddle};
    Box box = box_around({centre_of(field).x, (card_.bottom() + receiver_.y) / 2},
                         brush_.width(message_.comparison, type) + 24, 36);
    box.x = std::min(std::max(box.x, card_.x + 2 * kEndCircle), card_.right() - box.w);
    draw_highlight(brush_, box, 10);
    brush_.label(centre_of(box), message_.comparison, type);
  }

  // The highlight reaches `above` the row, over the entry's index.
  void draw_end(const MessageEnd& end, const Box& row, float above) const {
    const scene::PartScope part(brush_.list(), scene::PartKind::kLog, {end.node.id.value});
    const Node& node = end.node;
    const float y = centre_of(row).y, r = std::min(kEndCircle, row.h / 2 + 4);
    if (end.is_client) {
      const Box laptop = box_around({row.x + kEndCircle, y}, 2 * kEndCircle + 12, 48);
      draw_laptop(brush_, laptop, {.command = node.name}, kSmallestText);
      brush_.take({.kind = MarkKind::kClient, .box = laptop});
      return brush_.label({row.x + 90, y}, end.role, {28, c_.ink});
    }
    const bool crowned = above > 0 && node.role == Role::kLeader;
    draw_node(brush_, node,
              {.at = {row.x + kEndCircle, y},
               .r = r,
               .within = crowned ? 0 : r + 3,
               .term_badge = stage_.narrow});
    const std::string term = tr("term {1}", node.term ? std::to_string(node.term->value) : "?");
    const Type quiet{kSmallestText, c_.second_ink, Font::kPlain};
    if (!stage_.narrow) {
      if (above == 0 && decides("term") && node.term != message_.term)
        draw_highlight(brush_, {row.x + 84, y + 2, brush_.width(term, quiet) + 12, 29}, 8);
      brush_.label({row.x + 90, y - 14}, end.role, {28, c_.ink});
      brush_.label({row.x + 90, y + 16}, term, quiet);
      brush_.take(
          {MarkKind::kTerm, brush_.box_of({row.x + 90, y + 16}, term, quiet), false, node.id});
    }
    if (end.pointed > 0) {
      const bool in_snapshot = end.pointed <= node.log->compacted;
      const Box cell = in_snapshot ? strip_.place(1, node.log->compacted, row)
                                   : strip_.place(end.pointed, end.pointed, row);
      draw_highlight(brush_, {cell.x - 6, cell.y - 6 - above, cell.w + 12, cell.h + 12 + above},
                     14);
      if (end.pointed > node.log->last) draw_missing_entry(brush_, cell);
    }
    if (node.log) strip_.draw_log(*node.log, row);
    if (!node.log || (node.log->last == 0 && end.pointed == 0))
      brush_.label({strip_.place(0, 0, row).x, y},
                   node.log ? tr("Its log is empty.") : tr("Its log is not shown."), quiet);
  }

  // Returns the place of the fields that are compared.
  Box draw_card() const {
    const scene::PartScope part(brush_.list(), scene::PartKind::kMessage,
                                {message_.sender.node.id.value, message_.receiver.node.id.value});
    brush_.take({.box = card_});
    brush_.box(card_, 18, own_.tint);
    Box body = card_;
    if (name_width_ > 0) {
      body = {card_.x + name_width_, card_.y, card_.w - name_width_, card_.h};
      const Point middle{card_.x + name_width_ / 2, centre_of(card_).y};
      brush_.text({middle.x, middle.y - 17}, message_.name,
                  {32, c_.ink, Font::kStrong, Anchor::kMiddle});
      brush_.text({middle.x, middle.y + 21}, message_.route,
                  {kSmallestText, c_.ink, Font::kPlain, Anchor::kMiddle});
      brush_.box({body.x, body.y, 20, body.h}, 0, c_.paper);
    } else {
      body = {card_.x, card_.y + kNameBand, card_.w, card_.h - kNameBand};
      brush_.text({card_.x + 18, card_.y + 20}, message_.name, {28, c_.ink});
      brush_.text({card_.right() - 18, card_.y + 20}, message_.route,
                  {kSmallestText, c_.ink, Font::kPlain, Anchor::kEnd});
      brush_.box({body.x, body.y, body.w, 20}, 0, c_.paper);
    }
    brush_.box(body, 18, c_.paper);
    brush_.box(card_, 18, {}, {own_.edge, 3});
    Box pointing = card_;
    Box place{0, body.y + 4, 0, (body.h - 8) / real(std::max<std::size_t>(1, rows_.size()))};
    for (const FieldRow& row : rows_) {
      const float gap = kBetweenFields + (body.w - width_of_fields(row)) / real(row.size() + 1);
      place.x = body.x + gap;
      for (const FieldGroup& group : row) {
        place.w = group.width;
        const Box box = box_around(centre_of(place), place.w, 0.7F * place.h + 18);
        if (is_compared(*group.first)) pointing = box;
        draw_fields(group, box);
        place.x += place.w + gap;
      }
      place.y += place.h;
    }
    return pointing;
  }

  void draw_fields(const FieldGroup& group, const Box& box) const {
    const MessageField& field = *group.first;
    const Point upper{centre_of(box).x, box.y + 0.27F * box.h},
        lower{upper.x, box.y + 0.73F * box.h};
    if (field.decides || is_compared(field))
      draw_highlight(brush_,
                     box_around(centre_of(box), box.w + (field.points ? 0.0F : 16.0F), box.h), 14);
    if (group.second != nullptr) {
      for (const MessageField* one : {group.first, group.second}) {
        const float y = one == group.first ? upper.y : lower.y;
        brush_.text({box.x + 14, y}, one->name, {kSmallestText, c_.ink, Font::kCode});
        brush_.text({box.right() - 14, y}, one->value,
                    {field_size(*one), c_.ink, Font::kStrong, Anchor::kEnd});
      }
      return;
    }
    brush_.text(
        upper, field.name,
        {kSmallestText, c_.ink, field.points ? Font::kCode : Font::kPlainCode, Anchor::kMiddle});
    Type type{field_size(field), c_.ink, Font::kStrong, Anchor::kMiddle};
    if (field.entries_term.value != 0) {
      brush_.box(box_around(lower, brush_.width(field.value, type) + 24, 0.45F * box.h), 8,
                 c_.of(field.entries_term).edge);
      type.color = c_.on_ink;
    }
    brush_.text(lower, field.value, type);
  }

  // The arrow runs along the card until it reaches its entry's column.
  void draw_arrow(const MessageEnd& end, const Box& fields, bool up) const {
    if (end.pointed == 0) return;
    const float x = strip_.middle(end.pointed),
                from = std::clamp(x, fields.x + 16, fields.right() - 16);
    const float edge = up ? card_.y : card_.bottom(),
                tip = up ? sender_.bottom() + 8 : receiver_.y - 8;
    const float turn = edge + (up ? -9.0F : 9.0F), inner = up ? fields.y : fields.bottom();
    const float start = std::abs(inner - edge) < kNameBand ? inner : edge;
    std::vector<Point> way{{from, start}, {x, tip}};
    if (from != x) way = {{from, start}, {from, turn}, {x, turn}, {x, tip}};
    draw_pointer(brush_, way, {c_.ink, 3.5F});
    const float y = ((from == x ? edge : turn) + tip) / 2;
    brush_.take({.box = box_around({x, y}, 18, 20)});
    const Box room{card_.x + kEndCircle + 16, y - 20, card_.w - kEndCircle - 16, 40};
    const auto beside = [&](const std::string& text, Type type, bool right) {
      type.anchor = right ? Anchor::kStart : Anchor::kEnd;
      return brush_.try_label({right ? x + 20 : x - 20, y}, text, type, room);
    };
    const Type strong{stage_.narrow ? kSmallestText : 30,
                      message_.comparison_fails ? c_.danger : c_.ink};
    if (!up && !beside(message_.comparison, strong, true))
      beside(message_.comparison, strong, false);
    const Type quiet{kSmallestText, c_.second_ink, Font::kPlain};
    if (!beside(end.caption, quiet, false)) beside(end.caption, quiet, true);
  }

  void draw_verdict() const {
    Box room = verdict_;
    const MessageAnswer& answer = message_.answer;
    if (answer.heading.empty()) return (void)draw_checks(room);
    const Color color = answer.refuses ? c_.danger : c_.ink;
    const Type field{stage_.narrow ? kSmallestText : 28, color, Font::kCode, Anchor::kEnd};
    const Type heading{kSmallestText, c_.second_ink, Font::kPlain,
                       stage_.narrow ? Anchor::kStart : Anchor::kEnd};
    const float pill = answer.says_yes_or_no ? 96 : 0,
                width = brush_.width(answer.field, field) + pill;
    float y = room.y + 50;
    if (stage_.narrow) {
      room.h -= kAnswerLine;
      y = draw_checks(room) + kAnswerLine / 2 + 3;
    } else {
      room.w -= std::max(width, brush_.width(answer.heading, heading)) + 20;
      draw_checks(room);
    }
    brush_.label({verdict_.right(), y}, answer.field, field);
    if (answer.says_yes_or_no) {
      const Box box{verdict_.right() - width, y - 19, pill - 16, 38};
      brush_.box(box, 19, c_.paper, {color, 3});
      brush_.take({.box = box});
      brush_.text(centre_of(box), answer.refuses ? tr("no") : tr("yes"),
                  {.color = color, .anchor = Anchor::kMiddle});
    }
    brush_.try_label(stage_.narrow ? Point{room.x, y} : Point{verdict_.right(), y - 36},
                     answer.heading, heading, stage_.box);
  }

  // If the room is short, routine checks are left out, and then the first ones. Returns the bottom.
  float draw_checks(const Box& room) const {
    using Sign = MessageCheck::Sign;
    constexpr float kIndent = 44;
    std::vector<MessageCheck> checks = message_.checks;
    float size = 28;
    const auto block = [&](const MessageCheck& check) {
      return TextBlock(brush_, check.text, room.w - kIndent, size, Font::kPlain);
    };
    const auto fits = [&] {
      float height = 0;
      for (const MessageCheck& check : checks) height += block(check).height();
      return height <= room.h + 4;
    };
    if (!fits()) size = kSmallestText;
    while (checks.size() > 1 && !fits()) {
      const auto routine =
          std::find_if(checks.begin(), checks.end(), [](const auto& one) { return one.routine; });
      checks.erase(routine == checks.end() ? checks.begin() : routine);
    }
    float y = room.y;
    for (const MessageCheck& check : checks) {
      const Point sign{room.x + 14, y + 0.625F * size};
      if (check.sign == Sign::kPassed) draw_tick(brush_, sign, 13, c_.second_ink);
      if (check.sign == Sign::kFailed) draw_cross(brush_, sign);
      if (check.sign == Sign::kRemark) brush_.disc(sign, 4, c_.second_ink);
      Color ink = &check == &checks.back() || check.sign == Sign::kFailed ? c_.ink : c_.second_ink;
      if (check.sign == Sign::kMistake) {
        ink = c_.danger;
        brush_.text(sign, "!", {size, ink, Font::kStrong, Anchor::kMiddle});
      }
      const TextBlock text = block(check);
      text.draw(brush_, {room.x + kIndent, y}, ink);
      y += text.height();
    }
    return y;
  }

  const Stage& stage_;
  const Brush& brush_;
  const Palette& c_;
  const MessageCloseUp& message_;
  TermColours own_;
  LogStrip strip_;
  std::vector<FieldRow> rows_;
  float name_width_ = 0;  // 0: the name has a band above the fields
  Box sender_, card_, receiver_, verdict_;
};

}  // namespace

float least_height(const MessageCloseUp& message, bool narrow) {
  const bool has_verdict = !message.checks.empty() || !message.answer.heading.empty();
  return kAroundCard + kFieldRow + 8 + (narrow ? kNameBand + kFieldRow : 0) +
         (has_verdict ? verdict_height(narrow) : 0);
}

void draw_on(const Stage& stage, const MessageCloseUp& message) {
  MessagePainter(stage, message).draw();
}

}  // namespace picture
