#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace jindou::command {

/// Raises the receipt of a member, in the Raft group of the channel.
struct receipt_mark {
  std::uint32_t chan_no = 0;
  std::string uid;
  std::uint32_t read_seq = 0;
  std::uint32_t delivered_seq = 0;

  static void fields(auto& x, auto& f) {
    f.number(x.chan_no).name(x.uid).number(x.read_seq).number(x.delivered_seq);
  }

  bool operator==(const receipt_mark&) const = default;
};

/// Raises the read position of a conversation, in the Raft group of the user.
struct conversation_mark {
  std::string uid;
  channel_key channel;
  std::uint32_t read_seq = 0;
  /// If true, a missing conversation is created.
  bool opens = false;

  static void fields(auto& x, auto& f) {
    f.name(x.uid).channel(x.channel).number(x.read_seq).flag(x.opens);
  }

  bool operator==(const conversation_mark&) const = default;
};

/// Stores the read and delivery marks of any users and chats of one Raft group.
/// It skips a mark that raises nothing, and a receipt of a user who may not
/// read the channel. So one user's mark cannot fail those of the others.
struct marks_put {
  /// The limit of each list. The applier needs about 2 ms for so many marks.
  static constexpr std::size_t marks_max = 128;

  std::vector<receipt_mark> receipts = {};
  std::vector<conversation_mark> conversations = {};

  // Its rule asks for a trim now and then, to save disk space.
  static constexpr traits declared{
    .code = op{35},
    .level = 3,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    f.items(x.receipts, marks_max).items(x.conversations, marks_max);
  }

  std::size_t size() const {
    return receipts.size() + conversations.size();
  }

  bool operator==(const marks_put&) const = default;
};

} // namespace jindou::command
