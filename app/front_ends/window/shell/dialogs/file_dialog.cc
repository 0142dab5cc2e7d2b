// The dialogs Open and Save. Each has a field for a path, and lists the files in that path's
// folder.
#include <algorithm>
#include <filesystem>
#include <utility>

#include "app/front_ends/window/common/choosing.h"
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/features/step/scenario/scripting.h"
#include "app/front_ends/window/shell/dialogs.h"
#include "app/front_ends/window/state/outside.h"
#include "app/simulation/session/folder_boot.h"
#include "app/simulation/session/link.h"
#include "app/support/files/text_file.h"
#include "app/support/os/paths.h"
#include "app/teaching/lesson/playlist_lines.h"

namespace ui {
namespace {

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
      return tr_later("lecture");
    case FileKind::kDrawing:
      return tr_later("drawing");
    case FileKind::kDatabase:
      return tr_later("database");
    case FileKind::kPicture:
      return tr_later("picture");
    case FileKind::kOther:
      return tr_later("file");
  }
  return "";
}

bool is_sought(Sought sought, const FolderEntry& file) {
  if ((file.kind == FileKind::kPicture) != (sought == Sought::kScenePicture)) return false;
  return sought == Sought::kAnything || lesson::names_scene_file(file.name);
}

std::vector<FileRow> rows_of(DialogState& dialog) {
  const TypedPath typed = split_path(meant_path(dialog.path));
  if (!dialog.listed || dialog.folder != typed.folder) {
    dialog.folder = typed.folder;
    dialog.entries = openable_in(typed.folder, dialog.ending);
    dialog.listed = true;
  }
  // In the Open dialog, list only the names that start with the typed text.
  const std::string begun = dialog.open == Dialog::kOpen ? typed.rest : "";
  std::vector<FileRow> rows;
  const std::string above = begun.empty() ? folder_above(typed.folder) : "";
  if (!above.empty()) rows.push_back({"..", above, FileKind::kFolder});
  for (const FolderEntry& entry : that_go_on(dialog.entries, begun)) {
    const bool folder = entry.kind == FileKind::kFolder;
    if (!folder && chooses_folder(dialog)) continue;
    if (!folder && dialog.open == Dialog::kOpen && !is_sought(dialog.sought, entry)) continue;
    if (!folder && !dialog.ending.empty() && files::ending_of(entry.name) != dialog.ending)
      continue;
    const std::string slash = folder ? "/" : "";
    rows.push_back({entry.name + slash, typed.folder + entry.name + slash, entry.kind});
  }
  return rows;
}

// Typing replaces the file's name and keeps the folder. A leading "/" or "~/" replaces both.
int follow_typing(ImGuiInputTextCallbackData* data) {
  DialogState& dialog = *static_cast<DialogState*>(data->UserData);
  const std::string_view shown(data->Buf, static_cast<std::size_t>(data->BufTextLen));
  if (dialog.select_name) {
    dialog.proposed = split_path(std::string(shown)).folder;
    data->SelectionStart = static_cast<int>(dialog.proposed.size());
    data->SelectionEnd = data->BufTextLen;
    // ImGui scrolls the field only when the caret moves. So put the caret at the start in this
    // frame, and at the end in the next frame.
    dialog.select_name = data->CursorPos == data->BufTextLen && data->BufTextLen > 0;
    data->CursorPos = dialog.select_name ? 0 : data->BufTextLen;
  } else if (!dialog.proposed.empty() && (shown.starts_with(dialog.proposed + "/") ||
                                          shown.starts_with(dialog.proposed + "~/"))) {
    data->DeleteChars(0, static_cast<int>(std::exchange(dialog.proposed, {}).size()));
  }
  return 0;
}

void draw_file_row(Column& row, const FileRow& file) {
  const scene::Color icon = file.kind == FileKind::kFolder ? row.theme().ink2 : scene::Color{};
  row.line({piece::icon(scene::Icon::kOpen, icon), piece::text(file.label, row.type().body),
            piece::fill(),
            piece::label(file.label == ".." ? "" : tr(kind_name(file.kind)), row.type().faint)});
}

// Puts `path` into the field and gives the field the keyboard focus.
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
    // Enter the folder. Keep the file name in the field, unless the user typed the folder's name
    // over it.
    propose(dialog, path.ends_with('/') ? path + name : path + "/");
    dialog.first = 0;
  } else if (saving) {
    const std::string file = with_ending(path, dialog.ending);
    c.out.emplace_back(SaveFile{kInBrowser ? file : os::absolute(file)});
  } else {
    dialog.path = path;
    c.out.emplace_back(OpenFile{path});
  }
}

// A click in the list goes into a folder. Enter in the field can also mean the folder itself.
void take_typed_path(PanelContext& c) {
  const DialogState& dialog = c.state.dialog;
  const std::string path = meant_path(dialog.path);
  if (chooses_folder(dialog)) {
    c.out.emplace_back(SaveFile{os::absolute(path)});
  } else if (dialog.open == Dialog::kOpen && session::has_databases(path)) {
    c.out.emplace_back(OpenFile{path});
  } else {
    take_path(c, path);
  }
}

std::string file_dialog_verb(const DialogState& dialog) {
  if (dialog.open == Dialog::kOpen) return tr("Open");
  return chooses_folder(dialog) ? tr("Choose") : tr("Save");
}

std::string instead_of_files(const DialogState& dialog) {
  return session::is_link(dialog.path) ? tr("Press Enter to open this web address.")
                                       : tr("Nothing here can be opened.");
}

// Draws the list. Returns the path of the row selected with the arrow keys, or "".
std::string draw_file_list(PanelContext& c, DialogBox& box) {
  DialogState& dialog = c.state.dialog;
  const bool saving = dialog.open == Dialog::kSave;
  const std::vector<FileRow> rows = rows_of(dialog);
  const bool nothing = rows.empty() || rows.back().label == "..";
  const auto clicked =
      box.pick_list({.count = rows.size(),
                     .name = [](std::size_t i) { return "dialog.file:" + std::to_string(i); },
                     .row = [&](Column& row, std::size_t i) { draw_file_row(row, rows[i]); },
                     .empty = nothing && !saving ? instead_of_files(dialog) : "",
                     .optional = true});
  if (clicked && saving && rows[*clicked].kind != FileKind::kFolder) {
    propose(dialog, rows[*clicked].path);  // one click must not overwrite a file
  } else if (clicked) {
    take_path(c, rows[*clicked].path);
  }
  return dialog.chosen >= 0 ? rows[static_cast<std::size_t>(dialog.chosen)].path : "";
}

// A run can be saved as a recording or as a scenario, and the name's ending decides which.
Piece other_form_button(DialogState& dialog) {
  const bool saves_run = dialog.open == Dialog::kSave &&
                         (dialog.writing == Writing::kRun || dialog.writing == Writing::kScenario);
  if (!saves_run) return piece::none();
  const bool is_text = dialog.ending == ".scenario";
  const std::string label = is_text ? tr("As a recording") : tr("As a scenario");
  return piece::button("dialog.other_form", {.label = label}, [&dialog, is_text] {
    std::string stem = dialog.path;
    if (stem.ends_with(dialog.ending)) stem.resize(stem.size() - dialog.ending.size());
    dialog.ending = is_text ? ".raftrec" : ".scenario";
    dialog.on_desktop = dialog.listed = false;
    propose(dialog, with_ending(stem, dialog.ending));
  });
}

void draw_waiting_for_desktop(DialogState& dialog, DialogBox& box) {
  dialog.fresh = false;
  box.paragraph(chooses_folder(dialog) ? tr("Choose the folder in your desktop's dialog.")
                                       : tr("Choose the file in your desktop's dialog."),
                box.type().soft);
  box.line({other_form_button(dialog)});
  box.foot({.left = piece::button("dialog.here", {.label = tr("Choose here instead")}, [&] {
              dialog.on_desktop = false;
              propose(dialog, dialog.path);
            })});
}

Piece examples_button(const PanelContext& c) {
  return piece::button("dialog.examples", {.label = tr("Examples…")}, c.sends(action::kExamples));
}

// The text above the field. A long folder path is shortened from the left.
std::string hint_of(const DialogState& dialog, const Column& box) {
  if (dialog.open == Dialog::kOpen && dialog.sought != Sought::kAnything)
    return dialog.sought == Sought::kScenePicture ? tr("PNG or JPEG picture")
                                                  : tr("Recording, scenario, trace or story");
  if (dialog.open == Dialog::kOpen)
    return tr("Recording, scenario, trace, lesson, lecture, drawing or folder of databases");
  if (kInBrowser) return tr("File to write");
  const std::string folder = os::absolute(split_path(meant_path(dialog.path)).folder);
  std::string words = tr("In the folder {1}", folder);
  for (std::size_t cut = folder.find('/', 1);
       box.surface().list().width(words, box.type().small) > box.width() && cut < folder.size() - 1;
       cut = folder.find('/', cut + 1))
    words = tr("In the folder {1}", "…" + folder.substr(cut));
  return words;
}

}  // namespace

void draw_file_dialog(PanelContext& c, DialogBox& box) {
  DialogState& dialog = c.state.dialog;
  if (dialog.open == Dialog::kSave && dialog.ending == ".raftrec" &&
      c.part<Scripting>().has_scenario()) {
    box.paragraph(
        tr("A recording keeps the run, but not the scenario's text with its until and expect "
           "lines and its comments."),
        box.type().soft);
  }
  if (dialog.on_desktop) return draw_waiting_for_desktop(dialog, box);
  if (!dialog.listed) {
    dialog.chosen = -1;
    dialog.first = 0;
  }
  const InputOptions options{.hint = tr("path"),
                             .focus = std::exchange(dialog.fresh, false),
                             .callback = follow_typing,
                             .user = &dialog,
                             .flags = ImGuiInputTextFlags_CallbackAlways};
  const std::string before = dialog.path;
  bool entered = false;
  const Callback enter = [&] { entered = true; };
  box.field(hint_of(dialog, box), {piece::input("dialog.path", dialog.path, options, enter)});
  if (dialog.path != before) dialog.chosen = -1;
  // A browser shows no folders: what is saved becomes a download.
  const std::string row = kInBrowser ? "" : draw_file_list(c, box);
  box.error();
  const bool opens = dialog.open == Dialog::kOpen && dialog.sought == Sought::kAnything;
  box.foot({.yes = file_dialog_verb(dialog),
            .on_yes = enter,
            .left = opens ? examples_button(c) : other_form_button(dialog)});
  if (entered && row.empty()) take_typed_path(c);
  if (entered && !row.empty()) take_path(c, row);
}

void draw_overwrite(PanelContext& c, DialogBox& box) {
  DialogState& dialog = c.state.dialog;
  box.line({piece::text(split_path(dialog.path).rest, box.type().code)});
  box.paragraph(tr("already exists. Replace it?"), box.type().soft);
  box.error();
  box.foot({.yes = tr("Overwrite"),
            .on_yes = c.sends(SaveFile{dialog.path, true}),
            .dangerous = true,
            .no = tr("Another name"),
            .on_no = [&] { dialog.open = Dialog::kSave; }});
}

}  // namespace ui
