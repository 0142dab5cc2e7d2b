// raftarium export: writes a run as a web page, a picture, a film or data.

#include <algorithm>
#include <charconv>
#include <filesystem>

#include "app/export/export.h"
#include "app/export/shots.h"
#include "app/export/slide_files.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/system.h"
#include "app/front_ends/pages/page.h"
#include "app/simulation/scenario/cursor.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/playlist.h"

namespace cli {
namespace {

// Returns the format that the options select, and sets `out` to the output path.
Result<exporter::Format> format_of(const Arguments& arguments, std::string& out) {
  std::optional<exporter::Format> found;
  std::string all;
  for (const exporter::Format format : exporter::kFormats) {
    const std::string option = "--" + std::string(exporter::format_name(format));
    all += (all.empty() ? "" : ", ") + option;
    if (!arguments.has(option)) continue;
    if (found)
      return usage_error(option + " and --" + std::string(exporter::format_name(*found)) +
                         " were both given: export to one file at a time");
    RAFT_TRY_ASSIGN(out, arguments.path(option, "file"));
    found = format;
  }
  if (!found) return usage_error("the output file is missing: give one of " + all);
  return *found;
}

// Reads "step:3", "step:3.2" or "slide:12". Any other position names no slide.
Result<exporter::SlideName> slide_named(std::string_view text) {
  const bool of_step = text.starts_with("step:");
  if (!of_step && !text.starts_with("slide:")) return exporter::SlideName{};
  exporter::SlideName name{0, 1};
  const char* const end = text.data() + text.size();
  auto read =
      std::from_chars(text.data() + text.find(':') + 1, end, of_step ? name.step : name.number);
  if (of_step && read.ptr != end && *read.ptr == '.')
    read = std::from_chars(read.ptr + 1, end, name.number);
  if (read.ec == std::errc() && read.ptr == end && name && (name.step != 0) == of_step) return name;
  return bad_value("--at", "numbers from 1, as in step:3, step:3.2 or slide:12", std::string(text));
}

Result<exporter::Options> options_of(const Arguments& arguments, std::string& out) {
  exporter::Options options;
  RAFT_TRY_ASSIGN(options.format, format_of(arguments, out));
  for (const auto& [name, target] :
       {std::pair{"--at", &options.at}, {"--from", &options.from}, {"--to", &options.to}}) {
    const auto text = arguments.value(name);
    if (!text) continue;
    if (target == &options.at) {
      RAFT_TRY_ASSIGN(options.slide, slide_named(*text));
      if (options.slide) continue;
    }
    RAFT_TRY_ASSIGN(*target,
                    or_usage_error(session::parse_target(*text), std::string(name) + ": "));
  }
  if (const auto what = arguments.value("--close-up")) options.close_up = std::string(*what);
  if (options.needs_slides() || options.close_up) options.view = exporter::View::kClass;
  if (const auto name = arguments.value("--view")) {
    const auto view = exporter::find_view(*name);
    if (!view) return bad_value("--view", "class, ring, sequence, logs or ring-and-logs", *name);
    options.view = *view;
  }
  options.all_messages = arguments.has("--all-messages");
  options.handout = arguments.has("--handout");
  constexpr std::uint64_t kMostPixels = 100000;
  RAFT_TRY_ASSIGN(const PixelSize size,
                  arguments.size({options.width, options.height}, kMostPixels, "1600x1000"));
  options.width = size.width;
  options.height = size.height;
  if (const auto name = arguments.value("--theme")) {
    options.theme = scene::find_theme(*name);
    if (options.theme == nullptr) return bad_value("--theme", "dark, light or projector", *name);
  }
  RAFT_TRY_ASSIGN(const auto fps, arguments.number("--fps"));
  options.fps = fps.value_or(options.fps);
  if (const auto speed = arguments.value("--speed")) {
    const auto parsed = scenario::to_duration(*speed);  // a number with up to three decimals
    if (!parsed) return bad_value("--speed", "ticks a second, such as 2 or 0.5", *speed);
    options.millis_per_second = parsed->millis;
    options.even_speed = true;
  }
  if (const auto pace = arguments.value("--pace")) {
    if (options.even_speed) return usage_error("--speed and --pace were both given: choose one");
    const auto parsed = scenario::to_duration(*pace);
    if (!parsed || parsed->millis < 10 || parsed->millis > 1'000'000)
      return bad_value("--pace", "a factor from 0.01 to 1000, such as 2 or 0.5", *pace);
    options.millis_per_second = parsed->millis;
  }
  RAFT_TRY(or_usage_error(exporter::check(options)));
  if (!arguments.has("--short")) return options;
  if (!exporter::is_film(options.format)) return usage_error("--short needs --gif or --mp4");
  for (const std::string option : {"--from", "--size", "--fps", "--speed", "--pace"}) {
    if (arguments.has(option))
      return usage_error("--short chooses " + option + " itself: give one of them");
  }
  return options;
}

Result<Exit> export_article(const Arguments& arguments) {
  for (const exporter::Format format : exporter::kFormats) {
    const std::string option = "--" + std::string(exporter::format_name(format));
    if (arguments.has(option))
      return usage_error(option + " and --article were both given: export to one file at a time");
  }
  for (const std::string option :
       {"--at", "--from", "--to", "--view", "--size", "--theme", "--fps", "--speed", "--pace",
        "--short", "--lang", "--close-up", "--handout", "--steps", "--estimate"}) {
    if (arguments.has(option))
      return usage_error(option + " does not apply to --article, which shows the whole lesson");
  }
  RAFT_TRY_ASSIGN(const std::string out, arguments.path("--article", "file"));
  const auto path = lesson::find_lesson(arguments.rest().front(), lesson::lessons_folder());
  if (!path) return fail(Exit::kFile, path.error());
  const words::LanguageScope language(lesson::is_translation(*path) ? words::Language::kChinese
                                                                    : words::Language::kEnglish);
  const auto html = pages::article_file(*path);
  if (!html)
    return fail(html.error().code == Code::kInvalidArgument ? Exit::kUsage : Exit::kFile,
                html.error());
  const Status written = files::write_file(out, *html);
  return written ? Exit::kOk : fail(Exit::kFile, written.error());
}

// Prints its messages, and gives `options` its outline.
Opened take_story(exporter::StoryRun run, exporter::Options& options) {
  for (const std::string& line : run.messages) message(line);
  options.story = run.outline;
  return {std::move(run.session), run.exit};
}

Exit export_exit(const Status& written, const std::string& file) {
  if (written) return Exit::kOk;
  const Exit exit =
      written.error().code == Code::kUnavailable ? Exit::kFile : replay_exit(written.error());
  return exit == Exit::kFile ? fail(exit, written.error())
                             : fail(exit, file + ": " + written.error().message);
}

bool names_scenario(const std::string& file) { return files::ending_of(file) == ".scenario"; }

// A run that violates a property is worth showing. Any other failure ends the export.
Opened play_for_export(const std::string& scenario) {
  Opened opened = open_run(scenario, session::AtEnd{}, "");
  if (opened.exit == Exit::kUsage || opened.exit == Exit::kFile || opened.exit == Exit::kFailed)
    opened.session.reset();
  if (!opened.session) return opened;
  // Played again, it gives the same bytes as its recording.
  StatusLine progress;
  auto replayed = session::Session::replay(opened.session->recording(), session::AtEnd{},
                                           progress.percent("replaying"));
  if (!replayed) return {std::nullopt, fail(replay_exit(replayed.error()), replayed.error())};
  return {*std::move(replayed), Exit::kOk};
}

// `file` is a recording, a scenario, a lesson, or the number or name of a lesson that comes with
// the program.
Opened open_for_export(const std::string& file, const std::optional<std::string>& lesson_path,
                       exporter::Options& options) {
  if (lesson_path) return take_story(exporter::play_lesson_file(*lesson_path), options);
  options.name = std::filesystem::path(file).stem().string();
  Opened opened =
      names_scenario(file) ? play_for_export(file) : open_recording(file, session::AtEnd{});
  if (!opened.session || !options.needs_slides()) return opened;
  return take_story(exporter::play_draft_of(opened.session->recording(), file), options);
}

std::optional<std::string> lesson_named(const std::string& file) {
  std::error_code ignored;
  if (files::names_lesson(file)) return file;
  if (std::filesystem::exists(file, ignored) || file.find('.') != std::string::npos)
    return std::nullopt;
  const auto path = lesson::find_lesson(file, lesson::lessons_folder());
  return path ? std::optional(*path) : std::nullopt;
}

Result<Exit> export_playlist(const Arguments& arguments, const std::string& file,
                             const exporter::Options& options, const std::string& out) {
  if (arguments.has("--steps") || arguments.has("--estimate"))
    return usage_error("--steps and --estimate need a single lesson, and not a lecture");
  if (!options.needs_slides())
    return usage_error(file +
                       ": a lecture can only become slides; give --slides OUT.pptx or OUT.pdf, or "
                       "--at slide:N for the picture of one");
  RAFT_TRY_ASSIGN(const std::string name,
                  arguments.language(lesson::is_translation(file) ? "zh" : "en"));
  const words::LanguageScope language(*words::find_language(name));
  const Result<lesson::Playlist> playlist = lesson::load_playlist(file);
  if (!playlist)
    return fail(playlist.error().code == Code::kInvalidArgument ? Exit::kUsage : Exit::kFile,
                playlist.error());
  const Interrupt interrupt(/*hang_up=*/true);
  StatusLine progress;
  const session::Progress show = progress.percent("exporting");
  exporter::SlideSource source(options);
  for (const std::string& warning : playlist->warnings) message("note: " + warning);
  for (std::size_t i = 0; i < playlist->scenes.size(); ++i) {
    if (!show(0) || interrupt.came()) return fail(Exit::kFile, "cancelled");
    exporter::StoryRun run = exporter::play_scene_of(*playlist, i);
    for (const std::string& line : run.messages) message(line);
    if (!run.session) return run.exit;
    RAFT_TRY(or_file_error(source.add_scene(*playlist, i, std::move(run))));
  }
  const Status written = exporter::write_slides(
      source, out, [&](std::uint64_t permille) { return show(permille) && !interrupt.came(); });
  return export_exit(written, file);
}

}  // namespace

Result<Exit> export_command(const Arguments& arguments) {
  if (arguments.has("--article")) return export_article(arguments);
  const std::string& file = arguments.rest().front();
  std::string out;
  RAFT_TRY_ASSIGN(auto options, options_of(arguments, out));
  if (files::ending_of(file) == ".playlist") return export_playlist(arguments, file, options, out);
  // A download has its playlists inside, so they need a name: "lecture" or "zh/lecture".
  const bool translates = arguments.value("--lang") == "zh" && !lesson::is_translation(file);
  const std::string built_in =
      lesson::lessons_folder() + (translates ? "/zh/" : "/") + file + ".playlist";
  if (std::error_code ignored; !std::filesystem::is_regular_file(file, ignored) &&
                               std::filesystem::exists(built_in, ignored))
    return export_playlist(arguments, built_in, options, out);
  if (arguments.has("--lang"))
    return usage_error("--lang needs a lecture; a lesson has the language of its file");
  const std::optional<std::string> lesson_path = lesson_named(file);
  const bool chinese = lesson_path && lesson::is_translation(*lesson_path);
  const words::LanguageScope language(chinese ? words::Language::kChinese
                                              : words::Language::kEnglish);
  Opened opened = open_for_export(file, lesson_path, options);
  if (!opened.session) return opened.exit;
  const bool plays = exporter::is_film(options.format) || options.format == exporter::Format::kHtml;
  if (options.follows_story() && plays && !arguments.has("--view"))
    options.view = exporter::View::kClass;
  if (const auto steps = arguments.value("--steps")) {
    if (!options.follows_story() || (!plays && options.format != exporter::Format::kSlides))
      return usage_error("--steps needs --slides, or a lesson with --gif, --mp4 or --html");
    RAFT_TRY_ASSIGN(options.story,
                    or_usage_error(exporter::part_of(*options.story, *steps), "--steps: "));
  }
  if (arguments.has("--estimate")) {
    if (!options.follows_story() || !exporter::is_film(options.format))
      return usage_error("--estimate needs a lesson with --gif or --mp4");
    const auto shots = exporter::shots_of(*opened.session, options);
    if (!shots) return export_exit(shots.error(), file);
    print(exporter::film_estimate(options, *shots) + "\n");
    return Exit::kOk;
  }
  if (arguments.has("--short")) {
    RAFT_TRY(
        or_usage_error(opened.session->seek(options.to.value_or(session::AtEnd{})), file + ": "));
    options = exporter::short_film(*opened.session, options);
  }
  // Ctrl+C stops the export, which can then remove its unfinished file.
  const Interrupt interrupt(/*hang_up=*/true);
  StatusLine progress;
  const session::Progress show = progress.percent("exporting");
  const Status written = exporter::write_export(
      *opened.session, options, out,
      [&](std::uint64_t permille) { return show(permille) && !interrupt.came(); });
  return export_exit(written, file);
}

}  // namespace cli
