// A phone for C++ tests and benchmarks. It talks to a room on loopback.
#pragma once

#include <arpa/inet.h>
#include <sys/socket.h>

#include <string>

#include "app/support/files/descriptor.h"

// Sends one request over a real socket, and returns the whole answer, or "" if nobody listens.
inline std::string ask_room(const std::string& address, const std::string& path,
                            const std::string& token, const std::string& body = "") {
  const files::Descriptor line(::socket(AF_INET, SOCK_STREAM, 0));
  sockaddr_in to{};
  to.sin_family = AF_INET;
  to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  to.sin_port =
      htons(static_cast<std::uint16_t>(std::stoi(address.substr(address.rfind(':') + 1))));
  if (::connect(line.get(), reinterpret_cast<sockaddr*>(&to), sizeof to) != 0) return "";
  files::write_all(line.get(), (body.empty() ? "GET " : "POST ") + path +
                                   " HTTP/1.0\r\nHost: localhost\r\nAuthorization: Bearer " +
                                   token + "\r\nContent-Length: " + std::to_string(body.size()) +
                                   "\r\n\r\n" + body);
  std::string answer;
  files::read_all(line.get(), answer, 1U << 24U);
  return answer;
}

// Returns the phone's token.
inline std::string join_room(const std::string& address, const std::string& code) {
  const std::string field = R"("token":")";
  const std::string answer = ask_room(address, "/join", "", R"({"code":")" + code + R"("})");
  const std::size_t begin = answer.find(field) + field.size();
  return answer.substr(begin, answer.find('"', begin) - begin);
}
