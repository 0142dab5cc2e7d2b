// Completes a predicate, and finds the endings that make it true.
#include <algorithm>
#include <span>

#include "app/explaining/script/completion_words.h"
#include "app/explaining/script/played.h"
#include "app/simulation/cluster/message_pattern.h"
#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/names.h"
#include "app/simulation/scenario/other_words.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/text.h"

namespace script {
namespace {

// What can stand at a place. The last three may have several words.
// clang-format off
enum class Blank : std::uint8_t {
  kEnd, kNode, kNodeOrAny, kNodeOrNone, kLeader, kEquals, kSign, kNumber, kOperand, kRole, kKey, kValue,
  kRequest, kType, kLink, kProgress, kEntry, kOutcome, kLog, kVoters
};
// How a usage line writes each of them.
constexpr std::string_view kBlankNames[] = {
  "", "nX", "nX|any", "nY|none", "leader", "=", "=|!=|<|<=|>|>=", "N", "N|VALUE nY", "ROLE", "KEY",
  "VALUE|absent", "rN", "TYPE", "nX->nY", "STATE", "INDEX[:TERM]", "OUTCOME", "INDEX:TERM …",
  "{nX …}"
};
// clang-format on
static_assert(std::size(kBlankNames) == static_cast<std::size_t>(Blank::kVoters) + 1);

struct PredicateForm {
  std::string_view first_words;
  Blank blanks[5] = {};
};
constexpr PredicateForm kPredicateForms[] = {
    {"leader", {Blank::kNodeOrAny}},
    {"no", {Blank::kLeader}},
    {"value", {Blank::kNode, Blank::kKey, Blank::kEquals, Blank::kValue}},
    {"result", {Blank::kRequest, Blank::kEquals, Blank::kOutcome}},
    {"converged"},
    {"role", {Blank::kNode, Blank::kEquals, Blank::kRole}},
    {"up halted", {Blank::kNode}},
    {"term commit applied first last stabled length",
     {Blank::kNode, Blank::kSign, Blank::kOperand}},
    {"peers", {Blank::kNode, Blank::kSign, Blank::kNumber}},
    {"vote", {Blank::kNode, Blank::kEquals, Blank::kNodeOrNone}},
    {"log", {Blank::kNode, Blank::kEquals, Blank::kLog}},
    {"in-flight", {Blank::kType, Blank::kLink, Blank::kSign, Blank::kNumber}},
    {"snapshots", {Blank::kLink, Blank::kSign, Blank::kNumber}},
    {"progress", {Blank::kNode, Blank::kNode, Blank::kEquals, Blank::kProgress}},
    {"match next", {Blank::kNode, Blank::kNode, Blank::kSign, Blank::kOperand}},
    {"disks", {Blank::kEntry, Blank::kSign, Blank::kNumber}},
    {"committed", {Blank::kEntry}},
    {"voters", {Blank::kEquals, Blank::kVoters}}};

class PredicateCompleter {
 public:
  PredicateCompleter(std::string_view text, const Surroundings& around)
      : text_(text), around_(around), view_(around.view), typed_(text) {
    // `part_` is the simple predicate at the caret.
    for (const std::string_view word : typed_.words) {
      const bool joins = scenario::is_listed(word, "and or (") || (word == "not" && part_.empty());
      if (joins) negated_ = word == "not" && !negated_;
      part_.push_back(word);
      if (joins) part_.clear();
    }
  }

  Completion complete() {
    out_.start = offset_of(typed_.last);
    if (typed_.in_comment) return out_;
    for (const PredicateForm& form : kPredicateForms) {
      if (part_.empty()) {
        add(form.first_words);
      } else if (scenario::is_listed(part_.front() == "durable" ? "stabled" : part_.front(),
                                     form.first_words)) {
        add_next_of(form);
      }
    }
    if (part_.empty()) add("not");
    keep_continuations(text_.substr(out_.start), out_.candidates);
    if (out_.candidates.empty()) {
      out_.start = offset_of(typed_.last);
      if (scenario::parse_predicate(closed(""))) add("and or");
      keep_continuations(typed_.last, out_.candidates);
    }
    put_true_ones_first();
    note_request();
    return out_;
  }

 private:
  static constexpr std::uint64_t kMostListed = 30;

  std::size_t offset_of(std::string_view word) const {
    return static_cast<std::size_t>(word.data() - text_.data());
  }
  void add(std::string_view list) {
    for (const std::string& word : scenario::words_of_line(list)) out_.candidates.push_back(word);
  }
  bool holds(const std::string& text) const {
    if (view_ == nullptr) return false;
    const auto predicate = scenario::parse_predicate(text);
    return predicate && scenario::evaluate(*predicate, *view_);
  }
  std::string part_up_to(std::size_t end) const {
    return part_.empty() ? "" : std::string(text_.substr(0, end).substr(offset_of(part_.front())));
  }
  // Returns the whole predicate with this ending, and with its parentheses closed.
  std::string closed(const std::string& ending) const {
    std::string whole = std::string(text_.substr(0, out_.start)) + ending;
    const auto& all = typed_.words;
    for (auto open =
             std::count(all.begin(), all.end(), "(") - std::count(all.begin(), all.end(), ")");
         open > 0; --open)
      whole += ')';
    return whole;
  }

  // A reader may take "true" for this part or for the whole predicate, so both have to hold.
  void put_true_ones_first() {
    const std::string part = part_up_to(out_.start);
    Candidates& all = out_.candidates;
    for (auto word = all.begin(); word != all.end(); ++word) {
      if (holds((negated_ ? "not " : "") + part + *word) && holds(closed(*word)))
        std::rotate(all.begin() + static_cast<std::ptrdiff_t>(out_.true_ones++), word, word + 1);
    }
  }

  void add_next_of(const PredicateForm& form) {
    std::size_t at = 0;
    while (at + 1 < part_.size() && form.blanks[at] != Blank::kEnd &&
           form.blanks[at] < Blank::kOutcome)
      ++at;
    if (at > 0 && form.blanks[at - 1] == Blank::kOperand) {
      const auto other = scenario::value_named(scenario::kNumberWords, part_[at]);
      if (other && part_.size() - at <= (scenario::needs_follower(*other) ? 2U : 1U))
        return add_for(Blank::kNode);
    }
    if (at + 1 < part_.size()) out_.start = offset_of(part_[at + 1]);
    add_for(form.blanks[at]);
    // After a whole predicate, the command's usage says more.
    if (form.blanks[at] == Blank::kEnd) return;
    out_.usage = part_.front();
    for (const Blank* blank = form.blanks; *blank != Blank::kEnd; ++blank)
      out_.usage += " " + std::string(kBlankNames[static_cast<std::size_t>(*blank)]);
  }

  void add_for(Blank blank) {
    Candidates& out = out_.candidates;
    switch (blank) {
      case Blank::kEnd:
        return;
      case Blank::kNodeOrAny:
      case Blank::kNodeOrNone:
        add(blank == Blank::kNodeOrAny ? "any" : "none");
        [[fallthrough]];
      case Blank::kNode:
        return add_node_names(around_, out);
      case Blank::kLeader:
        return add("leader");
      case Blank::kEquals:
        return add("=");
      case Blank::kSign:
        for (const auto& row : scenario::kComparisonWords) add(row.word);
        return;
      case Blank::kOperand:
        // Before a letter is typed, Tab takes the actual number.
        if (!typed_.last.empty())
          add(part_.front() == "term" ? "term"
                                      : "commit applied first last stabled length match next");
        [[fallthrough]];
      case Blank::kNumber:
        return add_actual_number();
      case Blank::kRole:
        for (const sim::RoleName role : scenario::kRoles) add(sim::role_name(role));
        return;
      case Blank::kKey:
        return add_known_keys(around_, typed_.last, out);
      case Blank::kValue:
        return add_known_values(around_, part_[2], out);
      case Blank::kRequest:
        return add_requests();
      case Blank::kType:
        for (const std::string_view type : sim::kMessageTypes) add(type);
        return;
      case Blank::kLink:
        return add_link_names(around_, out);
      case Blank::kProgress:
        for (const auto& row : scenario::kProgressWords) add(row.word);
        return;
      case Blank::kEntry:
        return add_entries();
      case Blank::kOutcome:
        return add_outcomes();
      case Blank::kLog:
        return add_log();
      case Blank::kVoters:
        if (view_ != nullptr && view_->members() != nullptr)
          out.push_back("{" + words::names(view_->members()->voters) + "}");
        return;
    }
  }

  // Finds the number by asking the predicate itself, so that it works for every kind of number.
  void add_actual_number() {
    const std::string at_least = part_up_to(offset_of(part_.back())) + ">= ";
    if (!holds(at_least + "0")) return;
    std::uint64_t bit = 1, number = 0;
    while (bit * 2 > bit && holds(at_least + std::to_string(bit * 2))) bit *= 2;
    for (; bit > 0; bit /= 2) {
      if (holds(at_least + std::to_string(number + bit))) number += bit;
    }
    add(std::to_string(number));
  }

  // The requests of lines come before those of `clients`, and the latest come first.
  void add_requests() {
    const std::uint64_t made =
        view_ == nullptr ? requests_above(around_).size() : view_->requests.size();
    const auto offer = [&](std::uint64_t id) {
      if (id <= made && out_.candidates.size() < kMostListed &&
          ("r" + std::to_string(id)).starts_with(typed_.last))
        add("r" + std::to_string(id));
    };
    for (std::size_t i = lines().size(); i-- > 0;) {
      for (const std::uint64_t id : lines()[i].requests) offer(id);
    }
    for (std::uint64_t id = made; id > 0 && id + kMostListed > made; --id) offer(id);
  }

  // Returns the last entries of the node's log, as "4:2".
  static Candidates entries_of(const sim::NodeView& node) {
    Candidates entries;
    const std::uint64_t last = node.last.value;
    for (std::uint64_t i = std::max(node.first.value, last - std::min(last, kMostListed));
         node.log != nullptr && i <= last; ++i) {
      if (const raft::EntryPtr entry = node.log->entry({i}))
        entries.push_back(std::to_string(i) + ":" + std::to_string(entry->term.value));
    }
    return entries;
  }

  void add_entries() {
    if (view_ == nullptr) return;
    for (const sim::NodeView& node : view_->nodes) {
      const Candidates entries = entries_of(node);
      out_.candidates.insert(out_.candidates.end(), entries.rbegin(), entries.rend());
    }
  }

  void add_log() {
    add("empty");
    const auto id = scenario::to_node(part_[1]);
    const sim::NodeView* const node = view_ != nullptr && id ? view_->node(*id) : nullptr;
    if (node != nullptr && node->last.value <= node->first.value + kMostListed)
      out_.candidates.push_back(scenario::line_of_words(entries_of(*node)));
  }

  void add_outcomes() {
    const sim::RequestView* const request = named_request();
    add("ok");
    if (request != nullptr && request->outcome == sim::Outcome::kOk && request->has_output) {
      const std::string output = request->output.value_or("absent");
      // The answer of a cas is the word `true`, while a value that reads so needs quotes.
      for (const std::string& form : {scenario::printed_value(output), output}) {
        if (!holds(part_up_to(out_.start) + "ok " + form)) continue;
        out_.candidates.push_back("ok " + form);
        break;
      }
    }
    for (const std::string_view reason : scenario::kRefusalWords)
      out_.candidates.push_back("refused " + std::string(reason));
    add("pending dropped unknown");
  }

  std::span<const Line> lines() const {
    return around_.played == nullptr ? std::span<const Line>() : around_.played->lines;
  }

  const sim::RequestView* named_request() const {
    if (view_ == nullptr || part_.empty() || part_.front() != "result") return nullptr;
    auto id = scenario::to_numbered('r', part_.size() > 1 ? part_[1] : typed_.last);
    if (!id && part_.size() == 1 && !out_.candidates.empty())
      id = scenario::to_numbered('r', out_.candidates.front());
    return id && *id <= view_->requests.size() ? &view_->requests[*id - 1] : nullptr;
  }

  void note_request() {
    const sim::RequestView* const request = named_request();
    for (std::size_t i = 0; request != nullptr && i < lines().size(); ++i) {
      const std::vector<std::uint64_t>& own = lines()[i].requests;
      if (std::find(own.begin(), own.end(), request->id) == own.end()) continue;
      const sim::Operation does = request->request.operation;
      const bool reads = does == sim::Operation::kGet || does == sim::Operation::kScan ||
                         does == sim::Operation::kReadIndex;
      out_.note = reads ? words::phrase("r{1} is the read of line {2}.", request->id, i + 1)
                        : words::phrase("r{1} is the write of line {2}.", request->id, i + 1);
    }
  }

  std::string_view text_;
  const Surroundings& around_;
  const sim::ClusterView* view_;
  TypedSoFar typed_;
  std::vector<std::string_view> part_;
  bool negated_ = false;
  Completion out_;
};

}  // namespace

Completion complete_predicate(std::string_view text, const Surroundings& around) {
  return PredicateCompleter(text, around).complete();
}

}  // namespace script
