#include "app/teaching/lesson/play.h"

#include <utility>

#include "app/simulation/session/disk_images.h"
#include "app/simulation/session/scenario_text.h"
#include "app/support/files/named_file.h"
#include "app/teaching/lesson/blocks.h"
#include "app/teaching/lesson/deed.h"
#include "app/teaching/lesson/given_away.h"
#include "app/teaching/lesson/lines.h"
#include "app/teaching/lesson/older_rules.h"
#include "app/teaching/lesson/played_parts.h"
#include "app/teaching/lesson/walkthrough.h"

namespace lesson {
namespace {

bool has_dashes_of_table(const Text& text) {
  std::string signs;
  for (const Span& span : text) signs += span.code ? "`" : span.text;
  std::erase_if(signs, [](char c) { return c == ' ' || c == ':'; });
  return signs.find("-|-") != std::string::npos;
}

class Check {
 public:
  // `watcher` may be null.
  Check(session::Session& session, const Lesson& lesson, const PlayWatcher* watcher)
      : session_(session), lesson_(lesson), watcher_(watcher), given_away_(lesson) {}

  Checked run(PlayedParts& played) && {
    const Status whole =
        play_whole(lesson_, session_, played,
                   {.meet = [this](std::size_t step, std::size_t part) { meet(step, part); },
                    .played = watcher_ != nullptr ? watcher_->played : nullptr,
                    .moved = [this] { look_for_answers(); },
                    .judged = [this](const Predict& predict) { test_answer_key(predict); }});
    if (!whole) out_.errors.push_back(whole.error().message);
    if (!out_.errors.empty()) look_for_older_rules();
    look_for_answers();
    std::vector<std::string>& told = covers_ ? out_.errors : out_.notes;
    told.insert(told.end(), shown_.begin(), shown_.end());
    return std::move(out_);
  }

 private:
  void meet(std::size_t number, std::size_t cursor) {
    const Step& step = lesson_.steps[number];
    if (cursor == 0) look_at_tables(step.wall);
    if (cursor == 0) look_at_tables(step.notes);
    if (watcher_ != nullptr) watcher_->meet(number, cursor);
    if (cursor == step.parts.size()) return;
    const Part& part = step.parts[cursor];
    if (std::holds_alternative<Predict>(part)) given_away_.ask(session_, number, cursor);
    if (const auto* slider = std::get_if<Slider>(&part); slider != nullptr && watcher_ == nullptr)
      check_slider(*slider, out_.errors, out_.notes);
    if (const auto* cover = std::get_if<Cover>(&part)) look_at(*cover);
    if (const auto* prose = std::get_if<Prose>(&part)) look_at(*prose);
    if (const auto* commands = std::get_if<Commands>(&part)) look_at(step, *commands);
  }

  void look_at(const Step& step, const Commands& commands) {
    if (commands.doing == Doing::kByHand && session_.holds(step.goal()->predicate)) {
      out_.notes.push_back(step.goal()->place.text() +
                           ": the goal holds before the student has done anything");
    }
    given_away_.act(commands);
  }

  void look_at_tables(const std::vector<Block>& blocks) {
    for (const Block& block : blocks) {
      if (block.overfull_line != 0)
        out_.notes.push_back(at_line(lesson_.file, block.overfull_line,
                                     "this row has more cells than the table's header, and the "
                                     "rest is not shown; write \\| for a bar in a text"));
      if (block.kind != BlockKind::kTable && has_dashes_of_table(block.text))
        out_.notes.push_back(
            at_line(lesson_.file, block.line,
                    "this table is shown as text; it needs an empty line above it, and may have " +
                        std::to_string(kMostTableColumns) + " columns"));
    }
  }

  // Warns about a misspelt fence, whose block would be shown instead of played.
  void look_at(const Prose& prose) {
    look_at_tables(prose.blocks);
    for (const Block& block : prose.blocks) {
      const std::string_view meant = likely_meant(block.info);
      if (block.kind != BlockKind::kCode || meant.empty()) continue;
      out_.notes.push_back(at_line(lesson_.file, block.line,
                                   "the block `" + block.info + "` is shown as text; `" +
                                       std::string(meant) + "` alone would be carried out"));
    }
  }

  void look_at(const Cover& cover) {
    covers_ = true;
    for (const CoverItem& item : cover.items) {
      if (item.node.value == 0 || session_.view().node(item.node)) continue;
      out_.errors.push_back(
          at_line(lesson_.file, cover.line,
                  "there is no node n" + std::to_string(item.node.value) + " to cover"));
    }
  }

  void look_for_older_rules() {
    const auto outdated = find_outdated(lesson_, watcher_ == nullptr);
    if (!outdated) return;
    const std::vector<const Commands*> blocks = parts_of<Commands>(lesson_.steps);
    out_.notes.push_back(at_line(lesson_.file, blocks.empty() ? 1 : blocks.front()->line,
                                 older_rules_note("a lesson", outdated->rules) +
                                     ". Put it into the first block of commands and each slider"));
  }

  void look_for_answers() {
    const std::vector<std::string> found = given_away_.test(session_);
    shown_.insert(shown_.end(), found.begin(), found.end());
  }

  void test_answer_key(const Predict& predict) {
    for (const Choice& choice : predict.choices) {
      if (!choice.holds || session_.holds(*choice.holds) == choice.right) continue;
      out_.errors.push_back(choice.place.text() + ": the option '" + plain(choice.text) +
                            "' is marked " + (choice.right ? "right" : "wrong") + ", but " +
                            scenario::print(*choice.holds) +
                            (choice.right ? " is false" : " is true") + " at tick " +
                            sim::short_text({session_.position().at.millis}) + ": " +
                            scenario::explain(*choice.holds, session_.view()).english());
    }
  }

  session::Session& session_;
  const Lesson& lesson_;
  const PlayWatcher* watcher_;
  GivenAway given_away_;
  std::vector<std::string> shown_;  // messages about answers that are on the screen
  bool covers_ = false;             // the lesson has a `cover` block
  Checked out_;
};

Status play_opening(const Opening& opening, std::uint64_t rules) {
  sim::ClusterConfig config = opening.config;
  config.rules = rules;
  RAFT_TRY_ASSIGN(session::Session session, session::Session::start(config));
  return play(session, opening.commands);
}

void check_opening(const Opening& opening, const std::string& file, Checked& out) {
  const Status played = play_opening(opening, opening.config.rules);
  if (played) return;
  out.errors.push_back(played.error().message);
  const auto holds = [&](std::uint64_t rules) { return play_opening(opening, rules).has_value(); };
  if (const auto rules = find_older_rules(opening.config.rules, holds))
    out.notes.push_back(
        at_line(file, opening.commands.line, older_rules_note("an opening", *rules)));
}

}  // namespace

Result<session::Session> boot(const Lesson& lesson, const session::DiskImages& images) {
  sim::ClusterConfig config = lesson.config;
  session::DiskImages disks = images;
  if (lesson.disk_images && images.empty()) {
    RAFT_TRY_ASSIGN(const std::string folder, files::named_by(lesson.file, *lesson.disk_images));
    RAFT_TRY_ASSIGN(disks, session::read_disk_images(folder));
    if (!lesson.nodes_given) config.nodes = disks.size();
    if (disks.size() != config.nodes) {
      return Error{Code::kInvalidArgument,
                   lesson.file + ": the folder has databases of " + std::to_string(disks.size()) +
                       " nodes, the cluster has " + std::to_string(config.nodes)};
    }
  }
  if (lesson.core) config.program = lesson.core->config.program;
  if (lesson.core &&
      session::scenario_header(config) != session::scenario_header(lesson.core->config))
    return Error{Code::kInvalidArgument,
                 lesson.file +
                     ": the block `raft core` has the answers for another seed or other "
                     "settings; undo the change of the first block of commands"};
  auto session = session::Session::start(config, std::move(disks));
  if (!session) return Error{session.error().code, lesson.file + ": " + session.error().message};
  session->keep_to(lesson.core);
  return session;
}

Result<session::Session> play_own_run(const Lesson& lesson) {
  RAFT_TRY_ASSIGN(session::Session session, boot(lesson));
  Walkthrough walk(lesson);
  RAFT_TRY(walk.begin(session));
  while (!walk.finished()) RAFT_TRY(walk.go_on(session));
  return session;
}

Status play(session::Session& session, const Commands& commands) {
  for (const scenario::Statement& statement : commands.statements) {
    RAFT_TRY(session.execute(statement));
  }
  return ok();
}

Status execute_up_to(session::Session& session, const scenario::Statement& statement,
                     const Goal& goal) {
  const auto* tick = std::get_if<scenario::Tick>(&statement.what);
  if (tick == nullptr || session.holds(goal.predicate)) return session.execute(statement);
  auto& stops = session.breakpoints();
  auto kept = std::exchange(stops, {goal.predicate});
  session.run(session.position().at + tick->by);
  stops = std::move(kept);
  return ok();
}

Status reach(session::Session& session, const Goal& goal) {
  if (deed_of(goal)) return ok();
  const Status reached =
      session.execute({scenario::Until{goal.predicate, kGoalPatience}, goal.place});
  if (reached) return ok();
  return Error{reached.error().code,
               goal.place.text() + ": the goal was not reached within " +
                   sim::short_text(kGoalPatience) + " ticks, up to tick " +
                   sim::short_text({session.position().at.millis}) + ": " +
                   scenario::print(goal.predicate) + "; " +
                   scenario::explain(goal.predicate, session.view()).english()};
}

Status play_whole(const Lesson& lesson, session::Session& session, PlayedParts& out,
                  const PlayWatcher& watcher) {
  std::size_t step = 0, cursor = 0;
  std::vector<sim::Position> positions;
  PartPlayer player;
  const auto meet = [&] {
    positions.push_back(session.position());
    if (watcher.meet) watcher.meet(step, cursor);
    return true;
  };
  player.meet = [&](const Part& /*part*/) { return meet(); };
  player.play = [&](const Commands& commands) -> Status {
    for (const scenario::Statement& statement : commands.statements) {
      const sim::Position from = session.position();
      RAFT_TRY(session.execute(statement));
      if (watcher.played) watcher.played(statement, from);
    }
    if (watcher.moved && commands.doing != Doing::kByHand) watcher.moved();
    return ok();
  };
  player.reach = [&](const Goal& goal) -> Result<bool> {
    RAFT_TRY(reach(session, goal));
    if (watcher.moved) watcher.moved();
    return true;
  };
  player.judge = [&](const Predict& predict) {
    out.judged[predict.index] = session.position();
    if (watcher.judged) watcher.judged(predict);
  };
  for (; step < lesson.steps.size(); ++step, cursor = 0) {
    RAFT_TRY(play_parts(lesson, step, cursor, player));
    meet();
    out.parts.push_back(std::exchange(positions, {}));
  }
  return ok();
}

Checked check_watched(const Lesson& lesson, session::Session& session, PlayedParts& out,
                      const PlayWatcher& watcher) {
  return Check(session, lesson, &watcher).run(out);
}

Checked check_run(const Lesson& lesson) {
  auto session = boot(lesson);
  if (!session) return {{session.error().message}, {}};
  PlayedParts played;
  Checked checked = Check(*session, lesson, nullptr).run(played);
  if (lesson.opening) check_opening(*lesson.opening, lesson.file, checked);
  return checked;
}

}  // namespace lesson
