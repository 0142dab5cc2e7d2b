// Shows a message's encoded bytes, and below them a list of its fields. The field under the mouse
// is highlighted in both places.
#include <optional>

#include "app/explaining/explain/entry_words.h"
#include "app/explaining/explain/wire_fields.h"
#include "app/front_ends/window/features/watch/drawings/byte_dump.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/simulation/scenario/print.h"

namespace ui {
namespace {

using explain::WireField;
using explain::WireForm;
using explain::WireType;
using FieldRows = std::vector<FieldRow>;

constexpr std::size_t kMostEntries = 6;

// The chosen field, identified by its first byte. It lives in ImGui's storage, because only this
// pane needs it.
class ChosenField {
 public:
  explicit ChosenField(std::uint64_t message) : message_(static_cast<int>(message)) {}
  std::optional<std::size_t> get() const {
    const int at = store().GetInt(ImGui::GetID("wire.field"), kNone);
    if (at == kNone || store().GetInt(ImGui::GetID("wire.message")) != message_)
      return std::nullopt;
    return static_cast<std::size_t>(at);
  }
  void toggle(std::size_t field) {
    const bool same = get() == field;
    store().SetInt(ImGui::GetID("wire.message"), message_);
    store().SetInt(ImGui::GetID("wire.field"), same ? kNone : static_cast<int>(field));
  }

 private:
  static constexpr int kNone = -1;
  static ImGuiStorage& store() { return *ImGui::GetStateStorage(); }
  int message_;
};

std::string field_value(const WireField& field) {
  if (!field.text.empty() || field.inside != WireForm::kNone) return field.text;
  return bytes_text(field.end - field.value);
}

void add_inside(std::string_view bytes, const WireField& field, int depth, FieldRows& out) {
  for (WireField& inner : explain::wire_fields(bytes, field)) {
    const bool nested = inner.inside != WireForm::kNone;
    out.push_back(
        {.field = inner, .depth = depth, .unfolded = nested, .value = field_value(inner)});
    if (nested) add_inside(bytes, inner, depth + 1, out);
  }
}

// Returns which of the message's log entries contains `byte`, counting from 0. Returns 0 if none
// does.
std::size_t entry_at(const std::vector<WireField>& fields, std::optional<std::size_t> byte) {
  std::size_t place = 0;
  for (const WireField& field : fields) {
    if (field.inside != WireForm::kEntry) continue;
    if (byte >= field.begin && byte < field.end) return place;
    ++place;
  }
  return 0;
}

// Returns the rows for a message's fields. Only a few log entries get their own rows, including the
// chosen entry. One summary row replaces the earlier entries, and another the later ones.
FieldRows rows_of(const sim::MessageView& message, const std::vector<WireField>& fields,
                  std::optional<std::size_t> chosen) {
  const std::size_t first = entry_at(fields, chosen) / kMostEntries * kMostEntries;
  FieldRows out;
  std::size_t entries = 0;
  for (const WireField& field : fields) {
    FieldRow row{
        .field = field, .unfolded = field.inside != WireForm::kNone, .value = field_value(field)};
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
      row.value = explain::entry_words(*message.message->entries[which]).text();
    }
    const bool unfolded = row.unfolded;
    out.push_back(std::move(row));
    if (unfolded) add_inside(*message.wire, field, 1, out);
  }
  for (FieldRow& row : out) {
    if (row.folded > 0) row.value = tr("and {1} more", row.folded);
  }
  return out;
}

// The innermost row that contains the byte.
const FieldRow* row_at(const FieldRows& rows, std::size_t byte) {
  const FieldRow* found = nullptr;
  for (const FieldRow& row : rows) {
    if (row.has(byte)) found = &row;
  }
  return found;
}

Tip field_tip(const WireField& field) {
  return {tr("{1} is field {2}", field.name, field.number),
          field.type == WireType::kVarint
              ? tr("A varint: seven bits of the number in each byte, the lowest first. The highest "
                   "bit says that more follow.")
              : tr("Length-delimited: the field number is followed by the number of bytes."),
          ""};
}

void draw_field_row(Column& item, const FieldRow& row) {
  const Type& type = item.type();
  const WireField& field = row.field;
  Pieces name(static_cast<std::size_t>(row.depth), piece::space(Gap::kSmall));
  name.push_back(piece::label(std::string(field.name), colored(type.small_code, type.small.color)));
  const scene::Style value = with_face(colored(type.small_code, type.body.color), row.value);
  const std::string kind = row.folded > 0 ? bytes_text(field.end - field.begin)
                           : field.type == WireType::kVarint
                               ? "varint"
                               : tr("length {1}", field.end - field.value);
  item.line({piece::at_least(Share::kThird, piece::joined(name)), piece::text(row.value, value),
             piece::fill(), piece::label(kind, type.faint)});
}

}  // namespace

void draw_wire_bytes(Column& page, const sim::MessageView& message) {
  Surface& s = page.surface();
  page.heading(tr("On the wire"), bytes_text(message.wire->size()));
  ChosenField choice(message.id);
  const std::optional<std::size_t> chosen = choice.get();
  const std::vector<WireField> fields = explain::wire_fields(*message.wire);
  const FieldRows rows = rows_of(message, fields, chosen);
  if (rows.empty()) return;
  // Draw the bytes last, because hovering a row below highlights its bytes.
  const ByteDump dump(page, *message.wire, chosen);
  const FieldRow* marked = chosen ? row_at(rows, *chosen) : nullptr;
  const Touch over = s.touch("wire.bytes", dump.box(), true, false);
  const auto byte = over.hovered ? dump.byte_at(s.mouse()) : std::nullopt;
  if (const FieldRow* row = byte ? row_at(rows, *byte) : nullptr) {
    marked = row;
    s.tip("wire.bytes", over, field_tip(row->field));
    if (over.clicked) choice.toggle(row->field.begin);
  }
  page.gap(Gap::kMedium);
  for (const FieldRow& row : rows) {
    const Touch touch = page.item("wire:" + std::to_string(row.field.begin),
                                  {.tip = field_tip(row.field),
                                   .paint = {&row == marked ? s.t().select : scene::Color{}},
                                   .padding = Gap::kTight},
                                  [&](Column& item) { draw_field_row(item, row); });
    if (touch.hovered || touch.focused) marked = &row;
    if (touch.clicked) choice.toggle(row.field.begin);
  }
  dump.draw(s, rows, marked);
  std::string without;
  for (const std::string_view name : explain::fields_without_bytes(fields))
    without += (without.empty() ? "" : ", ") + std::string(name);
  if (!without.empty())
    page.paragraph(tr("Fields that are 0 or empty take no bytes: {1}.", without),
                   page.type().faint);
}

void draw_wire_choice(PanelContext& c, Column& page, const sim::MessageView& message) {
  if (message.message == nullptr) return;
  const bool on = message.wire != nullptr;
  const sim::Command command = sim::SetOption{{}, "wire", on ? "off" : "on"};
  const Tip tip{"> " + scenario::print(command),
                tr("The receiver decodes bytes, or gets the sender's value directly. The run is "
                   "the same either way."),
                ""};
  const std::string now =
      tr(on ? "Messages travel as bytes." : "Messages travel as values of the program.");
  page.rule();
  page.between({}, [&](Column& left) { left.text(now, page.type().faint); },
               {piece::button("message.wire",
                              {.label = tr(on ? "Send as values" : "Send as bytes"),
                               .kind = ButtonKind::kQuiet,
                               .tip = tip},
                              c.sends(command))});
}

}  // namespace ui
