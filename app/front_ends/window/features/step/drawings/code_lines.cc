#include "app/front_ends/window/features/step/drawings/code_lines.h"

#include <algorithm>
#include <string_view>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/step/drawings/stage_signs.h"
#include "app/support/characters/printable.h"
#include "app/support/words/tr.h"

namespace ui {
namespace {

using step::ListedLine;
using words::tr;
using Kind = ListedLine::Kind;

class CodeView {
 public:
  CodeView(Column& page, std::set<std::string>& opened, std::size_t highest_number)
      : page_(page),
        opened_(opened),
        faint_(code_style(page.theme().ink3)),
        widest_number_(std::to_string(highest_number).size(), '0'),
        gutter_(width_of(widest_number_, faint_) + length(Gap::kSmall)) {}

  // `name` begins the names of the widgets.
  void draw(const std::vector<ListedLine>& lines, const std::string& name) {
    for (std::size_t i = 0; i < lines.size(); ++i) {
      const ListedLine& line = lines[i];
      const std::string place = name + std::to_string(i);
      if (line.kind == Kind::kHead && i > 0) page_.gap(Gap::kSmall);
      if (line.kind == Kind::kHead && line.number == 0) {
        draw_function_name(line, place);
      } else if (line.kind != Kind::kFold) {
        draw_line(line, place);
      } else {
        draw_fold(line, place);
      }
    }
  }

 private:
  float width_of(std::string_view text, const scene::Style& style) const {
    return page_.surface().list().width(text, style);
  }

  // The name of a called function closes it again.
  void draw_function_name(const ListedLine& head, const std::string& name) {
    file_ = head.file;
    const auto draw_row = [&](Column& row) {
      row.line({head.calls.empty() ? piece::none() : drawing::chevron(true),
                piece::label(head.text, bold(code_style(page_.theme().ink))), piece::fill(),
                piece::text(head.file.substr(head.file.find('/') + 1), faint_)});
    };
    if (page_.item(head.calls.empty() ? "" : name, {.padding = Gap::kTight}, draw_row).clicked)
      toggle_fold(opened_, head.text);
  }

  void draw_fold(const ListedLine& fold, const std::string& name) {
    // A fold of the built-in core is known by its line, so that it stays open during steps.
    const std::string key =
        fold.number == 0 ? name : file_ + ":" + std::to_string(fold.number) + fold.remark.english();
    const bool open = opened_.contains(key);
    const auto draw_row = [&](Column& row) {
      row.line({piece::label("", faint_, widest_number_), drawing::chevron(open),
                piece::text(fold.remark.text(), page_.type().faint)});
    };
    if (page_.item(name, {.padding = Gap::kNone}, draw_row).clicked) toggle_fold(opened_, key);
    if (open) draw(fold.folded, name + ":");
  }

  // A mistake may be at the end of a long line, so that end gets rows of its own.
  std::vector<std::string> rows_of(const std::string& text, const scene::Style& style) const {
    const float room = page_.width() - gutter_;
    if (width_of(text, style) <= room) return {text};
    constexpr std::size_t kMostIndent = 8;
    const std::size_t start = std::min(text.find_first_not_of(' '), text.size());
    const std::string indent(std::min(start, kMostIndent), ' ');
    std::vector<std::string> rows = wrapped(page_.surface().list().measure(), text.substr(start),
                                            room - width_of(indent + "  ", style), style);
    for (std::string& row : rows) row.insert(0, &row == &rows.front() ? indent : indent + "  ");
    return rows;
  }

  // Underlines the names of the called functions in a row. A click opens that function.
  void draw_calls(const ListedLine& line, const std::string& row, const scene::Box& box,
                  const scene::Style& style, const std::string& name) {
    Surface& s = page_.surface();
    for (const std::string& function : line.calls) {
      const std::string called = function.substr(function.rfind(':') + 1);
      std::size_t at = row.find(called + "(");
      while (at != std::string::npos && at > 0 &&
             std::string_view(" (!").find(row[at - 1]) == std::string::npos)
        at = row.find(called + "(", at + 1);
      if (at == std::string::npos) continue;
      const scene::Box word{box.x + width_of(row.substr(0, at), style), box.y,
                            width_of(called, style), box.h};
      const Touch touch = s.touch(name + ":" + called, word, true, true);
      s.list().rect({word.x, word.bottom() - 2, word.w, touch.hovered ? 2.0F : 1.0F}, 0,
                    {.fill = style.color});
      if (touch.clicked) toggle_fold(opened_, function);
    }
  }

  void draw_line(const ListedLine& line, const std::string& name) {
    const scene::Theme& t = page_.theme();
    scene::Style style = code_style(line.kind == Kind::kIdle ? t.ink3 : t.ink);
    if (line.kind == Kind::kHead) style = bold(style);
    const Piece remark = piece::joined(
        {piece::text(line.remark.text(), colored(page_.type().small, t.ink)),
         line.answer ? drawing::pill(t, *line.answer ? tr("yes") : tr("no"), *line.answer)
                     : piece::none()});
    const bool has_remark = line.answer || !line.remark.empty();
    const float aside =
        has_remark ? std::min(remark.size(page_.surface(), page_.width()).x, page_.width()) : 0;
    std::vector<std::string> rows = rows_of(characters::printable(line.text), style);
    if (has_remark && gutter_ + width_of(rows.back() + " ", style) + aside > page_.width())
      rows.emplace_back();
    for (const std::string& row : rows) {
      const scene::Box box = page_.picture(line_height(page_.type().small));
      if (!page_.surface().visible(box)) continue;
      if (line.kind == Kind::kRan) drawing::draw_lit_line(page_.surface(), box);
      if (&row == &rows.front() && line.number != 0) {
        piece::right_aligned(std::to_string(line.number), faint_)
            .draw(page_.surface(), {box.x, box.y, gutter_ - length(Gap::kSmall), box.h});
      }
      const scene::Box text{box.x + gutter_, box.y, box.w - gutter_, box.h};
      piece::text(row, style).draw(page_.surface(), text);
      draw_calls(line, row, text, style, name);
      if (has_remark && &row == &rows.back())
        remark.draw(page_.surface(), {box.right() - aside, box.y, aside, box.h});
    }
  }

  Column& page_;
  std::set<std::string>& opened_;
  scene::Style faint_;
  std::string widest_number_;
  float gutter_;
  std::string file_;  // of the function that is being drawn
};

std::size_t highest_number(const std::vector<ListedLine>& lines) {
  std::size_t highest = 0;
  for (const ListedLine& line : lines)
    highest = std::max({highest, line.number, highest_number(line.folded)});
  return highest;
}

}  // namespace

scene::Style code_style(scene::Color color) {
  return {.size = 12, .color = color, .face = scene::Face::kMono};
}

void toggle_fold(std::set<std::string>& opened, const std::string& fold) {
  if (opened.erase(fold) == 0) opened.insert(fold);
}

void draw_code(Column& page, const std::vector<ListedLine>& lines, const std::string& name,
               std::set<std::string>& opened) {
  page.item("", {.paint = {.fill = page.theme().sunken}, .padding = Gap::kTight},
            [&](Column& box) { CodeView(box, opened, highest_number(lines)).draw(lines, name); });
}

}  // namespace ui
