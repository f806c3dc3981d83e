#include "actors/pools/channel/delivery/push_codec.hpp"
#include "messages/catalog/command.hpp"
#include "tests/fuzz/target.hpp"

#include <algorithm>

// Fuzzes the pushes that other nodes send. A decoded push must encode to the
// same bytes.

namespace jindou::fuzz {

namespace remote_pushes_target {
namespace {

void run(byte_span input) {
  auto x = actors::decode_push(
    shared_bytes{byte_vector{input.begin(), input.end()}});
  if (!x)
    return;
  auto receivers = x->receivers ? *x->receivers : std::vector<std::string>{};
  require(std::ranges::equal(
    actors::encode_push(*x->content, x->after, receivers), input));
}

inputs seeds() {
  command::append_message message;
  message.flags = command::append_flags::sync_once;
  message.from_uid = "ann";
  message.stream_no = "s";
  message.payload = "hello";
  byte_vector bytes;
  require(command::encode(message, bytes) == errc::none);
  push_content content;
  content.channel = {2, "g____cmd"};
  content.channel_id = "g";
  content.items.assign(2, {{shared_bytes{bytes}, message, 3, 4}});
  std::vector<std::string> receivers{"ben", "cy"};
  return {actors::encode_push(content, 7, {}),
          actors::encode_push(content, 0, receivers),
          actors::encode_push({}, 0, {})};
}

} // namespace
} // namespace remote_pushes_target

const target remote_pushes{"remote_pushes", remote_pushes_target::run,
                           remote_pushes_target::seeds};

} // namespace jindou::fuzz
