#include "apps/move/file/stream_format.hpp"

#include "apps/move/file/stream_content.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/hash.hpp"
#include "messages/basics/notes_id.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <algorithm>

namespace jindou::moving {

namespace {

bool is_one_of(std::string_view x,
               std::initializer_list<std::string_view> all) {
  return std::ranges::find(all, x) != all.end();
}

/// An id has no control character, so no two channels get the same source.
std::string source_of(std::string_view type, std::string_view id,
                      const std::vector<std::string>& members) {
  return fmt::format("{}\x01{}\x01{}", type, id, fmt::join(members, "\x01"));
}

class item_stager {
public:
  item_stager(item_fields& x, const item_place& at, item_stage& stage,
              import_tally& tally, std::uint64_t now)
      : x_(x), at_(at), stage_(stage), tally_(tally), now_(now) {
    // nop
  }

  void user() {
    staged_user res{std::string{x_.needed_id("id")}};
    if (!is_login_uid(res.id) || res.id == well_known::system_uid)
      x_.reject_if(
        true,
        fmt::format(
          "the user {} could never log in: {}. Replace the id in all items",
          in_quotes(res.id), uid_rule_text));
    res.is_deleted = x_.time("deleted_at") != 0;
    const auto is_deactivated = x_.time("deactivated_at") != 0;
    res.is_banned = read_ban() || res.is_deleted || is_deactivated;
    if (!res.is_deleted)
      read_profile(res);
    read_privacy(res);
    if (!is_one_of(x_.id("role"), {"", "user"}))
      tally_.leave_out("roles of users outside a channel");
    add_once(stage_key(stage_kind::user, {res.id}), packed(res), "user",
             res.id);
  }

  void channel() {
    staged_channel res{
      {}, at_.line, std::string{x_.id("id")}, named_users("member_ids")};
    res.type = x_.needed_id("type");
    res.source = source_of(res.type, res.id, res.members);
    x_.reject_if(res.id.empty() == res.members.empty(),
                 "a channel needs either id or member_ids");
    x_.reject_if(
      !res.id.empty()
        && (!is_login_uid(res.id)
            || !ticket_of_notes({channel_type::group, res.id}).empty()),
      "channel.id must not contain @, # or &, nor end in ____cmd or ____notes");
    res.owner = named_user(x_.id("created_by"));
    read_profile(res);
    res.banned = named_users("banned_users");
    res.truncated_at = x_.time("truncated_at");
    res.is_deleted = x_.time("deleted_at") != 0;
    res.is_frozen = x_.flag("frozen");
    res.is_closed = x_.flag("disabled") || res.is_deleted;
    // Every user reads a livestream, unless it belongs to a team.
    const auto has_team = !x_.id("team").empty();
    res.is_public = res.type == "livestream" && !has_team && !res.is_closed;
    if (has_team)
      tally_.leave_out("teams of channels, which only their members can read");
    res.has_banned = x_.has("banned_users");
    res.has_member_count = x_.has("member_count");
    res.member_count = x_.count("member_count");
    add_once(stage_key(stage_kind::channel, {res.source}), packed(res),
             "channel", res.id);
  }

  void member() {
    const auto source = named_channel();
    staged_member res{named_user(x_.needed_id("user_id"))};
    const auto listed = x_.ids("channel_member_ids");
    x_.reject_if(!listed.empty()
                   && !std::ranges::binary_search(listed, res.uid),
                 "member.user_id is not among its channel_member_ids");
    const auto role = x_.id("channel_role");
    const auto is_moderator
      = is_one_of(role, {"channel_moderator", "moderator", "admin", "owner"});
    res.is_admin = x_.flag("is_moderator") || is_moderator;
    if (!is_moderator && !is_one_of(role, {"", "channel_member", "member"}))
      tally_.leave_out("custom roles of members");
    res.is_banned = read_ban();
    res.read_at = x_.time("last_read");
    res.cleared_at = x_.time("hide_messages_before");
    res.is_muted = x_.flag("notifications_muted");
    // A hidden chat returns with its next message, as an archived one does
    // here.
    const auto is_hidden = x_.flag("hide_channel");
    res.is_archived = x_.time("archived_at") != 0 || is_hidden;
    // The users who name a channel are its members in any case.
    res.is_only_invited = is_only_invited() && listed.empty();
    if (res.is_only_invited)
      tally_.leave_out("members who have not accepted their invitation");
    add_once(stage_key(stage_kind::member, {source, res.uid}), packed(res),
             "member", res.uid);
  }

  void message() {
    const auto source = named_channel();
    staged_message res{std::string{x_.id("id")}, at_.offset,
                       named_user(x_.needed_id("user"))};
    const auto time = x_.time("created_at");
    res.time = time == 0 ? staged_message::no_time : time;
    read_state(res);
    res.mentioned = named_users("mentioned_users_ids");
    res.reaction_count = x_.count("reaction_count");
    auto uploads = read_content(x_, res, tally_);
    if (res.id.empty())
      res.id = id_from_content(source, res);
    else
      declare(mark_key(res.id), "message", res.id);
    const auto is_restricted = !x_.ids("restricted_visibility").empty();
    if (x_.flag("shadowed") || is_restricted)
      return tally_.leave_out("messages that only some members may see");
    if (res.is_deleted)
      uploads.clear();
    add_message(source, std::move(res), std::move(uploads));
  }

  void reaction() {
    const auto id = named_message(x_.needed_id("message_id"));
    const staged_reaction res{named_user(x_.needed_id("user_id")),
                              read_reaction_emoji(x_), x_.time("created_at")};
    stage_.mark(mark_key(id), stage_mark::has_reactions);
    stage_.add(stage_key(stage_kind::reaction, {id, res.uid, sortable(res.time),
                                                sortable(at_.offset)}),
               packed(res));
  }

private:
  void add_message(const std::string& source, staged_message x,
                   std::vector<staged_upload> uploads) {
    const auto place = sortable(at_.offset);
    // Of messages with the same time, a reply must follow its parent.
    const auto key
      = stage_key(stage_kind::message,
                  {source, sortable(x.time), x_.rest_of_time("created_at"),
                   x.parent.empty() ? "0" : "1", place});
    if (!uploads.empty())
      x.upload = std::move(uploads.front());
    while (++x.parts < uploads.size()) {
      staged_message part{id_of_part(x.id, x.parts), x.offset, x.uid, x.time};
      part.upload = std::move(uploads[x.parts]);
      stage_.add(key + sortable(x.parts), packed(part));
    }
    --x.parts;
    stage_.add(key, packed(x));
    if (x.pinned_at != 0)
      stage_.add(
        stage_key(stage_kind::pin, {source, sortable(x.pinned_at), place}),
        packed(staged_note{at_.offset}));
  }

  /// A later file can have other messages before this one, so its place in the
  /// file is no id.
  std::string id_from_content(const std::string& source,
                              const staged_message& x) {
    for (auto hash = hash64{}.add(
           source + packed(staged_message{{}, 0, x.uid, x.time, x.text}));
         ; hash.add("again"))
      if (auto res = '\1' + std::to_string(hash.value());
          stage_.mark(mark_key(res), stage_mark::exists))
        return res;
  }

  void read_privacy(staged_user& to) {
    to.has_blocked = x_.has("blocked_user_ids");
    to.blocked = at_.is_exported ? x_.ids("blocked_user_ids")
                                 : named_users("blocked_user_ids");
    to.has_invisible = x_.has("invisible");
    to.is_invisible = x_.flag("invisible");
    auto settings = x_.object("privacy_settings");
    auto receipts = settings.object("read_receipts");
    to.has_read_marks = receipts.has("enabled");
    to.hides_read_marks = to.has_read_marks && !receipts.flag("enabled");
    settings.count_unread_fields();
    for (const auto& channel : x_.ids("channel_mutes"))
      stage_.add(stage_key(stage_kind::mute, {to.id, channel}), "1");
  }

  /// Stream ends a ban by itself at `ban_expires`, which can be after the
  /// export and before the import.
  bool read_ban() {
    const auto expiry = x_.time("ban_expires", UINT64_MAX);
    const auto is_banned = x_.flag("banned");
    if (!is_banned || expiry == 0)
      return is_banned;
    tally_.leave_out(expiry > now_ ? "expiry times of bans"
                                   : "bans that have expired");
    return expiry > now_;
  }

  /// Stream's schema and its manual spell the two times differently.
  bool is_only_invited() {
    const auto accepted_at
      = std::max(x_.time("invite_accepted_at"), x_.time("invited_accepted_at"));
    const auto rejected_at
      = std::max(x_.time("invite_rejected_at"), x_.time("invited_rejected_at"));
    return (x_.flag("invited") || rejected_at != 0) && accepted_at == 0;
  }

  void read_profile(auto& to) {
    const auto name = x_.text("name");
    to.name = fitted_name(name);
    if (to.name != name)
      tally_.leave_out(
        "ends of names above 256 bytes, and their control characters");
    to.logo = x_.address("image");
  }

  /// A message here has one parent, so a thread comes before a quote.
  void read_state(staged_message& to) {
    const auto type = x_.id("type");
    x_.reject_if(
      !is_one_of(type, {"", "regular", "reply", "system", "deleted"}),
      "message.type must be regular, reply, system or deleted");
    to.is_line = type == "system";
    to.deleted_at = x_.time("deleted_at");
    to.is_deleted = type == "deleted" || to.deleted_at != 0;
    to.parent = named_message(x_.id("parent_id"));
    if (to.parent.empty())
      to.parent = named_message(x_.id("quoted_message_id"));
    if (!to.parent.empty())
      stage_.mark(mark_key(to.parent), stage_mark::has_replies);
    read_pin(to);
  }

  /// Stream's manual demands `pin_expires`, so lasting pins have one too.
  void read_pin(staged_message& to) {
    to.pinned_by = named_user(x_.id("pinned_by_id"));
    to.pinned_at = x_.time("pinned_at");
    x_.reject_if(!to.pinned_by.empty() && to.pinned_at == 0,
                 "message.pinned_by_id needs pinned_at");
    const auto expiry = x_.time("pin_expires", UINT64_MAX);
    if (to.pinned_at == 0)
      return;
    if ((expiry != 0 && expiry <= now_) || to.is_deleted) {
      tally_.leave_out("pins that have expired, or whose message is deleted");
      to.pinned_at = 0;
    } else if (expiry != 0) {
      tally_.leave_out("expiry times of pins");
    }
  }

  /// The item with this key can come later, so the end of the file decides.
  void need(const std::string& key, std::string_view kind,
            std::string_view name) {
    if (stage_.has_mark(key, stage_mark::exists)
        || !stage_.mark(key, stage_mark::is_named))
      return;
    stage_.add(stage_key(stage_kind::need, {sortable(at_.offset)}) + key,
               packed(staged_note{
                 at_.line, fmt::format("{}the file has no {} {}", at_.label,
                                       kind, in_quotes(name))}));
  }

  std::string named_user(std::string_view id) {
    if (!id.empty())
      need(stage_key(stage_kind::user, {id}), "user", id);
    return std::string{id};
  }

  std::vector<std::string> named_users(const char* name) {
    auto res = x_.ids(name);
    for (const auto& id : res)
      need(stage_key(stage_kind::user, {id}), "user", id);
    return res;
  }

  /// An export can begin in the middle of a thread.
  std::string named_message(std::string_view id) {
    if (!id.empty() && !at_.is_exported)
      need(mark_key(id), "message", id);
    return std::string{id};
  }

  std::string named_channel() {
    const auto type = x_.needed_id("channel_type");
    const auto id = x_.id("channel_id");
    const auto members = x_.ids("channel_member_ids");
    x_.reject_if(id.empty() == members.empty(),
                 "the item needs either channel_id or channel_member_ids");
    auto res = source_of(type, id, members);
    if (x_.good())
      need(stage_key(stage_kind::channel, {res}), "channel",
           fmt::format("{}:{}{}", type, id, fmt::join(members, ",")));
    return res;
  }

  /// It also takes a bad item, so that those which name it are not rejected
  /// too.
  void declare(const std::string& key, std::string_view kind,
               std::string_view id) {
    if (!stage_.mark(key, stage_mark::exists))
      x_.reject_if(true, fmt::format("an earlier line has the same {} {}", kind,
                                     in_quotes(id)));
  }

  void add_once(const std::string& key, std::string_view value,
                std::string_view kind, std::string_view id) {
    declare(key, kind, id);
    stage_.add(key, value);
  }

  item_fields& x_;
  const item_place& at_;
  item_stage& stage_;
  import_tally& tally_;
  std::uint64_t now_;
};

constexpr std::pair<std::string_view, void (item_stager::*)()> item_types[]{
  {"message", &item_stager::message},
  {"reaction", &item_stager::reaction},
  {"member", &item_stager::member},
  {"channel_member", &item_stager::member}, // The name in Stream's schema.
  {"user", &item_stager::user},
  {"channel", &item_stager::channel}};

} // namespace

void stage_item(const json& item, const item_place& at, item_stage& stage,
                import_tally& tally, std::uint64_t now) {
  const auto type = text_in(item, "type");
  // The earlier version of the format has `item`.
  const auto& body = field(item, item.contains("data") ? "data" : "item");
  if (!body.is_object())
    return tally.reject(
      at.line,
      at.label
        + R"(an item must have the form {"type": "...", "data": {...}})");
  // An export repeats a user wherever it names one.
  if (at.is_exported && type == "user"
      && stage.has_mark(stage_key(stage_kind::user, {text_in(body, "id")}),
                        stage_mark::exists))
    return;
  if (is_one_of(type, {"device", "future_channel_ban"}))
    return tally.leave_out("items of the type " + type);
  const auto* known = std::ranges::find(item_types, type,
                                        [](const auto& x) { return x.first; });
  if (known == std::end(item_types))
    return tally.reject(
      at.line,
      at.label + "the type " + in_quotes(type)
        + " is not user, channel, member, message, reaction or device");
  item_fields fields{body, type, at, tally};
  (item_stager{fields, at, stage, tally, now}.*known->second)();
  fields.count_unread_fields();
}

void reject_missing_items(item_stage& stage, import_tally& tally) {
  stage.each(stage_key(stage_kind::need), [&](std::string_view key,
                                              std::string_view value) {
    if (stage.has_mark(key.substr(key.find('\0') + 1), stage_mark::exists))
      return;
    const auto note = unpacked<staged_note>(value);
    tally.reject(note.line, note.text);
  });
}

} // namespace jindou::moving
