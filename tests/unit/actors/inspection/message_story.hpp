#pragma once

#include "actors/basics/recording/traces.hpp"
#include "actors/basics/steady_ms.hpp"
#include "actors/inspection/trace_queries/message_trace.hpp"
#include "messages/catalog/command.hpp"
#include "tests/support/recording_session.hpp"

#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace jindou::test {

using namespace actors::inspection;
using actors::trace_event;
using actors::traces;

/// Writes the trace records that a node would write while it processes
/// messages.
class message_story {
public:
  static constexpr std::size_t bytes_max = 8 << 20;

  explicit message_story(std::size_t bytes = bytes_max) : to(bytes) {
    // nop
  }

  /// Records a SEND from user u1 on connection 1. The default channel is the
  /// group g1.
  void read(std::uint32_t seq, std::string_view number,
            std::string_view channel = "g1",
            std::uint8_t type = channel_type::group) {
    wire::send_frame f;
    f.client_seq = seq;
    f.client_msg_no = number;
    f.channel_id = channel;
    f.channel_type = type;
    f.payload = "a secret";
    trace_nos[seq] = actors::trace_no_of(f);
    user_batch x{"u1", nullptr, {}, {f}};
    to.read(sender->id(), x, actors::steady_us());
  }

  /// Returns the batch of the last SEND with the client seq `seq`.
  submit_batch batch(std::uint32_t seq, message_id id = 0,
                     errc verdict = errc::none) const {
    submit_batch x;
    x.channel = {channel_type::group, "g1"};
    x.from_uid = "u1";
    x.from = sender;
    submit_item item;
    item.client_seq = seq;
    item.trace_no = trace_nos.contains(seq) ? trace_nos.at(seq) : 0;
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

  /// Records all steps of an accepted message, from the read to the response.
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
  std::map<std::uint32_t, std::uint32_t> trace_nos;
  traces to;
};

} // namespace jindou::test
