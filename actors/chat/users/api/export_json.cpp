#include "actors/chat/users/api/export_json.hpp"

#include "actors/chat/history/api/message_json.hpp"
#include "actors/chat/streams/api/stream_json.hpp"
#include "messages/chat/groups/labels.hpp"
#include "messages/tables/feature_rows.hpp"

#include <array>

namespace jindou::actors::http {

namespace {

/// Returns the line of each kind of record.
struct export_line {
  std::string_view uid;

  static json_object begin(std::string_view type) {
    return json_object{}.text("type", type);
  }

  static std::string_view name_of_list(command::list x) {
    constexpr std::array names{"subscribers", "denylist", "allowlist"};
    return names[static_cast<std::size_t>(x)];
  }

  std::string operator()(const exported_user& x) const {
    return begin("user")
      .text("uid", uid)
      .text("created_at", time_text(x.created))
      .end();
  }

  std::string operator()(const exported_device& x) const {
    return begin("device")
      .number("device_flag", x.flag)
      .number("device_level", static_cast<unsigned>(x.level))
      .number("has_token", x.has_token ? 1 : 0)
      .text("updated_at", time_text(x.updated))
      .end();
  }

  std::string operator()(const exported_conversation& x) const {
    return begin("conversation")
      .members_of(channel_json(x.view.channel).end())
      .number("commands", x.kind)
      .number("read_to_seq", x.view.read_to)
      .number("deleted_at_seq", x.view.deleted_at)
      .text("updated_at", time_text(x.view.updated))
      .end();
  }

  std::string operator()(const exported_membership& x) const {
    auto res = begin("membership");
    res.members_of(channel_json(x.channel).end())
      .text("list", name_of_list(x.list))
      .text("created_at", time_text(x.since));
    using namespace command::channel_flags;
    for (const auto& one : group_flags)
      if ((x.flags & one.bit & (frozen | switches | chat_send_ban)) != 0)
        res.number(one.name, 1);
    if (x.slow_seconds != 0)
      res.number("slow_seconds", x.slow_seconds);
    add_labels(res, x.labels);
    return res.end();
  }

  std::string operator()(const exported_settings& x) const {
    using namespace command::channel_flags;
    auto has
      = [&x](std::uint32_t flag) { return (x.flags & flag) != 0 ? 1U : 0U; };
    return begin("settings")
      .number("ban", has(ban))
      .number("disband", has(disband))
      .number("send_ban", has(send_ban))
      .number("allow_stranger", has(allow_stranger))
      .end();
  }

  std::string operator()(const exported_list_entry& x) const {
    return begin("list_entry")
      .text("list", name_of_list(x.list))
      .text("uid", x.member.uid)
      .text("created_at", time_text(x.member.since))
      .end();
  }

  std::string operator()(const exported_message& x) const {
    auto res = begin("message");
    res.members_of(sent_message_json(x.channel, x.message));
    if (!x.streams.empty())
      res.members_of(streams_json(x.message.body.client_msg_no, x.streams,
                                  stream_detail::full));
    return res.end();
  }

  std::string operator()(const exported_file& x) const {
    return begin("file").text("key", x.key).number("size", x.size).end();
  }

  /// Each column is a member. A channel is shown as in the other lines.
  std::string operator()(const exported_feature_row& x) const {
    using keyed::content;
    auto res = begin(x.of->name);
    const auto columns = x.of->columns();
    for (std::size_t i = 0; i < columns.size(); ++i) {
      if (!columns[i].is_exported)
        continue;
      if (i + 1 < columns.size() && columns[i + 1].holds == content::channel_id)
        res.members_of(channel_json(keyed::channel_in(x.values, ++i)).end());
      else if (const auto* text = std::get_if<std::string>(&x.values[i]))
        res.text(columns[i].name, *text);
      else if (columns[i].holds == content::change_time)
        res.text(columns[i].name, time_text(number_in(x.values[i])));
      else
        res.number(columns[i].name, number_in(x.values[i]));
    }
    return res.end();
  }

  static std::uint64_t number_in(const keyed::value& x) {
    return static_cast<std::uint64_t>(std::get<std::int64_t>(x));
  }
};

} // namespace

std::string export_lines(std::string_view uid, const export_page& page) {
  std::string res;
  for (const auto& x : page.records)
    res.append(std::visit(export_line{uid}, x)).push_back('\n');
  auto last = export_line::begin(page.next ? "more" : "end");
  if (page.next)
    last.text("cursor", to_string(*page.next));
  res.append(last.end()).push_back('\n');
  return res;
}

} // namespace jindou::actors::http
