#pragma once

#include "actors/chat/history/api/brief_form.hpp"
#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/json/json_body.hpp"
#include "messages/basics/ids.hpp"
#include "messages/basics/result.hpp"
#include "messages/pools/history.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// POST /channel/messagesync and GET /channel/max_message_seq. Pure.
namespace jindou::actors::http {

/// What a reader of history asks for.
struct sync_request {
  /// The stored channel.
  channel_key channel;
  std::string login_uid;
  message_seq start = 0;
  message_seq end = 0;
  /// 0: nothing when pulling down, everything when pulling up.
  std::uint32_t limit = 0;
  bool up = false;
  /// Whether streams are shown with them.
  bool snapshots = true;
  /// If true, the page also has tombstones.
  bool with_deleted = false;
  /// Overrides the option `http.peer-channel-id`.
  std::optional<bool> peer_channel_id = {};
  /// The page omits the messages up to this one.
  message_seq hidden_to = 0;
  id_form ids = id_form::number;
  brief_form brief = {};
  /// The request has `event_summary_mode` or `include_event_meta`.
  bool asks_for_streams = false;
};

/// Shape: a limit beyond `limits::history_rows_max` becomes that.
sync_request parse_sync(json_fields& x);

/// The same for an object that does not name its reader.
sync_request parse_sync_for(json_fields& x, std::string login_uid);

/// Query of GET /channel/max_message_seq: the stored channel.
result<channel_key, api_error> parse_max_seq(std::string_view query);

/// The range to be read; nothing if the answer is empty whatever is stored.
std::optional<history_range> range_of(const sync_request& request);

/// The answer of /channel/messagesync. `missing_seqs` names the messages in its
/// range that are damaged; without any it is not there.
/// Shape: at most `bytes_max` of payloads and names together, but one message
///        at least; what is left out is announced by `more`.
std::string history_json(const sync_request& request, const history& found,
                         std::size_t bytes_max,
                         const shown_streams& streams = {});

} // namespace jindou::actors::http
