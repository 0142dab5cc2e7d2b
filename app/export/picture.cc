#include "app/export/picture.h"

#include <algorithm>
#include <charconv>

#include "app/pictures/class_picture/description.h"
#include "app/pictures/desk_picture/leadership.h"
#include "app/presenting/caption.h"
#include "app/presenting/for_class/close_ups.h"
#include "app/presenting/what_if.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/session/line.h"
#include "app/support/characters/line_breaks.h"
#include "app/support/characters/printable.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/outline/outline.h"

namespace exporter {
namespace {

constexpr float kMargin = 24, kHead = 44, kFoot = 44;
// The height of a line, as a multiple of its letters' size.
constexpr float kLine = 26.0F / 17;
// In a picture of this size, one scene unit is one pixel.
constexpr double kWidth = 1200, kHeight = 750;

std::pair<int, int> pixels_of(const Options& options) {
  if (options.width != 0) return {options.width, options.height};
  if (options.format == Format::kPdf) return {1123, 794};  // A4 landscape at 96 dpi
  if (is_film(options.format) || options.view == View::kClass) return {1280, 720};
  return {1600, 1000};
}

bool may_hide_mistake(const session::Session& session, std::uint64_t event) {
  const auto fact = std::partition_point(session.facts().begin(), session.facts().end(),
                                         [event](const auto& one) { return one.event < event; });
  return fact != session.facts().end() && fact->event == event && may_be_hidden_mistake(*fact);
}

}  // namespace

const scene::Theme& theme_of(const Options& options) {
  if (options.theme != nullptr) return *options.theme;
  const bool printed = options.format == Format::kPdf || options.needs_slides();
  return printed || options.view == View::kClass ? scene::light_theme() : scene::dark_theme();
}

std::string summary_of(const sim::ClusterView& view) {
  const std::string leader =
      view.leader == raft::kNoNode ? "no leader" : "leader " + scene::leader_words(view).english();
  return "term " + std::to_string(view.term.value) + " · " + leader + " · commit " +
         std::to_string(analysis::committed_index(view).value);
}

std::string_view note_at(const std::vector<session::Mark>& notes, const sim::Position& at) {
  std::string_view text;
  for (const session::Mark& note : notes) {
    if (session::is_before(at, note.at)) break;
    text = note.text;
  }
  return text;
}

std::vector<std::string> wrapped(const scene::TextMeasure& measure, std::string_view text,
                                 float room, const scene::Style& style) {
  return characters::wrapped(text, room, [&](std::string_view part) {
    return measure.width_in(characters::printable(part), style);
  });
}

Picture::Picture(const scene::TextMeasure& measure, const Options& options, const Range& range,
                 const session::Recording& recording)
    : view_(options.view),
      film_(is_film(options.format)),
      theme_(theme_of(options)),
      width_(pixels_of(options).first),
      height_(pixels_of(options).second),
      title_(recording.title),
      notes_(session::Line(recording, recording.active).marks()),
      list_(measure),
      frame_seconds_(1 / static_cast<double>(options.fps)),
      ticks_per_second_(film_ ? static_cast<double>(options.millis_per_second) / 1000 : 0) {
  std::erase_if(notes_, [](const auto& mark) { return mark.kind != session::MarkKind::kNote; });
  all_messages_ = options.all_messages;
  hides_mistakes_ = options.hides_mistakes;
  if (options.from && !film_) from_ = range.from.at;
  const double natural = std::min(width_ / kWidth, height_ / kHeight);
  // Do not scale down too far, so that the text stays readable.
  scale_ = std::max(natural, 0.75) * static_cast<double>(theme_.zoom);
  page_ = {0, 0, static_cast<float>(width_ / scale_), static_cast<float>(height_ / scale_)};
  if (options.story != nullptr) names_ = options.story->names;
  // In a film, the caption keeps its height from frame to frame.
  if (film_) fit_notes({});
}

std::vector<std::string> Picture::note_lines(std::string_view note) const {
  if (note.empty()) return {};
  return wrapped(list_.measure(), note, page_.w - 2 * kMargin, note_style_);
}

// Makes room for the note at this position, or in a film for the longest. Its letters get smaller
// if it would take more than a third of the picture.
void Picture::fit_notes(const sim::Position& at) {
  for (;; note_style_.size *= 0.9F) {
    note_lines_ = film_ && !notes_.empty() ? 2 : note_lines(note_at(notes_, at)).size();
    for (std::size_t i = 0; film_ && i < notes_.size(); ++i)
      note_lines_ = std::max(note_lines_, note_lines(notes_[i].text).size());
    const float height = kLine * note_style_.size * static_cast<float>(note_lines_);
    if (note_lines_ <= 2 || height <= page_.h / 3 || note_style_.size < 1) return;
  }
}

const scene::DisplayList& Picture::build(session::Session& session) {
  list_.clear();
  if (view_ == View::kClass) {
    draw_for_class(session);
    return list_;
  }
  list_.rect(page_, 0, {.fill = theme_.canvas});
  const float head = title_.empty() ? 0 : kHead;
  if (!film_) fit_notes(session.position());
  const std::vector<std::string> note = note_lines(note_at(notes_, session.position()));
  const float foot = kFoot + (note_lines_ == 0 ? 0 : 8) +
                     kLine * note_style_.size * static_cast<float>(note_lines_);
  const scene::Box stage{0, head, page_.w, std::max(1.0f, page_.h - head - foot)};
  painter_.draw({list_, theme_}, session,
                {.view = view_, .box = stage, .from = from_, .all_messages = all_messages_});
  if (!hides_mistakes_) presenting::draw_badges_of({list_, theme_}, session.view(), stage);
  if (head > 0) draw_head(session, {0, 0, page_.w, head});
  draw_caption(session, {0, page_.h - foot, page_.w, foot}, note);
  return list_;
}

Status Picture::open_close_up(session::Session& session, const std::string& name) {
  constexpr std::size_t kMostLetters = 120;
  const sim::ClusterView& view = session.view();
  presenting::CloseUpOf what;
  std::string others;
  for (const sim::NodeView& node : view.nodes) {
    if (name == words::names({node.id})) what.node = node.id;
    others += " " + words::names({node.id});
  }
  for (const sim::MessageView& message : view.messages) {
    if (message.from.client != 0 || message.to.client != 0) continue;
    const std::string link =
        words::names({message.from.node}) + "->" + words::names({message.to.node});
    if (name == link)
      what.message = presenting::oldest_message_on(view, message.from.node, message.to.node);
    if (others.size() < kMostLetters)
      others += ", m" + std::to_string(message.id) + " (" + link + ")";
  }
  const char* const end = name.data() + name.size();
  if (name.starts_with('m') && std::from_chars(name.data() + 1, end, what.message).ptr != end)
    what = {};
  presenting::check_answers(session);
  stage_.show(session);
  close_up_ = presenting::content_of(stage_, {.names = names_, .hides_mistakes = hides_mistakes_});
  close_up_words_ = presenting::CloseUps().show(stage_, &session, what, close_up_);
  if (close_up_words_) return ok();
  return Error{Code::kInvalidArgument, "--close-up: this moment has no node or message '" + name +
                                           "'; choose another moment with --at, or one of" +
                                           others};
}

void Picture::draw_for_class(session::Session& session) {
  if (close_up_words_) {
    picture::draw({list_, theme_}, picture::slide_frame(page_),
                  {close_up_, free_play_.needs(), *close_up_words_});
    return;
  }
  presenting::check_answers(session);
  stage_.show(session);
  free_play_.show(stage_, {.seconds = frame_seconds_,
                           .ticks_per_second = ticks_per_second_,
                           .hides_mistakes = hides_mistakes_,
                           .names = names_,
                           .caption = std::string(note_at(notes_, session.position())),
                           .session = &session});
  glide_.pass(frame_seconds_);
  // In a film, counts come and go, and the caption must not make way for them.
  picture::Content uncounted = free_play_.content();
  uncounted.counts.clear();
  picture::Words said = free_play_.words();
  if (hides_mistakes_ && may_hide_mistake(session, free_play_.event())) said.headline.clear();
  picture::draw({list_, theme_}, picture::slide_frame(page_),
                {free_play_.content(), free_play_.needs(), said, picture::usual_bands(), &glide_,
                 true, film_ ? &uncounted : nullptr});
}

std::string Picture::class_description() const {
  const picture::Words& said = close_up_words_ ? *close_up_words_ : free_play_.words();
  std::string text = said.headline.empty() ? "" : words::tr("{1}.", said.headline);
  const auto add = [&text](const std::string& more) { text += (text.empty() ? "" : " ") + more; };
  for (const picture::Paragraph& paragraph : said.text) {
    for (const picture::Run& run : paragraph) add(run.text);
  }
  for (const std::string& line : picture::description_of(
           close_up_words_ ? close_up_ : free_play_.content(), picture::Form::kFreePlay))
    add(line);
  return text;
}

void Picture::draw_head(session::Session& session, const scene::Box& box) {
  const sim::ClusterView& view = session.view();
  list_.rect(box, 0, {.fill = theme_.panel});
  list_.line({box.x, box.bottom()}, {box.right(), box.bottom()}, {.stroke = theme_.divider});
  const std::string state = summary_of(view);
  const scene::Style muted{.size = 14, .color = theme_.ink2, .anchor = scene::Anchor::kEnd};
  list_.text(box.right() - kMargin, box.y + 28, state, muted);
  const float room = box.w - 2 * kMargin - list_.width(state, muted) - 24;
  if (room > 40) {
    list_.text_within(kMargin, box.y + 28, title_, room,
                      {.size = 16, .color = theme_.ink, .weight = 600});
  }
}

void Picture::draw_caption(session::Session& session, const scene::Box& box,
                           const std::vector<std::string>& note) {
  list_.rect(box, 0, {.fill = theme_.panel});
  list_.line({box.x, box.y}, {box.right(), box.y}, {.stroke = theme_.divider});
  float y = box.y + 8;
  scene::Style said = note_style_;
  said.color = theme_.ink;
  for (const std::string& line : note) {
    y += kLine * said.size;
    list_.text(kMargin, y, line, said);
  }
  const float foot = box.bottom() - 17;
  const sim::Position at = session.position();
  const scene::Style when{
      .size = 14, .color = theme_.ink2, .face = scene::Face::kMono, .anchor = scene::Anchor::kEnd};
  const std::string clock = "tick " + sim::screen_text(at.at);
  list_.text(box.right() - kMargin, foot, clock, when);
  const float end = box.right() - kMargin - list_.width(clock, when) - 20;
  const scene::Told told = presenting::caption_of(session);
  if (told.what.empty() || (hides_mistakes_ && may_hide_mistake(session, told.event))) return;
  const float x = list_.text_within(kMargin, foot, told.what.text(), end - kMargin,
                                    {.size = 15, .color = theme_.ink, .weight = 600});
  if (!told.why.empty() && end - x > 80)
    list_.text_within(x, foot, "; " + told.why.text(), end - x, {.size = 15, .color = theme_.ink2});
}

}  // namespace exporter
