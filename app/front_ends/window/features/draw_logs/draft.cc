#include "app/front_ends/window/features/draw_logs/draft.h"

#include <algorithm>
#include <utility>

#include "app/checking/drawn/saved.h"
#include "app/checking/drawn/starts.h"
#include "app/simulation/cluster/config.h"
#include "app/simulation/cluster/dialect.h"

namespace ui {

Draft::Draft() { show(drawn::empty_drawing(static_cast<std::size_t>(sim::ClusterConfig{}.nodes))); }

void Draft::show(drawn::Drawing drawing) {
  now_.answers = drawn::answers_for(drawing);
  now_.drawing = std::move(drawing);
  tried_.clear();
  remarks.clear();
  offered.reset();
  pointed.reset();
  const std::size_t nodes = now_.drawing.size();
  if (selected >= nodes) selected.reset();
  if (cursor && cursor->place >= nodes) cursor.reset();
  if (cursor) cursor->index = std::min(cursor->index, now_.drawing[cursor->place].log.size() + 1);
}

void Draft::replace(drawn::Drawing drawing, std::string origin) {
  constexpr std::size_t kMostSteps = 1000;
  if (!origin.empty()) {
    cursor.reset();
    first_index = 1;
    remarks.clear();
  }
  if (drawing == now_.drawing && origin.empty()) return;
  origin_ = std::move(origin);
  if (drawing == now_.drawing) return;
  if (past_.size() == kMostSteps) past_.erase(past_.begin());
  past_.push_back(now_.drawing);
  undone_.clear();
  show(std::move(drawing));
}

void Draft::begin(drawn::Drawing drawing, std::map<std::string, std::string> options) {
  replace(std::move(drawing), "text");
  options_ = std::move(options);
  past_.clear();
  undone_.clear();
  choosing = false;
}

void Draft::switch_down(std::size_t place) {
  drawn::Drawing next = drawing();
  next[place].down = !next[place].down;
  replace(std::move(next));
}

void Draft::undo() {
  if (past_.empty()) return;
  undone_.push_back(drawing());
  show(std::move(past_.back()));
  past_.pop_back();
  origin_.clear();
  choosing = false;
}

void Draft::redo() {
  if (undone_.empty()) return;
  past_.push_back(drawing());
  show(std::move(undone_.back()));
  undone_.pop_back();
  origin_.clear();
  choosing = false;
}

const Draft::Judged& Draft::after(const drawn::Edit& edit) const {
  const auto [found, added] =
      tried_.try_emplace({edit.cell.place, edit.cell.kind, edit.cell.index, edit.value});
  if (added) {
    found->second.drawing = drawn::edited(drawing(), edit);
    found->second.answers = drawn::answers_for(found->second.drawing);
  }
  return found->second;
}

Status Draft::set_option(const std::string& key, const std::string& value) {
  std::map<std::string, std::string> options = options_;
  options[key] = value;
  RAFT_TRY(drawn::config_with(options));
  // A saved drawing names no dialect if that is etcd.
  if (drawn::dialect_in(options) == raft::Dialect::kEtcd)
    options.erase(std::string(drawn::kDialectKey));
  options_ = std::move(options);
  return ok();
}

std::string Draft::option(const std::string& key) const {
  const sim::ClusterConfig config = *drawn::config_with(options_);  // set_option() has checked them
  if (key == drawn::kDialectKey) return std::string(sim::dialect_name(config.dialect()));
  for (sim::OptionValue& one : sim::option_values(config, drawn::id_of(0))) {
    if (one.key == key) return std::move(one.value);
  }
  return "";
}

std::string Draft::scenario() const {
  return drawn::start_lines(drawing(), drawn::dialect_in(options_)) + drawn::option_lines(options_);
}

}  // namespace ui
