#pragma once

#include "actors/pools/pusher/presence.hpp"
#include "messages/basics/bytes.hpp"
#include "messages/pools/push.hpp"
#include "messages/pools/session.hpp"
#include "messages/wire/crypto.hpp"
#include "messages/wire/frame.hpp"
#include "messages/wire/group_cipher.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::actors {

/// RECVs of one push in the form in which they travel.
struct recv_block {
  /// Where one frame lies in `bytes`.
  struct place {
    message_id id = 0;
    std::size_t begin = 0;
    std::size_t end = 0;
    bool remember = false;
    read_mark_ptr mark;
    std::uint32_t seq = 0;
  };

  shared_bytes bytes;
  std::vector<place> frames;
  /// The stored channel. The id follows `bytes` in the same allocation, so that
  /// unacknowledged RECVs can name their channel without one of their own.
  std::uint8_t channel_type = 0;
  std::string_view channel_id;
};

/// Writes the RECVs of a push for one receiver's connection: fills the fields
/// as that receiver sees them, encrypts and signs with its keys. Receivers who
/// see the same and do not encrypt share one block. One per pusher; keeps its
/// buffers.
class recv_writer {
public:
  /// Turns to another push. Blocks that many share serve for all parts of one
  /// content that follow each other.
  void begin(std::shared_ptr<const push_content> content);

  /// Calls `f` for each receiver in order. `write` is faster inside `f`,
  /// because this encrypts for several receivers at once.
  template <class F>
  void for_each(std::span<const presence::device> rest, F f) {
    while (!rest.empty()) {
      const auto n = look_ahead(rest);
      std::ranges::for_each(rest.first(n), f);
      rest = rest.subspan(n);
    }
  }

  /// Writes all messages but those that came from `to`'s own connection.
  /// Lifetime: until the next call.
  const recv_block& write(std::string_view receiver, const session& to,
                          const session_identity& who);

  /// Sessions that read the same bytes.
  struct dialect {
    std::uint8_t version = 0;
    bool json_rpc = false;
    bool websocket = false;
    bool without_streams = false;
    bool v3_forms = false;

    friend bool operator==(const dialect&, const dialect&) = default;
  };

  static dialect dialect_of(const session& to, const session_identity& who) {
    return {who.version, who.json_rpc, to.transport().websocket,
            who.without_streams, who.v3_forms};
  }

private:
  std::size_t look_ahead(std::span<const presence::device> next);
  void fill(recv_block& x, std::string_view receiver, const session& to,
            const session_identity& who);
  wire::group_cipher::sealed seal(std::size_t index, wire::recv_frame f,
                                  const session_identity& who);
  void append(recv_block& x, std::size_t index, std::string_view receiver,
              bool websocket, const session_identity& who);
  void append_event(recv_block& x, std::string_view receiver, bool websocket,
                    const session_identity& who);

  std::shared_ptr<const push_content> content_;
  std::vector<std::pair<dialect, recv_block>> shared_;
  recv_block own_;
  wire::cipher cipher_;
  /// Null if the processor cannot run it.
  std::unique_ptr<wire::group_cipher> group_ = wire::group_cipher::make();
  /// The keys whose results `group_` has, in its order.
  std::vector<const wire::session_keys*> grouped_;
  byte_vector out_;
  byte_vector payload_;
  std::string event_data_;
  std::array<char, 32> msg_key_{};
};

/// Says whether no message looks different for this receiver, and none is left
/// out.
bool is_as_for_others(const push_content& x, std::string_view receiver,
                      const session& to);

/// The fields of a RECV as `receiver` sees them, payload plain, not signed.
/// A person channel named after the receiver is shown as the sender's; the
/// system account is not shown. With `v3_ids` it is, and the id of the channel
/// does not end in ____cmd.
wire::recv_frame recv_for(const push_content& content, const push_item& item,
                          std::string_view receiver, bool v3_ids = false);

} // namespace jindou::actors
