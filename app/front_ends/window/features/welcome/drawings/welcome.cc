// The welcome screen: the choices at the left, and the live cluster at the right. An upright window
// has the cluster between the title and the choices.
#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/lessons/panels/lessons.h"
#include "app/front_ends/window/features/welcome/drawings/welcome_pictures.h"
#include "app/front_ends/window/features/welcome/requests.h"
#include "app/front_ends/window/features/welcome/welcome_page.h"

namespace ui {
namespace {

class WelcomeScreen {
 public:
  WelcomeScreen(PanelContext& c, Surface& s, const WelcomePage& page)
      : c_(c),
        s_(s),
        page_(page),
        upright_(s.w() < kLeastBeside),
        k_(upright_ ? kLeastScale
                    : std::clamp(std::min(s.w() / 1440, s.h() / 900), kLeastScale, 1.3F)) {}

  void draw() {
    const float all = std::min(s_.w() - 2 * kEdge, std::max(1296 * k_, 860.0F));
    const float width = upright_ ? std::min(all, 480.0F) : std::max(568 * k_, 0.44F * all);
    const float left = (s_.w() - (upright_ ? width : all)) / 2;
    float height = height_of(c_.gui, width, [&](Column& column) { add_all(column); });
    if (upright_) {
      constexpr float kLeastCluster = 170, kMostCluster = 380;
      const float spare = s_.h() - 2 * kEdge - height;
      cluster_height_ = spare < kLeastCluster ? 0 : std::min(spare, kMostCluster);
      height += cluster_height_;
    }
    const float top = std::max(kEdge, (s_.h() - height) / 2);
    Column column(s_, {left, top}, width);
    add_all(column);
    if (top + height > s_.h()) column.scroll_if_needed();
    // The cluster is drawn last, so that the keys reach the choices before the leader.
    if (upright_) return draw_cluster();
    const float x = left + width + 56 * k_, high = std::min(height, s_.h() - 2 * kEdge);
    Column beside(s_, {x, top}, left + all - x);
    cluster_height_ =
        high - height_of(c_.gui, beside.width(), [&](Column& one) { add_caption(one); });
    cluster_ = beside.picture(cluster_height_);
    add_caption(beside);
    draw_cluster();
  }

 private:
  static constexpr float kLeastBeside = 720, kLeastScale = 0.6F, kEdge = 16;

  // `size` is that in a window of 1440x900.
  scene::Style style(float size, scene::Color color, int weight = 400) const {
    return {.size = std::max(14.0F, std::round(size * k_)), .color = color, .weight = weight};
  }

  void add_all(Column& column) {
    add_title(column);
    column.text(page_.line, style(24, s_.t().ink2));
    if (upright_) {
      cluster_ = column.picture(cluster_height_);
      add_caption(column);
    }
    column.picture(upright_ ? 8 : 56 * k_);
    for (const WelcomeChoice& card : page_.cards) {
      add_card(column, card);
      column.picture(16 * k_);
    }
    column.picture(upright_ ? 0 : 16 * k_);
    add_links(column);
  }

  void add_title(Column& column) const {
    const scene::Box row = column.picture(upright_ ? 44 : 88 * k_);
    const float middle = row.y + (upright_ ? 20 : 34 * k_);
    Surface& s = column.surface();
    drawing::draw_logo(s.pen(), {row.x + 26 * k_, middle + 2 * k_}, 23 * k_);
    s.list().text(row.x + 72 * k_, middle + 18 * k_, page_.title, style(52, s.t().accent, 600));
  }

  void draw_cluster() const {
    if (cluster_.h <= 0) return;
    const picture::Marks marks = drawing::draw_live_cluster(s_.pen(), cluster_, page_.cluster);
    for (const picture::Mark& mark : marks) {
      if (mark.kind != picture::MarkKind::kNode || mark.node != page_.target) continue;
      const Touch touch = s_.touch("welcome.leader", mark.box);
      if (touch.hovered) {
        ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
        s_.list().rect(mark.box.inset(-4), mark.box.w / 2 + 4, s_.pen().stroked(s_.t().accent, 2));
      }
      if (touch.clicked) c_.out.emplace_back(FromWelcome{FromWelcome::What::kCrashLeader});
    }
  }

  // A notice is shown even if the cluster has no room.
  void add_caption(Column& column) const {
    scene::Style look = style(17, c_.state.notice.empty() ? s_.t().ink2 : s_.t().ink);
    look.anchor = scene::Anchor::kMiddle;
    Surface& s = column.surface();
    const bool only_measures = &s != &s_;
    if (!only_measures && cluster_height_ <= 0 && c_.state.notice.empty()) return;
    for (const std::string& line :
         wrapped(s.list().measure(), page_.caption, column.width(), look)) {
      const scene::Box row = column.picture(link_height());
      s.list().text(row.x + row.w / 2, row.y + row.h / 2 + 0.35F * look.size, line, look);
    }
  }

  float link_height() const { return std::max(28.0F, 34 * k_); }

  void add_card(Column& column, const WelcomeChoice& card) const {
    Surface& s = column.surface();
    const scene::Theme& t = s.t();
    const bool pictured = card.picture != nullptr;
    const float pad = 16 * k_, picture = pictured ? 176 * k_ : 0;
    const float left = pictured ? pad + picture + 24 * k_ : 24 * k_;
    const std::string slides = tr("Slides…");
    const float button_room =
        card.edit || card.slides
            ? std::max(button_width(s, slides, ""), button_width(s, card.edit_label, "")) + pad
            : 0;
    const float buttons_height = card.edit && card.slides ? 60 : 28;
    const float room = column.width() - left - button_room - (pictured ? pad : 56 * k_);
    const auto texts = [&](Column& lines) {
      lines.text(card.title, style(pictured ? 28 : 24, t.accent, 600));
      lines.picture(16 * (k_ - kLeastScale));
      lines.text(card.line, style(17, t.ink2));
    };
    const float high = height_of(c_.gui, room, texts);
    const scene::Box box = column.picture(
        std::max(pictured ? 131 * k_ : 94 * k_, std::max(high, buttons_height) + pad));
    const scene::Box buttons{box.right() - 48 * k_ - button_room + pad,
                             box.y + (box.h - buttons_height) / 2, button_room - pad,
                             buttons_height};
    // The mouse is over one widget at a time, so the card gives way to its buttons.
    const bool over_button = button_room > 0 && buttons.contains(s.mouse());
    const Touch touch =
        s.touch(card.name, over_button ? scene::Box{box.x, box.y, left, box.h} : box);
    const bool by_enter = c_.gui.focus.empty() && &card == &page_.cards.front();
    const bool lit = touch.hovered || touch.focused || by_enter;
    const scene::Color edge = t.outlined ? t.divider : scene::Color{};
    s.list().rect(box, 14 * k_,
                  {.fill = lit ? t.select : t.panel,
                   .stroke = by_enter ? t.accent : edge,
                   .width = by_enter ? 2.0F : 1.0F});
    if (pictured && s.visible(box)) {
      drawing::draw_card_picture(s.pen(),
                                 {box.x + pad, box.y + (box.h - 99 * k_) / 2, picture, 99 * k_},
                                 *card.picture, card.as_slide);
    }
    const float top = box.y + (box.h - high) / 2;
    Column lines(s, {box.x + left, top}, room);
    texts(lines);
    const float x = box.right() - 28 * k_, r = 8 * k_;
    const float y = pictured ? top + line_height(style(28, {})) / 2 : box.y + box.h / 2;
    s.list().path({{x - r / 2, y - r}, {x + r / 2, y}, {x - r / 2, y + r}}, false,
                  s.pen().rounded(lit ? t.accent : t.control, 2.5F * k_));
    if (touch.clicked) c_.out.push_back(card.request);
    if (card.edit && button(s, card.name + ":edit", {buttons.x, buttons.y, buttons.w, 28},
                            {.label = card.edit_label}))
      c_.out.push_back(*card.edit);
    if (card.slides && button(s, card.name + ":slides",
                              {buttons.x, buttons.bottom() - 28, buttons.w, 28}, {.label = slides}))
      c_.out.push_back(*card.slides);
  }

  Piece link(const WelcomeChoice& choice) const {
    const scene::Style look = style(17, s_.t().ink);
    const scene::Point size{s_.list().width(choice.title, look), link_height()};
    return piece::picture(size, [this, &choice, look](Surface& s, const scene::Box& box) {
      const Touch touch = s.touch(choice.name, box);
      const float base = box.y + box.h / 2 + 0.35F * look.size;
      s.list().text(box.x, base, choice.title, look);
      if (touch.hovered)
        s.list().line({box.x, base + 4}, {box.right(), base + 4}, {.stroke = look.color});
      if (touch.clicked) c_.out.push_back(choice.request);
    });
  }

  // The last of three or more links stands at the right.
  void add_links(Column& column) const {
    Pieces row{link(page_.links[0])};
    for (std::size_t i = 1; i < page_.links.size(); ++i) {
      const bool apart = i > 1 && i + 1 == page_.links.size();
      row.push_back(
          apart ? piece::fill()
                : piece::space(upright_ || page_.links.size() > 3 ? Gap::kSmall : Gap::kLarge));
      row.push_back(link(page_.links[i]));
    }
    column.flow(row, Gap::kNone);
  }

  PanelContext& c_;
  Surface& s_;
  const WelcomePage& page_;
  bool upright_;
  float k_;                   // how large all parts are; 1 in a window of 1440x900
  float cluster_height_ = 0;  // 0 while the rest is measured, or if it has no room
  scene::Box cluster_;
};

}  // namespace

void draw_welcome(PanelContext& c, const WelcomePage& page) {
  Pane s(c.gui, "###welcome", {0, 0, c.layout.w, c.layout.h}, c.gui.theme->canvas, true);
  WelcomeScreen(c, s, page).draw();
}

}  // namespace ui
