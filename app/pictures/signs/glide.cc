#include "app/pictures/signs/glide.h"

#include <algorithm>

namespace picture {
namespace {

constexpr double kNodeSeconds = 0.6, kLogSeconds = 0.3, kGrowthSeconds = 3;
// A message takes at least this long for its whole way.
constexpr double kTravelSeconds = 0.6;

float eased(double share) {
  const auto t = static_cast<float>(std::clamp(share, 0.0, 1.0));
  return t * t * (3 - 2 * t);
}

}  // namespace

void Glide::pass(double seconds) {
  if (drawn_) {
    std::erase_if(values_, [this](const auto& one) { return one.second.frame != frame_; });
    fresh_ = false;
    ++frame_;
  }
  // After a rest, the next change must still be seen from its start.
  constexpr double kLongestStart = 1.0 / 60;
  passed_ = moving_ ? seconds : std::min(seconds, kLongestStart);
  now_ += passed_;
  drawn_ = moving_ = false;
}

void Glide::jump() { *this = {}; }

float Glide::follow(What what, std::uint64_t of, float goal, float start) {
  drawn_ = true;
  const double seconds = what == What::kGrowth     ? kGrowthSeconds
                         : what <= What::kNodeSize ? kNodeSeconds
                                                   : kLogSeconds;
  const Value first{fresh_ && what != What::kGrowth ? goal : start, goal, now_};
  Value& value = values_.try_emplace({what, of}, first).first->second;
  const auto now = [&] {
    const float share = eased((now_ - value.since) / seconds);
    return share >= 1 ? value.to : value.from + (value.to - value.from) * share;
  };
  if (value.to != goal) value = {now(), goal, now_};
  value.frame = frame_;
  const float at = now();
  moving_ = moving_ || at != goal;
  return at;
}

float Glide::follow(What what, std::uint64_t of, float goal) {
  return follow(what, of, goal, goal);
}

void Glide::settle(What what, std::uint64_t of, float goal) {
  values_[{what, of}] = {goal, goal, now_, frame_};
}

float Glide::grow(std::uint64_t of) { return follow(What::kGrowth, of, 1, 0); }

float Glide::appear(NodeId node, std::size_t place) {
  return follow(What::kRowPlace, node.value << 8U | place, 1, 0);
}

float Glide::drop(NodeId node, std::uint64_t index, Term term) {
  return follow(What::kEntry, index << 24U | (term.value & 0xFFFFU) << 8U | node.value, 1, 0);
}

std::vector<Message> Glide::travel(const std::vector<Message>& messages) {
  const auto step = static_cast<float>(passed_ / kTravelSeconds);
  const auto find = [](const std::vector<Message>& among, const Message& wanted) {
    return std::find_if(among.begin(), among.end(), [&](const Message& one) {
      return one.id == wanted.id && one.passage != Passage::kArrived;
    });
  };
  std::vector<Message> shown = messages;
  for (Message& message : shown) {
    if (fresh_ || message.passage >= Passage::kLost) continue;
    const auto before = find(messages_, message);
    const float reach = before == messages_.end() ? 0 : before->share + step;
    moving_ = moving_ || reach < message.share;
    message.share = std::min(message.share, reach);
  }
  messages_ = shown;
  return shown;
}

}  // namespace picture
