#include "app/pictures/log_drawings/drawn_ring.h"

#include <algorithm>
#include <cmath>

#include "app/pictures/desk_picture/desk_ring.h"
#include "app/support/words/tr.h"
#include "raft/node_name.h"

namespace log_drawings {
namespace {

// The answers that the selected node would get, if it asked for votes.
std::vector<picture::Message> votes_for(std::size_t candidate, const drawn::Ballot& ballot,
                                        raft::Term term) {
  std::vector<picture::Message> votes;
  for (const drawn::Places* group : {&ballot.voters, &ballot.refusers}) {
    for (const std::size_t place : *group) {
      if (place == candidate) continue;
      votes.push_back(
          {.from = drawn::id_of(place),
           .to = drawn::id_of(candidate),
           .kind = group == &ballot.voters ? picture::MessageKind::kYes : picture::MessageKind::kNo,
           .term = term,
           .share = 0.3F});
    }
  }
  return votes;
}

}  // namespace

std::vector<scene::Box> draw_drawn_ring(const scene::Pen& pen, const scene::Box& box,
                                        const drawn::Drawing& drawing,
                                        const std::vector<drawn::Ballot>& ballots,
                                        std::optional<std::size_t> selected) {
  picture::Content content;
  content.islands.emplace_back();
  for (std::size_t place = 0; place < drawing.size(); ++place) {
    const raft::NodeId id = drawn::id_of(place);
    content.islands.front().nodes.push_back(id);
    content.nodes.push_back(
        {.id = id,
         .name = raft::node_name(id),
         .health = drawing[place].down ? picture::Health::kDown : picture::Health::kUp,
         .term = drawing[place].term});
    if (!ballots.empty() && ballots[place].wins)
      content.nodes.back().title = words::phrase("can win");
  }
  picture::DeskLook look;
  if (selected) look.selected = scene::Target::of_node(drawn::id_of(*selected));
  if (selected && !ballots.empty())
    content.messages =
        votes_for(*selected, ballots[*selected], {drawn::highest_term(drawing).value + 1});
  const picture::DrawnRing ring =
      picture::draw_desk_ring(pen, picture::DeskRoom(box), std::move(content), look);
  std::vector<scene::Box> boxes;
  for (const auto& [node, at] : ring.places)
    boxes.push_back(scene::Box{at.x, at.y, 0, 0}.inset(-1.35F * ring.r));
  return boxes;
}

}  // namespace log_drawings
