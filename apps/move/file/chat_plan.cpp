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
    for (const auto& one : members_of(stage, x).all)
      members.push_back(one.uid);
  if (members.size() == 2 && x.member_count <= 2)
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
      if (x.time <= of.channel.truncated_at || of.channel.is_deleted)
        return tally.leave_out("messages of deleted or truncated channels");
      ++of.messages;
      of.first_time = std::min(of.first_time, x.time);
      of.last_time = x.time;
    });
}

} // namespace

wire::json_object body_about(const channel_key& x) {
  wire::json_object res;
  res.text("channel_id", x.id).number("channel_type", x.type);
  return res;
}

wire::json_object chat_plan::body() const {
  return body_about(target);
}

channel_key chat_plan::named_by(std::string_view uid) const {
  return is_group() ? target
                    : channel_key{target.type, peer_channel_id(target, uid)};
}

std::vector<chat_plan> plan_chats(item_stage& stage, import_tally& tally) {
  std::vector<chat_plan> res;
  each_staged<staged_channel>(stage, stage_key(stage_kind::channel),
                              [&](const staged_channel& x) {
                                chat_plan plan{x, target_of(stage, x)};
                                count_messages(stage, plan, tally);
                                if (x.is_deleted)
                                  tally.leave_out("deleted channels");
                                else
                                  claim_target(stage, plan, tally);
                                res.push_back(std::move(plan));
                              });
  std::ranges::stable_sort(res, {}, &chat_plan::last_time);
  return res;
}

void each_message(item_stage& stage, const chat_plan& of,
                  const std::function<void(const staged_message&)>& visit) {
  if (of.messages != 0)
    each_staged<staged_message>(
      stage, stage_key(stage_kind::message, {of.channel.source}),
      [&](const staged_message& x) {
        if (x.time > of.channel.truncated_at)
          visit(x);
      });
}

listed_members members_of(item_stage& stage, const staged_channel& of) {
  listed_members res;
  each_staged<staged_member>(
    stage, stage_key(stage_kind::member, {of.source}),
    [&res](const staged_member& one) { res.all.push_back(one); });
  // The users who name a channel are its members, also without an item.
  for (const auto& uid : of.members)
    if (!stage.find(stage_key(stage_kind::member, {of.source, uid})))
      res.all.push_back({uid});
  res.is_whole = of.has_member_count ? res.all.size() >= of.member_count
                                     : !res.all.empty();
  std::erase_if(res.all, [](const auto& x) { return x.is_only_invited; });
  for (auto& x : res.all)
    x.is_banned = x.is_banned || std::ranges::binary_search(of.banned, x.uid);
  std::ranges::sort(res.all, {}, &staged_member::uid);
  return res;
}

message_id id_of_message(const chat_plan& in, std::string_view id) {
  const auto hash
    = hash64{}.add(in.channel.source).add(std::uint8_t{0}).add(id).value();
  return std::max<message_id>(hash >> 1U, 1);
}

} // namespace jindou::moving
