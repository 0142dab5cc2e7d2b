#include "app/front_ends/web/learning_store.h"

#include "app/front_ends/web/browser.h"

namespace web {
namespace {

constexpr const char* kLearning = "learning";
constexpr const char* kDamaged = "learning.damaged";

}  // namespace

Result<std::string> LearningStore::read() { return kept(kLearning); }

Status LearningStore::change(const Make& make) {
  const std::string before = kept(kLearning);
  RAFT_TRY_ASSIGN(const std::string text, make(before));
  if (text != before) keep(kLearning, text);
  return ok();
}

Status LearningStore::set_aside(const std::string& damaged) {
  keep(kDamaged, damaged);
  return ok();
}

Status LearningStore::forget_set_aside() {
  if (!kept(kDamaged).empty()) keep(kDamaged, "");
  return ok();
}

std::string LearningStore::stamp() { return kept(kLearning); }

std::string LearningStore::name() const { return "what this browser keeps"; }

}  // namespace web
