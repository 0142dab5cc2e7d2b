// Parses a puzzle file.
#include <algorithm>
#include <array>

#include "app/simulation/scenario/cursor.h"
#include "app/simulation/scenario/parser.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/unicode.h"
#include "app/teaching/lesson/blocks.h"
#include "app/teaching/lesson/front_matter.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/puzzle/puzzle.h"

namespace puzzle {
namespace {

using explore::Bounds;
using lesson::Block;
using lesson::Complaint;
using lesson::lines_of;
using lesson::trimmed;

struct Count {
  std::string_view word;
  std::uint64_t Bounds::*field;
  std::uint64_t least;
  std::uint64_t most;
};
constexpr std::array kCounts = {
    Count{"nodes", &Bounds::nodes, 1, explore::kMostNodes},
    Count{"elections", &Bounds::campaigns, 1, explore::kMostTerms},
    Count{"writes", &Bounds::writes, 0, explore::kMostOfAKind},
    Count{"crashes", &Bounds::crashes, 0, explore::kMostOfAKind},
    Count{"duplicates", &Bounds::duplicates, 0, explore::kMostOfAKind},
    Count{"changes", &Bounds::changes, 0, explore::kMostOfAKind},
    Count{"transfers", &Bounds::transfers, 0, explore::kMostOfAKind},
    Count{"compactions", &Bounds::compactions, 0, explore::kMostOfAKind},
    Count{"reads", &Bounds::reads, 0, explore::kMostReads},
    Count{"rules", &Bounds::rules, sim::kOldestModel, sim::kModelVersion},
};
constexpr std::uint64_t kMostMoves = 99;

// Removes the first word from `text`, and returns it in lower case.
std::string take_keyword(std::string_view& text) {
  return characters::in_small_letters(lesson::take_word(text));
}

bool is_control(char c) {
  return (static_cast<unsigned char>(c) < 0x20 && c != '\n' && c != '\t') || c == 0x7F;
}

// Calls `take` with the number and text of each line that is neither blank nor a comment.
template <class Take>
void each_line(const Block& block, const Take& take) {
  const std::string plain = characters::with_plain_blanks(block.code);
  std::size_t number = block.line;
  for (const std::string_view line : lines_of(plain)) {
    ++number;
    const std::string_view text = trimmed(line);
    if (!text.empty() && text.front() != '#') take(number, text);
  }
}

class Reader {
 public:
  Reader(std::string text, const std::string& file) : text_(std::move(text)), file_(file) {
    out_.file = file;
    // The player has only the moves that the file grants.
    out_.bounds.campaigns = 0;
    out_.bounds.crashes = 0;
    out_.bounds.writes = 0;
  }

  Parsed read() && {
    read_blocks();
    if (complaints_.empty()) finish();
    if (complaints_.empty()) return {std::move(out_), {}};
    return {std::nullopt, lesson::errors_of(file_, complaints_)};
  }

 private:
  void complain(std::size_t line, std::string what) {
    complaints_.emplace_back(line, std::move(what));
  }

  void read_blocks() {
    if (text_.size() > lesson::kMaxLessonBytes) {
      return complain(1, "is larger than " + std::to_string(lesson::kMaxLessonBytes >> 10) +
                             " KiB, the limit for a puzzle");
    }
    if (const auto at = std::find_if(text_.begin(), text_.end(), is_control); at != text_.end()) {
      return complain(lesson::line_of(text_, static_cast<std::size_t>(at - text_.begin())),
                      "a control character is not allowed here");
    }
    lesson::FrontMatter front = lesson::read_front_matter(text_, complaints_);
    out_.title = std::move(front.title);
    out_.point = std::move(front.goal);
    const std::string_view body = lesson::after_lines(text_, front.lines);
    auto blocks = lesson::parse_markdown(body, file_, front.lines + 1);
    if (!blocks) return complain(front.lines + 1, blocks.error().message);
    for (Block& block : *blocks) take(std::move(block));
  }

  void take(Block block) {
    const bool fenced = block.kind == lesson::BlockKind::kCode && block.fenced;
    if (fenced && take_fenced(block)) return;
    (block_line_ == 0 ? out_.intro : out_.behind).push_back(std::move(block));
  }

  // Reads a special block, such as `puzzle` or `hint`. Returns false if the block is plain code.
  bool take_fenced(const Block& block) {
    const std::string word =
        characters::in_small_letters(characters::with_plain_blanks(trimmed(block.info)));
    if (word == "hint") {
      out_.hints.push_back(lesson::read_hint(block, file_, complaints_));
    } else if (word == "task") {
      if (!out_.task.empty()) complain(block.line, "a puzzle has one task");
      out_.task = lesson::read_hint(block, file_, complaints_).blocks;
    } else if (word == "before") {
      read_moves(block, out_.before);
    } else if (word == "solution") {
      read_moves(block, out_.solution);
    } else if (word == "puzzle") {
      if (block_line_ != 0) complain(block.line, "a file has one block `puzzle`");
      block_line_ = block.line;
      each_line(block, [this](std::size_t number, std::string_view line) { rule(number, line); });
    } else {
      return false;
    }
    if (!block.closed) complain(block.line, "the block that begins here has no closing fence");
    return true;
  }

  // Reads one line of the `puzzle` block.
  void rule(std::size_t number, std::string_view rest) {
    const std::string word = take_keyword(rest);
    const std::string name = characters::in_small_letters(rest);
    const auto count = std::find_if(kCounts.begin(), kCounts.end(),
                                    [&](const Count& each) { return each.word == word; });
    if (count != kCounts.end()) {
      if (const auto value = number_in(number, word, rest, count->least, count->most))
        out_.bounds.*count->field = *value;
    } else if (word == "mistake") {
      const auto mistake = raft::mistake_of(name);
      if (!mistake) return complain(number, "there is no mistake '" + shown(rest) + "'");
      out_.bounds.mistakes.set(*mistake, true);
    } else if (word == "disks") {
      disks(number, name);
    } else if (word == "pre-vote") {
      out_.bounds.pre_vote = true;
    } else if (word == "single-entries") {
      out_.bounds.single_entries = true;
    } else if (word == "boot") {
      boot(number, rest);
    } else if (word == "goal") {
      goal(number, rest);
    } else if (word == "fewest") {
      fewest(number, rest);
    } else {
      complain(number,
               "expected nodes, elections, writes, crashes, duplicates, changes, transfers, "
               "compactions, reads, disks, single-entries, pre-vote, mistake, boot, rules, goal "
               "or fewest, found '" +
                   shown(word) + "'");
    }
  }

  static std::string shown(std::string_view text) {
    return std::string(characters::beginning(text, 40));
  }

  std::optional<std::uint64_t> number_in(std::size_t line, const std::string& word,
                                         std::string_view text, std::uint64_t least,
                                         std::uint64_t most) {
    const auto value = scenario::to_number(text);
    if (value && *value >= least && *value <= most) return value;
    complain(line, word + " expects a number from " + std::to_string(least) + " to " +
                       std::to_string(most) + ", found '" + shown(text) + "'");
    return std::nullopt;
  }

  void disks(std::size_t line, std::string_view kind) {
    Bounds& bounds = out_.bounds;
    slow_disks_ = kind == "slow";
    bounds.lost_disks = kind == "lost";
    if (kind != "sure" && kind != "slow" && kind != "lost") {
      complain(line,
               "disks are sure (what is written stays), slow (it stays once the disk has stored "
               "it) or lost (a crash takes the disk along), found '" +
                   shown(kind) + "'");
    }
  }

  void boot(std::size_t line, std::string_view rest) {
    const std::string text = "boot " + std::string(rest);
    const scenario::ParsedLine parsed = scenario::parse_line(text, file_, line);
    if (!parsed.statement)
      return complain(line, parsed.error ? parsed.error->message.english() : "");
    const auto& state = std::get<sim::Boot>(parsed.statement->what);
    const auto same_node = [&state](const auto& other) { return other.second.node == state.node; };
    if (std::any_of(boots_.begin(), boots_.end(), same_node))
      return complain(line, "this node has a boot line already");
    boots_.emplace_back(line, state);
    out_.boot += text + "\n";
  }

  void goal(std::size_t line, std::string_view text) {
    if (!out_.goal.source.empty()) return complain(line, "a puzzle has one goal");
    out_.goal.source = std::string(text);
    out_.goal_line = line;
    std::string_view rest = text;
    const std::string word = take_keyword(rest);
    if (word == "violation") {
      out_.goal.violation = check::property_of(characters::in_small_letters(rest));
      if (!out_.goal.violation) complain(line, "there is no check '" + shown(rest) + "'");
    } else if (word == "refused") {
      out_.goal.refused = explore::defence_of(characters::in_small_letters(rest));
      if (out_.goal.refused) return;
      std::string what = "there is no rule '" + shown(rest) + "'; there is";
      for (const std::string_view name : explore::defence_names()) what += " " + std::string(name);
      complain(line, what);
    } else {
      auto predicate = scenario::parse_predicate(text);
      if (!predicate) {
        return complain(line, "a goal is violation CHECK, refused RULE or a predicate; " +
                                  predicate.error().message);
      }
      if (const Status known = explore::check_goal(*predicate); !known)
        return complain(line, known.error().message);
      out_.goal.predicate = *std::move(predicate);
    }
  }

  void fewest(std::size_t line, std::string_view rest) {
    const std::string number = take_keyword(rest);
    out_.proven = rest != "known";
    if (!rest.empty() && out_.proven)
      complain(line, "fewest expects a number, and `known` after it if it is not proven");
    if (const auto value = number_in(line, "fewest", number, 1, kMostMoves)) out_.fewest = *value;
  }

  void read_moves(const Block& block, std::vector<MoveLine>& out) {
    if (!out.empty()) complain(block.line, "a puzzle has one block of these");
    each_line(block, [&](std::size_t number, std::string_view line) {
      const scenario::ParsedLine parsed = scenario::parse_line(line, file_, number);
      if (parsed.error) {
        return complain(
            number, std::to_string(parsed.error->column) + ": " + parsed.error->message.english());
      }
      const auto* command =
          parsed.statement ? std::get_if<sim::Command>(&parsed.statement->what) : nullptr;
      if (command == nullptr)
        return complain(number, "only moves are allowed here, and passing time is not a move");
      out.push_back({number, std::string(line), *command});
    });
  }

  // Checks that nothing is missing, and adds the moves of the `before` block to the bounds.
  void finish() {
    if (block_line_ == 0) return complain(1, "expected a block `puzzle`");
    if (out_.goal.source.empty()) return complain(block_line_, "goal is missing");
    if (out_.task.empty()) {
      return complain(block_line_, "expected a block `task`: what should the player achieve?");
    }
    // `fewest` and the solution may both be missing. `lesson check` finds them for the author.
    if (out_.fewest == 0 && !out_.solution.empty()) {
      return complain(block_line_, "fewest is missing");
    }
    Bounds& bounds = out_.bounds;
    for (const auto& [line, state] : boots_) {
      if (const Status fits = sim::check_boot(state, bounds.nodes); !fits)
        return complain(line, fits.error().message);
    }
    for (const MoveLine& move : out_.before) {
      if (std::holds_alternative<sim::Campaign>(move.command)) ++bounds.campaigns;
      if (std::holds_alternative<sim::Crash>(move.command)) ++bounds.crashes;
      if (std::holds_alternative<sim::Duplicate>(move.command)) ++bounds.duplicates;
      if (std::holds_alternative<sim::Change>(move.command)) ++bounds.changes;
      if (std::holds_alternative<sim::Transfer>(move.command)) ++bounds.transfers;
      if (std::holds_alternative<sim::Compact>(move.command)) ++bounds.compactions;
      const auto* request = std::get_if<sim::Request>(&move.command);
      if (request == nullptr) continue;
      ++(request->operation == sim::Operation::kPut ? bounds.writes : bounds.reads);
    }
    bounds.sure_disks = !slow_disks_;
    bounds.each_sync = slow_disks_;
    // A duplicate of the message that transfers leadership may start another election.
    bounds.terms =
        bounds.campaigns + bounds.transfers + (bounds.transfers > 0 ? bounds.duplicates : 0);
    bounds.entries = bounds.terms + bounds.writes + bounds.changes + bounds.compactions;
    if (bounds.campaigns == 0) return complain(block_line_, "elections is missing");
    if (bounds.terms > explore::kMostTerms || bounds.entries > explore::kMostEntries) {
      return complain(block_line_,
                      "with what was done before there may be " +
                          std::to_string(explore::kMostTerms) + " elections and transfers, and " +
                          std::to_string(explore::kMostEntries) + " with writes and changes");
    }
    if (out_.goal.violation) bounds.ends = explore::only(*out_.goal.violation);
    if (out_.goal.predicate) bounds.ends = 0;
  }

  const std::string text_;
  const std::string& file_;
  Puzzle out_;
  std::vector<Complaint> complaints_;
  std::size_t block_line_ = 0;  // line of the `puzzle` block; 0: not seen yet
  bool slow_disks_ = false;
  std::vector<std::pair<std::size_t, sim::Boot>> boots_;  // each with its line
};

std::string joined(const std::vector<MoveLine>& moves) {
  std::string out;
  for (const MoveLine& move : moves) out += move.text + "\n";
  return out;
}

}  // namespace

bool Puzzle::is_about_logs() const {
  if (bounds.writes + bounds.changes > 0 || !boot.empty()) return true;
  if (goal.predicate) return goal.source.find("log ") != std::string::npos;
  return goal.violation != check::Property::kElectionSafety &&
         goal.refused != explore::Defence::kSecondVote;
}

bool Puzzle::is_about_stores() const {
  return bounds.writes > 0 && (goal.violation == check::Property::kAppliedEqualsLog ||
                               goal.violation == check::Property::kLinearizability);
}

bool is_puzzle(std::string_view text) {
  const std::string plain = lesson::normalised(text);
  for (const std::string_view whole : lines_of(plain)) {
    const std::string_view line = trimmed(whole);
    std::string_view word = line;
    while (!word.empty() && (word.front() == '`' || word.front() == '~')) word.remove_prefix(1);
    const std::string meant =
        characters::in_small_letters(trimmed(characters::with_plain_blanks(word)));
    if (line.size() - word.size() >= 3 && meant == "puzzle") return true;
  }
  return false;
}

Parsed parse_puzzle(std::string_view text, const std::string& file) {
  return Reader(lesson::normalised(text), file).read();
}

std::vector<std::string> differences(const Puzzle& original, const Puzzle& translation) {
  std::vector<std::string> out;
  const auto differ = [&](const std::string& what) {
    out.push_back(lesson::at_line(translation.file, translation.goal_line,
                                  what + " than in " + original.file));
  };
  const bool same_rules =
      original.bounds == translation.bounds && original.boot == translation.boot &&
      original.goal.source == translation.goal.source && original.fewest == translation.fewest &&
      original.proven == translation.proven;
  if (!same_rules) differ("the block `puzzle` says other things");
  if (joined(original.before) != joined(translation.before))
    differ("the block `before` has other moves");
  if (joined(original.solution) != joined(translation.solution))
    differ("the block `solution` has other moves");
  if (original.hints.size() != translation.hints.size()) differ("there are more or fewer hints");
  return out;
}

}  // namespace puzzle
