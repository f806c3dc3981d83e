#pragma once

#include "apps/move/file/chat_plan.hpp"
#include "apps/move/file/merge/file_copier.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <span>
#include <string_view>

namespace jindou::moving {

/// Takes the name of a step, and how much of its total is done.
using progress_fun
  = std::function<void(std::string_view, std::uint64_t, std::uint64_t)>;

/// What the steps of an import share.
struct import_run {
  item_stage& stage;
  import_tally& tally;
  report& log;
  const import_record& record;
  import_ledger& ledger;
  node_link& node;
  file_copier& files;
  progress_fun progress;
  /// Units: ms since 1970.
  std::uint64_t now = 0;
  /// The node's content epoch, which an edit must name.
  std::string epoch = {};
  /// The reactions and the mutes of the file that have found their message or
  /// member.
  std::uint64_t reactions_read = 0;
  std::uint64_t mutes_read = 0;

  bool is_erased(std::string_view uid) const {
    return stage.has_mark(stage_key(stage_kind::user, {uid}),
                          stage_mark::is_erased);
  }
};

/// So many users or chats are read in one request, as /channel/get allows.
constexpr std::size_t read_together_max = 100;

template <class T>
void in_reading_batches(std::vector<T>& all, const auto& visit) {
  for (std::size_t i = 0; i < all.size(); i += read_together_max)
    visit(
      std::span{all}.subspan(i, std::min(read_together_max, all.size() - i)));
}

inline fact_owner owner_of_chat(const chat_plan& x) {
  return {x.channel.source, "the chat " + shortened(x.target.id), x.may_change};
}

/// The key of the marks `is_member` and `is_archived`.
inline std::string member_mark_key(const chat_plan& in, std::string_view uid) {
  return stage_key(stage_kind::member, {in.channel.source, uid});
}

} // namespace jindou::moving
