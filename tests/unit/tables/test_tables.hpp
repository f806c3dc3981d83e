#pragma once

#include "messages/raft/feature_level.hpp"
#include "messages/tables/feature_rows.hpp"

#include <cstdint>
#include <string>

/// Feature tables that exist only in this test program.
namespace jindou::test {

using keyed::content;

constexpr keyed::table test_table(std::size_t n) {
  return keyed::feature_table(keyed::feature_tables::size + n);
}

/// What a user keeps about another one.
struct memo_row {
  std::string uid;
  std::string about;
  std::string text = {};
  std::uint32_t seen_to = 0;
  bool pinned = false;
  std::uint64_t updated = 0;

  static constexpr keyed::declaration declared{
    .id = test_table(0),
    .name = "test_memo",
    .key_columns = 2,
    .owned_by = keyed::owner::user,
    .level = third_feature_level,
    .rows_per_owner_max = 4,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"uid", content::uid}, x.uid);
    f({"about", content::other_uid}, x.about);
    f({.name = "text", .holds = content::user_text, .most = 32}, x.text);
    f({"seen_to", content::rising_number}, x.seen_to);
    f({"pinned"}, x.pinned);
    f({"updated_at", content::change_time}, x.updated);
  }

  bool operator==(const memo_row&) const = default;
};

/// What a user has said about a message of a channel.
struct vote_row {
  channel_key channel;
  message_seq seq = 0;
  std::string uid;
  std::string choice = {};

  static constexpr keyed::declaration declared{
    .id = test_table(1),
    .name = "test_vote",
    .key_columns = 4,
    .owned_by = keyed::owner::channel,
    .level = third_feature_level,
    .goes_at = keyed::message_stage::deletion,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"seq"}, x.seq);
    f({"uid", content::uid}, x.uid);
    f({.name = "choice", .holds = content::user_text, .most = 32}, x.choice);
  }

  bool operator==(const vote_row&) const = default;
};

/// One row for each channel. That of (uid, person) belongs to the user.
struct title_row {
  channel_key channel;
  std::string title = {};

  static constexpr keyed::declaration declared{
    .id = test_table(2),
    .name = "test_title",
    .key_columns = 2,
    .owned_by = keyed::owner::channel,
    .level = third_feature_level,
    .cached_by_channel = true,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({.name = "title", .holds = content::user_text, .most = 32}, x.title);
  }

  bool operator==(const title_row&) const = default;
};

/// A user who has a badge in a channel.
struct badge_row {
  channel_key channel;
  std::string uid;

  static constexpr keyed::declaration declared{
    .id = test_table(3),
    .name = "test_badge",
    .key_columns = 3,
    .owned_by = keyed::owner::channel,
    .level = third_feature_level,
    .rows_per_owner_max = 2,
    .cached_by_channel = true,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"uid", content::uid}, x.uid);
  }

  bool operator==(const badge_row&) const = default;
};

/// One of several parts of a message.
struct card_row {
  channel_key channel;
  message_seq seq = 0;
  std::int64_t place = 0;

  static constexpr keyed::declaration declared{
    .id = test_table(4),
    .name = "test_card",
    .key_columns = 4,
    .owned_by = keyed::owner::channel,
    .level = seventh_feature_level,
    .goes_at = keyed::message_stage::purge,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({"message_seq"}, x.seq);
    f({"place"}, x.place);
  }

  bool operator==(const card_row&) const = default;
};

using test_tables
  = keyed::table_list<memo_row, vote_row, title_row, badge_row, card_row>;
inline constexpr auto test_descriptions = descriptions_of(test_tables{});

inline const bool has_test_tables
  = (keyed::add_tables_of_test(test_descriptions), true);

} // namespace jindou::test

namespace jindou::keyed {

template <class Row>
  requires test::test_tables::contains<Row>
constexpr bool is_feature_table<Row> = true;

} // namespace jindou::keyed
