// raftarium export: writes a run as a web page, a picture, a film or data.

#include <algorithm>
#include <deque>
#include <filesystem>

#include "app/export/export.h"
#include "app/export/slides.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/system.h"
#include "app/front_ends/pages/page.h"
#include "app/presenting/scene_script.h"
#include "app/simulation/scenario/cursor.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/playlist.h"
#include "app/teaching/story/drafting/draft.h"
#include "app/teaching/story/played/outline.h"
#include "app/teaching/story/played/played.h"
#include "app/teaching/story/played/wall_check.h"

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

Result<exporter::Options> options_of(const Arguments& arguments, std::string& out) {
  exporter::Options options;
  RAFT_TRY_ASSIGN(options.format, format_of(arguments, out));
  for (const auto& [name, target] :
       {std::pair{"--at", &options.at}, {"--from", &options.from}, {"--to", &options.to}}) {
    const auto text = arguments.value(name);
    if (!text) continue;
    RAFT_TRY_ASSIGN(*target,
                    or_usage_error(session::parse_target(*text), std::string(name) + ": "));
  }
  if (const auto what = arguments.value("--close-up")) options.close_up = std::string(*what);
  if (options.format == exporter::Format::kSlides || options.close_up)
    options.view = exporter::View::kClass;
  if (const auto name = arguments.value("--view")) {
    const auto view = exporter::find_view(*name);
    if (!view) return bad_value("--view", "class, ring, sequence, logs or ring-and-logs", *name);
    options.view = *view;
  }
  options.all_messages = arguments.has("--all-messages");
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
  for (const std::string option : {"--at", "--from", "--to", "--view", "--size", "--theme", "--fps",
                                   "--speed", "--pace", "--short", "--lang", "--close-up"}) {
    if (arguments.has(option))
      return usage_error(option + " does not apply to --article, which shows the whole lesson");
  }
  RAFT_TRY_ASSIGN(const std::string out, arguments.path("--article", "file"));
  const auto path = lesson::find_lesson(arguments.rest().front(), lesson::lessons_folder());
  if (!path) return fail(Exit::kFile, path.error());
  if (same_file(*path, out)) return fail(Exit::kUsage, out + ": would overwrite the input file");
  RAFT_TRY(check_writable(out));
  const words::LanguageScope language(lesson::is_translation(*path) ? words::Language::kChinese
                                                                    : words::Language::kEnglish);
  const auto html = pages::article_file(*path);
  if (!html)
    return fail(html.error().code == Code::kInvalidArgument ? Exit::kUsage : Exit::kFile,
                html.error());
  const Status written = files::write_file(out, *html);
  return written ? Exit::kOk : fail(Exit::kFile, written.error());
}

// Plays a lesson, and gives `options` its outline. A lesson whose check fails is refused.
// With `in_lecture`, the outline is for that scene of a playlist.
Opened play_story(lesson::Parsed parsed, const session::DiskImages& images,
                  exporter::Options& options, const lesson::Scene* in_lecture = nullptr) {
  const auto refuse = [](const std::vector<std::string>& errors, Exit exit) {
    for (const std::string& error : errors) message(error);
    return Opened{std::nullopt, exit};
  };
  if (!parsed.lesson) return refuse(parsed.errors, Exit::kUsage);
  Result<story::Played> played = story::play(*std::move(parsed.lesson), images);
  if (!played) return refuse({played.error().message}, Exit::kFile);
  if (!played->checked.errors.empty()) return refuse(played->checked.errors, Exit::kFailed);
  for (const std::string& problem : story::picture_problems(played->lesson))
    message("note: " + problem);
  options.story = std::make_shared<story::Outline>(
      in_lecture == nullptr
          ? story::outline_of(*played)
          : story::outline_for_class(*played, std::max<std::size_t>(in_lecture->step, 1) - 1,
                                     in_lecture->omitted, in_lecture->unasked));
  return {std::move(played->session), Exit::kOk};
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
                       exporter::Options& options, const lesson::Scene* in_lecture = nullptr) {
  if (lesson_path) {
    lesson::Loaded loaded = lesson::load_lesson(*lesson_path);
    if (loaded.error) return {std::nullopt, fail(Exit::kFile, *loaded.error)};
    return play_story(std::move(loaded.parsed), {}, options, in_lecture);
  }
  options.name = std::filesystem::path(file).stem().string();
  Opened opened =
      names_scenario(file) ? play_for_export(file) : open_recording(file, session::AtEnd{});
  if (!opened.session || options.format != exporter::Format::kSlides) return opened;
  const session::Recording recording = opened.session->recording();
  const auto text = story::draft(recording, {});
  if (!text) return {std::nullopt, fail(Exit::kFile, file + ": " + text.error().message)};
  return play_story(lesson::parse_lesson(*text, file), recording.disk_images, options);
}

std::optional<std::string> lesson_named(const std::string& file) {
  std::error_code ignored;
  if (files::names_lesson(file)) return file;
  if (std::filesystem::exists(file, ignored) || file.find('.') != std::string::npos)
    return std::nullopt;
  const auto path = lesson::find_lesson(file, lesson::lessons_folder());
  return path ? std::optional(*path) : std::nullopt;
}

// A spoken scene, a trace and a scenario that gives no draft get a page with their title.
Opened open_scene(const lesson::Playlist& playlist, std::size_t number,
                  exporter::Options& options) {
  const lesson::Scene& scene = playlist.scenes[number];
  const std::string path = scene.file.empty() ? "" : lesson::path_of(playlist, scene);
  if (files::names_lesson(path)) return open_for_export(path, path, options, &scene);
  if (files::ending_of(path) == ".raftrec") return open_for_export(path, std::nullopt, options);
  if (names_scenario(path)) {
    Opened drafted = open_for_export(path, std::nullopt, options);
    if (drafted.session) return drafted;
  }
  const Result<story::Outline> outline = scene.is_picture()
                                             ? presenting::picture_outline(playlist, number)
                                             : story::Outline{.title = scene.title};
  if (!outline) return {std::nullopt, fail(Exit::kFile, outline.error())};
  options.story = std::make_shared<story::Outline>(*outline);
  if (scene.is_picture()) options.view = exporter::View::kClass;
  Result<session::Session> fresh = session::Session::start({});
  if (!fresh) return {std::nullopt, fail(Exit::kFailed, fresh.error())};
  return {*std::move(fresh), Exit::kOk};
}

Result<Exit> export_playlist(const Arguments& arguments, const std::string& file,
                             const exporter::Options& options, const std::string& out) {
  if (options.format != exporter::Format::kSlides)
    return usage_error(file + ": a playlist can only become slides; give --slides OUT.pdf");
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
  std::deque<session::Session> sessions;
  std::vector<exporter::SlidesPart> parts;
  for (const std::string& warning : playlist->warnings) message("note: " + warning);
  for (std::size_t i = 0; i < playlist->scenes.size(); ++i) {
    if (!show(0) || interrupt.came()) return fail(Exit::kFile, "cancelled");
    exporter::Options own = options;
    Opened opened = open_scene(*playlist, i, own);
    if (!opened.session) return opened.exit;
    parts.push_back({&sessions.emplace_back(*std::move(opened.session)), own,
                     presenting::card_before(*playlist, i), !playlist->scenes[i].is_picture()});
  }
  const Result<std::string> pdf =
      exporter::slides(playlist->title, parts,
                       [&](std::uint64_t permille) { return show(permille) && !interrupt.came(); });
  if (!pdf) return fail(Exit::kFile, pdf.error());
  const Status written = files::write_file(out, *pdf);
  return written ? Exit::kOk : fail(Exit::kFile, written.error());
}

}  // namespace

Result<Exit> export_command(const Arguments& arguments) {
  if (arguments.has("--article")) return export_article(arguments);
  const std::string& file = arguments.rest().front();
  std::string out;
  RAFT_TRY_ASSIGN(auto options, options_of(arguments, out));
  if (same_file(file, out)) return fail(Exit::kUsage, out + ": would overwrite the input file");
  RAFT_TRY(check_writable(out));
  if (files::ending_of(file) == ".playlist") return export_playlist(arguments, file, options, out);
  // A download has its playlists inside, so they need a name: "lecture" or "zh/lecture".
  const bool translates = arguments.value("--lang") == "zh" && !lesson::is_translation(file);
  const std::string built_in =
      lesson::lessons_folder() + (translates ? "/zh/" : "/") + file + ".playlist";
  if (std::error_code ignored;
      !std::filesystem::exists(file, ignored) && std::filesystem::exists(built_in, ignored))
    return export_playlist(arguments, built_in, options, out);
  if (arguments.has("--lang"))
    return usage_error("--lang needs a playlist; a lesson has the language of its file");
  const std::optional<std::string> lesson_path = lesson_named(file);
  const bool chinese = lesson_path && lesson::is_translation(*lesson_path);
  const words::LanguageScope language(chinese ? words::Language::kChinese
                                              : words::Language::kEnglish);
  Opened opened = open_for_export(file, lesson_path, options);
  if (!opened.session) return opened.exit;
  const bool plays = exporter::is_film(options.format) || options.format == exporter::Format::kHtml;
  if (options.follows_story() && plays && !arguments.has("--view"))
    options.view = exporter::View::kClass;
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
  if (written) return Exit::kOk;
  const Exit exit =
      written.error().code == Code::kUnavailable ? Exit::kFile : replay_exit(written.error());
  return exit == Exit::kFile ? fail(exit, written.error())
                             : fail(exit, file + ": " + written.error().message);
}

}  // namespace cli
