#include "actors/chat/history/api/synced_marks.hpp"

#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/try.hpp"

#include <functional>

namespace jindou::actors::http {

namespace {

std::string synced_note(const std::string& uid) {
  return "synced/" + uid;
}

/// Encodes read positions (a channel and a sequence number each) as JSON, but
/// only as many as fit into one log command. Returns "" if there are none.
std::string marks_json(const std::vector<read_mark>& marks) {
  std::vector<std::string> kept;
  std::size_t bytes = 0;
  for (const auto& x : marks) {
    if (bytes > limits::command_bytes_max / 2)
      break;
    kept.push_back(channel_json(x.channel).number("seq", x.seq).end());
    bytes += kept.back().size();
  }
  if (kept.empty())
    return {};
  return json_object{}.array("marks", kept, std::identity{}).end();
}

std::vector<read_mark> marks_in(std::string_view json) {
  std::vector<read_mark> out;
  for (auto& x : json_fields{json}.objects("marks")) {
    auto seq = static_cast<message_seq>(x.number("seq", 0, INT64_MAX));
    out.push_back({read_stored_channel(x), seq});
  }
  return out;
}

} // namespace

waiting<result<void>> keep_synced(http_call& call, const std::string& uid,
                                  std::vector<read_mark> marks) {
  if (!call.options.members) {
    call.shared.all->synced.lock()->remember(uid, std::move(marks));
    co_return result<void>{};
  }
  auto json = marks_json(marks);
  auto before = co_await read_note(call, synced_note(uid));
  // Skip the write if nothing has changed. Most users have no missed messages.
  if (before && *before == json)
    co_return result<void>{};
  co_return co_await keep_note(call, synced_note(uid), std::move(json));
}

waiting<result<void>> acknowledge_synced(http_call& call,
                                         const std::string& uid) {
  auto marks = call.shared.all->synced.lock()->take(uid);
  auto alone = !call.options.members;
  if (!alone) {
    CO_TRY(note, co_await read_note(call, synced_note(uid)));
    marks = marks_in(note);
  }
  auto done = co_await note_read(call, uid, marks);
  if (!done && alone)
    // The write failed. Keep the synced positions in memory, so that a retry
    // can acknowledge them.
    call.shared.all->synced.lock()->remember(uid, std::move(marks));
  co_return done;
}

} // namespace jindou::actors::http
