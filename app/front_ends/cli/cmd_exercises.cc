// raftarium exercises: writes problems about drawn logs, each with its key.
#include <algorithm>

#include "app/checking/drawn/reader.h"
#include "app/export/exercise_files.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"
#include "app/support/words/tr.h"
#include "app/teaching/exercises/generator.h"
#include "app/teaching/exercises/own_logs.h"
#include "app/teaching/exercises/sheets.h"

namespace cli {
namespace {

struct ExerciseFile {
  const char* option;
  Result<std::string> (*make)(const exporter::ExerciseSet& set);
  exporter::Pages pages = exporter::Pages::kAll;
  std::string path{};
};

Result<std::vector<ExerciseFile>> wanted_files(const Arguments& arguments) {
  std::vector<ExerciseFile> files;
  const auto key = arguments.value("--key");
  const exporter::Pages pages = key ? exporter::Pages::kSheets : exporter::Pages::kAll;
  const bool key_is_page = key && files::ending_of(*key) == ".html";
  for (ExerciseFile file :
       {ExerciseFile{"--pdf", exporter::exercises_pdf, pages},
        {"--html", exporter::exercises_html, pages},
        {"--key", key_is_page ? exporter::exercises_html : exporter::exercises_pdf,
         exporter::Pages::kKey},
        {"--moodle", exporter::exercises_moodle},
        {"--qti", exporter::exercises_qti},
        {"--json", exporter::exercises_json}}) {
    RAFT_TRY_ASSIGN(file.path, arguments.path(file.option, "file"));
    if (!file.path.empty()) files.push_back(std::move(file));
  }
  if (files.empty())
    return usage_error("say where to write them: --pdf, --html, --moodle, --qti or --json");
  return files;
}

Result<std::vector<exercises::Kind>> kinds_in(const std::string& list) {
  const auto& names = exercises::kKindNames;
  std::vector<exercises::Kind> kinds;
  for (std::size_t at = 0; at <= list.size();) {
    const std::size_t end = std::min(list.find(',', at), list.size());
    const auto* const found = std::find(names.begin(), names.end(), list.substr(at, end - at));
    if (found == names.end())
      return bad_value("--kind", "occur, elect, entry or node, or several with commas", list);
    kinds.push_back(static_cast<exercises::Kind>(found - names.begin()));
    at = end + 1;
  }
  return kinds;
}

Result<std::vector<exercises::Problem>> own_problems(const Arguments& arguments,
                                                     const exercises::Order& order) {
  const std::string& file = arguments.rest().front();
  if (arguments.has("--level"))
    return usage_error("--level chooses new logs; leave it out, or leave out " + file);
  const auto is_node = [](exercises::Kind kind) { return kind == exercises::Kind::kNode; };
  if (arguments.has("--kind") && std::any_of(order.kinds.begin(), order.kinds.end(), is_node))
    return usage_error("--kind node needs new logs; with " + file + ", take occur, elect or entry");
  std::vector<words::Phrase> remarks;
  RAFT_TRY_ASSIGN(const drawn::Saved saved, drawing_in(file, remarks));
  auto problems = exercises::problems_about(saved.drawing, order.kinds, order.seed);
  if (!problems) return usage_error(file + ": " + problems.error().message);
  const bool counted = arguments.has("--count");
  if (counted && order.count > problems->size()) {
    return usage_error(file + ": these logs have too few different problems; give --count " +
                       std::to_string(problems->size()) + " or less");
  }
  const auto most = counted ? static_cast<std::size_t>(order.count) : exercises::kProblemsOnSheet;
  problems->resize(std::min(problems->size(), most));
  return problems;
}

}  // namespace

Result<Exit> exercises_command(const Arguments& arguments) {
  constexpr std::uint64_t kMostProblems = 2000;
  RAFT_TRY_ASSIGN(const auto given_count, arguments.number("--count", 1, kMostProblems, ""));
  RAFT_TRY_ASSIGN(const auto given_level, arguments.number("--level", 1, exercises::kLevels, ""));
  RAFT_TRY_ASSIGN(const auto given_seed, arguments.number("--seed"));
  exercises::Order order;
  order.count = given_count.value_or(order.count);
  order.seed = given_seed.value_or(order.seed);
  order.level = given_level.value_or(order.level);
  if (const auto list = arguments.value("--kind")) {
    RAFT_TRY_ASSIGN(order.kinds, kinds_in(*list));
  }
  RAFT_TRY_ASSIGN(const std::string language, arguments.language("en"));
  RAFT_TRY_ASSIGN(const auto outputs, wanted_files(arguments));

  StatusLine status;
  const auto show = [&status](std::size_t made) {
    if (made % 50 == 0) status.show("problem " + std::to_string(made + 1));
  };
  const bool of_file = !arguments.rest().empty();
  RAFT_TRY_ASSIGN(const auto problems, of_file
                                           ? own_problems(arguments, order)
                                           : or_usage_error(exercises::make_problems(order, show)));
  const words::LanguageScope scope(
      words::find_language(language).value_or(words::Language::kEnglish));
  const std::string origin =
      of_file ? exercises::own_origin(order.seed) : exercises::command_for(order);
  for (const ExerciseFile& file : outputs) {
    status.show("writing " + file.path);
    RAFT_TRY_ASSIGN(const std::string bytes,
                    or_file_error(file.make({problems, origin, file.pages})));
    RAFT_TRY(or_file_error(files::write_file(file.path, bytes)));
  }
  return Exit::kOk;
}

}  // namespace cli
