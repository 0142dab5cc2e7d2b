#include "app/addons/room/network/site.h"

#include <array>

#include "app/export/font_files.h"
#include "app/export/page.h"
#include "app/support/characters/json_writer.h"
#include "app/support/words/tr.h"

namespace network {
namespace {

using words::tr_later;

constexpr const char* kPagePolicy =
    "default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self'; img-src blob: "
    "data:; "
    "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

// The texts that the pages' scripts pass to their own tr(). A test compares both lists.
constexpr std::array kPageTexts = {
    tr_later("Type the number on the wall"),
    tr_later("Join"),
    tr_later("No name, no account. Nothing is kept after the lecture."),
    tr_later("You are in. Look at the front."),
    tr_later("The next question appears here by itself."),
    tr_later("For your neighbour"),
    tr_later("sent"),
    tr_later("The vote is closed."),
    tr_later("{1} is sent. You can still change it."),
    tr_later("Talk it over, then vote again."),
    tr_later("Tap one. You can change it later."),
    tr_later("Your first answer"),
    tr_later("Your second answer"),
    tr_later("Your answer"),
    tr_later("Not quite."),
    tr_later("The right answer: {1}"),
    tr_later("The class"),
    tr_later("{1} of {2} were right"),
    tr_later("The cluster decided this, not an answer key."),
    tr_later("Tap a node."),
    tr_later("n{1} cannot be crashed now."),
    tr_later("or cut the link from n{1} to"),
    tr_later("Look at the front."),
    tr_later("One of you steers the cluster"),
    tr_later("Who wants to steer?"),
    tr_later("The first phone that takes over gets the cluster."),
    tr_later("Take over"),
    tr_later("You have one go. Tap a node to choose it."),
    tr_later("Tap a node to choose it."),
    tr_later("Break one thing"),
    tr_later("You steer the cluster"),
    tr_later("{1} seconds left"),
    tr_later("Take this run home"),
    tr_later("It opens in your browser. Keep its address."),
    tr_later("Open the run"),
    tr_later("room"),
    tr_later("The lecturer is not connected. This may be out of date."),
    tr_later("No connection. Your answer will be sent later."),
    tr_later("No connection. The phone keeps trying."),
    tr_later("The room is closed."),
    tr_later("Too late: your last tap did not count."),
    tr_later("Somebody else was faster."),
    tr_later("That is not the number of this room."),
    tr_later("Too many wrong numbers were typed. Scan the QR code, or wait a minute."),
    tr_later("The room is full."),
    tr_later("Lecture from this browser"),
    tr_later("The room waits for your lecture"),
    tr_later("Start the window on your computer with this command:"),
    tr_later("Open the lecturer's address that the room has printed. It has the key."),
    tr_later("The room does not answer"),
};

std::string script_of(std::string_view name) {
  const words::LanguageScope chinese(words::Language::kChinese);
  json::Object table;
  for (const char* text : kPageTexts) table.add_verbatim(text, words::tr(text));
  return "'use strict';\nconst CHINESE = " + table.text() + ";\n" + page_file("shared.js") +
         page_file(name);
}

}  // namespace

room::Site room_site(bool plays) {
  room::Site site{.plays = plays};
  const auto add = [&](const char* path, const std::string& type, std::string text) {
    site.files[path] =
        room::file_response("text/" + type + "; charset=utf-8", std::move(text), kPagePolicy);
  };
  add("/", "html", page_file("phone.html"));
  add("/phone.js", "javascript", script_of("phone.js"));
  add("/phone.css", "css", page_file("page.css") + page_file("phone.css"));
  add("/desk", "html", page_file("desk.html"));
  add("/wall", "html", page_file("desk.html"));
  add("/desk.js", "javascript", script_of("desk.js"));
  add("/desk.css", "css", page_file("page.css") + page_file("desk.css"));
  for (const exporter::FaceFile& face : exporter::kFaceFiles) {
    if (!plays) break;
    if (const auto font = exporter::font_for(face))
      site.files[std::string("/") + face.file] = room::file_response("font/sfnt", (*font)->bytes);
  }
  if (Result<std::string> program = exporter::read_program_page()) {
    // From here, the page may talk to its host: the room.
    constexpr std::string_view kClosed = "connect-src 'none'";
    if (const std::size_t at = program->find(kClosed); at != std::string::npos)
      program->replace(at, kClosed.size(), "connect-src 'self'");
    site.files["/program"] = room::file_response("text/html; charset=utf-8", *std::move(program),
                                                 "frame-ancestors 'none'");
  }
  return site;
}

}  // namespace network
