#pragma once

#include "actors/inspection/table.hpp"
#include "messages/chat/files/hold_merge.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace jindou::actors::inspection {

/// Finds the users whose uploads take the most space. A key begins with the
/// hash of its uploader, so one pass over the holds sums up one user after the
/// other. A second pass hashes the stored uids, until it has all names. The
/// memory depends only on `limit` and the number of groups. Pure.
class space_ranking {
public:
  space_ranking(std::vector<group_id> groups, std::size_t limit);

  /// Returns the query that it needs next, or null. It is done when both
  /// functions return null.
  const fetch_holds* needed_holds() const;
  const fetch_uids* needed_uids() const;

  /// These take the response to the needed query.
  void add(std::vector<file_hold> page);
  void add(const std::vector<std::string>& uids);

  /// Returns the facts of a ranking that is not done yet.
  table progress() const;

  table end() const;

private:
  struct uploader {
    std::string hash;
    std::uint64_t bytes = 0;
    std::uint64_t files = 0;
    std::uint64_t permanent_bytes = 0;
  };

  void count(const held_file& x);
  void end_uploader();
  void begin_naming();
  void name(const std::string& uid);

  std::vector<group_id> groups_;
  std::size_t limit_;
  hold_merge holds_;
  uploader current_;
  /// The largest first.
  std::vector<uploader> top_;
  std::uint64_t uploaders_ = 0;
  std::uint64_t files_ = 0;
  /// The uid for each hash in `top_`, or "" until it is found.
  std::map<std::string, std::string> uids_;
  std::size_t unnamed_ = 0;
  /// The queries for the tables that may have more uids. The last is next.
  std::vector<fetch_uids> tables_;
  std::uint64_t hashed_uids_ = 0;
};

} // namespace jindou::actors::inspection
