// The window without the add-on own_raft.
#include <array>

#include "app/absent/absence.h"
#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/common/core_in_shell.h"
#include "app/front_ends/window/features/step/actions.h"
#include "app/front_ends/window/features/step/core_in_step.h"
#include "app/front_ends/window/features/watch/additions.h"

namespace ui {
namespace {

// clang-format off
constexpr auto kAbsentCoreActions = std::to_array<ActionInfo>({
    {action::kDebugEvent, Menu::kNone, 260, tr_later("Debug this event…"), "", 0, false, tr_later("In Step: take this event of your own core or lab to a debugger"), tr_later("Gives you the command, and starts nothing. For your own core, it writes the node's calls into a file."),
     OnWindow{.why_off = [](Common&) { return tr(absent::kOwnRaft); }}},
    {action::kOwnCore, Menu::kSession, 470, tr_later("Own core…"), "", 0, false, tr_later("Let the nodes run your own program as their Raft"), tr_later("It starts only when you say so."),
     OnWindow{.why_off = [](Common&) { return tr(absent::kOwnRaft); }}},
});
// clang-format on

class NoOwnCore final : public Feature, public CoreInShell {
 public:
  explicit NoOwnCore(Common& app) { app.offer(in_step_, page_, static_cast<CoreInShell&>(*this)); }

  std::optional<Status> open(const Opening& opening) override {
    return opening.core.empty() ? std::nullopt : std::optional(start(opening.core, 0, 0));
  }
  Status start(const std::string& /*command*/, std::uint64_t /*seed*/,
               std::uint64_t /*nodes*/) override {
    return Error{Code::kUnavailable, tr(absent::kOwnRaft)};
  }

 private:
  CoreInStep in_step_;
  ProgramPage page_{[](PanelContext& /*c*/, Column& page) {
    page.paragraph(tr(absent::kOwnRaft), page.type().soft);
  }};
};

}  // namespace

extern const FeatureInfo kOwnCoreFeature{
    [] { return std::span<const ActionInfo>(kAbsentCoreActions); }, {}, make_feature<NoOwnCore>};

}  // namespace ui
