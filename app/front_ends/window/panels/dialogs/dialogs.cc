#include <algorithm>
#include <charconv>
#include <cmath>

#include "app/front_ends/window/actions/choosing.h"
#include "app/front_ends/window/actions/own_cores.h"
#include "app/front_ends/window/panels/panels.h"

namespace ui {
namespace {

using scene::Anchor;
using scene::Box;

constexpr const char* kId = "###dialog";

std::optional<std::uint64_t> whole_number(const std::string& text) {
  std::uint64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || end != text.data() + text.size() || text.empty()) return std::nullopt;
  return value;
}

scene::Point keys_size(const PanelContext& c) {
  return keys_dialog_size(*c.gui.fonts, c.layout.w - 16);
}

float width_of(const PanelContext& c) {
  const Dialog dialog = c.state.dialog.open;
  if (dialog == Dialog::kOpen || dialog == Dialog::kSave) return file_dialog_size(c.state.dialog).x;
  return dialog == Dialog::kExport || dialog == Dialog::kSearch || dialog == Dialog::kOwnCore
             ? 560.0f
         : dialog == Dialog::kKeys                                   ? keys_size(c).x
         : dialog == Dialog::kPalette || dialog == Dialog::kBranches ? 640.0f
         : dialog == Dialog::kSettings                               ? 560.0f
                                                                     : 480.0f;
}

// A new run may have the program of the one that is there.
bool keeps_program(const PanelContext& c) {
  return c.view.config.program != nullptr && !lacks_program(c.run.session());
}

float height_of(const PanelContext& c) {
  switch (c.state.dialog.open) {
    case Dialog::kNew:
      return keeps_program(c) ? 268 : 222;
    case Dialog::kKeys:
      return keys_size(c).y;
    case Dialog::kPalette:
      return 484;
    case Dialog::kSettings:
      return 446;
    case Dialog::kHandIn:
      return 340;
    case Dialog::kOverwrite:
    case Dialog::kUnsaved:
      return 178;
    case Dialog::kStops:
      return 380;
    case Dialog::kBranches:
      return 460;
    case Dialog::kExport:
    case Dialog::kSearch:
      return 420;
    case Dialog::kOwnCore:
      return lacks_program(c.run.session()) ? 330 : 284;
    case Dialog::kOpen:
    case Dialog::kSave:
    case Dialog::kNone:
      break;
  }
  return file_dialog_size(c.state.dialog).y;
}

void draw_overwrite(PanelContext& c, Surface& s, const Box& box) {
  const scene::Style style{.size = 14, .color = s.t().ink2};
  s.list().text_within(box.x + 24, box.y + 72, split_path(c.state.dialog.path).rest, box.w - 48,
                       {.size = 14, .color = s.t().ink, .face = scene::Face::kMono});
  s.list().text(box.x + 24, box.y + 96, tr("is there already. What it holds now would be lost."),
                style);
  const int answer = draw_dialog_foot(s, box, tr("Overwrite"), true, tr("Another name"));
  if (answer == 2) c.state.dialog.open = Dialog::kSave;
  if (answer != 1) return;
  c.out.emplace_back(SaveFile{c.state.dialog.path, true});
}

// The run is about to be left, and no file holds what was done in it.
void draw_unsaved(PanelContext& c, Surface& s, const Box& box) {
  paragraph(s, box.x + 24, box.y + 72,
            tr("What you did in it since it was last saved is in no file, and would be lost."),
            box.w - 48, {.size = 14, .color = s.t().ink2}, 20);
  draw_dialog_error(s, box, box.y + 116, c.state.dialog.error);
  const auto pressed = [&](int code) {
    return !c.state.dialog.fresh && c.gui.focus.empty() && key_pressed(code, false);
  };
  const int answer = draw_dialog_foot(s, box, tr("Save"), false);
  if (answer == 2) c.out.emplace_back(Action::kEscape);
  const float w = button_width(s, tr("Don't save"), "D");
  const bool given_up =
      button(s, "dialog.discard", {box.x + 24, box.bottom() - 50, w, 30},
             {.label = tr("Don't save"), .key = "D", .kind = ButtonKind::kDanger});
  if (answer == 1 || pressed(key::kEnter)) {
    c.out.emplace_back(LeaveRun{true});
  } else if (given_up || pressed('D')) {
    c.out.emplace_back(LeaveRun{false});
  }
}

void draw_new(PanelContext& c, Surface& s, const Box& box) {
  DialogState& dialog = c.state.dialog;
  const float half = (box.w - 60) / 2;
  s.list().text(box.x + 24, box.y + 68, tr("Seed"), {.size = 13, .color = s.t().ink2});
  s.list().text(box.x + 36 + half, box.y + 68, tr("Nodes, 1 to 9"),
                {.size = 13, .color = s.t().ink2});
  bool entered = input(s, "dialog.seed", {box.x + 24, box.y + 78, half, 32}, dialog.seed,
                       {.hint = "1", .focus = dialog.fresh});
  entered |= input(s, "dialog.nodes", {box.x + 36 + half, box.y + 78, half, 32}, dialog.nodes,
                   {.hint = "5"});
  if (keeps_program(c)) {
    bool& keeps = c.state.core.go_on;
    const int which =
        segmented(s, "core.which", box.x + 24, box.y + 124,
                  {tr_later("Your program"), tr_later("The built-in core")}, keeps ? 0 : 1, 30);
    keeps = which == 0;
  }
  draw_dialog_error(s, box, box.bottom() - 86, dialog.error);
  const int answer = draw_dialog_foot(s, box, tr("Start"), false);
  if (answer == 2) c.out.emplace_back(Action::kEscape);
  if (answer != 1 && !entered) return;
  const auto seed = whole_number(dialog.seed), nodes = whole_number(dialog.nodes);
  if (!seed) {
    dialog.error = tr("the seed is a whole number from 0 on");
  } else if (!nodes || *nodes < 1 || *nodes > sim::kMaxNodes) {
    dialog.error = tr("a cluster has 1 to 9 nodes");
  } else {
    c.out.emplace_back(StartRun{*seed, *nodes});
  }
}

std::string title_of(const DialogState& dialog) {
  switch (dialog.open) {
    case Dialog::kNew:
      return tr("New run");
    case Dialog::kOpen:
    case Dialog::kSave:
      return choosing_title(dialog);
    case Dialog::kOverwrite:
      return tr("Overwrite the file?");
    case Dialog::kUnsaved:
      return tr("Save this run?");
    case Dialog::kExport:
      return tr("Export");
    case Dialog::kKeys:
      return tr("Keys");
    case Dialog::kSettings:
      return tr("Settings");
    case Dialog::kStops:
      return tr("Stop when…");
    case Dialog::kBranches:
      return tr("Branches");
    case Dialog::kSearch:
      return tr("Search");
    case Dialog::kOwnCore:
      return tr("Own core");
    case Dialog::kHandIn:
      return tr("Hand in");
    case Dialog::kPalette:
    case Dialog::kNone:
      break;
  }
  return "";
}

}  // namespace

int draw_dialog_buttons(Surface& s, const Box& box, const std::string& yes, const std::string& no,
                        bool dangerous) {
  const float y = box.bottom() - 50;
  const float yes_w = button_width(s, yes, dangerous ? "" : "Enter"),
              no_w = button_width(s, no, "Esc");
  const float x = box.right() - 24 - yes_w;
  const ButtonOptions first{.label = yes,
                            .key = dangerous ? "" : "Enter",
                            .kind = dangerous ? ButtonKind::kDanger : ButtonKind::kPrimary};
  int answer = 0;
  if (button(s, "dialog.yes", {x, y, yes_w, 30}, first)) answer = 1;
  if (button(s, "dialog.no", {x - no_w - 10, y, no_w, 30}, {.label = no, .key = "Esc"})) answer = 2;
  return answer;
}

int draw_dialog_foot(Surface& s, const Box& box, const std::string& yes, bool dangerous,
                     const std::string& no) {
  const int answer = draw_dialog_buttons(s, box, yes, no, dangerous);
  return answer == 0 && !dangerous && enter_is_free(s.gui()) ? 1 : answer;
}

void draw_dialog_error(Surface& s, const Box& box, float y, const std::string& error) {
  if (error.empty()) return;
  const auto lines = wrapped(s.list().measure(), error, box.w - 48, {.size = 13});
  for (std::size_t i = 0; i < lines.size() && i < 3; ++i) {
    s.list().text(box.x + 24, y + 18 * static_cast<float>(i), lines[i],
                  {.size = 13, .color = s.t().danger});
  }
}

void draw_dialogs(PanelContext& c) {
  DialogState& dialog = c.state.dialog;
  if (dialog.open == Dialog::kNone) return;
  if (!ImGui::IsPopupOpen(kId)) ImGui::OpenPopup(kId);
  c.gui.order.clear();
  constexpr float kMargin = 8;
  const float w = std::min(width_of(c), c.layout.w - 16),
              h = std::min(height_of(c), c.layout.h - 16);
  const float k = c.gui.k;
  ImGui::SetNextWindowPos({std::round(((c.layout.w - w) / 2 - kMargin) * k),
                           std::round((std::max(8.0f, (c.layout.h - h) * 0.4f) - kMargin) * k)});
  ImGui::SetNextWindowSize({std::round((w + 2 * kMargin) * k), std::round((h + 2 * kMargin) * k)});
  if (!ImGui::BeginPopupModal(kId, nullptr,
                              ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoMove |
                                  ImGuiWindowFlags_NoSavedSettings | ImGuiWindowFlags_NoBackground |
                                  ImGuiWindowFlags_NoNav)) {
    return;
  }
  {
    Surface s(c.gui);
    const Box box{kMargin, kMargin, w, h};
    scene::DisplayList& list = s.list();
    draw_floating(s.pen(), box, 10);
    list.text(box.x + 24, box.y + 40, title_of(dialog),
              {.size = 20, .color = s.t().ink, .weight = 600});
    const bool was_fresh = dialog.fresh;
    if (was_fresh) c.gui.focus.clear();  // of the dialog before
    switch (dialog.open) {
      case Dialog::kNew:
        draw_new(c, s, box);
        break;
      case Dialog::kOpen:
      case Dialog::kSave:
        draw_file_dialog(c, s, box);
        break;
      case Dialog::kOverwrite:
        draw_overwrite(c, s, box);
        break;
      case Dialog::kUnsaved:
        draw_unsaved(c, s, box);
        break;
      case Dialog::kExport:
        draw_export(c, s, box);
        break;
      case Dialog::kKeys:
        draw_keys(c, s, box);
        break;
      case Dialog::kPalette:
        draw_palette(c, s, box);
        break;
      case Dialog::kSettings:
        draw_settings(c, s, box);
        break;
      case Dialog::kStops:
        draw_stops(c, s, box);
        break;
      case Dialog::kBranches:
        draw_branches(c, s, box);
        break;
      case Dialog::kSearch:
        draw_search(c, s, box);
        break;
      case Dialog::kOwnCore:
        draw_own_dialog(c, s, box);
        break;
      case Dialog::kHandIn:
        draw_hand_in(c, s, box);
        break;
      case Dialog::kNone:
        break;
    }
    // The file dialog clears the flag itself, and sets it again when it enters a folder.
    if (was_fresh && dialog.open != Dialog::kOpen && dialog.open != Dialog::kSave)
      dialog.fresh = false;
    s.flush();
  }
  ImGui::EndPopup();
}

}  // namespace ui
