#include "app/teaching/lesson/contents.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"

namespace lesson {
namespace {

using words::tr_later;

struct ChapterRow {
  const char *title, *question;
  std::uint64_t last;  // the number of its last lesson
};
constexpr std::array<ChapterRow, 6> kChapterRows = {
    {{tr_later("The basics"), tr_later("How do servers agree?"), 48},
     {tr_later("Disks and clients"), tr_later("What survives a power cut?"), 47},
     {tr_later("Late, lost and twice"), tr_later("What if a message is late?"), 20},
     {tr_later("Changing the members"), tr_later("How do I add a node?"), 25},
     {tr_later("The paper, closely"), tr_later("Why is Raft safe?"), 29},
     {tr_later("Your own Raft"), tr_later("Why does my test fail?"), 46}}};

// [i] is the lesson after which puzzle i + 1 can be solved.
constexpr std::array<std::uint64_t, 31> kLessonOfPuzzle = {
    1,  11, 2, 19, 11, 12, 12, 9,  11, 13, 17, 7,  19, 47, 8, 7,
    23, 12, 9, 19, 48, 16, 26, 27, 6,  23, 48, 13, 23, 16, 12};

std::vector<Station> stations_in(const std::string& folder, bool are_puzzles) {
  std::vector<Station> all;
  const auto paths = lessons_in(folder, words::language() == words::Language::kChinese);
  if (!paths) return all;
  // A broken file is listed, too. Its errors are reported when it is opened.
  for (const std::string& path : *paths) {
    all.push_back(
        {path, name_of(path), number_of(path).value_or(0), are_puzzles, front_matter_of(path)});
    if (all.back().front.title.empty()) all.back().front.title = name_of(path);
  }
  return all;
}

}  // namespace

const std::string& Station::short_title() const {
  return front.card.title.empty() ? front.title : front.card.title;
}

const std::string& Station::idea() const {
  return front.card.idea.empty() ? front.goal : front.card.idea;
}

std::vector<Chapter> read_course(const std::string& lessons, const std::string& puzzles) {
  std::multimap<std::uint64_t, Station> after;
  for (Station& puzzle : stations_in(puzzles, true)) {
    if (const auto place = static_cast<std::size_t>(puzzle.number - 1);
        place < kLessonOfPuzzle.size())
      after.emplace(kLessonOfPuzzle[place], std::move(puzzle));
  }
  std::vector<Chapter> chapters;
  bool begins = true;
  for (Station& one : stations_in(lessons, false)) {
    if (begins && chapters.size() < kChapterRows.size()) {
      const ChapterRow& row = kChapterRows[chapters.size()];
      chapters.push_back({words::tr(row.title), words::tr(row.question), {}});
    }
    begins = ends_chapter(one.path);
    const auto [first, end] = after.equal_range(one.number);
    chapters.back().stations.push_back(std::move(one));
    for (auto puzzle = first; puzzle != end; ++puzzle)
      chapters.back().stations.push_back(puzzle->second);
  }
  return chapters;
}

bool ends_chapter(const std::string& path) {
  return std::any_of(
      kChapterRows.begin(), kChapterRows.end(),
      [number = number_of(path)](const ChapterRow& row) { return number == row.last; });
}

std::string listed_as(std::string path) {
  using Move = std::pair<std::string_view, std::string_view>;
  for (const auto& [name, after] : {Move{"48-what-etcd-does-differently.md", "10z"},
                                    Move{"47-committed-is-not-applied.md", "14z"}}) {
    if (path.ends_with(name)) path.replace(path.size() - name.size(), 2, after);
  }
  return path;
}

}  // namespace lesson
