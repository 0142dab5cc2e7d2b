// Share: lessons, pages, slides, films and pictures of a run or a story, and links to it.
#include <filesystem>
#include <memory>

#include "app/front_ends/window/common/panels.h"
#include "app/front_ends/window/features/sharing/actions.h"
#include "app/front_ends/window/features/sharing/dialogs.h"
#include "app/front_ends/window/features/sharing/export_state.h"
#include "app/front_ends/window/features/sharing/exporting.h"
#include "app/front_ends/window/features/story/storytelling.h"
#include "app/front_ends/window/state/playback.h"

namespace ui {

namespace {

class SharingFeature final : public Feature {
 public:
  explicit SharingFeature(Common& app)
      : app_(app), exporting_(app.session(), app.state(), app.part<Storytelling>()) {
    app.offer(exporting_);
  }

  void work(Phase phase, double seconds) override {
    if (phase != Phase::kAfterTime) return;
    app_.state().own<ExportState>().hides_mistakes = app_.playback().hides_mistakes();
    exporting_.follow(seconds);
  }

  bool moving() override { return exporting_.plays() || exporting_.busy(); }

  bool write(Writing what, const std::string& path) override {
    if (what != Writing::kExport) return false;
    app_.state().dialog.open = Dialog::kExport;
    auto& chosen = app_.state().own<ExportState>();
    std::error_code ignored;
    chosen.path = path;
    chosen.overwrite =
        std::filesystem::exists(path, ignored) ? path : "";  // the Save dialog has asked already
    report_in_dialog(app_, exporting_.begin());
    return true;
  }

 private:
  Common& app_;
  Exporting exporting_;
};

constexpr DialogInfo kSharingDialogs[] = {
    {Dialog::kExport, tr_later("Share"), DialogWidth::kCode, draw_export},
    {Dialog::kLink, tr_later("Copy web address"), DialogWidth::kNarrow, draw_link},
};

}  // namespace

extern const FeatureInfo kSharingFeature{sharing_actions, kSharingDialogs,
                                         make_feature<SharingFeature>};

}  // namespace ui
