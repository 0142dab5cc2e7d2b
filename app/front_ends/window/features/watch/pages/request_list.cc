// The list in the history view: each request, its answer, and whether that answer is right.
#include <algorithm>
#include <cmath>

#include "app/explaining/explain/answers.h"
#include "app/front_ends/window/common/answer_look.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/front_ends/window/features/watch/questions.h"
#include "app/front_ends/window/features/watch/requests.h"
#include "app/front_ends/window/features/watch/watch_state.h"
#include "app/front_ends/window/widgets/wheel_rows.h"
#include "app/simulation/session/history_known.h"
#include "app/simulation/session/session.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

using explain::Answer;
using explain::AnswerVerdict;

// Describes a request and the node that it went to, such as "put x 1 to n3".
std::string asked_words(const sim::RequestView& request, const Answer& answer) {
  const sim::Request& asked = request.request;
  std::string what = sim::describe(asked);
  if (asked.operation == sim::Operation::kPut) what = "put " + asked.key + " " + asked.value;
  std::string words = what;
  if (answer.node != raft::kNoNode) {
    const std::string node = words::node_label(answer.node);
    const bool reads = sim::is_read(asked.operation);
    words = reads ? tr("{1} from {2}", what, node) : tr("{1} to {2}", what, node);
  }
  if (asked.read == sim::ReadMode::kLocal) words += ", read=local";
  if (asked.read == sim::ReadMode::kLease) words += ", read=lease";
  return words;
}

void draw_answer(const PanelContext& c, Column& item, const sim::RequestView& request,
                 const Answer& answer) {
  const Type& type = item.type();
  const scene::Color color = color_of(item.theme(), answer.verdict);
  const std::string verdict = tr(explain::verdict_name(answer.verdict));
  const Piece sign = drawing::answer_sign(answer.verdict);
  scene::Style style = bold(colored(type.code, color));
  style.strike = answer.verdict == AnswerVerdict::kRefused;
  Piece value = piece::text(answer.key + " = " + answer.value, style);
  if (answer.verdict == AnswerVerdict::kUnknown) value = drawing::dash_underlined(value);
  item.line({sign,
             piece::at_least(Share::kFifth,
                             askable(c, "request.ask:", value, question_of_request(request))),
             piece::label("c" + std::to_string(request.client), type.heading),
             piece::text(asked_words(request, answer), type.soft), piece::fill(),
             piece::label("r" + std::to_string(request.id), type.small_code)});
  item.line({piece::blank(sign),
             piece::at_least(Share::kFifth, piece::label(verdict, colored(type.small, color))),
             piece::text(answer.reason.text(), type.small)});
}

void draw_request(PanelContext& c, Column& row, const sim::RequestView& request) {
  const Answer answer =
      explain::answer_of(c.view.requests, request, c.run.session()->history_known());
  const std::string called = sim::screen_text(request.called);
  const bool chosen = c.state.own<WatchState>().history.selected == request.id;
  const Tip tip{tr("{1}: {2}", tr(explain::verdict_name(answer.verdict)), answer.reason.text()),
                request.returned ? tr("asked at tick {1}, answered at tick {2}", called,
                                      sim::screen_text(*request.returned))
                                 : tr("asked at tick {1}", called),
                ""};
  const Touch touch =
      row.item("answer:r" + std::to_string(request.id), {.chosen = chosen, .tip = tip},
               [&](Column& item) { draw_answer(c, item, request, answer); });
  if (touch.right_clicked) open_menu_on_request(c.state, request.id);
  if (!touch.clicked) return;
  c.state.own<WatchState>().history.selected = chosen ? 0 : request.id;
  c.state.own<WatchState>().history.key = request.request.key;
  if (!request.returned && can_ask(c)) c.out.emplace_back(question_of_request(request));
}

}  // namespace

void draw_request_list(PanelContext& c, Surface& s, const scene::Box& box) {
  constexpr float kWidest = 760, kRow = 56, kHead = 32;
  Column page(s, {box.x, box.y}, std::min(box.w, kWidest));
  if (c.run.covers().hides(lesson::Coverable::kClients)) return draw_covered_note(page);
  const sim::Requests& requests = c.view.requests;
  if (requests.empty() || c.run.session() == nullptr)
    return draw_put_hint(page, tr("No client has asked anything."), tr("is a request"));
  const std::string count =
      count_text(requests.size(), tr_later("{1} request"), tr_later("{1} requests"));
  // The stage does not scroll, so the list moves by whole rows.
  const auto all = static_cast<std::size_t>(requests.size());
  const auto fitting =
      std::min(all, static_cast<std::size_t>(std::max(kRow, box.h - kHead) / kRow));
  std::size_t& newer = c.state.own<WatchState>().history.newer;
  const int rows = ImGui::IsWindowHovered() ? c.state.own<WheelRows>().take() : 0;
  newer = static_cast<std::size_t>(
      std::clamp(static_cast<int>(newer) + rows, 0, static_cast<int>(all - fitting)));
  const std::size_t first = newer;
  const auto turn = [&](const char* name, std::string label, std::size_t to) {
    if (fitting == all) return piece::none();
    return drawing::chip(name, {.label = std::move(label), .enabled = to != first},
                         [&newer, to] { newer = to; });
  };
  page.line({piece::text(tr("{1}, {2}", count, tr("newest first")), page.type().faint),
             piece::fill(), turn("requests.newer", tr("Newer"), first - std::min(first, fitting)),
             turn("requests.older", tr("Older"), std::min(first + fitting, all - fitting))});
  page.gap(Gap::kSmall);
  for (std::size_t i = first; i < std::min(all, first + fitting); ++i)
    draw_request(c, page, requests[all - 1 - i]);
}

}  // namespace ui
