#include "app/export/shots.h"

#include <algorithm>
#include <cmath>
#include <deque>
#include <iterator>
#include <map>
#include <optional>
#include <utility>

#include "app/export/slides.h"
#include "app/export/walk.h"
#include "app/pictures/scene/display_list.h"
#include "app/pictures/scene/ring.h"
#include "app/simulation/analysis/messages.h"

namespace exporter {
namespace {

std::string metadata_value(std::string_view text) {
  std::string out;
  for (const char c : scene::printable(text)) {
    if (std::string_view("=;#\\").find(c) != std::string_view::npos) out += '\\';
    out += c;
  }
  return out;
}

// Without ">", no text can be taken for a tag or for the arrow between two times.
std::string cue_line(std::string_view text) {
  std::string out;
  for (const char c : scene::printable(text))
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

// Messages are slowed down by at most this factor, so that they travel while the words are read.
constexpr double kMostStretch = 7;
// The picture comes to rest in this time, and a viewer then looks at it for at least the other.
constexpr double kSettleSeconds = 0.6, kLookSeconds = 1.5;

// Returns how many messages between nodes are on their way from each instant on. Heartbeats do not
// count.
std::map<sim::Instant, std::size_t> traffic_in(const std::deque<sim::Fact>& facts) {
  std::map<std::uint64_t, sim::Instant> sent;
  std::map<sim::Instant, std::ptrdiff_t> changes;
  for (const sim::Fact& fact : facts) {
    if (fact.content == nullptr || analysis::is_heartbeat_type(fact.message_type)) continue;
    if (fact.kind == sim::FactKind::kSend) sent[fact.message] = fact.at;
    if (fact.kind != sim::FactKind::kReceive) continue;
    const auto since = sent.find(fact.message);
    ++changes[since == sent.end() ? facts.front().at : since->second];
    --changes[fact.at];
  }
  std::map<sim::Instant, std::size_t> traffic{{sim::Instant{}, 0}};
  std::ptrdiff_t flying = 0;
  for (const auto& [at, change] : changes) {
    flying += change;
    traffic[at] = static_cast<std::size_t>(flying);
  }
  return traffic;
}

// Returns the position in each frame. Time passes more slowly while a message is on its way, until
// the whole way takes the `wanted` seconds. Quiet time and the pauses at events keep their length.
std::vector<sim::Position> way_of(const explain::Pace& pace, const std::deque<sim::Fact>& facts,
                                  double wanted, const Options& options) {
  constexpr double kSlice = 0.01;
  const std::map<sim::Instant, std::size_t> traffic = traffic_in(facts);
  std::vector<bool> passes;
  while (kSlice * static_cast<double>(passes.size()) < pace.seconds()) {
    const double second = kSlice * static_cast<double>(passes.size());
    const sim::Instant at = pace.at(second).at;
    passes.push_back(at != pace.at(second + kSlice).at &&
                     std::prev(traffic.upper_bound(at))->second > 0);
  }
  const double passing =
      kSlice * static_cast<double>(std::count(passes.begin(), passes.end(), true));
  const double stretch =
      std::clamp(1 + (wanted - pace.seconds()) / std::max(kSlice, passing), 1.0, kMostStretch);
  const double frames_in_slice = kSlice * 1000 * static_cast<double>(options.fps) /
                                 static_cast<double>(options.millis_per_second);
  std::vector<sim::Position> way;
  double begin = 0;  // of the slice, in frames
  for (std::size_t slice = 0; slice < passes.size(); ++slice) {
    const double length = frames_in_slice * (passes[slice] ? stretch : 1);
    while (static_cast<double>(way.size()) < begin + length) {
      const double share = (static_cast<double>(way.size()) - begin) / length;
      way.push_back(pace.at(kSlice * (static_cast<double>(slice) + share)));
    }
    begin += length;
  }
  return way;
}

double reading_seconds(const story::Scene& scene) {
  return static_cast<double>(story::reading_millis(scene)) / 1000;
}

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

Status go_to_frame(session::Session& session, const Shot& shot, std::uint64_t frame) {
  return play_to(session, shot.span,
                 shot.has_arrived(frame) ? shot.span.to : shot.way[frame - shot.first]);
}

Result<std::vector<Shot>> shots_of(session::Session& session, const Options& options) {
  const story::Outline& outline = *options.story;
  std::vector<Shot> shots;
  const auto frames_in = [&options](double seconds) {
    return static_cast<std::uint64_t>(std::ceil(seconds * static_cast<double>(options.fps)));
  };
  // The shot lasts for at least `seconds`, and for `rest` after the run has arrived.
  const auto add = [&](Shot shot, double seconds, double rest) {
    shot.first = shots.empty() ? 0 : shots.back().end();
    shot.frames = std::max<std::uint64_t>(frames_in(seconds), shot.way.size() + frames_in(rest));
    shots.push_back(std::move(shot));
  };
  add({}, reading_seconds({.title = outline.title, .text = {{{.text = outline.goal}}}}), 0);
  for (std::size_t i = 0; i < outline.scenes.size(); ++i) {
    const story::Scene& scene = outline.scenes[i];
    const story::Span span = span_to(outline, i);
    RAFT_TRY_ASSIGN(const explain::Pace pace, pace_to(session, outline, i));
    const double reading = reading_seconds(scene);
    const auto way_in = [&](double seconds) {
      return options.even_speed ? even_way(span, options)
                                : way_of(pace, session.facts(), seconds, options);
    };
    if (scene.kind == story::SceneKind::kStep) {
      add({i + 1, false, span, way_in(reading - kLookSeconds)}, reading, kLookSeconds);
      continue;
    }
    if (span.from != span.to) add({i + 1, true, span, way_in(0)}, 0, kSettleSeconds);
    add({i + 1, false, {span.to, span.to}}, reading, 0);
  }
  return shots;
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
  const story::Outline outline = outline_as_shown(options);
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
