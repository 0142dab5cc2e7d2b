#include "app/teaching/lesson/word_search.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <tuple>

#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/node_names.h"

namespace lesson {
namespace {

// How much a word counts in each place. Prose counts 1.
constexpr double kInLessonTitle = 6, kInGoal = 3, kInStepTitle = 4, kOnWall = 2;

bool is_ascii_digit(char c) { return c >= '0' && c <= '9'; }
char small_letter(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }
bool is_in_word(char c) {
  return is_ascii_digit(c) || (small_letter(c) >= 'a' && small_letter(c) <= 'z');
}

// Turns "crashes" and "crashed" into "crash".
std::string without_ending(std::string word) {
  constexpr std::size_t kShortestStem = 4;
  const bool adds_es = word.ends_with("shes") || word.ends_with("ches");
  for (const std::string_view ending : {"ing", "ed", adds_es ? "es" : "s"}) {
    if (word.ends_with(ending) && word.size() >= kShortestStem + ending.size())
      return word.substr(0, word.size() - ending.size());
  }
  return word;
}

// Chinese has no blanks, so each pair of neighbouring characters counts as a word.
std::vector<std::string> words_to_find(std::string_view question) {
  constexpr std::size_t kMostBytes = 200;
  constexpr char32_t kFirstHan = 0x3400, kLastHan = 0x9FFF;
  const std::string text = characters::as_meant(characters::beginning(question, kMostBytes)) + " ";
  std::vector<std::string> words, han;
  std::string word;
  for (std::size_t at = 0; at < text.size(); at += characters::bytes_at(text, at).size()) {
    if (text[at] == '-') continue;
    if (is_in_word(text[at])) {
      word += text[at];
    } else if (!word.empty()) {
      words.push_back(without_ending(std::exchange(word, "")));
    }
    if (const char32_t code = characters::character_at(text, at).code;
        code >= kFirstHan && code <= kLastHan) {
      han.emplace_back(characters::bytes_at(text, at));
      if (han.size() > 1) words.push_back(han[han.size() - 2] + han.back());
    } else {
      if (han.size() == 1) words.push_back(han.front());
      han.clear();
    }
  }
  return words;
}

// Drops the words that any question has, unless there are no others. The paper's "server" is the
// lessons' "node".
std::vector<std::string> in_words_of_lessons(std::vector<std::string> words) {
  constexpr std::string_view kCommon =
      " a about an and are at be can do does for get gets happen how i if in is it mean my of on"
      " or raft that the there to we what when which who why with you"
      " 什么 为什 怎么 么办 是什 会怎 可以 如何 如果 ";
  const auto is_common = [&](const std::string& word) {
    return kCommon.find(" " + word + " ") != std::string_view::npos;
  };
  if (!std::all_of(words.begin(), words.end(), is_common)) std::erase_if(words, is_common);
  std::replace(words.begin(), words.end(), std::string("server"), std::string("node"));
  return words;
}

// "lease" finds "leases" but not "release", "prevote" finds "pre-vote", and "1" does not find "12".
bool has_beginning(std::string_view text, std::string_view word) {
  if (!is_in_word(word.front())) return text.find(word) != std::string_view::npos;
  for (std::size_t start = 0; start < text.size(); ++start) {
    if (small_letter(text[start]) != word.front() || (start > 0 && is_in_word(text[start - 1])))
      continue;
    std::size_t at = start, same = 0;
    for (; at < text.size() && same < word.size(); ++at) {
      if (text[at] == '-') continue;
      if (small_letter(text[at]) != word[same]) break;
      ++same;
    }
    const bool goes_on = at < text.size() && is_in_word(text[at]);
    const bool must_be_whole = word.size() < 3 || is_ascii_digit(word.back());
    if (same == word.size() && !(goes_on && must_be_whole)) return true;
  }
  return false;
}

double weight_of_word(const WordSearch::Section& section, std::string_view word) {
  double weight = 0;
  for (const WordSearch::Passage& passage : section.passages)
    weight += has_beginning(passage.text, word) ? passage.weight : 0;
  return weight;
}

void add_sentences(std::string_view text, double weight, WordSearch::Section& section) {
  while (!text.empty()) {
    std::size_t end = text.size();
    for (const std::string_view stop : {". ", "? ", "。", "？"}) {
      if (const std::size_t at = text.find(stop); at < end) end = at + stop.size();
    }
    section.passages.push_back({std::string(trimmed(text.substr(0, end))), weight});
    text.remove_prefix(end);
  }
}

WordSearch::Section section_of_step(const Step& step, const std::vector<std::string>& names) {
  WordSearch::Section section{with_names(step.title, names)};
  section.passages.push_back({section.title, kInStepTitle});
  section.questions = step.answers;
  for (const std::string& question : step.answers) section.passages.push_back({question, kOnWall});
  const auto add = [&](const Text& text, double weight) {
    add_sentences(with_names(plain(text), names), weight, section);
  };
  const auto add_blocks = [&](const std::vector<Block>& blocks, double weight) {
    for (const Block& block : blocks) {
      // Sources, and advice on what to try next, are about other things than the step.
      const bool links = std::any_of(block.text.begin(), block.text.end(),
                                     [](const Span& span) { return is_web_address(span.link); });
      if (!links && !block.at_desk) add(block.text, weight);
    }
  };
  add_blocks(step.wall, kOnWall);
  for (const Prose* prose : parts_of<Prose>(step)) add_blocks(prose->blocks, 1);
  for (const Predict* predict : parts_of<Predict>(step)) {
    add(predict->question, kOnWall);
    for (const Choice& choice : predict->choices) add(choice.comment, 1);
  }
  return section;
}

// Each word to find, with how rare it is.
using RareWords = std::map<std::string, double>;

// Repeating a word adds less and less, so that a step with all the words wins.
double score_of_section(const WordSearch::Section& section, const RareWords& words) {
  double score = 0;
  for (const auto& [word, rarity] : words) {
    const double weight = weight_of_word(section, word);
    score += rarity * weight / (weight + 2);
  }
  return score;
}

std::string best_sentence(const WordSearch::Section& step, const RareWords& words) {
  std::string best;
  double most = 0;
  for (const WordSearch::Passage& passage : step.passages) {
    const double score = score_of_section({"", {{passage.text}}}, words);
    if (score <= most || passage.text == step.title) continue;
    most = score;
    best = passage.text;
  }
  return best;
}

// Returns how well a listed question fits, from 0 to 1. Of two that have the words, the one with
// fewer others fits better.
double fit_of_question(const std::string& question, const RareWords& words) {
  double all = 0, had = 0, found = 0;
  for (const auto& [word, rarity] : words) {
    // Half of the pairs in a Chinese question straddle two words, so one that no lesson has is
    // none.
    if (rarity == 0) continue;
    all += rarity;
    if (!has_beginning(question, word)) continue;
    had += rarity;
    ++found;
  }
  if (found == 0) return 0;
  const auto own = static_cast<double>(in_words_of_lessons(words_to_find(question)).size());
  return had / all * (0.8 + 0.2 * std::min(1.0, found / own));
}

bool lesson_has_word(const WordSearch::Entry& entry, std::string_view word) {
  const auto has = [word](const auto& section) { return weight_of_word(section, word) > 0; };
  return has(entry.head) || std::any_of(entry.steps.begin(), entry.steps.end(), has);
}

}  // namespace

Result<WordSearch::Entry> WordSearch::read(const std::string& path) {
  const Loaded loaded = load_lesson(path);
  if (loaded.error) return *loaded.error;
  if (!loaded.parsed.lesson) return Error{Code::kInvalidArgument, loaded.parsed.errors.front()};
  const Lesson& lesson = *loaded.parsed.lesson;
  const auto number = number_of(path);
  Entry entry{path,
              number ? std::to_string(*number) : "",
              lesson.goal,
              {lesson.title, {{lesson.title, kInLessonTitle}, {lesson.goal, kInGoal}}}};
  for (const Step& step : lesson.steps) entry.steps.push_back(section_of_step(step, lesson.names));
  return entry;
}

std::vector<WordSearch::Found> WordSearch::rank(const std::vector<std::string>& words) const {
  RareWords rare;
  for (const std::string& word : words) {
    const auto count = std::count_if(entries_.begin(), entries_.end(),
                                     [&](const Entry& one) { return lesson_has_word(one, word); });
    rare[word] =
        count == 0 && !is_in_word(word.front())
            ? 0
            : std::log(static_cast<double>(entries_.size() + 2) / static_cast<double>(count + 1));
  }
  const auto unknown =
      std::count_if(rare.begin(), rare.end(), [](const auto& one) { return one.second == 0; });
  // A Chinese question about something else has few pairs that any lesson knows.
  const bool is_known = 3 * unknown < 2 * std::ssize(rare);
  constexpr double kLeastFit = 0.5;
  // The keys: how well a listed question fits, whether the step answers, and the score.
  std::multimap<std::tuple<double, bool, double>, Found, std::greater<>> ranked;
  for (std::size_t i = 0; i < entries_.size(); ++i) {
    const Entry& entry = entries_[i];
    Found found{i};
    double best = 0, sum = 0;
    for (std::size_t step = 0; step < entry.steps.size(); ++step) {
      // The last step only sums up what the others show.
      const double score =
          score_of_section(entry.steps[step], rare) / (step + 1 == entry.steps.size() ? 2 : 1);
      sum += score;
      if (score > best) found.step = step;
      best = std::max(best, score);
    }
    const double score =
        score_of_section(entry.head, rare) + best + sum / static_cast<double>(entry.steps.size());
    if (score <= 0) continue;
    found.excerpt = best_sentence(entry.steps[found.step], rare);
    found.has_all_words = std::all_of(words.begin(), words.end(), [&](const std::string& word) {
      return lesson_has_word(entry, word);
    });
    double fit = 0;
    for (std::size_t step = 0; is_known && step < entry.steps.size(); ++step) {
      for (const std::string& question : entry.steps[step].questions) {
        const double own = fit_of_question(question, rare);
        if (own <= std::max(fit, kLeastFit)) continue;
        fit = own;
        found.step = step;
        found.excerpt = question;
      }
    }
    found.is_listed = fit > 0;
    const auto is_in_step = [&](const RareWords::value_type& word) {
      return word.second == 0 || weight_of_word(entry.steps[found.step], word.first) > 0 ||
             weight_of_word(entry.head, word.first) > 0;
    };
    found.answers =
        found.is_listed || (is_known && std::all_of(rare.begin(), rare.end(), is_in_step));
    // An earlier lesson needs less knowledge.
    const std::size_t lateness = 3 * entries_.size() / 2 + i;
    const double worth = (found.is_listed ? 1 : score) / static_cast<double>(lateness);
    ranked.emplace(std::tuple(fit, found.answers, worth), found);
  }
  std::vector<Found> all;
  for (auto& [score, found] : ranked) all.push_back(std::move(found));
  return all;
}

std::vector<WordSearch::Found> WordSearch::find(std::string_view question) const {
  std::vector<std::string> words = in_words_of_lessons(words_to_find(question));
  const bool is_number =
      words.size() == 1 && std::all_of(words[0].begin(), words[0].end(), is_ascii_digit);
  if (words.empty() || is_number) {
    std::vector<Found> all;
    for (std::size_t i = 0; i < entries_.size(); ++i) {
      const std::string& number = entries_[i].number;
      if (is_number ? words[0] == number || words[0] == "0" + number
                    : characters::shown_part(question).empty())
        all.push_back({i});
    }
    return all;
  }
  if (words != last_words_) last_found_ = rank(words);
  last_words_ = std::move(words);
  return last_found_;
}

std::string not_covered_words() {
  return words::tr("The course does not cover this question. Try fewer words, or other ones.");
}

}  // namespace lesson
