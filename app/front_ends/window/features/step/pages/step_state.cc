// The node after the latest event, with what has changed, and the messages that it sends.
#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/step/pages/step.h"
#include "app/front_ends/window/features/watch/questions.h"

namespace ui {
namespace {

// Gives each value its place, and remembers which changes it has told.
class StateWords {
 public:
  explicit StateWords(const step::NodeAccount& node) : node_(node) {}

  bool has_changed(const std::string& name) const { return change_of(name) != nullptr; }
  // Returns "2", or "1 → 2" if the value has changed.
  std::string tell(const std::string& name, const std::string& now) {
    told_.insert(name);
    const step::Change* const change = change_of(name);
    return change == nullptr ? now : arrow_words(*change);
  }
  static std::string arrow_words(const step::Change& change) {
    return short_value(change.before.shown().text()) + " → " + change.after.shown().text();
  }
  // Timers and syncs count only where nothing else has changed.
  std::vector<const step::Change*> untold() const {
    std::vector<const step::Change*> rest;
    for (const step::Change& change : node_.changes) {
      if (change.minor == node_.changes.front().minor && !told_.contains(change.name))
        rest.push_back(&change);
    }
    return rest;
  }

 private:
  const step::Change* change_of(const std::string& name) const {
    const auto found = std::find_if(node_.changes.begin(), node_.changes.end(),
                                    [&](const step::Change& one) { return one.name == name; });
    return found == node_.changes.end() ? nullptr : &*found;
  }

  const step::NodeAccount& node_;
  std::set<std::string> told_;
};

scene::Style state_style(const Column& page, bool changed, const std::string& text) {
  const scene::Style& code = page.type().code;
  return with_face(changed ? colored(bold(code), page.theme().accent) : code, text);
}

bool is_wrong_here(const PanelContext& c, raft::NodeId peer, const std::string& name) {
  const std::vector<check::Difference>& all = c.part<Stepping>().hits().differences();
  return std::any_of(all.begin(), all.end(), [&](const check::Difference& one) {
    return one.at.events == c.view.position.events && one.peer == peer && one.value &&
           one.value->name == name;
  });
}

void draw_peer_table(const PanelContext& c, Column& page, const step::NodeAccount& node,
                     StateWords& state) {
  if (node.progress.empty()) return;
  const Type& type = page.type();
  const auto draw_row = [&page](Piece peer, Piece match, Piece next) {
    page.line({piece::exactly(Share::kQuarter, std::move(peer)),
               piece::at_least(Share::kQuarter, std::move(match)), std::move(next)});
  };
  page.gap(Gap::kSmall);
  draw_row(piece::label(tr("progress"), type.faint), piece::label("match", type.faint),
           piece::label("next", type.faint));
  for (const step::PeerState& peer : node.progress) {
    const std::string name = words::names({peer.node});
    const auto cell = [&](const std::string& what, const std::optional<raft::Index>& index) {
      const std::string key = what + " " + name;
      const std::string text =
          state.tell(key, index ? std::to_string(index->value) : tr("not reported"));
      const scene::Style style = state_style(page, state.has_changed(key), text);
      return piece::label(text, is_wrong_here(c, peer.node, what)
                                    ? colored(bold(style), page.theme().danger)
                                    : style);
    };
    draw_row(
        piece::label(name, type.code),
        askable(c, "step.ask:", cell("match", peer.match),
                why::Question{.asks = why::Asks::kMatch, .node = node.node, .peer = peer.node}),
        cell("next", peer.next));
  }
}

// A row ends only between two fields: one that ended with "reject" would read as a refusal.
void draw_sent_fields(Column& page, const std::vector<step::Field>& fields) {
  const scene::Style style = page.type().small_code;
  std::string row;
  for (const step::Field& field : fields) {
    const std::string text = short_value(field.name) + " " +
                             short_value(field.value.shown().text()) +
                             (&field == &fields.back() ? "" : ",");
    const std::string longer = row.empty() ? text : row + " " + text;
    const bool fits = page.surface().list().width(longer, with_face(style, longer)) <= page.width();
    if (!fits) page.text(row, with_face(style, row));
    row = fits ? longer : text;
  }
  page.text(row, with_face(style, row));
}

}  // namespace

void draw_step_state(const PanelContext& c, Column& page, const step::NodeAccount& node) {
  constexpr std::size_t kMost = 12;
  const bool unchanged = node.changes.empty();
  draw_step_section(c, page, tr("{1} after this event", words::names({node.node})),
                    unchanged ? tr("nothing changed") : "");
  StateWords state(node);
  Pieces values;
  const auto add = [&](const std::string& name, const std::string& text, bool changed) {
    const Piece value =
        piece::stacked(piece::label(short_value(name), page.type().faint),
                       piece::label(short_value(text), state_style(page, changed, text)));
    values.push_back(askable(c, "step." + name + ":", value, question_of_name(node.node, name)));
    values.push_back(piece::space(Gap::kNone));
  };
  for (const step::Field& field : node.state)
    add(field.name, state.tell(field.name, field.value.shown().text()),
        state.has_changed(field.name));
  if (!node.progress.empty()) {
    page.flow(std::exchange(values, {}), Gap::kTight);
    draw_peer_table(c, page, node, state);
  }
  const std::vector<const step::Change*> rest = state.untold();
  for (const step::Change* change : std::span(rest).first(std::min(rest.size(), kMost)))
    add(change->name, StateWords::arrow_words(*change), !change->minor);
  if (rest.size() > kMost)
    values.push_back(piece::label(tr("and {1} more", rest.size() - kMost), page.type().faint));
  if (!values.empty()) page.flow(values, Gap::kTight);
}

void draw_step_outgoing(PanelContext& c, Column& page, const step::NodeAccount& node) {
  constexpr std::size_t kMost = 12;
  if (node.outgoing.empty()) return;
  draw_step_section(c, page, tr("What {1} sends", words::names({node.node})));
  for (std::size_t i = 0; i < std::min(node.outgoing.size(), kMost); ++i) {
    const step::Outgoing& message = node.outgoing[i];
    page.gap(Gap::kTight);
    page.line({piece::text(message.title.text(), page.type().body), piece::fill(),
               message.end
                   ? link_to_event(c, page, "step.arrival:" + std::to_string(i), *message.end)
                   : piece::none()});
    draw_sent_fields(page, message.fields);
  }
  if (node.outgoing.size() > kMost)
    page.text(tr("and {1} more", node.outgoing.size() - kMost), page.type().faint);
}

}  // namespace ui
