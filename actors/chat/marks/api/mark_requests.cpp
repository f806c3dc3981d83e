#include "actors/chat/marks/api/mark_requests.hpp"

#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/wire/strict_payload.hpp"

#include <algorithm>
#include <cstdint>

namespace jindou::actors::http {

namespace {

message_seq read_marked_seq(json_fields& x, std::string_view name) {
  return static_cast<message_seq>(x.number(name, 0, INT64_MAX));
}

asked_mark read_asked_mark(json_fields& x, const std::string& uid) {
  asked_mark res{read_stored_channel(x), {}, read_marked_seq(x, "read_seq")};
  res.delivered_seq
    = std::max(res.read_seq, read_marked_seq(x, "delivered_seq"));
  const auto& [type, id] = res.named;
  x.refuse_if(type == 0, "channel_type must not be 0");
  if (!is_command_channel(id)
      && (type != channel_type::person || id.find('@') == std::string::npos))
    res.channel = stored_channel(res.named, uid, channel_use::read);
  return res;
}

/// An invalid element gets no stored id, so the response lists it as rejected.
asked_mark read_listed_mark(json_fields& x, const std::string& uid) {
  auto res = read_asked_mark(x, uid);
  if (x.skip_fault())
    res.channel = {};
  return res;
}

} // namespace

marks_request parse_marks(json_fields& x) {
  marks_request res{parse_uid(x)};
  const auto has = [all = x.members()](std::string_view name) {
    return std::ranges::count(all, name, &json_fields::member::name) != 0;
  };
  auto all = x.objects("channels");
  res.is_list = !all.empty() || (has("channels") && !has("channel_id"));
  if (!res.is_list) {
    res.marks.push_back(read_asked_mark(x, res.uid));
    return res;
  }
  x.refuse_if(!read_channel(x).id.empty() || read_marked_seq(x, "read_seq") != 0
                || read_marked_seq(x, "delivered_seq") != 0,
              "give either channels, or the fields of one channel");
  x.refuse_if(all.size() > marks_request::marks_max,
              "field channels has more than 100 elements");
  for (std::size_t i = 0; i < all.size() && x.good(); ++i)
    res.marks.push_back(read_listed_mark(all[i], res.uid));
  return res;
}

result<std::vector<asked_mark>> parse_mark_command(std::string_view payload,
                                                   const std::string& uid) {
  constexpr std::int64_t command_type = wire::command_payload_type;
  constexpr std::string_view name = "markRead";
  json_fields x{payload};
  if (x.number("type", 0, command_type) != command_type
      || x.text("cmd", name.size()) != name)
    return errc::unsupported;
  x.act_for(uid);
  auto param = x.object("param");
  auto res = parse_marks(param).marks;
  if (!x.good())
    return errc::forbidden_payload;
  std::erase_if(res, [](const auto& one) { return one.channel.id.empty(); });
  return res;
}

channel_key parse_receipts(json_fields& x) {
  auto res = read_channel_of_user(x);
  x.refuse_if(is_command_channel(res.id), "channel_id must not end in ____cmd");
  return res;
}

} // namespace jindou::actors::http
