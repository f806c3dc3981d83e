#include "cluster/link/basp/basp_reader.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/io/basp/instance.hpp>
#include <caf/make_message.hpp>
#include <caf/scoped_execution_unit.hpp>
#include <gtest/gtest.h>

namespace jindou::cluster::link {
namespace {

using caf::io::basp::message_type;

/// Tests the reader of the node that opened the connection, with input from
/// CAF's own encoder.
class basp_reader_test : public testing::Test {
protected:
  template <class... Ts>
  bool reads(basp_reader& reader, caf::io::basp::header head, Ts... xs) {
    std::vector<char> bytes;
    auto payload = caf::make_callback(
      [&](caf::serializer& sink) -> caf::error { return sink(xs...); });
    caf::io::basp::instance::write(&unit, bytes, head, &payload);
    std::string_view rest{bytes.data(), bytes.size()};
    return reader.read(rest);
  }

  bool passes(const caf::io::basp::header& head, const caf::message& x,
              const std::vector<caf::strong_actor_ptr>& stages = {}) {
    basp_reader reader{true};
    EXPECT_TRUE(
      reads(reader, {message_type::server_handshake, 0, 0, 3, 0, 0},
            caf::make_node_id(1, caf::node_id::default_data::host_id_type{1})));
    auto res = reads(reader, head, stages, x);
    EXPECT_EQ(res, reader.fault().empty());
    return res;
  }

  static caf::message text_of(std::size_t size) {
    return caf::make_message(std::string(size, 'x'));
  }

  caf::actor_system_config config;
  caf::actor_system system{
    config.set("scheduler.policy", caf::atom("testing"))};
  caf::scoped_execution_unit unit{&system};
  caf::io::basp::header to_transport{
    message_type::direct_message,
    1,
    0,
    caf::make_message_id().integer_value(),
    0,
    static_cast<std::uint64_t>(transport_name)};
};

TEST_F(basp_reader_test, passes_frames_of_every_size_up_to_its_bound) {
  for (std::size_t size : {0U, 127U, 128U, 16'383U, 16'384U, 262'200U})
    EXPECT_TRUE(passes(to_transport, text_of(size))) << size;
  EXPECT_FALSE(passes(to_transport, text_of(basp_reader::payload_bytes_max)));
}

// Messages must not contain actor handles. CAF would open a route to that actor
// through the sending node, and messages could then bypass a link that is down.
TEST_F(basp_reader_test, passes_no_handle_and_nothing_for_a_third_node) {
  caf::strong_actor_ptr handle;
  EXPECT_FALSE(
    passes(to_transport, caf::make_message(std::string{"x"}, handle)));
  EXPECT_FALSE(passes(to_transport, text_of(1), {handle}));
  auto named = to_transport, routed = to_transport;
  named.source_actor = 7;
  routed.operation = message_type::routed_message;
  EXPECT_FALSE(passes(named, text_of(1)));
  EXPECT_FALSE(passes(routed, text_of(1)));
}

TEST_F(basp_reader_test, rejects_exit_messages_and_other_receivers) {
  EXPECT_FALSE(passes(to_transport, caf::make_message(caf::exit_msg{})));
  to_transport.dest_actor = static_cast<std::uint64_t>(caf::atom("SpawnServ"));
  EXPECT_FALSE(passes(to_transport, text_of(1)));
}

} // namespace
} // namespace jindou::cluster::link
