#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <string_view>

/// The feature tables that find the quotes of a message. Only the rules of
/// `apply` write them. A quote is *stale* from when its parent is gone until
/// `quote_drop` removes it, so the rows must outlive that parent.
namespace jindou::keyed {

/// The message `seq` quotes the parent. The row stays if that message is edited
/// or deleted.
struct quote_row {
  channel_key channel;
  message_seq parent_seq = 0;
  message_seq seq = 0;
  /// The id that the quote claims for its parent.
  message_id parent_id = 0;

  static constexpr declaration declared{
    .id = feature_table(85),
    .name = "quote",
    .key_columns = 4,
    .owned_by = owner::channel,
    .level = tenth_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"parent_seq"}, x.parent_seq);
    f({"message_seq"}, x.seq);
    f({"parent_id"}, x.parent_id);
  }
};

/// The parent is gone, and still has a `quote_row`. The first of the hidden
/// parents stands for all of them, because one entry can hide any number.
struct stale_quotes_row {
  channel_key channel;
  message_seq parent_seq = 0;

  static constexpr declaration declared{
    .id = feature_table(86),
    .name = "stale_quotes",
    .key_columns = 3,
    .owned_by = owner::channel,
    .level = tenth_feature_level,
    .goes_at = message_stage::never,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"parent_seq"}, x.parent_seq);
  }
};

/// The name of the control value that says which log entries still lack their
/// `quote_row`: two indexes, of which the first is excluded. A Raft group gets
/// it with feature level 10. It is empty when no entry is left.
constexpr std::string_view quote_scan_name = "quote scan";

} // namespace jindou::keyed
