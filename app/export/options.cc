#include "app/export/options.h"

#include <algorithm>
#include <iterator>

#include "app/simulation/scenario/cursor.h"
#include "app/simulation/session/line.h"
#include "app/simulation/session/position_text.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/outline/outline.h"

namespace exporter {

std::string_view format_name(Format format) {
  constexpr std::string_view kNames[] = {"html", "app", "svg",  "png",   "pdf",
                                         "gif",  "mp4", "json", "trace", "slides"};
  static_assert(std::size(kNames) == std::size(kFormats));
  return kNames[static_cast<std::size_t>(format)];
}

std::string_view format_ending(Format format) {
  if (format == Format::kApp) return "html";
  if (format == Format::kSlides) return "pdf";
  return format == Format::kTrace ? "jsonl" : format_name(format);
}

bool is_page(Format format) { return format == Format::kHtml || format == Format::kApp; }

bool is_still(Format format) {
  return format == Format::kSvg || format == Format::kPng || format == Format::kPdf;
}

bool is_film(Format format) { return format == Format::kGif || format == Format::kMp4; }

std::string_view view_name(View view) {
  switch (view) {
    case View::kRing:
      return "ring";
    case View::kSequence:
      return "sequence";
    case View::kLogs:
      return "logs";
    case View::kRingAndLogs:
      return "ring-and-logs";
    case View::kClass:
      return "class";
  }
  return "";
}

std::optional<View> find_view(std::string_view name) {
  for (const View view :
       {View::kRing, View::kSequence, View::kLogs, View::kRingAndLogs, View::kClass}) {
    if (view_name(view) == name) return view;
  }
  return std::nullopt;
}

Options short_film(const session::Session& session, Options options) {
  constexpr std::uint64_t kMoments = 3, kLeadIn = 2000, kShortest = 10'000, kLongest = 60'000,
                          kSeconds = 9;
  const sim::Position now = session.position();
  std::uint64_t span = kShortest, moments = 0;
  const std::vector<session::Milestone>& all = session.milestones();
  for (auto one = all.rbegin(); one != all.rend() && moments < kMoments; ++one) {
    if (!session::is_moment(one->kind) || session::is_before(now, one->at)) continue;
    const std::uint64_t since = (now.at - one->at.at).millis + kLeadIn;
    if (since <= kLongest) span = std::max(span, since);
    ++moments;
  }
  span = std::min(span, now.at.millis);
  options.from = session::AtTick{{now.at.millis - span}};
  options.to = session::AtPosition{now};
  options.width = 800;
  options.height = 500;
  options.fps = 20;
  options.even_speed = true;
  options.millis_per_second = std::max<std::uint64_t>(1000, (span + kSeconds - 1) / kSeconds);
  return options;
}

Result<std::shared_ptr<const story::Outline>> part_of(const story::Outline& story,
                                                      std::string_view steps) {
  const auto number = [](std::string_view text, std::uint64_t if_empty) {
    return lesson::trimmed(text).empty() ? if_empty
                                         : scenario::to_number(lesson::trimmed(text)).value_or(0);
  };
  const std::size_t dash = steps.find('-');
  const std::uint64_t first = number(steps.substr(0, dash), 1),
                      last = dash == std::string_view::npos
                                 ? first
                                 : number(steps.substr(dash + 1), SIZE_MAX);
  if (first == 0 || last < first)
    return Error{Code::kInvalidArgument,
                 words::tr("Give the first step and the last one as numbers, such as 3 and 7")};
  RAFT_TRY_ASSIGN(story::Outline part, story::with_steps(story, first, last));
  return std::make_shared<const story::Outline>(std::move(part));
}

Status check(const Options& options) {
  const auto wrong = [](std::string text) {
    return Error{Code::kInvalidArgument, std::move(text)};
  };
  const std::string format = "--" + std::string(format_name(options.format));
  const bool ranged = options.from || options.to;
  if (options.slide && !is_still(options.format))
    return wrong(
        "--at step:N and slide:N give the picture of one slide: use --png, --svg or --pdf");
  if (options.slide && (ranged || options.close_up || options.all_messages)) {
    return wrong(
        "a slide shows what its step has chosen: leave out --from, --to, --close-up and "
        "--all-messages, or give a moment such as --at tick:12");
  }
  if (is_still(options.format) && ranged && options.view != View::kSequence) {
    return wrong(format +
                 " shows one moment: give it with --at; --from and --to are for "
                 "--view sequence, pages and films");
  }
  if (options.close_up && (options.view != View::kClass || !is_still(options.format)))
    return wrong("--close-up is for --png, --svg or --pdf, with --view class");
  if (options.all_messages &&
      (options.view != View::kSequence || !(is_still(options.format) || is_film(options.format))))
    return wrong("--all-messages is for a picture or a film with --view sequence");
  if (options.format == Format::kSlides && (ranged || options.at || options.width != 0))
    return wrong("--slides shows all steps in 16:9: leave out --at, --from, --to and --size");
  if (options.handout && options.format != Format::kSlides)
    return wrong("--handout needs --slides");
  if (ranged && options.format == Format::kApp)
    return wrong("--app holds the whole run: use --at to choose the moment at which it opens");
  if (ranged && options.at && !is_page(options.format))
    return wrong("--at names one moment, --from and --to a part of the run: give one of them");
  if (is_film(options.format) && options.at)
    return wrong(format + " shows a part of the run: give it with --from and --to, not with --at");
  if (options.width != 0 && (options.width < 64 || options.height < 64 || options.width > 16384 ||
                             options.height > 16384)) {
    return wrong("the picture must be 64 to 16384 pixels wide and high");
  }
  if (is_film(options.format) && (options.width > 4096 || options.height > 4096))
    return wrong("a film must be at most 4096 pixels wide and high");
  if (options.fps < 1 || options.fps > 60) return wrong("--fps expects 1 to 60 pictures a second");
  if (options.format == Format::kGif && options.fps > 50)
    return wrong("--gif shows at most 50 pictures a second: give --fps 50 or less");
  if (options.millis_per_second < 10 || options.millis_per_second > 1'000'000)
    return wrong("--speed expects 0.01 to 1000 ticks a second");
  return ok();
}

Result<Range> find_range(session::Session& session, const Options& options,
                         const session::Progress& progress) {
  const auto place = [&](const session::Target& target) -> Result<sim::Position> {
    RAFT_TRY(session.seek(target, progress));
    return session.position();
  };
  Range out;
  if (options.from) {
    RAFT_TRY_ASSIGN(out.from, place(*options.from));
  }
  const session::Target end = session::AtEnd{};
  const bool page = is_page(options.format);
  if (page && options.at) {
    RAFT_TRY_ASSIGN(out.at, place(*options.at));
  }
  RAFT_TRY_ASSIGN(out.to, place(options.to            ? *options.to
                                : options.at && !page ? *options.at
                                                      : end));
  if (!page || !options.at) out.at = page ? out.from : out.to;
  if (session::is_before(out.to, out.from)) {
    return Error{Code::kInvalidArgument, "--from, " + session::position_text(out.from) +
                                             ", is after --to, " + session::position_text(out.to)};
  }
  if (!out.contains(out.at)) {
    return Error{Code::kInvalidArgument, "--at, " + session::position_text(out.at) +
                                             ", does not lie between --from and --to"};
  }
  return out;
}

}  // namespace exporter
