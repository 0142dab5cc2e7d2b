// Draws the clients of free play in a strip above the rows. Each has a line on which its requests
// and answers travel. While the first one waits, its line runs along the left margin to its node.
// All other lines lead to their node's name.
#include <algorithm>
#include <cmath>
#include <numeric>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "app/pictures/class_picture/description.h"
#include "app/pictures/class_picture/lanes.h"
#include "app/pictures/scene/parts.h"
#include "app/support/words/tr.h"

namespace picture {
namespace {

using words::tr;

constexpr float kLongestClientLine = 400, kLeastClientLine = 250, kBesideClientLine = 275,
                kBesideLaptop = 10;
// The line to a node runs this far left of the stage.
constexpr float kBesideStage = 16;

std::string words_beside_laptop(const Content& content, const Client& client) {
  const Node* node = client.request == 0 ? nullptr : content.node(client.asks);
  if (node != nullptr && client.hearing == Hearing::kWaits) return tr("waits for {1}", node->name);
  if (node != nullptr && client.hearing == Hearing::kReads) return tr("read at {1}", node->name);
  return client_word(client);
}

// Continues a line that runs to the left: down beside the stage, and then into the node.
void lead_to_node(const Stage& stage, const Grid& grid, const Row& row, std::vector<Point>& way) {
  constexpr float kTurn = 14;
  const Point start = way.back(), node = row.look.at;
  const float x = stage.box.x - kBesideStage;
  for (int degrees = 30; degrees <= 90; degrees += 30) {
    const Point on = scene::polar(0, 0, kTurn, real(degrees));
    way.push_back({start.x - on.x, start.y + kTurn + on.y});
  }
  way.back().x = x;
  if (row.rank == 0) {
    way.insert(way.end(), {{x, node.y}, {node.x - row.look.r - 1, node.y}});
    return;
  }
  // Between two rows, it keeps clear of the messages in the lane.
  const float y = row.y - grid.pitch / 2;
  const Point rim = scene::polar(node.x, node.y, row.look.r + 2, 300);
  way.insert(way.end(), {{x, y}, {std::max(x, rim.x - 26), y}, rim});
}

bool is_on_line_of(const Client& client, const Message& message) {
  return message.client == client.id && (message.from == client.asks || message.to == client.asks);
}

// Returns how long the client's line must be for its words, without their commands.
float least_line_of(const Stage& stage, const Client& client) {
  constexpr float kAroundWord = 92;
  float length = kAroundWord + 30;
  for (const Message& message : stage.messages) {
    if (!is_on_line_of(client, message)) continue;
    Token token(stage.brush, message, client_strip(stage).h);
    if (token.has_command()) token = token.smaller(stage.brush);
    length = std::max(length, token.width() + kAroundWord);
  }
  return length;
}

// The clients have equal parts of the strip, unless an unusually long word needs more.
std::vector<float> slot_widths(const Stage& stage, const std::vector<const Client*>& clients,
                               float whole) {
  constexpr float kNamedLaptop = 100;
  std::vector<float> widths;
  widths.reserve(clients.size());
  for (const Client* client : clients)
    widths.push_back(least_line_of(stage, *client) + kNamedLaptop);
  const float count = real(clients.size()),
              sum = std::accumulate(widths.begin(), widths.end(), 0.0F);
  const bool are_equal = sum > whole || std::all_of(widths.begin(), widths.end(), [&](float width) {
                           return width <= whole / count;
                         });
  for (float& width : widths) width = are_equal ? whole / count : width + (whole - sum) / count;
  return widths;
}

// One client in its part of the strip.
class ClientSlot {
 public:
  ClientSlot(const Stage& stage, const Client& client, const Box& room, Lines& lines)
      : stage_(stage),
        brush_(stage.brush),
        client_(client),
        room_(room),
        y_(centre_of(room).y),
        lines_(lines) {}

  // `row` is null if the line ends at the name of the node.
  void draw(const Grid& grid, const Row* row) {
    draw_laptop_and_words();
    left_ = room_.x;
    if (row == nullptr) {
      const std::string name = tr("at {1}", name_of_end(stage_.content, client_.asks, 0));
      const Type type{.color = brush_.colours().ink};
      brush_.label({left_, y_}, name, type);
      left_ += brush_.width(name, type) + 6;
    }
    to_node_ = {{left_, y_}};
    if (row != nullptr) lead_to_node(stage_, grid, *row, to_node_);
    const Point mark{left_ + 22, y_};
    edge_ = mark_client_line(brush_, client_, mark);
    if (client_.cut || client_.hearing == Hearing::kAnswerLost) {
      brush_.take({.box = box_around(mark, 30, 30)});
    } else if (client_.hearing != Hearing::kWaits) {
      edge_ = {brush_.colours().line, 3};
    }
  }

  bool carries(const Message& message) const { return is_on_line_of(client_, message); }

  // Returns false if the message has a word, but no room for it.
  bool draw(const Message& message) {
    for (Token token(brush_, message, room_.h - 2);; token = token.smaller(brush_)) {
      if (token.is_dot() && message.kind != MessageKind::kDot) return false;
      if (draw_at_free_place(token, message) || token.is_dot()) return true;
    }
  }

  // Call last. Without a word on its way, the line shows how the client stands.
  void draw_line() {
    if (has_way_) return;
    to_node_.insert(to_node_.begin(), {right_, y_});
    lines_.add(std::move(to_node_), edge_);
  }

 private:
  // Where room is short, the words go first. Then the name replaces the command.
  void draw_laptop_and_words() {
    constexpr float kAroundCommand = 34;
    const scene::PartScope part(brush_.list(), scene::PartKind::kClient);
    const auto laptop_for = [this](const std::string& text) {
      return brush_.width(text, kSmallestText, Font::kCode) + kAroundCommand;
    };
    const Type strong{.color = colour_of(brush_.colours(), client_)};
    const Type plain{kSmallestText, strong.color, Font::kPlain};
    Client shown = client_;
    std::string name = name_of_end(stage_.content, {}, client_.id);
    const float usual =
        std::clamp(room_.w - kBesideClientLine, kLeastClientLine, kLongestClientLine);
    const float line = std::min(std::max(usual, least_line_of(stage_, client_)),
                                room_.w - laptop_for(name) - kBesideLaptop);
    const float beside_line = room_.w - line - kBesideLaptop;
    if (laptop_for(shown.command) + brush_.width(name, strong) > beside_line) shown.command = name;
    if (shown.command == name) name.clear();
    const float laptop = laptop_for(shown.command);
    const float named = laptop + kBesideLaptop + brush_.width(name, strong);
    std::string said = words_beside_laptop(stage_.content, client_);
    const float whole = named + kBesideLaptop + brush_.width(said, plain);
    if (whole > room_.w - line) said.clear();
    const Box box{room_.x + line, room_.y, said.empty() ? named : whole, room_.h};
    draw_laptop(brush_, {box.x, box.y, laptop, box.h}, shown, kSmallestText);
    brush_.text({box.x + laptop + kBesideLaptop, y_}, name, strong);
    brush_.text({box.x + named + kBesideLaptop, y_}, said, plain);
    brush_.take({.kind = MarkKind::kClient, .box = box, .number = client_.request});
    right_ = box.x;
  }

  bool draw_at_free_place(const Token& token, const Message& message) {
    constexpr float kStep = 14;
    const bool asks = message.to == client_.asks;
    const float low = left_ + token.width() / 2 + (asks ? kArrowRoom - 6 : 0);
    const float high = right_ - token.width() / 2 - (asks ? 4 : kArrowRoom - 6);
    const float wanted = low + (high - low) * (asks ? 1 - message.share : message.share);
    for (int step = 0; real(step) * kStep <= 2 * (high - low); ++step) {
      const float shift = kStep * std::ceil(real(step) / 2) * (step % 2 == 0 ? -1.0F : 1.0F);
      const Point at{std::clamp(wanted + shift, low, high), y_};
      if (!token.fits_at(brush_, at)) continue;
      if (!message.streak) token.draw(brush_, at);
      if (message.passage != Passage::kLost && !client_.cut) add_way(message, at, asks);
      return true;
    }
    return false;
  }

  void add_way(const Message& message, Point at, bool asks) {
    if (std::exchange(has_way_, true)) return;
    std::vector<Point> nodes_part = to_node_;
    nodes_part.insert(nodes_part.begin(), at);
    if (asks) return lines_.add_way(message, {{right_, y_}, at}, std::move(nodes_part));
    lines_.add_way(message, std::move(nodes_part), {at, {right_, y_}});
  }

  const Stage& stage_;
  const Brush& brush_;
  const Client& client_;
  Box room_;
  float y_ = 0;
  Lines& lines_;
  float left_ = 0, right_ = 0;  // the ends of the part of its line on which messages travel
  std::vector<Point> to_node_;  // from `left_` on
  Edge edge_;
  bool has_way_ = false;
};

// Returns the rest of the strip.
Box count_further_clients(const Stage& stage) {
  Box strip = client_strip(stage);
  if (stage.content.further_clients == 0) return strip;
  const Type type{kSmallestText, stage.brush.colours().second_ink, Font::kPlain, Anchor::kEnd};
  stage.brush.label({strip.right(), centre_of(strip).y},
                    "+" + std::to_string(stage.content.further_clients), type);
  strip.w -= stage.brush.width("+000", type);
  return strip;
}

}  // namespace

std::vector<const Message*> draw_client_strip(const Stage& stage, const Grid& grid, Lines& lines) {
  std::vector<const Client*> clients;
  for (const Client& client : stage.content.clients) clients.push_back(&client);
  // The clients keep their order when one of them asks again.
  std::sort(clients.begin(), clients.end(), [](const Client* one, const Client* other) {
    return std::tuple(one->request == 0, one->id, one) <
           std::tuple(other->request == 0, other->id, other);
  });
  Box room = count_further_clients(stage);
  const std::vector<float> widths = slot_widths(stage, clients, room.w);
  std::vector<ClientSlot> slots;
  slots.reserve(clients.size());
  for (const Client* client : clients) {
    room.w = widths[slots.size()];
    const bool waits =
        client->hearing == Hearing::kWaits || client->hearing == Hearing::kAnswerLost;
    const Row* row = slots.empty() && waits ? grid.row_of(client->asks) : nullptr;
    slots.emplace_back(stage, *client, Box{room.x, room.y, room.w - kBesideLaptop, room.h}, lines)
        .draw(grid, row);
    room.x += room.w;
  }
  std::vector<const Message*> stray;
  for (const Message* message : by_precedence(stage.messages)) {
    if (message->client == 0) continue;
    const auto slot = std::find_if(slots.rbegin(), slots.rend(),
                                   [&](const ClientSlot& one) { return one.carries(*message); });
    const bool is_drawn = slot != slots.rend() && slot->draw(*message);
    if (!is_drawn && message->kind != MessageKind::kDot) stray.push_back(message);
  }
  for (ClientSlot& slot : slots) slot.draw_line();
  return stray;
}

}  // namespace picture
