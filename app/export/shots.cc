#include "app/export/shots.h"

#include <algorithm>
#include <optional>

#include "app/export/slides.h"
#include "app/export/walk.h"
#include "app/pictures/scene/display_list.h"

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

}  // namespace

Status go_to_frame(session::Session& session, const Shot& shot, std::uint64_t frame) {
  const story::Span& span = shot.span;
  const std::uint64_t done = frame - shot.first + 1;
  const sim::Instant at =
      span.from.at + sim::Duration{(span.to.at - span.from.at).millis * done / shot.frames};
  const sim::Position now = session.position();
  if (story::is_before(now, span.from) || story::is_before(span.to, now) || at < now.at)
    RAFT_TRY(approach(session, span.from));
  return run_on(session, at, span.to, done == shot.frames);
}

std::vector<Shot> shots_of(const Options& options) {
  const story::Outline& outline = *options.story;
  std::vector<Shot> shots;
  const auto add = [&](std::size_t page, const story::Span& span, bool held, std::uint64_t millis) {
    const std::uint64_t frames = (millis * options.fps + 999) / 1000;
    if (frames > 0)
      shots.push_back({page, span, held, shots.empty() ? 0 : shots.back().end(), frames});
  };
  const auto play = [&](std::size_t page, const story::Span& span) {
    if (!story::is_before(span.from, span.to)) return;
    add(page, span, false, (span.to.at - span.from.at).millis * 1000 / options.millis_per_second);
  };
  add(0, {}, true,
      story::reading_millis({.title = outline.title, .text = {{{.text = outline.goal}}}}));
  sim::Position now;
  for (std::size_t page = 1; page <= outline.scenes.size(); ++page) {
    const story::Scene& scene = outline.scenes[page - 1];
    for (const story::Span& trim : outline.trimmed) {
      if (!story::is_before(now, trim.to) || !story::is_before(trim.from, scene.at)) continue;
      play(page, {now, trim.from});
      now = trim.to;
    }
    play(page, {now, scene.at});
    now = scene.at;
    add(page, {now, now}, true, story::reading_millis(scene));
  }
  return shots;
}

std::string chapters_text(const Options& options, const std::vector<Shot>& shots) {
  const story::Outline& outline = *options.story;
  std::vector<std::pair<std::uint64_t, std::string>> chapters = {{0, outline.title}};
  // A step's chapter begins with its task, or with the answers that its run gives.
  std::optional<std::uint64_t> begins;
  std::size_t page = 0;
  for (const Shot& shot : shots) {
    if (std::exchange(page, shot.page) == shot.page) continue;
    const story::Scene& scene = outline.scenes[page - 1];
    if (!begins) begins = shot.first;
    if (scene.kind == story::SceneKind::kStep) chapters.emplace_back(*begins, scene.title);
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
  std::string text = "WEBVTT\n";
  for (const Shot& shot : shots) {
    if (!shot.held) continue;
    text += "\n" + cue_time(shot.first, options.fps) + " --> " + cue_time(shot.end(), options.fps) +
            "\n";
    for (const std::string& line : words_of_page(*options.story, shot.page)) text += cue_line(line);
  }
  return text;
}

}  // namespace exporter
