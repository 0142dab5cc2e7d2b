// The lecturer's page. It has the parts of the lecturer's screen in the window.
#include <algorithm>

#include "app/addons/room/desk/talk.h"
#include "app/front_ends/pages/html.h"
#include "app/pictures/class_picture/description.h"
#include "app/support/words/tr.h"
#include "app/teaching/lesson/node_names.h"

namespace desk {
namespace {

using pages::attribute;
using pages::element;
using pages::text_in;
using words::tr;

// app/addons/room/network/page/desk.js sends the order.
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

std::string block_of(const char* kind, const std::string& html) {
  return element("div", attribute("class", kind), html);
}

std::string switch_button(const std::string& order, const std::string& label, bool on) {
  return element("button",
                 attribute("class", on ? "primary" : "plain") + attribute("data-order", order) +
                     attribute("aria-pressed", on ? "true" : "false"),
                 pages::escaped(label));
}

std::string head_html(Talk& talk) {
  const presenting::Lecture& lecture = talk.lecture();
  const Talk::State& state = talk.state();
  return block_of(
             "head",
             text_in("h1", "", lecture.playlist().title) +
                 text_in("span", "",
                         tr("minute {1} of {2}", state.minutes(), lecture.playlist().minutes()) +
                             " · " + lecture.timing(static_cast<std::uint64_t>(state.seconds))) +
                 orders_html(order_button("end", tr("End the lecture"), !state.ended))) +
         block_of("sees", text_in("h2", "", tr("The class sees")) +
                              orders_html(order_button("wall", tr("Open a window for the class")) +
                                          switch_button("freeze", tr("Freeze"), state.frozen) +
                                          switch_button("black", tr("Black"), state.black)));
}

std::string buttons_html(const std::vector<presenting::Button>& buttons) {
  std::string html;
  for (const presenting::Button& one : buttons)
    html += order_button("button " + one.name, one.label, one.enabled);
  return html;
}

// Each message that stands still on the wall has a button for its close-up.
std::string messages_html(Talk& talk) {
  constexpr std::size_t kMostMessages = 12;
  if (talk.sight().fleeting) return "";
  const picture::Content& content = talk.sight().content;
  std::string html;
  for (std::size_t i = 0; i < std::min(content.messages.size(), kMostMessages); ++i) {
    const picture::Message& message = content.messages[i];
    html += order_button(
        "message " + std::to_string(message.id),
        tr("Message {1}→{2}", picture::name_of_end(content, message.from, message.client),
           picture::name_of_end(content, message.to, message.client)));
  }
  return html;
}

std::string controls_html(Talk& talk, const host::Host& host) {
  const presenting::Controls& controls = talk.controls();
  const std::vector<std::string>& names = talk.lecture().names();
  const std::string main = talk.upcoming(host).button;
  const std::string turns =
      order_button("back", tr("Back")) +
      order_button("next", main.empty() ? tr("Next step") : main, !main.empty(), "primary");
  std::string nodes;
  for (const sim::NodeView& node : talk.session().view().nodes) {
    nodes += switch_button("node " + std::to_string(node.id.value),
                           lesson::name_of_node(node.id, names), node.id == controls.chosen());
  }
  std::string sheet;
  const picture::Sheet what_if = controls.sheet(talk.context());
  for (const picture::SheetRow& row : what_if.rows) {
    for (const picture::ButtonFace& one : row.buttons)
      sheet += switch_button("button " + one.name, one.label, row.on);
  }
  if (!sheet.empty())
    sheet = orders_html(sheet + order_button("button " + what_if.reset.name, what_if.reset.label,
                                             what_if.reset.enabled));
  const std::string command = element(
      "button",
      R"( class="plain" data-order="type")" +
          attribute(
              "data-prompt",
              lesson::with_names(tr("A command, such as cut n1->n2 or partition n1 n2"), names)),
      pages::escaped(tr("Type a command…")));
  return orders_html(turns + buttons_html(controls.bar(talk.context()))) + sheet +
         orders_html(buttons_html(controls.more(talk.context())) + command) +
         orders_html(nodes + buttons_html(controls.node_buttons(talk.context())) +
                     messages_html(talk));
}

std::string script_html(Talk& talk, const host::Host& host, const std::string& next) {
  const presenting::Lecture& lecture = talk.lecture();
  const bool free = lecture.improvises();
  std::string html =
      text_in("h2", "", tr(free ? "The script waits here" : "The next press shows")) +
      element("div", R"( class="next" aria-hidden="true")", next) +
      text_in("small", "", talk.upcoming(host).remark);
  const presenting::SceneScript& script = lecture.script();
  if (!free) {
    return html + pages::prose_html(script.notes_at(lecture.place().press),
                                    script.lesson ? script.lesson->file : "");
  }
  html += text_in("h2", "", tr("Since you left it"));
  for (const std::string& headline : lecture.since_leaving()) html += text_in("p", "", headline);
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

std::string scenes_html(const presenting::Lecture& lecture) {
  const presenting::Lecture::Place& place = lecture.place();
  std::string scenes, dots;
  for (std::size_t i = 0; i < lecture.playlist().scenes.size(); ++i)
    scenes += switch_button("scene " + std::to_string(i),
                            presenting::short_title(lecture.playlist(), i), i == place.scene);
  for (std::size_t i = 0; i < lecture.script().presses.size(); ++i)
    dots += switch_button("press " + std::to_string(i), std::to_string(i + 1), i == place.press);
  return orders_html(scenes) + orders_html(dots);
}

}  // namespace

std::string notes_html(Talk& talk, const host::Host& host, const std::string& next) {
  const std::string& notice = talk.state().notice;
  const host::Poll* poll = host.polls().shown();
  return head_html(talk) +
         block_of("controls", controls_html(talk, host) +
                                  (notice.empty() ? "" : text_in("p", "broken", notice)) +
                                  (poll == nullptr ? "" : answers_html(*poll))) +
         block_of("script", script_html(talk, host, next)) +
         block_of("scenes", scenes_html(talk.lecture()) + room_html(host));
}

}  // namespace desk
