// The dialog Share. The user chooses a format, sees a preview, and names the file to write.
#include "app/export/page.h"
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/sharing/dialogs.h"
#include "app/front_ends/window/features/sharing/drawings/share_preview.h"
#include "app/front_ends/window/features/sharing/export_state.h"
#include "app/front_ends/window/features/sharing/exporting.h"
#include "app/front_ends/window/features/sharing/requests.h"
#include "app/support/files/text_file.h"
#include "app/teaching/story/document/document.h"

namespace ui {
namespace {

using exporter::Format;
using exporter::View;

struct Family {
  const char* label = "";
  const char* what = "";
  std::optional<Format> first{};  // none: a lesson
};
constexpr Family kFamilies[] = {
    {tr_later("Lesson"), tr_later("plays in Raftarium"), std::nullopt},
    {tr_later("Web page"), tr_later("one file, works offline"), Format::kHtml},
    {tr_later("Slides"), tr_later("PowerPoint or PDF"), Format::kSlides},
    {tr_later("Film"), tr_later("MP4 or GIF, with captions"), Format::kMp4},
    {tr_later("Picture"), tr_later("one moment"), Format::kPng},
    {tr_later("The run as data"), tr_later("for programs"), Format::kJson},
};

struct FormatWords {
  Format format, family;
  const char* label;
  const char* what;
};
constexpr FormatWords kFormatWords[] = {
    {Format::kHtml, Format::kHtml, tr_later("Small player"),
     tr_later("One file that plays the run in any browser, without the network")},
    {Format::kApp, Format::kHtml, tr_later("Whole program"),
     tr_later("This program as a web page with the run inside, for others to continue")},
    {Format::kSlides, Format::kSlides, "PDF",
     tr_later("A page for each step, and two for each question")},
    {Format::kMp4, Format::kMp4, "MP4", tr_later("A film with captions (needs ffmpeg)")},
    {Format::kGif, Format::kMp4, "GIF",
     tr_later("A film that plays everywhere; keep it short (needs ffmpeg)")},
    {Format::kPng, Format::kPng, "PNG", tr_later("A picture of this moment")},
    {Format::kSvg, Format::kPng, "SVG", tr_later("A drawing of this moment, sharp at any size")},
    {Format::kPdf, Format::kPng, "PDF", tr_later("This moment on a page to print")},
    {Format::kJson, Format::kJson, "JSON", tr_later("Commands, facts and the state as data")},
    {Format::kTrace, Format::kJson, tr_later("Trace"),
     tr_later("Every fact with its vector clock, a line each")},
};

const FormatWords& words_of(Format format) {
  return *std::find_if(std::begin(kFormatWords), std::end(kFormatWords),
                       [format](const FormatWords& words) { return words.format == format; });
}

void choose_format(PanelContext& c, std::optional<Format> format) {
  c.part<Exporting>().choose(format, c.state.own<ExportState>().power_point || c.state.in_browser);
}

bool is_chosen(const ExportState& state, const Family& family) {
  return state.lesson ? !family.first : family.first == words_of(state.format).family;
}

void draw_export_progress(const ExportState& state, DialogBox& box) {
  constexpr float kPermille = 1000;
  box.line({piece::text(tr("Writing {1}", state.path), box.type().body)});
  box.flow(
      {piece::progress(static_cast<float>(state.permille) / kPermille),
       piece::label(std::to_string(state.permille / 10) + " %", box.type().small_code, "100 %")});
  box.foot(Foot{});
}

void draw_written(PanelContext& c, DialogBox& box) {
  ExportState& state = c.state.own<ExportState>();
  const bool in_browser = c.state.in_browser;
  box.line({piece::icon(scene::Icon::kCheck, box.theme().ink),
            piece::label(in_browser ? tr("Downloaded") : tr("Written"), box.type().subtitle)});
  box.paragraph(in_browser ? split_path(state.written).rest : state.written, box.type().code);
  box.error();
  box.foot(Pieces{piece::button("export.more", {.label = tr("Another format")},
                                state.only_course ? c.sends(SlidesOfLecture{state.course})
                                                  : c.sends(action::kExport)),
                  piece::fill(), box.close_button(tr("Close")),
                  state.lesson
                      ? piece::none()
                      : piece::button("export.open",
                                      {.label = in_browser ? tr("Download again") : tr("Open it"),
                                       .kind = ButtonKind::kPrimary},
                                      c.sends(OpenExported{}))});
}

void add_families(PanelContext& c, Column& box) {
  ExportState& state = c.state.own<ExportState>();
  box.grid(
      std::size(kFamilies), std::size(kFamilies), Cell::kField, [&](Column& cell, std::size_t i) {
        const Family& family = kFamilies[i];
        const ItemOptions options{.chosen = is_chosen(state, family), .tip = {tr(family.what)}};
        const Touch touch =
            cell.tile("share:" + std::string(family.label), options, [&](Column& tile) {
              tile.line({piece::text(tr(family.label), tile.type().heading)});
              if (!c.state.in_browser) return;
              const bool missing = family.first && c.part<Exporting>().needs_desktop(*family.first);
              tile.line({piece::text(missing ? tr("desktop only") : tr("works here"),
                                     tile.type().faint)});
            });
        if (touch.clicked && !options.chosen) choose_format(c, family.first);
      });
}

void add_preview_of(PanelContext& c, Column& box) {
  ExportState& state = c.state.own<ExportState>();
  const std::size_t pages = c.part<Exporting>().preview_pages();
  if (pages == 0) return;
  if (pages > 1) state.page = std::min(state.page, pages - 1);
  box.gap(Gap::kMedium);
  box.line({drawing::share_preview(c)});
  if (pages == 1) return;
  box.gap(Gap::kSmall);
  const bool plays = c.part<Exporting>().plays();
  box.line(
      {piece::fill(),
       c.part<Exporting>().can_play()
           ? drawing::chip("share.play", {.label = plays ? tr("Stop") : tr("Play")},
                           c.sends(PlayPreview{}))
           : piece::none(),
       drawing::chip("share.previous", {.label = " ‹ ", .enabled = !plays && state.page > 0},
                     [&state] { --state.page; }),
       piece::label(tr("page {1} of {2}", state.page + 1, pages), box.type().small),
       drawing::chip("share.next", {.label = " › ", .enabled = !plays && state.page + 1 < pages},
                     [&state] { ++state.page; }),
       piece::fill()});
}

Piece view_choice(PanelContext& c) {
  View& chosen = c.part<Exporting>().view();
  const auto option = [&chosen](const char* label, View view) {
    return piece::Option{label, chosen == view, [&chosen, view] { chosen = view; }};
  };
  // A page has no other views, and the class picture only for a story.
  const bool page = c.state.own<ExportState>().format == Format::kHtml;
  const bool for_class = !page || c.part<Exporting>().follows_story();
  std::vector<piece::Option> options = {option(tr_later("Ring and logs"), View::kRingAndLogs),
                                        option(tr_later("Logs"), View::kLogs)};
  if (page) {
    options.front().chosen = chosen != View::kLogs && !(for_class && chosen == View::kClass);
  } else {
    options.push_back(option(tr_later("Ring"), View::kRing));
    options.push_back(option(tr_later("Sequence"), View::kSequence));
  }
  if (for_class) options.insert(options.begin(), option(tr_later("Class"), View::kClass));
  return piece::choice("export.view", std::move(options));
}

template <class Number>
Piece number_choice(const std::string& name, Number& chosen,
                    std::initializer_list<std::pair<const char*, Number>> all) {
  std::vector<piece::Option> options;
  for (const auto& [label, number] : all)
    options.push_back({label, chosen == number, [&chosen, value = number] { chosen = value; }});
  return piece::choice(name, std::move(options));
}

void add_picture_options(PanelContext& c, Column& box) {
  ExportState& state = c.state.own<ExportState>();
  box.flow({number_choice("export.size", state.picture_width,
                          {{tr_later("Usual size"), 0}, {"1920×1080", 1920}, {"3840×2160", 3840}}),
            piece::button(
                "export.copy",
                {.label = state.copied ? tr("Copied") : tr("Copy to the clipboard"),
                 .enabled = c.part<Exporting>().can_copy(),
                 .tip = {c.part<Exporting>().can_copy() ? "" : tr("This needs the program xclip")}},
                c.sends(CopyPicture{}))},
           Gap::kSmall);
}

// A browser cannot write a PDF.
std::vector<piece::Option> slide_formats(PanelContext& c) {
  if (c.state.in_browser) return {};
  const auto option = [&c](const char* label, bool power_point) {
    return piece::Option{
        label, c.state.own<ExportState>().power_point == power_point,
        [&c, power_point] { c.part<Exporting>().choose(Format::kSlides, power_point); }};
  };
  return {option(tr_later("PowerPoint"), true), option("PDF", false)};
}

Piece course_choice(ExportState& state) {
  if (state.format != Format::kSlides || state.course.empty() || state.only_course)
    return piece::none();
  return piece::either(
      "export.course",
      files::names_lesson(state.course) ? tr_later("Whole lesson") : tr_later("Whole lecture"),
      tr_later("This run"), state.whole_course);
}

std::string format_line(PanelContext& c) {
  const ExportState& state = c.state.own<ExportState>();
  if (state.format == Format::kSlides && state.handout)
    return tr("Each question has only one page, with its answer");
  if (state.format == Format::kSlides && state.power_point)
    return tr("A PowerPoint deck with notes. You can change its words and shapes");
  if (exporter::is_still(state.format) && c.part<Exporting>().follows_story())
    return tr("This slide as a picture");
  return tr(words_of(state.format).what);
}

void add_options(PanelContext& c, Column& box) {
  ExportState& state = c.state.own<ExportState>();
  const FormatWords& chosen = words_of(state.format);
  std::vector<piece::Option> formats;
  for (const FormatWords& words : kFormatWords) {
    if (words.family == chosen.family)
      formats.push_back({words.label, &words == &chosen, [&] { choose_format(c, words.format); }});
  }
  if (state.format == Format::kSlides) formats = slide_formats(c);
  const bool has_theme = c.part<Exporting>().follows_story() && state.format != Format::kHtml;
  const bool data = chosen.family == Format::kJson, whole = state.format == Format::kApp;
  const bool plays = state.format == Format::kHtml || chosen.family == Format::kMp4;
  const bool has_story = c.part<Exporting>().story() != nullptr;
  box.flow({formats.size() > 1 ? piece::choice("export.format", formats) : piece::none(),
            data || whole ? piece::none() : view_choice(c),
            has_theme ? number_choice("export.theme", state.dark,
                                      {{tr_later("Light"), false}, {tr_later("Dark"), true}})
                      : piece::none(),
            course_choice(state),
            state.format == Format::kSlides
                ? number_choice("export.handout", state.handout,
                                {{tr_later("To present"), false}, {tr_later("Handout"), true}})
                : piece::none(),
            plays && has_story ? piece::either("export.steps", tr_later("In steps"),
                                               tr_later("As it ran"), state.in_steps)
                               : piece::none()});
  if (chosen.family == Format::kMp4) {
    box.flow(
        {number_choice<std::uint64_t>(
             "export.speed", state.millis_per_second,
             {{tr_later("Slow"), 500}, {tr_later("Usual speed"), 1000}, {tr_later("Fast"), 3000}}),
         number_choice("export.film_size", state.film_width,
                       {{tr_later("Usual size"), 0}, {"640×360", 640}, {"1920×1080", 1920}}),
         piece::label(c.part<Exporting>().film_estimate(), box.type().small)},
        Gap::kSmall);
  }
  if (state.format == Format::kPng) add_picture_options(c, box);
  box.text(format_line(c), box.type().small);
  if (data || (plays && !(has_story && state.in_steps))) {
    box.fields({{tr("From"), piece::input("export.from", state.from, {.hint = "tick:0"})},
                {tr("To"), piece::input("export.to", state.to, {.hint = "end"})}});
  } else if (has_story && (plays || state.format == Format::kSlides) &&
             !c.part<Exporting>().writes_course()) {
    const std::string last = std::to_string(c.part<Exporting>().story()->steps());
    box.fields(
        {{tr("From step"), piece::input("export.first_step", state.first_step, {.hint = "1"})},
         {tr("To step"), piece::input("export.last_step", state.last_step, {.hint = last})}});
  }
}

}  // namespace

void draw_export(PanelContext& c, DialogBox& box) {
  ExportState& state = c.state.own<ExportState>();
  if (state.running) return draw_export_progress(state, box);
  if (!state.written.empty()) return draw_written(c, box);
  if (state.only_course) {
    box.text(tr("The slides of the whole lecture"), box.type().heading);
  } else {
    add_families(c, box);
  }
  if (!state.lesson && c.part<Exporting>().needs_desktop(state.format)) {
    add_download_hint(c, box, c.part<Exporting>().obstacle());
    add_preview_of(c, box);
    return box.foot(Foot{});
  }
  add_preview_of(c, box);
  if (state.lesson) {
    box.paragraph(tr("A Markdown file. Students open it in Raftarium, answer its questions and do "
                     "its tasks."),
                  box.type().small);
  } else {
    add_options(c, box);
  }
  const std::string obstacle = c.part<Exporting>().obstacle();
  box.paragraph(obstacle, box.type().body);
  if (!obstacle.empty()) return box.foot(Foot{});
  if (state.lesson && c.part<Exporting>().story()->has_errors())
    box.paragraph(tr("The lesson has errors. They are marked in red."), box.type().error);
  // The system's file dialog asks for the file later, so no path field is needed.
  if (c.state.desktop_chooses) {
    box.error();
    return box.foot({.yes = tr("Save…"),
                     .on_yes = c.sends(BrowseFor{Writing::kExport, state.path, state.ending()})});
  }
  const auto overwrites = [&] { return !state.overwrite.empty() && state.overwrite == state.path; };
  const std::string before = state.path;
  // Enter does not start an export that would overwrite a file.
  box.field(tr("File to write"), path_field(c, "export.path", state.path,
                                            {Writing::kExport, state.path, state.ending()}, [&] {
                                              if (!overwrites()) c.out.emplace_back(StartExport{});
                                            }));
  if (state.path != before) state.overwrite.clear();
  box.error();
  box.foot({.yes = tr(overwrites() ? "Overwrite" : "Save"),
            .on_yes = c.sends(StartExport{}),
            .dangerous = overwrites()});
}

}  // namespace ui
