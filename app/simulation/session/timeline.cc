#include "app/simulation/session/timeline.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace session {
namespace {

constexpr std::size_t kMaxDense = 96;
constexpr std::uint64_t kMaxSpacing = 1ull << 40;

}  // namespace

const World* later_of(const World* one, const World* other) {
  if (one == nullptr || other == nullptr) return one == nullptr ? other : one;
  return is_before(one->position(), other->position()) ? other : one;
}

const World* Timeline::latest_of(const Branches& branches, const Line& line,
                                 const sim::Position& last, const Fits& fits) {
  const auto& stretches = line.stretches();
  for (auto stretch = stretches.rbegin(); stretch != stretches.rend(); ++stretch) {
    const auto found = branches.find(stretch->branch);
    if (found == branches.end()) continue;
    const sim::Position& end = is_before(stretch->end, last) ? stretch->end : last;
    auto place = found->second.upper_bound({end.events, end.at.millis});
    while (place != found->second.begin()) {
      --place;
      const World& world = *place->second.world;
      if (fits(world.position())) return &world;
    }
  }
  return nullptr;
}

const World* Timeline::latest(const Line& line, const sim::Position& last, const Fits& fits) const {
  return later_of(latest_of(sparse_, line, last, fits), latest_of(dense_, line, last, fits));
}

// Dense checkpoints do not count, because they would leave a gap when they are dropped.
bool Timeline::is_due(const Line& line, const sim::Position& at) const {
  const World* before = latest_of(sparse_, line, at, [](const sim::Position&) { return true; });
  return before == nullptr || at.events - before->position().events >= spacing_;
}

void Timeline::add(const Line& line, std::unique_ptr<World> world, bool dense) {
  const sim::Position at = world->position();
  world->set_observer(nullptr);
  Checkpoints& of = (dense ? dense_ : sparse_)[line.owner(at)];
  const auto [place, fresh] = of.try_emplace({at.events, at.at.millis});
  if (!fresh) return;
  place->second.world = std::move(world);
  if (dense) {
    place->second.number = next_dense_++;
    return limit_dense(at.events);
  }
  place->second.world->share_equal_parts();
  weigh(of, place);
  if (std::next(place) != of.end()) weigh(of, std::next(place));
  thin_out();
}

void Timeline::weigh(Checkpoints& of, Checkpoints::iterator which) {
  Checkpoint& checkpoint = which->second;
  bytes_ -= checkpoint.bytes;
  // The first checkpoint of a branch has no predecessor, so compare it with itself.
  const World& before = which == of.begin() ? *checkpoint.world : *std::prev(which)->second.world;
  checkpoint.bytes = checkpoint.world->bytes_beyond(before);
  bytes_ += checkpoint.bytes;
}

void Timeline::erase(Checkpoints& of, Checkpoints::iterator which) {
  bytes_ -= which->second.bytes;
  const auto next = of.erase(which);
  if (next != of.end()) weigh(of, next);
}

void Timeline::limit_dense(std::uint64_t newest) {
  if (count(dense_) <= kMaxDense) return;
  // A user who steps back has passed the later ones, and will soon need the oldest ones.
  for (auto& [branch, of] : dense_) of.erase(of.upper_bound({newest, UINT64_MAX}), of.end());
  if (count(dense_) <= kMaxDense * 3 / 4) return;
  for (auto& [branch, of] : dense_) {
    std::erase_if(of,
                  [&](const auto& one) { return one.second.number < next_dense_ - kMaxDense / 2; });
  }
}

void Timeline::thin_out() {
  while (bytes_ > budget_ && spacing_ < kMaxSpacing) {
    spacing_ *= 2;
    for (auto& [branch, of] : sparse_) {
      if (of.empty()) continue;
      std::uint64_t kept = of.begin()->first.first;
      for (auto place = std::next(of.begin()); place != of.end();) {
        const auto here = place++;
        // Keep the last checkpoint, because the run is most likely to continue from there.
        if (place == of.end()) break;
        if (here->first.first - kept >= spacing_) {
          kept = here->first.first;
        } else {
          erase(of, here);
        }
      }
    }
  }
}

void Timeline::forget_branch(std::size_t branch) {
  for (const auto& [key, checkpoint] : sparse_[branch]) bytes_ -= checkpoint.bytes;
  for (Branches* branches : {&sparse_, &dense_}) {
    for (auto& [number, of] : std::exchange(*branches, {})) {
      if (number != branch) (*branches)[number > branch ? number - 1 : number] = std::move(of);
    }
  }
}

void Timeline::replace_branch(std::size_t branch, const Timeline& other, const Fits& fits) {
  const auto fitting = [&fits](const Branches& branches) {
    Checkpoints of = branches.contains(0) ? branches.at(0) : Checkpoints();
    std::erase_if(of, [&fits](const auto& one) { return !fits(one.second.world->position()); });
    return of;
  };
  for (const auto& [key, checkpoint] : sparse_[branch]) bytes_ -= checkpoint.bytes;
  sparse_[branch] = fitting(other.sparse_);
  dense_[branch] = fitting(other.dense_);
  for (const auto& [key, checkpoint] : sparse_[branch]) bytes_ += checkpoint.bytes;
  next_dense_ = std::max(next_dense_, other.next_dense_);
  spacing_ = sparse_.size() == 1 ? other.spacing_ : std::max(spacing_, other.spacing_);
  thin_out();
}

std::uint64_t Timeline::bytes() const {
  std::uint64_t sum = bytes_;
  // A dense checkpoint shares nearly all of its disks with its neighbours.
  for (const auto& [branch, of] : dense_) {
    for (const auto& [key, checkpoint] : of)
      sum += checkpoint.world->bytes_beyond(*checkpoint.world);
  }
  return sum;
}

std::size_t Timeline::count(const Branches& branches) {
  std::size_t sum = 0;
  for (const auto& [branch, of] : branches) sum += of.size();
  return sum;
}

}  // namespace session
