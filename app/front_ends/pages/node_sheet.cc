#include "app/front_ends/pages/node_sheet.h"

#include <algorithm>

#include "app/front_ends/pages/html.h"
#include "app/pictures/explain/plain_words.h"
#include "app/pictures/explain/run_words.h"
#include "app/pictures/explain/sentences.h"
#include "app/pictures/export/svg.h"
#include "app/pictures/scene/log_cells.h"
#include "app/support/words/tr.h"

namespace pages {
namespace {

using scene::node_label;
using sim::NodeState;
using words::tr;

std::string link_button(const sim::ClusterView& view, raft::NodeId node) {
  const bool cut =
      std::any_of(view.links.begin(), view.links.end(), [node](const sim::LinkView& link) {
        return link.cut && (link.from.node == node || link.to.node == node);
      });
  std::string lines;
  for (const sim::NodeView& other : view.nodes) {
    if (other.id != node)
      lines += (cut ? "mend " : "cut ") + node_label(node) + "<->" + node_label(other.id) + ";";
  }
  return button({"run " + lines, cut ? "ring" : "cut", tr(cut ? "Connect" : "Cut off"), "plain"});
}

std::string actions_html(const sim::ClusterView& view, const sim::NodeView& node,
                         std::uint64_t value) {
  const std::string name = node_label(node.id);
  if (node.state == NodeState::kDown)
    return button({"run restart " + name, "again", tr("Restart"), "plain"});
  std::string html = button({"run crash " + name, "crash", tr("Crash"), "plain danger"});
  if (node.state == NodeState::kPaused)
    return html + button({"run resume " + name, "play", tr("Resume"), "plain"});
  if (node.state != NodeState::kUp) return html;
  html += button({"run pause " + name, "pause", tr("Pause"), "plain"}) + link_button(view, node.id);
  if (node.role == sim::RoleName::kFollower || node.role == sim::RoleName::kCandidate)
    html += button({"run campaign " + name, "election", tr("Ask for votes"), "plain"});
  return html + button({"run put x " + std::to_string(value) + " via " + name, "pen",
                        tr("Write a value here"), "plain"});
}

std::string disk_html(const sim::NodeView& node) {
  return element(
      "div", attribute("class", "latest"),
      text_in("small", "", tr("What its disk keeps")) +
          text_in("span", "",
                  tr("Term {1}, its vote ({2}), and its log up to index {3}.",
                     scene::figure_text(node.term.value, node.unknown.term), node_label(node.vote),
                     scene::figure_text(node.last.value, node.unknown.last))));
}

std::string decisions_html(session::Session& session, raft::NodeId node) {
  constexpr std::size_t kMost = 30;
  std::vector<std::string> lines;
  for (const explain::Reasoned& one :
       explain::why_list(session.facts(), node, kMost, explain::plain_words)) {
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

std::string sheet_html(session::Session& session, const sim::NodeView& node, std::uint64_t value) {
  const sim::ClusterView& view = session.view();
  const std::string head = element(
      "h2", R"( id="sheet-name" tabindex="-1" data-focus)",
      escaped(node_label(node.id)) + " " + text_in("small", "", standing_words(view, node)));
  return element("div", attribute("class", "head"),
                 head + button({"choose 0", "close", tr("Close"), "sign"})) +
         element("div", attribute("class", "actions"), actions_html(view, node, value)) +
         (node.state == NodeState::kDown ? disk_html(node) : decisions_html(session, node.id));
}

std::string handles_html(const Stage& stage) {
  const float reach = std::max(24.0f, 1.3f * stage.ring().r);
  std::string html;
  for (const auto& [id, place] : stage.ring().places) {
    const std::string label =
        node_label(id) + ", " + standing_words(stage.view(), *stage.view().node(id));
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
