// A message as it travels: its bytes, and below them its fields. What the mouse is over in one of
// the two is marked in both.
#include <algorithm>
#include <optional>

#include "app/front_ends/window/panels/pages/pane.h"
#include "app/pictures/explain/entry_words.h"
#include "app/pictures/explain/wire_fields.h"
#include "app/simulation/scenario/print.h"

namespace ui {
namespace {

using explain::WireField;
using explain::WireForm;
using explain::WireType;
using scene::Box;
using scene::Face;
using scene::Style;

constexpr float kCell = 22, kBytesLine = 21, kOffset = 34, kFieldRow = 22;
constexpr std::size_t kMostLines = 8, kMostEntries = 6;

struct FieldRow {
  WireField field;
  int depth = 0;
  bool unfolded = false;  // what lies in it has rows of its own
  std::string says;
  std::size_t folded = 0;  // it stands for so many entries
  bool has(std::size_t at) const { return at >= field.begin && at < field.end; }
};
using Rows = std::vector<FieldRow>;

// The field that somebody chose, by the place where it begins. It belongs to this pane alone, so
// that it lies in ImGui's storage of the pane.
class Choice {
 public:
  explicit Choice(std::uint64_t message) : message_(static_cast<int>(message)) {}
  std::optional<std::size_t> get() const {
    const int at = store().GetInt(ImGui::GetID("wire.field"), -1);
    if (at < 0 || store().GetInt(ImGui::GetID("wire.message")) != message_) return std::nullopt;
    return static_cast<std::size_t>(at);
  }
  // Once more: none.
  void turn(std::size_t field) {
    const bool same = get() == field;
    store().SetInt(ImGui::GetID("wire.message"), message_);
    store().SetInt(ImGui::GetID("wire.field"), same ? -1 : static_cast<int>(field));
  }

 private:
  static ImGuiStorage& store() { return *ImGui::GetStateStorage(); }
  int message_;
};

std::string says(const WireField& field) {
  if (!field.text.empty() || field.inside != WireForm::kNone) return field.text;
  return bytes_text(field.end - field.value);
}

void add_inside(std::string_view bytes, const WireField& field, int depth, Rows& out) {
  for (WireField& inner : explain::wire_fields(bytes, field)) {
    const bool nested = inner.inside != WireForm::kNone;
    out.push_back({.field = inner, .depth = depth, .unfolded = nested, .says = says(inner)});
    if (nested) add_inside(bytes, inner, depth + 1, out);
  }
}

// The place among the entries of the one that has the byte; 0: none has.
std::size_t entry_at(const std::vector<WireField>& fields, std::size_t byte) {
  std::size_t place = 0;
  for (const WireField& field : fields) {
    if (field.inside != WireForm::kEntry) continue;
    if (byte >= field.begin && byte < field.end) return place;
    ++place;
  }
  return 0;
}

// A few entries have rows, among them the chosen one; a row before them and one behind stand for
// the others.
Rows rows_of(const sim::MessageView& message, const std::vector<WireField>& fields,
             std::optional<std::size_t> chosen) {
  const std::size_t first = (chosen ? entry_at(fields, *chosen) : 0) / kMostEntries * kMostEntries;
  Rows out;
  std::size_t entries = 0;
  for (const WireField& field : fields) {
    FieldRow row{.field = field, .unfolded = field.inside != WireForm::kNone, .says = says(field)};
    if (field.inside == WireForm::kEntry) {
      const std::size_t which = entries++;
      if (which < first || which >= first + kMostEntries) {
        if (out.empty() || out.back().folded == 0) {
          row.unfolded = false;
          out.push_back(std::move(row));
        }
        out.back().field.end = field.end;
        ++out.back().folded;
        continue;
      }
      row.unfolded = which == first || (chosen && row.has(*chosen));
      row.says = explain::entry_words(*message.message->entries[which]).text();
    }
    const bool unfolded = row.unfolded;
    out.push_back(std::move(row));
    if (unfolded) add_inside(*message.wire, field, 1, out);
  }
  for (FieldRow& row : out) {
    if (row.folded > 0) row.says = tr("and {1} more", row.folded);
  }
  return out;
}

// The innermost one that the byte belongs to.
const FieldRow* row_at(const Rows& rows, std::size_t byte) {
  const FieldRow* found = nullptr;
  for (const FieldRow& row : rows) {
    if (row.has(byte)) found = &row;
  }
  return found;
}

Tip explain(const WireField& field) {
  return {
      tr("{1} is field {2}", field.name, field.number),
      field.type == WireType::kVarint
          ? tr("A varint: seven bits of the number in each byte, the lowest first. The highest "
               "bit says that more follow.")
          : tr("Length-delimited: behind the number of the field stands how many bytes follow."),
      ""};
}

// The bytes in lines, those of one field on one underline.
class Dump {
 public:
  Dump(std::string_view bytes, float x, float y, float w, std::optional<std::size_t> chosen)
      : bytes_(bytes), x_(x), y_(y) {
    per_line_ = std::max<std::size_t>(4, static_cast<std::size_t>((w - kOffset) / kCell) / 4 * 4);
    const std::size_t lines = (bytes.size() + per_line_ - 1) / per_line_;
    lines_ = std::min(lines, kMostLines);
    // The chosen field is in sight.
    if (chosen && *chosen / per_line_ >= lines_)
      first_ = std::min(*chosen / per_line_, lines - lines_) * per_line_;
    end_ = std::min(bytes.size(), first_ + lines_ * per_line_);
  }
  float height() const { return static_cast<float>(lines_) * kBytesLine; }
  std::size_t hidden() const { return bytes_.size() - (end_ - first_); }
  Box box() const { return {x_, y_, kOffset + static_cast<float>(per_line_) * kCell, height()}; }
  std::optional<std::size_t> byte_at(scene::Point p) const {
    if (!box().contains(p) || p.x < x_ + kOffset) return std::nullopt;
    const std::size_t at = first_ + static_cast<std::size_t>((p.y - y_) / kBytesLine) * per_line_ +
                           static_cast<std::size_t>((p.x - x_ - kOffset) / kCell);
    return at < end_ ? std::optional(at) : std::nullopt;
  }

  // Calls draw(box) for the part of [begin, end) in each line.
  template <class Draw>
  void each_part(std::size_t begin, std::size_t end, Draw draw) const {
    begin = std::max(begin, first_);
    end = std::min(end, end_);
    while (begin < end) {
      const std::size_t stop = std::min(end, begin - (begin - first_) % per_line_ + per_line_);
      const Box from = cell(begin);
      draw(Box{from.x, from.y, static_cast<float>(stop - begin) * kCell, kBytesLine});
      begin = stop;
    }
  }

  void draw(Surface& s, const Rows& rows, const FieldRow* marked) const {
    const scene::Theme& t = s.t();
    if (marked != nullptr) {
      each_part(marked->field.begin, marked->field.end, [&](const Box& part) {
        s.list().rect({part.x, part.y + 1, part.w, part.h - 2}, 3, {.fill = t.select});
      });
    }
    for (const FieldRow& row : rows) {
      const bool lit = marked != nullptr && marked->field.begin == row.field.begin;
      each_part(row.field.begin, row.unfolded ? row.field.value : row.field.end,
                [&](const Box& part) {
                  s.list().line({part.x + 3, part.y + kBytesLine - 3},
                                {part.right() - 3, part.y + kBytesLine - 3},
                                {.stroke = lit ? t.accent : t.control, .width = t.line});
                });
    }
    const Style mono{.size = 13, .color = t.ink3, .face = Face::kMono};
    for (std::size_t at = first_; at < end_; at += per_line_) {
      Style style = mono;
      style.anchor = scene::Anchor::kEnd;
      s.list().text(x_ + kOffset - 10, cell(at).y + 14, std::to_string(at), style);
    }
    std::size_t row = 0;
    for (std::size_t at = first_; at < end_; ++at) {
      // What says field and length is paler than what the field says.
      while (row + 1 < rows.size() && rows[row + 1].field.begin <= at) ++row;
      Style style = mono;
      if (at >= rows[row].field.value) style.color = t.ink;
      constexpr std::string_view kDigits = "0123456789abcdef";
      const auto byte = static_cast<unsigned char>(bytes_[at]);
      const char digits[] = {kDigits[byte >> 4], kDigits[byte & 0xF]};
      s.list().text(cell(at).x + 3, cell(at).y + 14, {digits, 2}, style);
    }
  }

 private:
  Box cell(std::size_t at) const {
    const std::size_t line = (at - first_) / per_line_, column = (at - first_) % per_line_;
    return {x_ + kOffset + static_cast<float>(column) * kCell,
            y_ + static_cast<float>(line) * kBytesLine, kCell, kBytesLine};
  }

  std::string_view bytes_;
  float x_, y_;
  std::size_t per_line_ = 16, lines_ = 0, first_ = 0, end_ = 0;
};

void draw_row(Surface& s, const FieldRow& row, const Box& box, bool marked) {
  const scene::Theme& t = s.t();
  const float x = box.x + 8, w = box.w - 16, y = box.y + 15;
  if (marked) s.list().rect(box, 4, {.fill = t.select});
  const float end = s.list().text(x + 14 * static_cast<float>(row.depth), y, row.field.name,
                                  {.size = 13, .color = t.ink2, .face = Face::kMono});
  const std::string type = row.folded > 0 ? bytes_text(row.field.end - row.field.begin)
                           : row.field.type == WireType::kVarint
                               ? "varint"
                               : tr("length {1}", row.field.end - row.field.value);
  const Style right{.size = 13, .color = t.ink3, .anchor = scene::Anchor::kEnd};
  s.list().text(x + w, y, type, right);
  const float at = std::max(x + 118, end + 12);
  const Style value = with_face({.size = 13, .color = t.ink, .face = Face::kMono}, row.says);
  s.list().text_within(at, y, row.says, x + w - at - s.list().width(type, right) - 10, value);
}

}  // namespace

float draw_wire_bytes(PanelContext& c, Surface& s, const sim::MessageView& message, float y) {
  const scene::Theme& t = s.t();
  const float x = pane_margin(c.layout), w = s.w() - 2 * x;
  draw_section(s, x, y + 12, w, tr("On the wire"), bytes_text(message.wire->size()));
  y += 22;
  Choice choice(message.id);
  const std::optional<std::size_t> chosen = choice.get();
  const std::vector<WireField> fields = explain::wire_fields(*message.wire);
  const Rows rows = rows_of(message, fields, chosen);
  if (rows.empty()) return y;
  const Dump dump(*message.wire, x, y, w, chosen);
  const float below = y + dump.height() + (dump.hidden() > 0 ? 34 : 14);
  const auto row_box = [&](std::size_t i) {
    return Box{x - 8, below + static_cast<float>(i) * kFieldRow, w + 16, kFieldRow};
  };

  // First what is marked, then the drawing.
  const FieldRow* marked = chosen ? row_at(rows, *chosen) : nullptr;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const FieldRow& row = rows[i];
    const std::string name = "wire:" + std::to_string(row.field.begin);
    const Touch touch = s.touch(name, row_box(i));
    s.tip(name, touch, explain(row.field));
    if (touch.hovered || touch.focused) marked = &row;
    if (touch.clicked) choice.turn(row.field.begin);
  }
  const Touch over = s.touch("wire.bytes", dump.box(), true, false);
  if (const auto byte = over.hovered ? dump.byte_at(s.mouse()) : std::nullopt) {
    if (const FieldRow* row = row_at(rows, *byte)) {
      marked = row;
      s.tip("wire.bytes", over, explain(row->field));
      if (over.clicked) choice.turn(row->field.begin);
    }
  }
  dump.draw(s, rows, marked);
  const Style quiet{.size = 13, .color = t.ink3};
  if (dump.hidden() > 0)
    s.list().text(x + kOffset + 3, y + dump.height() + 14, tr("and {1} more", dump.hidden()),
                  quiet);
  for (std::size_t i = 0; i < rows.size(); ++i)
    draw_row(s, rows[i], row_box(i), marked == &rows[i]);
  y = below + static_cast<float>(rows.size()) * kFieldRow;
  std::string without;
  for (const std::string_view name : explain::fields_without_bytes(fields))
    without += (without.empty() ? "" : ", ") + std::string(name);
  if (!without.empty())
    y = paragraph(s, x, y + 24, tr("What is 0 or empty takes no bytes: {1}.", without), w, quiet,
                  18);
  return y + 10;
}

float draw_wire_choice(PanelContext& c, Surface& s, const sim::MessageView& message, float y) {
  if (message.message == nullptr) return y;
  const float x = pane_margin(c.layout), w = s.w() - 2 * x;
  const bool on = message.wire != nullptr;
  draw_rule(s, x, y + 4, w);
  const std::string label = tr(on ? "Send as values" : "Send as bytes");
  const float bw = button_width(s, label, "");
  s.list().text_within(
      x, y + 32, tr(on ? "Messages travel as bytes." : "Messages travel as values of the program."),
      w - bw - 12, {.size = 13, .color = s.t().ink3});
  const sim::SetOption command{{}, "wire", on ? "off" : "on"};
  const Tip tip{"> " + scenario::print(command),
                tr("Whether their receiver reads bytes or gets the sender's value: all else that "
                   "happens is the same."),
                ""};
  if (button(s, "message.wire", {x + w - bw, y + 12, bw, 30},
             {.label = label, .kind = ButtonKind::kQuiet, .tip = tip}))
    c.out.emplace_back(sim::Command(command));
  return y + 48;
}

}  // namespace ui
