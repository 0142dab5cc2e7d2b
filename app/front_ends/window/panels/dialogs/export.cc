// The dialog File > Export. The user chooses a format, a part of the run, and the file to write.
#include "app/export/page.h"
#include "app/front_ends/window/panels/dialogs/dialogs.h"
#include "app/front_ends/window/state/outside.h"

namespace ui {
namespace {

using exporter::Format;
using exporter::View;

struct FormatWords {
  Format format;
  const char* label;
  const char* what;
};
constexpr FormatWords kFormatWords[] = {
    {Format::kHtml, tr_later("Page"),
     tr_later("One file that plays the run in any browser, without the network")},
    {Format::kApp, tr_later("Program"),
     tr_later("This program as a web page with the run inside, for others to continue")},
    {Format::kPng, "PNG", tr_later("A picture of this moment")},
    {Format::kSvg, "SVG", tr_later("A drawing of this moment, sharp at any size")},
    {Format::kPdf, "PDF", tr_later("This moment on a page to print")},
    {Format::kGif, "GIF", tr_later("A film that plays everywhere; keep it short (needs ffmpeg)")},
    {Format::kMp4, "MP4", tr_later("A film with captions (needs ffmpeg)")},
    {Format::kJson, "JSON", tr_later("Commands, facts and the state as data")},
    {Format::kTrace, tr_later("Trace"), tr_later("Every fact with its vector clock, a line each")},
};

void choose_format(ExportState& state, Format format) {
  const std::string before = "." + std::string(exporter::format_ending(state.format));
  const std::string after = "." + std::string(exporter::format_ending(format));
  std::string& path = state.path;
  if (path.size() >= before.size() && path.substr(path.size() - before.size()) == before)
    path.replace(path.size() - before.size(), before.size(), after);
  state.format = format;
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
  box.line({piece::icon(scene::Icon::kCheck, box.theme().ink),
            piece::label(tr("Written"), box.type().subtitle)});
  box.paragraph(c.state.exporting.written, box.type().code);
  box.error();
  box.foot(
      Pieces{piece::fill(), box.close_button(tr("Close")),
             piece::button("export.open", {.label = tr("Open it"), .kind = ButtonKind::kPrimary},
                           c.sends(OpenExported{}))});
}

void draw_format_choice(ExportState& state, Column& box) {
  std::vector<piece::Option> options;
  std::string about;
  for (const FormatWords& words : kFormatWords) {
    const bool chosen = words.format == state.format;
    options.push_back({words.label, chosen, [&] { choose_format(state, words.format); }});
    if (chosen) about = tr(words.what);
  }
  const bool drawn = exporter::is_still(state.format) || exporter::is_film(state.format);
  box.line({piece::choice("export.format", std::move(options))});
  box.paragraph(kInBrowser && drawn ? why_not_here() : about, box.type().small);
}

void draw_view_choice(ExportState& state, Column& box) {
  const auto option = [&](const char* label, View view) {
    return piece::Option{label, state.view == view, [&state, view] { state.view = view; }};
  };
  std::vector<piece::Option> options = {option(tr_later("Ring"), View::kRing),
                                        option(tr_later("Sequence"), View::kSequence)};
  // An HTML page cannot show the sequence view.
  if (state.format == Format::kHtml) {
    options = {option(tr_later("Ring and logs"), View::kRing)};
    options.front().chosen = state.view != View::kLogs;
  }
  options.push_back(option(tr_later("Logs"), View::kLogs));
  box.flow({piece::choice("export.view", std::move(options))});
}

}  // namespace

void draw_export(PanelContext& c, DialogBox& box) {
  ExportState& state = c.state.exporting;
  if (state.running) return draw_export_progress(state, box);
  if (!state.written.empty()) return draw_written(c, box);
  draw_format_choice(state, box);
  const bool whole = state.format == Format::kApp;
  if (whole && !kInBrowser && !exporter::has_program_page()) {
    box.paragraph(tr("This needs the browser edition, which is not here. Run scripts/web in the "
                     "source folder, or "
                     "choose Page."),
                  box.type().body);
    return box.foot(Foot{});
  }
  if (!whole && state.format != Format::kJson && state.format != Format::kTrace)
    draw_view_choice(state, box);
  if (whole || exporter::is_still(state.format)) {
    box.paragraph(tr("At the current tick, {1}", sim::screen_text(c.view.position.at)),
                  box.type().small);
  } else {
    box.fields({{tr("From"), piece::input("export.from", state.from, {.hint = "tick:0"})},
                {tr("To"), piece::input("export.to", state.to, {.hint = "end"})}});
  }
  // The system's file dialog asks for the file later, so no path field is needed.
  if (c.state.desktop_chooses) {
    box.error();
    return box.foot({.yes = tr("Export…"), .on_yes = c.sends(BrowseFor{Writing::kExport})});
  }
  const auto overwrites = [&] { return !state.overwrite.empty() && state.overwrite == state.path; };
  const std::string before = state.path;
  // Enter does not start an export that would overwrite a file.
  box.field(tr("File to write"), path_field(c, "export.path", state.path, Writing::kExport, [&] {
              if (!overwrites()) c.out.emplace_back(StartExport{});
            }));
  if (state.path != before) state.overwrite.clear();
  box.error();
  box.foot({.yes = tr(overwrites() ? "Overwrite" : "Export"),
            .on_yes = c.sends(StartExport{}),
            .dangerous = overwrites()});
}

}  // namespace ui
