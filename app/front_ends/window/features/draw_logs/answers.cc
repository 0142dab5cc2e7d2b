// The three answers about the drawing, each with a link to the run that proves it.

#include <utility>

#include "app/checking/drawn/saved.h"
#include "app/checking/drawn/witness.h"
#include "app/front_ends/window/common/signs.h"
#include "app/front_ends/window/features/draw_logs/requests.h"
#include "app/front_ends/window/features/draw_logs/set_up.h"
#include "raft/node_name.h"

namespace ui {
namespace {

using drawn::Fate;

class AnswersPane {
 public:
  explicit AnswersPane(PanelContext& c)
      : c_(c),
        draft_(c.part<SettingUp>().draft()),
        logs_(draft_.drawing()),
        answers_(draft_.answers()) {}

  void add(Column& page) {
    draft_.pointed.reset();
    add_remarks(page);
    if (draft_.hidden) return add_questions(page);
    if (answers_.occurrence.can == false) return add_occurrence(page);
    // Below the logs there is more width than height.
    constexpr std::size_t kColumns = 2;
    if (page.cells_in_row(kColumns, Cell::kText) < kColumns) {
      add_occurrence(page);
      page.rule();
      add_elections(page);
      page.rule();
      return add_fates(page);
    }
    page.grid(kColumns, kColumns, Cell::kText, [this](Column& column, std::size_t number) {
      if (number == 1)
        return column.between({piece::space(Gap::kSmall)},
                              [this](Column& rest) { add_fates(rest); });
      add_occurrence(column);
      add_elections(column);
    });
  }

 private:
  static std::string name_of(std::size_t place) { return raft::node_name(drawn::id_of(place)); }

  raft::Dialect dialect() const { return drawn::dialect_in(draft_.options()); }

  // `scenario` is called only on a click.
  Piece proof_link(const Column& page, const std::string& name, const std::string& label,
                   const std::string& title, std::function<std::string()> scenario) const {
    return piece::touchable("proof:" + name, drawing::link(piece::label(label, page.type().small)),
                            {title}, [&out = c_.out, title, scenario = std::move(scenario)] {
                              out.emplace_back(ShowProof{title, scenario()});
                            });
  }

  void add_title(Column& page, const std::string& title, const std::string& aside,
                 const Piece& more = {}) const {
    page.gap(Gap::kSmall);
    page.line({piece::label(title, c_.layout.small ? page.type().heading : page.type().subtitle),
               piece::fill(), piece::text(aside, page.type().faint), more});
    page.gap(Gap::kTight);
  }

  void add_remarks(Column& page) const {
    if (draft_.remarks.empty()) return;
    add_title(page, tr("How the text was read"), "");
    for (const words::Phrase& remark : draft_.remarks) page.text(remark.text(), page.type().body);
    page.rule();
  }

  void add_occurrence(Column& page) const {
    const drawn::Occurrence& found = answers_.occurrence;
    const bool shown = found.can == true && !found.reigns.empty();
    add_title(
        page, tr("Can these logs occur?"), "",
        !shown ? piece::none()
               : proof_link(page, "past", tr("Show me"), tr("A run from empty disks to these logs"),
                            [&logs = logs_, &found, dialect = dialect()] {
                              return drawn::past_witness(logs, found.reigns, dialect);
                            }));
    const scene::Style verdict =
        colored(page.type().heading, found.can == false ? page.theme().danger : page.theme().ink);
    page.between({piece::label(!found.can   ? tr("Not known.")
                               : *found.can ? tr("Yes.")
                                            : tr("No."),
                               verdict)},
                 [&](Column& rest) {
                   rest.text(found.reason.text(),
                             found.can == false ? rest.type().body : rest.type().soft);
                   rest.paragraph(found.rule.text(), rest.type().soft);
                 });
    if (found.can == false)
      page.paragraph(tr("The red frames mark the cells. The other two questions have no answer."),
                     page.type().faint);
  }

  void add_ballot(Column& page, std::size_t place) const {
    const drawn::Ballot& ballot = answers_.ballots[place];
    const std::string name = name_of(place), words = drawn::ballot_words(logs_, place).text();
    const scene::Color ink = ballot.wins ? page.theme().ink : page.theme().ink3;
    const ItemOptions options{
        .focusable = false,
        .paint = {.fill = draft_.selected == place ? page.theme().select : scene::Color{}},
        .padding = Gap::kNone};
    const Touch touch = page.item("ballot:" + name, options, [&](Column& row) {
      const std::string verdict = logs_[place].down ? tr("down")
                                  : ballot.wins     ? tr("yes")
                                                    : tr("no");
      const Piece widest = drawing::link(piece::label(tr("Why not?"), row.type().small));
      const Piece link =
          proof_link(row, "elect:" + name, ballot.wins ? tr("Show me") : tr("Why not?"), words,
                     [&logs = logs_, place, dialect = dialect()] {
                       return drawn::election_witness(logs, place, dialect);
                     });
      row.line({piece::label(name, colored(row.type().heading, ink), "n0"),
                piece::label(verdict, colored(row.type().body, ink), tr("down")),
                drawing::voters(ballot, place, logs_.size()),
                logs_[place].down ? piece::blank(widest) : piece::as_wide_as(widest, link)});
    });
    if (touch.clicked) draft_.selected = place;
  }

  void add_elections(Column& page) const {
    add_title(page, tr("Who can be elected?"), tr("votes needed: {1}", drawn::majority(logs_)));
    for (std::size_t place = 0; place < logs_.size(); ++place) add_ballot(page, place);
  }

  Piece entry_link(const Column& row, const drawn::Stretch& stretch, bool commits) const {
    const drawn::Entry entry = commits ? stretch.last : stretch.first;
    const std::string name = drawn::print(entry);
    const std::string label = stretch.fate != Fate::kPossible ? tr("Show me")
                              : commits                       ? tr("Commit it")
                                                              : tr("Lose it");
    return proof_link(
        row, (commits ? "commit:" : "lose:") + name, label,
        commits ? tr("A run that commits entry {1}", name) : tr("A run that loses entry {1}", name),
        [&logs = logs_, entry, commits, dialect = dialect()] {
          return drawn::entry_witness(logs, entry, commits, dialect).value_or("");
        });
  }

  void add_stretch(Column& page, const drawn::Stretch& stretch) const {
    const std::string why = stretch.fate == Fate::kSafe ? tr("every new leader has it")
                            : stretch.fate == Fate::kDoomed
                                ? tr("no winner has it")
                                : tr("{1} can remove it", drawn::one_of(stretch.removers).text());
    const ItemOptions options{.focusable = false, .padding = Gap::kTight};
    const Touch touch = page.item("fate:" + drawn::print(stretch.first), options, [&](Column& row) {
      row.line({piece::label(drawn::stretch_words(stretch).text(), row.type().code, "0:0"),
                piece::text(why, row.type().small), piece::fill(),
                stretch.fate == Fate::kDoomed ? piece::none() : entry_link(row, stretch, true),
                stretch.fate == Fate::kSafe ? piece::none() : entry_link(row, stretch, false)});
    });
    if (touch.hovered) draft_.pointed = stretch.first;
  }

  void add_fates(Column& page) const {
    add_title(page, tr("What becomes of each entry?"), tr("index:term"));
    if (answers_.stretches.empty())
      page.text(tr("There is none yet. Click + in a log to add one."), page.type().soft);
    for (const Fate fate : {Fate::kSafe, Fate::kPossible, Fate::kDoomed}) {
      bool headed = false;
      for (const drawn::Stretch& stretch : answers_.stretches) {
        if (stretch.fate != fate) continue;
        if (!std::exchange(headed, true)) add_fate_name(page, fate);
        add_stretch(page, stretch);
      }
    }
    page.paragraph(answers_.assumption.text(), page.type().faint);
  }

  static void add_fate_name(Column& page, Fate fate) {
    page.gap(Gap::kSmall);
    page.text(fate == Fate::kSafe       ? tr("Safe")
              : fate == Fate::kPossible ? tr("Not safe: may commit or be lost")
                                        : tr("Doomed: certain to be lost"),
              colored(bold(page.type().small),
                      fate == Fate::kDoomed ? page.theme().danger : page.theme().ink));
  }

  Piece ask_button(const std::string& name, const std::string& label,
                   std::function<exercises::Problem()> problem) const {
    return drawing::chip(
        "pose:" + name, {.label = " " + label + " "},
        [&out = c_.out, problem = std::move(problem)] { out.emplace_back(Pose{problem()}); });
  }

  // The buttons are the same for logs that cannot occur, because a missing one would give that
  // away.
  void add_questions(Column& page) const {
    page.text(
        tr("The answers are hidden. Choose a question to ask. In a room, the class votes on it."),
        page.type().soft);
    const bool impossible = answers_.occurrence.can == false;
    const auto occurs = [&logs = logs_] { return exercises::occur_problem(logs); };
    if (answers_.occurrence.can.has_value()) {
      page.heading(tr("Can these logs occur?"));
      page.flow({ask_button("occur", tr("Ask"), occurs)}, Gap::kSmall);
    }
    Pieces nodes, entries;
    for (std::size_t place = 0; place < logs_.size(); ++place) {
      nodes.push_back(ask_button("elect:" + name_of(place), name_of(place), [=, &logs = logs_] {
        return impossible ? occurs() : exercises::win_problem(logs, place);
      }));
    }
    for (const drawn::Entry entry : drawn::entries_of(logs_)) {
      entries.push_back(
          ask_button("entry:" + drawn::print(entry), drawn::print(entry), [=, &logs = logs_] {
            return impossible ? occurs() : exercises::entry_problem(logs, entry);
          }));
    }
    page.heading(tr("Can this node be elected?"));
    page.flow(nodes, Gap::kSmall);
    page.heading(tr("What becomes of this entry?"), tr("index:term"));
    page.flow(entries, Gap::kSmall);
  }

  PanelContext& c_;
  Draft& draft_;
  const drawn::Drawing& logs_;
  const drawn::Answers& answers_;
};

}  // namespace

void add_answers(PanelContext& c, Column& page) { AnswersPane(c).add(page); }

void add_preview(PanelContext& c, Column& page, const drawn::Edit& edit) {
  const Draft& draft = c.part<SettingUp>().draft();
  page.card(page.surface().pen().dashed(page.theme().control, 1, length(Gap::kTight),
                                        length(Gap::kTight)),
            [&](Column& card) {
              card.text(drawn::edit_words(edit).text(), card.type().heading);
              card.text(drawn::change_words(draft.answers(), draft.after(edit).answers).text(),
                        card.type().soft);
            });
}

}  // namespace ui
