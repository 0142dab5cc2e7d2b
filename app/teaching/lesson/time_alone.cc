#include "app/teaching/lesson/time_alone.h"

#include <algorithm>
#include <utility>

#include "app/teaching/lesson/lesson.h"

namespace lesson {

bool only_waits(const Commands& commands) {
  return std::none_of(commands.statements.begin(), commands.statements.end(),
                      [](const scenario::Statement& statement) {
                        return std::holds_alternative<sim::Command>(statement.what);
                      });
}

TimeAlone::TimeAlone(const sim::Cluster& now, scenario::Predicate goal, sim::Duration patience)
    : copy_(now.clone()),
      goal_(std::move(goal)),
      from_(now.position()),
      end_(now.position().at + patience) {
  copy_.set_fact_sink(this);
}

bool TimeAlone::look_ahead(const std::function<bool()>& more) {
  while (!reached_ && copy_.has_next() && copy_.next_instant() < end_) {
    copy_.step();
    if (scenario::evaluate(goal_, copy_.view())) reached_ = copy_.position();
    if (!more()) break;
  }
  return reached_ || !copy_.has_next() || copy_.next_instant() >= end_;
}

}  // namespace lesson
