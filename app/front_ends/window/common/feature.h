// A feature is a folder of `features`, such as Story, or the shell around them. This is all that
// the rest of the window knows of one.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>

#include "app/front_ends/window/common/actions.h"
#include "app/front_ends/window/common/dialogs.h"
#include "app/simulation/session/session.h"

namespace ui {

class Work;
struct LayoutWishes;

// The steps of a frame, in their order. In each, the features work from Watch upwards.
enum class Phase : std::uint8_t {
  kNewLanguage,  // only after the user has chosen another language
  kBeforeTime,   // the run's time is about to pass
  kAfterTime,
  kAfterKeys,
  kBeforeDrawing,
  kAfterRequests
};

// The places of the window, in the order in which App fills them.
enum class Place : std::uint8_t {
  kLaidOut,      // nothing is drawn here, but the layout is known
  kWall,         // the second window, for the class
  kWelcome,      // a screen in front of all others
  kStrips,       // at the edges of the layout
  kClassScreen,  // demo mode or the lecturer's screen, instead of all places up to kMenus
  kHeader,
  kEditor,  // a mode that hides the run, instead of all later places
  kBanner,
  kLeft,
  kStage,
  kCaption,
  kLogs,
  kPane,  // the right pane, and the bar with the tape
  kBorders,
  kMenus,
  kAboveDialogs
};

// What Esc can close, from the innermost thing outwards.
enum class Depth : std::uint8_t { kGesture, kDialog, kWelcome, kWork, kConsole, kView, kSelection };

// Who has the keyboard in this frame.
struct KeyboardUse {
  bool covered = false;   // the welcome screen, the tour, a dialog or a menu is open
  bool for_mode = false;  // nothing covers the mode, and no field or focused widget takes the keys
};

struct Opening {
  std::string path;
  session::Target at = session::AtEnd{};
  std::string core{};    // the command of an own core that the user allows to run
  bool by_hand = false;  // the user has chosen the file, and has not been asked about unsaved work
};

// A feature overrides only what it needs. Unless a function says otherwise, the features are asked
// from the highest one downwards, until one returns true or a value.
class Feature {
 public:
  virtual ~Feature() = default;

  // `seconds` is the time since the last frame.
  virtual void work(Phase /*phase*/, double /*seconds*/) {}
  // True if it needs another frame, although the picture may not have changed.
  virtual bool moving() { return false; }
  // While the first is true, an idle window calls the second a few times a second. That returns
  // true if a frame is due.
  virtual bool watches_files() { return false; }
  virtual bool look_at_files() { return false; }

  // Says what it needs of this frame's layout. A higher feature may change a lower one's wishes.
  virtual void wish(const explain::ChecksView& /*checks*/, LayoutWishes& /*wishes*/) {}
  // Returns true if no other feature may draw in this place.
  virtual bool draw(Place /*place*/, PanelContext& /*c*/) { return false; }

  // These two are asked from Watch upwards. They return true if they have used the key.
  virtual bool take_keys(const KeyboardUse& /*use*/) { return false; }
  virtual bool escape(Depth /*depth*/) { return false; }
  // True if the feature has its own use for this key now, so that it is no shortcut, and Tab does
  // not move the focus. Unlike take_keys(), it does not act.
  virtual bool keeps_key(int /*code*/, bool /*control*/) { return false; }
  // Changes what another feature's action does for now, as Story does with Undo. Higher features
  // have the last word.
  virtual void adapt(Action /*action*/, OnWindow& /*effect*/) {}

  // Returns nullopt if the file is not one of its own.
  virtual std::optional<Status> open(const Opening& /*opening*/) { return std::nullopt; }
  // Writes what is no Work, such as an export, to the path that the Save dialog has chosen.
  virtual bool write(Writing /*what*/, const std::string& /*path*/) { return false; }
  // The work that Ctrl+S saves, if that is this feature's.
  virtual Work* shown_work() { return nullptr; }
};

struct FeatureInfo {
  std::span<const ActionInfo> (*actions)();
  std::span<const DialogInfo> dialogs;
  std::unique_ptr<Feature> (*make)(Common& app);
};

template <class Made>
std::unique_ptr<Feature> make_feature(Common& app) {
  return std::make_unique<Made>(app);
}

// From Watch upwards. A feature may use only earlier ones. features.cc has the list.
std::span<const FeatureInfo* const> all_features();

}  // namespace ui
