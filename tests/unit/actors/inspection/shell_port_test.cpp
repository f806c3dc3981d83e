#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/port/inspector.hpp"
#include "actors/inspection/port/shell_port.hpp"
#include "messages/metrics/counter.hpp"
#include "tests/support/temp_folder.hpp"
#include "tests/unit/actors/gateway/tls_client.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/io/middleman.hpp>
#include <caf/openssl/all.hpp>
#include <caf/scoped_actor.hpp>
#include <gtest/gtest.h>

#include <arpa/inet.h>
#include <array>
#include <deque>
#include <future>
#include <netinet/in.h>
#include <sys/socket.h>
#include <thread>
#include <unistd.h>

namespace jindou::actors::inspection {
namespace {

using namespace std::chrono_literals;

/// A minimal shell client that uses CAF directly, not the code of
/// `jindou-shell`. With TLS, it uses CAF's OpenSSL module, as release 0.2.0
/// does.
struct small_shell {
  struct config : caf::actor_system_config {
    explicit config(const shell_port_options& like) {
      set("scheduler.max-threads", std::size_t{1});
      set("middleman.app-identifiers",
          std::vector<std::string>{app_identifier});
      load<caf::io::middleman>();
      if (like.cert_file.empty())
        return;
      openssl_certificate = like.cert_file;
      openssl_key = like.key_file;
      openssl_cafile = like.ca_file;
      load<caf::openssl::manager>();
    }
  };

  explicit small_shell(const shell_port_options& to) : cfg(to) {
    auto got
      = to.cert_file.empty()
          ? system.middleman().remote_actor<inspector_actor>(to.ip, to.port)
          : caf::openssl::remote_actor<inspector_actor>(system, to.ip, to.port);
    EXPECT_TRUE(got);
    if (got)
      node = *got;
  }

  table ask(const std::string& line, std::chrono::seconds limit = 60s) {
    question x;
    x.secret = "look-secret";
    x.line = line;
    caf::scoped_actor self{system};
    auto res = ended(outcome::failed, "no answer");
    self->request(node, limit, encode(x))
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

/// A TCP connection that speaks neither TLS nor CAF's protocol.
class plain_caller {
public:
  explicit plain_caller(std::uint16_t port) {
    sockaddr_in to{};
    to.sin_family = AF_INET;
    to.sin_port = htons(port);
    to.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    EXPECT_EQ(::connect(fd_, reinterpret_cast<sockaddr*>(&to), sizeof(to)), 0);
    timeval limit{30, 0};
    ::setsockopt(fd_, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof(limit));
  }

  plain_caller(const plain_caller&) = delete;

  ~plain_caller() {
    ::close(fd_);
  }

  /// Sends `bytes`, and returns true if the node then closes the connection.
  bool is_closed_after(const std::string& bytes) const {
    ::send(fd_, bytes.data(), bytes.size(), MSG_NOSIGNAL);
    std::array<char, 4'096> got{};
    ssize_t n = 1;
    while (n > 0)
      n = ::recv(fd_, got.data(), got.size(), 0);
    return n == 0 || errno == ECONNRESET;
  }

private:
  int fd_ = ::socket(AF_INET, SOCK_STREAM, 0);
};

/// Returns a CAF frame header that announces 2 GiB. The length is big-endian.
std::string huge_caf_header() {
  std::string head(32, '\0');
  head[0] = head[7] = 1;
  head[4] = '\x7f';
  return head;
}

class shell_port_test : public testing::Test {
protected:
  shell_port_test() {
    options.ip = "127.0.0.1";
    options.silence_max = 1h;
    open();
  }

  void use_tls() {
    options.ca_file = options.cert_file = folder / "shell.pem";
    options.key_file = folder / "shell.key";
    test::write_certificate(options.cert_file, options.key_file, "shell");
  }

  void open() {
    options.port = 0;
    node_parts parts;
    parts.version = "1.2.3";
    auto all = all_commands(parts);
    shell_command late;
    late.name = "late";
    late.run = [this](const request&, const reply_ptr<table>& x) { held = x; };
    all.add(std::move(late));
    auto got = shell_port::open(
      options, dispatcher{all, {"look-secret", "operate-secret"}});
    ASSERT_TRUE(got);
    aut = *std::move(got);
    options.port = aut->port();
  }

  bool is_closed_after(const std::string& bytes) const {
    return plain_caller{aut->port()}.is_closed_after(bytes);
  }

  std::uint64_t refused() const {
    return options.stats->value(counter::shell_connections_refused);
  }

  /// Expects that new connections replace silent ones, but no shell.
  void expect_limit_on_count() {
    options.connections_max = 2;
    open();
    small_shell first{options};
    ASSERT_EQ(first.ask("version").end, outcome::ok);
    std::deque<plain_caller> silent;
    for (int i = 0; i < 5; ++i)
      silent.emplace_back(aut->port());
    small_shell second{options};
    ASSERT_EQ(second.ask("version").end, outcome::ok);
    for (const auto& x : silent)
      EXPECT_TRUE(x.is_closed_after(""));
    EXPECT_TRUE(is_closed_after(""));
    EXPECT_EQ(refused(), 6U);
    EXPECT_EQ(first.ask("version").end, outcome::ok);
  }

  test::temp_folder folder;
  shell_port_options options;
  std::unique_ptr<shell_port> aut;
  reply_ptr<table> held;
};

TEST_F(shell_port_test, answers_over_the_network) {
  small_shell shell{options};
  EXPECT_EQ(shell.ask("version").facts.at(0).text, "1.2.3");
  EXPECT_EQ(shell.ask("nonsense").end, outcome::usage);
}

TEST_F(shell_port_test, answers_others_while_a_command_takes_its_time) {
  small_shell first{options};
  small_shell second{options};
  auto late = std::async(std::launch::async, [&] { return first.ask("late"); });
  EXPECT_EQ(second.ask("version").end, outcome::ok);
  auto got = late.get(); // The inspector responds with a timeout error.
  EXPECT_EQ(got.end, outcome::failed);
  EXPECT_EQ(got.notes.at(0), "the node did not respond within 5 s");
}

TEST_F(shell_port_test, ends_before_a_command_has_answered) {
  small_shell shell{options};
  // No response ever comes, so the test waits for the whole limit.
  auto late
    = std::async(std::launch::async, [&] { return shell.ask("late", 1s); });
  while (!held)
    std::this_thread::yield();
  aut = nullptr;
  held->answer(table{});
  held = nullptr;
  EXPECT_EQ(late.get().end, outcome::failed);
}

TEST_F(shell_port_test, cannot_be_ended_by_a_shell) {
  small_shell shell{options};
  caf::anon_send_exit(shell.node, caf::exit_reason::kill);
  caf::anon_send(caf::actor_cast<caf::actor>(shell.node),
                 caf::make_error(caf::sec::runtime_error));
  EXPECT_EQ(shell.ask("version").end, outcome::ok);
}

TEST_F(shell_port_test, crashed_on_a_handshake_without_payload) {
  EXPECT_TRUE(is_closed_after('\1' + std::string(31, '\0')));
  small_shell shell{options};
  EXPECT_EQ(shell.ask("version").end, outcome::ok);
}

TEST_F(shell_port_test, closes_a_connection_that_announces_too_much) {
  EXPECT_TRUE(is_closed_after(huge_caf_header()));
  EXPECT_EQ(refused(), 1U);
  EXPECT_TRUE(is_closed_after("GET / HTTP/1.1\r\nHost: anywhere else\r\n\r\n"));
  small_shell shell{options};
  EXPECT_EQ(shell.ask("version").end, outcome::ok);
}

TEST_F(shell_port_test, limits_the_number_of_connections) {
  expect_limit_on_count();
}

TEST_F(shell_port_test, had_no_connection_limit_with_tls) {
  use_tls();
  expect_limit_on_count();
}

TEST_F(shell_port_test, kept_connections_that_never_sent_a_byte) {
  options.silence_max = 100ms;
  open();
  EXPECT_TRUE(is_closed_after(""));
  use_tls();
  open();
  EXPECT_TRUE(is_closed_after(""));
  EXPECT_EQ(refused(), 2U);
}

TEST_F(shell_port_test, had_no_size_limit_with_tls) {
  use_tls();
  open();
  small_shell shell{options};
  // This request spans several TLS records.
  EXPECT_NE(shell.ask(std::string(100'000, 'x')).notes.at(0).find("16384"),
            std::string::npos);
  EXPECT_EQ(refused(), 0U);
  caf::scoped_actor self{shell.system};
  self->monitor(shell.node);
  self->send(shell.node, std::string(2 << 20, 'x'));
  self->receive([](const caf::down_msg&) {},
                caf::after(30s) >> [] { ADD_FAILURE() << "still connected"; });
  EXPECT_EQ(refused(), 1U);
}

TEST_F(shell_port_test, sends_nothing_to_a_caller_without_a_certificate) {
  use_tls();
  open();
  test::tls_client stranger{"127.0.0.1:" + std::to_string(aut->port())};
  EXPECT_EQ(stranger.read_all(), "");
  EXPECT_EQ(refused(), 1U);
}

} // namespace
} // namespace jindou::actors::inspection
