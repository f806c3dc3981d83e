#pragma once

#include "storage/sorted_file.hpp"

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <unordered_map>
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
  message = 'm',  ///< source, time, whether it is a reply, offset
  pin = 's',      ///< source, time, offset of the message
  reaction = 'r', ///< id of the message, uid, time, offset
  quote = 'q',    ///< source, id of a message that has a reply
  need = 'n',     ///< offset and key of an item that another one names
  chat = 'd',     ///< type and id in the node
};

/// What the file says about the item with a key.
enum class stage_mark : std::uint8_t {
  exists = 1,
  is_named = 2,
  has_replies = 4,
  has_reactions = 8,
};

/// The marks stay in memory, because each message needs several of them. They
/// take about 50 bytes for each item, whose key is only a hash of 64 bits.
class item_stage : public storage::sorted_file {
public:
  /// Returns false if the key has the mark already.
  bool mark(std::string_view key, stage_mark what);
  bool has_mark(std::string_view key, stage_mark what) const;

private:
  std::unordered_map<std::size_t, std::uint8_t> marks_;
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
  bool is_banned = false;
  std::vector<std::string> blocked = {};

  static void fields(auto& x, auto&& f) {
    f(x.id, x.name, x.logo, x.is_banned, x.blocked);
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
  bool is_closed = false;

  static void fields(auto& x, auto&& f) {
    f(x.source, x.line, x.id, x.members, x.owner, x.name, x.logo, x.banned,
      x.truncated_at, x.is_frozen, x.is_closed);
  }
};

struct staged_member {
  std::string uid;
  bool is_admin = false;
  bool is_banned = false;
  std::uint64_t read_at = 0;
  std::uint64_t cleared_at = 0;

  static void fields(auto& x, auto&& f) {
    f(x.uid, x.is_admin, x.is_banned, x.read_at, x.cleared_at);
  }
};

struct staged_message {
  /// The time of a message without one. It sorts last.
  static constexpr std::uint64_t no_time = (std::uint64_t{1} << 48) - 1;

  std::string id;
  std::uint64_t offset = 0;
  std::string uid = {};
  std::uint64_t time = 0;
  std::string text = {};
  /// Further members of the payload, as a JSON object.
  std::string more = {};
  std::string parent = {};
  std::uint64_t attachments = 0;
  bool is_deleted = false;
  std::uint64_t deleted_at = 0;
  std::string pinned_by = {};
  std::uint64_t pinned_at = 0;

  static void fields(auto& x, auto&& f) {
    f(x.id, x.offset, x.uid, x.time, x.text, x.more, x.parent, x.attachments,
      x.is_deleted, x.deleted_at, x.pinned_by, x.pinned_at);
  }
};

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
