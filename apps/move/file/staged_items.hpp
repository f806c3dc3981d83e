#pragma once

#include "storage/sorted_file.hpp"

#include <boost/unordered/unordered_flat_map.hpp>

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

/// The items of a file after their check, as a `sorted_file` holds them. A
/// *source* names a channel as the file does: by its type, and by its id or its
/// members. Times are in ms since 1970, and 0 means none.
namespace jindou::moving {

/// The first byte of a key, with the parts that follow it.
enum class stage_kind : char {
  user = 'u',     ///< id
  channel = 'c',  ///< source
  member = 'b',   ///< source, uid
  message = 'm',  ///< source, time, whether it is a reply, offset, part
  pin = 's',      ///< source, time, offset of the message
  reaction = 'r', ///< id of the message, uid, time, offset
  quote = 'q',    ///< source, id of a message that has a reply
  need = 'n',     ///< offset and key of an item that another one names
  mute = 'x',     ///< uid, type and id of the channel as in `team:club`
  stored = 'o',   ///< source, id of a message that the node has
  position = 'p', ///< source, uid
  chat = 'd',     ///< type and id in the node
};

/// What the file or the node says about the item with a key.
enum class stage_mark : std::uint8_t {
  exists = 1,
  is_named = 2,
  has_replies = 4,
  has_reactions = 8,
  /// The node has erased this user.
  is_erased = 16,
  /// This member is one on the node too, and has the chat in the archive there.
  is_member = 32,
  is_archived = 64,
};

/// The marks stay in memory, because each message needs several of them. They
/// take about 50 bytes for each item, whose key is only a hash of 64 bits.
class item_stage : public storage::sorted_file {
public:
  /// Returns false if the key has the mark already.
  bool mark(std::string_view key, stage_mark what);
  bool has_mark(std::string_view key, stage_mark what) const;

  /// Returns the number of keys that begin with `prefix`.
  std::uint64_t count(std::string_view prefix);

private:
  boost::unordered_flat_map<std::size_t, std::uint8_t> marks_;
};

/// Returns the key under which the message with this id has its marks.
inline std::string mark_key(std::string_view id) {
  return 'i' + std::string{id};
}

/// Each part ends with a NUL, so the key is a prefix of those with more parts.
std::string stage_key(stage_kind kind,
                      std::initializer_list<std::string_view> parts = {});

/// Returns a part of a key that sorts like the number.
std::string sortable(std::uint64_t x);

struct staged_user {
  std::string id;
  std::string name = {};
  std::string logo = {};
  bool is_deleted = false;
  bool is_banned = false;
  std::vector<std::string> blocked = {};
  bool is_invisible = false;
  bool hides_read_marks = false;
  /// A file that lacks a private field does not say that it is off.
  bool has_blocked = false;
  bool has_invisible = false;
  bool has_read_marks = false;

  static void fields(auto& x, auto&& f) {
    f(x.id, x.name, x.logo, x.is_deleted, x.is_banned, x.blocked,
      x.is_invisible, x.hides_read_marks, x.has_blocked, x.has_invisible,
      x.has_read_marks);
  }
};

struct staged_channel {
  std::string source;
  std::uint64_t line = 0;
  /// It is empty if `members` names the channel.
  std::string id = {};
  std::vector<std::string> members = {};
  std::string owner = {};
  std::string name = {};
  std::string logo = {};
  std::vector<std::string> banned = {};
  /// The messages up to this time were removed.
  std::uint64_t truncated_at = 0;
  bool is_frozen = false;
  /// No user can read it.
  bool is_closed = false;
  bool is_deleted = false;
  bool is_public = false;
  std::string type = {};
  bool has_banned = false;
  /// An export says how many members it should list.
  bool has_member_count = false;
  std::uint64_t member_count = 0;

  static void fields(auto& x, auto&& f) {
    f(x.source, x.line, x.id, x.members, x.owner, x.name, x.logo, x.banned,
      x.truncated_at, x.is_frozen, x.is_closed, x.is_deleted, x.is_public,
      x.type, x.has_banned, x.has_member_count, x.member_count);
  }
};

struct staged_member {
  std::string uid;
  bool is_admin = false;
  bool is_banned = false;
  std::uint64_t read_at = 0;
  std::uint64_t cleared_at = 0;
  bool is_muted = false;
  bool is_archived = false;
  bool is_only_invited = false;
  /// The sequence numbers of the two times, when the messages are planned.
  std::uint64_t read_seq = 0;
  std::uint64_t cleared_seq = 0;

  static void fields(auto& x, auto&& f) {
    f(x.uid, x.is_admin, x.is_banned, x.read_at, x.cleared_at, x.is_muted,
      x.is_archived, x.is_only_invited, x.read_seq, x.cleared_seq);
  }
};

/// An attachment that a user has uploaded, unlike a link.
struct staged_upload {
  std::string address;
  std::string name = {};
  /// Its element of `attachments`, in case it stays a link.
  std::string row = {};
  std::uint64_t width = 0;
  std::uint64_t height = 0;
};

/// A message here has one file, so each further upload becomes a *part*: a
/// message of its own.
struct staged_message {
  /// The time of a message without one. It sorts last.
  static constexpr std::uint64_t no_time = (std::uint64_t{1} << 48) - 1;

  std::string id;
  std::uint64_t offset = 0;
  std::string uid = {};
  std::uint64_t time = 0;
  std::string text = {};
  std::vector<std::string> mentioned = {};
  std::string parent = {};
  /// The elements of `attachments` whose addresses are in `text`.
  std::vector<std::string> links = {};
  staged_upload upload = {};
  /// The number of its parts.
  std::uint64_t parts = 0;
  /// The number of reactions that an export says it has.
  std::uint64_t reaction_count = 0;
  bool is_line = false;
  bool is_deleted = false;
  std::uint64_t deleted_at = 0;
  std::string pinned_by = {};
  std::uint64_t pinned_at = 0;

  static void fields(auto& x, auto&& f) {
    f(x.id, x.offset, x.uid, x.time, x.text, x.mentioned, x.parent, x.links,
      x.upload.address, x.upload.name, x.upload.row, x.upload.width,
      x.upload.height, x.parts, x.reaction_count, x.is_line, x.is_deleted,
      x.deleted_at, x.pinned_by, x.pinned_at);
  }
};

/// No id of the file has a control character, so these are free.
inline std::string id_of_part(std::string_view id, std::uint64_t number) {
  return '\2' + std::to_string(number) + ' ' + std::string{id};
}

inline bool is_part(const staged_message& x) {
  return x.id.starts_with('\2');
}

inline bool has_own_id(const staged_message& x) {
  return !is_part(x) && !x.id.starts_with('\1');
}

struct staged_reaction {
  std::string uid;
  std::string emoji = {};
  std::uint64_t time = 0;

  static void fields(auto& x, auto&& f) {
    f(x.uid, x.emoji, x.time);
  }
};

/// A text and its line, such as the error for an item that is missing.
struct staged_note {
  std::uint64_t line = 0;
  std::string text = {};

  static void fields(auto& x, auto&& f) {
    f(x.line, x.text);
  }
};

void pack_field(std::string& to, std::uint64_t x);
void pack_field(std::string& to, const std::string& x);
void pack_field(std::string& to, const std::vector<std::string>& x);
void unpack_field(std::string_view& from, std::uint64_t& x);
void unpack_field(std::string_view& from, bool& x);
void unpack_field(std::string_view& from, std::string& x);
void unpack_field(std::string_view& from, std::vector<std::string>& x);

template <class Staged>
std::string packed(const Staged& x) {
  std::string res;
  Staged::fields(x,
                 [&res](const auto&... all) { (pack_field(res, all), ...); });
  return res;
}

template <class Staged>
Staged unpacked(std::string_view bytes) {
  Staged res;
  Staged::fields(res,
                 [&bytes](auto&... all) { (unpack_field(bytes, all), ...); });
  return res;
}

/// Visits the items whose key begins with `prefix`, in the order of the keys.
template <class Staged>
void each_staged(item_stage& in, const std::string& prefix, const auto& visit) {
  in.each(prefix, [&visit](std::string_view, std::string_view value) {
    visit(unpacked<Staged>(value));
  });
}

} // namespace jindou::moving
