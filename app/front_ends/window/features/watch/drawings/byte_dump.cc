#include "app/front_ends/window/features/watch/drawings/byte_dump.h"

#include <algorithm>

namespace ui {
namespace {

constexpr float kByteCell = 22, kBytesLine = 21, kOffsetColumn = 34;
constexpr std::size_t kMostByteLines = 8;

}  // namespace

ByteDump::ByteDump(Column& column, std::string_view bytes, std::optional<std::size_t> chosen)
    : bytes_(bytes) {
  const float fitting = std::max(4.0f, (column.width() - kOffsetColumn) / kByteCell);
  per_line_ = static_cast<std::size_t>(fitting) / 4 * 4;
  const std::size_t lines = (bytes.size() + per_line_ - 1) / per_line_;
  const std::size_t shown = std::min(lines, kMostByteLines);
  if (chosen && *chosen / per_line_ >= shown)
    first_ = std::min(*chosen / per_line_, lines - shown) * per_line_;
  end_ = std::min(bytes.size(), first_ + shown * per_line_);
  box_ = column.picture(static_cast<float>(shown) * kBytesLine);
  box_.w = kOffsetColumn + static_cast<float>(per_line_) * kByteCell;
  const std::size_t hidden = bytes.size() - (end_ - first_);
  if (hidden == 0) return;
  column.surface().list().text(box_.x + kOffsetColumn + 3, column.picture(20).y + 14,
                               tr("and {1} more", hidden), column.type().faint);
}

scene::Box ByteDump::cell(std::size_t byte) const {
  const std::size_t line = (byte - first_) / per_line_, place = (byte - first_) % per_line_;
  return {box_.x + kOffsetColumn + static_cast<float>(place) * kByteCell,
          box_.y + static_cast<float>(line) * kBytesLine, kByteCell, kBytesLine};
}

std::optional<std::size_t> ByteDump::byte_at(scene::Point p) const {
  if (!box_.contains(p) || p.x < box_.x + kOffsetColumn) return std::nullopt;
  const std::size_t byte = first_ +
                           static_cast<std::size_t>((p.y - box_.y) / kBytesLine) * per_line_ +
                           static_cast<std::size_t>((p.x - box_.x - kOffsetColumn) / kByteCell);
  return byte < end_ ? std::optional(byte) : std::nullopt;
}

std::vector<scene::Box> ByteDump::spans(std::size_t begin, std::size_t end) const {
  std::vector<scene::Box> out;
  begin = std::max(begin, first_);
  end = std::min(end, end_);
  while (begin < end) {
    const std::size_t stop = std::min(end, begin - (begin - first_) % per_line_ + per_line_);
    out.push_back(cell(begin));
    out.back().w *= static_cast<float>(stop - begin);
    begin = stop;
  }
  return out;
}

void ByteDump::draw(Surface& s, const std::vector<FieldRow>& rows, const FieldRow* marked) const {
  const scene::Theme& t = s.t();
  if (marked != nullptr) {
    for (const scene::Box& span : spans(marked->field.begin, marked->field.end))
      s.list().rect({span.x, span.y + 1, span.w, span.h - 2}, 3, {.fill = t.select});
  }
  for (const FieldRow& row : rows) {
    const std::size_t end = row.unfolded ? row.field.value : row.field.end;
    for (const scene::Box& span : spans(row.field.begin, end))
      s.list().line({span.x + 3, span.bottom() - 3}, {span.right() - 3, span.bottom() - 3},
                    {.stroke = &row == marked ? t.accent : t.control, .width = t.line});
  }
  const scene::Style mono{.size = 13, .color = t.ink3, .face = scene::Face::kMono};
  scene::Style offset = mono;
  offset.anchor = scene::Anchor::kEnd;
  for (std::size_t at = first_; at < end_; at += per_line_)
    s.list().text(box_.x + kOffsetColumn - 10, cell(at).y + 14, std::to_string(at), offset);
  std::size_t row = 0;
  for (std::size_t at = first_; at < end_; ++at) {
    while (row + 1 < rows.size() && rows[row + 1].field.begin <= at) ++row;
    constexpr std::string_view kDigits = "0123456789abcdef";
    const auto byte = static_cast<unsigned char>(bytes_[at]);
    const char digits[] = {kDigits[byte >> 4], kDigits[byte & 0xF]};
    // The bytes that encode a field's number and length are paler than the bytes of its value.
    s.list().text(cell(at).x + 3, cell(at).y + 14, {digits, 2},
                  at >= rows[row].field.value ? colored(mono, t.ink) : mono);
  }
}

}  // namespace ui
