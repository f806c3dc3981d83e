#include "actors/basics/recording/user_history.hpp"
#include "actors/chat/files/api/call_addresses.hpp"
#include "actors/chat/files/api/chat_files.hpp"
#include "actors/chat/files/api/file_recovery.hpp"
#include "actors/chat/files/api/file_requests.hpp"
#include "actors/chat/files/api/upload_quota.hpp"
#include "actors/chat/files/hold_writes.hpp"
#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/http/api/guards/policy_check.hpp"
#include "actors/http/api/http_call.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/node_api/access/read_access.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/system/crypto.hpp"
#include "messages/tables/feature_rows.hpp"

#include <array>
#include <cstdint>
#include <string>
#include <utility>

// The endpoints that sign the addresses of files, and make and revoke their
// holds.

namespace jindou::actors::http {

namespace {

/// Adds a rejected upload or forward to the events of its user, for support.
void note_rejected_upload(const http_call& call, const upload_request& x,
                          const api_error& why) {
  // The client API records all its rejections itself.
  if (!call.caller.is_manager() || x.uid == well_known::system_uid)
    return;
  auto label = std::string{call.request.path} + ": ";
  label.append(why.summary.empty() ? why.text : why.summary);
  history_event event;
  event.kind = history_kind::call_rejected;
  event.cause = why.cause_or_code();
  event.code = static_cast<std::uint16_t>(why.status);
  event.uid = x.uid;
  event.label = label;
  // An erasure would not find both users of somebody else's chat.
  if (!is_foreign_chat(x.channel)) {
    event.target = x.channel.id;
    event.channel_type = x.channel.type;
  }
  call.options.user_events->record(event);
}

using file_check = waiting<result<void, api_error>>;

/// The back end names no user, or the system account, for its own files.
bool acts_for_user(std::string_view uid) {
  return !uid.empty() && uid != well_known::system_uid;
}

file_check need_file_access(http_call& call, const std::string& uid,
                            const channel_key& channel,
                            bool only_links = false) {
  if (file_store_of(call.options.config->files) == file_store::none)
    co_return api_error{403, "files_off", "the server has no store for files"};
  if (is_foreign_chat(channel))
    co_return not_accessible();
  if (!acts_for_user(uid))
    co_return result<void, api_error>{};
  auto check = only_links ? need_watch_access(call, uid, channel)
                          : need_read_access(call, uid, channel);
  if (const auto reads = co_await std::move(check); !reads)
    co_return message_error_of(reads.error());
  co_return result<void, api_error>{};
}

/// A forward has the size 0 and no type.
file_check check_upload(http_call& call, const upload_request& x) {
  const auto& files = call.options.config->files;
  CO_TRY(co_await need_file_access(call, x.uid, x.channel));
  if (x.size > files.bytes_max) {
    call.options.counters->add(counter::file_limits_reached);
    co_return api_error{413, "file_too_large",
                        "a file can have at most "
                          + std::to_string(files.bytes_max) + " bytes"};
  }
  // A rejected upload must not count toward the quota.
  if (acts_for_user(x.uid)) {
    call.attempt(policy::action::upload, x.uid, x.channel);
    CO_TRY(co_await need_right(call, call.action));
  }
  // This comes after the rights, because its failure raises an alert.
  if (!x.content_type.empty())
    CO_TRY(need_disk_space(call, x.size));
  if (!acts_for_user(x.uid) || !x.key.empty())
    co_return result<void, api_error>{};
  co_return co_await charge_upload(call, x);
}

file_check admit_upload(http_call& call, const upload_request& x) {
  auto res = co_await check_upload(call, x);
  if (!res)
    note_rejected_upload(call, x, res.error());
  co_return res;
}

/// Returns the key of the file, for which its chat gets a hold.
waiting<result<std::string>> add_file(http_call& call,
                                      const upload_request& x) {
  if (!x.key.empty())
    co_return x.key;
  const auto random = random_bytes(file_key_part_bytes);
  auto key = new_file_key(x.uid, x.channel, x.content_type, as_bytes(random));
  // Nothing ever deletes a file without a hold.
  const auto at = hold_place::in_chat(x.channel, as_managed_key(key));
  const command::hold_put put{at.id, x.size, user_hash_of(x.uid), x.is_tracked,
                              true};
  CO_TRY(co_await call.apply(at.owner, put));
  call.options.node.note_new_upload(at.id.key, x.size);
  co_return std::string{at.id.key};
}

prepared<upload_request> prepare_upload(http_call& call, upload_request x) {
  CO_TRY(co_await check_earlier_key(call, x));
  CO_TRY(co_await admit_upload(call, x));
  co_return x;
}

json_response sign_upload(http_call& call, upload_request x) {
  CO_TRY(key, co_await add_file(call, x));
  note_upload_address(call, x, key);
  const auto by
    = acts_for_user(x.uid) ? uploader{x.uid, x.channel} : uploader{};
  const auto put = upload_for(call, {key, x.size, x.content_type, by});
  json_object headers;
  for (const auto& [name, value] : put.headers)
    headers.text(name, value);
  call.options.counters->add(counter::file_uploads);
  call.options.counters->add(counter::file_upload_bytes,
                             x.key.empty() ? x.size : 0);
  co_return json_object{}
    .text("key", key)
    .text("url", put.url)
    .text("method", "PUT")
    .json("headers", headers.end())
    .number("expires_in", upload_url_life.count())
    .end();
}

/// Any sender can write a wrong key into a message. That must not hide the
/// other files of the chat, so such a key does not fail the call.
json_response sign_links(http_call& call, link_request x) {
  CO_TRY(co_await need_file_access(call, x.uid, x.channel, true));
  std::vector<std::string> keys;
  keys.reserve(x.files.size());
  for (const auto& file : x.files)
    keys.push_back(file.key);
  CO_TRY(known, co_await files_of_channel(call, x.channel, std::move(keys)));
  const auto signer = download_signer_for(call);
  std::vector<std::string> links;
  std::vector<std::string> rejected;
  for (const auto& file : x.files) {
    const auto found = known.find(file.key);
    if (found == known.end()) {
      rejected.push_back(file.key);
      continue;
    }
    json_object link;
    link.text("key", file.key).text("url", signer.url_of(file.key, file.name));
    if (const auto& size = found->second)
      link.number("size", *size);
    links.push_back(link.end());
  }
  call.options.counters->add(counter::file_links, links.size());
  call.options.counters->add(counter::file_keys_rejected, rejected.size());
  co_return json_object{}
    .array("files", links, std::identity{})
    .array("rejected_keys", rejected, json_text)
    .number("expires_in", download_period.count())
    .end();
}

api_error no_source_file() {
  return {404, "file_not_found",
          "the key is not that of a file in from_channel_id"};
}

/// Returns the size of a file without any hold, or nothing if `x.from` has it.
waiting<result<std::optional<std::uint64_t>, api_error>>
need_source_file(http_call& call, const file_forward_request& x) {
  CO_TRY(co_await need_file_access(call, x.uid, x.from));
  std::vector<std::string> keys{x.key};
  CO_TRY(known, co_await files_of_channel(call, x.from, std::move(keys)));
  if (!known.empty())
    co_return std::optional<std::uint64_t>{};
  auto res = co_await find_unheld_file(call, x);
  if (res && !*res)
    co_return no_source_file();
  co_return res;
}

file_check forward_managed_file(http_call& call,
                                const file_forward_request& x) {
  const auto to = hold_place::in_chat(x.to, x.key);
  std::vector<hold_copy> one;
  one.push_back({places_for_readers(x.from, x.key), to.id, user_hash_of(x.uid),
                 x.is_tracked});
  CO_TRY(done, co_await copy_holds(call, to.owner, std::move(one)));
  if (done.front() == errc::not_found)
    co_return no_source_file();
  if (done.front() != errc::none)
    co_return not_allowed("the file was removed from this channel");
  call.options.counters->add(counter::file_forwards);
  co_return result<void, api_error>{};
}

file_check forward_unheld_file(http_call& call, const file_forward_request& x,
                               std::uint64_t size) {
  CO_TRY(co_await hold_recovered_file(call, x, size));
  call.options.counters->add(counter::file_forwards);
  co_return result<void, api_error>{};
}

file_check forward_older_file(http_call& call, const file_forward_request& x) {
  if (shown_type_of(x.key, x.to))
    co_return result<void, api_error>{};
  const auto put
    = keyed::put_row(keyed::forwarded_file_row{x.to, x.key, x.uid});
  CO_TRY(co_await call.apply(put));
  call.options.counters->add(counter::file_forwards);
  co_return result<void, api_error>{};
}

/// The store gets no copy, so the call counts as an upload of 0 bytes.
prepared<file_forward_request> prepare_forward(http_call& call,
                                               file_forward_request x) {
  CO_TRY(unheld_size, co_await need_source_file(call, x));
  const upload_request as_upload{x.uid, x.to};
  CO_TRY(co_await admit_upload(call, as_upload));
  x.unheld_size = unheld_size;
  co_return x;
}

json_response forward_file(http_call& call, file_forward_request x) {
  auto* forward
    = is_managed_key(x.key) ? forward_managed_file : forward_older_file;
  auto done = x.unheld_size ? forward_unheld_file(call, x, *x.unheld_size)
                            : forward(call, x);
  CO_TRY(co_await std::move(done));
  co_return json_object{}.text("key", x.key).end();
}

/// Returns the number of holds that it has revoked.
waiting<result<std::size_t>> revoke_file(http_call& call,
                                         const file_delete_request& x) {
  if (x.channel) {
    const auto at = hold_place::in_chat(*x.channel, x.key);
    std::vector<file_hold> one{{{.id = at.id}, call.group_of(at.owner)}};
    co_return co_await revoke_holds(call, std::move(one));
  }
  std::size_t res = 0;
  for (hold_pages pages{x.key}; !pages.ended();) {
    CO_TRY(page, co_await pages.next(call));
    std::erase_if(page, [&x](const auto& y) { return y.id.key != x.key; });
    CO_TRY(changed, co_await revoke_holds(call, std::move(page)));
    res += changed;
  }
  co_return res;
}

json_response delete_file(http_call& call, file_delete_request x) {
  call.order = "delete the file " + x.key
               + (x.channel ? " from one channel" : " everywhere");
  CO_TRY(changed, co_await revoke_file(call, x));
  call.options.counters->add(counter::file_holds_revoked, changed);
  co_return json_object{}.number("revoked", changed).end();
}

http_answer describe_file_limits(const http_context& call) {
  const auto& files = call.options.config->files;
  return {200,
          json_object{}
            .number("enabled", file_store_of(files) == file_store::none ? 0 : 1)
            .number("bytes_max", files.bytes_max)
            .number("daily_bytes_max", files.daily_bytes_max)
            .number("daily_uploads_max", files.daily_uploads_max)
            .number("tracked", 1)
            .end()};
}

} // namespace

std::span<const route> file_routes() {
  static constexpr user_field upload_fields[]{{"channel_id"}, {"channel_type"},
                                              {"size"},       {"content_type"},
                                              {"tracked"},    {"key"}};
  static constexpr user_field link_fields[]{
    {"channel_id"}, {"channel_type"}, {"keys", 100}, {"names"}};
  static constexpr user_field forward_fields[]{
    {"channel_id"},        {"channel_type"}, {"from_channel_id"},
    {"from_channel_type"}, {"key"},          {"tracked"}};
  static constexpr route rows[]{
    route::read("/file/limits", describe_file_limits)
      .for_users(policy::action::own_data),
    route::write("/file/upload",
                 prepared_steps<parse_upload, prepare_upload, sign_upload>)
      .coded()
      .for_users(policy::action::upload, upload_fields)
      .failures(social_failure),
    route::write(
      "/file/forward",
      prepared_steps<parse_file_forward, prepare_forward, forward_file>)
      .coded()
      .for_users(policy::action::upload, forward_fields)
      .failures(social_failure),
    route::read("/file/link", steps<parse_link, sign_links>)
      .coded()
      .for_users(policy::action::watch, link_fields)
      .failures(social_failure),
    route::write("/file/delete", steps<parse_file_delete, delete_file>)
      .coded()
      .failures(social_failure),
  };
  return rows;
}

} // namespace jindou::actors::http
