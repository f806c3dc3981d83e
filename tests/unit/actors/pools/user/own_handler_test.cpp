#include "actors/pools/user/sending.hpp"
#include "actors/pools/user/user.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/pools/user/user_fixture.hpp"

#include <cstdint>
#include <list>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

// Runs the handler of the recipe in CONTRIBUTING.md. tests/tidy compares the
// two texts.

namespace jindou::actors {
namespace {

/// Rejects private keys, and hides the name of a secret project.
step guard_secrets(sending& x) {
  constexpr std::string_view name = "Bluebird";
  std::list<std::string> changed; // A list never moves its texts.
  for (auto& item : x.items) {
    if (item.verdict == errc::none && item.payload.contains("PRIVATE KEY"))
      item.verdict = errc::forbidden_payload;
    if (item.verdict != errc::none || !item.payload.contains(name))
      continue;
    auto& text = changed.emplace_back(item.payload);
    for (auto i = text.find(name); i < text.size(); i = text.find(name, i))
      text.replace(i, name.size(), "[a project]");
    replace_payload(item, text);
  }
  if (changed.empty())
    return step::next();
  own_payloads(x);
  return user_state::check_limits(x);
}

} // namespace
} // namespace jindou::actors

namespace jindou::test {

class own_handler_test : public user_fixture {
protected:
  own_handler_test() {
    edit(services->config)->auth.disable_encryption = true;
    auto chain
      = std::make_shared<handler_chain<sending>>(event_type::on_send, *stats);
    chain->add("permission", &user_state::check_send_ban)
      .add("rates", &user_state::check_rates)
      .add("decrypt", &user_state::decrypt)
      .add("limits", &user_state::check_limits);
    chain->add("secrets", &guard_secrets);
    chain->add("submit", &user_state::submit);
    services->on_send = std::move(chain);
    know("u", "t");
    line = log_in("u", "t");
  }

  /// Sends the payloads as one batch, and returns the reasons of the SENDACKs.
  std::vector<int> send_all(const std::vector<std::string>& payloads) {
    std::vector<user_event> events;
    events.reserve(payloads.size());
    std::uint32_t seq = 0;
    for (const auto& x : payloads)
      events.emplace_back(plain_send("a", x, seq++));
    deliver("u", line, std::move(events));
    settle();
    std::vector<int> res(payloads.size(), -1);
    for (const auto& x : line->all<wire::sendack_frame>())
      res.at(x.client_seq) = x.reason;
    return res;
  }

  const std::vector<submit_item>& at_channel() const {
    return std::get<submit_batch>(submitted_to.at(0)->content).items;
  }

  std::shared_ptr<recording_session> line;
};

TEST_F(own_handler_test, runs_between_the_steps_of_the_real_chain) {
  services->stats = std::make_shared<metrics>();
  services->build_chains();
  std::string steps;
  for (const auto* x : services->stats->handlers())
    if (x->event() == event_type::on_send)
      steps += x->handler() + " ";
  EXPECT_EQ(steps, "permission rates decrypt limits submit ")
    << "the fixture must build the same chain";
}

TEST_F(own_handler_test, rejects_one_message_and_passes_the_others) {
  EXPECT_EQ(send_all({"first", "BEGIN PRIVATE KEY", "last"}),
            (std::vector{1, 11, 1}));
  ASSERT_EQ(at_channel().size(), 2U);
  EXPECT_EQ(at_channel()[0].payload, "first");
  EXPECT_EQ(at_channel()[1].payload, "last");
  EXPECT_FALSE(at_channel()[0].replaced);
}

TEST_F(own_handler_test, passes_changed_payloads_that_outlive_the_handler) {
  const std::string sent = "Bluebird is late, and Bluebird costs more";
  EXPECT_EQ(send_all({sent, "hello", "Bluebird"}), (std::vector{1, 1, 1}));
  ASSERT_EQ(at_channel().size(), 3U);
  EXPECT_EQ(at_channel()[0].payload,
            "[a project] is late, and [a project] costs more");
  EXPECT_EQ(at_channel()[0].sent_checksum, command::payload_checksum(sent));
  EXPECT_EQ(at_channel()[1].payload, "hello");
  EXPECT_EQ(at_channel()[2].payload, "[a project]");
}

TEST_F(own_handler_test, rejects_a_payload_that_the_change_made_too_large) {
  // The names are the uid twice, the channel and the client message number.
  const std::string fits(limits::payload_bytes_beside(5), ' ');
  const auto reasons = send_all({fits, fits.substr(8) + "Bluebird"});
  EXPECT_EQ(reasons, (std::vector{1, 15}));
}

} // namespace jindou::test
