#include "messages/metrics/counter.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/support/temp_folder.hpp"
#include "tests/unit/actors/gateway/gateway_fixture.hpp"
#include "tests/unit/actors/gateway/tls_client.hpp"

#include <gtest/gtest.h>

#include <thread>

namespace jindou::test {

namespace {

using namespace std::chrono_literals;

/// A gateway with a login window of one. The user "slow" does not respond.
class login_storm_test : public gateway_fixture {
protected:
  login_storm_test() {
    edit(options.config)->gateway.login_window = 1;
    options.sweep_interval = 1h;
    on_batch = [this](const user_delivery_ptr& x) {
      if (x->content.uid != "slow"
          || !std::holds_alternative<connect_request>(x->content.events[0]))
        answer(x);
    };
  }

  /// Returns the CONNECT that fills the window.
  user_delivery_ptr fill_window(test_client& slow) {
    slow.send(connect_of("slow"));
    user_delivery_ptr res;
    wait_until([&] {
      res = batches.empty() ? nullptr : batches.back();
      return res && res->content.uid == "slow";
    });
    return res;
  }

  void wait_until_queued(std::uint64_t n) {
    const auto end = std::chrono::steady_clock::now() + patience;
    while (count(counter::logins_queued) < n) {
      ASSERT_LT(std::chrono::steady_clock::now(), end);
      std::this_thread::yield();
    }
  }

  /// Starts a gateway that has no room for any login.
  void start_overloaded() {
    edit(options.config)->gateway.login_window = 0;
    edit(options.config)->gateway.connect_timeout = 40ms;
    options.sweep_interval = 10ms;
    start();
  }
};

} // namespace

TEST_F(login_storm_test, serves_established_clients_while_a_login_waits) {
  start();
  test_client established{server->tcp_address()};
  established.login("established");
  test_client slow{server->tcp_address()};
  const auto held = fill_window(slow);
  test_client waiting{server->tcp_address()};
  waiting.send(bytes_of(connect_of("waiting")) + bytes_of(send_of(7)));
  wait_until_queued(1);
  established.send(send_of(1));
  EXPECT_EQ(std::get<wire::sendack_frame>(established.read().value()).reason,
            1);
  EXPECT_FALSE(session_of("waiting"));
  answer(held);
  EXPECT_EQ(std::get<wire::connack_frame>(waiting.read().value()).reason, 1);
  EXPECT_EQ(std::get<wire::sendack_frame>(waiting.read().value()).client_seq,
            7U);
}

TEST_F(login_storm_test, does_not_log_in_a_client_that_has_given_up) {
  start();
  test_client slow{server->tcp_address()};
  const auto held = fill_window(slow);
  test_client gone{server->tcp_address()};
  gone.send(connect_of("gone"));
  gone.end();
  wait_until_queued(1);
  held->answer(errc::unavailable); // A failed login frees its place too.
  EXPECT_EQ(gone.read_all(), "");
  EXPECT_EQ(count(counter::logins_refused), 2U);
}

TEST_F(login_storm_test, does_not_let_a_stuck_login_keep_others_out) {
  options.sweep_interval = 10ms;
  edit(options.config)->gateway.connect_timeout = 1h;
  start();
  test_client slow{server->tcp_address()};
  fill_window(slow);
  test_client{server->tcp_address()}.login("other");
}

TEST_F(login_storm_test, applies_reloaded_login_window) {
  start();
  test_client slow{server->tcp_address()};
  fill_window(slow);
  edit(options.config)->gateway.login_window = 2;
  test_client{server->tcp_address()}.login("other");
}

TEST_F(login_storm_test, rejects_in_a_way_that_makes_each_client_try_again) {
  start_overloaded();
  test_client binary{server->tcp_address()};
  binary.send(connect_of("binary"));
  EXPECT_EQ(binary.read_all(), "");
  test_client json{server->tcp_address()};
  json.send(as_bytes(R"({"id":"c","method":"connect","params":{"uid":"j"}})"));
  EXPECT_NE(json.read_text().find(R"("id":"c")"), std::string::npos);
  EXPECT_EQ(count(counter::logins_shed), 2U);
  const std::lock_guard guard{mx};
  EXPECT_TRUE(batches.empty()) << "no user actor is involved";
}

TEST_F(login_storm_test, rejects_a_tls_client_before_its_handshake) {
  temp_folder folder;
  edit(options.config)->gateway.tls_addr = "127.0.0.1:0";
  edit(options.config)->gateway.tls_cert_file = folder / "cert.pem";
  edit(options.config)->gateway.tls_key_file = folder / "key.pem";
  write_certificate(folder / "cert.pem", folder / "key.pem", "node");
  start_overloaded();
  EXPECT_FALSE(tls_client{server->tls_address()}.secured());
  EXPECT_EQ(count(counter::logins_shed), 1U);
}

} // namespace jindou::test
