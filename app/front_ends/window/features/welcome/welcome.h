// The welcome screen's choices, and what follows from them. Its second page lists the lectures.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "app/front_ends/window/common/common.h"
#include "app/front_ends/window/features/welcome/requests.h"
#include "app/front_ends/window/features/welcome/welcome_page.h"

namespace ui {

class Common;

class Welcome {
 public:
  // `app` must outlive this object.
  explicit Welcome(Common& app) : app_(app) {}

  void open();
  // Goes back from the lectures to the first page, and from there to the window.
  void go_back();
  void choose(FromWelcome::What what);
  void open_lectures();
  WelcomePage page();

 private:
  WelcomeChoice learn() const;
  void add_ways(WelcomePage& page);
  void add_lectures(WelcomePage& page) const;
  raft::NodeId target() const;
  void play();
  void try_it();
  void crash_leader();

  Common& app_;
  bool lectures_ = false;                    // the second page is shown
  std::vector<WelcomeChoice> own_lectures_;  // read when that page opens
  // For the three cards. They are moments of a short run, which is played when it is first needed.
  std::optional<std::array<picture::Content, 3>> pictures_;
};

}  // namespace ui
