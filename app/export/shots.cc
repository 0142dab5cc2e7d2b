#include "app/export/shots.h"

#include <algorithm>
#include <cmath>
#include <deque>
#include <optional>
#include <utility>

#include "app/export/beats.h"
#include "app/export/slides.h"
#include "app/export/walk.h"
#include "app/pictures/class_picture/message_close_up.h"
#include "app/presenting/for_class/subject.h"
#include "app/support/characters/printable.h"
#include "app/support/words/tr.h"

namespace exporter {
namespace {

std::string metadata_value(std::string_view text) {
  std::string out;
  for (const char c : characters::printable(text)) {
    if (std::string_view("=;#\\").find(c) != std::string_view::npos) out += '\\';
    out += c;
  }
  return out;
}

// Without ">", no text can be taken for a tag or for the arrow between two times.
std::string cue_line(std::string_view text) {
  std::string out;
  for (const char c : characters::printable(text))
    out += c == '&' ? "&amp;" : c == '<' ? "&lt;" : c == '>' ? "&gt;" : std::string(1, c);
  return out.empty() ? out : out + "\n";
}

std::string cue_time(std::uint64_t frame, std::uint64_t fps) {
  const std::uint64_t millis = frame * 1000 / fps;
  const auto digits = [](std::uint64_t number, std::size_t least) {
    const std::string text = std::to_string(number);
    return std::string(least - std::min(least, text.size()), '0') + text;
  };
  return digits(millis / 3'600'000, 2) + ":" + digits(millis / 60'000 % 60, 2) + ":" +
         digits(millis / 1000 % 60, 2) + "." + digits(millis % 1000, 3);
}

// The picture comes to rest in this time.
constexpr double kSettleSeconds = 0.6;
// A step shows its result for this long at least.
constexpr double kResultSeconds = 1.5;
constexpr double kLongestTitle = 3, kActionSeconds = 3;

// A viewer of a film sees the picture while it moves, and needs less time for it afterwards.
double reading_seconds(const story::Scene& scene) {
  constexpr double kLookSeconds = 1;
  const double seconds = static_cast<double>(story::reading_millis(scene)) / 1000;
  return std::max(2.0, seconds - kLookSeconds);
}

class ShotPlanner {
 public:
  ShotPlanner(session::Session& session, Options options, Slides& slides)
      : session_(session),
        options_(std::move(options)),
        slides_(slides),
        outline_(*slides.outline()) {}

  Result<std::vector<Shot>> plan() && {
    add({}, std::min(kLongestTitle, reading_seconds({.title = outline_.title})), 0);
    for (std::size_t page = 1; page < slides_.pages(); ++page) {
      RAFT_TRY_ASSIGN(std::vector<Beat> calm, calm_beats_after(page));
      RAFT_TRY(add_page(page));
      go_on(shots_.back(), std::move(calm));
    }
    return std::move(shots_);
  }

 private:
  double fps() const { return static_cast<double>(options_.fps); }

  // The shot lasts for at least `seconds`, and for `rest` after the run has arrived.
  void add(Shot shot, double seconds, double rest) {
    const auto frames_in = [this](double time) {
      return static_cast<std::uint64_t>(std::ceil(time * fps()));
    };
    shot.first = shots_.empty() ? 0 : shots_.back().end();
    shot.frames = std::max<std::uint64_t>(frames_in(seconds), shot.way.size() + frames_in(rest));
    shots_.push_back(std::move(shot));
  }

  Result<std::vector<Beat>> beats_on(std::size_t page, const story::Span& span, Stir most) {
    return beats_of(
        session_, span, outline_.trimmed, [&] { return slides_.content_now(session_, page); },
        most);
  }

  Result<std::vector<sim::Position>> way_to(std::size_t page, const story::Span& span,
                                            double seconds) {
    if (options_.even_speed) return even_way(span, options_);
    RAFT_TRY_ASSIGN(std::vector<Beat> beats, beats_on(page, span, Stir::kState));
    spread_beats(beats, std::max(kActionSeconds, seconds));
    return way_through(beats, fps() * 1000 / static_cast<double>(options_.millis_per_second));
  }

  // A close-up has words of its own. Its fields are read when it opens, and its checks when they
  // come.
  double close_up_seconds(std::size_t page) const {
    constexpr double kFieldsSeconds = 4;
    const story::Scene& scene = outline_.scenes[page - 1];
    if (!slides_.has_exhibit(page) || scene.figure) return 0;
    const bool was_open =
        page > 1 && slides_.has_exhibit(page - 1) && outline_.scenes[page - 2].step == scene.step;
    std::string checks;
    if (const picture::MessageCloseUp* message = slides_.opened_message(page)) {
      for (const picture::MessageCheck& check : message->checks) checks += check.text + " ";
    }
    return (was_open ? 0 : kFieldsSeconds) +
           (checks.empty() ? 0 : reading_seconds({.title = checks}));
  }

  Status add_page(std::size_t page) {
    const story::Scene& scene = outline_.scenes[page - 1];
    const story::Span span{shots_.back().position_in(shots_.back().end()), scene.at};
    // The sentence below a close-up sums up what the close-up says.
    const double reading = std::max(reading_seconds(scene), close_up_seconds(page));
    // A step's sentence says what to watch. A question, an answer and a close-up are about the
    // moment at which the run arrives, so their words wait for it.
    const bool words_wait = scene.kind != story::SceneKind::kStep || slides_.has_exhibit(page);
    RAFT_TRY_ASSIGN(std::vector<sim::Position> way,
                    way_to(page, span, words_wait ? 0 : reading - kResultSeconds));
    if (!words_wait) {
      add({page, false, span, std::move(way)}, reading, kResultSeconds);
      return ok();
    }
    if (!way.empty()) add({page, true, span, std::move(way)}, 0, kSettleSeconds);
    add({page, false, {span.to, span.to}}, reading, 0);
    return ok();
  }

  // A question, a close-up and words about a timer are about one exact moment. What the next page
  // hides must not be seen earlier.
  bool may_go_on(std::size_t page) const {
    if (options_.even_speed || page + 1 == slides_.pages() || slides_.has_exhibit(page))
      return false;
    const story::Scene &scene = outline_.scenes[page - 1], &next = outline_.scenes[page];
    lesson::Covers hidden = scene.covers, hidden_next = next.covers;
    for (lesson::Covers* covers : {&hidden, &hidden_next})
      covers->add({lesson::Coverable::kForecast, {}});
    return scene.kind != story::SceneKind::kQuestion && hidden == hidden_next &&
           !presenting::shows_value(scene.focus, "timer");
  }

  // Returns the beginning of the next page's time, as far as this page's words stay true.
  Result<std::vector<Beat>> calm_beats_after(std::size_t page) {
    if (!may_go_on(page)) return std::vector<Beat>();
    const story::Span next = span_to(outline_, page);
    RAFT_TRY_ASSIGN(std::vector<Beat> beats, beats_on(page, next, Stir::kTravel));
    // A page on which nothing else happens keeps half of that time.
    if (!beats.empty() && beats.back().span.to == next.to) beats.resize(beats.size() / 2);
    // The words may also speak of what the picture leaves out.
    beats.erase(std::find_if(beats.begin(), beats.end(),
                             [](const Beat& beat) { return decisions::is_notable(beat.change); }),
                beats.end());
    return beats;
  }

  // Gives the shot's spare frames to the beats.
  void go_on(Shot& shot, std::vector<Beat> beats) const {
    const double spare = static_cast<double>(shot.frames - shot.way.size() - 1) / fps();
    if (fit_calm_beats(beats, spare) <= 0) return;
    shot.onward = way_through(beats, fps());
    shot.onward.front() = shot.span.to;
    shot.onward.push_back(beats.back().span.to);
  }

  session::Session& session_;
  Options options_;
  Slides& slides_;
  const story::Outline& outline_;
  std::vector<Shot> shots_;
};

}  // namespace

story::Span span_to(const story::Outline& outline, std::size_t scene) {
  return {scene == 0 ? sim::Position{} : outline.scenes[scene - 1].at, outline.scenes[scene].at};
}

Result<explain::Pace> pace_to(session::Session& session, const story::Outline& outline,
                              std::size_t scene) {
  const story::Span span = span_to(outline, scene);
  RAFT_TRY(approach(session, span.to, span.from.at));
  std::deque<sim::Fact> seen;
  for (const sim::Fact& fact : session.facts()) {
    const sim::Position at{fact.at, fact.event};
    const auto trims = [&at](const story::Span& trim) { return trim.has(at); };
    if (span.has(at) && std::none_of(outline.trimmed.begin(), outline.trimmed.end(), trims))
      seen.push_back(fact);
  }
  explain::Pace pace(seen, span.from, span.to);
  for (const story::Span& trim : outline.trimmed) pace.skip(trim.from, trim.to);
  return pace;
}

std::vector<sim::Position> even_way(const story::Span& span, const Options& options) {
  std::vector<sim::Position> way;
  sim::Instant begin = span.from.at;
  for (std::uint64_t frame = 0;; ++frame) {
    sim::Instant at = begin + sim::Duration{frame * options.millis_per_second / options.fps};
    for (const story::Span& trim : options.story->trimmed) {
      if (at < trim.from.at || at > trim.to.at) continue;
      const sim::Duration skipped{trim.to.at.millis - at.millis + 1};
      begin = begin + skipped;
      at = at + skipped;
    }
    if (at >= span.to.at) return way;
    way.push_back({at, span.from.events});
  }
}

Status play_to(session::Session& session, const story::Span& span, const sim::Position& at) {
  const sim::Position now = session.position();
  if (story::is_before(now, span.from) || story::is_before(span.to, now) || at.at < now.at ||
      (now == span.to && at != now))
    RAFT_TRY(approach(session, span.from));
  while (session.position().events < at.events && session.step_event()) {
  }
  return run_on(session, at.at, span.to, false);
}

sim::Position Shot::position_in(std::uint64_t frame) const {
  if (!has_arrived(frame)) return way[frame - first];
  if (!stands(frame)) return onward[frame - first - way.size()];
  return onward.empty() ? span.to : onward.back();
}

Status go_to_frame(session::Session& session, const Shot& shot, std::uint64_t frame) {
  return play_to(session, {shot.span.from, shot.onward.empty() ? shot.span.to : shot.onward.back()},
                 shot.position_in(frame));
}

Result<std::vector<Shot>> shots_of(session::Session& session, const Options& options) {
  Slides slides(options);
  RAFT_TRY(slides.prepare(session));
  return shots_of(session, options, slides);
}

Result<std::vector<Shot>> shots_of(session::Session& session, const Options& options,
                                   Slides& slides) {
  return ShotPlanner(session, options, slides).plan();
}

std::pair<int, int> size_of_story_film(const Options& options) {
  if (options.width != 0) return {options.width, options.height};
  return options.format == Format::kGif ? std::pair{960, 540} : std::pair{1280, 720};
}

// The bytes of a picture grow with its edges, and so with its width.
std::string film_estimate(const Options& options, const std::vector<Shot>& shots) {
  constexpr double kGifPage = 40, kGifFrame = 3, kMp4Page = 30, kMp4Frame = 1;
  const bool gif = options.format == Format::kGif;
  double bytes = 0;
  for (const Shot& shot : shots) {
    const auto moving = static_cast<double>(shot.way.size() + shot.onward.size());
    bytes += gif ? kGifPage + kGifFrame * moving : kMp4Page + kMp4Frame * moving;
  }
  const auto megabytes =
      static_cast<std::uint64_t>(std::ceil(bytes * size_of_story_film(options).first / 1e6));
  return words::tr("The film lasts {1} seconds, and has about {2} MB.",
                   (shots.back().end() + options.fps - 1) / options.fps, megabytes);
}

std::string chapters_text(const Options& options, const std::vector<Shot>& shots) {
  const story::Outline outline = outline_as_shown(options);
  std::vector<std::pair<std::uint64_t, std::string>> chapters = {{0, outline.title}};
  // A step's chapter begins with the answers that its run gives.
  std::optional<std::uint64_t> begins;
  std::size_t page = 0;
  for (const Shot& shot : shots) {
    if (std::exchange(page, shot.page) == shot.page) continue;
    const story::Scene& scene = outline.scenes[page - 1];
    if (!begins) begins = shot.first;
    if (scene.kind == story::SceneKind::kStep && !scene.added)
      chapters.emplace_back(*begins, scene.title);
    if (scene.kind == story::SceneKind::kStep || scene.kind == story::SceneKind::kQuestion)
      begins.reset();
  }
  std::string text = ";FFMETADATA1\ntitle=" + metadata_value(outline.title) + "\n";
  for (std::size_t i = 0; i < chapters.size(); ++i) {
    const std::uint64_t end = i + 1 < chapters.size() ? chapters[i + 1].first : shots.back().end();
    text += "[CHAPTER]\nTIMEBASE=1/" + std::to_string(options.fps) +
            "\nSTART=" + std::to_string(chapters[i].first) + "\nEND=" + std::to_string(end) +
            "\ntitle=" + metadata_value(chapters[i].second) + "\n";
  }
  return text;
}

std::string captions_text(const Options& options, const std::vector<Shot>& shots) {
  story::Outline outline = outline_as_shown(options);
  outline.goal.clear();  // a film has only the title
  std::string text = "WEBVTT\n";
  for (const Shot& shot : shots) {
    if (shot.leads_in) continue;
    text += "\n" + cue_time(shot.first, options.fps) + " --> " + cue_time(shot.end(), options.fps) +
            "\n";
    for (const std::string& line : words_of_page(outline, shot.page)) text += cue_line(line);
  }
  return text;
}

}  // namespace exporter
