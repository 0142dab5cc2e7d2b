// File > Open an example.
#include "app/front_ends/window/panels/dialogs/dialogs.h"

namespace ui {
namespace {

struct ExampleRow {
  const char* name;  // in assets/examples, without its ending
  const char* title;
};
constexpr ExampleRow kExampleRows[] = {
    {"first-election", tr_later("The first election, and one write")},
    {"split-vote", tr_later("Two candidates split the vote")},
    {"lost-append", tr_later("An append is lost")},
    {"stalled-disk", tr_later("A slow disk holds up a commit")},
    {"old-leader", tr_later("An old leader returns")},
    {"old-term", tr_later("An entry of an older term")},
    {"snapshot", tr_later("A follower needs a snapshot")},
    {"client-retries", tr_later("A client tries again")},
    {"pre-vote", tr_later("Pre-vote protects the leader")},
    {"transfer", tr_later("The leader hands over")},
    {"new-member", tr_later("A new member joins")},
    {"two-votes", tr_later("A mistake: voting twice")},
};

}  // namespace

void draw_examples(PanelContext& c, DialogBox& box) {
  for (const ExampleRow& example : kExampleRows) {
    const std::string name = example.name;
    const Touch touch = box.item("example:" + name, {}, [&](Column& row) {
      row.line({piece::label(tr(example.title), row.type().body), piece::fill(),
                piece::text(name, row.type().small_code)});
    });
    if (touch.clicked) c.out.emplace_back(OpenExample{name + ".scenario"});
  }
  box.error();
  box.scroll_with_arrows();
  box.foot({.no = tr("Close")});
}

}  // namespace ui
