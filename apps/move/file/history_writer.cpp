#include "apps/move/file/history_writer.hpp"

#include "apps/move/file/message_writer.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/tables/social_tables.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace jindou::moving {

namespace {

/// So many of the longest uids fit into one request.
constexpr std::size_t uids_per_request = 2'000;

using node_requests = std::vector<node_request>;

void add_list_requests(node_requests& to, const char* path,
                       const wire::json_object& body, const char* name,
                       std::span<const std::string> uids) {
  while (!uids.empty()) {
    const auto some = uids.first(std::min(uids.size(), uids_per_request));
    uids = uids.subspan(some.size());
    to.push_back(
      {path,
       wire::json_object{body}.array(name, some, wire::json_string).end()});
  }
}

/// An empty value must not replace one that the node has.
wire::json_object with_profile(wire::json_object body, const auto& of) {
  if (!of.name.empty())
    body.text("name", of.name);
  if (!of.logo.empty())
    body.text("logo", of.logo);
  return body;
}

node_requests requests_of_user(const staged_user& x, import_tally& tally) {
  wire::json_object body;
  body.text("channel_id", x.id).number("channel_type", channel_type::person);
  node_requests res;
  if (!x.name.empty() || !x.logo.empty())
    res.push_back({"/channel/profile", with_profile(body, x).end()});
  add_list_requests(res, "/channel/blacklist_add", body, "uids", x.blocked);
  if (x.is_banned)
    res.push_back({"/channel/flags", body.number("ban", 1).end()});
  tally.keep("users");
  tally.keep("bans and blocks", x.blocked.size() + (x.is_banned ? 1 : 0));
  return res;
}

class history_writer {
public:
  explicit history_writer(const history_writing& to) : to_(to) {
    // nop
  }

  void write_users() {
    const auto prefix = stage_key(stage_kind::user);
    const auto total = count_keys(prefix);
    std::uint64_t done = 0;
    each_staged<staged_user>(to_.stage, prefix, [&](const staged_user& x) {
      to_.sink.send(requests_of_user(x, to_.tally));
      to_.progress("users", ++done, total);
    });
    to_.sink.wait();
  }

  void write_members(const std::vector<chat_plan>& chats) {
    std::uint64_t done = 0;
    for (const auto& x : chats) {
      const auto members = members_of(x);
      auto requests = x.target.type == channel_type::group
                        ? group_requests(x, members)
                        : person_requests(x, members);
      if (x.stored == 0 && !x.is_finished()) {
        to_.sink.send(std::move(requests));
        add_conversations(x, members);
      }
      to_.progress("chats", ++done, chats.size());
    }
    send_conversations();
    to_.sink.wait();
  }

  void write_messages(const std::vector<chat_plan>& chats) {
    std::uint64_t done = 0;
    std::uint64_t total = 0;
    for (const auto& x : chats)
      total += x.messages;
    message_writer out{to_.stage, to_.sink, to_.tally, to_.now};
    for (const auto& x : chats)
      out.write(x, [&] { to_.progress("messages", ++done, total); });
    out.flush();
    to_.sink.wait();
    to_.tally.leave_out(
      "reactions to messages that are gone, and all but a user's newest",
      count_keys(stage_key(stage_kind::reaction))
        - to_.tally.kept("reactions"));
  }

  /// This comes last, because a frozen group takes no pin of a user.
  void close_groups(const std::vector<chat_plan>& chats) {
    for (const auto& x : chats)
      if (x.target.type == channel_type::group && !x.is_finished()
          && (x.channel.is_frozen || x.channel.is_closed))
        to_.sink.send({{"/channel/set", x.body().number("frozen", 1).end()}});
    to_.sink.wait();
  }

private:
  std::uint64_t count_keys(const std::string& prefix) {
    std::uint64_t res = 0;
    to_.stage.each(prefix, [&res](auto, auto) { ++res; });
    return res;
  }

  /// The users who name a channel are its members, also without an item.
  std::vector<staged_member> members_of(const chat_plan& x) {
    std::vector<staged_member> res;
    each_staged<staged_member>(
      to_.stage, stage_key(stage_kind::member, {x.channel.source}),
      [&res](const staged_member& one) { res.push_back(one); });
    for (const auto& uid : x.channel.members)
      if (!to_.stage.find(
            stage_key(stage_kind::member, {x.channel.source, uid})))
        res.push_back({uid});
    for (auto& one : res)
      one.is_banned = one.is_banned
                      || std::ranges::binary_search(x.channel.banned, one.uid);
    to_.tally.keep("members", res.size());
    to_.tally.keep("read positions",
                   std::ranges::count_if(
                     res, [](const auto& one) { return one.read_at != 0; }));
    return res;
  }

  node_requests person_requests(const chat_plan& x,
                                const std::vector<staged_member>& members) {
    const auto& of = x.channel;
    to_.tally.keep("one-to-one chats");
    if (!of.name.empty() || !of.logo.empty() || of.is_frozen || of.is_closed
        || std::ranges::any_of(members, &staged_member::is_banned))
      to_.tally.leave_out(
        "names, pictures, freezes and bans of one-to-one chats");
    return {};
  }

  /// The roles of a group. Its creator is the owner only as a member.
  std::string group_body(const chat_plan& x,
                         const std::vector<staged_member>& members) {
    auto res = with_profile(x.body(), x.channel);
    std::vector<std::string> admins;
    for (const auto& one : members) {
      if (one.uid == x.channel.owner) {
        res.text("owner", one.uid);
        to_.tally.keep("owners and administrators");
      } else if (one.is_admin
                 && admins.size() < keyed::role_row::administrators_max) {
        admins.push_back(one.uid);
      } else if (one.is_admin) {
        to_.tally.leave_out("roles beyond 100 administrators of a group");
      }
    }
    to_.tally.keep("owners and administrators", admins.size());
    if (!admins.empty())
      res.array("admins", admins, wire::json_string);
    return res.end();
  }

  /// As in Stream, a banned member can still read.
  node_requests group_requests(const chat_plan& x,
                               const std::vector<staged_member>& members) {
    node_requests res{{"/channel/set", group_body(x, members)}};
    std::vector<std::string> uids;
    uids.reserve(members.size());
    for (const auto& one : members)
      uids.push_back(one.uid);
    add_list_requests(res, "/channel/subscriber_add", x.body(), "subscribers",
                      uids);
    auto strangers = x.channel.banned;
    for (const auto& one : members) {
      if (!one.is_banned)
        continue;
      std::erase(strangers, one.uid);
      res.push_back(
        {"/channel/silence",
         x.body().text("member_uid", one.uid).number("silenced", 1).end()});
      to_.tally.keep("bans and blocks");
    }
    add_list_requests(res, "/channel/blacklist_add", x.body(), "uids",
                      strangers);
    to_.tally.keep("bans and blocks", strangers.size());
    to_.tally.keep("groups");
    return res;
  }

  /// The members of a group get their conversations when they are added.
  void add_conversations(const chat_plan& x,
                         const std::vector<staged_member>& members) {
    std::vector<std::uint64_t> times;
    const auto seq_at = [&](std::uint64_t time) {
      if (times.empty())
        each_message(to_.stage, x, [&times](auto, const auto& one) {
          times.push_back(one.time);
        });
      return static_cast<message_seq>(std::ranges::upper_bound(times, time)
                                      - times.begin());
    };
    for (const auto& one : members) {
      auto row = x.body().text("uid", one.uid);
      if (one.read_at != 0 || one.cleared_at != 0)
        row
          .number("readed_to_msg_seq",
                  one.read_at != 0 ? seq_at(one.read_at) : x.messages)
          .number("deleted_at_msg_seq", seq_at(one.cleared_at));
      else if (x.target.type == channel_type::group)
        continue;
      conversations_.push_back(row.end());
      if (conversations_.size() == uids_per_request)
        send_conversations();
    }
  }

  void send_conversations() {
    if (!conversations_.empty())
      to_.sink.send({{"/import/conversations",
                      wire::json_object{}
                        .array("conversations", conversations_, std::identity{})
                        .end()}});
    conversations_.clear();
  }

  const history_writing& to_;
  std::vector<std::string> conversations_;
};

} // namespace

void write_history(const history_writing& to,
                   const std::vector<chat_plan>& chats) {
  history_writer out{to};
  out.write_users();
  out.write_members(chats);
  out.write_messages(chats);
  out.close_groups(chats);
}

} // namespace jindou::moving
