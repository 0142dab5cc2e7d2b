// Open and Save: a path to type, and below it what lies there.
#include <algorithm>
#include <filesystem>
#include <utility>

#include "app/front_ends/window/actions/choosing.h"
#include "app/front_ends/window/panels/panels.h"
#include "app/front_ends/window/platform/outside.h"
#include "app/support/files/text_file.h"

namespace ui {
namespace {

using scene::Box;

constexpr float kFileRow = 28;

constexpr float kDialogSide = 24;

struct FileRow {
  std::string label, path;  // a folder's path ends with a slash
  FileKind kind = FileKind::kFolder;
};

const char* kind_name(FileKind kind) {
  switch (kind) {
    case FileKind::kFolder:
      return tr_later("folder");
    case FileKind::kRecording:
      return tr_later("recording");
    case FileKind::kScenario:
      return tr_later("scenario");
    case FileKind::kTrace:
      return tr_later("trace");
    case FileKind::kLesson:
      return tr_later("lesson");
    case FileKind::kInteraction:
      return tr_later("cores");
    case FileKind::kPlaylist:
      return tr_later("playlist");
    case FileKind::kOther:
      return tr_later("file");
  }
  return "";
}

std::vector<FileRow> rows_of(DialogState& dialog) {
  const TypedPath typed = split_path(meant_path(dialog.path));
  if (!dialog.listed || dialog.folder != typed.folder) {
    dialog.folder = typed.folder;
    dialog.entries = openable_in(typed.folder, dialog.ending);
    dialog.listed = true;
  }
  // When opening, the beginning of a name filters the list.
  const std::string begun = dialog.open == Dialog::kOpen ? typed.rest : "";
  std::vector<FileRow> rows;
  const std::string above = begun.empty() ? folder_above(typed.folder) : "";
  if (!above.empty()) rows.push_back({"..", above, FileKind::kFolder});
  for (const FolderEntry& entry : that_go_on(dialog.entries, begun)) {
    const bool folder = entry.kind == FileKind::kFolder;
    if (!folder && !dialog.ending.empty() && files::ending_of(entry.name) != dialog.ending)
      continue;
    const std::string slash = folder ? "/" : "";
    rows.push_back({entry.name + slash, typed.folder + entry.name + slash, entry.kind});
  }
  return rows;
}

// What is typed replaces the name, and the folder stays. "/" or "~/" replaces both.
int follow_typing(ImGuiInputTextCallbackData* data) {
  DialogState& dialog = *static_cast<DialogState*>(data->UserData);
  const std::string_view shown(data->Buf, static_cast<std::size_t>(data->BufTextLen));
  if (dialog.select_name) {
    dialog.proposed = split_path(std::string(shown)).folder;
    data->SelectionStart = static_cast<int>(dialog.proposed.size());
    data->SelectionEnd = data->BufTextLen;
    // ImGui scrolls only to a caret that moves. One that is at the end goes there again next frame.
    dialog.select_name = data->CursorPos == data->BufTextLen && data->BufTextLen > 0;
    data->CursorPos = dialog.select_name ? 0 : data->BufTextLen;
  } else if (!dialog.proposed.empty() && (shown.starts_with(dialog.proposed + "/") ||
                                          shown.starts_with(dialog.proposed + "~/"))) {
    data->DeleteChars(0, static_cast<int>(std::exchange(dialog.proposed, {}).size()));
  }
  return 0;
}

// Arrows choose, the wheel moves the list; the chosen row stays in sight.
void steer(DialogState& dialog, const Box& list, const Surface& s, int count, int shown) {
  const int before = dialog.chosen;
  if (key_pressed(key::kDown)) ++dialog.chosen;
  if (key_pressed(key::kUp) && dialog.chosen >= 0) --dialog.chosen;
  dialog.chosen = std::min(dialog.chosen, count - 1);
  if (dialog.chosen != before && dialog.chosen >= 0)
    dialog.first = std::clamp(dialog.first, dialog.chosen - shown + 1, dialog.chosen);
  if (list.contains(s.mouse())) dialog.first -= static_cast<int>(ImGui::GetIO().MouseWheel * 3);
  dialog.first = std::clamp(dialog.first, 0, std::max(0, count - shown));
}

void draw_row(Surface& s, const Box& box, const FileRow& row, bool chosen, bool hovered) {
  const scene::Theme& t = s.t();
  if (chosen || hovered)
    s.list().rect(
        box, 5,
        {.fill = t.select, .stroke = chosen ? t.accent : scene::Color{}, .width = 1.5f * t.line});
  const float y = box.y + kFileRow / 2 + 5;
  const bool folder = row.kind == FileKind::kFolder;
  if (folder)
    scene::draw_icon(s.pen(), scene::Icon::kOpen, box.x + 16, box.y + kFileRow / 2, t.ink2, 0.8f);
  s.list().text_within(box.x + 34, y, row.label, box.w - 134,
                       {.size = 14, .color = chosen ? t.accent : t.ink});
  if (row.label != "..")
    s.list().text(box.right() - 12, y, tr(kind_name(row.kind)),
                  {.size = 13, .color = t.ink3, .anchor = scene::Anchor::kEnd});
}

// Sets the field, which gets the keyboard again.
void propose(DialogState& dialog, std::string path) {
  dialog.path = std::move(path);
  dialog.error.clear();
  dialog.chosen = -1;
  dialog.fresh = dialog.select_name = true;
}

// Goes into a folder, or opens or writes a file.
void take_path(PanelContext& c, const std::string& path) {
  DialogState& dialog = c.state.dialog;
  const bool saving = dialog.open == Dialog::kSave;
  dialog.error.clear();
  std::error_code ignored;
  const std::string name = saving ? split_path(dialog.path).rest : "";
  if (path.empty() || (path == dialog.path && path.ends_with('/') &&
                       std::filesystem::is_directory(path, ignored))) {
    dialog.error = saving ? tr("type a name for the file") : tr("choose a file, or type its path");
  } else if (std::filesystem::is_directory(path, ignored)) {
    // Keep the file's name, unless the name that was typed is this folder's.
    propose(dialog, path.ends_with('/') ? path + name : path + "/");
    dialog.first = 0;
  } else if (saving) {
    const std::string file = with_ending(path, dialog.ending);
    c.out.emplace_back(SaveFile{kInBrowser ? file : absolute_path(file)});
  } else {
    dialog.path = path;
    c.out.emplace_back(OpenFile{path});
  }
}

// Counts the rows that are out of sight. A click turns the page.
void draw_more(Surface& s, DialogState& dialog, const Box& list, int count, int shown) {
  const scene::Style style{.size = 13, .color = s.t().ink2};
  const auto link = [&](const char* name, const std::string& words, bool at_right, int rows) {
    const float w = s.list().width(words, style) + 24;
    const Box box{at_right ? list.right() - w : list.x, list.bottom() - 4, w, 22};
    const Touch touch = s.touch(name, box, true, false);
    if (touch.hovered) s.list().rect(box, 5, {.fill = s.t().select});
    s.list().text(box.x + 12, box.y + 16, words, style);
    if (touch.clicked) dialog.first += rows;
  };
  const int above = dialog.first, below = count - dialog.first - shown;
  if (above > 0) link("dialog.earlier", tr("{1} before", above), false, -shown);
  if (below > 0) link("dialog.more", tr("{1} more", below), true, shown);
}

// Returns the path of the row that the arrows have chosen; empty: they have chosen none.
std::string draw_file_list(PanelContext& c, Surface& s, const Box& list) {
  DialogState& dialog = c.state.dialog;
  const bool saving = dialog.open == Dialog::kSave;
  const std::vector<FileRow> rows = rows_of(dialog);
  const int count = static_cast<int>(rows.size());
  const int shown = std::max(1, static_cast<int>(list.h / kFileRow));
  steer(dialog, list, s, count, shown);
  const FileRow* clicked = nullptr;
  float y = list.y;
  for (int i = dialog.first; i < std::min(count, dialog.first + shown); ++i, y += kFileRow) {
    const FileRow& row = rows[static_cast<std::size_t>(i)];
    const Box place{list.x, y, list.w, kFileRow};
    const Touch touch = s.touch("dialog.file:" + std::to_string(i), place);
    draw_row(s, place, row, i == dialog.chosen, touch.hovered);
    if (touch.clicked) clicked = &row;
  }
  if (!saving && (rows.empty() || (count == 1 && rows.front().label == "..")))
    s.list().text_within(list.x + 34, y + 20, tr("Nothing here can be opened."), list.w - 40,
                         {.size = 14, .color = s.t().ink2});
  draw_more(s, dialog, list, count, shown);
  if (clicked != nullptr && saving && clicked->kind != FileKind::kFolder) {
    propose(dialog, clicked->path);  // one click must not write over it
  } else if (clicked != nullptr) {
    take_path(c, clicked->path);
  }
  return dialog.chosen >= 0 ? rows[static_cast<std::size_t>(dialog.chosen)].path : "";
}

void draw_waiting_for_desktop(PanelContext& c, Surface& s, const Box& box) {
  DialogState& dialog = c.state.dialog;
  dialog.fresh = false;
  paragraph(s, box.x + kDialogSide, box.y + 72, tr("Choose the file in your desktop's dialog."),
            box.w - 2 * kDialogSide, {.size = 14, .color = s.t().ink2}, 20);
  const std::string here = tr("Choose here instead"), cancel = tr("Cancel");
  const float y = box.bottom() - 50, cancel_w = button_width(s, cancel, "Esc");
  if (button(s, "dialog.here", {box.x + kDialogSide, y, button_width(s, here, ""), 30},
             {.label = here})) {
    dialog.on_desktop = false;
    propose(dialog, dialog.path);
  }
  if (button(s, "dialog.no", {box.right() - kDialogSide - cancel_w, y, cancel_w, 30},
             {.label = cancel, .key = "Esc"}))
    c.out.emplace_back(Action::kEscape);
}

// The line above the field. A long folder is shortened from the left.
std::string hint_of(const DialogState& dialog, Surface& s, float room, const scene::Style& style) {
  if (dialog.open == Dialog::kOpen)
    return tr("Recording (.raftrec), scenario (.scenario), trace (.jsonl), lesson (.md), playlist");
  if (kInBrowser) return tr("File to write");
  const std::string folder = absolute_path(split_path(meant_path(dialog.path)).folder);
  std::string words = tr("In the folder {1}", folder);
  for (std::size_t cut = folder.find('/', 1);
       s.list().width(words, style) > room && cut < folder.size() - 1;
       cut = folder.find('/', cut + 1))
    words = tr("In the folder {1}", "…" + folder.substr(cut));
  return words;
}

}  // namespace

scene::Point file_dialog_size(const DialogState& dialog) {
  if (dialog.on_desktop) return {480, 156};
  // A browser shows no folders: what is saved becomes a download.
  return kInBrowser ? scene::Point{480, 196} : scene::Point{560, 484};
}

void draw_file_dialog(PanelContext& c, Surface& s, const Box& box) {
  DialogState& dialog = c.state.dialog;
  if (dialog.on_desktop) return draw_waiting_for_desktop(c, s, box);
  const float x = box.x + kDialogSide, w = box.w - 2 * kDialogSide;
  const bool fresh = std::exchange(dialog.fresh, false);
  if (!dialog.listed) {
    dialog.chosen = -1;
    dialog.first = 0;
  }
  const scene::Style small{.size = 13, .color = s.t().ink2};
  s.list().text_within(x, box.y + 68, hint_of(dialog, s, w, small), w, small);
  const std::string before = dialog.path;
  const bool entered = input(s, "dialog.path", {x, box.y + 78, w, 32}, dialog.path,
                             {.hint = tr("path"), .focus = fresh}, follow_typing, &dialog,
                             ImGuiInputTextFlags_CallbackAlways);
  if (dialog.path != before) dialog.chosen = -1;
  const std::string row = kInBrowser ? "" : draw_file_list(c, s, {x, box.y + 118, w, box.h - 232});
  draw_dialog_error(s, box, box.bottom() - (kInBrowser ? 67.0f : 80.0f), dialog.error);
  const int answer =
      draw_dialog_foot(s, box, dialog.open == Dialog::kOpen ? tr("Open") : tr("Save"), false);
  if (answer == 2) c.out.emplace_back(Action::kEscape);
  if (answer == 1 || entered) take_path(c, row.empty() ? meant_path(dialog.path) : row);
}

bool draw_path_field(PanelContext& c, Surface& s, const std::string& name, Box box,
                     std::string& path, Writing what) {
  const std::string browse = tr("Browse…");
  const float button_w = button_width(s, browse, "");
  const Box place{box.right() - button_w, box.y, button_w, box.h};
  if (!kInBrowser) box.w -= button_w + 8;
  const bool focus = what == Writing::kExport && c.state.dialog.fresh;
  const bool entered = input(s, name, box, path, {.hint = tr("path"), .focus = focus});
  if (!kInBrowser && button(s, "dialog.browse", place, {.label = browse}))
    c.out.emplace_back(BrowseFor{what});
  return entered;
}

}  // namespace ui
