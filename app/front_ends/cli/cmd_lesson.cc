// raftarium lesson: list, check and play lessons.
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <set>

#include "app/export/font_files.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/system.h"
#include "app/presenting/scene_script.h"
#include "app/presenting/slide_check.h"
#include "app/presenting/way_in.h"
#include "app/simulation/session/run_scenario.h"
#include "app/support/characters/json_writer.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/files/image.h"
#include "app/support/files/text_file.h"
#include "app/support/os/paths.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/other_ways.h"
#include "app/teaching/lesson/outline/wall_check.h"
#include "app/teaching/lesson/play.h"
#include "app/teaching/lesson/playlist.h"
#include "app/teaching/lesson/text_play.h"
#include "app/teaching/lesson/verdict.h"
#include "app/teaching/lesson/word_search.h"
#include "app/teaching/puzzle/check.h"
#include "app/teaching/puzzle/library.h"
#include "app/teaching/puzzle/text_play.h"

namespace cli {
namespace {

namespace fs = std::filesystem;

bool exists(const std::string& path) {
  std::error_code ignored;
  return fs::exists(path, ignored);
}

Result<std::string> read_lesson_text(const std::string& path) {
  return or_file_error(lesson::read_lesson_file(path));
}

Result<std::string> program_lessons() {
  const std::string folder = lesson::lessons_folder();
  if (!folder.empty()) return folder;
  return file_error(
      "the lessons of the program are not found, neither beside its source nor in "
      "share/raftarium/lessons; name a file or a folder");
}

std::string padded(std::string text, std::size_t width) {
  const std::size_t columns = characters::columns_of(text);
  if (columns < width) text.append(width - columns, ' ');
  return text;
}

std::string json_line(const std::string& path, const lesson::Lesson& read) {
  const json::Object line{
      {"lesson", lesson::name_of(path)}, {"title", read.title}, {"goal", read.goal},
      {"minutes", read.minutes},         {"needs", read.needs}, {"file", path}};
  return line.text();
}

// The result of checking one file.
struct Verdict {
  std::string path;
  Exit exit = Exit::kFailed;  // the exit code if there are errors; kUsage for bad syntax
  std::optional<lesson::Lesson> read;
  std::optional<puzzle::Puzzle> puzzle;  // set instead of `read` if the file is a puzzle
  std::string shortest;                  // a shortest solution, if the file has none
  std::vector<std::string> errors;
  std::vector<std::string> notes;
  std::vector<std::size_t> unchecked;  // the lines of the questions that the run does not decide
};

void note_crowded_slides(const lesson::Playlist& playlist, Verdict& out) {
  const auto fonts = exporter::load_text_measure();
  if (!fonts)
    return out.notes.push_back("the slides' lengths are not checked: " + fonts.error().message);
  for (std::size_t i = 0; i < playlist.scenes.size(); ++i) {
    if (!playlist.scenes[i].is_slide()) continue;
    const auto opened = presenting::open_scene(playlist, i);
    if (opened && presenting::has_too_much_text(opened->script.presses.front().sight, **fonts))
      out.notes.push_back(lesson::at_line(
          playlist.file, playlist.scenes[i].line,
          "this slide has too much text for a class to read; shorten it, or make two slides"));
  }
}

// Checks the playlist file, but not the lessons that it lists. Of its scenarios, it notes only
// those that stop early.
void examine_playlist(Verdict& out) {
  const auto playlist = lesson::load_playlist(out.path);
  if (playlist) {
    out.notes = playlist->warnings;
    note_crowded_slides(*playlist, out);
    for (const lesson::Scene& scene : playlist->scenes) {
      if (files::ending_of(scene.file) != ".scenario") continue;
      const session::RunOutcome run = session::run_scenario(lesson::path_of(*playlist, scene), {});
      if (run.failed)
        out.notes.push_back(run.message + ". The scene stops there; a scenario for an earlier " +
                            "version needs the line `rules N`");
    }
    return;
  }
  out.exit = playlist.error().code == Code::kInvalidArgument ? Exit::kUsage : Exit::kFile;
  out.errors.push_back(playlist.error().message);
}

// Checks a puzzle. This tries all possible moves, to verify that no shorter solution exists.
void examine_puzzle(puzzle::Parsed parsed, Verdict& out) {
  out.errors = std::move(parsed.errors);
  if (!out.errors.empty()) {
    out.exit = Exit::kUsage;
    return;
  }
  explore::Limits limits;
  limits.threads = core_count();
  puzzle::Checked checked = puzzle::check_puzzle(*parsed.puzzle, limits);
  out.errors = std::move(checked.errors);
  out.notes = std::move(checked.notes);
  out.shortest = std::move(checked.shortest);
  out.puzzle = std::move(parsed.puzzle);
}

void examine_lesson(lesson::Parsed parsed, Verdict& out) {
  out.errors = std::move(parsed.errors);
  if (!out.errors.empty()) {
    out.exit = Exit::kUsage;
    return;
  }
  out.read = std::move(parsed.lesson);
  lesson::Checked run = lesson::check_run(*out.read);
  out.errors = std::move(run.errors);
  out.notes = std::move(run.notes);
  for (const lesson::Predict* question : lesson::parts_of<lesson::Predict>(out.read->steps)) {
    if (lesson::is_checked(*question)) continue;
    out.unchecked.push_back(question->line);
    out.notes.push_back(lesson::at_line(
        out.path, question->line,
        "this answer is not checked against the run, because it has no condition (holds:)"));
  }
  if (!out.errors.empty()) return;
  // A translation has the commands of its original.
  if (!lesson::is_translation(out.path)) {
    for (std::string& note : lesson::try_other_ways(*out.read))
      out.notes.push_back(std::move(note));
  }
  if (!out.read->way_in) return;
  if (const auto inside = presenting::look_inside(*out.read); !inside)
    out.errors.push_back(inside.error().message);
}

Verdict examine(const std::string& path) {
  Verdict out;
  out.path = path;
  if (files::ending_of(path) == ".playlist") {
    examine_playlist(out);
  } else if (const auto text = read_lesson_text(path); !text) {
    out.exit = Exit::kFile;
    out.errors.push_back(text.error().message);
  } else if (puzzle::is_puzzle(*text)) {
    examine_puzzle(puzzle::parse_puzzle(*text, path), out);
  } else {
    examine_lesson(lesson::parse_lesson(*text, path), out);
  }
  return out;
}

// Checks that the lesson's prerequisites are in the same folder.
void look_for_needs(const std::string& path, Verdict& verdict) {
  const std::string folder = os::text_of(fs::path(path).parent_path());
  const auto beside = lesson::lessons_in(folder.empty() ? "." : folder);
  if (!beside) return;
  for (const std::uint64_t need : verdict.read->needs) {
    const bool found = std::any_of(beside->begin(), beside->end(), [&](const std::string& other) {
      return lesson::number_of(other) == need;
    });
    if (!found) {
      verdict.notes.push_back(path + ": needs lesson " + std::to_string(need) +
                              ", which does not lie beside it");
    }
  }
}

// Checks that the lesson's pictures are in its folder and can be drawn.
void look_for_pictures(const std::string& path, Verdict& verdict) {
  for (const lesson::Block* block : lesson::pictures_of(*verdict.read)) {
    const auto file = lesson::picture_path(path, block->code);
    const auto fine = file ? files::read_pixels(*file) : file.error();
    if (!fine)
      verdict.errors.push_back(path + ":" + std::to_string(block->line) + ": " +
                               fine.error().message);
  }
}

// Compares a lesson with its version in the other language. `among` holds all files being checked.
// If it holds both versions, only the translation is compared, so that each difference is reported
// once.
void compare(Verdict& verdict, const std::set<std::string>& among) {
  const bool translation = lesson::is_translation(verdict.path);
  const std::string other =
      translation ? lesson::original_path(verdict.path) : lesson::translation_path(verdict.path);
  if (!exists(other)) {
    if (translation) verdict.notes.push_back(verdict.path + ": there is no " + other);
    const std::string folder = os::text_of(fs::path(other).parent_path());
    if (!translation && exists(folder)) {
      verdict.notes.push_back(verdict.path + ": there is no translation " + other);
    }
    return;
  }
  if (!translation && among.contains(other)) return;
  if (verdict.puzzle) {
    const puzzle::Loaded twin = puzzle::load_puzzle(other);
    if (!twin.parsed.puzzle) return;
    verdict.errors = translation ? puzzle::differences(*twin.parsed.puzzle, *verdict.puzzle)
                                 : puzzle::differences(*verdict.puzzle, *twin.parsed.puzzle);
    return;
  }
  const lesson::Loaded loaded = lesson::load_lesson(other);
  if (!loaded.parsed.lesson) {
    if (!among.contains(other)) verdict.notes.push_back(other + ": cannot be compared; check it");
    return;
  }
  const lesson::Lesson& twin = *loaded.parsed.lesson;
  for (std::string& error : translation ? lesson::differences(twin, *verdict.read)
                                        : lesson::differences(*verdict.read, twin)) {
    verdict.errors.push_back(std::move(error));
  }
}

// Returns the path of the lesson or puzzle that the user named. A number always means a lesson.
Result<std::string> find_by_name(const std::string& name) {
  const std::string folder = puzzle::puzzles_folder();
  const std::string puzzle = folder + "/" + name + ".md";
  if (!folder.empty() && !exists(name) && exists(puzzle)) return puzzle;
  return lesson::find_lesson(name, lesson::lessons_folder());
}

Result<std::vector<std::string>> files_of(const std::vector<std::string>& words) {
  std::vector<std::string> out;
  std::vector<std::string> places = words;
  if (places.empty()) {
    RAFT_TRY_ASSIGN(std::string folder, program_lessons());
    places.push_back(std::move(folder));
    places.push_back(puzzle::puzzles_folder());
    if (places.back().empty()) places.pop_back();
  }
  for (const std::string& place : places) {
    std::error_code ignored;
    if (!fs::is_directory(place, ignored)) {
      // A word that names no lesson stays, and is reported as a missing file.
      const Result<std::string> named = find_by_name(place);
      out.push_back(named ? *named : place);
      continue;
    }
    RAFT_TRY_ASSIGN(const std::vector<std::string> found, lesson::lessons_in(place));
    out.insert(out.end(), found.begin(), found.end());
  }
  std::set<std::string> seen;
  std::erase_if(out, [&seen](const std::string& path) { return !seen.insert(path).second; });
  return out;
}

void print_verdict(const Verdict& verdict, bool json) {
  if (json) {
    json::Object line{
        {"lesson", verdict.path}, {"ok", verdict.errors.empty()}, {"errors", verdict.errors}};
    if (!verdict.shortest.empty()) line.add("solution", verdict.shortest);
    if (!verdict.unchecked.empty()) line.add("unchecked", verdict.unchecked);
    print_line_now(line.text());
  } else {
    print_line_now((verdict.errors.empty() ? "true   " : "FALSE  ") + verdict.path);
  }
  for (const std::string& error : verdict.errors) message(error);
  for (const std::string& note : verdict.notes) message("note: " + note);
  if (!json && !verdict.shortest.empty())
    print_line_now("```solution\n" + verdict.shortest + "```");
}

Exit play_puzzle(const std::string& path, const std::string& text, const std::string& language) {
  const puzzle::Parsed parsed = puzzle::parse_puzzle(text, path);
  for (const std::string& error : parsed.errors) message(error);
  if (!parsed.puzzle) return Exit::kUsage;
  const words::LanguageScope scope(*words::find_language(language));
  const auto solved = puzzle::play_as_text(*parsed.puzzle, std::cin, print_line_now, 78);
  return solved ? Exit::kOk : fail(Exit::kFailed, solved.error());
}

Exit print_lessons_with(const std::string& words, const std::vector<std::string>& paths,
                        bool json) {
  std::vector<lesson::WordSearch::Entry> entries;
  for (const std::string& path : paths) {
    auto entry = lesson::WordSearch::read(path);
    entry ? entries.push_back(*std::move(entry)) : message(entry.error().message);
  }
  const lesson::WordSearch search(std::move(entries));
  const std::vector<lesson::WordSearch::Found> all = search.find(words);
  if (all.empty() || !all.front().answers) message(lesson::not_covered_words());
  for (const lesson::WordSearch::Found& found : all) {
    const lesson::WordSearch::Entry& entry = search.entries()[found.entry];
    const std::string name = lesson::name_of(entry.path), &step = entry.steps[found.step].title;
    const json::Object line{{"lesson", name},          {"title", entry.head.title},
                            {"file", entry.path},      {"step", std::uint64_t{found.step + 1}},
                            {"step_title", step},      {"excerpt", found.excerpt},
                            {"answers", found.answers}};
    print_line(json ? line.text()
                    : padded(name, 28) + " step " + padded(std::to_string(found.step + 1), 3) +
                          step);
  }
  return Exit::kOk;
}

}  // namespace

Result<Exit> lesson_list_command(const Arguments& arguments) {
  RAFT_TRY_ASSIGN(const std::string language, arguments.language("en"));
  RAFT_TRY_ASSIGN(const std::string folder, program_lessons());
  RAFT_TRY_ASSIGN(auto paths, or_file_error(lesson::lessons_in(folder)));
  std::erase_if(paths, [&](const std::string& path) {
    return lesson::is_translation(path) != (language == "zh");
  });
  if (const auto words = arguments.value("--search"))
    return print_lessons_with(*words, paths, arguments.has("--json"));
  for (const std::string& path : paths) {
    const lesson::Loaded loaded = lesson::load_lesson(path);
    if (!loaded.parsed.lesson) {
      message(loaded.error ? loaded.error->message : loaded.parsed.errors.front());
      continue;
    }
    const lesson::Lesson& read = *loaded.parsed.lesson;
    if (arguments.has("--json")) {
      print_line(json_line(path, read));
    } else {
      print_line(padded(lesson::name_of(path), 28) + " " +
                 padded(std::to_string(read.minutes) + " min", 8) + read.title);
    }
  }
  return Exit::kOk;
}

Result<Exit> lesson_check_command(const Arguments& arguments) {
  RAFT_TRY_ASSIGN(const auto files, or_file_error(files_of(arguments.rest())));
  const std::set<std::string> among(files.begin(), files.end());
  const bool json = arguments.has("--json");
  Exit exit = Exit::kOk;
  std::size_t wrong = 0;
  for (const std::string& path : files) {
    Verdict verdict = examine(path);
    if (verdict.read) {
      look_for_needs(path, verdict);
      look_for_pictures(path, verdict);
      const std::vector<std::string> problems = presenting::slide_problems(*verdict.read);
      verdict.errors.insert(verdict.errors.end(), problems.begin(), problems.end());
      const std::vector<std::string> notes = story::figure_problems(*verdict.read);
      verdict.notes.insert(verdict.notes.end(), notes.begin(), notes.end());
    }
    if (verdict.read || (verdict.puzzle && verdict.errors.empty())) compare(verdict, among);
    print_verdict(verdict, json);
    if (verdict.errors.empty()) continue;
    ++wrong;
    // For the exit code, an unreadable file outranks a syntax error, which outranks a failed check.
    if (exit == Exit::kOk || exit == Exit::kFailed || verdict.exit == Exit::kFile)
      exit = verdict.exit;
  }
  if (!json && files.size() > 1) {
    print_line(std::to_string(files.size() - wrong) + " of " + std::to_string(files.size()) +
               " lessons are true");
  }
  return exit;
}

Result<Exit> lesson_play_command(const Arguments& arguments) {
  const auto found = find_by_name(arguments.rest().front());
  if (!found) {
    return fail(found.error().code == Code::kNotFound ? Exit::kUsage : Exit::kFile, found.error());
  }
  std::string path = *found;
  RAFT_TRY_ASSIGN(const std::string language,
                  arguments.language(lesson::is_translation(path) ? "zh" : "en"));
  if (language == "zh" && !lesson::is_translation(path)) {
    path = lesson::translation_path(path);
    if (!exists(path)) return fail(Exit::kFile, path + ": the lesson is not translated");
  }
  if (language == "en" && lesson::is_translation(path)) path = lesson::original_path(path);
  // Read the file only once, since it may be a pipe.
  RAFT_TRY_ASSIGN(const std::string text, read_lesson_text(path));
  if (puzzle::is_puzzle(text)) {
    return arguments.has("--text") ? play_puzzle(path, text, language)
                                   : lesson_window(path, arguments.value("--lang"));
  }
  const lesson::Parsed parsed = lesson::parse_lesson(text, path);
  if (!parsed.lesson) {
    for (const std::string& error : parsed.errors) message(error);
    return Exit::kUsage;
  }
  if (!arguments.has("--text")) return lesson_window(path, arguments.value("--lang"));
  const Status played = lesson::play_as_text(*parsed.lesson, std::cin, print_line_now,
                                             {language, 78, arguments.rest().front()});
  return played ? Exit::kOk : fail(Exit::kFailed, played.error());
}

}  // namespace cli
