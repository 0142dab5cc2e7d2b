// The page "Clients": each request, its answer, and whether that answer is right.
#include "app/explaining/explain/answers.h"
#include "app/front_ends/window/actions/asking.h"
#include "app/front_ends/window/panels/answer_look.h"
#include "app/front_ends/window/panels/pages/drawings/drawings.h"
#include "app/front_ends/window/panels/pages/pane.h"
#include "app/pictures/scene/ring.h"
#include "app/simulation/session/history_known.h"
#include "app/simulation/session/session.h"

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
    const std::string node = scene::node_label(answer.node);
    const bool reads = sim::is_read(asked.operation);
    words = reads ? tr("{1} from {2}", what, node) : tr("{1} to {2}", what, node);
  }
  if (asked.read == sim::ReadMode::kLocal) words += ", read=local";
  if (asked.read == sim::ReadMode::kLease) words += ", read=lease";
  return words;
}

// Draws a request, its answer and the verdict. If `brief`, leaves out the reason for the verdict.
void draw_answer(Column& item, const sim::RequestView& request, const Answer& answer, bool brief) {
  const Type& type = item.type();
  const scene::Color color = color_of(item.theme(), answer.verdict);
  const std::string verdict = tr(explain::verdict_name(answer.verdict));
  const Piece sign = drawing::answer_sign(answer.verdict), indent = piece::blank(sign);
  item.line({indent, piece::label("c" + std::to_string(request.client), type.heading),
             piece::text(asked_words(request, answer), type.soft), piece::fill(),
             piece::label("r" + std::to_string(request.id), type.small_code)});
  scene::Style large = colored(type.figure, color);
  large.strike = answer.verdict == AnswerVerdict::kRefused;
  Piece value = piece::text(answer.key + " = " + answer.value, large);
  if (answer.verdict == AnswerVerdict::kUnknown) value = drawing::dash_underlined(value);
  if (!brief) item.gap(Gap::kSmall);
  item.line({sign, value, piece::fill(),
             brief ? piece::label(verdict, colored(type.heading, color)) : piece::none()});
  if (brief) return;
  const bool ok = answer.verdict == AnswerVerdict::kOk;
  item.gap(Gap::kSmall);
  item.line({indent, piece::label(verdict + ":", ok ? type.heading : colored(type.heading, color)),
             piece::text(answer.reason.text(), type.soft)});
}

void draw_request(PanelContext& c, Column& row, const sim::RequestView& request, bool brief) {
  const Answer answer =
      explain::answer_of(c.view.requests, request, c.run.session()->history_known());
  const std::string called = sim::screen_text(request.called);
  const bool chosen = c.state.history.selected == request.id;
  const Tip tip{tr("{1}: {2}", tr(explain::verdict_name(answer.verdict)), answer.reason.text()),
                request.returned
                    ? tr("called {1}, answered {2}", called, sim::screen_text(*request.returned))
                    : tr("called {1}", called),
                ""};
  const Touch touch =
      row.item("answer:r" + std::to_string(request.id), {.chosen = chosen, .tip = tip},
               [&](Column& item) { draw_answer(item, request, answer, brief); });
  row.picture(length(brief ? Gap::kSmall : Gap::kLarge));
  if (!touch.clicked) return;
  c.state.history.selected = chosen ? 0 : request.id;
  c.state.history.key = request.request.key;
  if (!request.returned && c.asking->why_not().empty())
    c.out.emplace_back(why::Question{why::Asks::kNotAnswered, {}, {}, request.id});
}

}  // namespace

void draw_clients(PanelContext& c, Column& page) {
  if (draw_why_missing(c, page, Part::kRequests)) return;
  if (c.run.covers().hides(lesson::Coverable::kClients)) return draw_covered_note(page);
  const sim::Requests& requests = c.view.requests;
  if (requests.empty() || c.run.session() == nullptr)
    return draw_put_hint(page, tr("No client has asked anything."), tr("is a request"));
  const std::string count =
      count_text(requests.size(), tr_later("{1} request"), tr_later("{1} requests"));
  page.caption(tr("Newest first"), page.type().faint, count, page.type().faint);
  page.gap(Gap::kSmall);
  constexpr float kLeastForReasons = 400;
  const bool brief = c.layout.tabbed || page.surface().h() < kLeastForReasons;
  page.long_list(static_cast<std::size_t>(requests.size()), [&](Column& row, std::size_t newer) {
    draw_request(c, row, requests[requests.size() - 1 - newer], brief);
  });
}

}  // namespace ui
