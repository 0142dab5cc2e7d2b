// raftarium story: lists the points of a run, and drafts some of them as a lesson.

#include <algorithm>
#include <array>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/opened.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/story_output.h"
#include "app/front_ends/cli/system.h"
#include "app/front_ends/cli/written_files.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/session/line.h"
#include "app/simulation/session/link.h"
#include "app/support/files/text_file.h"
#include "app/support/words/tr.h"
#include "app/teaching/story/points/own_point.h"
#include "app/teaching/story_cards/story_offer.h"

namespace cli {
namespace {

using story_cards::StoryOffer;

struct StoryOrder {
  std::optional<std::size_t> card{};
  std::vector<std::size_t> added{}, put_back{}, leave_out{};
  story_cards::StoryOfferOptions options{};
};

struct CommandWish {
  std::string option{};
  std::vector<std::size_t> commands{};
  bool back = true;  // otherwise they are left out
};

// Reads "2,5" as 1 and 4. Returns none if the option is not given.
Result<std::vector<std::size_t>> listed_numbers(const Arguments& arguments,
                                                const std::string& option,
                                                const std::string& things) {
  std::vector<std::size_t> numbers;
  if (!arguments.value(option)) return numbers;
  const std::string text = *arguments.value(option);
  for (std::size_t at = 0; at <= text.size();) {
    const std::size_t end = std::min(text.find(',', at), text.size());
    const auto number = scenario::to_number(text.substr(at, end - at));
    if (!number || *number == 0 || *number > UINT32_MAX)
      return bad_value(option, "the numbers of " + things + ", such as 2 or 2,5", text);
    numbers.push_back(static_cast<std::size_t>(*number - 1));
    at = end + 1;
  }
  return numbers;
}

Result<StoryOrder> story_order(const Arguments& arguments) {
  const std::string& file = arguments.rest().front();
  StoryOrder order;
  RAFT_TRY_ASSIGN(const auto points, listed_numbers(arguments, "--point", "points"));
  const bool asks = arguments.has("--why"), point = !points.empty() || asks;
  if (asks && (!points.empty() || arguments.has("--everything")))
    return usage_error("give only one of --why, --point and --everything");
  if (!asks && arguments.has("--at"))
    return usage_error("--at needs a question: give --why QUESTION");
  RAFT_TRY_ASSIGN(const auto questions, arguments.number("--questions", 0, 9999, ""));
  RAFT_TRY_ASSIGN(const std::string out, arguments.path("--out", "file"));
  if (point && arguments.has("--everything"))
    return usage_error("give either --point or --everything");
  if (arguments.has("--all") && (point || arguments.has("--everything") || !out.empty()))
    return usage_error("--all only lists the points; --everything drafts the whole run");
  if (!points.empty()) {
    order.card = points.front();
    order.added.assign(points.begin() + 1, points.end());
  }
  if (arguments.has("--everything")) order.card = StoryOffer::kEverything;
  if (arguments.has("--put-back") && !point)
    return usage_error("--put-back needs a point: give --point N");
  RAFT_TRY_ASSIGN(order.put_back, listed_numbers(arguments, "--put-back", "commands"));
  if (arguments.has("--leave-out") && !order.card && !asks)
    return usage_error("--leave-out needs a draft: give --point N or --everything");
  RAFT_TRY_ASSIGN(order.leave_out, listed_numbers(arguments, "--leave-out", "commands"));
  if (!out.empty() && !files::names_lesson(out))
    return bad_value("--out", "a name that ends in .md", out);
  order.options = {.file = out, .close_ups = !arguments.has("--no-close-ups"), .only_chosen = true};
  if (questions) order.options.questions = static_cast<std::size_t>(*questions);
  if (!session::is_link(file)) order.options.name = std::filesystem::path(file).stem().string();
  return order;
}

// A scenario that fails is told up to its failure. Without a recording, the reason is printed.
std::optional<session::Recording> run_for_story(const std::string& file, Exit& exit) {
  if (is_recording(file)) {
    Result<session::Recording> loaded = load_recording(file);
    if (loaded) return *std::move(loaded);
    exit = fail(Exit::kFile, loaded.error());
    return std::nullopt;
  }
  const Opened opened = open_run(file, session::AtEnd{});
  exit = opened.exit;
  if (!opened.session || exit == Exit::kUsage || exit == Exit::kFile) return std::nullopt;
  return opened.session->recording();
}

// Returns nullopt for `violated`, because Story preselects the card of a violation anyway.
Result<std::optional<story::Point>> own_point_in(session::Session& run, const std::string& text) {
  RAFT_TRY_ASSIGN(const why::Question question,
                  or_usage_error(why::parse_typed_question(text, run.view().leader), "--why: "));
  run.follow_history(check::kLinearizabilitySteps);
  if (question.asks == why::Asks::kViolated && !run.violations().empty())
    return std::optional<story::Point>();
  RAFT_TRY_ASSIGN(story::Point point, or_usage_error(story::own_point(run, question), "--why: "));
  return std::optional(std::move(point));
}

// Lets the offer work, and shows its progress. Ctrl+C ends the searches.
class OfferRunner {
 public:
  explicit OfferRunner(StoryOffer& offer) : offer_(offer) {}

  void find_titles() {
    work("", [this] { return !offer_.has_titles(); });
  }

  void finish(std::size_t card) {
    offer_.choose(card);
    const std::string title = offer_.chosen_card().title.text() + ": ";
    if (!interrupted_) {
      Interrupt interrupt;
      work(title, [&interrupt] { return !interrupt.came(); });
      interrupted_ = interrupt.came();
      interrupt.forget();
    }
    if (!interrupted_) return;
    offer_.stop();
    work(title, [] { return true; });
  }

 private:
  void work(const std::string& title, const std::function<bool()>& more) {
    StatusLine status;
    std::uint64_t shown = 0;
    offer_.go_on([&] {
      if (const std::uint64_t now = offer_.permille() / 10; std::exchange(shown, now) != now)
        status.show(title + offer_.doing().text() + " " + std::to_string(now) + " %");
      return more();
    });
  }

  StoryOffer& offer_;
  bool interrupted_ = false;
};

Exit exit_of_card(const story_cards::StoryCard& card) {
  // An own core's answers fit only its own run, so no search was due.
  const bool has_own_core = card.run != nullptr && card.run->config.program != nullptr;
  return card.point && !card.complete && !has_own_core ? Exit::kIncomplete : Exit::kOk;
}

Exit list_story_points(StoryOffer& offer, OfferRunner& runner, bool as_json) {
  const std::size_t preselected = offer.chosen();
  std::vector<std::size_t> cards;
  for (std::size_t i = 0; i < offer.shown(); ++i) cards.push_back(i);
  cards.push_back(StoryOffer::kEverything);
  if (!as_json) print_line_now(offer.introduction().text());
  Exit exit = Exit::kOk;
  for (const std::size_t card : cards) {
    runner.finish(card);
    exit = std::max(exit, exit_of_card(offer.card(card)));
    if (as_json) continue;
    print_line("");
    print_chosen_card(offer, false);
  }
  if (as_json) {
    print_line(story_json(offer, cards, preselected).text());
  } else {
    print_further_points(offer);
  }
  return exit;
}

Result<Exit> draft_story_card(StoryOffer& offer, OfferRunner& runner, const StoryOrder& order,
                              const Arguments& arguments) {
  const std::string& file = arguments.rest().front();
  const std::size_t preselected = offer.chosen(), number = order.card.value_or(preselected);
  std::size_t highest = number;
  for (const std::size_t added : order.added) highest = std::max(highest, added);
  if (number != StoryOffer::kEverything && highest >= offer.points()) {
    return usage_error("there is no point " + std::to_string(highest + 1) + ": " + file + " has " +
                       (offer.points() == 0 ? "none, but --everything drafts the whole run"
                                            : counted(offer.points(), "point")));
  }
  const std::size_t commands = session::Line(offer.original(), offer.original().active).commands();
  const std::array wishes = {CommandWish{"--put-back", order.put_back, true},
                             CommandWish{"--leave-out", order.leave_out, false}};
  for (const CommandWish& wish : wishes) {
    for (const std::size_t command : wish.commands) {
      if (command < commands) continue;
      return usage_error(wish.option + ": there is no command " + std::to_string(command + 1) +
                         ": " + file + " has " + counted(commands, "command"));
    }
  }
  offer.choose(number);
  for (const std::size_t added : order.added) offer.add(added);
  runner.finish(number);
  for (const CommandWish& wish : wishes) {
    if (offer.put_back(wish.commands, wish.back)) runner.finish(number);
    if (offer.was_refused())
      return fail(Exit::kFailed, wish.option + ": " + offer.last_change().text());
  }
  const story_cards::StoryCard& card = offer.chosen_card();
  if (!card.failure.empty()) return fail(Exit::kFile, file + ": " + card.failure.text());
  const std::string& out = order.options.file;
  if (!out.empty()) {
    RAFT_TRY(write_text(out, card.draft.markdown, offer.original().disk_images));
    tell_missing_questions(card.draft, order.options.questions.value_or(0), out);
  }
  if (arguments.has("--json")) {
    print_line(story_json(offer, {number}, preselected).text());
  } else {
    print_chosen_card(offer, true);
  }
  return exit_of_card(card);
}

}  // namespace

Result<Exit> story_command(const Arguments& arguments) {
  const std::string& file = arguments.rest().front();
  RAFT_TRY_ASSIGN(StoryOrder order, story_order(arguments));
  RAFT_TRY_ASSIGN(const std::string language, arguments.language("en"));
  Exit exit = Exit::kOk;
  std::optional<session::Recording> recording = run_for_story(file, exit);
  if (!recording) return exit;
  if (const auto name = arguments.value("--branch")) {
    const auto branch = recording->find_branch(*name);
    if (!branch) return usage_error(file + ": there is no branch '" + *name + "'");
    recording->active = *branch;
  }
  const words::LanguageScope scope(*words::find_language(language));
  if (is_recording(file) || arguments.has("--why")) {
    // The offer compares no digests.
    RAFT_TRY_ASSIGN(
        const session::Target at,
        or_usage_error(session::parse_target(arguments.value("--at").value_or("end")), "--at: "));
    StatusLine status;
    auto played = session::Session::replay(*recording, at, status.percent("replaying"));
    status.hide();
    if (!played) return fail(replay_exit(played.error()), file + ": " + played.error().message);
    if (const auto text = arguments.value("--why")) {
      RAFT_TRY_ASSIGN(order.options.own, own_point_in(*played, *text));
    }
  }
  RAFT_TRY_ASSIGN(const std::unique_ptr<StoryOffer> offer,
                  or_usage_error(StoryOffer::start(*recording, order.options), file + ": "));
  OfferRunner runner(*offer);
  runner.find_titles();
  if (order.card || arguments.has("--out") || arguments.has("--why"))
    return draft_story_card(*offer, runner, order, arguments);
  if (arguments.has("--all")) offer->show_all();
  return list_story_points(*offer, runner, arguments.has("--json"));
}

}  // namespace cli
