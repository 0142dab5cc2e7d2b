// What clients asked and heard, and what is to be thought of it. Rows out of sight cost nothing.
#include <imgui.h>

#include <algorithm>

#include "app/front_ends/window/panels/answer_look.h"
#include "app/front_ends/window/panels/pages/pane.h"
#include "app/pictures/explain/answers.h"
#include "app/pictures/scene/answer_sign.h"
#include "app/pictures/scene/ring.h"
#include "app/simulation/session/history_known.h"
#include "app/simulation/session/session.h"

namespace ui {
namespace {

using explain::Answer;
using explain::AnswerVerdict;
using scene::Anchor;
using scene::Face;
using scene::Style;

// "put k1 fresh to n3"; its client stands before it.
std::string asked_words(const sim::RequestView& request, const Answer& answer) {
  const sim::Request& asked = request.request;
  std::string what = sim::describe(asked);
  if (asked.operation == sim::Operation::kPut) what = "put " + asked.key + " " + asked.value;
  std::string words = what;
  if (answer.node.value != 0) {
    const std::string node = scene::node_name(answer.node);
    const bool reads = sim::is_read(asked.operation);
    words = reads ? tr("{1} from {2}", what, node) : tr("{1} to {2}", what, node);
  }
  if (asked.read == sim::ReadMode::kLocal) words += ", read=local";
  if (asked.read == sim::ReadMode::kLease) words += ", read=lease";
  return words;
}

struct Row {
  float x, y, w;  // y: its top
  bool brief;
};

void draw_row(PanelContext& c, Surface& s, const sim::RequestView& request, const Answer& answer,
              const Row& row) {
  const scene::Theme& t = s.t();
  const float height = row.brief ? 60 : 110, indent = 42;
  const std::string id = "r" + std::to_string(request.id);
  const std::string name = "answer:" + id;
  const scene::Box box{row.x - 12, row.y, row.w + 24, height};
  const Touch touch = s.touch(name, box);
  const std::string verdict = tr(explain::verdict_name(answer.verdict));
  const std::string reason = tr("{1}: {2}", verdict, answer.reason.text());
  const std::string called = sim::screen_text(request.called);
  s.tip(name, touch,
        {reason,
         request.returned
             ? tr("called {1}, answered {2}", called, sim::screen_text(*request.returned))
             : tr("called {1}", called),
         ""});
  const bool chosen = c.state.history.selected == request.id;
  if (chosen || touch.hovered)
    s.list().rect(box, 6,
                  {.fill = t.select, .stroke = chosen ? t.ink : scene::Color{}, .width = t.line});
  if (touch.clicked) {
    c.state.history.selected = chosen ? 0 : request.id;
    c.state.history.key = request.request.key;
  }

  const scene::Color color = color_of(t, answer.verdict);
  const float x = row.x + indent, right = row.x + row.w;
  const float head = row.y + (row.brief ? 20.0f : 25.0f),
              line = row.y + (row.brief ? 47.0f : 56.0f);
  const Style small{.size = 14, .color = t.ink2};
  const Style mark{.size = 13, .color = t.ink3, .face = Face::kMono, .anchor = Anchor::kEnd};
  s.list().text(right, head, id, mark);
  const float client = s.list().text(x, head, "c" + std::to_string(request.client),
                                     {.size = 14, .color = t.ink, .weight = 600}) +
                       8;
  s.list().text_within(client, head, asked_words(request, answer),
                       right - client - s.list().width(id, mark) - 10, small);

  scene::draw_answer_sign(s.pen(), sign_of(answer.verdict), row.x + 14, line - 7, color);
  const bool refused = answer.verdict == AnswerVerdict::kRefused;
  const Style value{
      .size = row.brief ? 18.0f : 22.0f, .color = color, .face = Face::kMono, .strike = refused};
  const Style word{.size = 14, .color = color, .weight = 600, .anchor = Anchor::kEnd};
  const float room = right - x - (row.brief ? s.list().width(verdict, word) + 14 : 0.0f);
  const float end = s.list().text_within(x, line, answer.key + " = " + answer.value, room, value);
  if (answer.verdict == AnswerVerdict::kUnknown)
    s.list().line({x, line + 6}, {end, line + 6}, s.pen().dashed(color, 1.6f, 4, 3));
  if (row.brief) {
    s.list().text(right, line, verdict, word);
    return;
  }
  const float colon = s.list().text(x, row.y + 84, verdict + ":",
                                    {.size = 14,
                                     .color = answer.verdict == AnswerVerdict::kOk ? t.ink : color,
                                     .weight = 600}) +
                      5;
  s.list().text_within(colon, row.y + 84, answer.reason.text(), right - colon, small);
}

float draw_nobody(Surface& s, float x, float y) {
  const scene::Theme& t = s.t();
  s.list().text(x, y + 30, tr("No client has asked anything."), {.size = 14, .color = t.ink2});
  const float e =
      s.list().text(x, y + 54, "put x 1", {.size = 14, .color = t.ink, .face = Face::kMono});
  const float f = s.list().text(e + 6, y + 54, tr("is a request"), {.size = 14, .color = t.ink2});
  keycap(s, f + 8, y + 49, key_of(info(Action::kPropose)), t.ink3);
  return y + 70;
}

}  // namespace

float draw_clients(PanelContext& c, Surface& s, float y) {
  const scene::Theme& t = s.t();
  const float x = pane_margin(c.layout), w = s.w() - 2 * x;
  if (const std::string why = c.run.why_untold(Part::kRequests); !why.empty())
    return paragraph(s, x, y + 24, why, w, {.size = 14, .color = t.ink2}, 20);
  if (c.run.covers().hides(lesson::Coverable::kClients)) return draw_covered_note(s, x, y + 30, w);
  const sim::Requests& requests = c.view.requests;
  if (requests.empty() || c.run.session() == nullptr) return draw_nobody(s, x, y);
  s.list().text(x, y + 14, tr("Newest first"), {.size = 13, .color = t.ink3});
  s.list().text(x + w, y + 14,
                tr(requests.size() == 1 ? "{1} request" : "{1} requests", requests.size()),
                {.size = 13, .color = t.ink3, .anchor = Anchor::kEnd});
  y += 26;
  constexpr float kLeastForReasons = 400;
  const bool brief = c.layout.tabbed || s.h() < kLeastForReasons;
  const float height = brief ? 64 : 118;
  // Only what is in sight is looked at.
  const float hidden = (ImGui::GetWindowPos().y - s.at(0, y).y) / s.gui().k;
  const auto rows = static_cast<std::uint64_t>(s.h() / height) + 2;
  const std::uint64_t first = hidden > 0 ? static_cast<std::uint64_t>(hidden / height) : 0;
  for (std::uint64_t i = first; i < std::min(first + rows, requests.size()); ++i) {
    const sim::RequestView& request = requests[requests.size() - 1 - i];
    const Answer answer = explain::answer_of(requests, request, c.run.session()->history_known());
    draw_row(c, s, request, answer, {x, y + static_cast<float>(i) * height, w, brief});
  }
  return y + static_cast<float>(requests.size()) * height;
}

}  // namespace ui
