#include "app/front_ends/window/features/watch/pages/chain.h"

#include "app/explaining/why/answer.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/watch/requests.h"

namespace ui {

void draw_principles(Column& page, const why::Chain& chain) {
  const words::Phrase text = why::principles_text(chain);
  if (text.empty()) return;
  page.gap(Gap::kMedium);
  page.accented([&](Column& hint) { hint.text(text.text(), page.type().body); });
}

void draw_chain(const PanelContext& c, Column& page, const std::string& name,
                const why::Chain& chain) {
  if (chain.links.empty()) return;
  page.rule();
  page.heading(tr("How it came to this"));
  for (std::size_t i = chain.links.size(); i-- > 0;) {
    const why::Link& link = chain.links[i];
    page.gap(Gap::kSmall);
    page.text(why::sentence(link.text).text(), bold(page.type().body));
  }
  (void)c;
  (void)name;
}

}  // namespace ui
