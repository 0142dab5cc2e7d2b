#include "app/teaching/story_cards/card_work.h"

#include <algorithm>

#include "app/simulation/scenario/print.h"
#include "app/simulation/session/line.h"
#include "app/teaching/story_cards/offer_words.h"

namespace story_cards {
namespace {

// Fills in the strip, and the commands as the card's run has them.
void list_commands(const story::WholeRun& whole, const std::vector<CommandUse>& uses,
                   StoryCard& card) {
  const session::Line original(whole.recording(), whole.recording().active);
  const session::Line run(*card.run, card.run->active);
  card.commands.clear();
  card.strip.clear();
  std::vector<std::size_t> boxes;  // of each command
  for (std::size_t i = 0; i < uses.size(); ++i) {
    const OfferedCommand command{i, original.command(i).line, original.command(i).at, uses[i]};
    if (uses[i] != CommandUse::kLeftOut)
      card.commands.push_back({i, run.command(card.commands.size()).line, command.at, uses[i]});
    const auto faults = experiment::faults_repaired_by(whole.script().steps, i);
    // The commands that must stay are read in their order.
    const bool is_optional = uses[i] == CommandUse::kLeftOut || uses[i] == CommandUse::kPutBack;
    const bool joins = faults.size() == 1 && uses[faults.front()] == uses[i] &&
                       card.strip[boxes[faults.front()]].commands.size() == 1 &&
                       (is_optional || faults.front() + 1 == i);
    boxes.push_back(joins ? boxes[faults.front()] : card.strip.size());
    if (!joins) card.strip.push_back({{}, uses[i]});
    card.strip[boxes.back()].commands.push_back(command);
  }
}

}  // namespace

CardWork::CardWork(story::WholeRun& whole, const StoryOfferOptions& options,
                   std::vector<story::Point> points, std::vector<std::size_t> back)
    : whole_(whole), options_(options), to_put_back_(std::move(back)) {
  if (!points.empty()) {
    card_.point = points.front();
    card_.added.assign(points.begin() + 1, points.end());
  }
  name_card(card_);
  next_ = card_;
}

void CardWork::go_on(const std::function<bool()>& more) {
  const Status worked = work(more);
  if (worked) return;
  const words::Phrase why = no_draft_words(worked.error());
  if (change_) return refuse(why);
  card_.state = StoryCard::State::kFailed;
  card_.failure = why;
  stage_ = Stage::kDone;
}

Status CardWork::work(const std::function<bool()>& more) {
  switch (stage_) {
    case Stage::kWholeRun: {
      RAFT_TRY_ASSIGN(const bool played, whole_.go_on(more));
      if (played) stage_ = Stage::kSearch;
      break;
    }
    case Stage::kSearch:
      search(more);
      break;
    case Stage::kShortRun:
      play_short_run(more);
      break;
    case Stage::kDraft:
      return draft(more);
    case Stage::kPlay:
      return play_draft();
    case Stage::kDeck:
      return count_slides();
    case Stage::kDone:
      break;
  }
  return ok();
}

std::uint64_t CardWork::permille() const {
  if (is_searching()) return shortening_ ? shortening_->permille() * 4 / 5 : 0;
  return 700 + 50 * static_cast<std::uint64_t>(stage_);
}

void CardWork::stop_search() { stopped_ = true; }

void CardWork::search(const std::function<bool()>& more) {
  if (!card_.point || whole_.recording().config.program != nullptr) return keep_all();
  if (!shortening_)
    shortening_ = std::make_unique<story::Shortening>(whole_.recording(), card_.points());
  if (stopped_) shortening_->stop();
  if (!shortening_->go_on(more)) return;
  shortened_ = std::exchange(shortening_, nullptr)->result();
  if (!shortened_.script) return keep_all();
  tries_ = {{shortened_.script->config.seed, story::Likeness::kSameNodes}};
  stage_ = Stage::kShortRun;
}

// Lets the draft play the original run.
void CardWork::keep_all() {
  shortened_.script = whole_.script();
  shortened_.by_chance.clear();
  next_.run = std::make_shared<const session::Recording>(whole_.recording());
  next_.drafted = card_.points();
  list_commands(whole_, std::vector(whole_.script().steps.size(), CommandUse::kKept), next_);
  word_whole_strip(next_, shortened_.state == experiment::SearchState::kStoppedEarly);
  begin_draft();
}

bool CardWork::has_search_kept(std::size_t command) const {
  return story::includes_step(shortened_.script->steps, whole_.script().steps[command]);
}

const experiment::Step* CardWork::first_dropped() const {
  for (const std::size_t command : switched()) {
    if (has_search_kept(command)) return &whole_.script().steps[command];
  }
  return nullptr;
}

std::vector<CommandUse> CardWork::uses() const {
  // Once the teacher has dropped one of its commands, the search says nothing about the others.
  const bool complete =
      shortened_.state == experiment::SearchState::kComplete && first_dropped() == nullptr;
  std::vector<CommandUse> all;
  for (const experiment::Step& step : whole_.script().steps) {
    const bool kept = has_search_kept(all.size());
    const bool is_in_draft = switched().contains(all.size()) ? !kept : kept;
    if (!is_in_draft) {
      all.push_back(CommandUse::kLeftOut);
    } else if (!kept) {
      all.push_back(CommandUse::kPutBack);
    } else if (shortened_.by_chance.contains(step.given.events)) {
      all.push_back(CommandUse::kByChance);
    } else {
      all.push_back(complete ? CommandUse::kNeeded : CommandUse::kKept);
    }
  }
  // The search has not tried these one by one.
  for (std::size_t i = 0, place = 0; i < all.size(); ++i) {
    if (!has_search_kept(i)) continue;
    if (experiment::given_together(shortened_.script->steps, place++).size() > 1 &&
        all[i] == CommandUse::kNeeded)
      all[i] = CommandUse::kNeededTogether;
  }
  return all;
}

experiment::Script CardWork::script_with_seed(std::uint64_t seed) const {
  experiment::Script script = *shortened_.script;
  script.config.seed = seed;
  script.original = false;
  if (!change_) return script;
  for (const std::size_t number : switched()) {
    const experiment::Step& step = whole_.script().steps[number];
    const auto is_it = [&step](const experiment::Step& one) { return one.given == step.given; };
    if (std::erase_if(script.steps, is_it) == 0) script.steps.push_back(step);
  }
  std::sort(script.steps.begin(), script.steps.end(),
            [](const auto& a, const auto& b) { return a.given.events < b.given.events; });
  return script;
}

void CardWork::play_short_run(const std::function<bool()>& more) {
  if (!player_) {
    player_ = std::make_unique<story::ShortRunPlayer>(whole_, card_.points(), tries_.front().second,
                                                      script_with_seed(tries_.front().first));
  }
  if (!player_->go_on(more)) return;
  const std::unique_ptr<story::ShortRunPlayer> player = std::move(player_);
  if (std::optional<story::ShortRun> run = player->take()) return take_short_run(*std::move(run));
  if (tries_.front().first == shortened_.script->config.seed) {
    const experiment::Step* step = player->impossible();
    impossible_ = step == nullptr ? "" : scenario::print(step->command);
  }
  tries_.pop_front();
  if (!tries_.empty()) return;
  if (!change_) return keep_all();
  refuse(refusal_words(change_->commands, change_->back, impossible_));
}

void CardWork::take_short_run(story::ShortRun run) {
  next_.drafted = std::move(run.points);
  next_.run = std::make_shared<const session::Recording>(std::move(run.recording));
  if (next_.point) next_.sentence = sentences_of(next_.drafted);
  next_.complete = shortened_.state == experiment::SearchState::kComplete;
  next_.depends_on_timing = shortened_.depends_on_timing;
  list_commands(whole_, uses(), next_);
  word_short_strip(next_, whole_.recording(), run.lost_marks);
  if (const experiment::Step* dropped = first_dropped()) {
    const words::Phrase warning = outdated_marks_words(*next_.run, dropped->given.at);
    if (!warning.empty()) next_.notes.push_back(warning);
  }
  for (const OfferedCommand& one : next_.commands) {
    const experiment::Step& given = whole_.script().steps[one.number];
    const auto keeps_disk = [&](const experiment::Step& step) {
      return step.given == given.given && !experiment::loses_disk(step.command);
    };
    const experiment::Steps& steps = shortened_.script->steps;
    if (experiment::loses_disk(given.command) &&
        std::any_of(steps.begin(), steps.end(), keeps_disk))
      next_.notes.push_back(kept_disk_words(one));
  }
  begin_draft();
}

void CardWork::begin_draft() {
  next_.state = StoryCard::State::kShortened;
  if (!change_) card_ = next_;
  blames_ = {};
  stage_ = Stage::kDraft;
  start_drafting();
}

void CardWork::start_drafting() {
  story::DraftOptions options{.questions = options_.questions.value_or(0),
                              .file = options_.file,
                              .points = next_.drafted,
                              .name = options_.name,
                              .close_ups = options_.close_ups,
                              .later = &blames_};
  for (std::size_t i = 0; i < next_.commands.size(); ++i) {
    if (next_.commands[i].use == CommandUse::kByChance)
      options.by_chance.push_back(next_.run->main.commands[i].at.events + 1);
  }
  drafting_ = std::make_unique<story::DraftWork>(*next_.run, std::move(options));
}

Status CardWork::draft(const std::function<bool()>& more) {
  if (experiment::Search* search = blames_.unfinished()) {
    if (stopped_) search->stop();
    if (search->go_on(more)) start_drafting();
    return ok();
  }
  Result<std::optional<story::Draft>> slice = drafting_->go_on();
  if (blames_.unfinished() != nullptr) return ok();
  RAFT_TRY_ASSIGN(std::optional<story::Draft> drafted, std::move(slice));
  if (!drafted) return ok();
  next_.draft = *std::move(drafted);
  drafting_.reset();
  stage_ = Stage::kPlay;
  return ok();
}

Status CardWork::play_draft() {
  lesson::Parsed parsed = lesson::parse_lesson(next_.draft.markdown, options_.file);
  if (!parsed.lesson) return Error{Code::kCorruption, parsed.errors.front()};
  RAFT_TRY_ASSIGN(story::Played played,
                  story::play(*std::move(parsed.lesson), next_.run->disk_images));
  if (!played.is_whole()) return Error{Code::kCorruption, played.checked.errors.front()};
  played_ = std::make_unique<story::Played>(std::move(played));
  stage_ = Stage::kDeck;
  return ok();
}

Status CardWork::count_slides() {
  const std::unique_ptr<story::Played> played = std::move(played_);
  const auto outline = std::make_shared<const story::Outline>(story::outline_of(*played));
  RAFT_TRY_ASSIGN(presenting::Deck deck, presenting::Deck::of(outline, played->session));
  next_.slides = deck.size() + 1;
  next_.press = 0;
  for (std::size_t press = 0; press < deck.size(); ++press) {
    const story::Scene& scene = deck.outline().scenes[press];
    if (scene.kind == story::SceneKind::kStep &&
        (!next_.point || scene.step <= next_.draft.point_step))
      next_.press = press;
  }
  next_.deck = std::make_shared<const presenting::Deck>(std::move(deck));
  next_.state = StoryCard::State::kWhole;
  if (!next_.point) word_everything(next_, whole_.script().steps.size());
  if (change_) {
    last_change_ = change_words(change_->commands, change_->back, card_, next_);
    switched_ = std::exchange(change_, std::nullopt)->switched;
  }
  card_ = next_;
  stage_ = Stage::kDone;
  put_back(std::exchange(to_put_back_, {}), true);
  return ok();
}

std::vector<std::size_t> CardWork::commands_put_back() const {
  std::vector<std::size_t> all = to_put_back_;
  for (const std::size_t command : switched()) {
    if (!has_search_kept(command)) all.push_back(command);
  }
  return all;
}

// The search leaves out the commands of a moment together, so they return together. Any other
// command goes with the repairs that would have nothing to repair.
std::set<std::size_t> CardWork::taken_along(std::size_t command) const {
  const experiment::Steps& steps = whole_.script().steps;
  std::set<std::size_t> all{command};
  if (!has_search_kept(command)) {
    for (const std::size_t other : experiment::given_together(steps, command)) {
      if (!has_search_kept(other)) all.insert(other);
    }
    return all;
  }
  for (std::size_t later = command + 1; later < steps.size(); ++later) {
    if (experiment::faults_repaired_by(steps, later) == std::vector{command}) all.insert(later);
  }
  return all;
}

bool CardWork::put_back(const std::vector<std::size_t>& commands, bool back) {
  if (!is_done() || card_.state != StoryCard::State::kWhole) return false;
  std::set<std::size_t> named;
  for (const std::size_t number : commands) {
    if (number >= whole_.script().steps.size()) continue;
    named.merge(taken_along(number));
  }
  const auto is_named = [&named](const OfferedCommand& one) { return named.contains(one.number); };
  std::vector<OfferedCommand> moved;
  for (const CommandBox& box : card_.strip) {
    if ((box.use == CommandUse::kLeftOut) == back &&
        std::any_of(box.commands.begin(), box.commands.end(), is_named))
      moved.insert(moved.end(), box.commands.begin(), box.commands.end());
  }
  if (moved.empty()) return false;
  if (whole_.recording().config.program != nullptr) {
    refuse(own_core_words());
    return false;
  }
  change_ = Change{back, listed_commands(moved), switched_};
  for (const OfferedCommand& command : moved) {
    if (change_->switched.erase(command.number) == 0) change_->switched.insert(command.number);
  }
  plan_tries();
  last_change_ = {};
  refused_ = false;
  stage_ = Stage::kShortRun;
  if (!card_.point && switched().empty()) keep_all();
  return true;
}

// A command moves all later delays, so another node may win, or other details may change. The point
// is still there then. If it is not, another seed may bring it back.
void CardWork::plan_tries() {
  using enum story::Likeness;
  constexpr std::uint64_t kOtherSeeds = 24;
  const std::uint64_t own = whole_.recording().config.seed, found = shortened_.script->config.seed;
  tries_.clear();
  if (!card_.point) {
    tries_.emplace_back(own, kSameNodes);
    return;
  }
  for (const auto likeness : {kSameNodes, kAnyWinner, kSameOutcome}) {
    if (own != found && !switched().empty()) tries_.emplace_back(own, likeness);
    tries_.emplace_back(found, likeness);
  }
  for (std::uint64_t other = 1; other <= kOtherSeeds; ++other)
    tries_.emplace_back(found + other, kSameOutcome);
}

void CardWork::refuse(words::Phrase why) {
  last_change_ = std::move(why);
  refused_ = true;
  change_.reset();
  next_ = card_;
  stage_ = Stage::kDone;
}

}  // namespace story_cards
