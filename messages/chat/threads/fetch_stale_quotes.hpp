#pragma once

#include "messages/basics/reply.hpp"
#include "messages/chat/threads/quote_tables.hpp"
#include "messages/log/queries/data_owner.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace jindou {

struct stale_quotes {
  std::vector<keyed::quote_row> rows = {};
  /// The group's value with the name `keyed::quote_scan_name`.
  std::string scan = {};
};

/// Asks for the first quotes whose parents are gone. If the id of `channel` is
/// empty, it asks for those of all channels of `group`.
struct fetch_stale_quotes {
  /// The caller reads one message for each row, and proposes it.
  static constexpr std::size_t rows_max = 64;

  group_id group = 0;
  channel_key channel = {};
  reply_ptr<stale_quotes> answer = {};
};

inline data_owner owner_of(const fetch_stale_quotes& x) {
  return data_owner::group(x.group);
}

} // namespace jindou
