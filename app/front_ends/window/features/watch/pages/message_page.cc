// The page of a message: its fields, why it was sent, and what its receiver will do with it.
#include <algorithm>

#include "app/checking/readers/written_fields.h"
#include "app/explaining/explain/forecast.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/watch/additions.h"
#include "app/front_ends/window/features/watch/pages/pane.h"
#include "app/simulation/cluster/dialect.h"
#include "app/simulation/teller/labels.h"

namespace ui {
namespace {

// Returns, for example, "7:2" for index 7 and term 2.
std::string index_and_term(raft::Index index, raft::Term term) {
  return std::to_string(index.value) + ":" + std::to_string(term.value);
}

std::string written_text(const check::WrittenField& field) {
  using enum check::JsonValue::Kind;
  if (field.kind == kTrue || field.kind == kFalse) return field.kind == kTrue ? "true" : "false";
  return field.kind == kNull ? "null" : field.text;
}

std::vector<Figure> message_figures(const sim::MessageView& message, raft::Dialect dialect) {
  std::vector<Figure> out = {
      {tr("term"), message.term.value == 0 ? "–" : std::to_string(message.term.value)}};
  if (message.message != nullptr && check::is_of_own_core(*message.message)) {
    // Only the program knows what its fields mean, so they keep their names.
    out.clear();
    for (const check::WrittenField& field : check::written_fields(*message.message))
      out.push_back({short_value(field.name), short_value(written_text(field))});
  } else if (const raft::Message* core = message.message) {
    const raft::MessageType handled = sim::handled_as(core->type, dialect);
    const std::string_view type =
        handled == core->type ? message.type : raft::scenario_name(handled);
    if (type == "append") {
      out.push_back({tr("after entry"), index_and_term(core->index, core->log_term)});
      out.push_back({tr("commit"), std::to_string(core->commit.value)});
      out.push_back({tr("entries"), std::to_string(core->entries.size())});
    } else if (type == "append-reply") {
      out.push_back({tr(message.refusal ? "refuses index" : "holds up to"),
                     std::to_string(core->index.value)});
      if (message.refusal && (dialect == raft::Dialect::kEtcd || core->log_term.value > 0))
        out.push_back({tr("hint"), index_and_term(core->reject_hint, core->log_term)});
    } else if (type == "vote" || type == "pre-vote") {
      out.push_back({tr("log ends at"), index_and_term(core->index, core->log_term)});
    } else if (type == "heartbeat") {
      out.push_back({tr("commit"), std::to_string(core->commit.value)});
    } else if (type == "snapshot" && core->snapshot != nullptr) {
      out.push_back(
          {tr("snapshot to"), index_and_term(core->snapshot->index, core->snapshot->term)});
    }
  }
  if (message.bytes > 0) out.push_back({tr("size"), bytes_text(message.bytes)});
  out.push_back({tr("sent at"), sim::screen_text(message.sent)});
  const std::string waits = message.unwritten ? tr("waits for its sender's disk") : tr("held");
  out.push_back({tr("due at"), message.due ? sim::screen_text(*message.due) : waits});
  return out;
}

void draw_message_entries(Column& page, const raft::Message& message) {
  constexpr std::size_t kMost = 12;
  const Type& type = page.type();
  const auto& entries = message.entries;
  if (entries.empty()) return;
  page.heading(tr("Entries"));
  for (std::size_t i = 0; i < std::min(entries.size(), kMost); ++i) {
    const raft::Entry& entry = *entries[i];
    const std::string what = entry.type != raft::EntryType::kNormal ? tr("changes members")
                             : entry.data.empty()                   ? "no-op"
                                                                    : bytes_text(entry.data.size());
    page.line({piece::at_least(Share::kFifth,
                               piece::label(index_and_term(entry.index, entry.term), type.code)),
               piece::text(what, type.small)});
    page.gap(Gap::kSmall);
  }
  if (entries.size() > kMost) page.text(tr("and {1} more", entries.size() - kMost), type.small);
}

// Shows why the message was sent. Skips the direct cause, which is always the send itself.
void draw_message_cause(PanelContext& c, Column& page, const sim::MessageView& message) {
  const sim::Fact* cause = c.run.fact(message.cause);
  if (cause == nullptr) return;
  const sim::Fact* before = c.run.fact(cause->cause);
  const words::Narration words = c.run.words(before != nullptr ? *before : *cause);
  page.heading(tr("Why it was sent"));
  page.text(words.what.text(), page.type().body);
  page.text(words.reason.text(), page.type().small);
  page.flow({c.part<LessonButtons>().of_event(c, cause->event)}, Gap::kSmall);
}

// What the receiver will do with the message, step by step.
void draw_forecast(const PanelContext& c, Column& page, const sim::MessageView& message) {
  const Type& type = page.type();
  const bool covered = c.run.covers().hides(lesson::Coverable::kForecast);
  const explain::Forecast& forecast = c.run.forecast(message);
  if (forecast.steps.empty() && !covered) return;
  page.rule();
  page.heading(tr("What {1} will do with it", words::endpoint_name(message.to)),
               covered ? "" : tr("as things stand"));
  if (covered) return draw_covered_note(page);
  std::size_t number = 0;
  for (const words::Narration& step : forecast.steps) {
    const words::Phrase what = step.did.empty() ? step.what : step.did.capitalised();
    page.between({drawing::step_number(++number)}, [&](Column& beside) {
      beside.caption(what.text(), type.heading, step.rule, type.faint);
      beside.text(step.reason.text(), type.small);
    });
    page.gap(Gap::kMedium);
  }
}

void draw_message_actions(PanelContext& c, Column& page, const sim::MessageView& message) {
  if (!c.run.why_not(Needs::kActing).empty()) return;
  sim::MessageSelector selector;
  selector.id = message.id;
  const auto act = [&](const char* name, std::string label, ButtonKind kind, sim::Command command,
                       const std::string& word) {
    const Tip tip{"> " + word + " m" + std::to_string(message.id)};
    return piece::button(name, {.label = std::move(label), .kind = kind, .tip = tip},
                         c.sends(std::move(command)));
  };
  page.flow({act("message.deliver", tr("Deliver now"), ButtonKind::kPrimary, sim::Deliver{selector},
                 "deliver"),
             act("message.drop", tr("Drop"), ButtonKind::kDanger, sim::Drop{selector}, "drop"),
             act("message.duplicate", tr("Duplicate"), ButtonKind::kPlain, sim::Duplicate{selector},
                 "dup")});
  draw_wire_choice(c, page, message);
}

}  // namespace

void draw_message_page(PanelContext& c, Column& page) {
  const Type& type = page.type();
  const sim::MessageView* message = find_message(c.view, c.state.selected.message);
  if (message == nullptr) {
    page.paragraph(tr("m{1} is no longer in flight. Under Moments, the list of all events shows "
                      "what happened to it.",
                      c.state.selected.message),
                   type.soft);
    return draw_knowledge(c, page, c.state.selected.message);
  }
  page.line({drawing::message_sign(*message),
             piece::label("m" + std::to_string(message->id), type.figure),
             piece::text(tr("{1}, {2} to {3}", message->type, words::endpoint_name(message->from),
                            words::endpoint_name(message->to)),
                         type.soft)});
  if (c.run.covers().hides(lesson::Coverable::kMessages)) {
    draw_covered_note(page);
    return draw_message_actions(c, page, *message);
  }
  draw_figures(c, page, message_figures(*message, c.view.config.dialect()));
  page.rule();
  draw_knowledge(c, page, message->id);
  if (message->wire != nullptr) {
    draw_wire_bytes(page, *message);
  } else if (message->message != nullptr) {
    draw_message_entries(page, *message->message);
  }
  if (!message->text.empty()) page.flow({piece::text(std::string(message->text), type.code)});
  draw_message_cause(c, page, *message);
  draw_forecast(c, page, *message);
  draw_message_actions(c, page, *message);
}

}  // namespace ui
