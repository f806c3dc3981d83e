#include "apps/move/file/chat_plan.hpp"

#include "apps/move/file/item_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/hash.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

namespace jindou::moving {

namespace {

/// Stream gives such an id to a channel that its members name.
constexpr std::string_view distinct_id_start = "!members-";

channel_key target_of(item_stage& stage, const staged_channel& x) {
  auto members = x.members;
  if (x.id.starts_with(distinct_id_start))
    each_staged<staged_member>(stage, stage_key(stage_kind::member, {x.source}),
                               [&](const staged_member& one) {
                                 if (members.size() <= 2)
                                   members.push_back(one.uid);
                               });
  if (members.size() == 2)
    return {channel_type::person, person_channel_id(members[0], members[1])};
  if (!x.id.empty())
    return {channel_type::group, x.id};
  return {channel_type::group,
          fmt::format("members-{:016x}", hash64{}.add(x.source).value())};
}

void claim_target(item_stage& stage, const chat_plan& x, import_tally& tally) {
  const auto key
    = stage_key(stage_kind::chat, {sortable(x.target.type), x.target.id});
  if (stage.add(key, packed(staged_note{x.channel.line})))
    return;
  const auto other = unpacked<staged_note>(stage.find(key).value_or("")).line;
  tally.reject(
    x.channel.line,
    fmt::format("this channel and the one in line {} would both become "
                "the chat {}. Give one of them another id",
                other, in_quotes(x.target.id)));
}

void count_messages(item_stage& stage, chat_plan& of, import_tally& tally) {
  each_staged<staged_message>(
    stage, stage_key(stage_kind::message, {of.channel.source}),
    [&](const staged_message& x) {
      if (x.time <= of.channel.truncated_at)
        return tally.leave_out("messages of deleted or truncated channels");
      ++of.messages;
      of.last_time = x.time;
    });
}

} // namespace

wire::json_object chat_plan::body() const {
  wire::json_object res;
  res.text("channel_id", target.id).number("channel_type", target.type);
  return res;
}

std::vector<chat_plan> plan_chats(item_stage& stage, import_tally& tally) {
  std::vector<chat_plan> res;
  each_staged<staged_channel>(stage, stage_key(stage_kind::channel),
                              [&](const staged_channel& x) {
                                chat_plan plan{x, target_of(stage, x)};
                                count_messages(stage, plan, tally);
                                if (x.truncated_at == staged_message::no_time)
                                  return tally.leave_out("deleted channels");
                                claim_target(stage, plan, tally);
                                res.push_back(std::move(plan));
                              });
  std::ranges::stable_sort(res, {}, &chat_plan::last_time);
  return res;
}

void each_message(
  item_stage& stage, const chat_plan& of,
  const std::function<void(message_seq, const staged_message&)>& visit) {
  message_seq seq = 0;
  each_staged<staged_message>(
    stage, stage_key(stage_kind::message, {of.channel.source}),
    [&](const staged_message& x) {
      if (x.time > of.channel.truncated_at)
        visit(++seq, x);
    });
}

message_id id_of_message(const chat_plan& in, message_seq seq,
                         const staged_message& x) {
  auto hash = hash64{}.add(in.channel.source).add(std::uint8_t{0});
  hash.add(x.id.empty() ? '\1' + std::to_string(seq) : x.id);
  return std::max<message_id>(hash.value() >> 1U, 1);
}

} // namespace jindou::moving
