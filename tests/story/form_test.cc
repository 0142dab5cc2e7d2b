// Typing into a step: styles, lists, the wall, and the bytes that stay.
#include <gmock/gmock.h>

#include <algorithm>
#include <fstream>
#include <random>
#include <set>

#include "app/support/characters/meant.h"
#include "app/support/files/whole_file.h"
#include "app/teaching/lesson/library.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/outline/played.h"
#include "app/teaching/story/document/step_form.h"
#include "tests/seeds.h"
#include "tests/source_tree.h"
#include "tests/story/runs.h"

namespace story {
namespace {

using testing::HasSubstr;

const std::string kFormHead = "---\ntitle: T\ngoal: G\nminutes: 1\n---\n## One\n\n";

Document shipped(const std::string& name) {
  const std::string path = in_source_tree("lessons/" + name + ".md");
  return {*files::read_file(path, lesson::kMaxLessonBytes), path};
}

TextEditor& editor_of(StepForm& form, FieldKind kind) {
  return std::find_if(form.fields.begin(), form.fields.end(),
                      [kind](const TextField& field) { return field.kind == kind; })
      ->editor;
}

// Spells out each letter's style. Only a link shows on a blank.
std::string spelt(const std::string& marker, Letters letters) {
  for (Letter& letter : letters) {
    if (is_blank_sign(letter.sign)) letter.style = {.link = letter.style.link};
  }
  std::string out = marker + "|";
  for (const lesson::Span& span : spans_of(letters)) {
    out += std::string("{") + (span.strong ? "b" : "") + (span.emphasis ? "i" : "") +
           (span.code ? "c" : "") + span.link + ":" + span.text + "}";
  }
  return out + "\n";
}

// Leaves out the numbers of items, because a block between two lists is not in the field.
std::string shown_by(const std::vector<lesson::Block>& blocks) {
  std::string out;
  for (const lesson::Block& block : blocks) {
    if (block.at_desk || block.text.empty() || block.kind == lesson::BlockKind::kPicture) continue;
    out += spelt(block.marker.ends_with('.') ? "1." : block.marker, letters_of(block.text));
  }
  return out;
}

std::string typed_into(const StepForm& form, FieldKind kind) {
  std::string out;
  for (const TextField& field : form.fields) {
    if (field.kind != kind) continue;
    if (field.heading) out += spelt("", unstyled(field.headline).front().letters);
    for (const StyledParagraph& paragraph : tidied(field.editor.text())) {
      const char* const marker = paragraph.list == ListKind::kBullets ? "•" : "1.";
      out += spelt(paragraph.list == ListKind::kNone ? "" : marker, paragraph.letters);
    }
  }
  return out;
}

Letters flat(const StyledText& text) {
  Letters all;
  for (const StyledParagraph& paragraph : text) {
    all.insert(all.end(), paragraph.letters.begin(), paragraph.letters.end());
    all.push_back({'\n'});
  }
  return all;
}

std::ptrdiff_t offset_of(const StyledText& text, TextPlace place) {
  for (std::size_t i = 0; i < place.paragraph; ++i) place.letter += text[i].letters.size() + 1;
  return static_cast<std::ptrdiff_t>(place.letter);
}

// Also checks that the letters outside the selection keep their styles.
void edit_at_random(TextEditor& editor, std::mt19937_64& random, bool sentence) {
  const std::vector<std::string> typed = {
      "word", " and ", "**",     "_",    "`",   "``` ",   "\n",    "a\nb",   "- ",     "1. ",
      "# ",   "> ",    "[a](b)", "!",    "\\",  "中文，", "&amp;", "<!-- ",  "\u00A0", "\u200B",
      "“(",   "---",   "===",    "    ", "~~~", "2) ",    "🎉",     "stop: ", "."};
  const auto below = [&](std::size_t count) { return static_cast<std::size_t>(random() % count); };
  const std::size_t paragraph = below(editor.text().size());
  const std::size_t size = editor.text()[paragraph].letters.size();
  const std::size_t letter = below(3) == 0 ? size * below(2) : below(size + 1);
  editor.move_to({paragraph, letter});
  if (below(2) == 0) editor.move_to({paragraph + below(8) / 7, letter + below(20)}, true);
  if (below(30) == 0) editor.select_all();
  const Letters before = flat(editor.text());
  const std::ptrdiff_t from = offset_of(editor.text(), editor.selection().first),
                       to = offset_of(editor.text(), editor.selection().second);
  std::string middle = plain_of(Letters(before.begin() + from, before.begin() + to));
  const std::size_t kind = below(10);
  if (kind < 3) {
    editor.toggle(
        std::array{&LetterStyle::strong, &LetterStyle::emphasis, &LetterStyle::code}[kind]);
  } else if (kind == 3 && editor.selects()) {
    editor.set_link(std::array{"", "https://example.org/c_(d)?e&amp;f", "a b`<.md"}[below(3)]);
  } else if (kind == 4) {
    editor.toggle(below(2) == 0 ? ListKind::kBullets : ListKind::kNumbers);
  } else if (kind == 5 && editor.selects()) {
    editor.erase(-1);
    middle.clear();
  } else {
    middle = typed[below(typed.size())];
    const bool may_differ = sentence || (middle == "\n" && size == 0);
    editor.type(middle);
    if (may_differ) return;
  }
  const Letters after = flat(editor.text());
  const std::ptrdiff_t tail = std::ssize(before) - to;
  ASSERT_GE(std::ssize(after), from + tail);
  EXPECT_TRUE(std::equal(before.begin(), before.begin() + from, after.begin()));
  EXPECT_TRUE(std::equal(before.end() - tail, before.end(), after.end() - tail));
  EXPECT_EQ(plain_of(Letters(after.begin() + from, after.end() - tail)), middle);
}

// Returns a line that was not edited, and is not in the form's text at its turn.
std::string lost_line(const StepForm& form, const std::string& written) {
  std::set<std::size_t> edited;
  for (const TextField& field : form.fields) {
    const StyledText now = tidied(field.editor.text()), old = styled_of(field.paragraphs);
    const bool same_lists = markers_of(now) == markers_of(old);
    for (std::size_t i = 0; i < old.size(); ++i) {
      const bool moves = !same_lists && (old[i].list == ListKind::kNumbers || old[i].depth > 0);
      if (!moves && std::count(now.begin(), now.end(), old[i]) == 1) continue;
      const Piece& piece = field.paragraphs[i].piece;
      for (std::size_t line = piece.line; line < piece.end; ++line) edited.insert(line);
    }
  }
  for (const SourceStep& step : form.source().steps()) {
    for (const Piece& block : step.pieces) {
      if (block.info == "raft step") edited.insert(block.end - 2);
      const bool emptied = edited.contains(block.line + 1) && edited.contains(block.end - 2);
      if (block.fenced && emptied) edited.insert({block.line, block.end - 1});
    }
  }
  const std::vector<std::string_view> now = lesson::lines_of(written);
  auto next = now.begin();
  std::size_t number = 0;
  for (const std::string_view line : lesson::lines_of(form.source().text())) {
    if (edited.contains(++number) || line.empty()) continue;
    next = std::find(next, now.end(), line);
    if (next++ == now.end()) return std::string(line);
  }
  return "";
}

void check_random_edits(const std::string& lesson_text, std::uint64_t seed) {
  // The prose of web pages is no part of a form.
  std::string text = lesson_text;
  for (std::size_t at = 0; (at = text.find("```raft page", at)) != std::string::npos;)
    text.replace(at, std::string_view("```raft page").size(), "```raft window");
  const Source source(text);
  std::mt19937_64 random(seed);
  for (std::size_t step = 0; step < source.steps().size(); ++step) {
    StepForm form(source, step);
    ASSERT_EQ(form.text(), text);
    for (int edit = 0; edit < 14; ++edit) {
      TextField& field = form.fields[static_cast<std::size_t>(random() % form.fields.size())];
      edit_at_random(field.editor, random, field.kind == FieldKind::kWayIn);
    }
    const std::string written = form.text();
    const lesson::Parsed parsed = lesson::parse_lesson(written, "f.md");
    ASSERT_TRUE(parsed.lesson) << parsed.errors.front() << "\n" << written;
    ASSERT_EQ(parsed.lesson->steps.size(), source.steps().size()) << written;
    const lesson::Step& read = parsed.lesson->steps[step];
    std::string prose;
    for (const lesson::Prose* part : lesson::parts_of<lesson::Prose>(read))
      prose += shown_by(part->blocks);
    ASSERT_EQ(prose, typed_into(form, FieldKind::kProse)) << "step " << step + 1;
    ASSERT_EQ(shown_by(read.wall), typed_into(form, FieldKind::kWall)) << "step " << step + 1;
    std::vector<lesson::Block> of_step, of_slides;
    for (const lesson::Block& block : read.notes)
      (block.notes_for == lesson::NotesFor::kStep ? of_step : of_slides).push_back(block);
    ASSERT_EQ(shown_by(of_step), typed_into(form, FieldKind::kNotes)) << "step " << step + 1;
    ASSERT_EQ(shown_by(of_slides), typed_into(form, FieldKind::kSlideNotes)) << "step " << step + 1;
    if (const std::string sentence = typed_into(form, FieldKind::kWayIn); !sentence.empty()) {
      // This block has only plain blanks.
      ASSERT_EQ(characters::with_plain_blanks(spelt("", letters_of(parsed.lesson->way_in->text))),
                characters::with_plain_blanks(sentence));
    }
    ASSERT_EQ(lost_line(form, written), "") << "step " << step + 1;
  }
}

TEST(StepForm, RandomEditsOfShippedLessonsShowWhatWasTypedAndKeepAllOtherLines) {
  std::uint64_t seed = 0;
  for (const char* folder : {"lessons", "lessons/zh"}) {
    const auto paths = lesson::lessons_in(in_source_tree(folder));
    ASSERT_GT(paths->size(), 40U);
    for (const std::string& path : *paths) {
      for (std::uint64_t round = 0; round < seeds_wanted(1); ++round) {
        SCOPED_TRACE(path + ", seed " + std::to_string(++seed));
        ASSERT_NO_FATAL_FAILURE(
            check_random_edits(*files::read_file(path, lesson::kMaxLessonBytes), seed));
      }
    }
  }
}

TEST(StepForm, RandomEditsOfRareMarkdownShowWhatWasTyped) {
  const std::string text =
      kFormHead +
      "Two\nlines, and a  \nbreak.\n\n> A *quote*.\n>\n> More.\n\n### Small\n\n"
      "* one\n* two\n  1. inner\n  2. next\n* three\n\n<!-- mine -->\n\n"
      "4. four\n\n5. five\n\n```raft wall\n# H\n```\n\n## Empty\n";
  for (std::uint64_t seed = 1; seed <= 60 * seeds_wanted(1); ++seed) {
    SCOPED_TRACE(seed);
    ASSERT_NO_FATAL_FAILURE(check_random_edits(text, seed));
  }
}

TEST(StepForm, CodeInTheWayInKeepsBothKindsOfBlanksAtItsEnds) {
  const std::string written = markdown_of(letters_of({{.text = "\u00A0m ", .code = true}}));
  EXPECT_EQ(lesson::plain(*lesson::parse_inline(characters::with_plain_blanks(written), "", 1)),
            " m ");
}

TEST(StepForm, AnAddedWordKeepsBoldLinksAndLists) {
  const std::string notes = "\n\n```raft notes\n1. **Say** this\n2. `that`";
  StepForm form(Source(kFormHead + "A **bold** *and* [linked](a.md) word." + notes + "\n```\n"), 0);
  editor_of(form, FieldKind::kProse).type(" No **more**.");
  editor_of(form, FieldKind::kNotes).type("\nthird");
  EXPECT_EQ(form.text(), kFormHead + R"(A **bold** *and* [linked](a.md) word. No \*\*more\*\*.)" +
                             notes + "\n3. third\n```\n");
}

using Texts = std::vector<std::string>;

// Returns each slide's title, and then its notes.
Texts notes_by_slide(const std::string& text) {
  const lesson::Parsed parsed = lesson::parse_lesson(text, "f.md");
  if (!parsed.lesson) return parsed.errors;
  Texts all;
  for (const Scene& scene : outline_of(*play(*parsed.lesson)).scenes) {
    all.push_back(scene.title + ":");
    for (const std::string& note : scene.notes) all.back() += " " + note;
  }
  return all;
}

constexpr const char* kQuestionAndItsRun =
    "\n```predict\nQ: Who?\n- [x] n1 | So.\n- [ ] n2 | No.\n```\n\n```raft\ntick 1\n```\n";

StepForm with_numbered_notes(const std::string& text) {
  StepForm form(Source(text), 0);
  int number = 0;
  for (TextField& field : form.fields) {
    if (field.kind == FieldKind::kSlideNotes) field.editor.type("note " + std::to_string(++number));
  }
  return form;
}

TEST(SlideNotes, AreReadOnlyAtTheirSlideAndGoWithIt) {
  const std::string text = kFormHead + "Prose.\n\n```raft wall\n# A\na\n\n# B\nb\n```\n" +
                           kQuestionAndItsRun + "\n```raft notes\nall\n```\n";
  EXPECT_EQ(notes_by_slide(text), (Texts{"A: all", "B: all", "Who?: all", "Who?: all"}));
  const std::string written = with_numbered_notes(text).text();
  EXPECT_EQ(notes_by_slide(written),
            (Texts{"A: note 1 all", "B: note 2 all", "Who?: note 3 all", "Who?: note 4 all"}));

  StepForm again(Source(written), 0);
  const Outline outline = outline_of(*play(*lesson::parse_lesson(written, "f.md").lesson));
  std::vector<std::size_t> presses;
  for (std::size_t field = 0; field < again.fields.size(); ++field) {
    if (again.fields[field].kind == FieldKind::kSlideNotes)
      presses.push_back(again.press_of(field, outline).value());
  }
  EXPECT_EQ(presses, (std::vector<std::size_t>{0, 1, 2, 3}));
  again.fields[1].removed = true;
  EXPECT_EQ(notes_by_slide(again.text()),
            (Texts{"A: note 1 all", "Who?: note 3 all", "Who?: note 4 all"}));
}

TEST(SlideNotes, OfAStepWithoutHeadlinesBeginWithItsProse) {
  const std::string text = kFormHead + "Prose.\n" + kQuestionAndItsRun;
  const std::string title = StepForm(Source(text), 0).step_title;
  EXPECT_EQ(notes_by_slide(with_numbered_notes(text).text()),
            (Texts{title + ": note 1", "Who?: note 2", "Who?: note 3"}));
  EXPECT_EQ(notes_by_slide(text + "\n```raft notes answer\nlate\n```\n"),
            (Texts{title + ": Prose.", "Who?: Prose.", "Who?: late"}));
}

TEST(StepForm, TheTeacherSetsStylesAndUndoesThem) {
  StepForm form(Source(kFormHead + "one two three\n"), 0);
  TextEditor& editor = editor_of(form, FieldKind::kProse);
  editor.move_to({0, 5});
  editor.select_word();
  editor.toggle(&LetterStyle::strong);
  editor.move_to({0, 1});
  EXPECT_EQ(editor.select_link(), "");
  editor.set_link(" https://raft.github.io ");
  editor.move_to(editor.end());
  editor.toggle(&LetterStyle::emphasis);
  editor.type(" four");
  editor.toggle(ListKind::kBullets);
  EXPECT_EQ(form.text(), kFormHead + "- [one](https://raft.github.io) **two** three *four*\n");
  for (int i = 0; i < 4; ++i) editor.undo();
  EXPECT_EQ(form.text(), kFormHead + "one two three\n");
}

TEST(StepForm, EachFieldOfTheClassNamesThePressThatShowsIt) {
  for (const char* name : {"01-first-election", "06-leader-in-the-minority", "10-figure-8"}) {
    Document story = shipped(name);
    const Outline old = outline_of(*story.played());
    std::vector<std::pair<std::size_t, Scene>> expected;
    for (std::size_t step = 0; step < story.steps(); ++step) {
      StepForm form(story.source(), step);
      for (std::size_t field = 0; form.fields[field].kind == FieldKind::kWall; ++field) {
        form.fields[field].editor.type(" Added " + std::to_string(expected.size()) + ".");
        form.fields[field].headline += "!";
        const std::size_t press = form.press_of(field, old).value();
        expected.emplace_back(press, form.as_typed(press, old));
      }
      ASSERT_TRUE(story.set_text(form.write()));
    }
    ASSERT_GE(expected.size(), story.steps()) << name;
    const Outline now = outline_of(*story.played());
    for (const auto& [press, scene] : expected) {
      EXPECT_EQ(now.scenes[press].title, scene.title) << name;
      EXPECT_EQ(now.scenes[press].text, scene.text) << name;
      EXPECT_THAT(lesson::plain(now.scenes[press].text.back()), HasSubstr(" Added ")) << name;
    }
  }
}

TEST(StepForm, APressIsAddedAndRemoved) {
  Document story = drafted(run_of(kLostWrite));
  const std::string first = story.text();
  ASSERT_TRUE(story.add_press(1, story.played()->span_of(1).to));
  ASSERT_TRUE(story.add_press(1, story.played()->span_of(1).from));
  StepForm form(story.source(), 1);
  const Outline outline = outline_of(*story.played());
  EXPECT_EQ(outline.scenes[*form.press_of(0, outline)].at, story.played()->span_of(1).from);
  EXPECT_EQ(outline.scenes[*form.press_of(1, outline)].at, story.played()->span_of(1).to);
  EXPECT_EQ(plain_of(form.fields[1].editor.text()), story.text_of(1));
  form.fields[0].removed = form.fields[1].removed = true;
  EXPECT_EQ(form.text(), first);
}

TEST(StoryFrame, RecordingAgainMovesThePictureAndKeepsOnlyAWayInThatStillExists) {
  for (const std::size_t step : {1U, 5U}) {
    Document story = shipped("01-first-election");
    const std::optional<std::uint64_t> event = story.way_in_event();
    Result<session::Session> again =
        session::Session::replay(story.played()->session.recording(),
                                 session::AtPosition{story.played()->span_of(step).from});
    ASSERT_TRUE(again && again->act(sim::Crash{{1}}));
    again->tick(sim::ticks(2));
    ASSERT_TRUE(story.record_again(step, again->recording()));
    ASSERT_FALSE(story.has_errors()) << story.problems().front().text;
    EXPECT_EQ(story.played()->lesson.card.step, std::min<std::size_t>(5, story.steps()));
    EXPECT_EQ(story.way_in_event(), step == 1 ? std::nullopt : event);
  }
}

TEST(StoryFrame, ThePictureStaysAtItsMoment) {
  Document story = drafted(run_of(kLostWrite));
  ASSERT_TRUE(story.set_picture(3, true));
  const auto moment = [&] {
    return story.played()->span_of(story.played()->lesson.card.step - 1).to;
  };
  const sim::Position pictured = moment();
  const Span span = story.played()->span_of(3);
  ASSERT_TRUE(story.played()->session.seek(session::AtEvent{span.from.events + 1}));
  ASSERT_TRUE(story.split(story.played()->session.position()));
  EXPECT_EQ(moment(), pictured);
  ASSERT_TRUE(story.join_with_next(0));
  EXPECT_EQ(moment(), pictured);
  ASSERT_TRUE(story.remove(0));
  EXPECT_EQ(moment(), pictured);
  EXPECT_TRUE(story.played()->lesson.card.logs);
}

TEST(StoryFrame, AWayIntoStepIsChosenAndRemoved) {
  Document story = drafted(run_of(kLostWrite));
  const std::string first = story.text();
  std::size_t offers = 0;
  for (std::size_t step = 0; step < story.steps(); ++step) {
    for (const WayInOffer& offer : story.ways_in(step)) {
      ASSERT_TRUE(story.set_way_in(offer));
      EXPECT_EQ(story.way_in_event(), offer.at.events) << offer.words;
      ++offers;
    }
  }
  EXPECT_GT(offers, 5U);
  ASSERT_TRUE(story.remove_way_in());
  EXPECT_EQ(story.text(), first);
}

TEST(StoryFrame, JoiningStepsKeepsTheAnswersOfEveryLessonRight) {
  const auto lessons = lesson::lessons_in(in_source_tree("lessons"), false);
  for (const std::string& path : *lessons) {
    Document story = shipped(lesson::name_of(path));
    for (std::size_t step = 0; step + 1 < story.steps(); ++step) {
      if (!story.join_with_next(step)) continue;
      EXPECT_FALSE(story.has_errors())
          << path << ", step " << step << ": " << story.problems().front().text;
      ASSERT_TRUE(story.undo());
    }
  }
}

TEST(StoryFrame, RemovingTheStepsOfALessonLeavesNoError) {
  for (const char* name : {"01-first-election", "06-leader-in-the-minority", "10-figure-8"}) {
    Document story = shipped(name);
    ASSERT_TRUE(story.remove(1)) << name;
    while (story.steps() > 1) {
      const Status removed = story.remove(story.steps() - 1);
      ASSERT_TRUE(removed) << name << ": " << removed.error().message;
      ASSERT_FALSE(story.has_errors()) << name << ": " << story.problems().front().text;
    }
  }
}

TEST(StoryFrame, TheLastStepTakesTheQuestionsThatItDecides) {
  Document story = drafted(run_of(kLostWrite));
  ASSERT_TRUE(story.ask(0, story.proposals_after(0)->at(0)));
  while (story.steps() > 1) ASSERT_TRUE(story.remove(story.steps() - 1));
  EXPECT_FALSE(story.has_errors());
}

TEST(StoryFrame, AnEditThatWouldStopTheLessonIsRefused) {
  Document story = drafted(run_of(kLostWrite));
  const std::string first = story.text();
  const Status done = story.set_text(first + "\n```raft\nfly n1\n```\n");
  ASSERT_FALSE(done);
  EXPECT_THAT(done.error().message, HasSubstr("fly"));
  EXPECT_TRUE(story.text() == first && story.played() != nullptr && !story.can_undo());
}

const std::vector<std::string> kOddTitles = {
    "Say \"yes\" & go", "a: b # c",   "- x", "*y",  "it's \"so\"", "C:\\new 'dir'", "''\"",
    "\"all\"",          "{a} [b] @c", "no",  "1e3", "中文：“是”"};

std::string lesson_titled(const std::string& title) {
  StepForm form{Source(kFormHead), 0};
  form.title = form.goal = title;
  return form.text();
}

TEST(FrontMatter, WeReadWhatWeWriteAndWhatWeWrote) {
  for (const std::string& title : kOddTitles) {
    const Source written(lesson_titled(title));
    EXPECT_EQ(written.title(), title);
    EXPECT_EQ(written.front().goal, title);
    EXPECT_EQ(Source("---\ntitle: \"" + title + "\"\n---\n").title(), title);
  }
  EXPECT_EQ(Source("---\ntitle: 'it's ''so'''\n---\n").title(), "it's ''so''");
}

TEST(FrontMatter, AYamlParserReadsWhatWeWrite) {
  if (std::system("/usr/bin/python3 -c 'import yaml' 2>/dev/null") != 0)
    GTEST_SKIP() << "no python3-yaml, so the front matter is not checked";
  const std::string path = testing::TempDir() + "front-matter-of-a-story.md";
  std::string lessons, titles;
  for (const std::string& title : kOddTitles) {
    lessons += lesson_titled(title);
    titles += title + "\n";
  }
  std::ofstream(path) << lessons;
  const std::string command =
      "/usr/bin/python3 -X utf8 -c 'import sys, yaml\n"
      "for front in yaml.safe_load_all(sys.stdin):\n"
      "  if front: print(front[\"title\"])' <'" +
      path + "' >'" + path + ".txt'";
  ASSERT_EQ(std::system(command.c_str()), 0);
  EXPECT_EQ(*files::read_file(path + ".txt", lesson::kMaxLessonBytes), titles);
}

}  // namespace
}  // namespace story
