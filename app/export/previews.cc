#include "app/export/previews.h"

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "app/export/page_data.h"
#include "app/export/run_json.h"
#include "app/export/slides.h"
#include "app/export/view_painter.h"
#include "app/export/walk.h"
#include "app/pictures/class_picture/text_block.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/characters/unicode.h"
#include "app/support/words/tr.h"

namespace exporter {
namespace {

constexpr scene::Box kPreview{0, 0, 1100, 620};
constexpr float kPreviewMargin = 20, kPreviewButton = 40;
constexpr std::size_t kPreviewRows = 18, kPreviewColumns = 78;

std::vector<std::string> preview_rows(std::string_view text) {
  std::vector<std::string> rows(1);
  std::size_t columns = 0;
  for (std::size_t at = 0; at < text.size();) {
    const std::string_view bytes = characters::bytes_at(text, at);
    at += bytes.size();
    if (bytes == "\n" || columns >= kPreviewColumns) {
      if (at < text.size() || bytes != "\n") rows.emplace_back();
      columns = 0;
    }
    if (bytes == "\n" || bytes == "\r") continue;
    rows.back() += bytes;
    columns += characters::columns_of(bytes);
  }
  return rows;
}

// Returns its right end.
float draw_page_button(const scene::Pen& pen, scene::Point at, const std::string& label,
                       bool primary = false) {
  const scene::Style style{.size = 17, .color = primary ? pen.t.on_accent : pen.t.ink};
  const std::string fitted =
      scene::shortened(pen.list.measure(), label, kPreview.w - at.x - 3 * kPreviewMargin, style);
  const scene::Box box{at.x, at.y, pen.list.width(fitted, style) + 32, kPreviewButton};
  pen.list.rect(box, 6, {.fill = primary ? pen.t.accent : pen.t.raised, .stroke = pen.t.control});
  pen.list.text(box.x + 16, box.y + 26, fitted, style);
  return box.right();
}

// The page scrolls what has no room, so the sketch clips it.
void draw_scene_words(const scene::Pen& pen, const story::Scene& scene, const scene::Box& box) {
  float y = box.y;
  picture::Marks marks;
  const picture::Brush brush(pen, {}, 1, &marks);
  const auto add = [&](const lesson::Text& text, float size, picture::Font font) {
    const picture::Paragraph runs = presenting::runs_of(text, {});
    const picture::TextBlock block(brush, std::span(&runs, 1), box.w, size, font);
    block.draw(brush, {box.x, y + 6}, pen.t.ink);
    y += block.height() + 12;
  };
  pen.list.push_clip(box);
  add(scene.with_styles(scene.title), 24, picture::Font::kStrong);
  for (const lesson::Text& paragraph : scene.text) add(paragraph, 19, picture::Font::kPlain);
  float x = box.x;
  for (const story::Option& option : scene.options) {
    if (x > box.x && x + pen.list.width(option.text, {.size = 17}) + 60 > box.right()) {
      x = box.x;
      y += kPreviewButton + 8;
    }
    const bool right = scene.kind == story::SceneKind::kAnswer && option.right;
    x = draw_page_button(pen, {x, y}, option.text, right) + 8;
  }
  pen.list.pop_clip();
}

Status draw_story_page(const scene::Pen& pen, session::Session& session, Options options,
                       std::size_t number) {
  constexpr scene::Box kStage{kPreviewMargin, 56, kPreview.w - 2 * kPreviewMargin, 340};
  constexpr float kControls = kPreview.h - kPreviewButton - 12;
  if (options.view == View::kClass) {
    RAFT_TRY_ASSIGN(const presenting::Deck deck, presenting::Deck::of(options.story, session));
    picture::draw(
        pen, {kStage, 0.8F, false, 18},
        {deck.scene().content(number), deck.scene().needs(number), {}, {}, nullptr, false});
    options.story = std::make_shared<const story::Outline>(deck.outline());
  } else {
    const story::Scene& scene = options.story->scenes[number];
    RAFT_TRY(approach(session, scene.at));
    ViewPainter().draw(pen, session,
                       {.view = options.view == View::kLogs ? View::kLogs : View::kRingAndLogs,
                        .box = kStage,
                        .covers = scene.covers,
                        .pointed = presenting::pointed_by(&scene.focus)});
  }
  draw_scene_words(pen, outline_as_shown(options).scenes[number],
                   {kStage.x, kStage.bottom(), kStage.w, kControls - kStage.bottom() - 6});
  draw_page_button(pen, {kStage.x, kControls}, words::tr("Back"));
  draw_page_button(pen, {kStage.right() - 100, kControls}, words::tr("Next"), true);
  return ok();
}

void draw_run_page(const scene::Pen& pen, session::Session& session, const Options& options) {
  constexpr float kControls = kPreview.h - kPreviewButton - 12;
  const bool whole = options.format == Format::kApp;
  const scene::Box stage{0, 56, kPreview.w, kControls - 64};
  pen.list.push_clip(stage);
  ViewPainter().draw(
      pen, session,
      {.view = options.view == View::kLogs && !whole ? View::kLogs : View::kRingAndLogs,
       .box = stage});
  pen.list.pop_clip();
  const float x = draw_page_button(pen, {kPreviewMargin, kControls}, words::tr("Play"), true) + 16;
  pen.list.rect({x, kControls + 16, kPreview.w - kPreviewMargin - x, 8}, 4,
                {.fill = pen.t.control});
  if (!whole) return;
  float left = kPreview.w / 2 + 60;
  for (const std::string& mode :
       {words::tr("Watch"), words::tr("Step"), words::tr("Draw logs"), words::tr("Story")})
    left = draw_page_button(pen, {left, 8}, mode) + 8;
}

}  // namespace

std::size_t text_pages(std::string_view text) {
  return (preview_rows(text).size() - 1) / kPreviewRows + 1;
}

void draw_text_preview(scene::DisplayList& list, const scene::Theme& theme, std::string_view text,
                       std::size_t page) {
  const scene::Style style{.size = 22, .color = theme.ink, .face = scene::Face::kMono};
  const std::vector<std::string> rows = preview_rows(text);
  list.clear();
  list.rect(kPreview, 0, {.fill = theme.sunken});
  float y = kPreviewMargin - 8;
  for (std::size_t i = page * kPreviewRows; i < std::min(rows.size(), (page + 1) * kPreviewRows);
       ++i)
    list.text(kPreviewMargin, y += 32, rows[i], style);
}

Status draw_data_preview(scene::DisplayList& list, const scene::Theme& theme,
                         session::Session& session, const Options& options, const Range& range) {
  constexpr std::size_t kEnoughBytes = 4 * kPreviewRows * (kPreviewColumns + 1);
  const auto write = options.format == Format::kJson ? run_json : run_trace;
  RAFT_TRY_ASSIGN(const std::string text, write(session, range, {}, kPreviewRows));
  draw_text_preview(list, theme, std::string_view(text).substr(0, kEnoughBytes), 0);
  return ok();
}

Status draw_page_preview(scene::DisplayList& list, const scene::Theme& theme,
                         session::Session& session, const Options& options, std::size_t scene) {
  list.clear();
  list.rect(kPreview, 0, {.fill = theme.canvas});
  list.text_within(
      kPreviewMargin, 36, page_title(session.recording(), options),
      options.format == Format::kApp ? kPreview.w / 2 : kPreview.w - 2 * kPreviewMargin,
      {.size = 21, .color = theme.ink, .weight = 600});
  if (options.follows_story()) return draw_story_page({list, theme}, session, options, scene);
  draw_run_page({list, theme}, session, options);
  return ok();
}

}  // namespace exporter
