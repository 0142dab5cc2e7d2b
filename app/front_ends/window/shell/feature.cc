// The shell around the features: the header with its menus, and the dialogs for files, settings and
// help.
#include <memory>

#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/shell/actions.h"
#include "app/front_ends/window/shell/dialogs.h"
#include "app/front_ends/window/shell/panels.h"
#include "app/front_ends/window/state/file_dialog.h"

namespace ui {

namespace {

class ShellFeature final : public Feature {
 public:
  explicit ShellFeature(Common& app) : app_(app), state_(app.state()) {}

  bool draw(Place place, PanelContext& c) override {
    if (place == Place::kHeader) draw_header(c);
    if (place == Place::kBorders) draw_splitters(c);
    return false;
  }

  bool escape(Depth depth) override {
    if (depth != Depth::kDialog || state_.dialog.open == Dialog::kNone) return false;
    if (state_.dialog.open == Dialog::kOverwrite) {
      state_.dialog.open = Dialog::kSave;
    } else {
      give_up_choosing(state_);
      app_.leaving().stay();
    }
    return true;
  }

  bool write(Writing what, const std::string& path) override {
    if (what != Writing::kDatabase) return false;
    state_.dialog.open = Dialog::kSave;
    close_dialog_if(state_, app_.files().save_database(state_.dialog.database, path));
    return true;
  }

 private:
  Common& app_;
  UiState& state_;
};

constexpr DialogInfo kShellDialogs[] = {
    {Dialog::kNew, tr_later("New run"), DialogWidth::kNarrow, draw_new_run},
    {Dialog::kOpen, nullptr, DialogWidth::kUsual, draw_file_dialog},
    {Dialog::kSave, nullptr, DialogWidth::kUsual, draw_file_dialog},
    {Dialog::kOverwrite, tr_later("Overwrite the file?"), DialogWidth::kNarrow, draw_overwrite},
    {Dialog::kUnsaved, nullptr, DialogWidth::kNarrow, draw_unsaved},
    {Dialog::kRecover, tr_later("Recover your work"), DialogWidth::kUsual, draw_recover},
    {Dialog::kKeepFolder, tr_later("Keep the databases in a folder"), DialogWidth::kNarrow,
     draw_keep_folder},
    {Dialog::kOfferFolder, tr_later("Open the whole folder?"), DialogWidth::kNarrow,
     draw_offer_folder},
    {Dialog::kFolderTrouble, tr_later("This folder did not open"), DialogWidth::kUsual,
     draw_folder_trouble},
    {Dialog::kKeys, tr_later("Keys"), DialogWidth::kSheet, draw_keys},
    {Dialog::kPalette, "", DialogWidth::kWide, draw_palette},
    {Dialog::kSettings, tr_later("Settings"), DialogWidth::kUsual, draw_settings},
    {Dialog::kExamples, tr_later("Examples"), DialogWidth::kNarrow, draw_examples},
    {Dialog::kManual, tr_later("Manual"), DialogWidth::kCode, draw_manual},
    {Dialog::kMenuEntry, tr_later("Add Raftarium to the menu?"), DialogWidth::kNarrow,
     draw_menu_entry},
};

}  // namespace

extern const FeatureInfo kShellFeature{shell_actions, kShellDialogs, make_feature<ShellFeature>};

}  // namespace ui
