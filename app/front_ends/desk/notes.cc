// The lecturer's page: what to say, the class's answers, and the buttons.
#include <algorithm>

#include "app/front_ends/desk/talk.h"
#include "app/front_ends/pages/html.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/library.h"

namespace desk {
namespace {

using pages::attribute;
using pages::element;
using pages::text_in;
using words::tr;

// app/classroom/network/page/desk.js sends the order.
std::string order_button(const std::string& order, const std::string& label, bool enabled = true,
                         const char* kind = "plain") {
  return element("button",
                 attribute("class", kind) + attribute("data-order", order) +
                     (enabled ? "" : R"( aria-disabled="true")"),
                 pages::escaped(label));
}

std::string orders_html(const std::string& buttons) {
  return element("div", attribute("class", "orders"), buttons);
}

std::string answers_html(const host::Poll& poll) {
  const room::Question& asked = poll.question;
  std::string rows = element("tr", "",
                             text_in("th", "", asked.text) + text_in("th", "", tr("first vote")) +
                                 (asked.second ? text_in("th", "", tr("after talking")) : ""));
  for (std::size_t i = 0; i < asked.answers.size(); ++i) {
    const bool right = std::find(asked.right.begin(), asked.right.end(), i) != asked.right.end();
    rows += element(
        "tr", "",
        text_in("td", "",
                static_cast<char>('A' + i) + (" · " + asked.answers[i]) + (right ? " ✓" : "")) +
            text_in("td", "", std::to_string(poll.first[i])) +
            (asked.second ? text_in("td", "", std::to_string(poll.second[i])) : ""));
  }
  return text_in("h2", "", tr("The class's answers")) + element("table", "", rows);
}

// Shows the step's notes, and then its text, of which the wall has only a sentence or two.
std::string script_html(const Talk& talk) {
  const lesson::Walkthrough* walk = talk.walk();
  if (walk == nullptr) return text_in("h1", "", talk.playlist().scenes[talk.scene()].title);
  const lesson::Step& step = walk->shown_step();
  std::string html =
      text_in("small", "",
              walk->lesson().title + " · " +
                  tr("step {1} of {2}", walk->step() + 1, walk->lesson().steps.size())) +
      text_in("h1", "", step.title) + pages::prose_html(step.notes, walk->lesson().file);
  for (const lesson::Prose* prose : lesson::parts_of<lesson::Prose>(step)) {
    std::vector<lesson::Block> blocks = prose->blocks;
    // The desk has none of the window's keys and panes.
    std::erase_if(blocks, [](const lesson::Block& block) { return block.at_desk; });
    html += pages::prose_html(blocks, walk->lesson().file);
  }
  return html;
}

std::string addresses_html(const room::Report* report) {
  if (report == nullptr || !report->addresses) return "";
  std::string buttons;
  for (const std::string& address : *report->addresses)
    buttons += order_button("address " + address, address, address != report->address);
  return text_in("h2", "", tr("The address in the QR code")) + orders_html(buttons);
}

std::string room_html(const host::Host& host) {
  const bool free = host.why_no_game().empty();
  std::string homes;
  for (const host::HomeTime& time : host::kHomeTimes)
    homes += order_button("home " + std::to_string(time.minutes), tr(time.label));
  const std::string progress = host.home_progress();
  if (!progress.empty()) homes = order_button("cancel-home", tr("Cancel"));
  const std::uint64_t phones = host.report() == nullptr ? 0 : host.report()->phones;
  return text_in("h2", "", tr("Phones: {1}", phones)) +
         orders_html(
             order_button("code", tr(host.screen() == host::Screen::kJoin ? "Put the code away"
                                                                          : "Show the code")) +
             order_button("again", tr("Vote again"), host.polls().can_vote_again()) +
             order_button(
                 "gremlins",
                 tr(host.plays(room::GameKind::kGremlins) ? "Stop the gremlins" : "Gremlins"),
                 free) +
             order_button("hand-over",
                          tr(host.plays(room::GameKind::kSteering) ? "Take it back" : "Hand over"),
                          free) +
             order_button("tallies", tr("Save the tallies…"), host.polls().has_votes())) +
         text_in("h2", "",
                 progress.empty() ? tr("Let them take the run home. The room keeps it for")
                                  : progress) +
         orders_html(homes) + addresses_html(host.report());
}

// The notes call a lesson by its own number, so its button does too.
std::string scene_label(const lesson::Scene& scene, std::size_t place) {
  constexpr std::size_t kLongestLabel = 40;
  const bool fits = scene.title.size() <= kLongestLabel;
  const auto number = lesson::number_of(scene.file);
  if (number) return fits ? std::to_string(*number) + " " + scene.title : tr("Lesson {1}", *number);
  return fits ? scene.title : tr("Scene {1}", place + 1);
}

std::string scenes_html(const Talk& talk) {
  std::string buttons;
  for (std::size_t i = 0; i < talk.playlist().scenes.size(); ++i) {
    buttons += order_button("scene " + std::to_string(i), scene_label(talk.playlist().scenes[i], i),
                            i != talk.scene());
  }
  return text_in("h2", "",
                 talk.playlist().title + " · " +
                     tr("minute {1} of {2}", talk.minutes(), talk.playlist().minutes())) +
         orders_html(buttons);
}

}  // namespace

std::string notes_html(const Talk& talk, const host::Host& host) {
  const std::string steps = orders_html(order_button("next", tr("Next step"), true, "primary") +
                                        order_button("back", tr("Previous step")) +
                                        order_button("wall", tr("Open a window for the class")));
  const std::string notice = talk.notice().empty() ? "" : text_in("p", "broken", talk.notice());
  const host::Poll* poll = host.polls().shown();
  return element("div", "", steps + notice + room_html(host) + scenes_html(talk)) +
         element("div", attribute("class", "script"),
                 script_html(talk) + (poll == nullptr ? "" : answers_html(*poll)));
}

}  // namespace desk
