#pragma once

#include "messages/basics/try.hpp"
#include "messages/catalog/feature_tables.hpp"
#include "messages/log/entries/record.hpp"
#include "storage/state/state.hpp"

#include <span>
#include <string>
#include <vector>

/// Deletes the rows that belong to messages, at the stage that each table
/// declares. Every rule that makes a message go calls `drop_rows_of`.
namespace jindou::storage {

using keyed::message_stage;

/// The messages from `first` to `last`, which reach `stage` in the entry
/// `head`. A purge stands for all messages of the channel.
struct leaving_messages {
  state& in;
  const record::head& head;
  channel& of;
  message_stage stage;
  message_seq first;
  message_seq last;
  /// The `client_msg_no` of the streamed ones, as the command has them.
  std::span<const std::string> streamed = {};
  /// Only for an expiry.
  message_id id = 0;
};

/// Finds no channel, so a pointer to one stays valid.
result<void> drop_rows_of(const leaving_messages& x);

/// Returns the tables that belong to messages, in the order of their deletion.
std::vector<const keyed::description*> tables_of_messages();

/// True if the message exists, and is not hidden, deleted or expired. Only such
/// a message may get new rows, because nothing might delete them otherwise.
result<bool> has_message(state& in, const channel_key& channel,
                         message_seq seq);

// -- tables with `drop_method::by_function` -----------------------------------

template <class Row>
struct table_tag {};

// Each deletes the rows of `x` from its table, and changes what depends on
// them. It must find no channel. A purge can have millions of rows, so delete
// them by the channel's key there, without reading them.

result<void> drop_message_rows(table_tag<stream_row>,
                               const leaving_messages& x);
result<void> drop_message_rows(table_tag<moved_row>, const leaving_messages& x);
result<void> drop_message_rows(table_tag<expired_row>,
                               const leaving_messages& x);
result<void> drop_message_rows(table_tag<revision_row>,
                               const leaving_messages& x);
result<void> drop_message_rows(table_tag<keyed::stream_change_row>,
                               const leaving_messages& x);
result<void> drop_message_rows(table_tag<keyed::reaction_row>,
                               const leaving_messages& x);
result<void> drop_message_rows(table_tag<keyed::mentioned_user_row>,
                               const leaving_messages& x);
result<void> drop_message_rows(table_tag<keyed::file_use_row>,
                               const leaving_messages& x);
result<void> drop_message_rows(table_tag<keyed::poll_row>,
                               const leaving_messages& x);
result<void> drop_message_rows(table_tag<keyed::answer_row>,
                               const leaving_messages& x);
result<void> drop_message_rows(table_tag<keyed::pin_row>,
                               const leaving_messages& x);
result<void> drop_message_rows(table_tag<keyed::thread_reply_row>,
                               const leaving_messages& x);

/// Lists the rows of a range whose `seq` is at most `last`.
/// Shape: `seq` is the first column after the fixed ones.
template <class Row, std::size_t Fixed>
result<std::vector<Row>> rows_up_to(keyed_tables& in,
                                    const keyed::range_of<Row, Fixed>& range,
                                    message_seq last) {
  std::vector<Row> res;
  TRY(in.scan(range, [&res, last](row_values& values) {
    auto x = keyed::take_row<Row>(values);
    if (x.seq > last)
      return false;
    res.push_back(std::move(x));
    return true;
  }));
  return res;
}

} // namespace jindou::storage
