// What was learnt, as a browser keeps it: beside the settings of the page.
#pragma once

#include "app/teaching/progress/store.h"

namespace web {

class LearningStore : public progress::Store {
 public:
  Result<std::string> read() override;
  // Scripts of one page run one after the other, and nothing else is let in between.
  Status change(const Make& make) override;
  Status set_aside(const std::string& damaged) override;
  Status forget_set_aside() override;
  std::string stamp() override;
  std::string name() const override;
};

}  // namespace web
