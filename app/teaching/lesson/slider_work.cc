#include "app/teaching/lesson/slider_work.h"

#include <algorithm>
#include <utility>

#include "app/support/words/tr.h"

namespace lesson {
namespace {

// Some runs of one value, and what play_runs() needs of the slider.
struct SliderJob {
  words::Language language{};
  Slider slider{};
  std::size_t value = 0;
  std::uint64_t first_seed = 1, runs = 0;
  Totals sums{};

  void carry(session::Parcel& parcel) {
    parcel(language, value, first_seed, runs, sums);
    parcel(slider.file, slider.line, slider.rules_line, slider.name, slider.values, slider.script);
    parcel.each(slider.measures, [&](Measure& measure) {
      auto& [name, counts, source, line] = measure;
      parcel(name, counts, source, line);
    });
  }
};

// The only message has the new sums.
Status play_for_parent(session::Parcel& parcel, const session::Parent& parent) {
  SliderJob job;
  job.carry(parcel);
  const words::LanguageScope scope(job.language);
  RAFT_TRY(play_runs(job.slider, job.value, job.first_seed, job.runs, job.sums, parent.wants_more));
  parent.tell(session::packed(job.sums));
  return ok();
}

const session::JobKind kSliderJob("slider", play_for_parent);

}  // namespace

SliderWork::SliderWork(Slider slider, std::uint64_t runs_at_a_time)
    : slider_(std::move(slider)), at_a_time_(runs_at_a_time), curve_(known_results(slider_)) {}

std::size_t SliderWork::known() const {
  return static_cast<std::size_t>(std::count_if(
      curve_.begin(), curve_.end(), [](const auto& totals) { return totals.has_value(); }));
}

void SliderWork::choose(std::size_t near) {
  const auto distance = [near](std::size_t i) { return i < near ? near - i : i - near; };
  for (std::size_t i = 0; i < curve_.size(); ++i) {
    if (!curve_[i] && (!value_ || distance(i) < distance(*value_))) value_ = i;
  }
  played_ = 0;
  sums_.assign(slider_.measures.size(), 0);
}

void SliderWork::start() {
  SliderJob job{words::language(),
                slider_,
                value_.value_or(0),
                played_ + 1,
                std::min(at_a_time_, slider_.runs - played_),
                sums_};
  session::Parcel parcel;
  job.carry(parcel);
  auto child = session::Child::start(kSliderJob, parcel);
  if (child) {
    child_ = *std::move(child);
  } else {
    error_ = child.error().message;
  }
}

void SliderWork::follow(std::size_t near) {
  if (done()) return;
  if (child_) {
    bool runs = false;
    for (std::string& told : child_->poll(runs)) session::Parcel(std::move(told))(sums_);
    if (runs) return;
    const Status played = child_->outcome().value_or(
        Error{Code::kIo, "the runs ended without a word; there may be too little memory"});
    child_.reset();
    if (played) played_ += std::min(at_a_time_, slider_.runs - played_);
    if (!played) error_ = played.error().message;
    if (played_ == slider_.runs) {
      curve_[*value_] = totals_of(slider_, std::move(sums_));
      value_.reset();
    }
    if (done()) return;
  }
  if (!value_) choose(near);
  start();
}

void SliderWork::finish() {
  child_.reset();
  if (const auto played = play_all(slider_); !played) error_ = played.error().message;
}

}  // namespace lesson
