// File > Open an example.
#include "app/simulation/scenario/examples.h"
#include "app/front_ends/window/common/dialog_box.h"
#include "app/front_ends/window/shell/dialogs.h"
#include "app/front_ends/window/shell/requests.h"

namespace ui {

void draw_examples(PanelContext& c, DialogBox& box) {
  for (const scenario::ShippedExample& example : scenario::kShippedExamples) {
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
