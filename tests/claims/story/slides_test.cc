// Reads each slide of a draft as a class does: its sentences must describe its own picture.
#include <gtest/gtest.h>

#include <algorithm>
#include <regex>

#include "app/teaching/story_cards/story_offer.h"
#include "tests/claims/for_class/class_claims.h"
#include "tests/claims/untidy.h"

namespace claims {
namespace {

using picture::Content;
using picture::Health;
using picture::Node;
using picture::Role;

// What a sentence says of each node that it begins with. `number` is its last one.
struct Sight {
  const char* words;
  bool (*shows)(const Content& content, const Node& node, std::uint64_t number);
};

bool has_sent(const Content& content, const Node& node) {
  return std::ranges::contains(content.messages, node.id, &picture::Message::from);
}

constexpr Sight kSights[] = {
    {R"(leads term (\d+))",
     [](auto&, const Node& node, std::uint64_t term) {
       return node.role == Role::kLeader && node.term == raft::Term{term};
     }},
    {R"(still leads term (\d+).*)",
     [](auto&, const Node& node, std::uint64_t term) {
       return node.role == Role::kLeader && node.term == raft::Term{term};
     }},
    {R"(leads, .*)",
     [](auto&, const Node& node, std::uint64_t) { return node.role == Role::kLeader; }},
    {R"(asks? for votes in term (\d+))",
     [](auto&, const Node& node, std::uint64_t term) {
       return node.role == Role::kCandidate && node.term == raft::Term{term};
     }},
    {R"(steps down|follows n\d+|becomes a follower)",
     [](auto&, const Node& node, std::uint64_t) {
       return node.role != Role::kLeader && node.role != Role::kCandidate;
     }},
    {R"(crash(?:es)?(?: and .*)?|is down)",
     [](auto&, const Node& node, std::uint64_t) { return node.health == Health::kDown; }},
    {R"(restarts?|resumes?)",
     [](auto&, const Node& node, std::uint64_t) { return node.health == Health::kUp; }},
    {R"((?:is|are) paused)",
     [](auto&, const Node& node, std::uint64_t) { return node.health == Health::kPaused; }},
    {R"(appends entr.*?(\d+)(?: \(.*)?)",
     [](auto&, const Node& node, std::uint64_t index) {
       return node.log && node.log->stretch_at(index) != nullptr;
     }},
    {R"(commits entr.*?(\d+)(?: \(.*)?)",
     [](auto&, const Node& node, std::uint64_t index) {
       return node.log && (index <= node.log->compacted ||
                           (node.log->stretch_at(index) != nullptr &&
                            node.log->stretch_at(index)->state == picture::EntryState::kCommitted));
     }},
    {R"((?:grants|refuses) n(\d+) its (?:pre-)?vote)",
     [](const Content& content, const Node& node, std::uint64_t) {
       return has_sent(content, node) ||
              std::ranges::contains(content.messages, node.id, &picture::Message::to);
     }}};

// Returns false if the picture contradicts the sentence. Counts the sentences that it understands.
bool agrees(const std::string& sentence, const Content& content, std::size_t& understood) {
  static const std::regex kSubject(R"(((?:n\d+(?:, | and )?)+) (.*))"), kName(R"(n(\d+))");
  static const auto kPatterns =
      kSights | std::views::transform([](const Sight& one) { return std::regex(one.words); }) |
      std::ranges::to<std::vector>();
  if (sentence.starts_with("A client hears") || sentence.contains(" waits: "))
    return ++understood, !content.clients.empty();
  if (sentence == "The network heals") return ++understood, content.islands.size() <= 1;
  if (sentence.starts_with("The network cuts off")) return ++understood, content.islands.size() > 1;
  std::smatch parts, found;
  if (!std::regex_match(sentence, parts, kSubject)) return true;
  const std::string names = parts[1], rest = parts[2];
  for (std::size_t i = 0; i < kPatterns.size(); ++i) {
    if (!std::regex_match(rest, found, kPatterns[i])) continue;
    ++understood;
    const std::uint64_t number = found.size() > 1 ? std::stoull(found[1]) : 0;
    for (std::sregex_iterator name(names.begin(), names.end(), kName), end; name != end; ++name) {
      const Node* node = content.node({std::stoull((*name)[1])});
      if (node == nullptr || !kSights[i].shows(content, *node, number)) return false;
    }
  }
  return true;
}

// The title, and the text up to the commands that it tells as earlier or later ones.
std::vector<std::string> sentences_of(const story::Scene& scene) {
  std::vector<std::string> all{scene.title};
  std::string text = scene.text.empty() ? "" : lesson::plain(scene.text.front()) + " ";
  text.resize(std::min(
      {text.size(), text.find("Before that: "), text.find("Then: "), text.find("Next: ")}));
  for (std::size_t at = 0, end = 0; (end = text.find(". ", at)) != std::string::npos; at = end + 2)
    all.push_back(text.substr(at, end - at));
  return all;
}

std::string flaws_of(const story_cards::StoryCard& card, Book<ClassMoment>& book,
                     std::size_t& understood) {
  if (card.deck == nullptr) return "no draft: " + card.failure.english();
  const Record record(*card.run);
  const std::vector<story::Scene>& scenes = card.deck->outline().scenes;
  std::string found;
  for (std::size_t i = 0; i < scenes.size(); ++i) {
    const story::Scene& scene = scenes[i];
    const Content& content = card.deck->scene().content(i);
    if (scene.kind != story::SceneKind::kStep || scene.added || content.exhibit) continue;
    const auto refute = [&](const std::string& why) {
      found += "step " + std::to_string(scene.step + 1) + ", " + scene.title + ": " + why + "\n";
    };
    for (const std::string& sentence : sentences_of(scene)) {
      if (!agrees(sentence, content, understood)) refute("the picture does not show: " + sentence);
    }
    if (const std::string wrong = false_claims(book, content, {&record, scene.at.events});
        !wrong.empty())
      refute(wrong);
    const auto waits = [&](const sim::RequestView& one) {
      return one.client < sim::kFirstWorkloadClient && one.call_event <= scene.at.events &&
             (one.outcome == sim::Outcome::kPending || one.return_event > scene.at.events);
    };
    if (content.clients.empty() && std::ranges::any_of(record.requests(), waits))
      refute("a client waits unseen");
    const bool is_drafted = card.draft.steps[scene.step].caption.empty() &&
                            !card.draft.steps[scene.step].title.key().empty();
    if (i > 0 && is_drafted && scenes[i - 1].kind == story::SceneKind::kStep &&
        card.deck->scene().content(i - 1) == content)
      refute("the slide before has the same picture");
  }
  return found;
}

TEST(SlideClaims, EachSentenceFitsItsOwnPictureInUntidyRuns) {
  Book<ClassMoment> book;
  add_class_claims(book);
  std::size_t understood = 0;
  const std::vector<std::uint64_t> seeds = seeds_to_play(untidy_plots().size());
  for (const std::uint64_t seed : seeds) {
    const UntidyRun run = untidy_run(seed);
    const auto offer = *story_cards::StoryOffer::start(run.recording, {.only_chosen = true});
    for (const bool everything : {false, true}) {
      if (everything) offer->choose(story_cards::StoryOffer::kEverything);
      offer->go_on();
      const std::string found = flaws_of(offer->chosen_card(), book, understood);
      EXPECT_TRUE(found.empty()) << "seed " << seed << (everything ? ", everything" : "") << "\n"
                                 << found;
    }
  }
  EXPECT_GT(understood, 5 * seeds.size());
}

}  // namespace
}  // namespace claims
