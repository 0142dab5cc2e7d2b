// Finds lessons by the words of a question, and in each lesson the step that has them.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "raft/result.h"

namespace lesson {

class WordSearch {
 public:
  struct Passage {
    std::string text;
    double weight = 1;  // a title counts more than a paragraph
  };
  struct Section {
    std::string title;
    std::vector<Passage> passages{};
    std::vector<std::string> questions{};  // of a step: those that its author says it answers
  };
  struct Entry {
    std::string path, number;  // the number is empty if the file's name has none
    std::string goal;
    Section head;  // the lesson's title, with its goal as a further passage
    std::vector<Section> steps{};
  };
  struct Found {
    std::size_t entry = 0, step = 0;  // both count from 0
    std::string excerpt{};            // the step's sentence that has the words; may be empty
    bool has_all_words = true;        // the lesson has them
    bool is_listed = false;           // the excerpt is one of the step's questions
    bool answers = true;              // it is listed, or the step alone has all the words
  };

  // Errors: those of load_lesson(), or the lesson's first mistake.
  static Result<Entry> read(const std::string& path);
  explicit WordSearch(std::vector<Entry> entries = {}) : entries_(std::move(entries)) {}
  const std::vector<Entry>& entries() const { return entries_; }

  // Returns the lessons that have any of the words, the best first. Those that list such a question
  // come before all others. Rare words count most. A word also finds longer ones that begin with
  // it, and a number alone finds that lesson. Without words, it returns all lessons.
  std::vector<Found> find(std::string_view question) const;

 private:
  std::vector<Found> rank(const std::vector<std::string>& words) const;

  std::vector<Entry> entries_;
  // A list asks the same in each frame.
  mutable std::vector<std::string> last_words_;
  mutable std::vector<Found> last_found_;
};

// What a search says if nothing that it has found answers the question.
std::string not_covered_words();

}  // namespace lesson
