#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstdint>
#include <string>

/// The tables of read and delivery marks. Only `marks_put` writes them.
namespace jindou::keyed {

/// How far a user has read and received a chat. The row outlives the
/// membership, so that its positions never fall.
struct receipt_row {
  channel_key channel;
  std::string uid;
  message_seq read_seq = 0;
  message_seq delivered_seq = 0;

  static constexpr declaration declared{
    .id = feature_table(14),
    .name = "receipt",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = third_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    f({"uid", content::uid}, x.uid);
    f({"read_seq"}, x.read_seq);
    f({"delivered_seq"}, x.delivered_seq);
  }
};

/// The log index of the last change of a chat's receipts, for the catch-up. In
/// a table of its own, a mark can write it without reading it.
struct receipt_change_row {
  channel_key channel;
  std::uint64_t position = 0;

  static constexpr declaration declared{
    .id = feature_table(15),
    .name = "receipt_change",
    .key_columns = 2,
    .owned_by = owner::channel,
    .level = third_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"channel_type"}, x.channel.type);
    f({"channel_id", content::channel_id}, x.channel.id);
    f({"position"}, x.position);
  }
};

} // namespace jindou::keyed
