#include "apps/move/file/merge/group_changes.hpp"

#include "messages/chat/groups/tables/social_tables.hpp"

#include <map>

namespace jindou::moving {

namespace {

/// The limit of /channel/silence.
constexpr std::size_t silenced_members_max = 1'000;

class group_changes {
public:
  group_changes(import_run& run, const chat_plan& chat,
                const listed_members& members, const channel_on_node& found)
      : run_(run),
        chat_(chat),
        owner_(owner_of_chat(chat)),
        found_(found),
        is_whole_(members.is_whole),
        members_(uids_in(field(found.lists, "subscribers"))),
        admins_(uids_in(field(found.profile, "admin_uids"))),
        denied_(uids_in(field(found.lists, "denylist"))) {
    for (const auto& x : members.all)
      listed_[x.uid] = &x;
  }

  /// Removals come first, so that a failure never lets them read more.
  node_requests run() {
    uid_changes added;
    uid_changes removed;
    for (const auto& uid : users_beside(members_))
      change_member(uid, added, removed);
    removed.add_requests(requests_, "/channel/subscriber_remove", chat_.target,
                         "subscribers");
    add_settings();
    added.add_requests(requests_, "/channel/subscriber_add", chat_.target,
                       "subscribers");
    add_bans();
    for (const auto& uid : members_)
      if (listed_.contains(uid))
        run_.stage.mark(member_mark_key(chat_, uid), stage_mark::is_member);
    return std::move(requests_);
  }

private:
  /// Returns the listed members, and `on_node` if the list is whole. An erased
  /// user who is on the node has come back since, and the file says nothing
  /// about that.
  uid_set users_beside(const uid_set& on_node) const {
    auto res = is_whole_ ? on_node : uid_set{};
    std::erase_if(res, [this](const auto& uid) { return run_.is_erased(uid); });
    for (const auto& [uid, member] : listed_)
      res.insert(uid);
    return res;
  }

  std::optional<write_effect> decide(std::string_view name,
                                     std::string_view uid, fact_wish x) {
    x.key = fact_key({owner_.key, name, uid});
    return run_.ledger.decide(owner_, x);
  }

  void change_member(const std::string& uid, uid_changes& added,
                     uid_changes& removed) {
    const auto is_listed = listed_.contains(uid);
    const auto effect
      = decide("member", uid,
               {0, "members", "removed members", value_of_flag(is_listed),
                value_of_flag(members_.contains(uid))});
    if (!effect)
      return;
    (is_listed ? added : removed).add(uid, *effect);
    if (is_listed)
      members_.insert(uid);
    else
      members_.erase(uid);
  }

  void add_settings() {
    auto body = chat_.body();
    std::vector<write_effect> effects;
    if (number_in(found_.lists, "exists") == 0) {
      // Stream's default lets members leave.
      body.number("members_leave", 1);
      // A stored list of names would outlast the erasure of these users.
      if (chat_.channel.name.empty() && !chat_.channel.is_public)
        body.json("labels", R"(["named-by-members"])");
      effects.push_back({"groups"});
    } else {
      run_.tally.keep("groups");
    }
    add_visibility(body, effects);
    add_roles(body, effects);
    if (!effects.empty())
      requests_.push_back({"/channel/set", body.end(), std::move(effects)});
  }

  void add_visibility(wire::json_object& body,
                      std::vector<write_effect>& effects) {
    const auto is_public = chat_.channel.is_public;
    const auto was_public = number_in(found_.profile, "public_read") != 0;
    const auto effect
      = decide("public", {},
               {0, "public groups, made from livestreams",
                "groups that are no longer public", value_of_flag(is_public),
                value_of_flag(was_public)});
    if (is_public && (effect || was_public))
      run_.log.note(owner_.name
                    + " is public, because it is a livestream without a team");
    if (!effect)
      return;
    body.number("public_read", is_public ? 1 : 0)
      .number("public_write", is_public ? 1 : 0);
    effects.push_back(*effect);
  }

  /// The creator of a channel is its owner only as a member.
  void add_roles(wire::json_object& body, std::vector<write_effect>& effects) {
    auto owner = text_in(found_.profile, "owner_uid");
    const auto before = effects.size();
    if (const auto& creator = chat_.channel.owner;
        listed_.contains(creator) && members_.contains(creator))
      if (const auto x
          = decide("owner", {}, {0, "owners", {}, creator, owner})) {
        body.text("owner", owner = creator);
        effects.push_back(*x);
      }
    for (const auto& uid : users_beside(admins_))
      if (uid != owner)
        change_admin(uid, effects);
    std::erase_if(admins_, [&](const auto& uid) {
      return uid == owner || !members_.contains(uid);
    });
    if (effects.size() != before)
      body.array("admins", admins_, wire::json_string);
  }

  void change_admin(const std::string& uid,
                    std::vector<write_effect>& effects) {
    const auto i = listed_.find(uid);
    const auto is_admin
      = i != listed_.end() && i->second->is_admin && members_.contains(uid);
    const auto effect
      = decide("admin", uid,
               {0, "administrators", "removed administrators",
                value_of_flag(is_admin), value_of_flag(admins_.contains(uid))});
    if (!effect)
      return;
    if (is_admin && admins_.size() >= keyed::role_row::administrators_max)
      return run_.tally.leave_out("roles beyond 100 administrators of a group");
    if (is_admin)
      admins_.insert(uid);
    else
      admins_.erase(uid);
    effects.push_back(*effect);
  }

  /// An export has only the bans of members, so it says nothing about others.
  void add_bans() {
    const auto& banned = chat_.channel.banned;
    auto all = chat_.channel.has_banned && is_whole_ ? users_beside(denied_)
                                                     : users_beside({});
    all.insert(banned.begin(), banned.end());
    uid_changes added;
    uid_changes removed;
    for (const auto& uid : all) {
      const auto i = listed_.find(uid);
      const auto is_banned = i != listed_.end()
                               ? i->second->is_banned
                               : std::ranges::binary_search(banned, uid);
      if (run_.is_erased(uid))
        continue;
      const auto x = decide("ban", uid,
                            {0, "bans", "ended bans", value_of_flag(is_banned),
                             value_of_flag(denied_.contains(uid))});
      if (x && !(is_banned && add_silence(uid, *x)))
        (is_banned ? added : removed).add(uid, *x);
    }
    added.add_requests(requests_, "/channel/blacklist_add", chat_.target,
                       "uids");
    removed.add_requests(requests_, "/channel/blacklist_remove", chat_.target,
                         "uids");
  }

  /// As in Stream, a banned member can still read.
  bool add_silence(const std::string& uid, const write_effect& effect) {
    if (!members_.contains(uid))
      return false;
    if (denied_.size() >= silenced_members_max) {
      members_.erase(uid);
      run_.tally.leave_out("conversations of banned members beyond 1000 of a "
                           "group, who are on its deny list");
      return false;
    }
    denied_.insert(uid);
    requests_.push_back(
      {"/channel/silence",
       chat_.body().text("member_uid", uid).number("silenced", 1).end(),
       {effect}});
    return true;
  }

  import_run& run_;
  const chat_plan& chat_;
  fact_owner owner_;
  const channel_on_node& found_;
  bool is_whole_;
  std::map<std::string, const staged_member*> listed_;
  /// The lists of the node, with the changes so far.
  uid_set members_;
  uid_set admins_;
  uid_set denied_;
  node_requests requests_;
};

} // namespace

node_requests changes_of_group(import_run& run, const chat_plan& chat,
                               const listed_members& members,
                               const channel_on_node& found) {
  return group_changes{run, chat, members, found}.run();
}

} // namespace jindou::moving
