#pragma once

#include "actors/recording/traces.hpp"
#include "actors/steady_ms.hpp"
#include "messages/log/command.hpp"
#include "tests/support/recording_session.hpp"

#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace jindou::test {

using namespace actors::inspection;
using actors::trace_event;
using actors::traces;

/// Tells traces what the node would tell them of messages.
class message_story {
public:
  static constexpr std::size_t bytes_max = 8 << 20;

  explicit message_story(std::size_t bytes = bytes_max) : to(bytes) {
    // nop
  }

  /// u1 has connection 1 and sends to group g1 unless a test says otherwise.
  void read(std::uint32_t seq, std::string_view number,
            std::string_view channel = "g1",
            std::uint8_t type = channel_type::group) {
    wire::send_frame f;
    f.client_seq = seq;
    f.client_msg_no = number;
    f.channel_id = channel;
    f.channel_type = type;
    f.payload = "a secret";
    user_batch x{"u1", nullptr, {}, {f}};
    to.read(sender->id(), x, actors::steady_us());
  }

  submit_batch batch(std::uint32_t seq, message_id id = 0,
                     errc verdict = errc::none) const {
    submit_batch x;
    x.channel = {channel_type::group, "g1"};
    x.from_uid = "u1";
    x.from = sender;
    submit_item item;
    item.client_seq = seq;
    item.message_id = id;
    item.seq = verdict == errc::none ? id % 1'000 : 0;
    item.verdict = verdict;
    item.flags = flags;
    x.items.push_back(item);
    return x;
  }

  void answer(std::uint32_t seq, message_id id, errc verdict = errc::none) {
    to.answered(sender->id(), batch(seq, id, verdict).items,
                verdict == errc::none ? actors::steady_us() : 0);
  }

  /// All steps up to the answer.
  void accept(std::uint32_t seq, std::string_view number, message_id id) {
    read(seq, number);
    to.submitted(batch(seq), actors::steady_us());
    to.proposed(batch(seq));
    answer(seq, id);
  }

  void push(message_id id, const std::vector<traces::push_to>& links) {
    to.pushed(content(id), links, actors::steady_us());
  }

  static push_content content(message_id id) {
    push_content x;
    x.items.emplace_back();
    x.items.back().stored.body.message_id = id;
    return x;
  }

  counting_io io;
  std::shared_ptr<recording_session> sender
    = std::make_shared<recording_session>(1, io);
  wire::header_flags flags;
  traces to;
};

} // namespace jindou::test
