// Parses a lesson file.
#include <algorithm>
#include <iterator>
#include <utility>

#include "app/simulation/scenario/parser.h"
#include "app/simulation/session/carried_core.h"
#include "app/support/characters/meant.h"
#include "app/support/characters/shortened.h"
#include "app/support/characters/unicode.h"
#include "app/teaching/lesson/blocks.h"
#include "app/teaching/lesson/deed.h"
#include "app/teaching/lesson/lecturer_notes.h"
#include "app/teaching/lesson/lines.h"

namespace lesson {
namespace {

// Finds the first control character or invalid UTF-8 byte.
std::optional<Complaint> not_text(std::string_view text) {
  for (std::size_t i = 0; i < text.size();) {
    const auto byte = static_cast<unsigned char>(text[i]);
    if ((byte < 0x20 && byte != '\n' && byte != '\t') || byte == 0x7F) {
      return Complaint{line_of(text, i),
                       "a control character is not allowed here: byte " + std::to_string(byte)};
    }
    const std::size_t length = characters::character_at(text, i).bytes;
    if (length == 0) return Complaint{line_of(text, i), "a byte that is not UTF-8"};
    i += length;
  }
  return std::nullopt;
}

// All command blocks are parsed as one script, in which each line keeps its number from the file.
// This statement is inserted after the first block, to end the script's header there.
constexpr std::string_view kEndOfHeader = "say \".\"";

class LessonReader {
 public:
  LessonReader(std::string text, const std::string& file, Medium medium)
      : text_(std::move(text)), file_(file), medium_(medium) {
    lesson_.file = file;
  }

  Parsed read() && {
    read_structure();
    if (complaints_.empty() && error_.empty()) read_script();
    if (complaints_.empty() && error_.empty()) check_steps();
    Parsed out{std::nullopt, errors_of(file_, complaints_)};
    if (!error_.empty()) out.errors.push_back(error_);
    if (out.errors.empty()) out.lesson = std::move(lesson_);
    return out;
  }

 private:
  void complain(std::size_t line, std::string what) {
    complaints_.emplace_back(line, std::move(what));
  }

  void read_structure() {
    if (text_.size() > kMaxLessonBytes) {
      return complain(1, "is larger than " + std::to_string(kMaxLessonBytes >> 10) +
                             " KiB, the limit for a lesson");
    }
    if (const auto wrong = not_text(text_)) return complaints_.push_back(*wrong);
    FrontMatter front = read_front_matter(text_, complaints_);
    lesson_.title = std::move(front.title);
    lesson_.goal = std::move(front.goal);
    lesson_.minutes = front.minutes;
    lesson_.needs = std::move(front.needs);
    lesson_.names = std::move(front.names);
    lesson_.card = std::move(front.card);
    lesson_.close_ups = front.close_ups;
    has_beats_ = front.beats;
    auto blocks = parse_markdown(after_lines(text_, front.lines), file_, front.lines + 1);
    if (!blocks) {
      error_ = blocks.error().message;
      return;
    }
    for (Block& block : *blocks) take(std::move(block));
    if (!headed_)
      complain(1, "a lesson has steps: headings of level 2, such as ## Look at the ring");
    if (headed_ && lesson_.card.step > lesson_.steps.size()) {
      complain(1, "picture names step " + std::to_string(lesson_.card.step) + ", but there are " +
                      std::to_string(lesson_.steps.size()));
    }
  }

  Step& step(std::size_t line) {
    // Text before the first heading becomes a step with the lesson's title.
    if (lesson_.steps.empty()) lesson_.steps.push_back({line, lesson_.title, {}, {}, {}});
    return lesson_.steps.back();
  }

  void take(Block block) {
    const bool heading = block.kind == BlockKind::kHeading && block.depth == 0;
    if (heading && block.level == 2) {
      headed_ = true;
      lesson_.steps.push_back({block.line, std::string(trimmed(plain(block.text))), {}, {}, {}});
      lesson_.steps.back().heading = std::move(block.text);
      if (lesson_.steps.back().title.empty())
        complain(block.line, "the heading of a step is empty");
      return;
    }
    // Skip a level 1 heading at the top. It only repeats the title for readers on the web.
    if (heading && block.level == 1 && lesson_.steps.empty()) return;
    if (block.kind == BlockKind::kCode && block.fenced && take_code(block)) return;
    if (has_beats_ && block.kind == BlockKind::kParagraph && block.depth == 0 &&
        !is_for_readers(block.text))
      begin_beat(step(block.line));
    take_prose(std::move(block));
  }

  // The first beat also has the blocks above its sentence. A task stays in one beat.
  static void begin_beat(Step& to) {
    if ((to.by_hand() != nullptr && to.goal() == nullptr) ||
        (to.beats.empty() && !parts_of<Prose>(to).empty()))
      return;
    to.beats.push_back(to.beats.empty() ? 0 : to.parts.size());
    to.parts.emplace_back(Prose{});
  }

  void take_prose(Block block) {
    std::vector<Part>& parts = step(block.line).parts;
    if (parts.empty() || !std::holds_alternative<Prose>(parts.back())) parts.emplace_back(Prose{});
    std::get<Prose>(parts.back()).blocks.push_back(std::move(block));
  }

  // Reads a special block, such as `raft` or `goal`. Returns false if the block is plain code.
  bool take_code(const Block& block) {
    if (!block.closed) {
      complain(block.line, "the block that begins here has no closing fence");
      return true;
    }
    const std::string info =
        characters::in_small_letters(characters::with_plain_blanks(trimmed(block.info)));
    const std::size_t blank = std::min(info.find_first_of(" \t"), info.size());
    const std::string word = info.substr(0, blank);
    const std::string_view rest = trimmed(std::string_view(info).substr(blank));
    if (!is_special(word)) return false;
    if (block.depth != 0) {
      complain(block.line, "a block `" + word + "` must not be inside a list or quote");
      return true;
    }
    if (word == "raft" && rest == "opening") {
      if (lesson_.opening) complain(block.line, "the lesson has a block `raft opening` already");
      lesson_.opening = read_opening(block, file_, complaints_);
      return true;
    }
    if (word == "raft" && rest == "step") {
      if (lesson_.way_in) complain(block.line, "the lesson has a block `raft step` already");
      lesson_.way_in = read_way_in(block, file_, complaints_);
      return true;
    }
    if (word == "raft" && rest == "core") {
      take_core(block);
      return true;
    }
    Step& to = step(block.line);
    if (word == "raft") {
      take_commands(block, rest, to);
    } else if (!rest.empty()) {
      complain(block.line, "expected nothing after " + word + ", found '" +
                               characters::shortened(rest, 40) + "'");
    } else if (word == "goal") {
      if (to.goal()) complain(block.line, "the step has a goal already; begin another step");
      to.parts.emplace_back(read_goal(block, file_, complaints_));
    } else if (word == "hint") {
      to.parts.emplace_back(read_hint(block, file_, complaints_));
    } else if (word == "predict") {
      Predict predict = read_predict(block, file_, complaints_);
      predict.step = lesson_.steps.size() - 1;
      predict.index = predicts_++;
      to.parts.emplace_back(std::move(predict));
    } else if (word == "slider") {
      to.parts.emplace_back(read_slider(block, file_, complaints_));
    } else if (word == "cover") {
      to.parts.emplace_back(read_cover(block, complaints_));
    } else {
      to.parts.emplace_back(read_focus(block, complaints_));
    }
    return true;
  }

  void take_core(const Block& block) {
    if (lesson_.core) complain(block.line, "the lesson has a block `raft core` already");
    auto core = session::read_carried_core(block.code);
    if (!core) {
      return complain(block.line, "the block `raft core` is damaged: " + core.error().message +
                                      ". Draft the lesson again from its recording");
    }
    lesson_.core = *std::move(core);
  }

  void take_commands(const Block& block, std::string_view how, Step& to) {
    if (const auto notes = notes_for("raft " + std::string(how)); notes || how == "wall") {
      for (Block& each : read_hint(block, file_, complaints_).blocks) {
        each.notes_for = notes.value_or(NotesFor::kStep);
        (notes ? to.notes : to.wall).push_back(std::move(each));
      }
      return;
    }
    if (how == "answers") {
      for (const std::string_view line : lines_of(block.code)) {
        if (!trimmed(line).empty()) to.answers.emplace_back(trimmed(line));
      }
      return;
    }
    if (how == "window" || how == "page") {
      std::vector<Block> prose = read_hint(block, file_, complaints_).blocks;
      if ((how == "page") != (medium_ == Medium::kPage)) return;
      for (Block& each : prose) {
        each.at_desk = how == "window";
        take_prose(std::move(each));
      }
      return;
    }
    Commands commands{Doing::kShown, block.line, block.code, {}};
    if (how == "do") {
      commands.doing = Doing::kByHand;
    } else if (how == "hidden") {
      commands.doing = Doing::kHidden;
    } else if (!how.empty()) {
      return complain(
          block.line,
          "expected nothing, do, hidden, notes, notes slide, notes answer, wall, window, "
          "page, answers, opening, step or core after raft, found '" +
              characters::shortened(how, 40) + "'");
    }
    const bool by_hand = commands.doing == Doing::kByHand;
    if (by_hand && to.by_hand())
      return complain(block.line, "the step has a block `raft do` already; begin another step");
    const std::vector<std::string_view> lines = lines_of(block.code);
    script_.resize(std::max(script_.size(), block.line + lines.size() + 1));
    for (std::size_t i = 0; i < lines.size(); ++i) {
      script_[block.line + i] = lines[i];
      const auto parsed = scenario::parse_line(lines[i]);
      if (parsed.error) {
        complain(block.line + 1 + i,
                 std::to_string(parsed.error->column) + ": " + parsed.error->message.english());
      }
    }
    if (end_of_header_ == 0) {
      end_of_header_ = by_hand ? block.line : block.line + lines.size() + 1;
      script_[end_of_header_ - 1] = kEndOfHeader;
    }
    to.parts.emplace_back(std::move(commands));
  }

  void read_script() {
    std::string script;
    for (const std::string& line : script_) script += line + '\n';
    auto parsed = scenario::parse_script(script, file_);
    if (!parsed) {
      error_ = parsed.error().message;
      return;
    }
    lesson_.config = parsed->config;
    lesson_.nodes_given = parsed->nodes_given;
    lesson_.disk_images = parsed->disk_images;
    auto next = parsed->statements.begin();
    for (Step& to : lesson_.steps) {
      for (Part& part : to.parts) {
        auto* commands = std::get_if<Commands>(&part);
        if (!commands) continue;
        const std::size_t end = commands->line + 1 + lines_of(commands->source).size();
        for (; next != parsed->statements.end() && next->place.line <= end; ++next) {
          if (next->place.line != end_of_header_) commands->statements.push_back(std::move(*next));
        }
      }
    }
  }

  void check_deed(const Step& step) {
    const auto deed = step.goal() == nullptr ? std::nullopt : deed_of(*step.goal());
    if (!deed) return;
    const auto does_it = [&](const scenario::Statement& statement) {
      const auto* command = std::get_if<sim::Command>(&statement.what);
      return command != nullptr && counts_as(*command, *deed);
    };
    const Commands* answer = step.by_hand();
    if (!answer || std::none_of(answer->statements.begin(), answer->statements.end(), does_it))
      complain(step.goal()->line, "a goal with did needs a block `raft do` that has its command");
  }

  void check_steps() {
    const Predict* open = nullptr;  // the first question that no commands have followed yet
    const Cover* cover = nullptr;   // the last cover that no question has followed yet
    for (const Step& step : lesson_.steps) {
      for (const Part& part : step.parts) {
        if (const auto* covers = std::get_if<Cover>(&part)) cover = covers;
        if (std::holds_alternative<Predict>(part)) cover = nullptr;
        if (const auto* predict = std::get_if<Predict>(&part); predict && !open) open = predict;
        if (std::holds_alternative<Commands>(part)) open = nullptr;
      }
      check_deed(step);
      const Commands* answer = step.by_hand();
      if (!answer && step.goal() != nullptr && !step.goal()->others.empty())
        complain(step.goal()->line, "try: needs a block `raft do` with the right move");
      if (!answer) continue;
      if (!step.goal()) {
        complain(answer->line,
                 "`raft do` needs a block `goal` in its step: when has the student done it?");
      }
      if (answer->statements.empty()) {
        complain(answer->line, "the model answer has no command");
      }
    }
    if (cover) complain(cover->line, "a cover is for the next question, and none follows");
    if (!open) return;
    for (const Choice& choice : open->choices) {
      if (choice.holds)
        return complain(choice.line,
                        "holds: is tested after the next block of commands, and none follows");
    }
  }

  const std::string text_;
  const std::string& file_;
  const Medium medium_;
  Lesson lesson_;
  std::vector<Complaint> complaints_;
  std::string error_;                // from the Markdown or script parser, with file and line
  std::vector<std::string> script_;  // [i] is line i + 1
  std::size_t end_of_header_ = 0;    // the line of kEndOfHeader; 0: no commands yet
  std::size_t predicts_ = 0;
  bool headed_ = false, has_beats_ = false;
};

}  // namespace

const Goal* Step::goal() const {
  for (const Part& part : parts) {
    if (const auto* goal = std::get_if<Goal>(&part)) return goal;
  }
  return nullptr;
}

const Commands* Step::by_hand() const {
  for (const Part& part : parts) {
    const auto* commands = std::get_if<Commands>(&part);
    if (commands && commands->doing == Doing::kByHand) return commands;
  }
  return nullptr;
}

std::vector<Beat> beats_of(const Lesson& lesson) {
  std::vector<Beat> all;
  for (std::size_t number = 0; number < lesson.steps.size(); ++number) {
    const Step& step = lesson.steps[number];
    all.push_back({number, 0, step.parts.size()});
    for (std::size_t i = 1; i < step.beats.size(); ++i)
      all.push_back({number, step.beats[i], std::exchange(all.back().end, step.beats[i])});
  }
  return all;
}

const Text* sentence_of(const Lesson& lesson, const Beat& beat) {
  const Step& step = lesson.steps[beat.step];
  for (std::size_t part = beat.first; !step.beats.empty() && part < beat.end; ++part) {
    if (const auto* prose = std::get_if<Prose>(&step.parts[part])) return &prose->blocks[0].text;
  }
  return nullptr;
}

Parsed parse_lesson(std::string_view text, const std::string& file, Medium medium) {
  return LessonReader(normalised(text), file, medium).read();
}

RAFTARIUM_COMPILE_HERE(Lesson);

}  // namespace lesson
