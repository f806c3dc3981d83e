#include "actors/http/api/files/file_addresses.hpp"
#include "actors/http/api/files/file_keys.hpp"
#include "actors/http/api/files/file_requests.hpp"
#include "actors/http/api/files/forwarded_files.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/api/social/social_actions.hpp"
#include "actors/http/api/write_rights.hpp"
#include "actors/node_api/read_access.hpp"
#include "actors/node_api/write_access.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/tables/feature_rows.hpp"

#include <openssl/rand.h>

#include <array>
#include <utility>

// The endpoints that sign addresses of the bucket. The node never connects to
// the bucket itself.

namespace jindou::actors::http {

namespace {

using file_options = option_sections::files;
using file_check = waiting<result<void, api_error>>;

/// The back end names no user, or the system account, for its own files.
bool acts_for_user(std::string_view uid) {
  return !uid.empty() && uid != well_known::system_uid;
}

file_check need_file_access(http_call& call, const file_options& files,
                            const std::string& uid,
                            const channel_key& channel) {
  if (files.bucket_url.empty())
    co_return api_error{403, "files_off", "the server has no bucket for files"};
  if (is_foreign_chat(channel))
    co_return not_accessible();
  if (acts_for_user(uid))
    if (auto reads = co_await need_read_access(call, uid, channel); !reads)
      co_return message_error_of(reads.error());
  co_return result<void, api_error>{};
}

file_check charge_upload(http_call& call, const file_options& files,
                         const upload_request& x) {
  if (files.daily_bytes_max == 0 && files.daily_uploads_max == 0)
    co_return result<void, api_error>{};
  std::vector<command::any> one;
  one.emplace_back(command::upload_charge{x.uid, x.size, files.daily_bytes_max,
                                          files.daily_uploads_max});
  const auto done
    = first_error(co_await call.propose(data_owner::user(x.uid), one));
  if (done)
    co_return result<void, api_error>{};
  if (done.error() != errc::too_large)
    co_return social_failure(call, done.error());
  call.options.counters->add(counter::file_limits_reached);
  co_return api_error{409, "limit_reached",
                      "the upload exceeds the user's daily limit, which "
                      "starts again at midnight UTC"};
}

file_check admit_upload(http_call& call, const file_options& files,
                        const upload_request& x) {
  if (auto ok = co_await need_file_access(call, files, x.uid, x.channel); !ok)
    co_return ok;
  if (x.size > files.bytes_max) {
    call.options.counters->add(counter::file_limits_reached);
    co_return api_error{413, "file_too_large",
                        "a file can have at most "
                          + std::to_string(files.bytes_max) + " bytes"};
  }
  if (!acts_for_user(x.uid))
    co_return result<void, api_error>{};
  // An allow list must not keep its owner from uploading a profile picture.
  if (x.channel == files_channel_of({channel_type::person, x.uid})) {
    if (const auto ban = co_await check_bans(call, x.uid); ban != errc::none)
      co_return rejected_like_send(ban);
  } else if (auto ok = co_await need_right_to_write(call, x.uid, x.channel);
             !ok) {
    co_return ok;
  }
  co_return co_await charge_upload(call, files, x);
}

json_response sign_upload(http_call& call, upload_request x) {
  const auto& files = call.options.config->files;
  if (auto ok = co_await admit_upload(call, files, x); !ok)
    co_return ok.error();
  std::array<unsigned char, file_key_part_bytes> random{};
  if (RAND_bytes(random.data(), static_cast<int>(random.size())) != 1)
    co_return message_error_of(errc::unavailable);
  const auto key = new_file_key(x.uid, x.channel, x.content_type,
                                std::as_bytes(std::span{random}));
  const auto put = upload_of({key, x.size, x.content_type}, files,
                             call.options.port->external_ms());
  json_object headers;
  for (const auto& [name, value] : put.headers)
    headers.text(name, value);
  call.options.counters->add(counter::file_uploads);
  call.options.counters->add(counter::file_upload_bytes, x.size);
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
  const auto& files = call.options.config->files;
  if (auto ok = co_await need_file_access(call, files, x.uid, x.channel); !ok)
    co_return ok.error();
  std::vector<std::string> keys;
  keys.reserve(x.files.size());
  for (const auto& file : x.files)
    keys.push_back(file.key);
  const auto known
    = co_await files_of_channel(call, x.channel, std::move(keys));
  if (!known)
    co_return social_failure(call, known.error());
  const download_signer signer{files, call.options.port->external_ms()};
  std::vector<std::string> links;
  std::vector<std::string> rejected;
  for (const auto& file : x.files) {
    if (known->contains(file.key))
      links.push_back(json_object{}
                        .text("key", file.key)
                        .text("url", signer.url_of(file.key, file.name))
                        .end());
    else
      rejected.push_back(file.key);
  }
  call.options.counters->add(counter::file_links, links.size());
  call.options.counters->add(counter::file_keys_rejected, rejected.size());
  co_return json_object{}
    .array("files", links, std::identity{})
    .array("rejected_keys", rejected, json_text)
    .number("expires_in", download_period.count())
    .end();
}

file_check need_source_file(http_call& call, const file_options& files,
                            const file_forward_request& x) {
  if (auto ok = co_await need_file_access(call, files, x.uid, x.from); !ok)
    co_return ok;
  std::vector<std::string> keys{x.key};
  const auto known = co_await files_of_channel(call, x.from, std::move(keys));
  if (!known)
    co_return social_failure(call, known.error());
  if (known->empty())
    co_return api_error{404, "file_not_found",
                        "the key is not that of a file in from_channel_id"};
  co_return result<void, api_error>{};
}

/// The bucket gets no copy, so the call counts as an upload of 0 bytes.
json_response forward_file(http_call& call, file_forward_request x) {
  const auto& files = call.options.config->files;
  if (auto ok = co_await need_source_file(call, files, x); !ok)
    co_return ok.error();
  const upload_request as_upload{x.uid, x.to};
  if (auto ok = co_await admit_upload(call, files, as_upload); !ok)
    co_return ok.error();
  if (!shown_type_of(x.key, x.to)) {
    const auto put
      = keyed::put_row(keyed::forwarded_file_row{x.to, x.key, x.uid});
    const std::vector<command::any> one{put};
    const auto done = first_error(co_await call.propose(owner_of(put), one));
    if (!done)
      co_return social_failure(call, done.error());
    call.options.counters->add(counter::file_forwards);
  }
  co_return json_object{}.text("key", x.key).end();
}

http_answer describe_file_limits(const http_context& call) {
  const auto& files = call.options.config->files;
  return {200, json_object{}
                 .number("enabled", files.bucket_url.empty() ? 0 : 1)
                 .number("bytes_max", files.bytes_max)
                 .number("daily_bytes_max", files.daily_bytes_max)
                 .number("daily_uploads_max", files.daily_uploads_max)
                 .end()};
}

} // namespace

std::span<const route> file_routes() {
  static constexpr user_field upload_fields[]{
    {"channel_id"}, {"channel_type"}, {"size"}, {"content_type"}};
  static constexpr user_field link_fields[]{
    {"channel_id"}, {"channel_type"}, {"keys", 100}, {"names"}};
  static constexpr user_field forward_fields[]{{"channel_id"},
                                               {"channel_type"},
                                               {"from_channel_id"},
                                               {"from_channel_type"},
                                               {"key"}};
  static constexpr route rows[]{
    route::read("/file/limits", describe_file_limits)
      .for_users(user_access::own_data),
    route::write("/file/upload", steps<parse_upload, sign_upload>)
      .coded()
      .for_users(user_access::named_channel, upload_fields),
    route::write("/file/forward", steps<parse_file_forward, forward_file>)
      .coded()
      .for_users(user_access::named_channel, forward_fields),
    route::read("/file/link", steps<parse_link, sign_links>)
      .coded()
      .for_users(user_access::named_channel, link_fields),
  };
  return rows;
}

} // namespace jindou::actors::http
