// The Readies of an event as cycles, and what the node sends or stores besides.
#include <algorithm>
#include <span>
#include <utility>

#include "app/explaining/step/cycle.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/step/drawings/code_lines.h"
#include "app/front_ends/window/features/step/drawings/stage_signs.h"
#include "app/front_ends/window/features/step/pages/step.h"
#include "app/front_ends/window/features/step/step_state.h"
#include "app/pictures/signs/message_words.h"
#include "app/pictures/signs/tokens.h"
#include "app/support/characters/shortened.h"

namespace ui {
namespace {

using Messages = std::vector<const step::Outgoing*>;

// Numbers the widgets of the page, so that each has a name of its own.
struct Counts {
  std::size_t cycles = 0, messages = 0, folds = 0;
};

std::string numbered(const char* name, std::size_t& count) {
  return name + std::to_string(count++);
}

void draw_sql(PanelContext& c, Column& page, std::span<const std::string> sql,
              const std::string& title, Counts& counts) {
  constexpr std::size_t kMost = 200, kMostBytes = 600;
  bool& open = c.state.own<StepState>().sql_open;
  page.line({piece::touchable(
      numbered("step.sql:", counts.folds),
      piece::joined({drawing::chevron(open), piece::label(title, page.type().small)}),
      {tr("What SQLite really ran")}, [&open] { open = !open; })});
  if (!open) return;
  for (const std::string& statement : sql.first(std::min(sql.size(), kMost)))
    page.text(characters::shortened(statement + ";", kMostBytes), code_style(page.theme().ink2));
  if (sql.size() > kMost) page.text(tr("and {1} more", sql.size() - kMost), page.type().faint);
}

void draw_write(PanelContext& c, Column& page, const step::StoreWrite& write, Counts& counts) {
  const scene::Style style = colored(page.type().small, page.theme().ink);
  page.gap(Gap::kTight);
  page.item("", {.paint = {.fill = page.theme().sunken}, .padding = Gap::kTight}, [&](Column& box) {
    for (const step::StoreWrite::Table& table : write.changes)
      box.text(tr("{1}: {2}", std::string(table.name), table.what.text()), style);
    draw_sql(c, box, write.sql, "SQL", counts);
  });
  page.gap(Gap::kTight);
}

// Puts each field on one row, because a row that ended with "reject" would read as a refusal.
void draw_message_with_fields(PanelContext& c, Column& page, const step::Outgoing& message,
                              Counts& counts) {
  const std::string name = numbered("step.arrival:", counts.messages);
  page.flow(
      {piece::text(message.title.text(), colored(page.type().small, page.theme().ink)),
       piece::fill(), message.end ? link_to_event(c, page, name, *message.end) : piece::none()},
      Gap::kTight);
  Pieces fields;
  for (const step::Field& field : message.fields) {
    const std::string text = short_value(field.name) + " " +
                             short_value(field.value.shown().text()) +
                             (&field == &message.fields.back() ? "" : ",");
    fields.push_back(piece::text(text, with_face(code_style(page.theme().ink3), text)));
  }
  if (!fields.empty()) page.flow(fields, Gap::kNone);
}

// Returns the word that the message has in the ring, or "" if it has none.
std::string word_in_ring(const step::Outgoing& out) {
  if (out.content == nullptr) return "";
  sim::MessageView view;
  view.type = raft::scenario_name(out.content->type);
  view.message = out.content.get();
  view.refusal = out.content->reject;
  return picture::word_of(picture::worded_message(view));
}

// Equal messages of the built-in core share a row, in which each receiver leads to the arrival.
void draw_messages(PanelContext& c, Column& page, const Messages& messages, Counts& counts) {
  constexpr std::size_t kMost = 12;
  const std::size_t count = std::min(messages.size(), kMost);
  for (std::size_t i = 0; i < count;) {
    const std::string word = c.part<Stepping>().is_foreign() ? "" : word_in_ring(*messages[i]);
    if (word.empty()) {
      draw_message_with_fields(c, page, *messages[i++], counts);
      continue;
    }
    Pieces row{drawing::pill(page.theme(), word, true), piece::label("→", page.type().faint)};
    for (; i < count && word_in_ring(*messages[i]) == word; ++i) {
      const step::Outgoing& out = *messages[i];
      const Piece receiver = piece::label(words::names({out.content->to}), page.type().small);
      const std::string name = numbered("step.arrival:", counts.messages);
      row.push_back(!out.end ? receiver
                             : piece::touchable(name, drawing::link(receiver),
                                                {out.title.text(), out.end->text.text()},
                                                c.sends(GoToEvent{out.end->at.events})));
    }
    page.flow(row, Gap::kTight);
  }
  if (messages.size() > kMost)
    page.text(tr("and {1} more", messages.size() - kMost), page.type().faint);
}

Piece link_to_stage(const PanelContext& c, const Column& page, const std::string& name,
                    const step::Stage& stage) {
  const step::When& when = stage.when;
  if (when.at.events == 0) return piece::none();
  if (when.at.events == c.view.position.events) return piece::label(tr("now"), page.type().faint);
  const Tip tip{stage.time.capitalised().text(), tr("Click to go to this event")};
  if (when.comes()) return link_to_tick(c, name, when.at, tip);
  return piece::touchable(name, drawing::link(piece::label(tr("never done"), page.type().error)),
                          tip, c.sends(GoToEvent{when.at.events}));
}

void draw_stage(PanelContext& c, Column& page, const step::Stage& stage, const std::string& name,
                Counts& counts) {
  const Type& type = page.type();
  const bool idle = stage.state == step::Stage::State::kNothing;
  const bool waits = idle || stage.state == step::Stage::State::kWaits;
  page.between({drawing::stage_sign(stage.state)}, [&](Column& right) {
    right.line(
        {piece::label(tr(stage.name), idle ? colored(type.body, type.faint.color) : type.heading,
                      tr("Advance")),
         piece::text(stage.standing.text(),
                     waits ? type.faint : colored(type.small, type.body.color)),
         piece::fill(), link_to_stage(c, page, name, stage)});
    right.text(stage.what.text(), type.small);
    if (stage.write != nullptr) draw_write(c, right, *stage.write, counts);
    draw_messages(c, right, stage.messages, counts);
    right.text(stage.why.text(), type.small);
    draw_remark(right, stage.tinykv);
  });
}

void draw_cycle(PanelContext& c, Column& page, const step::Cycle& cycle, Counts& counts) {
  const std::string name = numbered("step.ready:", counts.cycles);
  const bool earlier = cycle.made.events != c.view.position.events;
  const bool expected = std::any_of(cycle.stages.begin(), cycle.stages.end(), [](const auto& one) {
    return one.when.kind == step::When::Kind::kExpected;
  });
  draw_step_divider(page);
  page.line({piece::label("Ready", page.type().heading),
             earlier ? piece::label(tr("taken at"), page.type().faint) : piece::none(),
             earlier ? link_to_tick(c, name, cycle.made, {tr("Click to go to this event")})
                     : piece::none(),
             piece::fill(),
             piece::text(expected ? tr("expected at") : tr("done at"), page.type().faint)});
  // A line leads from each sign to the next one.
  constexpr float kSignMiddle = 7, kAboveSign = 2, kBelowSign = 18;
  float from = 0;
  for (const step::Stage& stage : cycle.stages) {
    page.gap(Gap::kSmall);
    const scene::Box top = page.picture(0);
    const float x = top.x + kSignMiddle;
    if (from > 0) {
      page.surface().list().line({x, from}, {x, top.y + kAboveSign},
                                 {.stroke = page.theme().control, .width = 1});
    }
    from = top.y + kBelowSign;
    draw_stage(c, page, stage, name + ":" + stage.name, counts);
  }
}

void draw_no_ready(Column& page) {
  draw_step_divider(page);
  page.line({piece::label("Ready", page.type().heading),
             piece::text(tr("none: nothing to save, send or apply"), page.type().small)});
  Pieces stages;
  for (const step::Stage& stage : step::empty_cycle().stages) {
    if (!stages.empty()) stages.push_back(piece::fill());
    stages.push_back(piece::joined(
        {drawing::stage_sign(stage.state), piece::label(tr(stage.name), page.type().faint)}));
  }
  page.gap(Gap::kSmall);
  page.line(stages);
}

// Draws the messages and transactions that no stage of these cycles has.
void draw_rest(PanelContext& c, Column& page, const step::NodeAccount& node,
               const std::vector<step::Cycle>& cycles, Counts& counts) {
  Messages messages;
  for (const step::Outgoing& out : node.outgoing) {
    if (out.round == 0) messages.push_back(&out);
  }
  std::vector<const storage::Transaction*> transactions;
  for (const storage::Transaction& one : node.transactions) transactions.push_back(&one);
  for (const step::Cycle& cycle : cycles) {
    for (const step::Stage& stage : cycle.stages) {
      for (const step::Outgoing* shown : stage.messages)
        std::erase_if(messages,
                      [shown](const auto* out) { return out->message == shown->message; });
      std::erase_if(transactions, [&stage](const storage::Transaction* one) {
        return stage.write != nullptr && stage.write->sql == one->statements;
      });
    }
  }
  const std::string name = words::names({node.node});
  if (!messages.empty())
    draw_step_section(
        page, cycles.empty() ? tr("What {1} sends", name) : tr("What else {1} sends", name));
  draw_messages(c, page, messages, counts);
  constexpr std::size_t kMost = 8;
  if (!transactions.empty()) draw_step_section(page, tr("What else {1} writes", name));
  for (const auto* one : std::span(transactions).first(std::min(transactions.size(), kMost)))
    draw_sql(c, page, one->statements, one->committed ? "SQL" : tr("SQL that failed"), counts);
  if (transactions.size() > kMost)
    page.text(tr("and {1} more", transactions.size() - kMost), page.type().faint);
}

}  // namespace

void draw_step_ready(PanelContext& c, Column& page, const step::Account& account,
                     const step::NodeAccount& node) {
  constexpr std::size_t kMost = 6;
  const std::vector<step::Cycle> cycles = step::cycles_of(account, node, kMost);
  Counts counts;
  // A trace reports no Readies.
  if (cycles.empty() && c.run.session() != nullptr) draw_no_ready(page);
  for (const step::Cycle& cycle : cycles) draw_cycle(c, page, cycle, counts);
  std::size_t all = node.readies.size();
  for (const step::EarlierReadies& earlier : node.earlier) all += earlier.readies.size();
  if (all > kMost) page.paragraph(tr("and {1} more", all - kMost), page.type().faint);
  draw_rest(c, page, node, cycles, counts);
}

}  // namespace ui
