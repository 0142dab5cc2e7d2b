// What the welcome screen offers and shows. The panel draws it, and the browser reads it aloud.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/front_ends/window/common/requests.h"
#include "app/pictures/signs/content.h"

namespace ui {

struct WelcomeChoice {
  std::string name;  // of its widget
  std::string title;
  Request request;
  std::string line{};                         // below the title
  const picture::Content* picture = nullptr;  // not owned
  bool as_slide = false;                      // the picture is a slide, not a ring
  std::optional<Request> slides{};            // for a button on a lecture's card
  std::optional<Request> edit{};              // likewise
  std::string edit_label{};
};

struct WelcomePage {
  std::string title, line;
  std::vector<WelcomeChoice> cards, links;
  picture::Content cluster;  // the user's run
  std::string caption;       // below the cluster
  raft::NodeId target;       // the leader, if a click may crash it
};

struct PanelContext;

// Fills the window.
void draw_welcome(PanelContext& c, const WelcomePage& page);

}  // namespace ui
