// The sign and the words for slow and lossy links.
#include <algorithm>
#include <string>
#include <vector>

#include "app/pictures/signs/signs.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

using words::tr;
using Trouble = bool TroubledLink::*;

bool has_trouble(const Content& content, NodeId from, NodeId to, Trouble trouble) {
  return std::any_of(
      content.troubled_links.begin(), content.troubled_links.end(),
      [&](const auto& one) { return one.from == from && one.to == to && one.*trouble; });
}

bool is_everywhere(const Content& content, Trouble trouble) {
  const auto count = std::count_if(content.troubled_links.begin(), content.troubled_links.end(),
                                   [trouble](const TroubledLink& one) { return one.*trouble; });
  return count > 2 && count == std::ssize(content.nodes) * (std::ssize(content.nodes) - 1);
}

// Returns "n1→n3, n2–n4", or "2 links" if it must be `brief`. Returns "" if there is no such link.
std::string links_with(const Content& content, Trouble trouble, bool brief) {
  constexpr std::size_t kMostNamed = 3;
  if (is_everywhere(content, trouble)) return tr("all links");
  std::string names;
  std::size_t count = 0;
  for (const TroubledLink& link : content.troubled_links) {
    const bool both = link.*trouble && has_trouble(content, link.to, link.from, trouble);
    if (!(link.*trouble) || (both && link.to < link.from) || ++count > kMostNamed) continue;
    const std::string name =
        content.node(link.from)->name + (both ? "–" : "→") + content.node(link.to)->name;
    names = names.empty() ? name : tr("{1}, {2}", names, name);
  }
  return count > (brief ? 1 : kMostNamed) ? tr("{1} links", count) : names;
}

}  // namespace

// If all links are alike, bands would only hide the messages.
Edge band_of(const Brush& brush, const Content& content, const TroubledLink& link) {
  if (link.fast) return {brush.colours().ink.faded(0.2F), 13};
  const Color amber = brush.pen().t.warn.faded(0.35F);
  if (link.lossy && !is_everywhere(content, &TroubledLink::lossy)) return dotted(amber, 13, 20);
  return link.slow && !is_everywhere(content, &TroubledLink::slow) ? Edge{amber, 13} : Edge{};
}

std::vector<std::string> troubled_link_words(const Content& content) {
  std::vector<std::string> all;
  for (const bool brief : {false, true}) {
    const std::string slow = links_with(content, &TroubledLink::slow, brief),
                      lossy = links_with(content, &TroubledLink::lossy, brief);
    if (slow.empty() && lossy.empty()) return all;
    if (slow.empty() || lossy.empty()) {
      all.push_back(lossy.empty() ? tr("{1} slow", slow) : tr("{1} lossy", lossy));
    } else {
      all.push_back(slow == lossy && !brief ? tr("{1} slow and lossy", slow)
                                            : tr("{1} slow; {2} lossy", slow, lossy));
    }
  }
  all.push_back(tr("poor links"));
  return all;
}

}  // namespace picture
