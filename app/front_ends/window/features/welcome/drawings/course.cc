#include "app/front_ends/window/features/welcome/drawings/course.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/lessons/actions.h"
#include "app/front_ends/window/features/lessons/guide.h"
#include "app/front_ends/window/features/lessons/learning.h"
#include "app/front_ends/window/features/lessons/requests.h"
#include "app/front_ends/window/features/welcome/requests.h"
#include "app/front_ends/window/state/outside.h"
#include "app/teaching/lesson/library.h"

namespace ui {
namespace {

using lesson::Chapter;
using lesson::Station;

struct Tally {
  std::size_t lessons = 0, finished = 0, puzzles = 0, solved = 0;
  std::uint64_t minutes = 0;  // of the lessons that are not finished
};

class CourseScreen {
 public:
  CourseScreen(PanelContext& c, Surface& s, CourseView& view)
      : c_(c),
        s_(s),
        t_(s.t()),
        view_(view),
        learning_(c.part<Learning>()),
        chapters_(c.part<Guide>().course()),
        next_(learning_.next(c.part<Guide>().lessons())),
        k_(std::clamp(std::min(c.layout.w / 1280, c.layout.h / 720), 0.8F, 1.4F)) {}

  void draw() {
    const float width = std::min(s_.w() - 32, 1184 * k_);
    Column column(s_, {(s_.w() - width) / 2, 18 * k_}, width);
    column.text(c_.state.notice, style(15, t_.ink, 600));
    column.gap(Gap::kSmall);
    view_.question.empty() ? add_course(column) : add_answers(column);
    column.scroll_if_needed();
  }

 private:
  // `size` is that in a window of 1280x720.
  scene::Style style(float size, scene::Color color, int weight = 400) const {
    return {.size = std::max(14.0F, std::round(size * k_)), .color = color, .weight = weight};
  }

  Tally tally_of(const Chapter& chapter) const {
    Tally all;
    for (const Station& one : chapter.stations) {
      const bool is_done = one.is_puzzle ? learning_.memory().solved(one.name)
                                         : learning_.standing(one.path).finished;
      ++(one.is_puzzle ? all.puzzles : all.lessons);
      if (is_done) ++(one.is_puzzle ? all.solved : all.finished);
      if (!is_done && !one.is_puzzle) all.minutes += one.front.minutes;
    }
    return all;
  }

  void add_course(Column& column) {
    learning_.pictures().begin_frame();
    const std::string next = next_ ? lesson::name_of(next_->path) : "";
    const Station* station = nullptr;
    std::size_t shown = 0;
    for (std::size_t i = 0; i < chapters_.size(); ++i) {
      for (const Station& one : chapters_[i].stations) {
        if (one.is_puzzle || one.name != next) continue;
        station = &one;
        shown = i;
      }
    }
    shown = view_.chapter.value_or(shown);
    if (next_) add_go_on(column, station);
    add_own_things(column);
    if (chapters_.empty()) {
      return column.paragraph(
          tr("No lessons were found in the source tree or in share/raftarium/lessons. "
             "A lesson is a file: open one with File, Open…"),
          column.type().soft);
    }
    add_chapter_head(column, chapters_[shown]);
    add_course_path(c_, column, chapters_[shown], next,
                    shown == 0 ? tr("The basics end here") : tr("The chapter ends here"), k_);
    column.paragraph(shown == 0 ? tr("Then choose a chapter") : tr("Other chapters"),
                     style(20, t_.ink, 600));
    add_chapter_cards(column, shown);
    if (kInBrowser) add_browser_links(column);
  }

  void draw_picture(const std::string& path, const scene::Box& box) {
    s_.list().rect(box, 8 * k_, {.fill = t_.canvas});
    if (s_.visible(box) && !learning_.pictures().draw(s_.pen(), path, box.inset(4)))
      c_.out.emplace_back(Unfinished{});
  }

  // `station` is null for a teacher's own lesson.
  void add_go_on(Column& column, const Station* station) {
    const bool is_wide = column.width() > 760 * k_;
    const float pad = 12 * k_, picture = is_wide ? 256 * k_ : 0, button = is_wide ? 224 * k_ : 0;
    const float room = column.width() - picture - button - 8 * pad;
    std::string about = station == nullptr ? "" : tr("Lesson {1}", station->number) + " · ";
    about += next_->step > 0 || station == nullptr
                 ? tr("step {1} of {2}", next_->step, next_->steps)
                 : tr("{1} minutes", station->front.minutes);
    const auto texts = [&](Column& lines) {
      lines.text(about, style(15, t_.ink2));
      lines.text(next_->title, style(32, t_.ink, 600));
      lines.text(station == nullptr ? next_->goal : station->idea(), style(18, t_.ink2));
    };
    const float high = height_of(c_.gui, room, texts), below = is_wide ? 0 : 68 * k_;
    const scene::Box box = column.picture(std::max(148 * k_, high + 2 * pad + below));
    s_.list().rect(box, 12 * k_, {.fill = t_.select});
    if (is_wide) draw_picture(next_->path, {box.x + pad, box.y + pad, picture, box.h - 2 * pad});
    Column lines(
        s_, {box.x + picture + (is_wide ? 3.3F : 1.5F) * pad, box.y + (box.h - below - high) / 2},
        room);
    texts(lines);
    const scene::Box go =
        is_wide ? scene::Box{box.right() - button - 3 * pad, box.y + box.h / 2 - 34 * k_, button,
                             68 * k_}
                : scene::Box{box.x + pad, box.bottom() - below, box.w - 2 * pad, below - pad};
    const Touch touch = s_.touch("course.go_on", go);
    s_.list().rect(go, 10 * k_, {.fill = touch.hovered ? t_.ink : t_.accent});
    scene::Style label = style(26, t_.on_accent, 600);
    label.anchor = scene::Anchor::kMiddle;
    const bool is_new = learning_.memory().learnt().lessons.empty();
    const float y = go.y + go.h / 2, r = 8 * k_;
    const float x = s_.list().text(go.x + go.w / 2 - 2 * r, y + 0.36F * label.size,
                                   is_new ? tr("Begin") : tr("Go on"), label) +
                    3 * r;
    s_.list().path({{x, y - r}, {x + r, y}, {x, y + r}}, false,
                   s_.pen().rounded(label.color, 3 * k_));
    if (touch.clicked)
      c_.out.push_back(next_->step > 0 ? Request{action::kLessonGoOn}
                                       : Request{OpenFile{next_->path}});
    column.gap(Gap::kLarge);
  }

  // The questions that are due, and the lessons that a teacher has handed out.
  void add_own_things(Column& column) {
    Pieces row;
    static constexpr scene::Icon kDue = scene::Icon::kTick, kOwn = scene::Icon::kBook,
                                 kDone = scene::Icon::kCheck;
    if (const std::size_t count = learning_.to_ask_again().size(); count > 0) {
      row.push_back(piece::button(
          "course.again",
          {.label =
               count == 1 ? tr("1 question to ask again") : tr("{1} questions to ask again", count),
           .icon = &kDue,
           .tip = {tr(info(action::kAskAgain).what), tr(info(action::kAskAgain).more)}},
          c_.sends(action::kAskAgain)));
    }
    std::size_t number = 0;
    for (const NextLesson& own : learning_.own_lessons()) {
      if (number == 0) row.push_back(piece::label(tr("Your own lessons"), style(15, t_.ink2)));
      const bool is_done = learning_.standing(own.path).finished;
      row.push_back(piece::button(
          "course.own:" + std::to_string(++number),
          {.label = shown_name(own.title),
           .icon = is_done ? &kDone : &kOwn,
           .tip = {own.goal, tr("step {1} of {2}", own.step, own.steps)}},
          c_.sends(OpenAtStep{own.path, is_done ? 0 : static_cast<std::size_t>(own.step - 1)})));
    }
    if (!row.empty()) column.flow(row);
  }

  void add_chapter_head(Column& column, const Chapter& chapter) const {
    const Tally all = tally_of(chapter);
    std::string done = tr("{1} of {2} lessons done", all.finished, all.lessons);
    if (all.minutes > 0) done += " · " + tr("{1} min to go", all.minutes);
    const Piece sign = piece::picture({22, 22}, [](Surface& s, const scene::Box& box) {
      draw_puzzle_piece(s.pen(), {box.x + 11, box.y + 10}, 0.85F, s.t().ink3, false);
    });
    column.flow({piece::label(chapter.title, style(20, t_.ink, 600)), piece::space(Gap::kTight),
                 piece::label(done, style(15, t_.ink2)), piece::fill(),
                 all.puzzles == 0 ? piece::none() : sign,
                 all.puzzles == 0 ? piece::none()
                                  : piece::label(tr("{1} of {2} puzzles solved · optional",
                                                    all.solved, all.puzzles),
                                                 style(14, t_.ink2))},
                Gap::kSmall);
  }

  void add_chapter_cards(Column& column, std::size_t shown) {
    const float gap = 12 * k_, pad = 8 * k_, high = 76 * k_ + 92 * std::max(k_, 1.0F);
    const auto in_row = static_cast<std::size_t>(std::clamp(column.width() / 205, 1.0F, 5.0F));
    const float width = (column.width() + gap) / static_cast<float>(in_row) - gap;
    scene::Box box;
    for (std::size_t i = 0, place = 0; i < chapters_.size(); ++i) {
      if (i == shown) continue;
      const Chapter& chapter = chapters_[i];
      box = {box.right() + gap, box.y, width, high};
      if (place++ % in_row == 0) {
        const scene::Box row = column.picture(high + gap);
        box = {row.x, row.y + gap / 2, width, high};
      }
      const Touch touch = s_.touch("course.chapter:" + std::to_string(i + 1), box);
      if (touch.clicked) view_.chapter = i;
      s_.list().rect(box, 10 * k_,
                     {.fill = touch.hovered ? t_.select : t_.panel,
                      .stroke = t_.outlined ? t_.divider : scene::Color{}});
      draw_picture(chapter.stations.front().path,
                   {box.x + pad, box.y + pad, box.w - 2 * pad, 72 * k_});
      const Tally all = tally_of(chapter);
      std::string count = all.finished == 0 ? tr("{1} lessons", all.lessons)
                                            : tr("{1} of {2} done", all.finished, all.lessons);
      if (all.puzzles > 0) count += " · " + tr("{1} puzzles", all.puzzles);
      Column lines(s_, {box.x + 2 * pad, box.y + 88 * k_}, box.w - 3 * pad);
      lines.line({piece::text(chapter.title, style(16, t_.ink, 600))});
      lines.line({piece::text(chapter.question, style(14, t_.ink2))});
      lines.line({piece::text(count, style(14, t_.ink2))});
    }
  }

  static void add_browser_links(Column& column) {
    column.paragraph(
        tr("This browser keeps your progress. Safari deletes it after seven days without a visit."),
        column.type().small);
    column.flow(
        {piece::button(
             "course.keep",
             {.label = tr("Save it as a file"), .tip = {tr("File > Open… loads it again")}},
             [] { hand_over_progress(); }),
         piece::button("course.pages",
                       {.label = tr("Read the lessons"),
                        .tip = {tr("as pages that scroll, with the cluster beside the text")}},
                       show_lesson_pages)});
  }

  void add_answers(Column& column) const {
    constexpr std::size_t kMostShown = 6;
    const lesson::WordSearch& search = c_.part<Guide>().search();
    std::size_t count = 0;
    for (const lesson::WordSearch::Found& found : search.find(view_.question)) {
      if (!found.answers || ++count > kMostShown) break;
      const lesson::WordSearch::Entry& entry = search.entries()[found.entry];
      const std::string& step = entry.steps[found.step].title;
      const ItemOptions options{.paint = {t_.panel}, .padding = Gap::kMedium};
      const Touch touch =
          column.tile("course.found:" + std::to_string(count), options, [&](Column& item) {
            item.text(found.excerpt.empty() ? step : found.excerpt,
                      style(20, t_.ink, found.is_listed ? 600 : 400));
            item.text(tr("Lesson {1}: {2}", entry.number, entry.head.title) + " · " + step,
                      style(15, t_.ink2));
          });
      if (touch.clicked) c_.out.emplace_back(OpenAtStep{entry.path, found.step});
      column.gap(Gap::kMedium);
    }
    if (count == 0) column.paragraph(lesson::not_covered_words(), style(20, t_.ink));
  }

  PanelContext& c_;
  Surface& s_;
  const scene::Theme& t_;
  CourseView& view_;
  Learning& learning_;
  const std::vector<Chapter>& chapters_;
  const std::optional<NextLesson> next_;
  const float k_;  // how large all parts are; 1 in a window of 1280x720
};

// Enter in the field opens the first answer.
void open_first_answer(PanelContext& c, const std::string& question) {
  const lesson::WordSearch& search = c.part<Guide>().search();
  const std::vector<lesson::WordSearch::Found> found = search.find(question);
  if (!question.empty() && !found.empty() && found.front().answers)
    c.out.emplace_back(OpenAtStep{search.entries()[found.front().entry].path, found.front().step});
}

void draw_course_header(PanelContext& c, const scene::Box& box, CourseView& view) {
  const scene::Theme& t = *c.gui.theme;
  Pane s(c.gui, "###course_header", box, t.panel);
  s.list().rect({.y = s.h() - t.line, .w = s.w(), .h = t.line}, {}, {.fill = t.divider});
  const bool is_wide = box.w >= 900;
  const auto link = [&c](const char* name, const std::string& label, const Request& request) {
    return piece::button(name, {.label = label, .kind = ButtonKind::kQuiet}, c.sends(request));
  };
  const Piece logo = piece::picture({26, 24}, [](Surface& on, const scene::Box& at) {
    drawing::draw_logo(on.pen(), {at.x + 11, at.y + 12}, 10);
  });
  const InputOptions options{.hint = is_wide
                                         ? tr("Ask a question, such as “Can there be two leaders?”")
                                         : tr("Ask a question"),
                             .mono = false};
  const Piece field = piece::input("course.search", view.question, options,
                                   [&] { open_first_answer(c, view.question); });
  const float margin = length(c.layout.narrow ? Gap::kMedium : Gap::kLarge);
  Column(s, {margin, 10}, s.w() - 2 * margin)
      .line(
          {logo,
           is_wide ? piece::label("Raftarium", bold({.size = 16, .color = t.ink})) : piece::none(),
           is_wide ? piece::fill() : piece::none(),
           is_wide ? piece::exactly(Share::kThird, field) : field,
           is_wide ? piece::fill() : piece::none(),
           c.layout.narrow ? piece::none() : link("course.open", tr("Open a file…"), action::kOpen),
           c.layout.narrow
               ? piece::none()
               : link("course.teach", tr("Teach a class"), FromWelcome{FromWelcome::What::kTeach}),
           link("course.play", tr("Try it"), FromWelcome{FromWelcome::What::kPlay})});
}

}  // namespace

void draw_course(PanelContext& c, CourseView& view) {
  scene::Box box{0, 0, c.layout.w, c.layout.h};
  const scene::Box head = cut_top(box, 52);
  {
    Pane s(c.gui, "###course", box, c.gui.theme->canvas, true);
    CourseScreen(c, s, view).draw();
  }
  // The keys reach Go on first.
  draw_course_header(c, head, view);
}

}  // namespace ui
