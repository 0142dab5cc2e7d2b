#include "app/teaching/lesson/text_play.h"

#include <algorithm>
#include <utility>

#include "app/simulation/cluster/dialect.h"
#include "app/simulation/scenario/parser.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/scenario/text.h"
#include "app/simulation/session/narration.h"
#include "app/support/characters/meant.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/older_rules.h"
#include "app/teaching/lesson/picture_advice.h"
#include "app/teaching/lesson/play.h"
#include "app/teaching/lesson/terminal_text.h"
#include "app/teaching/lesson/typed.h"
#include "app/teaching/lesson/verdict.h"
#include "app/teaching/lesson/walkthrough.h"

namespace lesson {
namespace {

// Quotes a path that a shell would split or expand. Windows' cmd knows only double quotes.
std::string as_argument(const std::string& path) {
  if (path.find_first_of(" \t'&;|<>()*?[]{}#$`\"!") == std::string::npos) return path;
  if (path.find_first_of("$`\"!") == std::string::npos) return '"' + path + '"';
  std::string quoted = "'";
  for (const char c : path) quoted += c == '\'' ? std::string(R"('\'')") : std::string(1, c);
  return quoted + "'";
}

// The prompts in one language. {1}, {2}, … are placeholders.
struct Words {
  std::string_view title, heading, goal, reached, choose, right, wrong, right_is, go_on, task, hint,
      no_hint, shown, hidden, score, over;
};

constexpr Words kEnglish = {
    "{1} ({2} minutes)",
    "== Step {1} of {2}: {3}",
    "Goal: {1}",
    "Goal reached: {1}",
    "Your prediction, a letter; Enter alone goes on without one:",
    "Right.",
    "Not quite.",
    "Right is {1}) {2}.",
    "Enter goes on.",
    "Type commands, or a move's number. Enter alone shows how, `hint` helps.",
    "Hint:",
    "There is no hint here.",
    "This is how:",
    "Hidden so far was:",
    "Predicted right: {1} of {2}",
    "That was the lesson."};

constexpr Words kChinese = {"{1}（{2} 分钟）",
                            "== 第 {1} 步，共 {2} 步：{3}",
                            "目标：{1}",
                            "目标已达成：{1}",
                            "你的预测，输入字母；只按回车则跳过：",
                            "正确。",
                            "不对。",
                            "正确的是 {1}) {2}。",
                            "按回车继续。",
                            "输入命令或某一步的编号。只按回车会演示做法，输入 `hint` 看提示。",
                            "提示：",
                            "这里没有提示。",
                            "做法如下：",
                            "之前隐藏的是：",
                            "预测正确：{2} 题中 {1} 题",
                            "课程到此结束。"};

std::string filled(std::string_view pattern, const std::vector<std::string>& values) {
  return words::filled(pattern, values);
}

// Narrates the effects of a hidden block, but not its commands.
class Teller : public session::Narrator {
 public:
  using Narrator::Narrator;

  void on_begin(const scenario::Statement& statement, const sim::Position& at) override {
    if (!hidden) Narrator::on_begin(statement, at);
  }
  void on_done(const scenario::Statement& statement, const sim::Position& at, bool done) override {
    if (!hidden) Narrator::on_done(statement, at, done);
    flush();
  }

  bool hidden = false;
};

class TextPlayer {
 public:
  TextPlayer(const Lesson& lesson, session::Session session, std::istream& in,
             const std::function<void(std::string_view)>& out, const TextOptions& options)
      : words_(options.language == "zh" ? kChinese : kEnglish),
        walk_(lesson),
        session_(std::move(session)),
        in_(in),
        out_(out),
        width_(options.width),
        name_(options.name.empty() ? lesson.file : options.name),
        teller_(out) {
    session_.set_listener(&teller_);
    walk_.on_block = [this](const Commands* block) {
      teller_.hidden = block && block->doing == Doing::kHidden;
    };
  }

  Status run() {
    const Lesson& lesson = walk_.lesson();
    prose(filled(words_.title, {lesson.title, std::to_string(lesson.minutes)}));
    prose(lesson.goal);
    prose(sim::dialect_words(lesson.config.dialect()).text());
    if (const words::Phrase old = old_rules_words(lesson.config.rules); !old.empty())
      prose(old.text());
    heading(0);
    RAFT_TRY(walk_.begin(session_));
    while (true) {
      RAFT_TRY(play_step());
      if (walk_.finished()) break;
      // A terminal keeps what it has shown, so the beats of a step follow without a pause.
      if (walk_.beats()[walk_.beat() + 1].first == 0) {
        prose(words_.go_on);
        (void)ask();
        told_ = 0;
        heading(walk_.step() + 1);
      } else {
        tell_parts(walk_.shown_parts() + 1);
      }
      RAFT_TRY(walk_.next(session_));
    }
    summary();
    return in_.ended();
  }

 private:
  void line(std::string_view text) { out_(scenario::printable(text)); }
  void lines(const std::vector<std::string>& all) {
    for (const std::string& text : all) line(text);
  }
  void prose(std::string_view text) {
    line("");
    lines(wrapped(text, width_));
  }

  // Reads one line from the learner. Returns nullopt at the end of the input.
  std::optional<std::string> ask() {
    const auto text = in_.line();
    return text ? std::optional(std::string(trimmed(*text))) : std::nullopt;
  }

  // Prints the step's heading. Call it before the step's blocks are played, so that their narration
  // follows the heading.
  void heading(std::size_t step) {
    const std::vector<Step>& steps = walk_.lesson().steps;
    prose(filled(words_.heading,
                 {std::to_string(step + 1), std::to_string(steps.size()), steps[step].title}));
  }

  Status play_step() {
    const Step& step = walk_.shown_step();
    while (true) {
      tell_verdicts();
      tell_parts(walk_.shown_parts());
      if (walk_.waits() == Waits::kNothing) return ok();
      if (walk_.waits() == Waits::kAnswer) {
        RAFT_TRY(predict(*walk_.asked()));
      } else {
        RAFT_TRY(task(step));
        prose(filled(words_.reached, {goal_text()}));
      }
    }
  }

  // Prints the prose and the sliders before part `end` that it has not printed yet.
  void tell_parts(std::size_t end) {
    const Step& step = walk_.shown_step();
    for (; told_ < end; ++told_) {
      if (const auto* blocks = std::get_if<Prose>(&step.parts[told_])) {
        line("");
        print_blocks(blocks->blocks);
      } else if (const auto* slider = std::get_if<Slider>(&step.parts[told_])) {
        line("");
        lines(for_terminal(*slider, width_));
      }
    }
  }

  static std::string letter(std::size_t choice) {
    return std::string(1, static_cast<char>('A' + choice % 26));
  }

  static std::optional<std::size_t> choice_of(std::string_view text, std::size_t choices) {
    if (text.size() != 1) return std::nullopt;
    const char c = text.front();
    std::size_t choice = choices;
    if (c >= 'a' && c <= 'z') choice = static_cast<std::size_t>(c - 'a');
    if (c >= 'A' && c <= 'Z') choice = static_cast<std::size_t>(c - 'A');
    if (c >= '1' && c <= '9') choice = static_cast<std::size_t>(c - '1');
    if (choice >= choices) return std::nullopt;
    return choice;
  }

  Status predict(const Predict& predict) {
    prose("? " + for_terminal(predict.question));
    for (std::size_t i = 0; i < predict.choices.size(); ++i) {
      line("  " + letter(i) + ") " + for_terminal(predict.choices[i].text));
    }
    std::optional<std::size_t> choice;
    while (!choice) {
      line(words_.choose);
      const auto text = ask();
      if (!text || text->empty()) break;
      choice = choice_of(characters::as_meant(*text), predict.choices.size());
    }
    open_.push_back({&predict, choice});
    return choice ? walk_.answer(session_, *choice) : walk_.pass(session_);
  }

  // Prints right or wrong for each question that the run has decided since the last call.
  void tell_verdicts() {
    std::erase_if(open_, [this](const Answered& answered) {
      const auto& [predict, choice] = answered;
      if (!walk_.decided(*predict)) return false;
      tell_verdict(predict->choices, choice);
      if (const std::string remark = contradiction(*predict); !remark.empty()) prose(remark);
      return true;
    });
  }

  void tell_verdict(const std::vector<Choice>& choices, std::optional<std::size_t> chosen) {
    if (chosen && choices[*chosen].right)
      return comment(std::string(words_.right), choices[*chosen]);
    if (chosen) comment(std::string(words_.wrong), choices[*chosen]);
    const auto right =
        std::find_if(choices.begin(), choices.end(), [](const Choice& one) { return one.right; });
    if (right == choices.end()) return;
    const auto number = static_cast<std::size_t>(right - choices.begin());
    comment(filled(words_.right_is, {letter(number), for_terminal(right->text)}), *right);
  }

  void comment(const std::string& verdict, const Choice& choice) {
    const std::string text = for_terminal(choice.comment);
    prose(verdict + (text.empty() ? "" : " " + text));
  }

  std::string goal_text() const {
    return for_terminal(goal_sentence(*walk_.shown_step().goal(), walk_.attempt()->task()));
  }

  // Prints the buttons that can be pressed, with numbers from 1. Returns their moves.
  std::vector<std::size_t> offer_moves(bool has_seen_hint) {
    const Attempt& attempt = *walk_.attempt();
    std::vector<std::size_t> moves;
    if (attempt.is_out_of_reach()) {
      prose(out_of_reach_words() + " " + words::tr("Type `back` to go one move back."));
      return moves;
    }
    for (const Offer& offer : offers_of(attempt.task(), attempt.made(), has_seen_hint)) {
      if (!offer.can_be_pressed()) continue;
      moves.push_back(offer.move);
      line("  " + std::to_string(moves.size()) + ") " +
           attempt.task().moves[offer.move].label.text());
    }
    return moves;
  }

  Status take_line(const std::string& text, const std::vector<std::size_t>& moves) {
    const std::string meant = characters::as_meant(text);
    if (meant == "back") return walk_.step_back(session_);
    if (const auto number = choice_of(meant, moves.size()))
      return walk_.press(session_, moves[*number]);
    RAFT_TRY_ASSIGN(const scenario::Statement statement, scenario::parse_statement(text));
    RAFT_TRY(leave_later_commands(session_));
    RAFT_TRY(execute_up_to(session_, statement, *walk_.shown_step().goal()));
    return walk_.follow(session_);
  }

  // Reads the learner's commands until the goal is reached.
  Status task(const Step& step) {
    prose(filled(words_.goal, {goal_text()}));
    line(words_.task);
    for (bool has_seen_hint = false; !walk_.attempt()->has_reached_goal();) {
      const std::vector<std::size_t> moves = offer_moves(has_seen_hint);
      const auto text = ask();
      if (!text || text->empty()) break;
      if (characters::as_meant(*text) == "hint") {
        hints(step);
        has_seen_hint = true;
        continue;
      }
      const Status done = take_line(*text, moves);
      if (walk_.waits() != Waits::kGoal) return done;
      if (!done) line(done.error().message);
    }
    if (!walk_.attempt()->has_reached_goal()) {
      if (step.by_hand()) prose(words_.shown);
    } else if (walk_.attempt()->has_own_commands()) {
      prose(own_run_words());
    }
    return walk_.show(session_);
  }

  void hints(const Step& step) {
    const std::vector<const Hint*> all = parts_of<Hint>(step);
    if (all.empty()) line(words_.no_hint);
    for (const Hint* hint : all) {
      line("");
      line(words_.hint);
      print_blocks(hint->blocks);
    }
  }

  void print_blocks(const std::vector<Block>& blocks) {
    lines(for_terminal(blocks, width_));
    for (const Block& block : blocks) {
      const std::string advice = advice_to_convert(block, walk_.lesson().file);
      if (!advice.empty()) lines(wrapped("[" + advice + "]", width_));
    }
  }

  void summary() {
    bool headed = false;
    for (const Commands* commands : parts_of<Commands>(walk_.lesson().steps)) {
      if (commands->doing != Doing::kHidden) continue;
      if (!std::exchange(headed, true)) prose(words_.hidden);
      for (const std::string_view text : lines_of(commands->source))
        line("    " + std::string(text));
    }
    if (const std::optional<WayIn>& way = walk_.lesson().way_in) {
      prose(words::tr("Look inside:") + " " + for_terminal(way->text));
      line("    raftarium explain " + as_argument(name_));
    }
    prose(words_.over);
    const Score score = walk_.score();
    if (score.asked == 0) return;
    line(filled(words_.score, {std::to_string(score.right), std::to_string(score.asked)}));
  }

  const Words& words_;
  Walkthrough walk_;
  session::Session session_;
  Typed in_;
  const std::function<void(std::string_view)>& out_;
  std::size_t width_;
  std::string name_;
  Teller teller_;
  struct Answered {
    const Predict* predict = nullptr;  // points into the lesson of `walk_`
    std::optional<std::size_t> choice;
  };
  std::vector<Answered> open_;  // questions whose verdict is not printed yet
  std::size_t told_ = 0;        // how many parts of the step are printed
};

}  // namespace

Status play_as_text(const Lesson& lesson, std::istream& in,
                    const std::function<void(std::string_view line)>& out,
                    const TextOptions& options) {
  const words::LanguageScope scope(options.language == "zh" ? words::Language::kChinese
                                                            : words::Language::kEnglish);
  RAFT_TRY_ASSIGN(session::Session session, boot(lesson));
  return TextPlayer(lesson, std::move(session), in, out, options).run();
}

}  // namespace lesson
