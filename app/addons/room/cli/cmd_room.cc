// raftarium room: a room for the phones of a class, without a window.
#include <chrono>
#include <cstdlib>
#include <thread>

#include "app/addons/room/cli/commands.h"
#include "app/addons/room/desk/talk.h"
#include "app/addons/room/network/server.h"
#include "app/export/font_files.h"
#include "app/front_ends/cli/arguments.h"
#include "app/front_ends/cli/output.h"
#include "app/front_ends/cli/system.h"
#include "app/support/characters/page_address.h"
#include "app/teaching/lesson/library.h"

namespace cli {
namespace {

constexpr std::chrono::milliseconds kRoomPulse{50};

// `name` is a path, or the name of a playlist that comes with the program.
Result<desk::Talk> begin_talk(const std::string& name, const std::string& page) {
  const bool bare = name.find_first_of("./\\") == std::string::npos;
  const std::string folder = words::language() == words::Language::kChinese ? "/zh/" : "/";
  Result<lesson::Playlist> playlist =
      lesson::load_playlist(bare ? lesson::lessons_folder() + folder + name + ".playlist" : name);
  if (!playlist)
    return playlist.error().code == Code::kNotFound ? file_error(playlist.error().message)
                                                    : playlist.error();
  return desk::Talk::begin(*std::move(playlist), page);
}

void play_talk(desk::Talk& talk, const std::shared_ptr<network::Server>& server,
               const Interrupt& interrupt) {
  // A server may lack the fonts. The wall's lines then break at estimated widths.
  const auto fonts = exporter::load_text_measure();
  const scene::RoughMeasure rough;
  const scene::TextMeasure& measure =
      fonts ? **fonts : static_cast<const scene::TextMeasure&>(rough);
  host::Host host(network::local_line(server));
  talk.pass(host, 0);  // an order may need the room's first report
  const auto show = [&] {
    room::Desk desk = talk.desk(host, measure);
    server->with_routes(
        [&](room::Routes& routes, double /*now*/) { routes.show_desk(std::move(desk)); });
  };
  show();
  auto before = std::chrono::steady_clock::now();
  while (!interrupt.came()) {
    std::vector<std::string> orders;
    server->with_routes(
        [&](room::Routes& routes, double /*now*/) { orders = routes.take_orders(); });
    for (const std::string& order : orders) talk.obey(order, host);
    const auto now = std::chrono::steady_clock::now();
    const double seconds = std::chrono::duration<double>(now - std::exchange(before, now)).count();
    if (talk.pass(host, std::min(seconds, 1.0)) || !orders.empty()) show();
    std::this_thread::sleep_for(kRoomPulse);
  }
}

}  // namespace

Result<Exit> room_command(const Arguments& arguments) {
  const std::optional<std::string> listen = arguments.value("--listen");
  if (!listen) return usage_error("say where the room listens, as in --listen 0.0.0.0:7080");
  RAFT_TRY_ASSIGN(const std::string language, arguments.language("en"));
  words::use_language(words::find_language(language).value_or(words::Language::kEnglish));
  const std::string page = arguments.value("--page").value_or("");
  if (!page.empty() && !characters::is_page_address(page))
    return bad_value("--page", "an address such as https://example.org/raft/", page);
  std::optional<desk::Talk> talk;
  if (!arguments.rest().empty()) {
    RAFT_TRY_ASSIGN(talk, begin_talk(arguments.rest().front(), page));
  }
  // This comes first, so that the server's thread does not take the signals.
  Interrupt interrupt;
  const char* key = std::getenv("RAFTARIUM_ROOM_KEY");
  RAFT_TRY_ASSIGN(const std::shared_ptr<network::Server> server,
                  network::Server::start({*listen, arguments.value("--address").value_or(""),
                                          key == nullptr ? "" : key, talk.has_value()}));
  std::string code;
  std::vector<std::string> addresses;
  server->with_routes([&](room::Routes& routes, double /*now*/) {
    code = routes.room().code();
    addresses = routes.room().addresses();
  });
  const std::string lecturer = server->address() + "desk#" + server->key();
  print_line("The room is open at " + server->address() + " with the code " + code +
             ". Ctrl+C closes it.");
  print_line("For the lecturer alone: " + lecturer);
  for (std::size_t i = 1; i < addresses.size(); ++i)
    print_line("It is also open at " + addresses[i] +
               " (your notes can put that address into the QR code).");
  print_line_now(
      talk ? "Open that in a browser. It has your notes, and opens the window for the class."
           : "Open that in a browser, or run: raftarium --room '" + lecturer + "'");
  if (talk) play_talk(*talk, server, interrupt);
  while (!interrupt.came()) {
    server->with_routes([](room::Routes& /*routes*/, double /*now*/) {});
    std::this_thread::sleep_for(kRoomPulse);
  }
  interrupt.forget();
  return Exit::kOk;
}

}  // namespace cli
