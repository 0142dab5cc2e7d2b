#include "app/teaching/story/drafting/draft.h"

#include <algorithm>
#include <filesystem>
#include <numeric>
#include <set>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/bookmark_name.h"
#include "app/simulation/session/line.h"
#include "app/simulation/session/scenario_text.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/files/named_file.h"
#include "app/support/files/whole_file.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/story/document/cutting.h"
#include "app/teaching/story/drafting/picking.h"
#include "app/teaching/story/played/blame.h"
#include "app/teaching/story/questions/questions.h"
#include "app/teaching/story/telling/telling.h"
#include "app/teaching/story/telling/theme.h"
#include "app/teaching/story/telling/wording.h"
#include "os/paths.h"
#include "raft/node_name.h"

namespace story {
namespace {

std::string images_folder(const std::string& file) {
  return (file.empty() ? "lesson" : std::filesystem::path(file).stem().string()) + "-disks";
}

Error too_long(std::size_t bytes) {
  return {Code::kInvalidArgument, "the run is too long for a lesson: it would have " +
                                      std::to_string(bytes >> 10) + " KiB, and the limit is " +
                                      std::to_string(lesson::kMaxLessonBytes >> 10)};
}

// Returns the scenario as a step with two blocks: the header, and the commands. Marks are left out,
// because they become titles and prose.
std::string as_one_step(const std::string& scenario) {
  std::string text = "\n## The run\n\n```raft\n";
  bool in_header = true;
  for (const std::string_view line : lesson::lines_of(scenario)) {
    const std::optional<scenario::Statement> statement = scenario::parse_line(line).statement;
    if (!statement) continue;
    const auto is = [&]<class... Kinds>(const Kinds&...) {
      return (std::holds_alternative<Kinds>(statement->what) || ...);
    };
    const auto* command = std::get_if<sim::Command>(&statement->what);
    const bool header = is(scenario::Seed{}, scenario::Nodes{}, scenario::Rules{},
                           scenario::DiskImages{}, sim::Boot{}) ||
                        (command != nullptr && std::holds_alternative<sim::SetOption>(*command));
    if (!header && std::exchange(in_header, false)) text += "```\n\n```raft\n";
    if (!is(scenario::Say{}, scenario::Bookmark{})) text += std::string(line) + "\n";
  }
  return text + "```\n";
}

bool fits_a_headline(std::string_view caption) {
  constexpr std::size_t kLongestHeadline = 64;
  return characters::columns_of(caption) <= kLongestHeadline &&
         caption.find('\n') == std::string_view::npos;
}

class Drafter {
 public:
  Drafter(Played& played, const sim::Position& after)
      : played_(played), after_(after), end_(played.session.position()) {}

  void plan(std::vector<session::Mark> marks) {
    std::erase_if(marks, [this](const session::Mark& mark) {
      // A campaign's bookmark names what follows it, so it is no title for the step that it ends.
      return mark.kind == session::MarkKind::kExpectation ||
             mark.text == session::kHealingBookmark ||
             (after_ != sim::Position{} && !is_before(after_, mark.at));
    });
    if (after_ != sim::Position{}) steps_.push_back({after_});
    add_bursts();
    add_climax();
    for (const session::Mark& mark : marks) add_mark(mark);
    add_ending();
  }

  Status fill(std::size_t questions) {
    Offers offers(steps_.size());
    std::vector<Told> told(steps_.size());
    for (std::size_t i = 0; i < steps_.size(); ++i) {
      RAFT_TRY_ASSIGN(told[i], tell(played_, shown_span(i)));
      if (questions == 0) continue;
      const Span next = i + 1 < steps_.size() ? span_of(i + 1) : Span{end_, end_};
      RAFT_TRY_ASSIGN(offers[i], questions_of(played_, next));
    }
    pick_questions(std::move(offers), questions, steps_);
    for (std::size_t i = 0; i < steps_.size(); ++i) write_words(i, told[i]);
    return ok();
  }

  std::vector<DraftStep> steps() && { return std::move(steps_); }

  Result<std::string> write(const Source& source, const Theme& theme) {
    std::vector<Insertion> insertions;
    Change head{source.steps().front().heading.line,
                source.steps().front().heading.end,
                {"## " + as_markdown(steps_.front().title.text())}};
    const std::size_t last_line = source.steps().front().end;
    Change foot{last_line, last_line, ending_of(steps_.back())};
    for (std::size_t i = 0; i < steps_.size(); ++i) {
      RAFT_TRY(add_trims(i, insertions));
      if (i + 1 == steps_.size()) break;
      Lines lines = ending_of(steps_[i]);
      lines.insert(lines.end(), {"", "## " + as_markdown(steps_[i + 1].title.text())});
      if (steps_[i].end == sim::Position{}) {
        // Nothing has run yet, so the step ends after the header.
        const std::size_t line = source.steps().front().pieces.front().end;
        early_.push_back({line, line, std::move(lines)});
        continue;
      }
      lines.insert(lines.begin(), "```");
      lines.insert(lines.end(), {"", "```raft"});
      insertions.push_back({steps_[i].end, std::move(lines)});
    }
    RAFT_TRY_ASSIGN(std::vector<Change> changes, insert_lines(played_, source, insertions));
    changes.insert(changes.end(), early_.begin(), early_.end());
    changes.insert(changes.end(), {std::move(head), std::move(foot)});
    changes.push_back(
        {source.line_of_key("title"),
         source.line_of_key("minutes") + 1,
         {"title: " + as_value(theme.title.text()), "goal: " + as_value(theme.question.text()),
          "minutes: " + std::to_string(minutes_needed())}});
    return source.with(std::move(changes));
  }

 private:
  Span span_of(std::size_t step) const {
    return {step == 0 ? sim::Position{} : steps_[step - 1].end, steps_[step].end};
  }

  DraftStep& step_ending(const sim::Position& at) {
    const auto step = std::find_if(steps_.begin(), steps_.end(),
                                   [&](const DraftStep& one) { return !is_before(one.end, at); });
    return step != steps_.end() && step->end == at ? *step : *steps_.insert(step, {at});
  }

  Span shown_span(std::size_t step) const {
    const Span span = span_of(step);
    return span.has(steps_[step].shown_from) ? Span{steps_[step].shown_from, span.to} : span;
  }

  static bool is_marked(const DraftStep& step) {
    return !step.title.empty() || !step.caption.empty();
  }

  void add_mark(const session::Mark& mark) {
    constexpr sim::Duration kSoon{8000};
    const bool named = mark.kind == session::MarkKind::kBookmark && session::is_named(mark);
    // A step does not need two ends between which nothing new happens.
    for (const Burst& burst : played_.chronicle.bursts()) {
      const bool cuts_short = !is_before(mark.at, burst.point) && is_before(mark.at, burst.span.to);
      // Soon after a point, a name is that point's title, and a long caption is its reason.
      const bool late = mark.at.at - burst.span.to.at > kSoon;
      const bool speaks = mark.kind == session::MarkKind::kBookmark
                              ? named && late
                              : late || fits_a_headline(mark.text);
      const bool only_waits = !speaks && !is_before(mark.at, burst.span.to) &&
                              played_.chronicle.headlines({burst.span.to, mark.at}).empty() &&
                              !played_.chronicle.stirs({burst.span.to, mark.at});
      if (!cuts_short && !only_waits) continue;
      for (DraftStep& step : steps_) {
        if (step.end == burst.span.to && !is_marked(step) && step.shown_from != step.end &&
            step.end != after_ && !kept_.contains(step.end.events))
          step.end = mark.at;
      }
    }
    std::stable_sort(steps_.begin(), steps_.end(),
                     [](auto& a, auto& b) { return is_before(a.end, b.end); });
    DraftStep& step = step_ending(mark.at);
    kept_.insert(mark.at.events);
    if (is_outside(mark.at)) step.shown_from = mark.at;
    // A first word of one letter may be a key.
    const words::Phrase name = words::Phrase::as_is(mark.text);
    if (named)
      step.title = mark.text.find_first_of(" =") == 1 && mark.text.front() != 'a'
                       ? name
                       : name.capitalised();
    if (mark.kind != session::MarkKind::kBookmark) step.caption += mark.text + "\n";
  }

  // A story of some length ends with how things stand.
  void add_ending() {
    constexpr std::size_t kShortStory = 2;
    const bool rests = !steps_.empty() && steps_.back().end != after_ && !cut_short_ &&
                       !played_.chronicle.stirs({steps_.back().end, end_});
    // A caption at the end is the teacher's own conclusion.
    const bool concluded =
        rests && (!steps_.back().caption.empty() || steps_.size() <= kShortStory);
    if (concluded && steps_.back().end == end_ && is_marked(steps_.back())) return;
    if (rests && steps_.size() <= kShortStory && !is_marked(steps_.back())) {
      steps_.back().end = end_;
    } else if (steps_.empty() || after_ != end_) {
      steps_.push_back({.end = end_, .shown_from = is_outside(end_) ? end_ : sim::Position{}});
    }
  }

  // True if a long run is trimmed there.
  bool is_outside(const sim::Position& at) const {
    return cut_short_ && (is_before(at, shown_.from) || is_before(shown_.to, at));
  }

  // True if a question at or after the step could be answered from its hint.
  bool hint_spoils(std::size_t step, Hint hint) const {
    const auto changes_things = [](const Headline& one) {
      return one.news >= News::kHeal && one.news <= News::kCrash;
    };
    for (std::size_t later = step; later < steps_.size(); ++later) {
      const std::span<const Headline> news = played_.chronicle.headlines(span_of(later));
      if (later > step && std::any_of(news.begin(), news.end(), changes_things)) break;
      for (const Question& question : steps_[later].questions) {
        if (gives_away(hint, question.topic)) return true;
      }
    }
    return false;
  }

  // The answer to a question about a stale read is worked out from the stores.
  bool asks_about_a_store(std::size_t step) const {
    if (step + 1 == steps_.size() || steps_[step].questions.empty()) return false;
    const std::span<const Headline> next = played_.chronicle.headlines(span_of(step + 1));
    return std::any_of(next.begin(), next.end(),
                       [](const Headline& one) { return one.newer != 0; });
  }

  bool is_followed_at_once(const sim::Position& at) const {
    const std::span<const Headline> later = played_.chronicle.headlines({at, end_});
    return !later.empty() && later.front().commanded && later.front().at.at == at.at;
  }

  void write_words(std::size_t index, const Told& told) {
    DraftStep& step = steps_[index];
    step.focus = told.focus;
    if (!step.focus.empty() && asks_about_a_store(index)) step.focus += ", panel store";
    const std::string caption(lesson::trimmed(step.caption));

    step.text = told.deeds;
    if (step.title.empty() && told.quiet && !caption.empty() && fits_a_headline(caption)) {
      step.title = words::Phrase::as_is(caption);
      step.caption.clear();
    } else if (step.title.empty()) {
      step.title = told.title;
    } else if (!told.quiet) {
      step.text = then(step.text, as_sentence(told.title));
    }
    // A caption is the teacher's own explanation, unless it may announce the next command.
    const bool announces = !told.quiet && is_followed_at_once(step.end);
    if (caption.empty() || announces)
      step.text = then(step.text, hint_spoils(index, told.hint) ? told.discreet : told.reason);
    step.text = then(step.text, told.others);
    if (shown_span(index) != span_of(index))
      step.text = then(words::phrase("The story skips a part of the run."), step.text);
  }

  void add_bursts() {
    std::vector<Burst> bursts = played_.chronicle.bursts();
    std::erase_if(bursts, [this](const Burst& burst) { return !is_before(after_, burst.span.to); });
    // The kind of network that a run begins with is no point of its own.
    std::erase_if(bursts, [this](const Burst& burst) {
      const std::span<const Headline> all = played_.chronicle.headlines(burst.span);
      return burst.span.to.at == sim::Instant{} && all.size() == 1 &&
             all.front().is<sim::SetNetwork>();
    });
    // Where there is too much to tell, a setting is told in the next step.
    const auto is_setting = [](const Burst& burst) { return burst.news == News::kSetting; };
    const auto settings = std::count_if(bursts.begin(), bursts.end(), is_setting);
    if (bursts.size() - static_cast<std::size_t>(settings) >= kMostDraftSteps)
      std::erase_if(bursts, is_setting);
    // The stretch has the first violation, and a step before it for the question.
    const auto climax = std::find_if(bursts.begin(), bursts.end(), [](const Burst& burst) {
      return burst.news == News::kViolation;
    });
    const auto weight = [&](std::size_t first) {
      const auto begin = bursts.begin() + static_cast<std::ptrdiff_t>(first);
      const auto end = begin + kMostDraftSteps - 1;
      const bool has_climax = climax < end && (first == 0 || begin < climax);
      return std::accumulate(begin, end, has_climax ? 1000 : 0, [](int sum, const Burst& burst) {
        return sum + (burst.news >= News::kLeader ? 3 : 1);
      });
    };
    cut_short_ = bursts.size() >= kMostDraftSteps;
    std::size_t first = 0;
    for (std::size_t i = 1; cut_short_ && i + kMostDraftSteps - 1 <= bursts.size(); ++i) {
      if (weight(i) > weight(first)) first = i;
    }
    for (std::size_t i = first; i < std::min(bursts.size(), first + kMostDraftSteps - 1); ++i) {
      DraftStep& step = step_ending(bursts[i].span.to);
      if (i == first && first > 0) step.shown_from = bursts[i].span.from;
    }
    if (cut_short_) shown_ = {bursts[first].span.from, bursts[first + kMostDraftSteps - 2].span.to};
  }

  // Gives the first violation a step of its own, and makes sure that a step comes before it.
  void add_climax() {
    const Headline* violation = played_.chronicle.first_violation();
    const std::vector<Burst>& bursts = played_.chronicle.bursts();
    const auto climax = std::find_if(bursts.begin(), bursts.end(), [&](const Burst& burst) {
      return violation != nullptr && burst.span.has(violation->at);
    });
    if (climax == bursts.end() || !is_before(after_, violation->at)) return;
    const auto has_end_in = [this](const sim::Position& from, const sim::Position& to) {
      return std::any_of(steps_.begin(), steps_.end(), [&](const DraftStep& step) {
        return !is_before(step.end, from) && !is_before(to, step.end);
      });
    };
    if (!has_end_in(violation->at, climax->span.to)) step_ending(climax->span.to);
    if (!has_end_in({}, climax->span.from)) step_ending(climax->span.from);
  }

  Status add_trims(std::size_t step, std::vector<Insertion>& insertions) {
    Span span = span_of(step);
    if (span.has(steps_[step].shown_from)) {
      for (Insertion& mark : trim_marks({span.from, steps_[step].shown_from}))
        insertions.push_back(std::move(mark));
      span.from = steps_[step].shown_from;
    }
    RAFT_TRY_ASSIGN(const std::vector<Insertion> marks, lull_marks(played_, span));
    insertions.insert(insertions.end(), marks.begin(), marks.end());
    return ok();
  }

  static Lines ending_of(const DraftStep& step) {
    Lines lines = paragraph_lines(step.text.text() + "\n" + step.caption);
    if (!step.focus.empty()) lines.insert(lines.begin(), {"", "```focus", step.focus, "```"});
    for (const Question& question : step.questions) {
      for (std::string& line : question_lines(proposal_of(question)))
        lines.push_back(std::move(line));
    }
    return lines;
  }

  // As for any lesson: 180 words a minute, each question with one comment, and 10 seconds a step.
  std::size_t minutes_needed() const {
    constexpr std::size_t kColumnsForSecond = 15, kSecondsForStep = 10;
    std::string read;
    for (const DraftStep& step : steps_) {
      read += step.title.text() + step.text.text() + step.caption;
      for (const Question& question : step.questions) {
        read += question.text.text();
        for (const Choice& one : question.choices)
          read += one.text.text() + (one.right ? one.reason.text() : "");
      }
    }
    const std::size_t seconds =
        characters::columns_of(read) / kColumnsForSecond + kSecondsForStep * steps_.size();
    return std::min<std::size_t>((seconds + 59) / 60, 600);
  }

  Played& played_;
  sim::Position after_, end_;
  std::vector<DraftStep> steps_;
  std::vector<Change> early_;
  bool cut_short_ = false;        // the steps cover only a stretch of the run
  Span shown_{};                  // that stretch
  std::set<std::uint64_t> kept_;  // the events of the marks
};

}  // namespace

Status save(const std::string& path, const std::string& text, const session::DiskImages& images) {
  const lesson::Parsed parsed = lesson::parse_lesson(text, path);
  for (std::size_t i = 0; parsed.lesson && parsed.lesson->disk_images && i < images.size(); ++i) {
    RAFT_TRY_ASSIGN(const std::filesystem::path folder,
                    files::named_by(path, *parsed.lesson->disk_images));
    std::error_code failed;
    std::filesystem::create_directories(folder, failed);
    if (failed) return Error{Code::kIo, os::text_of(folder) + ": " + failed.message()};
    RAFT_TRY(
        files::write_file(os::text_of(folder / (raft::node_name({i + 1}) + ".sqlite")), images[i]));
  }
  return files::write_file(path, text);
}

Result<Draft> draft_with_steps(const session::Recording& recording, const DraftOptions& options) {
  const std::string folder = images_folder(options.file);
  RAFT_TRY_ASSIGN(const std::string scenario, session::scenario_text(recording, folder));
  // The front matter is filled in at the end.
  const Source source("---\ntitle: T\ngoal: G\nminutes: 1\nneeds: []\n---\n" +
                      as_one_step(scenario));
  if (source.text().size() > lesson::kMaxLessonBytes) return too_long(source.text().size());
  lesson::Parsed parsed = lesson::parse_lesson(source.text(), options.file);
  if (!parsed.lesson) return Error{Code::kInvalidArgument, parsed.errors.front()};
  RAFT_TRY_ASSIGN(Played played, play(*std::move(parsed.lesson), recording.disk_images));
  if (!played.is_whole()) return Error{Code::kCorruption, played.checked.errors.front()};
  Drafter drafter(played, options.after);
  const session::Line line(recording, recording.active);
  // A lesson plays with the built-in core. If that changes the run, the marks have no place in it.
  const bool same = played.session.position() == line.end();
  drafter.plan(same ? line.marks() : std::vector<session::Mark>{});
  blame_of(played, options.progress);
  RAFT_TRY_ASSIGN(Theme theme, theme_of(played));
  if (!lesson::trimmed(recording.title).empty())
    theme.title = words::Phrase::as_is(recording.title);
  RAFT_TRY(drafter.fill(options.questions));
  RAFT_TRY_ASSIGN(std::string text, drafter.write(source, theme));
  if (text.size() > lesson::kMaxLessonBytes) return too_long(text.size());
  return Draft{theme.title, theme.question, std::move(drafter).steps(), std::move(text)};
}

Result<std::string> draft(const session::Recording& recording, const DraftOptions& options) {
  RAFT_TRY_ASSIGN(Draft drafted, draft_with_steps(recording, options));
  return std::move(drafted.markdown);
}

}  // namespace story
