#include "app/teaching/story/drafting/draft.h"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <optional>
#include <set>

#include "app/simulation/session/bookmark_name.h"
#include "app/simulation/session/carried_core.h"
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
#include "app/teaching/story/drafting/plan.h"
#include "app/teaching/story/played/blame.h"
#include "app/teaching/story/played/passage.h"
#include "app/teaching/story/points/own_point.h"
#include "app/teaching/story/points/point_words.h"
#include "app/teaching/story/questions/main_question.h"
#include "app/teaching/story/questions/questions.h"
#include "app/teaching/story/telling/close_up_words.h"
#include "app/teaching/story/telling/plot.h"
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
      : played_(played), plot_(plot), options_(options), after_(options.after) {}

  Status plan(std::vector<session::Mark> marks) {
    std::erase_if(marks, [this](const session::Mark& mark) {
      // A campaign's bookmark names what follows it, so it is no title for the step that it ends.
      return mark.kind == session::MarkKind::kExpectation || session::is_from_campaign(mark) ||
             (after_ != sim::Position{} && !is_before(after_, mark.at));
    });
    RAFT_TRY_ASSIGN(plan_, plan_of(played_, plot_, options_));
    if (after_ != sim::Position{}) steps_.insert(steps_.begin(), {after_});
    // The main question needs a step before the point, and so does that about a violation.
    const sim::Position climax = plot_.chosen               ? plot_.points.front().seen
                                 : played_.breaches.empty() ? sim::Position{}
                                                            : played_.breaches.front().at();
    if (is_before(after_, climax) && step_that_has(steps_, climax) == 0) step_ending({});
    for (const session::Mark& mark : marks) add_mark(mark);
    return plot_.chosen && !steps_.empty() ? ok() : add_ending();
  }

  // Does the next part of the work that follows plan(). Returns true after the last one.
  Result<bool> fill() {
    if (offers_.empty()) {
      RAFT_TRY_ASSIGN(const std::size_t asked, ask_main_questions());
      questions_ = options_.questions - std::min(options_.questions, asked);
      offers_.resize(steps_.size());
    } else if (told_.size() < offers_.size()) {
      RAFT_TRY(tell_next_step());
      if (told_.size() == offers_.size()) write_steps();
    } else if (options_.close_ups && opened_ < plot_.points.size()) {
      RAFT_TRY(open_point(opened_++));
    } else {
      return true;
    }
    return false;
  }

  std::uint64_t permille() const { return 1000 * told_.size() / (offers_.size() + 1); }
  std::vector<DraftStep> steps() && { return std::move(steps_); }

 private:
  Status tell_next_step() {
    const std::size_t step = told_.size();
    RAFT_TRY_ASSIGN(Told told, tell(played_, shown_span(step), steps_[step].event));
    steps_[step].event = told.event;
    told_.push_back(std::move(told));
    if (questions_ == 0 || !steps_[step].questions.empty()) return ok();
    const Span next =
        step + 1 < steps_.size() ? span_of(step + 1) : Span{steps_[step].end, steps_[step].end};
    RAFT_TRY_ASSIGN(offers_[step], questions_of(played_, next));
    return ok();
  }

  void write_steps() {
    pick_questions(offers_, questions_, steps_);
    for (std::size_t i = 0; i < steps_.size(); ++i) write_words(i, told_[i]);
  }

  // The close-up follows the answer to the point's question, which it would give away.
  Status open_point(std::size_t number) {
    const std::optional<Decided>& deciding = plan_.deciding[number];
    const std::optional<CloseLook> look = deciding ? look_into(*deciding) : std::nullopt;
    if (!look || played_.session.command_at(deciding->id.event) != nullptr ||
        !is_before(after_, deciding->position()) || is_outside(deciding->position()))
      return ok();
    const sim::Position answered = plot_.chosen ? answered_[number] : sim::Position{};
    std::size_t host = step_that_has(steps_, std::max(deciding->position(), answered, is_before));
    while (host + 1 < steps_.size() && steps_[host + 1].close_up) ++host;
    std::vector<Question>& asked = steps_[host].questions;
    // A question needs the cluster in sight, and a close-up could answer one about the present.
    if (!asked.empty() && (look->message == 0 || !asked.front().decided_by.empty())) return ok();
    RAFT_TRY_ASSIGN(const Told told, tell_close_up(played_, steps_[host].end, *look));
    if (told.title.empty() ||
        std::any_of(steps_.begin(), steps_.end(),
                    [&told](const DraftStep& one) { return one.focus == told.focus; }))
      return ok();
    DraftStep step{.end = steps_[host].end,
                   .title = told.title,
                   .text = told.reason,
                   .focus = told.focus,
                   .questions = std::exchange(asked, {}),
                   .notes = told.notes,
                   .close_up = true,
                   .message = look->message};
    steps_.insert(steps_.begin() + static_cast<std::ptrdiff_t>(host + 1), std::move(step));
    return ok();
  }

  // Returns the number of questions that it has asked.
  Result<std::size_t> ask_main_questions() {
    std::size_t count = 0;
    if (!plot_.chosen) return count;
    std::vector<Span> spans(steps_.size());
    for (std::size_t i = 0; i < steps_.size(); ++i) spans[i] = span_of(i);
    for (const Point& point : plot_.points) {
      // Only the teacher knows what to ask about a point of their own.
      if (point.own) {
        answered_.emplace_back();
        continue;
      }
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

  // True if the step leaves out more than failed elections and clients that give up.
  bool skips_news(std::size_t step) const {
    const Span skipped{span_of(step).from, shown_span(step).from};
    if (!plot_.chosen) return skipped.from != skipped.to;
    const std::vector<Decided> turns = turns_in(played_, skipped);
    return std::any_of(turns.begin(), turns.end(),
                       [](const Decided& one) { return one.command || is_victory(one); });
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

  // A step does not need two ends between which nothing new happens. So a mark may join the step
  // before it, or move that step's end. A link keeps its end, at which its messages fly.
  DraftStep& step_for(const session::Mark& mark, bool is_named) {
    constexpr sim::Duration kSoon{8000};
    const auto last = std::find_if(steps_.rbegin(), steps_.rend(), [&](const DraftStep& one) {
      return !is_before(mark.at, one.end) || (one.event != 0 && one.event <= mark.at.events);
    });
    if (last == steps_.rend() || is_marked(*last) || last->end == after_ ||
        last->shown_from == last->end || kept_.contains(last->end.events))
      return step_ending(mark.at);
    const Span between{last->end, mark.at};
    const bool is_bookmark = mark.kind == session::MarkKind::kBookmark;
    // A bookmark just before a command may name that command.
    if (plot_.chosen && !is_before(mark.at, last->end) && turns_in(played_, between).empty() &&
        !(is_named && is_followed_at_once(mark.at)))
      return *last;
    // Soon after a step, a name is that step's title, and a long caption is its reason.
    const bool late = mark.at.at > last->end.at + kSoon;
    const bool speaks = is_bookmark ? is_named && late : late || fits_a_headline(mark.text);
    if (is_before(mark.at, last->end) ||
        (!speaks && !last->is_link && turns_in(played_, between).empty()))
      last->end = mark.at;
    return step_ending(mark.at);
  }

  void add_mark(const session::Mark& mark) {
    const bool named = mark.kind == session::MarkKind::kBookmark && session::is_named(mark);
    DraftStep& step = step_for(mark, named);
    kept_.insert(step.end.events);
    if (is_outside(mark.at)) step.shown_from = mark.at;
    if (named) step.title = bookmark_title(mark.text);
    if (mark.kind != session::MarkKind::kBookmark) step.caption += mark.text + "\n";
  }

  // The lesson plays the whole run. It ends with how things stand, if that is another picture.
  Status add_ending() {
    const sim::Position end = played_.end;
    if (!steps_.empty() && steps_.back().end == end) return ok();
    RAFT_TRY_ASSIGN(const picture::Content picture,
                    picture_of(played_, {.end = end}, steps_.empty() ? after_ : steps_.back().end));
    const bool rests =
        !steps_.empty() && steps_.back().end != after_ && !plan_.shown &&
        !is_marked(steps_.back()) &&
        (picture == plan_.last_picture ||
         (!steps_.back().is_link && stirs_in(played_, {steps_.back().end, end}).empty()));
    if (rests) {
      steps_.back().end = end;
    } else {
      steps_.push_back({.end = end, .shown_from = is_outside(end) ? end : sim::Position{}});
    }
    return ok();
  }

  // True if a long run is trimmed there.
  bool is_outside(const sim::Position& at) const {
    return plan_.shown && (is_before(at, plan_.shown->from) || is_before(plan_.shown->to, at));
  }

  // How things stand could answer the next question, unless a fault or a repair comes first.
  bool is_asked_about(std::size_t step) const {
    for (std::size_t later = step; later < steps_.size(); ++later) {
      const auto changes_things = [this](const Decided& one) {
        return is_deed(played_, one) && one.rank() >= decisions::Rank::kTurn;
      };
      if (later > step && !decided_in(played_, span_of(later), changes_things).empty()) break;
      if (!steps_[later].questions.empty()) return true;
    }
    return false;
  }

  // The answer to a question about a stale read is worked out from the stores.
  bool asks_about_a_store(std::size_t step) const {
    if (step + 1 == steps_.size() || steps_[step].questions.empty()) return false;
    const std::vector<const Breach*> next = breaches_in(played_, span_of(step + 1));
    return std::any_of(next.begin(), next.end(), [](const Breach* one) { return one->newer != 0; });
  }

  // Returns the command that is given at once after this moment.
  std::optional<Decided> command_after(const sim::Position& at) const {
    decisions::Reader reader = played_.session.decisions();
    const Decided* next =
        reader.first(decisions::after_event(at.events), decisions::after_event(played_.end.events),
                     {}, [this](const Decided& one) { return is_turn(played_, one); });
    if (next == nullptr || !next->command || next->at - at.at > sim::ticks(plot_.chosen ? 3 : 0))
      return std::nullopt;
    return *next;
  }
  bool is_followed_at_once(const sim::Position& at) const { return command_after(at).has_value(); }

  words::Phrase commands_of(std::uint64_t event) const {
    decisions::Reader reader = played_.session.decisions();
    const Decided* command = reader.latest(
        decisions::after_event(event), {},
        [](const Decided& one) { return one.command != nullptr; }, event);
    return command == nullptr ? words::Phrase() : deed_words(played_, *command);
  }

  // The rule of a point stands over the slide that shows it.
  Told with_rules(std::size_t index, Told told) const {
    bool has_rule = false;
    for (std::size_t i = 0; i < plot_.points.size(); ++i) {
      const Point& point = plot_.points[i];
      if (!shown_span(index).has(point.seen) || (!plot_.chosen && (i > 0 || !plan_.deciding[i])))
        continue;
      const PointWords words = words_of(point);
      // What is missing is told by the answer, and not by the last decision before it.
      const bool is_plain = told.event != 0 && (!point.own || point.own->last);
      if (std::exchange(has_rule, true)) {
        told.notes = then(then(told.notes, as_sentence(words.moral)), words.because);
      } else if (words.moral.empty() && is_plain) {
        // The answer's sentence names the command behind the decision.
        if (words.sentence.text() != as_sentence(told.title).text())
          told.deeds = then(told.deeds, words.sentence);
        told.notes = then(told.notes, words.because);
      } else {
        const bool has_breach = !breaches_in(played_, shown_span(index)).empty();
        const bool is_commanded = played_.session.command_at(told.event) != nullptr;
        if (has_breach) told.deeds = then(told.deeds, as_sentence(told.title));
        if (is_commanded && !has_breach && point.kind != PointKind::kRestart)
          told.deeds = then(told.deeds, commands_of(told.event));
        told.deeds = then(told.deeds, words.sentence);
        told.title = words.moral.empty() ? words.title : words.moral;
        told.notes = then(told.reason, told.notes);
        told.reason = words.because;
        if (!has_breach) told.standing = {};
      }
    }
    return told;
  }

  void write_words(std::size_t index, const Told& plain) {
    DraftStep& step = steps_[index];
    const Told told = with_rules(index, plain);
    const bool is_quiet =
        told.event == 0 && told.title == plain.title && told.deeds.empty() && told.around.empty();
    step.focus = told.focus;
    step.notes = told.notes;
    if (asks_about_a_store(index)) step.focus += ", panel store";
    const std::string caption(lesson::trimmed(step.caption));

    step.text = told.deeds;
    if (step.title.empty() && is_quiet && !caption.empty() && fits_a_headline(caption)) {
      step.title = words::Phrase::as_is(caption);
      step.caption.clear();
    } else if (step.title.empty()) {
      step.title = told.title;
    } else {
      step.text = then(step.text, as_sentence(told.title));
    }
    // A caption is the teacher's own explanation, unless it may announce the next command.
    const std::optional<Decided> next = command_after(step.end);
    const bool explains =
        caption.empty() || (!is_quiet && (next || (plot_.chosen && fits_a_headline(caption))));
    if (explains) step.text = then(step.text, told.reason);
    if (explains && !is_asked_about(index)) step.text = then(step.text, told.standing);
    step.text = then(step.text, told.around);
    // A teacher's mark may describe its picture, or announce the next command. Its step fits both
    // if it names that command.
    if (plot_.chosen && is_quiet && next && kept_.contains(step.end.events))
      step.text = words::phrase("Next: {1}", deed_words(played_, *next));
    if (index + 1 == steps_.size() && (plot_.stopped_early || blame_of(played_).stopped_early))
      step.text = then(step.text, words::phrase("The search for a cause stopped early."));
    if (skips_news(index))
      step.text = then(words::phrase("The story skips a part of the run."), step.text);
  }

  Played& played_;
  const Plot& plot_;
  const DraftOptions& options_;
  sim::Position after_;
  Plan plan_;
  std::vector<DraftStep>& steps_ = plan_.steps;
  Offers offers_;
  std::vector<Told> told_;
  std::size_t questions_ = 0;            // beside the main one
  std::size_t opened_ = 0;               // so many points have their close-ups
  std::vector<sim::Position> answered_;  // where the main question of each point is decided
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
    if (recording.config.program != nullptr) {
      RAFT_TRY_ASSIGN(const std::string answers, session::carried_core_text(recording));
      core = "\n```raft core\n" + answers + "```\n";
    }
    const std::string text = source.text() + core;
    if (text.size() > lesson::kMaxLessonBytes) return too_long(text.size());
    lesson::Parsed parsed = lesson::parse_lesson(text, options.file);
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
    for (const Point& point : options.points) {
      if (is_before(played->end, point.ends))
        return Error{Code::kNotFound, "the run does not show this point; choose another one"};
    }
    const auto progress = [this](std::uint64_t permille) { return report(1, permille); };
    RAFT_TRY_ASSIGN(const Plot* plot, plot_of(*played, options.points, progress, options.later));
    drafter = std::make_unique<Drafter>(*played, *plot, options);
    return drafter->plan(session::Line(recording, recording.active).marks());
  }

  Result<std::optional<Draft>> write() const {
    const Plot& plot = *played->plot;
    Draft drafted = titled_draft(plot, recording.title, options.name);
    drafted.steps = std::move(*drafter).steps();
    if (plot.chosen) drafted.point_step = step_that_has(drafted.steps, plot.points.front().seen);
    RAFT_TRY_ASSIGN(drafted.markdown, markdown_of(drafted, source, *played));
    drafted.markdown += core;
    if (drafted.markdown.size() > lesson::kMaxLessonBytes) return too_long(drafted.markdown.size());
    return std::optional(std::move(drafted));
  }

  const session::Recording& recording;
  DraftOptions options;
  Source source{""};
  std::string core{};  // the block with the answers of an own core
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
