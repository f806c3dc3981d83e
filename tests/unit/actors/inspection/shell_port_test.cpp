#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/port/bounded_middleman.hpp"
#include "actors/inspection/port/inspector.hpp"
#include "actors/inspection/port/shell_port.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/io/middleman.hpp>
#include <caf/scoped_actor.hpp>
#include <gtest/gtest.h>

#include <arpa/inet.h>
#include <array>
#include <future>
#include <netinet/in.h>
#include <sys/socket.h>
#include <thread>
#include <unistd.h>

namespace jindou::actors::inspection {
namespace {

using namespace std::chrono_literals;

/// A minimal shell client that uses CAF directly, not the code of
/// `jindou-shell`.
struct small_shell {
  struct config : caf::actor_system_config {
    config() {
      set("scheduler.max-threads", std::size_t{1});
      set("middleman.app-identifiers",
          std::vector<std::string>{app_identifier});
      set("middleman.heartbeat-interval", caf::timespan{500ms});
      load<caf::io::middleman>();
    }
  };

  explicit small_shell(std::uint16_t port) {
    auto got
      = system.middleman().remote_actor<inspector_actor>("127.0.0.1", port);
    EXPECT_TRUE(got);
    if (got)
      node = *got;
  }

  table ask(const std::string& line) {
    question x;
    x.secret = "look-secret";
    x.line = line;
    caf::scoped_actor self{system};
    auto res = ended(outcome::failed, "no answer");
    self->request(node, 10s, encode(x))
      .receive([&](const std::string& text) { res = *decode_table(text); },
               [&](const caf::error& e) {
                 res = ended(outcome::failed, system.render(e));
               });
    return res;
  }

  config cfg;
  caf::actor_system system{cfg};
  inspector_actor node;
};

class shell_port_test : public testing::Test {
protected:
  shell_port_test() {
    node_parts parts;
    parts.version = "1.2.3";
    auto all = all_commands(parts);
    shell_command late;
    late.name = "late";
    late.run = [this](const request&, const reply_ptr<table>& x) { held = x; };
    all.add(std::move(late));
    auto got
      = shell_port::open({"127.0.0.1", 0, {}, {}, {}},
                         dispatcher{all, {"look-secret", "operate-secret"}});
    EXPECT_TRUE(got);
    aut = *std::move(got);
  }

  /// Sends raw bytes to the port, and returns true if the node then closes the
  /// connection.
  bool is_closed_after(const std::string& bytes) const {
    auto fd = ::socket(AF_INET, SOCK_STREAM, 0);
    sockaddr_in to{};
    to.sin_family = AF_INET;
    to.sin_port = htons(aut->port());
    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    EXPECT_EQ(::connect(fd, reinterpret_cast<sockaddr*>(&to), sizeof(to)), 0);
    timeval limit{5, 0};
    ::setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof(limit));
    EXPECT_GE(::send(fd, bytes.data(), bytes.size(), MSG_NOSIGNAL), 0);
    std::array<char, 4'096> got{};
    ssize_t n = 1;
    while (n > 0)
      n = ::recv(fd, got.data(), got.size(), 0);
    auto closed = n == 0 || errno == ECONNRESET;
    ::close(fd);
    return closed;
  }

  std::unique_ptr<shell_port> aut;
  reply_ptr<table> held;
};

TEST_F(shell_port_test, answers_over_the_network) {
  small_shell shell{aut->port()};
  EXPECT_EQ(shell.ask("version").facts.at(0).text, "1.2.3");
  EXPECT_EQ(shell.ask("nonsense").end, outcome::usage);
}

TEST_F(shell_port_test, answers_others_while_a_command_takes_its_time) {
  small_shell first{aut->port()};
  small_shell second{aut->port()};
  auto late = std::async(std::launch::async, [&] { return first.ask("late"); });
  EXPECT_EQ(second.ask("version").end, outcome::ok);
  auto got = late.get(); // The inspector responds with a timeout error.
  EXPECT_EQ(got.end, outcome::failed);
  EXPECT_EQ(got.notes.at(0), "the node did not respond within 5 s");
}

TEST_F(shell_port_test, ends_before_a_command_has_answered) {
  small_shell shell{aut->port()};
  auto late = std::async(std::launch::async, [&] { return shell.ask("late"); });
  while (!held)
    std::this_thread::yield();
  aut = nullptr;
  held->answer(table{});
  held = nullptr;
  EXPECT_EQ(late.get().end, outcome::failed);
}

TEST_F(shell_port_test, cannot_be_ended_by_a_shell) {
  small_shell shell{aut->port()};
  caf::anon_send_exit(shell.node, caf::exit_reason::kill);
  caf::anon_send(caf::actor_cast<caf::actor>(shell.node),
                 caf::make_error(caf::sec::runtime_error));
  EXPECT_EQ(shell.ask("version").end, outcome::ok);
}

TEST_F(shell_port_test, crashed_on_a_handshake_without_payload) {
  EXPECT_TRUE(is_closed_after('\1' + std::string(31, '\0')));
  small_shell shell{aut->port()};
  EXPECT_EQ(shell.ask("version").end, outcome::ok);
}

TEST_F(shell_port_test, closes_a_connection_that_announces_too_much) {
  // A CAF frame header that announces 2 GiB. The length is big-endian.
  std::string head(32, '\0');
  head[3] = 1;
  head[4] = '\x7f';
  head[5] = head[6] = head[7] = '\xff';
  EXPECT_TRUE(is_closed_after(head));
  EXPECT_TRUE(is_closed_after("GET / HTTP/1.1\r\nHost: anywhere else\r\n\r\n"));
  small_shell shell{aut->port()};
  EXPECT_EQ(shell.ask("version").end, outcome::ok);
}

} // namespace
} // namespace jindou::actors::inspection
