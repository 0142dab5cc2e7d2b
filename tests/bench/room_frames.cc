// Compares the window's CPU time for a frame of notes and wall: without a room, and while 300
// phones vote in two seconds.
#include <algorithm>
#include <cstdio>
#include <ctime>
#include <thread>

#include "app/addons/room/window/classroom.h"
#include "app/addons/room/window/panels.h"
#include "app/front_ends/window/features/lectures/audience.h"
#include "tests/addons/room/ask_room.h"
#include "tests/source_tree.h"
#include "tests/ui/harness.h"

namespace {

constexpr int kPhones = 300, kFrames = 120, kRounds = 5;
constexpr std::chrono::microseconds kFrame{16'667};

double thread_milliseconds() {
  timespec now{};
  ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &now);
  return 1e3 * static_cast<double>(now.tv_sec) + 1e-6 * static_cast<double>(now.tv_nsec);
}

struct Cost {
  double mean = 0, worst = 0;
};

Cost frames(ui::Harness& h) {
  Cost cost;
  for (int i = 0; i < kFrames; ++i) {
    const double before = thread_milliseconds();
    h.frame();
    const double took = thread_milliseconds() - before;
    cost = {cost.mean + took / kFrames, std::max(cost.worst, took)};
    std::this_thread::sleep_for(kFrame);
  }
  return cost;
}

Cost frames_with_phones(ui::Harness& h) {
  ui::Classroom& classroom = h.app().part<ui::Classroom>();
  if (!classroom.open("127.0.0.1:0")) std::abort();
  classroom.put_away();
  h.frame(kFrames);
  const room::Report room = *classroom.host()->report();
  std::thread phones([&room] {
    for (int i = 0; i < kPhones; ++i) {
      ask_room(room.address, "/vote", join_room(room.address, room.code),
               R"({"question":1,"second":false,"answer":1})");
      std::this_thread::sleep_for(kFrame * kFrames / kPhones);
    }
  });
  const Cost cost = frames(h);
  phones.join();
  h.frame(kFrames);
  if (classroom.host()->polls().shown()->votes_now() != kPhones) std::abort();
  classroom.close();
  return cost;
}

}  // namespace

int main() {
  ui::Harness h(ui::started());
  h.state().presenter.wall = true;
  h.state().shown.open(ui::Show::kNotes);
  h.state().presenter.size = {1920, 1080};
  if (!h.app().open_file(in_source_tree("lessons/01-first-election.md"))) return 1;
  h.frame();
  while (!h.app().part<ui::Audience>().board().question.open) h.key(ui::key::kPageDown);
  h.frame(kFrames);
  for (int round = 0; round < kRounds; ++round) {
    const Cost alone = frames(h), full = frames_with_phones(h);
    std::printf(
        "without a room %.2f ms (worst %.2f), with phones %.2f ms (worst %.2f): %.2f times\n",
        alone.mean, alone.worst, full.mean, full.worst, full.mean / alone.mean);
  }
}
