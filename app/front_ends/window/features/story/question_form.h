// The form in which a teacher writes or changes a question.
#pragma once

#include <algorithm>
#include <cstddef>
#include <optional>

#include "app/teaching/story/document/own_question.h"

namespace ui {

struct QuestionForm {
  story::OwnQuestion question;
  std::optional<std::size_t> choosing{};  // the option for which the conditions are listed
  story::Subject subject = story::Subject::kLeaders;
  story::Proposal first = question.words;  // what the form began with
  bool first_by_run = question.by_run;

  bool is_changed() const {
    const auto same = [](const story::Option& one, const story::Option& other) {
      return one.text == other.text && one.holds == other.holds && one.comment == other.comment &&
             one.right == other.right;
    };
    const story::Proposal& now = question.words;
    return now.question != first.question ||
           (question.by_run != first_by_run && !question.is_new()) ||
           !std::equal(now.options.begin(), now.options.end(), first.options.begin(),
                       first.options.end(), same);
  }
};

}  // namespace ui
