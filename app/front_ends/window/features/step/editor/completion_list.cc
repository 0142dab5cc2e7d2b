#include "app/front_ends/window/features/step/editor/completion_list.h"

#include <algorithm>
#include <cctype>
#include <cmath>

#include "app/explaining/script/played.h"
#include "app/front_ends/window/features/step/editor/script_pane.h"

namespace ui {
namespace {

constexpr float kCandidateRow = 21, kCandidateSide = 13, kCandidatesTop = 5, kCandidatesFoot = 28;

bool is_blank_text(std::string_view text) {
  return text.find_first_not_of(" \t") == std::string_view::npos;
}

std::string_view line_before_caret(const characters::PlainText& text) {
  return text.line(text.caret().paragraph).substr(0, text.caret().letter);
}

// True if the last letter has finished a word of the list. REQUIRES: `typed` is not empty.
bool ends_with_candidate(std::string_view typed, const script::Surroundings& around) {
  const script::Completion earlier = script::complete(typed.substr(0, typed.size() - 1), around);
  return std::find(earlier.candidates.begin(), earlier.candidates.end(),
                   typed.substr(earlier.start)) != earlier.candidates.end();
}

// Returns the line of the shown run that would follow the lines above the caret. Returns 0 if those
// have not run as they are now.
std::size_t played_line_at_caret(const Scripting& scripting, const characters::PlainText& text) {
  const script::Outcome* const outcome = scripting.outcome();
  if (outcome == nullptr || scripting.trial()) return 0;
  std::size_t above = text.caret().paragraph;
  while (above > 0 &&
         (is_blank_text(text.line(above - 1)) || text.line(above - 1).starts_with('#')))
    --above;
  if (above == 0) return 1;
  const std::string_view last = text.line(above - 1);
  const std::string_view head(
      text.text().data(), static_cast<std::size_t>(last.data() - text.text().data()) + last.size());
  if (!outcome->text.starts_with(head)) return 0;
  const char next = outcome->text[head.size()];
  return next == '\n' || next == '\r' || next == '\0' ? above + 1 : 0;
}

}  // namespace

void CompletionList::notice(const characters::TextChange& change,
                            const characters::PlainText& text) {
  completed_ = false;
  if (change.text.find_first_of("\n\t") != std::string::npos || (change.text.empty() && !open_))
    return close();
  open_ = outdated_ = true;
  asked_ = false;
  caret_ = text.caret();
  revision_ = text.revision();
}

void CompletionList::close() {
  open_ = false;
  found_ = {};
  box_ = {};
}

const sim::ClusterView* CompletionList::view_before(const PanelContext& c,
                                                    const characters::PlainText& text) {
  // Typing must not wait for the user's own program.
  if (c.view.config.program != nullptr) return nullptr;
  const std::pair wanted(c.part<Scripting>().outcomes(),
                         played_line_at_caret(c.part<Scripting>(), text));
  if (wanted.second == 0) return nullptr;
  if (std::exchange(view_of_, wanted) != wanted) {
    std::optional<sim::Cluster> cluster = script::cluster_before(
        {c.part<Scripting>().outcome()->run.lines, c.run.session()}, wanted.second);
    cluster_ = cluster ? std::make_shared<sim::Cluster>(*std::move(cluster)) : nullptr;
    view_ = cluster_ ? std::make_shared<const sim::ClusterView>(cluster_->view()) : nullptr;
  }
  return view_.get();
}

void CompletionList::follow(const PanelContext& c, const characters::PlainText& text) {
  constexpr std::size_t kLongestLine = 1000;
  if (!open_ || text.caret() != caret_ || text.revision() != revision_ || text.selects())
    return close();
  if (!std::exchange(outdated_, false)) return;
  const std::string_view before = line_before_caret(text);
  const std::string_view next = text.line(caret_.paragraph).substr(caret_.letter, 1);
  const bool in_word = !is_blank_text(next) && next != "}" && next != ")";
  if (before.size() > kLongestLine || (!asked_ && (in_word || is_blank_text(before))))
    return close();
  const bool in_command = before.find(' ') == std::string_view::npos;
  const sim::ClusterView* const view = in_command ? nullptr : view_before(c, text);
  script::Played played;
  if (view != nullptr) played = {c.part<Scripting>().outcome()->run.lines, c.run.session()};
  script::Surroundings around{c.view.nodes.size(), view, view != nullptr ? &played : nullptr, true};
  constexpr std::size_t kMostAbove = 60;
  for (std::size_t line = caret_.paragraph; line > 0 && around.above.size() < kMostAbove; --line)
    around.above.push_back(text.line(line - 1));
  found_ = script::complete(before, around);
  chosen_ = first_ = 0;
  picked_ = false;
  // After a whole word, the arrows and Esc must not go to the list.
  std::vector<std::string>& words = found_.candidates;
  if (!asked_ && !words.empty() && ends_with_candidate(before, around)) words.clear();
  if (words.empty() && !before.ends_with(' ')) found_ = {};
}

void CompletionList::accept(characters::PlainText& text) {
  const std::string word = found_.candidates[chosen_];
  text.select({{caret_.paragraph, found_.start}, caret_});
  text.type(word);
  text.end_undo_step();
  close();
  // `lose=` or `n1->` goes on without a blank.
  completed_ = word.size() <= 2 || std::string_view("=>:{(").find(word.back()) == std::string::npos;
  caret_ = text.caret();
  revision_ = text.revision();
}

bool CompletionList::is_after_completed_word(const characters::PlainText& text) const {
  return completed_ && !text.selects() && text.caret() == caret_ && text.revision() == revision_;
}

void CompletionList::keep_words_apart(characters::PlainText& text) const {
  const ImGuiIO& io = ImGui::GetIO();
  if (!is_after_completed_word(text) || io.InputQueueCharacters.empty() || io.KeyCtrl) return;
  const ImWchar next = io.InputQueueCharacters[0];
  if (next > 0x7F || std::isalnum(static_cast<int>(next)) != 0 ||
      std::string_view("\"{#=<>!").find(static_cast<char>(next)) != std::string::npos)
    text.type(" ");
}

bool CompletionList::take_keys(const PanelContext& c, characters::PlainText& text) {
  follow(c, text);
  const ImGuiIO& io = ImGui::GetIO();
  const bool tab = editor_takes_tab(c.gui) && key_pressed(key::kTab);
  if (tab && is_after_completed_word(text)) {
    text.type(" ");
    return true;
  }
  const std::size_t count = found_.candidates.size();
  if (control_key_pressed(key::kSpace) ||
      (tab && count == 0 && !is_blank_text(line_before_caret(text)))) {
    open_ = outdated_ = asked_ = true;
    caret_ = text.caret();
    revision_ = text.revision();
    follow(c, text);
    const bool found = !found_.candidates.empty();
    if (tab && found_.candidates.size() == 1) accept(text);
    // A Tab that completes nothing is typed.
    return found;
  }
  if (count == 0 || io.KeyCtrl || io.KeyShift || io.KeyAlt) return false;
  // After a line that is whole, such as `put x 1` while the list offers 10, Enter begins a new
  // line.
  const bool wants_word =
      picked_ || asked_ || c.part<Scripting>().check().error_of(caret_.paragraph + 1) != nullptr;
  if (tab || (wants_word && key_pressed(key::kEnter))) {
    accept(text);
  } else if (key_pressed(key::kDown) || key_pressed(key::kUp)) {
    chosen_ = (chosen_ + (key_pressed(key::kDown) ? 1 : count - 1)) % count;
    picked_ = true;
  } else if (key_pressed(key::kEscape, false)) {
    close();
  } else {
    return false;
  }
  return true;
}

scene::Box CompletionList::box_of_row(std::size_t candidate) const {
  return {box_.x + 5,
          box_.y + kCandidatesTop + kCandidateRow * static_cast<float>(candidate - first_),
          box_.w - 10, kCandidateRow};
}

bool CompletionList::take_mouse(Surface& s, characters::PlainText& text) {
  if (!box_.contains(s.mouse()) || text.revision() != revision_) return false;
  // The list scrolls to the chosen word.
  const int rows = wheel_.take();
  const auto distance = static_cast<std::size_t>(std::abs(rows));
  if (rows < 0 && first_ > 0) chosen_ = first_ - std::min(distance, first_);
  if (rows > 0 && first_ + rows_ < found_.candidates.size())
    chosen_ = std::min(first_ + rows_ + distance, found_.candidates.size()) - 1;
  if (!ImGui::IsMouseClicked(ImGuiMouseButton_Left)) return true;
  for (std::size_t i = first_; i < first_ + rows_; ++i) {
    if (!box_of_row(i).contains(s.mouse())) continue;
    chosen_ = i;
    accept(text);
    break;
  }
  return true;
}

void CompletionList::draw_row(Surface& s, std::size_t candidate) const {
  const scene::Theme& t = s.t();
  const scene::Box row = box_of_row(candidate);
  s.gui().widgets.add("script.word:" + std::to_string(candidate + 1), s.at(row.x, row.y),
                      s.at(row.right(), row.bottom()), true);
  const bool chosen = candidate == chosen_;
  if (chosen || row.contains(s.mouse()))
    s.list().rect(row, 5, {.fill = t.select, .stroke = chosen ? t.control : scene::Color{}});
  const scene::Color ink = chosen ? t.accent : t.ink2;
  const float left = box_.x + kCandidateSide, baseline = row.y + 15;
  float right = box_.right() - kCandidateSide;
  if (candidate < found_.true_ones) {
    const scene::Style style{.size = 13, .color = ink};
    const std::string words = tr("true at this line");
    right -= s.list().width(words, style);
    s.list().text(right, baseline, words, style);
    scene::draw_icon(s.pen(), scene::Icon::kCheck, right - 10, baseline - 4.5F, t.ink2, 0.82F);
    right -= 20;
  }
  s.list().text_within(left, baseline, found_.candidates[candidate], right - left,
                       script_style(ink));
}

void CompletionList::draw(Surface& s, TextField& field) {
  constexpr float kMostRows = 7, kWidth = 336, kHintLine = 17;
  box_ = {};
  const std::size_t count = found_.candidates.size();
  const words::Phrase& note = chosen_ < found_.notes.size() ? found_.notes[chosen_] : found_.note;
  const std::string hint = note.empty() ? found_.usage : note.text();
  const std::optional<scene::Box> caret = open_ ? field.box_at(caret_) : std::nullopt;
  if (!caret || (count == 0 && hint.empty())) return;
  const scene::Theme& t = s.t();
  const scene::Style faint{.size = 13, .color = t.ink2};
  const std::string completes = tr("completes");
  const float key = count == 0 ? 0 : keycap_width(s, "Tab") + 5 + s.list().width(completes, faint);
  box_.w = std::min(s.w() - 16,
                    count == 0 ? s.list().width(hint, faint) + 2 * kCandidateSide + 8 : kWidth);
  const float hint_room = box_.w - 2 * kCandidateSide - key - 6;
  const std::vector<std::string> hints = wrapped(*s.gui().fonts, hint, hint_room, faint);
  const float foot =
      kCandidatesFoot + kHintLine * static_cast<float>(std::max<std::size_t>(hints.size(), 1) - 1);
  const float fixed = foot + (count == 0 ? 0 : kCandidatesTop + 3);
  const float below = s.h() - caret->bottom() - 6, above = caret->y - 6;
  const bool goes_up =
      above > below && below < fixed + kCandidateRow * std::min(4.0F, static_cast<float>(count));
  const float fitting = ((goes_up ? above : below) - fixed) / kCandidateRow;
  rows_ = std::min(count, static_cast<std::size_t>(std::clamp(fitting, 1.0F, kMostRows)));
  if (count > 0)
    first_ =
        std::clamp(first_, std::max(chosen_ + 1, rows_) - rows_, std::min(chosen_, count - rows_));
  box_.h = fixed + kCandidateRow * static_cast<float>(rows_);
  const float word = field.box_at({caret_.paragraph, found_.start}).value_or(*caret).x;
  box_.x = std::round(std::max(8.0F, std::min(word - kCandidateSide, s.w() - 14 - box_.w)));
  box_.y = std::round(goes_up ? caret->y - 3 - box_.h : caret->bottom() + 3);

  draw_floating(s.pen(), box_, 8);
  for (std::size_t i = first_; i < first_ + rows_; ++i) draw_row(s, i);
  const float top = box_.bottom() - foot;
  float baseline = top + 18.5F - kHintLine;
  for (const std::string& line : hints)
    s.list().text_within(box_.x + kCandidateSide, baseline += kHintLine, line, hint_room, faint);
  if (count == 0) return;
  s.list().rect({box_.x + 5, top, box_.w - 10, 1}, 0, {.fill = t.mesh});
  const float end = keycap(s, box_.right() - kCandidateSide - key, top + 14, "Tab", t.ink3);
  s.list().text(end + 5, top + 18.5F, completes, faint);
  if (rows_ == count) return;
  const float each = kCandidateRow * static_cast<float>(rows_) / static_cast<float>(count);
  s.list().rect({box_.right() - 4, box_.y + kCandidatesTop + each * static_cast<float>(first_), 2,
                 each * static_cast<float>(rows_)},
                1, {.fill = t.control});
}

}  // namespace ui
