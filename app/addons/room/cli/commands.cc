// The command that opens a room.
#include "app/addons/room/cli/commands.h"

#include <array>

namespace cli {
namespace {

constexpr std::array kRoomOptions = {
    OptionSpec{"--listen", "HOST:PORT", "where to listen; port 0 picks a free one"},
    OptionSpec{"--address", "URL",
               "the address for phones, if they come through a proxy or by another name"},
    OptionSpec{"--page", "URL",
               "with a lecture: the Raftarium page that opens the runs that students take home"},
    OptionSpec{"--language", "L", "with a lecture: the language, en or zh"},
};

constexpr std::array kRoomCommands = {
    CommandSpec{"room", "[LECTURE] --listen HOST:PORT", "let a class vote with its phones",
                "raftarium room lecture --listen 0.0.0.0:7080", kRoomOptions, 0, 1, room_command},
};

}  // namespace

std::span<const CommandSpec> room_commands() { return kRoomCommands; }

}  // namespace cli
