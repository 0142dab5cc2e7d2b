#include "app/teaching/story/drafting/draft.h"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <numeric>
#include <optional>
#include <set>

#include "app/simulation/session/bookmark_name.h"
#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/line.h"
#include "app/simulation/session/scenario_text.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/files/named_file.h"
#include "app/support/files/whole_file.h"
#include "app/support/os/paths.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/story/drafting/draft_text.h"
#include "app/teaching/story/drafting/draft_work.h"
#include "app/teaching/story/drafting/picking.h"
#include "app/teaching/story/drafting/point_steps.h"
#include "app/teaching/story/points/finding.h"
#include "app/teaching/story/points/point_words.h"
#include "app/teaching/story/questions/main_question.h"
#include "app/teaching/story/questions/questions.h"
#include "app/teaching/story/telling/plot.h"
#include "app/teaching/story/telling/step_words.h"
#include "app/teaching/story/telling/telling.h"
#include "app/teaching/story/telling/wording.h"

namespace story {
namespace {

Error too_long(std::size_t bytes) {
  return {Code::kInvalidArgument, "the run is too long for a lesson: it would have " +
                                      std::to_string(bytes >> 10) + " KiB, and the limit is " +
                                      std::to_string(lesson::kMaxLessonBytes >> 10)};
}

bool fits_a_headline(std::string_view caption) {
  constexpr std::size_t kLongestHeadline = 64;
  return characters::columns_of(caption) <= kLongestHeadline &&
         caption.find('\n') == std::string_view::npos;
}

// Returns a draft without steps. A title that the teacher has given the run is about all of it.
Draft titled_draft(const Plot& plot, const std::string& own_title, const std::string& name) {
  Draft draft{
      lesson::trimmed(name).empty() ? words::phrase("A run of Raft") : words::Phrase::as_is(name),
      words::phrase("What happens in this run?")};
  if (!plot.points.empty()) {
    const PointWords words = words_of(plot.points.front());
    draft = {words.deck_title, words.question};
    const PointWords last = words_of(plot.points.back());
    if (plot.chosen && last.topic != words.topic) {
      draft.title = words::phrase("Raft: {1}, and {2}", words.topic, last.topic);
      if (last.question != words.question) draft.subtitle = then(words.question, last.question);
    }
  }
  if (!plot.chosen && !lesson::trimmed(own_title).empty())
    draft.title = words::Phrase::as_is(own_title);
  return draft;
}

// Only a plain word gets a capital. A key such as x, or a name such as votedFor, stays as typed.
words::Phrase bookmark_title(const std::string& text) {
  const std::size_t letters =
      std::min(text.find_first_not_of("abcdefghijklmnopqrstuvwxyz"), text.size());
  const bool is_word = letters == text.size() || text[letters] == ' ' || text[letters] == ',';
  const words::Phrase name = words::Phrase::as_is(text);
  return is_word && (letters > 1 || text.starts_with("a ")) ? name.capitalised() : name;
}

}  // namespace

class Drafter {
 public:
  Drafter(Played& played, const Plot& plot, const DraftOptions& options)
      : played_(played),
        plot_(plot),
        options_(options),
        after_(options.after),
        end_(played.chronicle.end()) {}

  void plan(std::vector<session::Mark> marks) {
    std::erase_if(marks, [this](const session::Mark& mark) {
      // A campaign's bookmark names what follows it, so it is no title for the step that it ends.
      return mark.kind == session::MarkKind::kExpectation || session::is_from_campaign(mark) ||
             (after_ != sim::Position{} && !is_before(after_, mark.at));
    });
    if (plot_.chosen) {
      steps_ = steps_for_points(played_.chronicle, plot_.points, options_.by_chance);
      // The main question needs a step before the point.
      if (step_that_has(steps_, plot_.points.front().seen) == 0) step_ending({});
    } else {
      if (after_ != sim::Position{}) steps_.push_back({after_});
      add_bursts();
      add_climax();
    }
    for (const session::Mark& mark : marks) add_mark(mark);
    if (!plot_.chosen) add_ending();
  }

  // Does the next part of the work that follows plan(). Returns true after the last one.
  Result<bool> fill() {
    if (offers_.empty()) {
      RAFT_TRY_ASSIGN(const std::size_t asked, ask_main_questions());
      questions_ = options_.questions - std::min(options_.questions, asked);
      offers_.resize(steps_.size());
    } else if (told_.size() < offers_.size()) {
      RAFT_TRY(tell_next_step());
      if (told_.size() == offers_.size()) RAFT_TRY(write_steps());
    } else if (opened_ < plot_.with_close_ups.size()) {
      RAFT_TRY(open_point(opened_++));
    } else {
      if (conclusion_) steps_.push_back(*conclusion_);
      if (plot_.chosen) RAFT_TRY(add_morals());
      return true;
    }
    return false;
  }

  std::uint64_t permille() const { return 1000 * told_.size() / (offers_.size() + 1); }
  std::vector<DraftStep> steps() && { return std::move(steps_); }

 private:
  Status tell_next_step() {
    const std::size_t step = told_.size();
    RAFT_TRY_ASSIGN(Told told, tell(played_, shown_span(step)));
    for (const Point& point : plot_.points) {
      const words::Phrase proof = read_back_words(point, shown_span(step));
      if (plot_.chosen && !proof.empty() &&
          played_.chronicle.headlines(shown_span(step)).back().news == News::kAnswer)
        told.reason = told.discreet = proof;
    }
    told_.push_back(std::move(told));
    if (questions_ == 0 || !steps_[step].questions.empty()) return ok();
    const Span next =
        step + 1 < steps_.size() ? span_of(step + 1) : Span{steps_[step].end, steps_[step].end};
    RAFT_TRY_ASSIGN(offers_[step], questions_of(played_, next));
    return ok();
  }

  Status write_steps() {
    pick_questions(offers_, questions_, steps_);
    for (std::size_t i = 0; i < steps_.size(); ++i) write_words(i, told_[i]);
    if (plot_.chosen) {
      for (std::size_t i = 0; i < steps_.size(); ++i) RAFT_TRY(lead_over(i));
    } else if (steps_.size() > 1 && told_.back().quiet) {
      conclusion_ = std::move(steps_.back());
      steps_.pop_back();
    }
    return ok();
  }

  // A teacher's mark may describe its picture, or announce the next command. Its step fits both if
  // it names that command.
  Status lead_over(std::size_t number) {
    DraftStep& step = steps_[number];
    if (!told_[number].quiet || !kept_.contains(step.end.events) || !is_followed_at_once(step.end))
      return ok();
    const Headline& command = played_.chronicle.headlines({step.end, end_}).front();
    RAFT_TRY_ASSIGN(const Passage next, passage_of(played_, {step.end, command.at}));
    step.text = words::phrase("Next: {1}", deed_words(next, command));
    if (skips_news(number))
      step.text = then(words::phrase("The story skips a part of the run."), step.text);
    return ok();
  }

  Status open_point(std::size_t number) {
    const Point& point = plot_.with_close_ups[number];
    // Each run begins with an election, which needs a close-up only if the teacher asks for it.
    const bool is_routine =
        !plot_.chosen && point.kind == PointKind::kElection && point.term.value == 1;
    if (is_routine || !is_before(after_, point.seen) || is_outside(point.seen)) return ok();
    const sim::Position answered = plot_.chosen ? answered_[number] : sim::Position{};
    return add_close_ups(played_, point,
                         std::max(answered, {after_.at, after_.events + 1}, is_before), steps_);
  }

  // Returns the number of questions that it has asked.
  Result<std::size_t> ask_main_questions() {
    std::size_t count = 0;
    if (!plot_.chosen) return count;
    std::vector<Span> spans(steps_.size());
    for (std::size_t i = 0; i < steps_.size(); ++i) spans[i] = span_of(i);
    for (const Point& point : plot_.points) {
      RAFT_TRY_ASSIGN(const auto early, turn_question_of(played_, point, spans));
      RAFT_TRY_ASSIGN(const auto main,
                      main_question_of(played_, point, spans, step_that_has(steps_, point.seen)));
      for (const std::optional<MainQuestion>& one : {early, main}) {
        if (!one || !has_room_for(*one)) continue;
        steps_[one->decided_in - 1].questions.push_back(one->question);
        ++count;
      }
      answered_.push_back(main ? steps_[main->decided_in].end : sim::Position{});
    }
    return count;
  }

  // Two points may have the same question. One about the present leaves room for a prediction.
  bool has_room_for(const MainQuestion& next) const {
    for (std::size_t i = 0; i < steps_.size(); ++i) {
      for (const Question& asked : steps_[i].questions) {
        if (asked.text == next.question.text ||
            (i + 1 == next.decided_in &&
             (asked.decided_by.empty() || !next.question.decided_by.empty())))
          return false;
      }
    }
    return true;
  }

  // The rule of each point follows the step in which it ends. The last rule ends the draft.
  Status add_morals() {
    const Point& last = last_to_end(plot_.points);
    for (const Point& point : plot_.points) {
      if (&point != &last) RAFT_TRY(add_moral(point, step_that_has(steps_, point.ends)));
    }
    return add_moral(last, steps_.size() - 1);
  }

  Status add_moral(const Point& point, std::size_t host) {
    const sim::Position end = steps_[host].end;
    while (host + 1 < steps_.size() && steps_[host + 1].end == end) ++host;
    RAFT_TRY_ASSIGN(const Moment now, moment_at(played_.session, end));
    const StepWords moral = moral_step(now, point);
    DraftStep step{.end = end,
                   .title = moral.title,
                   .text = moral.text,
                   .focus = moral.focus,
                   .notes = words_of(point).sentence};
    // A question about the next step is asked last.
    std::vector<Question>& asked = steps_[host].questions;
    while (host + 1 < steps_.size() && !asked.empty() && asked.back().decided_by.empty()) {
      step.questions.insert(step.questions.begin(), std::move(asked.back()));
      asked.pop_back();
    }
    steps_.insert(steps_.begin() + static_cast<std::ptrdiff_t>(host + 1), std::move(step));
    return ok();
  }

  // True if the step leaves out more than failed elections and clients that give up.
  bool skips_news(std::size_t step) const {
    const Span skipped{span_of(step).from, shown_span(step).from};
    if (!plot_.chosen) return skipped.from != skipped.to;
    const std::span<const Headline> all = played_.chronicle.headlines(skipped);
    return std::any_of(all.begin(), all.end(), [](const Headline& one) {
      return one.commanded || one.news == News::kLeader;
    });
  }

  Span span_of(std::size_t step) const {
    return {step == 0 ? sim::Position{} : steps_[step - 1].end, steps_[step].end};
  }

  DraftStep& step_ending(const sim::Position& at) {
    const auto step = std::find_if(steps_.begin(), steps_.end(),
                                   [&](const DraftStep& one) { return !is_before(one.end, at); });
    if (step != steps_.end() && step->end == at) return *step;
    // The first half of a step skips what the whole step has skipped.
    const bool skips = step != steps_.end() && is_before(step->shown_from, at);
    return *steps_.insert(step,
                          {.end = at, .shown_from = skips ? step->shown_from : sim::Position{}});
  }

  Span shown_span(std::size_t step) const {
    const Span span = span_of(step);
    return span.has(steps_[step].shown_from) ? Span{steps_[step].shown_from, span.to} : span;
  }

  static bool is_marked(const DraftStep& step) {
    return !step.title.empty() || !step.caption.empty();
  }

  // In the draft of a point, a mark joins the step whose picture it would only repeat. A bookmark
  // just before a command does not, because it may name that command.
  bool joins_last_step(const session::Mark& mark) {
    const auto step = std::find_if(steps_.rbegin(), steps_.rend(), [&](const DraftStep& one) {
      return !is_before(mark.at, one.end);
    });
    if (step == steps_.rend() || is_marked(*step) ||
        !played_.chronicle.headlines({step->end, mark.at}).empty() ||
        !played_.chronicle.ballots({step->end, mark.at}).empty())
      return false;
    if (mark.kind != session::MarkKind::kBookmark) {
      step->caption = mark.text + "\n";
    } else if (session::is_named(mark)) {
      if (is_followed_at_once(mark.at)) return false;
      step->title = bookmark_title(mark.text);
    }
    kept_.insert(step->end.events);
    return true;
  }

  void add_mark(const session::Mark& mark) {
    if (plot_.chosen && joins_last_step(mark)) return;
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
    if (named) step.title = bookmark_title(mark.text);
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
    return !later.empty() && later.front().commanded &&
           later.front().at.at - at.at <= sim::ticks(plot_.chosen ? 3 : 0);
  }

  void write_words(std::size_t index, const Told& told) {
    DraftStep& step = steps_[index];
    step.focus = told.focus;
    step.notes = told.notes;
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
    if (caption.empty() || announces || (plot_.chosen && !told.quiet && fits_a_headline(caption)))
      step.text = then(step.text, hint_spoils(index, told.hint) ? told.discreet : told.reason);
    step.text = then(step.text, told.others);
    if (skips_news(index))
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

  Played& played_;
  const Plot& plot_;
  const DraftOptions& options_;
  sim::Position after_, end_;
  std::vector<DraftStep> steps_;
  std::optional<DraftStep> conclusion_;  // it waits here until the close-ups are added
  Offers offers_;
  std::vector<Told> told_;
  std::size_t questions_ = 0;            // beside the main one
  std::size_t opened_ = 0;               // so many points have their close-ups
  std::vector<sim::Position> answered_;  // where the main question of each point is decided
  bool cut_short_ = false;               // the steps cover only a stretch of the run
  Span shown_{};                         // that stretch
  std::set<std::uint64_t> kept_;         // the events of the marks
};

Status save(const std::string& path, const std::string& text, const session::DiskImages& images) {
  const lesson::Parsed parsed = lesson::parse_lesson(text, path);
  if (!parsed.lesson || !parsed.lesson->disk_images || images.empty() ||
      session::folder_has_images(path, *parsed.lesson->disk_images, images))
    return files::write_file(path, text);
  RAFT_TRY_ASSIGN(const std::string folder, files::named_by(path, *parsed.lesson->disk_images));
  std::error_code failed;
  std::filesystem::create_directories(folder, failed);
  if (failed) return Error{Code::kIo, folder + ": " + failed.message()};
  if (!std::filesystem::is_empty(folder, failed))
    return Error{
        Code::kIo,
        words::tr(
            "{1} has other files than this lesson's databases; save the lesson in another folder",
            folder)};
  for (std::size_t i = 0; i < images.size(); ++i)
    RAFT_TRY(session::write_database(session::database_path(folder, i + 1), images[i]));
  return files::write_file(path, text);
}

struct DraftWork::State {
  // The play, the searches and the words each take a third of the progress.
  bool report(std::uint64_t third, std::uint64_t permille) {
    goes_on = goes_on && (!options.progress || options.progress((1000 * third + permille) / 3));
    return goes_on;
  }

  Status play_run() {
    const std::string folder = session::folder_for_images(
        options.file.empty() ? "lesson" : options.file, recording.disk_images);
    RAFT_TRY_ASSIGN(const std::string scenario, session::scenario_text(recording, folder));
    source = bare_lesson(scenario);
    if (source.text().size() > lesson::kMaxLessonBytes) return too_long(source.text().size());
    lesson::Parsed parsed = lesson::parse_lesson(source.text(), options.file);
    if (!parsed.lesson) return Error{Code::kInvalidArgument, parsed.errors.front()};
    const std::uint64_t all = session::Line(recording, recording.active).end().events + 1;
    const auto on_tick = [&](std::uint64_t events) {
      report(0, 1000 * std::min(events, all) / all);
    };
    RAFT_TRY_ASSIGN(Played run, play(*std::move(parsed.lesson), recording.disk_images, on_tick));
    if (!run.is_whole()) return Error{Code::kCorruption, run.checked.errors.front()};
    played = std::make_unique<Played>(std::move(run));
    return ok();
  }

  Status plan_steps() {
    const auto progress = [this](std::uint64_t permille) { return report(1, permille); };
    RAFT_TRY_ASSIGN(const Plot* plot, plot_of(*played, options.points, progress, options.later));
    drafter = std::make_unique<Drafter>(*played, *plot, options);
    // A lesson plays with the built-in core. If that changes the run, the marks have no place in
    // it.
    const session::Line line(recording, recording.active);
    drafter->plan(played->chronicle.end() == line.end() ? line.marks()
                                                        : std::vector<session::Mark>{});
    return ok();
  }

  Result<std::optional<Draft>> write() const {
    const Plot& plot = *played->plot;
    Draft drafted = titled_draft(plot, recording.title, options.name);
    drafted.steps = std::move(*drafter).steps();
    if (plot.chosen) drafted.point_step = step_that_has(drafted.steps, plot.points.front().seen);
    RAFT_TRY_ASSIGN(drafted.markdown, markdown_of(drafted, source, *played));
    if (drafted.markdown.size() > lesson::kMaxLessonBytes) return too_long(drafted.markdown.size());
    return std::optional(std::move(drafted));
  }

  const session::Recording& recording;
  DraftOptions options;
  Source source{""};
  std::unique_ptr<Played> played{};
  std::unique_ptr<Drafter> drafter{};
  bool goes_on = true;
};

DraftWork::DraftWork(const session::Recording& recording, DraftOptions options)
    : state_(std::make_unique<State>(State{recording, std::move(options)})) {}

DraftWork::~DraftWork() = default;

Result<std::optional<Draft>> DraftWork::go_on() {
  State& work = *state_;
  if (work.drafter == nullptr) {
    RAFT_TRY(work.played == nullptr ? work.play_run() : work.plan_steps());
    return std::optional<Draft>();
  }
  if (!work.report(2, work.drafter->permille()) && !work.options.points.empty())
    return Error{Code::kUnavailable, "the draft was cancelled"};
  RAFT_TRY_ASSIGN(const bool filled, work.drafter->fill());
  if (!filled) return std::optional<Draft>();
  return work.write();
}

Result<Draft> draft_with_steps(const session::Recording& recording, const DraftOptions& options) {
  DraftWork work(recording, options);
  while (true) {
    RAFT_TRY_ASSIGN(std::optional<Draft> drafted, work.go_on());
    if (drafted) return *std::move(drafted);
  }
}

Result<std::string> draft(const session::Recording& recording, const DraftOptions& options) {
  RAFT_TRY_ASSIGN(Draft drafted, draft_with_steps(recording, options));
  return std::move(drafted.markdown);
}

}  // namespace story
