#include "app/front_ends/pages/node_sheet.h"

#include <algorithm>

#include "app/explaining/explain/moments.h"
#include "app/explaining/explain/run_words.h"
#include "app/explaining/explain/sentences.h"
#include "app/export/svg.h"
#include "app/front_ends/pages/html.h"
#include "app/presenting/offers.h"
#include "app/simulation/scenario/print.h"
#include "app/simulation/teller/labels.h"
#include "app/support/words/tr.h"

namespace pages {
namespace {

using sim::NodeState;
using words::node_label;
using words::tr;

// One button for all of the offers, or nothing if they are not possible.
std::string offer_button(const std::vector<presenting::Offer>& offers, const char* sign,
                         const char* repair_sign = "", const char* kind = "plain") {
  if (offers.empty() || !offers.front().possible()) return "";
  std::string lines;
  for (const presenting::Offer& offer : offers)
    lines += (lines.empty() ? "run " : ";") + scenario::print(offer.command);
  const bool repairs = offers.front().repairs;
  return button(
      {lines, repairs ? repair_sign : sign, offers.front().label, repairs ? "plain" : kind});
}

std::string actions_html(const presenting::Offers& offers) {
  return offer_button({offers.crash_or_restart()}, "crash", "again", "plain danger") +
         offer_button({offers.pause_or_resume()}, "pause", "play") +
         offer_button(offers.cut_or_connect(), "cut", "ring") +
         offer_button({offers.campaign()}, "election") + offer_button({offers.write()}, "pen");
}

std::string disk_html(const sim::NodeView& node) {
  return element(
      "div", attribute("class", "latest"),
      text_in("small", "", tr("What its disk keeps")) +
          text_in("span", "",
                  tr("Term {1}, its vote ({2}), and its log up to index {3}.",
                     words::figure_text(node.term.value, node.unknown.term), node_label(node.vote),
                     words::figure_text(node.last.value, node.unknown.last))));
}

std::string decisions_html(session::Session& session, raft::NodeId node) {
  constexpr std::size_t kMost = 30;
  std::vector<std::string> lines;
  for (const explain::Reasoned& one :
       explain::why_list(session.facts(), node, kMost,
                         [](const sim::Fact& fact) { return words::narrate(fact); })) {
    const std::string what = one.what.capitalised().text();
    lines.push_back(one.why.empty() ? what : tr("{1}: {2}", what, one.why.text()));
  }
  if (lines.empty()) return "";
  std::string earlier;
  for (std::size_t i = 1; i < lines.size(); ++i) earlier += text_in("li", "", lines[i]);
  return element("details", "",
                 element("summary", attribute("class", "latest"),
                         text_in("small", "", tr("Its latest decision")) +
                             text_in("span", "", lines[0]) + icon("right")) +
                     element("ol", "", earlier));
}

std::string standing_words(const sim::ClusterView& view, const sim::NodeView& node) {
  const std::string standing = explain::node_standing(view, node);
  return node.state == NodeState::kDown ? standing
                                        : standing + ", " + tr("term {1}", node.term.value);
}

}  // namespace

std::string sheet_html(session::Session& session, const sim::NodeView& node) {
  const sim::ClusterView& view = session.view();
  const std::string head = element(
      "h2", R"( id="sheet-name" tabindex="-1" data-focus)",
      escaped(node_label(node.id)) + " " + text_in("small", "", standing_words(view, node)));
  return element("div", attribute("class", "head"),
                 head + button({"choose 0", "close", tr("Close"), "sign"})) +
         element("div", attribute("class", "actions"),
                 actions_html({node, view}) +
                     button({"inside", "right", tr("Inside {1}", node_label(node.id)), "plain"})) +
         (node.state == NodeState::kDown ? disk_html(node) : decisions_html(session, node.id));
}

std::string handles_html(const Canvas& canvas) {
  const float reach = std::max(24.0f, 1.3f * canvas.ring().r);
  std::string html;
  for (const auto& [id, place] : canvas.ring().places) {
    const std::string label =
        node_label(id) + ", " + standing_words(canvas.view(), *canvas.view().node(id));
    html +=
        element("foreignObject",
                exporter::box_attributes({place.x - reach, place.y - reach, 2 * reach, 2 * reach}),
                element("button",
                        attribute("data-act", "choose " + std::to_string(id.value)) +
                            attribute("aria-label", label),
                        ""));
  }
  return element("svg", attribute("role", "group") + attribute("aria-label", tr("The nodes")),
                 html);
}

}  // namespace pages
