#pragma once

#include "messages/basics/ids.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/tables/declaration.hpp"

#include <cstddef>
#include <string>

namespace jindou::keyed {

/// The labels of a group. A group without labels has no row.
///
/// There is no index by label. A label such as `open` is on most groups of all
/// customers, so a filter must be able to check each chat of its user anyway.
struct group_labels_row {
  static constexpr std::size_t labels_max = 10;
  static constexpr std::size_t label_bytes_max = 64;

  channel_key channel;
  /// A label list; see `messages/chat/groups/labels.hpp`.
  std::string labels;

  static constexpr declaration declared{
    .id = feature_table(64),
    .name = "group_labels",
    .key_columns = 2,
    .owned_by = owner::channel,
    .level = seventh_feature_level,
  };

  static constexpr void columns(auto& x, auto&& f) {
    f({"type"}, x.channel.type);
    f({"id", content::channel_id}, x.channel.id);
    f({.name = "labels",
       .holds = content::user_text,
       .most = labels_max * (label_bytes_max + 1)},
      x.labels);
  }
};

} // namespace jindou::keyed
