#pragma once

#include "messages/catalog/look_up.hpp"
#include "storage/state/state.hpp"

#include <optional>
#include <string>
#include <string_view>

/// Maps the `client_msg_no` of a streamed message to its channel, sender and
/// id. A stream event may omit the sender, and the stored id of a one-to-one
/// chat depends on the sender, so the channel cannot be part of the key.
///
/// Each origin is a row of the table `control` in the group of its message. It
/// needs no log entry of its own, and it is removed together with the message.
/// On disk: the channel number (u32), the message id (u64), then the sender.
namespace jindou::storage {

/// The names of these rows consist of this prefix and the `client_msg_no`.
constexpr std::string_view stream_origin_prefix = "origin/";

/// Records the origin of the message `x`. It replaces that of an earlier
/// message with the same `client_msg_no`.
void put_stream_origin(state& in, chan_t chan_no,
                       const command::append_message& x);

result<std::optional<stream_origin>>
stream_origin_of(state& in, std::string_view client_msg_no);

/// Returns the sender of the origin, if that is in the channel `chan_no`.
result<std::optional<std::string>>
origin_sender(keyed_tables& in, chan_t chan_no, std::string_view client_msg_no);

/// Deletes the origin of `client_msg_no` if it is in the channel `chan_no`.
result<void> drop_stream_origin(state& in, chan_t chan_no,
                                std::string_view client_msg_no);

} // namespace jindou::storage
