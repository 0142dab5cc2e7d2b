#include "app/front_ends/window/state/look.h"

#include <algorithm>
#include <cmath>

#include "app/front_ends/window/state/layout.h"
#include "app/front_ends/window/state/ui_state.h"
#include "app/front_ends/window/widgets/fonts.h"
#include "app/front_ends/window/widgets/gui.h"
#include "app/front_ends/window/widgets/pictures.h"
#include "app/front_ends/window/widgets/style.h"

namespace ui {

namespace {

// Returns the scale `natural`, enlarged by a factor of at most `most`. The enlargement stops where
// an area of `w` x `h` em fills the window.
float scale_within(float natural, float width, float height, float w, float h, float most) {
  return natural *
         std::clamp(std::min(width / (natural * w * 16), height / (natural * h * 16)), 1.0f, most);
}
float demo_scale(float natural, float width, float height) {
  return scale_within(natural, width, height, 50, 33, 2.5f);
}

}  // namespace

Look::Look(UiState& state, Gui& gui)
    : state_(state), gui_(gui), pictures_(std::make_unique<Pictures>()) {
  gui_.pictures = pictures_.get();
}

Look::~Look() = default;

bool Look::speak() {
  words::use_language(state_.language);
  if (spoken_ == state_.language) return false;
  spoken_ = state_.language;
  if (state_.language != words::Language::kEnglish) {
    for (const words::TrEntry& entry : words::tr_table()) expect_drawn(entry.chinese);
  }
  return true;
}

Status Look::prepare(float width, float height) {
  const double room = scale_with_room(width, height);
  if (state_.scale > room + 0.005 && (room != state_.room || state_.scale != scaled_)) {
    state_.notice = tr("This window is too small for {1} %, so it uses {2} %",
                       std::lround(state_.scale * 100), std::lround(room * 100));
  }
  state_.room = room;
  scaled_ = state_.scale;
  const float k = shown_scale(state_.scale, width, height);
  if (waits()) characters_.insert(fonts_->missed().begin(), fonts_->missed().end());
  const ImVec2 second = state_.presenter.size;
  const float wall = second.x > 0 ? demo_scale(1, second.x, second.y) : 0;
  if (fonts_ == nullptr || waits() || std::abs(k - loaded_scale_) > 0.001f ||
      std::abs(wall - wall_scale_) > 0.001f) {
    RAFT_TRY_ASSIGN(Fonts fonts, Fonts::load(*ImGui::GetIO().Fonts, k, characters_, wall));
    fonts_ = std::make_unique<Fonts>(std::move(fonts));
    wall_fonts_ = wall > 0 ? std::make_unique<Fonts>(fonts_->with_scale(wall)) : nullptr;
    wall_scale_ = wall;
    loaded_scale_ = k;
    styled_ = nullptr;
    ++atlas_version_;
    gui_.kept.forget();
  }
  if (styled_ != state_.theme) {
    apply_style(*state_.theme, k);
    styled_ = state_.theme;
  }
  gui_.theme = state_.theme;
  gui_.fonts = fonts_.get();
  gui_.k = k;
  return ok();
}

bool Look::waits() const { return fonts_ != nullptr && !fonts_->missed().empty(); }

void Look::expect_drawn(std::string_view text) {
  add_characters(text, characters_);
  if (fonts_ != nullptr) fonts_->note_drawn(text);
}

double Look::scale_with_room(float width, float height) const {
  const auto room_for = [&](float least_w, float least_h) {
    return std::max(1.0, std::min(static_cast<double>(width) / static_cast<double>(least_w),
                                  static_cast<double>(height) / static_cast<double>(least_h)));
  };
  if (state_.shown.has(Show::kDemo)) return room_for(50 * 16, 33 * 16);
  return room_for(is_upright(width, height) ? kLeastUpright : kLeastWidth, kLeastHeight);
}

// Returns the scale that is actually used. A small window reduces the chosen scale. Demo mode and
// the projector theme increase it as far as the layout fits.
float Look::shown_scale(double chosen, float width, float height) const {
  const auto natural = static_cast<float>(std::min(chosen, scale_with_room(width, height)));
  if (state_.shown.has(Show::kDemo)) return demo_scale(natural, width, height);
  // The lecturer's screen grows with the window, so that its pictures stay sharp.
  if (state_.shown.has(Show::kNotes) && state_.theme->zoom <= 1)
    return scale_within(natural, width, height, 90, 56.25F, 2.5F);
  return state_.theme->zoom > 1 ? scale_within(natural, width, height, 62, 47, state_.theme->zoom)
                                : natural;
}

float Look::shown_scale() const {
  const ImVec2 display = ImGui::GetIO().DisplaySize;
  return shown_scale(state_.scale, display.x, display.y);
}

void Look::follow_screen(int percent) {
  if (percent == natural_scale_) return;
  if (settings().scale == 0) state_.scale = percent / 100.0;
  natural_scale_ = percent;
}

void Look::larger() {
  const float now = shown_scale();
  if (state_.scale > state_.room + 0.005) {
    scaled_ = 0;  // makes prepare() show its notice again
    return;
  }
  do {
    state_.scale = std::min(kLargestScale, state_.scale + (state_.scale < 1.5 ? 0.125 : 0.25));
  } while (shown_scale() <= now + 0.005f && state_.scale < std::min(kLargestScale, state_.room));
}

void Look::smaller() {
  const float now = shown_scale();
  state_.scale = std::ceil(std::min(state_.scale, state_.room) * 8 - 0.01) / 8;
  do {
    state_.scale = std::max(0.75, state_.scale - (state_.scale <= 1.5 ? 0.125 : 0.25));
  } while (shown_scale() >= now - 0.005f && state_.scale > 0.75);
}

float Look::units_wide() const { return ImGui::GetIO().DisplaySize.x / gui_.k; }

void Look::adopt(const Settings& settings) {
  settings_ = settings;
  if (const scene::Theme* theme = scene::find_theme(settings.theme)) state_.theme = theme;
  if (settings.scale > 0) state_.scale = settings.scale / 100.0;
  state_.language = words::find_language(settings.language).value_or(words::Language::kEnglish);
  if (state_.language == words::Language::kChinese && !Fonts::find_han())
    state_.language = words::Language::kEnglish;
  state_.reduced_motion = settings.reduced_motion;
  state_.details = settings.details;
  state_.legend = settings.legend;
  state_.folder = settings.folder;
  state_.kept.start = settings.start_folder;
  state_.recent = settings.recent;
  state_.lectures = settings.lectures;
  state_.learner = settings.learner;
  state_.lecture_stops = settings.lecture_stops;
  state_.page_address = settings.page;
  state_.last_core = settings.core;
  state_.pane_width = static_cast<float>(settings.pane_width);
  state_.logs_height = static_cast<float>(settings.logs_height);
}

Settings Look::settings() const {
  Settings out = settings_;
  out.theme = state_.theme->name;
  const int scale = static_cast<int>(std::lround(state_.scale * 100));
  // Save the scale only if the user chose it, not if it came from the screen.
  if (settings_.scale != 0 || scale != natural_scale_) out.scale = scale;
  if (lent_ != state_.language) out.language = words::language_name(state_.language);
  out.reduced_motion = state_.reduced_motion;
  out.details = state_.details;
  out.legend = state_.legend;
  out.folder = state_.folder;
  out.start_folder = state_.kept.start;
  out.recent = state_.recent;
  out.lectures = state_.lectures;
  out.learner = state_.learner;
  out.lecture_stops = state_.lecture_stops;
  out.page = state_.page_address;
  out.core = state_.last_core;
  out.pane_width = static_cast<int>(std::lround(state_.pane_width));
  out.logs_height = static_cast<int>(std::lround(state_.logs_height));
  return out;
}

void Look::lend_language(words::Language language) {
  state_.language = language;
  lent_ = language;
}

std::string Look::why_no_chinese() {
  constexpr std::chrono::seconds kAgain{2};
  const auto now = std::chrono::steady_clock::now();
  if (!han_looked_ || now - *han_looked_ > kAgain) {
    han_there_ = Fonts::find_han().has_value();
    han_looked_ = now;
  }
  return han_there_ ? "" : tr("Chinese needs the package fonts-wqy-microhei");
}

}  // namespace ui
