// A book gives each template of a sentence its claim: what a reader takes from the words, as a test
// on the run. It checks a sentence with all the clauses in it, and counts the templates that it
// met.
#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <map>
#include <optional>
#include <set>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/support/words/phrase.h"
#include "tests/claims/record.h"

namespace claims {

// Reads the values of a template as a reader would. Places count from 1, as in "{1}". A value that
// does not look as expected throws std::logic_error, which makes the claim false.
class Said {
 public:
  explicit Said(const words::Phrase& phrase);
  // The teller joins a subject and a deed as "{1} {2}". This returns the ways to read them as one
  // template, such as "{1} crashes" or "The leader {1} crashes". There are none for other phrases.
  static std::vector<Said> as_one_sentence(const words::Phrase& phrase);

  std::string_view key() const { return key_; }
  const std::vector<const words::Phrase*>& values() const { return values_; }
  const words::Phrase& phrase(std::size_t place) const { return *values_.at(place - 1); }
  Said clause(std::size_t place) const { return Said(phrase(place)); }
  std::string text(std::size_t place) const { return phrase(place).english(); }
  std::uint64_t number(std::size_t place) const;
  NodeId node(std::size_t place) const;                // "n3"
  sim::Endpoint endpoint(std::size_t place) const;     // "n3" or "c1"
  std::vector<NodeId> nodes(std::size_t place) const;  // "n1 n2", or "n1, n2 and n3"
  EntryName entry(std::size_t place) const;            // "4:2"; "4" has the term 0
  sim::Instant tick(std::size_t place) const;          // "12.5"

 private:
  std::string key_;
  std::vector<const words::Phrase*> values_;
};

// Returns the templates of all such calls in these files or folders of the source tree.
std::set<std::string> templates_in(std::initializer_list<std::string_view> paths,
                                   std::string_view call = "phrase(");

// Returns the templates of the teller, and each of its deeds also with a subject: "{1} crashes".
std::set<std::string> templates_of_teller();

// True if `shown` is the text, or its first characters and an ellipsis.
bool shows(const std::string& shown, const std::string& text);

// True for a list of names. It claims nothing: the sentence around it does.
bool is_list(const words::Phrase& phrase);

// How often each template was met, and the false claims.
class Tally {
 public:
  void add_template(std::string_view key) { met_.emplace(key, 0); }
  void meet(std::string_view key) { ++met_.find(key)->second; }
  void refute(std::string text) { false_claims_.push_back(std::move(text)); }
  // Returns the false claims since the last call.
  std::vector<std::string> take_false_claims() { return std::exchange(false_claims_, {}); }

  // Returns a line for each of these templates that has no claim.
  std::string unclaimed(const std::set<std::string>& templates) const;
  // Returns a line for each claim whose template is not among these.
  std::string outdated(const std::set<std::string>& templates) const;
  // Returns the share of templates that were met, in percent, and prints those that were not. The
  // templates of `apart` do not count.
  std::uint64_t print_reach(const Tally* apart = nullptr) const;

 private:
  std::map<std::string, std::uint64_t, std::less<>> met_;
  std::vector<std::string> false_claims_;
};

// A test of what a sentence says. std::function compiles some thirty functions for each lambda, and
// there are over a thousand claims. So a lambda that captures nothing becomes a plain function.
template <class Scene>
class ClaimOn {
 public:
  template <class Test>
  ClaimOn(Test test) {  // NOLINT: meant to convert
    if constexpr (requires { +test; }) {
      test_ = +test;
    } else {
      test_ = std::move(test);
    }
  }
  bool operator()(const Said& said, Scene& scene) const { return test_(said, scene); }

 private:
  std::function<bool(const Said&, Scene&)> test_;
};

// `Scene` holds the run and what the sentence is about. A claim gets its own copy, and may change
// it for the clauses inside: there "it" may mean another node.
template <class Scene>
class Book : public Tally {
 public:
  using Claim = ClaimOn<Scene>;

  void claim(std::string_view key, Claim claim) {
    add_template(key);
    if (!claims_.emplace(key, std::move(claim)).second)
      throw std::logic_error("two claims for: " + std::string(key));
  }
  // For a template that quotes words from elsewhere. Its claim has to judge them, too.
  void quotation(std::string_view key, Claim judge) {
    claim(key, std::move(judge));
    quotations_.emplace(key);
  }
  // For templates that state nothing about a run: rules of Raft, questions, and mere joints.
  void states_nothing(std::initializer_list<std::string_view> keys) {
    for (const std::string_view key : keys) claim(key, [](const Said&, Scene&) { return true; });
  }

  // A template without a claim goes to this judge, with all its clauses. It returns the false
  // claims.
  void leave_others_to(
      std::function<std::vector<std::string>(const words::Phrase&, Scene&)> judge) {
    others_ = std::move(judge);
  }
  // This judge hears each sentence first. If it returns false claims, or none, the book stays shut.
  using FirstJudge =
      std::function<std::optional<std::vector<std::string>>(const words::Phrase&, Scene&)>;
  void ask_first(FirstJudge judge) { first_ = std::move(judge); }
  bool knows(const words::Phrase& sentence) const { return claims_.contains(read(sentence).key()); }

  void check(const words::Phrase& sentence, const Scene& scene) {
    check(sentence, scene, sentence);
  }

 private:
  Said read(const words::Phrase& phrase) const {
    for (const Said& one : Said::as_one_sentence(phrase)) {
      if (claims_.contains(one.key())) return one;
    }
    return Said(phrase);
  }

  void check(const words::Phrase& phrase, Scene scene, const words::Phrase& whole) {
    if (phrase.key().empty() || is_list(phrase)) return;
    if (auto verdict = first_ ? first_(phrase, scene) : std::nullopt) {
      for (std::string& claim : *verdict) refute(std::move(claim));
      return;
    }
    const Said said = read(phrase);
    const auto fails = [&](const std::string& how) {
      refute(how + ": \"" + std::string(said.key()) + "\"\n  in: " + whole.english());
    };
    const auto found = claims_.find(said.key());
    if (found == claims_.end() && others_) {
      for (std::string& claim : others_(phrase, scene)) refute(std::move(claim));
      return;
    }
    if (found == claims_.end()) return fails("no claim");
    meet(said.key());
    try {
      if (!found->second(said, scene)) fails("false");
    } catch (const std::logic_error& error) {
      fails(std::string("unreadable (") + error.what() + ")");
    }
    if (quotations_.contains(said.key())) return;
    for (const words::Phrase* clause : said.values()) check(*clause, scene, whole);
  }

  std::map<std::string, Claim, std::less<>> claims_;
  std::set<std::string, std::less<>> quotations_;
  std::function<std::vector<std::string>(const words::Phrase&, Scene&)> others_;
  FirstJudge first_;
};

}  // namespace claims
