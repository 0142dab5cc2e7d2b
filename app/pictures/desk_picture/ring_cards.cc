// Draws the cards of the ring view. A card is the text beside a node.
#include <algorithm>
#include <cmath>

#include <array>
#include "app/pictures/desk_picture/client_words.h"
#include "app/pictures/desk_picture/log_cells.h"
#include "app/pictures/desk_picture/ring_parts.h"
#include "app/simulation/analysis/entries.h"
#include "app/simulation/analysis/followers.h"
#include "app/simulation/analysis/majority.h"
#include "app/simulation/analysis/nodes.h"
#include "app/simulation/analysis/situation.h"
#include "app/simulation/fact_words/labels.h"
#include "app/simulation/fact_words/narrate.h"
#include "app/simulation/fact_words/note.h"
#include "app/support/words/tr.h"

namespace scene {

using words::tr;

namespace {

using sim::NodeState;
using sim::RoleName;

// Returns the text that follows the role during a membership change, such as ", joins".
std::string change_label(const RingContext& c, NodeId id) {
  const raft::ConfState* members = c.view.members();
  if (members == nullptr || members->outgoing.empty()) return "";
  if (holds(members->learners_next, id)) return tr(", to learn");
  const bool before = holds(members->outgoing, id), after = holds(members->voters, id);
  return before == after ? "" : tr(before ? ", leaves" : ", joins");
}

// True for a candidate whose votes are known. A trace does not report them.
bool shows_votes(const sim::NodeView& node) {
  const bool asks = node.role == RoleName::kCandidate || node.role == RoleName::kPreCandidate;
  return asks && node.state == NodeState::kUp && !node.unknown.disk;
}

// The second line of a card, and a shorter wording for a tight place.
struct RoleNote {
  std::string full{}, brief{};
  bool of_copy = false;
};

RoleNote down_note(const RingContext& c, const sim::NodeView& node) {
  if (node.unknown.term.is_covered() || node.unknown.last.is_covered()) return {tr("disk keeps ?")};
  if (holds(c.input.led, node.id)) return {tr("led term {1}", node.term.value)};
  if (node.unknown.disk) return {};
  const std::uint64_t held = node.last >= node.first ? node.last.value - node.first.value + 1 : 0;
  return {tr(held == 1 ? "disk keeps term {1}, {2} entry" : "disk keeps term {1}, {2} entries",
             node.term.value, held),
          tr(held == 1 ? "keeps {1} entry" : "keeps {1} entries", held)};
}

bool covers_a_vote(const sim::ClusterView& view) {
  return std::any_of(view.nodes.begin(), view.nodes.end(),
                     [](const sim::NodeView& one) { return one.unknown.vote.is_covered(); });
}

RoleNote candidate_note(const RingContext& c, const sim::NodeView& node) {
  const VotePips pips = vote_pips(node);
  if (pips.granted == 0 || pips.granted >= pips.quorum || !node.config.outgoing.empty() ||
      covers_a_vote(c.view))
    return {};
  const bool one = pips.granted == 1;
  if (node.role == RoleName::kPreCandidate)
    return {tr(one ? "{1} pre-vote, needs {2}" : "{1} pre-votes, needs {2}", pips.granted,
               pips.quorum)};
  return {tr(one ? "{1} vote, needs {2}" : "{1} votes, needs {2}", pips.granted, pips.quorum)};
}

// A new leader shows its votes, and later how many followers answer it.
RoleNote leader_note(const RingContext& c, const sim::NodeView& node) {
  const bool is_new = c.view.position.at < node.role_since + sim::ticks(4) || c.input.all_held;
  if (const auto count = is_new ? std::nullopt : analysis::answering_followers(c.view, node)) {
    if (*count == 0) return {tr("no follower answers"), tr("none answers")};
    return {tr(*count == 1 ? "{1} follower answers" : "{1} followers answer", *count),
            tr("hears from {1}", *count)};
  }
  const raft::ConfState* members = c.view.members();
  const bool told = members != nullptr && !members->voters.empty();
  const std::size_t of = told ? members->voters.size() : c.view.nodes.size();
  // Show the vote count only if it is a majority, because a trace may omit votes. Also hide it
  // after a change of members, or once a node has moved on to a later term.
  const bool as_then =
      !covers_a_vote(c.view) && (!told || of == c.view.config.nodes) && c.view.term == node.term;
  if (node.votes_arrived < analysis::majority_of(of) || !as_then) return {};
  return {tr("{1} of {2} voted for it", node.votes_arrived, of)};
}

std::ptrdiff_t waiting_clients(const sim::ClusterView& view) {
  const ShownClients shown = shown_clients(view, 0);
  return std::count_if(
      shown.requests.begin(), shown.requests.end(),
      [](const sim::RequestView* one) { return one->outcome == sim::Outcome::kPending; });
}

// If several requests wait, "a copy" would not say of which.
RoleNote copy_note(const analysis::EntryId& entry, bool stored, bool is_only_one) {
  if (is_only_one)
    return stored ? RoleNote{tr("has a copy"), "", true}
                  : RoleNote{tr("copy not stored yet"), tr("not on disk"), true};
  const std::string name =
      std::to_string(entry.index.value) + ":" + std::to_string(entry.term.value);
  return stored ? RoleNote{tr("has entry {1}", name), tr("has {1}", name), true}
                : RoleNote{tr("entry {1} not stored yet", name), "", true};
}

// `awaited` is the entry of the request whose client has the line.
RoleNote role_note(const RingContext& c, const sim::NodeView& node,
                   const std::optional<analysis::EntryId>& awaited) {
  if (node.state == NodeState::kDown) return down_note(c, node);
  if (node.state == NodeState::kHalted) return {words::trouble(node).text()};
  if (node.state == NodeState::kUp && node.disk_full) return {tr("its disk is full")};
  if (node.trap) return {tr("is set to crash")};
  if (shows_votes(node)) return candidate_note(c, node);
  const auto copy = awaited ? analysis::copy_at(c.view, node, *awaited) : analysis::Copy::kNone;
  if (awaited && (copy == analysis::Copy::kStored || copy == analysis::Copy::kInMemory))
    return copy_note(*awaited, copy == analysis::Copy::kStored, waiting_clients(c.view) <= 1);
  if (node.role == RoleName::kLeader && analysis::is_known_to_run(node))
    return leader_note(c, node);
  return {node.foretells && analysis::gets_snapshot(c.view, node) ? tr("catches up") : ""};
}

bool only_follows(const sim::NodeView& node) {
  return node.state == NodeState::kUp && node.role == RoleName::kFollower && !node.unknown.role;
}

// A node's role, a note, and either its votes or what the user's program has just printed.
class RoleCard {
 public:
  RoleCard(const RingContext& c, const sim::NodeView& node)
      : c_(c), node_(node), p_(c.layout.places.at(node.id)) {
    const std::string change = change_label(c, node.id);
    const bool plain = only_follows(node) && change.empty();
    if (!plain || !(is_crowded(c.view) || c.input.inbox)) title_ = words::role_label(node) + change;
    const float size = c.layout.r > 42 ? 16 : 14;
    title_style_ = {.size = size, .color = plain ? c.t.ink2 : c.t.ink, .weight = plain ? 400 : 600};
    note_style_ = {.size = size / 2 + 6,
                   .color = node.state == NodeState::kHalted ? c.t.danger : c.t.ink3};
    if (!node.printed.empty() && node.printed_event == c.view.position.events)
      printed_ = words::printed_lines(node.printed).back();
    for (const Island& island : c.layout.islands) {
      if (holds(island.nodes, node.id)) land_ = &island.land;
    }
  }

  // Leaves out more and more until the card has a place.
  void place(const RoleNote& note) {
    const bool votes = shows_votes(node_) && (note.full.empty() || !is_crowded(c_.view));
    if (title_.empty() && note.full.empty() && printed_.empty()) return;
    // A shorter wording is better than another side.
    only_outer_ = true;
    if (!note.brief.empty() && (put(note.full, votes, 300) || put(note.brief, votes, 300))) return;
    only_outer_ = false;
    if (put(note.full, votes, 300)) return;
    if (put(note.brief.empty() ? note.full : note.brief, votes && note.full.empty(), 140)) return;
    if (put("", votes, 100)) return;
    printed_.clear();
    put("", false, 100);
  }

  bool has_note() const { return !note_.empty(); }

  void draw() const {
    if (!box_) return;
    const Box& box = *box_;
    Anchor anchor = Anchor::kMiddle;
    float lean = 0.5F, y = box.y;
    if (box.x > p_.x || box.right() < p_.x) {
      lean = box.x > p_.x ? 0 : 1;
      anchor = box.x > p_.x ? Anchor::kStart : Anchor::kEnd;
    }
    for (Run line : lines(note_)) {
      if (line.text.empty()) continue;
      line.style.anchor = anchor;
      c_.list.text_within(box.x + lean * box.w, y + 14, line.text, box.w + 1, line.style);
      y += kLine;
    }
    if (votes_) {
      VotePips dots = vote_pips(node_);
      dots.size = dots.gap = kPip / 3;
      draw_pips(c_.pen(), box.x + lean * (box.w - pips_width()), y + 10, dots);
    }
    c_.texts.cards.push_back({node_.id, box});
  }

 private:
  static constexpr float kLine = 18, kPip = 15;

  // The outer side comes first, because no link ends there.
  std::optional<Box> find_place(float w, float h) const {
    const float r = c_.layout.r, beside = 1.5F * r + 6;
    const float over = node_.role == RoleName::kLeader ? 2 * r : kRings * r + 3;
    const Box& stage = land_ != nullptr && land_->w > w + 6 ? *land_ : c_.input.stage;
    const Point centre = land_ == nullptr ? c_.layout.centre
                                          : Point{land_->x + land_->w / 2, land_->y + land_->h / 2};
    const float x = std::max(stage.x + 3, std::min(p_.x - w / 2, stage.right() - w - 3));
    Box outer{p_.x + beside, p_.y - h / 2, w, h}, inner{p_.x - beside - w, outer.y, w, h};
    Box away{x, p_.y + kRings * r + 3, w, h}, towards{x, p_.y - over - h, w, h};
    if (p_.x < centre.x - 2) std::swap(outer, inner);
    if (p_.y < centre.y - (land_ == nullptr ? 0 : 30)) std::swap(away, towards);
    const bool in_column = land_ != nullptr && land_->h > land_->w;
    Box shifted = outer;
    shifted.y += away.y < p_.y ? -12.0F : 12.0F;
    // Inside a crowd, the leader's own messages would hide its card.
    if (node_.role == RoleName::kLeader && is_crowded(c_.view) &&
        (land_ == nullptr || land_->h > 7 * r))
      inner = towards = away;
    if (in_column) std::swap(inner, towards);
    for (const bool ashore : {true, false}) {
      for (const Box& box : {outer, shifted, away, towards, inner}) {
        if (ashore && land_ != nullptr && !lies_in(box, land_->inset(2))) continue;
        if (only_outer_ && box.x != outer.x) return std::nullopt;
        if (is_vacant(c_, box) && !is_abroad(box)) return box;
      }
      if (only_outer_ || land_ == nullptr) break;
    }
    return std::nullopt;
  }

  // True if a reader could take the card for that of another node.
  bool is_abroad(const Box& box) const {
    for (const Island& island : c_.layout.islands) {
      if (&island.land != land_ && overlaps_any(box, {island.land})) return true;
    }
    const auto gap = [&](Point p) {
      const float dx = p.x - std::clamp(p.x, box.x, box.right()),
                  dy = p.y - std::clamp(p.y, box.y, box.bottom());
      return dx * dx + dy * dy;
    };
    const float own = gap(p_);
    return std::any_of(c_.layout.places.begin(), c_.layout.places.end(),
                       [&](const auto& other) { return gap(other.second) < own; });
  }

  std::array<Run, 3> lines(const std::string& note) const {
    const Style code{.size = 13, .color = c_.t.ink, .face = Face::kMono};
    return {{{title_, title_style_}, {note, note_style_}, {printed_, code}}};
  }

  float pips_width() const { return kPip * static_cast<float>(node_.config.voters.size()) - 5; }

  bool put(const std::string& note, bool votes, float widest) {
    float w = votes ? std::max(0.0F, pips_width()) : 0, h = votes ? kLine : 0;
    for (const Run& line : lines(note)) {
      if (line.text.empty()) continue;
      w = std::max(w, std::min(widest, c_.list.width(line.text, line.style)));
      h += kLine;
    }
    box_ = find_place(w, h);
    if (!box_) return false;
    note_ = note;
    votes_ = votes;
    c_.taken.push_back(box_->inset(-2));
    return true;
  }

  const RingContext& c_;
  const sim::NodeView& node_;
  Point p_;
  const Box* land_ = nullptr;
  bool only_outer_ = false, votes_ = false;
  std::string title_, note_, printed_;
  Style title_style_, note_style_;
  std::optional<Box> box_;
};

// Followers have least to say, so they take the room that is left.
std::vector<const sim::NodeView*> followers_last(const sim::ClusterView& view) {
  std::vector<const sim::NodeView*> nodes;
  for (const bool followers : {false, true}) {
    for (const sim::NodeView& node : view.nodes) {
      if (only_follows(node) == followers) nodes.push_back(&node);
    }
  }
  return nodes;
}

// Draws nothing and returns false if the note of one copy has no room. Beside the notes of the
// other copies, its node would seem to lack the entry.
bool draw_role_cards(const RingContext& c, const std::optional<analysis::EntryId>& awaited) {
  const std::size_t taken_before = c.taken.size();
  std::vector<RoleCard> cards;
  for (const sim::NodeView* node : followers_last(c.view)) {
    const RoleNote note = role_note(c, *node, awaited);
    cards.emplace_back(c, *node).place(note);
    if (note.of_copy && !cards.back().has_note()) {
      c.taken.resize(taken_before);
      return false;
    }
  }
  for (const RoleCard& card : cards) card.draw();
  return true;
}

}  // namespace

void draw_yours(const RingContext& c, NodeId node) {
  // Omit the badge if it would hide a small node.
  if (c.view.config.program == nullptr || c.layout.r < 22) return;
  const Point p = c.layout.places.at(node);
  const Style style{.size = 13, .color = c.t.ink, .weight = 600, .anchor = Anchor::kMiddle};
  const std::string word = tr("yours");
  const float w = c.list.width(word, style) + 14, y = p.y + c.layout.r + 0.2F * c.layout.rim;
  c.list.rect({p.x - w / 2, y - 10, w, 20}, 6,
              c.pen().stroked(c.t.control, 1.2f).with_fill(c.t.raised));
  c.list.text(p.x, y + 4.6f, word, style);
}

void draw_disk_fault(const RingContext& c, const sim::NodeView& node) {
  const DiskLook look = disk_look(node);
  if (look == DiskLook::kOk || (look == DiskLook::kFull && !node.disk_full) || node.unknown.disk)
    return;
  const Point p = c.layout.places.at(node.id);
  const float size = std::max(10.0f, 0.4f * c.layout.r);
  const Point at{p.x - 0.95f * c.layout.r, p.y + 0.95f * c.layout.r};
  c.list.circle(at.x, at.y, size, {.fill = c.t.canvas});
  draw_cylinder(c.pen(), at.x - 0.55f * size, at.y - 0.7f * size, 1.1f * size, 1.4f * size, look,
                0.3f);
}

void draw_cards(const RingContext& c) {
  const sim::RequestView* request = followed_request(c);
  const sim::NodeView* asked = request == nullptr ? nullptr : c.view.node(request->asked);
  const auto awaited = asked == nullptr || asked->unknown.commit
                           ? std::nullopt
                           : analysis::uncommitted_entry_of(*asked, *request);
  if (c.layout.bare) {
    for (const sim::NodeView* node : followers_last(c.view)) draw_bare_card(c, *node);
  } else if (!draw_role_cards(c, awaited)) {
    draw_role_cards(c, std::nullopt);
  }
}

}  // namespace scene
