#include "actors/http/webhooks/offline_body.hpp"

#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/dialects.hpp"

#include <boost/beast/zlib/deflate_stream.hpp>

#include <algorithm>

namespace jindou::actors::webhooks {

namespace {

/// Returns `text` in gzip format (RFC 1952): a header without file name or
/// time, the deflated data, and the CRC and size of `text`.
std::string gzipped(std::string_view text) {
  namespace zlib = boost::beast::zlib;
  constexpr std::string_view head{"\x1f\x8b\x08\0\0\0\0\0\0\xff", 10};
  constexpr std::size_t tail_bytes = 8;
  auto capacity = zlib::deflate_upper_bound(text.size());
  std::string res{head};
  res.resize(head.size() + capacity + tail_bytes);
  zlib::z_params io;
  io.next_in = text.data();
  io.avail_in = text.size();
  io.next_out = res.data() + head.size();
  io.avail_out = capacity;
  boost::beast::error_code end_of_stream;
  zlib::deflate_stream{}.write(io, zlib::Flush::finish, end_of_stream);
  auto* tail = static_cast<std::byte*>(io.next_out);
  store_le(tail, crc32_of(text));
  store_le(tail + 4, static_cast<std::uint32_t>(text.size()));
  res.resize(head.size() + io.total_out + tail_bytes);
  return res;
}

} // namespace

std::string offline_message_json(const option_values& options,
                                 const channel_key& channel,
                                 std::string_view sent_id,
                                 const stored_message& x) {
  if (has_rule(options, dialect_rule::webhook_has_stored_id))
    return http::sent_message_json(channel, x);
  return http::sent_message_json({channel.type, std::string{sent_id}}, x);
}

std::string offline_body(std::string_view message,
                         const std::vector<std::string_view>& uids,
                         const option_values& options, node_id source) {
  const std::size_t plain_max = options.channel.subscriber_compress_of_count;
  auto list = http::json_array(uids, http::json_text);
  http::json_object more;
  if (plain_max == 0 || uids.size() <= plain_max) {
    more.json("to_uids", list);
  } else {
    if (!has_rule(options, dialect_rule::offline_has_no_empty_list))
      more.json("to_uids", "[]");
    more.text("compress", "gzip").base64("compress_to_uids", gzipped(list));
  }
  std::string res{message};
  res.back() = ','; // Merge the two JSON objects into one.
  res.append(more.number("source_id", source).end(), 1);
  return res;
}

void add_muted_uids(std::string& body, std::vector<std::string> uids,
                    const std::vector<std::string>& muting) {
  std::erase_if(uids, [&muting](const std::string& uid) {
    return !std::ranges::binary_search(muting, uid);
  });
  if (uids.empty())
    return;
  body.back() = ',';
  body.append(
    http::json_object{}.array("muted_uids", uids, http::json_text).end(), 1);
}

} // namespace jindou::actors::webhooks
