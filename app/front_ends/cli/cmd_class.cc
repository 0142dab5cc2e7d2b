// raftarium lesson hand-in and report: export a learner's answers, and sum up those of a class.
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/output.h"
#include "app/support/characters/csv.h"
#include "app/support/characters/json_writer.h"
#include "app/support/files/text_file.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/paths.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/progress/file_store.h"
#include "app/teaching/progress/memory.h"
#include "app/teaching/progress/report.h"
#include "app/teaching/progress/table.h"
#include "app/teaching/progress/text.h"

namespace cli {
namespace {

namespace fs = std::filesystem;

using progress::Received;

// Returns the named files, and the .json files in the named folders.
std::vector<std::string> handed_in_files(const std::vector<std::string>& places) {
  std::vector<std::string> out;
  for (const std::string& place : places) {
    std::error_code error;
    if (!fs::is_directory(place, error)) {
      out.push_back(place);
      continue;
    }
    std::vector<std::string> found;
    fs::directory_iterator entry(place, error);
    for (; !error && entry != fs::directory_iterator(); entry.increment(error)) {
      if (files::ending_of(os::text_of(entry->path())) == ".json")
        found.push_back(os::text_of(entry->path()));
    }
    std::sort(found.begin(), found.end());
    if (found.empty()) message(place + ": there is no .json file in it");
    out.insert(out.end(), found.begin(), found.end());
  }
  return out;
}

// The files that a class has handed in. If one learner has handed in several, only the most
// complete one counts.
class Class {
 public:
  const std::vector<Received>& all() const { return all_; }

  void receive(Received next) {
    std::set<std::size_t> alike;
    for (const std::string* word : {&next.what.copy, &next.what.name}) {
      const auto [begin, end] = places_.equal_range(*word);
      if (!word->empty())
        std::for_each(begin, end, [&](const auto& at) { alike.insert(at.second); });
    }
    for (const std::size_t place : alike) {
      Received& one = all_[place];
      if (progress::holds_all_of(one.what, next.what))
        return message(next.path + ": is left out, " + one.path + " has the same answers");
      if (!progress::holds_all_of(next.what, one.what)) continue;
      message(one.path + ": is left out, " + next.path + " has the same answers and more");
      remember(next, place);
      one = std::move(next);
      return;
    }
    remember(next, all_.size());
    all_.push_back(std::move(next));
  }

 private:
  void remember(const Received& one, std::size_t place) {
    places_.emplace(one.what.copy, place);
    places_.emplace(one.what.name, place);
  }

  std::vector<Received> all_;
  std::multimap<std::string, std::size_t> places_;  // index in all_, by file id and by name
};

// Finds a lesson by name: first among the files on the command line, then among the built-in ones.
class Texts {
 public:
  explicit Texts(bool chinese) {
    const std::string folder = lesson::lessons_folder();
    const auto paths = lesson::lessons_in(folder);
    if (folder.empty() || !paths) return;
    for (const std::string& path : *paths) {
      if (lesson::is_translation(path) == chinese) paths_[lesson::name_of(path)] = path;
    }
  }

  void add(const std::string& path) {
    lesson::Loaded loaded = lesson::load_lesson(path);
    if (loaded.parsed.lesson) {
      read_[lesson::name_of(path)] = std::move(loaded.parsed.lesson);
    } else {
      message(loaded.error ? loaded.error->message : loaded.parsed.errors.front());
    }
  }

  // Returns null if there is no such lesson.
  const lesson::Lesson* find(const std::string& name) {
    const auto [place, added] = read_.try_emplace(name);
    const auto path = paths_.find(name);
    if (added && path != paths_.end())
      place->second = lesson::load_lesson(path->second).parsed.lesson;
    return place->second ? &*place->second : nullptr;
  }

 private:
  std::map<std::string, std::string> paths_;  // file paths of the built-in lessons, by name
  std::map<std::string, std::optional<lesson::Lesson>> read_;
};

// A question's results, with its text if the lesson still has the question.
struct Told {
  const progress::QuestionReport& report;
  std::uint64_t step, number;
  const lesson::Predict* predict = nullptr;

  std::string text() const { return predict ? lesson::plain(predict->question) : ""; }
  std::string choice(std::uint64_t which) const {
    const lesson::Choice* chosen = predict ? progress::stored_choice(*predict, which) : nullptr;
    return chosen ? lesson::plain(chosen->text) : "";
  }
};

Told told(const progress::QuestionReport& report, const lesson::Lesson* lesson) {
  Told out{report, report.step, report.number};
  if (lesson == nullptr) return out;
  for (const progress::QuestionPlace& question : progress::questions_of(*lesson)) {
    if (question.marks != report.marks) continue;
    out.step = question.step;
    out.number = question.number;
    out.predict = question.predict;
  }
  return out;
}

void print_json(const progress::LessonReport& lesson, const Told& question) {
  const auto wrong_json = [&](const progress::WrongAnswer& answer) {
    return json::Object{{"choice", answer.choice},
                        {"text", json::text_or_null(question.choice(answer.choice))},
                        {"learners", answer.learners}};
  };
  const json::Object line{{"lesson", lesson.lesson},
                          {"step", question.step},
                          {"number", question.number},
                          {"question", question.report.marks},
                          {"text", json::text_or_null(question.text())},
                          {"answered", question.report.answered},
                          {"right", question.report.right},
                          {"wrong", json::list_of(question.report.wrong, wrong_json)}};
  print_line(line.text());
}

void print_text(const Told& question) {
  const std::string text = question.text();
  print_one_line("  step " + std::to_string(question.step) + ", question " +
                 std::to_string(question.number) +
                 (text.empty() ? ": is not in the lesson as it is here" : ": " + text));
  print_line("    " + std::to_string(question.report.answered) + " answered, " +
             std::to_string(question.report.right) + " right");
  for (const progress::WrongAnswer& answer : question.report.wrong) {
    const std::string words = question.choice(answer.choice);
    print_one_line("    " + std::to_string(answer.learners) + " wrong: " +
                   (words.empty() ? "answer " + std::to_string(answer.choice) : words));
  }
}

void print_writers(const std::vector<Received>& all) {
  std::string names;
  std::size_t nameless = 0;
  for (const Received& one : all) {
    if (one.what.name.empty()) {
      ++nameless;
    } else {
      names += (names.empty() ? ": " : ", ") + one.what.name;
    }
  }
  if (nameless > 0 && !names.empty()) names += ", " + std::to_string(nameless) + " without a name";
  print_one_line(counted(all.size(), "learner") + names);
}

}  // namespace

Result<Exit> lesson_hand_in_command(const Arguments& arguments) {
  const std::string path = progress::learning_path();
  if (path.empty()) return file_error("there is no home folder, and so nothing that was learnt");
  progress::Memory learnt;
  learnt.keep_in(std::make_unique<progress::FileStore>(path));
  if (const std::string problem = learnt.take_problem(); !problem.empty())
    return file_error(problem);
  const auto kept = progress::FileStore(path).read();
  const std::size_t damaged = kept ? progress::read_learnt(*kept).damaged : 0;
  if (damaged > 0) {
    message(path + ": " + counted(damaged, "line is", "lines are") +
            " damaged, and what stood there is left out");
  }
  const auto handed_in = progress::hand_in(learnt.learnt(), arguments.value("--name").value_or(""));
  if (!handed_in) {
    const bool name = handed_in.error().code == Code::kInvalidArgument;
    return fail(name ? Exit::kUsage : Exit::kFailed, handed_in.error());
  }
  const std::string& out = arguments.rest().front();
  RAFT_TRY(or_file_error(files::write_file(out, progress::print_handed_in(*handed_in))));
  const progress::Learnt& all = learnt.learnt();
  const std::uint64_t problems = progress::practised(all.practice).answered;
  print_line(out + ": " + counted(all.lessons.size(), "lesson") +
             (all.puzzles.empty() ? "" : ", " + counted(all.puzzles.size(), "puzzle")) +
             (problems == 0 ? "" : ", " + counted(static_cast<std::size_t>(problems), "problem")));
  return Exit::kOk;
}

Result<Exit> lesson_report_command(const Arguments& arguments) {
  RAFT_TRY_ASSIGN(const std::string language, arguments.language("en"));
  if (arguments.has("--csv") && arguments.has("--json"))
    return usage_error("choose --csv or --json");
  Texts texts(language == "zh");
  Class learners;
  Exit exit = Exit::kOk;
  for (const std::string& path : handed_in_files(arguments.rest())) {
    if (files::names_lesson(path)) {
      texts.add(path);
      continue;
    }
    const auto text = files::read_text_file(path, progress::kMostHandedInBytes);
    auto read = text ? progress::read_handed_in(*text) : Result<progress::HandedIn>(text.error());
    if (read) {
      learners.receive({path, *std::move(read)});
    } else {
      exit = fail(Exit::kFile, (text ? path + ": " : "") + read.error().message);
    }
  }
  const std::vector<Received>& all = learners.all();
  if (all.empty()) return fail(Exit::kFile, "there is nothing to report on");
  if (arguments.has("--csv")) {
    std::string table;
    for (const std::string& line : progress::class_table(all)) table += line + '\n';
    // print() would write the mark as an escape.
    if (std::any_of(table.begin(), table.end(), [](char c) { return (c & 0x80) != 0; }))
      std::cout << csv::kStart;
    print(table);
    return exit;
  }
  const bool json = arguments.has("--json");
  if (!json) print_writers(all);
  std::vector<progress::HandedIn> handed_in;
  for (const Received& one : all) handed_in.push_back(one.what);
  for (const progress::LessonReport& report : progress::report_on(handed_in)) {
    const lesson::Lesson* lesson = texts.find(report.lesson);
    if (!json) {
      print_line("");
      print_one_line(report.lesson + (lesson ? ": " + lesson->title : "") + " (begun by " +
                     std::to_string(report.learners) + ", finished by " +
                     std::to_string(report.finished) + ")");
    }
    if (lesson == nullptr && !report.questions.empty())
      message(report.lesson + ": its text is not here; name the lesson's file, too");
    for (const progress::QuestionReport& question : report.questions) {
      const Told words = told(question, lesson);
      json ? print_json(report, words) : print_text(words);
    }
  }
  return exit;
}

}  // namespace cli
